//! Changes the store, after `storeTxnWrite` in `mvcc/kvstore_txn.go`.

use super::{Event, EventKind, KeyRange, KeyValue, ReadTxn, Revision, Store, Trace};
use crate::{
    base::{Bytes, Sink},
    etcd::backend::Bucket,
};

/// One transaction. All its changes share the next main revision, with sub 0, 1, 2 in their order. A transaction that changes
/// nothing doesn't change the revision either.
pub struct WriteTxn<'a> {
    store: &'a mut Store,
    /// The store's revision before the transaction.
    begin_revision: i64,
    /// The changes made so far.
    changes: Vec<Event>,
    trace: &'a mut Sink<Trace>,
}

impl<'a> WriteTxn<'a> {
    pub(super) fn new(store: &'a mut Store, trace: &'a mut Sink<Trace>) -> WriteTxn<'a> {
        let begin_revision = store.current_revision;
        WriteTxn { store, begin_revision, changes: Vec::new(), trace }
    }

    /// Writes one key, and returns the store's new revision.
    pub fn put(&mut self, key: &Bytes, value: &Bytes, lease: i64) -> i64 {
        let revision = self.next();
        let (found, generation) = self
            .store
            .index
            .change(key, |known| (known.put(revision), known.generation_count() as u64));
        let kv = KeyValue {
            key: key.clone(),
            create_revision: found.created.main,
            mod_revision: revision.main,
            version: found.version,
            value: value.clone(),
            lease,
        };
        self.store.backend.put(Bucket::Key, revision.row_key(false), kv.encode());
        self.trace.push(|| Trace::KeyPut {
            key: key.clone(),
            revision,
            version: kv.version,
            create_revision: kv.create_revision,
            generation,
        });
        // most transactions have a single change, and `push` would make room for four
        self.changes.reserve_exact(usize::from(self.changes.is_empty()));
        self.changes.push(Event { kind: EventKind::Put, kv, prev_kv: None });
        revision.main
    }

    /// Deletes the keys of a range. Returns how many keys there were, and the store's revision.
    pub(crate) fn delete_range(&mut self, range: KeyRange<'_>) -> (i64, i64) {
        let at = self.store.current_revision;
        // `at` includes this transaction's changes so far, so no key gets two tombstones in a row.
        let keys: Vec<Bytes> =
            self.store.index.range(range, at).map(|(key, _)| key.clone()).collect();
        if keys.is_empty() {
            self.trace.push(|| Trace::NothingToDelete { revision: at });
        }
        for key in &keys {
            self.delete(key);
        }
        (keys.len() as i64, self.store.current_revision)
    }

    fn delete(&mut self, key: &Bytes) {
        let revision = self.next();
        let deleted = self.store.index.tombstone(key, revision);
        assert!(deleted, "{key:?} was found and cannot be deleted at {revision}");
        let row = KeyValue { key: key.clone(), ..KeyValue::default() };
        self.store.backend.put(Bucket::Key, revision.row_key(true), row.encode());
        let index = &self.store.index;
        self.trace.push(|| Trace::Tombstoned {
            key: key.clone(),
            revision,
            generation: index.key_index(key).map_or(0, |known| known.generation_count() as u64),
        });
        let kv = KeyValue { mod_revision: revision.main, ..row };
        self.changes.push(Event { kind: EventKind::Delete, kv, prev_kv: None });
    }

    /// Returns the revision of the next change, and moves the store to it.
    fn next(&mut self) -> Revision {
        let sub = self.changes.len() as i64;
        let revision = Revision { main: self.begin_revision + 1, sub };
        debug_assert!(revision.main > self.store.compact_revision, "a write into the past");
        // Later reads of this transaction must see the change. Moving the store only here also
        // keeps a transaction without changes from using up a revision.
        self.store.current_revision = revision.main;
        revision
    }

    /// Ends the transaction, and returns its changes in their order.
    pub fn end(self) -> Vec<Event> {
        self.changes
    }

    /// Returns a view of the store, and the sink for the traces of its reads.
    pub(crate) fn read_traced(&mut self) -> (ReadTxn<'_>, &mut Sink<Trace>) {
        (self.store.read(), self.trace)
    }
}
