//! Reads keys at a revision, after `rangeKeys` in `mvcc/kvstore_txn.go`.

use super::{KeyValue, Revision, Store, Trace};
use crate::{base::Sink, etcd::backend::Bucket};
use std::{fmt, ops::Bound};

/// The keys that a request asks for with its `key` and `range_end`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KeyRange<'a> {
    /// One key.
    One(&'a [u8]),
    /// Keys in `[from, to)`.
    Between(&'a [u8], &'a [u8]),
    /// Every key from this one on.
    From(&'a [u8]),
}

impl<'a> KeyRange<'a> {
    /// An empty `range_end` means one key, and `"\0"` means all keys from `key` on (etcd `mkGteRange`).
    pub fn new(key: &'a [u8], range_end: &'a [u8]) -> KeyRange<'a> {
        match range_end {
            [] => KeyRange::One(key),
            [0] => KeyRange::From(key),
            _ => KeyRange::Between(key, range_end),
        }
    }

    /// Returns the range as bounds of an ordered map.
    pub(crate) fn bounds(self) -> (Bound<&'a [u8]>, Bound<&'a [u8]>) {
        match self {
            KeyRange::One(key) => (Bound::Included(key), Bound::Included(key)),
            KeyRange::Between(from, to) => (Bound::Included(from), Bound::Excluded(to)),
            KeyRange::From(from) => (Bound::Included(from), Bound::Unbounded),
        }
    }
}

/// How to read (etcd `mvcc.RangeOptions`).
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct RangeOptions {
    /// The most keys to return, in key order. 0 or less means no limit.
    pub limit: i64,
    /// The revision at which to read. 0 or less means now.
    pub revision: i64,
    /// Only count the keys.
    pub count: bool,
}

/// The result of a read (etcd `mvcc.RangeResult`).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RangeResult {
    pub kvs: Vec<KeyValue>,
    /// The store's present revision, whatever revision was read.
    pub revision: i64,
    /// Keys in the range, regardless of the limit.
    pub count: i64,
}

/// Why a revision can't be read.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Error {
    Compacted,
    FutureRev,
    /// The index has this revision of a key, but its row is gone.
    Lost {
        revision: Revision,
        current: i64,
    },
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Error::Compacted => "mvcc: required revision has been compacted",
            Error::FutureRev => "mvcc: required revision is a future revision",
            Error::Lost { .. } => "range failed to find revision pair",
        })
    }
}

impl std::error::Error for Error {}

/// A view of the store at its present revision (etcd `storeTxnRead`). In the middle of a transaction, the view includes the
/// changes made so far.
#[derive(Clone, Copy)]
pub struct ReadTxn<'a> {
    pub(super) store: &'a Store,
    pub(super) current_revision: i64,
}

impl ReadTxn<'_> {
    /// Returns the revision of a read that doesn't ask for one.
    pub(crate) fn revision(&self) -> i64 {
        self.current_revision
    }

    /// Returns the keys of a range as they were at a revision.
    pub fn range(
        &self,
        range: KeyRange<'_>,
        options: RangeOptions,
        trace: &mut Sink<Trace>,
    ) -> Result<RangeResult, Error> {
        let current = self.current_revision;
        let at = if options.revision > 0 { options.revision } else { current };
        if at > current {
            // Answering with the present would give different results for the same revision later.
            trace.push(|| Trace::FutureRevision { asked: at, current });
            return Err(Error::FutureRev);
        }
        let compacted = self.store.compact_revision;
        if at < compacted {
            // Some rows of that revision may be gone, so keys would silently be missing.
            trace.push(|| Trace::CompactedRevision { asked: at, compacted });
            return Err(Error::Compacted);
        }
        let limit = if options.limit > 0 { options.limit } else { i64::MAX };
        let (mut kvs, mut count) = (Vec::new(), 0);
        for (_, found) in self.store.index.range(range, at) {
            if count < limit && !options.count {
                let revision = found.modified;
                kvs.push(self.row(revision).ok_or(Error::Lost { revision, current })?);
            }
            count += 1;
        }
        let returned = kvs.len() as i64;
        trace.push(|| Trace::RangeAt { revision: at, current, count, returned });
        Ok(RangeResult { kvs, revision: current, count })
    }

    /// Returns the row that the index points at. Both are written together, so the row is complete. Only a compaction can lose
    /// it, see [`KeyIndex::kept`](super::KeyIndex::kept).
    fn row(&self, revision: Revision) -> Option<KeyValue> {
        let row = self.store.backend.get(Bucket::Key, &revision.row_key(false))?;
        Some(KeyValue::decode(row).unwrap_or_else(|error| panic!("row {revision}: {error}")))
    }
}
