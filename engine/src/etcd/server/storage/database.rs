//! Writing applied changes to the disk, after `server/storage/backend/backend.go`, `run`, and `batch_tx.go`, `commit`: every 100
//! ms, or every 10 000 changes, the batch becomes one transaction of the database. A batch that deletes a row doesn't wait: etcd's
//! read buffer only has puts, so its readers would still find the row in the file.
//!
//! Each transaction takes two writes. First come the new pages, which don't overwrite any page in use. Once they're safe, the
//! meta page that leads to them is written. So one of the two trees is always complete, no matter when the machine crashes. The
//! same transaction contains the index of the last applied entry (the *consistent index*), so after a restart no entry is applied
//! twice and none is left out.
//!
//! If the pages need more room than the file has, the file is extended first, with an fsync of its own.
//!
//! Simplified: entries are applied while a batch is being written, but in etcd they wait. The member's log has the wait that etcd
//! would have had. Also, the fsyncs of the database and of the log don't slow each other down.

use crate::{
    base::{Bytes, DiskOp, Index, Time, hash::sha256::sha256},
    etcd::{
        backend::{Db, Written},
        server::{
            Cx, DiskToken, Failpoint, InternalRaftRequest, ReplyTo, Response, ResponseHeader,
            SnapshotResponse, Storage, Timer, TimerToken, Write, trace,
        },
        snap,
    },
};
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The database transactions that are being written to the disk.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub struct Commits {
    /// Timer for the next commit of the batch.
    timer: Option<TimerToken>,
    /// The transactions in order. The first one is being written.
    writing: VecDeque<Commit>,
    /// The last entry whose effect is in the database on the disk.
    pub committed: Index,
    meanwhile: AppliedMeanwhile,
}

/// One transaction that is being written.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Commit {
    /// The last entry whose effect is in this transaction.
    pub index: Index,
    /// True once the pages are safe and the meta page is being written.
    pub pages_safe: bool,
    pub written: Written,
    token: Option<DiskToken>,
    /// When its first write began.
    since: Time,
}

/// The first request that was applied while a transaction was being written, and when. Only traces depend on it.
#[derive(Clone, Default, PartialEq, Debug)]
struct AppliedMeanwhile(Option<(Time, Rc<InternalRaftRequest>)>);

impl Hash for AppliedMeanwhile {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Commits {
    /// Notes a request that etcd couldn't have applied before the current transaction is written.
    pub(crate) fn applied_meanwhile(&mut self, cx: &Cx<'_>, request: &InternalRaftRequest) {
        if cx.out.traces.on && !self.writing.is_empty() && self.meanwhile.0.is_none() {
            self.meanwhile.0 = Some((cx.now, Rc::new(request.clone())));
        }
    }

    /// Returns the transaction that is being written.
    pub fn current(&self) -> Option<&Commit> {
        self.writing.front()
    }

    /// Writes the new pages of the first transaction. None of them is in use yet.
    fn write_pages(&mut self, cx: &mut Cx<'_>) {
        let Some(commit) = self.writing.front_mut() else { return };
        commit.since = cx.now;
        let write = |(offset, data): &(u64, _)| write_page(*offset, data);
        let mut ops = Vec::with_capacity(commit.written.pages.len() + 3);
        if let Some(len) = commit.written.grow {
            ops.push(DiskOp::Truncate { path: snap::DB.into(), len });
            ops.push(DiskOp::Sync { path: snap::DB.into() });
        }
        ops.extend(commit.written.pages.iter().map(write));
        ops.push(DiskOp::Sync { path: snap::DB.into() });
        commit.token = Some(cx.write(Write::Batch, ops));
        cx.reach(Failpoint::BeforeSyncDataPages);
    }
}

impl Storage<'_> {
    /// Commits the batch if it's full or deletes a row, or else makes sure that it's committed in time.
    pub(crate) fn watch_batch(&mut self, cx: &mut Cx<'_>) {
        let backend = self.applied.store.backend();
        let pending = backend.pending();
        if self.defrag.is_under_way() {
            return;
        }
        if pending >= BATCH_LIMIT || backend.has_pending_deletion() {
            return self.commit(cx);
        }
        if pending > 0 && self.commits.timer.is_none() && self.commits.writing.is_empty() {
            self.commits.timer = Some(cx.set_loop_timer(Timer::CommitBatch, BATCH_INTERVAL));
        }
    }

    /// Commits the batch because its interval is over, unless a transaction is still being written.
    pub(crate) fn commit_batch(&mut self, cx: &mut Cx<'_>) {
        self.commits.timer = None;
        if self.commits.writing.is_empty() && !self.defrag.is_under_way() {
            self.commit(cx);
        }
    }

    /// Commits the batch as a transaction now (etcd `ForceCommit`).
    pub(crate) fn commit(&mut self, cx: &mut Cx<'_>) {
        let changes = self.applied.store.backend().pending() as u64;
        let conf_state = self.conf_state();
        self.applied.save_progress(&conf_state);
        let index = self.applied.consistent.index.max(self.applied.index);
        let Some(written) = self.applied.store.backend_mut().commit() else { return };
        cx.reach(Failpoint::BeforeCommit);
        let (txid, pages) = (written.txid, written.pages.len() as u64);
        cx.trace(|| trace::Database::BatchCommitting { txid, changes, pages, index });
        let commit = Commit { index, pages_safe: false, written, token: None, since: cx.now };
        self.commits.writing.push_back(commit);
        if self.commits.writing.len() == 1 {
            self.commits.write_pages(cx);
        }
    }

    /// Handles the end of one of a transaction's two writes. Does nothing if another file has replaced the database in the
    /// meantime.
    pub(crate) fn batch_written(&mut self, cx: &mut Cx<'_>, token: DiskToken) {
        let is_it = |commit: &mut Commit| commit.token == Some(token);
        let Some(mut commit) = self.commits.writing.pop_front_if(is_it) else { return };
        let (txid, index) = (commit.written.txid, commit.index);
        if commit.pages_safe {
            cx.reach(Failpoint::AfterCommit);
            let (took, backend) = (cx.now.since(commit.since), self.applied.store.backend());
            cx.trace(|| trace::Database::BatchCommitted {
                txid,
                index,
                took,
                sizes: backend.sizes(),
            });
            if let Some((since, request)) = self.commits.meanwhile.0.take()
                && cx.now.since(since) > WARNING_APPLY_DURATION
            {
                let (request, took) = (request.loggable(), cx.now.since(since));
                cx.trace(|| trace::Apply::ApplySlow { request, took, is_read: false });
            }
            self.commits.committed = index;
            match self.commits.writing.is_empty() {
                true => {
                    self.snapshots.database_safe(cx);
                    self.defrag.write_new_database(cx);
                }
                false => self.commits.write_pages(cx),
            }
            return;
        }
        cx.trace(|| trace::Database::MetaWriting { txid, meta: txid % 2 });
        let (offset, data) = &commit.written.meta;
        let ops = vec![write_page(*offset, data), DiskOp::Sync { path: snap::DB.into() }];
        (commit.pages_safe, commit.token) = (true, Some(cx.write(Write::Batch, ops)));
        cx.reach(Failpoint::BeforeSyncMetaPage);
        self.commits.writing.push_front(commit);
    }

    /// Drops all transactions for the old file, because another file has replaced the database.
    pub(super) fn database_replaced(&mut self, cx: &mut Cx<'_>) {
        let (timer, committed) = (self.commits.timer, self.applied.consistent.index);
        *self.commits = Commits { committed, ..Commits::default() };
        cx.stop_timer(timer);
        self.snapshots.database_safe(cx);
        self.defrag_again(cx);
    }

    /// Sends a copy of the database with everything that has been applied (`v3rpc/maintenance.go`, `Snapshot`).
    pub(crate) fn save_database(&mut self, cx: &mut Cx<'_>, to: ReplyTo) {
        self.commit(cx);
        let mut blob = self.applied.store.backend().file().map(Db::image).unwrap_or_default();
        let bytes = blob.len() as u64;
        cx.trace(|| trace::Database::CopySent { bytes });
        blob.extend(sha256(&blob));
        let version = self.applied.storage_version(cx.release).map(|version| version.semver());
        let (header, version) = (ResponseHeader::default(), version.unwrap_or_default());
        let response = SnapshotResponse { header, blob: blob.into(), version };
        cx.reply(to, Ok(Response::Snapshot(response)));
    }
}

fn write_page(offset: u64, data: &Bytes) -> DiskOp {
    DiskOp::Write { path: snap::DB.into(), offset, data: data.clone() }
}

/// Etcd's `--backend-batch-interval`.
pub(crate) const BATCH_INTERVAL: Time = Time::from_ms(100);
/// Etcd's `--backend-batch-limit`.
pub(crate) const BATCH_LIMIT: usize = 10_000;
/// Etcd's `--experimental-warning-apply-duration`.
pub(crate) const WARNING_APPLY_DURATION: Time = Time::from_ms(100);
