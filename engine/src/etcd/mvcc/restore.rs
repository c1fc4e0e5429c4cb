//! Rebuilds the store from its rows, after `restore` and `restoreIntoIndex` in `mvcc/kvstore.go`. The index isn't in any file.
//! But each row of the `key` bucket is a write, and the rows are in the order of the writes, so the index is built in the same
//! way as the first time.
//!
//! A compaction that a crash interrupted continues. The `lease` module attaches the keys to their leases again.

use super::{KeyIndex, KeyValue, Revision, Store, Trace, TreeIndex, compaction::Compactions};
use crate::{
    base::{Release, Sink, Text, ToText, V3_5_16, encoding::wire::WireError},
    etcd::backend::{Backend, Bucket, schema},
};

/// A row that etcd never writes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RestoreError {
    /// Its key isn't a revision.
    RowKey(String),
    /// Its value isn't a key-value pair.
    Row { revision: Revision, error: WireError },
    /// Its revision is older than that of a row before it.
    Order { revision: Revision },
    /// It has a revision or version that no sequence of writes leads to.
    Numbers { revision: Revision },
    /// The store was compacted at an impossible revision.
    Compacted(i64),
}

impl ToText for RestoreError {
    fn to_text(&self) -> Text {
        match self {
            RestoreError::RowKey(key) => text!("row {} isn't a revision", format!("{key:?}")),
            RestoreError::Row { revision, error } => text!("row {}: {}", revision, error),
            RestoreError::Order { revision } => {
                text!("row {} is older than a row before it", revision)
            }
            RestoreError::Numbers { revision } => {
                text!("row {} has an impossible revision or version", revision)
            }
            RestoreError::Compacted(at) => {
                text!("compacted at revision {}, which is impossible", at)
            }
        }
    }
}
display_in_english!(RestoreError);

impl std::error::Error for RestoreError {}

impl Store {
    /// Restores a store from its file.
    ///
    /// # Errors
    /// Returns a [`RestoreError`] if a row isn't one of a store; etcd panics.
    pub fn restore(backend: Backend) -> Result<Store, RestoreError> {
        Store::restore_traced(backend, &V3_5_16, &mut Sink::off())
    }

    /// Does the same in the way of a release, and records the reasons.
    ///
    /// # Errors
    /// As [`Store::restore`].
    pub(crate) fn restore_traced(
        backend: Backend,
        release: &Release,
        trace: &mut Sink<Trace>,
    ) -> Result<Store, RestoreError> {
        let (mut index, mut current_revision) = (TreeIndex::default(), 1);
        for (key, row) in backend.rows(Bucket::Key) {
            let bad_key = || RestoreError::RowKey(key.escape_ascii().to_string());
            let (revision, tombstone) = Revision::of_row_key(key).ok_or_else(bad_key)?;
            let kv =
                KeyValue::decode(row).map_err(|error| RestoreError::Row { revision, error })?;
            if revision.main < current_revision {
                // The store's revision would go back, and later writes would reuse revisions.
                return Err(RestoreError::Order { revision });
            }
            // etcd trusts these numbers; here they only have to leave room for later writes
            let numbers = [revision.main, revision.sub, kv.version, kv.create_revision];
            if !numbers.into_iter().all(is_possible) || revision.sub < 0 {
                return Err(RestoreError::Numbers { revision });
            }
            current_revision = revision.main;
            let modified = index.key_index(&kv.key).map(KeyIndex::modified);
            if modified == Some(revision) {
                // A put and a tombstone are different rows, but a key can't have both at one revision.
                return Err(RestoreError::Numbers { revision });
            }
            match (modified.is_some(), tombstone) {
                // The generation that this tombstone ended was compacted. If the index doesn't know the
                // tombstone, a compaction at its revision deletes the row, and a watcher misses the deletion.
                (false, true) if release.restores_tombstones() => {
                    index.restore_tombstone(&kv.key, revision)
                }
                (false, true) => {}
                (_, true) => drop(index.tombstone(&kv.key, revision)),
                (true, false) => drop(index.put(&kv.key, revision)),
                (false, false) => {
                    // A row only has the main revision of its key's creation.
                    let born_here = kv.version == 1 && kv.create_revision == revision.main;
                    let sub = if born_here { revision.sub } else { 0 };
                    let created = Revision { main: kv.create_revision, sub };
                    index.restore(&kv.key, created, revision, kv.version);
                }
            }
        }
        let compacted = schema::finished_compact(&backend).unwrap_or(super::store::NEVER_COMPACTED);
        // The last change may be a tombstone that was already compacted, but the revision must not go back because of that.
        let scheduled = schema::scheduled_compact(&backend).unwrap_or(1);
        if let Some(at) = [compacted, scheduled].into_iter().find(|at| !is_possible(*at)) {
            return Err(RestoreError::Compacted(at));
        }
        let mut store = Store {
            backend,
            index,
            current_revision: current_revision.max(compacted).max(scheduled),
            compact_revision: compacted,
            compactions: Compactions::default(),
        };
        store.resume_compaction(trace);
        Ok(store)
    }
}

/// Returns true if a store can be at this revision, with room for later ones. A store that was never compacted has −1.
fn is_possible(revision: i64) -> bool {
    (super::store::NEVER_COMPACTED..1 << 62).contains(&revision)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Sink;
    use crate::etcd::mvcc::KeyRange;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn a_store_is_restored_from_the_bytes_of_its_file(
            txns in prop::collection::vec(
                prop::collection::vec((0u8..12, prop::bool::weighted(0.7)), 0..4), 0..120),
        ) {
            let mut store = Store::new();
            for ops in txns {
                let mut no_trace = Sink::off();
                let mut txn = store.write(&mut no_trace);
                for (key, put) in ops {
                    if put {
                        txn.put(&[key].into(), &"value".into(), 0);
                    } else {
                        txn.delete_range(KeyRange::One(&[key]));
                    }
                }
            }
            let file = store.backend().encode();
            let again = Store::restore(Backend::decode(&file).unwrap()).unwrap();
            prop_assert_eq!(&again, &store);
            prop_assert_eq!(again.tree().shape(), store.tree().shape());
        }
    }

    #[test]
    fn rows_that_no_store_writes_are_errors() {
        let error = |key: &[u8], row: &[u8]| {
            let mut backend = Backend::default();
            backend.put(Bucket::Key, key.into(), row.into());
            Store::restore(backend).unwrap_err().to_string()
        };
        let two = Revision { main: 2, sub: 0 }.row_key(false);
        assert_eq!(error(b"short", b""), "row \"short\" isn't a revision");
        assert_eq!(error(&two, b"\x0a\x09abc"), "row 2.0: unexpected EOF");
        let negative = Revision { main: -2, sub: 0 }.row_key(false);
        assert_eq!(error(&negative, b""), "row -2.0 is older than a row before it");
    }

    #[test]
    fn a_put_and_a_tombstone_of_one_key_at_one_revision_are_an_error() {
        let mut backend = Backend::default();
        let kv =
            KeyValue { key: "a".into(), create_revision: 2, version: 1, ..KeyValue::default() };
        for tombstone in [false, true] {
            backend.put(Bucket::Key, Revision { main: 2, sub: 0 }.row_key(tombstone), kv.encode());
        }
        let error = Store::restore(backend).unwrap_err().to_string();
        assert_eq!(error, "row 2.0 has an impossible revision or version");
    }

    #[test]
    fn a_sub_revision_without_room_for_a_next_one_is_an_error() {
        let (mut backend, revision) = (Backend::default(), Revision { main: 2, sub: i64::MAX });
        backend.put(Bucket::Key, revision.row_key(false), KeyValue::default().encode());
        assert_eq!(Store::restore(backend), Err(RestoreError::Numbers { revision }));
    }

    #[test]
    fn a_compacted_store_is_restored_with_its_revisions_and_versions() {
        let mut backend = Backend::default();
        let mut put = |main: i64, tombstone: bool, kv: KeyValue| {
            let key = Revision { main, sub: 0 }.row_key(tombstone);
            backend.put(Bucket::Key, key, kv.encode());
        };
        let kv = |key: &str, version| KeyValue {
            key: key.into(),
            create_revision: 2,
            mod_revision: 9,
            version,
            ..KeyValue::default()
        };
        put(9, false, kv("a", 5));
        put(10, true, KeyValue { key: "b".into(), ..KeyValue::default() });
        let done = Revision { main: 10, sub: 0 }.row_key(false);
        backend.put(Bucket::Meta, "finishedCompactRev".into(), done);
        let store = Store::restore(backend).unwrap();
        assert_eq!((store.revision(), store.compact_revision()), (10, 10));
        let found = store.key_index(b"a").and_then(|key| key.get(10)).unwrap();
        assert_eq!((found.created.main, found.version), (2, 5));
        assert_eq!(store.key_index(b"b"), None);
    }
}
