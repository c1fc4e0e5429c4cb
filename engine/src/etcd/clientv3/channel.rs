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

use super::{Client, ClientError, Cx, Outstanding, Timer, trace};
use crate::{
    base::{ClientId, MachineId, NOWHERE, RequestId, Rng, Time},
    etcd::{etcdctl::Via, transport::Body},
};

/// The connections to a set of endpoints. Requests can use any of them.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub(crate) struct Channel {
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
    pub(super) last_read: Time,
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
pub(crate) type ChannelId = (ClientId, RequestId, Via);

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
                    last_read: Time(0),
                    is_watched: false,
                });
            }
        }
        Channel { connections, ..Channel::default() }
    }

    /// All connections, in the order of the endpoints.
    pub(crate) fn connections(&self) -> &[Connection] {
        &self.connections
    }

    /// Returns true if all endpoints have refused.
    pub(super) fn is_refused(&self) -> bool {
        let failed =
            |c: &Connection| c.failures > 0 || c.state == ConnectionState::TransientFailure;
        self.connections.iter().all(failed)
    }

    /// Picks the endpoint for the next attempt; `None` while no endpoint is ready.
    pub(crate) fn pick(&mut self) -> Option<MachineId> {
        let ready: Vec<MachineId> = self.ready().collect();
        let at = self.next.checked_rem(ready.len() as u64)?;
        self.next += 1;
        ready.get(at as usize).copied()
    }

    pub(crate) fn ready(&self) -> impl Iterator<Item = MachineId> + '_ {
        self.connections.iter().filter(|c| c.is_ready()).map(|connection| connection.member)
    }
}

impl Client {
    /// Opens a command's connections to these endpoints, unless they exist already.
    pub(super) fn open(
        &mut self,
        cx: &mut Cx<'_>,
        command: RequestId,
        via: Via,
        endpoints: &[MachineId],
    ) {
        let running = self.commands.get_mut(&command);
        let Some(running) = running.filter(|it| !it.channels.contains_key(&via)) else { return };
        // no process listens at the address of a machine that doesn't exist
        let there = |id: &MachineId| cx.outside.release(*id).map_or(NOWHERE, |_| *id);
        let channel = Channel::new(&endpoints.iter().map(there).collect::<Vec<_>>());
        for connection in channel.connections.iter().filter(|it| it.member != NOWHERE) {
            cx.send(connection.member, Body::Connect { command, via });
        }
        running.channels.insert(via, channel);
    }

    pub(crate) fn channel(&mut self, (_, command, via): ChannelId) -> Option<&mut Channel> {
        self.commands.get_mut(&command)?.channels.get_mut(&via)
    }

    pub(crate) fn connection(
        &self,
        (_, command, via): ChannelId,
        to: MachineId,
    ) -> Option<&Connection> {
        let channel = self.commands.get(&command)?.channels.get(&via)?;
        channel.connections.iter().find(|it| it.member == to)
    }

    pub(super) fn connection_mut(
        &mut self,
        id: ChannelId,
        to: MachineId,
    ) -> Option<&mut Connection> {
        self.channel(id)?.connections.iter_mut().find(|it| it.member == to)
    }

    /// Tries to connect again.
    pub(super) fn dial(
        &mut self,
        cx: &mut Cx<'_>,
        id @ (_, command, via): ChannelId,
        member: MachineId,
    ) -> Option<()> {
        self.connection_mut(id, member)?.state = ConnectionState::Connecting;
        cx.send(member, Body::Connect { command, via });
        Some(())
    }

    /// Handles the result of an attempt to connect.
    pub(super) fn connected(
        &mut self,
        cx: &mut Cx<'_>,
        id @ (client, command, _): ChannelId,
        member: MachineId,
        incarnation: Option<u32>,
    ) -> Option<()> {
        let channel = self.channel(id)?;
        channel.changes += 1;
        let mut rng = Rng::stream(cx.seed, "pick", client << 32 | command << 8 | channel.changes);
        let connection = channel.connections.iter_mut().find(|it| it.member == member)?;
        if let Some(incarnation) = incarnation {
            connection.state = ConnectionState::Ready { incarnation };
            (connection.failures, connection.last_read, connection.is_watched) = (0, cx.now, false);
            channel.next = rng.below(channel.ready().count() as u64);
            cx.trace(trace::Client::Connected { client, command, member });
        } else {
            connection.state = ConnectionState::TransientFailure;
            let after = backoff(connection.failures, &mut rng);
            connection.failures += 1;
            cx.set_timer(cx.now + after, Timer::Dial { id, member });
            cx.trace(trace::Client::ConnectionRefused { client, command, member, after });
        }
        self.send_waiting(cx, id);
        Some(())
    }

    /// Handles a broken connection: its process has ended, or nothing comes over it. gRPC connects again at once.
    pub(super) fn closed(
        &mut self,
        cx: &mut Cx<'_>,
        id @ (client, command, _): ChannelId,
        member: MachineId,
        why: &ClientError,
    ) -> Option<()> {
        self.connection(id, member).filter(|it| it.is_ready())?;
        cx.trace(trace::Client::Disconnected { client, command, member });
        self.dial(cx, id, member);
        for request in self.requests_over(id, member) {
            self.proceed(cx, request, |it| it.refused(request, Some(why.clone())));
        }
        Some(())
    }

    /// Returns the requests that were sent to a member over this channel; with `NOWHERE`, those that wait for an endpoint.
    pub(super) fn requests_over(
        &self,
        (_, command, via): ChannelId,
        member: MachineId,
    ) -> Vec<RequestId> {
        let is_it = |it: &&Outstanding| it.member == member && it.command == Some((command, via));
        self.requests.values().filter(is_it).map(|waiting| waiting.id).collect()
    }

    /// Sends the requests that were waiting for an endpoint.
    pub(super) fn send_waiting(&mut self, cx: &mut Cx<'_>, id @ (_, command, via): ChannelId) {
        for request in self.requests_over(id, NOWHERE) {
            if self.requests.get(&request).is_some_and(|waiting| waiting.attempts == 0) {
                continue;
            }
            let Some(member) = self.pick(request, Some((command, via))) else { continue };
            let Some(waiting) = self.requests.get_mut(&request) else { continue };
            waiting.member = member;
            // the client may have added to its stream while it was waiting for an endpoint
            let again =
                waiting.stream.reset_for_reopening().unwrap_or_else(|| waiting.request.clone());
            self.send(cx, request, again);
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
