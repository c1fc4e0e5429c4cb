//! The time that a lease has had left, as each leader has counted it.

use super::lease::ChosenLease;
use crate::{read::inside::leases::Lease, scene::TimeScale};
use account::steps::{
    StepKind, Steps,
    leases::{LeaseLog, Primary},
};
use engine::{
    base::{MachineId, Term, Time},
    etcd::lease::lessor::MAX_TTL,
    sim::{Machine, MomentId, timeline::Timeline},
};

/// The axis has room for one change of leader, in tenths of the TTL. It grows up to a limit, and then moves on.
const MIN_WIDTH_TENTHS: u64 = 22;
const MAX_WIDTH_TENTHS: u64 = 60;
const GROWTH_TENTHS: u64 = 5;
/// Of more keepalives than this, the older ones aren't drawn.
const MAX_REFILLS: usize = 200;

pub struct Lifetime {
    pub granted: Time,
    pub scale: TimeScale,
    /// One for each leader that has counted within the scale, the oldest first.
    pub countdowns: Vec<Countdown>,
}

pub struct Countdown {
    pub member: MachineId,
    pub term: Term,
    /// It begins with a new leader, and not with the grant.
    pub is_restart: bool,
    /// At least two.
    pub points: Vec<Sample>,
    pub end: CountdownEnd,
    /// When its last point would reach zero, in the run's time.
    pub runs_out: Time,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CountdownEnd {
    Running,
    Crashed,
    Demoted,
    Revoked,
}

impl Lifetime {
    /// Reads a lease in the cluster of this member.
    pub fn read(
        timeline: &Timeline,
        steps: &Steps,
        member: MachineId,
        lease: &ChosenLease,
    ) -> Lifetime {
        let (log, now) = (&steps.leases, timeline.now());
        let granted =
            time_of(timeline, log.get(lease.id).map_or(0, |it| it.granted).min(timeline.cursor()));
        let leaders = leaders(timeline, log, member).into_iter();
        let mut countdowns = Vec::from_iter(leaders.filter_map(|(primary, until)| {
            Countdown::read(timeline, steps, lease, primary, until)
        }));

        let running = countdowns.last().filter(|it| it.end == CountdownEnd::Running);
        let last = lease.revoked.unwrap_or(running.map_or(now, |it| it.runs_out.max(now)));
        let tenth = seconds(lease.ttl).us() / 10;
        let tenths = (last.since(granted).us().div_ceil(tenth) + 1).max(MIN_WIDTH_TENTHS);
        let tenths = MIN_WIDTH_TENTHS + (tenths - MIN_WIDTH_TENTHS).next_multiple_of(GROWTH_TENTHS);
        let [from, to] = [tenths.saturating_sub(MAX_WIDTH_TENTHS), tenths]
            .map(|it| Time(granted.us().saturating_add(it.saturating_mul(tenth))));

        countdowns.retain(|it| it.last().at > from || it.end == CountdownEnd::Running);
        Lifetime { granted, scale: TimeScale::even(from, to), countdowns }
    }
}

/// Returns one leader after the other, each with the time at which it stopped counting. Of two at a time,
/// that's the newer one, or the member itself.
fn leaders<'a>(
    timeline: &Timeline,
    log: &'a LeaseLog,
    member: MachineId,
) -> Vec<(&'a Primary, Option<Time>)> {
    let mut all: Vec<(&Primary, Option<Time>)> = Vec::new();
    let past = log.primaries.iter().take_while(|it| it.start <= timeline.cursor());
    for primary in past.filter(|it| timeline.world().is_same_history(it.member, member)) {
        let from = time_of(timeline, primary.start);
        let until =
            primary.end.filter(|end| *end <= timeline.cursor()).map(|end| time_of(timeline, end));
        if let Some((_, earlier)) = all.last_mut() {
            *earlier = Some(earlier.map_or(from, |until| until.min(from)));
        }
        all.push((primary, until));
        if primary.member == member && until.is_none() {
            break;
        }
    }
    all
}

impl Countdown {
    /// Returns `None` for a leader that hasn't counted this lease.
    fn read(
        timeline: &Timeline,
        steps: &Steps,
        lease: &ChosenLease,
        primary: &Primary,
        until: Option<Time>,
    ) -> Option<Countdown> {
        let (member, from) = (primary.member, time_of(timeline, primary.start));
        let (machine, record) = (timeline.world().machine(member)?, steps.leases.get(lease.id));
        let end = until.into_iter().chain(lease.revoked).fold(timeline.now(), Time::min);
        let is_inherited = record.is_none_or(|it| it.granted <= primary.start) && from <= end;

        let refills = record.map_or(&[][..], |it| &it.refills);
        let count = refills.partition_point(|it| {
            it.moment <= timeline.cursor() && time_of(timeline, it.moment) <= end
        });
        // what was given has the keepalives of that moment in it
        let first = refills[..count].partition_point(|it| it.moment <= primary.start);
        let given = if is_inherited && count - first <= MAX_REFILLS {
            primary.time_given(timeline, lease.id)
        } else {
            None
        };
        let mut points = Vec::from_iter(given.map(|left| Sample { at: from, left }));
        let own = refills[first.max(count.saturating_sub(MAX_REFILLS))..count].iter();
        for refill in own.filter(|it| it.member == member) {
            let at = time_of(timeline, refill.moment);
            run_down(&mut points, at, machine);
            points.push(Sample { at, left: seconds(refill.ttl) });
        }
        run_down(&mut points, end, machine);
        let last = points.last_mut()?;

        let mut closing = primary
            .end
            .into_iter()
            .flat_map(|end| steps.up_to(end).iter().rev().take_while(move |it| it.moment == end));
        let end = if lease.revoked == Some(end) {
            CountdownEnd::Revoked
        } else if until.is_none() {
            // its clock may have had other speeds, so the member knows better
            last.left =
                Lease::new(machine, lease.id, end).and_then(|it| it.left).unwrap_or(last.left);
            CountdownEnd::Running
        } else if closing.any(|it| {
            it.member == member && matches!(it.kind, StepKind::Crashed | StepKind::Stopped)
        }) {
            CountdownEnd::Crashed
        } else {
            CountdownEnd::Demoted
        };
        let runs_out = Time(
            last.at.us().saturating_add((last.left.us() / speed(machine)).saturating_mul(1000)),
        );
        Some(Countdown {
            member,
            term: primary.term,
            is_restart: given.is_some(),
            points,
            end,
            runs_out,
        })
    }

    pub fn last(&self) -> Sample {
        self.points[self.points.len() - 1]
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Sample {
    pub at: Time,
    pub left: Time,
}

pub fn seconds(ttl: i64) -> Time {
    Time(ttl.clamp(1, MAX_TTL) as u64 * 1_000_000)
}

fn time_of(timeline: &Timeline, moment: MomentId) -> Time {
    timeline.moments()[moment as usize].at
}

/// Returns the milliseconds that pass for a machine's leases in a second. At 0, only its ticks stop.
fn speed(machine: &Machine) -> u64 {
    if machine.clock_per_mille == 0 { 1000 } else { machine.clock_per_mille.into() }
}

/// Continues a line until `at`, at the speed that the machine's clock has now.
fn run_down(points: &mut Vec<Sample>, at: Time, machine: &Machine) {
    let Some(&last) = points.last() else { return };
    let per_mille = speed(machine);
    let passed = Time(at.since(last.at).us() * per_mille / 1000);
    if passed > last.left {
        points
            .push(Sample { at: last.at + Time(last.left.us() * 1000 / per_mille), left: Time(0) });
    }
    points.push(Sample { at, left: last.left.since(passed) });
}
