//! Applies one committed entry, after `etcdserver/server.go` of 3.5.16, `applyEntryNormal` and `applyConfChange`. Clients that
//! are waiting for the entry get their answer here.

use super::{
    Reasons,
    alarm::{AlarmType, has_alarm},
};
use crate::{
    base::Time,
    etcd::{
        raft::{Entry, tracker::confchange::ConfChangeError},
        server::{
            Cx, EntryData, EtcdServer, Fatal, Gate, InternalRaftRequest, Request, Response,
            RpcError, ServerProposal, ServerRequest, failure::refused, trace,
        },
    },
};

impl EtcdServer {
    pub(crate) fn apply_entry(&mut self, cx: &mut Cx<'_>, entry: &Entry) -> Result<(), Fatal> {
        let (index, term) = (entry.index, entry.term);
        let bad = |reason: String| Fatal::BadEntry { index, reason };
        match EntryData::decode(entry).map_err(|error| bad(error.to_string()))? {
            EntryData::Empty => {
                cx.trace(|| trace::Apply::AppliedEmpty { index, term });
                if self.is_leader() {
                    self.start_leading(cx)?;
                }
            }
            EntryData::Request(ref request) => self.apply_request(cx, entry, request)?,
            EntryData::Cluster(request) => self.apply_to_cluster(cx, index, request)?,
            // Raft drops such a change, unless the leader was defragmenting and hadn't applied the joint change yet.
            EntryData::ConfChange(_)
                if self.node.raft.tracker.config.voters.is_joint()
                    && (self.release.has_v2_store() || index > self.applied.consistent.index) =>
            {
                let error = Some(ConfChangeError::SimpleInJoint);
                cx.trace(|| trace::Membership::ConfChangeV2Rejected { index, error });
            }
            EntryData::ConfChange(change) => {
                let (request_id, has_client) =
                    (change.id, self.proposals().contains_key(&change.id));
                let members = (&mut self.applied, &mut self.node);
                let result = self.membership.apply(cx, members, index, change, has_client)?;
                if let Some(to) = self.proposals.end(cx, request_id) {
                    cx.reply(to, result);
                }
            }
            EntryData::ConfChangeV2(change) => {
                let members = (&mut self.applied, &mut self.node);
                self.membership.apply_joint(cx, members, index, &change)?;
            }
        }
        Ok(())
    }

    /// Starts the leader's own work, now that it has applied all entries from before its term.
    fn start_leading(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        self.versions.check_later(cx, Time(0));
        let (lessor, full_ttl) = (&mut self.applied.lessor, self.rules.lease_full_ttl);
        let renewals = self.leases.promote(cx, lessor, self.election_timeout, full_ttl);
        renewals.into_iter().try_for_each(|renewal| self.renew(cx, renewal))
    }

    fn apply_request(
        &mut self,
        cx: &mut Cx<'_>,
        entry: &Entry,
        internal: &InternalRaftRequest,
    ) -> Result<(), Fatal> {
        let (index, term, consistent) = (entry.index, entry.term, self.applied.consistent.index);
        let (request_id, request) = (internal.id, &internal.request);
        let need_result = self.proposals().contains_key(&request_id);
        let is_read = request.has_no_side_effect();
        // only the member that received a read carries it out (etcd `noSideEffect`)
        if is_read && !need_result {
            cx.trace(|| trace::Apply::ReadEntrySkipped { index, term, request_id });
            return Ok(());
        }
        if !is_read && index <= consistent {
            cx.trace(|| trace::Snapshot::EntrySkipped { index, term, consistent });
            return Ok(());
        }
        let mut reasons = Reasons::new(cx.out.traces.on);
        let (done, gates, events) =
            self.applied.apply(cx, (index, internal), need_result, &mut reasons);
        let revision = self.applied.store.revision();
        cx.trace(|| trace::Apply::Applied { index, term, request_id, revision, gates });
        if is_read {
            let (applied, needed) = (index, index);
            cx.trace(|| trace::Read::ReadServed { applied, needed, linearizable: true });
        }
        reasons.give(&mut cx.out.traces);
        let result = refused(done)?;
        if let Some(error) = result.as_ref().err().filter(|error| **error != RpcError::Compacted) {
            cx.trace(|| trace::Apply::ApplyFailed {
                request: internal.loggable(),
                error: error.clone(),
            });
        }
        self.commits.applied_meanwhile(cx, internal);
        // with the quota's error, the request was carried out anyway
        let is_done = result.is_ok() || gates.closed == Some(Gate::Quota);
        self.watches.notify(cx, &self.applied.store, &events);
        self.answer_waiter(cx, internal, result)?;
        let is_compaction = matches!(request, Request::Compact(_));
        // a batch that deletes a row, as the end of a lease does, is committed before the next entry (`batch_tx.go`, `Unlock`)
        let commits = matches!(request, Request::AuthEnable(_) | Request::AuthDisable(_))
            || self.applied.store.backend().has_pending_deletion();
        if is_done && (is_compaction || commits) {
            // the transaction includes this entry, so the applied index must already include it
            (self.applied.index, self.applied.term) = (index, term);
            let mut storage = self.storage();
            if is_compaction { storage.begin_compaction(cx) } else { storage.commit(cx) }
        }
        if gates.closed.is_none() || is_done {
            self.lease_request_applied(cx, request)
        } else {
            Ok(())
        }
    }

    /// Passes the result of an entry to the client or the part of the server that is waiting for it.
    fn answer_waiter(
        &mut self,
        cx: &mut Cx<'_>,
        InternalRaftRequest { id, request, .. }: &InternalRaftRequest,
        result: Result<Response, RpcError>,
    ) -> Result<(), Fatal> {
        if let Some(ServerProposal { own, since, .. }) = self.own.end(cx, *id)
            && let ServerRequest::Compact { revision } = own
        {
            if matches!(result, Ok(_) | Err(RpcError::Compacted)) {
                self.compactor.compacted(cx, revision, since);
            }
            self.compactor.check_later(cx, self.applied.store.revision());
        }
        let is_login = matches!(result, Ok(Response::Authenticate(_)));
        let stale = is_login
            .then(|| self.proposals.stale_login(*id, self.auth_store().revision()))
            .flatten();
        let (waiting, backend) = (self.proposals.end(cx, *id), self.applied.store.backend());
        if matches!(result, Err(RpcError::NoSpace)) && !has_alarm(backend, AlarmType::NoSpace) {
            let (size, quota) = (backend.size(), self.applied.quota.bytes().unwrap_or_default());
            cx.trace(|| trace::Alarm::QuotaExceeded { size, quota });
            return self.proposer().raise_alarm(cx, AlarmType::NoSpace, cx.id, waiting);
        }
        let Some(to) = waiting else { return Ok(()) };
        if let Some(login) = stale {
            return self.request(cx, to, Request::Authenticate(login));
        }
        match matches!(request, Request::Compact(compaction) if compaction.physical) {
            true => self.storage().answer_when_compacted(cx, to, result),
            false => cx.reply(to, result),
        }
        Ok(())
    }

    /// Lets the lease service continue the work that was waiting for this request.
    fn lease_request_applied(&mut self, cx: &mut Cx<'_>, request: &Request) -> Result<(), Fatal> {
        if let Request::LeaseGrant(_) = request {
            self.leases.check_later(cx, &self.applied.lessor);
        } else if let Request::LeaseRevoke(revoke) = request {
            self.leases.revoked(cx, &self.applied, revoke.id);
        } else if let Request::LeaseCheckpoint(request) = request {
            for cleared in request.checkpoints.iter().filter(|of| of.remaining_ttl == 0) {
                let renewals = self.leases.take_renewals(cleared.id);
                renewals.into_iter().try_for_each(|renewal| self.renew(cx, renewal))?;
            }
        }
        Ok(())
    }
}
