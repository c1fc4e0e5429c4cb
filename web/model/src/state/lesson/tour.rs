//! The figure of the modules goes through its story beat by beat. Several steps share one
//! moment, so virtual time would only show the last of them.

use super::session::LessonSession;
use crate::state::{
    lab::Lab,
    story::cursor::{PlayStart, StoryCursor},
};
use engine::lab::lesson::View;
use std::ops::RangeInclusive;

/// The time to follow the request's tile, and to read a short caption.
const STEP_MS: f64 = 2000.0;

impl LessonSession {
    /// Returns true if the picture is the modules, and the file names the step at which it ends.
    pub(crate) fn has_tour(&self) -> bool {
        self.shows(View::Modules)
            && self.step().story_steps[usize::from(self.is_after())].is_some()
            && !self.is_taken_over()
    }

    /// Returns true if a button or a guess plays the tour. Any other one opens at its end.
    pub(crate) fn plays_tour(&self) -> bool {
        self.has_tour() && (self.is_after() || self.written().figure.playback.is_some())
    }

    /// Returns true if the first picture plays a tour, and has the stage.
    pub(crate) fn opens_with_tour(&self) -> bool {
        self.plays_tour() && !self.is_after() && self.tour_range().is_some()
    }

    /// Returns true if that tour has reached its end.
    pub(super) fn has_toured(&self) -> bool {
        let place = self.tour_range().zip(self.story_cursor.as_ref());
        self.opens_with_tour() && place.is_some_and(|(range, cursor)| cursor.done >= *range.end())
    }

    /// Returns the index of the first step of the open story that has this name.
    pub(super) fn story_index(&self, name: Option<&String>) -> Option<usize> {
        let steps = &self.story_cursor.as_ref()?.story.steps;
        steps.iter().position(|step| Some(&step.kind.name()) == name)
    }

    /// Returns the step that the file has the picture begin with. A result goes on from its question.
    pub(crate) fn first_story_step(&self) -> Option<usize> {
        let asked_at = self.step().story_steps[0].as_ref().filter(|_| self.is_after());
        self.story_index(self.figure().from.as_ref()).or(self.story_index(asked_at))
    }

    /// Returns how many of the story's steps have happened at the tour's start, and at its end.
    fn tour_range(&self) -> Option<RangeInclusive<usize>> {
        let named = self.step().story_steps[usize::from(self.is_after())].as_ref();
        let end = self.story_index(named).filter(|_| self.has_tour())? + 1;
        Some(self.first_story_step().map_or(0, |first| end.min(first + 1))..=end)
    }

    /// Goes to the tour's start and plays it, unless it waits for its button.
    pub(super) fn begin_tour(&mut self, lab: &mut Lab, start: PlayStart) {
        let Some(range) = self.tour_range().filter(|_| self.plays_tour()) else { return };
        self.go_in_tour(*range.start(), lab);
        if self.trouble().is_none() {
            self.play_tour(start, lab);
        }
    }

    /// Plays the rest of the tour.
    pub(crate) fn play_tour(&mut self, start: PlayStart, lab: &mut Lab) {
        if let Some((range, cursor)) = self.tour_range().zip(self.story_cursor.as_mut()) {
            cursor.play(*range.end(), start, |_| STEP_MS, lab);
        }
    }

    /// Goes to the tour's end, if the picture has one.
    pub(crate) fn finish_tour(&mut self, lab: &mut Lab) {
        lab.clock.stop_beats();
        if let Some(range) = self.tour_range() {
            self.go_in_tour(*range.end(), lab);
        }
    }

    fn go_in_tour(&mut self, done: usize, lab: &mut Lab) {
        match (&mut self.story_cursor, done.checked_sub(1)) {
            (Some(cursor), Some(step)) => cursor.go(step, lab),
            (Some(StoryCursor { story, done, .. }), None) => {
                lab.seek(story.id);
                *done = 0;
            }
            (None, _) => {}
        }
    }
}
