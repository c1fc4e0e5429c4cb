//! A member's state in numbers. Its `/metrics` shows them under etcd 3.5.16's names, in `script::metrics`, and the page draws
//! them over time.

use crate::etcd::{backend::Bucket, server::EtcdServer};

/// The values that can be read from a member at any moment.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Gauges {
    pub revision: i64,
    /// −1 if there was no compaction yet.
    pub compact_revision: i64,
    pub keys: usize,
    /// The number of key revisions in the database, including tombstones: the rows of the bucket `key`.
    pub rows: usize,
    pub watch_streams: usize,
    pub watchers: usize,
    /// Watchers that haven't received all events yet, for whatever reason.
    pub slow_watchers: usize,
    /// Events that are waiting because their client doesn't read them.
    pub pending_events: usize,
    pub leases: usize,
    pub committed: u64,
    pub applied: u64,
    pub proposals_pending: usize,
}

impl Gauges {
    /// Reads the current values of a member.
    pub(crate) fn read(server: &EtcdServer) -> Gauges {
        let (store, watches) = (server.store(), server.watches());
        let watchable = watches.watchable();
        let watchers = watchable.watchers().count();
        Gauges {
            revision: store.revision(),
            compact_revision: store.compact_revision(),
            keys: store.tree().len(),
            rows: store.backend().count(Bucket::Key),
            watch_streams: watches.streams().count(),
            watchers,
            slow_watchers: watchers - watchable.synced().len(),
            pending_events: watchable.victims().values().map(|batch| batch.events.len()).sum(),
            leases: server.lessor().leases().len(),
            committed: server.raft().raft.raft_log.committed,
            applied: server.applied(),
            proposals_pending: server.proposals().len(),
        }
    }
}
