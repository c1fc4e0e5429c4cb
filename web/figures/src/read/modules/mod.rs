//! The parts of etcd's source in one member, and how far a request has come through them.

mod leg;

use crate::read::log::Safety;
use engine::{
    base::{Index, MachineId, Time},
    etcd::{
        raft::MessageType,
        server::{Gate, Gates},
    },
    lab::insight::story::{Kind, Story},
    sim::{Body, Event, Packet, PacketId, PacketKind, Peer, World, timeline::Timeline},
};
pub use leg::{Cargo, Hop, Leg};

/// A part of a member, or one of the two ends outside of it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Module {
    Client,
    Api,
    Server,
    Raft,
    RaftNode,
    Wal,
    Transport,
    Peers,
    Appliers,
    Store,
    Database,
}

/// The ways in which `rafthttp` sends a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Channel {
    Stream,
    /// One request for each message, while there's no stream.
    Pipeline,
    /// `snapshotSender` makes a request of its own for each snapshot.
    Snapshot,
}

/// The chain of appliers from the outside in, by their names in etcd. The last one has no gate.
pub const APPLIERS: [(&str, Option<Gate>); 5] = [
    ("corrupt", Some(Gate::Corrupt)),
    ("capped", Some(Gate::Capped)),
    ("auth", Some(Gate::Auth)),
    ("quota", Some(Gate::Quota)),
    ("backend", None),
];

/// What an applier has done with the request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    Unasked,
    Passed,
    Refused,
}

/// One member's modules at a step of a story.
#[derive(Clone, PartialEq, Debug)]
pub struct Modules {
    /// One for each step so far. The last one is happening now.
    pub legs: Vec<Leg>,
    /// The request's entry and the revision of its row, once the steps have come to them.
    pub index: Option<Index>,
    pub revision: Option<i64>,
    pub safety: Safety,
    /// The channel that the last leg takes, if that's certain.
    pub channel: Option<Channel>,
    pub transfer: Option<Transfer>,
}

/// A snapshot on its way to or from the member, and what the stream to that peer carries meanwhile.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Transfer {
    pub peer: MachineId,
    /// Those that have arrived since the snapshot set out.
    pub heartbeats: usize,
    pub messages: Vec<Message>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Message {
    pub packet: PacketId,
    pub channel: Channel,
    pub is_outgoing: bool,
    pub sent: Time,
    pub due: Time,
}

impl Modules {
    /// Reads a member at the playhead, after so many steps of a story that plays in it.
    pub fn new(timeline: &Timeline, member: MachineId, story: Option<(&Story, usize)>) -> Modules {
        let legs = story.map_or(Vec::new(), |(story, done)| Leg::all(timeline, story, done));
        let focus = story.map(|(story, _)| &story.focus);
        let has = |kinds: &[Kind]| legs.iter().any(|leg| kinds.contains(&leg.kind));
        let is_in_log = has(&[Kind::Appended, Kind::Replicated]);
        let has_revision = has(&[Kind::Put, Kind::Deleted, Kind::Fetch]);

        let knows_commit = |leg: &Leg| {
            matches!(leg.kind, Kind::Committed | Kind::Learned) && leg.has(Module::Raft)
        };
        let safety = if legs.iter().any(|leg| knows_commit(leg) || leg.gates.is_some()) {
            Safety::Committed
        } else if has(&[Kind::Synced]) {
            Safety::Stored
        } else {
            Safety::NotOnDisk
        };
        Modules {
            index: focus.and_then(|it| it.index).filter(|_| is_in_log),
            revision: focus.and_then(|it| it.revision).filter(|_| has_revision),
            safety,
            channel: legs.last().and_then(|leg| channel(timeline.world(), member, leg)),
            transfer: Transfer::new(timeline, member),
            legs,
        }
    }

    /// Returns what one of [`APPLIERS`] has done.
    pub fn verdict(&self, gate: Option<Gate>) -> Verdict {
        match self.legs.iter().find_map(|leg| leg.gates) {
            Some(gates) if gate.is_some() && gates.closed == gate => Verdict::Refused,
            Some(gates) if has_passed(gates, gate) => Verdict::Passed,
            Some(_) | None => Verdict::Unasked,
        }
    }

    pub fn is_read(&self) -> bool {
        self.legs.first().is_some_and(|leg| leg.kind == Kind::ReadArrives)
    }

    /// Returns true if the transport is using a channel.
    pub fn uses(&self, channel: Channel) -> bool {
        self.channel == Some(channel)
            || self.transfer.as_ref().is_some_and(|transfer| {
                transfer.messages.iter().any(|it| it.channel == channel)
                    || channel == Channel::Stream && transfer.heartbeats > 0
            })
    }
}

/// The engine only records an applier that has something to check, so the others follow from their places.
fn has_passed(gates: Gates, gate: Option<Gate>) -> bool {
    // the quota only objects after the backend has done its work
    let reaches_backend = gates.closed.is_none_or(|closed| closed == Gate::Quota);
    // in some releases, an alarm's applier takes the place of the other two
    let has_alarm = gates.has_checked(Gate::Corrupt) || gates.has_checked(Gate::Capped);
    match gate {
        Some(gate) if gates.has_checked(gate) => true,
        Some(Gate::Corrupt | Gate::Capped) => false,
        Some(Gate::Auth | Gate::Quota) => {
            reaches_backend && (!has_alarm || gates.has_checked(Gate::Quota))
        }
        None => reaches_backend,
    }
}

fn channel(world: &World, member: MachineId, leg: &Leg) -> Option<Channel> {
    if !leg.has(Module::Transport) {
        return None;
    }
    let mut running = world.machines().filter(|it| it.id != member && it.is_up()).peekable();
    if running.peek().is_none() {
        // a stream ends with its peer's process
        return (leg.hop == Some(Hop::SavedAndSent)).then_some(Channel::Pipeline);
    }
    // on a cut link, it takes a while until the stream is given up
    running.any(|peer| world.network().is_open(member, peer.id)).then_some(Channel::Stream)
}

impl Transfer {
    fn new(timeline: &Timeline, member: MachineId) -> Option<Transfer> {
        let (world, me) = (timeline.world(), Peer::Member(member));
        let is_snapshot = |packet: &Packet| matches!(packet.body, Body::Snapshot { .. });
        let snapshot =
            world.packets().find(|it| is_snapshot(it) && (it.from == me || it.to == me))?;
        let ends = [snapshot.from, snapshot.to];
        let Peer::Member(peer) = ends[usize::from(snapshot.from == me)] else { return None };

        let since = timeline.moments().get(snapshot.cause as usize..=timeline.cursor() as usize)?;
        let heartbeats = since.iter().filter(|moment| {
            matches!(moment.event,
                Event::Deliver { from, to, kind: PacketKind::Raft(MessageType::Heartbeat), .. }
                    if [from, to] == ends)
        });
        let between = world.packets().filter(|it| ends.contains(&it.from) && ends.contains(&it.to));
        let messages = between.filter(|it| is_snapshot(it) || matches!(it.body, Body::Raft(_)));
        let messages = messages.map(|packet| Message {
            packet: packet.id,
            channel: if is_snapshot(packet) { Channel::Snapshot } else { Channel::Stream },
            is_outgoing: packet.from == me,
            sent: packet.sent,
            due: packet.due,
        });
        Some(Transfer { peer, heartbeats: heartbeats.count(), messages: messages.collect() })
    }
}
