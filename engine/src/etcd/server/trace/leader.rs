//! Traces of leader changes and leader transfers, after raft's `node.go`, `run`, and `server.go`, `MoveLeader`.

use crate::base::{NONE, NodeId, Term, Time, decisions};

decisions! {
    /// A decision about the leadership.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Leader {
        /// The known leader has changed (etcd raft `node.go`, `run`). `NONE` means that there's no leader.
        LeaderChanged { id: NodeId, before: NodeId, lead: NodeId, term: Term } = match (*before, *lead) {
            (_, NONE) => format!("raft.node: {id:x} lost leader {before:x} at term {term}"),
            (NONE, _) => format!("raft.node: {id:x} elected leader {lead:x} at term {term}"),
            _ => format!("raft.node: {id:x} changed leader from {before:x} to {lead:x} at term {term}"),
        },
        /// A heartbeat to this member was sent too late. The time since the previous one was longer than twice the interval, by
        /// `exceeded` (`raft.go`, `processMessages`).
        HeartbeatLate { to: NodeId, exceeded: Time } =
            format!("leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk: \
                to {to:x}, exceeded by {exceeded}"),
        /// A client asked for a leader transfer.
        LeaderMoveAsked { to: NodeId } = format!("leadership transfer starting: to {to:x}"),
        /// A leader transfer is complete, or wasn't completed in time.
        LeaderMoved { to: NodeId, done: bool, took: Time } = match done {
            true => format!("leadership transfer finished: {to:x} leads after {took}"),
            false => format!("leadership transfer to {to:x} not finished after {took}"),
        },
    }
}
