//! One etcd process, after `server/etcdserver/server.go`. It holds the parts and passes each input to the part that it's for.

use super::{
    Applied, Cx, Effect, Fatal, GiveUp, GrpcState, Input, Limits, Output, ReadMode, RpcError,
    Rules, Snapshots, Timer, TimerToken,
    auth::EarlyTokens,
    cx::Counters,
    failure::fault,
    forward::Forwards,
    lease::Leases,
    maintenance::{
        compact::CompactionLoop, contention::TimeoutDetector, corrupt::CorruptionChecker,
        defrag::Defrag, upkeep::Compactor,
    },
    membership::{
        Membership, leader_move::LeaderMoves, server_proposals::ServerProposals, version::Versions,
    },
    propose::Proposals,
    raft_loop::InFsync,
    read::Reads,
    stop::Stopping,
    storage::database::Commits,
    trace,
    watch::Watches,
};
use crate::{
    base::{MachineId, NONE, NodeId, Release, Rng, Time},
    etcd::{raft::RawNode, wal::Wal},
};

/// An etcd process: everything that a crash destroys. The disk is kept outside, because it survives.
#[derive(Clone, Hash, Debug)]
pub struct EtcdServer {
    pub(super) id: NodeId,
    /// The machine that the process runs on. Its addresses follow from this.
    pub(super) machine: MachineId,
    /// `--name`. Without it, a member has the name of its machine.
    pub(super) name: Option<String>,
    pub(super) cluster_id: u64,
    pub(super) release: &'static Release,
    /// How long a request may take (etcd `ServerConfig.ReqTimeout`).
    pub(super) request_timeout: Time,
    pub(super) node: RawNode,
    pub(super) wal: Wal,
    pub(super) applied: Applied,
    pub(super) snapshots: Snapshots,
    pub(super) commits: Commits,
    pub(super) defrag: Defrag,
    pub(super) known_leader: NodeId,
    /// When this member last became leader (etcd `leadElectedTime`).
    pub(super) lead_elected: Option<Time>,
    pub(super) counters: Counters,
    pub(super) in_fsync: Option<InFsync>,
    pub(super) proposals: Proposals,
    pub(super) reads: Reads,
    pub(super) forwards: Forwards,
    pub(super) moves: LeaderMoves,
    pub(super) own: ServerProposals,
    pub(super) watches: Watches,
    pub(super) leases: Leases,
    pub(super) compactions: CompactionLoop,
    pub(super) compactor: Compactor,
    pub(super) corruption: CorruptionChecker,
    pub(super) early_tokens: EarlyTokens,
    pub(super) progress_interval: Time,
    pub(super) limits: Limits,
    /// When this process started, by the machine's own clock. Its periodic loops are timed from here.
    pub(super) begun: Time,
    pub(super) heartbeat: Time,
    pub(super) election_timeout: Time,
    pub(super) last_tick: Time,
    pub(super) leader_checks: LeaderChecks,
    pub(super) membership: Membership,
    pub(super) versions: Versions,
    /// Set once the process has been asked to stop.
    pub(super) stopping: Option<Stopping>,
    /// `--enable-v2`
    pub(super) serves_v2: bool,
    /// Detects heartbeats that are sent too late.
    pub(super) contention: TimeoutDetector,
    pub(super) rules: Rules,
    pub(super) read_mode: ReadMode,
}

/// How often a server has checked for a leader.
#[derive(Clone, Default, Hash, Debug)]
pub(super) struct LeaderChecks {
    count: u64,
    /// How many checks in a row have found none.
    failed: u32,
}

impl EtcdServer {
    /// Takes random numbers from `rng` from now on.
    pub(crate) fn reseed(&mut self, rng: Rng) {
        self.node.raft.reseed(rng);
    }

    /// Sets the name that the process publishes when it starts.
    pub(crate) fn set_name(&mut self, name: Option<&str>) {
        self.name = name.map(String::from);
    }

    /// Starts the process. It first publishes its name and addresses to the cluster (etcd `Start`).
    ///
    /// # Errors
    /// [`Fatal`] if raft can't continue.
    pub fn start(&mut self, now: Time, clock: Time, out: &mut Output) -> Result<(), Fatal> {
        let mut cx = self.context(now, clock, out);
        self.storage().compact_rows(&mut cx);
        self.compactor.check_later(&mut cx, self.applied.store.revision());
        self.versions.check_downgrade_later(&mut cx, &self.applied.cluster);
        self.versions.has_changed = true;
        match self.corruption.start(&mut cx, &self.applied) {
            true => self.end_hash_checks(&mut cx, None)?,
            false => self.proposer().publish(&mut cx)?,
        }
        self.counters = cx.counters;
        Ok(())
    }

    /// Handles one input. `now` is the real time, and `clock` is the time that the machine's own clock shows. An error means that
    /// the process can't continue.
    pub fn handle(
        &mut self,
        grpc: GrpcState,
        now: Time,
        clock: Time,
        input: Input,
        out: &mut Output,
    ) -> Result<(), Fatal> {
        let mut cx = Cx { grpc, ..self.context(now, clock, out) };
        let more = matches!(input, Input::Receive { more: true, .. });
        let is_closing = self.stopping == Some(Stopping::Closing);
        if !is_closing || matches!(input, Input::DiskDone(_) | Input::DiskFailed(..)) {
            self.take_in(&mut cx, input)?;
        }
        if more || self.stopping == Some(Stopping::Closing) {
            self.drain_raft_traces(&mut cx);
        } else {
            self.drive(&mut cx).inspect_err(|_| self.drain_raft_traces(&mut cx))?;
            self.storage().watch_batch(&mut cx);
            self.continue_stop(&mut cx)?;
        }
        self.counters = cx.counters;
        Ok(())
    }

    fn context<'a>(&mut self, now: Time, clock: Time, out: &'a mut Output) -> Cx<'a> {
        self.node.set_tracing(out.traces.on);
        let EtcdServer { id, cluster_id, release, begun, request_timeout, .. } = *self;
        let (reported_term, counters) = (self.applied.reported.term, self.counters.clone());
        Cx {
            now,
            clock,
            out,
            id,
            cluster_id,
            release,
            reported_term,
            begun,
            request_timeout,
            grpc: GrpcState::default(),
            counters,
        }
    }

    fn take_in(&mut self, cx: &mut Cx<'_>, input: Input) -> Result<(), Fatal> {
        match input {
            Input::Tick => self.tick(cx)?,
            Input::GoOn => {}
            Input::Receive { message, .. } | Input::ReceiveSnapshot { message, .. }
                if self.applied.cluster.is_removed(message.from) =>
            {
                let (from, kind) = (message.from, message.msg_type);
                cx.trace(|| trace::Membership::RejectedRemoved { from, kind });
                cx.effect(Effect::Gone(from));
            }
            // Raft itself rejects what it mustn't process, such as responses from unknown peers and local messages from outside.
            Input::Receive { message, .. } => fault(self.node.step(*message))?,
            Input::ReceiveSnapshot { message, db } => {
                self.snapshots.transfers.receive(cx, message, db)
            }
            Input::SnapshotStatus { to, failed } => {
                self.storage().snapshot_status(cx, to, failed)?
            }
            Input::Connections { since, refused } => {
                self.membership.connections_changed(since, refused)
            }
            Input::Gone(from) => {
                cx.trace(|| trace::Membership::ToldRemoved { from });
                return Err(Fatal::Removed);
            }
            // If raft refuses the change, its trace says why.
            Input::ProposeConfChange(joint) => {
                let change = || Box::new(joint.clone());
                cx.trace(|| trace::Membership::ConfChangeV2Proposed { change: change() });
                fault(self.node.propose_conf_change_v2(&joint))?;
            }
            Input::Unreachable(peer) => {
                fault(self.node.report_unreachable(peer))?;
                self.corruption.unreachable(cx, peer);
                self.end_hash_checks(cx, None)?;
            }
            Input::DiskDone(token) => self.disk_done(cx, token)?,
            Input::DiskFailed(token, error) => self.disk_failed(cx, token, error)?,
            Input::Timer(token) => self.timer(cx, token)?,
            Input::Terminate => self.begin_stop(cx),
            Input::Campaign => fault(self.node.campaign())?,
            Input::Client(to, request) => self.request(cx, to, request)?,
            Input::Cancel(caller, request) => {
                if !self.watches.close(cx, caller, request) {
                    self.leases.close(caller, request);
                    self.give_up(cx, GiveUp::Cancelled(caller, request));
                }
            }
            Input::Window { caller, request, bytes } => {
                self.watches.window_grows(cx, &self.applied.store, (caller, request), bytes)
            }
            Input::Answer { from, request, result } => {
                self.corruption.answered(cx, &self.applied, &self.node, (from, request), &result);
                self.end_hash_checks(cx, None)?;
                self.forwards.answered(cx, (from, request), result, self.applied.store.revision())
            }
            Input::Rule { rule, on } => {
                self.rules.set(rule, on);
                cx.trace(|| trace::Switch::RuleSwitched { rule, on });
                self.obey();
            }
            Input::Reads(mode) => {
                self.read_mode = mode;
                cx.trace(|| trace::Switch::ReadModeSwitched { mode });
                self.obey();
            }
        }
        Ok(())
    }

    /// Handles an expired timer. Timers that are no longer needed have been stopped and never get here.
    fn timer(&mut self, cx: &mut Cx<'_>, timer: TimerToken) -> Result<(), Fatal> {
        let store = &self.applied.store;
        match timer.what {
            Timer::Deadline if self.is_hand_over_timer(timer) => self.check_hand_over(cx),
            Timer::Deadline => self.give_up(cx, GiveUp::TimedOut(timer)),
            Timer::RetryReadIndex => self.reads.retry(cx, &mut self.node)?,
            Timer::EndReadIndex => self.reads.fail_round(cx, &mut self.node, RpcError::Timeout)?,
            Timer::RetryForward(request_id) => self.forwards.retry(cx, request_id),
            Timer::EndOwn(request_id) => self.proposer().own_failed(cx, request_id, None)?,
            Timer::MonitorVersions => self.decide_version(cx)?,
            Timer::MonitorDowngrade => self.check_downgrade(cx)?,
            Timer::ExpireLeases => self.expire_leases(cx)?,
            Timer::AutoCompact => {
                if let Some(revision) = self.compactor.check(cx, self.is_leader(), store.revision())
                {
                    self.proposer().compact(cx, revision)?;
                }
            }
            Timer::CompactRows => self.storage().continue_compaction(cx),
            Timer::CommitBatch => self.storage().commit_batch(cx),
            Timer::CheckHashes(check) => {
                self.corruption.begin(cx, &self.applied, self.is_leader(), check);
                self.end_hash_checks(cx, None)?;
            }
            Timer::EndHashCheck(check) => self.end_hash_checks(cx, Some(check))?,
            Timer::SyncWatchers => self.watches.sync(cx, store),
            Timer::MoveVictims => self.watches.move_victims(cx, store),
            Timer::WatchProgress(id) => {
                self.watches.progress(cx, store, id, self.progress_interval)
            }
        }
        Ok(())
    }

    /// Ends the wait of one request, in whichever part it's waiting.
    fn give_up(&mut self, cx: &mut Cx<'_>, why: GiveUp) {
        self.proposer()
            .give_up(cx, why)
            .or_else(|| self.forwards.give_up(cx, why))
            .or_else(|| self.reads.give_up(cx, why))
            .or_else(|| self.moves.give_up(cx, why))
            .or_else(|| self.early_tokens.give_up(cx, why))
            .or_else(|| self.own.give_up_early(cx, why));
    }

    /// One heartbeat interval has passed.
    fn tick(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        if self.membership.must_stop(cx.now) {
            return Err(Fatal::Removed);
        }
        self.tick_raft(cx);
        self.monitor_leader(cx);
        self.moves.check(cx, self.node.raft.lead);
        self.storage().tick_snapshots(cx)
    }

    /// Looks for a leader once per election timeout. If there's none three times in a row, streams that need one end
    /// (`v3rpc/interceptor.go`, `monitorLeader`). Clients continue lease keepalives at another member, but etcdctl's watches are over.
    fn monitor_leader(&mut self, cx: &mut Cx<'_>) {
        let count = cx.clock.since(self.begun).us() / self.election_timeout.us();
        if count == self.leader_checks.count {
            return;
        }
        let failed = if self.node.raft.lead == NONE { self.leader_checks.failed + 1 } else { 0 };
        self.leader_checks = LeaderChecks { count, failed };
        if failed >= 3 {
            self.watches.leader_lost(cx);
            for to in self.leases.take_streams().into_values() {
                self.give_up(cx, GiveUp::Cancelled(to.caller, to.request));
                cx.answer(to, Err(RpcError::NoLeader));
            }
        }
    }

    /// Applies the rules and the read mode to raft's configuration.
    fn obey(&mut self) {
        let config = &mut self.node.raft.config;
        config.pre_vote = self.rules.pre_vote;
        config.check_quorum = self.rules.check_quorum;
        config.rules = self.rules.of_raft(self.release);
        config.read_only_option = self.read_mode.option(self.rules.check_quorum);
    }

    pub(super) fn drain_raft_traces(&mut self, cx: &mut Cx<'_>) {
        cx.out.traces.give(&mut self.node.raft.tracer);
    }
}
