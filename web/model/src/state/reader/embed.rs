//! The lesson's name and the step numbers in an iframe's messages.
//!
//! Slides that were written for an earlier release have its names and numbers in their scripts. So
//! an iframe that was opened with an old name takes and reports those.

use super::Reader;
use crate::state::{learn::library::Library, msg::LessonMsg, persistence::Storage, stage::Stage};
use engine::lab::lesson::{Step, course::CHALLENGES};

impl Reader<'_> {
    /// Opens the step that the outer page asks for, counted from 0, if it exists.
    pub(crate) fn open_posted_step(&mut self, step: usize) {
        let Some((name, _)) = old_address(self.stage, self.storage) else {
            return self.update_lesson(LessonMsg::Go(step));
        };
        let name = name.to_owned();
        if let Some(session) = self.navigator().find_step(&name, step) {
            self.navigator().open_step(session, None);
        }
    }
}

/// Returns what a frame reports: the lesson's name, its step counted from 1, and its number of
/// steps.
pub(crate) fn reported_step(
    stage: &Stage,
    storage: &Storage,
    library: &Library,
) -> Option<(String, usize, usize)> {
    let session = stage.guide.below_story().session()?;
    if let Some(at) = session.challenge {
        return Some((CHALLENGES.into(), at + 1, library.named(CHALLENGES)?.steps.len()));
    }
    let Some((name, number)) = old_address(stage, storage) else {
        let lesson = &session.lesson;
        let step = stage.section_elsewhere().map_or(session.step, |(step, _)| step);
        return Some((lesson.name.clone(), step + 1, lesson.steps.len()));
    };

    // the steps of one old lesson may be in several of today's
    let steps = library.lessons().iter().flat_map(|lesson| &lesson.steps);
    let count = steps.filter_map(|step| old_number(step, name)).max()?;
    Some((name.into(), number, count))
}

/// Returns the open step's old name and number, if the link has used that name.
fn old_address<'a>(stage: &Stage, storage: &'a Storage) -> Option<(&'a str, usize)> {
    let name = storage.visit.linked_lesson.as_deref()?;
    let session = stage.guide.below_story().session().filter(|session| session.is_ours)?;
    if session.is_looked_up() || session.is_example() {
        return Some((name, old_number(session.step(), name)?));
    }

    // a step that was added since counts as the one before it, or else as the next one
    let (reached, later) = session.lesson.steps.split_at(session.step + 1);
    let number = reached.iter().rev().chain(later).find_map(|step| old_number(step, name))?;
    Some((name, number))
}

/// Returns the number that a step had in the lesson with this name.
fn old_number(step: &Step, name: &str) -> Option<usize> {
    let mut addresses = step.old_addresses.iter();
    addresses.find_map(|address| address.strip_prefix(name)?.strip_prefix('.')?.parse().ok())
}
