//! Computes the next configuration of a group, after etcd's confchange/confchange.go and restore.go.
//!
//! Nothing here changes any state. A [`Changer`] reads the tracker and returns either the configuration and
//! progress to switch to, or the reason why the change isn't possible. A simple change touches at most one
//! voter, so the old and the new majorities overlap. Any larger change goes through a joint configuration, in
//! which both majorities must agree.

use super::{GroupConfig, ProgressMap, ProgressTracker, progress::Progress};
use crate::{
    base::{Index, NONE, NodeId, Text, ToText},
    etcd::raft::message::{ConfChangeSingle, ConfChangeType, ConfState},
};

/// Computes the next configuration.
pub struct Changer<'a> {
    /// The current configuration and progress.
    pub tracker: &'a ProgressTracker,
    /// The last index of this member's log. Probing a new member starts there.
    pub last_index: Index,
}

/// Why a configuration change isn't possible, in etcd's words.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ConfChangeError {
    /// The group is already in a joint configuration.
    AlreadyJoint,
    /// There are no voters that could agree to the change.
    ZeroVoterJoint,
    /// There is no joint configuration to leave.
    NotJoint,
    /// The group must leave its joint configuration first.
    SimpleInJoint,
    /// The old and the new majority might not overlap.
    MoreThanOneVoter,
    /// The change would remove every voter.
    RemovedAllVoters,
}

/// The configuration and progress to switch to.
pub(crate) type Changed = Result<(GroupConfig, ProgressMap), ConfChangeError>;

impl Changer<'_> {
    /// Enters a joint configuration. The current voters become the outgoing ones, and `changes` turn them
    /// into the incoming ones.
    pub fn enter_joint(&self, auto_leave: bool, changes: &[ConfChangeSingle]) -> Changed {
        let (mut config, mut progress) = self.copy();
        if config.voters.is_joint() {
            return Err(ConfChangeError::AlreadyJoint);
        }
        if config.voters.incoming.is_empty() {
            return Err(ConfChangeError::ZeroVoterJoint);
        }
        config.voters.outgoing = config.voters.incoming.clone();
        self.apply(&mut config, &mut progress, changes)?;
        config.auto_leave = auto_leave;
        Ok((config, progress))
    }

    /// Leaves the joint configuration. Only the incoming voters keep their vote.
    pub fn leave_joint(&self) -> Changed {
        let (mut config, mut progress) = self.copy();
        if !config.voters.is_joint() {
            return Err(ConfChangeError::NotJoint);
        }
        let next = std::mem::take(&mut config.learners_next);
        for id in next.ids() {
            config.learners.insert(*id);
            if let Some(at) = position(&progress, *id) {
                progress[at].1.is_learner = true;
            }
        }
        let outgoing = std::mem::take(&mut config.voters.outgoing);
        for id in outgoing.ids() {
            if !config.voters.incoming.contains(*id) && !config.learners.contains(*id) {
                progress.retain(|(member, _)| member != id);
            }
        }
        config.auto_leave = false;
        Ok((config, progress))
    }

    /// Changes at most one voter, and any number of learners.
    pub fn simple(&self, changes: &[ConfChangeSingle]) -> Changed {
        let (mut config, mut progress) = self.copy();
        if config.voters.is_joint() {
            return Err(ConfChangeError::SimpleInJoint);
        }
        self.apply(&mut config, &mut progress, changes)?;
        let (old, new) = (&self.tracker.config.voters.incoming, &config.voters.incoming);
        let gone = old.ids().iter().filter(|id| !new.contains(**id)).count();
        let come = new.ids().iter().filter(|id| !old.contains(**id)).count();
        if gone + come > 1 {
            // From (1 2 3) to (1 2 3 4 5), members 1 and 2 would be an old majority and 3, 4 and 5
            // a new one. Each could elect a leader.
            return Err(ConfChangeError::MoreThanOneVoter);
        }
        Ok((config, progress))
    }

    fn copy(&self) -> (GroupConfig, ProgressMap) {
        (self.tracker.config.clone(), self.tracker.progress.clone())
    }

    fn apply(
        &self,
        config: &mut GroupConfig,
        progress: &mut ProgressMap,
        changes: &[ConfChangeSingle],
    ) -> Result<(), ConfChangeError> {
        for change in changes.iter().filter(|change| change.node_id != NONE) {
            let id = change.node_id;
            match change.change_type {
                ConfChangeType::AddNode => self.make_voter(config, progress, id),
                ConfChangeType::AddLearnerNode => self.make_learner(config, progress, id),
                ConfChangeType::RemoveNode => remove(config, progress, id),
                ConfChangeType::UpdateNode => {}
            }
        }
        if config.voters.incoming.is_empty() {
            // Nobody would be left to elect a leader, or to add a voter again.
            return Err(ConfChangeError::RemovedAllVoters);
        }
        Ok(())
    }

    fn make_voter(&self, config: &mut GroupConfig, progress: &mut ProgressMap, id: NodeId) {
        config.voters.incoming.insert(id);
        config.learners.remove(id);
        config.learners_next.remove(id);
        match position(progress, id) {
            Some(at) => progress[at].1.is_learner = false,
            None => self.insert_progress(progress, id, false),
        }
    }

    /// Turns a member into a learner. A former voter keeps its progress. As long as it still votes in the
    /// outgoing half, it's only added to `learners_next`.
    fn make_learner(&self, config: &mut GroupConfig, progress: &mut ProgressMap, id: NodeId) {
        let Some(at) = position(progress, id) else {
            config.learners.insert(id);
            self.insert_progress(progress, id, true);
            return;
        };
        if progress[at].1.is_learner {
            return;
        }
        config.voters.incoming.remove(id);
        config.learners_next.remove(id);
        if config.voters.outgoing.contains(id) {
            // As a learner it wouldn't be counted, and the old majority may need it.
            config.learners_next.insert(id);
        } else {
            progress[at].1.is_learner = true;
            config.learners.insert(id);
        }
    }

    /// Adds the progress of a new member. The member counts as active, so that the leader doesn't step down
    /// before the member could answer.
    fn insert_progress(&self, progress: &mut ProgressMap, id: NodeId, is_learner: bool) {
        let inflights = self.tracker.new_inflights();
        let mut new = Progress::new(self.last_index.max(1), inflights, is_learner);
        new.recent_active = true;
        let at = progress.partition_point(|(member, _)| *member < id);
        progress.insert(at, (id, new));
    }
}

/// Builds the configuration that `state` describes. The tracker must be empty.
pub fn restore(empty: &ProgressTracker, last_index: Index, state: &ConfState) -> Changed {
    let mut tracker = empty.clone();
    let change =
        |change_type| move |node_id: &NodeId| ConfChangeSingle { change_type, node_id: *node_id };
    let add = change(ConfChangeType::AddNode);
    let learn = change(ConfChangeType::AddLearnerNode);
    let mut incoming: Vec<ConfChangeSingle> =
        state.voters_outgoing.iter().map(change(ConfChangeType::RemoveNode)).collect();
    incoming.extend(state.voters.iter().map(&add));
    incoming.extend(state.learners.iter().chain(&state.learners_next).map(learn));

    // Without an outgoing half, add the members one by one. Otherwise build the outgoing half like that
    // first, and then enter the joint configuration.
    let outgoing: Vec<ConfChangeSingle> = state.voters_outgoing.iter().map(add).collect();
    let joint = !outgoing.is_empty();
    for step in if joint { &outgoing } else { &incoming } {
        let changer = Changer { tracker: &tracker, last_index };
        (tracker.config, tracker.progress) = changer.simple(std::slice::from_ref(step))?;
    }
    if joint {
        return Changer { tracker: &tracker, last_index }.enter_joint(state.auto_leave, &incoming);
    }
    Ok((tracker.config, tracker.progress))
}

/// Removes a member. It keeps its progress as long as it still votes in the outgoing half.
fn remove(config: &mut GroupConfig, progress: &mut ProgressMap, id: NodeId) {
    if position(progress, id).is_none() {
        return;
    }
    config.voters.incoming.remove(id);
    config.learners.remove(id);
    config.learners_next.remove(id);
    if !config.voters.outgoing.contains(id) {
        progress.retain(|(member, _)| *member != id);
    }
}

fn position(progress: &ProgressMap, id: NodeId) -> Option<usize> {
    progress.iter().position(|(member, _)| *member == id)
}

impl ToText for ConfChangeError {
    fn to_text(&self) -> Text {
        match self {
            ConfChangeError::AlreadyJoint => text!("config is already joint"),
            ConfChangeError::ZeroVoterJoint => text!("can't make a zero-voter config joint"),
            ConfChangeError::NotJoint => text!("can't leave a non-joint config"),
            ConfChangeError::SimpleInJoint => {
                text!("can't apply simple config change in joint config")
            }
            ConfChangeError::MoreThanOneVoter => {
                text!("more than one voter changed without entering joint config")
            }
            ConfChangeError::RemovedAllVoters => text!("removed all voters"),
        }
    }
}
display_in_english!(ConfChangeError);
