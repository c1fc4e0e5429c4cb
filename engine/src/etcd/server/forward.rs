//! Requests that the leader has to answer: reads in [`ReadMode::Forward`](super::ReadMode), and the requests that etcd forwards
//! over HTTP. Those are the promotion of a learner (`server.go`, `PromoteMember`) and lease requests (`lease/leasehttp`).
//!
//! The answer comes back the same way. If an answer is lost, the member sends the request again. This is harmless, because
//! forwarded requests either change nothing or can only succeed once.

use super::{
    Cx, Effect, GiveUp, ReplyTo, Request, Response, RpcError, Timer, TimerToken, Waiter,
    read::READ_INDEX_RETRY, trace,
};
use crate::base::{NONE, NodeId, Time};
use std::collections::BTreeMap;

/// The requests that are waiting for another member's answer, by request ID.
#[derive(Clone, Default, Hash, Debug)]
pub(super) struct Forwards(BTreeMap<u64, Forwarded>);

/// A request that is waiting for another member's answer.
#[derive(Clone, PartialEq, Hash, Debug)]
pub(crate) struct Forwarded {
    pub waiter: Waiter,
    pub request: Request,
    /// The member that received the request; [`NONE`] while there's no leader.
    pub to: NodeId,
    /// Timer for sending the request again. `None` while no member has received it.
    retry: Option<TimerToken>,
}

impl Forwards {
    pub(crate) fn all(&self) -> &BTreeMap<u64, Forwarded> {
        &self.0
    }

    /// Forwards a request to the leader, as soon as there is one.
    pub(crate) fn forward(&mut self, cx: &mut Cx<'_>, lead: NodeId, to: ReplyTo, request: Request) {
        let request_id = cx.next_id();
        let waiter = cx.wait(to, Some(cx.request_timeout));
        let mut forwarded = Forwarded { waiter, request, to: lead, retry: None };
        if lead == NONE {
            cx.trace(|| trace::Forward::ForwardWaits { request_id });
        } else {
            cx.trace(|| trace::Forward::Forwarded { request_id, to: lead });
            forwarded.send(cx, request_id);
        }
        self.0.insert(request_id, forwarded);
    }

    /// Handles an answer. A second answer to the same request is ignored. `revision` is that of this member's store.
    pub(crate) fn answered(
        &mut self,
        cx: &mut Cx<'_>,
        (from, request_id): (NodeId, u64),
        mut result: Result<Response, RpcError>,
        revision: i64,
    ) {
        let Some(mut forwarded) = self.0.remove(&request_id) else { return };
        let error = result.as_ref().err();
        cx.trace(|| trace::Forward::ForwardAnswered { request_id, from, error: error.cloned() });
        if forwarded.request.is_for_leader() && error.is_some_and(|error| !is_final(error)) {
            // Etcd keeps asking, no matter which member is the leader.
            cx.stop_timer(forwarded.retry);
            forwarded.retry =
                Some(cx.set_timer(Timer::RetryForward(request_id), RETRY_AFTER_ERROR));
            self.0.insert(request_id, forwarded);
            return;
        }
        if let Ok(response @ (Response::LeaseKeepAlive(_) | Response::LeaseTimeToLive(_))) =
            &mut result
        {
            response.header_mut().revision = revision;
        }
        match forwarded.end(cx) {
            (to, request) if request.is_for_leader() => cx.reply(to, result),
            // the header stays as the leader wrote it, since it's the leader's store that was read
            (to, _) => cx.answer(to, result),
        }
    }

    /// Handles a change of the leader. The old leader won't answer any more, and requests that were waiting for a leader can now
    /// be sent. If this member is the new leader, returns them, so that it answers them itself.
    pub(crate) fn leader_changed(
        &mut self,
        cx: &mut Cx<'_>,
        lead: NodeId,
    ) -> BTreeMap<u64, Forwarded> {
        for forwarded in self.0.values_mut() {
            if forwarded.request.is_for_leader() && forwarded.to != lead {
                forwarded.to = NONE;
                cx.stop_timer(forwarded.retry.take());
            }
        }
        let mut requests = 0;
        for (_, lost) in self.0.extract_if(.., |_, f| f.to != NONE && f.to != lead) {
            let (to, _) = lost.end(cx);
            cx.answer(to, Err(RpcError::LeaderChanged));
            requests += 1;
        }
        if requests > 0 {
            cx.trace(|| trace::Forward::ForwardFailedLeaderChanged { requests });
        }
        if lead == cx.id {
            return std::mem::take(&mut self.0);
        }
        for (&request_id, waited) in self.0.iter_mut().filter(|(_, waited)| waited.to != lead) {
            waited.to = lead;
            cx.trace(|| trace::Forward::Forwarded { request_id, to: lead });
            waited.send(cx, request_id);
        }
        BTreeMap::new()
    }

    /// Sends the request again, because the answer may have been lost.
    pub(crate) fn retry(&mut self, cx: &mut Cx<'_>, request_id: u64) {
        let Some(forwarded) = self.0.get_mut(&request_id) else { return };
        cx.trace(|| trace::Forward::ForwardRetried { request_id, to: forwarded.to });
        forwarded.send(cx, request_id);
    }

    /// Ends the wait of a request. Returns `None` if the waiter isn't here.
    pub(crate) fn give_up(&mut self, cx: &mut Cx<'_>, why: GiveUp) -> Option<()> {
        let (request_id, left) = self.0.extract_if(.., |_, f| why.is_for(&f.waiter)).next()?;
        cx.trace(|| trace::Forward::ForwardGivenUp { request_id });
        cx.stop_timer(left.retry);
        // for etcd's own requests to a leader, the error says if there's no leader (`waitLeader`)
        let no_leader = left.to == NONE && left.request.is_for_leader();
        why.end(cx, left.waiter, if no_leader { RpcError::NoLeader } else { RpcError::Timeout });
        Some(())
    }
}

impl Forwarded {
    /// Sends the request, and sets a timer to send it again.
    fn send(&mut self, cx: &mut Cx<'_>, request_id: u64) {
        self.retry = Some(cx.set_timer(Timer::RetryForward(request_id), READ_INDEX_RETRY));
        let until = self.waiter.reply_to.deadline.min(self.waiter.since + cx.request_timeout);
        let (request, timeout) = (self.request.clone(), until.since(cx.now));
        cx.effect(Effect::Forward { to: self.to, request_id, request, timeout });
    }

    /// Stops all timers of the request, and returns the request and its caller.
    pub(super) fn end(self, cx: &mut Cx<'_>) -> (ReplyTo, Request) {
        cx.stop_timer(self.retry);
        (self.waiter.end(cx), self.request)
    }
}

/// Etcd's pause between two attempts in `LeaseRenew`.
const RETRY_AFTER_ERROR: Time = Time::from_ms(50);

/// Returns true if the leader's error is final, so that asking again for a promotion wouldn't help (etcd `PromoteMember`).
fn is_final(error: &RpcError) -> bool {
    use RpcError::*;
    matches!(error, LearnerNotReady | MemberNotFound | MemberNotLearner)
}
