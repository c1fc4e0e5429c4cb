//! What has become of a request: where it is, who has confirmed it, what it waits for, and how it ended.

pub mod obstacle;

use crate::{
    answer::{Answer, ReadResult, has_no_verdict, is_outdated},
    cluster::tally::{Tally, Topic},
    survey::{
        foremost_peer, has_one_history, has_story, key_of, recent_acts, revision_of, servers,
    },
};
use engine::{
    base::{Bytes, Index, MachineId, NodeId, Time},
    etcd::{
        raft::{self, MessageType},
        server::{self, EntryData, EtcdServer, Response},
    },
    lab::{
        insight::{
            fate::Fate,
            path::{Followed, Path, PathStep, StepKind, begun_at, follow},
        },
        script::TERMINAL,
    },
    sim::{
        Action, Body, ClientError, ClientId, Event, Loss, MomentId, Outcome, Packet, PacketId,
        PacketKind, Peer, RequestId, World,
        timeline::{Act, Timeline},
    },
};

/// A request at the playhead.
#[derive(Clone, PartialEq, Debug)]
pub struct Request {
    pub began: MomentId,
    pub client: ClientId,
    pub number: RequestId,
    /// The member that it was last sent to.
    pub member: MachineId,
    pub asked: server::Request,
    pub key: Option<Bytes>,
    pub is_serializable: bool,
    /// The past revision that a read asks for.
    pub reads_at: Option<i64>,
    /// It has reached its member.
    pub has_arrived: bool,
    /// Its entry will never commit, which its member can't know.
    pub is_doomed: bool,
    pub progress: Progress,
    /// The moment at which its client has got the answer, or has given up.
    pub ended: Option<MomentId>,
    /// Its entry, and the ID in it. Another entry may have the same index.
    pub index: Option<Index>,
    pub id: Option<u64>,
    /// The revision that it made, or that it found at its member.
    pub written: Option<i64>,
    pub read: Option<i64>,
    /// The first keys that a read has returned, each with the revision of its last change.
    pub returned: Vec<(Bytes, i64)>,
    pub flag: Option<Flag>,
    pub tally: Option<Tally>,
    /// Its messages that are on their way.
    pub packets: Vec<PacketId>,
    /// Each sender and receiver of its messages that have arrived.
    pub trails: Vec<(MachineId, MachineId)>,
    /// Its messages that were lost to a fault which still lasts.
    pub lost: Vec<Lost>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Progress {
    Sent(Trip),
    Waiting(Wait),
    Returning(Trip, Answer),
    Ended(Answer),
}

/// A message between the client and its member.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Trip {
    pub packet: PacketId,
    pub sent: Time,
    pub due: Time,
}

/// What a request is waiting for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Wait {
    /// It hasn't reached the member.
    Connection,
    Leader,
    /// It's doomed, and the picture may say so.
    InVain,
    /// The member has asked this leader for the read index.
    ReadIndex(MachineId),
    /// The member has to apply the read index.
    Apply(Index),
    /// The member has this answer, but the picture hasn't come to it.
    Step(Answer),
    Other,
}

/// A message that didn't arrive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Lost {
    pub from: MachineId,
    pub to: MachineId,
    /// It reached the machine, but no process took it.
    pub is_lost_at_receiver: bool,
    pub is_followed: bool,
}

/// The read index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Flag {
    pub index: Index,
    /// The leader that has noted it, and later the member that waits for it.
    pub member: MachineId,
    pub is_confirmed: bool,
}

impl Request {
    /// Returns the request that began at a moment, if it has a path.
    pub fn begun_at(timeline: &Timeline, moment: MomentId) -> Option<Request> {
        Request::read(timeline, &follow(timeline, begun_at(timeline, moment)?))
    }

    /// Returns the request that began at a moment. Without one, it's the newest, and yours comes first for as long as it lasts.
    pub fn followed(timeline: &Timeline, began: Option<MomentId>) -> Option<Request> {
        let path_at = |moment| Some(follow(timeline, begun_at(timeline, moment)?));
        if let Some(path) = began.filter(|it| *it <= timeline.cursor()).and_then(path_at) {
            return Request::read(timeline, &path);
        }
        let mut requests = recent_acts(timeline).filter_map(|act| {
            let (client, _) = timeline.moment(act.moment)?.event.request()?;
            act.action.request().filter(|request| has_story(request))?;
            Some((act.moment, client))
        });
        let (newest, client) = requests.next()?;
        let yours = requests.find(|(_, other)| client != TERMINAL && *other == TERMINAL);
        let outlasts =
            |path: &Path| !path.over || path.steps.last().is_some_and(|it| it.moment > newest);
        let yours = yours.and_then(|(moment, _)| path_at(moment)).filter(outlasts);
        let path = yours.or_else(|| path_at(newest))?;
        let request = Request::read(timeline, &path)?;
        // an answer stays until the next command, but a failure may still need its explanation
        let is_done = matches!(
            request.progress,
            Progress::Ended(Answer::Ok(_) | Answer::Failure { .. } | Answer::Found { .. })
        );
        let ended = path.steps.last().map_or(path.id, |step| step.moment);
        (!is_done || recent_acts(timeline).next()?.moment <= ended).then_some(request)
    }

    /// Returns the newest request besides the followed one that is waiting at its member.
    pub fn second(timeline: &Timeline, followed: Option<&Request>) -> Option<Request> {
        let is_open = |(client, number)| {
            timeline.world().client(client).is_some_and(|it| it.requests.contains_key(&number))
        };
        let act = recent_acts(timeline).find(|act| {
            followed.is_none_or(|it| it.began != act.moment)
                && act.action.request().is_some_and(has_story)
                && timeline
                    .moment(act.moment)
                    .and_then(|it| it.event.request())
                    .is_some_and(is_open)
        })?;
        Request::begun_at(timeline, act.moment).filter(Request::is_waiting)
    }

    /// Returns only what the client knows of a request that has no path, or that has reached no member.
    pub fn of_client(timeline: &Timeline, act: &Act) -> Option<Request> {
        let asked = act.action.request().filter(|it| !matches!(it, server::Request::Watch(_)))?;
        let (client, number) = timeline.moment(act.moment)?.event.request()?;
        let own = timeline.world().client(client)?;
        // the first answer to a longer program says little
        if matches!(&act.action, Action::Call { call, .. } if call.task.is_some()) {
            return None;
        }

        let member = first_endpoint(timeline, act.moment).or(own.last_member()).unwrap_or_default();
        let mut request = Request { client, number, ..Request::new(act.moment, member, asked) };
        match timeline.outcome(client, number) {
            Some(outcome) => {
                request.progress =
                    Progress::Ended(Answer::new(timeline.world(), Some(asked), outcome));
                request.ended = Some(act.moment);
            }
            None if own.requests.contains_key(&number) => {}
            None => return None,
        }
        Some(request)
    }

    /// Takes back the answer that its member has given, for a picture that hasn't come to it.
    pub fn keep_answer(&mut self) {
        if let Some(answer) = self.given_answer() {
            self.progress = Progress::Waiting(Wait::Step(answer.clone()));
        }
    }

    /// Returns a request of yours that nothing has happened to yet.
    pub fn new(began: MomentId, member: MachineId, request: &server::Request) -> Request {
        let range = if let server::Request::Range(range) = request { Some(range) } else { None };
        Request {
            began,
            client: TERMINAL,
            number: RequestId::default(),
            member,
            asked: request.clone(),
            key: key_of(request),
            is_serializable: range.is_some_and(|range| range.serializable),
            reads_at: range.map(|range| range.revision).filter(|revision| *revision > 0),
            has_arrived: false,
            is_doomed: false,
            progress: Progress::Waiting(Wait::Connection),
            ended: None,
            index: None,
            id: None,
            written: None,
            read: None,
            returned: Vec::new(),
            flag: None,
            tally: None,
            packets: Vec::new(),
            trails: Vec::new(),
            lost: Vec::new(),
        }
    }

    /// Returns true if there's more to say of it than its command and its answer do.
    pub fn is_notable(&self) -> bool {
        let is_plain = matches!(
            self.progress,
            Progress::Waiting(Wait::Other | Wait::Step(_))
                | Progress::Returning(_, Answer::Ok(_))
                | Progress::Ended(Answer::Ok(_))
        );
        !is_plain || self.is_doomed || self.is_serializable
    }

    /// Returns true while its member owes it an answer.
    pub fn is_waiting(&self) -> bool {
        self.has_arrived && matches!(self.progress, Progress::Waiting(_))
    }

    /// Returns the answer, once its member has given it.
    pub fn given_answer(&self) -> Option<&Answer> {
        match &self.progress {
            Progress::Returning(_, answer) | Progress::Ended(answer) => Some(answer),
            Progress::Sent(_) | Progress::Waiting(_) => None,
        }
    }

    pub fn found_value(&self) -> Option<&Bytes> {
        let Answer::Found { result: ReadResult::Value(value), .. } = self.given_answer()? else {
            return None;
        };
        Some(value)
    }

    pub fn has_ended(&self) -> bool {
        matches!(self.progress, Progress::Ended(_))
    }

    pub fn had_ended_by(&self, moment: MomentId) -> bool {
        self.ended.is_some_and(|ended| ended <= moment)
    }

    /// Returns true if this is the request's entry.
    pub fn is_in(&self, entry: &raft::Entry) -> bool {
        self.index == Some(entry.index)
            && matches!(EntryData::decode(entry), Ok(EntryData::Request(it)) if Some(it.id) == self.id)
    }

    fn read(timeline: &Timeline, path: &Path) -> Option<Request> {
        let Followed::Request { client, number, request } = &path.what else { return None };
        let world = timeline.world();
        let past = &path.steps[..path.steps.partition_point(|it| it.moment <= timeline.cursor())];
        // only the last attempt counts
        let arrived = past.iter().rposition(|step| matches!(step.what, StepKind::Arrived { .. }));
        let steps = &past[arrived.unwrap_or(0)..];
        let open = world.client(*client)?.requests.get(number);
        let taker = steps.iter().rev().find_map(|step| {
            if let StepKind::Arrived { member, .. } = step.what { Some(member) } else { None }
        });
        let members = [open.map(|open| open.member), taker, first_endpoint(timeline, path.id)];
        let member = members.into_iter().flatten().find(|id| world.machine(*id).is_some())?;
        let mut followed = Request {
            client: *client,
            number: *number,
            has_arrived: taker == Some(member),
            index: path.round.entry,
            id: path.round.proposed,
            packets: path.packets(timeline),
            ..Request::new(path.id, member, request)
        };
        // an attempt that is still on its way has no steps yet
        let steps = if followed.has_arrived { steps } else { &[] };
        followed.follow_read(world, steps);
        followed.follow_write(timeline, steps);
        // no further confirmation can help an entry that will never commit
        let is_lost = matches!(path.fate(), Some(Fate::Doomed { .. } | Fate::Lost { .. }));
        followed.tally.take_if(|tally| is_lost || has_new_disk(world, tally, path.id));
        followed.is_doomed = is_lost;
        followed.lost.retain(|lost| still_fails(world, lost));
        if followed.has_arrived {
            followed.progress = Progress::Waiting(followed.wait(world));
        }
        followed.find_answer(timeline, request, path);
        if matches!(
            followed.progress,
            Progress::Ended(Answer::Ok(_) | Answer::Failure { .. } | Answer::Found { .. })
        ) {
            // the tally names the voters, so only the way to the leader stays
            followed.trails.retain(|(from, _)| *from == member);
        }
        (open.is_some() || followed.has_ended()).then_some(followed)
    }

    /// Notes the round of ReadIndex.
    fn follow_read(&mut self, world: &World, steps: &[PathStep]) {
        let mut round: Option<(MachineId, Vec<NodeId>)> = None;
        for step in steps {
            match (&step.what, &mut self.flag, &mut round) {
                (&StepKind::Forwarded { member, leader, .. }, ..)
                | (&StepKind::PassedOn { member, leader }, ..)
                | (&StepKind::PassedToLeader { member, leader }, ..) => {
                    self.trails.push((member, leader));
                }
                (&StepKind::Noted { leader, index, .. }, flag, round) => {
                    *flag = Some(Flag { index, member: leader, is_confirmed: false });
                    *round = Some((leader, vec![world.member_at(leader)]));
                }
                (&StepKind::Trusted { leader, index }, flag, _) => {
                    *flag = Some(Flag { index, member: leader, is_confirmed: false });
                }
                (StepKind::Acknowledged { from, .. }, _, Some((leader, yes))) => {
                    yes.push(from.id);
                    self.trails.extend(from.machine.map(|from| (from, *leader)));
                }
                (StepKind::Confirmed { leader, index, acks }, flag, round) => {
                    *flag = Some(Flag { index: *index, member: *leader, is_confirmed: true });
                    *round = Some((*leader, acks.iter().map(|name| name.id).collect()));
                }
                (&StepKind::Known { member, index, .. }, flag, _) => {
                    // a lone voter needs no round
                    let is_confirmed = flag.is_none_or(|flag| flag.is_confirmed);
                    *flag = Some(Flag { index, member, is_confirmed });
                }
                (&StepKind::Lost { from, to, why }, Some(_), _) => self.lose(from, to, why),
                _ => {}
            }
        }

        // raft forgets a round that's still open when its leader steps down
        let is_waiting = |leader: MachineId| {
            let server = world.machine(leader).and_then(|it| it.server.as_ref());
            server.is_some_and(|it| !it.raft().raft.read_only.unconfirmed.is_empty())
        };
        if self.flag.is_some_and(|flag| !flag.is_confirmed)
            && round.as_ref().is_some_and(|(leader, _)| !is_waiting(*leader))
        {
            self.flag = None;
            return;
        }

        self.tally =
            round.and_then(|(leader, yes)| Tally::new(world, leader, Topic::StillLeader, &yes));
    }

    /// Notes who has the request's entry on disk, as far as its leader knows.
    #[expect(clippy::wildcard_enum_match_arm, reason = "it picks its steps out of all events")]
    fn follow_write(&mut self, timeline: &Timeline, steps: &[PathStep]) {
        let world = timeline.world();
        let mut appended = None;
        let mut committed = None;
        let mut yes = Vec::new();
        for step in steps {
            match &step.what {
                &StepKind::Appended { leader, index } => {
                    appended = Some((step.moment, leader, index))
                }
                &StepKind::Synced { member, .. } | &StepKind::Matched { from: member, .. } => {
                    yes.push(world.member_at(member));
                }
                StepKind::Committed { leader, has, .. } => {
                    committed = Some((step.moment, *leader));
                    yes = has.iter().map(|name| name.id).collect();
                }
                _ => {}
            }
        }
        let Some((since, leader, index)) = appended else { return };
        self.index = Some(index);
        let holds = |server: &&EtcdServer| {
            server.raft().raft.raft_log.entry(index).is_ok_and(|entry| self.is_in(entry))
        };
        let holder = world.machine(leader).and_then(|it| it.server.as_ref()).filter(holds);
        if let Some(server) = holder.filter(|server| server.is_leader() && committed.is_none()) {
            let progress = server.raft().raft.tracker.progress.iter();
            yes = progress.filter(|(_, it)| it.matched >= index).map(|(id, _)| *id).collect();
        }
        if servers(world).filter(holds).any(|server| server.applied() >= index) {
            self.written = revision_of(timeline, leader, index);
        }
        let topic = Topic::of_write(world);
        let counter = committed.map(|(_, leader)| leader).or(holder.map(|_| leader));
        self.tally = counter.and_then(|leader| Tally::new(world, leader, topic, &yes));
        let until = committed.map_or(timeline.cursor(), |(moment, _)| moment);
        for moment in (since..=until).take(LOOKED_AHEAD).filter_map(|id| timeline.moment(id)) {
            if let Event::Lost { from, to, kind: PacketKind::Raft(MessageType::App), why, .. } =
                moment.event
                && from == Peer::Member(leader)
                && moment.cause >= since
                && holder.is_some()
            {
                self.lose(from, to, why);
            }
        }
    }

    fn lose(&mut self, from: Peer, to: Peer, why: Loss) {
        if let (Peer::Member(from), Peer::Member(to)) = (from, to)
            && !self.lost.iter().any(|lost| lost.from == from && lost.to == to)
        {
            let is_lost_at_receiver = why == Loss::Down;
            self.lost.push(Lost { from, to, is_lost_at_receiver, is_followed: true });
        }
    }

    fn wait(&self, world: &World) -> Wait {
        let Some(server) = world.machine(self.member).and_then(|it| it.server.as_ref()) else {
            return Wait::Other;
        };
        match self.flag {
            Some(Flag { index, member, .. })
                if member == self.member && server.applied() < index =>
            {
                Wait::Apply(index)
            }
            _ if server.leader().is_none() => Wait::Leader,
            Some(Flag { member, .. }) if member != self.member => Wait::ReadIndex(member),
            _ => Wait::Other,
        }
    }

    /// Looks for the request's answer, and for its message to or from the client.
    fn find_answer(&mut self, timeline: &Timeline, request: &server::Request, path: &Path) {
        let world = timeline.world();
        if let Some(outcome) = timeline.outcome(self.client, self.number) {
            self.progress = Progress::Ended(self.answer(world, request, outcome, path));
            let is_end = |step: &&PathStep| {
                matches!(step.what, StepKind::Replied { .. } | StepKind::GaveUp { .. })
            };
            let end = path.steps.iter().rfind(is_end).or(path.steps.last());
            self.ended = Some(end.map_or(path.id, |step| step.moment));
            return;
        }
        let client = Peer::Client(self.client);
        let is_own = |packet: &&Packet| self.packets.contains(&packet.id);
        let own: Vec<&Packet> = world.packets().filter(is_own).collect();
        for packet in own {
            let trip = Trip { packet: packet.id, sent: packet.sent, due: packet.due };
            if let Body::Reply { result, .. } = &packet.body
                && packet.to == client
            {
                let outcome = result.clone().map_err(ClientError::Rpc);
                self.progress =
                    Progress::Returning(trip, self.answer(world, request, &outcome, path));
            } else if packet.from == client && matches!(packet.body, Body::Request { .. }) {
                self.progress = Progress::Sent(trip);
            }
        }
    }

    fn answer(
        &mut self,
        world: &World,
        request: &server::Request,
        outcome: &Outcome,
        path: &Path,
    ) -> Answer {
        let mut answer = Answer::new(world, Some(request), outcome);
        // the entry of a refused write may be committed too, but that doesn't mean that it has happened
        if let Answer::Failed { fate, .. } = &mut answer
            && outcome.as_ref().is_err_and(has_no_verdict)
        {
            *fate = path.fate().cloned();
        }
        let (
            server::Request::Range(asked),
            Ok(Response::Range(range)),
            Answer::Found { is_old, .. },
        ) = (request, outcome, &mut answer)
        else {
            return answer;
        };
        self.returned = range
            .kvs
            .iter()
            .take(MAX_RETURNED)
            .map(|kv| (kv.key.clone(), kv.mod_revision))
            .collect();
        let found = range.kvs.first();
        self.read = found.map(|kv| kv.mod_revision);
        self.key = found.map(|kv| kv.key.clone()).or(self.key.take());
        let is_checked = self.flag.is_some_and(|flag| flag.is_confirmed) || self.index.is_some();
        let newest = foremost_peer(world, self.member).map(EtcdServer::store);
        *is_old = !is_checked && newest.is_some_and(|store| is_outdated(asked, range, store));
        answer
    }
}

/// Returns true if a member in a tally may have been wiped or restored after a moment. It then no
/// longer has what it confirmed.
fn has_new_disk(world: &World, tally: &Tally, since: MomentId) -> bool {
    let mut machines = tally.yes.iter().chain([&tally.member]).filter_map(|id| world.machine(*id));
    machines.any(|it| it.forgot > Some(since) || it.started > since && !has_one_history(world))
}

/// Returns true if the same message would be lost again.
fn still_fails(world: &World, lost: &Lost) -> bool {
    if lost.is_lost_at_receiver {
        return world.machine(lost.to).is_some_and(|machine| !machine.is_up());
    }
    world.network().is_cut(Peer::Member(lost.from), Peer::Member(lost.to))
}

/// Returns the member that a command of etcdctl tries first, if it names one.
fn first_endpoint(timeline: &Timeline, began: MomentId) -> Option<MachineId> {
    let acts = timeline.acts();
    let act = &acts[acts.binary_search_by_key(&began, |act| act.moment).ok()?];
    let Action::Call { call, .. } = &act.action else { return None };
    call.endpoints.first().copied()
}

/// How many moments after an append are searched for lost copies.
const LOOKED_AHEAD: usize = 500;
const MAX_RETURNED: usize = 8;
