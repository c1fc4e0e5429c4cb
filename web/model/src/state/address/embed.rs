//! An iframe's messages: when they take effect, and the lesson's name and step numbers in them.
//!
//! Slides that were written for an earlier release have its names and numbers in their scripts. So
//! an iframe that was opened with an old name takes and reports those.

use crate::state::{
    State,
    msg::{LessonMsg, Msg},
};
use engine::lab::lesson::{Step, course::CHALLENGES};

/// Any page may post messages, and only its newest ones matter.
const POSTED_MAX: usize = 16;

impl State {
    /// Holds a message of the outer page back until the frame's place is open, because that would
    /// undo it. Returns any other message.
    pub(crate) fn hold_back_posted(&mut self, msg: Msg) -> Option<Msg> {
        let is_posted = matches!(
            msg,
            Msg::Lesson(LessonMsg::Posted(_)) | Msg::Seek(_) | Msg::Play | Msg::Pause
        );
        match &mut self.arrival {
            Some(arrival) if is_posted && self.is_embedded => {
                if arrival.posted.len() == POSTED_MAX {
                    arrival.posted.remove(0);
                }
                arrival.posted.push(msg);
                None
            }
            Some(_) | None => Some(msg),
        }
    }

    /// Returns what a frame reports: the lesson's name, its step counted from 1, and its number of
    /// steps.
    pub fn reported_step(&self) -> Option<(String, usize, usize)> {
        let session = self.guide.below_story().session()?;
        if let Some(at) = session.challenge {
            return Some((CHALLENGES.into(), at + 1, self.library.named(CHALLENGES)?.steps.len()));
        }
        let Some((name, number)) = self.old_address() else {
            let lesson = &session.lesson;
            let step = self.section_elsewhere().map_or(session.step, |(step, _)| step);
            return Some((lesson.name.clone(), step + 1, lesson.steps.len()));
        };

        // the steps of one old lesson may be in several of today's
        let steps = self.library.lessons().iter().flat_map(|lesson| &lesson.steps);
        let count = steps.filter_map(|step| old_number(step, name)).max()?;
        Some((name.into(), number, count))
    }

    /// Opens the step that the outer page asks for, counted from 0, if it exists.
    pub(crate) fn open_posted_step(&mut self, step: usize) {
        let Some((name, _)) = self.old_address() else {
            return self.change_lesson(LessonMsg::Go(step));
        };
        if let Some(session) = self.find_step(name, step) {
            self.open_step(session, None);
        }
    }

    /// Returns the open step's old name and number, if the link has used that name.
    fn old_address(&self) -> Option<(&str, usize)> {
        let name = self.visit.linked_lesson.as_deref()?;
        let session = self.guide.below_story().session().filter(|session| session.is_ours)?;
        if session.is_looked_up() || session.is_example() {
            return Some((name, old_number(session.step(), name)?));
        }

        // a step that was added since counts as the one before it, or else as the next one
        let (reached, later) = session.lesson.steps.split_at(session.step + 1);
        let number = reached.iter().rev().chain(later).find_map(|step| old_number(step, name))?;
        Some((name, number))
    }
}

/// Returns the number that a step had in the lesson with this name.
fn old_number(step: &Step, name: &str) -> Option<usize> {
    let mut addresses = step.old_addresses.iter();
    addresses.find_map(|address| address.strip_prefix(name)?.strip_prefix('.')?.parse().ok())
}
