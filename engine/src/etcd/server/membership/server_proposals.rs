//! A server's own proposals, after `server.go` of 3.5.16: `publish` and `updateClusterVersion`. Like all proposals, they go
//! through the log and wait for a leader. They're given up after etcd's request timeout.
//!
//! At every start, a process publishes its name and client addresses. It serves no clients until it has applied that entry, so
//! its data is never older than its start. These entries are in the log just as in etcd's: after three members have started, the
//! log has 8 entries.

use super::version::answer_downgrade;
use crate::{
    base::{Bytes, Index, NONE, NodeId, Time},
    etcd::{
        lease::{Checkpoint, LeaseId},
        raft::EntryType,
        server::{
            AlarmRequest, AlarmType, AuthInfo, ClusterChange, ClusterRequest, ClusterVersion,
            CompactionRequest, Cx, EtcdServer, Fatal, GiveUp, LeaseCheckpointRequest,
            LeaseRevokeRequest, MemberAttributes, Parked, Proposer, Refusal, ReplyTo, Request,
            RpcError, Timer, TimerToken, Waiter, api::codec, auth::ROOT, client_url,
            failure::taken, trace,
        },
    },
};
use std::collections::BTreeMap;

/// The content of a server's own proposal.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ServerRequest {
    /// Publishes this member's name and client addresses.
    Publish,
    /// Sets the cluster version.
    Version(ClusterVersion),
    /// Ends a downgrade, because all members run the older release.
    EndDowngrade,
    /// Reads the v2 store for a health check.
    V2Read,
    /// Revokes an expired lease.
    Revoke(LeaseId),
    /// Records the remaining time of long leases. If `renewed` is set, it clears the checkpoint of that lease, and a renewal is
    /// waiting for this.
    Checkpoint { renewed: Option<LeaseId> },
    /// Compacts old revisions.
    Compact { revision: i64 },
    /// Raises an alarm.
    Alarm(AlarmType),
}

/// A server's own proposal that is under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct ServerProposal {
    pub own: ServerRequest,
    pub since: Time,
    timer: TimerToken,
    /// A client whose request didn't fit into the quota. It gets its error when this proposal is over.
    refused: Option<ReplyTo>,
}

/// The server's own proposals that haven't been applied yet, and the clients that are waiting for the first of them.
#[derive(Clone, Default, Hash, Debug)]
pub(crate) struct ServerProposals {
    /// The proposals by request ID.
    waiting: BTreeMap<u64, ServerProposal>,
    /// Requests that arrived before this process had published its name.
    early: Vec<(Waiter, Request)>,
}

impl ServerProposals {
    /// Removes a proposal, stops its timer and returns it.
    pub(crate) fn end(&mut self, cx: &mut Cx<'_>, request_id: u64) -> Option<ServerProposal> {
        let own = self.waiting.remove(&request_id)?;
        cx.stop_timer(Some(own.timer));
        own.refused.into_iter().for_each(|to| cx.answer(to, Err(RpcError::NoSpace)));
        Some(own)
    }

    /// Keeps a request until this process serves clients.
    pub(crate) fn keep_early(&mut self, cx: &mut Cx<'_>, to: ReplyTo, request: Request) {
        cx.trace(|| trace::Publish::NotReadyToServe);
        self.early.push((cx.wait(to, None), request));
    }

    /// Drops an early request. Etcd's listener hasn't accepted its connection yet, so there's no one to answer. Returns `None` if
    /// the waiter isn't here.
    pub(crate) fn give_up_early(&mut self, cx: &mut Cx<'_>, why: GiveUp) -> Option<()> {
        let (waiter, _) = self.early.extract_if(.., |(waiter, _)| why.is_for(waiter)).next()?;
        if let GiveUp::Cancelled(..) = why {
            waiter.end(cx);
        }
        Some(())
    }

    /// Returns what a proposal is for, if it's one of the server's own.
    pub(crate) fn get(&self, request_id: u64) -> Option<ServerRequest> {
        Some(self.waiting.get(&request_id)?.own)
    }
}

impl Proposer<'_> {
    /// Publishes this member's name and client addresses.
    pub(crate) fn publish(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let name = self.name.map_or_else(|| self.machine.to_string(), String::from);
        let client_urls = vec![client_url(self.machine)];
        let attributes = MemberAttributes { member: cx.id, name, client_urls };
        self.propose_to_cluster(cx, ServerRequest::Publish, ClusterChange::Attributes(attributes))
    }

    /// Proposes an entry about the cluster, in the form that this release writes.
    pub(crate) fn propose_to_cluster(
        &mut self,
        cx: &mut Cx<'_>,
        own: ServerRequest,
        change: ClusterChange,
    ) -> Result<(), Fatal> {
        let (id, is_v2) =
            (cx.next_id(), !cx.release.writes_v3_entries() && own != ServerRequest::EndDowngrade);
        self.submit_own(cx, own, (id, ClusterRequest { id, change, is_v2 }.encode()), None)
    }

    /// Proposes a request on the server's own account. A `refused` client waits until the proposal is over.
    fn propose_own(
        &mut self,
        cx: &mut Cx<'_>,
        own: ServerRequest,
        request: &Request,
        refused: Option<ReplyTo>,
    ) -> Result<(), Fatal> {
        let id = cx.next_id();
        // a lease ends in root's name, so that no permission on its keys can keep it alive (etcd `WithRoot`)
        let sender = if matches!(own, ServerRequest::Revoke(_)) && self.applied.users().is_enabled()
        {
            AuthInfo { username: ROOT.into(), revision: self.applied.users().revision() }
        } else {
            AuthInfo::default()
        };
        codec::encode(id, &sender, request)
            .map_or(Ok(()), |data| self.submit_own(cx, own, (id, data), refused))
    }

    /// Passes an entry to raft, or keeps it until there's a leader.
    fn submit_own(
        &mut self,
        cx: &mut Cx<'_>,
        own: ServerRequest,
        (request_id, data): (u64, Bytes),
        refused: Option<ReplyTo>,
    ) -> Result<(), Fatal> {
        let timer = cx.set_timer(Timer::EndOwn(request_id), cx.request_timeout);
        self.own.waiting.insert(request_id, ServerProposal { own, since: cx.now, timer, refused });
        let entry = Parked { request_id, entry_type: EntryType::Normal, data };
        if self.node.raft.lead == NONE {
            cx.trace(|| trace::Publish::OwnWaits { request_id, own });
            self.proposals.park(entry);
            return Ok(());
        }
        self.hand_own_to_raft(cx, entry, own)
    }

    pub(crate) fn hand_own_to_raft(
        &mut self,
        cx: &mut Cx<'_>,
        entry: Parked,
        own: ServerRequest,
    ) -> Result<(), Fatal> {
        let request_id = entry.request_id;
        cx.trace(|| trace::Publish::OwnProposed { request_id, own });
        let is_taken = taken(self.node.propose_entry(entry.entry_type, entry.data))?;
        // etcd ignores raft's answer to these two and waits until they time out
        if is_taken || matches!(own, ServerRequest::Publish | ServerRequest::Version(_)) {
            return Ok(());
        }
        self.own_failed(cx, request_id, Some(RpcError::ProposalDropped))
    }

    /// Gives up one of the server's own proposals. Without a `refusal`, it has timed out. If it was to publish the member, the
    /// server tries again.
    pub(crate) fn own_failed(
        &mut self,
        cx: &mut Cx<'_>,
        request_id: u64,
        refusal: Option<RpcError>,
    ) -> Result<(), Fatal> {
        self.proposals.unpark(request_id);
        let failed = self.own.end(cx, request_id);
        let Some(ServerProposal { own, since, .. }) = failed else { return Ok(()) };
        let error = refusal.unwrap_or_else(|| self.reason_of_timeout(cx, since).error());
        let why = error.clone();
        cx.trace(|| trace::Publish::OwnTimedOut { request_id, own, since, error: why });
        match own {
            ServerRequest::Publish => self.publish(cx)?,
            ServerRequest::Compact { .. } => {
                self.compactor.check_later(cx, self.applied.store.revision())
            }
            ServerRequest::Checkpoint { renewed: Some(id) } => {
                self.leases.checkpoint_failed(cx, id, &error)
            }
            ServerRequest::Version(_)
            | ServerRequest::EndDowngrade
            | ServerRequest::V2Read
            | ServerRequest::Alarm(_)
            | ServerRequest::Revoke(_)
            | ServerRequest::Checkpoint { renewed: None } => {}
        }
        Ok(())
    }

    /// Proposes an alarm in the name of `member_id`. A `refused` client gets its error once the alarm is applied.
    pub(crate) fn raise_alarm(
        &mut self,
        cx: &mut Cx<'_>,
        alarm: AlarmType,
        member_id: NodeId,
        refused: Option<ReplyTo>,
    ) -> Result<(), Fatal> {
        let request =
            AlarmRequest { action: AlarmRequest::ACTIVATE, member_id, alarm: alarm as i32 };
        self.propose_own(cx, ServerRequest::Alarm(alarm), &Request::Alarm(request), refused)
    }

    pub(crate) fn revoke(&mut self, cx: &mut Cx<'_>, expired: Vec<LeaseId>) -> Result<(), Fatal> {
        expired.into_iter().try_for_each(|id| {
            let request = Request::LeaseRevoke(LeaseRevokeRequest { id });
            self.propose_own(cx, ServerRequest::Revoke(id), &request, None)
        })
    }

    pub(crate) fn checkpoint(
        &mut self,
        cx: &mut Cx<'_>,
        checkpoints: Vec<Checkpoint>,
        renewed: Option<LeaseId>,
    ) -> Result<(), Fatal> {
        let request = Request::LeaseCheckpoint(LeaseCheckpointRequest { checkpoints });
        self.propose_own(cx, ServerRequest::Checkpoint { renewed }, &request, None)
    }

    /// Proposes to compact old revisions.
    pub(crate) fn compact(&mut self, cx: &mut Cx<'_>, revision: i64) -> Result<(), Fatal> {
        let request = Request::Compact(CompactionRequest { revision, physical: false });
        self.propose_own(cx, ServerRequest::Compact { revision }, &request, None)
    }
}

impl EtcdServer {
    /// Returns true if this process serves clients.
    pub fn is_ready(&self) -> bool {
        self.membership.is_published
    }

    /// Returns the server's own proposals, by request ID.
    pub(crate) fn own_proposals(&self) -> &BTreeMap<u64, ServerProposal> {
        &self.own.waiting
    }

    /// Pretends that this member has just proposed to revoke a lease.
    #[cfg(test)]
    pub(crate) fn pretend_to_revoke(&mut self, id: LeaseId, since: Time) {
        let timer = TimerToken { number: 0, what: Timer::EndOwn(0) };
        let own = ServerRequest::Revoke(id);
        self.own.waiting.insert(7, ServerProposal { own, since, timer, refused: None });
    }

    /// Applies the entry at `index`, which is about the cluster.
    pub(crate) fn apply_to_cluster(
        &mut self,
        cx: &mut Cx<'_>,
        index: Index,
        request: ClusterRequest,
    ) -> Result<(), Fatal> {
        let (is_new, release) = (index > self.applied.consistent.index, self.release);
        match request.change {
            ClusterChange::Other { method, path } => {
                // 3.7 mistakes a v2 request without a path for an empty read
                if release.writes_v3_entries() && (release.has_v2_store() || !path.is_empty()) {
                    return Err(Refusal::V2Entry { method }.by(release));
                }
            }
            _ if request.is_v2 && !release.has_v2_store() => {
                cx.trace(|| trace::Version::V2Dropped { index })
            }
            ClusterChange::Attributes(attributes) => {
                cx.trace(|| trace::Publish::Published { index, member: attributes.member });
                self.applied.set_attributes(cx, attributes, is_new);
            }
            ClusterChange::Version(version) => self.versions.set_version(
                cx,
                (&mut self.applied, &mut self.snapshots),
                index,
                version,
            )?,
            ClusterChange::Downgrade(target) => {
                self.versions.set_downgrade(cx, &mut self.applied, index, target);
                // 3.5 applies this entry, but lets whatever waits for it time out
                if !release.leads_downgrades() {
                    return Ok(());
                }
                if let Some(to) = self.proposals.end(cx, request.id) {
                    answer_downgrade(cx, &self.applied, to);
                }
            }
        }
        let own = self.own.end(cx, request.id).map(|proposal| proposal.own);
        if let Some(ServerRequest::Version(version)) = own {
            cx.trace(|| trace::Version::Updated { version });
        }
        if own == Some(ServerRequest::Publish) { self.serve(cx) } else { Ok(()) }
    }

    /// Starts to serve clients, beginning with the requests that arrived early.
    fn serve(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        self.membership.is_published = true;
        let early = std::mem::take(&mut self.own.early);
        cx.trace(|| trace::Publish::ReadyToServe { waiting: early.len() as u64 });
        for (waiter, request) in early {
            let to = waiter.end(cx);
            self.request(cx, to, request)?;
        }
        Ok(())
    }
}
