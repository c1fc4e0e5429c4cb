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
use std::{
    collections::VecDeque,
    hash::{Hash, Hasher},
};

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
    pub(crate) fn done(self, member: MachineId) -> Event {
        match self {
            Synced::Log => Event::DiskDone { member },
            Synced::Database => Event::DatabaseDone { member },
        }
    }
}

impl Due {
    /// The process or the client that handles the event, and has to wait with it while it's paused; `None` for packets.
    pub(crate) fn owner(&self) -> Option<Peer> {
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
pub(crate) type Slot = (Time, u64);

/// All due events. Events at the same time happen in the order in which they were scheduled.
///
/// Every put goes through here ten times. So it's a sorted list, cut into short runs: few events have to move, and the next ones lie
/// side by side in memory.
#[derive(Clone, Default, Debug)]
pub struct Queue {
    /// No run is empty.
    runs: VecDeque<Run>,
    len: usize,
    scheduled: u64,
}

#[derive(Clone, Debug)]
struct Run {
    /// Earlier slots belong to earlier runs. The first run takes them all.
    start: Slot,
    events: VecDeque<Scheduled>,
}

#[derive(Clone, PartialEq, Hash, Debug)]
struct Scheduled {
    slot: Slot,
    cause: MomentId,
    due: Due,
}

impl Queue {
    /// Schedules `due` at `at`, because of `cause`.
    pub(crate) fn push(&mut self, at: Time, cause: MomentId, due: Due) -> Slot {
        self.scheduled += 1;
        let slot = (at, self.scheduled);
        self.insert(Scheduled { slot, cause, due });
        slot
    }

    /// Returns the run in which a slot is or would be.
    fn run_of(&self, (at, number): Slot) -> usize {
        // a new timeout is usually the latest event of all
        if self.runs.back().is_some_and(|last| last.start <= (at, number)) {
            return self.runs.len() - 1;
        }
        let (mut run, mut left) = (0, self.runs.len());
        while left > 1 {
            let (Time(us), first) = self.runs[run + left / 2].start;
            let has_begun = (us < at.0) | (us == at.0) & (first <= number);
            run += std::hint::select_unpredictable(has_begun, left / 2, 0);
            left -= left / 2;
        }
        run
    }

    fn insert(&mut self, event: Scheduled) {
        self.len += 1;
        let (start, run) = (event.slot, self.run_of(event.slot));
        let Some(Run { events, .. }) = self.runs.get_mut(run) else {
            return self.runs.push_back(Run { start, events: [event].into() });
        };
        let at = events.iter().rposition(|it| it.slot < start).map_or(0, |before| before + 1);
        match at == events.len() {
            true => events.push_back(event),
            false => events.insert(at, event),
        }
        if events.len() == RUN_MAX {
            // Events come in bursts with one time. After a cut behind the new one, the rest of its burst moves nothing.
            let mut later = VecDeque::with_capacity(RUN_MAX);
            later.extend(events.drain((at + 1).clamp(RUN_MAX / 2, RUN_MAX - 1)..));
            self.runs.insert(run + 1, Run { start: later[0].slot, events: later });
        }
    }

    fn remove(&mut self, slot: Slot) -> Option<Scheduled> {
        let run = self.run_of(slot);
        let events = &mut self.runs.get_mut(run)?.events;
        let event = events.remove(events.iter().position(|it| it.slot == slot)?);
        if events.is_empty() {
            self.runs.remove(run);
        }
        self.len -= 1;
        event
    }

    fn first(&self) -> Option<&Scheduled> {
        self.runs.front()?.events.front()
    }

    fn events(&self) -> impl Iterator<Item = &Scheduled> {
        self.runs.iter().flat_map(|run| &run.events)
    }

    /// Cancels the event in this slot.
    pub(crate) fn cancel(&mut self, slot: Slot) {
        self.remove(slot);
    }

    /// Moves the event in this slot to another time.
    pub(crate) fn put_off(&mut self, slot: Slot, at: Time) -> Slot {
        let moved = (at, slot.1);
        if let Some(event) = self.remove(slot) {
            self.insert(Scheduled { slot: moved, ..event });
        }
        moved
    }

    /// Moves each event to the time that `to` returns. It sees the events in their order, each with its time.
    pub(crate) fn move_events(&mut self, mut to: impl FnMut(Time, &Due) -> Time) {
        self.len = 0;
        for mut event in std::mem::take(&mut self.runs).into_iter().flat_map(|run| run.events) {
            event.slot.0 = to(event.slot.0, &event.due);
            if let Due::Packet(packet) = &mut event.due {
                packet.due = event.slot.0;
            }
            self.insert(event);
        }
    }

    /// How many events are due.
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Takes the next event, if it's due at or before `until`.
    pub(crate) fn pop(&mut self, until: Time) -> Option<(Time, MomentId, Due)> {
        let events = &mut self.runs.front_mut()?.events;
        let Scheduled { slot, cause, due } = events.pop_front_if(|it| it.slot.0 <= until)?;
        if events.is_empty() {
            self.runs.pop_front();
        }
        self.len -= 1;
        Some((slot.0, cause, due))
    }

    /// The packets on their way, the next to arrive first.
    pub(crate) fn packets(&self) -> impl Iterator<Item = &Packet> {
        self.events().filter_map(|event| event.due.packet())
    }

    /// Returns true if the next event is another raft message on the same link at the same time.
    pub(crate) fn is_followed(&self, at: Time, from: Peer, to: Peer) -> bool {
        let next = self.first().filter(|next| next.slot.0 == at);
        next.and_then(|next| next.due.packet()).is_some_and(|packet| {
            (packet.from, packet.to) == (from, to) && matches!(packet.body, Body::Raft(_))
        })
    }

    /// Removes one packet from the queue.
    pub(crate) fn take_packet(&mut self, id: PacketId) -> Option<Packet> {
        let slot = self.events().find(|it| it.due.packet().is_some_and(|it| it.id == id))?.slot;
        pick!(self.remove(slot)?.due, Due::Packet(packet) => *packet)
    }

    /// All due events, each with its time and the moment that caused it.
    pub fn iter(&self) -> impl Iterator<Item = (Time, MomentId, &Due)> {
        self.events().map(|event| (event.slot.0, event.cause, &event.due))
    }
}

/// Where the list is cut isn't part of the state.
impl Hash for Queue {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len());
        self.events().for_each(|event| event.hash(state));
        self.scheduled.hash(state);
    }
}

impl PartialEq for Queue {
    fn eq(&self, other: &Queue) -> bool {
        self.scheduled == other.scheduled && self.events().eq(other.events())
    }
}

const RUN_MAX: usize = 16;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Digest, Rng};
    use std::collections::BTreeMap;

    #[test]
    fn it_behaves_and_hashes_like_a_sorted_map() {
        let (mut queue, mut map) = (Queue::default(), BTreeMap::new());
        let (mut rng, mut slots) = (Rng::stream(1, "queue", 0), vec![(Time(0), 0)]);
        for step in 0..6000 {
            let (at, old) = (Time(rng.below(300)), slots[rng.below(slots.len() as u64) as usize]);
            // it grows first, and then runs empty
            match rng.below(if step < 2000 { 8 } else { 3 }) {
                0 => {
                    let first = map.pop_first().map(|((at, _), (cause, due))| (at, cause, due));
                    assert_eq!(queue.pop(Time(300)), first);
                }
                1 => _ = (queue.cancel(old), map.remove(&old)),
                2 => {
                    let (new, event) = (queue.put_off(old, at), map.remove(&old));
                    map.extend(event.map(|event| (new, event)));
                }
                _ => {
                    let due = Due::Retry { client: 1, request: step.into() };
                    slots.push(queue.push(at, step, due.clone()));
                    map.insert(slots[slots.len() - 1], (step, due));
                }
            }
            assert_eq!(Digest::fingerprint(&queue), Digest::fingerprint(&(&map, queue.scheduled)));
        }
        assert!(queue.len == 0 && queue.runs.is_empty());
    }
}
