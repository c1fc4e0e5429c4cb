//! A trial start: would this release run with a member's files? The process applies its log, but writes nothing and talks to no one.

use crate::{
    base::{MachineId, NONE, Release, Rng, Time},
    etcd::{
        server::{ClusterState, EtcdServer, Fatal, Input, Output, ServerConfig},
        wal::segment::SEGMENT_BYTES,
    },
};
use std::collections::BTreeMap;

impl EtcdServer {
    /// Starts a process on trial.
    ///
    /// # Errors
    /// The reason why that process would end.
    pub(crate) fn try_start(
        config: &ServerConfig,
        files: &BTreeMap<String, Vec<u8>>,
    ) -> Result<EtcdServer, Fatal> {
        let (now, out) = (Time(0), &mut Output::default());
        let rng = Rng::stream(0, "raft", 0);
        let mut server = EtcdServer::restart(config, (now, now), rng, files, &mut Vec::new(), out)?;
        server.handle(Default::default(), now, now, Input::GoOn, out)?;
        Ok(server)
    }
}

/// Starts a release on trial, with etcd's default flags.
///
/// # Errors
/// The reason why that process would end.
pub fn try_files(
    release: &'static Release,
    files: &BTreeMap<String, Vec<u8>>,
) -> Result<EtcdServer, Fatal> {
    let config = ServerConfig {
        // the IDs and the members come from the files
        id: NONE,
        cluster_id: 0,
        members: Vec::new(),
        machine: MachineId(1),
        state: ClusterState::New,
        force_new_cluster: false,
        release,
        heartbeat: Time::from_ms(100),
        election_ticks: 10,
        rules: Default::default(),
        reads: Default::default(),
        max_size_per_msg: 1 << 20,
        max_inflight_msgs: 512,
        snapshot_count: u64::MAX,
        snapshot_catch_up_entries: 5_000,
        segment_bytes: SEGMENT_BYTES,
        watch_limits: Default::default(),
        upkeep: Default::default(),
        max_learners: 1,
        enable_v2: false,
        checks_v2_keys: true,
    };
    EtcdServer::try_start(&config, files)
}
