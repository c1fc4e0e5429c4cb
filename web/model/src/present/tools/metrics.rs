//! A member's numbers over time, as Prometheus would draw them.

use crate::state::ui::options::Stretch;
use engine::{
    base::{MachineId, Time},
    sim::timeline::{Sample, Timeline, meter::Measured},
};
use std::rc::Rc;

/// The numbers that are drawn, one chart each.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Measure {
    /// In milliseconds, at the leader.
    CommitLatency,
    /// Keys per second.
    Puts,
    /// Entries that are committed but not applied yet.
    Behind,
    SlowWatchers,
    PendingEvents,
    Leases,
    Revision,
    /// Revisions that the database holds.
    Rows,
}

impl Measure {
    pub const ALL: [Measure; 8] = [
        Measure::CommitLatency,
        Measure::Puts,
        Measure::Behind,
        Measure::SlowWatchers,
        Measure::PendingEvents,
        Measure::Leases,
        Measure::Revision,
        Measure::Rows,
    ];

    /// Returns the Prometheus query for this number, or None if etcd 3.5 has no such metric.
    pub fn query(self) -> Option<&'static str> {
        match self {
            Measure::CommitLatency | Measure::Rows => None,
            Measure::Puts => Some("rate(etcd_mvcc_put_total[1s])"),
            Measure::Behind => {
                Some("etcd_server_proposals_committed_total − etcd_server_proposals_applied_total")
            }
            Measure::SlowWatchers => Some("etcd_debugging_mvcc_slow_watcher_total"),
            Measure::PendingEvents => Some("etcd_debugging_mvcc_pending_events_total"),
            Measure::Leases => {
                Some("etcd_debugging_lease_granted_total − etcd_debugging_lease_revoked_total")
            }
            Measure::Revision => Some("etcd_debugging_mvcc_current_revision"),
        }
    }

    /// Returns the value between two samples of a member, taken `apart` from each other. None while
    /// the process is down.
    fn value(self, before: &Measured, after: &Measured, apart: Time) -> Option<f64> {
        let gauges = after.gauges?;
        let count = |number: usize| Some(number as f64);
        match self {
            Measure::CommitLatency => {
                let commits = after.counts.commits - before.counts.commits;
                let waited = after.counts.waited.since(before.counts.waited);
                (commits > 0).then(|| waited.us() as f64 / 1e3 / commits as f64)
            }
            Measure::Puts => {
                let puts = after.counts.puts - before.counts.puts;
                (apart > Time(0)).then(|| puts as f64 * 1e6 / apart.us() as f64)
            }
            Measure::Behind => Some(gauges.committed.saturating_sub(gauges.applied) as f64),
            Measure::SlowWatchers => count(gauges.slow_watchers),
            Measure::PendingEvents => count(gauges.pending_events),
            Measure::Leases => count(gauges.leases),
            Measure::Revision => Some(gauges.revision as f64),
            Measure::Rows => count(gauges.rows),
        }
    }
}

/// The Metrics panel.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct MetricsView {
    /// The range of time that is drawn.
    pub from: Time,
    pub to: Time,
    /// The playhead.
    pub now: Time,
    /// The time and the moment of each sample; a few hundred at most.
    pub looks: Rc<[(Time, u32)]>,
    pub charts: Vec<Chart>,
}

/// One number over time.
#[derive(Clone, PartialEq, Debug)]
pub struct Chart {
    pub measure: Measure,
    /// One value for each of the `looks`.
    pub values: Rc<[Option<f64>]>,
}

/// Samples taken in one second. Rates are calculated over at least that many.
const SECOND: usize = 5;
/// The most points that a chart has.
const POINTS: usize = 300;

impl MetricsView {
    /// Builds the charts of one member around the playhead.
    pub fn new(timeline: &Timeline, member: MachineId, stretch: Stretch) -> MetricsView {
        let (samples, now) = (timeline.samples(), timeline.now());
        let (from, to) = window(samples.last().map_or(now, |last| last.at), now, stretch.span());
        let first = samples.partition_point(|sample| sample.at < from);
        let end = samples.partition_point(|sample| sample.at <= to);
        // always choose the same samples, so that the chart doesn't flicker as time passes
        let every = (end.saturating_sub(first) / POINTS + 1).next_power_of_two();
        let chosen: Vec<usize> = (first..end).filter(|at| at % every == 0).collect();
        let of = |sample: &Sample| sample.members.get(&member).copied().unwrap_or_default();
        let value = |measure: Measure, at: usize| {
            let (before, after) = (&samples[at.saturating_sub(every.max(SECOND))], &samples[at]);
            measure.value(&of(before), &of(after), after.at.since(before.at))
        };
        let charts = Measure::ALL.map(|measure| {
            let values = chosen.iter().map(|at| value(measure, *at)).collect();
            Chart { measure, values }
        });
        let looks = chosen.iter().map(|at| (samples[*at].at, samples[*at].moment)).collect();
        MetricsView { from, to, now, looks, charts: charts.into() }
    }

    /// Returns the position of the last sample at or before a time.
    pub fn look_at(&self, at: Time) -> Option<usize> {
        self.looks.partition_point(|(look, _)| *look <= at).checked_sub(1)
    }

    /// Returns where a time is on the chart, in percent of its width.
    pub fn place(&self, at: Time) -> f64 {
        let whole = self.to.since(self.from).us().max(1) as f64;
        (at.since(self.from).us() as f64 / whole * 100.0).min(100.0)
    }
}

/// Returns the range to draw: `span` long and with the playhead in it, or the whole recording if
/// that's shorter.
fn window(end: Time, now: Time, span: Option<Time>) -> (Time, Time) {
    let whole = end.max(now);
    let Some(span) = span.filter(|span| *span < whole) else { return (Time(0), whole) };
    let newest = whole.since(span);
    if now >= newest {
        return (newest, newest + span);
    }
    let from = now.since(Time(span.us() / 2));
    (from, from + span)
}

impl Chart {
    /// Returns the value of a sample.
    pub fn at(&self, look: Option<usize>) -> Option<f64> {
        *self.values.get(look?)?
    }

    /// Returns the lowest and the highest value.
    pub fn range(&self) -> Option<(f64, f64)> {
        let some = || self.values.iter().flatten().copied();
        some().reduce(f64::min).zip(some().reduce(f64::max))
    }

    /// Returns the top of the chart's scale: 1, 2 or 5 times a power of ten, and never below the highest value.
    pub fn top(&self) -> f64 {
        let most = self.range().map_or(1.0, |(_, most)| most).max(1.0);
        let unit = 10u64.pow((most as u64).ilog10()) as f64;
        [1.0, 2.0, 5.0, 10.0].map(|n| n * unit).into_iter().find(|top| *top >= most).unwrap_or(most)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_window_holds_the_playhead() {
        let s = |s: u64| Time::from_ms(s * 1000);
        assert_eq!(window(s(5), s(5), Some(s(10))), (s(0), s(5)), "a short run fills the picture");
        assert_eq!(window(s(50), s(50), Some(s(10))), (s(40), s(50)));
        assert_eq!(window(s(50), s(44), Some(s(10))), (s(40), s(50)));
        assert_eq!(window(s(50), s(20), Some(s(10))), (s(15), s(25)));
        assert_eq!(window(s(50), s(2), Some(s(10))), (s(0), s(10)));
        assert_eq!(window(s(50), s(2), None), (s(0), s(50)));
    }

    #[test]
    fn a_chart_ends_at_a_round_number() {
        let top =
            |most: f64| Chart { measure: Measure::Rows, values: [None, Some(most)].into() }.top();
        assert_eq!(
            [0.0, 1.0, 3.0, 17.0, 100.0, 101.0].map(top),
            [1.0, 1.0, 5.0, 20.0, 100.0, 200.0]
        );
    }
}
