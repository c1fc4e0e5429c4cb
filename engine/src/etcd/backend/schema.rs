//! The rows of the `meta` bucket, after `server/storage/schema/cindex.go`.

use super::{Backend, Bucket};
use crate::base::{
    Bytes, Index, Term,
    encoding::message::{self, Message},
};
use std::collections::BTreeMap;

/// Returns the index and term of the last raft entry whose effect is in the backend, or zeros before the
/// first one. After a restart, entries up to this index aren't applied again (etcd `ReadConsistentIndex`).
pub fn consistent_index(backend: &Backend) -> (Index, Term) {
    (number(backend, CONSISTENT_INDEX), number(backend, TERM))
}

/// Advances the consistent index. Never moves it back (etcd `UnsafeUpdateConsistentIndex`).
pub fn set_consistent_index(backend: &mut Backend, index: Index, term: Term) {
    let (old_index, old_term) = consistent_index(backend);
    if index == 0 || term < old_term || (term == old_term && index <= old_index) {
        return;
    }
    put_number(backend, CONSISTENT_INDEX, index);
    put_number(backend, TERM, term);
}

/// Sets the consistent index for a new log that starts with a restored snapshot. The index may be lower than
/// before (etcd `updateCIndex`).
pub(crate) fn reset_consistent_index(backend: &mut Backend, index: Index, term: Term) {
    put_number(backend, CONSISTENT_INDEX, index);
    put_number(backend, TERM, term);
}

/// Returns the main revision of the last finished compaction, if there was one.
pub(crate) fn finished_compact(backend: &Backend) -> Option<i64> {
    main_revision(backend, FINISHED_COMPACT)
}

/// Returns the main revision of the last scheduled compaction, if there was one.
pub(crate) fn scheduled_compact(backend: &Backend) -> Option<i64> {
    main_revision(backend, SCHEDULED_COMPACT)
}

/// Records that a compaction is finished (etcd `UnsafeSetFinishedCompact`).
pub(crate) fn set_finished_compact(backend: &mut Backend, revision: i64) {
    put_revision(backend, FINISHED_COMPACT, revision);
}

/// Records that a compaction has started (etcd `UnsafeSetScheduledCompact`).
pub fn set_scheduled_compact(backend: &mut Backend, revision: i64) {
    put_revision(backend, SCHEDULED_COMPACT, revision);
}

fn main_revision(backend: &Backend, name: &str) -> Option<i64> {
    let row = backend.get(Bucket::Meta, name.as_bytes())?;
    Some(i64::from_be_bytes(row.get(..8)?.try_into().ok()?))
}

/// Writes a revision in the format of the keys in the `key` bucket: main revision, `_`, sub revision 0.
fn put_revision(backend: &mut Backend, name: &str, revision: i64) {
    let row = [&revision.to_be_bytes()[..], b"_", &[0; 8]].concat();
    backend.put(Bucket::Meta, name.into(), Bytes::from(row));
}

/// Writes the raft configuration at the consistent index as JSON (etcd `MustUnsafeSaveConfStateToBackend`).
pub(crate) fn set_conf_state(backend: &mut Backend, conf_state: &dyn Message) {
    let json = message::json(conf_state);
    set_row(backend, Bucket::Meta, &CONF_STATE.into(), &Bytes::from(json.as_str()));
}

/// Makes a bucket contain exactly these rows. Rows that are already there aren't written again.
pub(crate) fn set_rows(backend: &mut Backend, bucket: Bucket, rows: &BTreeMap<Bytes, Bytes>) {
    let keys = backend.rows(bucket).map(|(key, _)| key);
    let gone: Vec<Bytes> = keys.filter(|key| !rows.contains_key(*key)).cloned().collect();
    gone.iter().for_each(|key| backend.delete(bucket, key));
    rows.iter().for_each(|(key, value)| set_row(backend, bucket, key, value));
}

/// Writes a row, unless it already has this value.
pub(crate) fn set_row(backend: &mut Backend, bucket: Bucket, key: &Bytes, value: &Bytes) {
    if backend.get(bucket, key) != Some(value) {
        backend.put(bucket, key.clone(), value.clone());
    }
}

fn number(backend: &Backend, name: &str) -> u64 {
    let row = backend.get(Bucket::Meta, name.as_bytes());
    row.and_then(|value| value[..].try_into().ok()).map_or(0, u64::from_be_bytes)
}

fn put_number(backend: &mut Backend, name: &str, n: u64) {
    backend.put(Bucket::Meta, name.into(), Bytes::from(n.to_be_bytes()));
}

const CONSISTENT_INDEX: &str = "consistent_index";
const TERM: &str = "term";
const CONF_STATE: &str = "confState";
const SCHEDULED_COMPACT: &str = "scheduledCompactRev";
const FINISHED_COMPACT: &str = "finishedCompactRev";

#[cfg(test)]
mod tests {
    use super::{Backend, Bucket, consistent_index, set_consistent_index};

    #[test]
    fn the_consistent_index_never_goes_back() {
        let mut backend = Backend::default();
        assert_eq!(consistent_index(&backend), (0, 0));
        set_consistent_index(&mut backend, 300, 2);
        set_consistent_index(&mut backend, 299, 2);
        set_consistent_index(&mut backend, 400, 1);
        assert_eq!(consistent_index(&backend), (300, 2));
        let row = backend.get(Bucket::Meta, b"consistent_index").unwrap();
        assert_eq!(**row, [0, 0, 0, 0, 0, 0, 1, 44]);
    }
}
