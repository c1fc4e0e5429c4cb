//! Applies an outsider's actions to a world.

use super::{actions, check};
use crate::{
    base::{MachineId, NOWHERE, Time},
    etcd::{
        etcdctl::ProgramEvent,
        server::{ClusterState, Input},
    },
    sim::{
        Action, ActionError, ClientId, Due, Event, Loss, Moment, Packet, PacketId, Peer, RequestId,
        Torn, World, clients, clock_after,
        disk::{foreign_files, storage},
        network::{certificate, peers},
        process::{boot, pause, replace},
        reseed, trace,
    },
};

impl World {
    /// Applies an outsider's action at `now`. Nothing may be due before `now`. The new moment is its own cause.
    ///
    /// # Errors
    /// [`ActionError`] if the action makes no sense in this world. Then nothing has changed.
    pub fn act(&mut self, now: Time, action: Action) -> Result<Moment, ActionError> {
        check::check_client(self, &action)?;
        check::check_action(self, &action)?;
        debug_assert!(
            self.next_due().is_none_or(|due| due >= now),
            "something is due before {now}"
        );
        // events that no longer matter, such as a timer of a dead process, produce no moment
        let noticed = now.us().checked_sub(1).and_then(|before| self.advance(Time(before)));
        debug_assert!(noticed.is_none(), "{noticed:?} was due before {now}");
        self.now = self.now.max(now);
        let request = carry_out(self, action);
        match request {
            Some(_) => self.connections.pass(self.now),
            // only actions without a request can change links and processes
            None => {
                clients::streams::listen_to_all(self);
                peers::update(self);
            }
        }
        self.machine_ids().for_each(|id| self.process_held_messages(Peer::Member(id)));
        let (cause, action) = (self.moment, self.acts);
        self.acts = self.acts.wrapping_add(1);
        Ok(self.end_moment(cause, Event::Act { action, request }))
    }
}

/// Carries out the action. For a request or a command, returns the client and the request's ID.
fn carry_out(world: &mut World, action: Action) -> Option<(ClientId, RequestId)> {
    change_links(world, &action);
    set_clocks(world, &action);
    if let Action::Certificate { peer, certificate } = action {
        certificate::changed(world, peer, certificate);
    }
    match action {
        Action::Request { client, request, endpoints, timeout } => {
            return Some((client, clients::submit(world, client, request, endpoints, timeout)));
        }
        Action::Call { client, call } => {
            return Some((client, clients::begin_command(world, client, &call)));
        }
        Action::Load { client, load } => {
            return Some((client, clients::begin_load(world, client, load)));
        }
        Action::Cancel { client, command } => {
            world.with_client(client, |it, cx| it.cancel(cx, command))
        }
        Action::Type { client, command, line } => {
            let typed = ProgramEvent::Typed(line.as_str().into());
            world.with_client(client, |it, cx| it.notify_program(cx, command, typed));
        }
        Action::Etcdctl { release } => world.etcdctl = release,
        Action::Reseed { seed } => reseed::reseed(world, seed),
        Action::Crash { member } => world.end_process(member, None),
        Action::Tear { member, sectors } => {
            let seed = world.scenario.seed;
            world.end_process(member, Some(Torn { sectors, seed }));
        }
        Action::Pause { member } => pause::stop(world, member),
        Action::Resume { member } => pause::resume_member(world, member),
        Action::PauseClient { client } => world.client_or_new(client).owed = Some(Vec::new()),
        Action::ResumeClient { client } => pause::resume_client(world, client),
        Action::Wipe { member, state } => wipe(world, member, state),
        Action::Restart { member } => boot::start(world, member),
        Action::RestartAlone { member } => boot::start_alone(world, member),
        Action::Start { member } => replace::begin(world, member, Default::default()),
        Action::Replace { member, how } => replace::begin(world, member, how),
        Action::Shutdown { member } => world.input(member, Input::Terminate),
        Action::RestartFrom { member, dir } => foreign_files::boot_from(world, member, &dir),
        Action::Corrupt { member } => storage::corrupt(world, member),
        Action::ProposeConfChange { member, changes, transition } => {
            let change = check::conf_change(world, &changes, transition);
            world.input(member, Input::ProposeConfChange(change));
        }
        Action::Drop { packet } => drop_packet(world, packet),
        Action::Delay { packet, by } => delay(world, packet, by),
        Action::Fsync { member, min, max } => world.machine_mut(member).fsync = Some((min, max)),
        Action::FsyncFails { member } => world.machine_mut(member).fsync = None,
        Action::Failpoint { member, at } => world.machine_mut(member).failpoint = at,
        Action::DiskFull { member, full } => world.machine_mut(member).full = full,
        Action::Flip { member, file, offset } => storage::flip(world, member, file, offset),
        Action::Campaign { member } => world.input(member, Input::Campaign),
        Action::Rule { rule, on } => {
            world.rules.set(rule, on);
            everywhere(world, || Input::Rule { rule, on });
        }
        Action::Reads { mode } => {
            world.reads = mode;
            everywhere(world, || Input::Reads(mode));
        }
        // the network and the clocks have already changed above
        actions!(links) | Action::ClockRate { .. } => {}
    }
    None
}

fn delay(world: &mut World, packet: PacketId, by: Time) {
    if let Some(mut packet) = world.queue.take_packet(packet) {
        packet.due = packet.due + by;
        world.queue.push(packet.due, packet.cause, Due::Packet(Box::new(packet)));
    }
}

fn set_clocks(world: &mut World, action: &Action) {
    for member in world.machine_ids() {
        let before = world.machine_mut(member).clock_per_mille;
        let per_mille = clock_after(member, before, action);
        if per_mille != before {
            world.set_clock(member, per_mille);
            world.trace(member, trace::Machine::ClockSet { per_mille });
        }
    }
}

/// Replaces a member's disk with an empty one.
fn wipe(world: &mut World, member: MachineId, state: ClusterState) {
    let (initial_cluster, moment) = (boot::initial_cluster(world, member), world.moment);
    let machine = world.machine_mut(member);
    let bytes = machine.disk.paths("").map(|path| machine.disk.durable(path)).sum();
    // even a member that was removed can come back: a new process takes its ID from the first peer that answers, which may lag
    if bytes > 0 {
        machine.forgot = Some(moment);
    }
    machine.wipe(state, initial_cluster);
    world.trace(member, trace::Machine::DiskReplaced { bytes, state });
}

/// Sends an input to every running process. Processes that are down get the new setting when they start.
fn everywhere(world: &mut World, input: impl Fn() -> Input) {
    let up: Vec<MachineId> = world.servers_by_machine().map(|(id, _)| id).collect();
    up.into_iter().for_each(|id| world.input(id, input()));
}

/// Changes the links. Packets that are no longer held back arrive now, in their original order.
fn change_links(world: &mut World, action: &Action) {
    for mut packet in world.network.act(action, world.members()) {
        packet.due = world.now;
        world.queue.push(packet.due, packet.cause, Due::Packet(Box::new(packet)));
    }
}

fn drop_packet(world: &mut World, id: PacketId) {
    let Some(packet) = take_packet(world, id) else { return };
    let (Packet { from, to, cause, .. }, kind) = (&packet, packet.kind());
    let dropped =
        trace::Network::PacketDropped { packet: id, from: *from, to: *to, kind, sent: *cause };
    world.trace(NOWHERE, dropped);
    world.lost(packet, Loss::Dropped);
}

fn take_packet(world: &mut World, id: PacketId) -> Option<Packet> {
    if let Some(at) = world.network.held.iter().position(|packet| packet.id == id) {
        return Some(world.network.held.remove(at));
    }
    world.queue.take_packet(id)
}
