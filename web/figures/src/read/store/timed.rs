//! A key's changes with the times at which they were first applied.

use account::steps::Step;
use engine::{
    base::{Bytes, Time},
    etcd::mvcc::{KeyValue, Store, store::Row},
};

/// Of more changes, only the last ones are kept.
pub const MAX_CHANGES: usize = 40;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TimedKey {
    pub key: Bytes,
    /// The oldest first.
    pub changes: Vec<TimedChange>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TimedChange {
    pub at: Time,
    pub revision: i64,
    /// `None` for a delete.
    pub value: Option<Bytes>,
    pub is_creation: bool,
}

impl TimedChange {
    pub fn new(row: &Row, at: Time) -> TimedChange {
        let value = (!row.tombstone).then(|| row.kv.value.clone());
        TimedChange {
            at,
            revision: row.revision.main,
            value,
            is_creation: !row.tombstone && row.kv.version == 1,
        }
    }
}

impl TimedKey {
    /// Reads the changes that a store still has. Each gets the time of the last of these steps before it.
    pub fn read(store: &Store, steps: &[Step], key: &Bytes) -> TimedKey {
        let generations =
            store.key_index(key).into_iter().flat_map(|index| index.generations().rev());
        let revisions = generations.flat_map(|generation| {
            let puts = generation.versions().rev().map(|(revision, _)| revision);
            Vec::from_iter(generation.tombstone.into_iter().chain(puts).take(MAX_CHANGES))
        });
        let changes = revisions.take(MAX_CHANGES).filter_map(|revision| {
            let before =
                steps[..steps.partition_point(|step| step.revision < revision.main)].last();
            Some(TimedChange::new(&store.row(revision)?, before.map_or(Time(0), |step| step.at)))
        });
        let mut changes = Vec::from_iter(changes);
        changes.reverse();
        TimedKey { key: key.clone(), changes }
    }
}

/// Returns a key as a get would.
pub fn value_of(store: &Store, key: &[u8]) -> Option<KeyValue> {
    let index = store.key_index(key).filter(|index| index.is_live())?;
    Some(store.row(index.modified())?.kv)
}

/// Returns a key's last put, even if it has been deleted since.
pub fn last_put(store: &Store, key: &[u8]) -> Option<KeyValue> {
    let (revision, _) = store.key_index(key)?.generations().next_back()?.versions().next_back()?;
    Some(store.row(revision)?.kv)
}
