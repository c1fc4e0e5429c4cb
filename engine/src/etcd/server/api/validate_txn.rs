//! The checks of the gRPC layer for transactions, after `etcdserver/api/v3rpc/key.go`, `checkTxnRequest` and `checkIntervals`. A
//! transaction is refused if it has too many operations, or if two of them change the same key, because their order would be
//! unclear.
//!
//! Two quirks of etcd are kept. Two puts of the same key are refused even in separate nested transactions of which at most one
//! can run. They're only allowed in the two paths of the same transaction. And a delete from a key to the end (`"\0"`) counts as
//! an empty range here, so a put into that range is accepted.

use super::{
    error::RpcError,
    validate::{check_put, check_range},
};
use crate::{
    base::{Bytes, Release, collections::small::SmallSet},
    etcd::server::apply::txn::{RequestOp, TxnRequest},
};

/// Checks a transaction and all transactions nested in it.
pub(crate) fn check_txn(txn: &TxnRequest, release: &Release, most: usize) -> Result<(), RpcError> {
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
    puts: SmallSet<Bytes>,
    /// Ranges `[from, to)`.
    deletes: Vec<(Bytes, Bytes)>,
}

impl Changes {
    fn deletes(&self, key: &Bytes) -> bool {
        self.deletes.iter().any(|(from, to)| from <= key && key < to)
    }

    fn put(&mut self, key: &Bytes) -> Result<(), RpcError> {
        if self.deletes(key) || !self.puts.insert(key.clone()) {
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
        for key in &other.puts {
            // only one of the two paths runs
            if all.deletes(key) || (all.puts.contains(key) && !then.puts.contains(key)) {
                return Err(RpcError::DuplicateKey);
            }
            all.puts.insert(key.clone());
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
