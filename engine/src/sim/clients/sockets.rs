//! A member's end of its clients' connections: what the kernel accepts, refuses and closes.

use crate::{
    base::{MachineId, Time},
    etcd::{
        clientv3::{
            Outstanding,
            channel::{ChannelId, ConnectionState},
        },
        server::{GrpcState, Input},
    },
    sim::{Body, Due, Packet, Peer, RequestId, World},
};

impl World {
    /// Handles a client's new connection. If the process is paused or doesn't serve clients yet, the connection waits: the kernel has
    /// accepted it, but no answer comes.
    pub(crate) fn connect_socket(&mut self, member: MachineId, id: ChannelId) {
        if self.refuses_handshake(member, id) {
            return;
        }
        let machine = self.machine_mut(member);
        if !machine.backlog.contains(&id) {
            machine.backlog.push(id);
        }
        self.accept_sockets(member);
    }

    /// Answers the connections that are waiting, if the process serves clients.
    pub(crate) fn accept_sockets(&mut self, member: MachineId) {
        let machine = self.machine_mut(member);
        if !machine.backlog.is_empty() && machine.serves() {
            let incarnation = machine.incarnation;
            self.answer_backlog(member, Some(incarnation));
        }
    }

    fn answer_backlog(&mut self, member: MachineId, incarnation: Option<u32>) {
        for (client, command, via) in std::mem::take(&mut self.machine_mut(member).backlog) {
            let body = Body::Connected { command, via, incarnation };
            self.send(Peer::Member(member), Peer::Client(client), body);
        }
    }

    /// Schedules another attempt after the packet that opens a connection was lost. TCP sends it again.
    pub(crate) fn reconnect_socket(&mut self, id: ChannelId, member: MachineId) {
        self.queue.push(self.now + SYN_AGAIN, self.moment, Due::Dial { id, member });
    }

    /// Closes all connections of a process that has ended. The kernel reports this to every client that was connected or waiting.
    pub(crate) fn close_sockets(&mut self, member: MachineId) {
        self.answer_backlog(member, None);
        let mut closed = Vec::new();
        for client in self.clients() {
            for (command, running) in client.commands() {
                let open =
                    running.channels.iter().filter(|(_, it)| it.ready().any(|to| to == member));
                closed.extend(open.map(|(&via, _)| (client.id, Body::Closed { command, via })));
            }
        }
        // a program that's always connected has no channel: its requests fail, unless they're still on their way
        for client in self.clients() {
            for request in
                client.requests.values().filter(|it| it.member == member && it.command.is_none())
            {
                let id = request.on_wire();
                let is_on_its_way = self.packets().any(|packet| {
                    packet.from == Peer::Client(client.id)
                        && matches!(packet.body, Body::Request { id: of, .. } if of == id)
                });
                closed.extend(
                    (!is_on_its_way).then_some((client.id, Body::Refused { id, delivered: true })),
                );
            }
        }
        for (client, body) in closed {
            self.send(Peer::Member(member), Peer::Client(client), body);
        }
    }
}

/// Returns the channel of a request if this process never accepted its connection, because an earlier process did.
pub(crate) fn stranger(
    world: &World,
    member: MachineId,
    from: Peer,
    request: RequestId,
) -> Option<ChannelId> {
    let client = world.client(pick!(from, Peer::Client(client) => client)?);
    let client = client.filter(|client| !client.commands.is_empty())?;
    let (command, via) = client.of_wire(request)?.command?;
    let (id, incarnation) = ((client.id, command, via), world.machine(member)?.incarnation);
    (client.connection(id, member)?.state != ConnectionState::Ready { incarnation }).then_some(id)
}

/// Returns the open call of a real program that has this ID on the network.
fn tcp_call(world: &World, caller: Peer, id: RequestId) -> Option<&Outstanding> {
    let client = world.client(pick!(caller, Peer::Client(client) => client)?)?;
    client.of_wire(id).filter(|call| call.is_over_tcp())
}

/// Returns true if a packet begins or ends a call that a real program is waiting for.
pub(crate) fn is_of_tcp_call(world: &World, packet: &Packet) -> bool {
    let (Body::Request { id, .. } | Body::Reply { id, .. } | Body::Refused { id, .. }) =
        packet.body
    else {
        return false;
    };
    [packet.from, packet.to].into_iter().any(|end| tcp_call(world, end, id).is_some())
}

/// Returns what a member's gRPC server knows when this input arrives.
pub(crate) fn grpc_state(world: &World, member: MachineId, input: &Input) -> GrpcState {
    // the messages of streams have a field for `hasleader`
    let to = pick!(input, Input::Client(to, request) if !request.is_stream() => to);
    let client = to.and_then(|to| world.client(pick!(to.caller, Peer::Client(client) => client)?));
    let is_stopping =
        matches!(input, Input::Terminate) || world.machines[member.place()].is_stopping();
    let open = || world.clients().flat_map(|client| client.requests.values());
    GrpcState {
        needs_leader: client.zip(to).is_some_and(|(client, to)| client.needs_leader(to.request)),
        is_draining: is_stopping && open().any(|call| call.member == member && call.is_over_tcp()),
    }
}

/// How long Linux waits before it sends the first packet of a connection again (`TCP_TIMEOUT_INIT`). The longer pauses after that
/// are left out.
const SYN_AGAIN: Time = Time::from_ms(1000);
