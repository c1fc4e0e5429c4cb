//! The maintenance that a server does by itself, and the loop that compacts old revisions, after `api/v3compactor/periodic.go`
//! and `revision.go`. Every member runs the loop, but only the leader requests compactions.

use crate::{
    base::Time,
    etcd::server::{Cx, Limits, Quota, Timer, TimerToken, trace},
};
use std::collections::VecDeque;

/// Etcd's flags for automatic maintenance.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Upkeep {
    /// `--auto-compaction-mode` and `--auto-compaction-retention`
    pub auto_compaction: AutoCompaction,
    /// `--experimental-watch-progress-notify-interval`
    pub progress_interval: Time,
    /// `--experimental-enable-lease-checkpoint`: the leader records the remaining time of long leases.
    pub lease_checkpoint: bool,
    /// `--experimental-enable-lease-checkpoint-persist`: the recorded time survives a restart.
    pub lease_checkpoint_persist: bool,
    /// `--quota-backend-bytes`
    pub quota: Quota,
    /// `--experimental-initial-corrupt-check`
    pub initial_corrupt_check: bool,
    /// `--experimental-corrupt-check-time`
    pub corrupt_check_time: Option<Time>,
    /// `--experimental-compact-hash-check-time`, if `--experimental-compact-hash-check-enabled` is set.
    pub compact_hash_check_time: Option<Time>,
    pub limits: Limits,
    /// `--max-wals`: released segments of the log are deleted while there are more files than this. 0 keeps them all.
    pub max_wals: u64,
}

impl Default for Upkeep {
    fn default() -> Upkeep {
        Upkeep {
            auto_compaction: AutoCompaction::Off,
            progress_interval: Time::from_ms(600_000),
            lease_checkpoint: false,
            lease_checkpoint_persist: false,
            quota: Quota::default(),
            initial_corrupt_check: false,
            corrupt_check_time: None,
            compact_hash_check_time: None,
            limits: Default::default(),
            max_wals: 5,
        }
    }
}

/// How much history automatic compaction keeps.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub enum AutoCompaction {
    /// Keep everything.
    #[default]
    Off,
    /// Keep the history of this period.
    Periodic(Time),
    /// Keep this many revisions.
    Revision(i64),
}

impl AutoCompaction {
    /// Returns the time between two checks of the revision (`getRetryInterval`, `revInterval`), or `None` if automatic compaction
    /// is off.
    fn interval(self) -> Option<Time> {
        match self {
            AutoCompaction::Off => None,
            AutoCompaction::Periodic(period) => Some(Time((period.min(HOUR).us() / 10).max(1))),
            AutoCompaction::Revision(_) => Some(REVISION_INTERVAL),
        }
    }
}

/// The compaction loop of one process.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub(crate) struct Compactor {
    mode: AutoCompaction,
    timer: Option<TimerToken>,
    /// The revision at each check. The first one is as old as the period.
    revisions: VecDeque<i64>,
    /// The start of the current period.
    since: Time,
    /// True after the first compaction. From then on, the loop compacts at least every hour.
    is_running: bool,
    /// The revision of the last compaction.
    previous: i64,
}

impl Compactor {
    pub(crate) fn new(mode: AutoCompaction, clock: Time) -> Compactor {
        Compactor { mode, since: clock, ..Compactor::default() }
    }

    /// Returns the revision to compact at, if a compaction is due.
    fn due(&mut self, clock: Time, current: i64) -> Option<i64> {
        match self.mode {
            AutoCompaction::Off => None,
            AutoCompaction::Periodic(period) => {
                let wait = if self.is_running { period.min(HOUR) } else { period };
                if clock.since(self.since) < wait {
                    return None;
                }
                self.is_running = true;
                self.revisions.front().copied()
            }
            AutoCompaction::Revision(kept) => {
                Some(current - kept).filter(|at| *at > 0 && *at != self.previous)
            }
        }
    }

    /// Records the store's `current` revision and schedules the next check.
    pub(crate) fn check_later(&mut self, cx: &mut Cx<'_>, current: i64) {
        let Some(interval) = self.mode.interval() else { return };
        if let AutoCompaction::Periodic(period) = self.mode {
            self.revisions.push_back(current);
            let kept = (period.us() / interval.us() + 1) as usize;
            self.revisions.drain(..self.revisions.len().saturating_sub(kept));
        }
        self.timer = Some(cx.set_timer(Timer::AutoCompact, interval));
    }

    /// Returns the revision to propose, if a compaction is due and this member is the leader. Otherwise checks again later.
    pub(crate) fn check(&mut self, cx: &mut Cx<'_>, is_leader: bool, current: i64) -> Option<i64> {
        self.timer = None;
        let due = if is_leader { self.due(cx.clock, current) } else { None };
        let due = due.filter(|at| !(cx.release.skips_idle_compaction() && *at == self.previous));
        if due.is_none() {
            self.check_later(cx, current);
        }
        due
    }

    /// Records a compaction that was requested at `since`.
    pub(crate) fn compacted(&mut self, cx: &mut Cx<'_>, revision: i64, since: Time) {
        let took = cx.now.since(since);
        cx.trace(|| trace::Publish::AutoCompacted { revision, took });
        (self.since, self.previous) = (cx.clock, revision);
    }
}

const HOUR: Time = Time::from_ms(3_600_000);
const REVISION_INTERVAL: Time = Time::from_ms(300_000);

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE: u64 = 60_000;

    #[test]
    fn periodic_compaction_keeps_the_history_of_a_period() {
        let period = AutoCompaction::Periodic(Time::from_ms(120 * MINUTE));
        assert_eq!(period.interval(), Some(Time::from_ms(6 * MINUTE)));
        let mut compactor = Compactor::new(period, Time(0));
        compactor.revisions.extend([4, 9]);
        assert_eq!(compactor.due(Time::from_ms(119 * MINUTE), 20), None);
        assert_eq!(compactor.due(Time::from_ms(120 * MINUTE), 20), Some(4));
        // after the first compaction, an hour is enough
        compactor.since = Time::from_ms(120 * MINUTE);
        assert_eq!(compactor.due(Time::from_ms(179 * MINUTE), 20), None);
        assert_eq!(compactor.due(Time::from_ms(180 * MINUTE), 20), Some(4));
    }

    #[test]
    fn compaction_by_revision_keeps_that_many_revisions() {
        let mut compactor = Compactor::new(AutoCompaction::Revision(10), Time(0));
        assert_eq!(compactor.due(Time(0), 10), None, "there is nothing before");
        assert_eq!(compactor.due(Time(0), 15), Some(5));
        compactor.previous = 5;
        assert_eq!(compactor.due(Time(0), 15), None, "nothing was written since");
    }
}
