//! The close-up of Raft.

use engine::{
    base::{Index, Name},
    etcd::raft::{ConfChangeType, ProgressState},
};
use figures::words;

words! {
    /// The Raft panel, and the contents of log entries.
    pub struct RaftWords {
        config: "Configuration";
        voters: "voters";
        voters_incoming: "incoming voters";
        voters_outgoing: "outgoing voters";
        quorum(quorum: usize, all: usize): "quorum {quorum} of {all}";
        quorum_agreed(quorum: usize, all: usize, index: Index):
            "quorum {quorum} of {all}, agreed up to {index}";
        learners: "learners";
        learners_next: "learners next";
        transfer(to: Name, elapsed: u64, timeout: u64, matched: Index, last: Index):
            "Leadership is moving to {to}. {elapsed} of {timeout} ticks have passed, and the leader accepts no \
             proposals until it’s done. The log of {to} is at {matched} of {last}.";
        transfer_ready(to: Name, elapsed: u64, timeout: u64):
            "Leadership is moving to {to}. {elapsed} of {timeout} ticks have passed, and the leader accepts no \
             proposals until it’s done. {to} has the whole log and should start an election at once.";
        restoring(index: Index): "A snapshot at {index} has arrived from the leader and is being saved.";
        made(revision: i64):
            "It made revision {revision} of the store. The index counts every entry, the revision only changes to keys.";
        empty_why: "A new leader first commits an entry of its own term. That tells it which older entries are committed.";
        publish_why: "Each member publishes its name and addresses when it starts.";
        version_why: "The leader records the etcd version that all members support.";
        change_why: "The list of members is in the log too. The log starts with one such entry for each member.";
        index: "index";
        content: "content";
        progress: "Progress of each member";
        member: "member";
        state: "state";
        /// Why the leader sends nothing more for now. `index` is the snapshot's.
        paused(ProgressState; index: Index): {
            Probe => "waits for the answer to its probe",
            Replicate => "waits because the window is full",
            Snapshot => "waits for the snapshot at {index}",
        };
        matched: "match";
        next: "next";
        inflight: "in flight";
        read(number: u64, from: Name, index: Index):
            "Read {number} of {from} at index {index}, and the answers to its heartbeat:";
        read_held(from: Name):
            "A read of {from} is held until the leader has committed an entry of its own term.";
        no_op: "(empty: a new leader’s first entry)";
        publish(name: &str): "publish {name}";
        version(version: &str): "cluster version {version}";
        leave_joint: "leave the joint configuration";
        change(ConfChangeType; member: Name): {
            AddNode => "add {member}",
            RemoveNode => "remove {member}",
            UpdateNode => "update {member}",
            AddLearnerNode => "add learner {member}",
        };
        /// Changes with a joint configuration that the leader leaves by itself.
        joint_left(changes: &str): "joint, left automatically: {changes}";
        /// Changes with a joint configuration that stays until a client asks to leave it.
        joint_kept(changes: &str): "joint, until told to leave: {changes}";
        listed(name: &str, members: &str): "{name}: {members}";
        answered(voters: &str, members: &str, quorum: usize): "Of the {voters}, {quorum} must say yes. So far: {members}";
    }
}
