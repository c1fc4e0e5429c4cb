//! The lease service and the loop that revokes expired leases, after `v3_server.go`, `LeaseRenew`, `leaseTimeToLive`, and
//! `server.go`, `revokeExpiredLeases`.
//!
//! Only the leader knows how much time a lease has left, so the other members forward these requests. If a leader hasn't ticked
//! for a while, because its disk or its machine is slow, another member may have replaced it. So it asks a quorum first.

use super::{Applied, Cx, ReplyTo, Response, RpcError, Timer, TimerToken, api::messages::*};
use crate::{
    base::{Peer, RequestId, Time},
    etcd::lease::{self, Checkpoint, LeaseId, Lessor, primary::REVOKE_RATE},
};
use std::collections::BTreeMap;

/// The state of the lease service and its loop.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub(super) struct Leases {
    /// Timer for the next check for expired leases.
    timer: Option<TimerToken>,
    /// Renewals that are waiting: for the revocation of an expired lease, for a checkpoint, or until this leader's lessor is
    /// primary.
    late: Vec<(LeaseId, ReplyTo)>,
    /// Keepalive streams that need a leader.
    streams: BTreeMap<(Peer, RequestId), ReplyTo>,
}

impl Leases {
    /// Remembers a client's keepalive stream that needs a leader. A new stream is refused while there's none.
    pub(crate) fn require_leader(&mut self, to: ReplyTo, has_leader: bool) -> Result<(), RpcError> {
        if !has_leader && !self.streams.contains_key(&(to.caller, to.request)) {
            return Err(RpcError::NoLeader);
        }
        self.streams.insert((to.caller, to.request), to);
        Ok(())
    }

    /// Forgets a stream whose client is gone.
    pub(crate) fn close(&mut self, caller: Peer, request: RequestId) {
        self.streams.remove(&(caller, request));
    }

    /// Removes and returns the streams that need a leader.
    pub(crate) fn take_streams(&mut self) -> BTreeMap<(Peer, RequestId), ReplyTo> {
        std::mem::take(&mut self.streams)
    }

    /// Renews a lease, or keeps the request until that's possible. If the lease has a checkpoint, the log has to clear it first.
    /// Otherwise a new leader would use the old remaining time. In that case, returns the checkpoint to propose.
    pub(crate) fn renew(
        &mut self,
        cx: &mut Cx<'_>,
        applied: &mut Applied,
        is_leader: bool,
        (id, to): (LeaseId, ReplyTo),
    ) -> Option<Checkpoint> {
        // an expired lease has to be revoked first, so there's nothing to clear
        let is_expired = applied.lessor.is_expired(id, cx.clock);
        if is_expired || applied.lessor.has_checkpoint(id) {
            let is_first = !self.late.iter().any(|(late, _)| *late == id);
            self.late.push((id, to));
            return (is_first && !is_expired).then_some(Checkpoint { id, remaining_ttl: 0 });
        }
        let renewed = cx.out.traces.lend(|reasons| applied.lessor.renew(id, cx.clock, reasons));
        match renewed {
            Ok(_) | Err(lease::Error::NotFound) => {
                self.check_later(cx, &applied.lessor);
                cx.reply(to, Ok(kept_alive(applied, id, renewed.unwrap_or(0))));
            }
            // this leader hasn't applied all entries from before its term yet, and etcd retries internally until then
            Err(_) if is_leader => self.late.push((id, to)),
            Err(_) => cx.reply(to, Err(RpcError::NotPrimary)),
        }
        None
    }

    /// Removes and returns the renewals that are waiting for this lease.
    pub(crate) fn take_renewals(&mut self, id: LeaseId) -> Vec<(LeaseId, ReplyTo)> {
        self.late.extract_if(.., |(of, _)| *of == id).collect()
    }

    /// Answers the renewals that were waiting for a lease which is now revoked.
    pub(crate) fn revoked(&mut self, cx: &mut Cx<'_>, applied: &Applied, id: LeaseId) {
        for (id, to) in self.take_renewals(id) {
            cx.reply(to, Ok(kept_alive(applied, id, 0)));
        }
    }

    /// Fails the renewals of a lease whose checkpoint couldn't be cleared. The clients can try again.
    pub(crate) fn checkpoint_failed(&mut self, cx: &mut Cx<'_>, id: LeaseId, error: &RpcError) {
        for (_, to) in self.take_renewals(id) {
            cx.reply(to, Err(error.clone()));
        }
    }

    /// Makes the lessor the primary one, which keeps the time of leases. Returns the waiting renewals, to be tried again.
    pub(crate) fn promote(
        &mut self,
        cx: &mut Cx<'_>,
        lessor: &mut Lessor,
        extend: Time,
        full_ttl: bool,
    ) -> Vec<(LeaseId, ReplyTo)> {
        cx.out.traces.lend(|reasons| lessor.promote(cx.clock, extend, full_ttl, reasons));
        self.check_later(cx, lessor);
        std::mem::take(&mut self.late)
    }

    /// Demotes the lessor, because this member is no longer the leader. Returns the waiting renewals, to be forwarded.
    pub(crate) fn demote(
        &mut self,
        cx: &mut Cx<'_>,
        lessor: &mut Lessor,
    ) -> Vec<(LeaseId, ReplyTo)> {
        cx.out.traces.lend(|reasons| lessor.demote(reasons));
        cx.stop_timer(self.timer.take());
        std::mem::take(&mut self.late)
    }

    /// Schedules the next check for expired leases, if this member keeps the time of any lease.
    pub(crate) fn check_later(&mut self, cx: &mut Cx<'_>, lessor: &Lessor) {
        if self.timer.is_none() && lessor.is_primary() && !lessor.is_empty() {
            self.timer = Some(cx.set_loop_timer(Timer::ExpireLeases, LOOP_INTERVAL));
        }
    }

    /// Returns the leases that have expired, and the checkpoints that are due for long leases.
    pub(crate) fn check(
        &mut self,
        cx: &mut Cx<'_>,
        lessor: &mut Lessor,
    ) -> (Vec<LeaseId>, Vec<Checkpoint>) {
        self.timer = None;
        let expired =
            cx.out.traces.lend(|reasons| lessor.find_expired(cx.clock, REVOKE_RATE / 2, reasons));
        let checkpoints = lessor.due_checkpoints(cx.clock);
        if !checkpoints.is_empty() {
            cx.trace(|| lease::Trace::Checkpointed { leases: checkpoints.len() as u64 });
        }
        (expired, checkpoints)
    }
}

fn kept_alive(applied: &Applied, id: LeaseId, ttl: i64) -> Response {
    Response::LeaseKeepAlive(LeaseKeepAliveResponse { header: applied.header(), id, ttl })
}

/// Returns how much time a lease has left.
pub(super) fn time_to_live(
    applied: &Applied,
    clock: Time,
    request: &LeaseTimeToLiveRequest,
) -> Result<Response, RpcError> {
    let (header, id) = (applied.header(), request.id);
    let mut response = LeaseTimeToLiveResponse { header, id, ttl: -1, ..Default::default() };
    if let Some(lease) = applied.lessor.lookup(id) {
        response.ttl = lease.remaining(clock).ok_or(RpcError::LeaderChanged)?;
        response.granted_ttl = lease.ttl;
        if request.keys {
            response.keys = lease.keys.iter().cloned().collect();
        }
    }
    Ok(Response::LeaseTimeToLive(response))
}

/// Lists all leases that this member knows, without asking a quorum.
pub(super) fn list(applied: &Applied) -> Response {
    let leases = applied.lessor.leases().into_iter().map(|lease| LeaseStatus { id: lease.id });
    Response::LeaseLeases(LeaseLeasesResponse {
        header: applied.header(),
        leases: leases.collect(),
    })
}

/// How often etcd looks for expired leases (`lessor.runLoop`).
const LOOP_INTERVAL: Time = Time::from_ms(500);
