//! Takes each request to the part that handles it, after `server/etcdserver/v3_server.go`. Where a request needs several parts,
//! such as a renewal that waits for a read index and then proposes a checkpoint, they meet here.

use super::{
    Access, AlarmType, AuthStore, Cx, EtcdServer, Fatal, ReadMode, ReplyTo, Request, Response,
    RpcError, ServerRequest,
    api::{messages::*, rpc::logged, validate},
    apply::{Reasons, quota},
    failure::{Failure, refused},
    lease, membership,
    read::warn_of_slow_read,
    trace,
    watch::WatchConfig,
};
use crate::{
    base::{Index, NONE, NodeId, Peer, encoding::message, hash::sum::crc32c, order},
    etcd::{
        backend::Bucket,
        lease::{Checkpoint, LeaseId},
        mvcc::KeyHash,
    },
};

impl EtcdServer {
    /// Handles a request from a client, or from a member that forwards a client's request.
    pub(super) fn request(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: Request,
    ) -> Result<(), Fatal> {
        // Etcd's listener is open from the start, but doesn't accept client connections yet. Members are answered at once.
        if !self.is_ready() && to.is_client() {
            self.own.keep_early(cx, to, request);
            return Ok(());
        }
        if self.waits_for_token(cx, to, &request) {
            return Ok(());
        }
        let done = self.dispatch(cx, to, request);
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
        let (backend, cost) = (self.applied.store.backend(), quota::cost(request, self.release));
        if let Some(quota) = self.applied.quota.exceeded_by(backend, cost) {
            cx.trace(|| trace::Alarm::QuotaRefuses { size: backend.size(), cost, quota });
            self.raise_alarm(cx, AlarmType::NoSpace, self.id, Some(to))?;
            return Ok(false);
        }
        validate::check(request, self.release, self.limits)?;
        if request.is_checked_on_arrival() {
            self.check_permission(cx, to, request)?;
        }
        self.check_sender(cx, to, request)?;
        Ok(true)
    }

    fn dispatch(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        mut request: Request,
    ) -> Result<(), Failure> {
        if !self.admit(cx, to, &request)? {
            return Ok(());
        }
        request.hash_password(cx);
        let (cluster, has_leader) = (&self.applied.cluster, self.node.raft.lead != NONE);
        match request {
            Request::Snapshot(_) | Request::HashKV(_) if self.defrag.is_under_way() => {
                self.hold_read(cx, to, &request, (0, false));
            }
            Request::Range(RangeRequest { serializable: false, .. }) => {
                self.read(cx, to, request)?
            }
            Request::Txn(ref txn) if !txn.is_read_only() => _ = self.propose(cx, to, &request)?,
            Request::Txn(ref txn) if !txn.is_serializable() => {
                self.reads.queue(cx, &mut self.node, to, request)?
            }
            Request::Range(_) | Request::Txn(_) => self.serve_read(cx, to, &request, 0, false)?,
            Request::LeaseGrant(LeaseGrantRequest { ttl, id: 0 }) => {
                let id = (cx.next_id() & i64::MAX as u64) as i64;
                self.propose(cx, to, &Request::LeaseGrant(LeaseGrantRequest { ttl, id }))?;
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
            Request::Authenticate(_) => self.reads.queue(cx, &mut self.node, to, request)?,
            Request::Health(_) => self.check_health(cx, to, request)?,
            // clients never send this
            Request::LeaseCheckpoint(_) => return Err(RpcError::NotCapable.into()),
            #[allow(unreachable_patterns, reason = "some of them have arms of their own")]
            logged!() => _ = self.propose(cx, to, &request)?,
            Request::MemberAdd(add) => {
                let change = self.membership.add(cx, cluster, &add)?;
                self.configure(cx, to, change)?;
            }
            Request::MemberRemove(remove) => {
                let change = self.membership.remove(cx, cluster, remove.id)?;
                self.configure(cx, to, change)?;
            }
            Request::MemberUpdate(update) => {
                self.configure(cx, to, membership::update(self.release, cluster, update)?)?
            }
            Request::MemberPromote(_) => self.when_applied(cx, to, request)?,
            Request::MemberList(MemberListRequest { linearizable: true }) => {
                self.reads.queue(cx, &mut self.node, to, request)?
            }
            Request::MemberList(_) => cx.reply(to, Ok(membership::list(cluster))),
            Request::MoveLeader(asked) => {
                self.moves.begin(cx, (cluster, &mut self.node), to, asked.target_id)?
            }
            Request::Status(_) => cx.reply(to, Ok(self.status())),
            Request::HashKV(asked) => cx.reply(to, Ok(self.hash_kv(asked.revision)?)),
            Request::Hash(_) => cx.reply(to, Ok(self.hash())),
            Request::Downgrade(asked) => self.begin_downgrade(cx, to, asked)?,
            Request::Defragment(_) => self.defragment(cx, to),
            Request::Snapshot(_) => self.save_database(cx, to),
        }
        Ok(())
    }

    /// Handles the messages of a watch stream. A watcher is only checked when it's created.
    fn watch(&mut self, cx: &mut Cx<'_>, to: ReplyTo, watch: WatchRequest) -> Result<(), RpcError> {
        let stream = self.watches.open(to, watch.require_leader, self.node.raft.lead != NONE)?;
        let who = self.auth_info(cx, to);
        let users = AuthStore(self.applied.store.backend());
        let checks_all = self.release.guards_all_requests();
        let check = &|create: &WatchCreateRequest| {
            // 3.5.16 checks only the first key of a watch without an end
            let end =
                if *create.range_end == [0] && !checks_all { &[] } else { &*create.range_end };
            let key = if create.key.is_empty() { &[0] } else { &*create.key };
            users.check_keys(who.as_ref().map_err(RpcError::clone)?, Access::Read, key, end)
        };
        let (progress_interval, catch_up) = (self.progress_interval, self.rules.watch_catch_up);
        self.watches.receive(
            cx,
            &self.applied.store,
            stream,
            watch,
            &WatchConfig { progress_interval, catch_up, check },
        );
        Ok(())
    }

    /// Handles a linearizable read in the way that the read mode says.
    fn read(&mut self, cx: &mut Cx<'_>, to: ReplyTo, request: Request) -> Result<(), Failure> {
        match (self.read_mode, to.caller) {
            // Another member thought that this one was the leader, but it no longer is.
            (_, Peer::Member(_)) if !self.is_leader() => return Err(RpcError::LeaderChanged.into()),
            (ReadMode::Log, _) => _ = self.propose(cx, to, &request)?,
            (ReadMode::Forward, Peer::Client(_)) if !self.is_leader() => {
                self.check_permission(cx, to, &request)?;
                self.forwards.forward(cx, self.node.raft.lead, to, request)
            }
            (ReadMode::Forward | ReadMode::ReadIndex | ReadMode::Lease, _) => {
                self.reads.queue(cx, &mut self.node, to, request)?
            }
        }
        Ok(())
    }

    /// Handles a lease request that only the leader can answer.
    fn ask_lessor(&mut self, cx: &mut Cx<'_>, to: ReplyTo, request: Request) -> Result<(), Fatal> {
        if !self.is_leader() {
            self.forwards.forward(cx, self.node.raft.lead, to, request);
            return Ok(());
        }
        if matches!(request, Request::LeaseKeepAlive(_)) && !self.is_active(cx) {
            // a leader that hasn't ticked for so long first asks a quorum whether it's still the leader
            return self.reads.queue(cx, &mut self.node, to, request);
        }
        if let Request::LeaseKeepAlive(renewal) = &request
            && self.release.renews_at_once()
            && self.applied.lessor.lookup(renewal.id).is_some()
        {
            return self.renew(cx, (renewal.id, to));
        }
        self.when_applied(cx, to, request)
    }

    /// Answers a request once this member has applied everything that it knows to be committed.
    fn when_applied(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: Request,
    ) -> Result<(), Fatal> {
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
            self.serve_read(cx, to, &read.request, index, true)?;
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
    ) -> Result<(), Fatal> {
        let applied = self.applied.index;
        let served = || trace::Read::ReadServed { applied, needed, linearizable };
        if let Request::LeaseKeepAlive(renewal) = request {
            self.renew(cx, (renewal.id, to))?;
        } else if let Request::LeaseTimeToLive(asked) = request {
            cx.reply(to, lease::time_to_live(&self.applied, cx.clock, asked));
        } else if let Request::MemberPromote(promote) = request {
            let done = self.promote_member(cx, to, request, promote.id);
            settle(cx, to, done)?;
        } else if let Request::MemberList(_) = request {
            cx.trace(served);
            cx.reply(to, Ok(membership::list(&self.applied.cluster)));
        } else if let Request::Authenticate(login) = request {
            let done = self.log_in(cx, to, login);
            settle(cx, to, done)?;
        } else if let Request::Downgrade(asked) = request {
            let done = self.downgrade_cluster(cx, to, asked);
            settle(cx, to, done)?;
        } else if let Request::Health(asked) = request {
            cx.reply(to, Ok(self.health(asked)));
        } else if self.defrag.is_under_way() {
            self.hold_read(cx, to, request, (needed, linearizable));
        } else if let Err(error) = self.check_permission(cx, to, request) {
            settle(cx, to, Err(error.into()))?;
        } else {
            cx.trace(served);
            warn_of_slow_read(cx, to, request);
            let mut reasons = Reasons::new(cx.out.traces.on);
            let done = self.applied.applier(cx.release, cx.clock, &mut reasons).backend(request);
            reasons.give(&mut cx.out.traces);
            cx.reply(to, refused(done)?);
        }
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
                let change = membership::promote(
                    cx,
                    &self.applied.cluster,
                    &self.node,
                    id,
                    !to.is_client(),
                )?;
                self.configure(cx, to, change)?;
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
        cleared.map_or(Ok(()), |cleared| self.checkpoint(cx, vec![cleared], Some(id)))
    }

    /// Revokes expired leases (`revokeExpiredLeases`), and records the remaining time of long leases in checkpoints. A leader that
    /// hasn't ticked for a while first confirms with a quorum that it still leads.
    pub(super) fn expire_leases(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let (expired, checkpoints) = self.leases.check(cx, &mut self.applied.lessor);
        if self.is_active(cx) {
            self.revoke(cx, expired)?;
        } else if !expired.is_empty() {
            self.reads.ensure_leadership(cx, &mut self.node, expired)?;
        }
        if !checkpoints.is_empty() {
            self.checkpoint(cx, checkpoints, None)?;
        }
        self.leases.check_later(cx, &self.applied.lessor);
        Ok(())
    }

    pub(super) fn revoke(&mut self, cx: &mut Cx<'_>, expired: Vec<LeaseId>) -> Result<(), Fatal> {
        expired.into_iter().try_for_each(|id| {
            let request = Request::LeaseRevoke(LeaseRevokeRequest { id });
            self.propose_own(cx, ServerRequest::Revoke(id), &request)
        })
    }

    fn checkpoint(
        &mut self,
        cx: &mut Cx<'_>,
        checkpoints: Vec<Checkpoint>,
        renewed: Option<LeaseId>,
    ) -> Result<(), Fatal> {
        let request = Request::LeaseCheckpoint(LeaseCheckpointRequest { checkpoints });
        self.propose_own(cx, ServerRequest::Checkpoint { renewed }, &request)
    }

    /// Returns true if this member's clock has ticked recently (etcd `isActive`).
    fn is_active(&self, cx: &Cx<'_>) -> bool {
        cx.now.since(self.last_tick) < self.heartbeat + self.heartbeat + self.heartbeat
    }

    /// Returns this member's status (`v3rpc/maintenance.go`).
    fn status(&self) -> Response {
        let raft = &self.node.raft;
        let (size, in_use) = self.applied.store.backend().sizes();
        let no_leader = (raft.lead == NONE).then(|| RpcError::NoLeader.to_string());
        let text = |alarm: &AlarmMember| match message::text(alarm) {
            text if self.release.trims_alarms() => text.trim_end().into(),
            text => text,
        };
        let errors = no_leader.into_iter().chain(self.alarms().iter().map(text)).collect();
        let is_new = self.release.has_storage_version();
        Response::Status(StatusResponse {
            header: self.applied.header(),
            version: self.release.version.into(),
            db_size: size as i64,
            leader: raft.lead,
            raft_index: raft.raft_log.committed,
            raft_term: self.applied.reported.1,
            raft_applied_index: self.applied.reported.0,
            errors,
            db_size_in_use: in_use as i64,
            is_learner: self.applied.cluster.is_learner(self.id),
            storage_version: self.storage_version().map(|it| it.semver()).unwrap_or_default(),
            db_size_quota: if is_new {
                self.applied.quota.bytes().map_or(self.applied.quota.0, |it| it as i64)
            } else {
                0
            },
            downgrade_info: self.downgrade_info(),
        })
    }

    /// Returns a hash of the whole database, without the rows that differ between members (`backend.Hash`).
    fn hash(&self) -> Response {
        let (backend, mut buckets) = (self.applied.store.backend(), Bucket::ALL);
        order::sort_by_key(&mut buckets, |bucket| bucket.name());
        let hash = buckets.into_iter().fold(0, |hash, bucket| {
            let rows = backend.rows(bucket).filter(|(key, _)| {
                bucket != Bucket::Meta || ![&b"consistent_index"[..], b"term"].contains(&&***key)
            });
            rows.fold(crc32c(hash, bucket.name().as_bytes()), |hash, (key, row)| {
                crc32c(crc32c(hash, key), row)
            })
        });
        Response::Hash(HashResponse { header: self.applied.header(), hash })
    }

    /// Returns a hash of this member's keys, as of the last entry that it has applied.
    fn hash_kv(&self, revision: i64) -> Result<Response, Failure> {
        let KeyHash { hash, compact_revision, revision } = self.applied.store.hash(revision)?;
        let header = self.applied.header();
        let hash_revision = if self.release.names_hash_revision() { revision } else { 0 };
        Ok(Response::HashKV(HashKVResponse { header, hash, compact_revision, hash_revision }))
    }
}

/// Answers with the error if the request was refused. Otherwise the request is under way, and its answer comes later.
fn settle(cx: &mut Cx<'_>, to: ReplyTo, done: Result<(), Failure>) -> Result<(), Fatal> {
    if let Err(error) = refused(done)? {
        cx.trace(|| trace::Propose::Refused { error: error.clone() });
        cx.answer(to, Err(error));
    }
    Ok(())
}
