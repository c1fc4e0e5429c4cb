//! What keeps a request from its answer. Messages and disks that only take their usual time don't count.

use crate::survey::{has_slow_disk, is_majority, is_open, reaches, reaches_majority};
use engine::{
    base::{Index, MachineId},
    etcd::server::{EtcdServer, Request},
    lab::insight::{self, Fact, Missing, Question, why::answer::is_linearizable},
    sim::{Certificate, ClientId, Machine, Outstanding, Peer, ReadMode, World},
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Obstacle {
    ClientPaused(ClientId),
    /// None of the endpoints leads to a machine.
    NoListener,
    /// The client can't connect, because of this end's certificate.
    BadCertificate(Peer),
    /// Nothing passes between the client and this member.
    ClientCut(MachineId),
    Down(MachineId),
    Paused(MachineId),
    /// The member has started, but hasn't published itself through the log yet.
    NotReady(MachineId),
    /// The member knows no leader, and none has a majority.
    NoLeader(MachineId),
    /// The member still follows a leader that is down.
    LeaderDown {
        member: MachineId,
        leader: MachineId,
    },
    /// A link between the member and the leader is cut or held.
    CutOff {
        member: MachineId,
        leader: MachineId,
    },
    /// The leader only reaches these other voters.
    Minority {
        leader: MachineId,
        reached: Vec<MachineId>,
    },
    SlowDisk(MachineId),
    /// The member hasn't applied the read index yet.
    Behind {
        member: MachineId,
        index: Index,
        applied: Index,
    },
    /// The leader hasn't committed an entry of its own term yet.
    NewLeader(MachineId),
}

impl Obstacle {
    /// Returns the member to look at.
    pub fn member(&self) -> Option<MachineId> {
        match *self {
            Obstacle::ClientPaused(_)
            | Obstacle::NoListener
            | Obstacle::BadCertificate(Peer::Client(_)) => None,
            Obstacle::BadCertificate(Peer::Member(member))
            | Obstacle::ClientCut(member)
            | Obstacle::Down(member)
            | Obstacle::Paused(member)
            | Obstacle::NotReady(member)
            | Obstacle::NoLeader(member)
            | Obstacle::LeaderDown { leader: member, .. }
            | Obstacle::CutOff { member, .. }
            | Obstacle::Minority { leader: member, .. }
            | Obstacle::SlowDisk(member)
            | Obstacle::Behind { member, .. }
            | Obstacle::NewLeader(member) => Some(member),
        }
    }
}

/// Who has to take part in a request's answer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Needs {
    Member,
    Leader,
    Majority,
}

#[expect(clippy::wildcard_enum_match_arm, reason = "any other request goes through the log")]
fn needs(world: &World, request: &Request) -> Needs {
    let trusts_leader = world.reads() == ReadMode::Lease
        || world.reads() != ReadMode::Log && !world.rules().read_index;
    match request {
        Request::Range(range) if range.serializable => Needs::Member,
        Request::Txn(txn) if txn.is_read_only() && txn.is_serializable() => Needs::Member,
        Request::MemberList(list) if !list.linearizable => Needs::Member,
        Request::Status(_)
        | Request::Hash(_)
        | Request::HashKV(_)
        | Request::Health(_)
        | Request::Defragment(_)
        | Request::Snapshot(_)
        | Request::Watch(_)
        | Request::LeaseLeases(_) => Needs::Member,
        Request::LeaseKeepAlive(_) | Request::LeaseTimeToLive(_) => Needs::Leader,
        _ if trusts_leader && is_linearizable(request) => Needs::Leader,
        _ => Needs::Majority,
    }
}

/// Returns what an open request is waiting for. Until it's sent, it may go to any of `endpoints`.
pub fn of_open(
    world: &World,
    client: ClientId,
    open: &Outstanding,
    endpoints: &[MachineId],
) -> Option<Obstacle> {
    if world.machine(open.member).is_none() {
        return of_unsent(world, client, &open.request, endpoints);
    }

    let question = Question::Read { client, id: open.id, request: open.request.clone() };
    let facts = insight::answer(world, &question).facts;
    if let [Fact::ReplyOnTheWay { .. }] = facts[..] {
        return None;
    }
    let lasting = || in_the_way(world, client, &open.request, &[open.member]);
    let is_read = matches!(open.request, Request::Range(_));
    let behind = facts.iter().find_map(behind).filter(|_| is_read);
    behind.or_else(lasting).or_else(|| facts.iter().find_map(|fact| passing(world, fact)))
}

fn behind(fact: &Fact) -> Option<Obstacle> {
    let Fact::Apply { member, index, applied, .. } = *fact else { return None };
    (applied < index).then_some(Obstacle::Behind { member: member.machine?, index, applied })
}

/// Returns the obstacle in a fact that time alone will remove.
fn passing(world: &World, fact: &Fact) -> Option<Obstacle> {
    if let Fact::Held { leader, .. } = fact {
        return leader.machine.map(Obstacle::NewLeader);
    }
    let Fact::Missing { member, why: Missing::Fsync } = fact else { return None };
    let machine = world.machine(member.machine?)?;
    // a majority doesn't wait for the slowest
    let is_needed = !is_majority(world, machine.id, |it| it.is_up() && !has_slow_disk(it));
    slow_disk(machine).filter(|_| is_needed)
}

/// Returns what stops a request that has no connection to any of its endpoints yet.
pub fn of_unsent(
    world: &World,
    client: ClientId,
    request: &Request,
    endpoints: &[MachineId],
) -> Option<Obstacle> {
    let members: Vec<MachineId> =
        endpoints.iter().copied().filter(|id| world.machine(*id).is_some()).collect();
    let Some(&first) = members.first() else { return Some(Obstacle::NoListener) };

    let certificate = |peer| world.network().certificate(peer);
    // a member doesn't check the name in a client's certificate
    if let Certificate::Expired | Certificate::Missing = certificate(Peer::Client(client)) {
        Some(Obstacle::BadCertificate(Peer::Client(client)))
    } else if members.iter().all(|id| certificate(Peer::Member(*id)) != Certificate::Valid) {
        Some(Obstacle::BadCertificate(Peer::Member(first)))
    } else {
        in_the_way(world, client, request, &members)
    }
}

/// Returns what would stop such a request now, at every one of these members.
pub fn in_the_way(
    world: &World,
    client: ClientId,
    request: &Request,
    members: &[MachineId],
) -> Option<Obstacle> {
    if world.client(client)?.is_paused() {
        return Some(Obstacle::ClientPaused(client));
    }
    let at = |member: &MachineId| {
        let machine = world.machine(*member)?;
        at_member(world, client, machine)
            .or_else(|| towards_majority(world, machine, needs(world, request)))
    };
    members.iter().map(at).collect::<Option<Vec<_>>>()?.into_iter().next()
}

fn at_member(world: &World, client: ClientId, machine: &Machine) -> Option<Obstacle> {
    let member = machine.id;
    let (here, there) = (Peer::Client(client), Peer::Member(member));

    if !machine.is_up() {
        Some(Obstacle::Down(member))
    } else if machine.is_paused() {
        Some(Obstacle::Paused(member))
    } else if !is_open(world, here, there) || !is_open(world, there, here) {
        Some(Obstacle::ClientCut(member))
    } else if !machine.serves() && !machine.is_stopping() {
        Some(Obstacle::NotReady(member))
    } else {
        None
    }
}

fn towards_majority(world: &World, machine: &Machine, needs: Needs) -> Option<Obstacle> {
    if needs == Needs::Member {
        return None;
    }
    let (member, server) = (machine.id, machine.server.as_ref()?);
    let known = server.leader().and_then(|id| world.machine(world.machine_of(id)?));
    let Some(leading) = known.or_else(|| crate::survey::leader(world)) else {
        return Some(Obstacle::NoLeader(member));
    };

    let leader = leading.id;
    let Some(lead) = &leading.server else { return Some(Obstacle::LeaderDown { member, leader }) };
    if leading.is_paused() {
        Some(Obstacle::Paused(leader))
    } else if !reaches(world, machine, leading) {
        Some(Obstacle::CutOff { member, leader })
    } else if needs == Needs::Majority && lead.is_leader() {
        minority(world, leading, lead).or_else(|| slow_disk(machine)).or_else(|| slow_disk(leading))
    } else {
        None
    }
}

fn minority(world: &World, leading: &Machine, lead: &EtcdServer) -> Option<Obstacle> {
    let leader = leading.id;
    if reaches_majority(world, leading) {
        return None;
    }
    let votes = |it: &Machine| lead.raft().raft.tracker.config.voters.contains(it.member());
    let others =
        world.machines().filter(|it| it.id != leader && votes(it) && reaches(world, leading, it));
    Some(Obstacle::Minority { leader, reached: others.map(|it| it.id).collect() })
}

fn slow_disk(machine: &Machine) -> Option<Obstacle> {
    let is_writing = machine.server.as_ref()?.in_fsync().is_some();
    (has_slow_disk(machine) && is_writing).then_some(Obstacle::SlowDisk(machine.id))
}
