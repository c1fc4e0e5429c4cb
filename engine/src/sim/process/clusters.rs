//! Which machines are one cluster. After a restore or `--force-new-cluster`, not all of them are.
//!
//! The cluster ID doesn't tell: a forced cluster keeps it, and members that are restored one by one
//! with the default flags all get the same. So the world notes where a member has started alone.

use crate::{
    base::MachineId,
    etcd::server::EtcdServer,
    sim::{Machine, MomentId, World},
};

/// Where and when a member started alone, from data that existed before.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Origin {
    machine: MachineId,
    moment: MomentId,
    /// True for `--force-new-cluster`, which keeps the log. A restore begins a new one.
    is_forced: bool,
}

impl World {
    /// Returns true if the processes on two machines belong to one cluster, or did when they last ran.
    pub fn is_same_cluster(&self, one: MachineId, other: MachineId) -> bool {
        let cluster = |id| (self.machine(id).map(Machine::cluster_id), self.origins.get(&id));
        cluster(one) == cluster(other)
    }

    /// Returns true if an index or a revision means the same on two machines.
    pub fn is_same_history(&self, one: MachineId, other: MachineId) -> bool {
        // A whole cluster can be restored with its old IDs. Meanwhile, some disks are from before
        // the restore, and some are restored but haven't been started.
        let disk = |it: &Machine| (it.started < self.begun, it.begins_new_history);
        self.is_same_cluster(one, other)
            && self.machine(one).map(disk) == self.machine(other).map(disk)
    }

    /// Returns the machines whose process is up, grouped by their cluster. Both levels are sorted.
    pub fn running_clusters(&self) -> Vec<Vec<MachineId>> {
        let mut clusters: Vec<Vec<MachineId>> = Vec::new();
        for (id, _) in self.servers_by_machine() {
            match clusters.iter_mut().find(|cluster| self.is_same_cluster(cluster[0], id)) {
                Some(cluster) => cluster.push(id),
                None => clusters.push(vec![id]),
            }
        }
        clusters
    }

    /// Returns the running member of a machine's cluster that has applied most, and so knows the
    /// configuration in force there. `None` if none has applied anything.
    pub fn most_applied(&self, cluster_of: MachineId) -> Option<&EtcdServer> {
        self.servers_by_machine()
            .filter(|(id, server)| server.applied() > 0 && self.is_same_cluster(*id, cluster_of))
            .map(|(_, server)| server)
            .max_by_key(|server| server.applied())
    }

    /// Returns when a machine's cluster left the observed history by `--force-new-cluster`.
    pub(in crate::sim) fn forced_at(&self, id: MachineId) -> Option<MomentId> {
        let origin = self.origins.get(&id)?;
        (origin.is_forced && origin.moment > self.begun).then_some(origin.moment)
    }

    /// Notes the cluster of a process that has just started.
    pub(super) fn note_origin(&mut self, id: MachineId, server: &EtcdServer) {
        let machine = &self.machines[id.place()];
        if !machine.begins_new_history {
            return;
        }

        let voters = server.raft().raft.tracker.config.voters.ids().len();
        let is_forced = machine.config.force_new_cluster;
        if is_forced || voters == 1 {
            self.origins.insert(id, Origin { machine: id, moment: self.moment, is_forced });
        } else {
            // members that are restored together find each other by their cluster ID
            self.origins.remove(&id);
        }
    }

    /// Moves each follower into its leader's cluster. The old leader can take a forced member back
    /// if that didn't know its peers, or crashed before their removal was committed on its disk.
    pub(in crate::sim) fn note_mergers(&mut self) {
        if self.origins.is_empty() {
            return;
        }

        for id in self.machine_ids() {
            let Some(server) = self.server_at(id) else { continue };
            let is_followed = |leader: &EtcdServer| {
                let progress = leader.raft().raft.tracker.get(server.id());
                !server.is_leader()
                    && leader.is_leader()
                    && server.cluster_id() == leader.cluster_id()
                    && (server.leader(), server.term()) == (Some(leader.id()), leader.term())
                    && progress.is_some()
            };
            let leader = self.servers_by_machine().find(|(_, leader)| is_followed(leader));

            // until it has applied its log, it doesn't know whom it has shut out
            let is_settled = server.applied() == server.raft().raft.raft_log.committed;
            if let Some((machine, leader)) = leader
                && is_settled
                && !server.cluster().is_removed(leader.id())
            {
                self.inherit_origin(id, Some(machine));
            }
        }
    }

    /// Notes that a process joins the cluster of a peer, or else the first one.
    pub(super) fn inherit_origin(&mut self, id: MachineId, peer: Option<MachineId>) {
        match peer.and_then(|peer| self.origins.get(&peer).copied()) {
            Some(origin) => _ = self.origins.insert(id, origin),
            None => _ = self.origins.remove(&id),
        }
    }
}
