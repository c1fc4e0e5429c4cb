//! The part of a run that a lesson's step plays when it opens.

use super::question::fit_cues;
use crate::state::{
    lab::{Excerpt, Lab, clock::pace::Cue},
    ui::Viewpoint,
};
use account::steps::Zoom;
use engine::{base::Time, lab::lesson::Playback, sim::MomentId};
use std::ops::RangeInclusive;

/// A clip begins this long before its first step, and the one before it ends there. The message
/// that leads to the step is then still to be seen.
pub const MARGIN: Time = Time::from_ms(4);

/// Each end is a moment, and a time before the next moment.
#[derive(Clone, Copy, Debug)]
pub struct Clip {
    start: (MomentId, Time),
    end: (MomentId, Time),
    zoom: Zoom,
}

impl Clip {
    /// Returns the clip of a scene that `began` at a moment, and has this end.
    pub(super) fn new(
        lab: &Lab,
        began: MomentId,
        end: (MomentId, Time),
        playback: Playback,
        viewpoint: Viewpoint,
    ) -> Clip {
        let moments = lab.timeline().moments();
        let zoom = viewpoint.level.zoom(viewpoint.member);
        let mut start = (began, moments[began as usize].at);

        if playback == Playback::LastAction {
            let after = began.max(lab.steps().of_action(end.0)[0].moment.saturating_sub(1));
            let first = lab.steps().told_after(after, zoom).next();
            if let Some(first) = first.filter(|step| step.moment <= end.0) {
                let at = first.at.since(MARGIN).max(start.1);
                let earlier = moments.partition_point(|moment| moment.at < at) as MomentId;
                start = (earlier.saturating_sub(1).max(began), at);
            }
        }
        Clip { start, end, zoom }
    }

    /// Returns the clip that plays this much time up to the same end.
    pub(super) fn of_last(self, span: Time, lab: &Lab) -> Clip {
        let at = self.end.1.since(span);
        let after = lab.timeline().moments().partition_point(|moment| moment.at <= at) as MomentId;
        Clip { start: (after.saturating_sub(1).min(self.end.0), at), ..self }
    }

    /// Returns a clip that has only this one's last picture.
    pub(super) fn still(self) -> Clip {
        Clip { start: self.end, ..self }
    }

    /// Plays the rest of it, or else all of it again.
    pub fn play(self, lab: &mut Lab) {
        if !(self.start..self.end).contains(&position(lab)) {
            self.rewind(lab);
        }
        lab.play_excerpt(self.excerpt(lab));
    }

    pub(super) fn span(self) -> RangeInclusive<(MomentId, Time)> {
        self.start..=self.end
    }

    pub(super) fn excerpt(self, lab: &Lab) -> Excerpt {
        let steps = lab.steps().told_after(self.start.0, self.zoom);
        let cues = steps.take_while(|step| step.moment <= self.end.0).map(Cue::of).collect();
        let cues = fit_cues(cues, self.start.1, self.end.1);
        Excerpt { cues, end: self.end.0, end_at: Some(self.end.1) }
    }

    pub fn rewind(self, lab: &mut Lab) {
        lab.go_to(self.start.0, self.start.1);
    }

    pub fn skip(self, lab: &mut Lab) {
        lab.go_to(self.end.0, self.end.1);
    }

    pub fn is_over(self, lab: &Lab) -> bool {
        position(lab) == self.end && !lab.clock.playback.playing
    }
}

fn position(lab: &Lab) -> (MomentId, Time) {
    (lab.timeline().cursor(), lab.timeline().now())
}
