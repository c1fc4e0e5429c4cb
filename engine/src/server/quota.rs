//! The limit for the size of the database, after `etcdserver/quota.go`.
//!
//! The quota counts the whole file as of its last commit, free pages too. So deleting keys and compacting don't help until the
//! file is defragmented. A request is checked twice: by the member that receives it, and by every member that applies it.

use super::{PutRequest, Request, RequestOp};
use crate::backend::Backend;

/// The value of `--quota-backend-bytes`: 0 means the default, and a negative number means no limit.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub struct Quota(pub i64);

impl Quota {
    /// 2 GiB.
    pub const DEFAULT: u64 = 2 << 30;
    /// etcd warns about a quota above 8 GiB.
    pub const RECOMMENDED_MAX: u64 = 8 << 30;

    /// Returns the limit in bytes, if there is one.
    pub fn bytes(self) -> Option<u64> {
        if self.0 == 0 { Some(Quota::DEFAULT) } else { u64::try_from(self.0).ok() }
    }

    /// Returns the limit if the request doesn't fit into it.
    pub(super) fn exceeded_by(self, backend: &Backend, request: &Request) -> Option<u64> {
        let cost = cost(request);
        self.bytes().filter(|quota| cost > 0 && backend.size() + cost >= *quota)
    }
}

/// Returns etcd's estimate of the bytes that a request adds. A transaction costs as much as its larger branch, without nested ones.
pub(super) fn cost(request: &Request) -> u64 {
    let of_put = |put: &PutRequest| KV_OVERHEAD + (put.key.len() + put.value.len()) as u64;
    let of_branch = |ops: &[RequestOp]| {
        ops.iter().filter_map(|op| pick!(op, RequestOp::Put(put) => of_put(put))).sum::<u64>()
    };
    if let Request::Put(put) = request {
        of_put(put)
    } else if let Request::Txn(txn) = request {
        of_branch(&txn.success).max(of_branch(&txn.failure))
    } else if let Request::LeaseGrant(_) = request {
        LEASE_OVERHEAD
    } else {
        0
    }
}

const KV_OVERHEAD: u64 = 256;
const LEASE_OVERHEAD: u64 = 64;
