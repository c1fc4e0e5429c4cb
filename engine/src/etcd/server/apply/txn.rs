//! Transactions, after `etcdserverpb.TxnRequest` and `etcdserver/apply.go` of 3.5.16, `applierV3backend.Txn`.
//!
//! If all comparisons hold, the `success` operations run, otherwise the `failure` operations. All of this is one step, and no
//! other write can come in between. That's how a client safely changes a value that it has read: it writes only if the key still
//! has the revision it saw, and reads again if not.
//!
//! All comparisons come first, including those of nested transactions, and they see the store as it was before the transaction.
//! Then every operation on the chosen path is checked. Writing starts only after that, so a transaction fails as a whole.

use super::Applier;
use crate::{
    base::{
        Bytes, Release, Sink, Text,
        encoding::message::{Field, Given, Item, Message, ReadField, WriteField, messages},
        quote,
    },
    etcd::{
        mvcc::{KeyRange, KeyValue, RangeOptions, ReadTxn, WriteTxn},
        server::{
            DeleteRangeRequest, DeleteRangeResponse, Failure, PutRequest, PutResponse,
            RangeRequest, RangeResponse, ResponseHeader, RpcError, apply, trace,
        },
    },
};
use std::cmp::Ordering;
use std::fmt;

messages! {
    /// `KV.Txn`
    pub struct TxnRequest {
        1 compare: Vec<Compare>,
        2 success: Vec<RequestOp>,
        3 failure: Vec<RequestOp>,
    }
}

/// One comparison. It holds if it's true for every key in its range.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Compare {
    /// `Compare.CompareResult`: 0 equal, 1 greater, 2 less, 3 not equal. Kept as a number because a client may send any.
    pub result: i32,
    /// `Compare.CompareTarget`: 0 version, 1 create, 2 mod, 3 value, 4 lease.
    pub target: i32,
    pub key: Bytes,
    pub range_end: Bytes,
    pub operand: Option<Operand>,
}

impl Message for Compare {
    fn each_field(&self, show: &mut dyn FnMut(Field<'_>)) {
        let mut one = |number, name, words, value: &dyn WriteField| {
            show(Field { number, name, words, value });
        };
        one(1, "result", &["EQUAL", "GREATER", "LESS", "NOT_EQUAL"], &self.result);
        one(2, "target", &["VERSION", "CREATE", "MOD", "VALUE", "LEASE"], &self.target);
        one(3, "key", &[], &self.key);
        match &self.operand {
            None => {}
            Some(Operand::Version(n)) => one(4, "version", &[], &Given(Item::Signed(*n))),
            Some(Operand::CreateRevision(n)) => {
                one(5, "create_revision", &[], &Given(Item::Signed(*n)))
            }
            Some(Operand::ModRevision(n)) => one(6, "mod_revision", &[], &Given(Item::Signed(*n))),
            Some(Operand::Value(value)) => one(7, "value", &[], &Given(Item::Bytes(value))),
            Some(Operand::Lease(n)) => one(8, "lease", &[], &Given(Item::Signed(*n))),
        }
        one(64, "range_end", &[], &self.range_end);
    }

    fn field_mut(&mut self, number: u32) -> Option<(&'static str, &mut dyn ReadField)> {
        let operand = match number {
            1 => return Some(("result", &mut self.result)),
            2 => return Some(("target", &mut self.target)),
            3 => return Some(("key", &mut self.key)),
            64 => return Some(("range_end", &mut self.range_end)),
            4 => Operand::Version(0),
            5 => Operand::CreateRevision(0),
            6 => Operand::ModRevision(0),
            7 => Operand::Value(Bytes::new()),
            8 => Operand::Lease(0),
            _ => return None,
        };
        Some(match self.operand.insert(operand) {
            Operand::Version(n) => ("version", n),
            Operand::CreateRevision(n) => ("create_revision", n),
            Operand::ModRevision(n) => ("mod_revision", n),
            Operand::Value(value) => ("value", value),
            Operand::Lease(n) => ("lease", n),
        })
    }

    fn number_of(&self, name: &str) -> Option<u32> {
        let names = [
            ("result", 1),
            ("target", 2),
            ("key", 3),
            ("version", 4),
            ("create_revision", 5),
            ("mod_revision", 6),
            ("value", 7),
            ("lease", 8),
            ("range_end", 64),
        ];
        names.iter().find(|(of, _)| *of == name).map(|(_, number)| *number)
    }
}

/// The value that a key is compared with. An operand that doesn't fit the target counts as zero.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Operand {
    Version(i64),
    CreateRevision(i64),
    ModRevision(i64),
    Value(Bytes),
    Lease(i64),
}

/// Declares an enum for a protobuf `oneof`, with its value before any field has been read.
macro_rules! one_of {
    (
        $(#[$meta:meta])*
        pub enum $of:ident as $union:literal or $none:expr;
        $( $number:literal $field:literal $name:ident($message:ident), )*
        $( $(#[$doc:meta])* else $nothing:ident )?
    ) => {
        $(#[$meta])*
        #[derive(Clone, PartialEq, Eq, Hash, Debug)]
        pub enum $of {
            $( $name($message), )*
            $( $(#[$doc])* $nothing, )?
        }

        impl Default for $of {
            fn default() -> $of {
                $none
            }
        }

        impl Message for $of {
            fn each_field(&self, show: &mut dyn FnMut(Field<'_>)) {
                match self {
                    $( $of::$name(value) => {
                        show(Field { number: $number, name: $field, words: &[], value });
                    } )*
                    $( $of::$nothing => {} )?
                }
            }

            fn field_mut(&mut self, number: u32) -> Option<(&'static str, &mut dyn ReadField)> {
                *self = match number {
                    $( $number => $of::$name($message::default()), )*
                    _ => return None,
                };
                match self {
                    $( $of::$name(message) => Some(($field, message)), )*
                    $( $of::$nothing => None, )?
                }
            }

            fn number_of(&self, name: &str) -> Option<u32> {
                match name {
                    $( $field => Some($number), )*
                    _ => None,
                }
            }

            fn union(&self) -> Option<&'static str> {
                Some($union)
            }
        }
    };
}

one_of! {
    /// One operation of a transaction.
    pub enum RequestOp as "Request" or RequestOp::Nothing;
    1 "request_range" Range(RangeRequest),
    2 "request_put" Put(PutRequest),
    3 "request_delete_range" DeleteRange(DeleteRangeRequest),
    4 "request_txn" Txn(TxnRequest),
    /// An operation without a request. Clients may send this.
    else Nothing
}

messages! {
    /// The path that the transaction took, and the response of each operation.
    pub struct TxnResponse {
        1 header: ResponseHeader,
        2 succeeded: bool,
        3 responses: Vec<ResponseOp>,
    }
}

one_of! {
    /// The response of one operation.
    pub enum ResponseOp as "Response" or ResponseOp::Range(RangeResponse::default());
    1 "response_range" Range(RangeResponse),
    2 "response_put" Put(PutResponse),
    3 "response_delete_range" DeleteRange(DeleteRangeResponse),
    4 "response_txn" Txn(TxnResponse),
}

impl TxnRequest {
    /// Returns true if the transaction only reads (etcd `isTxnReadonly`). As in etcd, a transaction that contains another one
    /// never counts as read-only.
    pub fn is_read_only(&self) -> bool {
        self.ops().all(|op| matches!(op, RequestOp::Range(_)))
    }

    /// Returns true if local state is enough to answer the transaction (etcd `isTxnSerializable`).
    pub fn is_serializable(&self) -> bool {
        self.ops().all(|op| matches!(op, RequestOp::Range(range) if range.serializable))
    }

    /// Returns the transaction without its reads, for members where no client is waiting for the result. This can also drop the
    /// read that would make the transaction fail. Then one member refuses a transaction that another one carries out, and their
    /// data stay different for good (etcd `removeNeedlessRangeReqs`, fixed in 3.7).
    pub(super) fn without_reads(&self) -> TxnRequest {
        let writes = |ops: &[RequestOp]| -> Vec<RequestOp> {
            ops.iter().filter(|op| !matches!(op, RequestOp::Range(_))).cloned().collect()
        };
        TxnRequest {
            compare: self.compare.clone(),
            success: writes(&self.success),
            failure: writes(&self.failure),
        }
    }

    fn ops(&self) -> impl Iterator<Item = &RequestOp> {
        self.success.iter().chain(&self.failure)
    }

    /// Returns the operations of one of the two paths.
    pub fn way(&self, succeeded: bool) -> &[RequestOp] {
        if succeeded { &self.success } else { &self.failure }
    }
}

/// The path that a transaction takes, and the paths of the transactions nested in it, in order (etcd `txnPath`).
struct TxnPath {
    succeeded: bool,
    nested: Vec<TxnPath>,
}

impl Applier<'_> {
    /// Applies a transaction.
    pub(crate) fn txn(&mut self, request: &TxnRequest) -> Result<TxnResponse, Failure> {
        let (read, mut ops) = (self.store.read(), Vec::new());
        let way = decide(read, request, &mut ops, &mut self.reasons.decisions)?;
        self.check(&ops)?;
        if request.is_read_only() {
            let mut response = TxnResponse { succeeded: way.succeeded, ..Default::default() };
            for op in request.way(way.succeeded) {
                if let RequestOp::Range(range) = op {
                    let found = apply::range(read, self.release, range, &mut self.reasons.store)?;
                    response.responses.push(ResponseOp::Range(found));
                }
            }
            response.header.revision = read.revision();
            return Ok(response);
        }
        let release = self.release;
        let mut response = self.write(|txn| carry_out(txn, release, request, &way))?;
        response.header.revision = self.store.revision();
        Ok(response)
    }

    /// Checks that every operation on the path can succeed (etcd `checkRequests`).
    fn check(&self, ops: &[&RequestOp]) -> Result<(), Failure> {
        let mut reads = Ok(());
        for op in ops {
            if let RequestOp::Put(put) = op
                && (reads.is_ok() || self.release.checks_puts_first())
            {
                self.check_put(put)?;
            } else if let RequestOp::Range(range) = op {
                reads = reads.and(self.check_range(range));
            }
        }
        Ok(reads?)
    }

    fn check_range(&self, range: &RangeRequest) -> Result<(), RpcError> {
        match range.revision {
            0 => Ok(()),
            revision if revision > self.store.revision() => Err(RpcError::FutureRev),
            revision if revision < self.store.compact_revision() => Err(RpcError::Compacted),
            _ => Ok(()),
        }
    }

    fn check_put(&self, put: &PutRequest) -> Result<(), Failure> {
        if put.ignore_value || put.ignore_lease {
            let key = KeyRange::One(&put.key);
            let found = self.store.read().range(key, RangeOptions::default(), &mut Sink::off())?;
            if found.kvs.is_empty() {
                return Err(RpcError::KeyNotFound.into());
            }
        }
        self.check_lease(put.lease)
    }
}

/// Chooses the path. Adds its operations to `ops`, with those of nested transactions in their places.
fn decide<'a>(
    read: ReadTxn<'_>,
    request: &'a TxnRequest,
    ops: &mut Vec<&'a RequestOp>,
    decisions: &mut Sink<trace::Apply>,
) -> Result<TxnPath, Failure> {
    let mut failed = None;
    for compare in &request.compare {
        if let Some(found) = fails(read, compare)? {
            failed = Some(Box::new((compare.clone(), found)));
            break;
        }
    }
    let succeeded = failed.is_none();
    let compares = request.compare.len() as u64;
    decisions.push(|| trace::Apply::TxnDecided { compares, failed });
    let mut nested = Vec::new();
    for op in request.way(succeeded) {
        if let RequestOp::Txn(inner) = op {
            nested.push(decide(read, inner, ops, decisions)?);
        } else {
            ops.push(op);
        }
    }
    Ok(TxnPath { succeeded, nested })
}

/// Returns the first key for which a comparison doesn't hold. A missing key has version, revisions and lease 0. It has no value,
/// so a comparison with its value never holds, not even `!=`.
fn fails(read: ReadTxn<'_>, compare: &Compare) -> Result<Option<KeyValue>, Failure> {
    let range = KeyRange::new(&compare.key, &compare.range_end);
    let found = read.range(range, RangeOptions::default(), &mut Sink::off())?;
    if found.kvs.is_empty() {
        let missing = KeyValue::default();
        let holds = compare.target != VALUE && compare.holds(&missing);
        return Ok((!holds).then_some(missing));
    }
    Ok(found.kvs.into_iter().find(|kv| !compare.holds(kv)))
}

fn carry_out(
    txn: &mut WriteTxn<'_>,
    release: &Release,
    request: &TxnRequest,
    way: &TxnPath,
) -> Result<TxnResponse, Failure> {
    let mut response = TxnResponse { succeeded: way.succeeded, ..Default::default() };
    let mut nested = way.nested.iter();
    for op in request.way(way.succeeded) {
        let done = match op {
            RequestOp::Range(range) => {
                let (read, trace) = txn.read_traced();
                ResponseOp::Range(apply::range(read, release, range, trace)?)
            }
            RequestOp::Put(put) => ResponseOp::Put(apply::put(txn, put)?),
            RequestOp::DeleteRange(delete) => {
                ResponseOp::DeleteRange(apply::delete_range(txn, delete)?)
            }
            RequestOp::Txn(inner) => match nested.next() {
                Some(way) => ResponseOp::Txn(carry_out(txn, release, inner, way)?),
                None => continue,
            },
            // the gRPC layer rejects operations without a request
            RequestOp::Nothing => continue,
        };
        response.responses.push(done);
    }
    Ok(response)
}

impl Compare {
    pub(crate) fn holds(&self, kv: &KeyValue) -> bool {
        let order = match (self.target, &self.operand) {
            (VERSION, Some(Operand::Version(n))) => kv.version.cmp(n),
            (CREATE, Some(Operand::CreateRevision(n))) => kv.create_revision.cmp(n),
            (MOD, Some(Operand::ModRevision(n))) => kv.mod_revision.cmp(n),
            (LEASE, Some(Operand::Lease(n))) => kv.lease.cmp(n),
            (VALUE, Some(Operand::Value(value))) => kv.value.cmp(value),
            (VERSION, _) => kv.version.cmp(&0),
            (CREATE, _) => kv.create_revision.cmp(&0),
            (MOD, _) => kv.mod_revision.cmp(&0),
            (LEASE, _) => kv.lease.cmp(&0),
            (VALUE, _) => kv.value.cmp(&Bytes::new()),
            _ => Ordering::Equal,
        };
        match self.result {
            EQUAL => order.is_eq(),
            GREATER => order.is_gt(),
            LESS => order.is_lt(),
            NOT_EQUAL => order.is_ne(),
            _ => true,
        }
    }

    /// Describes the property of a key that this comparison looks at.
    pub fn found(&self, kv: &KeyValue) -> Text {
        match self.target {
            VERSION => text!("its version is {}", kv.version),
            CREATE => text!("its create revision is {}", kv.create_revision),
            MOD => text!("its mod revision is {}", kv.mod_revision),
            LEASE => text!("its lease is {}", format!("{:x}", kv.lease)),
            _ if kv.version == 0 => text!("there's no such key"),
            _ => text!("its value is {}", quote::go(&kv.value)),
        }
    }

    /// Returns the operator and the target, as etcdctl spells them.
    pub fn words(&self) -> (&'static str, &'static str) {
        let word = |among: &[&'static str], at: i32| {
            usize::try_from(at).ok().and_then(|at| among.get(at).copied()).unwrap_or("?")
        };
        (word(SIGNS, self.result), word(TARGETS, self.target))
    }
}

impl fmt::Display for Compare {
    /// Writes the comparison as etcdctl takes it, for example `mod("a") = "3"`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (sign, target) = self.words();
        let operand = match &self.operand {
            None => quote::go(b"0"),
            Some(Operand::Value(value)) => quote::go(value),
            Some(
                Operand::Version(n)
                | Operand::CreateRevision(n)
                | Operand::ModRevision(n)
                | Operand::Lease(n),
            ) => format!("\"{n}\""),
        };
        write!(f, "{target}({}) {sign} {operand}", quote::go(&self.key))
    }
}
same_in_every_language!(Compare);

const VERSION: i32 = 0;
const CREATE: i32 = 1;
const MOD: i32 = 2;
const VALUE: i32 = 3;
const LEASE: i32 = 4;
const EQUAL: i32 = 0;
const GREATER: i32 = 1;
const LESS: i32 = 2;
const NOT_EQUAL: i32 = 3;
/// The operators, indexed by `Compare.CompareResult`.
pub(crate) const SIGNS: &[&str] = &["=", ">", "<", "!="];
/// The targets, indexed by `Compare.CompareTarget`.
pub(crate) const TARGETS: &[&str] = &["version", "create", "mod", "value", "lease"];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_comparison_without_its_operand_compares_with_zero() {
        let (version, create_revision, mod_revision, lease) = (1, 2, 3, 4);
        let written = KeyValue {
            version,
            create_revision,
            mod_revision,
            lease,
            value: "v".into(),
            ..KeyValue::default()
        };
        let missing = KeyValue::default();
        for target in [VERSION, CREATE, MOD, VALUE, LEASE] {
            let is = |result, kv| Compare { target, result, ..Compare::default() }.holds(kv);
            assert!(is(GREATER, &written) && !is(EQUAL, &written), "{target}");
            assert!(is(EQUAL, &missing), "{target}");
        }
    }
}
