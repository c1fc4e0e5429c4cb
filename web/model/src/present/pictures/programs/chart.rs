//! *Who believed what*: the programs' beliefs along one axis of time, with the faults and with what
//! etcd had.

use super::{
    ProgramId,
    history::{ClientHistory, SPAN},
};
use crate::{stable_sort::Order, state::lab::Lab};
use account::steps::{Rank, StepKind};
use engine::{
    base::{Bytes, Text, Time},
    etcd::etcdctl::example::Example,
    sim::{Action, ClientId},
};

const LANES_MAX: usize = 5;
/// At the end of the recording, the axis grows by this much at a time.
const GROWTH: Time = Time::from_ms(2000);

#[derive(Clone, PartialEq, Debug)]
pub struct BeliefChart {
    pub start: Time,
    pub now: Time,
    pub end: Time,
    pub lanes: Vec<Lane>,
    pub faults: Vec<Stretch>,
    /// The last event that a program may have missed.
    pub milestone: Option<(Time, Milestone)>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Lane {
    pub subject: LaneSubject,
    pub stretches: Vec<Stretch>,
}

#[derive(Clone, PartialEq, Debug)]
pub enum LaneSubject {
    Program(ProgramId, Option<Example>),
    /// The workers' count.
    Key(Bytes),
    /// The keys that the caches copy.
    Store,
    Fault,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Stretch {
    pub start: Time,
    /// `None` while it lasts.
    pub end: Option<Time>,
    pub text: Text,
    pub is_wrong: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Milestone {
    LeaseEnded,
    Compaction,
    Killed(ClientId),
}

impl Lane {
    pub(super) fn end(&self) -> Option<Time> {
        self.stretches.last()?.end
    }

    /// Notes what the lane has from `now` on.
    pub(super) fn continue_with(&mut self, present: Option<(&Text, bool)>, now: Time) {
        if let Some(last) = self.stretches.last_mut().filter(|last| last.end.is_none()) {
            if present == Some((&last.text, last.is_wrong)) {
                return;
            }
            last.end = Some(now);
        }
        self.stretches
            .retain(|it| it.end.is_none_or(|end| end > it.start && now.since(end) < SPAN));
        if let Some((text, is_wrong)) = present {
            self.stretches.push(Stretch { start: now, end: None, text: text.clone(), is_wrong });
        }
    }

    /// Returns when the wrong beliefs at its end began.
    pub(super) fn wrong_since(&self) -> Option<Time> {
        self.stretches.iter().rev().take_while(|it| it.is_wrong).last().map(|it| it.start)
    }
}

impl BeliefChart {
    /// Charts these programs. Without any, it charts those that have ended last.
    pub(super) fn new(
        lab: &Lab,
        history: &ClientHistory,
        shown: &[ProgramId],
    ) -> Option<BeliefChart> {
        let program = |lane: &Lane| {
            if let LaneSubject::Program(id, _) = lane.subject { Some(id) } else { None }
        };
        let programs = history.lanes.iter().filter(|lane| program(lane).is_some());
        let last_end = programs.clone().map(Lane::end).max_by_key(|end| (end.is_none(), *end))?;
        let is_shown = |lane: &&Lane| match last_end {
            Some(_) => lane.end() == last_end,
            None => program(lane).is_some_and(|id| shown.contains(&id)),
        };
        let mut lanes: Vec<Lane> = programs.filter(is_shown).take(LANES_MAX).cloned().collect();

        let (timeline, now) = (lab.timeline(), lab.timeline().now());
        let first =
            lanes.iter().filter_map(|lane| lane.stretches.first()).map(|it| it.start).min()?;
        let start = first.max(now.since(SPAN));
        // a result that's being played is recorded already, so its axis can stand still
        let recorded = timeline.end().min(now + SPAN).since(start);
        let end = start + Time(recorded.us().div_ceil(GROWTH.us()).max(1) * GROWTH.us());

        let is_about_store = |lane: &&Lane| {
            matches!(lane.subject, LaneSubject::Key(_) | LaneSubject::Store)
                && lane.end() == last_end
        };
        lanes.extend(history.lanes.iter().rfind(is_about_store).cloned());
        lanes.order_by_key(|lane| match lane.subject {
            LaneSubject::Program(id, example) => {
                (false, example.map(|it| it.side as u8), id.client)
            }
            LaneSubject::Key(_) | LaneSubject::Store | LaneSubject::Fault => (true, None, 0),
        });

        let faults = history.lanes.iter().filter(|lane| lane.subject == LaneSubject::Fault);
        let mut faults: Vec<Stretch> = faults.flat_map(|lane| lane.stretches.clone()).collect();
        for stretches in lanes.iter_mut().map(|lane| &mut lane.stretches).chain([&mut faults]) {
            stretches.retain(|it| it.end.is_none_or(|end| end > start));
        }
        let milestone = milestone(lab, start, &lanes);
        Some(BeliefChart { start, now, end, lanes, faults, milestone })
    }
}

/// Returns the last event that has made a belief wrong, or else the last one of all.
fn milestone(lab: &Lab, start: Time, lanes: &[Lane]) -> Option<(Time, Milestone)> {
    let timeline = lab.timeline();
    let steps = lab.steps().up_to(timeline.cursor()).iter().rev();
    let of_steps = steps.take_while(|step| step.at > start).filter_map(|step| {
        if matches!(step.kind, StepKind::LeaseRevoked { keys: 1.. }) && step.rank != Rank::Joined {
            Some((step.at, Milestone::LeaseEnded))
        } else {
            matches!(step.kind, StepKind::Compacted { .. })
                .then_some((step.at, Milestone::Compaction))
        }
    });
    let acts = timeline.acts().iter().rev().skip_while(|act| act.moment > timeline.cursor());
    let kills = acts.take_while(|act| act.at > start).filter_map(|act| {
        let Action::Cancel { client, .. } = act.action else { return None };
        Some((act.at, Milestone::Killed(client)))
    });

    let stretches = || lanes.iter().flat_map(|lane| &lane.stretches);
    let has_misled = |at: Time| stretches().any(|it| it.is_wrong && it.start == at);
    of_steps.chain(kills).max_by_key(|(at, _)| (has_misled(*at), *at))
}
