//! The picture of the cluster, and its tables.

use crate::{text::Span, words};
use account::cluster::frame::Role;
use engine::base::{MachineId, Name};

words! {
    /// The picture of the cluster.
    pub struct StageWords {
        title: "The cluster";
        as_table: "Show as a table";
        role(Role): {
            Leader => "leader",
            Follower => "follower",
            Candidate => "candidate",
            PreCandidate => "pre-candidate",
            Crashed => "down",
        };
        fatal_error: "fatal error";
        learner: "learner";
        awaited: "not started";
        /// In a small circle, so at most nine letters fit.
        awaited_short: "expected";
        pre_candidate_short: "pre-vote";
        removed: "removed";
        paused: "frozen";
        pause: "Pause";
        resume: "Resume";
        wipe: "Wipe its disk";
        start: "Start it";
        promote: "Promote";
        remove: "Remove";
        lead: "Make it leader";
        term(term: u64): "term {term}";
        /// For screen readers. `state` is the member's role, or whether it belongs to the cluster.
        member(member: MachineId, state: &str, term: u64, commit: u64, applied: u64, last: u64):
            "{member}, {state}, term {term}, commit {commit}, applied {applied}, last {last}";
        member_down(member: MachineId, state: &str): "{member}, {state}";
        with_alarm(member: &str, alarm: &str): "{member}, {alarm} alarm";
        link_is_cut(from: &str, to: &str): "link between {from} and {to}, cut";
        link_is_held(from: &str, to: &str): "link between {from} and {to}, held";
        link_is(from: &str, to: &str, state: &str): "link between {from} and {to}, {state}";
        more(n: usize): "{n} more";
        more_hint(n: usize): {
            1 => "{n} more message on this link",
            _ => "{n} more messages on this link",
        };
        cut_state: "cut";
        cut_one_way(from: &str, to: &str): "cut {from} → {to}; TCP soon fails both ways";
        held_state: "held";
        slow_state: "slow";
        lossy_state: "lossy";
        slow_and_lossy_state: "slow, lossy";
        client(id: u64): { 1 => "c{id} · you", _ => "c{id}" };
        asks(request: &str): "{request} …";
        /// The member that a client asked last, and the text for a client that hasn't asked any yet.
        endpoint(member: MachineId): "asked {member} last";
        asks_any: "asks any member";
        /// A client's last answer, in a few of etcd's own words.
        written(revision: i64): "OK · revision {revision}";
        deleted(n: i64): "deleted {n}";
        counted(n: i64): "count {n}";
        added(member: Name): "added {member}";
        moved: "Leadership transferred";
        txn_succeeded(revision: i64): "SUCCESS · revision {revision}";
        txn_failed(revision: i64): "FAILURE · revision {revision}";
        compacted: "compacted";
        defragmented: "defragmented";
        lease(ttl: i64, id: &str): { i64::MIN..=0 => "lease {id} is over", _ => "lease {id} · {ttl} s" };
        leases(n: usize): { 1 => "{n} lease", _ => "{n} leases" };
        heard(events: usize, revision: i64): {
            0 => "watching · revision {revision}",
            1 => "{events} event · revision {revision}",
            _ => "{events} events · revision {revision}"
        };
        status(member: Name, term: u64, index: u64): "{member}: term {term}, index {index}";
        hash(hash: u32): "hash {hash}";
        heal_all: "Reconnect the network";
        write_here: "Write here";
        read_here: "Read here";
        /// Opens the member that took your write, and plays that write.
        see_inside(member: MachineId): "See it inside {member}";
        see_last_inside(member: MachineId): "See your last request inside {member}";
        /// The revision of a member's store.
        revision(revision: i64): "revision {revision}";
        /// For screen readers: a member's value of the key that you last wrote.
        holds(key: &str, value: &str): "{key} is {value}";
        holds_none(key: &str): "it doesn’t have {key}";
        holds_older(key: &str, value: &str): "{key} is {value}, an older value";
        crash: "Crash";
        restart: "Restart";
        isolate: "Cut off";
        campaign: "Start an election";
        drop: "Drop";
        delay: "Delay 50 ms";
        cut: "Cut";
        cut_direction(from: &str, to: &str): "Cut {from} → {to}";
        cut_directions: "Cut one direction";
        slow_down: "Slow it down";
        speed_up: "Make it fast again";
        make_lossy: "Make it lossy";
        make_reliable: "Make it reliable again";
        link_speeds: "Change a link’s speed";
        slow_down_to(member: MachineId): "Slow down the link to {member}";
        speed_up_to(member: MachineId): "Make the link to {member} fast again";
        mend: "Reconnect";
        hold: "Hold packets";
        release: "Release";
        deselect: "Deselect";
        actions(what: &str): "What you can do with {what}";
        gone: "It isn’t on its way now.";
        dropped: "You dropped it, so it never arrives.";
        arrived(bytes: &str, all: &str): "{bytes} of {all} received";
        arrives_in(time: Span): "arrives in {time}";
        table_members: "Members";
        table_messages: "Messages in flight";
        table_links: "Links with a fault";
        no_messages: "None right now.";
        no_links: "None. All members can reach each other.";
        columns_member: ["Member", "Role", "Term", "Vote", "Leader", "Commit", "Applied", "Last"];
        columns_message: ["Message", "From", "To", "Term", "Arrives in"];
        columns_link: ["From", "To", "State"];
    }
}
