//! Waits for a client's turn, after `concurrency/key.go`, `waitDeletes`. Of all keys that were created before mine, I
//! watch only the last one. When it's deleted, I check again. This way, a deleted key wakes up one waiting client
//! instead of all of them.

use super::{ClientEffect, ProgramEvent, Tag, step, watch_keys};
use crate::{
    base::Bytes,
    etcd::{
        etcdctl::parse::kv::{one, prefix_end},
        mvcc::EventKind,
        server::{RangeRequest, Request, Response, RpcError},
    },
};

/// The result of one step of the wait.
pub(super) enum Turn {
    /// It's my turn, because no earlier key is left.
    Mine,
    /// The wait continues with these actions.
    Wait(Vec<ClientEffect>),
    Failed(String),
}

/// Requests the last key with this prefix that was created before mine.
pub(super) fn ask(prefix: &str, my_revision: i64) -> Vec<ClientEffect> {
    let (sort_order, max_create_revision) = (DESCEND, my_revision - 1);
    step(Request::Range(RangeRequest { sort_order, max_create_revision, ..first_created(prefix) }))
}

/// Waits until all keys with this prefix that were created before mine are deleted.
pub(super) fn handle(prefix: &str, my_revision: i64, event: &ProgramEvent<'_>) -> Turn {
    match event {
        ProgramEvent::Answer(Tag::Step, Ok(Response::Range(found))) => match found.kvs.first() {
            None => Turn::Mine,
            Some(before) => Turn::Wait(vec![watch_key(&before.key, found.header.revision)]),
        },
        ProgramEvent::Streamed(Tag::Watch, Response::Watch(update)) => {
            let is_gone = update.events.iter().any(|event| event.kind == EventKind::Delete);
            if update.canceled {
                Turn::Failed(RpcError::Compacted.to_string())
            } else if is_gone {
                let stop = vec![ClientEffect::Stop(Tag::Watch)];
                Turn::Wait([stop, ask(prefix, my_revision)].concat())
            } else {
                Turn::Wait(Vec::new())
            }
        }
        ProgramEvent::Answer(_, Err(error)) => Turn::Failed(error.clone()),
        ProgramEvent::Answer(..)
        | ProgramEvent::Streamed(..)
        | ProgramEvent::Woken(_)
        | ProgramEvent::Interrupted
        | ProgramEvent::Typed(_) => Turn::Wait(Vec::new()),
    }
}

/// Returns a read of the oldest key with this prefix (clientv3 `WithFirstCreate`).
pub(super) fn first_created(prefix: &str) -> RangeRequest {
    let (range_end, sort_target) = (prefix_end(prefix.as_bytes()), BY_CREATE_REVISION);
    RangeRequest { range_end, limit: 1, sort_order: ASCEND, sort_target, ..one(prefix) }
}

/// Watches a key from a revision on.
pub(super) fn watch_key(key: &Bytes, start_revision: i64) -> ClientEffect {
    watch_keys(one(key.clone()), start_revision, false)
}

const ASCEND: i32 = 1;
const DESCEND: i32 = 2;
const BY_CREATE_REVISION: i32 = 2;
