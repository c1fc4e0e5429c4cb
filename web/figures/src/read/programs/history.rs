//! What the clients have sent, heard and believed up to the playhead. A world only has its present,
//! so this replays the recording, and keeps what it has found for the next picture.

use super::{
    ProgramId,
    belief::Belief,
    chart::{Lane, Outage, OutageKind},
    traffic::{Traffic, TrafficKind},
};
use crate::read::{
    inside::backend::rows,
    store::timed::{MAX_CHANGES, TimedChange, TimedKey, value_of},
};
use account::{
    answer::Answer,
    steps::Step,
    survey::{is_isolated, shown_member},
};
use engine::{
    base::{Bytes, RequestId, Time},
    etcd::{
        mvcc::Store,
        server::{Request, Response},
        transport::Body,
    },
    sim::{Client, ClientId, Event, MomentId, Packet, PacketKind, Peer, World, timeline::Timeline},
};
use std::collections::BTreeMap;

/// Of a busy cluster, the picture knows a shorter past.
const REPLAYED_MAX: MomentId = 8000;
/// The changes of so many keys are kept, and of a revision so many are read.
const KEYS_MAX: usize = 32;
const ROWS_MAX: usize = 4;
/// The chart of beliefs shows at most this much time.
pub(super) const SPAN: Time = Time::from_ms(40_000);

#[derive(Clone, Default, Debug)]
pub struct ClientHistory {
    replayed: Option<(MomentId, World)>,

    revision: i64,
    newest_requests: BTreeMap<ClientId, RequestId>,
    /// The last traffic of each program, and its request while that's open.
    pub(super) traffic: BTreeMap<ProgramId, Traffic>,
    open: BTreeMap<ProgramId, Request>,
    pub(super) held: BTreeMap<ProgramId, HeldValue>,
    /// The changes of the keys that have changed last. A compaction doesn't take them.
    pub(super) changes: BTreeMap<Bytes, Vec<TimedChange>>,
    /// The revision at which a watch began, by its client, its stream and its number there.
    pub(super) watch_starts: BTreeMap<(ClientId, RequestId, u64), i64>,
    pub(super) lanes: Vec<Lane>,
    pub(super) outages: Vec<Outage>,
}

/// A client's copy of a key.
#[derive(Clone, PartialEq, Debug)]
pub struct HeldValue {
    pub key: Bytes,
    /// `None` if it has heard of a delete.
    pub value: Option<Bytes>,
    pub revision: i64,
    /// When a get has brought it, if that's where it's from.
    pub read_at: Option<Time>,
}

impl ClientHistory {
    pub fn update(&mut self, timeline: &Timeline) {
        let cursor = timeline.cursor();
        let first = cursor.saturating_sub(REPLAYED_MAX);
        let kept = self.replayed.take().filter(|(done, _)| (first..=cursor).contains(done));
        let (done, mut world) = kept.unwrap_or_else(|| {
            let start = timeline.moments()[first as usize].at;
            let world = timeline.world_at(first);
            *self = ClientHistory::default();
            self.revision = shown_member(&world).map_or(0, |(_, it)| it.store().revision());
            self.note_beliefs(&world, start);
            (first, world)
        });

        for id in done + 1..=cursor {
            self.replay(timeline, id, &mut world);
        }
        self.replayed = Some((cursor, world));

        let oldest = timeline.now().since(SPAN);
        self.lanes.retain(|lane| lane.end().is_none_or(|end| end > oldest));
        self.outages.retain(|outage| outage.end.is_none_or(|end| end > oldest));
    }

    /// Returns a key's changes. Those from before the replay come from the store, if it still has them.
    pub fn timed_key(&self, store: Option<&Store>, steps: &[Step], key: &Bytes) -> TimedKey {
        let replayed = self.changes.get(key).map_or(&[][..], Vec::as_slice);
        let mut changes =
            store.map(|store| TimedKey::read(store, steps, key).changes).unwrap_or_default();
        changes.retain(|it| {
            replayed.first().is_none_or(|first| it.revision < first.revision && it.at <= first.at)
        });
        changes.extend_from_slice(replayed);
        TimedKey { key: key.clone(), changes }
    }

    pub fn has_beliefs(&self) -> bool {
        !self.lanes.is_empty()
    }

    fn replay(&mut self, timeline: &Timeline, id: MomentId, world: &mut World) {
        let moment = &timeline.moments()[id as usize];
        let mut client = moment.event.client();
        if let Event::Act { action, .. } = moment.event {
            let act = &timeline.acts()[action as usize];
            client = act.action.client();
            world.act(act.at, act.action.clone()).ok();
        } else {
            self.note_event(world, moment.event);
            world.advance(Time(u64::MAX));
        }

        if let Some(client) = client.and_then(|id| world.client(id)) {
            self.note_answers(world, client, moment.at);
            self.note_requests(world, client);
        }
        let store = shown_member(world).map(|(_, server)| server.store());
        let has_new_revision = store.is_some_and(|store| self.note_changes(store, moment.at));
        if client.is_some() || has_new_revision || matches!(moment.event, Event::Act { .. }) {
            self.note_beliefs(world, moment.at);
        }
    }

    /// Returns true if the store has another revision than before.
    fn note_changes(&mut self, store: &Store, now: Time) -> bool {
        let before = std::mem::replace(&mut self.revision, store.revision());
        let revisions = (before + 1).max(self.revision - ROWS_MAX as i64)..=self.revision;
        for row in revisions.flat_map(|revision| rows(store, revision, revision, ROWS_MAX)) {
            let changes = self.changes.entry(row.kv.key.clone()).or_default();
            // a member that was behind catches up with what is known already
            if changes.last().is_none_or(|last| last.revision < row.revision.main) {
                changes.push(TimedChange::new(&row, now));
                changes.drain(..changes.len().saturating_sub(MAX_CHANGES));
            }
        }
        while self.changes.len() > KEYS_MAX
            && let Some((oldest, _)) =
                self.changes.iter().min_by_key(|(_, it)| it.last().map(|last| last.revision))
        {
            self.changes.remove(&oldest.clone());
        }
        before != self.revision
    }

    /// Looks into a packet just before it arrives.
    fn note_event(&mut self, world: &World, event: Event) {
        let Event::Deliver { packet, kind: PacketKind::Push, .. } = event else { return };
        let Some(packet) = world.packets().find(|it| it.id == packet) else { return };
        self.note_watch_start(world, packet);

        let Some((client, command, event)) = Traffic::of_push(world, packet) else { return };
        let program = ProgramId::new(world, client, command);
        if let (TrafficKind::Event(value), Some(key)) = (&event.kind, &event.key) {
            let held = HeldValue {
                key: key.clone(),
                value: value.clone(),
                revision: event.revision,
                read_at: None,
            };
            self.held.insert(program, held);
        }
        if !self.traffic.get(&program).is_some_and(|last| last.outweighs(&event)) {
            self.traffic.insert(program, event);
        }
    }

    /// A client only knows where it would resume a watch, which moves on with each event.
    fn note_watch_start(&mut self, world: &World, packet: &Packet) {
        let (Peer::Client(client), Body::Push { id, response: Response::Watch(response), .. }) =
            (packet.to, &packet.body)
        else {
            return;
        };
        let mut streams = world.client(client).into_iter().flat_map(|it| it.requests.values());
        if response.created
            && let Some(stream) = streams.find(|it| it.on_wire() == *id)
            && let Some(watch) = stream.stream.watches().iter().find(|it| it.watch_id.is_none())
        {
            let asked = watch.create.start_revision;
            let start = if asked > 0 { asked } else { response.header.revision + 1 };
            self.watch_starts.entry((client, stream.id, watch.number)).or_insert(start);
        }
    }

    fn note_answers(&mut self, world: &World, client: &Client, now: Time) {
        // a program can give up a request, which then has no outcome
        self.traffic.retain(|program, traffic| {
            let is_known = |id| client.requests.contains_key(&id) || client.outcome(id).is_some();
            program.client != client.id || traffic.open_request().is_none_or(is_known)
        });
        self.open.retain(|program, _| self.traffic.contains_key(program));

        for (program, traffic) in self.traffic.iter_mut().filter(|(it, _)| it.client == client.id) {
            let Some(id) = traffic.open_request() else { continue };
            if let Some(open) = client.requests.get(&id) {
                traffic.member = open.member;
                continue;
            }
            let Some((request, outcome)) = self.open.remove(program).zip(client.outcome(id)) else {
                continue;
            };

            traffic.at = now;
            traffic.revision = outcome.as_ref().map_or(0, |response| response.header().revision);
            if let TrafficKind::Request { answer, .. } = &mut traffic.kind {
                *answer = Some(Answer::new(world, Some(&request), outcome));
            }
            if let Some(held) = traffic.copy(outcome.as_ref().ok()) {
                self.held.insert(*program, held);
            }
            if let Some(lane) = self.lanes.iter_mut().find(|lane| lane.program == *program) {
                lane.note_write(traffic);
            }
        }
    }

    fn note_requests(&mut self, world: &World, client: &Client) {
        let newest = self.newest_requests.entry(client.id).or_default();
        for open in client.requests.range(*newest + 1..).map(|(_, open)| open) {
            *newest = open.id;
            let program = ProgramId::new(world, client.id, open.command.map(|(id, _)| id));
            let last = self.traffic.get(&program).filter(|_| program.command.is_some());
            if last.is_some_and(|last| last.outlasts(&open.request)) {
                continue;
            }
            if !open.request.is_stream() {
                self.traffic.insert(program, Traffic::of_request(open));
                self.open.insert(program, open.request.clone());
            } else if program.command.is_none() && !self.open.contains_key(&program) {
                // the new stream is what this client does now
                self.traffic.remove(&program);
            }
        }
    }

    fn note_beliefs(&mut self, world: &World, now: Time) {
        let store = shown_member(world).map(|(_, server)| server.store());
        let mut beliefs = Belief::all(world);
        beliefs.retain(|belief| belief.version().is_some() || belief.example.is_none());
        for belief in &beliefs {
            if self.lanes.iter().all(|lane| lane.program != belief.program) {
                self.lanes.push(Lane::new(belief));
            }
        }
        for lane in &mut self.lanes {
            let belief = beliefs.iter().find(|belief| belief.program == lane.program);
            lane.continue_with(belief, now);
            let own = belief.and_then(|belief| value_of(store?, belief.own_key.as_ref()?));
            if let Some(own) = own.filter(|kv| kv.lease != 0 && !lane.leases.contains(&kv.lease)) {
                lane.leases.push(own.lease);
            }
        }

        let mut present = outages(world);
        for outage in self.outages.iter_mut().filter(|it| it.end.is_none()) {
            if present.extract_if(.., |it| *it == (outage.peer, outage.kind)).count() == 0 {
                outage.end = Some(now);
            }
        }
        self.outages.extend(present.into_iter().map(|(peer, kind)| Outage {
            peer,
            kind,
            start: now,
            end: None,
        }));
    }
}

/// Returns the clients and members that are paused, down, or cut off from all members.
fn outages(world: &World) -> Vec<(Peer, OutageKind)> {
    let clients = world
        .clients()
        .map(|it| (Peer::Client(it.id), true, it.is_paused(), is_isolated(world, it.id)));
    let members = world.machines().map(|machine| {
        let own = Peer::Member(machine.id);
        let mut others = world.machine_ids().map(Peer::Member).filter(|it| *it != own).peekable();
        let is_cut_off =
            others.peek().is_some() && others.all(|other| world.network().is_cut(own, other));
        (own, machine.is_up(), machine.is_paused(), is_cut_off)
    });
    let all = clients.chain(members).filter_map(|(peer, is_up, is_paused, is_cut_off)| {
        let kinds = [
            (!is_up, OutageKind::Down),
            (is_paused, OutageKind::Frozen),
            (is_cut_off, OutageKind::CutOff),
        ];
        Some((peer, kinds.into_iter().find(|(applies, _)| *applies)?.1))
    });
    all.collect()
}
