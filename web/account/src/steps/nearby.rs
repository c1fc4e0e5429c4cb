//! The steps around the playhead, both recorded and foreseen.

use super::{Rank, Step, StepKind, Steps, Zoom};
use crate::survey::can_run_twice;
use engine::{base::MachineId, sim::timeline::Timeline};

/// Of an action with more steps, only those around the playhead matter to a picture.
const NEARBY_STEPS: usize = 100;

#[derive(Clone, Copy)]
pub struct NearbySteps<'a> {
    pub timeline: &'a Timeline,
    pub steps: &'a Steps,
    pub zoom: Zoom,
    /// The next action comes by itself, from pasted lines or from a live cluster.
    pub is_streaming: bool,
}

impl<'a> NearbySteps<'a> {
    /// Returns the step that the playhead is in.
    pub fn current(self) -> &'a Step {
        self.earlier().next().unwrap_or(&self.steps.all()[0])
    }

    /// A recovery's steps are microseconds apart, so other moments may pass between them.
    pub fn has_begun(self, step: &Step) -> bool {
        step.moment <= self.timeline.cursor() && step.at <= self.timeline.now()
    }

    /// Returns the told steps up to the playhead, the newest first.
    pub fn earlier(self) -> impl Iterator<Item = &'a Step> {
        let told = self.steps.told_up_to(self.timeline.cursor(), self.zoom);
        told.skip_while(move |step| !self.has_begun(step))
    }

    /// Returns the told steps that are recorded after the playhead.
    pub fn later(self) -> impl Iterator<Item = &'a Step> {
        let told = self.steps.told_after(self.current().moment.saturating_sub(1), self.zoom);
        told.skip_while(move |step| self.has_begun(step))
    }

    /// Returns the members whose tries to get elected belong to the current step: its own contender
    /// and any rivals. One that has failed stays until the next step.
    pub fn contenders(self) -> Vec<MachineId> {
        let current = self.current();
        if !current.kind.is_unrest() && current.rank != Rank::Action {
            return Vec::new();
        }

        let mut contenders = Vec::new();
        for step in self.of_action().iter().take_while(|it| self.has_begun(it)) {
            if step.kind.begins_try() {
                contenders.push(step.member);
            } else if matches!(step.kind, StepKind::Unelected { .. })
                && step.moment < current.moment
            {
                contenders.retain(|it| *it != step.member);
            }
        }
        contenders.extend(current.contender());
        contenders
    }

    /// Returns true if the very next moment has turns.
    pub fn is_before_turns(self) -> bool {
        let next = self.timeline.cursor() + 1;
        let coming =
            if self.timeline.in_the_past() { self.steps.at(next) } else { self.foreseen() };
        coming.iter().take_while(|step| step.moment == next).any(|step| !step.turns.is_empty())
    }

    /// Returns the recorded steps of the action at the playhead, or of many, those nearby.
    pub fn of_action(self) -> &'a [Step] {
        let steps = self.steps.of_action(self.timeline.cursor());
        let here = steps.partition_point(|step| step.moment <= self.timeline.cursor());
        &steps[here.saturating_sub(NEARBY_STEPS)..steps.len().min(here + NEARBY_STEPS)]
    }

    /// Returns true if a lease has run out since the last action, so that its answer is no longer the news.
    pub fn has_lease_expired(self) -> bool {
        let mut since_action = self.earlier().take_while(|step| step.rank != Rank::Action);
        since_action.any(|step| matches!(step.kind, StepKind::LeaseExpired { .. }))
    }

    /// Returns that action's steps that are still to be recorded, as far as they can be known.
    pub fn foreseen(self) -> &'a [Step] {
        let is_last =
            self.timeline.acts().last().is_none_or(|it| it.moment <= self.timeline.cursor());
        if is_last && !self.is_streaming && can_run_twice(self.timeline.world()) {
            self.steps.foreseen(self.timeline)
        } else {
            &[]
        }
    }

    pub fn next(self) -> Option<&'a Step> {
        let is_told = |step: &&Step| self.steps.tells(step, self.zoom);
        self.later().next().or_else(|| self.foreseen().iter().find(is_told))
    }
}
