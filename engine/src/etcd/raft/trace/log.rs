//! Log traces: entries that are replaced, on disk or committed. The texts follow the logger calls of
//! etcd-io/raft; see `trace`.

use super::Level;
use crate::base::{Index, NodeId, Term};

lines! {
    /// One decision of one member, `id`.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Log {
        ConflictFound { index: Index, existing: Term, term: Term } = Info
            format!("found conflict at index {index} [existing term: {existing}, conflicting term: {term}]"),
        UnstableReplaced { index: Index } = Info format!("replace the unstable entries from index {index}"),
        UnstableTruncated { index: Index } = Info format!("truncate the unstable entries before index {index}"),
        StableMissing { index: Index } = Info format!("entry at index {index} missing from unstable log; ignoring"),
        StableIsSnapshot { index: Index } = Info format!("entry at index {index} matched unstable snapshot; ignoring"),
        StableMismatch { index: Index, term: Term, ours: Term } = Info
            format!("entry at (index,term)=({index},{term}) mismatched with entry at ({index},{ours}) in unstable log; ignoring"),
        StableOfLowerTerm { id: NodeId, term: Term, theirs: Term } = Info
            format!("{id:x} [term: {term}] ignored entry appends from a MsgStorageAppendResp message with lower term [term: \
                {theirs}]"),
        /// A quorum has everything up to `to`, and that last entry is of the leader's term.
        CommitAdvanced { id: NodeId, from: Index, to: Index, matches: Vec<(NodeId, Index)> } = Ours {
            let has: Vec<String> =
                    matches.iter().map(|(id, m)| format!("{id:x}:{m}")).collect();
            format!("{id:x} commits {to} after {from}: a quorum of [{}] has it", has.join(" "))
        },
        /// A quorum has `index`, but the entry is of an older term, so it could still be replaced.
        CommitHeldOldTerm { id: NodeId, index: Index, term: Term, current: Term } = Ours
            format!("{id:x} doesn't commit {index} by counting, because it's from term {term}, and this is term {current}"),
        /// A follower learns the new commit index.
        CommitLearned { id: NodeId, from: Index, to: Index, lead: NodeId } = Ours
            format!("{id:x} learned from {lead:x} that {to} is committed, after {from}"),
    }
}
