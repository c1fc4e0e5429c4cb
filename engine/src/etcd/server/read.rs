//! Linearizable reads, after `server/etcdserver/v3_server.go`, `linearizableReadLoop`.
//!
//! A read must see every write that was acknowledged before the read began. So the member asks the leader for its commit index,
//! the leader confirms with a quorum that it's still the leader, and the member waits until it has applied that index. One such
//! round serves all reads that arrived before the round began. Later reads wait for the next round, because another write may
//! have been acknowledged in between.

use super::{
    Cx, Fatal, GiveUp, ReplyTo, Request, RpcError, Timer, TimerToken, Waiter, failure::fault,
    storage::database::WARNING_APPLY_DURATION, trace,
};
use crate::{
    base::{Index, Time, encoding::message},
    etcd::{
        lease::LeaseId,
        raft::{
            RawNode, ReadState, Role,
            message::{context_bytes, context_of},
        },
    },
};

/// A read that hasn't been answered yet.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct PendingRead {
    pub waiter: Waiter,
    /// A range, a read-only transaction, a member list, or a lease request.
    pub request: Request,
}

/// The reads that are waiting for the leader's commit index.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct ReadRound {
    /// Identifies the round in `MsgReadIndex` and in the heartbeats that confirm it.
    pub context: u64,
    pub reads: Vec<PendingRead>,
    /// Expired leases that this member revokes if the answer shows that it still leads.
    expired: Vec<LeaseId>,
    /// When this timer expires, the member asks again.
    retry: TimerToken,
    /// When this timer expires, the round fails with all its reads (etcd's `errorTimer` in `requestCurrentIndex`).
    end: TimerToken,
}

/// All linearizable reads at one member.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub struct Reads {
    /// Reads that are waiting for the next round.
    queued: Vec<PendingRead>,
    /// Expired leases that are waiting for the next round.
    expired: Vec<LeaseId>,
    /// The current round, which is waiting for the leader's answer.
    round: Option<ReadRound>,
    /// Reads that know their index and are waiting until it's applied.
    confirmed: Vec<(Index, PendingRead)>,
    /// The index that must be applied before the next round begins. Like etcd, one loop asks, waits, answers and then asks again.
    applying: Option<Index>,
}

impl Reads {
    /// Returns the reads that are waiting for the next round.
    pub fn queued(&self) -> &[PendingRead] {
        &self.queued
    }

    /// Returns the round that is waiting for the leader's answer.
    pub fn round(&self) -> Option<&ReadRound> {
        self.round.as_ref()
    }

    /// Returns the reads that are waiting until their index is applied.
    pub fn confirmed(&self) -> &[(Index, PendingRead)] {
        &self.confirmed
    }

    /// Returns the index that must be applied before the next round begins.
    pub(crate) fn applying(&self) -> Option<Index> {
        self.applying
    }

    /// Returns all such leases.
    pub(crate) fn to_revoke(&self) -> impl Iterator<Item = LeaseId> {
        let in_round = self.round.as_ref().map_or(&[][..], |round| &round.expired);
        self.expired.iter().chain(in_round).copied()
    }

    /// Returns true if the loop is waiting for the leader's answer or for an index to be applied.
    fn is_busy(&self) -> bool {
        self.round.is_some() || self.applying.is_some()
    }

    /// Queues a request until a read index is known.
    pub(super) fn queue(
        &mut self,
        cx: &mut Cx<'_>,
        node: &mut RawNode,
        to: ReplyTo,
        request: Request,
    ) -> Result<(), Fatal> {
        self.queued.push(PendingRead { waiter: cx.wait(to, None), request });
        if self.is_busy() {
            let asking = self.round.as_ref().map_or(0, |round| round.reads.len());
            let behind = (asking + self.confirmed.len()) as u64;
            cx.trace(|| trace::Read::ReadQueued { behind });
        }
        self.begin_round(cx, node)
    }

    /// Keeps expired leases until a round shows that this member still leads (etcd `ensureLeadership`).
    pub(super) fn ensure_leadership(
        &mut self,
        cx: &mut Cx<'_>,
        node: &mut RawNode,
        expired: Vec<LeaseId>,
    ) -> Result<(), Fatal> {
        cx.trace(|| trace::Read::LeadershipAsked { leases: expired.len() as u64 });
        self.expired.extend(expired);
        self.begin_round(cx, node)
    }

    /// Keeps a request until the entry at `index` is applied (etcd `waitAppliedIndex`).
    pub(super) fn wait_for(
        &mut self,
        cx: &mut Cx<'_>,
        index: Index,
        to: ReplyTo,
        request: Request,
    ) {
        let waiter = cx.wait(to, Some(APPLY_TIMEOUT));
        self.confirmed.push((index, PendingRead { waiter, request }));
    }

    /// Begins the next round, unless one is under way or no read is waiting. A round continues even if all its reads have given
    /// up. Without a leader, raft drops the question and traces that. The retry timer asks again.
    pub(super) fn begin_round(&mut self, cx: &mut Cx<'_>, node: &mut RawNode) -> Result<(), Fatal> {
        if self.is_busy() || self.queued.is_empty() && self.expired.is_empty() {
            return Ok(());
        }
        let reads = std::mem::take(&mut self.queued);
        let expired = std::mem::take(&mut self.expired);
        let context = cx.next_id();
        cx.trace(|| trace::Read::ReadIndexAsked { context, reads: reads.len() as u64 });
        let retry = cx.set_timer(Timer::RetryReadIndex, READ_INDEX_RETRY);
        let end = cx.set_timer(Timer::EndReadIndex, cx.request_timeout);
        self.round = Some(ReadRound { context, reads, expired, retry, end });
        fault(node.read_index(context_bytes(context)))
    }

    /// Asks the leader again, because the answer may have been lost.
    pub(super) fn retry(&mut self, cx: &mut Cx<'_>, node: &mut RawNode) -> Result<(), Fatal> {
        let Some(round) = &mut self.round else { return Ok(()) };
        cx.trace(|| trace::Read::ReadIndexRetried { context: round.context });
        round.retry = cx.set_timer(Timer::RetryReadIndex, READ_INDEX_RETRY);
        fault(node.read_index(context_bytes(round.context)))
    }

    /// Ends the round with an index that raft has confirmed, and returns the expired leases that this member may now revoke.
    /// Returns `None` for the answer to an earlier round, which etcd ignores as out of date.
    pub(super) fn index_known(
        &mut self,
        cx: &mut Cx<'_>,
        node: &RawNode,
        state: &ReadState,
        applied: Index,
    ) -> Option<Vec<LeaseId>> {
        let round =
            self.round.take_if(|round| context_of(&state.context) == Some(round.context))?;
        round.stop_timers(cx);
        let (context, index) = (round.context, state.index);
        cx.trace(|| trace::Read::ReadIndexKnown { context, index, applied });
        self.applying = Some(index);
        self.confirmed.extend(round.reads.into_iter().map(|read| (index, read)));
        if node.raft.role != Role::Leader {
            ignore_expired(cx, node, &round.expired, None);
            return Some(Vec::new());
        }
        Some(round.expired)
    }

    /// Removes and returns the reads whose index is applied.
    pub(super) fn take_applied(&mut self, applied: Index) -> Vec<(Index, PendingRead)> {
        self.applying.take_if(|index| *index <= applied);
        self.confirmed.extract_if(.., |(index, _)| *index <= applied).collect()
    }

    /// Fails the round with all its reads, because it has timed out or because the leader has changed.
    pub(super) fn fail_round(
        &mut self,
        cx: &mut Cx<'_>,
        node: &mut RawNode,
        error: RpcError,
    ) -> Result<(), Fatal> {
        let Some(round) = self.round.take() else { return Ok(()) };
        let (context, reads) = (round.context, round.reads.len() as u64);
        let (timed_out, timeout) = (error == RpcError::Timeout, cx.request_timeout);
        cx.trace(|| match timed_out {
            true => trace::Read::ReadIndexTimedOut { context, reads, timeout },
            false => trace::Read::ReadFailedLeaderChanged { reads },
        });
        round.stop_timers(cx);
        for read in round.reads {
            let to = read.waiter.end(cx);
            warn_of_slow_read(cx, to, &read.request);
            cx.answer(to, Err(error.clone()));
        }
        // etcd gives up on the leases at the same moment as the round, but their own deadline began first
        let error = if timed_out { RpcError::DeadlineExceeded } else { error };
        ignore_expired(cx, node, &round.expired, Some(error));
        self.begin_round(cx, node)
    }

    /// Ends the wait of a read. Returns `None` if the waiter isn't here.
    pub(super) fn give_up(&mut self, cx: &mut Cx<'_>, why: GiveUp) -> Option<()> {
        let is_it = |read: &mut PendingRead| why.is_for(&read.waiter);
        let PendingRead { waiter, request } = (self.queued.extract_if(.., is_it).next())
            .or_else(|| self.round.as_mut()?.reads.extract_if(.., is_it).next())
            .or_else(|| Some(self.confirmed.extract_if(.., |(_, read)| is_it(read)).next()?.1))?;
        let waited = cx.now.since(waiter.since);
        cx.trace(|| trace::Read::ReadLeft { waited });
        warn_of_slow_read(cx, waiter.reply_to, &request);
        let error = match request.is_for_leader() {
            true => RpcError::TimeoutWaitAppliedIndex,
            false => RpcError::DeadlineExceeded,
        };
        why.end(cx, waiter, error);
        Some(())
    }
}

impl ReadRound {
    fn stop_timers(&self, cx: &mut Cx<'_>) {
        cx.stop_timer(Some(self.retry));
        cx.stop_timer(Some(self.end));
    }
}

/// Traces a read of keys that took long, whether it succeeded or not (etcd `warnOfExpensiveReadOnlyRangeRequest`).
pub(super) fn warn_of_slow_read(cx: &mut Cx<'_>, to: ReplyTo, request: &Request) {
    let took = cx.now.since(to.arrived);
    if took > WARNING_APPLY_DURATION
        && let Request::Range(range) = request
    {
        cx.trace(|| trace::Apply::ApplySlow {
            request: message::text(range).into(),
            took,
            is_read: true,
        });
    }
}

/// Leaves expired leases to the leader, because this member can't confirm that it still leads.
fn ignore_expired(cx: &mut Cx<'_>, node: &RawNode, expired: &[LeaseId], error: Option<RpcError>) {
    if !expired.is_empty() {
        let (leases, lead) = (expired.len() as u64, node.raft.lead);
        cx.trace(|| trace::Read::RevokeIgnored { leases, lead, error });
    }
}

/// etcd `applyTimeout`.
const APPLY_TIMEOUT: Time = Time::from_ms(1000);
/// etcd `readIndexRetryTime`.
pub(crate) const READ_INDEX_RETRY: Time = Time::from_ms(500);
