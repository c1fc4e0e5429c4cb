//! Judges a task. The judge looks at every moment of a run, so its verdict doesn't depend on how
//! fast the run is played, or on when the page looks.
//!
//! A part of a goal has its checkmark while its clause and all of its [`Condition`]s are met. The
//! goal is reached at the first moment at which every part has its checkmark.

use super::Goal;
use crate::{
    lab::{
        insight::key_events::{KeyEvent, KeyObserver},
        script::clause::{
            condition::{Condition, ConditionState},
            predicate::Observation,
        },
    },
    sim::{
        MomentId, Scenario, World,
        timeline::{Act, Timeline},
    },
};

/// Follows one run from the start of its task.
#[derive(Clone, Debug)]
pub struct Judge {
    since: MomentId,
    /// The run so far, to recognize it. The engine is deterministic, so these decide all moments.
    scenario: Scenario,
    acts: Vec<Act>,
    /// A copy of the world at the last moment that was judged.
    world: World,
    cursor: MomentId,
    keys: KeyObserver,
    /// For each part of the goal, its clause and its conditions.
    parts: Vec<Vec<(Condition, ConditionState)>>,
    /// The ticks, from each moment at which they changed.
    ticks: Vec<(MomentId, Vec<bool>)>,
    /// The first condition that can't be met any more, and since when.
    failure: Option<(MomentId, Condition)>,
}

impl Judge {
    /// Judges the moment `since`, at which the task begins.
    pub fn new(goal: &Goal, timeline: &Timeline, since: MomentId) -> Judge {
        let parts = goal.marks.iter().enumerate().map(|(part, (clause, _))| {
            let narrowing = goal.conditions.iter().filter(|it| it.part() == part).cloned();
            let all = [Condition::of_clause(part, clause.clone())].into_iter().chain(narrowing);
            all.map(|condition| (condition, ConditionState::default())).collect()
        });

        let cursor = since.min(timeline.head());
        let world = timeline.world_at(cursor);
        let mut judge = Judge {
            since,
            scenario: timeline.scenario().clone(),
            acts: acts_up_to(timeline, cursor).to_vec(),
            keys: KeyObserver::new(&world),
            world,
            cursor,
            parts: parts.collect(),
            ticks: Vec::new(),
            failure: None,
        };
        judge.observe(timeline, &[]);
        judge
    }

    /// Returns false if this is another run, or if it has taken another course at a moment that's
    /// already judged. It needs a new judge then.
    pub fn fits(&self, timeline: &Timeline, since: MomentId) -> bool {
        self.since == since
            && self.scenario == *timeline.scenario()
            && self.acts == acts_up_to(timeline, self.cursor)
    }

    /// Judges the recorded moments up to `end`, or until the goal is reached.
    pub fn follow(&mut self, timeline: &Timeline, end: MomentId) {
        while self.cursor < end.min(timeline.head()) && self.reached_at().is_none() {
            self.cursor += 1;
            let moment = &timeline.moments()[self.cursor as usize];

            let before = KeyObserver::before(&self.world, moment);
            timeline.repeat(&mut self.world, self.cursor);
            let events = self.keys.after(&self.world, moment, before);
            self.observe(timeline, &events);
        }

        let new_acts = acts_up_to(timeline, self.cursor).iter().skip(self.acts.len());
        self.acts.extend(new_acts.cloned());
    }

    fn observe(&mut self, timeline: &Timeline, events: &[KeyEvent]) {
        let now = Observation { timeline, id: self.cursor, world: &self.world, events };
        let mut ticks = Vec::new();
        for part in &mut self.parts {
            // every condition has to see every moment, so this mustn't stop at one that isn't met
            let mut has_tick = true;
            for (condition, state) in part {
                has_tick &= condition.observe(state, &now);
                if state.is_violated() && self.failure.is_none() {
                    self.failure = Some((self.cursor, condition.clone()));
                }
            }
            ticks.push(has_tick);
        }

        if self.ticks.last().is_none_or(|(_, last)| *last != ticks) {
            self.ticks.push((self.cursor, ticks));
        }
    }

    /// Returns the last moment that was judged.
    pub fn cursor(&self) -> MomentId {
        self.cursor
    }

    /// Returns which parts of the goal had their tick at a moment.
    pub fn ticks_at(&self, moment: MomentId) -> Vec<bool> {
        let earlier = &self.ticks[..self.ticks.partition_point(|(from, _)| *from <= moment)];
        earlier.last().map_or_else(|| vec![false; self.parts.len()], |(_, ticks)| ticks.clone())
    }

    /// Returns the condition that has put the goal out of reach by a moment.
    pub fn failure_at(&self, moment: MomentId) -> Option<&Condition> {
        let (since, condition) = self.failure.as_ref()?;
        (*since <= moment).then_some(condition)
    }

    /// Returns the first moment at which every part had its tick.
    pub fn reached_at(&self) -> Option<MomentId> {
        let (from, ticks) = self.ticks.last()?;
        (!ticks.is_empty() && !ticks.contains(&false)).then_some(*from)
    }
}

fn acts_up_to(timeline: &Timeline, moment: MomentId) -> &[Act] {
    let acts = timeline.acts();
    &acts[..acts.partition_point(|act| act.moment <= moment)]
}
