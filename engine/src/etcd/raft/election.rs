//! Elections, after `hup`, `campaign`, `poll`, `stepCandidate` and the vote requests in `Step` in etcd's
//! raft.go.

use super::{
    EntryId, EntryType, Message, MessageType, Raft, RaftError, Role, step::CAMPAIGN_TRANSFER,
    trace, tracker::quorum::VoteResult,
};
use crate::base::{Bytes, NONE};

/// The kind of an election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Campaign {
    /// A pre-vote, which asks before a new term starts.
    PreElection,
    /// An election in a new term.
    Election,
    /// An election in a new term that the leader asked for. There's no pre-vote, and voters ignore their
    /// leader's lease.
    Transfer,
}

impl Raft {
    /// Handles a tick on a member that isn't the leader.
    pub(super) fn tick_election(&mut self) {
        self.election_elapsed = self.election_elapsed.saturating_add(1);
        if self.is_promotable() && self.election_elapsed >= self.randomized_election_timeout {
            self.tracer.push(|| trace::Election::ElectionTimeout {
                id: self.id,
                lead: self.lead,
                elapsed: self.election_elapsed,
                drawn: self.randomized_election_timeout,
            });
            self.election_elapsed = 0;
            self.hup_on_timeout();
        }
    }

    /// Starts an election, with a pre-vote if that's configured.
    pub(super) fn hup_on_timeout(&mut self) {
        let first = if self.config.pre_vote { Campaign::PreElection } else { Campaign::Election };
        self.hup(first);
    }

    /// Starts an election if the member is allowed to.
    pub(super) fn hup(&mut self, kind: Campaign) {
        let (id, term) = (self.id, self.term);
        if self.role == Role::Leader {
            self.tracer.push(|| trace::Election::HupIgnoredByLeader { id });
        } else if !self.is_promotable() {
            // A learner or a removed member would only disturb the voters. And a member whose
            // snapshot isn't on disk yet would campaign with a log that it can still lose.
            self.tracer.push(|| trace::Election::Unpromotable { id });
        } else if self.has_unapplied_conf_changes() {
            // With an outdated list of voters, it could win a majority that is none any more,
            // beside the leader of the real one.
            self.tracer.push(|| trace::Election::CampaignHeldByConfChange { id, term });
        } else {
            self.tracer.push(|| trace::Election::ElectionStarted { id, term });
            self.campaign(kind);
        }
    }

    /// Returns true if a committed configuration change isn't applied yet. The member might then not know all
    /// voters, because a configuration takes effect when it's applied.
    fn has_unapplied_conf_changes(&self) -> bool {
        let unapplied = self.raft_log.applied + 1..=self.raft_log.committed;
        unapplied.into_iter().any(|index| {
            self.raft_log.entry(index).is_ok_and(|entry| entry.entry_type != EntryType::Normal)
        })
    }

    /// Asks every voter for its vote, including this member. Its own vote counts like any other, once it's on
    /// disk.
    pub(super) fn campaign(&mut self, kind: Campaign) {
        if !self.is_promotable() {
            self.tracer.push(|| trace::Election::UnpromotableCampaign { id: self.id });
        }
        let (request, term) = if kind == Campaign::PreElection {
            self.become_pre_candidate();
            (MessageType::PreVote, self.term + 1)
        } else {
            self.become_candidate();
            (MessageType::Vote, self.term)
        };
        let last = self.raft_log.last_id();
        let voters = self.tracker.config.voters.ids();
        for to in voters.ids().iter().copied() {
            if to == self.id {
                // The own vote waits for the disk too. Otherwise the member could win, crash, and
                // vote for another one in the same term.
                let msg_type = request.vote_response();
                self.send(Message { msg_type, to, term, ..Message::default() });
                continue;
            }
            self.tracer.push(|| trace::Election::VoteRequested {
                id: self.id,
                last,
                kind: request,
                to,
                term: self.term,
            });
            let transfer = kind == Campaign::Transfer;
            let context = if transfer { Bytes::from(CAMPAIGN_TRANSFER) } else { Bytes::new() };
            self.send(Message {
                msg_type: request,
                to,
                term,
                index: last.index,
                log_term: last.term,
                context,
                ..Message::default()
            });
        }
    }

    /// Grants or rejects a vote. A member votes once per term, and only for a log that is at least as up to
    /// date as its own.
    pub(super) fn handle_vote_request(&mut self, message: &Message) {
        let is_pre_vote = message.msg_type == MessageType::PreVote;
        // Two votes in one term could make two leaders. Repeating a vote is safe, and so is a
        // pre-vote for a later term, which promises nothing. A learner votes too: it may have been
        // promoted without knowing it yet, and the election may depend on it.
        let can_vote = self.vote == message.from
            || (self.vote == NONE && self.lead == NONE)
            || (is_pre_vote && message.term > self.term);
        let theirs = EntryId { term: message.log_term, index: message.index };
        // A committed entry is on a majority, so every winner needs the vote of a member that has
        // it. Without the comparison of logs, a candidate that lacks it could win and erase it.
        if !can_vote || !self.raft_log.is_up_to_date(theirs) {
            return self.reject_vote(message);
        }
        let ballot = self.ballot(message);
        self.tracer.push(|| trace::Election::VoteCast { ballot });
        let (to, msg_type) = (message.from, message.msg_type.vote_response());
        // A pre-vote is for a later term than this member's. The candidate might drop an answer
        // with this member's term as outdated.
        self.send(Message { msg_type, to, term: message.term, ..Message::default() });
        if !is_pre_vote {
            // Only a real vote is binding. It also restarts the timeout, or this member might
            // campaign against the candidate that it has just chosen.
            debug_assert!(self.vote == NONE || self.vote == to, "a second vote in one term");
            self.election_elapsed = 0;
            self.vote = to;
        }
    }

    /// Rejects a vote request. The answer carries this member's term, so a candidate that is behind learns it.
    pub(super) fn reject_vote(&mut self, request: &Message) {
        let ballot = self.ballot(request);
        self.tracer.push(|| trace::Election::VoteRejected { ballot });
        let (to, msg_type, term) = (request.from, request.msg_type.vote_response(), self.term);
        self.send(Message { msg_type, to, term, reject: true, ..Message::default() });
    }

    /// Returns both sides of a vote request, for a trace.
    pub(super) fn ballot(&self, message: &Message) -> trace::Ballot {
        trace::Ballot {
            id: self.id,
            last: self.raft_log.last_id(),
            vote: self.vote,
            lead: self.lead,
            kind: message.msg_type,
            from: message.from,
            theirs: EntryId { term: message.log_term, index: message.index },
            term: self.term,
        }
    }

    /// Handles a message to a candidate or pre-candidate.
    #[cold]
    pub(super) fn step_candidate(&mut self, mut message: Message) -> Result<(), RaftError> {
        use MessageType::*;
        let (id, term, role, from) = (self.id, self.term, self.role, message.from);
        let pre = role == Role::PreCandidate;
        match message.msg_type {
            Prop => {
                self.tracer.push(|| trace::Proposal::ProposalWithoutLeader { id, term });
                return Err(RaftError::ProposalDropped);
            }
            App | Heartbeat | Snap => {
                // Another member has won this term.
                self.become_follower(term, from);
                return self.step_follower(&mut message);
            }
            // Only answers of the right kind count. A late pre-vote is no promise, and counting it
            // as a vote could elect a second leader.
            PreVoteResp if pre => return self.count_vote(&message),
            VoteResp if !pre => return self.count_vote(&message),
            TimeoutNow => {
                self.tracer.push(|| trace::Transfer::TimeoutNowIgnored { id, term, role, from });
            }
            Hup | Beat | AppResp | Vote | VoteResp | HeartbeatResp | Unreachable | SnapStatus
            | CheckQuorum | TransferLeader | ReadIndex | ReadIndexResp | PreVote | PreVoteResp
            | StorageAppend | StorageAppendResp | StorageApply | StorageApplyResp
            | ForgetLeader => {}
        }
        Ok(())
    }

    fn count_vote(&mut self, message: &Message) -> Result<(), RaftError> {
        let (id, from, term, kind) = (self.id, message.from, self.term, message.msg_type);
        let granted = !message.reject;
        self.tracer.push(|| trace::Election::VoteReceived { id, kind, from, term, granted });
        self.tracker.record_vote(from, granted);
        let (granted, rejected, result) = self.tracker.tally_votes();
        self.tracer.push(|| trace::Election::VoteTally { id, kind, granted, rejected });
        match result {
            VoteResult::Won if self.role == Role::PreCandidate => self.campaign(Campaign::Election),
            VoteResult::Won => {
                self.become_leader()?;
                self.broadcast_append();
            }
            // The term stays as it is: after a lost pre-vote, nobody has started the next one.
            VoteResult::Lost => self.become_follower(self.term, NONE),
            VoteResult::Pending => {}
        }
        Ok(())
    }
}
