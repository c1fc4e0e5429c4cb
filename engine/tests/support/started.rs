//! Starts a member's process from files, without any connection. It applies the committed entries of its log, as etcd does with
//! `--force-new-cluster`, and never becomes the leader.

use engine::{
    base::{DiskOp, MachineId, Rng, Time, V3_5_16},
    etcd::{
        data_dir::Files,
        server::{
            ClusterState, DiskToken, Effect, EtcdServer, Fatal, Input, Output, ReadMode, Rules,
            ServerConfig, Upkeep,
        },
        wal,
    },
    sim::Scenario,
};

/// Returns the process when it has nothing more to do.
///
/// # Errors
/// The reason why it ended.
pub fn start(files: &Files) -> Result<EtcdServer, Fatal> {
    let (now, mut ops, mut out) = (Time(0), Vec::new(), Output::default());
    let rng = Rng::stream(1, "started", 0);
    let mut server =
        EtcdServer::restart(&config(files), (now, now), rng, files, &mut ops, &mut out)?;
    server.start(now, now, &mut out)?;
    server.handle(Default::default(), now, now, Input::GoOn, &mut out)?;
    for _ in 0..ROUNDS {
        let effects = std::mem::take(&mut out.effects);
        let written: Vec<DiskToken> = effects.iter().filter_map(synced).collect();
        if written.is_empty() {
            return Ok(server);
        }
        for token in written {
            server.handle(Default::default(), now, now, Input::DiskDone(token), &mut out)?;
        }
    }
    panic!("it goes on writing after {ROUNDS} rounds")
}

/// Returns the token of a write that waits for the disk.
fn synced(effect: &Effect) -> Option<DiskToken> {
    let Effect::Disk(token, ops) = effect else { return None };
    ops.iter().any(|op| matches!(op, DiskOp::Sync { .. })).then_some(*token)
}

/// Returns the configuration of the process. The member's ID comes from the beginning of the log.
fn config(files: &Files) -> ServerConfig {
    let (segments, _) = wal::segment::segments(files);
    let views = segments.first().map_or(Vec::new(), |first| wal::inspect(first.bytes));
    let metadata = views.into_iter().find_map(|view| match view.decoded {
        Ok(wal::Decoded::Metadata(metadata)) => Some(metadata),
        _ => None,
    });
    let metadata = metadata.unwrap_or(wal::Metadata { node_id: 1, cluster_id: 1 });
    let usual = Scenario::default();
    ServerConfig {
        id: metadata.node_id.max(1),
        machine: MachineId(1),
        members: Vec::new(),
        state: ClusterState::New,
        force_new_cluster: false,
        max_learners: 1,
        enable_v2: false,
        checks_v2_keys: true,
        release: &V3_5_16,
        cluster_id: metadata.cluster_id,
        heartbeat: usual.timings.heartbeat,
        election_ticks: usual.timings.election_ticks as u32,
        rules: Rules::default(),
        reads: ReadMode::default(),
        max_size_per_msg: usual.max_size_per_msg,
        max_inflight_msgs: usual.max_inflight_msgs,
        snapshot_count: usual.snapshot_count,
        snapshot_catch_up_entries: usual.catch_up_entries,
        segment_bytes: usual.segment_bytes,
        watch_limits: usual.watch_limits,
        upkeep: Upkeep::default(),
    }
}

/// More consecutive writes than any start needs.
const ROUNDS: usize = 1_000;
