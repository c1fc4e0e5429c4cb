//! The clients of the cluster: what each one does, what hinders it, and the command lines that change that.

use crate::present::{
    entry::short,
    pictures::closeup::queues::{Queue, queues},
};
use engine::{
    base::{MachineId, Time},
    lab::script::syntax::print,
    sim::{Client, ClientId, Peer, RequestId, World, timeline::Timeline},
};

/// The Clients panel.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct ClientsView {
    pub queues: Vec<Queue>,
    pub clients: Vec<ClientRow>,
    /// The members that clients can talk to.
    pub members: Vec<MachineId>,
    /// The ID that a new client would get.
    pub next: ClientId,
}

/// One client.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct ClientRow {
    pub id: ClientId,
    /// The client's programs are paused.
    pub is_paused: bool,
    /// How much longer each message to or from the client takes.
    pub slower: Time,
    /// Nothing from this client reaches any member.
    pub is_cut: bool,
    /// The member whose answer the client waits for. An open stream doesn't count.
    pub waits: Option<MachineId>,
    pub jobs: Vec<Job>,
}

/// Something that a client does.
#[derive(Clone, PartialEq, Debug)]
pub struct Job {
    pub number: RequestId,
    /// The command as it is typed.
    pub line: String,
    /// For a load: how many requests were sent, and how many there are in all.
    pub sent: Option<(u64, u64)>,
    /// The member whose answer the client waits for.
    pub asks: Option<MachineId>,
    /// The last lines that the command printed.
    pub output: String,
}

/// How many lines of a command's output are shown.
const LINES: usize = 3;
/// How many characters of a command or its output are shown.
const TEXT: usize = 120;

impl ClientsView {
    /// Lists all clients, the terminal first.
    pub fn new(timeline: &Timeline) -> ClientsView {
        let world = timeline.world();
        let members: Vec<MachineId> = world.machines().map(|machine| machine.id).collect();
        let mut clients: Vec<ClientRow> =
            world.clients().map(|client| row(world, client, &members)).collect();
        if !clients.iter().any(|client| client.id == engine::lab::script::TERMINAL) {
            let terminal = ClientRow { id: engine::lab::script::TERMINAL, ..ClientRow::default() };
            clients.insert(0, terminal);
        }
        let next = clients.iter().map(|client| client.id).max().unwrap_or_default() + 1;
        ClientsView { queues: queues(timeline), clients, members, next }
    }
}

fn row(world: &World, client: &Client, members: &[MachineId]) -> ClientRow {
    let (network, me) = (world.network(), Peer::Client(client.id));
    let is_cut = |member: &MachineId| network.is_cut(me, Peer::Member(*member));
    let jobs = client.commands().map(|(number, running)| {
        let line = match (running.call(), running.load().map(|load| load.settings())) {
            (Some(call), _) => print::call(&call.without_passwords()),
            (None, load) => load.map_or(String::new(), |load| format!("load {load}")),
        };
        let output = running.printed().map(|printed| printed.text()).unwrap_or_default();
        let lines: Vec<&str> = output.lines().filter(|line| !line.is_empty()).collect();
        let output = lines[lines.len().saturating_sub(LINES)..].join("\n");
        let waits = client.requests_of(number).filter(|it| !it.request.is_stream()).last();
        Job {
            number,
            line: short(&line, TEXT),
            sent: running.load().map(|load| load.progress()),
            asks: waits.map(|waits| waits.member).filter(|member| members.contains(member)),
            output: short(&output, TEXT),
        }
    });
    ClientRow {
        id: client.id,
        is_paused: client.is_paused(),
        slower: network.slower(me),
        is_cut: !members.is_empty() && members.iter().all(is_cut),
        waits: client.requests.values().rfind(|it| !it.request.is_stream()).map(|it| it.member),
        jobs: jobs.collect(),
    }
}

/// Work that can be given to a client.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Work {
    #[default]
    Writes,
    Reads,
    Watch,
    Lock,
    Service,
}

impl Work {
    pub const ALL: [Work; 5] = [Work::Writes, Work::Reads, Work::Watch, Work::Lock, Work::Service];

    /// Returns the command line that starts the work.
    pub fn line(self, client: ClientId) -> String {
        let work = match self {
            Work::Writes => "load 10/s put --keys=10 --for=1m".into(),
            Work::Reads => "load 10/s get --keys=10 --for=1m".into(),
            Work::Watch => "watch load/ --prefix".into(),
            Work::Lock => "work job --takes=500ms".into(),
            Work::Service => format!("register web 10.0.0.{client}:80"),
        };
        format!("c{client}: {work}")
    }
}

/// Something that can be done to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Hinder {
    Pause,
    Resume,
    Slow,
    Quick,
    Cut,
    Mend,
}

impl ClientRow {
    /// Returns what can be done to the client now.
    pub fn hinders(&self) -> [Hinder; 3] {
        [
            if self.is_paused { Hinder::Resume } else { Hinder::Pause },
            if self.slower > Time(0) { Hinder::Quick } else { Hinder::Slow },
            if self.is_cut { Hinder::Mend } else { Hinder::Cut },
        ]
    }
}

impl Hinder {
    /// Returns the command line that does it.
    pub fn line(self, client: ClientId, members: &[MachineId]) -> String {
        let each = |verb: &str| {
            let links = members.iter().map(|member| format!("{verb} c{client} {member}"));
            links.collect::<Vec<_>>().join("; ")
        };
        match self {
            Hinder::Pause => format!("pause c{client}"),
            Hinder::Resume => format!("resume c{client}"),
            Hinder::Slow => format!("slow c{client} 200ms"),
            Hinder::Quick => format!("slow c{client} 0s"),
            Hinder::Cut => each("cut"),
            Hinder::Mend => each("mend"),
        }
    }
}
