//! A transaction at one member: its comparisons, what they found, and the branch that it took.

use crate::{options::Choice, read::entry::label::Label};
use account::{
    decisions::member::{AppliedEntry, TxnDecision, applied_entries, txn_decisions},
    steps::Steps,
    survey::recent_acts,
};
use engine::{
    base::{Bytes, Index, MachineId, Sink, SmallSet},
    etcd::{
        mvcc::{
            KeyValue, Store,
            read::{KeyRange, RangeOptions},
        },
        server::{EntryData, EtcdServer, Request, RequestOp, Response, TxnRequest},
    },
    sim::{
        ClientId, Machine, MomentId,
        timeline::{Act, Timeline},
    },
};

/// How many entries are searched for transactions, and how many moments for a decision.
const SEARCHED_ENTRIES: usize = 200;
const SEARCHED_MOMENTS: usize = 5000;

pub struct Txn {
    /// `None` for one that only reads, which doesn't go through the log.
    pub index: Option<Index>,
    pub client: Option<ClientId>,
    pub request: TxnRequest,
    /// `None` until it's applied, or if the recording doesn't have that.
    pub decision: Option<Decision>,
}

#[derive(Clone, Default)]
pub struct Decision {
    /// The first comparison that was false, and the key that made it so. Later ones aren't evaluated.
    pub failed: Option<(usize, KeyValue)>,
    /// The revision that was compared, and the one that the branch has made.
    pub before: i64,
    pub made: Option<i64>,
    /// An error has kept the branch from running.
    pub is_refused: bool,
}

/// What a comparison found.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Found {
    Key(KeyValue),
    Missing,
    /// It was true for a range of keys.
    Range,
    /// It was true, and the store no longer has that revision.
    Compacted,
    Skipped,
}

/// Returns the transaction in an entry.
pub fn request_at(server: &EtcdServer, index: Index) -> Option<TxnRequest> {
    let entry = server.raft().raft.raft_log.entry(index).ok()?;
    let EntryData::Request(internal) = EntryData::decode(entry).ok()? else { return None };
    if let Request::Txn(request) = internal.request { Some(request) } else { None }
}

/// Returns the last entry up to an index that has a transaction, unless that is long before.
pub fn last_up_to(server: &EtcdServer, index: Index) -> Option<Index> {
    (1..=index).rev().take(SEARCHED_ENTRIES).find(|index| request_at(server, *index).is_some())
}

impl Txn {
    /// Returns the last transaction up to the chosen entry. Before it comes its rival, if the entry
    /// before it compares the same.
    pub fn read(
        timeline: &Timeline,
        steps: &Steps,
        machine: &Machine,
        choice: &Choice,
    ) -> Vec<Txn> {
        let Some(server) = &machine.server else { return Vec::new() };
        let count = steps.txn_moments.partition_point(|it| *it <= timeline.cursor());
        let moments = &steps.txn_moments[count.saturating_sub(SEARCHED_MOMENTS)..count];
        if choice.at.is_none()
            && let Some(txn) = Txn::read_only(timeline, moments, machine.id)
        {
            return vec![txn];
        }

        let at = |index: Index| {
            let request = request_at(server, index)?;
            let is_it = |act: &&Act| matches!(act.action.request(), Some(Request::Txn(it)) if *it == request);
            let senders = SmallSet::from_iter(
                recent_acts(timeline).filter(is_it).filter_map(|act| act.action.client()),
            );
            let client = if senders.len() == 1 { senders.first().copied() } else { None };
            let applied = if index <= server.applied() { moments } else { &[] };
            let term = server.raft().raft.raft_log.term_or_zero(index);
            let mut entries = applied
                .iter()
                .rev()
                .filter_map(|id| timeline.moment(*id))
                .flat_map(applied_entries);
            let entry =
                entries.find(|it| (it.member, it.index, it.term) == (machine.id, index, term));
            let decision = entry.and_then(|it| Decision::of_entry(&it, &request));
            Some(Txn { index: Some(index), client, request, decision })
        };
        let last = choice.at.map_or(server.raft().raft.raft_log.last_index(), |at| at as Index);
        let Some(txn) = last_up_to(server, last).and_then(at) else {
            return Vec::new();
        };
        let rival = txn.index.and_then(|index| at(index - 1));
        let rival = rival.filter(|it| {
            !it.request.compare.is_empty() && it.request.compare == txn.request.compare
        });
        rival.into_iter().chain([txn]).collect()
    }

    /// Returns the last action, if it's a transaction that needs no entry.
    fn read_only(timeline: &Timeline, moments: &[MomentId], member: MachineId) -> Option<Txn> {
        let act = recent_acts(timeline).next()?;
        let Request::Txn(request) = act.action.request()? else { return None };
        let (client, number) = timeline.moment(act.moment)?.event.request()?;

        if !request.is_read_only() {
            return None;
        }

        let txn =
            Txn { index: None, client: Some(client), request: request.clone(), decision: None };
        let Some(Ok(Response::Txn(response))) = timeline.outcome(client, number) else {
            return Some(txn);
        };
        let later =
            moments.iter().filter(|id| **id > act.moment).filter_map(|id| timeline.moment(*id));
        let own = later.flat_map(txn_decisions).filter(|(of, _)| *of == member);
        let mut decisions = own.filter_map(|(_, it)| Decision::new(it, request));
        let decision = decisions.find(|it| it.failed.is_none() == response.succeeded);
        let decision = decision.map(|it| Decision { before: response.header.revision, ..it });
        Some(Txn { decision, ..txn })
    }

    /// Returns what a comparison found in the store, before the branch changed it.
    pub fn found(&self, at: usize, store: &Store) -> Option<Found> {
        let (decision, compare) = (self.decision.as_ref()?, self.request.compare.get(at)?);
        match &decision.failed {
            Some((failed, _)) if *failed < at => return Some(Found::Skipped),
            Some((failed, kv)) if *failed == at && kv.version == 0 => return Some(Found::Missing),
            Some((failed, kv)) if *failed == at => return Some(Found::Key(kv.clone())),
            _ if !compare.range_end.is_empty() => return Some(Found::Range),
            _ => {}
        }

        let options = RangeOptions { limit: 1, revision: decision.before, count: false };
        let range = KeyRange::One(&compare.key);
        Some(match store.read().range(range, options, &mut Sink::off()) {
            Ok(found) => found.kvs.into_iter().next().map_or(Found::Missing, Found::Key),
            Err(_) => Found::Compacted,
        })
    }

    /// Returns the key that it's most about.
    pub fn key(&self) -> Option<Bytes> {
        let mut requests = self.branch(true).into_iter().chain(self.branch(false));
        self.request
            .compare
            .iter()
            .find(|it| it.range_end.is_empty())
            .map(|it| it.key.clone())
            .or_else(|| requests.find(|it| !it.is_range)?.key)
    }

    /// Returns the requests after "then", or those after "else".
    pub fn branch(&self, is_then: bool) -> Vec<Label> {
        let requests = self.request.way(is_then).iter().filter_map(|op| match op.clone() {
            RequestOp::Range(it) => Some(Request::Range(it)),
            RequestOp::Put(it) => Some(Request::Put(it)),
            RequestOp::DeleteRange(it) => Some(Request::DeleteRange(it)),
            RequestOp::Txn(it) => Some(Request::Txn(it)),
            RequestOp::Nothing => None,
        });
        requests.map(|it| Label::of_request(&it)).collect()
    }
}

impl Decision {
    /// Reads a decision, if it can be about this request.
    fn new(decided: TxnDecision, request: &TxnRequest) -> Option<Decision> {
        let failed = match decided.failed {
            Some((compare, kv)) => {
                Some((request.compare.iter().position(|it| it == compare)?, kv.clone()))
            }
            None => None,
        };
        (decided.compares == request.compare.len() as u64)
            .then_some(Decision { failed, ..Decision::default() })
    }

    fn of_entry(entry: &AppliedEntry, request: &TxnRequest) -> Option<Decision> {
        Some(Decision {
            before: entry.before,
            made: entry.made,
            is_refused: entry.refusal.is_some(),
            ..entry.txns.iter().find_map(|it| Decision::new(*it, request))?
        })
    }
}
