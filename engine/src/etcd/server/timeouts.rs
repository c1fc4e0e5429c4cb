//! How long requests wait, and which errors they get in the end.
//!
//! Every request carries its client's deadline. A request that is still waiting at its deadline is dropped, so a proposal without
//! a leader isn't made later. Writes also have etcd's own limit (`ServerConfig.ReqTimeout`, in `processInternalRaftRequestOnce`),
//! and so do forwarded requests. Requests that wait until this member has applied its committed entries have a shorter limit. A
//! proposal that is already under way may still be applied. Its error says what is known about the reason (`server.go`,
//! `parseProposeCtxErr`).
//!
//! Each waiting request has its own timer. When the request is answered, the timer is stopped ([`Waiter::end`]). So an expired
//! timer always belongs to a request that is still waiting, and an idle process has no such timers.

use super::{Cx, Effect, ReplyTo, RpcError, TimerToken};
use crate::base::{Peer, RequestId, Time};

/// The caller to answer, the time since when it has been waiting, and the timer that ends the wait.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Waiter {
    pub reply_to: ReplyTo,
    pub since: Time,
    pub timer: TimerToken,
}

impl Waiter {
    /// Stops the timer and returns the caller to answer.
    pub(super) fn end(self, cx: &mut Cx<'_>) -> ReplyTo {
        cx.effect(Effect::StopTimer(self.timer));
        self.reply_to
    }
}

/// The reason why a request stops waiting before its answer has come.
#[derive(Clone, Copy)]
pub(crate) enum GiveUp {
    /// The waiter's timer has expired.
    TimedOut(TimerToken),
    /// The caller no longer waits (gRPC's `RST_STREAM`, which ends the request's context).
    Cancelled(Peer, RequestId),
}

impl GiveUp {
    /// Returns true if this is the waiter that gives up.
    pub(crate) fn is_for(self, waiter: &Waiter) -> bool {
        match self {
            GiveUp::TimedOut(timer) => waiter.timer == timer,
            GiveUp::Cancelled(caller, request) => waiter.reply_to.is(caller, request),
        }
    }

    /// Ends the wait. The caller gets the error if it's still there.
    pub(crate) fn end(self, cx: &mut Cx<'_>, waiter: Waiter, error: RpcError) {
        match self {
            GiveUp::TimedOut(_) => cx.answer(waiter.reply_to, Err(error)),
            GiveUp::Cancelled(..) => _ = waiter.end(cx),
        }
    }
}
