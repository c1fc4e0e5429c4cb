//! How a follower handles messages, after `stepFollower`, `handleAppendEntries` and `handleHeartbeat` in
//! etcd's raft.go.

use super::{
    EntryId, Message, MessageType, Raft, RaftError, ReadOnlyOption, ReadState, election::Campaign,
    trace,
};
use crate::base::NONE;
use std::mem::take;

impl Raft {
    /// Handles a message to a follower.
    pub(super) fn step_follower(&mut self, message: &mut Message) -> Result<(), RaftError> {
        use MessageType::*;
        let (id, term, from) = (self.id, self.term, message.from);
        match message.msg_type {
            Prop => return self.forward_proposal(take(message)),
            App => {
                self.follow_sender(message);
                return self.handle_append(message);
            }
            Heartbeat => {
                self.follow_sender(message);
                return self.handle_heartbeat(take(message));
            }
            Snap => {
                self.follow_sender(message);
                return self.handle_snapshot(take(message));
            }
            TransferLeader if self.lead == NONE => {
                self.tracer.push(|| trace::Transfer::TransferWithoutLeader { id, term });
            }
            ReadIndex if self.lead == NONE => {
                self.tracer.push(|| trace::Read::ReadWithoutLeader { id, term });
            }
            TransferLeader | ReadIndex => self.send(Message { to: self.lead, ..take(message) }),
            ForgetLeader => self.forget_leader(),
            TimeoutNow => {
                self.tracer.push(|| trace::Transfer::TimeoutNowReceived { id, term, from });
                // There's no pre-vote, because the voters still have a live leader and would ignore
                // it.
                self.hup(Campaign::Transfer);
            }
            ReadIndexResp => self.read_answered(take(message)),
            Hup | Beat | AppResp | Vote | VoteResp | HeartbeatResp | Unreachable | SnapStatus
            | CheckQuorum | PreVote | PreVoteResp | StorageAppend | StorageAppendResp
            | StorageApply | StorageApplyResp => {}
        }
        Ok(())
    }

    /// Records that the leader of this term is alive.
    fn follow_sender(&mut self, message: &Message) {
        self.election_elapsed = 0;
        if self.lead != message.from {
            self.lead = message.from;
            let (id, lead, term) = (self.id, self.lead, self.term);
            self.tracer.push(|| trace::Role::LeaderFollowed { id, lead, term });
        }
    }

    /// Passes a proposal on to the leader, because only the leader may order entries.
    fn forward_proposal(&mut self, message: Message) -> Result<(), RaftError> {
        let (id, term, lead) = (self.id, self.term, self.lead);
        if lead == NONE {
            self.tracer.push(|| trace::Proposal::ProposalWithoutLeader { id, term });
            return Err(RaftError::ProposalDropped);
        }
        if self.config.disable_proposal_forwarding {
            self.tracer.push(|| trace::Proposal::ForwardingDisabled { id, lead, term });
            return Err(RaftError::ProposalDropped);
        }
        let count = message.entries.len() as u64;
        self.tracer.push(|| trace::Proposal::ProposalForwarded { id, lead, count });
        self.send(Message { to: lead, ..message });
        Ok(())
    }

    /// Appends the new entries if the logs agree up to them. Otherwise answers with an index where the logs
    /// may agree.
    fn handle_append(&mut self, m: &Message) -> Result<(), RaftError> {
        let (id, to, msg_type) = (self.id, m.from, MessageType::AppResp);
        let committed = self.raft_log.committed;
        if m.index < committed {
            // The entry before the new ones may be compacted here, so checking it could reject a
            // log that agrees. Committed entries always agree, so the leader can go on after them.
            let (from, prev) = (m.from, m.index);
            self.tracer.push(|| trace::Append::AppendStale { id, from, prev, committed });
            self.send(Message { msg_type, to, index: committed, ..Message::default() });
            return Ok(());
        }
        let prev = EntryId { term: m.log_term, index: m.index };
        let appended = self.raft_log.maybe_append(prev, &m.entries, m.commit, &mut self.tracer)?;
        if let Some(index) = appended {
            self.tracer.push(|| trace::Append::AppendAccepted { id, from: to, prev, last: index });
            self.trace_commit(committed, m.from);
            self.send(Message { msg_type, to, index, ..Message::default() });
            return Ok(());
        }
        self.tracer.push(|| trace::Append::AppendRejected {
            id,
            ours: self.raft_log.term_or_zero(m.index),
            prev,
            from: m.from,
        });
        // The logs can agree at most up to the end of the shorter one, and only at an entry whose term isn't later
        // than `m.log_term`. This hint skips a whole tail of later terms in one round trip.
        let at = m.index.min(self.raft_log.last_index());
        let hint = self.raft_log.find_conflict_by_term(at, m.log_term);
        self.send(Message {
            msg_type,
            to,
            index: m.index,
            reject: true,
            reject_hint: hint.index,
            log_term: hint.term,
            ..Message::default()
        });
        Ok(())
    }

    /// Updates the commit index and answers with the number of the read.
    fn handle_heartbeat(&mut self, message: Message) -> Result<(), RaftError> {
        let committed = self.raft_log.committed;
        // No check of the log is needed, because the leader only sends an index up to which this
        // log is known to agree. If the log is shorter, the member has lost entries and must stop.
        self.raft_log.commit_to(message.commit)?;
        self.trace_commit(committed, message.from);
        let (to, msg_type) = (message.from, MessageType::HeartbeatResp);
        self.send(Message { msg_type, to, context: message.context, ..Message::default() });
        Ok(())
    }

    fn trace_commit(&mut self, from: u64, lead: u64) {
        let (id, to) = (self.id, self.raft_log.committed);
        if to > from {
            self.tracer.push(|| trace::Log::CommitLearned { id, from, to, lead });
        }
    }

    /// Forgets the leader without waiting for the election timeout, for an application that knows better.
    /// Does nothing with lease-based reads, because a lease is a promise to that leader.
    fn forget_leader(&mut self) {
        if self.config.read_only_option == ReadOnlyOption::LeaseBased {
            self.tracer.push(|| trace::Role::ForgetLeaderIgnored);
        } else if self.lead != NONE {
            let (id, lead, term) = (self.id, self.lead, self.term);
            self.tracer.push(|| trace::Role::LeaderForgotten { id, lead, term });
            self.lead = NONE;
        }
    }

    /// Handles the leader's answer to a read: the index from which the read is linearizable.
    fn read_answered(&mut self, message: Message) {
        let (id, from, index) = (self.id, message.from, message.index);
        let count = message.entries.len() as u64;
        match message.entries.into_iter().next() {
            Some(entry) if count == 1 => {
                self.tracer.push(|| trace::Read::ReadAnswered { id, from, index });
                self.read_states.push(ReadState { index, context: entry.data });
            }
            _ => self.tracer.push(|| trace::Read::BadReadAnswer { id, from, count }),
        }
    }
}
