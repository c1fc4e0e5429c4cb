//! The time that leases have had left, as lines over the time of the run.

use crate::read::inside::leases::Lease;
use account::{
    steps::leases::{LeaseLog, NAMED_KEYS, Primary},
    survey::renewer,
};
use engine::base::stable_sort::Order;
use engine::{
    base::{Bytes, MachineId, Time},
    etcd::lease::{LeaseId, Lessor, lessor::MAX_TTL},
    sim::{ClientId, Machine, MomentId, timeline::Timeline},
};
use std::cmp::Reverse;

/// The chart is this many TTLs wide. It moves on when the present has passed two of them.
const WIDTH_IN_TTLS: u64 = 3;
const PAST_IN_TTLS: u64 = 2;
/// Beside a short lease, a much longer one doesn't set the scale.
pub const MAX_TTL_RATIO: i64 = 4;
/// Of more keepalives than this, the older ones aren't drawn.
const MAX_REFILLS: usize = 200;

pub struct LeaseChart {
    pub start: Time,
    pub end: Time,
    /// Who has counted within it, oldest first.
    pub counters: Vec<Counter>,
    pub lines: Vec<LeaseLine>,
}

#[derive(Clone, Copy)]
pub struct Counter {
    pub member: MachineId,
    pub from: Time,
    /// `None` while it counts.
    pub to: Option<Time>,
}

#[derive(Default)]
pub struct LeaseLine {
    pub id: LeaseId,
    pub name: String,
    pub ttl: i64,
    /// Its first keys, and the number of all.
    pub keys: Vec<Bytes>,
    pub key_count: usize,
    /// One for each leader that has counted it.
    pub stretches: Vec<Stretch>,
    /// By the clock of the leader that counts it now.
    pub left: Option<Time>,
    /// When that is over, in the run's time.
    pub ends: Time,
    pub renewer: Option<ClientId>,
    pub revoked: Option<Time>,
}

pub struct Stretch {
    /// It begins with a new leader, and not with the grant.
    pub is_restart: bool,
    /// At least two.
    pub points: Vec<Sample>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Sample {
    pub at: Time,
    pub left: Time,
}

pub fn seconds(ttl: i64) -> Time {
    Time(ttl.clamp(1, MAX_TTL) as u64 * 1_000_000)
}

impl LeaseChart {
    /// Reads up to `room` leases of a running member: the chosen one, the newest, and one that has just ended.
    pub fn new(
        timeline: &Timeline,
        log: &LeaseLog,
        member: MachineId,
        lessor: &Lessor,
        chosen: Option<LeaseId>,
        room: usize,
    ) -> LeaseChart {
        let mut alive = log.newest_of(lessor);
        alive.order_by_key(|lease| Some(lease.id) != chosen);
        let mut lines: Vec<LeaseLine> = alive
            .iter()
            .take(room)
            .map(|lease| LeaseLine {
                id: lease.id,
                ttl: lease.ttl,
                keys: lease.keys.iter().take(NAMED_KEYS).cloned().collect(),
                key_count: lease.keys.len(),
                renewer: renewer(timeline.world(), lease.id)
                    .filter(|(it, _)| !it.is_paused())
                    .map(|(it, _)| it.id),
                ..LeaseLine::default()
            })
            .collect();
        lines.extend(
            last_revoked(timeline, log, member).filter(|it| lessor.lookup(it.id).is_none()),
        );
        lines.truncate(room);
        lines.order_by_key(|line| Reverse(log.get(line.id).map(|it| it.number)));

        let (start, end) = window(timeline, log, &lines);
        lines.retain(|line| line.revoked.is_none_or(|at| at > start));
        let mut chart = LeaseChart { start, end, counters: Vec::new(), lines };
        for (primary, counter) in counters(timeline, log, member) {
            if counter.to.is_some_and(|to| to <= start) {
                continue;
            }
            chart.counters.push(counter);
            for line in &mut chart.lines {
                line.follow(timeline, log, primary, counter);
            }
        }
        for line in &mut chart.lines {
            line.name = log.name(line.id);
        }
        chart
    }
}

fn time_of(timeline: &Timeline, moment: MomentId) -> Time {
    timeline.moments()[moment as usize].at
}

fn window(timeline: &Timeline, log: &LeaseLog, lines: &[LeaseLine]) -> (Time, Time) {
    let ttls = || lines.iter().map(|line| line.ttl);
    let shortest = ttls().min().unwrap_or(1);
    let unit =
        seconds(ttls().filter(|ttl| ttl / MAX_TTL_RATIO <= shortest).max().unwrap_or(1)).us();
    let grants = lines.iter().map(|line| log.get(line.id).map_or(0, |it| it.granted));
    let first = time_of(timeline, grants.min().unwrap_or(timeline.cursor()).min(timeline.cursor()));

    let overflow = timeline.now().since(first).us().saturating_sub(PAST_IN_TTLS * unit);
    let start = first + Time(overflow.next_multiple_of(unit / 2));
    (start, start + Time(WIDTH_IN_TTLS * unit))
}

/// Returns one counter after the other. Of two at a time, that's the newer one, or the member itself.
fn counters<'a>(
    timeline: &Timeline,
    log: &'a LeaseLog,
    member: MachineId,
) -> Vec<(&'a Primary, Counter)> {
    let mut all: Vec<(&Primary, Counter)> = Vec::new();
    let past = log.primaries.iter().take_while(|it| it.start <= timeline.cursor());
    for primary in past.filter(|it| timeline.world().is_same_history(it.member, member)) {
        let from = time_of(timeline, primary.start);
        let to =
            primary.end.filter(|end| *end <= timeline.cursor()).map(|end| time_of(timeline, end));
        if let Some((_, earlier)) = all.last_mut() {
            earlier.to = Some(earlier.to.map_or(from, |to| to.min(from)));
        }
        all.push((primary, Counter { member: primary.member, from, to }));
        if primary.member == member && to.is_none() {
            break;
        }
    }
    all
}

fn last_revoked(timeline: &Timeline, log: &LeaseLog, member: MachineId) -> Option<LeaseLine> {
    let past =
        &log.revocations[..log.revocations.partition_point(|it| it.moment <= timeline.cursor())];
    let revocation = past.iter().rfind(|it| it.member == member)?;
    let moment = timeline.moment(revocation.moment)?;
    Some(LeaseLine {
        id: revocation.lease,
        ttl: log.get(revocation.lease)?.ttl,
        keys: revocation.names.clone(),
        key_count: revocation.keys as usize,
        revoked: Some(moment.at),
        ..LeaseLine::default()
    })
}

impl LeaseLine {
    /// Adds what one leader has counted.
    fn follow(&mut self, timeline: &Timeline, log: &LeaseLog, primary: &Primary, counter: Counter) {
        let Some(machine) = timeline.world().machine(counter.member) else { return };
        let end = counter.to.into_iter().chain(self.revoked).fold(timeline.now(), Time::min);
        let record = log.get(self.id);
        let is_inherited =
            record.is_none_or(|it| it.granted <= primary.start) && counter.from <= end;
        let given = if is_inherited { primary.time_given(timeline, self.id) } else { None };

        let refills = record.map_or(&[][..], |it| &it.refills);
        let count = refills.partition_point(|it| {
            it.moment <= timeline.cursor() && time_of(timeline, it.moment) <= end
        });
        // what was given has the keepalives of that moment in it
        let first = refills[..count].partition_point(|it| it.moment <= primary.start);
        let given = if count - first > MAX_REFILLS { None } else { given };
        let mut points = Vec::from_iter(given.map(|left| Sample { at: counter.from, left }));
        for refill in refills[first.max(count.saturating_sub(MAX_REFILLS))..count]
            .iter()
            .filter(|it| it.member == counter.member)
        {
            let at = time_of(timeline, refill.moment);
            run_down(&mut points, at, machine);
            points.push(Sample { at, left: seconds(refill.ttl) });
        }
        run_down(&mut points, end, machine);

        if counter.to.is_none() && self.revoked.is_none() {
            self.left = Lease::new(machine, self.id, timeline.now()).and_then(|lease| lease.left);
            self.ends =
                timeline.now() + Time(self.left.unwrap_or_default().us() / speed(machine) * 1000);
        }
        if !points.is_empty() {
            self.stretches.push(Stretch { is_restart: given.is_some(), points });
        }
    }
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
