//! Read traces: how a leader makes sure that it's still the leader. The texts follow the logger calls of
//! etcd-io/raft; see `trace`.

use super::Level;
use crate::{
    base::{Index, NodeId, Term},
    etcd::raft::tracker::quorum::Joint,
};

lines! {
    /// One decision of one member, `id`.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Read {
        ReadWithoutLeader { id: NodeId, term: Term } = Info
            format!("{id:x} no leader at term {term}; dropping index reading msg"),
        /// The leader hasn't committed an entry in its term yet, so its commit index may be behind.
        ReadHeld { id: NodeId, committed: Index, term: Term, current: Term } = Ours
            format!("{id:x} holds a read back: its last commit {committed} is from term {term}, and this is term {current}"),
        ReadsReleasedTooEarly = Error
            "pending MsgReadIndex should be released only after first commit in current term",
        /// The leader asks its quorum. If the quorum confirms, the read gets `index`.
        ReadRequested { id: NodeId, index: Index, number: u64 } = Ours
            text!("{} asks its quorum about read {} at commit {}", format!("{id:x}"), number, index),
        /// `from` has answered the heartbeat for read `number`. So far, `acks` have answered, out of
        /// `voters`.
        ReadAcknowledged { id: NodeId, from: NodeId, number: u64, acks: Vec<NodeId>, voters: Box<Joint> } = Ours
            format!("{id:x} got an answer from {from:x} about read {number}: [{}] of {voters} have answered", list(acks)),
        /// The members in `acks` still considered this member their leader after the read had arrived.
        ReadConfirmed { id: NodeId, index: Index, number: u64, acks: Vec<NodeId> } = Ours
            format!("{id:x} confirmed read {number} at {index}: [{}] answered", list(acks)),
        /// The leader answers the read without asking a quorum.
        ReadTrusted { id: NodeId, index: Index } = Ours format!("{id:x} answers a read at {index} without asking its quorum"),
        /// A follower's read may be answered once `index` is applied.
        ReadAnswered { id: NodeId, from: NodeId, index: Index } = Ours
            format!("{id:x} learned from {from:x} that a read is linearizable from {index} on"),
        BadReadAnswer { id: NodeId, from: NodeId, count: u64 } = Error
            format!("{id:x} invalid format of MsgReadIndexResp from {from:x}, entries count: {count}"),
    }
}

fn list(ids: &[NodeId]) -> String {
    ids.iter().map(|id| format!("{id:x}")).collect::<Vec<_>>().join(",")
}
