//! One program at the playhead: what it believes, what it has sent or heard, and what hinders it.

use super::{
    belief::Belief,
    history::{ClientHistory, HeldValue},
    traffic::{Traffic, TrafficKind},
};
use crate::read::{Source, entry::content::short};
use account::answer::Answer;
use engine::{
    base::{Bytes, MachineId, NOWHERE, RequestId, Time},
    etcd::{
        etcdctl::{Program, example::Example},
        server::Request,
        transport::Body,
    },
    lab::script::syntax::print,
    sim::{
        Action, Client, ClientError, ClientId, MomentId, Outstanding, Packet, Peer, World,
        timeline::Timeline,
    },
};

/// A program's answer is news for this long. Then its wire shows its watch or its keepalives again.
const NEWS: Time = Time::from_ms(400);
const AT_ONCE: Time = Time::from_ms(50);
/// No menu has room for more of a command.
const COMMAND_MAX: usize = 200;
/// Every picture looks for each client's last command, so it doesn't search further back.
const ACTS_MAX: usize = 200;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct ProgramId {
    pub client: ClientId,
    /// The command of a program with a belief. `None` stands for all other commands of the client.
    pub command: Option<RequestId>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct ProgramView {
    pub id: ProgramId,
    pub belief: Option<Belief>,
    /// The value that it has last read, written or heard of.
    pub held: Option<HeldValue>,
    /// What a lesson calls its client.
    pub name: Option<String>,
    /// The lesson has a band, and this client talks to etcd without it.
    pub bypasses_band: bool,
    /// Its command as it's typed, or the last one.
    pub command: String,
    /// The moment of that command, or of the last fault of its client.
    pub acted: MomentId,
    /// For a load: how many requests were sent, and how many there are in all.
    pub load: Option<(u64, u64)>,

    pub traffic: Option<Traffic>,
    /// That traffic is what's happening now.
    pub is_news: bool,
    pub transit: Option<Transit>,
    pub stream: Option<Stream>,
    /// The member that it talks to.
    pub member: Option<MachineId>,

    pub is_paused: bool,
    pub is_cut_off: bool,
    /// How much longer each message to or from the client takes.
    pub slower: Time,
}

/// A message that's on its way.
#[derive(Clone, PartialEq, Debug)]
pub struct Transit {
    /// The traffic as it will be when the message has arrived.
    pub traffic: Traffic,
    pub is_to_client: bool,
    pub sent: Time,
    pub due: Time,
}

#[derive(Clone, PartialEq, Debug)]
pub enum Stream {
    /// With the key or the start of the range, and the revision at which it began, if that's known.
    Watch(Bytes, Option<i64>),
    KeepAlive,
}

impl ProgramId {
    /// Returns the program that a client's command counts as.
    pub(super) fn new(world: &World, client: ClientId, command: Option<RequestId>) -> ProgramId {
        let mut commands = world.client(client).into_iter().flat_map(Client::commands);
        let believer = commands.find(|(id, running)| {
            Some(*id) == command && running.program().is_some_and(has_belief)
        });
        ProgramId { client, command: believer.map(|(id, _)| id) }
    }
}

fn has_belief(program: &Program) -> bool {
    program.example().is_some() || program.candidacy().is_some()
}

impl ProgramView {
    pub(super) fn new(
        timeline: &Timeline,
        history: &ClientHistory,
        id: ProgramId,
        belief: Option<Belief>,
    ) -> ProgramView {
        let (world, now) = (timeline.world(), timeline.now());
        let client = world.client(id.client);
        let is_own = |command| ProgramId::new(world, id.client, command) == id;
        let requests = client.into_iter().flat_map(|client| client.requests.values());
        let requests = Vec::from_iter(requests.filter(|it| is_own(it.command.map(|it| it.0))));
        let commands = client.into_iter().flat_map(Client::commands);
        let running = commands.filter(|(command, _)| is_own(Some(*command))).last().map(|it| it.1);

        let acts = timeline.acts().iter().rev().skip_while(|act| act.moment > timeline.cursor());
        let mut own_acts =
            acts.clone().take(ACTS_MAX).filter(|it| it.action.client() == Some(id.client));
        let acted = own_acts.clone().next().map_or(0, |act| act.moment);
        let last = own_acts.find(|act| {
            let command = timeline.moment(act.moment).and_then(|it| it.event.request());
            command.is_some_and(|(_, command)| is_own(Some(command)))
                || id.command.is_none() && matches!(act.action, Action::Cancel { .. })
        });
        let is_cancelled = last.is_some_and(|act| matches!(act.action, Action::Cancel { .. }));
        let traffic = history.traffic.get(&id).cloned();
        let has_asked =
            traffic.as_ref().is_some_and(|it| matches!(it.kind, TrafficKind::Request { .. }));
        let command = match running.and_then(|it| it.call()) {
            Some(call) if last.is_none() || is_cancelled || !has_asked => {
                print::call(&call.without_passwords())
            }
            _ => last.map(|act| print::readable(&act.action)).unwrap_or_default(),
        };

        let stream = stream(history, id.client, &requests);
        let is_news = traffic.as_ref().is_some_and(|traffic| {
            let is_current = match id.command {
                // what a program does with an answer says more than the answer
                Some(_) if has_asked && matches!(stream, Some(Stream::Watch(..))) => false,
                Some(_) => now.since(traffic.at) < NEWS,
                // the outcome of a command stays until the next one, unless that follows at once
                None => acts.take(1).all(|act| act.at < traffic.at + AT_ONCE),
            };
            is_current || traffic.open_request().is_some()
        });
        let members = requests.iter().rev().map(|it| it.member);
        let (network, peer) = (world.network(), Peer::Client(id.client));
        ProgramView {
            id,
            belief,
            held: history.held.get(&id).cloned(),
            name: None,
            bypasses_band: false,
            command: short(command.trim_start_matches(&format!("c{}: ", id.client)), COMMAND_MAX),
            acted,
            load: running.and_then(|it| it.load()).map(|load| load.progress()),

            is_news,
            transit: world.packets().find_map(|it| transit(world, id, traffic.as_ref(), it)),
            stream,
            member: members.chain(traffic.as_ref().map(|it| it.member)).find(|it| *it != NOWHERE),
            traffic,
            is_paused: client.is_some_and(Client::is_paused),
            is_cut_off: world.machine_ids().all(|it| network.is_cut(peer, Peer::Member(it))),
            slower: network.slower(peer),
        }
    }

    /// Returns the traffic that its wire shows.
    pub fn news(&self) -> Option<&Traffic> {
        let arrived = if self.is_news { self.traffic.as_ref() } else { None };
        self.transit.as_ref().map(|it| &it.traffic).or(arrived)
    }

    /// Returns the same, unless it has ended in an earlier section of a lesson.
    pub fn news_in(&self, source: &Source) -> Option<&Traffic> {
        let start = source.section.start.and_then(|it| Some(source.timeline.moment(it)?.at));
        self.news()
            .filter(|it| !self.is_cut_off && (Some(it.at) > start || it.open_request().is_some()))
    }

    /// Returns true if a running command of its client belongs to it.
    pub fn owns(&self, world: &World, command: RequestId) -> bool {
        ProgramId::new(world, self.id.client, Some(command)) == self.id
    }

    pub fn version(&self) -> Option<Example> {
        self.belief.as_ref()?.version()
    }

    pub fn is_wrong(&self) -> bool {
        self.belief.as_ref().is_some_and(|belief| belief.is_wrong)
    }
}

/// A program that waits for a lock has both streams, and its watch says more.
fn stream(history: &ClientHistory, client: ClientId, requests: &[&Outstanding]) -> Option<Stream> {
    let watch = requests.iter().rev().find_map(|open| {
        let watch = open.stream.watches().last()?;
        let start = history.watch_starts.get(&(client, open.id, watch.number));
        Some(Stream::Watch(watch.create.key.clone(), start.copied()))
    });
    let renews = requests.iter().any(|open| matches!(open.request, Request::LeaseKeepAlive(_)));
    watch.or(renews.then_some(Stream::KeepAlive))
}

/// Returns what a packet carries, if it's a program's last request, its answer, or an event for it.
fn transit(
    world: &World,
    program: ProgramId,
    last: Option<&Traffic>,
    packet: &Packet,
) -> Option<Transit> {
    let peer = Peer::Client(program.client);
    let open = last.and_then(Traffic::open_request);
    let traffic = if let Body::Request { id, .. } = packet.body
        && packet.from == peer
        && open == Some(id)
    {
        last?.clone()
    } else if let Body::Reply { id, result } = &packet.body
        && packet.to == peer
        && open == Some(*id)
    {
        let request = &world.client(program.client)?.requests.get(id)?.request;
        let mut traffic = last?.clone();
        if let TrafficKind::Request { answer, .. } = &mut traffic.kind {
            let outcome = result.clone().map_err(ClientError::Rpc);
            *answer = Some(Answer::new(world, Some(request), &outcome));
        }
        traffic
    } else {
        let (client, command, event) = Traffic::of_push(world, packet)?;
        let is_own = ProgramId::new(world, client, command) == program;
        if !is_own || last.is_some_and(|last| last.outweighs(&event)) {
            return None;
        }
        event
    };
    Some(Transit { traffic, is_to_client: packet.to == peer, sent: packet.sent, due: packet.due })
}
