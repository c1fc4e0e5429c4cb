//! The steps around the playhead, both recorded and foreseen.

use super::{OpenedMember, Step, Steps};
use crate::state::lab::memory;
use engine::sim::timeline::Timeline;

/// Of an action with more steps, only those around the playhead matter to a picture.
const NEARBY_STEPS: usize = 100;

#[derive(Clone, Copy)]
pub struct NearbySteps<'a> {
    pub(crate) timeline: &'a Timeline,
    pub(crate) steps: &'a Steps,
    /// The member whose finer steps are told.
    pub(crate) opened: Option<OpenedMember>,
    /// The next action comes by itself, from pasted lines or from a live cluster.
    pub(crate) is_streaming: bool,
}

impl<'a> NearbySteps<'a> {
    /// Returns the step that the playhead is in.
    pub fn current(self) -> &'a Step {
        let mut past = self.steps.told_up_to(self.timeline.cursor(), self.opened);
        past.next().unwrap_or(&self.steps.all()[0])
    }

    /// Returns the recorded steps of the action at the playhead, or of many, those nearby.
    pub fn of_action(self) -> &'a [Step] {
        let steps = self.steps.of_action(self.timeline.cursor());
        let here = steps.partition_point(|step| step.moment <= self.timeline.cursor());
        &steps[here.saturating_sub(NEARBY_STEPS)..steps.len().min(here + NEARBY_STEPS)]
    }

    /// Returns that action's steps that are still to be recorded, as far as they can be known.
    pub fn foreseen(self) -> &'a [Step] {
        let is_last =
            self.timeline.acts().last().is_none_or(|it| it.moment <= self.timeline.cursor());
        if is_last && !self.is_streaming && memory::can_run_twice(self.timeline.world()) {
            self.steps.foreseen(self.timeline)
        } else {
            &[]
        }
    }

    pub fn next(self) -> Option<&'a Step> {
        let is_told = |step: &&Step| step.is_told(self.opened);
        let recorded = self.steps.told_after(self.timeline.cursor(), self.opened).next();
        recorded.or_else(|| self.foreseen().iter().find(is_told))
    }
}
