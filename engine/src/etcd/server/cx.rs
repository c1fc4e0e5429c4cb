//! The context that every part of a process needs besides its own state: the time, new IDs, and the output for effects and
//! traces. With it, a part can set timers, write and reply without knowing the server.

use super::{
    DiskToken, Effect, Failpoint, Output, ReplyTo, Response, RpcError, Timer, TimerToken, Trace,
    Waiter, Write, ids::IdGenerator, trace,
};
use crate::base::{DiskOp, NodeId, Release, Term, Time};

/// The context of one input.
pub(crate) struct Cx<'a> {
    pub now: Time,
    /// The time by the machine's own clock, which may run fast or slow.
    pub clock: Time,
    pub out: &'a mut Output,
    /// This member's ID.
    pub id: NodeId,
    pub cluster_id: u64,
    pub release: &'static Release,
    /// The term that responses report: that of the last applied entry.
    pub reported_term: Term,
    /// When this process started, by the machine's own clock.
    pub begun: Time,
    pub request_timeout: Time,
    pub grpc: super::GrpcState,
    /// The server takes these back after the input.
    pub counters: Counters,
}

/// The last request ID, disk write and timer of a process.
#[derive(Clone, Hash, Debug)]
pub(crate) struct Counters {
    ids: IdGenerator,
    writes: u64,
    timers: u64,
}

impl Counters {
    pub(crate) fn new(member: NodeId, now: Time) -> Counters {
        Counters { ids: IdGenerator::new(member, now), writes: 0, timers: 0 }
    }
}

impl Cx<'_> {
    /// Records a trace, if tracing is on.
    pub(crate) fn trace<T: Into<Trace>>(&mut self, make: impl FnOnce() -> T) {
        self.out.trace(make);
    }

    /// Marks that the process has reached this failpoint, where it may be set to crash.
    pub(crate) fn reach(&mut self, at: Failpoint) {
        self.out.reach(at);
    }

    /// Requests an effect.
    pub(crate) fn effect(&mut self, effect: Effect) {
        self.out.effects.push(effect);
    }

    /// Sends a response whose header is already complete, or an error.
    pub(crate) fn answer(&mut self, to: ReplyTo, result: Result<Response, RpcError>) {
        match result {
            // members have no streams between each other
            Ok(response) if response.is_streamed() && to.is_client() => {
                self.effect(Effect::Push(to, Box::new(response)))
            }
            result => {
                if to.is_client() {
                    let (method, took) = (to.method, self.now.since(to.arrived));
                    let code = result.as_ref().err().map(RpcError::code);
                    self.trace(|| trace::Propose::Handled { method, code, took });
                }
                self.effect(Effect::Reply(to, result));
            }
        }
    }

    /// Fills in the response header (`v3rpc/header.go`) and sends the response.
    pub(crate) fn reply(&mut self, to: ReplyTo, mut result: Result<Response, RpcError>) {
        if let Ok(response) = &mut result {
            let header = response.header_mut();
            header.cluster_id = self.cluster_id;
            header.member_id = self.id;
            header.raft_term = self.reported_term;
        }
        self.answer(to, result);
    }

    pub(crate) fn next_id(&mut self) -> u64 {
        self.counters.ids.next_id()
    }

    pub(crate) fn next_token(&mut self, what: Write) -> DiskToken {
        self.counters.writes += 1;
        DiskToken { number: self.counters.writes, what }
    }

    /// Starts a disk write.
    pub(crate) fn write(&mut self, what: Write, ops: Vec<DiskOp>) -> DiskToken {
        let token = self.next_token(what);
        self.effect(Effect::Disk(token, ops));
        token
    }

    pub(crate) fn set_timer(&mut self, what: Timer, after: Time) -> TimerToken {
        self.counters.timers += 1;
        let token = TimerToken { number: self.counters.timers, what };
        self.effect(Effect::Timer { token, after });
        token
    }

    /// Sets a timer for the next run of a loop that has run once per `every` since the process started.
    pub(crate) fn set_loop_timer(&mut self, what: Timer, every: Time) -> TimerToken {
        self.set_timer(what, Time(every.us() - self.clock.since(self.begun).us() % every.us()))
    }

    /// Stops a timer, if it's set.
    pub(crate) fn stop_timer(&mut self, timer: Option<TimerToken>) {
        if let Some(timer) = timer {
            self.effect(Effect::StopTimer(timer));
        }
    }

    /// Registers a waiter. It times out with the client's deadline, or after `most` if that comes first.
    pub(crate) fn wait(&mut self, to: ReplyTo, most: Option<Time>) -> Waiter {
        let left = to.deadline.since(self.now);
        let timer = self.set_timer(Timer::Deadline, most.map_or(left, |most| left.min(most)));
        Waiter { reply_to: to, since: self.now, timer }
    }
}
