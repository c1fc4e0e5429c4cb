//! The interface of a raft member, after etcd's rawnode.go. Messages and ticks go in, a [`Ready`] comes out,
//! and the caller reports with `advance` that the work in it is done.
//!
//! Storage is synchronous, which is how etcd uses it. A member also sends messages to itself: its own vote
//! and its own acknowledgements. They count only in `advance`, after the disk write.

use super::{
    ConfChange, ConfChangeV2, ConfState, Config, Entry, EntryId, EntryType, HardState,
    MemoryStorage, Message, MessageType, Raft, RaftError, Ready, Snapshot, SoftState, Trace,
};
use crate::base::{Bytes, Index, NONE, NodeId, Rng, Term, encoding::message::encode};
use std::rc::Rc;

/// An initial member of a new group.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Peer {
    /// The member's ID.
    pub id: NodeId,
    /// The application's description of the member. It's part of the entry that adds the member.
    pub context: Bytes,
}

/// A raft member, and what it has handed out so far.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RawNode {
    /// The state of the member, for reading.
    pub raft: Raft,
    prev_soft_state: SoftState,
    prev_hard_state: HardState,
    /// The work that `advance` will finish.
    accepted: Accepted,
}

/// What takes effect once the disk and the application have done their work.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
struct Accepted {
    ready: bool,
    /// The messages that the member sends to itself.
    messages: Vec<Message>,
    /// The last entry that is being written, and the member's term when the write was handed out.
    stable: Option<(Term, EntryId)>,
    snapshot: Option<Rc<Snapshot>>,
    applying: Option<Applying>,
}

/// The committed entries that the application is working on.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Applying {
    last: Index,
    /// The size of the entries in bytes.
    size: u64,
    /// The size of their data alone.
    data_size: u64,
}

impl RawNode {
    /// Creates a member that starts, or restarts, with the contents of `storage`.
    pub fn new(config: Config, storage: MemoryStorage, rng: Rng) -> Result<RawNode, RaftError> {
        RawNode::traced(config, storage, rng, false)
    }

    /// Does the same as `new`. `tracing` turns the trace on or off from the start.
    pub fn traced(
        config: Config,
        storage: MemoryStorage,
        rng: Rng,
        tracing: bool,
    ) -> Result<RawNode, RaftError> {
        let raft = Raft::new(config, storage, rng, tracing)?;
        let (prev_soft_state, prev_hard_state) = (raft.soft_state(), raft.hard_state());
        Ok(RawNode { raft, prev_soft_state, prev_hard_state, accepted: Accepted::default() })
    }

    /// Starts a new group, after etcd's bootstrap.go. Every peer is added by an entry of term 1 that counts
    /// as committed, so all members start with the same log.
    pub fn bootstrap(&mut self, peers: &[Peer]) -> Result<(), RaftError> {
        if peers.is_empty() {
            return Err(RaftError::Config("must provide at least one peer to Bootstrap"));
        }
        if self.raft.raft_log.storage.last_index() != 0 {
            // The made-up entries would replace a real log.
            return Err(RaftError::Config("can't bootstrap a nonempty Storage"));
        }
        self.prev_hard_state = HardState::default();
        self.raft.become_follower(1, NONE);
        let changes = peers.iter().map(|peer| ConfChange {
            node_id: peer.id,
            context: peer.context.clone(),
            ..ConfChange::default()
        });
        let entry = |(index, change): (Index, ConfChange)| Entry {
            term: 1,
            index,
            entry_type: EntryType::ConfChange,
            data: Bytes::from(encode(&change)),
        };
        let entries: Vec<Entry> = (1..).zip(changes).map(entry).collect();
        self.raft.raft_log.append(&entries, &mut self.raft.tracer)?;
        self.raft.raft_log.committed = entries.len() as u64;
        // The configuration takes effect at once, so that the first election can start.
        for peer in peers {
            let change = ConfChange { node_id: peer.id, ..ConfChange::default() };
            self.raft.apply_conf_change(&change.as_v2())?;
        }
        Ok(())
    }

    /// Advances the member's clock by one tick.
    pub fn tick(&mut self) {
        self.raft.tick();
    }

    /// Starts an election at once.
    pub fn campaign(&mut self) -> Result<(), RaftError> {
        self.local(MessageType::Hup, NONE)
    }

    /// Proposes an entry with this data. `Ok` only means that the proposal is on its way.
    pub fn propose(&mut self, data: Bytes) -> Result<(), RaftError> {
        self.propose_entry(EntryType::Normal, data)
    }

    /// Proposes an entry of any type. The data must be encoded already.
    pub fn propose_entry(&mut self, entry_type: EntryType, data: Bytes) -> Result<(), RaftError> {
        let from = self.raft.id;
        let entries = vec![Entry { entry_type, data, ..Entry::default() }];
        let msg_type = MessageType::Prop;
        self.raft.handle(&mut Message { msg_type, from, entries, ..Message::default() })
    }

    /// Proposes several entries at once, in this order.
    pub fn propose_batch(&mut self, data: Vec<Bytes>) -> Result<(), RaftError> {
        let from = self.raft.id;
        let entries = data.into_iter().map(|data| Entry { data, ..Entry::default() }).collect();
        let msg_type = MessageType::Prop;
        self.raft.handle(&mut Message { msg_type, from, entries, ..Message::default() })
    }

    /// Proposes a change of one member.
    pub fn propose_conf_change(&mut self, change: &ConfChange) -> Result<(), RaftError> {
        self.propose_change(EntryType::ConfChange, Bytes::from(encode(change)))
    }

    /// Proposes a change of several members. An empty change leaves the joint configuration.
    pub fn propose_conf_change_v2(&mut self, change: &ConfChangeV2) -> Result<(), RaftError> {
        self.propose_change(EntryType::ConfChangeV2, Bytes::from(encode(change)))
    }

    fn propose_change(&mut self, entry_type: EntryType, data: Bytes) -> Result<(), RaftError> {
        let entries = vec![Entry { entry_type, data, ..Entry::default() }];
        self.raft.step(Message { msg_type: MessageType::Prop, entries, ..Message::default() })
    }

    /// Applies a committed configuration change to this member. Call it when the change's entry is applied.
    pub fn apply_conf_change(&mut self, change: &ConfChangeV2) -> Result<ConfState, RaftError> {
        self.raft.apply_conf_change(change)
    }

    /// Asks for the index from which a read is linearizable. The answer is a `ReadState` with this context.
    pub fn read_index(&mut self, context: Bytes) -> Result<(), RaftError> {
        let entries = vec![Entry { data: context, ..Entry::default() }];
        self.raft.step(Message { msg_type: MessageType::ReadIndex, entries, ..Message::default() })
    }

    /// Asks the leader to transfer leadership to `transferee`.
    pub fn transfer_leader(&mut self, transferee: NodeId) -> Result<(), RaftError> {
        self.local(MessageType::TransferLeader, transferee)
    }

    /// Forgets the leader, as if it were gone.
    pub fn forget_leader(&mut self) -> Result<(), RaftError> {
        self.local(MessageType::ForgetLeader, NONE)
    }

    /// Reports that the transport couldn't deliver a message to `id`.
    pub fn report_unreachable(&mut self, id: NodeId) -> Result<(), RaftError> {
        self.local(MessageType::Unreachable, id)
    }

    /// Reports whether the transport has delivered a snapshot to `id`.
    pub fn report_snapshot(&mut self, id: NodeId, failed: bool) -> Result<(), RaftError> {
        let msg_type = MessageType::SnapStatus;
        self.raft.step(Message { msg_type, from: id, reject: failed, ..Message::default() })
    }

    fn local(&mut self, msg_type: MessageType, from: NodeId) -> Result<(), RaftError> {
        self.raft.step(Message { msg_type, from, ..Message::default() })
    }

    /// Handles a message from another member.
    #[inline(always)]
    pub fn step(&mut self, mut message: Message) -> Result<(), RaftError> {
        if message.msg_type.is_local() {
            // Otherwise a peer could start an election here, or fake the transport's reports.
            return Err(RaftError::StepLocalMsg);
        }
        if message.msg_type.is_response() && self.raft.tracker.position(message.from).is_none() {
            // A removed member's answer counts for nothing, but its term could still depose the
            // leader.
            return Err(RaftError::StepPeerNotFound);
        }
        self.raft.handle(&mut message)
    }

    /// Returns true if [`RawNode::ready`] would return any work.
    #[inline]
    pub fn has_ready(&self) -> bool {
        let raft = &self.raft;
        let hard_state = raft.hard_state();
        !raft.msgs.is_empty()
            || !raft.msgs_after_append.is_empty()
            || raft.soft_state() != self.prev_soft_state
            || (hard_state != self.prev_hard_state && hard_state != HardState::default())
            || !raft.read_states.is_empty()
            || !raft.raft_log.unstable.next_entries().is_empty()
            || raft.raft_log.has_next_committed()
            || raft.raft_log.unstable.next_snapshot().is_some()
    }

    /// Takes out the pending work. Call [`RawNode::advance`] before you call `ready` again.
    #[inline]
    pub fn ready(&mut self) -> Ready {
        assert!(!self.accepted.ready, "two accepted Ready structs without call to Advance");
        let raft = &mut self.raft;
        let (soft_state, hard_state) = (raft.soft_state(), raft.hard_state());
        let mut ready = Ready {
            soft_state: Some(soft_state).filter(|state| *state != self.prev_soft_state),
            hard_state: Some(hard_state).filter(|state| *state != self.prev_hard_state),
            read_states: std::mem::take(&mut raft.read_states),
            entries: raft.raft_log.unstable.next_entries().to_vec(),
            snapshot: raft.raft_log.unstable.next_snapshot().cloned(),
            committed_entries: Vec::new(),
            messages: Vec::new(),
            must_sync: false,
        };
        let prev = self.prev_hard_state;
        // Entries, term and vote are promises to others. A commit index that a crash loses can be
        // learned again, so it isn't worth a sync.
        ready.must_sync = !ready.entries.is_empty()
            || (hard_state.term, hard_state.vote) != (prev.term, prev.vote);
        self.prev_soft_state = soft_state;
        self.prev_hard_state = hard_state;
        let size = raft.raft_log.next_committed(&mut ready.committed_entries);
        self.accept(&mut ready, size);
        let log = &self.raft.raft_log;
        debug_assert!(log.applied <= log.applying && log.applying <= log.committed, "{log}");
        ready
    }

    /// Notes what takes effect on `advance`, and holds back the messages that the member sends to itself.
    #[inline(always)]
    fn accept(&mut self, ready: &mut Ready, committed_size: u64) {
        let raft = &mut self.raft;
        let accepted = &mut self.accepted;
        accepted.ready = true;
        let (early, late) = (&mut raft.msgs, &mut raft.msgs_after_append);
        // A leader's late messages are usually all to itself, and a follower's never are.
        match late.iter().filter(|message| message.to == raft.id).count() {
            0 => {}
            own if own == late.len() => std::mem::swap(&mut accepted.messages, late),
            _ => accepted.messages.extend(late.extract_if(.., |message| message.to == raft.id)),
        }
        // A list is handed out instead of being copied. The next `Ready` will probably need as much room.
        let list = if early.is_empty() && !late.is_empty() { &mut *late } else { early };
        ready.messages = std::mem::replace(list, Vec::with_capacity(list.len()));
        if !late.is_empty() {
            ready.messages.append(late);
        }
        let unstable = &mut raft.raft_log.unstable;
        accepted.stable =
            unstable.entries.last().map(|last| (raft.term, EntryId::from_entry(last)));
        accepted.snapshot = ready.snapshot.clone();
        unstable.accept_in_progress();
        if let Some(last) = ready.committed_entries.last() {
            let data_size =
                ready.committed_entries.iter().map(|entry| entry.data.len() as u64).sum();
            accepted.applying =
                Some(Applying { last: last.index, size: committed_size, data_size });
            raft.raft_log.accept_applying(last.index, committed_size);
        }
    }

    /// Reports that the last `Ready` is done: its entries are on disk and in the storage, and its committed
    /// entries are applied.
    #[inline]
    pub fn advance(&mut self) -> Result<(), RaftError> {
        let Accepted { ready, messages, stable, snapshot, applying } = &mut self.accepted;
        let (stable, snapshot, applying) = (stable.take(), snapshot.take(), applying.take());
        *ready = false;
        for message in messages.iter_mut() {
            if let Err(RaftError::Fault(fault)) = self.raft.handle(message) {
                messages.clear();
                return Err(fault.into());
            }
        }
        messages.clear();
        if let Some((term, id)) = stable {
            self.raft.stable_to(term, id);
        }
        if let Some(snapshot) = snapshot {
            self.raft.applied_snapshot(&snapshot)?;
        }
        if let Some(Applying { last, size, data_size }) = applying {
            self.raft.applied_to(last, size)?;
            self.raft.uncommitted_size = self.raft.uncommitted_size.saturating_sub(data_size);
        }
        Ok(())
    }

    /// Returns the log on disk, as raft reads it.
    pub fn storage(&self) -> &MemoryStorage {
        &self.raft.raft_log.storage
    }

    /// Returns the log on disk, so that the server can append to it after its WAL write.
    pub fn storage_mut(&mut self) -> &mut MemoryStorage {
        &mut self.raft.raft_log.storage
    }

    /// Turns the trace on or off.
    pub fn set_tracing(&mut self, on: bool) {
        self.raft.tracer.on = on;
    }

    /// Returns the traces since the last call.
    pub fn take_traces(&mut self) -> Vec<Trace> {
        self.raft.tracer.take()
    }

    /// Sets the random election timeout. It stays until the role or the term changes.
    pub fn set_randomized_election_timeout(&mut self, ticks: u32) {
        self.raft.randomized_election_timeout = ticks;
    }
}
