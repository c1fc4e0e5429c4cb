//! Random requests for every operation of a store: nested transactions, compactions, leases.

use super::random;
use engine::{
    base::{Bytes, Rng},
    etcd::server::{
        CompactionRequest, Compare, DeleteRangeRequest, LeaseGrantRequest, LeaseLeasesRequest,
        LeaseRevokeRequest, LeaseTimeToLiveRequest, Operand, PutRequest, RangeRequest, Request,
        RequestOp, TxnRequest, WatchCreateRequest,
    },
};

/// Returns a request to a store at `revision`.
pub fn request(rng: &mut Rng, revision: i64) -> Request {
    match rng.below(19) {
        0..8 => random::request(rng, revision),
        8..15 => Request::Txn(txn(rng, revision, 2)),
        15 => Request::LeaseGrant(LeaseGrantRequest { ttl: LONG, id: rng.below(7) as i64 - 1 })
            .named(rng),
        16 => Request::LeaseRevoke(LeaseRevokeRequest { id: lease(rng) }),
        17 => {
            let (id, keys) = (lease(rng), rng.chance(700));
            Request::LeaseTimeToLive(LeaseTimeToLiveRequest { id, keys })
        }
        _ => Request::LeaseLeases(LeaseLeasesRequest {}),
    }
}

/// Returns a compaction. Its answer arrives when the rows are gone, so that hashes are taken after it has finished.
pub fn compaction(rng: &mut Rng, revision: i64) -> Request {
    Request::Compact(CompactionRequest { revision: at(rng, revision), physical: true })
}

/// Returns a watch from the past.
pub fn watch(rng: &mut Rng, revision: i64) -> WatchCreateRequest {
    let key = key(rng);
    let range_end = if rng.chance(600) { Bytes::from([0]) } else { Bytes::new() };
    let start_revision = (revision - rng.below(40) as i64).max(1);
    WatchCreateRequest {
        key,
        range_end,
        start_revision,
        prev_kv: rng.chance(500),
        ..WatchCreateRequest::default()
    }
}

trait Named {
    fn named(self, rng: &mut Rng) -> Self;
}

impl Named for Request {
    /// Gives a lease an ID, because the server's own IDs can't be predicted.
    fn named(self, rng: &mut Rng) -> Request {
        match self {
            Request::LeaseGrant(grant) if grant.id == 0 => {
                Request::LeaseGrant(LeaseGrantRequest { id: 1 + rng.below(5) as i64, ..grant })
            }
            other => other,
        }
    }
}

fn lease(rng: &mut Rng) -> i64 {
    rng.below(7) as i64
}

fn at(rng: &mut Rng, revision: i64) -> i64 {
    match rng.below(10) {
        0 => 0,
        1 => revision + 1 + rng.below(3) as i64,
        _ => revision - rng.below(30) as i64,
    }
}

fn key(rng: &mut Rng) -> Bytes {
    [b'a' + rng.below(6) as u8].into()
}

fn txn(rng: &mut Rng, revision: i64, depth: u32) -> TxnRequest {
    let ops = |rng: &mut Rng| -> Vec<RequestOp> {
        (0..rng.below(4)).map(|_| op(rng, revision, depth)).collect()
    };
    let (success, failure) = (ops(rng), ops(rng));
    let compare = (0..rng.below(3)).map(|_| compare(rng, revision)).collect();
    TxnRequest { compare, success, failure }
}

fn op(rng: &mut Rng, revision: i64, depth: u32) -> RequestOp {
    let key = key(rng);
    match rng.below(8) {
        0..4 => RequestOp::Put(PutRequest {
            key,
            value: rng.below(4).to_string().as_str().into(),
            lease: if rng.chance(150) { lease(rng) } else { 0 },
            prev_kv: rng.chance(300),
            ignore_lease: rng.chance(50),
            ..PutRequest::default()
        }),
        // never up to the end of all keys, because a real 3.5.16 may lose the key in a compaction if a put follows
        4 => RequestOp::DeleteRange(DeleteRangeRequest {
            range_end: if rng.chance(300) { "d".into() } else { Bytes::new() },
            key,
            prev_kv: rng.chance(300),
        }),
        5 if depth > 0 => RequestOp::Txn(txn(rng, revision, depth - 1)),
        _ => RequestOp::Range(RangeRequest {
            range_end: if rng.chance(500) { Bytes::from([0]) } else { Bytes::new() },
            key,
            revision: if rng.chance(200) { at(rng, revision) } else { 0 },
            ..RangeRequest::default()
        }),
    }
}

fn compare(rng: &mut Rng, revision: i64) -> Compare {
    let number = match rng.below(3) {
        0 => 0,
        1 => rng.below(4) as i64,
        _ => revision - rng.below(20) as i64,
    };
    let target = rng.below(5) as i32;
    let operand = match target {
        0 => Operand::Version(number),
        1 => Operand::CreateRevision(number),
        2 => Operand::ModRevision(number),
        3 => Operand::Value(rng.below(4).to_string().as_str().into()),
        _ => Operand::Lease(lease(rng)),
    };
    Compare {
        result: rng.below(4) as i32,
        target,
        key: key(rng),
        range_end: if rng.chance(200) { "e".into() } else { Bytes::new() },
        operand: Some(operand),
    }
}

/// A TTL after which no test is still running.
const LONG: i64 = 1_000_000;
