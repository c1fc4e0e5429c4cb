//! The Raft panel.

use crate::{present::raft::Reached, words};
use engine::{
    base::{Index, Name, Term},
    raft::ConfChangeType,
    raft::ProgressState,
};

words! {
    later:
    /// The Raft panel, and the contents of log entries.
    pub struct RaftWords {
        role: "role";
        role_hint: "The member’s own view. For a while there can be two leaders, in different terms.";
        term_hint: "Counts elections. A message with a higher term makes its receiver a follower in that term. \
            A message with a lower term is ignored.";
        vote: "vote";
        vote_hint: "The member it voted for in this term. The vote is saved before it’s sent, so no member votes twice.";
        lead: "leader";
        lead_hint: "The member that it believes is the leader.";
        nobody: "none";
        applied: "applied";
        applied_hint: "Up to here, the log has been applied to the key-value store.";
        commit: "commit";
        commit_hint: "Up to here, the log is on a quorum’s disks, so it can’t be lost any more.";
        stable: "on disk";
        stable_hint: "Up to here, the log is on this member’s own disk.";
        last: "last";
        last_hint: "The last entry in its log, on disk or only in memory.";
        uncommitted: "uncommitted";
        uncommitted_hint: "The size of the proposals in the log that aren’t applied yet. If there are too \
            many, the leader refuses new ones.";
        bytes(n: u64): "{n} B";
        pending_conf: "change pending";
        pending_conf_hint: "There can be only one configuration change at a time. The next one is accepted \
            after this entry is applied. A new leader assumes that any entry in its log may be such a change.";
        pending_conf_wait(index: Index): "{index}, not applied";
        no_change: "none";
        election_timer: "election timer";
        election_timer_hint: "Every message from the leader resets it. When it runs out, the member starts an \
            election. Its length is random, so two members rarely start at the same time.";
        quorum_timer: "quorum check";
        quorum_timer_hint: "When it runs out, the leader counts the members it has heard from. Without a \
            quorum, it steps down (CheckQuorum).";
        heartbeat_timer: "heartbeat";
        heartbeat_timer_hint: "When it runs out, the leader sends a heartbeat to every member.";
        tick(ms: u64, ticks: u64): "A tick is {ms} ms. The latest random election timeout is {ticks} ticks.";
        timer(elapsed: u64, timeout: u64): "{elapsed}/{timeout} ticks";
        config: "Configuration";
        joint: "joint";
        joint_leaves: "There are two configurations at once, and everything needs a quorum of both. The leader \
            leaves the joint configuration automatically once it’s applied.";
        joint_stays: "There are two configurations at once, and everything needs a quorum of both, until an \
            empty change is proposed and committed.";
        voters: "voters";
        voters_incoming: "incoming voters";
        voters_outgoing: "outgoing voters";
        quorum(quorum: usize, all: usize): "quorum {quorum} of {all}";
        quorum_agreed(quorum: usize, all: usize, index: Index):
            "quorum {quorum} of {all}, agreed up to {index}";
        learners: "learners";
        learners_next: "learners next";
        learners_hint: "A learner receives the log but doesn’t vote. A voter that is to become a learner only \
            does so when the joint configuration ends.";
        votes: "Votes";
        pre_votes: "Pre-votes: would you vote for me?";
        tally(granted: usize, quorum: usize): "{granted} granted, {quorum} needed.";
        transfer(to: Name, elapsed: u64, timeout: u64, matched: Index, last: Index):
            "Leadership is moving to {to}. {elapsed} of {timeout} ticks have passed, and the leader accepts no \
             proposals until it’s done. The log of {to} is at {matched} of {last}.";
        transfer_ready(to: Name, elapsed: u64, timeout: u64):
            "Leadership is moving to {to}. {elapsed} of {timeout} ticks have passed, and the leader accepts no \
             proposals until it’s done. {to} has the whole log and should start an election at once.";
        log: "Log";
        empty_log: "The log is empty.";
        compacted(index: Index): "up to {index} compacted";
        snapshot_at(index: Index, term: Term): "Snapshot at {index}, term {term}.";
        restoring(index: Index): "A snapshot at {index} has arrived from the leader and is being saved.";
        entry(index: Index, term: Term, state: &str): "Entry {index}, term {term}: {state}.";
        /// How far an entry has come.
        reached(Reached): {
            Applied => "applied",
            Committed => "committed",
            Saved => "saved here, not committed",
            Volatile => "in memory only",
        };
        window(from: Index, to: Index, first: Index, last: Index): "{from}–{to}, log \
            {first}–{last}";
        /// Below an entry's index and term.
        revision(revision: i64): "rev {revision}";
        revision_hint: "The revision of the store that this entry made";
        made(revision: i64):
            "It made revision {revision} of the store. The index counts every entry, the revision only changes to keys.";
        empty_why: "A new leader first commits an entry of its own term. That tells it which older entries are committed.";
        publish_why: "Each member publishes its name and addresses when it starts.";
        version_why: "The leader records the etcd version that all members support.";
        change_why: "The list of members is in the log too. The log starts with one such entry for each member.";
        index: "index";
        /// Next to an entry's index.
        term_short(term: Term): "t{term}";
        entry_label(index: Index, term: Term, what: &str, state: &str):
            "{index} t{term}: {what}, {state}";
        entry_label_of(index: Index, term: Term, revision: i64, what: &str, state: &str):
            "{index} t{term} rev {revision}: {what}, {state}";
        content: "content";
        progress: "Progress of each member";
        member: "member";
        itself: "itself";
        learner: "learner";
        state: "state";
        state_hint: "How the leader sends messages to this member.";
        sending_hint(ProgressState): {
            Probe => "Probe: the leader doesn’t know yet how far this log matches its own. It sends one \
                message at a time, and the answer shows where to continue.",
            Replicate => "Replicate: the logs match. The leader sends message after message without waiting for answers.",
            Snapshot => "Snapshot: the log no longer has the entries that this member needs, so a snapshot is on its way.",
        };
        /// Why the leader sends nothing more for now. `index` is the snapshot's.
        paused(ProgressState; index: Index): {
            Probe => "waits for the answer to its probe",
            Replicate => "waits because the window is full",
            Snapshot => "waits for the snapshot at {index}",
        };
        /// At every check of the quorum, Raft forgets which members it has heard from.
        silent: "not heard from since the last check";
        matched: "match";
        next: "next";
        match_hint: "Up to here, this member’s log is known to match the leader’s.";
        next_hint: "The next entry to send to it.";
        inflight: "in flight";
        inflight_hint: "Append messages that were sent and not answered yet, and how many are allowed.";
        unanswered(indexes: &str): "sent up to {indexes}, not answered";
        full: "full";
        reads: "Linearizable reads that are waiting for a quorum";
        no_reads: "None right now.";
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
    }
}
