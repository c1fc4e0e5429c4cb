//! Removes old revisions, after `Compact` in `mvcc/kvstore.go` and `mvcc/kvstore_compaction.go`.
//!
//! A compaction at revision 7 means that nothing before revision 7 is needed any more. From then on, reads before 7 are refused.
//! The rows are deleted later, a thousand at a time with a pause between, so that requests don't have to wait. For each key, the
//! newest change up to 7 stays, because a read at 7 needs it. A tombstone that is older than 7 goes with its whole generation.
//! The file records which compaction isn't finished, so a process that crashed in the middle continues it.
//!
//! The compaction also hashes the rows that it reads, before it deletes any. Members compare these hashes to find out whether one
//! of them has different data ([`Store::hash`]).

use super::{Error, KeyHash, Revision, Store, Trace, hash::RowHasher};
use crate::{
    base::{Bytes, Sink, Time},
    etcd::backend::{Bucket, schema},
};
use std::collections::{BTreeSet, VecDeque};

/// Compactions that aren't finished, and the hashes of those that are.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Compactions {
    /// The compaction in progress comes first.
    jobs: VecDeque<Job>,
    /// The hashes of the last [`HASHES_MAX`] compactions, ascending by revision.
    pub(super) hashes: Vec<KeyHash>,
}

/// One compaction whose rows aren't all deleted yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Job {
    /// The revision of this compaction.
    revision: i64,
    /// The revision of the compaction before it.
    previous: i64,
    /// True if the compaction before it had finished, so the hash of this one covers all rows since then.
    is_complete: bool,
    progress: Option<Progress>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Progress {
    kept: BTreeSet<Revision>,
    hasher: RowHasher,
    /// Where the next batch begins.
    next: Revision,
    deleted: u64,
    since: Time,
}

/// The result of a batch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Batch {
    /// There was nothing to do.
    Idle,
    /// More rows are left.
    More,
    /// The compaction at this revision is finished.
    Finished(i64),
}

impl Store {
    /// Refuses reads before `revision` from now on. [`Store::compact_batch`] does the rest.
    ///
    /// # Errors
    /// Fails if this revision was already compacted, or doesn't exist yet.
    pub fn compact(&mut self, revision: i64, trace: &mut Sink<Trace>) -> Result<(), Error> {
        let (previous, current) = (self.compact_revision, self.current_revision);
        if revision <= previous {
            // Moving the limit back would allow reads of revisions whose rows are gone.
            trace.push(|| Trace::CompactedRevision { asked: revision, compacted: previous });
            return Err(Error::Compacted);
        }
        if revision > current {
            // The limit would be above the present revision, so every read would be refused.
            trace.push(|| Trace::FutureRevision { asked: revision, current });
            return Err(Error::FutureRev);
        }
        let is_complete =
            schema::scheduled_compact(&self.backend) == schema::finished_compact(&self.backend);
        self.compact_revision = revision;
        // This is recorded before any row goes. Otherwise a restart in the middle would allow reads
        // of a history with holes.
        schema::set_scheduled_compact(&mut self.backend, revision);
        self.compactions.jobs.push_back(Job { revision, previous, is_complete, progress: None });
        trace.push(|| Trace::CompactionScheduled { revision, previous });
        Ok(())
    }

    /// Reads the next rows, at most `rows_max`, and deletes those that can't be read any more.
    pub fn compact_batch(&mut self, rows_max: usize, now: Time, trace: &mut Sink<Trace>) -> Batch {
        let Some(mut job) = self.compactions.jobs.pop_front() else { return Batch::Idle };
        let revision = job.revision;
        debug_assert!(revision <= self.compact_revision, "rows go only after reads are refused");
        let mut progress = job.progress.take().unwrap_or_else(|| {
            let kept = self.index.compact(revision);
            let hasher = RowHasher::new(job.previous, revision, kept.clone());
            Progress { kept, hasher, next: Revision::default(), deleted: 0, since: now }
        });
        let (from, end) = (progress.next, Revision { main: revision + 1, sub: 0 });
        let mut gone: Vec<Bytes> = Vec::new();
        let (mut rows, mut last) = (0, from);
        let ends = [from, end].map(|revision| revision.row_key(false));
        for (key, row) in self.backend.range(Bucket::Key, &ends[0], &ends[1]).take(rows_max) {
            let Some((at, tombstone)) = Revision::of_row_key(key) else { continue };
            progress.hasher.add(at, tombstone, key, row);
            if !progress.kept.contains(&at) {
                // Age alone isn't enough: an old row may still be its key's present value.
                gone.push(key.clone());
            }
            (rows, last) = (rows + 1, at);
        }
        for key in &gone {
            self.backend.delete(Bucket::Key, key);
        }
        let deleted = gone.len() as u64;
        progress.deleted += deleted;
        trace.push(|| Trace::RowsCompacted { revision, rows: rows as u64, deleted });
        if rows == rows_max {
            progress.next = Revision { sub: last.sub + 1, ..last };
            job.progress = Some(progress);
            self.compactions.jobs.push_front(job);
            return Batch::More;
        }
        schema::set_finished_compact(&mut self.backend, revision);
        let hash = progress.hasher.hash();
        let (deleted, is_complete) = (progress.deleted, job.is_complete);
        let (sizes, took) = (self.backend.sizes(), now.since(progress.since));
        trace.push(|| Trace::CompactionFinished {
            revision,
            deleted,
            hash,
            is_complete,
            sizes,
            took,
        });
        if is_complete {
            // After an interrupted compaction, this member has hashed other rows than its peers.
            // Comparing that hash would raise a false alarm of corruption.
            self.compactions.remember(hash);
        }
        Batch::Finished(revision)
    }

    /// Returns true if a compaction isn't finished yet.
    pub(crate) fn is_compacting(&self) -> bool {
        !self.compactions.jobs.is_empty()
    }

    /// Continues a compaction that a crash interrupted, if the file has one.
    pub(super) fn resume_compaction(&mut self, trace: &mut Sink<Trace>) {
        let scheduled = schema::scheduled_compact(&self.backend);
        if let Some(revision) = scheduled.filter(|at| *at > self.compact_revision) {
            trace.push(|| Trace::CompactionResumed { revision });
            // the file knows this revision, so it is neither compacted nor in the future
            let _ = self.compact(revision, trace);
        }
    }
}

impl Compactions {
    fn remember(&mut self, hash: KeyHash) {
        let at = self.hashes.partition_point(|known| known.revision <= hash.revision);
        self.hashes.insert(at, hash);
        let surplus = self.hashes.len().saturating_sub(HASHES_MAX);
        self.hashes.drain(..surplus);
    }
}

/// etcd `hashStorageMaxSize`.
const HASHES_MAX: usize = 10;
/// The number of rows that etcd reads before it lets other requests use the store (`--experimental-compaction-batch-limit`).
pub(crate) const BATCH_LIMIT: usize = 1000;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::etcd::mvcc::{KeyRange, RangeOptions};
    use proptest::prelude::*;

    /// A store in which `a` exists from 2 to 4 and again from 5, and `b` is put at 3.
    fn store() -> Store {
        let mut store = Store::new();
        let mut off = Sink::off();
        store.write(&mut off).put(&"a".into(), &"1".into(), 0);
        store.write(&mut off).put(&"b".into(), &"1".into(), 0);
        store.write(&mut off).delete_range(KeyRange::One(b"a"));
        store.write(&mut off).put(&"a".into(), &"2".into(), 0);
        store
    }

    fn rows(store: &Store) -> Vec<i64> {
        store.rows().map(|row| row.revision.main).collect()
    }

    #[test]
    fn a_compaction_keeps_the_newest_change_and_drops_ended_generations() {
        for (at, left) in
            [(2, vec![2, 3, 4, 5]), (3, vec![2, 3, 4, 5]), (4, vec![3, 4, 5]), (5, vec![3, 5])]
        {
            let mut store = store();
            store.compact(at, &mut Sink::off()).expect("it is there");
            assert_eq!(rows(&store), [2, 3, 4, 5], "nothing goes at once");
            assert_eq!(
                store.compact_batch(BATCH_LIMIT, Time(0), &mut Sink::off()),
                Batch::Finished(at)
            );
            assert_eq!(rows(&store), left, "compacted at {at}");
            assert!(!store.is_compacting());
        }
    }

    #[test]
    fn compactions_run_in_batches_and_one_after_another() {
        let mut store = store();
        let mut off = Sink::off();
        store.compact(4, &mut off).expect("it is there");
        store.compact(5, &mut off).expect("it is there");
        assert_eq!(store.compact(5, &mut off), Err(Error::Compacted));
        assert_eq!(store.compact(6, &mut off), Err(Error::FutureRev));
        let mut batch = || store.compact_batch(1, Time(0), &mut Sink::off());
        let steps = [batch(), batch(), batch(), batch()];
        assert_eq!(steps, [Batch::More, Batch::More, Batch::More, Batch::Finished(4)]);
        assert_eq!(rows(&store), [3, 4, 5]);
        while store.compact_batch(1, Time(0), &mut off) != Batch::Finished(5) {}
        assert_eq!(rows(&store), [3, 5]);
        assert_eq!(store.compact_batch(1, Time(0), &mut off), Batch::Idle);
    }

    #[test]
    fn an_interrupted_compaction_resumes_after_a_restart() {
        let mut store = store();
        store.compact(4, &mut Sink::off()).expect("it is there");
        store.compact_batch(1, Time(0), &mut Sink::off());
        let mut again = Store::restore(store.backend().clone()).expect("it is a store's");
        assert_eq!((again.compact_revision(), again.is_compacting()), (4, true));
        assert_eq!(again.compact_batch(BATCH_LIMIT, Time(0), &mut Sink::off()), Batch::Finished(4));
        assert_eq!(rows(&again), [3, 5], "whose tombstone 4 was, no row tells any more");
    }

    proptest! {
        #[test]
        fn a_compaction_does_not_change_the_reads_that_it_still_allows(
            txns in prop::collection::vec(
                prop::collection::vec((0u8..5, prop::bool::weighted(0.6)), 1..4), 1..40),
            cuts in prop::collection::vec(1i64..40, 1..4),
            batch in 1usize..9,
        ) {
            let mut store = Store::new();
            for ops in txns {
                let mut off = Sink::off();
                let mut txn = store.write(&mut off);
                for (key, put) in ops {
                    match put {
                        true => drop(txn.put(&[key].into(), &"v".into(), 0)),
                        false => drop(txn.delete_range(KeyRange::One(&[key]))),
                    }
                }
            }
            let read = |store: &Store, revision| {
                let options = RangeOptions { revision, ..RangeOptions::default() };
                store.read().range(KeyRange::From(b"\0"), options, &mut Sink::off())
            };
            let before = store.clone();
            for at in cuts {
                if store.compact(at, &mut Sink::off()).is_err() {
                    continue;
                }
                while store.compact_batch(batch, Time(0), &mut Sink::off()) == Batch::More {}
                for revision in 1..at {
                    prop_assert_eq!(read(&store, revision), Err(Error::Compacted));
                }
                // a key that was deleted and put again in this very revision is lost: see `KeyIndex::kept`
                if let Err(Error::Lost { revision, .. }) = read(&store, at) {
                    prop_assert!(revision.main == at && revision.sub > 0);
                    return Ok(());
                }
                for revision in at..=store.revision() {
                    prop_assert_eq!(read(&store, revision), read(&before, revision));
                }
                let again = Store::restore(store.backend().clone()).unwrap();
                for revision in at..=store.revision() {
                    prop_assert_eq!(read(&again, revision), read(&before, revision));
                }
            }
        }
    }
}
