//! Linearizable reads without a log entry, after etcd's read_only.go and the handling of `MsgReadIndex` in
//! raft.go.
//!
//! The leader notes its commit index and asks a quorum whether it's still the leader, with a numbered
//! heartbeat. Once the quorum has confirmed that, any member that has applied the noted index may answer the
//! read. Two conditions make this safe. First, the leader must have committed an entry of its own term;
//! otherwise its commit index may be behind what an earlier leader has acknowledged. Second, the quorum must
//! answer *after* the read arrived; otherwise a newer leader may already have committed more. Reads are
//! numbered in the order of their arrival, so one round of heartbeats can confirm many reads.
//!
//! etcd 3.5.16 puts the requester's ID into the heartbeat instead of a number, and a requester repeats its
//! ID if the answer is late. An old answer to a heartbeat then confirms the repeated request, and with it all
//! reads that are waiting in front of it. Here, that's an old number which counts as the newer one.

use super::{Message, MessageType, Raft, ReadOnlyOption, message::number_bytes, trace};
use crate::base::{Bytes, Index, NONE, NodeId};
use std::collections::VecDeque;

/// A read that may be answered once `index` is applied.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ReadState {
    /// The commit index from which the read is linearizable.
    pub index: Index,
    /// The context that the requester chose to recognize the read.
    pub context: Bytes,
}

/// The reads on a leader that are waiting for a quorum.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct ReadOnly {
    /// The waiting reads, oldest first: each request with the commit index at its arrival.
    pub unconfirmed: VecDeque<(Message, Index)>,
    /// The number of confirmed reads. The first waiting read has the next number.
    pub confirmed: u64,
    /// The highest read number that each member has acknowledged.
    pub acks: Vec<(NodeId, u64)>,
    /// Without `unique_read_numbers`: the latest confirmed reads, each with its number and its requester's ID.
    answered: VecDeque<(u64, Bytes)>,
}

impl ReadOnly {
    fn acknowledge(&mut self, from: NodeId, number: u64) {
        match self.acks.iter_mut().find(|(id, _)| *id == from) {
            // A late answer must not take back a newer one.
            Some((_, acked)) => *acked = number.max(*acked),
            None => self.acks.push((from, number)),
        }
    }

    /// Returns the number of a waiting read that repeats the confirmed read with this number.
    fn repetition_of(&self, number: u64) -> Option<u64> {
        let (_, id) = self.answered.iter().find(|(answered, _)| *answered == number)?;
        let is_it = |(request, _): &(Message, Index)| {
            request.entries.first().is_some_and(|entry| entry.data == *id)
        };
        Some(self.confirmed + 1 + self.unconfirmed.iter().position(is_it)? as u64)
    }

    /// Remembers the read that has just been confirmed.
    fn remember(&mut self, request: &Message) {
        if self.answered.len() == ANSWERED_KEPT {
            self.answered.pop_front();
        }
        self.answered
            .extend(request.entries.first().map(|entry| (self.confirmed, entry.data.clone())));
    }

    fn acked(&self, id: NodeId) -> Option<u64> {
        self.acks.iter().find(|(member, _)| *member == id).map(|(_, acked)| *acked)
    }

    /// Returns the members that have acknowledged this read or a later one.
    pub(crate) fn acked_by(&self, number: u64) -> Vec<NodeId> {
        let acks = self.acks.iter().filter(|(_, acked)| *acked >= number);
        acks.map(|(id, _)| *id).collect()
    }

    /// Returns the number of the latest waiting read.
    fn last_number(&self) -> u64 {
        self.confirmed + self.unconfirmed.len() as u64
    }

    /// Returns the context for a heartbeat: the number of the latest waiting read, or nothing if no read is
    /// waiting.
    pub(super) fn heartbeat_context(&self) -> Bytes {
        if self.unconfirmed.is_empty() {
            return Bytes::new();
        }
        number_bytes(self.last_number())
    }
}

impl Raft {
    /// Handles a read request on the leader.
    pub(super) fn read_index_as_leader(&mut self, message: Message) {
        let (id, index) = (self.id, self.raft_log.committed);
        if self.tracker.is_singleton() {
            // The only voter is its own quorum. It would wait for heartbeat responses that may
            // never come.
            self.answer_read(message, index);
            return;
        }
        let (term, current) = (self.raft_log.term_or_zero(index), self.term);
        if term != current {
            // The previous leader may have committed more than this one knows of yet. A read at
            // this index could miss a write that a client has seen succeed.
            self.tracer.push(|| trace::Read::ReadHeld { id, committed: index, term, current });
            self.pending_reads.push(message);
            return;
        }
        self.confirm_read(message);
    }

    fn confirm_read(&mut self, message: Message) {
        debug_assert_eq!(self.raft_log.term_or_zero(self.raft_log.committed), self.term);
        let (id, index) = (self.id, self.raft_log.committed);
        let trusting = self.config.read_only_option == ReadOnlyOption::LeaseBased;
        if trusting || !self.config.rules.read_index_quorum {
            self.tracer.push(|| trace::Read::ReadTrusted { id, index });
            self.answer_read(message, index);
            return;
        }
        // This leader may be deposed without knowing it. If it answered now, the read could miss
        // the writes of its successor.
        self.read_only.unconfirmed.push_back((message, index));
        let number = self.read_only.last_number();
        self.tracer.push(|| trace::Read::ReadRequested { id, index, number });
        self.read_only.acknowledge(id, number);
        self.broadcast_heartbeat();
    }

    /// Handles the answer to a heartbeat. When the sender saw the heartbeat's number, it still considered
    /// this member its leader.
    pub(super) fn read_acknowledged(&mut self, message: &Message) {
        let Some(number) = message.read_number() else { return };
        if self.config.read_only_option != ReadOnlyOption::Safe {
            return;
        }
        let number = self.read_only.repetition_of(number).unwrap_or(number);
        self.read_only.acknowledge(message.from, number);
        let voters = &self.tracker.config.voters;
        if self.tracer.on && number > self.read_only.confirmed {
            let (id, from, voters) = (self.id, message.from, Box::new(voters.clone()));
            let acks = self.read_only.acked_by(number);
            self.tracer.push(|| trace::Read::ReadAcknowledged { id, from, number, acks, voters });
        }
        let confirmed = voters.committed_index(|id| self.read_only.acked(id));
        while self.read_only.confirmed < confirmed
            && let Some((request, index)) = self.read_only.unconfirmed.pop_front()
        {
            self.read_only.confirmed += 1;
            let number = self.read_only.confirmed;
            if !self.config.rules.unique_read_numbers {
                self.read_only.remember(&request);
            }
            let (id, acks) = (self.id, || self.read_only.acked_by(number));
            self.tracer.push(|| trace::Read::ReadConfirmed { id, index, number, acks: acks() });
            self.answer_read(request, index);
        }
    }

    /// Continues with the reads that were waiting for the first commit of the term.
    pub(super) fn release_pending_reads(&mut self) {
        if self.pending_reads.is_empty() {
            return;
        }
        if self.raft_log.term_or_zero(self.raft_log.committed) != self.term {
            self.tracer.push(|| trace::Read::ReadsReleasedTooEarly);
            return;
        }
        for message in std::mem::take(&mut self.pending_reads) {
            self.confirm_read(message);
        }
    }

    /// Tells the requester that the read is linearizable from `index` on.
    fn answer_read(&mut self, request: Message, index: Index) {
        if request.from == NONE || request.from == self.id {
            let context = request.entries.into_iter().next().unwrap_or_default().data;
            self.read_states.push(ReadState { index, context });
            return;
        }
        let (to, msg_type) = (request.from, MessageType::ReadIndexResp);
        self.send(Message { msg_type, to, index, entries: request.entries, ..Message::default() });
    }
}

/// A requester asks again after half a second. On a busy leader, its first request may be forgotten by then.
const ANSWERED_KEPT: usize = 16;
