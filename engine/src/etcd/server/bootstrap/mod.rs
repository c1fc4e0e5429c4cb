//! How a process starts: with a new data directory, or from the files on its disk. After `server/etcdserver/bootstrap.go`.

mod force_new_cluster;
pub(crate) mod refusal;
pub mod restore;
pub(crate) mod trial;

use super::{
    Applied, EtcdServer, Fatal, Member, Output, ReadMode, Refusal, Rules, Snapshots, Upkeep,
    apply::applied::cluster_of,
    cx::Counters,
    maintenance::{contention::TimeoutDetector, corrupt::CorruptionChecker, upkeep::Compactor},
    membership::rows,
    storage::{
        snapshot::{put_file_of, record_of},
        snapshot_load::{Loaded, load},
    },
    trace,
    watch::{WatchLimits, Watches},
};
use crate::{
    base::{Bytes, DiskOp, MachineId, NONE, NodeId, Release, Rng, Sink, Time},
    etcd::{
        backend::Backend,
        lease::LessorConfig,
        mvcc::Store,
        raft::{self, HardState, MemoryStorage, Peer, RawNode},
        snap,
        wal::{self, Metadata, ReadAll, Wal},
    },
};
use force_new_cluster::{NewCluster, force_new_cluster};
use std::collections::BTreeMap;

/// `--initial-cluster-state`: what a process does if its disk is empty.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ClusterState {
    /// It starts a new cluster with the members from its configuration.
    #[default]
    New,
    /// It joins a cluster that already has it as a member.
    Existing,
}

impl ClusterState {
    /// The values of the flag.
    pub(crate) const NAMES: [&'static str; 2] = ["new", "existing"];

    /// Returns the flag's value for this state.
    pub(crate) fn name(self) -> &'static str {
        ClusterState::NAMES[self as usize]
    }

    /// Returns the state for a value of the flag.
    pub(crate) fn named(name: &str) -> Option<ClusterState> {
        [ClusterState::New, ClusterState::Existing].into_iter().find(|state| state.name() == name)
    }
}

/// The configuration that a process starts with.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct ServerConfig {
    /// The member's ID.
    pub id: NodeId,
    /// The machine that the process runs on. Its addresses and its default name follow from this.
    pub machine: MachineId,
    /// `--initial-cluster`: all members. Only used for a new cluster.
    pub members: Vec<Member>,
    pub state: ClusterState,
    /// `--force-new-cluster`: a process that finds a log continues as the only member.
    pub force_new_cluster: bool,
    pub cluster_id: u64,
    pub release: &'static Release,
    pub heartbeat: Time,
    pub election_ticks: u32,
    pub rules: Rules,
    pub reads: ReadMode,
    /// The maximum number of bytes of entries in one `MsgApp`.
    pub max_size_per_msg: u64,
    /// The maximum number of `MsgApp` in flight to one follower.
    pub max_inflight_msgs: u32,
    /// `--snapshot-count`
    pub snapshot_count: u64,
    /// `--snapshot-catchup-entries`
    pub snapshot_catch_up_entries: u64,
    /// The size of a segment of the log (etcd `wal.SegmentSizeBytes`).
    pub segment_bytes: u64,
    pub watch_limits: WatchLimits,
    pub upkeep: Upkeep,
    /// `--max-learners`
    pub max_learners: u64,
    /// `--enable-v2`
    pub enable_v2: bool,
    /// False with `--v2-deprecation=write-only-skip-check`.
    pub checks_v2_keys: bool,
}

impl EtcdServer {
    /// Creates a new member. If it joins an existing cluster, it doesn't know any members yet, because they arrive with the log,
    /// like everything else. `now` is the real time and the time by the machine's own clock. `ops` must be carried out and synced
    /// before anything else.
    pub(crate) fn bootstrap(
        config: &ServerConfig,
        now: (Time, Time),
        rng: Rng,
        ops: &mut Vec<DiskOp>,
        out: &mut Output,
    ) -> EtcdServer {
        let metadata = Metadata { node_id: config.id, cluster_id: config.cluster_id };
        let wal = Wal::create(metadata, config.segment_bytes, ops, &mut out.traces);
        let store = Store::over(new_database(ops));
        let mut node = new_node(config, MemoryStorage::new(), rng, out.traces.on)
            .expect("every field is set from a checked scenario");
        trace_unusual(config, out);
        match config.state {
            ClusterState::New => {
                let context = |member: &Member| Bytes::from(member.change_json().as_str());
                let peer = |member: &Member| Peer { id: member.id, context: context(member) };
                let peers: Vec<Peer> = config.members.iter().map(peer).collect();
                out.trace(|| trace::Boot::Booted { members: peers.len() as u64 });
                node.bootstrap(&peers).expect("a new node has an empty log, and there is a peer");
            }
            ClusterState::Existing => out.trace(|| trace::Boot::Joining),
        }
        EtcdServer::assemble(config, now, node, (wal, store))
    }

    /// Starts the process again from its files: the newest snapshot, and the log from there on. The log also contains the
    /// member's ID and the cluster's ID. `ops` repair a torn tail of the log.
    ///
    /// # Errors
    /// [`Fatal::Wal`] if the log is damaged in a way that etcd doesn't repair, [`Fatal::Raft`] if the log's content is
    /// inconsistent, [`Fatal::Backend`] if the database is damaged, missing, or older than the snapshot.
    pub fn restart(
        config: &ServerConfig,
        now: (Time, Time),
        rng: Rng,
        files: &BTreeMap<String, Vec<u8>>,
        ops: &mut Vec<DiskOp>,
        out: &mut Output,
    ) -> Result<EtcdServer, Fatal> {
        let release = config.release;
        let loaded = load(config, files, ops, out)?;
        let v2 =
            loaded.snapshot.as_ref().map(|snapshot| cluster_of(release, snapshot)).transpose()?;
        let start = loaded.snapshot.as_ref().map(record_of).unwrap_or_default();
        let start = wal::Snapshot { conf_state: None, ..start };
        let (mut wal, mut read) =
            wal::open(files, &start, ops).map_err(|error| Fatal::Wal(error.to_string()))?;
        wal.prepare(config.segment_bytes, ops);
        out.traces.give(&mut read.reasons);
        let Metadata { node_id, cluster_id } = read.metadata;
        let config = &ServerConfig { id: node_id, cluster_id, ..config.clone() };
        let alone = config.force_new_cluster.then(|| {
            let log = (&mut wal, &mut read);
            force_new_cluster(config, &loaded, log, ops, &mut out.traces)
        });
        let storage = raft_storage(config, &loaded, &read)?;
        trace_unusual(config, out);
        let last = storage.last_index();
        let node = new_node(config, storage, rng, out.traces.on)?;
        let HardState { term, commit, .. } = read.hard_state;
        let stored = || Box::new(loaded.stored(release, v2.as_ref()));
        out.trace(|| match alone {
            Some(NewCluster { dropped, removed }) => {
                trace::Boot::ForcedAlone { term, commit, dropped, removed, stored: stored() }
            }
            None => {
                let learner = node.raft.tracker.config.learners.contains(config.id);
                trace::Boot::Restarted { term, commit, last, learner, stored: stored() }
            }
        });
        let mut server = EtcdServer::assemble(config, now, node, (wal, Store::new()));
        (server.applied.index, server.applied.term) = (start.index, start.term);
        server.snapshots.last = start.index;
        server.snapshots.files = loaded.files;
        server.snapshots.transfers.found(loaded.received);
        let mut reasons = Sink::new(out.traces.on);
        server.applied.restore_store((loaded.backend, release), now.1, &mut reasons)?;
        server.commits.committed = server.applied.consistent.index;
        out.traces.give(&mut reasons);
        server.applied.recover_members(release, v2.unwrap_or_default(), &mut out.traces);
        let checked = server.applied.check_cluster_version(release);
        let checked = checked.and_then(|()| check_learners(&server.applied, release));
        let then = if checked.is_ok() { trace::Then::Starts } else { trace::Then::Ends };
        server.applied.trace_members(release, then, &mut out.traces);
        checked.map(|()| server)
    }

    fn assemble(
        config: &ServerConfig,
        (now, clock): (Time, Time),
        node: RawNode,
        (wal, store): (Wal, Store),
    ) -> EtcdServer {
        let election = Time(config.heartbeat.us() * u64::from(config.election_ticks));
        let leases = LessorConfig {
            // etcd `minTTL`, in whole seconds
            min_ttl: (election.us() * 3 / 2).div_ceil(1_000_000) as i64,
            checkpoint: config.upkeep.lease_checkpoint,
            checkpoint_persist: config.upkeep.lease_checkpoint_persist,
            retry: REQUEST_BASE + election + election,
        };
        let mut applied = Applied::new(store, leases, config.upkeep.quota);
        applied.max_learners = config.max_learners;
        applied.recover_members(config.release, Default::default(), &mut Sink::off());
        EtcdServer {
            id: config.id,
            machine: config.machine,
            name: Default::default(),
            cluster_id: config.cluster_id,
            release: config.release,
            request_timeout: REQUEST_BASE + election + election,
            node,
            wal,
            applied,
            snapshots: Snapshots {
                count: config.snapshot_count,
                catch_up_entries: config.snapshot_catch_up_entries,
                max_wals: config.upkeep.max_wals,
                ..Snapshots::default()
            },
            commits: Default::default(),
            defrag: Default::default(),
            lead_elected: None,
            known_leader: NONE,
            counters: Counters::new(config.id, now),
            in_fsync: None,
            proposals: Default::default(),
            reads: Default::default(),
            forwards: Default::default(),
            moves: Default::default(),
            own: Default::default(),
            watches: Watches::new(config.watch_limits),
            leases: Default::default(),
            compactions: Default::default(),
            compactor: Compactor::new(config.upkeep.auto_compaction, clock),
            corruption: CorruptionChecker::new(&config.upkeep),
            early_tokens: Default::default(),
            progress_interval: config.upkeep.progress_interval,
            limits: config.upkeep.limits,
            begun: clock,
            heartbeat: config.heartbeat,
            election_timeout: election,
            last_tick: now,
            leader_checks: Default::default(),
            membership: Default::default(),
            versions: Default::default(),
            stopping: None,
            serves_v2: config.enable_v2,
            contention: TimeoutDetector::new(config.heartbeat),
            rules: config.rules,
            read_mode: config.reads,
        }
    }
}

/// Ends the process if its rows name more learners than it allows (`ValidateMaxLearnerConfig`).
fn check_learners(applied: &Applied, release: &'static Release) -> Result<(), Fatal> {
    let (learners, max) = (applied.cluster.learners(), applied.max_learners);
    if release.reads_member_rows() && learners.len() as u64 > max {
        return Err(Refusal::TooManyLearners { learners, max }.by(release));
    }
    Ok(())
}

/// Returns what raft starts from: the snapshot, the hard state and the entries after the snapshot.
fn raft_storage(
    config: &ServerConfig,
    loaded: &Loaded,
    read: &ReadAll,
) -> Result<MemoryStorage, Fatal> {
    let mut snapshot = loaded.snapshot.clone();
    if !config.release.has_v2_store() {
        snapshot.get_or_insert_default().metadata.conf_state = rows::conf_state(&loaded.backend);
    }
    let mut storage = snapshot.map_or_else(MemoryStorage::new, MemoryStorage::from_snapshot);
    storage.set_hard_state(read.hard_state);
    storage.append(&read.entries)?;
    if config.id == NONE {
        return Err(Fatal::Raft("cannot use none as id".into()));
    }
    let (first, last) = (storage.first_index() - 1, storage.last_index());
    if !(first..=last).contains(&read.hard_state.commit) {
        let (id, commit) = (config.id, read.hard_state.commit);
        let reason = format!("{id:x} state.commit {commit} is out of range [{first}, {last}]");
        return Err(Fatal::Raft(reason));
    }
    Ok(storage)
}

/// Creates an empty database. It's on the disk before anything else happens.
pub(super) fn new_database(ops: &mut Vec<DiskOp>) -> Backend {
    let backend = Backend::create();
    if let Some(db) = backend.file() {
        put_file_of(snap::DB, db.new_file().into(), db.file_len(), ops);
    }
    backend
}

/// Traces which safety rules are off when the process starts, and the read mode if it isn't etcd's default.
fn trace_unusual(config: &ServerConfig, out: &mut Output) {
    for rule in config.rules.off() {
        out.trace(|| trace::Switch::RuleSwitched { rule, on: false });
    }
    let mode = config.reads;
    if mode != ReadMode::default() {
        out.trace(|| trace::Switch::ReadModeSwitched { mode });
    }
}

fn new_node(
    config: &ServerConfig,
    storage: MemoryStorage,
    rng: Rng,
    tracing: bool,
) -> Result<RawNode, Fatal> {
    let config = raft::Config {
        id: config.id,
        election_tick: config.election_ticks,
        heartbeat_tick: 1,
        max_size_per_msg: config.max_size_per_msg,
        max_inflight_msgs: config.max_inflight_msgs,
        check_quorum: config.rules.check_quorum,
        pre_vote: config.rules.pre_vote,
        read_only_option: config.reads.option(config.rules.check_quorum),
        rules: config.rules.of_raft(config.release),
        ..raft::Config::default()
    };
    RawNode::traced(config, storage, rng, tracing).map_err(|error| Fatal::Raft(error.to_string()))
}

/// The fixed part of etcd's request timeout, which is `5 s + 2 × election timeout`.
pub(super) const REQUEST_BASE: Time = Time::from_ms(5000);
