//! The members' connections to each other: where a message goes, what a process knows about its peers, and the reasons that are
//! recorded when a connection opens or breaks.

use super::{connections::Change, transport};
use crate::{
    base::{MachineId, NodeId, Time},
    etcd::server::{Connection, EtcdServer, Input, Request},
    sim::{Body, Machine, Peer, World, trace::Network},
};

/// Returns the state of a member's transport, if its process looks at it when it handles this input: since when each peer has been
/// connected, and which peers refuse connections. A process learns about its peers in no other way.
pub(crate) fn state_for(world: &World, machine: MachineId, input: &Input) -> Option<Input> {
    let changes_members =
        matches!(input, Input::Client(_, Request::MemberAdd(_) | Request::MemberRemove(_)));
    if !changes_members && !matches!(input, Input::Timer(_) | Input::Terminate) {
        return None;
    }
    let connection = |(peer, since): (MachineId, Time)| {
        let machine = &world.machines[peer.place()];
        (machine.member(), Connection { since, release: machine.release() })
    };
    let connected = world.connections.connected_to(machine, world.now);
    let since = connected.into_iter().map(connection).collect();
    let refused = world.machines().filter(|it| !it.is_up()).map(Machine::member).collect();
    Some(Input::Connections { since, refused })
}

/// The machine that receives messages from `from` to a member, if it exists yet. The sender's transport uses the addresses
/// that its process knows. A member that the process doesn't know gets its answer at the address it called from.
pub(crate) fn way_to(world: &World, from: MachineId, member: NodeId) -> Option<MachineId> {
    let to = match world.server_at(from).and_then(|server| server.cluster().member(member)) {
        Some(known) => known.machine(),
        None => world.machine_of(member),
    };
    to.filter(|id| world.machine(*id).is_some())
}

/// Returns true if the link from this member to a machine is cut.
pub(crate) fn is_cut_from(world: &World, member: NodeId, machine: MachineId) -> bool {
    let from = world.machine_of(member);
    from.is_some_and(|from| world.network.is_cut(Peer::Member(from), Peer::Member(machine)))
}

/// Updates the connections after processes or links have changed. Members of different clusters have none.
pub(crate) fn update(world: &mut World) {
    let mut new = Vec::new();
    let ids: Vec<MachineId> = world.machine_ids().collect();
    for (at, a) in ids.iter().enumerate() {
        for b in &ids[at + 1..] {
            let runs = |id| world.machine(id).is_some_and(Machine::is_up);
            let running = runs(*a) && runs(*b) && are_of_one_cluster(world, *a, *b);
            let open = world.network.is_open(*a, *b);
            if world.connections.update((*a, *b), world.now, running, open) {
                new.extend([(*a, *b), (*b, *a)]);
            }
        }
    }
    for (member, peer) in new {
        answer_removed(world, member, peer);
    }
}

/// Returns true if two machines belong to the same cluster.
pub(crate) fn are_of_one_cluster(world: &World, a: MachineId, b: MachineId) -> bool {
    world.machine(a).map(Machine::cluster_id) == world.machine(b).map(Machine::cluster_id)
}

/// Reports to a removed member that it was removed, as soon as it connects to a member that knows about it (HTTP 410).
fn answer_removed(world: &mut World, member: MachineId, peer: MachineId) {
    let to = world.member_at(peer);
    if world.server_at(member).is_some_and(|server| server.cluster().is_removed(to)) {
        world.send(Peer::Member(member), Peer::Member(peer), Body::Gone { to });
    }
}

/// Records a new or broken connection at both ends, if their processes are running.
pub(crate) fn trace_changes(world: &mut World) {
    if !world.traces.on {
        return;
    }
    for Change { pair: (a, b), stands } in world.connections.changes(world.now) {
        for (member, peer) in [(a, b), (b, a)] {
            let runs = |id| world.machine(id).is_some_and(Machine::is_up);
            if !runs(member) || world.machine(member).is_some_and(Machine::is_paused) {
                continue;
            }
            let (id, ended) = (world.member_at(peer), !runs(peer));
            let network = match stands {
                true => Network::PeerActive {
                    peer: id,
                    replaces: transport::replaces_stream(world, member, peer),
                },
                false => Network::PeerInactive { peer: id, ended },
            };
            if ended {
                world.ended_peers.insert((member, peer), world.now);
            }
            world.trace(member, network);
            if stands && is_unknown_to(world, member, peer) {
                world.trace(member, Network::UnknownPeer { peer: id });
            }
        }
    }
}

/// Returns true if a member knows its cluster, but has never heard of the member at `peer`.
fn is_unknown_to(world: &World, member: MachineId, peer: MachineId) -> bool {
    let (own, peer) = (world.member_at(member), world.member_at(peer));
    world.server_of(own).map(EtcdServer::cluster).is_some_and(|cluster| {
        cluster.member(own).is_some() && cluster.member(peer).is_none() && !cluster.is_removed(peer)
    })
}

/// Records at both ends that a member ignores messages from another cluster.
pub(crate) fn trace_strangers(world: &mut World, from: Peer, to: Peer) {
    let (Peer::Member(from), Peer::Member(to)) = (from, to) else { return };
    let of = |id| world.machine(id).map_or(0, Machine::cluster_id);
    let (sender, receiver) = (world.member_at(from), world.member_at(to));
    let (theirs, ours) = (of(from), of(to));
    let refuses = Network::ClusterIdMismatch { peer: sender, theirs, ours };
    let ignored = Network::IgnoredByPeer { peer: receiver, theirs: ours, ours: theirs };
    world.trace(to, refuses);
    world.trace(from, ignored);
}
