//! Replication traces: what a leader sends, and how a follower reacts. The texts follow the logger calls of
//! etcd-io/raft; see `trace`.

use super::Level;
use crate::{
    base::{Index, NodeId, Term},
    etcd::raft::{log::EntryId, tracker::progress::ProgressBrief},
};

lines! {
    /// One decision of one member, `id`.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Append {
        /// Entries for a follower have to wait, because a probe is unanswered, the window is full or a
        /// snapshot is on its way.
        SendPaused { id: NodeId, to: NodeId, progress: Box<ProgressBrief> } = Ours
            format!("{id:x} sends nothing to {to:x} [{progress}]"),
        /// A follower's log contains `prev`, and now everything up to `last`.
        AppendAccepted { id: NodeId, from: NodeId, prev: EntryId, last: Index } = Ours
            format!("{id:x} accepted MsgApp after [logterm: {}, index: {}] from {from:x}: has {last}", prev.term, prev.index),
        /// The append starts before the commit index, so it's outdated.
        AppendStale { id: NodeId, from: NodeId, prev: Index, committed: Index } = Ours
            format!("{id:x} skipped MsgApp after index {prev} from {from:x}: committed {committed}"),
        AppendRejected { id: NodeId, ours: Term, prev: EntryId, from: NodeId } = Debug {
            let EntryId { term, index } = prev;
            format!("{id:x} [logterm: {ours}, index: {index}] rejected MsgApp [logterm: {term}, index: {index}] from {from:x}")
        },
        AppendRejectionReceived { id: NodeId, hint: Index, hint_term: Term, from: NodeId, index: Index } = Debug
            format!("{id:x} received MsgAppResp(rejected, hint: (index {hint}, term {hint_term})) from {from:x} for index {index}"),
        ProgressDecreased { id: NodeId, to: NodeId, progress: Box<ProgressBrief> } = Debug
            format!("{id:x} decreased progress of {to:x} to [{progress}]"),
        /// The logs are known to agree up to `matched`. From now on, the leader streams.
        ReplicateStarted { id: NodeId, to: NodeId, matched: Index } = Ours
            format!("{id:x} streams to {to:x}: logs agree up to {matched}"),
        PeerUnreachable { id: NodeId, to: NodeId, progress: Box<ProgressBrief> } = Debug
            format!("{id:x} failed to send message to {to:x} because it is unreachable [{progress}]"),
        NoProgress { id: NodeId, from: NodeId } = Debug format!("{id:x} no progress available for {from:x}"),
    }
}
