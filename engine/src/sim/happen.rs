//! Handles events that are due, such as ticks, packets and timers, and carries out what servers want done.

use super::{
    Body, Disk, Due, Event, Loss, Machine, Packet, PacketKind, Peer, Torn, Trace, What, World,
    clients::sockets, network::peers, trace,
};
use crate::{
    base::{MachineId, NodeId, SmallMap, Time},
    etcd::{
        clientv3::stream::FOREVER,
        server::{Effect, EtcdServer, Failpoint, Fatal, Input, ReplyTo, Request, TimerToken},
    },
};

impl World {
    /// Returns a machine if this incarnation of its process is still running.
    pub(super) fn running(&mut self, member: MachineId, incarnation: u32) -> Option<&mut Machine> {
        Some(self.machine_mut(member))
            .filter(|machine| machine.incarnation == incarnation && machine.is_up())
    }

    pub(super) fn tick(&mut self, member: MachineId, incarnation: u32) -> Option<Event> {
        let now = self.now;
        let machine = self.running(member, incarnation)?;
        if machine.next_tick != now || machine.clock_per_mille == 0 {
            return None;
        }
        machine.next_tick = now + machine.tick_interval();
        let next = machine.next_tick;
        self.queue.push(next, self.moment, Due::Tick { member, incarnation });
        self.probe_clocks(member);
        self.probe_peers(member);
        self.input(member, Input::Tick);
        Some(Event::Tick { member })
    }

    pub(super) fn arrive(&mut self, packet: Box<Packet>) -> Option<Event> {
        let (id, from, to, kind) = (packet.id, packet.from, packet.to, packet.kind());
        if self.network.keeps_back(&packet) {
            self.network.held.push(*packet);
            return None;
        }
        if let Some(why) = self.why_lost(&packet) {
            self.lost(*packet, why);
            self.process_held_messages(to);
            return Some(Event::Lost { packet: id, from, to, kind, why });
        }
        self.deliver(*packet);
        Some(Event::Deliver { packet: id, from, to, kind })
    }

    /// Hands a packet to its receiver.
    fn deliver(&mut self, packet: Packet) {
        let (from, to, kind, arrived) = (packet.from, packet.to, packet.kind(), self.now);
        let reply_to = |id, request: &Request, timeout, token| ReplyTo {
            caller: from,
            request: id,
            deadline: arrived + timeout,
            token,
            method: request.method(),
            arrived,
        };
        match (packet.body, to) {
            (Body::Raft(message), Peer::Member(member)) => {
                let more = self.queue.is_followed(self.now, from, to);
                self.input(member, Input::Receive { message, more });
            }
            (Body::Snapshot { message, db }, Peer::Member(member)) => {
                self.input(member, Input::ReceiveSnapshot { message, db });
            }
            (Body::Connect { command, via }, Peer::Member(member)) => {
                let Peer::Client(client) = from else { unreachable!("members hold streams") };
                self.connect_socket(member, (client, command, via));
            }
            (Body::Cancel { id }, Peer::Member(member)) => {
                self.machine_mut(member).inboxes.remove(&(from, id));
                self.input(member, Input::Cancel(from, id));
            }
            (Body::Request { id, .. } | Body::Say { id, .. }, Peer::Member(member))
                if let Some((_, command, via)) = sockets::stranger(self, member, from, id) =>
            {
                self.send(to, from, Body::Closed { command, via });
            }
            // gRPC has told the client to go away, so it tries its next endpoint
            (Body::Request { id, .. }, Peer::Member(member))
                if matches!(from, Peer::Client(_))
                    && self.machines[member.place()].is_stopping() =>
            {
                self.send(to, from, Body::Refused { id, delivered: false });
            }
            (Body::Request { id, request, timeout, token }, Peer::Member(member)) => {
                let to = reply_to(id, &request, timeout, token);
                if request.is_stream() {
                    self.stream_message(member, to, 0, request);
                } else {
                    self.input(member, Input::Client(to, request));
                }
            }
            (Body::Say { id, number, request, token }, Peer::Member(member)) => {
                let to = reply_to(id, &request, FOREVER, token);
                self.stream_message(member, to, number, request);
            }
            (Body::Window { id, bytes }, Peer::Member(member)) => {
                self.input(member, Input::Window { caller: from, request: id, bytes });
            }
            (Body::Gone { .. }, Peer::Member(member)) => {
                let Peer::Member(from) = from else { unreachable!("no client says so") };
                self.input(member, Input::Gone(self.member_at(from)));
            }
            (Body::Reply { id, result }, Peer::Member(member)) => {
                let Peer::Member(from) = from else { unreachable!("clients answer nobody") };
                let from = self.member_at(from);
                self.input(member, Input::Answer { from, request: id, result });
            }
            (body, Peer::Client(client)) => {
                let Peer::Member(from) = from else { unreachable!("clients answer nobody") };
                self.with_client(client, |it, cx| it.receive(cx, from, body));
            }
            (_, to) => unreachable!("nobody sends {kind:?} to {to:?}"),
        }
    }

    /// Hands a client's message on a stream to a process, in the order of sending.
    fn stream_message(&mut self, member: MachineId, to: ReplyTo, number: u64, request: Request) {
        let inbox = self.machine_mut(member).inboxes.entry((to.caller, to.request)).or_default();
        for request in inbox.arrive(number, request) {
            self.input(member, Input::Client(to, request));
        }
    }

    /// Lets a member process the messages it already has, if the packet that should have followed them didn't arrive.
    pub(super) fn process_held_messages(&mut self, peer: Peer) {
        let Peer::Member(member) = peer else { return };
        let machine = self.machine(member).filter(|machine| !machine.is_paused());
        let server = machine.and_then(|machine| machine.server.as_ref());
        if server.is_some_and(|server| !server.is_writing() && server.raft().has_ready()) {
            self.input(member, Input::GoOn);
        }
    }

    fn why_lost(&mut self, packet: &Packet) -> Option<Loss> {
        let (from, to) = (packet.from, packet.to);
        if self.network.is_cut(from, to) {
            return Some(Loss::Cut);
        }
        if let Peer::Member(id) = to {
            let up = self.machine(id).filter(|machine| machine.is_up());
            let Some(machine) = up else { return Some(Loss::Down) };
            if let Peer::Member(from) = from
                && !peers::are_of_one_cluster(self, from, id)
            {
                return Some(Loss::OtherCluster);
            }
            if !packet.is_for(machine.member()) {
                return Some(Loss::Down);
            }
        }
        self.network.loses(from, to).then_some(Loss::Chance)
    }

    /// Handles a packet that doesn't arrive. If the receiver's process is down, its machine's kernel reports that to the sender.
    pub(super) fn lost(&mut self, packet: Packet, why: Loss) {
        if why != Loss::Down && (packet.is_of_stream() || sockets::is_of_tcp_call(self, &packet)) {
            // TCP sends it again
            return self.put_on_way(packet.from, packet.to, self.now + RETRANSMISSION, packet.body);
        }
        match (packet.from, packet.to, &packet.body) {
            (Peer::Client(client), Peer::Member(member), Body::Connect { command, via }) => {
                let (command, via) = (*command, *via);
                if why != Loss::Down {
                    return self.reconnect_socket((client, command, via), member);
                }
                let body = Body::Connected { command, via, incarnation: None };
                self.send(packet.to, packet.from, body);
            }
            (Peer::Member(member), Peer::Client(client), Body::Connected { command, via, .. }) => {
                return self.reconnect_socket((client, *command, *via), member);
            }
            (Peer::Member(from), Peer::Member(to), Body::Raft(message)) if why == Loss::Cut => {
                self.queue_in_pipeline(from, to, message.msg_type);
            }
            _ => {}
        }
        match why {
            Loss::Down => {}
            Loss::OtherCluster => self.trace_strangers(packet.from, packet.to),
            Loss::Cut | Loss::Chance | Loss::Dropped => return,
        }
        match (packet.from, packet.to, packet.body) {
            (Peer::Member(member), Peer::Member(_), Body::Snapshot { message, .. }) => {
                self.report_snapshot(member, message.to, true);
            }
            (Peer::Member(member), Peer::Member(_), Body::Raft(message)) => {
                self.report_no_process(member, message.to);
            }
            (Peer::Member(member), Peer::Member(peer), _) => {
                self.report_no_process(member, self.member_at(peer));
            }
            // a command learns it from its connection, but a program that's always connected has none
            (Peer::Client(client), member, Body::Request { id, .. })
                if self
                    .client(client)
                    .and_then(|it| it.of_wire(id))
                    .is_some_and(|it| it.command.is_none()) =>
            {
                self.send(member, Peer::Client(client), Body::Refused { id, delivered: false });
            }
            _ => {}
        }
    }

    /// Reports to the sender that no process listens at the peer's address.
    fn report_no_process(&mut self, member: MachineId, peer: NodeId) {
        let incarnation = self.machine_mut(member).incarnation;
        let at = self.now + self.network.latency.0;
        self.queue.push(at, self.moment, Due::Unreachable { member, incarnation, peer });
    }

    /// Schedules the report to `member` whether its snapshot has reached `peer`.
    fn report_snapshot(&mut self, member: MachineId, peer: NodeId, failed: bool) {
        let at = self.now + self.network.latency.0;
        self.queue.push(at, self.moment, Due::SnapshotStatus { member, peer, failed });
    }

    /// Handles a timer that fires. Timers of an earlier process do nothing.
    pub(super) fn timer(
        &mut self,
        member: MachineId,
        incarnation: u32,
        token: TimerToken,
    ) -> Option<Event> {
        self.running(member, incarnation)?.take_timer(token);
        self.input(member, Input::Timer(token));
        Some(Event::Timer { member })
    }

    /// Changes the speed of a member's clock. The time left on its timers gets shorter or longer.
    pub(super) fn set_clock(&mut self, member: MachineId, per_mille: u32) {
        let now = self.now;
        let machine = &mut self.machines[member.place()];
        machine.clock_set = (now, machine.clock(now));
        let before = u64::from(std::mem::replace(&mut machine.clock_per_mille, per_mille));
        if before == 0 && machine.is_up() {
            // the clock was stopped, so its ticks have to start again
            machine.next_tick = now + machine.tick_interval();
            let (at, incarnation) = (machine.next_tick, machine.incarnation);
            self.queue.push(at, self.moment, Due::Tick { member, incarnation });
        }
        if before == 0 || per_mille == 0 {
            return;
        }
        for (_, slot) in &mut machine.timers {
            let left = slot.0.since(now).us() * before / u64::from(per_mille);
            *slot = self.queue.put_off(*slot, now + Time(left));
        }
    }

    pub(super) fn unreachable(
        &mut self,
        member: MachineId,
        incarnation: u32,
        peer: NodeId,
    ) -> Option<Event> {
        self.running(member, incarnation)?;
        self.input(member, Input::Unreachable(peer));
        Some(Event::Unreachable { member, peer })
    }

    /// Reports to a snapshot's sender whether the snapshot arrived. If the link back is cut, a success isn't reported, and the
    /// sender waits until its own timeout.
    pub(super) fn snapshot_status(
        &mut self,
        member: MachineId,
        peer: NodeId,
        failed: bool,
    ) -> Option<Event> {
        let cut = peers::is_cut_from(self, peer, member);
        if self.machine_mut(member).server.is_none() || (cut && !failed) {
            return None;
        }
        self.input(member, Input::SnapshotStatus { to: peer, failed });
        Some(Event::SnapshotStatus { member, peer, failed })
    }

    /// Passes an input to a running process and carries out the effects.
    pub(super) fn input(&mut self, member: MachineId, input: Input) {
        if let Some(state) = peers::state_for(self, member, &input) {
            self.input(member, state);
        }
        let now = self.now;
        let grpc = sockets::grpc_state(self, member, &input);
        let machine = &mut self.machines[member.place()];
        let clock = machine.clock(now);
        let Some(server) = machine.server.as_mut() else { return };
        self.out.failpoint = machine.failpoint;
        let done = server.handle(grpc, now, clock, input, &mut self.out);
        let reached = self.out.end_at_failpoint();
        self.collect(member);
        if let Some(at) = reached {
            return self.power_fails(member, at);
        }
        self.accept_sockets(member);
        if let Err(fatal) = done {
            self.die(member, fatal);
        } else if self.machines[member.place()].server.as_ref().is_some_and(EtcdServer::has_stopped)
        {
            self.exit_for_replacement(member);
        }
    }

    pub(super) fn collect(&mut self, member: MachineId) {
        self.collect_traces(member);
        if self.out.effects.is_empty() {
            return;
        }
        let mut effects = std::mem::take(&mut self.out.effects);
        // hundreds of messages go to the same few peers, and finding a way means reading an address
        let mut ways = SmallMap::new();
        for effect in effects.drain(..) {
            match effect {
                Effect::Send(message) => {
                    let find = || peers::way_to(self, member, message.to);
                    if let Some(to) = *ways.get_or_insert_with(message.to, find) {
                        self.send(Peer::Member(member), Peer::Member(to), Body::Raft(message));
                    } else {
                        // The member was added, but its machine doesn't exist yet, so the connection is refused.
                        self.report_no_process(member, message.to);
                    }
                }
                Effect::SendSnapshot { message, db } => {
                    let peer = message.to;
                    if let Some(to) = peers::way_to(self, member, peer) {
                        self.send_apart(member, to, Body::Snapshot { message, db });
                    } else {
                        self.report_snapshot(member, peer, true);
                    }
                }
                Effect::SnapshotReceived { from } => {
                    if let Some(from) = peers::way_to(self, member, from) {
                        self.report_snapshot(from, self.member_at(member), false);
                    }
                }
                Effect::Gone(to) => {
                    if let Some(machine) = peers::way_to(self, member, to) {
                        let (from, machine) = (Peer::Member(member), Peer::Member(machine));
                        self.send(from, machine, Body::Gone { to });
                    }
                }
                Effect::Disk(token, ops) => self.write_to_disk(member, token, &ops),
                Effect::Timer { token, after } => {
                    let machine = &mut self.machines[member.place()];
                    let (end, incarnation) = (self.now + machine.span(after), machine.incarnation);
                    let due = Due::Timer { member, incarnation, token };
                    machine.set_timer(token, self.queue.push(end, self.moment, due));
                }
                Effect::StopTimer(token) => {
                    if let Some(slot) = self.machine_mut(member).take_timer(token) {
                        self.queue.cancel(slot);
                    }
                }
                Effect::Reply(to, result) => {
                    let inboxes = &mut self.machine_mut(member).inboxes;
                    if let Some(inbox) = inboxes.get_mut(&(to.caller, to.request)) {
                        inbox.is_over = true;
                    }
                    let body = Body::Reply { id: to.request, result };
                    self.send(Peer::Member(member), to.caller, body);
                }
                Effect::Push(to, response) => self.push_to_stream(member, to, *response),
                Effect::Forward { to, request_id, request, timeout } => {
                    if let Some(to) = peers::way_to(self, member, to) {
                        let body = Body::Request { id: request_id, request, timeout, token: None };
                        self.send(Peer::Member(member), Peer::Member(to), body);
                    }
                }
            }
        }
        self.out.effects = effects;
    }

    fn collect_traces(&mut self, member: MachineId) {
        if self.out.traces.list.is_empty() {
            return;
        }
        for trace in self.out.traces.list.drain(..) {
            self.traces.push(|| Trace { member, what: What::Server(trace) });
        }
    }

    /// Cuts the power of a machine, because its process has reached the chosen failpoint.
    fn power_fails(&mut self, member: MachineId, at: Failpoint) {
        self.trace(member, trace::Machine::PowerFailed { at });
        self.end_process(member, None);
        self.update_peers();
    }

    /// Ends a process that had a fatal error.
    pub(super) fn die(&mut self, member: MachineId, fatal: Fatal) {
        // a start that fails has decisions too, which would otherwise count as the next member's
        self.collect_traces(member);
        self.machine_mut(member).died = Some(fatal.to_string());
        self.trace(member, trace::Machine::Died(fatal));
        self.end_process(member, None);
        self.update_peers();
    }

    /// Ends a member's process. Data that wasn't synced is lost, and clients' connections break.
    pub(super) fn end_process(&mut self, member: MachineId, torn: Option<Torn>) {
        let machine = self.machine_mut(member);
        let disk = &machine.disk;
        let lost = |disk: &Disk, path: &str, before: u64| before - disk.written(path).min(before);
        let lengths: Vec<(String, u64)> =
            disk.paths("").map(|path| (path.to_string(), disk.written(path))).collect();
        let torn = torn.filter(|_| machine.disk.may_tear());
        machine.disk.crash(torn);
        let bytes = lengths.iter().map(|(path, before)| lost(&machine.disk, path, *before)).sum();
        self.remove_process(member, trace::Machine::CrashLost { bytes });
    }

    /// Removes a process that has ended in this way, and breaks its clients' connections.
    pub(super) fn remove_process(&mut self, member: MachineId, end: trace::Machine) {
        self.keep_configuration(member);
        let machine = self.machine_mut(member);
        machine.server = None;
        machine.failpoint = None;
        machine.timers.clear();
        machine.inboxes.clear();
        machine.owed = None;
        self.trace(member, end);
        // no process is left to send these again
        let from = Peer::Member(member);
        self.network.held.retain(|it| it.from != from || !matches!(it.body, Body::Push { .. }));
        self.close_sockets(member);
    }
}

/// The shortest time after which Linux sends a segment again (`TCP_RTO_MIN`).
const RETRANSMISSION: Time = Time::from_ms(200);

impl Packet {
    /// The kind of message that the packet carries.
    pub fn kind(&self) -> PacketKind {
        match &self.body {
            Body::Raft(message) | Body::Snapshot { message, .. } => {
                PacketKind::Raft(message.msg_type)
            }
            Body::Request { .. } | Body::Say { .. } => PacketKind::Request,
            Body::Reply { .. } => PacketKind::Reply,
            Body::Push { .. } => PacketKind::Push,
            Body::Window { .. } => PacketKind::Window,
            Body::Gone { .. } => PacketKind::Gone,
            Body::Refused { .. } => PacketKind::Refused,
            Body::Connect { .. } => PacketKind::Connect,
            Body::Connected { incarnation: Some(_), .. } => PacketKind::Connected,
            Body::Connected { incarnation: None, .. } => PacketKind::ConnectionRefused,
            Body::Closed { .. } => PacketKind::Closed,
            Body::Cancel { .. } => PacketKind::Cancel,
        }
    }
}
