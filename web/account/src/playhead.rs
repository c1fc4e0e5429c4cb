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
    /// Returns the step that is being told.
    pub fn told_step(self) -> Option<&'a Step> {
        let step = self.nearby.current();
        (self.told == Some(step.moment)).then_some(step)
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
