//! Follows one thing through the members, step by step: a request from its client and back, the events that a watcher gets, or a
//! lease that expires. Reads are as in `linearizableReadLoop` in `v3_server.go`, and writes become an entry of the log.
//!
//! Everything is worked out from the recorded moments and their reasons, and nothing is stored. Messages are matched by the
//! context that the reasons name, by their entries, and by the moments that caused them.

mod chain_walk;
mod entry_walk;
mod read_walk;
mod step;
mod trail;
mod walk;
mod watch_walk;

use super::{
    Answer,
    fate::{Doubt, Fate},
    member_log::MemberLog,
};
use crate::{
    base::{Index, MachineId, Time},
    etcd::{
        lease::{self, LeaseId},
        raft::{Entry, Message, MessageType},
        server::{self, Request, api::codec::written_id},
    },
    sim::{
        Action, Body, ClientId, Moment, MomentId, Packet, PacketId, Peer, RequestId, Trace, What,
        World,
        timeline::{Act, Timeline},
        trace::Client,
    },
};
pub use step::{PathStep, StepKind};
use trail::Sender;
pub use walk::Walk;

/// Something that can be followed, and when it began.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Begun {
    /// The moment when it began.
    pub id: MomentId,
    pub at: Time,
    pub what: Followed,
}

/// The kinds of things that can be followed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Followed {
    /// A client's request, with its ID.
    Request { client: ClientId, number: RequestId, request: Request },
    /// The events that a member sends to watchers at one moment.
    Events { member: MachineId, revision: i64 },
    /// The end of a lease that no client kept alive.
    Expiry { leader: MachineId, lease: LeaseId },
}

/// One path, from its beginning to its end.
#[derive(Clone, PartialEq, Debug)]
pub struct Path {
    pub id: MomentId,
    pub what: Followed,
    pub steps: Vec<PathStep>,
    pub from: Time,
    /// The end of the last step, or the playhead if that's later and the path isn't over.
    pub to: Time,
    /// How long it took, or how long it has taken up to the playhead.
    pub took: Time,
    /// True if no more steps will come.
    pub over: bool,
    /// What it's waiting for at the playhead, if it is waiting.
    pub waits: Option<Answer>,
    fate: Result<Option<Fate>, Doubt>,
    pub round: Round,
}

/// The values that identify the messages of a path.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Round {
    /// The member that serves the request, and the context of its read index request.
    pub member: MachineId,
    pub context: Option<u64>,
    /// The leader, and the number that its heartbeats carry.
    pub noted: Option<(MachineId, u64)>,
    /// The member that passed the request on, and the ID under which it did.
    pub passed: Option<(MachineId, u64)>,
    /// The request ID of its proposal, and the index of its entry.
    pub proposed: Option<u64>,
    pub entry: Option<Index>,
    /// True if a quorum has answered, so later heartbeats don't belong to this read.
    pub confirmed: bool,
}

/// Returns everything that can be followed up to the playhead, the newest first: all requests of clients and, from the last
/// `RECENT` moments, the events for watchers and the expired leases.
pub fn begun(timeline: &Timeline) -> impl Iterator<Item = Begun> + '_ {
    let mut requests =
        timeline.acts().iter().rev().filter_map(|act| request_at(timeline, act.moment)).peekable();
    let end = timeline.cursor() + 1;
    let recent = (end.saturating_sub(RECENT)..end).rev();
    let mut own = recent.filter_map(|id| by_itself(id, timeline.moment(id)?)).peekable();
    std::iter::from_fn(move || match (requests.peek(), own.peek()) {
        (Some(a), Some(b)) if a.id > b.id => requests.next(),
        (Some(_), None) => requests.next(),
        _ => own.next(),
    })
}

/// Returns what began at a moment, if it can be followed.
pub fn begun_at(timeline: &Timeline, id: MomentId) -> Option<Begun> {
    request_at(timeline, id).or_else(|| by_itself(id, timeline.moment(id)?))
}

fn act_at(timeline: &Timeline, id: MomentId) -> Option<&Act> {
    let acts = timeline.acts();
    acts.get(acts.binary_search_by_key(&id, |act| act.moment).ok()?)
}

fn request_at(timeline: &Timeline, id: MomentId) -> Option<Begun> {
    let act = act_at(timeline, id)?;
    if matches!(&act.action, Action::Call { call, .. } if call.task.is_some()) {
        return None; // a task sends several requests, one after the other
    }
    let request = act.action.request()?;
    let (client, number) = timeline.moment(id)?.event.request()?;
    let what = Followed::Request { client, number, request: request.clone() };
    (!request.is_stream()).then_some(Begun { id, at: act.at, what })
}

/// Returns what a member did without a request.
fn by_itself(id: MomentId, moment: &Moment) -> Option<Begun> {
    let what = moment.traces.iter().find_map(|Trace { member, what }| {
        let What::Server(what) = what else { return None };
        let events = pick!(*what, server::Trace::Watch(server::trace::Watch::EventsSent { revision, .. }) => revision);
        let lease = pick!(*what, server::Trace::Lease(lease::Trace::Expired { id, .. }) => id);
        let events = events.map(|revision| Followed::Events { member: *member, revision });
        events.or(lease.map(|lease| Followed::Expiry { leader: *member, lease }))
    })?;
    Some(Begun { id, at: moment.at, what })
}

/// Returns true if the request asks a quorum and changes nothing.
fn is_read(request: &Request) -> bool {
    matches!(request, Request::Range(range) if !range.serializable)
        || matches!(request, Request::Txn(txn) if txn.is_read_only() && !txn.is_serializable())
}

/// Returns true if the request becomes an entry that changes the store or its leases.
pub(super) fn is_write(request: &Request) -> bool {
    use Request::{Compact, DeleteRange, LeaseGrant, LeaseRevoke, Put, Txn};
    matches!(request, Put(_) | DeleteRange(_) | Compact(_) | LeaseGrant(_) | LeaseRevoke(_))
        || matches!(request, Txn(txn) if !txn.is_read_only())
}

/// Follows something from its start, and returns its path.
pub fn follow(timeline: &Timeline, begun: Begun) -> Path {
    match &begun.what {
        &Followed::Request { client, number, ref request } if !is_write(request) => {
            let walk = if is_read(request) { read_walk::follow } else { chain_walk::follow };
            walk(timeline, begun, Sender { client, number })
        }
        Followed::Request { .. } | Followed::Expiry { .. } => entry_walk::follow(timeline, begun),
        Followed::Events { .. } => watch_walk::follow(timeline, begun),
    }
}

/// Returns the member that a path goes through. Until a member has the request, that's the one that the client will try.
pub(super) fn member(timeline: &Timeline, path: &Path) -> MachineId {
    match path.what {
        Followed::Request { .. } => {
            let steps = || path.steps.iter().rev().map(|step| &step.what);
            let arrived =
                steps().find_map(|it| pick!(*it, StepKind::Arrived { member, .. } => member));
            let connected =
                steps().find_map(|it| pick!(*it, StepKind::Connected { member, .. } => member));
            arrived
                .or(connected)
                .or_else(|| first_endpoint(timeline, path.id))
                .unwrap_or(MachineId(1))
        }
        Followed::Events { member, .. } => member,
        Followed::Expiry { leader, .. } => leader,
    }
}

/// Returns where the request that began at this moment goes first. A command of etcdctl has to connect before it sends anything.
fn first_endpoint(timeline: &Timeline, id: MomentId) -> Option<MachineId> {
    let sent =
        |it: &Trace| pick!(it.what, What::Client(Client::RequestSent { member, .. }) => member);
    timeline.moment(id)?.traces.iter().find_map(sent).or_else(|| {
        let Action::Call { call, .. } = &act_at(timeline, id)?.action else { return None };
        call.endpoints.iter().copied().find(|id| timeline.world().machine(*id).is_some())
    })
}

impl Path {
    /// What has become of it at the playhead, if it's a write, its client doesn't know, and the recording shows it for sure.
    pub fn fate(&self) -> Option<&Fate> {
        self.fate.as_ref().ok()?.as_ref()
    }

    /// Why a write has no fate, although its client doesn't know what has become of it.
    pub fn doubt(&self) -> Option<Doubt> {
        self.fate.as_ref().err().copied()
    }

    /// Returns the packets in flight at the playhead that belong to this path.
    pub fn packets(&self, timeline: &Timeline) -> Vec<PacketId> {
        let world = timeline.world();
        let all = world.packets().chain(world.held());
        all.filter(|packet| self.owns(world, packet)).map(|packet| packet.id).collect()
    }

    fn owns(&self, world: &World, packet: &Packet) -> bool {
        let asker = pick!(self.what,
            Followed::Request { client, number, .. } => (Peer::Client(client), number));
        match &packet.body {
            Body::Request { id, .. } | Body::Say { id, .. } | Body::Window { id, .. } => {
                asker == Some((packet.from, *id)) || self.round.passed(packet.from, *id)
            }
            Body::Push { .. } if matches!(self.what, Followed::Events { .. }) => {
                packet.cause == self.id
            }
            Body::Reply { id, .. } | Body::Push { id, .. } | Body::Refused { id, .. } => {
                asker == Some((packet.to, *id)) || self.round.passed(packet.to, *id)
            }
            Body::Raft(message) => self.round.owns(world, message),
            Body::Snapshot { .. }
            | Body::Gone { .. }
            | Body::Connect { .. }
            | Body::Cancel { .. }
            | Body::Connected { .. }
            | Body::Closed { .. } => false,
        }
    }
}

impl Round {
    fn passed(&self, peer: Peer, id: u64) -> bool {
        self.passed.is_some_and(|(member, of)| (Peer::Member(member), of) == (peer, id))
    }

    fn owns(&self, world: &World, message: &Message) -> bool {
        use MessageType as M;
        // another entry may have the same index, so the entry is identified by its request ID
        let is_mine = |entry: &Entry| self.proposed.is_some() && written_id(entry) == self.proposed;
        match (message.msg_type, self.noted) {
            (M::Prop | M::App, _) => message.entries.iter().any(is_mine),
            (M::AppResp, _) if self.entry == Some(message.index) => {
                let leader = world.machine_of(message.to).and_then(|id| world.machine(id));
                let log = leader.map(MemberLog::new);
                log.is_some_and(|log| log.entry(message.index).is_some_and(is_mine))
            }
            (M::ReadIndex | M::ReadIndexResp, _) => {
                self.context.is_some() && message.read_context() == self.context
            }
            (M::Heartbeat | M::HeartbeatResp, Some((leader, number))) if !self.confirmed => {
                let asker =
                    if message.msg_type == M::Heartbeat { message.from } else { message.to };
                world.machine_of(asker) == Some(leader)
                    && message.read_number().is_some_and(|carried| carried >= number)
            }
            _ => false,
        }
    }
}

/// How many of the last moments are searched for events and expired leases.
const RECENT: MomentId = 5_000;
