//! etcd's client library, after `client/v3` and the parts of gRPC that it rests on: dialing, retries, logins and streams.
//!
//! A [`Client`] is a value, as a server is. It gets a packet, a timer or a command, and leaves its effects in a context. The
//! simulator carries them out.

mod attempt;
pub(crate) mod channel;
pub mod client;
mod command;
mod keepalive;
pub mod load;
mod login;
mod program;
mod relay;
mod requests;
pub(crate) mod stream;
pub(crate) mod trace;

pub(crate) use channel::ChannelId;
pub use client::{Client, ClientError, Outcome, Outstanding};

use super::{
    etcdctl::program::{ProgramEvent, Tag},
    server::Rules,
    transport::Body,
};
use crate::base::{ClientId, MachineId, Release, RequestId, Sink, Time};

/// What a client needs besides its own state.
pub(crate) struct Cx<'a> {
    pub now: Time,
    pub seed: u64,
    pub rules: Rules,
    /// etcdctl's default for `--command-timeout`.
    pub command_timeout: Time,
    /// The window that the members assume for a stream.
    pub window_bytes: u64,
    /// The release that the cluster began with.
    pub release: &'static Release,
    pub outside: &'a dyn Outside,
    pub out: &'a mut Output,
}

/// What a real client finds out through exchanges that aren't simulated.
pub(crate) trait Outside {
    /// The release at this address, or `None` if there's no such machine.
    fn release(&self, member: MachineId) -> Option<&'static Release>;

    /// Returns true if a ping from the client would get an answer.
    fn answers_pings(&self, client: ClientId, member: MachineId) -> bool;
}

/// What a client wants done, in order, and why.
#[derive(Clone, Default, Debug)]
pub(crate) struct Output {
    pub effects: Vec<Effect>,
    pub traces: Sink<trace::Client>,
}

/// Something that a client wants done.
#[derive(Clone, Debug)]
pub(crate) enum Effect {
    Send(MachineId, Body),
    /// Sets a timer. [`Client::timer_is_set`] gets its slot.
    Timer(Time, Timer),
    StopTimer(Slot),
}

/// Names a timer that is set: when it fires, and a number of its own.
pub(crate) type Slot = (Time, u64);

/// Why a client wakes up. A paused client keeps these, so their numbers and fields are part of the digests in links.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
#[repr(isize)]
pub(crate) enum Timer {
    /// Nothing has come on a stream for too long.
    Silence {
        client: ClientId,
        request: RequestId,
        member: MachineId,
    } = 7,
    Timeout {
        client: ClientId,
        request: RequestId,
    },
    Retry {
        client: ClientId,
        request: RequestId,
    },
    Dial {
        id: ChannelId,
        member: MachineId,
    },
    Ping {
        id: ChannelId,
        member: MachineId,
    },
    Load {
        client: ClientId,
        number: RequestId,
    },
    Wake {
        client: ClientId,
        command: RequestId,
        tag: Tag,
    },
}

impl Cx<'_> {
    fn send(&mut self, member: MachineId, body: Body) {
        self.out.effects.push(Effect::Send(member, body));
    }

    fn set_timer(&mut self, at: Time, timer: Timer) {
        self.out.effects.push(Effect::Timer(at, timer));
    }

    fn stop_timer(&mut self, slot: Slot) {
        self.out.effects.push(Effect::StopTimer(slot));
    }

    fn trace(&mut self, what: trace::Client) {
        self.out.traces.push(|| what);
    }
}

impl Client {
    /// Takes the slot of a timer that it has asked for. Returns the slot of a timer that it no longer wants.
    pub(crate) fn timer_is_set(&mut self, timer: Timer, slot: Slot) -> Option<Slot> {
        if let Timer::Wake { command, tag, .. } = timer {
            return self.going(command)?.wakes.insert(tag, slot);
        }
        let Timer::Timeout { request, .. } = timer else { return None };
        let Some(waiting) = self.requests.get_mut(&request) else { return Some(slot) };
        waiting.timeout = slot;
        None
    }

    /// Returns false if a timer comes too late for its request or command. For a ping, see [`Client::gives_up_at`].
    pub(crate) fn awaits(&self, timer: Timer) -> bool {
        match timer {
            Timer::Silence { request, member, .. } => {
                self.requests.get(&request).is_some_and(|it| it.member == member)
            }
            Timer::Timeout { request, .. } | Timer::Retry { request, .. } => {
                self.requests.contains_key(&request)
            }
            Timer::Dial { id, member } => {
                self.connection(id, member).is_some_and(|it| !it.is_ready())
            }
            Timer::Ping { .. } => false,
            Timer::Load { number: command, .. } | Timer::Wake { command, .. } => {
                self.is_running(command)
            }
        }
    }

    /// Handles a timer. Returns the request or command that it was about, or `None` if nothing has happened.
    pub(crate) fn fire(&mut self, cx: &mut Cx<'_>, timer: Timer) -> Option<RequestId> {
        match timer {
            Timer::Ping { id, member } => self.ping(cx, id, member).then_some(id.1),
            _ if !self.awaits(timer) => None,
            Timer::Silence { request, member, .. } => {
                self.stream(request, member)?.silence = None;
                self.proceed(cx, request, |it| {
                    it.refused(request, Some(ClientError::ConnectionLost))
                });
                Some(request)
            }
            Timer::Timeout { request, .. } => {
                self.proceed(cx, request, |it| {
                    it.finish(request, Err(ClientError::DeadlineExceeded))
                });
                Some(request)
            }
            Timer::Retry { request, .. } => self.send_again(cx, request),
            Timer::Dial { id, member } => self.dial(cx, id, member).map(|()| id.1),
            Timer::Load { number, .. } => self.send_load(cx, number),
            Timer::Wake { command, tag, .. } => {
                self.going(command)?.wakes.remove(&tag);
                self.notify_program(cx, command, ProgramEvent::Woken(tag));
                Some(command)
            }
        }
    }
}
