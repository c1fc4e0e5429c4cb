//! The members' connections to each other: where a message goes, what a process knows about its
//! peers, and the reasons that are recorded when a connection opens or breaks.
//!
//! Only this file tells a server which of its connections are open.

use super::connections::Change;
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

impl World {
    /// Updates the connections after processes or links have changed. Members of different clusters have none.
    pub(crate) fn update_peers(&mut self) {
        let mut new = Vec::new();
        let ids: Vec<MachineId> = self.machine_ids().collect();
        for (at, a) in ids.iter().enumerate() {
            for b in &ids[at + 1..] {
                let runs = |id| self.machine(id).is_some_and(Machine::is_up);
                let running = runs(*a) && runs(*b) && are_of_one_cluster(self, *a, *b);
                let open = self.network.is_open(*a, *b);
                if self.connections.update((*a, *b), self.now, running, open) {
                    new.extend([(*a, *b), (*b, *a)]);
                }
            }
        }
        for (member, peer) in new {
            self.answer_removed(member, peer);
        }
    }

    /// Reports to a removed member that it was removed, as soon as it connects to a member that knows about it (HTTP 410).
    fn answer_removed(&mut self, member: MachineId, peer: MachineId) {
        let to = self.member_at(peer);
        if self.server_at(member).is_some_and(|server| server.cluster().is_removed(to)) {
            self.send(Peer::Member(member), Peer::Member(peer), Body::Gone { to });
        }
    }

    /// Records a new or broken connection at both ends, if their processes are running.
    pub(crate) fn trace_peer_changes(&mut self) {
        if !self.traces.on {
            return;
        }
        for Change { pair: (a, b), stands } in self.connections.changes(self.now) {
            for (member, peer) in [(a, b), (b, a)] {
                let runs = |id| self.machine(id).is_some_and(Machine::is_up);
                if !runs(member) || self.machine(member).is_some_and(Machine::is_paused) {
                    continue;
                }
                let (id, ended) = (self.member_at(peer), !runs(peer));
                let network = match stands {
                    true => Network::PeerActive {
                        peer: id,
                        replaces: self.replaces_stream(member, peer),
                    },
                    false => Network::PeerInactive { peer: id, ended },
                };
                if ended {
                    self.ended_peers.insert((member, peer), self.now);
                }
                self.trace(member, network);
                if stands && is_unknown_to(self, member, peer) {
                    self.trace(member, Network::UnknownPeer { peer: id });
                }
            }
        }
    }

    /// Records at both ends that a member ignores messages from another cluster.
    pub(crate) fn trace_strangers(&mut self, from: Peer, to: Peer) {
        let (Peer::Member(from), Peer::Member(to)) = (from, to) else { return };
        let of = |id| self.machine(id).map_or(0, Machine::cluster_id);
        let (sender, receiver) = (self.member_at(from), self.member_at(to));
        let (theirs, ours) = (of(from), of(to));
        let refuses = Network::ClusterIdMismatch { peer: sender, theirs, ours };
        let ignored = Network::IgnoredByPeer { peer: receiver, theirs: ours, ours: theirs };
        self.trace(to, refuses);
        self.trace(from, ignored);
    }
}

/// Returns true if two machines belong to the same cluster.
pub(crate) fn are_of_one_cluster(world: &World, a: MachineId, b: MachineId) -> bool {
    world.machine(a).map(Machine::cluster_id) == world.machine(b).map(Machine::cluster_id)
}

/// Returns true if a member knows its cluster, but has never heard of the member at `peer`.
fn is_unknown_to(world: &World, member: MachineId, peer: MachineId) -> bool {
    let (own, peer) = (world.member_at(member), world.member_at(peer));
    world.server_of(own).map(EtcdServer::cluster).is_some_and(|cluster| {
        cluster.member(own).is_some() && cluster.member(peer).is_none() && !cluster.is_removed(peer)
    })
}
