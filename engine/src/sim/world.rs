//! The world: machines, network, clients, and the queue of due events.
//!
//! Two functions change a world. [`World::advance`] lets the earliest due event happen, and [`World::act`] applies an outsider's
//! action. Both return one [`Moment`]. Neither reads a clock, so the same scenario and actions give the same world, bit for bit,
//! natively and in a browser.

use super::{
    Body, ClientId, Due, Event, Machine, Moment, MomentId, Network, Packet, PacketId, Peer, Queue,
    Scenario, Trace, What,
    clients::Members,
    network::{connections::Connections, peers, prober::Prober, transport::Pipelines},
    process::{clusters::Origin, configuration::KnownConfiguration},
};
use crate::{
    base::{Digest, MachineId, Sink, SmallMap, Time},
    etcd::{
        clientv3::{self, Client},
        server::{EtcdServer, Member, Output, ReadMode, Request, Rules, cluster_id},
    },
};
use std::{
    collections::BTreeMap,
    hash::{Hash, Hasher},
    rc::Rc,
};

/// The complete state of a simulation.
#[derive(Clone, Debug)]
pub struct World {
    pub(super) scenario: Scenario,
    /// The ID of the cluster that the world is about, and the moment at which its history begins. A machine may come to belong to
    /// another cluster.
    pub(super) cluster_id: u64,
    pub(super) begun: MomentId,
    /// The rules in force now, and how reads are served now.
    pub(super) rules: Rules,
    pub(super) reads: ReadMode,
    /// The release of etcdctl that was chosen, if any.
    pub(super) etcdctl: Option<&'static crate::base::Release>,
    pub(super) now: Time,
    pub(super) machines: Vec<Machine>,
    /// Shared with the copies of the world that are kept along the way.
    pub(super) clients: BTreeMap<ClientId, Rc<Client>>,
    pub(super) network: Network,
    pub(super) connections: Connections,
    pub(super) pipelines: Pipelines,
    pub(super) probers: SmallMap<MachineId, Prober>,
    /// When a member's peer has ended, as long as the member's process runs. It only explains a log line.
    pub(super) ended_peers: SmallMap<(MachineId, MachineId), Time>,
    /// For the machines whose cluster began with a member alone. Only observers read it.
    pub(super) origins: SmallMap<MachineId, Origin>,
    /// The restored directory that each machine was started from. It only helps to read commands.
    pub(super) data_dirs: SmallMap<MachineId, String>,
    /// What the members that have ended knew about the configuration. Only observers read it.
    pub(super) last_known: Option<KnownConfiguration>,
    pub(super) queue: Queue,
    pub(super) next_packet: PacketId,
    /// The number of the current moment.
    pub(super) moment: MomentId,
    pub(super) acts: u32,
    /// Where the current moment collects effects and reasons; empty between moments.
    pub(super) out: Output,
    pub(super) client_out: clientv3::Output,
    pub(super) traces: Sink<Trace>,
}

impl World {
    /// The most machines that a world may ever have, including those of removed members.
    pub const MACHINES_MAX: u64 = 32;

    /// Boots every member. With `tracing`, moments include the reasons for what happened.
    pub fn new(scenario: &Scenario, tracing: bool) -> (World, Moment) {
        World::before(scenario, tracing).begin()
    }

    /// Creates the machines without starting any of them.
    pub(super) fn before(scenario: &Scenario, tracing: bool) -> World {
        World {
            machines: scenario
                .ids()
                .map(|id| Machine::new(id, scenario, scenario.release, false))
                .collect(),
            clients: BTreeMap::new(),
            network: Network::new(scenario),
            connections: Connections::default(),
            pipelines: Pipelines::new(),
            probers: SmallMap::new(),
            ended_peers: SmallMap::new(),
            origins: SmallMap::new(),
            data_dirs: SmallMap::new(),
            last_known: None,
            queue: Queue::default(),
            now: Time(0),
            next_packet: 1,
            moment: 0,
            acts: 0,
            out: Output { traces: Sink::new(tracing), ..Output::default() },
            client_out: clientv3::Output { traces: Sink::new(tracing), effects: Vec::new() },
            traces: Sink::new(tracing),
            rules: scenario.rules,
            reads: scenario.reads,
            etcdctl: None,
            cluster_id: cluster_id(&scenario.ids().map(Member::initial).collect::<Vec<_>>()),
            begun: 0,
            scenario: scenario.clone(),
        }
    }

    /// Starts all machines.
    pub(super) fn begin(mut self) -> (World, Moment) {
        self.machine_ids().for_each(|id| self.start_process(id));
        self.update_peers();
        let start = self.end_moment(0, Event::Start);
        (self, start)
    }

    /// Lets the earliest due event happen, if it's due at or before `until`.
    pub fn advance(&mut self, until: Time) -> Option<Moment> {
        loop {
            let (at, cause, due) = self.queue.pop(until)?;
            debug_assert!(at >= self.now, "time runs forwards: {at} after {}", self.now);
            self.now = at;
            if let Some(event) = self.happen(due) {
                return Some(self.end_moment(cause, event));
            }
        }
    }

    /// Lets one due event happen; `None` if it no longer matters.
    fn happen(&mut self, due: Due) -> Option<Event> {
        if let Some(Peer::Member(member)) = due.owner()
            && self.machine(member).is_some_and(Machine::is_paused)
        {
            return self.owe(member, due);
        }
        if let Some(Peer::Client(client)) = due.owner()
            && let Some(timer) = due.of_client()
        {
            return self.fire_client_timer(client, timer);
        }
        match due {
            Due::Tick { member, incarnation } => self.tick(member, incarnation),
            Due::Packet(packet) => self.arrive(packet),
            Due::Boot { member, incarnation } => self.start_replacement(member, incarnation),
            Due::Fsync { member, incarnation, file, token, written, .. } => {
                let written = written.as_deref().map_err(|error| *error);
                self.fsync_returns((member, incarnation), file, token, written)
            }
            Due::Timer { member, incarnation, token } => self.timer(member, incarnation, token),
            Due::Unreachable { member, incarnation, peer } => {
                self.unreachable(member, incarnation, peer)
            }
            Due::SnapshotStatus { member, peer, failed } => {
                self.snapshot_status(member, peer, failed)
            }
            Due::Silence { .. }
            | Due::Timeout { .. }
            | Due::Retry { .. }
            | Due::Dial { .. }
            | Due::Ping { .. }
            | Due::Load { .. }
            | Due::Wake { .. } => None,
        }
    }

    pub(super) fn end_moment(&mut self, cause: MomentId, event: Event) -> Moment {
        self.trace_peer_changes();
        self.note_mergers();
        // a live cluster under load uses up 32 bits within a day
        self.moment = self.moment.wrapping_add(1);
        // allocates the exact size, and keeps the list's capacity for the next moment
        let list = &mut self.traces.list;
        let traces = if list.is_empty() { Box::default() } else { list.drain(..).collect() };
        Moment { at: self.now, cause, event, traces }
    }

    /// Records a reason: about a member's machine, or with `NOWHERE` about the world around the members.
    pub(super) fn trace(&mut self, member: MachineId, what: impl Into<What>) {
        self.traces.push(|| Trace { member, what: what.into() });
    }

    /// Sends a packet, and a copy of it if chance says so.
    pub(super) fn send(&mut self, from: Peer, to: Peer, body: Body) {
        if self.network.duplicates(from, to) {
            self.send_one(from, to, body.clone());
        }
        self.send_one(from, to, body);
    }

    /// Sends a packet that isn't ordered with the others on its link.
    pub(super) fn send_apart(&mut self, from: MachineId, to: MachineId, body: Body) {
        let bytes = if let Body::Snapshot { db, .. } = &body { db.len() as u64 } else { 0 };
        let (from, to) = (Peer::Member(from), Peer::Member(to));
        let due = self.network.due_apart(from, to, self.now, bytes);
        self.put_on_way(from, to, due, body);
    }

    fn send_one(&mut self, from: Peer, to: Peer, body: Body) {
        let due = self.network.due(from, to, self.now, self.next_packet);
        self.put_on_way(from, to, due, body);
    }

    pub(super) fn put_on_way(&mut self, from: Peer, to: Peer, due: Time, body: Body) {
        let (id, sent, cause) = (self.next_packet, self.now, self.moment);
        // with the box first, the large body is copied once instead of twice
        let packet = Box::write(Box::new_uninit(), Packet { id, from, to, sent, due, cause, body });
        self.next_packet += 1;
        self.queue.push(due, cause, Due::Packet(packet));
    }

    /// The current virtual time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// When the next event is due that matters; `None` if nothing will ever happen by itself.
    pub fn next_due(&self) -> Option<Time> {
        let mut next: Option<Time> = None;
        for (at, _, due) in self.queue.iter() {
            if next.is_some_and(|next| next <= at) {
                break;
            }
            // a ping alone is no moment, but giving up the connection is
            let noticed = if let Due::Ping { id, member } = due {
                let members = Members { machines: &self.machines, network: &self.network };
                let end = self.client(id.0).and_then(|it| it.gives_up_at(&members, *id, *member));
                end.map(|end| end.max(at))
            } else {
                self.matters(at, due).then_some(at)
            };
            next = next.into_iter().chain(noticed).min();
        }
        next
    }

    /// Returns false for an event that comes too late for a dead process or a finished request, and for a packet that will be
    /// held back at the end of its way.
    fn matters(&self, at: Time, due: &Due) -> bool {
        if let Some(Peer::Member(member)) = due.owner()
            && let Some(machine) = self.machine(member)
            && machine.is_paused()
        {
            return matches!(due, Due::Fsync { incarnation, .. } if *incarnation == machine.incarnation);
        }
        if let Some(Peer::Client(client)) = due.owner()
            && let Some(timer) = due.of_client()
        {
            return self.client(client).is_some_and(|it| !it.is_paused() && it.awaits(timer));
        }
        match due {
            Due::Tick { member, incarnation } => self.machine(*member).is_some_and(|m| {
                let in_time = m.next_tick == at && m.clock_per_mille != 0;
                m.incarnation == *incarnation && m.is_up() && in_time
            }),
            Due::Fsync { member, incarnation, .. }
            | Due::Timer { member, incarnation, .. }
            | Due::Unreachable { member, incarnation, .. } => {
                self.machine(*member).is_some_and(|m| m.incarnation == *incarnation && m.is_up())
            }
            Due::SnapshotStatus { member, peer, failed } => {
                self.machine(*member).is_some_and(Machine::is_up)
                    && (*failed || !peers::is_cut_from(self, *peer, *member))
            }
            Due::Boot { member, incarnation } => {
                self.machine(*member).is_some_and(|m| m.incarnation == *incarnation)
            }
            Due::Packet(packet) => !self.network.keeps_back(packet),
            Due::Silence { .. }
            | Due::Timeout { .. }
            | Due::Retry { .. }
            | Due::Dial { .. }
            | Due::Ping { .. }
            | Due::Load { .. }
            | Due::Wake { .. } => false,
        }
    }

    /// The scenario that the world started from.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Returns true if a machine now belongs to a different cluster than the one the world is about.
    pub(crate) fn is_elsewhere(&self, machine: &Machine) -> bool {
        machine.cluster_id() != self.cluster_id
    }

    /// The moment at which the members' shared history begins: the start, or a later moment in which a member continued alone or
    /// from a saved snapshot. Promises from before that moment no longer count.
    pub fn begun(&self) -> MomentId {
        self.begun
    }

    /// The safety rules in force now.
    pub fn rules(&self) -> &Rules {
        &self.rules
    }

    /// How linearizable reads are served now.
    pub fn reads(&self) -> ReadMode {
        self.reads
    }

    /// All machines, by id.
    pub fn machines(&self) -> impl Iterator<Item = &Machine> {
        self.machines.iter()
    }

    /// The machine with this ID.
    pub fn machine(&self, id: MachineId) -> Option<&Machine> {
        self.machines.get(usize::try_from(id.0.checked_sub(1)?).ok()?)
    }

    /// Returns the server on a machine, if its process is up.
    pub(crate) fn server_at(&self, id: MachineId) -> Option<&EtcdServer> {
        self.machine(id)?.server.as_ref()
    }

    /// Returns the servers of all processes that are up.
    pub(crate) fn servers(&self) -> impl Iterator<Item = &EtcdServer> {
        self.machines().filter_map(|machine| machine.server.as_ref())
    }

    /// Returns the same servers, each with the ID of its machine.
    pub(crate) fn servers_by_machine(&self) -> impl Iterator<Item = (MachineId, &EtcdServer)> {
        self.machines().filter_map(|machine| Some((machine.id, machine.server.as_ref()?)))
    }

    /// All machines, so that tests of the observers can tamper with them.
    #[cfg(test)]
    pub(crate) fn machines_mut(&mut self) -> &mut [Machine] {
        &mut self.machines
    }

    pub(super) fn machine_mut(&mut self, id: MachineId) -> &mut Machine {
        &mut self.machines[id.place()]
    }

    /// Packets on their way, the next to arrive first.
    pub fn packets(&self) -> impl Iterator<Item = &Packet> {
        self.queue.packets()
    }

    /// Packets that wait on a held link.
    pub fn held(&self) -> &[Packet] {
        &self.network.held
    }

    /// All links.
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// The queue of due events.
    pub fn queue(&self) -> &Queue {
        &self.queue
    }

    /// All clients that ever sent something, by id.
    pub fn clients(&self) -> impl Iterator<Item = &Client> {
        self.clients.values().map(|client| &**client)
    }

    /// One client.
    pub fn client(&self, id: ClientId) -> Option<&Client> {
        self.clients.get(&id).map(|client| &**client)
    }

    /// How many machines there are, numbered from 1. Not all of them are in the configuration: see [`World::configuration`].
    pub fn members(&self) -> u64 {
        self.machines.len() as u64
    }

    /// The IDs of all machines, ascending.
    pub fn machine_ids(&self) -> impl Iterator<Item = MachineId> + use<> {
        MachineId::first(self.members())
    }

    /// The machine of the leader. If several members believe they lead, this is the one with the latest term. A majority may not
    /// follow it: see `script::goal::leader`.
    pub fn leader(&self) -> Option<MachineId> {
        let leaders = self.servers_by_machine().filter(|(_, server)| server.is_leader());
        leaders.max_by_key(|(_, server)| server.term()).map(|(id, _)| id)
    }

    /// A fingerprint of the whole state.
    pub fn digest(&self) -> u64 {
        Digest::fingerprint(self)
    }

    /// Submits a request without recording it as an action, for load in benchmarks.
    pub fn submit(&mut self, client: ClientId, request: Request, endpoints: Vec<MachineId>) {
        self.submit_request(client, request, endpoints, None);
    }
}

/// Reasons aren't part of the state.
impl Hash for World {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.scenario.hash(state);
        (self.cluster_id, self.begun).hash(state);
        self.rules.hash(state);
        self.reads.hash(state);
        self.etcdctl.hash(state);
        self.now.hash(state);
        self.machines.hash(state);
        self.clients.hash(state);
        self.network.hash(state);
        self.connections.hash(state);
        self.queue.hash(state);
        self.next_packet.hash(state);
        self.moment.hash(state);
    }
}
