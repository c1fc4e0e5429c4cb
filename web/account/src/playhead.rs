//! Where a run is being watched, and how fast it moves there.

use crate::steps::{NearbySteps, Step};
use engine::{base::Time, sim::MomentId};

#[derive(Clone, Copy)]
pub struct Playhead<'a> {
    pub nearby: NearbySteps<'a>,
    /// The moment of the last step that has been put into words.
    pub told: Option<MomentId>,
    pub motion: Motion,
}

impl<'a> Playhead<'a> {
    /// Returns the step that is being played.
    pub fn told_step(self) -> Option<&'a Step> {
        let step = self.nearby.current();
        (self.told == Some(step.moment)).then_some(step)
    }

    /// Returns the steps whose sentence is due, the newest first. Words go by these, so that they
    /// never say more than the picture has shown.
    pub fn said_steps(self) -> impl Iterator<Item = &'a Step> {
        let nearby = self.nearby;
        let is_silent =
            move |step| nearby.election(step).is_some_and(|it| it.is_vain_question(step));
        nearby.earlier().skip(usize::from(self.awaits_proof())).filter(move |it| !is_silent(it))
    }

    pub fn said_step(self) -> &'a Step {
        self.said_steps().next().unwrap_or_else(|| self.nearby.current())
    }

    /// Returns true until the turn that proves the current step is over. A change takes a while to
    /// fade in, so a sentence that came with it would be ahead.
    fn awaits_proof(self) -> bool {
        if self.motion != Motion::Hold {
            return false;
        }
        let (step, now) = (self.nearby.current(), self.nearby.timeline.now());
        let hold = self.nearby.hold().filter(|hold| hold.told == step);
        hold.is_some_and(|hold| Some(hold.turn(now)) <= step.kind.proof())
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Motion {
    /// The clock holds at a deciding moment.
    Hold,
    Slow,
    /// This much time passes in a hurry.
    Wait(Time),
    LeadIn,
    Usual,
}

impl Motion {
    pub fn is_slow(self) -> bool {
        matches!(self, Motion::Hold | Motion::Slow)
    }
}
