//! The chain that every committed request passes on its way to the store, after `newApplierV3` in `etcdserver/apply.go` of 3.5.
//!
//! Etcd's appliers wrap each other. From the outside in, they are the alarms (`applierV3Corrupt`, `applierV3Capped`), users
//! (`authApplierV3`), the quota (`quotaApplierV3`), and the backend ([`super::apply`]). A link may refuse the request, change it,
//! or look at the result: the quota lets a write pass, and only then reports that there's no space. Reads that don't go through
//! the log ask the backend directly, as in etcd.
//!
//! An alarm's link is always in that place after a restart (`restoreAlarms`). But a running 3.5 that raises an alarm puts the link
//! directly around the backend, so users and the quota are skipped until the alarm is disarmed.
//!
//! Left out: alarms, users and the quota. Each will be one function, and one line in [`CHAIN`].

use super::apply::Applier;
use super::failure::Failure;
use super::{Request, Response};

/// The links before the backend, outermost first.
pub(super) const CHAIN: Chain = Chain(&[remove_needless_ranges]);

/// One link. It passes the request on by calling the rest of the chain.
type Link = fn(&mut Applier<'_>, &Request, Chain) -> Result<Response, Failure>;

/// The links that a request still has to pass.
#[derive(Clone, Copy)]
pub(super) struct Chain(&'static [Link]);

impl Chain {
    pub fn apply(self, applier: &mut Applier<'_>, request: &Request) -> Result<Response, Failure> {
        match self.0 {
            [link, rest @ ..] => link(applier, request, Chain(rest)),
            [] => applier.backend(request),
        }
    }
}

/// Drops a transaction's reads if no client is waiting for them at this member. Etcd does this before all its appliers.
fn remove_needless_ranges(
    applier: &mut Applier<'_>,
    request: &Request,
    next: Chain,
) -> Result<Response, Failure> {
    if let Request::Txn(txn) = request
        && applier.release.removes_needless_ranges
        && !applier.need_result
    {
        return next.apply(applier, &Request::Txn(txn.without_reads()));
    }
    next.apply(applier, request)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Release, Time, V3_5_16};
    use crate::server::{PutRequest, RangeRequest, RequestOp, RpcError, TxnRequest};
    use crate::server::{applied::Applied, apply::Reasons, failure::refused};

    /// Returns the error of a transaction that reads a future revision, then puts a key with a lease that doesn't exist.
    fn refusal(release: &Release, need_result: bool) -> Option<RpcError> {
        let read = RangeRequest { key: "a".into(), revision: 9, ..RangeRequest::default() };
        let put = PutRequest { key: "a".into(), lease: 7, ..PutRequest::default() };
        let success = vec![RequestOp::Range(read), RequestOp::Put(put)];
        let txn = Request::Txn(TxnRequest { success, ..TxnRequest::default() });
        let mut applied = Applied::new(crate::mvcc::Store::new(), Default::default());
        let reasons = &mut Reasons::new(false);
        let mut applier = Applier { need_result, ..applied.applier(release, Time(0), reasons) };
        refused(CHAIN.apply(&mut applier, &txn)).unwrap().err()
    }

    #[test]
    fn the_release_decides_which_fault_of_a_transaction_counts() {
        assert_eq!(refusal(&V3_5_16, true), Some(RpcError::LeaseNotFound));
        let in_order = Release { checks_puts_first: false, ..V3_5_16 };
        assert_eq!(refusal(&in_order, true), Some(RpcError::FutureRev));
        assert_eq!(refusal(&in_order, false), Some(RpcError::LeaseNotFound), "the read is dropped");
        let with_reads = Release { removes_needless_ranges: false, ..in_order };
        assert_eq!(refusal(&with_reads, false), Some(RpcError::FutureRev));
    }
}
