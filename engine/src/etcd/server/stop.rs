//! A clean stop, after `embed/etcd.go`, `Close`, and `etcdserver/server.go`, `Stop`. The process finishes the requests that it has
//! accepted, hands the leadership over, and commits its batch. That's why a rolling upgrade needs no election.

use super::{Cx, EtcdServer, Fatal, RpcError, failure::fault, trace};
use crate::base::{NodeId, Time};

/// The step that a stopping process is at.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Stopping {
    /// It accepts no more requests, and waits for the answers to the others, and for the end of real programs' streams.
    Draining { since: Time },
    /// It waits until `to` is the leader.
    HandingOver { since: Time, to: NodeId },
    /// It only waits for its disk.
    Closing,
}

impl EtcdServer {
    /// Returns true once the process has been asked to stop.
    pub fn is_stopping(&self) -> bool {
        self.stopping.is_some()
    }

    /// Returns true if the process has nothing left to do but exit.
    pub fn has_stopped(&self) -> bool {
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
            Some(Stopping::HandingOver { since, to }) if self.node.raft.lead == to => {
                let took = cx.now.since(since);
                cx.trace(|| trace::Leader::LeaderMoved { to, done: true, took });
            }
            Some(Stopping::HandingOver { since, .. }) if is_late(since) => {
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
            self.stopping = Some(Stopping::HandingOver { since: cx.now, to });
            fault(self.node.transfer_leader(to))?;
            return self.drive(cx);
        } else {
            cx.trace(|| trace::Stop::HandOverFailed { error: RpcError::ClusterUnhealthy });
        }
        self.close(cx);
        Ok(())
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
