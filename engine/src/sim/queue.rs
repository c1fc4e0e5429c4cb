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
use std::hash::{Hash, Hasher};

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
///
/// Every put goes through here ten times. So only small tickets are kept in order, and the events stay where they were stored.
#[derive(Clone, Default, Debug)]
pub struct Queue {
    /// All tickets, the next one last, cut into runs so that few have to move. No run is empty.
    runs: Vec<Vec<Ticket>>,
    /// Each event with its cause, and the indexes that are unused.
    events: Vec<Option<(MomentId, Due)>>,
    unused: Vec<usize>,
    scheduled: u64,
}

#[derive(Clone, Copy, Debug)]
struct Ticket {
    slot: Slot,
    event: usize,
}

impl Queue {
    /// Schedules `due` at `at`, because of `cause`.
    pub fn push(&mut self, at: Time, cause: MomentId, due: Due) -> Slot {
        self.scheduled += 1;
        let slot = (at, self.scheduled);
        self.insert(slot, cause, due);
        slot
    }

    /// Returns the run in which a slot is or would be, and its index there. `None` if there's no run.
    fn find(&self, slot: Slot) -> Option<(usize, usize)> {
        // one number is compared without a branch
        let rank = |(at, number): Slot| u128::from(at.us()) << 64 | u128::from(number);
        let run = self.runs.get(1..)?.partition_point(|run| rank(run[0].slot) >= rank(slot));
        Some((run, self.runs[run].partition_point(|ticket| rank(ticket.slot) > rank(slot))))
    }

    fn insert(&mut self, slot: Slot, cause: MomentId, due: Due) {
        let event = self.unused.pop().unwrap_or_else(|| {
            self.events.push(None);
            self.events.len() - 1
        });
        self.events[event] = Some((cause, due));
        let ticket = Ticket { slot, event };
        let Some((run, at)) = self.find(slot) else { return self.runs.push(vec![ticket]) };
        self.runs[run].insert(at, ticket);
        if self.runs[run].len() == RUN_MAX {
            let sooner = self.runs[run].split_off(RUN_MAX / 2);
            self.runs.insert(run + 1, sooner);
        }
    }

    fn remove(&mut self, slot: Slot) -> Option<(MomentId, Due)> {
        let (run, at) = self.find(slot)?;
        if self.runs[run].get(at)?.slot == slot { self.remove_at(run, at) } else { None }
    }

    #[inline]
    fn remove_at(&mut self, run: usize, at: usize) -> Option<(MomentId, Due)> {
        let tickets = &mut self.runs[run];
        let ticket = if at + 1 == tickets.len() { tickets.pop()? } else { tickets.remove(at) };
        if tickets.is_empty() {
            self.runs.remove(run);
        }
        self.unused.push(ticket.event);
        self.events[ticket.event].take()
    }

    fn first(&self) -> Option<&Ticket> {
        self.runs.last()?.last()
    }

    fn slots(&self) -> impl Iterator<Item = (Slot, &(MomentId, Due))> {
        let tickets = self.runs.iter().flatten().rev();
        tickets.filter_map(|ticket| Some((ticket.slot, self.events[ticket.event].as_ref()?)))
    }

    /// Cancels the event in this slot.
    pub fn cancel(&mut self, slot: Slot) {
        self.remove(slot);
    }

    /// Moves the event in this slot to another time.
    pub fn put_off(&mut self, slot: Slot, at: Time) -> Slot {
        let moved = (at, slot.1);
        if let Some((cause, due)) = self.remove(slot) {
            self.insert(moved, cause, due);
        }
        moved
    }

    /// Moves each event to the time that `to` returns. It sees the events in their order, each with its time.
    pub fn move_events(&mut self, mut to: impl FnMut(Time, &Due) -> Time) {
        for slot in self.slots().map(|(slot, _)| slot).collect::<Vec<_>>() {
            let Some((cause, mut due)) = self.remove(slot) else { continue };
            let at = to(slot.0, &due);
            if let Due::Packet(packet) = &mut due {
                packet.due = at;
            }
            self.insert((at, slot.1), cause, due);
        }
    }

    /// How many events are due.
    pub fn len(&self) -> usize {
        self.events.len() - self.unused.len()
    }

    /// True if nothing will ever happen by itself.
    pub fn is_empty(&self) -> bool {
        self.runs.is_empty()
    }

    /// When the next event is due.
    pub fn next(&self) -> Option<Time> {
        self.first().map(|ticket| ticket.slot.0)
    }

    /// Takes the next event, if it's due at or before `until`.
    pub fn pop(&mut self, until: Time) -> Option<(Time, MomentId, Due)> {
        let at = self.next().filter(|at| *at <= until)?;
        let (cause, due) = self.remove_at(self.runs.len() - 1, self.runs.last()?.len() - 1)?;
        if self.unused.len() > UNUSED_MAX.max(4 * self.len()) {
            self.shrink();
        }
        Some((at, cause, due))
    }

    /// Gives up the room that a burst of events has left. Otherwise every later keyframe would copy it.
    fn shrink(&mut self) {
        let mut events = std::mem::take(&mut self.events);
        self.unused.clear();
        for ticket in self.runs.iter_mut().flatten() {
            self.events.push(events[ticket.event].take());
            ticket.event = self.events.len() - 1;
        }
    }

    /// The packets on their way, the next to arrive first.
    pub fn packets(&self) -> impl Iterator<Item = &Packet> {
        self.iter().filter_map(|(.., due)| due.packet())
    }

    /// Returns true if the next event is another raft message on the same link at the same time.
    pub fn is_followed(&self, at: Time, from: Peer, to: Peer) -> bool {
        let next = self.first().filter(|next| next.slot.0 == at);
        next.and_then(|next| self.events[next.event].as_ref()?.1.packet()).is_some_and(|packet| {
            (packet.from, packet.to) == (from, to) && matches!(packet.body, Body::Raft(_))
        })
    }

    /// Removes one packet from the queue.
    pub fn take_packet(&mut self, id: PacketId) -> Option<Packet> {
        let is_it = |due: &Due| due.packet().is_some_and(|packet| packet.id == id);
        let (slot, _) = self.slots().find(|(_, (_, due))| is_it(due))?;
        pick!(self.remove(slot)?.1, Due::Packet(packet) => *packet)
    }

    /// All due events, each with its time and the moment that caused it.
    pub fn iter(&self) -> impl Iterator<Item = (Time, MomentId, &Due)> {
        self.slots().map(|((at, _), (cause, due))| (at, *cause, due))
    }
}

/// Where an event is stored isn't part of the state.
impl Hash for Queue {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len());
        self.slots().for_each(|event| event.hash(state));
        self.scheduled.hash(state);
    }
}

impl PartialEq for Queue {
    fn eq(&self, other: &Queue) -> bool {
        self.scheduled == other.scheduled && self.slots().eq(other.slots())
    }
}

const RUN_MAX: usize = 64;
const UNUSED_MAX: usize = 64;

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
        assert!(queue.is_empty() && queue.events.len() < 2 * UNUSED_MAX);
    }
}
