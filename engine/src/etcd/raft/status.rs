//! A summary of a member's state, after etcd's status.go.

use super::{HardState, ProgressBrief, RawNode, Role, SoftState, tracker::GroupConfig};
use crate::base::{Index, NodeId};

/// The state of one member.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Status {
    /// The member's ID.
    pub id: NodeId,
    /// Term, vote and commit index.
    pub hard_state: HardState,
    /// Leader and role.
    pub soft_state: SoftState,
    /// The last applied index.
    pub applied: Index,
    /// The member that is about to take over leadership.
    pub lead_transferee: NodeId,
    /// The current configuration.
    pub config: GroupConfig,
    /// The progress of every member as the leader sees it. Empty on other members.
    pub progress: Vec<(NodeId, ProgressBrief)>,
}

impl RawNode {
    /// Returns a summary of the member's state.
    pub fn status(&self) -> Status {
        let raft = &self.raft;
        let leads = raft.role == Role::Leader;
        let progress = raft.tracker.progress.iter().filter(|_| leads);
        Status {
            id: raft.id,
            hard_state: raft.hard_state(),
            soft_state: raft.soft_state(),
            applied: raft.raft_log.applied,
            lead_transferee: raft.lead_transferee,
            config: raft.tracker.config.clone(),
            progress: progress.map(|(id, pr)| (*id, pr.brief())).collect(),
        }
    }
}
