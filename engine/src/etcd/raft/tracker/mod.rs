//! The members of the group, their progress and their votes, after etcd's tracker/tracker.go.

pub mod confchange;
pub mod inflights;
pub(crate) mod progress;
pub mod quorum;

use super::message::ConfState;
use crate::base::{Index, NodeId};
use inflights::Inflights;
use progress::Progress;
use quorum::{Joint, Majority, VoteResult};
use std::fmt;

/// The current configuration of the group.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct GroupConfig {
    /// The members that vote.
    pub voters: Joint,
    /// True if the group leaves the joint configuration automatically.
    pub auto_leave: bool,
    /// The members that receive the log but don't vote.
    pub learners: Majority,
    /// Outgoing voters that become learners when the group leaves the joint configuration.
    pub learners_next: Majority,
}

/// The progress of every member, in ascending order of the IDs.
pub(crate) type ProgressMap = Vec<(NodeId, Progress)>;

/// What a leader knows about its followers, and a candidate about the votes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ProgressTracker {
    /// The current configuration.
    pub config: GroupConfig,
    /// The progress of every member.
    pub progress: ProgressMap,
    /// The votes so far, in ascending order of the IDs.
    pub votes: Vec<(NodeId, bool)>,
    /// The maximum number of messages in each member's window.
    pub max_inflight_msgs: u32,
    /// The maximum number of bytes in each member's window.
    pub max_inflight_bytes: u64,
}

impl ProgressTracker {
    /// Creates a tracker without members.
    pub fn new(max_inflight_msgs: u32, max_inflight_bytes: u64) -> ProgressTracker {
        ProgressTracker {
            config: GroupConfig::default(),
            progress: Vec::new(),
            votes: Vec::new(),
            max_inflight_msgs,
            max_inflight_bytes,
        }
    }

    /// Creates an empty window.
    pub(crate) fn new_inflights(&self) -> Inflights {
        Inflights::new(self.max_inflight_msgs, self.max_inflight_bytes)
    }

    /// Returns the position of `id` in [`Self::progress`].
    pub(crate) fn position(&self, id: NodeId) -> Option<usize> {
        // Groups are small, so a scan is faster than a binary search.
        self.progress.iter().position(|(member, _)| *member == id)
    }

    /// Returns the progress of `id`.
    pub fn get(&self, id: NodeId) -> Option<&Progress> {
        self.position(id).map(|at| &self.progress[at].1)
    }

    /// Returns the progress of `id` for changing it.
    pub fn get_mut(&mut self, id: NodeId) -> Option<&mut Progress> {
        self.position(id).map(|at| &mut self.progress[at].1)
    }

    /// Returns true if the members are in order, and each voter is one of them and isn't a learner. Counting a
    /// quorum relies on that.
    pub(super) fn is_consistent(&self) -> bool {
        let votes = |id: &NodeId| self.get(*id).is_some_and(|pr| !pr.is_learner);
        self.progress.is_sorted_by(|a, b| a.0 < b.0)
            && self.config.voters.ids().ids().iter().all(votes)
    }

    /// Returns true if there is only one voter, which then decides alone.
    pub fn is_singleton(&self) -> bool {
        self.config.voters.incoming.len() == 1 && !self.config.voters.is_joint()
    }

    /// Returns the highest index that a quorum has.
    pub fn committed(&self) -> Index {
        self.config.voters.committed_index(|id| self.get(id).map(|pr| pr.matched))
    }

    /// Returns false if [`Self::committed`] can't be higher than `index`. That's nearly always the case, and
    /// this check looks at each member only once.
    pub fn may_commit_after(&self, index: Index) -> bool {
        let voters = &self.config.voters;
        if voters.is_joint() || voters.incoming.is_empty() {
            return true;
        }
        // Outside of a joint configuration, every tracked member that isn't a learner is a voter.
        let beyond = self.progress.iter().filter(|(_, pr)| !pr.is_learner && pr.matched > index);
        beyond.count() > voters.incoming.len() / 2
    }

    /// Returns the match index of each voter, for a trace.
    pub(crate) fn matches(&self) -> Vec<(NodeId, Index)> {
        let voters = self.progress.iter().filter(|(_, pr)| !pr.is_learner);
        voters.map(|(id, pr)| (*id, pr.matched)).collect()
    }

    /// Returns true if a quorum has been active since the last check.
    pub(crate) fn quorum_active(&self) -> bool {
        let active = |id| self.get(id).filter(|pr| !pr.is_learner).map(|pr| pr.recent_active);
        self.config.voters.vote_result(active) == VoteResult::Won
    }

    /// Clears the votes for a new election.
    pub(crate) fn reset_votes(&mut self) {
        self.votes.clear();
    }

    /// Records a vote. Only the first vote of a member counts.
    pub(crate) fn record_vote(&mut self, id: NodeId, granted: bool) {
        if let Err(at) = self.votes.binary_search_by_key(&id, |(id, _)| *id) {
            self.votes.insert(at, (id, granted));
        }
    }

    /// Returns the number of granted votes, the number of rejected votes, and the result.
    pub(crate) fn tally_votes(&self) -> (u64, u64, VoteResult) {
        let voter = |id| self.get(id).is_some_and(|pr| !pr.is_learner);
        let count = |granted| {
            let votes = self.votes.iter().filter(|(id, vote)| *vote == granted && voter(*id));
            votes.count() as u64
        };
        let vote = |id| {
            let at = self.votes.binary_search_by_key(&id, |(id, _)| *id).ok();
            at.map(|at| self.votes[at].1)
        };
        (count(true), count(false), self.config.voters.vote_result(vote))
    }

    /// Returns the configuration in the form that snapshots store.
    pub fn conf_state(&self) -> ConfState {
        let config = &self.config;
        ConfState {
            voters: config.voters.incoming.ids().to_vec(),
            learners: config.learners.ids().to_vec(),
            voters_outgoing: config.voters.outgoing.ids().to_vec(),
            learners_next: config.learners_next.ids().to_vec(),
            auto_leave: config.auto_leave,
        }
    }
}

impl fmt::Display for GroupConfig {
    /// `voters=(1 2 3) learners=(4)`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "voters={}", self.voters)?;
        if !self.learners.is_empty() {
            write!(f, " learners={}", self.learners)?;
        }
        if !self.learners_next.is_empty() {
            write!(f, " learners_next={}", self.learners_next)?;
        }
        if self.auto_leave { write!(f, " autoleave") } else { Ok(()) }
    }
}
