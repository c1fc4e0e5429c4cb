//! Collects the steps of a path while it's followed.

use super::{
    Begun, Path, Round,
    step::{PathStep, StepKind},
};
use crate::{
    base::Time,
    lab::insight::Answer,
    sim::{Moment, MomentId, timeline::Timeline},
};

/// The steps that were found so far.
pub(super) struct Trail<'a> {
    pub timeline: &'a Timeline,
    /// The moment when the request was last sent, or when the path began.
    pub sent: MomentId,
    pub steps: Vec<PathStep>,
    /// True if no more steps will come.
    pub over: bool,
}

impl<'a> Trail<'a> {
    pub fn new(timeline: &'a Timeline, sent: MomentId) -> Trail<'a> {
        Trail { timeline, sent, steps: Vec::new(), over: false }
    }

    /// Returns the moments after the start, at most `MOMENTS` of them. A path that takes longer isn't followed to its end.
    pub fn moments(&self) -> impl Iterator<Item = (MomentId, &'a Moment)> + use<'a> {
        let (timeline, sent) = (self.timeline, self.sent);
        let end = timeline.head().min(sent + MOMENTS);
        (sent + 1..=end).map_while(move |id| Some((id, timeline.moment(id)?)))
    }

    pub fn step(&mut self, moment: MomentId, since: Time, what: StepKind) {
        let at = self.timeline.moment(moment).map_or(since, |moment| moment.at);
        let later = moment > self.timeline.cursor();
        self.steps.push(PathStep { moment, since: since.min(at), at, later, what });
    }

    /// Returns when the last step ended. Before the first step, returns when the request was sent.
    pub fn before(&self) -> Time {
        self.steps.last().map_or_else(|| self.at(self.sent), |step| step.at)
    }

    /// Returns the time of a moment.
    pub fn at(&self, moment: MomentId) -> Time {
        self.timeline.moment(moment).map_or(Time(0), |moment| moment.at)
    }

    /// Returns the whole path. `waits` says why the path hasn't continued, if it's waiting at the playhead.
    pub fn end(self, begun: Begun, round: Round, waits: Option<Answer>) -> Path {
        let Begun { id, at: from, what } = begun;
        let last = self.steps.last().map_or(from, |step| step.at);
        let now = self.timeline.now();
        Path {
            id,
            what,
            from,
            to: if self.over { last } else { last.max(now) },
            took: if self.over { last } else { now }.since(from),
            over: self.over,
            waits,
            fate: None,
            steps: self.steps,
            round,
        }
    }
}

const MOMENTS: MomentId = 50_000;
