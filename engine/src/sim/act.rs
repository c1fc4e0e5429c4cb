//! Applies an outsider's actions to a world, and refuses those that make no sense.

use super::action::{Action, actions};
use super::action_error::ActionError;
use super::client::Client;
use super::disk::Torn;
use super::ids::{ClientId, PacketId, Peer, RequestId};
use super::load::Load;
use super::machine::{Machine, clock_after};
use super::moment::{Event, Loss, Moment};
use super::packet::Packet;
use super::queue::Due;
use super::scenario::Scenario;
use super::trace;
use super::world::World;
use crate::base::{Bytes, MachineId, NOWHERE, Time};
use crate::raft::confchange::Changer;
use crate::raft::{ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2};
use crate::server::{ClusterState, EtcdServer, Input, Member, ReadMode, Request, Rule, peer_url};

impl World {
    /// Applies an outsider's action at `now`. Nothing may be due before `now`. The new moment is its own cause.
    ///
    /// # Errors
    /// [`ActionError`] if the action makes no sense in this world. Then nothing has changed.
    pub fn act(&mut self, now: Time, action: Action) -> Result<Moment, ActionError> {
        self.check_client(&action)?;
        self.check(&action)?;
        debug_assert!(
            self.next_due().is_none_or(|due| due >= now),
            "something is due before {now}"
        );
        // events that no longer matter, such as a timer of a dead process, produce no moment
        let noticed = self.advance(Time(now.us().saturating_sub(1)));
        debug_assert!(noticed.is_none(), "{noticed:?} was due before {now}");
        self.now = self.now.max(now);
        let request = self.carry_out(action);
        match request {
            Some(_) => self.connections.pass(self.now),
            // only actions without a request can change links and processes
            None => {
                self.listen_to_streams();
                self.update_connections();
            }
        }
        self.machine_ids().for_each(|id| self.process_held_messages(Peer::Member(id)));
        self.acts += 1;
        let (cause, action) = (self.moment, self.acts - 1);
        Ok(self.end_moment(cause, Event::Act { action, request }))
    }

    /// Carries out the action. For a request or a command, returns the client and the request's ID.
    fn carry_out(&mut self, action: Action) -> Option<(ClientId, RequestId)> {
        let free = self.network.act(&action, self.members());
        self.resume(free);
        self.set_clocks(&action);
        match action {
            Action::Request { client, request, endpoints, timeout } => {
                return Some((client, self.client_submit(client, request, endpoints, timeout)));
            }
            Action::Call { client, call } => {
                return Some((client, self.begin_command(client, &call)));
            }
            Action::Load { client, load } => {
                return Some((client, self.begin_load(client, load)));
            }
            Action::Cancel { client, command } => self.cancel(client, command),
            Action::Type { client, command, line } => self.type_line(client, command, &line),
            Action::Crash { member } => self.end_process(member, None),
            Action::Tear { member, sectors } => {
                let seed = self.scenario.seed;
                self.end_process(member, Some(Torn { sectors, seed }));
            }
            Action::Pause { member } => self.pause(member),
            Action::Resume { member } => self.resume_member(member),
            Action::PauseClient { client } => self.pause_client(client),
            Action::ResumeClient { client } => self.resume_client(client),
            Action::Wipe { member, state } => self.wipe(member, state),
            Action::Restart { member } => self.boot(member),
            Action::RestartAlone { member } => self.boot_as_new_cluster(member),
            Action::Start { member } => self.add_machine(member),
            Action::ProposeConfChange { member, changes, transition } => {
                let change = self.conf_change(&changes, transition);
                self.input(member, Input::ProposeConfChange(change));
            }
            Action::Drop { packet } => {
                if let Some(packet) = self.take_packet(packet) {
                    self.tell_dropped(&packet);
                    self.lost(packet, Loss::Dropped);
                }
            }
            Action::Delay { packet, by } => self.delay(packet, by),
            Action::Fsync { member, min, max } => self.machine_mut(member).fsync = Some((min, max)),
            Action::FsyncFails { member } => self.machine_mut(member).fsync = None,
            Action::Failpoint { member, at } => self.machine_mut(member).failpoint = at,
            Action::DiskFull { member, full } => self.machine_mut(member).full = full,
            Action::Flip { member, file, offset } => self.flip(member, file, offset),
            Action::Campaign { member } => self.input(member, Input::Campaign),
            Action::Rule { rule, on } => {
                self.rules.set(rule, on);
                self.everywhere(|| Input::Rule { rule, on });
            }
            Action::Reads { mode } => {
                self.reads = mode;
                self.everywhere(|| Input::Reads(mode));
            }
            // the network and the clocks have already changed above
            actions!(links) | Action::ClockRate { .. } => {}
        }
        None
    }

    fn delay(&mut self, packet: PacketId, by: Time) {
        if let Some(mut packet) = self.queue.take_packet(packet) {
            packet.due = packet.due + by;
            let (due, cause) = (packet.due, packet.cause);
            self.queue.push(due, cause, Due::Packet(Box::new(packet)));
        }
    }

    fn set_clocks(&mut self, action: &Action) {
        for member in self.machine_ids() {
            let before = self.machine_mut(member).clock_per_mille;
            let per_mille = clock_after(member, before, action);
            if per_mille != before {
                self.set_clock(member, per_mille);
                self.tell_of(member, trace::Machine::ClockSet { per_mille });
            }
        }
    }

    /// Replaces a member's disk with an empty one.
    fn wipe(&mut self, member: MachineId, state: ClusterState) {
        let (initial_cluster, moment) = (self.initial_cluster(member), self.moment);
        let id = self.member_at(member);
        let is_member = self.cluster().is_none_or(|cluster| !cluster.is_removed(id));
        let machine = self.machine_mut(member);
        let bytes = machine.disk.paths("").map(|path| machine.disk.durable(path)).sum();
        if is_member && bytes > 0 {
            machine.forgot = Some(moment);
        }
        machine.wipe(state, initial_cluster);
        self.tell_of(member, trace::Machine::DiskReplaced { bytes, state });
    }

    /// Sends an input to every running process. Processes that are down get the new setting when they start.
    fn everywhere(&mut self, input: impl Fn() -> Input) {
        let up: Vec<MachineId> = self.machines().filter(|m| m.is_up()).map(|m| m.id).collect();
        up.into_iter().for_each(|id| self.input(id, input()));
    }

    fn tell_dropped(&mut self, packet: &Packet) {
        let Packet { id, from, to, cause, .. } = *packet;
        let kind = packet.kind();
        self.tell(trace::Network::PacketDropped { packet: id, from, to, kind, sent: cause });
    }

    /// Lets packets that were held back arrive now, in their original order.
    fn resume(&mut self, packets: Vec<Packet>) {
        for mut packet in packets {
            packet.due = self.now;
            let cause = packet.cause;
            self.queue.push(self.now, cause, Due::Packet(Box::new(packet)));
        }
    }

    fn take_packet(&mut self, id: PacketId) -> Option<Packet> {
        if let Some(at) = self.network.held.iter().position(|packet| packet.id == id) {
            return Some(self.network.held.remove(at));
        }
        self.queue.take_packet(id)
    }

    /// A paused client can only be resumed, and only a paused client can be resumed. Its link can always be slowed down.
    fn check_client(&self, action: &Action) -> Result<(), ActionError> {
        let Some(client) = action.client() else { return Ok(()) };
        let is_paused = self.client(client).is_some_and(Client::is_paused);
        match (action, is_paused) {
            (Action::ResumeClient { .. }, false) => Err(ActionError::ClientNotPaused { client }),
            (Action::SlowClient { .. } | Action::ResumeClient { .. }, true) | (_, false) => Ok(()),
            (_, true) => Err(ActionError::ClientIsPaused { client }),
        }
    }

    fn check(&self, action: &Action) -> Result<(), ActionError> {
        match action {
            Action::Call { call, .. } => {
                self.check_request(&call.request, &call.members(), call.timeout)
            }
            Action::Request { request, endpoints, timeout, .. } => {
                self.check_request(request, endpoints, *timeout)
            }
            Action::Load { load, .. } => check_load(load),
            Action::Type { client, command, .. } => {
                let keeps_running = self.client(*client).is_some_and(|c| c.is_running(*command));
                if keeps_running {
                    Ok(())
                } else {
                    Err(ActionError::NothingToCancel { client: *client })
                }
            }
            Action::Cancel { client, command } => {
                let waits = self.client(*client).is_some_and(|client| match command {
                    Some(command) => client.is_running(*command),
                    None => !client.requests.is_empty() || client.commands().next().is_some(),
                });
                if waits { Ok(()) } else { Err(ActionError::NothingToCancel { client: *client }) }
            }
            Action::Crash { member } | Action::Tear { member, .. } => {
                self.check_up(*member).map(|_| ())
            }
            Action::Campaign { member } | Action::Pause { member } => {
                match self.check_up(*member)?.is_paused() {
                    true => Err(ActionError::IsPaused { member: *member }),
                    false => Ok(()),
                }
            }
            Action::Resume { member } => match self.check_up(*member)?.is_paused() {
                true => Ok(()),
                false => Err(ActionError::NotPaused { member: *member }),
            },
            Action::Wipe { member, .. } => self.check_down(*member).map(|_| ()),
            Action::Restart { member } => {
                let is_unknown =
                    self.check_down(*member)?.has_to_join() && self.known_at(*member).is_none();
                if is_unknown { Err(ActionError::NotAdded { member: *member }) } else { Ok(()) }
            }
            Action::RestartAlone { member } => self.check_force_new_cluster(*member),
            Action::Start { member } => self.check_start(*member),
            Action::ProposeConfChange { member, changes, transition } => {
                let machine = self.check_up(*member)?;
                if machine.is_paused() {
                    return Err(ActionError::IsPaused { member: *member });
                }
                let down = ActionError::AlreadyDown { member: *member };
                let server = machine.server.as_ref().ok_or(down)?;
                self.check_conf_change(server, changes, *transition)
            }
            Action::Isolate { member } => self.check_member(*member),
            Action::Cut { from, to }
            | Action::Mend { from, to }
            | Action::Hold { from, to }
            | Action::Release { from, to } => self.check_link(*from, *to),
            Action::Partition { groups } => self.check_groups(groups),
            Action::Drop { packet } => {
                self.check_packet(*packet, self.held().iter().any(|held| held.id == *packet))
            }
            Action::Delay { packet, by } => {
                self.check_packet(*packet, false)?;
                check_span(*by)
            }
            Action::Loss { per_mille }
            | Action::Duplicate { per_mille }
            | Action::Reorder { per_mille } => check_share(*per_mille),
            Action::Heal | Action::PauseClient { .. } | Action::ResumeClient { .. } => Ok(()),
            Action::SlowClient { by, .. } => check_span(*by),
            Action::ClockRate { member, per_mille } => {
                self.check_member(*member)?;
                check_clock(*per_mille)
            }
            Action::Rule { rule: Rule::CheckQuorum, on: false }
                if self.reads == ReadMode::Lease =>
            {
                Err(ActionError::CheckQuorumUnderLease)
            }
            Action::Reads { mode: ReadMode::Lease } if !self.rules.check_quorum => {
                Err(ActionError::LeaseWithoutCheckQuorum)
            }
            Action::Rule { .. } | Action::Reads { .. } => Ok(()),
            Action::Latency { min, max } => check_range(*min, *max),
            Action::FsyncFails { member } | Action::DiskFull { member, .. } => {
                self.check_member(*member)
            }
            Action::Failpoint { member, .. } => self.check_up(*member).map(|_| ()),
            Action::Flip { member, file, offset } => self.check_flip(*member, *file, *offset),
            Action::Fsync { member, min, max } => {
                self.check_member(*member)?;
                check_range(*min, *max)
            }
        }
    }

    fn check_request(
        &self,
        request: &Request,
        endpoints: &[MachineId],
        timeout: Option<Time>,
    ) -> Result<(), ActionError> {
        if matches!(request, Request::MemberAdd(_)) {
            self.check_members(0)?;
        }
        // no process listens at `NOWHERE`, but clients may try it anyway
        let mut members = endpoints.iter().filter(|id| **id != NOWHERE);
        members.try_for_each(|id| self.check_member(*id))?;
        timeout.map_or(Ok(()), check_span)
    }

    pub(super) fn check_member(&self, member: MachineId) -> Result<(), ActionError> {
        let have = self.members();
        if (1..=have).contains(&member.0) {
            Ok(())
        } else {
            Err(ActionError::NoSuchMember { member, have })
        }
    }

    fn check_up(&self, member: MachineId) -> Result<&Machine, ActionError> {
        self.check_member(member)?;
        let up = self.machine(member).filter(|machine| machine.is_up());
        up.ok_or(ActionError::AlreadyDown { member })
    }

    pub(super) fn check_down(&self, member: MachineId) -> Result<&Machine, ActionError> {
        self.check_member(member)?;
        let down = self.machine(member).filter(|machine| !machine.is_up());
        down.ok_or(ActionError::AlreadyUp { member })
    }

    /// Checks that the configuration has room for one more member, in addition to `others` new ones.
    fn check_members(&self, others: u64) -> Result<(), ActionError> {
        let members = self.cluster().map_or(0, |cluster| cluster.members().count() as u64);
        let room = members + others < Scenario::MEMBERS_MAX;
        if room { Ok(()) } else { Err(ActionError::TooManyMembers) }
    }

    fn check_start(&self, member: MachineId) -> Result<(), ActionError> {
        let next = self.next_machine();
        if (MachineId(1)..next).contains(&member) {
            return Err(ActionError::StartedAlready { member });
        }
        if self.known_at(member).is_none() {
            return Err(ActionError::NotAdded { member });
        }
        if member != next {
            return Err(ActionError::NextMachine { next });
        }
        let room = member.0 <= World::MACHINES_MAX;
        if room { Ok(()) } else { Err(ActionError::TooManyMachines) }
    }

    /// Refuses changes that could never be valid. Raft itself refuses changes while another one is in progress.
    fn check_conf_change(
        &self,
        server: &EtcdServer,
        changes: &[(ConfChangeType, MachineId)],
        transition: ConfChangeTransition,
    ) -> Result<(), ActionError> {
        let mut new = 0;
        for (change, member) in changes {
            let adds = matches!(change, ConfChangeType::AddNode | ConfChangeType::AddLearnerNode);
            let id = self.member_on(*member, *change).id;
            if adds && server.cluster().is_removed(id) {
                return Err(ActionError::WasRemoved { member: *member });
            }
            new += u64::from(adds && server.cluster().member(id).is_none());
        }
        if new > 0 {
            self.check_members(new - 1)?;
        }
        let raft = &server.raft().raft;
        if raft.tracker.config.voters.is_joint() {
            return Ok(());
        }
        let changer = Changer { tracker: &raft.tracker, last_index: raft.raft_log.last_index() };
        let change = self.conf_change(changes, transition);
        let changed = match change.enter_joint() {
            _ if change.leave_joint() => changer.leave_joint(),
            Some(auto_leave) => changer.enter_joint(auto_leave, &change.changes),
            None => changer.simple(&change.changes),
        };
        changed.map(|_| ()).map_err(|error| ActionError::NoSuchChange { error })
    }

    fn conf_change(
        &self,
        changes: &[(ConfChangeType, MachineId)],
        transition: ConfChangeTransition,
    ) -> ConfChangeV2 {
        let known = |machine| self.known_at(machine).is_some();
        let new = |(kind, machine): &(ConfChangeType, MachineId)| match kind {
            ConfChangeType::AddNode | ConfChangeType::AddLearnerNode => {
                (!known(*machine)).then(|| self.member_on(*machine, *kind))
            }
            ConfChangeType::RemoveNode | ConfChangeType::UpdateNode => None,
        };
        let new: Vec<Member> = changes.iter().filter_map(new).collect();
        let single = |(change_type, machine): &(ConfChangeType, MachineId)| ConfChangeSingle {
            change_type: *change_type,
            node_id: self.member_on(*machine, *change_type).id,
        };
        let changes = changes.iter().map(single).collect();
        let context = match new.as_slice() {
            [] => Bytes::new(),
            new => Bytes::from(Member::list_json(new).as_str()),
        };
        ConfChangeV2 { transition, changes, context }
    }

    /// Returns the member on a machine, or a new one if the cluster knows no member there yet.
    fn member_on(&self, machine: MachineId, change: ConfChangeType) -> Member {
        let learner = change == ConfChangeType::AddLearnerNode;
        let new = || Member::added(vec![peer_url(machine)], learner, self.now);
        self.known_at(machine).cloned().unwrap_or_else(new)
    }

    fn check_link(&self, from: Peer, to: Peer) -> Result<(), ActionError> {
        let clients_only = matches!((from, to), (Peer::Client(_), Peer::Client(_)));
        if from == to || clients_only {
            return Err(ActionError::NoLinkToSelf);
        }
        for end in [from, to] {
            if let Peer::Member(id) = end {
                self.check_member(id)?;
            }
        }
        Ok(())
    }

    fn check_groups(&self, groups: &[Vec<MachineId>]) -> Result<(), ActionError> {
        let mut seen = Vec::new();
        for group in groups {
            if group.is_empty() {
                return Err(ActionError::EmptyGroup);
            }
            for id in group {
                self.check_member(*id)?;
                if seen.contains(id) {
                    return Err(ActionError::MemberTwice { member: *id });
                }
                seen.push(*id);
            }
        }
        if groups.is_empty() { Err(ActionError::EmptyGroup) } else { Ok(()) }
    }

    fn check_packet(&self, packet: PacketId, also: bool) -> Result<(), ActionError> {
        if also || self.packets().any(|flying| flying.id == packet) {
            Ok(())
        } else {
            Err(ActionError::NoSuchPacket { packet })
        }
    }
}

fn check_range(min: Time, max: Time) -> Result<(), ActionError> {
    check_span(max)?;
    if min > max { Err(ActionError::MinAboveMax { min, max }) } else { Ok(()) }
}

fn check_span(span: Time) -> Result<(), ActionError> {
    if span > SPAN_MAX { Err(ActionError::TooLong { span }) } else { Ok(()) }
}

fn check_load(load: &Load) -> Result<(), ActionError> {
    let requests = load.requests();
    let sound = load.per_second > 0 && load.clients > 0 && load.keys > 0;
    let bounded = requests <= Load::REQUESTS_MAX && load.clients <= Load::CLIENTS_MAX;
    if sound && bounded { Ok(()) } else { Err(ActionError::TooMuchLoad { requests }) }
}

fn check_share(per_mille: u32) -> Result<(), ActionError> {
    if per_mille > 1000 { Err(ActionError::AboveAll { per_mille }) } else { Ok(()) }
}

fn check_clock(per_mille: u32) -> Result<(), ActionError> {
    let known = per_mille == 0 || CLOCK_RATES.contains(&per_mille);
    if known { Ok(()) } else { Err(ActionError::NoSuchClock { per_mille }) }
}

/// The speeds at which a clock may run, in milliseconds per second: from half to double. Real clocks differ by far less, but here
/// the effect should be visible.
pub const CLOCK_RATES: std::ops::RangeInclusive<u32> = 500..=2000;
/// The longest latency, fsync or delay that an action may set.
const SPAN_MAX: Time = Time::from_ms(3_600_000);
