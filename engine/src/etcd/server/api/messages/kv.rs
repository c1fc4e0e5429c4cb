//! The requests that read and write keys, with their responses: the service `KV`. [`txn`](crate::etcd::server::apply::txn) has transactions.

use super::ResponseHeader;
use crate::{
    base::{Bytes, encoding::message::messages},
    etcd::mvcc::KeyValue,
};

messages! {
    /// Reads the keys `[key, range_end)`. An empty `range_end` means only `key`, and `"\0"` means every key from `key` on.
    pub struct RangeRequest {
        1 key: Bytes,
        2 range_end: Bytes,
        /// The maximum number of keys; 0 means no limit.
        3 limit: i64,
        /// Read the store as it was at this revision; 0 or less means now.
        4 revision: i64,
        /// `RangeRequest.SortOrder`: 0 none, 1 ascend, 2 descend. Kept as a number because a client may send any.
        5 sort_order: i32 = ["NONE" "ASCEND" "DESCEND"],
        /// `RangeRequest.SortTarget`: 0 key, 1 version, 2 create, 3 mod, 4 value.
        6 sort_target: i32 = ["KEY" "VERSION" "CREATE" "MOD" "VALUE"],
        /// Answer from local state, without asking a quorum.
        7 serializable: bool,
        8 keys_only: bool,
        9 count_only: bool,
        10 min_mod_revision: i64,
        11 max_mod_revision: i64,
        12 min_create_revision: i64,
        13 max_create_revision: i64,
        /// Not in the message: the client calls `KV.RangeStream` instead of `KV.Range`.
        0 stream: bool,
    }

    /// The keys that a range request found.
    pub struct RangeResponse {
        1 header: ResponseHeader,
        2 kvs: Vec<KeyValue>,
        /// True if there are more keys than `limit`.
        3 more: bool,
        /// The number of keys in the range, before filters and limit.
        4 count: i64,
    }

    /// Writes one key.
    pub struct PutRequest {
        1 key: Bytes,
        2 value: Bytes,
        /// The lease to attach; 0 means none.
        3 lease: i64,
        /// Return the previous key-value pair.
        4 prev_kv: bool,
        /// Keep the current value. Fails if the key doesn't exist.
        5 ignore_value: bool,
        /// Keep the current lease. Fails if the key doesn't exist.
        6 ignore_lease: bool,
    }

    /// A key was written at `header.revision`.
    pub struct PutResponse {
        1 header: ResponseHeader,
        2 prev_kv: Option<KeyValue>,
    }

    /// Deletes keys `[key, range_end)`, as in [`RangeRequest`].
    pub struct DeleteRangeRequest {
        1 key: Bytes,
        2 range_end: Bytes,
        /// Return the previous key-value pairs.
        3 prev_kv: bool,
    }

    /// The number of deleted keys.
    pub struct DeleteRangeResponse {
        1 header: ResponseHeader,
        2 deleted: i64,
        3 prev_kvs: Vec<KeyValue>,
    }

    /// Discards the history before a revision.
    pub struct CompactionRequest {
        1 revision: i64,
        /// Answer only after the rows are deleted, and not as soon as the compaction is agreed on.
        2 physical: bool,
    }

    /// The history before a revision was compacted.
    pub struct CompactionResponse {
        1 header: ResponseHeader,
    }
}

impl RangeRequest {
    /// Returns true if the request has bounds for the revisions of its keys.
    pub(crate) fn has_filters(&self) -> bool {
        self.min_mod_revision != 0
            || self.max_mod_revision != 0
            || self.min_create_revision != 0
            || self.max_create_revision != 0
    }
}
