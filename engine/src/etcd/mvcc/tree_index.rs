//! The index of all keys, after `mvcc/index.go`: a B-tree from user keys to their generations.

use super::{KeyIndex, KeyRange, Revision, key_index::KeyVersion};
use crate::base::{Bytes, CowTree};
use std::{collections::BTreeSet, rc::Rc};

/// Every key that the store knows. Deleted keys stay until a compaction removes them. In etcd, the index is a `google/btree` of
/// degree 32 that only exists in memory.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub(crate) struct TreeIndex {
    tree: CowTree<Bytes, Rc<KeyIndex>>,
}

impl TreeIndex {
    /// Adds a revision of `key`.
    pub(crate) fn put(&mut self, key: &Bytes, revision: Revision) -> KeyVersion {
        self.change(key, |key_index| key_index.put(revision))
    }

    /// Changes the generations of `key`. A new key starts without any.
    pub(super) fn change<T>(&mut self, key: &Bytes, change: impl FnOnce(&mut KeyIndex) -> T) -> T {
        self.tree.change(key, |key_index| change(Rc::make_mut(key_index)))
    }

    /// Deletes `key`. Returns false if the key doesn't exist.
    pub(crate) fn tombstone(&mut self, key: &[u8], revision: Revision) -> bool {
        let key_index = self.tree.get_mut(key);
        key_index.is_some_and(|key_index| Rc::make_mut(key_index).tombstone(revision))
    }

    /// Adds a key whose rows before `revision` were compacted, or which was created there.
    pub(crate) fn restore(
        &mut self,
        key: &Bytes,
        created: Revision,
        revision: Revision,
        version: i64,
    ) {
        let key_index = KeyIndex::restored(created, revision, version);
        self.tree.insert(key.clone(), Rc::new(key_index));
    }

    /// Adds a deleted key whose rows before the tombstone were compacted.
    pub(crate) fn restore_tombstone(&mut self, key: &Bytes, revision: Revision) {
        self.tree.insert(key.clone(), Rc::new(KeyIndex::restored_tombstone(revision)));
    }

    /// Removes what a compaction at main revision `at` makes unreadable. Returns the revisions whose rows stay (etcd
    /// `treeIndex.Compact`).
    pub(super) fn compact(&mut self, at: i64) -> BTreeSet<Revision> {
        let mut kept = BTreeSet::new();
        let mut touched: Vec<Bytes> = Vec::new();
        for (key, key_index) in self.iter() {
            kept.extend(key_index.kept(at));
            if key_index.is_compacted_by(at) {
                touched.push(key.clone());
            }
        }
        for key in touched {
            let key_index = self.tree.get_mut(&*key);
            if key_index.is_some_and(|key_index| !Rc::make_mut(key_index).compact(at)) {
                self.tree.remove(&*key);
            }
        }
        kept
    }

    /// Returns the revisions that count for the hash of the store at main revision `at` (etcd `treeIndex.Keep`).
    pub(super) fn keep(&self, at: i64) -> BTreeSet<Revision> {
        self.iter().filter_map(|(_, key_index)| key_index.keep(at)).collect()
    }

    /// Returns the generations of one key.
    pub(crate) fn key_index(&self, key: &[u8]) -> Option<&KeyIndex> {
        self.tree.get(key).map(|key_index| &**key_index)
    }

    /// Returns the keys of a range that existed at main revision `at`, in key order.
    pub(crate) fn range(
        &self,
        range: KeyRange<'_>,
        at: i64,
    ) -> impl Iterator<Item = (&Bytes, KeyVersion)> {
        let (lower, upper) = range.bounds();
        let keys = self.tree.range(lower, upper);
        keys.filter_map(move |(key, key_index)| key_index.get(at).map(|found| (key, found)))
    }

    /// Returns every key with its generations, in key order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&Bytes, &KeyIndex)> {
        self.tree.iter().map(|(key, key_index)| (key, &**key_index))
    }

    /// Returns the B-tree, for a picture of its nodes.
    pub(crate) fn tree(&self) -> &CowTree<Bytes, Rc<KeyIndex>> {
        &self.tree
    }
}
