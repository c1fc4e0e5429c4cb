//! A stream from a member to a client: one request whose responses keep coming.
//!
//! The stream uses one TCP connection, so no message gets lost or overtakes another. Messages held back by a cut link arrive when
//! the link is mended, and messages that arrive early wait for the ones before them. The stream ends with the process at its
//! other end, or when the client has had no sign of life for too long, as with gRPC's keepalive (`keepalive.ClientParameters`).
//! The client then continues at another endpoint, as with any broken connection.
//!
//! Left out: the pings themselves. An open connection answers them, and nothing else depends on them.

use super::{Client, Cx, Outstanding, Slot};
use crate::{
    base::{MachineId, NOWHERE, RequestId, Time, collections::in_order::InOrder},
    etcd::{
        etcdctl::{
            ProgramEvent,
            watching::{self, Watching},
        },
        server::{Request, Response},
        transport::Body,
    },
};

/// The stream of one request that was sent to one member. It's open as soon as the member has sent the first message.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub struct Stream {
    /// How many messages the member has sent.
    pub(crate) sent: u64,
    /// The incarnation of the process that sends the messages.
    pub(crate) incarnation: u32,
    messages: InOrder<Response>,
    /// The messages that the last packet delivered, in order: one, none, or several if it filled a gap.
    arrived: Vec<Response>,
    /// The queue slot of the keepalive timeout, which runs while the link is cut.
    pub(crate) silence: Option<Slot>,
    /// How many further messages the client has sent.
    written: u64,
    /// How many bytes the client has read since its last window update.
    read: u64,
    /// The watches, if this is a watch stream.
    pub(super) watching: Watching,
}

impl Stream {
    /// The messages that the last packet delivered, in the order in which they were sent.
    pub fn arrived(&self) -> &[Response] {
        &self.arrived
    }

    /// The watches, if this is a watch stream.
    pub fn watches(&self) -> &[watching::One] {
        self.watching.all()
    }

    /// How many messages the client has received.
    pub fn got(&self) -> u64 {
        self.messages.delivered
    }

    /// Resets the stream so that it can be opened again, perhaps at another member. Returns the request that resumes its watches,
    /// if it has any.
    pub(super) fn reset_for_reopening(&mut self) -> Option<Request> {
        *self = Stream { watching: std::mem::take(&mut self.watching), ..Stream::default() };
        self.watching.resume()
    }
}

impl Outstanding {
    /// gRPC sends a window update after a quarter of the window was read.
    pub(super) fn update_window(&mut self, cx: &mut Cx<'_>) {
        if self.stream.read >= (cx.window_bytes / 4).max(1) && !self.is_stalled() {
            let bytes = std::mem::take(&mut self.stream.read);
            cx.send(self.member, Body::Window { id: self.on_wire(), bytes });
        }
    }
}

impl Client {
    /// The stream of a request, if the request is at this member.
    pub(crate) fn stream(&mut self, request: RequestId, member: MachineId) -> Option<&mut Stream> {
        self.requests.get_mut(&request).filter(|it| it.member == member).map(|it| &mut it.stream)
    }

    /// Handles a message of a stream, and passes what can be read now to the stream's program.
    pub(super) fn pushed(
        &mut self,
        cx: &mut Cx<'_>,
        member: MachineId,
        on_wire: RequestId,
        number: u64,
        response: Response,
    ) -> Option<()> {
        let (id, command) = self.of_wire(on_wire).map(|it| (it.id, it.command))?;
        let stream = self.stream(id, member)?;
        stream.arrived = stream.messages.arrive(number - 1, response);
        for response in &stream.arrived {
            if let Response::Watch(response) = response {
                stream.watching.received(response);
                stream.read += response.size() as u64;
            }
        }
        let waiting = self.requests.get_mut(&id)?;
        waiting.update_window(cx);

        let (command, _) = command?;
        for response in waiting.stream.arrived.clone() {
            let tag = self.going(command)?.tag_of(id)?;
            self.notify_program(cx, command, ProgramEvent::Streamed(tag, &response));
        }
        Some(())
    }

    /// Sends another message on a stream that the client has already opened.
    pub(super) fn send_on_stream(
        &mut self,
        cx: &mut Cx<'_>,
        id: RequestId,
        request: Request,
    ) -> Option<()> {
        let token = self.token_of(self.requests.get(&id)?);
        let waiting = self.requests.get_mut(&id)?;
        if let Request::Watch(watch) = &request {
            waiting.stream.watching.sent(watch);
        }
        // otherwise the request that opens the stream will include this message, if it still matters then
        if waiting.member != NOWHERE && !waiting.is_resting {
            waiting.stream.written += 1;
            let (id, number) = (waiting.on_wire(), waiting.stream.written);
            cx.send(waiting.member, Body::Say { id, number, request, token });
        }
        Some(())
    }
}

/// How long a client waits for a sign of life before it gives up the connection. gRPC pings every 10 s, because it accepts no
/// shorter `--keepalive-time` (etcdctl asks for 2 s), and then waits for `--keepalive-timeout`, 6 s.
pub(crate) const KEEPALIVE: Time = Time::from_ms(16_000);

/// The deadline of a stream that has none.
pub(crate) const FOREVER: Time = Time(1 << 50);
