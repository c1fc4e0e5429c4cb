//! The work that a member hands out, after `Ready` in etcd's node.go.

use super::{Entry, HardState, Message, ReadState, Snapshot, SoftState};
use std::rc::Rc;

/// A batch of work for the server. The order matters. `hard_state`, `entries` and `snapshot` are written to
/// disk. A leader may send `messages` during the write, a follower only after it. Then `committed_entries`
/// are applied. Finally, [`super::RawNode::advance`] reports that all this is done.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Ready {
    /// The leader and the role, if either has changed. Not for the disk.
    pub soft_state: Option<SoftState>,
    /// The term, vote and commit index, if any of them has changed.
    pub hard_state: Option<HardState>,
    /// Reads that may be answered once their index is applied.
    pub read_states: Vec<ReadState>,
    /// New entries for the disk.
    pub entries: Vec<Entry>,
    /// A snapshot for the disk and the application.
    pub snapshot: Option<Rc<Snapshot>>,
    /// Entries that the application may apply now.
    pub committed_entries: Vec<Entry>,
    /// Messages to other members.
    pub messages: Vec<Message>,
    /// True if the write must be synced, because it contains a promise and not only a commit index.
    pub must_sync: bool,
}
