//! What comes of a step: the result of its bet, and the parts of its goal that are reached.

use crate::{
    browser::embed,
    state::{
        lab::Lab,
        look::{Look, level::Level, panes::Pane, window::Window},
    },
    views::{lanes::LanesMsg, member::following},
};
use engine::{
    base::Time,
    lab::lesson::{Step, play},
    sim::timeline::MOMENTS_MAX,
};

/// Replays the outcome that the reader was asked about, in the picture of its step. A second call skips to the end.
pub(super) fn see(lab: &mut Lab, look: &mut Look) {
    let Some(reading) = &mut look.lessons.open else { return };
    if let Some((end, _)) = reading.outcome {
        return lab.seek(end);
    }
    let Some(predict) = reading.step().predict.clone() else { return };
    let mut timeline = play::at(&reading.lesson, reading.step);
    let (since, from) = (timeline.cursor(), timeline.now());
    let start = reading.step().story(&timeline, false).map(|(story, at)| story.steps[at].moment);
    predict.then.iter().for_each(|line| play::run(&mut timeline, line));
    let came = predict.choices.iter().map(|choice| choice.clause.holds(&timeline, since));
    let (step, until) = (reading.step().clone(), timeline.now());
    // a story plays from the step before the bet to the one after it
    let story = step.story(&timeline, true);
    let end = story.as_ref().map_or(timeline.cursor(), |(story, at)| story.steps[*at].moment);
    let start = start.unwrap_or(since).min(end);
    reading.outcome = Some((end, came.collect()));
    lab.turn_to(timeline.with_room(MOMENTS_MAX), &predict.then, false);
    lab.seek(start);
    lab.replay(end, SHOWN_MS);
    look.open_for_step(&step);
    story.into_iter().for_each(|(story, _)| following::pin(story, lab, look));
    // the lanes show all of it, if there's room for them below the cluster
    if look.level != Level::Cluster || look.presenting || embed::is_on() {
        return;
    }
    let margin = Time(until.since(from).us() / 20);
    look.lanes.change(LanesMsg::Show(Window { from: from.since(margin), to: until + margin }));
    look.panes.show(Pane::Lanes);
}

/// How long it takes to show the outcome, in milliseconds.
const SHOWN_MS: f64 = 4000.0;

/// Marks the answers once the reader has seen the outcome.
fn mark_answers(lab: &mut Lab, look: &mut Look) {
    let Some(reading) = &mut look.lessons.open else { return };
    let (cursor, head) = (lab.timeline().cursor(), lab.timeline().head());
    if let Some((_, came)) = reading.outcome.take_if(|(end, _)| cursor >= *end || head < *end) {
        (reading.came, reading.since) = (Some(came), cursor);
        let step = reading.step().clone();
        look.open_for_step(&step);
        look.lanes.change(LanesMsg::Follow);
        // the story was read when the replay began, so it doesn't know how its request ended
        look.inside.story = None;
        show_story(&step, true, lab, look);
    }
}

/// Goes to the step of a story that a lesson's step names, before its bet or after it.
pub(super) fn show_story(step: &Step, is_after: bool, lab: &mut Lab, look: &mut Look) {
    if let Some((story, at)) = step.story(lab.timeline(), is_after) {
        following::pin(story, lab, look);
        following::go(at, lab, look);
    }
}

/// Starts the clock of an exercise at the reader's first action.
pub fn acted(lab: &mut Lab, look: &mut Look) {
    let open = look.lessons.open.as_mut();
    if open.is_some_and(|reading| std::mem::take(&mut reading.waits)) {
        lab.play();
    }
}

/// Reaches the goal with the commands of its solution.
pub(super) fn solve(lab: &mut Lab, look: &mut Look) {
    let Some(reading) = &mut look.lessons.open else { return };
    let Some(goal) = reading.step().goal.clone() else { return };
    let mut timeline = play::at(&reading.lesson, reading.step);
    let then = reading.step().predict.iter().flat_map(|predict| &predict.then);
    then.for_each(|line| play::run(&mut timeline, line));
    (reading.since, reading.is_solved) = (timeline.cursor(), true);
    goal.solution.iter().for_each(|line| play::run(&mut timeline, line));
    lab.turn_to(timeline.with_room(MOMENTS_MAX), &goal.solution, true);
}

/// Marks the answers and the parts of the goal that are reached by now.
pub fn look_around(lab: &mut Lab, look: &mut Look) {
    mark_answers(lab, look);
    let Some(reading) = &mut look.lessons.open else { return };
    let Some(goal) = &reading.lesson.steps[reading.step].goal else { return };
    let since = reading.since;
    // a reached goal stays reached, unless that part of the history was dropped
    if reading.reached_at.take_if(|at| *at > lab.timeline().head()).is_none() && reading.is_done() {
        return;
    }
    reading.reached.resize(goal.marks.len(), false);
    // single parts come and go; the goal is reached once all hold together
    for (reached, (clause, _)) in reading.reached.iter_mut().zip(&goal.marks) {
        *reached = clause.holds(lab.timeline(), since);
    }
    if reading.is_done() {
        reading.reached_at = Some(lab.timeline().cursor());
    }
}
