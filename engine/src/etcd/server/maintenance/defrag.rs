//! Defragmentation: replacing the database with a new file without free pages, after `server/storage/backend/backend.go`,
//! `defrag`.
//!
//! Deleted rows leave free pages behind, and the file never shrinks by itself. So all rows are copied to a second file, and when
//! that is safe, it gets the old file's name. Meanwhile the member pauses: entries are committed but not applied. A crash during
//! this time leaves the old file in place, and the next start deletes the new one.
//!
//! Reads, `snapshot save` and `endpoint hashkv` wait too, because all of them need the lock on the database.

use crate::{
    base::{Bytes, DiskOp, Index, Time},
    etcd::{
        raft::Entry,
        server::{
            Cx, DefragmentResponse, DiskToken, Effect, EtcdServer, Failpoint, Fatal, ReplyTo,
            Request, Response, ResponseHeader, RpcError, Storage, Write, failure::settle,
            storage::snapshot::put_file_of, trace,
        },
        snap,
    },
};
use std::collections::VecDeque;

/// The requested defragmentations.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub struct Defrag {
    /// The callers to answer. The first defragmentation is under way.
    callers: VecDeque<ReplyTo>,
    new: Option<NewFile>,
    /// Committed entries that are waiting until the defragmentation is over.
    pub(crate) held: Vec<Entry>,
    /// Reads that are waiting for the same reason.
    reads: Vec<HeldRead>,
}

/// A read that could be answered if there were no defragmentation.
#[derive(Clone, PartialEq, Hash, Debug)]
struct HeldRead {
    to: ReplyTo,
    request: Request,
    /// The index that the read had to wait for.
    needed: Index,
    linearizable: bool,
}

/// The new file that will replace the database.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct NewFile {
    bytes: Bytes,
    /// The length of the file in bytes, including the free space after its pages.
    len: u64,
    /// The number of fsyncs. The rows are copied in several transactions, and each has its own.
    fsyncs: usize,
    since: Time,
    /// `None` while the last transaction of the old file is being written.
    token: Option<DiskToken>,
}

impl Defrag {
    /// Returns true while a defragmentation pauses the member.
    pub(crate) fn is_under_way(&self) -> bool {
        self.new.is_some()
    }

    /// Returns the size of the new file in bytes.
    pub fn new_size(&self) -> Option<u64> {
        self.new.as_ref().map(|new| new.bytes.len() as u64)
    }

    /// Holds a read until the defragmentation is over.
    pub(crate) fn hold_read(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: &Request,
        needed: Index,
        linearizable: bool,
    ) {
        cx.trace(|| trace::Database::ReadStalled);
        let request = request.clone();
        self.reads.push(HeldRead { to, request, needed, linearizable });
    }

    /// Writes the new file under a temporary name, because the old file is now complete.
    pub(crate) fn write_new_database(&mut self, cx: &mut Cx<'_>) {
        let token = cx.next_token(Write::NewDatabase);
        let Some(new) = &mut self.new else { return };
        let mut ops = Vec::new();
        put_file_of(TEMPORARY, new.bytes.clone(), new.len, &mut ops);
        ops.extend((1..new.fsyncs).map(|_| DiskOp::Sync { path: TEMPORARY.into() }));
        new.token = Some(token);
        cx.effect(Effect::Disk(token, ops));
    }
}

impl Storage<'_> {
    /// Handles a request to defragment the database.
    pub(crate) fn defragment(&mut self, cx: &mut Cx<'_>, to: ReplyTo) {
        self.defrag.callers.push_back(to);
        self.defrag_next(cx);
    }

    /// Starts the next defragmentation. Everything in the batch is committed to the old file first.
    fn defrag_next(&mut self, cx: &mut Cx<'_>) {
        if self.defrag.callers.is_empty() || self.defrag.is_under_way() {
            return;
        }
        self.commit(cx);
        let backend = self.applied.store.backend();
        let (size, in_use) = backend.sizes();
        cx.trace(|| trace::Database::DefragStarted { size, in_use });
        cx.reach(Failpoint::DefragBeforeCopy);
        let (db, fsyncs) = backend.copy_to_new_file();
        let (bytes, len) = (db.new_file().into(), db.file_len());
        self.defrag.new = Some(NewFile { bytes, len, fsyncs, since: cx.now, token: None });
    }

    /// Restarts the defragmentation with a leader's database, which has replaced this member's.
    pub(crate) fn defrag_again(&mut self, cx: &mut Cx<'_>) {
        if self.defrag.new.take().is_some() {
            self.defrag.held.clear();
            self.defrag_next(cx);
        }
    }
}

impl EtcdServer {
    /// Replaces the database with the new file, which is now safe. Does nothing if the defragmentation has been restarted in the
    /// meantime.
    ///
    /// # Errors
    /// [`Fatal`] if an entry that was waiting can't be applied.
    pub(crate) fn defrag_written(
        &mut self,
        cx: &mut Cx<'_>,
        token: DiskToken,
    ) -> Result<(), Fatal> {
        let is_it = |new: &mut NewFile| new.token == Some(token);
        let Some(new) = self.defrag.new.take_if(is_it) else { return Ok(()) };
        cx.reach(Failpoint::DefragBeforeRename);
        let rename = DiskOp::Rename { from: TEMPORARY.into(), to: snap::DB.into() };
        cx.write(Write::Names, vec![rename]);
        let backend = self.applied.store.backend_mut();
        let before = backend.sizes();
        backend.replace_file(&new.bytes).map_err(|error| Fatal::Backend(error.to_string()))?;
        let ((size, in_use), took) = (backend.sizes(), cx.now.since(new.since));
        cx.trace(|| trace::Database::DefragFinished { before, size, in_use, took });
        let response = DefragmentResponse { header: ResponseHeader::default() };
        self.end_defrag(cx, Ok(Response::Defragment(response)))
    }

    /// Ends a defragmentation because the disk has no room for the new file. The old file stays.
    ///
    /// # Errors
    /// As above.
    pub(crate) fn defrag_failed(&mut self, cx: &mut Cx<'_>, token: DiskToken) -> Result<(), Fatal> {
        let is_it = |new: &mut NewFile| new.token == Some(token);
        if self.defrag.new.take_if(is_it).is_none() {
            return Ok(());
        }
        cx.trace(|| trace::Database::DefragFailed);
        let remove = DiskOp::Remove { path: TEMPORARY.into() };
        cx.write(Write::Names, vec![remove]);
        self.end_defrag(cx, Err(RpcError::NoSpaceLeft))
    }

    /// Answers the caller, then serves the reads and applies the entries that were waiting.
    fn end_defrag(
        &mut self,
        cx: &mut Cx<'_>,
        result: Result<Response, RpcError>,
    ) -> Result<(), Fatal> {
        if let Some(to) = self.defrag.callers.pop_front() {
            cx.reply(to, result);
        }
        for HeldRead { to, request, needed, linearizable } in std::mem::take(&mut self.defrag.reads)
        {
            if matches!(request, Request::Snapshot(_) | Request::HashKV(_)) {
                self.request(cx, to, request)?;
            } else {
                let done = self.serve_read(cx, to, &request, needed, linearizable);
                settle(cx, to, done)?;
            }
        }
        let held = std::mem::take(&mut self.defrag.held);
        self.apply_committed(cx, &held)?;
        self.storage().defrag_next(cx);
        Ok(())
    }
}

/// The new file's temporary name. Etcd adds a number to it.
const TEMPORARY: &str = "member/snap/db.tmp.1";
