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
        Torn, World, clock_after, process::boot, trace,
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
        let request = self.carry_out_action(action);
        match request {
            Some(_) => self.connections.pass(self.now),
            // only actions without a request can change links and processes
            None => {
                self.listen_to_streams();
                self.update_peers();
            }
        }
        self.machine_ids().for_each(|id| self.process_held_messages(Peer::Member(id)));
        let (cause, action) = (self.moment, self.acts);
        self.acts = self.acts.wrapping_add(1);
        Ok(self.end_moment(cause, Event::Act { action, request }))
    }

    /// Carries out the action. For a request or a command, returns the client and the request's ID.
    fn carry_out_action(&mut self, action: Action) -> Option<(ClientId, RequestId)> {
        self.change_links(&action);
        self.set_clocks(&action);
        if let Action::Certificate { peer, certificate } = action {
            self.certificate_changed(peer, certificate);
        }
        match action {
            Action::Request { client, request, endpoints, timeout } => {
                return Some((client, self.submit_request(client, request, endpoints, timeout)));
            }
            Action::Call { client, call } => {
                let ended = self.run_on_file(client, &call);
                return Some((client, ended.unwrap_or_else(|| self.begin_command(client, &call))));
            }
            Action::Relay { client, request, relayed } => {
                let id = self.with_client(client, |it, cx| it.relay(cx, request, &relayed));
                return Some((client, id));
            }
            Action::Load { client, load } => {
                return Some((client, self.begin_load(client, load)));
            }
            Action::Cancel { client, command } => {
                self.with_client(client, |it, cx| it.cancel(cx, command))
            }
            Action::Type { client, command, line } => {
                let typed = ProgramEvent::Typed(line.as_str().into());
                self.with_client(client, |it, cx| it.notify_program(cx, command, typed));
            }
            Action::Etcdctl { release } => self.etcdctl = release,
            Action::Reseed { seed } => self.reseed(seed),
            Action::Crash { member } => self.end_process(member, None),
            Action::Tear { member, sectors } => {
                let seed = self.scenario.seed;
                self.end_process(member, Some(Torn { sectors, seed }));
            }
            Action::Pause { member } => self.pause_member(member),
            Action::Resume { member } => self.resume_member(member),
            Action::PauseClient { client } => self.client_or_new(client).owed = Some(Vec::new()),
            Action::ResumeClient { client } => self.resume_client(client),
            Action::Wipe { member, state } => self.wipe(member, state),
            Action::Start { member } => self.begin_replacement(member, Default::default()),
            Action::Restart { member, how } => self.begin_replacement(member, how),
            Action::Shutdown { member } => self.input(member, Input::Terminate),
            Action::Corrupt { member } => self.corrupt(member),
            Action::ProposeConfChange { member, changes, transition } => {
                let change = check::conf_change(self, &changes, transition);
                self.input(member, Input::ProposeConfChange(change));
            }
            Action::Drop { packet } => self.drop_packet(packet),
            Action::Delay { packet, by } => self.delay_packet(packet, by),
            Action::Fsync { member, min, max } => self.machine_mut(member).fsync = Some((min, max)),
            Action::FsyncFails { member } => self.machine_mut(member).fsync = None,
            Action::Failpoint { member, at } => self.machine_mut(member).failpoint = at,
            Action::DiskFull { member, full } => self.machine_mut(member).full = full,
            Action::Flip { member, file, offset } => self.flip_bit(member, file, offset),
            Action::Campaign { member } => self.input(member, Input::Campaign),
            Action::Rule { rule, on } => {
                self.rules.set(rule, on);
                self.input_everywhere(|| Input::Rule { rule, on });
            }
            Action::Reads { mode } => {
                self.reads = mode;
                self.input_everywhere(|| Input::Reads(mode));
            }
            // the network and the clocks have already changed above
            actions!(links) | Action::ClockRate { .. } => {}
        }
        None
    }

    fn delay_packet(&mut self, packet: PacketId, by: Time) {
        if let Some(mut packet) = self.queue.take_packet(packet) {
            packet.due = packet.due + by;
            self.queue.push(packet.due, packet.cause, Due::Packet(Box::new(packet)));
        }
    }

    fn set_clocks(&mut self, action: &Action) {
        for member in self.machine_ids() {
            let before = self.machine_mut(member).clock_per_mille;
            let per_mille = clock_after(member, before, action);
            if per_mille != before {
                self.set_clock(member, per_mille);
                self.trace(member, trace::Machine::ClockSet { per_mille });
            }
        }
    }

    /// Replaces a member's disk with an empty one.
    fn wipe(&mut self, member: MachineId, state: ClusterState) {
        let (initial_cluster, moment) = (boot::initial_cluster(self, member), self.moment);
        let machine = self.machine_mut(member);
        let bytes = machine.disk.paths("").map(|path| machine.disk.durable(path)).sum();
        // even a member that was removed can come back: a new process takes its ID from the first peer that answers, which may lag
        if bytes > 0 {
            machine.forgot = Some(moment);
        }
        machine.wipe(state, initial_cluster);
        self.data_dirs.remove(&member);
        self.trace(member, trace::Machine::DiskReplaced { bytes, state });
    }

    /// Sends an input to every running process. Processes that are down get the new setting when they start.
    fn input_everywhere(&mut self, input: impl Fn() -> Input) {
        let up: Vec<MachineId> = self.servers_by_machine().map(|(id, _)| id).collect();
        up.into_iter().for_each(|id| self.input(id, input()));
    }

    /// Changes the links. Packets that are no longer held back arrive now, in their original order.
    fn change_links(&mut self, action: &Action) {
        for mut packet in self.network.act(action, self.members()) {
            packet.due = self.now;
            self.queue.push(packet.due, packet.cause, Due::Packet(Box::new(packet)));
        }
    }

    fn drop_packet(&mut self, id: PacketId) {
        let Some(packet) = self.take_packet(id) else { return };
        let (Packet { from, to, cause, .. }, kind) = (&packet, packet.kind());
        let dropped =
            trace::Network::PacketDropped { packet: id, from: *from, to: *to, kind, sent: *cause };
        self.trace(NOWHERE, dropped);
        self.lost(packet, Loss::Dropped);
    }

    fn take_packet(&mut self, id: PacketId) -> Option<Packet> {
        if let Some(at) = self.network.held.iter().position(|packet| packet.id == id) {
            return Some(self.network.held.remove(at));
        }
        self.queue.take_packet(id)
    }
}
