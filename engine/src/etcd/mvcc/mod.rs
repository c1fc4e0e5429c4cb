//! A multi-version store, after `server/storage/mvcc`.
//!
//! etcd never overwrites a value. Every change of the store gets the next *revision*, one number for the whole store, and the old
//! versions stay readable until a compaction removes them. A fresh store is at revision 1, so the first write makes revision 2.
//! The changes of one transaction share that number (`main`) and have a second one (`sub`) that counts them: 0, 1, 2 in the order
//! in which they were made.
//!
//! Two structures hold the data. The *backend* has one row for each revision, with the key and its value as they were written
//! then. The *index* in memory is a B-tree of user keys. Each key has a [`KeyIndex`] with its generations. A generation begins
//! with the put that created the key and ends with the tombstone that deleted it. To read key `a` at revision 7, the index finds
//! the newest revision of `a` that isn't above 7. If that isn't a tombstone, the backend has a row under exactly that revision.
//!
//! Read [`key_index`], then [`store`] and [`mod@write`].

pub(crate) mod compaction;
pub mod event;
pub(crate) mod hash;
pub mod interval_tree;
pub mod key_index;
pub(crate) mod key_value;
pub mod read;
pub mod restore;
pub(crate) mod revision;
pub mod store;
pub(crate) mod trace;
pub(crate) mod tree_index;
pub mod watchable;
pub mod watcher;
pub(crate) mod watcher_group;
pub mod write;

pub use compaction::Batch;
pub use event::{Event, EventKind};
pub use hash::KeyHash;
pub use key_index::KeyIndex;
pub use key_value::KeyValue;
pub use read::{Error, KeyRange, RangeOptions, RangeResult, ReadTxn};
pub use restore::RestoreError;
pub use revision::Revision;
pub use store::{Row, Store};
pub use trace::Trace;
pub(crate) use tree_index::TreeIndex;
pub use watchable::{Watchable, Wish};
pub use watcher::{WatchStream, Watched, Watcher, WatcherId, WatcherResponse};
pub use watcher_group::{Ids, WatcherGroup};
pub use write::WriteTxn;
