//! The key-value file under the store, after `server/storage/backend`.
//!
//! etcd keeps everything that must outlive a process, except the raft log, in one file with named buckets
//! (bbolt). The most interesting bucket is `key`. Its keys are *not* the user's keys but revisions. So a
//! write never overwrites anything; it adds a row at the end. To find a user's key, the store asks the index
//! in memory (`mvcc::TreeIndex`), which returns the revision to look up.
//!
//! A write doesn't wait for the file. It goes into a batch, and the batch is committed every 100 ms as one
//! transaction. Readers see the write at once, because they look into both the file and the batch (etcd's
//! read buffer). Here, the file and the batch together are one map in memory per bucket, and clones of a map
//! share structure. The batch is the list of changes that the file doesn't have yet (`file`).

mod bucket;
mod file;
pub mod schema;
mod status;

pub use crate::etcd::bolt::{Db, Written};
pub use bucket::Bucket;
pub use file::{Change, FileError};
pub(crate) use status::{SnapshotStatus, snapshot_status, split_sum};

use crate::base::{Bytes, CowTree};
use file::Live;
use std::ops::Bound;

/// Rows of bytes in named buckets, each in key order.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Backend {
    buckets: [CowTree<Bytes, Bytes>; Bucket::ALL.len()],
    /// The file and the batch. `None` for a backend that is only read.
    live: Option<Live>,
}

impl Backend {
    /// Writes one row (etcd `UnsafePut`).
    pub fn put(&mut self, bucket: Bucket, key: Bytes, value: Bytes) {
        if let Some(live) = &mut self.live {
            let (key, value) = (key.clone(), Some(value.clone()));
            live.batch.push(Change { bucket, key, value });
        }
        self.buckets[bucket as usize].insert(key, value);
    }

    /// Deletes one row. Does nothing if the row doesn't exist (etcd `UnsafeDelete`).
    pub fn delete(&mut self, bucket: Bucket, key: &[u8]) {
        let was_there = self.buckets[bucket as usize].remove(key).is_some();
        if let Some(live) = self.live.as_mut().filter(|_| was_there) {
            live.batch.push(Change { bucket, key: key.into(), value: None });
            live.has_deletion = true;
        }
    }

    /// Returns the value of one row.
    pub fn get(&self, bucket: Bucket, key: &[u8]) -> Option<&Bytes> {
        self.buckets[bucket as usize].get(key)
    }

    /// Returns the rows with keys in `[from, to)`, in order (etcd `UnsafeRange`).
    pub fn range<'a>(
        &'a self,
        bucket: Bucket,
        from: &[u8],
        to: &[u8],
    ) -> impl Iterator<Item = (&'a Bytes, &'a Bytes)> {
        self.buckets[bucket as usize].range(Bound::Included(from), Bound::Excluded(to))
    }

    /// Returns all rows of one bucket, in order (etcd `UnsafeForEach`).
    pub(crate) fn rows(&self, bucket: Bucket) -> impl Iterator<Item = (&Bytes, &Bytes)> {
        self.buckets[bucket as usize].iter()
    }

    /// Returns the number of rows in a bucket.
    pub fn count(&self, bucket: Bucket) -> usize {
        self.buckets[bucket as usize].len()
    }
}

#[cfg(test)]
mod tests {
    use super::{Backend, Bucket};

    #[test]
    fn buckets_are_separate_and_their_rows_are_sorted() {
        let mut backend = Backend::default();
        for key in ["b", "a", "c"] {
            backend.put(Bucket::Key, key.into(), "1".into());
        }
        backend.put(Bucket::Lease, "a".into(), "2".into());
        backend.delete(Bucket::Key, b"b");
        let keys: Vec<_> = backend.rows(Bucket::Key).map(|(key, _)| &**key).collect();
        assert_eq!(keys, [b"a", b"c"]);
        assert_eq!(backend.get(Bucket::Lease, b"a").map(|value| &**value), Some(&b"2"[..]));
        assert_eq!(backend.range(Bucket::Key, b"a", b"c").count(), 1);
    }
}
