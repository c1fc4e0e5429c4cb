//! A lesson with a presentation remote, which has only two keys.

use super::{Reading, outcome, turn};
use crate::{
    state::{
        lab::Lab,
        look::{Look, level::Level},
    },
    views::member::following,
};

/// Goes forward to the story's next step, or else to the bet's result, or else to the lesson's next step. In a lecture hall, the
/// solution of an exercise comes before that. Back is the other way round.
pub(super) fn click(is_forward: bool, lab: &mut Lab, look: &mut Look) {
    let Some(reading) = look.lessons.open.clone() else { return };
    let story = look.inside.story.as_ref().filter(|_| look.level == Level::Member);
    // a story doesn't go beyond what has happened, because that may be the bet's result, nor beyond a step that the lesson names
    let has_more =
        !reading.step().tells_story() && story.is_some_and(|it| it.done < it.story.steps.len());
    let done = story.map_or(0, |it| it.done);
    let has_solution = reading.step().goal.as_ref().is_some_and(|it| !it.solution.is_empty());
    let is_unsolved = has_solution && !reading.is_done() && !reading.is_solved;
    match is_forward {
        true if reading.is_shown() => outcome::see(lab, look),
        true if has_more => following::go(done, lab, look),
        true if reading.is_undecided() => outcome::see(lab, look),
        true if is_unsolved && look.presenting => outcome::solve(lab, look),
        true => turn(reading.step + 1, lab, look),
        false if reading.is_rewound && done > 1 => following::go(done - 2, lab, look),
        false if reading.came.is_some() || reading.is_shown() || reading.is_solved => {
            turn(reading.step, lab, look);
        }
        false => turn(reading.step.saturating_sub(1), lab, look),
    }
}

/// In a lecture hall, puts a step's story back to its start, so that the remote goes through it. A bet comes first.
pub fn rewind_story(lab: &mut Lab, look: &mut Look) {
    let has_story = look.presenting && look.level == Level::Member && look.inside.story.is_some();
    let is_due = |it: &&mut Reading| {
        has_story
            && !it.step().tells_story()
            && !it.is_rewound
            && !it.is_undecided()
            && it.step().goal.is_none()
    };
    if let Some(reading) = look.lessons.open.as_mut().filter(is_due) {
        reading.is_rewound = true;
        following::go(0, lab, look);
    }
}
