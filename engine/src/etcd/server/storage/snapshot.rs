//! Snapshots of a member's own state, and the compaction of the log after them, after `server/etcdserver/server.go` of 3.5,
//! `triggerSnapshot` and `snapshot`.
//!
//! The log grows with every write, and reading all of it after a restart would take too long. So when more than
//! `--snapshot-count` entries have been applied since the last snapshot, the member saves its state. The order of the writes
//! makes this safe at every moment. First the database gets everything that it lacks, then the `.snap` file is written, then a
//! record of the snapshot in the write-ahead log. Each step waits until the one before is safe. Only after that does raft drop
//! entries. A crash in between leaves only unused files.
//!
//! Raft keeps `--snapshot-catchup-entries` entries before the snapshot, for followers that are a little behind. A follower that
//! needs older entries gets the whole state: see [`super::snapshot_transfer`].
//!
//! Simplified: only one snapshot is written at a time, while etcd would begin another one in parallel. etcd deletes old `.snap`
//! files and log segments every 30 s, but here that happens with each new snapshot.

use super::snapshot_transfer::Transfers;
use crate::{
    base::{Bytes, DiskOp, Index},
    etcd::{
        raft::{ConfState, Snapshot, SnapshotMetadata, StorageError},
        server::{Cx, Failpoint, Fatal, Storage, Write, trace},
        snap, wal,
    },
};

/// The state of a process's snapshots.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub struct Snapshots {
    /// The number of applied entries between snapshots (`--snapshot-count`).
    pub count: u64,
    /// The number of entries that stay in the log before a snapshot (`--snapshot-catchup-entries`).
    pub catch_up_entries: u64,
    /// `--max-wals`
    pub(crate) max_wals: u64,
    /// The index of the last snapshot (etcd `snapi`).
    pub last: Index,
    /// True if the next snapshot is due at once, because the cluster version has fallen.
    pub(crate) is_forced: bool,
    /// The applied index at which the log in memory was last cut without a snapshot.
    pub(crate) last_cut: Index,
    /// The snapshot that is being written.
    pub(crate) saving: Option<Saving>,
    /// The `.snap` files on the disk, oldest first.
    pub(crate) files: Vec<String>,
    /// Snapshots on their way to and from other members.
    pub transfers: Transfers,
}

/// A snapshot that is being written.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Saving {
    record: wal::Snapshot,
    path: String,
    step: SnapshotStage,
}

/// The step that a snapshot is waiting for.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum SnapshotStage {
    /// The database must get all entries that the snapshot covers. Then these bytes become the `.snap` file.
    Database(Bytes),
    /// The `.snap` file is being written, and then the record in the log.
    Disk,
}

impl Snapshots {
    /// Writes the `.snap` file of a waiting snapshot, because the database now has all applied entries on the disk.
    pub(super) fn database_safe(&mut self, cx: &mut Cx<'_>) {
        let Some(saving) = &mut self.saving else { return };
        let SnapshotStage::Database(file) = &mut saving.step else { return };
        let mut ops = Vec::new();
        put_file(&saving.path, std::mem::take(file), &mut ops);
        saving.step = SnapshotStage::Disk;
        cx.write(Write::SnapshotFile, ops);
    }
}

impl Storage<'_> {
    /// Begins a snapshot if enough entries have been applied since the last one.
    pub(crate) fn trigger_snapshot(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let (applied, last, count) =
            (self.applied.index, self.snapshots.last, self.snapshots.count);
        let is_busy = self.snapshots.saving.is_some() || self.defrag.is_under_way();
        if is_busy {
            return Ok(());
        }
        if applied.saturating_sub(last) <= count && !(self.snapshots.is_forced && applied > last) {
            return self.cut_log(cx);
        }
        self.snapshots.is_forced = false;
        cx.trace(|| trace::Snapshot::SnapshotTriggered { applied, last, count });
        self.snapshots.last = applied;
        let (conf_state, data) = (self.conf_state(), self.applied.v2_store());
        let made = self.node.storage_mut().create_snapshot(applied, conf_state, data);
        let snapshot = match made {
            Err(StorageError::SnapshotOutOfDate) => return Ok(()),
            made => made?,
        };
        let path = snap::name(snapshot.metadata.term, snapshot.metadata.index);
        let step = SnapshotStage::Database(snap::encode(&snapshot).into());
        self.snapshots.saving = Some(Saving { record: record_of(&snapshot), path, step });
        self.commit(cx);
        Ok(())
    }

    /// Adds the snapshot's record to the log, because the `.snap` file is safe.
    pub(crate) fn snapshot_file_written(&mut self, cx: &mut Cx<'_>) {
        let Some(saving) = &self.snapshots.saving else { return };
        cx.reach(Failpoint::RaftBeforeWalSaveSnapshot);
        let mut ops = Vec::new();
        self.wal.save_snapshot(&saving.record, &mut ops, &mut cx.out.traces);
        cx.write(Write::SnapshotRecord, ops);
    }

    /// Completes a snapshot. Raft may now drop the entries that it covers.
    pub(crate) fn snapshot_saved(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let Some(saving) = self.snapshots.saving.take() else { return Ok(()) };
        let index = saving.record.index;
        cx.trace(|| trace::Snapshot::SnapshotTaken { index });
        self.snapshots.files.push(saving.path);
        self.release_segments(cx, index);
        self.compact_log(cx, index)
    }

    /// Cuts the log in memory every 100 entries, if this release does that (`shouldSnapshotToMemory`). So a follower that has missed
    /// more than the catch-up entries always gets a snapshot.
    fn cut_log(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let (applied, snapshots) = (self.applied.index, &mut self.snapshots);
        if !cx.release.cuts_log_often()
            || applied <= snapshots.last_cut.max(snapshots.last) + CUT_EVERY
        {
            return Ok(());
        }
        snapshots.last_cut = applied;
        if applied <= snapshots.catch_up_entries {
            return Ok(());
        }
        let (conf_state, data) = (self.conf_state(), self.applied.v2_store());
        self.node.storage_mut().create_snapshot(applied, conf_state, data)?;
        self.compact_log(cx, applied)
    }

    /// Drops the entries before the snapshot at `index` from memory, except for the catch-up entries (`compactRaftLog`).
    fn compact_log(&mut self, cx: &mut Cx<'_>, index: Index) -> Result<(), Fatal> {
        let in_flight = self.snapshots.transfers.in_flight().count() as u64;
        if in_flight > 0 {
            cx.trace(|| trace::Snapshot::CompactionSkipped { in_flight });
            return Ok(());
        }
        let keep = self.snapshots.catch_up_entries;
        let compact = if index > keep { index - keep } else { 1 };
        match self.node.storage_mut().compact(compact) {
            Err(StorageError::Compacted) => {}
            done => {
                done?;
                cx.trace(|| trace::Snapshot::RaftLogCompacted { index: compact, snapshot: index });
            }
        }
        Ok(())
    }

    /// Deletes the files that the snapshot at `index` has replaced.
    pub(super) fn release_segments(&mut self, cx: &mut Cx<'_>, index: Index) {
        let mut paths: Vec<String> = self.snapshots.transfers.forget_received(index);
        let old = self.snapshots.files.len().saturating_sub(MAX_SNAPSHOTS);
        paths.extend(self.snapshots.files.drain(..old));
        self.wal.release_to(index);
        if self.snapshots.max_wals > 0 {
            paths.extend(self.wal.purge(self.snapshots.max_wals as usize));
        }
        if paths.is_empty() {
            return;
        }
        for path in &paths {
            cx.trace(|| trace::Snapshot::Purged { path: path.clone() });
        }
        let ops = paths.into_iter().map(|path| DiskOp::Remove { path }).collect();
        cx.write(Write::Names, ops);
    }

    /// Returns the configuration as of the last applied entry.
    pub(crate) fn conf_state(&self) -> ConfState {
        self.node.raft.tracker.conf_state()
    }
}

/// Returns the record of a snapshot for the write-ahead log.
pub(crate) fn record_of(snapshot: &Snapshot) -> wal::Snapshot {
    let SnapshotMetadata { conf_state, index, term } = snapshot.metadata.clone();
    wal::Snapshot { index, term, conf_state: Some(conf_state) }
}

/// Writes a file with this content and replaces any existing one.
pub(crate) fn put_file(path: &str, data: Bytes, ops: &mut Vec<DiskOp>) {
    let len = data.len() as u64;
    put_file_of(path, data, len, ops);
}

/// Does the same, and extends the file to `len` bytes.
pub(crate) fn put_file_of(path: &str, data: Bytes, len: u64, ops: &mut Vec<DiskOp>) {
    let path = path.to_string();
    let has_room = len > data.len() as u64;
    ops.push(DiskOp::Remove { path: path.clone() });
    ops.push(DiskOp::Append { path: path.clone(), data });
    ops.extend(has_room.then(|| DiskOp::Truncate { path: path.clone(), len }));
    ops.push(DiskOp::Sync { path });
}

/// etcd `memorySnapshotCount`.
const CUT_EVERY: Index = 100;
/// etcd `--max-snapshots`.
const MAX_SNAPSHOTS: usize = 5;
