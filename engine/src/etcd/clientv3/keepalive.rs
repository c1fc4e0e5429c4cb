//! An open connection that has fallen silent, after gRPC's `http2Client.keepalive`.
//!
//! A cut link or a paused process breaks no connection: nothing comes back, and the client keeps sending. While the client is
//! waiting for an answer, it pings a silent connection. If nothing comes back, it gives up the connection and dials again. With
//! its usual timeout of 5 s, etcdctl never gets that far. A program that's always connected loses its share of requests until
//! then.

use super::{ChannelId, Client, ClientError, Cx, Outside, Timer, stream::KEEPALIVE};
use crate::base::{MachineId, Time};

impl Client {
    /// Schedules a ping for the connection that a request with this deadline is sent over, in case it stays silent.
    pub(super) fn watch_connection(
        &mut self,
        cx: &mut Cx<'_>,
        id: ChannelId,
        member: MachineId,
        deadline: Time,
    ) {
        let keeps_running = self.commands.get(&id.1).is_some_and(|it| it.load().is_some());
        let Some(connection) = self.connection_mut(id, member) else { return };
        if !connection.is_watched && (keeps_running || deadline > connection.last_read + KEEPALIVE)
        {
            connection.is_watched = true;
            let due = (connection.last_read + PING_AFTER).max(cx.now);
            cx.set_timer(due, Timer::Ping { id, member });
        }
    }

    /// Pings a silent connection, or checks whether the last ping was answered in time. Returns true if the connection is given up.
    pub(super) fn ping(&mut self, cx: &mut Cx<'_>, id: ChannelId, member: MachineId) -> bool {
        if self.gives_up_at(cx.outside, id, member).is_some_and(|end| end <= cx.now) {
            self.closed(cx, id, member, &ClientError::Silent);
            return true;
        }
        let waits = !self.requests_over(id, member).is_empty();
        let Some(connection) = self.connection_mut(id, member) else { return false };
        connection.is_watched = waits && connection.is_ready();
        if connection.is_watched {
            if cx.outside.answers_pings(id.0, member) {
                connection.last_read = cx.now;
            }
            let silent = cx.now.since(connection.last_read);
            let next = if silent < PING_AFTER { PING_AFTER } else { KEEPALIVE };
            let due = (connection.last_read + next).max(cx.now + Time(1));
            cx.set_timer(due, Timer::Ping { id, member });
        }
        false
    }

    /// When an open but silent connection is given up, if the client is waiting for something from it.
    pub(crate) fn gives_up_at(
        &self,
        outside: &dyn Outside,
        id: ChannelId,
        member: MachineId,
    ) -> Option<Time> {
        let connection = self.connection(id, member).filter(|it| it.is_ready())?;
        let is_silent =
            !outside.answers_pings(self.id, member) && !self.requests_over(id, member).is_empty();
        is_silent.then_some(connection.last_read + KEEPALIVE)
    }
}

/// The shortest `--keepalive-time` that gRPC accepts; etcdctl asks for 2 s.
const PING_AFTER: Time = Time::from_ms(10_000);
