//! Turns the clients' requests and answers into operations on single keys, for [`crate::sim::history`].
//!
//! Whatever changes a key is kept, but not everything that looks at one: a transaction's comparisons and reads, reads at an earlier
//! revision, and most of a very long range are left out. That can hide a stale answer, but never makes a right one look wrong.

use super::Timeline;
use crate::{
    base::{Bytes, stable_sort::Order},
    etcd::{
        lease::{LeaseId, trace::Trace::Revoked},
        server::{
            self, DeleteRangeRequest, PutRequest, RangeRequest, Request, RequestOp, Response,
            ResponseOp, TxnRequest, TxnResponse,
        },
    },
    sim::{
        ClientId, Moment, MomentId, Outcome, RequestId, What, World,
        history::{Kind, Operation},
        trace::Client,
    },
};
use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

/// An operation of a request that has ended.
#[derive(Clone, Debug)]
pub(super) struct Ended {
    pub moment: MomentId,
    scope: Scope,
    operation: Operation,
}

impl Ended {
    /// Returns true if a key lies between the operation's first key and its last.
    fn covers(&self, key: &Bytes) -> bool {
        match &self.scope {
            Scope::Key | Scope::Lease(_) => self.operation.key == *key,
            Scope::Range(end, _) => self.operation.key <= *key && (**end == [0] || key < end),
            Scope::Revoked(_) => false,
        }
    }
}

/// The keys that an operation is about.
#[derive(Clone, Debug)]
enum Scope {
    Key,
    /// The keys up to this end, except for those in the list.
    Range(Bytes, Vec<Bytes>),
    /// The key, once this lease is revoked.
    Lease(LeaseId),
    /// No key: a member has revoked this lease.
    Revoked(LeaseId),
}

/// The requests that haven't ended.
#[derive(Clone, Default, Debug)]
pub(super) struct OpenRequests(BTreeMap<(ClientId, RequestId), Rc<Open>>);

/// A request, and the moment at which it began. It's behind a pointer, so that keyframes share it.
#[derive(Debug)]
struct Open {
    begun: MomentId,
    request: Request,
}

impl OpenRequests {
    /// Looks at a moment, and returns the operations that end in it.
    pub(crate) fn observe(&mut self, world: &World, id: MomentId, moment: &Moment) -> Vec<Ended> {
        let mut ended = Vec::new();
        for trace in &moment.traces {
            if let What::Client(Client::RequestBegun { client, request, .. }) = trace.what
                && let Some(waiting) = world.client(client).and_then(|it| it.requests.get(&request))
                && !waiting.request.is_stream()
            {
                let open = Open { begun: id, request: waiting.request.clone() };
                self.0.insert((client, request), Rc::new(open));
            }
            if let What::Server(server::Trace::Lease(Revoked { id: lease, .. })) = trace.what {
                let (key, begin) = (Bytes::new(), 2 * u64::from(id));
                let operation = Operation { client: 0, key, kind: Kind::Expiry, begin, end: None };
                ended.push(Ended { moment: id, scope: Scope::Revoked(lease), operation });
            }
            if let What::Client(Client::RequestEnded { client, request, .. }) = trace.what
                && let Some(open) = self.0.remove(&(client, request))
            {
                let outcome = world.client(client).and_then(|it| it.outcome(request));
                ended.extend(operations(client, &open, id, outcome));
            }
        }
        ended
    }
}

impl Timeline {
    /// Returns the keys that clients have used up to the playhead, in order.
    pub fn used_keys(&self) -> Vec<Bytes> {
        let mut keys = Vec::new();
        self.each_operation(&mut |it| {
            keys.extend(matches!(it.scope, Scope::Key).then(|| it.operation.key.clone()))
        });
        keys.order();
        keys.dedup();
        keys
    }

    /// Returns the operations on a key up to the playhead, in the order of their calls. [`moment_of`] reads their times.
    pub fn operations(&self, key: &Bytes) -> Vec<Operation> {
        let mut covering = Vec::new();
        self.each_operation(&mut |it| covering.extend(it.covers(key).then(|| it.clone())));
        on_key(key, covering.iter(), &self.revocations())
    }

    /// Returns each used key with its operations. Asking for them key by key would read the whole
    /// run each time.
    pub(crate) fn operations_by_key(&self) -> impl Iterator<Item = (Bytes, Vec<Operation>)> {
        let mut all = Vec::new();
        self.each_operation(&mut |it| all.push((all.len(), it.clone())));
        all.order_by(|(_, one), (_, other)| one.operation.key.cmp(&other.operation.key));

        // a sweep over the keys: an operation enters at its first key, and leaves after its last
        let mut ahead = all.into_iter().peekable();
        let mut covering = BTreeMap::new();
        let revocations = self.revocations();
        self.used_keys().into_iter().map(move |key| {
            while let Some((order, ended)) = ahead.next_if(|(_, it)| it.operation.key <= key) {
                covering.insert(order, ended);
            }
            covering.retain(|_, ended| ended.covers(&key));
            let operations = on_key(&key, covering.values(), &revocations);
            (key, operations)
        })
    }

    /// Returns each lease with each time at which a member has revoked it.
    fn revocations(&self) -> BTreeSet<(LeaseId, u64)> {
        let past = self.ended[..self.operation_counts().0].iter();
        past.filter_map(|it| pick!(it.scope, Scope::Revoked(lease) => (lease, it.operation.begin)))
            .collect()
    }

    /// Returns how many operations have ended by the playhead, and how many requests are open.
    pub fn operation_counts(&self) -> (usize, usize) {
        (self.ended.partition_point(|it| it.moment <= self.cursor()), self.state.open.0.len())
    }

    fn each_operation(&self, visit: &mut dyn FnMut(&Ended)) {
        self.ended[..self.operation_counts().0].iter().for_each(&mut *visit);
        for ((client, _), open) in &self.state.open.0 {
            operations(*client, open, self.cursor(), None).iter().for_each(&mut *visit);
        }
    }
}

/// Returns what the operations that cover a key do to it, in the order of their calls.
fn on_key<'a>(
    key: &Bytes,
    covering: impl Iterator<Item = &'a Ended>,
    revocations: &BTreeSet<(LeaseId, u64)>,
) -> Vec<Operation> {
    let mut all = Vec::new();
    for Ended { scope, operation, .. } in covering {
        let begin = match scope {
            Scope::Key => Some(operation.begin),
            Scope::Range(_, except) => (!except.contains(key)).then_some(operation.begin),
            // a lease only explains a missing key from the time at which it really ended
            Scope::Lease(lease) => {
                let mut later = revocations.range((*lease, operation.begin)..=(*lease, u64::MAX));
                later.next().map(|(_, at)| *at)
            }
            Scope::Revoked(_) => None,
        };
        all.extend(begin.map(|begin| Operation { key: key.clone(), begin, ..operation.clone() }));
    }

    all.order_by_key(|operation| operation.begin);
    all
}

/// Returns the moment of an operation's call or return.
pub fn moment_of(time: u64) -> MomentId {
    (time / 2) as MomentId
}

/// What a request does to keys: the key, the others, and the change or the value seen.
type Effect = (Bytes, Scope, Kind);

fn operations(
    client: ClientId,
    Open { begun, request }: &Open,
    moment: MomentId,
    outcome: Option<&Outcome>,
) -> Vec<Ended> {
    let response = match outcome {
        Some(Err(error)) if !error.leaves_open() => return Vec::new(),
        Some(Ok(response)) => Some(response),
        Some(Err(_)) | None => None,
    };
    let mut effects = Vec::new();
    match (request, response) {
        (Request::Range(asked), Some(Response::Range(found))) if shows_values(asked) => {
            let seen = found.kvs.iter().take(KEYS_READ);
            effects.extend(
                seen.map(|kv| (kv.key.clone(), Scope::Key, Kind::Read(Some(kv.value.clone())))),
            );
            let keys = || found.kvs.iter().map(|kv| kv.key.clone()).collect();
            let absent = match asked.range_end.is_empty() {
                true => found.kvs.is_empty().then_some(Scope::Key),
                false => (!found.more && found.kvs.len() <= KEYS_LISTED)
                    .then(|| Scope::Range(asked.range_end.clone(), keys())),
            };
            effects.extend(absent.map(|scope| (asked.key.clone(), scope, Kind::Read(None))));
        }
        (Request::Put(asked), _) => put(asked, &mut effects),
        (Request::DeleteRange(asked), _) => delete(asked, &mut effects),
        (Request::Txn(asked), _) => {
            txn(asked, response.and_then(|it| pick!(it, Response::Txn(it) => it)), &mut effects)
        }
        _ => {}
    }
    // in one moment, a client first gets its answer, and then sends its next request
    let (begin, end) = (2 * u64::from(*begun) + 1, response.map(|_| 2 * u64::from(moment)));
    effects
        .into_iter()
        .map(|(key, scope, kind)| {
            let end = end.filter(|_| kind != Kind::Expiry);
            Ended { moment, scope, operation: Operation { client, key, kind, begin, end } }
        })
        .collect()
}

fn shows_values(read: &RangeRequest) -> bool {
    let filters = [
        read.revision,
        read.min_mod_revision,
        read.max_mod_revision,
        read.min_create_revision,
        read.max_create_revision,
    ];
    !read.keys_only && !read.count_only && filters == [0; 5]
}

fn put(asked: &PutRequest, effects: &mut Vec<Effect>) {
    let write = (!asked.ignore_value).then(|| Kind::Write(Some(asked.value.clone())));
    effects.extend(write.map(|kind| (asked.key.clone(), Scope::Key, kind)));
    effects.extend(
        (asked.lease != 0).then(|| (asked.key.clone(), Scope::Lease(asked.lease), Kind::Expiry)),
    );
}

fn delete(asked: &DeleteRangeRequest, effects: &mut Vec<Effect>) {
    let is_one = asked.range_end.is_empty();
    let scope = if is_one { Scope::Key } else { Scope::Range(asked.range_end.clone(), Vec::new()) };
    effects.push((asked.key.clone(), scope, Kind::Write(None)));
}

/// Adds the changes of the branch that ran. Without an answer, either one may have run.
fn txn(asked: &TxnRequest, response: Option<&TxnResponse>, effects: &mut Vec<Effect>) {
    let may_run =
        |(is_success, _): &(bool, _)| response.is_none_or(|it| it.succeeded == *is_success);
    let branches = [(true, &asked.success), (false, &asked.failure)].into_iter().filter(may_run);
    for (at, request) in branches.flat_map(|(_, requests)| requests.iter().enumerate()) {
        let inner =
            response.and_then(|it| pick!(it.responses.get(at)?, ResponseOp::Txn(inner) => inner));
        match request {
            RequestOp::Put(asked) => put(asked, effects),
            RequestOp::DeleteRange(asked) => delete(asked, effects),
            RequestOp::Txn(asked) => txn(asked, inner, effects),
            RequestOp::Range(_) | RequestOp::Nothing => {}
        }
    }
}

/// The most keys of one range that count as read.
const KEYS_READ: usize = 16;
/// The longest answer that shows that the other keys of its range are absent.
const KEYS_LISTED: usize = 64;

#[cfg(test)]
mod tests {
    use crate::{
        lab::script::run_line,
        sim::{Scenario, timeline::Timeline},
    };

    #[test]
    fn the_sweep_finds_the_same_operations_as_asking_for_each_key() {
        let mut timeline = Timeline::new(Scenario::new(3, 1));
        let lines = "run until leader; put a 1; put b 2; get a c; put bb 3; del b --prefix; put c 4
            c2: lock l --ttl=2; pause c2; run 5s; get b --from-key; request c3 put a 5";
        assert!(run_line(&mut timeline, lines).ok);

        let swept: Vec<_> = timeline.operations_by_key().collect();
        assert_eq!(Vec::from_iter(swept.iter().map(|(_, all)| all.len())), [3, 4, 4, 2, 4]);
        for (key, operations) in swept {
            assert_eq!(operations, timeline.operations(&key));
        }
    }
}
