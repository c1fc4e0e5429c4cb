//! The modules of a member, and the steps of a path that happen at each: where the path has been,
//! and where it is now.

use engine::base::small::SmallMap;
use engine::{
    base::{MachineId, Name},
    insight::path::{Followed, Path, StepKind},
    server::{self, EtcdServer, Gauges},
    sim::{Peer, What, World},
};

/// The member whose modules are drawn, and all other members.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct PathMap {
    pub home: MachineId,
    /// The client that sent the request, or that receives the events.
    pub client: Option<Peer>,
    /// The other members.
    pub peers: Vec<Name>,
    /// The modules' own numbers at the playhead; None while the process is down.
    pub figures: Option<Figures>,
    /// The steps at each place, numbered from 0.
    pub stops: SmallMap<MapPlace, Vec<usize>>,
    /// The step that the path has reached.
    pub now: Option<usize>,
}

/// Where a step happens.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum MapPlace {
    Client,
    Peer(Name),
    At(Module),
}

/// One part of a member.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Module {
    /// Receives requests from clients and sends the answers.
    Grpc,
    /// Checks requests, proposes them, asks for the read index, and waits.
    Server,
    Raft,
    Wal,
    Apply,
    Watch,
    TreeIndex,
    Backend,
    Lessor,
}

/// The modules' own numbers.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Figures {
    pub gauges: Gauges,
    /// The last entry of the log.
    pub last: u64,
    /// The last entry on the disk.
    pub saved: u64,
    /// Changes that wait for the database's next commit.
    pub batch: usize,
}

impl PathMap {
    /// Builds the map of the member that handles the request or event. Until a member has received
    /// it, that's `looked_at`.
    pub fn new(world: &World, looked_at: MachineId, path: &Path, now: Option<usize>) -> PathMap {
        let home = home(path).unwrap_or(looked_at);
        let mut stops: SmallMap<MapPlace, Vec<usize>> = SmallMap::new();
        for (at, step) in path.steps.iter().enumerate() {
            stops.get_or_default(place(&step.what, home)).push(at);
        }
        let client = match path.what {
            Followed::Request { client, .. } => Some(Peer::Client(client)),
            Followed::Events { .. } | Followed::Expiry { .. } => {
                path.steps.iter().find_map(|step| {
                    if let StepKind::Notified { client, .. } = step.what {
                        Some(client)
                    } else {
                        None
                    }
                })
            }
        };
        let machine = world.machine(home);
        PathMap {
            home,
            client,
            peers: peers(world, home),
            figures: machine.and_then(|machine| machine.server.as_ref()).map(Figures::read),
            stops,
            now,
        }
    }

    /// Returns true if the path has reached this place.
    pub fn is_lit(&self, place: MapPlace) -> bool {
        let Some(first) = self.stops.get(&place).and_then(|stops| stops.first()) else {
            return false;
        };
        self.now.is_some_and(|now| *first <= now)
    }
}

impl Figures {
    fn read(server: &EtcdServer) -> Figures {
        Figures {
            gauges: Gauges::read(server),
            last: server.raft().raft.raft_log.last_index(),
            saved: server.stable_index(),
            batch: server.store().backend().pending(),
        }
    }
}

/// Returns the member that handles the request or event. If several have received a request, that's
/// the latest one.
fn home(path: &Path) -> Option<MachineId> {
    let taken_in = |what: &StepKind| {
        if let StepKind::Arrived { member, .. } = *what { Some(member) } else { None }
    };
    match path.what {
        Followed::Request { .. } => {
            let reached = path.steps.iter().filter(|step| !step.later);
            let newest = reached.rev().find_map(|step| taken_in(&step.what));
            newest.or_else(|| path.steps.iter().find_map(|step| taken_in(&step.what)))
        }
        Followed::Events { member, .. } => Some(member),
        Followed::Expiry { leader, .. } => Some(leader),
    }
}

fn peers(world: &World, home: MachineId) -> Vec<Name> {
    let others = world.machines().filter(|machine| machine.id != home);
    others.map(|machine| name(machine.id)).collect()
}

/// Names a member by its machine alone, so that two names of one member are equal.
fn name(machine: MachineId) -> Name {
    Name { machine: Some(machine), id: 0 }
}

/// Returns where a step happens, on the map of the member `home`.
fn place(step: &StepKind, home: MachineId) -> MapPlace {
    use StepKind as S;
    let at = |member: MachineId, module: Module| match member == home {
        true => MapPlace::At(module),
        false => MapPlace::Peer(name(member)),
    };
    match *step {
        S::Connected { .. } | S::Retried { .. } | S::GaveUp { .. } | S::Replied { .. } => {
            MapPlace::Client
        }
        S::EventsArrived { .. } | S::Refused { .. } => MapPlace::Client,
        S::Arrived { member, .. } | S::OverQuota { member, .. } | S::HandedBack { member, .. } => {
            at(member, Module::Grpc)
        }
        S::PassedOn { leader, .. } => at(leader, Module::Grpc),
        S::Queued { member, .. }
        | S::Asked { member, .. }
        | S::NoLeader { member, .. }
        | S::AskedAgain { member }
        | S::Known { member, .. }
        | S::LeaderChanged { member }
        | S::Waits { member }
        | S::Proposed { member }
        | S::Checked { member, .. }
        | S::Denied { member, .. }
        | S::Handed { member, .. } => at(member, Module::Server),
        S::Forwarded { leader, .. }
        | S::Held { leader, .. }
        | S::Noted { leader, .. }
        | S::Confirmed { leader, .. }
        | S::Trusted { leader, .. }
        | S::Appended { leader, .. }
        | S::Committed { leader, .. }
        | S::PassedToLeader { leader, .. } => at(leader, Module::Raft),
        S::Answered { member, .. } | S::Learned { member, .. } | S::Dropped { member, .. } => {
            at(member, Module::Raft)
        }
        S::Sent { to: member, .. } | S::Matched { from: member, .. } => at(member, Module::Raft),
        S::Acknowledged { from, .. } => match from.machine {
            Some(member) => at(member, Module::Raft),
            None => MapPlace::Peer(from),
        },
        S::Lost { from, to, .. } => match (from, to) {
            (Peer::Client(_), _) | (_, Peer::Client(_)) => MapPlace::Client,
            (Peer::Member(from), Peer::Member(to)) => {
                at(if from == home { to } else { from }, Module::Raft)
            }
        },
        S::Synced { member, .. } => at(member, Module::Wal),
        S::Applied { member, .. } | S::Gated { member, .. } | S::Decided { member, .. } => {
            at(member, Module::Apply)
        }
        S::Served { member, .. } | S::Stored { member, .. } => at(member, Module::TreeIndex),
        S::CaughtUp { member, .. } | S::Notified { member, .. } => at(member, Module::Watch),
        S::Granted { member, .. } | S::Revoked { member, .. } => at(member, Module::Lessor),
        S::Expired { leader, .. } => at(leader, Module::Lessor),
        S::Link { ref trace } => at(trace.member, module(&trace.what)),
    }
}

/// Returns the module that made a decision.
fn module(what: &What) -> Module {
    use server::Trace::*;
    match what {
        What::Client(_) | What::Network(_) | What::Machine(_) => Module::Grpc,
        What::Server(trace) => match trace {
            Raft(_) => Module::Raft,
            Wal(_) | Fsync(_) => Module::Wal,
            Apply(_) => Module::Apply,
            Mvcc(_) => Module::TreeIndex,
            Watch(_) => Module::Watch,
            Lease(_) => Module::Lessor,
            Boot(_) | Propose(_) | Read(_) | Forward(_) | Membership(_) | Leader(_)
            | Publish(_) | Version(_) | Snapshot(_) | Database(_) | Switch(_) | Alarm(_)
            | Auth(_) | Stop(_) | Row(_) => Module::Server,
        },
    }
}
