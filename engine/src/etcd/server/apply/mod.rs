//! Applies requests to the store, after `etcdserver/apply.go` of 3.5.16, `applierV3backend`.
//!
//! Every member applies the same entries in the same order, so the result may depend only on the store, the leases and the
//! request. The time that a lease has left isn't part of this shared state: see [`crate::etcd::lease`].
//!
//! This is the innermost applier. Committed requests reach it through `chain`.

pub(crate) mod alarm;
pub(crate) mod applied;
pub(crate) mod chain;
mod entry;
pub(crate) mod entry_data;
pub(crate) mod quota;
pub(crate) mod txn;

use super::{
    AuthInfo, Failure, Fatal, Request, Response, RpcError, Trace,
    api::{
        messages::*,
        range_stream,
        rpc::{logged, served},
    },
    auth::Tokens,
    trace,
};
use crate::base::stable_sort::Order;
use crate::{
    base::{Index, Release, Sink, Time},
    etcd::{
        lease::{self, LeaseId, Lessor},
        mvcc::{
            self, Event, EventKind, KeyRange, KeyValue, RangeOptions, ReadTxn, Store, WriteTxn,
        },
    },
};
use chain::{Gates, Links};
use quota::Quota;

/// Everything that a request is applied to.
pub(crate) struct Applier<'a> {
    pub store: &'a mut Store,
    pub lessor: &'a mut Lessor,
    pub release: &'a Release,
    /// The time by the member's own clock.
    pub clock: Time,
    /// True if a client is waiting for the result at this member.
    pub need_result: bool,
    /// The index of the request's entry, and who sent the request.
    pub index: Index,
    pub sender: &'a AuthInfo,
    pub(super) tokens: &'a mut Tokens,
    pub(super) links: &'a mut Links,
    pub quota: Quota,
    /// From cluster version 3.6 on, checkpoints of leases always go to the database.
    pub(super) keeps_checkpoints: bool,
    pub gates: Gates,
    pub reasons: &'a mut Reasons,
    /// The changes, for watchers.
    pub events: Vec<Event>,
}

/// The reasons for a request's result.
#[derive(Clone, Default, Debug)]
pub(crate) struct Reasons {
    pub decisions: Sink<trace::Apply>,
    pub store: Sink<mvcc::Trace>,
    pub lease: Sink<lease::Trace>,
    pub alarm: Sink<trace::Alarm>,
    pub auth: Sink<trace::Auth>,
}

impl Reasons {
    /// Returns an empty list of reasons.
    pub(crate) fn new(on: bool) -> Reasons {
        Reasons {
            decisions: Sink::new(on),
            store: Sink::new(on),
            lease: Sink::new(on),
            alarm: Sink::new(on),
            auth: Sink::new(on),
        }
    }

    /// Moves all reasons to `to`.
    pub(super) fn give(&mut self, to: &mut Sink<Trace>) {
        to.give(&mut self.decisions);
        to.give(&mut self.store);
        to.give(&mut self.lease);
        to.give(&mut self.alarm);
        to.give(&mut self.auth);
    }
}

/// Applies one request to a store without leases. The response header contains only the revision, and the caller fills in the
/// rest.
///
/// # Errors
/// The same errors as etcd's.
#[cfg(test)]
pub(crate) fn apply(store: &mut Store, request: &Request) -> Result<Response, RpcError> {
    let (mut empty, mut reasons) = (applied::Applied::default(), Reasons::new(false));
    let mut applier =
        Applier { store, ..empty.applier(&crate::base::V3_5_16, Time(0), &mut reasons) };
    applier.backend(request).map_err(|failure| match failure {
        Failure::Refused(error) => error,
        Failure::Fatal(fatal) => panic!("{fatal}"),
    })
}

impl Applier<'_> {
    /// Applies one request to the store and the leases.
    pub(super) fn backend(&mut self, request: &Request) -> Result<Response, Failure> {
        match request {
            Request::Range(request) => {
                let read = if request.stream { range_stream::read } else { range };
                let trace = &mut self.reasons.store;
                read(self.store.read(), self.release, request, trace).map(Response::Range)
            }
            Request::Put(request) => {
                self.check_lease(request.lease)?;
                self.write(|txn| put(txn, request)).map(Response::Put)
            }
            Request::DeleteRange(request) => {
                self.write(|txn| delete_range(txn, request)).map(Response::DeleteRange)
            }
            Request::Txn(request) => self.txn(request).map(Response::Txn),
            Request::Compact(request) => {
                self.store.compact(request.revision, &mut self.reasons.store)?;
                Ok(Response::Compact(CompactionResponse { header: self.header() }))
            }
            Request::LeaseGrant(request) => self.grant(request).map(Response::LeaseGrant),
            Request::LeaseRevoke(request) => self.revoke(request.id).map(Response::LeaseRevoke),
            Request::LeaseCheckpoint(request) => {
                Ok(Response::LeaseCheckpoint(self.checkpoint(request)))
            }
            Request::Alarm(request) => Ok(Response::Alarm(self.alarm(request))),
            #[allow(unreachable_patterns, reason = "the other services have arms of their own")]
            logged!() => Ok(self.auth(request)?),
            // these requests don't touch the store
            served!() => Err(RpcError::NotCapable.into()),
        }
    }

    /// Checks that the lease of a put exists, if the put has one.
    pub(super) fn check_lease(&self, id: LeaseId) -> Result<(), Failure> {
        match id == 0 || self.lessor.lookup(id).is_some() {
            true => Ok(()),
            false => Err(RpcError::LeaseNotFound.into()),
        }
    }

    /// Changes the store in one transaction.
    pub(super) fn write<T>(
        &mut self,
        change: impl FnOnce(&mut WriteTxn<'_>) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let mut txn = self.store.write(&mut self.reasons.store);
        let done = change(&mut txn)?;
        let events = txn.end();
        self.changed(events);
        Ok(done)
    }

    /// Attaches changed keys to their leases, detaches deleted ones, and keeps the events for watchers.
    fn changed(&mut self, events: Vec<Event>) {
        if !self.lessor.is_empty() {
            for run in events.chunk_by(|one, next| one.kind == next.kind) {
                let kvs = run.iter().map(|event| &event.kv);
                match run[0].kind {
                    EventKind::Put => kvs.for_each(|kv| self.lessor.attach(&kv.key, kv.lease)),
                    // Keys are deleted in order. From the front, each would move all later keys of its lease.
                    EventKind::Delete => kvs.rev().for_each(|kv| self.lessor.detach(&kv.key)),
                }
            }
        }
        self.events = events;
    }

    fn grant(&mut self, request: &LeaseGrantRequest) -> Result<LeaseGrantResponse, Failure> {
        let (id, ttl) = (request.id, request.ttl);
        let (backend, trace) = (self.store.backend_mut(), &mut self.reasons.lease);
        let ttl = self.lessor.grant(backend, (id, ttl), self.clock, trace)?;
        Ok(LeaseGrantResponse { header: self.header(), id, ttl })
    }

    /// Records how much time leases have left (`LeaseCheckpoint`, and `shouldPersistCheckpoints` in `lease/lessor.go`).
    fn checkpoint(&mut self, request: &LeaseCheckpointRequest) -> LeaseCheckpointResponse {
        for &lease::Checkpoint { id, remaining_ttl } in &request.checkpoints {
            self.lessor.checkpoint(self.store.backend_mut(), id, remaining_ttl, self.clock);
            if self.keeps_checkpoints && !self.lessor.config().checkpoint_persist {
                self.lessor.persist(self.store.backend_mut(), id);
            }
        }
        LeaseCheckpointResponse { header: self.header() }
    }

    /// Ends a lease and deletes all its keys in one revision.
    fn revoke(&mut self, id: LeaseId) -> Result<LeaseRevokeResponse, Failure> {
        let keys = self.lessor.keys_to_revoke(id)?;
        self.write(|txn| {
            keys.iter().for_each(|key| _ = txn.delete_range(KeyRange::One(key)));
            Ok(())
        })?;
        let (backend, trace) = (self.store.backend_mut(), &mut self.reasons.lease);
        self.lessor.end(backend, id, keys.len() as u64, trace);
        Ok(LeaseRevokeResponse { header: self.header() })
    }

    pub(super) fn header(&self) -> ResponseHeader {
        ResponseHeader::at(self.store.revision())
    }
}

/// Writes one key within a transaction.
pub(super) fn put(txn: &mut WriteTxn<'_>, request: &PutRequest) -> Result<PutResponse, Failure> {
    let mut before = None;
    if request.prev_kv || request.ignore_value || request.ignore_lease {
        before = current(txn, KeyRange::One(&request.key))?.pop();
    }
    if (request.ignore_value || request.ignore_lease) && before.is_none() {
        return Err(RpcError::KeyNotFound.into());
    }
    let kept = before.as_ref();
    let value = kept.filter(|_| request.ignore_value).map_or(&request.value, |kv| &kv.value);
    let lease = kept.filter(|_| request.ignore_lease).map_or(request.lease, |kv| kv.lease);
    let revision = txn.put(&request.key, value, lease);
    let prev_kv = before.filter(|_| request.prev_kv);
    Ok(PutResponse { header: ResponseHeader::at(revision), prev_kv })
}

/// Reads keys as they are at this point of a transaction.
fn current(txn: &mut WriteTxn<'_>, range: KeyRange<'_>) -> Result<Vec<KeyValue>, Failure> {
    let (read, trace) = txn.read_traced();
    Ok(read.range(range, RangeOptions::default(), trace)?.kvs)
}

/// Deletes keys within a transaction.
pub(super) fn delete_range(
    txn: &mut WriteTxn<'_>,
    request: &DeleteRangeRequest,
) -> Result<DeleteRangeResponse, Failure> {
    let range = KeyRange::new(&request.key, &request.range_end);
    let prev_kvs = if request.prev_kv { current(txn, range)? } else { Vec::new() };
    let (deleted, revision) = txn.delete_range(range);
    Ok(DeleteRangeResponse { header: ResponseHeader::at(revision), deleted, prev_kvs })
}

/// Reads keys. The store finds them, then they're filtered, sorted and cut, in this order.
pub(super) fn range(
    txn: ReadTxn<'_>,
    release: &Release,
    request: &RangeRequest,
    trace: &mut Sink<mvcc::Trace>,
) -> Result<RangeResponse, Failure> {
    let filtered = request.has_filters();
    // A request with filters or an order has to read the whole range. Otherwise, one key more than the limit shows whether there
    // are more. Without an order, a target other than the key sorts only the keys within the limit.
    let limit = if request.sort_order != SORT_NONE || filtered || request.limit <= 0 {
        0
    } else {
        request.limit.saturating_add(1)
    };
    let options = RangeOptions { limit, revision: request.revision, count: request.count_only };
    let keys = KeyRange::new(&request.key, &request.range_end);
    let mut found = txn.range(keys, options, trace)?;
    found.kvs.retain(|kv| !filtered || passes(request, kv));
    sort_kvs(request, &mut found.kvs)?;
    let more = request.limit > 0 && found.kvs.len() as u64 > request.limit as u64;
    if more {
        found.kvs.truncate(request.limit as usize);
    }
    if request.keys_only {
        let has_leases = !release.reads_keys_from_index() || request.sort_target == SORT_VALUE;
        for kv in &mut found.kvs {
            (kv.value, kv.lease) = (Default::default(), if has_leases { kv.lease } else { 0 });
        }
    }
    let header = ResponseHeader::at(found.revision);
    Ok(RangeResponse { header, kvs: found.kvs, more, count: found.count })
}

/// Checks a key against the request's revision bounds. Zero means no bound, but a negative bound counts.
fn passes(request: &RangeRequest, kv: &KeyValue) -> bool {
    let inside = |n: i64, min: i64, max: i64| (min == 0 || n >= min) && (max == 0 || n <= max);
    inside(kv.mod_revision, request.min_mod_revision, request.max_mod_revision)
        && inside(kv.create_revision, request.min_create_revision, request.max_create_revision)
}

fn sort_kvs(request: &RangeRequest, kvs: &mut [KeyValue]) -> Result<(), Fatal> {
    // only 3.5 lets an unknown order or target get here
    match (request.sort_order, request.sort_target) {
        (SORT_NONE..=SORT_DESCEND, SORT_KEY..=SORT_VALUE) => {}
        (SORT_NONE..=SORT_DESCEND, _) => return Err(Fatal::NilPointer),
        _ => return Ok(()),
    }
    let descend = request.sort_order == SORT_DESCEND;
    let order = |a: &KeyValue, b: &KeyValue| {
        let (a, b) = if descend { (b, a) } else { (a, b) };
        match request.sort_target {
            SORT_VERSION => a.version.cmp(&b.version),
            SORT_CREATE => a.create_revision.cmp(&b.create_revision),
            SORT_MOD => a.mod_revision.cmp(&b.mod_revision),
            SORT_VALUE => a.value.cmp(&b.value),
            _ => a.key.cmp(&b.key),
        }
    };
    // The store reads in key order, and keys that tie stay in it.
    if descend || request.sort_target != SORT_KEY {
        kvs.order_by(order);
    }
    Ok(())
}

impl ResponseHeader {
    /// Returns a header with only the revision. The rest is filled in when the response is sent.
    pub(super) fn at(revision: i64) -> ResponseHeader {
        ResponseHeader { revision, ..ResponseHeader::default() }
    }
}

impl From<mvcc::Error> for Failure {
    fn from(error: mvcc::Error) -> Failure {
        match error {
            mvcc::Error::Compacted => Failure::Refused(RpcError::Compacted),
            mvcc::Error::FutureRev => Failure::Refused(RpcError::FutureRev),
            mvcc::Error::Lost { revision, current } => {
                Failure::Fatal(Fatal::RowLost { revision, current })
            }
        }
    }
}

impl From<lease::Error> for Failure {
    fn from(error: lease::Error) -> Failure {
        Failure::Refused(match error {
            lease::Error::NotFound => RpcError::LeaseNotFound,
            lease::Error::Exists => RpcError::LeaseExist,
            lease::Error::TtlTooLarge => RpcError::LeaseTtlTooLarge,
            lease::Error::NotPrimary => RpcError::NotPrimary,
        })
    }
}

pub(super) const SORT_NONE: i32 = 0;
pub(super) const SORT_ASCEND: i32 = 1;
const SORT_DESCEND: i32 = 2;
pub(super) const SORT_KEY: i32 = 0;
const SORT_VERSION: i32 = 1;
const SORT_CREATE: i32 = 2;
const SORT_MOD: i32 = 3;
const SORT_VALUE: i32 = 4;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Bytes;

    fn ask(store: &mut Store, request: Request) -> Response {
        apply(store, &request).unwrap()
    }

    fn put_kv(store: &mut Store, key: &str, value: &str) -> i64 {
        let put = PutRequest { key: key.into(), value: value.into(), ..PutRequest::default() };
        ask(store, Request::Put(put)).header().revision
    }

    fn delete(store: &mut Store, key: &str, range_end: &str) -> DeleteRangeResponse {
        let (key, range_end) = (key.into(), range_end.into());
        let delete = DeleteRangeRequest { key, range_end, prev_kv: true };
        match ask(store, Request::DeleteRange(delete)) {
            Response::DeleteRange(response) => response,
            other => panic!("{other:?}"),
        }
    }

    fn read(store: &mut Store, request: RangeRequest) -> RangeResponse {
        match ask(store, Request::Range(request)) {
            Response::Range(response) => response,
            other => panic!("{other:?}"),
        }
    }

    fn one(store: &mut Store, key: &str) -> Option<KeyValue> {
        read(store, RangeRequest { key: key.into(), ..RangeRequest::default() }).kvs.pop()
    }

    fn all() -> RangeRequest {
        RangeRequest { key: [0].into(), range_end: [0].into(), ..RangeRequest::default() }
    }

    fn keys(response: &RangeResponse) -> Vec<&[u8]> {
        response.kvs.iter().map(|kv| &*kv.key).collect()
    }

    #[test]
    fn the_first_put_is_revision_2() {
        let mut store = Store::new();
        assert_eq!(store.revision(), 1);
        assert_eq!(put_kv(&mut store, "a", "1"), 2);
    }

    #[test]
    fn the_same_value_again_raises_revision_and_version() {
        let mut store = Store::new();
        put_kv(&mut store, "a", "1");
        assert_eq!(put_kv(&mut store, "a", "1"), 3);
        let kv = one(&mut store, "a").unwrap();
        assert_eq!((kv.create_revision, kv.mod_revision, kv.version), (2, 3, 2));
    }

    #[test]
    fn a_delete_of_nothing_leaves_the_revision() {
        let mut store = Store::new();
        put_kv(&mut store, "a", "1");
        let response = delete(&mut store, "b", "");
        assert_eq!((response.header.revision, response.deleted), (2, 0));
    }

    #[test]
    fn a_failed_put_leaves_the_revision() {
        let mut store = Store::new();
        let leased = PutRequest { key: "a".into(), lease: 7, ..PutRequest::default() };
        let kept = PutRequest { key: "a".into(), ignore_value: true, ..PutRequest::default() };
        let refused = [(leased, RpcError::LeaseNotFound), (kept, RpcError::KeyNotFound)];
        for (request, error) in refused {
            assert_eq!(apply(&mut store, &Request::Put(request)), Err(error));
        }
        assert_eq!(store.revision(), 1);
    }

    #[test]
    fn a_key_put_after_its_tombstone_is_created_anew() {
        let mut store = Store::new();
        put_kv(&mut store, "a", "1");
        put_kv(&mut store, "a", "2");
        delete(&mut store, "a", "");
        assert_eq!(one(&mut store, "a"), None);
        put_kv(&mut store, "a", "3");
        let kv = one(&mut store, "a").unwrap();
        assert_eq!((kv.create_revision, kv.mod_revision, kv.version), (5, 5, 1));
        let then = RangeRequest { key: "a".into(), revision: 3, ..RangeRequest::default() };
        assert_eq!(read(&mut store, then).kvs[0].value, Bytes::from("2"));
    }

    #[test]
    fn a_range_is_deleted_in_one_revision() {
        let mut store = Store::new();
        ["a", "b", "c"].iter().for_each(|key| _ = put_kv(&mut store, key, key));
        let response = delete(&mut store, "a", "c");
        assert_eq!((response.header.revision, response.deleted), (5, 2));
        let before: Vec<_> = response.prev_kvs.iter().map(|kv| &*kv.value).collect();
        assert_eq!(before, [b"a", b"b"]);
    }

    #[test]
    fn ignore_value_keeps_the_value_and_prev_kv_returns_it() {
        let mut store = Store::new();
        put_kv(&mut store, "a", "1");
        let (key, prev_kv, ignore_value) = ("a".into(), true, true);
        let keep = PutRequest { key, prev_kv, ignore_value, ..PutRequest::default() };
        let Response::Put(response) = ask(&mut store, Request::Put(keep)) else { panic!() };
        assert_eq!(response.prev_kv.map(|kv| kv.version), Some(1));
        let kv = one(&mut store, "a").unwrap();
        assert_eq!((&*kv.value, kv.version), (&b"1"[..], 2));
    }

    #[test]
    fn count_is_before_limit_and_filters_and_more_after_them() {
        let mut store = Store::new();
        ["a", "b", "c", "d"].iter().for_each(|key| _ = put_kv(&mut store, key, key));
        let response = read(&mut store, RangeRequest { limit: 2, max_mod_revision: 4, ..all() });
        assert_eq!((response.count, response.more), (4, true));
        assert_eq!(keys(&response), [b"a", b"b"]);
        let response = read(&mut store, RangeRequest { limit: 2, max_mod_revision: 3, ..all() });
        assert_eq!((response.count, response.more), (4, false));
    }

    #[test]
    fn without_an_order_the_limit_cuts_before_the_sorting() {
        let mut store = Store::new();
        ["d", "c", "b", "a"].iter().for_each(|key| _ = put_kv(&mut store, key, key));
        let by_create = RangeRequest { limit: 2, sort_target: SORT_CREATE, ..all() };
        let response = read(&mut store, by_create.clone());
        assert_eq!((keys(&response), response.more), (vec![&b"c"[..], b"b"], true));
        let ascend = 1;
        let response = read(&mut store, RangeRequest { sort_order: ascend, ..by_create });
        assert_eq!((keys(&response), response.more), (vec![&b"d"[..], b"c"], true));
    }

    #[test]
    fn a_range_accepts_any_limit() {
        let mut store = Store::new();
        put_kv(&mut store, "a", "1");
        for limit in [i64::MIN, -1, 0, 1, i64::MAX] {
            let response = read(&mut store, RangeRequest { limit, ..all() });
            assert_eq!((response.kvs.len(), response.more), (1, false), "limit {limit}");
        }
    }

    #[test]
    fn revision_zero_or_less_is_now_and_above_now_is_refused() {
        let mut store = Store::new();
        put_kv(&mut store, "a", "1");
        let at = |revision| Request::Range(RangeRequest { revision, ..all() });
        assert_eq!(apply(&mut store, &at(-5)), apply(&mut store, &at(2)));
        assert_eq!(apply(&mut store, &at(3)), Err(RpcError::FutureRev));
    }
}
