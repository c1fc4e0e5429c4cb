//! Traces of applying committed entries, after `server.go`, `applyEntryNormal`. For the changes in the store, see
//! [`mvcc::Trace`](crate::etcd::mvcc::Trace).

use crate::{
    base::{Index, Term, Time, decisions},
    etcd::{
        mvcc::KeyValue,
        server::{Gates, RpcError, apply::txn::Compare},
    },
};

decisions! {
    /// What happened to a committed entry.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Apply {
        /// A committed entry was applied.
        Applied { index: Index, term: Term, request_id: u64, revision: i64, gates: Gates } =
            text!("applied entry {} (term {}, request {}) at revision {}", index, term, format!("{request_id:x}"), revision),
        /// The request of an entry was refused. `request` is its form in etcd's log.
        ApplyFailed { request: Box<str>, error: RpcError } = format!("failed to apply request: {}", error.inner_text()),
        /// A read or a write took more than 100 ms. A read's time includes the wait for its read index.
        ApplySlow { request: Box<str>, took: Time, is_read: bool } = format!("apply request took too long: {took}"),
        /// An empty committed entry, which is the first one of a new leader.
        AppliedEmpty { index: Index, term: Term } =
            text!("applied entry {} (term {}): empty, it only marks the term", index, term),
        /// A committed read was skipped, because no client of this member is waiting for it.
        ReadEntrySkipped { index: Index, term: Term, request_id: u64 } =
            text!("skipped entry {} (term {}, request {}): it's a read of another member", index, term, format!("{request_id:x}")),
        /// A transaction chose one of its two paths. If a comparison doesn't hold, `failed` contains it, together with the key
        /// for which it fails.
        TxnDecided { compares: u64, failed: Option<Box<(Compare, KeyValue)>> } = match failed.as_deref() {
            None => text!("transaction: all {} comparison(s) are true", compares),
            Some((compare, kv)) => text!("transaction: {} is false: {}", compare, compare.found(kv)),
        },
    }
}
