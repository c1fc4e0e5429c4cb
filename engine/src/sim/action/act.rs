//! Applies an outsider's actions to a world.

use super::{Action, actions, error::ActionError};
use crate::{
    base::{MachineId, Time},
    etcd::server::{ClusterState, Input},
    sim::{
        disk::Torn,
        ids::{ClientId, PacketId, Peer, RequestId},
        moment::{Event, Loss, Moment},
        network::packet::Packet,
        process::machine::clock_after,
        queue::Due,
        trace,
        world::World,
    },
};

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
        let noticed = now.us().checked_sub(1).and_then(|before| self.advance(Time(before)));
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
        if let Action::Certificate { peer, certificate } = action {
            self.certificate_changed(peer, certificate);
        }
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
            Action::Etcdctl { release } => self.etcdctl = release,
            Action::Reseed { seed } => self.reseed(seed),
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
            Action::Start { member } => self.replace(member, Default::default()),
            Action::Replace { member, how } => self.replace(member, how),
            Action::Shutdown { member } => self.terminate(member),
            Action::RestartFrom { member, dir } => self.boot_from(member, &dir),
            Action::Corrupt { member } => self.corrupt(member),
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
        let machine = self.machine_mut(member);
        let bytes = machine.disk.paths("").map(|path| machine.disk.durable(path)).sum();
        // even a member that was removed can come back: a new process takes its ID from the first peer that answers, which may lag
        if bytes > 0 {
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
}
