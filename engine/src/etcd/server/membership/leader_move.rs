//! Clients that are waiting for a leader transfer, after `server/etcdserver/server.go`, `MoveLeader`.

use crate::{
    base::NodeId,
    etcd::{
        raft::RawNode,
        server::{
            Cluster, Cx, Failure, GiveUp, MoveLeaderResponse, ReplyTo, Response, RpcError, Waiter,
            failure::fault, trace,
        },
    },
};

/// The waiting clients, each with the member that should become the leader.
#[derive(Clone, Default, Hash, Debug)]
pub(crate) struct LeaderMoves(Vec<(Waiter, NodeId)>);

impl LeaderMoves {
    /// Transfers the leadership, and answers once the transfer is complete.
    pub(crate) fn begin(
        &mut self,
        cx: &mut Cx<'_>,
        (cluster, node): (&Cluster, &mut RawNode),
        to: ReplyTo,
        target: NodeId,
    ) -> Result<(), Failure> {
        if node.raft.lead != cx.id {
            return Err(RpcError::NotLeader.into());
        }
        if cluster.member(target).is_none_or(|member| member.is_learner) {
            return Err(RpcError::BadLeaderTransferee.into());
        }
        cx.trace(|| trace::Leader::LeaderMoveAsked { to: target });
        // Raft itself traces how it handles the request.
        fault(node.transfer_leader(target))?;
        self.0.push((cx.wait(to, None), target));
        self.check(cx, node.raft.lead);
        Ok(())
    }

    /// Answers the clients whose leader transfer is complete. Like etcd, the server checks once per tick.
    pub(crate) fn check(&mut self, cx: &mut Cx<'_>, lead: NodeId) {
        for (waiter, _) in self.0.extract_if(.., |(_, target)| *target == lead) {
            let took = cx.now.since(waiter.since);
            cx.trace(|| trace::Leader::LeaderMoved { to: lead, done: true, took });
            let to = waiter.end(cx);
            cx.reply(to, Ok(Response::MoveLeader(MoveLeaderResponse::default())));
        }
    }

    /// Ends the wait of a client. Returns `None` if the waiter isn't here.
    pub(crate) fn give_up(&mut self, cx: &mut Cx<'_>, why: GiveUp) -> Option<()> {
        let (waiter, to) = self.0.extract_if(.., |(waiter, _)| why.is_for(waiter)).next()?;
        if let GiveUp::TimedOut(_) = why {
            let took = cx.now.since(waiter.since);
            cx.trace(|| trace::Leader::LeaderMoved { to, done: false, took });
        }
        why.end(cx, waiter, RpcError::TimeoutLeaderTransfer);
        Some(())
    }
}
