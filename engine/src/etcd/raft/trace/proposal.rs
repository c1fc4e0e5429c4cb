//! Proposal traces: what happens to a write that reaches a member. The texts follow the logger calls of
//! etcd-io/raft; see `trace`.

use super::Level;
use crate::base::{Index, NodeId, Term};

lines! {
    /// One decision of one member, `id`.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Proposal {
        ProposalWithoutLeader { id: NodeId, term: Term } = Info format!("{id:x} no leader at term {term}; dropping proposal"),
        ForwardingDisabled { id: NodeId, lead: NodeId, term: Term } = Info
            format!("{id:x} not forwarding to leader {lead:x} at term {term}; dropping proposal"),
        /// A follower passes proposals on to the leader.
        ProposalForwarded { id: NodeId, lead: NodeId, count: u64 } = Ours
            format!("{id:x} passed {count} proposals on to leader {lead:x}"),
        ProposalDuringTransfer { id: NodeId, term: Term, to: NodeId } = Debug
            format!("{id:x} [term {term}] transfer leadership to {to:x} is in progress; dropping proposal"),
        UncommittedTooLarge { id: NodeId } = Warn
            format!("{id:x} appending new entries to log would exceed uncommitted entry size limit; dropping proposal"),
        /// A leader appends entries to its own log.
        EntriesAppended { id: NodeId, first: Index, last: Index } = Ours
            format!("{id:x} appended entries [{first}, {last}] to its log"),
    }
}
