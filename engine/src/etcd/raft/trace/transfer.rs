//! Traces of leadership transfers. The texts follow the logger calls of etcd-io/raft; see `trace`.

use super::Level;
use crate::{
    base::{NodeId, Term},
    etcd::raft::core::Role,
};

lines! {
    /// One decision of one member, `id`.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Transfer {
        TransferStarted { id: NodeId, term: Term, to: NodeId } = Info
            format!("{id:x} [term {term}] starts to transfer leadership to {to:x}"),
        TransferAborted { id: NodeId, term: Term, to: NodeId } = Info
            format!("{id:x} [term {term}] abort previous transferring leadership to {to:x}"),
        TransferRepeated { id: NodeId, term: Term, to: NodeId } = Info
            format!("{id:x} [term {term}] transfer leadership to {to:x} is in progress, ignores request to same node {to:x}"),
        TransferToSelf { id: NodeId } = Debug format!("{id:x} is already leader. Ignored transferring leadership to self"),
        TransferToLearner { id: NodeId } = Debug format!("{id:x} is learner. Ignored transferring leadership"),
        TransferWithoutLeader { id: NodeId, term: Term } = Info
            format!("{id:x} no leader at term {term}; dropping leader transfer msg"),
        TimeoutNowSent { id: NodeId, to: NodeId } = Info format!("{id:x} sent MsgTimeoutNow to {to:x} after received MsgAppResp"),
        TimeoutNowSentAtOnce { id: NodeId, to: NodeId } = Info
            format!("{id:x} sends MsgTimeoutNow to {to:x} immediately as {to:x} already has up-to-date log"),
        TimeoutNowReceived { id: NodeId, term: Term, from: NodeId } = Info
            format!("{id:x} [term {term}] received MsgTimeoutNow from {from:x} and starts an election to get leadership."),
        TimeoutNowIgnored { id: NodeId, term: Term, role: Role, from: NodeId } = Debug
            format!("{id:x} [term {term} state {role}] ignored MsgTimeoutNow from {from:x}"),
    }
}
