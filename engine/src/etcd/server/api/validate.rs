//! The checks of the gRPC layer before anything is proposed, after `etcdserver/api/v3rpc/key.go`.

use super::{
    error::RpcError,
    messages::{PutRequest, RangeRequest},
    range_stream,
    rpc::{Request, logged, served},
};
use crate::{
    base::{Bytes, Release, encoding::message},
    etcd::server::{RequestOp, TxnRequest},
};
use std::collections::BTreeSet;

/// `--max-request-bytes` and `--max-txn-ops`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Limits {
    pub request_bytes: u64,
    pub txn_ops: u64,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits { request_bytes: MAX_REQUEST_BYTES, txn_ops: 128 }
    }
}

impl Limits {
    /// Checks gRPC's own limit on the message size, which comes before all of etcd's checks.
    pub(crate) fn check_message_size(self, request: &Request) -> Result<(), RpcError> {
        let limit = self.request_bytes + (MAX_MESSAGE_BYTES - MAX_REQUEST_BYTES);
        match message::size(request.message()) as u64 {
            bytes if bytes <= limit => Ok(()),
            bytes if limit == MAX_MESSAGE_BYTES => Err(RpcError::MessageTooLarge { bytes }),
            bytes => Err(RpcError::MessageOverLimit { bytes, limit }),
        }
    }

    /// Checks the size of an encoded proposal (etcd `processInternalRaftRequestOnce`).
    pub(crate) fn check_size(self, proposal: &[u8]) -> Result<(), RpcError> {
        let fits = proposal.len() as u64 <= self.request_bytes;
        if fits { Ok(()) } else { Err(RpcError::RequestTooLarge) }
    }
}

/// Checks one request without looking at the store.
pub(crate) fn check(request: &Request, release: &Release, limits: Limits) -> Result<(), RpcError> {
    match request {
        Request::Range(range) if range.stream => {
            check_range(range, release).and(range_stream::check(range))
        }
        Request::Range(range) => check_range(range, release),
        Request::Put(put) => check_put(put),
        Request::DeleteRange(delete) if delete.key.is_empty() => Err(RpcError::EmptyKey),
        Request::Txn(txn) => check_txn(txn, release, limits.txn_ops as usize),
        #[allow(unreachable_patterns, reason = "some of them have arms of their own")]
        logged!() | served!() => Ok(()),
    }
}

/// Returns true if a learner serves this request (etcd `isRPCSupportedForLearner`).
pub(crate) fn is_for_learners(request: &Request) -> bool {
    let is_local = |range: &RangeRequest| range.serializable && !range.stream;
    matches!(request, Request::Status(_) | Request::Snapshot(_) | Request::Health(_))
        || matches!(request, Request::Range(range) if is_local(range))
}

/// `--max-request-bytes`, 1.5 MiB by default.
pub(crate) const MAX_REQUEST_BYTES: u64 = 1536 * 1024;
/// `--max-request-bytes` plus 512 KiB of overhead (`server/etcdserver/api/v3rpc/grpc.go`, `grpcOverheadBytes`).
pub(crate) const MAX_MESSAGE_BYTES: u64 = MAX_REQUEST_BYTES + 512 * 1024;

fn check_range(range: &RangeRequest, release: &Release) -> Result<(), RpcError> {
    if range.key.is_empty() {
        return Err(RpcError::EmptyKey);
    }
    let is_known = (0..=MAX_SORT_ORDER).contains(&range.sort_order)
        && (0..=MAX_SORT_TARGET).contains(&range.sort_target);
    if !is_known && release.checks_sort_options() {
        return Err(RpcError::InvalidSortOption);
    }
    Ok(())
}

fn check_put(put: &PutRequest) -> Result<(), RpcError> {
    if put.key.is_empty() {
        Err(RpcError::EmptyKey)
    } else if put.ignore_value && !put.value.is_empty() {
        Err(RpcError::ValueProvided)
    } else if put.ignore_lease && put.lease != 0 {
        Err(RpcError::LeaseProvided)
    } else {
        Ok(())
    }
}

/// Checks a transaction and all transactions nested in it (`checkTxnRequest` and `checkIntervals`). It's refused if it has too many
/// operations, or if two of them change the same key, because their order would be unclear.
///
/// Two quirks of etcd are kept. Two puts of the same key are refused even in separate nested transactions of which at most one
/// can run. They're only allowed in the two paths of the same transaction. And a delete from a key to the end (`"\0"`) counts as
/// an empty range here, so a put into that range is accepted.
fn check_txn(txn: &TxnRequest, release: &Release, most: usize) -> Result<(), RpcError> {
    check_ops(txn, release, most)?;
    changes(&txn.success)?;
    changes(&txn.failure)?;
    Ok(())
}

fn check_ops(txn: &TxnRequest, release: &Release, most: usize) -> Result<(), RpcError> {
    let lengths = [txn.compare.len(), txn.success.len(), txn.failure.len()];
    let count = lengths.into_iter().max().unwrap_or(0);
    let left = most.checked_sub(count).ok_or(RpcError::TooManyOps)?;
    if txn.compare.iter().any(|compare| compare.key.is_empty()) {
        return Err(RpcError::EmptyKey);
    }
    txn.success.iter().chain(&txn.failure).try_for_each(|op| match op {
        RequestOp::Range(range) => check_range(range, release),
        RequestOp::Put(put) => check_put(put),
        RequestOp::DeleteRange(delete) if delete.key.is_empty() => Err(RpcError::EmptyKey),
        RequestOp::DeleteRange(_) => Ok(()),
        RequestOp::Txn(inner) => check_ops(inner, release, left),
        RequestOp::Nothing => Err(RpcError::KeyNotFound),
    })
}

/// The keys that some operations change.
#[derive(Default)]
struct Changes {
    puts: BTreeSet<Bytes>,
    /// Ranges `[from, to)`.
    deletes: Vec<(Bytes, Bytes)>,
}

impl Changes {
    fn put(&mut self, key: &Bytes) -> Result<(), RpcError> {
        let is_deleted = self.deletes.iter().any(|(from, to)| from <= key && key < to);
        if is_deleted || !self.puts.insert(key.clone()) {
            return Err(RpcError::DuplicateKey);
        }
        Ok(())
    }
}

fn changes(ops: &[RequestOp]) -> Result<Changes, RpcError> {
    let mut all = Changes::default();
    for op in ops {
        if let RequestOp::DeleteRange(delete) = op {
            let to = match &*delete.range_end {
                [] => Bytes::from([&delete.key[..], &[0]].concat()),
                _ => delete.range_end.clone(),
            };
            all.deletes.push((delete.key.clone(), to));
        }
    }
    for op in ops {
        let RequestOp::Txn(inner) = op else { continue };
        let (then, other) = (changes(&inner.success)?, changes(&inner.failure)?);
        then.puts.iter().try_for_each(|key| all.put(key))?;
        // only one of the two paths runs
        for key in other.puts.iter().filter(|key| !then.puts.contains(*key)) {
            all.put(key)?;
        }
        all.deletes.extend(then.deletes.into_iter().chain(other.deletes));
    }
    for op in ops {
        if let RequestOp::Put(put) = op {
            all.put(&put.key)?;
        }
    }
    Ok(all)
}

/// `RangeRequest.SortOrder`: none, ascend, descend.
const MAX_SORT_ORDER: i32 = 2;
/// `RangeRequest.SortTarget`: key, version, create, mod, value.
const MAX_SORT_TARGET: i32 = 4;

#[cfg(test)]
mod tests {
    use super::*;

    fn check(request: &Request) -> Result<(), RpcError> {
        super::check(request, &crate::base::V3_6_17, Limits::default())
    }

    fn range(sort_order: i32, sort_target: i32) -> Result<(), RpcError> {
        let range =
            RangeRequest { key: "a".into(), sort_order, sort_target, ..RangeRequest::default() };
        check(&Request::Range(range))
    }

    #[test]
    fn sort_options_that_do_not_exist_are_refused() {
        assert_eq!(range(2, 4), Ok(()));
        for (order, target) in [(3, 0), (-1, 0), (0, 5), (0, -1), (i32::MAX, i32::MIN)] {
            assert_eq!(range(order, target), Err(RpcError::InvalidSortOption));
        }
    }

    #[test]
    fn a_put_that_ignores_its_value_or_lease_must_not_have_one() {
        let put = PutRequest { key: "a".into(), ignore_value: true, ..PutRequest::default() };
        assert_eq!(check(&Request::Put(put.clone())), Ok(()));
        let with_value = PutRequest { value: "v".into(), ..put.clone() };
        assert_eq!(check(&Request::Put(with_value)), Err(RpcError::ValueProvided));
        let with_lease = PutRequest { lease: 7, ignore_lease: true, ..put };
        assert_eq!(check(&Request::Put(with_lease)), Err(RpcError::LeaseProvided));
    }

    #[test]
    fn a_proposal_may_have_one_and_a_half_mebibytes() {
        assert_eq!(Limits::default().check_size(&vec![0; 1_572_864]), Ok(()));
        assert_eq!(
            Limits::default().check_size(&vec![0; 1_572_865]),
            Err(RpcError::RequestTooLarge)
        );
    }

    fn put(bytes: usize) -> PutRequest {
        PutRequest { key: "k".into(), value: vec![b'x'; bytes].into(), ..PutRequest::default() }
    }

    #[test]
    fn a_message_one_byte_over_the_limit_is_refused() {
        // a key takes 3 bytes here, and a value of this size takes 4 more than its own length
        let fits = MAX_MESSAGE_BYTES as usize - 3 - 4;
        assert_eq!(Limits::default().check_message_size(&Request::Put(put(fits))), Ok(()));
        let error = Limits::default()
            .check_message_size(&Request::Put(put(fits + 1)))
            .expect_err("one byte too many");
        let text = "grpc: received message larger than max (2097153 vs. 2097152)";
        assert_eq!(error.to_string(), text);
    }

    #[test]
    fn many_small_operations_are_a_large_message_too() {
        let txn = |ops: usize| {
            let success = vec![RequestOp::Put(put(10)); ops];
            Request::Txn(TxnRequest { success, ..TxnRequest::default() })
        };
        assert_eq!(Limits::default().check_message_size(&txn(20_000)), Ok(()));
        assert!(matches!(
            Limits::default().check_message_size(&txn(200_000)),
            Err(RpcError::MessageTooLarge { .. })
        ));
    }
}
