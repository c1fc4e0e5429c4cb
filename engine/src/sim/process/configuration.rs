//! The cluster's members as seen from outside: what running members have applied, and the machines they run on.

use super::machine::Machine;
use crate::{
    base::{MachineId, NONE, Name, Names, NodeId, Release, Time},
    etcd::{
        raft::tracker::{GroupConfig, quorum::VoteResult},
        server::{Cluster, Connection, EtcdServer, Input, Member},
    },
    sim::{
        ids::Peer,
        network::{connections::Change, packet::Body},
        trace::{Network, Trace, What},
        world::World,
    },
};

impl World {
    /// The configuration in force, taken from the running member that has applied most. `None` if no member is running, or none
    /// has applied anything.
    pub fn configuration(&self) -> Option<&GroupConfig> {
        self.furthest().map(|server| &server.raft().raft.tracker.config)
    }

    /// The members, as known to the running member that has applied most.
    pub fn cluster(&self) -> Option<&Cluster> {
        self.furthest().map(|server| server.cluster())
    }

    /// Returns true if the members for which `is_there` is true are a quorum of the configuration in force. A joint configuration
    /// needs a quorum of both halves.
    pub fn is_quorum(&self, is_there: impl Fn(NodeId) -> bool) -> bool {
        let voters = self.configuration().map(|config| &config.voters);
        voters.is_some_and(|voters| voters.vote_result(|id| Some(is_there(id))) == VoteResult::Won)
    }

    /// The endpoints for clients: all machines except those whose members were removed.
    pub fn serving(&self) -> impl Iterator<Item = MachineId> {
        let cluster = self.cluster();
        let gone =
            move |machine: &&Machine| cluster.is_some_and(|c| c.is_removed(machine.member()));
        self.machines().filter(move |machine| !gone(machine)).map(|machine| machine.id)
    }

    /// The ID of the next new machine.
    pub fn next_machine(&self) -> MachineId {
        MachineId(self.members() + 1)
    }

    /// The member that the cluster knows at a machine's addresses.
    pub fn known_at(&self, machine: MachineId) -> Option<&Member> {
        self.cluster()?.members().find(|member| member.machine() == Some(machine))
    }

    /// The next machine and the member that will run on it, if one was added.
    pub fn awaited(&self) -> Option<(MachineId, &Member)> {
        let next = self.next_machine();
        self.known_at(next).map(|member| (next, member))
    }

    /// The machine on which this member runs, last ran, or will run.
    pub fn machine_of(&self, member: NodeId) -> Option<MachineId> {
        let here = self.machines().find(|machine| machine.member() == member && member != NONE);
        here.map(|machine| machine.id).or_else(|| self.cluster()?.member(member)?.machine())
    }

    /// The name of this member.
    pub fn name(&self, id: NodeId) -> Name {
        Name { id, machine: self.machine_of(id) }
    }

    /// The names of all members that have a machine.
    pub fn names(&self) -> Names {
        let here = self.machines().map(|machine| (machine.member(), machine.id));
        let members = self.cluster().into_iter().flat_map(Cluster::members);
        let known = members.filter_map(|member| Some((member.id, self.machine_of(member.id)?)));
        known.chain(here).collect()
    }

    /// The ID of the member that the cluster knows at a machine, or of the last member that was there.
    pub fn id_at(&self, machine: MachineId) -> NodeId {
        self.known_at(machine).map_or_else(|| self.member_at(machine), |member| member.id)
    }

    /// The name of the member on this machine.
    pub fn name_at(&self, machine: MachineId) -> Name {
        Name { id: self.member_at(machine), machine: Some(machine) }
    }

    /// The machine that receives messages from `from` to a member, if it exists yet. The sender's transport uses the addresses
    /// that its process knows. A member that the process doesn't know gets its answer at the address it called from.
    pub(crate) fn way_to(&self, from: MachineId, member: NodeId) -> Option<MachineId> {
        let server = self.machine(from).and_then(|machine| machine.server.as_ref());
        let to = match server.and_then(|server| server.cluster().member(member)) {
            Some(known) => known.machine(),
            None => self.machine_of(member),
        };
        to.filter(|id| self.machine(*id).is_some())
    }

    /// The ID of the member on a machine.
    pub fn member_at(&self, machine: MachineId) -> NodeId {
        self.machine(machine).map_or(NONE, Machine::member)
    }

    /// Returns true if the link from this member to a machine is cut.
    pub(crate) fn is_cut_from(&self, member: NodeId, machine: MachineId) -> bool {
        let from = self.machine_of(member);
        from.is_some_and(|from| self.network.is_cut(Peer::Member(from), Peer::Member(machine)))
    }

    /// Passes the state of the transport to a process: since when each peer has been connected, and which peers refuse
    /// connections.
    pub(crate) fn tell_since(&mut self, machine: MachineId) {
        let since = self.connections.connected_to(machine, self.now);
        let connection = |(peer, since): (MachineId, Time)| {
            let machine = &self.machines[peer.place()];
            (machine.member(), Connection { since, release: machine.release() })
        };
        let since = since.into_iter().map(connection).collect();
        let down = self.machines().filter(|machine| !machine.is_up());
        let refused = down.map(Machine::member).collect();
        self.input(machine, Input::Connections { since, refused });
    }

    /// The process of this member, if it's running.
    pub fn server_of(&self, member: NodeId) -> Option<&EtcdServer> {
        let machine = self.machine(self.machine_of(member)?)?;
        machine.server.as_ref().filter(|server| server.id() == member)
    }

    fn furthest(&self) -> Option<&EtcdServer> {
        // Of several members that have applied equally much, this returns the last one. The choice makes no difference.
        let here = self.machines().filter(|machine| !self.is_elsewhere(machine));
        let servers = here.filter_map(|machine| machine.server.as_ref());
        servers.filter(|server| server.applied() > 0).max_by_key(|server| server.applied())
    }

    /// Updates the connections after processes or links have changed. Members of different clusters have none.
    pub(crate) fn update_connections(&mut self) {
        let mut new = Vec::new();
        let ids: Vec<MachineId> = self.machine_ids().collect();
        for (at, a) in ids.iter().enumerate() {
            for b in &ids[at + 1..] {
                let runs = |id| self.machine(id).is_some_and(Machine::is_up);
                let running = runs(*a) && runs(*b) && self.are_of_one_cluster(*a, *b);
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

    /// Returns true if two machines belong to the same cluster.
    pub(crate) fn are_of_one_cluster(&self, a: MachineId, b: MachineId) -> bool {
        self.machine(a).map(Machine::cluster_id) == self.machine(b).map(Machine::cluster_id)
    }

    /// Reports to a removed member that it was removed, as soon as it connects to a member that knows about it (HTTP 410).
    fn answer_removed(&mut self, member: MachineId, peer: MachineId) {
        let to = self.member_at(peer);
        let server = self.machine(member).and_then(|machine| machine.server.as_ref());
        if server.is_some_and(|server| server.cluster().is_removed(to)) {
            self.send(Peer::Member(member), Peer::Member(peer), Body::Gone { to });
        }
    }

    /// Records a new or broken connection at both ends, if their processes are running.
    pub(crate) fn tell_connections(&mut self) {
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
                self.traces.push(|| Trace { member, what: What::Network(network) });
                if stands && self.is_unknown_to(member, peer) {
                    let what = Network::UnknownPeer { peer: self.member_at(peer) }.into();
                    self.traces.push(|| Trace { member, what });
                }
            }
        }
    }

    /// Returns true if a member knows its cluster, but has never heard of the member at `peer`.
    fn is_unknown_to(&self, member: MachineId, peer: MachineId) -> bool {
        let (own, peer) = (self.member_at(member), self.member_at(peer));
        self.server_of(own).map(EtcdServer::cluster).is_some_and(|cluster| {
            cluster.member(own).is_some()
                && cluster.member(peer).is_none()
                && !cluster.is_removed(peer)
        })
    }

    /// Adds a machine for a new member. Unless it's given a release, it gets the oldest one that a member runs.
    pub(super) fn add_machine(&mut self, id: MachineId, release: Option<&'static Release>) {
        debug_assert_eq!(id, self.next_machine());
        let oldest = self.serving().filter_map(|id| self.machine(id)).map(Machine::release).min();
        let release = release.or(oldest).unwrap_or(self.scenario.release);
        self.machines.push(Machine::new(id, &self.scenario, release, true));
    }
}
