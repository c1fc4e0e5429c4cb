//! Takes each request to the part that handles it, after `server/etcdserver/v3_server.go`. Where a request needs several parts,
//! such as a renewal that waits for a read index and then proposes a checkpoint, they meet here.

use super::{
    AlarmType, Cx, EtcdServer, Failure, Fatal, ReadMode, Reasons, ReplyTo, Request, RpcError,
    api::{messages::*, rpc::logged, validate},
    apply::quota,
    failure::{refused, settle},
    lease,
    maintenance::status,
    membership,
    read::warn_of_slow_read,
    trace,
    watch::WatchConfig,
};
use crate::{
    base::{Index, NONE, NodeId, Peer},
    etcd::lease::LeaseId,
};

/// What a member does with a request once it has applied everything that the request has to see.
enum AfterRead<'a> {
    ReadKeys,
    ListMembers,
    Promote(NodeId),
    Renew(LeaseId),
    TimeToLive(&'a LeaseTimeToLiveRequest),
    LogIn(&'a AuthenticateRequest),
    Downgrade(&'a DowngradeRequest),
    Health(&'a HealthRequest),
}

impl Request {
    /// Returns `None` for a request that never waits for a read.
    fn after_read(&self) -> Option<AfterRead<'_>> {
        use Request::*;
        Some(match self {
            Range(_) | Txn(_) => AfterRead::ReadKeys,
            MemberList(_) => AfterRead::ListMembers,
            MemberPromote(promote) => AfterRead::Promote(promote.id),
            LeaseKeepAlive(renewal) => AfterRead::Renew(renewal.id),
            LeaseTimeToLive(lease) => AfterRead::TimeToLive(lease),
            Authenticate(login) => AfterRead::LogIn(login),
            Downgrade(downgrade) => AfterRead::Downgrade(downgrade),
            Health(probe) => AfterRead::Health(probe),
            #[allow(unreachable_patterns, reason = "some of them have arms of their own")]
            logged!() => return None,
            MemberAdd(_) | MemberRemove(_) | MemberUpdate(_) | MoveLeader(_) | Status(_)
            | Hash(_) | HashKV(_) | Defragment(_) | Snapshot(_) | LeaseLeases(_) | Watch(_) => {
                return None;
            }
        })
    }
}

impl EtcdServer {
    /// Handles a request from a client, or from a member that forwards a client's request.
    pub(super) fn request(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        mut request: Request,
    ) -> Result<(), Fatal> {
        // Etcd's listener is open from the start, but doesn't accept client connections yet. Members are answered at once.
        if !self.is_ready() && to.is_client() {
            self.own.keep_early(cx, to, request);
            return Ok(());
        }
        if self.early_tokens.keep(cx, &self.applied, to, &request) {
            return Ok(());
        }
        let done = match self.admit(cx, to, &request) {
            Ok(true) => {
                request.hash_password(cx);
                self.dispatch(cx, to, request)
            }
            not_admitted => not_admitted.map(drop),
        };
        settle(cx, to, done)
    }

    /// Checks a request before it goes anywhere. Returns false if the quota has refused it, and an alarm is on its way.
    fn admit(&mut self, cx: &mut Cx<'_>, to: ReplyTo, request: &Request) -> Result<bool, Failure> {
        if request.is_range_stream() && !self.release.has_range_stream() {
            return Err(RpcError::NoRangeStream.into());
        }
        self.limits.check_message_size(request)?;
        // other members ask for hashes at the peer port, which a learner serves too
        let is_for_learners = validate::is_for_learners(request)
            || matches!(request, Request::HashKV(_)) && !to.is_client();
        if self.applied.cluster.is_learner(self.id) && !is_for_learners {
            return Err(Failure::Refused(match self.release.has_exact_codes() {
                true => RpcError::RefusedByLearner,
                false => RpcError::NotSupportedForLearner,
            }));
        }
        // nothing was proposed, so the client knows that it may try another member (`v3rpc/interceptor.go`)
        if std::mem::take(&mut cx.grpc.needs_leader) && self.node.raft.lead == NONE {
            return Err(RpcError::NoLeader.into());
        }
        let (backend, cost) = (self.applied.store.backend(), quota::cost(request, self.release));
        if let Some(quota) = self.applied.quota.exceeded_by(backend, cost) {
            cx.trace(|| trace::Alarm::QuotaRefuses { size: backend.size(), cost, quota });
            self.proposer().raise_alarm(cx, AlarmType::NoSpace, cx.id, Some(to))?;
            return Ok(false);
        }
        validate::check(request, self.release, self.limits)?;
        self.applied.check_arrival(cx, to, request)?;
        Ok(true)
    }

    fn dispatch(&mut self, cx: &mut Cx<'_>, to: ReplyTo, request: Request) -> Result<(), Failure> {
        let (cluster, has_leader) = (&self.applied.cluster, self.node.raft.lead != NONE);
        match request {
            Request::Snapshot(_) | Request::HashKV(_) if self.defrag.is_under_way() => {
                self.defrag.hold_read(cx, to, &request, 0, false);
            }
            Request::Range(ref range) if !range.serializable => self.read(cx, to, request)?,
            Request::Txn(ref txn) if !txn.is_read_only() => {
                _ = self.proposer().propose(cx, to, &request)?
            }
            Request::Txn(ref txn) if !txn.is_serializable() => {
                self.reads.queue(cx, &mut self.node, to, request)?
            }
            Request::Range(_) | Request::Txn(_) => self.serve_read(cx, to, &request, 0, false)?,
            Request::LeaseGrant(LeaseGrantRequest { ttl, id: 0 }) => {
                let id = (cx.next_id() & i64::MAX as u64) as i64;
                let grant = Request::LeaseGrant(LeaseGrantRequest { ttl, id });
                self.proposer().propose(cx, to, &grant)?;
            }
            Request::LeaseKeepAlive(LeaseKeepAliveRequest { require_leader, .. }) => {
                if require_leader && to.is_client() {
                    self.leases.require_leader(to, has_leader)?;
                }
                self.ask_lessor(cx, to, request)?;
            }
            Request::LeaseTimeToLive(_) => self.ask_lessor(cx, to, request)?,
            Request::LeaseLeases(_) => cx.reply(to, Ok(lease::list(&self.applied))),
            Request::Watch(watch) => self.watch(cx, to, watch)?,
            Request::Authenticate(_)
            | Request::MemberList(MemberListRequest { linearizable: true }) => {
                self.reads.queue(cx, &mut self.node, to, request)?
            }
            Request::Health(_) => self.check_health(cx, to, request)?,
            // clients never send this
            Request::LeaseCheckpoint(_) => return Err(RpcError::NotCapable.into()),
            #[allow(unreachable_patterns, reason = "some of them have arms of their own")]
            logged!() => _ = self.proposer().propose(cx, to, &request)?,
            Request::MemberAdd(add) => {
                let change = self.membership.add(cx, cluster, &add)?;
                self.proposer().configure(cx, to, change)?;
            }
            Request::MemberRemove(remove) => {
                let change = self.membership.remove(cx, cluster, remove.id)?;
                self.proposer().configure(cx, to, change)?;
            }
            Request::MemberUpdate(update) => {
                let change = membership::update(self.release, cluster, update)?;
                self.proposer().configure(cx, to, change)?;
            }
            Request::MemberPromote(_) => self.when_applied(cx, to, request)?,
            Request::MemberList(_) => cx.reply(to, Ok(membership::list(cluster))),
            Request::MoveLeader(transfer) => {
                self.moves.begin(cx, (cluster, &mut self.node), to, transfer.target_id)?
            }
            Request::Status(_) => cx.reply(to, Ok(status::status(cx, &self.applied, &self.node))),
            Request::HashKV(hash) => {
                cx.reply(to, Ok(status::hash_kv(cx, &self.applied, hash.revision)?))
            }
            Request::Hash(_) => cx.reply(to, Ok(status::hash(&self.applied))),
            Request::Downgrade(ref downgrade) => {
                downgrade.target()?;
                self.reads.queue(cx, &mut self.node, to, request)?
            }
            Request::Defragment(_) => self.storage().defragment(cx, to),
            Request::Snapshot(_) => self.storage().save_database(cx, to),
        }
        Ok(())
    }

    /// Handles the messages of a watch stream. A watcher is only checked when it's created.
    fn watch(&mut self, cx: &mut Cx<'_>, to: ReplyTo, watch: WatchRequest) -> Result<(), RpcError> {
        let stream = self.watches.open(to, watch.require_leader, self.node.raft.lead != NONE)?;
        let who = self.applied.sender(cx, to);
        let check = &|create: &WatchCreateRequest| {
            let who = who.as_ref().map_err(RpcError::clone)?;
            self.applied.users().check_watcher(who, create, self.release)
        };
        let (progress_interval, catch_up) = (self.progress_interval, self.rules.watch_catch_up);
        let config = WatchConfig { progress_interval, catch_up, check };
        self.watches.receive(cx, &self.applied.store, stream, watch, &config);
        Ok(())
    }

    /// Handles a linearizable read in the way that the read mode says.
    fn read(&mut self, cx: &mut Cx<'_>, to: ReplyTo, request: Request) -> Result<(), Failure> {
        match (self.read_mode, to.caller) {
            // Another member thought that this one was the leader, but it no longer is.
            (_, Peer::Member(_)) if !self.is_leader() => return Err(RpcError::LeaderChanged.into()),
            (ReadMode::Log, _) => _ = self.proposer().propose(cx, to, &request)?,
            (ReadMode::Forward, Peer::Client(_)) if !self.is_leader() => {
                self.applied.check_read(cx, to, &request)?;
                self.forwards.forward(cx, self.node.raft.lead, to, request)
            }
            (ReadMode::Forward | ReadMode::ReadIndex | ReadMode::Lease, _) => {
                self.reads.queue(cx, &mut self.node, to, request)?
            }
        }
        Ok(())
    }

    /// Handles a lease request that only the leader can answer.
    fn ask_lessor(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: Request,
    ) -> Result<(), Failure> {
        if !self.is_leader() {
            self.forwards.forward(cx, self.node.raft.lead, to, request);
            return Ok(());
        }
        if matches!(request, Request::LeaseKeepAlive(_)) && !self.is_active(cx) {
            // a leader that hasn't ticked for so long first asks a quorum whether it's still the leader
            return Ok(self.reads.queue(cx, &mut self.node, to, request)?);
        }
        if let Request::LeaseKeepAlive(renewal) = &request
            && self.release.renews_at_once()
            && self.applied.lessor.lookup(renewal.id).is_some()
        {
            return Ok(self.renew(cx, (renewal.id, to))?);
        }
        self.when_applied(cx, to, request)
    }

    /// Answers a request once this member has applied everything that it knows to be committed.
    fn when_applied(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: Request,
    ) -> Result<(), Failure> {
        let committed = self.node.raft.raft_log.committed;
        if committed <= self.applied.index {
            return self.serve_read(cx, to, &request, committed, true);
        }
        self.reads.wait_for(cx, committed, to, request);
        Ok(())
    }

    /// Answers the reads whose index is applied, then begins a round for the reads that have arrived since.
    pub(super) fn serve_confirmed(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        for (index, read) in self.reads.take_applied(self.applied.index) {
            let to = read.waiter.end(cx);
            let done = self.serve_read(cx, to, &read.request, index, true);
            settle(cx, to, done)?;
        }
        self.reads.begin_round(cx, &mut self.node)
    }

    /// Answers a request from this member's state, which includes the entry at `needed`.
    pub(super) fn serve_read(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: &Request,
        needed: Index,
        linearizable: bool,
    ) -> Result<(), Failure> {
        let applied = self.applied.index;
        let served = || trace::Read::ReadServed { applied, needed, linearizable };
        let response = match request.after_read() {
            Some(AfterRead::Renew(id)) => return Ok(self.renew(cx, (id, to))?),
            Some(AfterRead::Promote(id)) => return self.promote_member(cx, to, request, id),
            Some(AfterRead::LogIn(login)) => return self.proposer().log_in(cx, to, login),
            Some(AfterRead::Downgrade(downgrade)) => {
                return self.proposer().downgrade(cx, to, downgrade);
            }
            Some(AfterRead::TimeToLive(lease)) => {
                lease::time_to_live(&self.applied, cx.clock, lease)
            }
            Some(AfterRead::Health(probe)) => {
                Ok(probe.answer(cx, &self.applied, self.node.raft.lead))
            }
            Some(AfterRead::ListMembers) => {
                cx.trace(served);
                Ok(membership::list(&self.applied.cluster))
            }
            Some(AfterRead::ReadKeys) if self.defrag.is_under_way() => {
                self.defrag.hold_read(cx, to, request, needed, linearizable);
                return Ok(());
            }
            Some(AfterRead::ReadKeys) => {
                self.applied.check_read(cx, to, request)?;
                cx.trace(served);
                warn_of_slow_read(cx, to, request);
                let mut reasons = Reasons::new(cx.out.traces.on);
                let done =
                    self.applied.applier(cx.release, cx.clock, &mut reasons).backend(request);
                reasons.give(&mut cx.out.traces);
                refused(done)?
            }
            None => Err(RpcError::NotCapable),
        };
        cx.reply(to, response);
        Ok(())
    }

    fn promote_member(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: &Request,
        id: NodeId,
    ) -> Result<(), Failure> {
        match (self.is_leader(), to.caller) {
            (true, _) => {
                let (cluster, is_forwarded) = (&self.applied.cluster, !to.is_client());
                let change = membership::promote(cx, cluster, &self.node, id, is_forwarded)?;
                self.proposer().configure(cx, to, change)?;
            }
            (false, Peer::Member(_)) => return Err(RpcError::NotLeader.into()),
            (false, Peer::Client(_)) => {
                self.forwards.forward(cx, self.node.raft.lead, to, request.clone())
            }
        }
        Ok(())
    }

    pub(super) fn renew(
        &mut self,
        cx: &mut Cx<'_>,
        (id, to): (LeaseId, ReplyTo),
    ) -> Result<(), Fatal> {
        let is_leader = self.is_leader();
        let cleared = self.leases.renew(cx, &mut self.applied, is_leader, (id, to));
        cleared.map_or(Ok(()), |cleared| self.proposer().checkpoint(cx, vec![cleared], Some(id)))
    }

    /// Revokes expired leases (`revokeExpiredLeases`), and records the remaining time of long leases in checkpoints. A leader that
    /// hasn't ticked for a while first confirms with a quorum that it still leads.
    pub(super) fn expire_leases(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let (expired, checkpoints) = self.leases.check(cx, &mut self.applied.lessor);
        if self.is_active(cx) {
            self.proposer().revoke(cx, expired)?;
        } else if !expired.is_empty() {
            self.reads.ensure_leadership(cx, &mut self.node, expired)?;
        }
        if !checkpoints.is_empty() {
            self.proposer().checkpoint(cx, checkpoints, None)?;
        }
        self.leases.check_later(cx, &self.applied.lessor);
        Ok(())
    }

    /// Returns true if this member's clock has ticked recently (etcd `isActive`).
    fn is_active(&self, cx: &Cx<'_>) -> bool {
        cx.now.since(self.last_tick) < self.heartbeat + self.heartbeat + self.heartbeat
    }
}
