//! Traces of watchers and their streams, after `v3rpc/watch.go` and `mvcc/watchable_store.go`.

use crate::{
    base::{Peer, decisions},
    etcd::mvcc::watcher::WatchError,
};

decisions! {
    /// A decision about watchers.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Watch {
        /// A client asked for a watcher. It starts at revision `start`, or after the store's current `revision` if `start` is 0.
        WatcherCreated { watch_id: i64, start: i64, revision: i64, refused: Option<WatchError> } = match (refused, start) {
            (Some(why), _) => text!("a watcher is refused: {}", why.text()),
            (None, 0) => text!("watcher {} starts after revision {}", watch_id, revision),
            (None, start) => text!("watcher {} starts at revision {}; the store is at {}", watch_id, start, revision),
        },
        /// A client cancelled a watcher.
        WatcherCancelled { watch_id: i64 } = text!("watcher {} is cancelled", watch_id),
        /// A watcher was cancelled because the first revision that it needs is compacted.
        WatcherCompacted { watch_id: i64, compact_revision: i64 } =
            text!("watcher {} ends, because it wants revisions from before the compaction at {}", watch_id, compact_revision),
        /// Events are being sent to a watcher.
        EventsSent { client: Peer, watch_id: i64, events: u64, revision: i64 } =
            text!("sends {} event(s) to watcher {} at revision {}", events, watch_id, revision),
        /// Watchers that started in the past have received the events they missed. `left` watchers are still behind.
        CaughtUp { watchers: u64, left: u64, revision: i64 } =
            text!("{} watcher(s) have caught up with revision {}, {} haven't", watchers, revision, left),
        /// Some clients are too slow to take their watchers' events, so the events are kept for them.
        ClientTooSlow { victims: u64 } = text!("{} watcher(s) are waiting for slow clients", victims),
    }
}
