//! The connections of a new etcdctl to its endpoints, after gRPC's `addrConn` and its balancer `round_robin`, as clientv3 uses
//! them.
//!
//! Every etcdctl is a new process without any connections. It connects to all its endpoints at once, and its first request goes
//! to the first endpoint that's ready. An endpoint that stays silent (a cut link, a paused process, one that doesn't serve yet)
//! isn't used, and it costs nothing as long as another one answers. An endpoint that refuses is tried again after a pause that
//! gets longer each time. While no endpoint is ready, requests wait, until they time out if necessary.
//!
//! One exchange stands for the handshakes of TCP and HTTP/2. Left out: resolving names, and TLS except for its failures. `keepalive` handles connections
//! that fall silent.

use super::client::ClientError;
use crate::{
    base::{MachineId, NOWHERE, Rng, Time, collections::small::SmallMap},
    etcd::etcdctl::Via,
    sim::{
        ids::{ClientId, Peer, RequestId},
        moment::Event,
        network::packet::Body,
        queue::Due,
        trace,
        world::World,
    },
};

/// The connections to a set of endpoints. Requests can use any of them.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub struct Channel {
    connections: Vec<Connection>,
    /// Which of the ready connections is next.
    next: u64,
    /// How many connection attempts have ended. Seeds the choice of the next connection.
    changes: u64,
    /// The client's error if a certificate was the reason for the last refusal.
    pub(crate) handshake_error: Option<&'static str>,
}

/// A connection to one endpoint.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Connection {
    pub member: MachineId,
    pub state: ConnectionState,
    /// How many attempts have failed in a row.
    failures: u32,
    /// When something last came over the connection.
    pub(crate) heard: Time,
    /// A ping is scheduled in case the connection stays silent.
    pub(super) is_watched: bool,
}

/// The state of a connection, in gRPC's words.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ConnectionState {
    /// No answer has come yet.
    Connecting,
    /// The connection is open, with this incarnation of the member's process.
    Ready { incarnation: u32 },
    /// The connection was refused. gRPC backs off, then tries again.
    TransientFailure,
}

impl Connection {
    pub(crate) fn is_ready(&self) -> bool {
        matches!(self.state, ConnectionState::Ready { .. })
    }
}

/// Identifies a channel: the client, its command, and which of the command's channels it is.
pub type ChannelId = (ClientId, RequestId, Via);

impl Channel {
    /// Creates connections to these endpoints. None of them is open yet.
    pub(crate) fn new(endpoints: &[MachineId]) -> Channel {
        let mut connections: Vec<Connection> = Vec::new();
        for member in endpoints {
            if connections.iter().all(|connection| connection.member != *member) {
                // no process ever listens at some addresses
                let state = match *member {
                    NOWHERE => ConnectionState::TransientFailure,
                    _ => ConnectionState::Connecting,
                };
                connections.push(Connection {
                    member: *member,
                    state,
                    failures: 0,
                    heard: Time(0),
                    is_watched: false,
                });
            }
        }
        Channel { connections, ..Channel::default() }
    }

    /// All connections, in the order of the endpoints.
    pub fn connections(&self) -> &[Connection] {
        &self.connections
    }

    /// Returns true if all endpoints have refused.
    pub(super) fn is_refused(&self) -> bool {
        let failed =
            |c: &Connection| c.failures > 0 || c.state == ConnectionState::TransientFailure;
        self.connections.iter().all(failed)
    }

    /// How many endpoints there are.
    pub(crate) fn len(&self) -> usize {
        self.connections.len()
    }

    pub(crate) fn to(&mut self, member: MachineId) -> Option<&mut Connection> {
        self.connections.iter_mut().find(|connection| connection.member == member)
    }

    /// Picks the endpoint for the next attempt; `None` while no endpoint is ready.
    pub(crate) fn pick(&mut self) -> Option<MachineId> {
        let ready: Vec<MachineId> = self.ready().collect();
        let at = self.next.checked_rem(ready.len() as u64)?;
        self.next += 1;
        ready.get(at as usize).copied()
    }

    pub(crate) fn is_dialing(&self, member: MachineId) -> bool {
        self.connections.iter().any(|c| c.member == member && !c.is_ready())
    }

    fn ready(&self) -> impl Iterator<Item = MachineId> + '_ {
        self.connections.iter().filter(|c| c.is_ready()).map(|connection| connection.member)
    }
}

impl World {
    /// Opens a command's connections to these endpoints, unless they exist already.
    pub(crate) fn open(&mut self, id: ChannelId, endpoints: &[MachineId]) {
        let (client, command, via) = id;
        // no process listens at the address of a machine that doesn't exist
        let there = |id: &MachineId| if self.machine(*id).is_some() { *id } else { NOWHERE };
        let endpoints: Vec<MachineId> = endpoints.iter().map(there).collect();
        let Some(channels) = self.channels(client, command) else { return };
        if channels.contains_key(&via) {
            return;
        }
        let channel = Channel::new(&endpoints);
        let members: Vec<MachineId> = channel.connections.iter().map(|c| c.member).collect();
        channels.insert(via, channel);
        let there = members.into_iter().filter(|member| *member != NOWHERE);
        there.for_each(|member| self.dial(id, member));
    }

    fn channels(
        &mut self,
        client: ClientId,
        command: RequestId,
    ) -> Option<&mut SmallMap<Via, Channel>> {
        let running = self.client_mut(client)?.commands.get_mut(&command)?;
        Some(&mut running.channels)
    }

    pub(crate) fn channel(&mut self, (client, command, via): ChannelId) -> Option<&mut Channel> {
        self.channels(client, command)?.get_mut(&via)
    }

    pub(crate) fn connection(&mut self, id: ChannelId, to: MachineId) -> Option<&mut Connection> {
        self.channel(id)?.to(to)
    }

    fn dial(&mut self, (client, command, via): ChannelId, member: MachineId) {
        self.send(Peer::Client(client), Peer::Member(member), Body::Connect { command, via });
    }

    /// Handles a client's new connection. If the process is paused or doesn't serve clients yet, the connection waits: the kernel
    /// has accepted it, but no answer comes.
    pub(crate) fn connect(&mut self, member: MachineId, id: ChannelId) {
        if self.refuses_handshake(member, id) {
            return;
        }
        let machine = self.machine_mut(member);
        if !machine.backlog.contains(&id) {
            machine.backlog.push(id);
        }
        self.accept(member);
    }

    /// Answers the connections that are waiting, if the process serves clients.
    pub(crate) fn accept(&mut self, member: MachineId) {
        let machine = self.machine_mut(member);
        if machine.backlog.is_empty() || !machine.serves() {
            return;
        }
        let incarnation = Some(machine.incarnation);
        for (client, command, via) in std::mem::take(&mut machine.backlog) {
            let body = Body::Connected { command, via, incarnation };
            self.send(Peer::Member(member), Peer::Client(client), body);
        }
    }

    /// Handles the result of a client's attempt to connect.
    pub(crate) fn connected(&mut self, id: ChannelId, member: MachineId, incarnation: Option<u32>) {
        let (seed, now, (client, command, _)) = (self.scenario.seed, self.now, id);
        let Some(channel) = self.channel(id) else { return };
        channel.changes += 1;
        let mut rng = Rng::stream(seed, "pick", client << 32 | command << 8 | channel.changes);
        let Some(connection) = channel.to(member) else { return };
        let what = match incarnation {
            Some(incarnation) => {
                connection.state = ConnectionState::Ready { incarnation };
                connection.failures = 0;
                (connection.heard, connection.is_watched) = (now, false);
                let ready = channel.ready().count() as u64;
                channel.next = rng.below(ready);
                trace::Client::Connected { client, command, member }
            }
            None => {
                connection.state = ConnectionState::TransientFailure;
                let after = backoff(connection.failures, &mut rng);
                connection.failures += 1;
                self.queue.push(now + after, self.moment, Due::Dial { id, member });
                trace::Client::ConnectionRefused { client, command, member, after }
            }
        };
        self.tell(what);
        self.send_waiting(id);
    }

    /// Handles a broken connection: its process has ended, or nothing comes over it. gRPC connects again at once.
    pub(super) fn closed(&mut self, id: ChannelId, member: MachineId, why: &ClientError) {
        let (client, command, _) = id;
        let Some(connection) = self.connection(id, member).filter(|c| c.is_ready()) else { return };
        connection.state = ConnectionState::Connecting;
        self.tell(trace::Client::Disconnected { client, command, member });
        self.dial(id, member);
        for request in self.requests_over(id, member) {
            self.client_next(client, request, |c| c.refused(request, Some(why.clone())));
        }
    }

    /// Tries to connect again. Returns `None` if that's no longer needed.
    pub(crate) fn redial(&mut self, id: ChannelId, member: MachineId) -> Option<Event> {
        let connection = self.connection(id, member)?;
        if connection.is_ready() {
            return None;
        }
        connection.state = ConnectionState::Connecting;
        self.dial(id, member);
        Some(Event::Dial { client: id.0, member })
    }

    /// Schedules another attempt after the packet that opens a connection was lost. TCP sends it again.
    pub(crate) fn connect_again(&mut self, id: ChannelId, member: MachineId) {
        let due = Due::Dial { id, member };
        self.queue.push(self.now + SYN_AGAIN, self.moment, due);
    }

    /// Returns the requests that were sent to a member over this channel; with `NOWHERE`, those that wait for an endpoint.
    pub(super) fn requests_over(&self, id: ChannelId, member: MachineId) -> Vec<RequestId> {
        let (client, command, via) = id;
        let all = self.client(client).into_iter().flat_map(|state| state.requests.values());
        let over = all.filter(|r| r.member == member && r.command == Some((command, via)));
        over.map(|waiting| waiting.id).collect()
    }

    /// Sends the requests that were waiting for an endpoint.
    pub(super) fn send_waiting(&mut self, id @ (client, command, via): ChannelId) {
        for request in self.requests_over(id, NOWHERE) {
            let Some(state) = self.client_mut(client) else { return };
            if state.requests.get(&request).is_some_and(|waiting| waiting.attempts == 0) {
                continue;
            }
            let Some(member) = state.pick(request, Some((command, via))) else { continue };
            let Some(waiting) = state.requests.get_mut(&request) else { continue };
            waiting.member = member;
            // the client may have added to its stream while it was waiting for an endpoint
            let again =
                waiting.stream.reset_for_reopening().unwrap_or_else(|| waiting.request.clone());
            self.client_send(client, request, again);
        }
    }

    /// Returns the channel of a request if this process never accepted its connection, because an earlier process did.
    pub(crate) fn stranger(
        &self,
        member: MachineId,
        from: Peer,
        request: RequestId,
    ) -> Option<ChannelId> {
        let Peer::Client(client) = from else { return None };
        let state = self.client(client)?;
        let (command, via) = state.of_wire(request)?.command?;
        let channel = state.commands.get(&command)?.channels.get(&via)?;
        let connection = channel.connections.iter().find(|c| c.member == member)?;
        let incarnation = self.machine(member)?.incarnation;
        let strange = connection.state != ConnectionState::Ready { incarnation };
        strange.then_some((client, command, via))
    }

    /// Returns true if the request comes from a member, or from a client's program that's always connected.
    pub(crate) fn is_by_itself(&self, from: Peer, request: RequestId) -> bool {
        let Peer::Client(client) = from else { return true };
        let waiting = self.client(client).and_then(|state| state.of_wire(request));
        waiting.is_some_and(|waiting| waiting.command.is_none())
    }

    /// Closes all connections of a process that has ended. The kernel reports this to every client that was connected or waiting.
    pub(crate) fn close_connections(&mut self, member: MachineId) {
        let waited = std::mem::take(&mut self.machine_mut(member).backlog);
        for (client, command, via) in waited {
            let body = Body::Connected { command, via, incarnation: None };
            self.send(Peer::Member(member), Peer::Client(client), body);
        }
        let mut open: Vec<ChannelId> = Vec::new();
        for client in self.clients.values() {
            for (command, running) in &client.commands {
                for (via, channel) in &running.channels {
                    if channel.ready().any(|ready| ready == member) {
                        open.push((client.id, *command, *via));
                    }
                }
            }
        }
        for (client, command, via) in open {
            let body = Body::Closed { command, via };
            self.send(Peer::Member(member), Peer::Client(client), body);
        }
    }
}

/// Returns how long gRPC waits before it tries again (`backoff.DefaultConfig`): 1 s at first, then 1.6 times as long each time,
/// up to 120 s. From the second time on, a random fifth is added or subtracted at most.
fn backoff(failures: u32, rng: &mut Rng) -> Time {
    let mut us = 1_000_000u64;
    for _ in 0..failures {
        us = (us * 8 / 5).min(120_000_000);
    }
    match failures {
        0 => Time(us),
        _ => Time(us * rng.between(800, 1200) / 1000),
    }
}

/// How long Linux waits before it sends the first packet of a connection again (`TCP_TIMEOUT_INIT`). The longer pauses after that
/// are left out.
const SYN_AGAIN: Time = Time::from_ms(1000);
