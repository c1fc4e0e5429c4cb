//! How a member changes its role, after `reset` and the `become…` functions in etcd's raft.go.

use super::{
    core::{Raft, Role},
    error::RaftError,
    message::Entry,
    read_index::ReadOnly,
    trace,
    tracker::progress::Progress,
};
use crate::base::{NONE, NodeId, Term};

impl Raft {
    /// Resets everything that belongs to the previous role and term.
    fn reset(&mut self, term: Term) {
        if self.term != term {
            self.term = term;
            self.vote = NONE;
        }
        self.lead = NONE;
        self.election_elapsed = 0;
        self.heartbeat_elapsed = 0;
        self.reset_randomized_election_timeout();
        self.lead_transferee = NONE;
        self.tracker.reset_votes();
        let last = self.raft_log.last_index();
        for at in 0..self.tracker.progress.len() {
            let inflights = self.tracker.new_inflights();
            let (id, old) = &mut self.tracker.progress[at];
            let mut new = Progress::new(last + 1, inflights, old.is_learner);
            if *id == self.id {
                new.matched = last;
            }
            *old = new;
        }
        self.pending_conf_index = 0;
        self.uncommitted_size = 0;
        self.read_only = ReadOnly::default();
    }

    /// Becomes a follower of `lead`, or waits for a leader of `term`.
    pub(super) fn become_follower(&mut self, term: Term, lead: NodeId) {
        self.reset(term);
        self.lead = lead;
        self.role = Role::Follower;
        self.tracer.push(|| trace::Role::BecameFollower { id: self.id, term });
    }

    /// Starts a new term and votes for itself.
    pub(super) fn become_candidate(&mut self) {
        assert!(self.role != Role::Leader, "invalid transition [leader -> candidate]");
        self.reset(self.term + 1);
        self.vote = self.id;
        self.role = Role::Candidate;
        self.tracer.push(|| trace::Role::BecameCandidate { id: self.id, term: self.term });
    }

    /// Starts a pre-vote. Neither the term nor the vote changes.
    pub(super) fn become_pre_candidate(&mut self) {
        assert!(self.role != Role::Leader, "invalid transition [leader -> pre-candidate]");
        self.tracker.reset_votes();
        self.lead = NONE;
        self.role = Role::PreCandidate;
        self.tracer.push(|| trace::Role::BecamePreCandidate { id: self.id, term: self.term });
    }

    /// Becomes leader and appends an empty entry, because a leader can commit only through an entry of its
    /// own term.
    pub(super) fn become_leader(&mut self) -> Result<(), RaftError> {
        assert!(self.role != Role::Follower, "invalid transition [follower -> leader]");
        self.reset(self.term);
        self.lead = self.id;
        self.role = Role::Leader;
        if let Some(own) = self.tracker.get_mut(self.id) {
            own.become_replicate();
            own.recent_active = true;
        }
        // The entries that aren't applied yet may include a configuration change.
        self.pending_conf_index = self.raft_log.last_index();
        self.append_entries(vec![Entry::default()])?;
        self.tracer.push(|| trace::Role::BecameLeader { id: self.id, term: self.term });
        Ok(())
    }
}
