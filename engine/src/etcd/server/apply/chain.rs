//! The chain that every committed request passes on its way to the store, after `newApplierV3` in
//! `etcdserver/apply.go` of 3.5.
//!
//! Etcd's appliers wrap each other. From the outside in, they are the alarms (`applierV3Corrupt`,
//! `applierV3Capped`), users (`authApplierV3`), the quota (`quotaApplierV3`), and the backend
//! ([`crate::etcd::server::apply`]). A link may refuse the request, change it, or look at the
//! result: the quota lets a write pass, and only then reports that there's no space. Reads that
//! don't go through the log ask the backend directly, as in etcd.
//!
//! An alarm's link is always in that place after a restart (`restoreAlarms`). But a running 3.5.16
//! that raises an alarm puts the link directly around the backend, so users and the quota are
//! skipped until the alarm is disarmed. That's a fault: during an alarm, any client may delete any
//! key, and a member that has restarted disagrees.
//!
//! # Adding a check before applying
//!
//! Write a function in this file, and give it a place in `CHAIN`. If it may refuse a request, as
//! the quota does, add a `Gate`, and the name that the command `path` prints for it in
//! `lab/insight/path/step.rs`. A figure only shows it with a row in `APPLIERS` of
//! `web/figures/src/read/modules/mod.rs`.

use super::{
    Applier,
    alarm::{AlarmType, has_alarm},
    quota,
};
use crate::{
    base::Release,
    etcd::{
        backend::Backend,
        server::{Failure, Request, Response, RpcError, api::rpc::Service},
    },
};

/// The links before the backend, outermost first.
pub(super) const CHAIN: Chain = Chain(&[remove_needless_ranges, corrupt, capped, auth, quota]);

/// A link that may refuse a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Gate {
    Corrupt,
    Capped,
    Auth,
    Quota,
}

/// How a request fared at the gates.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Gates {
    /// The gates that looked at the request, with a bit for each.
    visited: u8,
    /// The gate that refused the request.
    pub closed: Option<Gate>,
}

impl Gates {
    /// Returns true if this gate looked at the request.
    pub fn has_checked(self, gate: Gate) -> bool {
        self.visited & 1 << gate as u8 != 0
    }

    /// Records a gate's verdict, and passes it on.
    fn record(&mut self, gate: Gate, refusal: Option<RpcError>) -> Result<(), RpcError> {
        self.visited |= 1 << gate as u8;
        refusal.map_or(Ok(()), Err).inspect_err(|_| self.closed = Some(gate))
    }
}

/// The links that alarms have added to a process's chain, or taken out of it.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Links {
    corrupt: bool,
    capped: bool,
    /// Users and the quota are skipped.
    is_bare: bool,
}

impl Links {
    /// Returns the links of a running process that has just applied an alarm.
    pub(crate) fn raised(alarm: AlarmType, release: &Release) -> Links {
        Links {
            corrupt: alarm == AlarmType::Corrupt,
            capped: alarm == AlarmType::NoSpace,
            is_bare: release.alarm_skips_checks(),
        }
    }

    /// Returns the links of a process that has just loaded this database (etcd `restoreAlarms`).
    pub(crate) fn restored(backend: &Backend) -> Links {
        let (corrupt, capped) =
            (has_alarm(backend, AlarmType::Corrupt), has_alarm(backend, AlarmType::NoSpace));
        Links { corrupt, capped, is_bare: false }
    }

    /// Returns true if an alarm in this database has no link.
    pub(super) fn lack_one_of(self, backend: &Backend) -> bool {
        let stored = Links::restored(backend);
        (stored.corrupt && !self.corrupt) || (stored.capped && !self.capped)
    }
}

/// One link. It passes the request on by calling the rest of the chain.
type Link = fn(&mut Applier<'_>, &Request, Chain) -> Result<Response, Failure>;

/// The links that a request still has to pass.
#[derive(Clone, Copy)]
pub(super) struct Chain(&'static [Link]);

impl Chain {
    pub(crate) fn apply(
        self,
        applier: &mut Applier<'_>,
        request: &Request,
    ) -> Result<Response, Failure> {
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
        && applier.release.removes_needless_ranges()
        && !applier.need_result
    {
        return next.apply(applier, &Request::Txn(txn.without_reads()));
    }
    next.apply(applier, request)
}

/// During a `CORRUPT` alarm, refuses everything that touches keys or leases (`applierV3Corrupt`).
fn corrupt(applier: &mut Applier<'_>, request: &Request, next: Chain) -> Result<Response, Failure> {
    if applier.links.corrupt {
        let touches = request.service() == Service::KV
            || matches!(request, Request::LeaseGrant(_) | Request::LeaseRevoke(_));
        applier.gates.record(Gate::Corrupt, touches.then_some(RpcError::Corrupt))?;
    }
    next.apply(applier, request)
}

/// During a `NOSPACE` alarm, refuses everything that needs space (`applierV3Capped`).
fn capped(applier: &mut Applier<'_>, request: &Request, next: Chain) -> Result<Response, Failure> {
    if applier.links.capped {
        let needs_space = quota::cost(request, applier.release) > 0;
        applier.gates.record(Gate::Capped, needs_space.then_some(RpcError::NoSpace))?;
    }
    next.apply(applier, request)
}

/// Refuses what the user in the entry's header may not do (`authApplierV3`).
fn auth(applier: &mut Applier<'_>, request: &Request, next: Chain) -> Result<Response, Failure> {
    if !applier.links.is_bare && applier.auth_store().is_enabled() {
        let Applier { sender, release, .. } = *applier;
        let verdict = applier.auth_store().check_use(sender, request, applier.lessor, release);
        applier.gates.record(Gate::Auth, verdict.err())?;
    }
    next.apply(applier, request)
}

/// Reports that a request didn't fit, but only after it was carried out (`quotaApplierV3`). The members' files differ in size,
/// and their keys must not.
fn quota(applier: &mut Applier<'_>, request: &Request, next: Chain) -> Result<Response, Failure> {
    let cost = quota::cost(request, applier.release);
    if applier.links.is_bare || cost == 0 {
        return next.apply(applier, request);
    }
    let exceeded = applier.quota.exceeded_by(applier.store.backend(), cost);
    let response = next.apply(applier, request)?;
    applier.gates.record(Gate::Quota, exceeded.map(|_| RpcError::NoSpace))?;
    Ok(response)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Time, V3_5_16, V3_6_17, V3_7_4};
    use crate::etcd::server::{PutRequest, RangeRequest, RequestOp, RpcError, TxnRequest};
    use crate::etcd::server::{
        apply::{Reasons, applied::Applied},
        failure::refused,
    };

    /// Returns the error of a transaction that reads a future revision, then puts a key with a lease that doesn't exist.
    fn refusal(release: &Release, need_result: bool) -> Option<RpcError> {
        let read = RangeRequest { key: "a".into(), revision: 9, ..RangeRequest::default() };
        let put = PutRequest { key: "a".into(), lease: 7, ..PutRequest::default() };
        let success = vec![RequestOp::Range(read), RequestOp::Put(put)];
        let txn = Request::Txn(TxnRequest { success, ..TxnRequest::default() });
        let mut applied =
            Applied::new(crate::etcd::mvcc::Store::new(), Default::default(), Default::default());
        let reasons = &mut Reasons::new(false);
        let mut applier = Applier { need_result, ..applied.applier(release, Time(0), reasons) };
        refused(CHAIN.apply(&mut applier, &txn)).unwrap().err()
    }

    #[test]
    fn the_release_decides_which_fault_of_a_transaction_counts() {
        assert_eq!(refusal(&V3_5_16, true), Some(RpcError::LeaseNotFound));
        assert_eq!(refusal(&V3_6_17, true), Some(RpcError::FutureRev));
        assert_eq!(refusal(&V3_6_17, false), Some(RpcError::LeaseNotFound), "the read is dropped");
        assert_eq!(refusal(&V3_7_4, false), Some(RpcError::FutureRev));
    }
}
