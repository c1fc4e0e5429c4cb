//! Compactions run in the background, after `mvcc/kvstore_compaction.go` and `v3_server.go`, `Compact`. They delete a batch of
//! rows, then pause. A client that asked with `--physical` gets its answer when the rows are gone.

use crate::{
    base::Time,
    etcd::{
        mvcc::{Batch, compaction::BATCH_LIMIT},
        server::{Cx, Failpoint, ReplyTo, Response, RpcError, Storage, Timer, TimerToken},
    },
};

/// The compactions that are under way.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub(crate) struct CompactionLoop {
    /// Timer for the next batch of rows.
    timer: Option<TimerToken>,
    /// The requests that are waiting for a compaction: its revision, the caller, and the answer.
    waiting: Vec<(i64, ReplyTo, Result<Response, RpcError>)>,
}

impl Storage<'_> {
    /// Sends an answer once all scheduled compactions are finished.
    pub(crate) fn answer_when_compacted(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        result: Result<Response, RpcError>,
    ) {
        if !self.applied.store.is_compacting() {
            return cx.reply(to, result);
        }
        self.compactions.waiting.push((self.applied.store.compact_revision(), to, result));
    }

    /// Starts a compaction. Its revision is committed before the first row is deleted, so that a restart can continue it (etcd
    /// `compact`, `ForceCommit`).
    pub(crate) fn begin_compaction(&mut self, cx: &mut Cx<'_>) {
        cx.reach(Failpoint::CompactBeforeCommitScheduledCompact);
        self.commit(cx);
        self.compact_rows(cx);
    }

    /// Compacts rows until a pause is due.
    pub(crate) fn compact_rows(&mut self, cx: &mut Cx<'_>) {
        if self.compactions.timer.is_some() {
            return;
        }
        loop {
            let store = &mut self.applied.store;
            match cx.out.traces.lend(|reasons| store.compact_batch(BATCH_LIMIT, cx.now, reasons)) {
                Batch::Idle => return,
                Batch::More => {
                    cx.reach(Failpoint::CompactBeforeCommitBatch);
                    self.commit(cx);
                    self.compactions.timer = Some(cx.set_timer(Timer::CompactRows, BATCH_PAUSE));
                    return;
                }
                Batch::Finished(revision) => {
                    cx.reach(Failpoint::CompactBeforeSetFinishedCompact);
                    // deletions are committed immediately, not with the next batch (`batch_tx.go`, `Unlock`)
                    self.commit(cx);
                    cx.reach(Failpoint::CompactAfterSetFinishedCompact);
                    let is_over = |(until, ..): &mut (i64, _, _)| *until <= revision;
                    let over: Vec<_> = self.compactions.waiting.extract_if(.., is_over).collect();
                    if !over.is_empty() {
                        // etcd commits once more (`v3_server.go`, `Compact`), and after that the pages of these rows are free
                        self.commit(cx);
                    }
                    over.into_iter().for_each(|(_, to, result)| cx.reply(to, result));
                }
            }
        }
    }

    /// Continues a compaction after its pause.
    pub(crate) fn continue_compaction(&mut self, cx: &mut Cx<'_>) {
        self.compactions.timer = None;
        if self.defrag.is_under_way() {
            self.compactions.timer = Some(cx.set_timer(Timer::CompactRows, BATCH_PAUSE));
        } else {
            self.compact_rows(cx);
        }
    }
}

/// Etcd's `--experimental-compaction-sleep-interval`.
const BATCH_PAUSE: Time = Time::from_ms(10);
