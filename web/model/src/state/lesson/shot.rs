//! The picture of a lesson's step: its view, its subject and its last moment.

use super::{
    clip::Clip,
    session::{LessonSession, Phase},
};
use crate::state::{
    lab::Lab,
    ui::{
        Sight,
        level::{Level, Part},
        options::Choice,
    },
};
use engine::{
    base::MachineId,
    lab::{
        lesson::{
            course::LECTURE,
            notes::{Cast, Picture, Playback},
        },
        script::Clause,
    },
    sim::{MomentId, timeline::Timeline},
};
use std::ops::RangeInclusive;

impl LessonSession {
    /// Returns true from the moment at which the bet's result begins to play, or the task's solution is shown.
    pub fn is_after(&self) -> bool {
        self.answers.correct_choices.is_some()
            || self.answers.outcome.is_some()
            || self.answers.is_solved
    }

    /// Returns the first picture, and that of the result.
    pub fn pictures(&self) -> &[Picture; 2] {
        self.side_figure().map_or(&self.notes.pictures[self.step], |side| &side.pictures)
    }

    pub fn picture(&self) -> &Picture {
        &self.pictures()[usize::from(self.is_after())]
    }

    /// Returns what the first picture draws, or the result. A result without a list of its own keeps the first one's.
    pub fn cast(&self, is_result: bool) -> Cast {
        let first = self.pictures()[0].cast.clone();
        let mut cast = self.pictures()[usize::from(is_result)].cast.clone();
        cast.members = cast.members.or(first.members);
        cast.clients = cast.clients.or(first.clients);
        cast.keys = cast.keys.or(first.keys);
        cast
    }

    /// A task's cluster is the reader's at once, and a story has its own way to play.
    pub fn playback(&self) -> Option<Playback> {
        let step = self.step();
        if step.goal.is_some() || step.tells_story() {
            None
        } else if self.is_example() {
            self.pictures()[0].playback.or(Some(Playback::LastAction))
        } else {
            self.pictures()[0].playback
        }
    }

    /// Returns true if the step plays its commands when it opens.
    pub fn plays(&self) -> bool {
        self.playback().is_some()
    }

    /// Returns what the step plays, until a bet's result or the reader takes the stage.
    pub fn open_clip(&self) -> Option<Clip> {
        if self.is_after() || self.is_taken_over() { None } else { self.clip }
    }

    /// Returns the label of the button with which the reader causes the step's trouble, until that has played.
    pub fn trouble(&self) -> Option<&str> {
        if self.answers.has_played || self.open_clip().is_none() && !self.opens_with_tour() {
            None
        } else {
            self.picture().button.as_deref()
        }
    }

    pub fn is_stepwise(&self) -> bool {
        self.pictures()[1].playback == Some(Playback::StepByStep)
    }

    pub fn has_quotes(&self) -> bool {
        let [first, result] = self.pictures();
        // readers who do a task themselves have their answers in the terminal
        !first.quotes.is_empty()
            || !result.quotes.is_empty() && (self.is_after() || self.is_undecided())
    }

    pub fn has_time_axis(&self) -> bool {
        self.step().predict.is_some() && self.pictures()[1].has_time_axis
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

    pub(super) fn view(&self) -> Option<&(String, Option<MachineId>)> {
        self.picture().view.as_ref().or(self.step().show.as_ref())
    }

    /// Returns what the first picture and the result's show, as far as the file says.
    pub fn views(&self) -> [Sight; 2] {
        let step = self.written();
        let view = |after: usize| {
            let named = self.pictures()[after].view.as_ref().or(step.show.as_ref());
            let level = match step.story_steps[after] {
                Some(_) => Some(Level::Member),
                None => named.and_then(|(name, _)| Level::named(name)),
            };
            Sight { level: level.unwrap_or_default(), member: named.and_then(|it| it.1) }
        };
        let has_result = step.predict.is_some() || step.goal.is_some();
        [view(0), view(usize::from(has_result))]
    }

    /// Returns true if the step's view has this name.
    pub fn shows(&self, name: &str) -> bool {
        self.view().is_some_and(|(shown, _)| shown == name)
    }

    /// What the step shows: its story's member, its view, or else the cluster.
    pub fn sight(&self) -> Sight {
        if let Some(story_cursor) =
            self.story_cursor.as_ref().filter(|it| !it.story.steps.is_empty())
        {
            return story_cursor.sight();
        }
        let Some((name, member)) = self.view() else { return Sight::default() };
        Sight { level: Level::named(name).unwrap_or_default(), member: *member }
    }

    pub(super) fn choice(&self) -> Choice {
        if self.earlier_task.is_some() {
            return Choice::default();
        }
        let picture = self.picture();
        let at = picture.revision.filter(|_| self.sight().level == Level::Part(Part::KeyIndex));
        let key = picture.key.as_deref().map(Into::into);
        Choice { key, at, is_expanded: self.shows("heap"), ..Choice::default() }
    }

    /// Returns the steps of a story that the picture goes through.
    pub fn walk_ends(&self) -> Option<RangeInclusive<usize>> {
        let steps = &self.story_cursor.as_ref()?.story.steps;
        let place = |name: &String| steps.iter().position(|step| step.kind.name() == *name);
        let last = self.step().story_steps[usize::from(self.is_after())].as_ref()?;
        Some(place(self.picture().from.as_ref()?)?..=place(last)?)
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
