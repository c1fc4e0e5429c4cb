//! Hashes everything that a store holds up to a revision, after `mvcc/hash.go`. Members with the same keys get the same hash,
//! even if only some of them have finished a compaction.

use super::{Error, Revision, Store};
use crate::{base::hash::sum::crc32c, etcd::backend::Bucket};
use std::collections::BTreeSet;

/// The result of `Store::hash`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct KeyHash {
    /// CRC-32C over the bucket's name, then key and value of each row that counts.
    pub hash: u32,
    /// The revision at which the store was compacted, or −1 if it never was.
    pub compact_revision: i64,
    /// The revision up to which rows were read.
    pub revision: i64,
}

/// Hashes rows in their order (etcd `kvHasher`).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct RowHasher {
    sum: KeyHash,
    kept: BTreeSet<Revision>,
}

impl RowHasher {
    /// `kept`: of the rows up to `compact_revision`, only these count. If the set is empty, all rows count.
    pub(super) fn new(compact_revision: i64, revision: i64, kept: BTreeSet<Revision>) -> RowHasher {
        let hash = crc32c(0, Bucket::Key.name().as_bytes());
        RowHasher { sum: KeyHash { hash, compact_revision, revision }, kept }
    }

    pub(super) fn add(&mut self, at: Revision, tombstone: bool, key: &[u8], row: &[u8]) {
        let KeyHash { hash, compact_revision, revision } = self.sum;
        let is_old = at.main <= compact_revision;
        // Rows that a compaction is going to delete don't count. Otherwise the hash would depend on
        // how far each member has got with it.
        let is_gone = is_old && !self.kept.is_empty() && !self.kept.contains(&at);
        // servers up to 3.5.15 delete a tombstone that is exactly at the compacted revision
        let is_last_tombstone = tombstone && at.main == compact_revision;
        if at.main <= revision && !is_gone && !is_last_tombstone {
            self.sum.hash = crc32c(crc32c(hash, key), row);
        }
    }

    pub(super) fn hash(&self) -> KeyHash {
        self.sum
    }
}

impl Store {
    /// Returns the hash of every row up to a main revision, or of all rows if it's 0. If the store was compacted at that
    /// revision, returns the remembered hash of the compaction, which only covers the rows since the compaction before it.
    ///
    /// # Errors
    /// Fails if the revision was compacted, or doesn't exist yet.
    pub(crate) fn hash(&self, revision: i64) -> Result<KeyHash, Error> {
        if let Some(known) = self.compactions.hashes.iter().find(|h| h.revision == revision) {
            return Ok(*known);
        }
        if revision > 0 && revision < self.compact_revision {
            return Err(Error::Compacted);
        }
        if revision > self.current_revision {
            return Err(Error::FutureRev);
        }
        Ok(self.hash_of_rows(if revision == 0 { self.current_revision } else { revision }))
    }

    /// Computes the hash of every row up to an existing revision, even if a hash of it is remembered.
    pub fn hash_of_rows(&self, up_to: i64) -> KeyHash {
        // without a compaction, every row counts
        let kept = if self.compact_revision > 0 { self.index.keep(up_to) } else { BTreeSet::new() };
        let mut hasher = RowHasher::new(self.compact_revision, up_to, kept);
        for (key, row) in self.backend.rows(Bucket::Key) {
            let Some((at, tombstone)) = Revision::of_row_key(key) else { continue };
            hasher.add(at, tombstone, key, row);
        }
        hasher.hash()
    }

    /// Copies the hashes of another store's compactions, because a member keeps them when it loads a leader's snapshot.
    pub(crate) fn keep_hashes_of(&mut self, before: &Store) {
        self.compactions.hashes.clone_from(&before.compactions.hashes);
    }

    /// Returns the hashes of finished compactions, the oldest first.
    pub(crate) fn compaction_hashes(&self) -> &[KeyHash] {
        &self.compactions.hashes
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Bytes, Sink, Time};
    use crate::etcd::mvcc::KeyRange;
    use crate::etcd::mvcc::compaction::{BATCH_LIMIT, Batch};

    fn store(keys: &[&str]) -> Store {
        let mut store = Store::new();
        for key in keys {
            let mut sink = Sink::default();
            store.write(&mut sink).put(&Bytes::from(key.as_bytes()), &Bytes::from(&b"v"[..]), 0);
        }
        store
    }

    #[test]
    fn stores_with_the_same_rows_have_the_same_hash() {
        let (one, other) = (store(&["a", "b", "a"]), store(&["a", "b", "b"]));
        let hash = |store: &Store, at| store.hash(at).map(|hash| hash.hash);
        assert_ne!(hash(&one, 0), hash(&other, 0));
        assert_eq!(one.hash(3), other.hash(3));
        assert_eq!(one.hash(0), one.hash(4));
        assert_eq!(one.hash(5), Err(Error::FutureRev));
        let empty = KeyHash { hash: crc32c(0, b"key"), compact_revision: -1, revision: 1 };
        assert_eq!(Store::new().hash(0), Ok(empty));
    }

    #[test]
    fn the_hash_is_the_same_during_and_after_a_compaction() {
        for at in 2..=6 {
            let mut behind = store(&["a", "b", "a", "c"]);
            behind.write(&mut Sink::off()).delete_range(KeyRange::One(b"b"));
            behind.compact(at, &mut Sink::off()).expect("it is there");
            let mut done = behind.clone();
            assert_eq!(
                done.compact_batch(BATCH_LIMIT, Time(0), &mut Sink::off()),
                Batch::Finished(at)
            );
            assert_eq!(behind.hash(0), done.hash(0), "compacted at {at}");
            let known = done.hash(at).expect("it was remembered");
            assert_eq!((known.revision, known.compact_revision), (at, -1));
        }
    }
}
