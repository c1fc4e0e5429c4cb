//! What the clients have sent, heard and believed up to the playhead. A world only has its present,
//! so this replays the recording, and keeps what it has found for the next picture.

use super::{
    ProgramId,
    belief::Belief,
    chart::{Lane, LaneSubject},
    store::{shown_member, value_of},
    traffic::{Traffic, TrafficKind},
};
use account::{answer::Answer, survey::is_isolated};
use engine::{
    base::{Bytes, RequestId, Text, Time},
    etcd::{
        server::{Request, Response},
        transport::Body,
    },
    sim::{Client, ClientId, Event, MomentId, Packet, PacketKind, Peer, World, timeline::Timeline},
    text,
};
use figures::read::entry::label;
use std::collections::BTreeMap;

/// Of a busy cluster, the picture knows a shorter past.
const REPLAYED_MAX: MomentId = 8000;
/// The chart of beliefs shows at most this much time.
pub(super) const SPAN: Time = Time::from_ms(40_000);

#[derive(Clone, Default, Debug)]
pub struct ClientHistory {
    replayed: Option<(MomentId, World)>,
    /// What came before this time isn't known.
    pub(super) start: Time,
    revision: i64,
    newest_requests: BTreeMap<ClientId, RequestId>,
    /// The last traffic of each program, and its request while that's open.
    pub(super) traffic: BTreeMap<ProgramId, Traffic>,
    open: BTreeMap<ProgramId, Request>,
    /// The last put of each key that its client has got an OK for.
    pub(super) writers: BTreeMap<Bytes, (i64, ClientId)>,
    /// The revision at which a watch began, by its client, its stream and its number there.
    pub(super) watch_starts: BTreeMap<(ClientId, RequestId, u64), i64>,
    pub(super) lanes: Vec<Lane>,
}

impl ClientHistory {
    pub(super) fn update(&mut self, timeline: &Timeline) {
        let cursor = timeline.cursor();
        let first = cursor.saturating_sub(REPLAYED_MAX);
        let kept = self.replayed.take().filter(|(done, _)| (first..=cursor).contains(done));
        let (done, mut world) = kept.unwrap_or_else(|| {
            let start = timeline.moments()[first as usize].at;
            let world = timeline.world_at(first);
            *self = ClientHistory { start, ..ClientHistory::default() };
            self.note_beliefs(&world, start);
            (first, world)
        });

        for id in done + 1..=cursor {
            self.replay(timeline, id, &mut world);
        }
        self.replayed = Some((cursor, world));

        let oldest = timeline.now().since(SPAN);
        self.lanes.retain(|lane| lane.end().is_none_or(|end| end > oldest));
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
        let revision = shown_member(world).map_or(0, |(_, server)| server.store().revision());
        let has_new_revision = std::mem::replace(&mut self.revision, revision) != revision;
        if client.is_some() || has_new_revision || matches!(moment.event, Event::Act { .. }) {
            self.note_beliefs(world, moment.at);
        }
    }

    /// Looks into a packet just before it arrives.
    fn note_event(&mut self, world: &World, event: Event) {
        let Event::Deliver { packet, kind: PacketKind::Push, .. } = event else { return };
        let Some(packet) = world.packets().find(|it| it.id == packet) else { return };
        self.note_watch_start(world, packet);

        let Some((client, command, event)) = Traffic::of_push(world, packet) else { return };
        let program = ProgramId::new(world, client, command);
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
            if traffic.is_put()
                && traffic.answer().is_some_and(Answer::is_ok)
                && let Some(key) = &traffic.key
            {
                self.writers.insert(key.clone(), (traffic.revision, client.id));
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
        let mut present: Vec<(LaneSubject, Text, bool)> = Vec::new();
        present.extend(fault(world).map(|fault| (LaneSubject::Fault, fault, false)));
        for belief in Belief::all(world) {
            let version = belief.version();
            if version.is_some() || belief.example.is_none() {
                let subject = LaneSubject::Program(belief.program, version);
                present.push((subject, belief.sentence, belief.is_wrong));
            }
            present.extend(belief.stored.map(|stored| (LaneSubject::Store, stored, false)));
            if let Some((work, store)) = belief.work.zip(store) {
                let value = value_of(store, &work.key).map(|kv| label::value(&kv.value));
                let value = value.or_else(|| work.counts.then(|| "0".into()));
                present
                    .extend(value.map(|value| (LaneSubject::Key(work.key), value.into(), false)));
            }
        }

        for (subject, ..) in &present {
            if self.lanes.iter().all(|lane| lane.subject != *subject) {
                self.lanes.push(Lane { subject: subject.clone(), stretches: Vec::new() });
            }
        }
        for lane in &mut self.lanes {
            let found = present.iter().find(|(subject, ..)| *subject == lane.subject);
            lane.continue_with(found.map(|(_, text, is_wrong)| (text, *is_wrong)), now);
        }
    }
}

/// Names the first client or member that is paused, down, or cut off from all members.
fn fault(world: &World) -> Option<Text> {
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
    clients.chain(members).find_map(|(peer, is_up, is_paused, is_cut_off)| {
        if !is_up {
            Some(text!("{} is down", peer.to_string()))
        } else if is_paused {
            Some(text!("{} is frozen", peer.to_string()))
        } else {
            is_cut_off.then(|| text!("{} is cut off", peer.to_string()))
        }
    })
}
