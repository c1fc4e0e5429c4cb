//! The steps around the playhead, both recorded and foreseen.

use super::{Rank, Step, StepKind, Steps, Zoom};
use crate::survey::can_run_twice;
use engine::{
    base::MachineId,
    sim::{MomentId, timeline::Timeline},
};

/// Of an action with more steps, only those around the playhead matter to a picture.
const NEARBY_STEPS: usize = 100;

#[derive(Clone, Copy)]
pub struct NearbySteps<'a> {
    pub timeline: &'a Timeline,
    pub steps: &'a Steps,
    pub zoom: Zoom,
    /// The next action comes by itself, from pasted lines or from a live cluster.
    pub is_streaming: bool,
    /// All tries of an election that fail are one step.
    pub sums_up_elections: bool,
}

impl<'a> NearbySteps<'a> {
    /// Returns the step that the playhead is in.
    pub fn current(self) -> &'a Step {
        self.earlier().next().unwrap_or(&self.steps.all()[0])
    }

    /// Returns true if a step gets time of its own.
    pub fn tells(self, step: &Step) -> bool {
        let rank = self.election(step).map_or(step.rank, |election| election.rank(step));
        step.is_told_as(rank, self.zoom) && !self.steps.muted.has(step, self.zoom)
    }

    /// A recovery's steps are microseconds apart, so other moments may pass between them.
    pub fn has_begun(self, step: &Step) -> bool {
        step.moment <= self.timeline.cursor() && step.at <= self.timeline.now()
    }

    /// Returns the told steps up to the playhead, the newest first.
    pub fn earlier(self) -> impl Iterator<Item = &'a Step> {
        let told = self.steps.heads_up_to(self.timeline.cursor()).filter(move |it| self.tells(it));
        told.skip_while(move |step| !self.has_begun(step))
    }

    /// Returns the told steps that are recorded after the playhead.
    pub fn later(self) -> impl Iterator<Item = &'a Step> {
        let heads = self.steps.heads_after(self.current().moment.saturating_sub(1));
        heads.filter(move |it| self.tells(it)).skip_while(move |step| self.has_begun(step))
    }

    /// Returns the members whose tries to get elected belong to the current step: its own contender
    /// and any rivals. A verdict has none, because their tallies would be mixed up with its own.
    pub fn contenders(self) -> Vec<MachineId> {
        let current = self.current();
        if !current.kind.is_unrest() && current.rank != Rank::Action {
            return Vec::new();
        }
        if let StepKind::Unelected { .. } = current.kind {
            return vec![current.member];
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

    /// Returns true if something else than a request has begun after a moment.
    pub fn has_news_since(self, moment: MomentId) -> bool {
        let mut later = self.earlier().take(NEARBY_STEPS).take_while(|step| step.moment > moment);
        later.any(|step| !step.kind.is_routine() && !matches!(step.kind, StepKind::Failed { .. }))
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
        self.later().next().or_else(|| self.foreseen().iter().find(|step| self.tells(step)))
    }
}
