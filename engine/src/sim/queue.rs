//! The queue of due events, in the order in which they happen.

use super::{Body, ClientId, Event, MomentId, Packet, PacketId, Peer, RequestId, SyncPoint};
use crate::{
    base::{MachineId, NodeId, Time},
    etcd::{
        clientv3::channel::ChannelId,
        etcdctl::program::Tag,
        server::{DiskError, DiskToken, TimerToken},
    },
};
use std::collections::BTreeMap;

/// An event that will happen.
#[derive(Clone, PartialEq, Hash, Debug)]
pub enum Due {
    /// A process's clock ticks.
    Tick { member: MachineId, incarnation: u32 },
    /// The process starts that replaces a stopped one.
    Boot { member: MachineId, incarnation: u32 },
    /// A packet arrives.
    Packet(Box<Packet>),
    /// An fsync returns.
    Fsync {
        member: MachineId,
        incarnation: u32,
        file: Synced,
        token: DiskToken,
        /// When it was called.
        since: Time,
        /// What the fsync makes durable, or why nothing was written.
        written: Result<Box<[SyncPoint]>, DiskError>,
    },
    /// A timer fires that a process has set.
    Timer { member: MachineId, incarnation: u32, token: TimerToken },
    /// A transport notices that a peer is unreachable.
    Unreachable { member: MachineId, incarnation: u32, peer: NodeId },
    /// A transport learns whether a snapshot arrived.
    SnapshotStatus { member: MachineId, peer: NodeId, failed: bool },
    /// A client has received nothing on a stream for too long.
    Silence { client: ClientId, request: RequestId, member: MachineId },
    /// A client's request times out.
    Timeout { client: ClientId, request: RequestId },
    /// A client sends a request again.
    Retry { client: ClientId, request: RequestId },
    /// A client tries to connect again.
    Dial { id: ChannelId, member: MachineId },
    /// A client pings a silent connection, or checks whether its last ping was answered.
    Ping { id: ChannelId, member: MachineId },
    /// A load sends its next request.
    Load { client: ClientId, number: RequestId },
    /// A long-running command wakes up after a pause.
    Wake { client: ClientId, command: RequestId, tag: Tag },
}

/// Which of the two writing goroutines an fsync belongs to: that of the log, or that of the database.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Synced {
    Log,
    Database,
}

impl Synced {
    /// The event of an fsync that has returned.
    pub fn done(self, member: MachineId) -> Event {
        match self {
            Synced::Log => Event::DiskDone { member },
            Synced::Database => Event::DatabaseDone { member },
        }
    }
}

impl Due {
    /// The process or the client that handles the event, and has to wait with it while it's paused; `None` for packets.
    pub fn owner(&self) -> Option<Peer> {
        match self {
            Due::Tick { member, .. }
            | Due::Fsync { member, .. }
            | Due::Timer { member, .. }
            | Due::Unreachable { member, .. }
            | Due::SnapshotStatus { member, .. } => Some(Peer::Member(*member)),
            Due::Silence { client, .. }
            | Due::Timeout { client, .. }
            | Due::Retry { client, .. }
            | Due::Load { client, .. }
            | Due::Wake { client, .. }
            | Due::Dial { id: (client, ..), .. }
            | Due::Ping { id: (client, ..), .. } => Some(Peer::Client(*client)),
            Due::Packet(_) | Due::Boot { .. } => None,
        }
    }

    fn packet(&self) -> Option<&Packet> {
        if let Due::Packet(packet) = self { Some(packet) } else { None }
    }
}

/// A place in the queue: the time, and a number that counts everything ever scheduled.
pub type Slot = (Time, u64);

/// All due events. Events at the same time happen in the order in which they were scheduled.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub struct Queue {
    due: BTreeMap<Slot, (MomentId, Due)>,
    scheduled: u64,
}

impl Queue {
    /// Schedules `due` at `at`, because of `cause`.
    pub fn push(&mut self, at: Time, cause: MomentId, due: Due) -> Slot {
        self.scheduled += 1;
        let slot = (at, self.scheduled);
        self.due.insert(slot, (cause, due));
        slot
    }

    /// Cancels the event in this slot.
    pub fn cancel(&mut self, slot: Slot) {
        self.due.remove(&slot);
    }

    /// Moves the event in this slot to another time.
    pub fn put_off(&mut self, slot: Slot, at: Time) -> Slot {
        let moved = (at, slot.1);
        if let Some(due) = self.due.remove(&slot) {
            self.due.insert(moved, due);
        }
        moved
    }

    /// Moves each event to the time that `to` returns. It sees the events in their order, each with its time.
    pub fn move_events(&mut self, mut to: impl FnMut(Time, &Due) -> Time) {
        for ((at, number), (cause, mut due)) in std::mem::take(&mut self.due) {
            let at = to(at, &due);
            if let Due::Packet(packet) = &mut due {
                packet.due = at;
            }
            self.due.insert((at, number), (cause, due));
        }
    }

    /// How many events are due.
    pub fn len(&self) -> usize {
        self.due.len()
    }

    /// True if nothing will ever happen by itself.
    pub fn is_empty(&self) -> bool {
        self.due.is_empty()
    }

    /// When the next event is due.
    pub fn next(&self) -> Option<Time> {
        self.due.first_key_value().map(|((at, _), _)| *at)
    }

    /// Takes the next event, if it's due at or before `until`.
    pub fn pop(&mut self, until: Time) -> Option<(Time, MomentId, Due)> {
        let first = self.due.first_entry().filter(|first| first.key().0 <= until)?;
        let ((at, _), (cause, due)) = first.remove_entry();
        Some((at, cause, due))
    }

    /// The packets on their way, the next to arrive first.
    pub fn packets(&self) -> impl Iterator<Item = &Packet> {
        self.due.values().filter_map(|(_, due)| due.packet())
    }

    /// Returns true if the next event is another raft message on the same link at the same time.
    pub fn is_followed(&self, at: Time, from: Peer, to: Peer) -> bool {
        let next = self.due.first_key_value().filter(|((next, _), _)| *next == at);
        next.and_then(|(_, (_, due))| due.packet()).is_some_and(|packet| {
            (packet.from, packet.to) == (from, to) && matches!(packet.body, Body::Raft(_))
        })
    }

    /// Removes one packet from the queue.
    pub fn take_packet(&mut self, id: PacketId) -> Option<Packet> {
        let (&slot, _) = self
            .due
            .iter()
            .find(|(_, (_, due))| due.packet().is_some_and(|packet| packet.id == id))?;
        if let (_, Due::Packet(packet)) = self.due.remove(&slot)? { Some(*packet) } else { None }
    }

    /// All due events, each with its time and the moment that caused it.
    pub fn iter(&self) -> impl Iterator<Item = (Time, MomentId, &Due)> {
        self.due.iter().map(|((at, _), (cause, due))| (*at, *cause, due))
    }
}
