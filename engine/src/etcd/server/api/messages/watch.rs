//! The messages on watch streams: the service `Watch`.

use super::ResponseHeader;
use crate::{
    base::{
        Bytes,
        encoding::message::{Field, Message, ReadField, messages},
    },
    etcd::mvcc::Event,
};

messages! {
    /// Events or a status message for a watcher.
    pub struct WatchResponse {
        1 header: ResponseHeader,
        /// −1 stands for all watchers of the stream, or for a watcher that couldn't be created.
        2 watch_id: i64,
        3 created: bool,
        4 canceled: bool,
        /// If the watcher was cancelled because its revisions are compacted: the first revision that can still be watched.
        5 compact_revision: i64,
        6 cancel_reason: String,
        /// True if the next response contains more of the same events.
        7 fragment: bool,
        /// Empty in a progress notification, where `header.revision` shows how far the watcher has come.
        11 events: Vec<Event>,
    }
}

/// One or more messages from a client on a watch stream. The first ones open the stream.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct WatchRequest {
    pub says: Vec<WatchSay>,
    /// End the stream if this member has no leader (clientv3 `WithRequireLeader`).
    pub require_leader: bool,
}

/// This request is never encoded.
impl Message for WatchRequest {
    fn each_field(&self, _: &mut dyn FnMut(Field<'_>)) {}

    fn field_mut(&mut self, _: u32) -> Option<(&'static str, &mut dyn ReadField)> {
        None
    }

    fn number_of(&self, _: &str) -> Option<u32> {
        None
    }
}

/// One message from a client on a watch stream.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum WatchSay {
    Create(WatchCreateRequest),
    Cancel {
        watch_id: i64,
    },
    /// Asks up to which revision all watchers of this stream are up to date.
    Progress,
}

/// Creates a watcher for the keys `[key, range_end)`, as in a `RangeRequest`.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct WatchCreateRequest {
    pub key: Bytes,
    pub range_end: Bytes,
    /// The first revision to watch; 0 means from now on.
    pub start_revision: i64,
    /// Report the watcher's progress from time to time while there are no events.
    pub progress_notify: bool,
    /// Leave out puts or deletes.
    pub no_put: bool,
    pub no_delete: bool,
    pub prev_kv: bool,
    /// With 0, the member chooses the ID.
    pub watch_id: i64,
    /// Split responses that would be too large.
    pub fragment: bool,
}
