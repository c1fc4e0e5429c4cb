//! The figure of a lesson's step: its view, its subject and its last moment.

use super::{
    clip::Clip,
    session::{LessonSession, Phase},
};
use crate::state::{
    lab::Lab,
    ui::{Viewpoint, level::Level},
};
use account::Part;
use engine::lab::lesson::CloseUpLayer;
use engine::{
    base::MachineId,
    lab::{
        lesson::{Figure, Playback, Step, View, course::LECTURE},
        script::Clause,
    },
    sim::{MomentId, timeline::Timeline},
};
use figures::options::Choice;
use std::ops::RangeInclusive;

impl LessonSession {
    /// Returns true from the moment at which the question's result begins to play, or the task's solution is shown.
    pub fn is_after(&self) -> bool {
        self.answers.correct_choices.is_some()
            || self.answers.outcome.is_some()
            || self.answers.is_solved
    }

    /// Returns the figure that's shown now.
    pub fn figure(&self) -> &Figure {
        self.figure_of(self.is_after())
    }

    /// Returns the figure with which the step opens, or that of its result.
    pub fn figure_of(&self, is_result: bool) -> &Figure {
        let step = self.written();
        if is_result { &step.result } else { &step.figure }
    }

    /// A task's cluster is the reader's at once, and a story has its own way to play.
    pub fn playback(&self) -> Option<Playback> {
        let step = self.step();
        if step.goal.is_some() || step.tells_story() {
            None
        } else if self.is_example() {
            self.written().figure.playback.or(Some(Playback::LastAction))
        } else {
            self.written().figure.playback
        }
    }

    /// Returns true if the step plays its commands when it opens.
    pub fn plays(&self) -> bool {
        self.playback().is_some()
    }

    /// Returns what the step plays, until a question's result or the reader takes the stage.
    pub fn open_clip(&self) -> Option<Clip> {
        if self.is_after() || self.is_taken_over() { None } else { self.clip }
    }

    /// Returns the label of the button with which the reader causes the step's trouble, until that has played.
    pub fn trouble(&self) -> Option<&str> {
        if self.answers.has_played || self.open_clip().is_none() && !self.opens_with_tour() {
            None
        } else {
            self.figure().button.as_deref()
        }
    }

    pub fn is_stepwise(&self) -> bool {
        self.written().result.playback == Some(Playback::StepByStep)
    }

    pub fn has_quotes(&self) -> bool {
        let Step { figure, result, .. } = self.written();
        // readers who do a task themselves have their answers in the terminal
        !figure.quotes.is_empty()
            || !result.quotes.is_empty() && (self.is_after() || self.is_undecided())
    }

    pub fn has_time_axis(&self) -> bool {
        self.step().predict.is_some() && self.written().result.has_time_axis
    }

    /// Returns true while the stage has the last moment of the step's picture.
    pub fn is_at_rest(&self, lab: &Lab) -> bool {
        let story_step = self.story_cursor.as_ref().and_then(|it| it.story.steps[..it.done].last());
        let is_there = match &self.step().story_steps[usize::from(self.is_after())] {
            Some(name) => story_step.is_some_and(|step| step.kind.name() == *name),
            None if self.answers.is_solved => {
                Some(lab.timeline().cursor()) == self.answers.reached_at
            }
            None => lab.timeline().cursor() == self.answers.since,
        };
        is_there && self.phase() != Phase::ShowingResult && self.answers.detour.is_none()
    }

    /// Returns the view of the first figure or of the result, and the member that it's about.
    pub fn view_of(&self, is_result: bool) -> (View, Option<MachineId>) {
        let view = |figure: &Figure| (figure.view, figure.member);
        let today = view(self.figure_of(is_result));
        // an earlier version of a task has its own view, unless today's result turns to another
        if self.earlier_task.is_some() && today == view(&self.written().figure) {
            return view(&self.step().figure);
        }
        today
    }

    /// Returns what the first picture and the result's show, as far as the file says.
    pub fn views(&self) -> [Viewpoint; 2] {
        let step = self.written();
        let viewpoint = |is_result: bool| {
            let figure = self.figure_of(is_result);
            let has_story = step.story_steps[usize::from(is_result)].is_some();
            let level = if has_story { Level::Member } else { figure.view.into() };
            Viewpoint { level, member: figure.member }
        };
        let has_result = step.predict.is_some() || step.goal.is_some();
        [viewpoint(false), viewpoint(has_result)]
    }

    /// Returns true if the figure that's shown now has this view.
    pub fn shows(&self, view: View) -> bool {
        self.view_of(self.is_after()).0 == view
    }

    /// What the step shows: its story's member, its view, or else the cluster.
    pub fn viewpoint(&self) -> Viewpoint {
        if let Some(story_cursor) =
            self.story_cursor.as_ref().filter(|it| !it.story.steps.is_empty())
        {
            return story_cursor.viewpoint();
        }
        let (view, member) = self.view_of(self.is_after());
        Viewpoint { level: view.into(), member }
    }

    pub(super) fn choice(&self) -> Choice {
        if self.earlier_task.is_some() {
            return Choice::default();
        }
        let figure = self.figure();
        let at = figure.revision.filter(|_| self.viewpoint().level == Level::Part(Part::KeyIndex));
        let key = figure.key.as_deref().map(Into::into);
        let layer = if self.shows(View::LeaseHeap) { CloseUpLayer::Heap } else { figure.layer };
        Choice { key, at, layer, ..Choice::default() }
    }

    /// Returns the steps of a story that the picture goes through.
    pub fn walk_ends(&self) -> Option<RangeInclusive<usize>> {
        let steps = &self.story_cursor.as_ref()?.story.steps;
        let place = |name: &String| steps.iter().position(|step| step.kind.name() == *name);
        let last = self.step().story_steps[usize::from(self.is_after())].as_ref()?;
        Some(place(self.figure().from.as_ref()?)?..=place(last)?)
    }

    /// Goes to the last of those steps.
    pub fn walk_to_end(&mut self, lab: &mut Lab) {
        self.finish_tour(lab);
        if let Some((ends, story_cursor)) = self.walk_ends().zip(self.story_cursor.as_mut()) {
            story_cursor.go(*ends.end(), lab);
        }
    }

    /// Returns the one of those steps that is shown, if the teacher turns them. Outside the lecture, they play by themselves.
    pub fn walked(&self) -> Option<usize> {
        self.walk_ends()
            .filter(|_| self.lesson.name == LECTURE)
            .and(self.story_cursor.as_ref()?.done.checked_sub(1))
    }

    pub fn can_walk(&self, is_forward: bool) -> bool {
        let place = self.walked().zip(self.walk_ends());
        place.is_some_and(
            |(at, ends)| if is_forward { at < *ends.end() } else { at > *ends.start() },
        )
    }

    /// Goes to the next of those steps or to the one before, and returns false if there's none.
    pub fn walk(&mut self, is_forward: bool, lab: &mut Lab) -> bool {
        let can_walk = self.can_walk(is_forward);
        if let Some(story_cursor) = self.story_cursor.as_mut().filter(|_| can_walk) {
            story_cursor.turn(is_forward, lab);
        }
        can_walk
    }
}

/// Goes to the first moment after `since` at which a clause holds. That may be beyond the recording. Without such a moment, the
/// playhead stays.
pub fn seek_first(timeline: &mut Timeline, clause: &Clause, since: MomentId) {
    let end = timeline.cursor();
    timeline.seek(since);
    while timeline.cursor() < (end + AHEAD).min(since + SEARCHED) && !timeline.is_full() {
        if timeline.next_at().is_none() {
            break;
        }
        timeline.step();
        if clause.holds(timeline, timeline.cursor()) {
            return;
        }
    }
    timeline.seek(end);
}

/// The most moments that are searched, and how many of them may come after the step's commands.
const SEARCHED: MomentId = 10_000;
const AHEAD: MomentId = 1000;
