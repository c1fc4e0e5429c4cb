//! The cluster's members as seen from outside: what running members have applied, and the machines they run on.

use crate::{
    base::{Index, MachineId, NONE, Name, Names, NodeId},
    etcd::{
        raft::tracker::{GroupConfig, quorum::VoteResult},
        server::{Cluster, EtcdServer, Member},
    },
    sim::{Machine, MomentId, World},
};

/// The configuration that a process had when it ended.
#[derive(Clone, Debug)]
pub(crate) struct KnownConfiguration {
    /// When its history began, and how much of it the process had applied.
    progress: (MomentId, Index),
    config: GroupConfig,
    cluster: Cluster,
}

impl World {
    /// The configuration in force, taken from the running member that has applied most. `None` if no member is running, or none
    /// has applied anything.
    pub fn configuration(&self) -> Option<&GroupConfig> {
        self.furthest().map(|server| &server.raft().raft.tracker.config)
    }

    /// The configuration in force or, if no running member knows one, the last that was in force.
    pub fn last_configuration(&self) -> Option<&GroupConfig> {
        self.configuration().or(self.last_known.as_ref().map(|known| &known.config))
    }

    /// The configuration of a process that has ended, if it had got further than any that runs.
    pub fn later_configuration(&self) -> Option<&GroupConfig> {
        self.known_later().map(|known| &known.config)
    }

    /// Returns true if such a process had removed the member on this machine. So a removal is
    /// still known while all members are down, or are replaying their logs.
    pub fn was_removed(&self, machine: &Machine) -> bool {
        // a restore may give the machine its old ID in a new cluster
        if self.is_elsewhere(machine) || machine.begins_new_history {
            return false;
        }
        self.known_later().is_some_and(|known| known.cluster.is_removed(machine.member()))
    }

    fn known_later(&self) -> Option<&KnownConfiguration> {
        let running = self.furthest().map(|server| (self.begun, server.applied()));
        self.last_known.as_ref().filter(|known| running < Some(known.progress))
    }

    /// Keeps the configuration of a process that is ending, unless another has got further.
    pub(in crate::sim) fn keep_configuration(&mut self, member: MachineId) {
        let Some(machine) = self.machine(member) else { return };
        // a process that never became ready may have applied only a part of its log
        let Some(server) = machine.server.as_ref().filter(|it| it.is_ready()) else { return };

        let progress = (self.begun, server.applied());
        let is_newest = self.last_known.as_ref().is_none_or(|known| known.progress <= progress);
        if is_newest && !self.is_elsewhere(machine) {
            let config = server.raft().raft.tracker.config.clone();
            let cluster = server.cluster().clone();
            self.last_known = Some(KnownConfiguration { progress, config, cluster });
        }
    }

    /// The members, as known to the running member that has applied most.
    pub fn cluster(&self) -> Option<&Cluster> {
        self.furthest().map(|server| server.cluster())
    }

    /// Returns true if the members for which `is_there` is true are a quorum of the configuration in force. A joint configuration
    /// needs a quorum of both halves.
    pub(crate) fn is_quorum(&self, is_there: impl Fn(NodeId) -> bool) -> bool {
        let voters = self.configuration().map(|config| &config.voters);
        voters.is_some_and(|voters| voters.vote_result(|id| Some(is_there(id))) == VoteResult::Won)
    }

    /// The endpoints for clients: all machines except those whose members were removed.
    pub fn serving(&self) -> impl Iterator<Item = MachineId> {
        self.serving_machines().map(|machine| machine.id)
    }

    /// Returns the machines that [`World::serving`] names.
    pub(crate) fn serving_machines(&self) -> impl Iterator<Item = &Machine> {
        let cluster = self.cluster();
        self.machines().filter(move |it| !cluster.is_some_and(|c| c.is_removed(it.member())))
    }

    /// Returns true if the cluster has removed this member.
    pub(crate) fn is_removed(&self, member: NodeId) -> bool {
        self.cluster().is_some_and(|cluster| cluster.is_removed(member))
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

    /// The ID of the member on a machine.
    pub fn member_at(&self, machine: MachineId) -> NodeId {
        self.machine(machine).map_or(NONE, Machine::member)
    }

    /// The process of this member, if it's running.
    pub fn server_of(&self, member: NodeId) -> Option<&EtcdServer> {
        self.server_at(self.machine_of(member)?).filter(|server| server.id() == member)
    }

    fn furthest(&self) -> Option<&EtcdServer> {
        // Of several members that have applied equally much, this returns the last one. The choice makes no difference.
        let here = self.machines().filter(|machine| !self.is_elsewhere(machine));
        let servers = here.filter_map(|machine| machine.server.as_ref());
        servers.filter(|server| server.applied() > 0).max_by_key(|server| server.applied())
    }
}
