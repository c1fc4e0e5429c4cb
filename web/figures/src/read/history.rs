//! The History panel as values: the operations on one key, in an order that explains their answers, or the part that has none.

use engine::{
    base::{Bytes, stable_sort::Order},
    lab::script::HISTORY_STEPS,
    sim::{
        MomentId,
        history::{Kind, Operation, Value, Verdict, instants, judge},
        timeline::{Timeline, moment_of},
    },
};
use std::rc::Rc;

/// The History panel.
#[derive(Clone, PartialEq, Debug)]
pub struct HistoryView {
    /// The keys to choose from, and the one that's shown.
    pub keys: Vec<Bytes>,
    pub key: Option<Bytes>,
    /// The verdict on the whole run, whichever key is shown.
    pub overall: Overall,
    /// `None` if too many operations overlap to tell.
    pub is_linearizable: Option<bool>,
    pub rows: Vec<Row>,
    /// How many earlier operations aren't shown.
    pub hidden: usize,
}

/// Whether one order explains what the clients saw.
#[derive(Clone, PartialEq, Debug)]
pub enum Overall {
    /// The cluster began with files, so its first writes aren't known.
    Unknown,
    /// No order explains the operations on this key.
    Wrong(Bytes),
    /// How many keys were found to have an order, and how many were used.
    Ordered(usize, usize),
}

/// One operation. Its places are shares of the chart's width.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    pub client: u64,
    pub kind: Kind,
    pub moment: MomentId,
    pub begin: f64,
    pub end: Option<f64>,
    /// The instant at which it takes effect.
    pub instant: Option<f64>,
}

impl Row {
    /// Returns the key's value right after it, if it tells that.
    pub fn value(&self) -> Option<&Value> {
        match &self.kind {
            Kind::Read(value) | Kind::Write(value) | Kind::Swap { to: value, .. } => Some(value),
            Kind::Expiry => Some(&None),
            Kind::FailedSwap { .. } => None,
        }
    }

    fn ends_before(&self, other: &Row) -> bool {
        self.end.is_some_and(|end| end < other.begin)
    }
}

/// The last view, with the numbers of operations and the key that it was made for.
#[derive(Clone, Default, Debug)]
pub struct HistoryCache {
    made_for: ((usize, usize), Option<Bytes>),
    view: Option<Rc<HistoryView>>,
}

impl HistoryCache {
    /// Returns the verdict at the playhead.
    pub fn overall(&mut self, timeline: &Timeline) -> Overall {
        self.view(timeline, &self.made_for.1.clone()).overall.clone()
    }

    /// Returns the view at the playhead.
    pub fn view(&mut self, timeline: &Timeline, chosen: &Option<Bytes>) -> Rc<HistoryView> {
        let wanted = (timeline.operation_counts(), chosen.clone());
        self.view.take_if(|_| self.made_for != wanted);
        self.made_for = wanted;
        self.view.get_or_insert_with(|| Rc::new(HistoryView::new(timeline, chosen))).clone()
    }
}

impl HistoryView {
    /// Returns the rows of each lane. A client whose operations overlap has several lanes.
    pub fn tracks(&self) -> Vec<Vec<usize>> {
        let mut order = Vec::from_iter(self.rows.iter().enumerate());
        order.order_by_key(|(_, row)| (row.client, row.moment));

        let mut tracks: Vec<Vec<usize>> = Vec::new();
        for (nth, row) in order {
            let has_room = |track: &&mut Vec<usize>| {
                track
                    .iter()
                    .map(|it| &self.rows[*it])
                    .all(|it| it.client == row.client && it.ends_before(row))
            };
            match tracks.iter_mut().find(has_room) {
                Some(track) => track.push(nth),
                None => tracks.push(vec![nth]),
            }
        }
        tracks
    }

    /// Of a history without an order, returns two rows: one that had ended before the last read
    /// began and has another value, and that read.
    pub fn stale_read(&self) -> Option<(usize, usize)> {
        if self.is_linearizable != Some(false) {
            return None;
        }
        let rows = || self.rows.iter().enumerate();
        let (nth, read) = rows()
            .filter(|(_, it)| matches!(it.kind, Kind::Read(_)))
            .max_by_key(|(_, it)| it.moment)?;
        let others = rows().filter(|(_, it)| {
            it.ends_before(read) && it.value().is_some() && it.value() != read.value()
        });
        Some((others.max_by_key(|(_, it)| it.moment)?.0, nth))
    }

    /// Without a chosen key, it shows one that has no order, or else the busiest.
    fn new(timeline: &Timeline, chosen: &Option<Bytes>) -> HistoryView {
        let mut keys = if timeline.has_files() { Vec::new() } else { timeline.used_keys() };
        let judged = |key: &Bytes| {
            let operations = timeline.operations(key);
            (key.clone(), judge(&operations, HISTORY_STEPS), operations)
        };
        let is_wrong = |verdict: &Verdict| matches!(verdict, Verdict::NotLinearizable(_));
        let searched = (READ_MAX / timeline.operation_counts().0.max(1)).max(KEYS_SEARCHED);
        let all: Vec<_> = keys.iter().take(searched).map(judged).collect();
        let ordered = all.iter().filter(|it| matches!(it.1, Verdict::Linearizable(_))).count();
        let first = all.into_iter().max_by_key(|it| (is_wrong(&it.1), it.2.len()));
        let overall = match &first {
            Some((key, verdict, _)) if is_wrong(verdict) => Overall::Wrong(key.clone()),
            _ if timeline.has_files() => Overall::Unknown,
            _ => Overall::Ordered(ordered, keys.len()),
        };
        let found = keys.iter().find(|key| chosen.as_ref() == Some(key)).map(judged).or(first);
        let Some((key, verdict, all)) = found else {
            let rows = Vec::new();
            return HistoryView {
                keys,
                key: None,
                overall,
                is_linearizable: None,
                rows,
                hidden: 0,
            };
        };
        keys.truncate(KEYS_MAX);
        keys.extend((!keys.contains(&key)).then(|| key.clone()));
        let (is_linearizable, placed, mut shown) = match verdict {
            Verdict::Linearizable(order) => {
                let open = (0..all.len()).filter(|at| {
                    all[*at].end.is_none() && all[*at].kind != Kind::Expiry && !order.contains(at)
                });
                (
                    Some(true),
                    order.len(),
                    order.iter().copied().chain(open).map(|at| all[at].clone()).collect(),
                )
            }
            Verdict::NotLinearizable(part) => (Some(false), 0, part),
            Verdict::Unknown => (None, 0, all),
        };
        // a proof needs all of its operations
        let most = if is_linearizable == Some(false) { 4 * ROWS_MAX } else { ROWS_MAX };
        let hidden = shown.len().saturating_sub(most);
        shown.drain(..hidden);
        HistoryView {
            keys,
            key: Some(key),
            overall,
            is_linearizable,
            rows: rows(&shown, placed.saturating_sub(hidden)),
            hidden,
        }
    }
}

/// Places the operations. The first `placed` of them take effect in their order, each as early as it can.
fn rows(operations: &[Operation], placed: usize) -> Vec<Row> {
    let times = instants(operations);
    let rank = |time: u64| times.partition_point(|it| *it < time);
    let share = |rank: f64| rank / times.len() as f64;
    let latest = |latest: &mut usize, it: &Operation| {
        *latest = rank(it.begin).max(*latest);
        Some(*latest)
    };
    let gaps: Vec<usize> = operations[..placed].iter().scan(0, latest).collect();
    let instant = |at: usize| {
        let gap = *gaps.get(at)?;
        let (first, end) =
            (gaps.partition_point(|it| *it < gap), gaps.partition_point(|it| *it <= gap));
        Some(share(gap as f64 + (at - first + 1) as f64 / (end - first + 1) as f64))
    };
    let place = |time: u64| share(rank(time) as f64);
    let row = |(at, it): (usize, &Operation)| Row {
        client: it.client,
        kind: it.kind.clone(),
        moment: moment_of(it.begin),
        begin: place(it.begin),
        end: it.end.map(place),
        instant: instant(at),
    };
    operations.iter().enumerate().map(row).collect()
}

const KEYS_MAX: usize = 100;
/// Each key takes a pass over all operations. More keys than `KEYS_SEARCHED` are judged while that reads at most `READ_MAX`.
const KEYS_SEARCHED: usize = 10;
const READ_MAX: usize = 100_000;
const ROWS_MAX: usize = 12;
