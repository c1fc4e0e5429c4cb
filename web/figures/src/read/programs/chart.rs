//! What the programs have believed over time, with what has hindered them and what etcd had meanwhile.

use super::{
    ProgramId, ProgramView,
    belief::Belief,
    history::{ClientHistory, SPAN},
    traffic::Traffic,
};
use crate::{
    read::{Source, store::timed::TimedKey},
    scene::TimeScale,
};
use account::{
    answer::Answer,
    steps::{StepKind, Steps},
    survey::shown_member,
};
use engine::{
    base::{Bytes, Text, Time, stable_sort::Order},
    etcd::{
        etcdctl::example::{Example, Recipe},
        lease::LeaseId,
    },
    sim::{Action, ClientId, Peer, timeline::Timeline},
};

/// The axis is at least this long. At the end of the recording, it grows by this much at a time.
const MIN_SPAN: Time = Time::from_ms(8000);
const GROWTH: Time = Time::from_ms(1000);

#[derive(Clone, PartialEq, Debug)]
pub struct BeliefChart {
    pub scale: TimeScale,
    /// The time that is called 0: when the first program began, while that's in sight.
    pub origin: Time,
    pub lanes: Vec<Lane>,
    pub outages: Vec<Outage>,
    pub keys: Vec<TimedKey>,
    /// The last event that a program may have missed.
    pub milestone: Option<(Time, Milestone)>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Lane {
    pub program: ProgramId,
    pub version: Option<Example>,
    pub stretches: Vec<Stretch>,
    pub writes: Vec<Write>,
    /// Those that its own key has had.
    pub leases: Vec<LeaseId>,
    /// When those were renewed. Only a chart has them.
    pub renewals: Vec<Time>,
    /// The key that a worker writes.
    work: Option<Bytes>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Stretch {
    pub start: Time,
    /// `None` while it lasts.
    pub end: Option<Time>,
    pub sentence: Text,
    pub is_wrong: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Write {
    pub key: Bytes,
    /// When it was answered.
    pub at: Time,
    /// `None` if its comparison has failed.
    pub revision: Option<i64>,
    /// The program had a wrong belief.
    pub is_wrong: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Outage {
    pub peer: Peer,
    pub kind: OutageKind,
    pub start: Time,
    pub end: Option<Time>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OutageKind {
    Down,
    Frozen,
    CutOff,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Milestone {
    LeaseEnded(ClientId),
    Compaction,
    Killed(ClientId),
}

impl Lane {
    pub(super) fn new(belief: &Belief) -> Lane {
        let (stretches, writes, leases, renewals) = Default::default();
        Lane {
            program: belief.program,
            version: belief.version(),
            stretches,
            writes,
            leases,
            renewals,
            work: None,
        }
    }

    pub(super) fn end(&self) -> Option<Time> {
        self.stretches.last()?.end
    }

    /// Notes what its program believes from `now` on, if that still runs.
    pub(super) fn continue_with(&mut self, belief: Option<&Belief>, now: Time) {
        if let Some(work) = belief.and_then(|it| it.work.as_ref()) {
            self.work = Some(work.key.clone());
        }
        if let Some(last) = self.stretches.last_mut().filter(|last| last.end.is_none()) {
            if belief
                .is_some_and(|it| (&it.sentence, it.is_wrong) == (&last.sentence, last.is_wrong))
            {
                return;
            }
            last.end = Some(now);
        }
        self.stretches
            .retain(|it| it.end.is_none_or(|end| end > it.start && now.since(end) < SPAN));
        self.writes.retain(|it| now.since(it.at) < SPAN);
        if let Some(Belief { sentence, is_wrong, .. }) = belief {
            self.stretches.push(Stretch {
                start: now,
                end: None,
                sentence: sentence.clone(),
                is_wrong: *is_wrong,
            });
        }
    }

    /// Notes a request that has just been answered, if it was a put.
    pub(super) fn note_write(&mut self, traffic: &Traffic) {
        let Some(key) = traffic.key.clone().filter(|_| traffic.is_put()) else { return };
        let revision = match traffic.answer() {
            Some(Answer::Ok(_)) => Some(traffic.revision),
            Some(Answer::Failure { .. }) => None,
            Some(Answer::Found { .. } | Answer::Failed { .. }) | None => return,
        };
        let is_wrong = self.stretches.last().is_some_and(|last| last.is_wrong);
        self.writes.push(Write { key, at: traffic.at, revision, is_wrong });
    }

    /// Returns true if a key is what its program is about. The keys of a queue say less than its bars.
    fn is_about(&self, key: &Bytes) -> bool {
        let has_data = |it: &Example| !matches!(it.recipe, Recipe::Election | Recipe::Lock);
        self.work.as_ref() == Some(key)
            || self
                .version
                .filter(has_data)
                .is_some_and(|it| key.starts_with(it.prefix().as_bytes()))
    }
}

impl BeliefChart {
    /// Charts these programs, and those that have ended beside them. Returns `None` if none has had a belief.
    pub fn new(
        source: &Source,
        steps: &Steps,
        history: &ClientHistory,
        shown: &[ProgramView],
        (lane_room, key_room): (usize, usize),
    ) -> Option<BeliefChart> {
        let (timeline, now) = (source.timeline, source.timeline.now());
        let is_running =
            |lane: &&Lane| lane.end().is_none() && shown.iter().any(|it| it.id == lane.program);
        let began = |lane: &Lane| lane.stretches.first().map(|it| it.start);
        let newest = history
            .lanes
            .iter()
            .filter(|it| it.end().is_some() || is_running(it))
            .filter_map(began)
            .max()?;
        let mut lanes = Vec::from_iter(history.lanes.iter().filter(is_running).cloned());
        let ended = history.lanes.iter().rev().filter(|lane| lane.end() > Some(newest));
        lanes.extend(ended.filter(|it| source.omitted.shows_client(it.program.client)).cloned());
        lanes.truncate(lane_room);
        lanes.order_by_key(|lane| (lane.version.map(|it| it.side as u8), lane.program.client));

        let first = lanes.iter().filter_map(began).min()?;
        let start = first.max(now.since(SPAN));
        // a result that's being played is recorded already, so its axis can stand still
        let recorded = timeline.end().min(now + SPAN).since(start).max(MIN_SPAN);
        let scale =
            TimeScale::even(start, start + Time(recorded.us().next_multiple_of(GROWTH.us())));
        for lane in &mut lanes {
            lane.stretches.retain(|it| it.end.is_none_or(|end| end > start));
            lane.writes.retain(|it| it.at >= start);
            // the first refill is the grant
            let refills = lane
                .leases
                .iter()
                .filter_map(|it| steps.leases.get(*it))
                .flat_map(|it| it.refills.iter().skip(1));
            let times = refills
                .filter(|it| it.moment <= timeline.cursor())
                .filter_map(|it| timeline.moment(it.moment));
            lane.renewals = times.map(|moment| moment.at).filter(|at| *at >= start).collect();
        }
        let outages = history.outages.iter().filter(|it| scale.window.overlaps(it.start, it.end));
        Some(BeliefChart {
            origin: if first == start { start } else { Time(0) },
            outages: outages.copied().collect(),
            keys: keys(source, steps, history, &lanes, key_room),
            milestone: milestone(timeline, steps, start, &lanes),
            scale,
            lanes,
        })
    }
}

/// Returns the keys that a lesson lists, or else those that the programs are about.
fn keys(
    source: &Source,
    steps: &Steps,
    history: &ClientHistory,
    lanes: &[Lane],
    room: usize,
) -> Vec<TimedKey> {
    let timeline = source.timeline;
    let mut keys = match &source.figure.cast.keys {
        Some(listed) => Vec::from_iter(listed.iter().map(|key| Bytes::from(key.as_str()))),
        None => {
            let changed =
                history.changes.keys().filter(|key| lanes.iter().any(|lane| lane.is_about(key)));
            lanes.iter().flat_map(|lane| &lane.work).chain(changed).cloned().collect()
        }
    };
    keys.order();
    keys.dedup();
    let store = shown_member(timeline.world()).map(|(_, server)| server.store());
    keys.iter()
        .take(room)
        .map(|key| history.timed_key(store, steps.up_to(timeline.cursor()), key))
        .collect()
}

/// Returns the last event that has made a belief wrong, or else the last one of all.
fn milestone(
    timeline: &Timeline,
    steps: &Steps,
    start: Time,
    lanes: &[Lane],
) -> Option<(Time, Milestone)> {
    let past = steps.up_to(timeline.cursor()).iter().rev().take_while(|step| step.at > start);
    let compactions = past.filter(|step| matches!(step.kind, StepKind::Compacted { .. })).last();
    let lease_ends = lanes.iter().flat_map(|lane| {
        lane.leases.iter().filter_map(|lease| {
            // each member revokes it, and the first of them tells when
            let first = steps.leases.revocations.iter().find(|it| it.lease == *lease)?;
            let at = timeline
                .moment(first.moment)
                .filter(|_| first.moment <= timeline.cursor() && first.keys > 0)?
                .at;
            (at > start).then_some((at, Milestone::LeaseEnded(lane.program.client)))
        })
    });
    let acts = timeline.acts().iter().rev().skip_while(|act| act.moment > timeline.cursor());
    let kills = acts.take_while(|act| act.at > start).filter_map(|act| {
        let Action::Cancel { client, .. } = act.action else { return None };
        Some((act.at, Milestone::Killed(client)))
    });

    let stretches = || lanes.iter().flat_map(|lane| &lane.stretches);
    let has_misled = |at: Time| stretches().any(|it| it.is_wrong && it.start == at);
    let all = compactions
        .map(|step| (step.at, Milestone::Compaction))
        .into_iter()
        .chain(lease_ends)
        .chain(kills);
    all.max_by_key(|(at, _)| (has_misled(*at), *at))
}
