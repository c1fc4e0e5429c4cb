//! A clean stop, after `embed/etcd.go`, `Close`, and `etcdserver/server.go`, `Stop`. The process finishes the requests that it has
//! accepted, hands the leadership over, and commits its batch. That's why a rolling upgrade needs no election.
//!
//! A stopping leader only looks for its successor once per heartbeat interval (`MoveLeader`). Raft
//! keeps running meanwhile, so the successor's first entry and its commit index reach the WAL. On a
//! real network, that takes a small part of the interval. The lab's network is slower, so the
//! process waits for one more interval if it knows the successor but not that commit index.

use super::{Cx, EtcdServer, Fatal, RpcError, Timer, TimerToken, failure::fault, trace};
use crate::base::{NodeId, Time};

/// The step that a stopping process is at.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Stopping {
    /// It accepts no more requests, and waits for the answers to the others, and for the end of real programs' streams.
    Draining { since: Time },
    /// It waits until `to` is the leader, and looks again when `timer` ends.
    HandingOver { since: Time, to: NodeId, timer: TimerToken, has_seen_successor: bool },
    /// It only waits for its disk.
    Closing,
}

impl EtcdServer {
    /// Returns true once the process has been asked to stop.
    pub(crate) fn is_stopping(&self) -> bool {
        self.stopping.is_some()
    }

    /// Returns true if the process has nothing left to do but exit.
    pub(crate) fn has_stopped(&self) -> bool {
        self.stopping == Some(Stopping::Closing)
            && !self.is_writing()
            && self.commits.current().is_none()
    }

    pub(super) fn begin_stop(&mut self, cx: &mut Cx<'_>) {
        if self.stopping.is_none() {
            cx.trace(|| trace::Stop::Signalled);
            self.stopping = Some(Stopping::Draining { since: cx.now });
        }
    }

    /// Takes the next step of a stop, if the current one is done or has timed out.
    pub(super) fn continue_stop(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let is_late = |since: Time| cx.now.since(since) >= self.request_timeout;
        let is_drained = || self.proposals().is_empty() && !cx.grpc.is_draining;
        match self.stopping {
            Some(Stopping::Draining { since }) if is_drained() || is_late(since) => {
                return self.hand_over(cx);
            }
            Some(Stopping::HandingOver { since, to, timer, .. })
                if is_late(since) && self.node.raft.lead != to =>
            {
                cx.stop_timer(Some(timer));
                cx.trace(|| trace::Stop::HandOverFailed { error: RpcError::TimeoutLeaderTransfer });
            }
            Some(Stopping::Draining { .. } | Stopping::HandingOver { .. } | Stopping::Closing)
            | None => return Ok(()),
        }
        self.close(cx);
        Ok(())
    }

    /// Hands the leadership to the voter that has been connected for the longest time (`TransferLeadership`).
    fn hand_over(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let (cluster, lead) = (&self.applied.cluster, self.node.raft.lead);
        if !self.is_leader() || cluster.voting_members().count() < 2 {
            cx.trace(|| trace::Stop::HandOverSkipped { lead });
        } else if let Some(to) = self.membership.longest_connected(cluster) {
            cx.trace(|| trace::Leader::LeaderMoveAsked { to });
            let (since, timer) = (cx.now, cx.set_timer(Timer::Deadline, self.heartbeat));
            self.stopping =
                Some(Stopping::HandingOver { since, to, timer, has_seen_successor: false });
            fault(self.node.transfer_leader(to))?;
            return self.drive(cx);
        } else {
            cx.trace(|| trace::Stop::HandOverFailed { error: RpcError::ClusterUnhealthy });
        }
        self.close(cx);
        Ok(())
    }

    /// Returns true if this timer ends a stopping leader's wait for its successor.
    pub(super) fn is_hand_over_timer(&self, ended: TimerToken) -> bool {
        matches!(self.stopping, Some(Stopping::HandingOver { timer, .. }) if timer == ended)
    }

    /// Closes the process if the successor has taken over, or else waits for another interval.
    pub(super) fn check_hand_over(&mut self, cx: &mut Cx<'_>) {
        let Some(Stopping::HandingOver { since, to, has_seen_successor, .. }) = self.stopping
        else {
            return;
        };
        let raft = &self.node.raft;
        let has_successor = raft.lead == to;
        // while the disk is writing, the new commit index isn't in the WAL yet
        let has_commit = raft.raft_log.term_or_zero(raft.raft_log.committed) == raft.term
            && self.in_fsync.is_none();

        if has_successor && (has_commit || has_seen_successor) {
            let took = cx.now.since(since);
            cx.trace(|| trace::Leader::LeaderMoved { to, done: true, took });
            self.close(cx);
        } else {
            let timer = cx.set_timer(Timer::Deadline, self.heartbeat);
            self.stopping =
                Some(Stopping::HandingOver { since, to, timer, has_seen_successor: has_successor });
        }
    }

    fn close(&mut self, cx: &mut Cx<'_>) {
        self.stopping = Some(Stopping::Closing);
        self.snapshots.transfers.release(cx, Time(0));
        let peers =
            self.applied.cluster.members().map(|member| member.id).filter(|id| *id != self.id);
        let peers = peers.map(|peer| (peer, self.membership.has_connection(peer)));
        cx.trace(|| trace::Stop::Closing { peers: peers.collect() });
        // a defragmentation has committed the batch, and holds all later entries back
        if !self.defrag.is_under_way() {
            self.storage().commit(cx);
        }
    }
}
