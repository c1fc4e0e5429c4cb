//! Loading a snapshot and a database at a restart, after `server/etcdserver/bootstrap.go`, `bootstrapBackend` and
//! `recoverSnapshot`, and `server/storage/backend.go`, `RecoverSnapshotBackend`. The snapshot is the newest one that is undamaged
//! and recorded in the log. The database must contain at least everything that the snapshot covers.

use super::snapshot_transfer::no_database;
use crate::{
    base::{Bytes, DiskOp, Index, Release, SmallMap},
    etcd::{
        backend::{Backend, schema},
        raft::{Snapshot, SnapshotMetadata},
        server::{
            Cluster, Fatal, Output, Refusal, ServerConfig,
            bootstrap::new_database,
            membership::{rows, v2store},
            trace,
        },
        snap, wal,
    },
};
use std::collections::BTreeMap;

/// The files that a process starts from.
pub(crate) struct Loaded {
    /// The newest snapshot; `None` if there is none.
    pub snapshot: Option<Snapshot>,
    pub backend: Backend,
    /// The `.snap` files, oldest first.
    pub files: Vec<String>,
    /// Databases that arrived with a snapshot which was never applied.
    pub received: SmallMap<Index, Bytes>,
}

impl Loaded {
    /// Describes these files for the trace of a start. `v2` is the snapshot's v2 store.
    pub(crate) fn stored(&self, release: &Release, v2: Option<&Cluster>) -> trace::Stored {
        let rows = release.reads_member_rows().then(|| rows::read(&self.backend));
        trace::Stored {
            snapshot: self.snapshot.as_ref().map_or(0, |snapshot| snapshot.metadata.index),
            consistent: schema::consistent_index(&self.backend).0,
            sizes: self.backend.sizes(),
            has_members: rows.as_ref().or(v2).is_some_and(|it| it.members().next().is_some()),
        }
    }
}

/// Returns the snapshot that a release starts from, among those that the log has recorded.
pub(crate) fn newest_snapshot(
    release: &Release,
    files: &BTreeMap<String, Vec<u8>>,
    known: &[wal::Snapshot],
    ops: &mut Vec<DiskOp>,
) -> snap::Newest {
    // 3.7 takes the last record. Here a member's own snapshot may be recorded after a later one from the leader, so it's the highest.
    let recorded = known.iter().filter(|it| it.index > 0).max_by_key(|it| it.index).cloned();
    let known: Vec<_> = known.iter().map(|snapshot| (snapshot.term, snapshot.index)).collect();
    match release.has_v2_store() {
        true => snap::load_newest_available(files, &known, ops),
        false => snap::Newest { snapshot: recorded.map(of_record), ..Default::default() },
    }
}

/// Reads a member's snapshots and database. `ops` rename, delete or create files where necessary.
pub(crate) fn load(
    config: &ServerConfig,
    files: &BTreeMap<String, Vec<u8>>,
    ops: &mut Vec<DiskOp>,
    out: &mut Output,
) -> Result<Loaded, Fatal> {
    // Files that were only half written when the process died are useless (etcd `cleanupSnapdir`).
    let half = |path: &&String| path.starts_with(TEMPORARY[0]) || path.starts_with(TEMPORARY[1]);
    ops.extend(files.keys().filter(half).map(|path| DiskOp::Remove { path: path.clone() }));
    let known = wal::discover(files).map_err(|error| Fatal::Wal(error.to_string()))?;
    let release = config.release;
    let newest = newest_snapshot(release, files, &known, ops);
    let has_v2_keys = |snapshot: &Snapshot| v2store::has_keys(&snapshot.data);
    if release.writes_v3_entries()
        && config.checks_v2_keys
        && newest.snapshot.as_ref().is_some_and(has_v2_keys)
    {
        return Err(Refusal::V2Keys.by(release));
    }
    for (path, error) in &newest.broken {
        let error = error.to_string();
        out.trace(|| trace::Snapshot::SnapshotBroken { path: path.clone(), error });
    }
    for path in &newest.orphans {
        out.trace(|| trace::Snapshot::SnapshotOrphan { path: path.clone() });
    }
    let names = |path: &String| path.strip_prefix(snap::DIR).map(str::to_string);
    let is_broken = |path: &String| newest.broken.iter().any(|(broken, _)| broken == path);
    let is_snapshot =
        |path: &String| names(path).is_some_and(|name| snap::parse_name(&name).is_some());
    let snapshots =
        files.keys().filter(|path| is_snapshot(path) && !is_broken(path)).cloned().collect();
    let mut received: SmallMap<Index, Bytes> = (files.iter())
        .filter_map(|(path, db)| Some((snap::parse_db_name(&names(path)?)?, Bytes::from(&db[..]))))
        .collect();
    let backend = match &newest.snapshot {
        None => present(files)?.unwrap_or_else(|| new_database(ops)),
        Some(snapshot) => {
            let backend = recover(files, snapshot, &mut received, ops)?;
            let SnapshotMetadata { index, term, .. } = snapshot.metadata;
            let (consistent, sizes) = (schema::consistent_index(&backend).0, backend.sizes());
            out.trace(|| trace::Snapshot::SnapshotLoaded { index, term, consistent, sizes });
            backend
        }
    };
    let storage = rows::storage_version(&backend);
    if release.has_storage_version() && storage > release.cluster_version {
        return Err(Refusal::StorageIsNewer { storage }.by(release));
    }
    Ok(Loaded { snapshot: newest.snapshot, backend, files: snapshots, received })
}

/// Makes a snapshot from its record in the log, for a release that doesn't read `.snap` files.
fn of_record(wal::Snapshot { index, term, conf_state }: wal::Snapshot) -> Snapshot {
    let metadata = SnapshotMetadata { conf_state: conf_state.unwrap_or_default(), index, term };
    Snapshot { data: Bytes::new(), metadata }
}

/// Returns the database, if there is one.
fn present(files: &BTreeMap<String, Vec<u8>>) -> Result<Option<Backend>, Fatal> {
    // an empty file counts as missing, and gets replaced by a new database
    let Some(db) = files.get(snap::DB).filter(|db| !db.is_empty()) else { return Ok(None) };
    let failed = |error: String| Fatal::Backend(format!("failed to open database: {error}"));
    Backend::open(db).map(Some).map_err(|error| failed(error.to_string()))
}

/// Returns a database with everything that the snapshot covers. This is either the current database, or the one that came with
/// the snapshot if the process died before it could replace the current one.
fn recover(
    files: &BTreeMap<String, Vec<u8>>,
    snapshot: &Snapshot,
    received: &mut SmallMap<Index, Bytes>,
    ops: &mut Vec<DiskOp>,
) -> Result<Backend, Fatal> {
    let index = snapshot.metadata.index;
    if let Some(backend) = present(files)?
        && index <= schema::consistent_index(&backend).0
    {
        return Ok(backend);
    }
    let failed = |error: String| {
        Fatal::Backend(format!("failed to recover v3 backend from snapshot: {error}"))
    };
    let db = received.remove(&index).ok_or_else(|| failed(no_database()))?;
    ops.push(DiskOp::Rename { from: snap::db_name(index), to: snap::DB.into() });
    Backend::open(&db).map_err(|error| failed(error.to_string()))
}

/// The beginnings of the names of half-written files: of this member's new database, and of a leader's.
const TEMPORARY: [&str; 2] = ["member/snap/db.tmp", "member/snap/tmp"];
