//! One member as Prometheus sees it: whether it answers, its gauges, and what its counters gained between scrapes.

use super::{
    SCRAPE_INTERVAL, minutes,
    series::{Counters, Histogram, Series},
    tally::Tally,
};
use crate::{
    base::{NONE, NodeId, Time},
    etcd::{
        mvcc,
        server::{
            RpcError, Trace,
            trace::{Apply, Database, Leader, Propose},
        },
    },
    sim::{MomentId, What, trace::Machine},
};
use std::collections::VecDeque;

/// What is known about one machine.
#[derive(Clone, Default, Debug)]
pub(super) struct Target {
    pub id: NodeId,
    /// The member isn't in the newest configuration.
    pub is_removed: bool,
    is_running: bool,
    is_paused: bool,
    /// The moment at which the process last started, ended or was paused.
    pub up_changed: MomentId,
    pub has_leader: bool,
    pub leader_changed: MomentId,
    /// The size of the database, and how much of it is in use.
    pub size: u64,
    pub in_use: u64,
    pub quota: crate::etcd::server::Quota,
    pub size_changed: MomentId,
    /// What was counted since the process started.
    pub totals: Counters,
    pub tally: Tally,
    /// What was counted since the last scrape.
    fresh: Counters,
    /// What each of the last scrapes added, oldest first. A restart doesn't clear it, because `rate()` allows for resets.
    scraped: VecDeque<Counters>,
    /// The database's size at each of the last scrapes, oldest first.
    scraped_sizes: VecDeque<u64>,
}

impl Target {
    /// Returns true if the member answers a scrape.
    pub(crate) fn is_up(&self) -> bool {
        self.is_running && !self.is_paused
    }

    /// Counts one observation. For a counter, `took` is zero.
    pub(crate) fn observe(&mut self, series: Series, took: Time, moment: MomentId) {
        let one = Histogram::single(series.bounds(), took, moment);
        if self.is_running {
            self.totals.get_or_default(series).add(&one);
            self.fresh.get_or_default(series).add(&one);
        }
    }

    /// Reads a decision of this member.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other decisions change no metric")]
    pub(crate) fn read(&mut self, what: &What, moment: MomentId) {
        match what {
            What::Server(Trace::Boot(_)) => {
                self.totals.clear();
                self.tally = Tally::default();
                (self.is_running, self.is_paused, self.up_changed) = (true, false, moment);
                (self.has_leader, self.leader_changed) = (false, moment);
            }
            What::Server(trace) => self.read_server(trace, moment),
            What::Machine(Machine::Died(_) | Machine::CrashLost { .. } | Machine::Exited)
                if self.is_running =>
            {
                (self.is_running, self.up_changed) = (false, moment);
            }
            What::Machine(Machine::Paused) => (self.is_paused, self.up_changed) = (true, moment),
            What::Machine(Machine::Resumed { .. }) => self.is_paused = false,
            _ => {}
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other decisions change no metric")]
    fn read_server(&mut self, trace: &Trace, moment: MomentId) {
        self.tally.read(trace);
        let (series, took) = match *trace {
            Trace::Leader(Leader::LeaderChanged { lead, .. }) => {
                (self.has_leader, self.leader_changed) = (lead != NONE, moment);
                if lead == NONE {
                    return;
                }
                (Series::LeaderChanges, Time(0))
            }
            Trace::Database(Database::BatchCommitted { took, sizes: (size, in_use), .. }) => {
                self.resize(size, in_use, moment);
                (Series::BackendCommit, took)
            }
            Trace::Database(Database::DefragFinished { size, in_use, .. }) => {
                return self.resize(size, in_use, moment);
            }
            Trace::Propose(Propose::Handled { method, code, took }) => {
                let code = code.map_or(0, |code| code as u8);
                self.observe(Series::Handled(method, code), Time(0), moment);
                (Series::Handling(method), took)
            }
            Trace::Propose(
                Propose::ProposalLeft { .. }
                | Propose::ProposalForsaken { .. }
                | Propose::RequestTimedOut { .. }
                | Propose::Refused { error: RpcError::ProposalDropped },
            ) => (Series::ProposalsFailed, Time(0)),
            Trace::Apply(Apply::ApplySlow { .. }) => (Series::SlowApplies, Time(0)),
            Trace::Mvcc(mvcc::Trace::KeyPut { .. }) => (Series::Puts, Time(0)),
            _ => return,
        };
        self.observe(series, took, moment);
    }

    fn resize(&mut self, size: u64, in_use: u64, moment: MomentId) {
        if size != self.size {
            self.size_changed = moment;
        }
        (self.size, self.in_use) = (size, in_use);
    }

    /// Ends an interval between two scrapes. The very first scrape has nothing to compare with, so it adds nothing.
    pub(crate) fn scrape(&mut self, is_first: bool) {
        let fresh = std::mem::take(&mut self.fresh);
        self.scraped.push_back(if is_first { Counters::new() } else { fresh });
        if self.scraped.len() > scrapes(LONGEST_WINDOW) {
            self.scraped.pop_front();
        }
        self.scraped_sizes.push_back(self.size);
        if self.scraped_sizes.len() > scrapes(GROWTH_WINDOW) {
            self.scraped_sizes.pop_front();
        }
    }

    /// Returns what the wanted series gained within a window, like `increase()`.
    pub(crate) fn increase(&self, window: Time, is_wanted: &dyn Fn(Series) -> bool) -> Counters {
        let mut gained = Counters::new();
        for scrape in self.scraped.iter().skip(self.scraped.len().saturating_sub(scrapes(window))) {
            for (series, histogram) in scrape.iter().filter(|(series, _)| is_wanted(**series)) {
                gained.get_or_default(*series).add(histogram);
            }
        }
        gained
    }

    /// Returns by how many bytes the database has grown within [`GROWTH_WINDOW`].
    pub(crate) fn growth(&self) -> u64 {
        self.size.saturating_sub(self.scraped_sizes.front().copied().unwrap_or_default())
    }

    /// Returns the size after another [`GROWTH_WINDOW`], by the straight line that fits the last one best (`predict_linear`).
    pub(crate) fn predicted_size(&self) -> u64 {
        let count = self.scraped_sizes.len() as i128;
        // twice the distance from the middle, so that it's a whole number
        let place = |at: i128| 2 * at - (count - 1);
        let (mut sum, mut rise, mut run) = (0, 0, 0);
        for (at, size) in (0..).zip(self.scraped_sizes.iter().map(|size| i128::from(*size))) {
            (sum, rise, run) = (sum + size, rise + place(at) * size, run + place(at) * place(at));
        }
        let then = place(count - 1 + scrapes(GROWTH_WINDOW) as i128);
        if run == 0 { 0 } else { u64::try_from(sum / count + rise * then / run).unwrap_or(0) }
    }
}

fn scrapes(window: Time) -> usize {
    (window.us() / SCRAPE_INTERVAL.us()) as usize
}

/// The longest window in which a rule looks at a counter.
pub(super) const LONGEST_WINDOW: Time = minutes(15);
const GROWTH_WINDOW: Time = minutes(240);
