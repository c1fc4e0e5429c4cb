//! The first difference between two runs that matters.
//!
//! Two runs with other latencies differ in every packet, and that explains nothing. So only milestones are compared, such as a new
//! leader or a changed key, and they count as the same if they're at most `SLACK` apart.

use crate::{
    base::{Index, Time},
    etcd::raft::{self, trace::Append},
    sim::{MomentId, Trace, timeline::Timeline},
};
use std::ops::RangeInclusive;

/// How much later a milestone may come in the other run.
pub(crate) const SLACK: Time = Time::from_ms(300);

/// The decisions that are milestones, in addition to a follower that accepts new entries.
pub const MILESTONES: [&str; 14] = [
    "BecamePreCandidate",
    "BecameCandidate",
    "BecameLeader",
    "SteppedDown",
    "ConflictFound",
    "KeyPut",
    "Tombstoned",
    "Revoked",
    "AlarmRaised",
    "RequestEnded",
    "Died",
    "CrashLost",
    "Exited",
    "Restarted",
];

/// A milestone that only one of two runs has.
#[derive(Clone, PartialEq, Debug)]
pub struct Difference {
    /// The index of the run that has it.
    pub side: usize,
    pub moment: MomentId,
    pub at: Time,
    pub trace: Trace,
}

/// Returns the first difference within a time. Both runs should be recorded for [`SLACK`] longer.
pub(crate) fn first(runs: [&Timeline; 2], within: RangeInclusive<Time>) -> Option<Difference> {
    let around = within.start().since(SLACK)..=*within.end() + SLACK;
    let both = runs.map(|run| milestones(run, &around));
    let first_of = |side: usize| {
        let other = &both[1 - side];
        let is_alone = |ours: &&Milestone| {
            let near = other[other.partition_point(|it| it.at + SLACK < ours.at)..].iter();
            !near.take_while(|it| it.at <= ours.at + SLACK).any(|it| is_same(ours.trace, it.trace))
        };
        let found = both[side].iter().filter(|it| within.contains(&it.at)).find(is_alone)?;
        Some(Difference { side, moment: found.moment, at: found.at, trace: found.trace.clone() })
    };
    [0, 1].into_iter().filter_map(first_of).min_by_key(|difference| difference.at)
}

struct Milestone<'a> {
    moment: MomentId,
    at: Time,
    trace: &'a Trace,
}

fn milestones<'a>(run: &'a Timeline, within: &RangeInclusive<Time>) -> Vec<Milestone<'a>> {
    let first = run.moments().partition_point(|moment| moment.at < *within.start());
    let moments = run.moments()[first..].iter().take_while(|moment| moment.at <= *within.end());
    let traces = moments.zip(first as MomentId..).flat_map(|(moment, id)| {
        moment.traces.iter().map(move |trace| Milestone { moment: id, at: moment.at, trace })
    });
    traces.filter(|it| is_milestone(it.trace)).collect()
}

/// Returns true if a decision is a milestone.
pub(crate) fn is_milestone(trace: &Trace) -> bool {
    appended(trace).is_some() || MILESTONES.contains(&trace.what.variant())
}

/// Returns the index of the last entry, if a follower accepts entries.
fn appended(trace: &Trace) -> Option<Index> {
    let (prev, last) = pick!(trace.raft()?, raft::Trace::Append(Append::AppendAccepted { prev, last, .. }) => (prev, *last))?;
    (last > prev.index).then_some(last)
}

/// Entries may travel in other batches, so it's enough if the other follower gets at least as far.
fn is_same(ours: &Trace, theirs: &Trace) -> bool {
    let both = appended(ours).zip(appended(theirs));
    ours.member == theirs.member
        && both.map_or_else(|| ours.what == theirs.what, |(ours, theirs)| theirs >= ours)
}
