//! An open connection that has fallen silent, after gRPC's `http2Client.keepalive`.
//!
//! A cut link or a paused process breaks no connection: nothing comes back, and the client keeps sending. While the client is
//! waiting for an answer, it pings a silent connection. If nothing comes back, it gives up the connection and dials again. With
//! its usual timeout of 5 s, etcdctl never gets that far. A program that's always connected loses its share of requests until
//! then.

use super::{channel::ChannelId, client::ClientError, stream::KEEPALIVE};
use crate::{
    base::{MachineId, Time},
    sim::{
        ids::{ClientId, Peer, RequestId},
        moment::Event,
        queue::Due,
        world::World,
    },
};

impl World {
    /// Schedules a ping for the connection that a request is sent over, in case it stays silent.
    pub(super) fn expect_word(&mut self, client: ClientId, request: RequestId, member: MachineId) {
        let Some((id, deadline)) = self.sent_over(client, request) else { return };
        let keeps_running = self.client(client).is_some_and(|state| state.is_load(id.1));
        let Some(connection) = self.connection(id, member) else {
            return;
        };
        if !connection.is_watched && (keeps_running || deadline > connection.heard + KEEPALIVE) {
            connection.is_watched = true;
            let at = (connection.heard + PING_AFTER).max(self.now);
            self.queue.push(at, self.moment, Due::Ping { id, member });
        }
    }

    /// Notes that something came over the connection of this request.
    pub(crate) fn heard(&mut self, client: ClientId, request: RequestId, member: MachineId) {
        let now = self.now;
        let Some((id, _)) = self.sent_over(client, request) else { return };
        if let Some(connection) = self.connection(id, member) {
            connection.heard = now;
        }
    }

    fn sent_over(&self, client: ClientId, request: RequestId) -> Option<(ChannelId, Time)> {
        let waiting = self.client(client)?.requests.get(&request)?;
        let (command, via) = waiting.command?;
        Some(((client, command, via), waiting.deadline))
    }

    /// Pings a silent connection, or checks whether the last ping was answered in time. Returns `None` unless the connection is
    /// given up.
    pub(crate) fn ping(&mut self, id: ChannelId, member: MachineId) -> Option<Event> {
        if self.gives_up_at(id, member).is_some_and(|end| end <= self.now) {
            self.closed(id, member, &ClientError::Silent);
            return Some(Event::Dial { client: id.0, member });
        }
        let (now, waits) = (self.now, self.waits_for(id, member));
        let answers = self.answers_pings(id.0, member);
        let connection = self.connection(id, member)?;
        connection.is_watched = waits && connection.is_ready();
        if !connection.is_watched {
            return None;
        }
        if answers {
            connection.heard = now;
        }
        let silent = now.since(connection.heard);
        let next = if silent < PING_AFTER { PING_AFTER } else { KEEPALIVE };
        let at = (connection.heard + next).max(now + Time(1));
        self.queue.push(at, self.moment, Due::Ping { id, member });
        None
    }

    /// When an open but silent connection is given up, if the client is waiting for something from it.
    pub(crate) fn gives_up_at(&self, id: ChannelId, member: MachineId) -> Option<Time> {
        let (client, command, via) = id;
        let running = self.client(client)?.commands.get(&command)?;
        let mut connections = running.channels.get(&via)?.connections().iter();
        let connection = connections.find(|c| c.member == member && c.is_ready())?;
        let is_silent = self.waits_for(id, member) && !self.answers_pings(client, member);
        is_silent.then_some(connection.heard + KEEPALIVE)
    }

    /// Returns true if pings get an answer. A running process answers them by itself, however long it takes to handle a request.
    fn answers_pings(&self, client: ClientId, member: MachineId) -> bool {
        let (client, peer) = (Peer::Client(client), Peer::Member(member));
        let passes = |from, to| !self.network.is_cut(from, to) && !self.network.is_held(from, to);
        let runs =
            self.machine(member).is_some_and(|machine| machine.is_up() && !machine.is_paused());
        runs && passes(client, peer) && passes(peer, client)
    }

    fn waits_for(&self, id: ChannelId, member: MachineId) -> bool {
        !self.requests_over(id, member).is_empty()
    }
}

/// The shortest `--keepalive-time` that gRPC accepts; etcdctl asks for 2 s.
const PING_AFTER: Time = Time::from_ms(10_000);
