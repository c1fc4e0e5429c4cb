//! The entry point for all messages, after `Step` in etcd's raft.go. It compares the terms first. Then the
//! member's role decides what happens.

use super::{Message, MessageType, Raft, RaftError, Role, trace};
use crate::base::NONE;
use std::mem::take;

impl Raft {
    /// Handles a message from another member or from the member itself.
    pub fn step(&mut self, mut message: Message) -> Result<(), RaftError> {
        self.handle(&mut message)
    }

    /// A message is large, so it stays in its place. A branch that keeps it or sends it on takes it from there.
    #[inline]
    pub(super) fn handle(&mut self, message: &mut Message) -> Result<(), RaftError> {
        if message.term > self.term {
            if !self.follow_higher_term(message) {
                return Ok(());
            }
        } else if message.term != 0 && message.term < self.term {
            // The sender has missed an election. If its message counted, a deposed leader could
            // overwrite the entries of the new one. Local messages have term 0.
            self.answer_lower_term(message);
            return Ok(());
        }
        match (message.msg_type, self.role) {
            (MessageType::Hup, _) => self.hup_on_timeout(),
            (MessageType::Vote | MessageType::PreVote, _) => self.handle_vote_request(message),
            (_, Role::Leader) => return self.step_leader(message),
            (_, Role::Follower) => return self.step_follower(message),
            (_, Role::Candidate | Role::PreCandidate) => self.step_candidate(take(message))?,
        }
        Ok(())
    }

    /// Becomes a follower because the message has a higher term. There are three exceptions: a voter with a
    /// live leader ignores candidates, and neither a pre-vote request nor a granted pre-vote changes the
    /// term. Returns true if the message should still be handled.
    #[cold]
    fn follow_higher_term(&mut self, message: &Message) -> bool {
        use MessageType::*;
        let is_request = matches!(message.msg_type, Vote | PreVote);
        if is_request && self.in_lease() && &*message.context != CAMPAIGN_TRANSFER {
            // Otherwise a member that was removed, or that only can't reach the leader, could
            // depose a healthy leader again and again. A transfer is exempt, because the leader
            // wants it.
            let ballot = self.ballot(message);
            let remaining = self.config.election_tick - self.election_elapsed;
            self.tracer.push(|| trace::Election::VoteIgnored { ballot, remaining });
            return false;
        }
        // The term in these two is one that nobody has started yet. Adopting it would depose the
        // leader, which is just what a pre-vote is there to avoid.
        let asks_only = message.msg_type == PreVote;
        let agrees_only = message.msg_type == PreVoteResp && !message.reject;
        if !asks_only && !agrees_only {
            self.tracer.push(|| trace::Role::HigherTerm {
                id: self.id,
                term: self.term,
                kind: message.msg_type,
                from: message.from,
                theirs: message.term,
            });
            let from_leader = matches!(message.msg_type, App | Heartbeat | Snap);
            self.become_follower(message.term, if from_leader { message.from } else { NONE });
        }
        true
    }

    /// Returns true if the member has heard from a leader within the election timeout (thesis 4.2.3).
    fn in_lease(&self) -> bool {
        self.config.check_quorum
            && self.config.rules.vote_lease
            && self.lead != NONE
            && self.election_elapsed < self.config.election_tick
    }

    /// Handles a message with a lower term. Only an old leader and an old pre-candidate get an answer.
    #[cold]
    fn answer_lower_term(&mut self, message: &Message) {
        use MessageType::*;
        let (id, term, kind, from) = (self.id, self.term, message.msg_type, message.from);
        let (to, theirs) = (from, message.term);
        let from_leader = matches!(message.msg_type, Heartbeat | App);
        if from_leader && (self.config.check_quorum || self.config.pre_vote) {
            // This member ignores the leader because of its term, and the others ignore or reject
            // its campaigns. Without this answer, which makes the leader step down, it would stay
            // shut out.
            self.tracer.push(|| trace::Role::OldLeaderAnswered { id, term, from, theirs });
            self.send(Message { msg_type: AppResp, to, ..Message::default() });
        } else if message.msg_type == PreVote {
            // A pre-candidate never raises its own term. If it has the only log that can win, and
            // nobody told it the current term, no leader could be elected.
            self.reject_vote(message);
        } else {
            self.tracer.push(|| trace::Role::LowerTerm { id, term, kind, from, theirs });
        }
    }
}

/// The context of a vote request if the leader asked for the election.
pub(super) const CAMPAIGN_TRANSFER: &[u8] = b"CampaignTransfer";
