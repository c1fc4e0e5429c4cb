//! The limit for the size of the database, after `etcdserver/quota.go`.
//!
//! The quota counts the whole file as of its last commit, free pages too. So deleting keys and compacting don't help until the
//! file is defragmented. A request is checked twice: by the member that receives it, and by every member that applies it.

use crate::{
    base::Release,
    etcd::{
        backend::Backend,
        server::{PutRequest, Request, RequestOp, TxnRequest},
    },
};

/// The value of `--quota-backend-bytes`: 0 means the default, and a negative number means no limit.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub struct Quota(pub i64);

impl Quota {
    /// 2 GiB.
    pub(crate) const DEFAULT: u64 = 2 << 30;
    /// etcd warns about a quota above 8 GiB.
    pub(crate) const RECOMMENDED_MAX: u64 = 8 << 30;

    /// Returns the limit in bytes, if there is one.
    pub fn bytes(self) -> Option<u64> {
        if self.0 == 0 { Some(Quota::DEFAULT) } else { u64::try_from(self.0).ok() }
    }

    /// Returns the limit if a request of this cost doesn't fit into it.
    pub(crate) fn exceeded_by(self, backend: &Backend, cost: u64) -> Option<u64> {
        self.bytes().filter(|quota| cost > 0 && backend.size() + cost >= *quota)
    }
}

/// Returns etcd's estimate of the bytes that a request adds. A transaction costs as much as its larger branch.
pub(crate) fn cost(request: &Request, release: &Release) -> u64 {
    if let Request::Put(put) = request {
        of_put(put)
    } else if let Request::Txn(txn) = request {
        of_txn(txn, release)
    } else if let Request::LeaseGrant(_) = request {
        LEASE_OVERHEAD
    } else {
        0
    }
}

fn of_put(put: &PutRequest) -> u64 {
    KV_OVERHEAD + (put.key.len() + put.value.len()) as u64
}

fn of_txn(txn: &TxnRequest, release: &Release) -> u64 {
    let of_op = |op: &RequestOp| match op {
        RequestOp::Put(put) => of_put(put),
        RequestOp::Txn(inner) if release.costs_nested_puts() => of_txn(inner, release),
        RequestOp::Txn(_)
        | RequestOp::Range(_)
        | RequestOp::DeleteRange(_)
        | RequestOp::Nothing => 0,
    };
    u64::max(txn.success.iter().map(of_op).sum(), txn.failure.iter().map(of_op).sum())
}

const KV_OVERHEAD: u64 = 256;
const LEASE_OVERHEAD: u64 = 64;
