//! An open story, and the step that it's at. Several steps can share a moment, so the playhead alone doesn't say that.

use crate::state::{
    lab::{Lab, clock::rest::Beat},
    ui::{Viewpoint, level::Level},
};
use engine::{
    lab::insight::{
        path::{Begun, Followed, begun},
        story::{Step, Story},
    },
    sim::{MomentId, timeline::Timeline},
};

/// An open story.
#[derive(Clone, Debug)]
pub struct StoryCursor {
    pub story: Story,
    /// The number of steps that have happened.
    pub done: usize,
    /// The column shows the reason for the step.
    pub shows_why: bool,
    /// The recording and its last moment, when the story was worked out.
    record_id: u32,
    head: MomentId,
    /// The playhead then, at which the story has its write's fate.
    read_at: MomentId,
}

/// When a story that begins to play goes to its next step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum PlayStart {
    Now,
    /// Once the open step has been read.
    AfterRest,
}

impl StoryCursor {
    /// Opens a story, and leaves the playhead where it is.
    pub fn new(story: Story, lab: &Lab) -> StoryCursor {
        StoryCursor {
            story,
            done: 0,
            shows_why: false,
            record_id: lab.record_id,
            head: lab.timeline().head(),
            read_at: lab.timeline().cursor(),
        }
    }

    /// Opens the story that began at a moment. `done` chooses among the steps at the playhead.
    pub fn at(began: MomentId, done: usize, lab: &Lab) -> Option<StoryCursor> {
        let mut story_cursor = StoryCursor::new(Story::at(lab.timeline(), began)?, lab);
        story_cursor.done = done;
        story_cursor.keep_up(lab);
        Some(story_cursor)
    }

    pub fn viewpoint(&self) -> Viewpoint {
        Viewpoint { level: Level::Member, member: Some(self.story.member) }
    }

    /// The story's first and last moment.
    pub fn moments(&self) -> Option<(MomentId, MomentId)> {
        Some((self.story.steps.first()?.moment, self.story.steps.last()?.moment))
    }

    /// Returns true if a later step is already recorded.
    pub fn has_more(&self) -> bool {
        self.done < self.story.steps.len()
    }

    /// Goes to a step, counted from 0. If it hasn't happened yet, time runs until it does.
    pub fn go(&mut self, step: usize, lab: &mut Lab) {
        if step >= self.story.steps.len() && !self.story.over {
            let here = lab.timeline().cursor();
            if let Some(story) = lab.run_story(self.story.id) {
                self.story = story;
            }
            (self.head, self.read_at) = (lab.timeline().head(), lab.timeline().cursor());
            lab.seek(here);
        }
        if let Some(next) = self.story.steps.get(step) {
            lab.seek(next.moment);
            self.done = step + 1;
        }
    }

    /// Goes to the next step, or to the one before.
    pub fn turn(&mut self, is_forward: bool, lab: &mut Lab) {
        self.go(if is_forward { self.done } else { self.done.saturating_sub(2) }, lab);
    }

    /// Lets the clock go on until `end` steps have happened. `rest_ms` says how long a step stays,
    /// or the picture before the first one.
    pub fn play(
        &mut self,
        end: usize,
        start: PlayStart,
        rest_ms: impl Fn(Option<&Step>) -> f64,
        lab: &mut Lab,
    ) {
        // a replay has just moved the playhead back
        self.keep_up(lab);

        let steps = &self.story.steps;
        lab.play_beats((self.done..end.min(steps.len())).map(|at| {
            let is_due = at == self.done && start == PlayStart::Now;
            let wait_ms = if is_due { 0.0 } else { rest_ms(steps[..at].last()) };
            Beat { wait_ms, moment: steps[at].moment, done: at + 1 }
        }));
    }

    /// Keeps the story in line with the recording and the playhead. Returns false if the recording no longer has it.
    pub fn keep_up(&mut self, lab: &Lab) -> bool {
        let timeline = lab.timeline();
        let end = self.moments().map_or(0, |(_, last)| last);
        let has_early_fate =
            self.story.fate.is_some() && self.read_at < end && end <= timeline.cursor();
        let is_outdated = has_early_fate
            || self.record_id != lab.record_id
            || self.head != timeline.head() && !self.story.over;
        if is_outdated {
            let Some(story) = Story::at(timeline, self.story.id) else { return false };
            let StoryCursor { done, shows_why, .. } = *self;
            *self = StoryCursor { done, shows_why, ..StoryCursor::new(story, lab) };
        }
        // if the playhead was moved, the story is at the last step of its moment
        let step = self.done.checked_sub(1).and_then(|at| self.story.steps.get(at));
        if step.is_none_or(|step| step.moment != timeline.cursor()) {
            self.done = self.story.step_at(timeline.cursor()).map_or(0, |at| at + 1);
        }
        true
    }
}

/// Returns the newest request up to the playhead.
pub fn newest_request(timeline: &Timeline) -> Option<Begun> {
    begun(timeline).find(|begun| matches!(begun.what, Followed::Request { .. }))
}
