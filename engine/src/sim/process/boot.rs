//! Starts a process: what it finds on its disk, how it's configured, and what the other members answer, after
//! `etcdserver/server.go`, `NewServer`, and `cluster_util.go`.
//!
//! A process that finds a log continues from it and asks no other member. On an empty disk, `--initial-cluster-state` decides.
//! With `existing`, the process asks the others for its ID, and ends if no member answers or none knows it. With `new`, it asks
//! too, and ends if its member has run before, because its disk must have been lost, and everything it had promised with it. If
//! no member answers, the process starts with a new log, which says less than its peers remember.
//!
//! Left out: asking takes no time here, and a member that doesn't answer at once isn't waited for. Etcd takes the first answer,
//! in the order of addresses, and ends if that member hasn't heard of the joining one yet. Here the member that has applied most
//! answers, because this network is so slow that a user could start the new member before all others have heard of it.

use super::flags;
use crate::base::stable_sort::Order;
use crate::{
    base::{MachineId, Time},
    etcd::server::{Cluster, ClusterState, EtcdServer, Fatal, Member, Refusal, cluster_id},
    sim::{Due, Machine, Peer, World, network::prober::Prober},
};

impl World {
    /// Starts a member's process from its disk with `--force-new-cluster`, so that it continues alone.
    pub(crate) fn start_alone(&mut self, id: MachineId) {
        let machine = self.machine_mut(id);
        (machine.config.force_new_cluster, machine.begins_new_history) = (true, true);
        self.start_process(id);
        let machine = self.machine_mut(id);
        // a start that has failed hasn't begun a new history
        (machine.config.force_new_cluster, machine.begins_new_history) = (false, false);
    }

    /// Starts a member's process, for the first time or from its disk.
    pub(crate) fn start_process(&mut self, id: MachineId) {
        let (now, seed, moment) = (self.now, self.scenario.seed, self.moment);
        let (rules, reads) = (self.rules, self.reads);
        let machine = self.machine_mut(id);
        (machine.config.rules, machine.config.reads) = (rules, reads);
        machine.incarnation += 1;
        machine.started = moment;
        machine.died = None;
        machine.fsyncs.iter_mut().for_each(|(_, free)| *free = now);
        let rng = machine.process_rng(seed);
        let files = machine.data_dir();
        if let Err(fatal) = self.configure_process(id) {
            return self.die(id, fatal);
        }
        if files.is_empty()
            && let Err(fatal) = self.find_out(id)
        {
            return self.die(id, fatal);
        }
        let mut ops = Vec::new();
        let (machine, out) = (&mut self.machines[id.place()], &mut self.out);
        let clock = machine.clock(now);
        let times = (now, clock);
        let started = match files.is_empty() {
            true => Ok(EtcdServer::bootstrap(&machine.config, times, rng, &mut ops, out)),
            false => EtcdServer::restart(&machine.config, times, rng, &files, &mut ops, out),
        };
        let written = machine
            .write(&ops)
            .map_err(|error| Fatal::Disk { what: "failed to create WAL", error });
        written.iter().flatten().for_each(|point| machine.disk.finish_sync(*point));
        let started = written.and(started).and_then(|mut server| {
            server.set_name(flags::name(&machine.flags));
            server.start(now, clock, out).map(|()| server)
        });
        match started {
            Ok(server) => self.comes_up(id, server),
            Err(fatal) => self.die(id, fatal),
        }
    }

    fn comes_up(&mut self, id: MachineId, server: EtcdServer) {
        let (now, moment) = (self.now, self.moment);
        let others_run = self.machines().any(|machine| machine.is_up());
        self.note_origin(id, &server);
        let machine = self.machine_mut(id);
        // the log says which member it belongs to
        machine.hosts(server.id(), moment);
        machine.config.cluster_id = server.cluster_id();
        machine.server = Some(server);
        if std::mem::take(&mut machine.begins_new_history) && !others_run {
            self.begin_new_history(id);
        }
        let machine = self.machine_mut(id);
        let first = match now {
            Time(0) => machine.next_tick,
            now => now + machine.tick_interval(),
        };
        machine.next_tick = first;
        let incarnation = machine.incarnation;
        self.probers.insert(id, Prober::new(now));
        self.ended_peers.retain(|(member, _), _| *member != id);
        self.queue.push(first, self.moment, Due::Tick { member: id, incarnation });
        self.collect(id);
    }

    /// Finds out the member's ID and cluster, from the process's configuration and from the other members.
    fn find_out(&mut self, id: MachineId) -> Result<(), Fatal> {
        let moment = self.moment;
        let (member, cluster, peer) = match self.machines[id.place()].config.state {
            ClusterState::New => {
                let (me, members) =
                    (Member::initial(id).id, &self.machines[id.place()].config.members);
                let cluster = cluster_id(members);
                let known =
                    answering_peer(self, id).and_then(|(_, peer)| peer.cluster().member(me));
                if known.is_some_and(|member| !member.client_urls.is_empty()) {
                    let why = format!("member {me:x} has already been bootstrapped");
                    return Err(Fatal::Start(why));
                }
                (me, cluster, None)
            }
            ClusterState::Existing => {
                // the world knows which member this would be, even if the process doesn't find out
                let known = self.known_at(id).map(|member| member.id).unwrap_or_default();
                self.machine_mut(id).hosts(known, moment);
                let Some((peer, server)) = answering_peer(self, id) else {
                    return Err(Fatal::Start(NOBODY_ANSWERS.into()));
                };
                let (cluster, of) = (server.cluster(), server.cluster_id());
                check_joining(self, id, cluster)?;
                let Some(member) = cluster.members().find(|member| member.machine() == Some(id))
                else {
                    let there = cluster.described(of);
                    let why = format!("error validating peerURLs {there}: member count is unequal");
                    return Err(Fatal::Start(why));
                };
                (member.id, of, Some(peer))
            }
        };
        let machine = self.machine_mut(id);
        machine.hosts(member, moment);
        machine.config.cluster_id = cluster;
        self.inherit_origin(id, peer);
        Ok(())
    }
}

/// Checks that a new member's release fits the cluster (`isCompatibleWithCluster`, `ValidateMaxLearnerConfig`).
fn check_joining(world: &World, id: MachineId, cluster: &Cluster) -> Result<(), Fatal> {
    let config = &world.machines[id.place()].config;
    let (release, learners, max) = (config.release, cluster.learners(), config.max_learners);
    if let Some(cluster) = cluster.version().filter(|it| *it > release.cluster_version) {
        return Err(Refusal::Incompatible { cluster }.by(release));
    }
    if release.reads_member_rows() && learners.len() as u64 > max {
        return Err(Refusal::TooManyLearners { learners, max }.by(release));
    }
    Ok(())
}

/// Returns the member that answers when this one asks for the member list: of those that can be reached, the one that has
/// applied most.
fn answering_peer(world: &World, id: MachineId) -> Option<(MachineId, &EtcdServer)> {
    let answers = |machine: &&Machine| {
        let (me, other) = (Peer::Member(id), Peer::Member(machine.id));
        machine.id != id
            && world.network.is_open(id, machine.id)
            && !world.network.is_held(me, other)
            && !world.network.is_held(other, me)
    };
    let servers =
        world.machines().filter(answers).filter_map(|it| Some((it.id, it.server.as_ref()?)));
    // a member that has applied nothing yet has no member list
    let knowing = servers.filter(|(_, server)| server.cluster().members().next().is_some());
    knowing.max_by_key(|(_, server)| server.applied())
}

/// The `--initial-cluster` of a machine: the cluster's first members, or for a machine that came later, what `member add` has
/// printed.
pub(crate) fn initial_cluster(world: &World, id: MachineId) -> Vec<Member> {
    if id.0 <= world.scenario.members {
        return world.scenario.ids().map(Member::initial).collect();
    }
    let known = world.cluster().into_iter().flat_map(|cluster| cluster.members());
    let mut machines: Vec<MachineId> = known.filter_map(Member::machine).chain([id]).collect();
    machines.order();
    machines.dedup();
    machines.into_iter().map(Member::initial).collect()
}

const NOBODY_ANSWERS: &str = "cannot fetch cluster info from peer urls: could not retrieve cluster information from \
                              the given URLs";
