//! What the faults in the world mean for real connections.

use engine::{
    base::MachineId,
    sim::{Certificate, ClientId, Machine, Peer, World},
};

/// The part of the world that decides which connections work.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Links {
    /// The process of each machine, if it's running.
    processes: Vec<Option<Process>>,
    /// Nothing passes between these. One direction is enough, because TCP waits for acknowledgements.
    cut: Vec<(ClientId, MachineId)>,
    paused: Vec<ClientId>,
}

/// Tells a process from the earlier ones on its machine, also after a reset of the cluster.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Incarnation {
    pub run: u128,
    number: u32,
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct Process {
    incarnation: Incarnation,
    state: State,
}

/// What a connection does.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum State {
    Open,
    /// Nothing is read or written, not even the answer to a ping.
    Silent,
    /// The process is stopping. It finishes its requests, and takes no new ones.
    Closing,
    /// The process that had accepted the connection is gone.
    Reset,
}

impl Links {
    pub fn new(world: &World, run: u128) -> Links {
        let of_client = |link| match link {
            (Peer::Client(client), Peer::Member(member))
            | (Peer::Member(member), Peer::Client(client)) => Some((client, member)),
            _ => None,
        };
        let network = world.network();
        Links {
            processes: world.machines().map(|machine| process(machine, run)).collect(),
            cut: network.cuts().chain(network.holds()).filter_map(of_client).collect(),
            paused: world.clients().filter(|it| it.is_paused()).map(|it| it.id).collect(),
        }
    }

    /// How many machines there are.
    pub fn machines(&self) -> u64 {
        self.processes.len() as u64
    }

    /// Returns the incarnation of the process that accepts connections on a machine.
    pub fn listener(&self, member: MachineId) -> Option<Incarnation> {
        self.process(member).filter(|it| it.state != State::Closing).map(|it| it.incarnation)
    }

    /// Returns the state of a client's connection that this incarnation has accepted.
    pub fn state(&self, client: ClientId, member: MachineId, incarnation: Incarnation) -> State {
        // a reset can't cross a cut link either
        if self.cut.contains(&(client, member)) || self.paused.contains(&client) {
            return State::Silent;
        }
        let process = self.process(member).filter(|it| it.incarnation == incarnation);
        process.map_or(State::Reset, |it| it.state)
    }

    fn process(&self, member: MachineId) -> Option<Process> {
        *self.processes.get(member.place())?
    }
}

/// Returns true if a certificate would make the handshake of a new connection fail.
pub fn refuses_handshake(world: &World, client: ClientId, member: MachineId) -> bool {
    let of = |peer| world.network().certificate(peer);
    of(Peer::Member(member)) != Certificate::Valid
        || matches!(of(Peer::Client(client)), Certificate::Expired | Certificate::Missing)
}

fn process(machine: &Machine, run: u128) -> Option<Process> {
    let state = match () {
        () if !machine.is_up() => return None,
        () if machine.is_paused() => State::Silent,
        () if machine.is_stopping() => State::Closing,
        () if machine.serves() => State::Open,
        // the port is open from the start, but nothing is answered before the member has joined
        () => State::Silent,
    };
    Some(Process { incarnation: Incarnation { run, number: machine.incarnation }, state })
}
