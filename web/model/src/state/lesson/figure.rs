//! What an article's figure plays, and the stops of its slider.

use super::{clip::Clip, question::keep_in_order, session::LessonSession};
use crate::state::lab::{Excerpt, Lab, clock::pace::Cue};
use engine::{base::Time, sim::MomentId};
use std::ops::RangeInclusive;

/// A moment, and a time before the next one.
type Position = (MomentId, Time);

/// A place on a figure's slider.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stop {
    /// The run's start or its end.
    Edge(Position),
    Step(Position),
    /// The story's step with this index. Several may share a moment.
    Story(usize),
}

/// What a figure plays.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FigureRun {
    /// The step's own commands, and once the reader has seen it, the result of its question.
    Commands,
    /// Only that result, which may be still to come.
    Result,
    /// Whatever the reader has done, for as long as they let the clock run.
    Own,
}

impl LessonSession {
    pub fn figure_run(&self) -> Option<FigureRun> {
        let answers = &self.answers;
        let is_open_task = self.needs_prompt() && !self.is_undecided() && answers.plan.is_none();
        if self.is_taken_over() || answers.is_solved || is_open_task {
            Some(FigureRun::Own)
        } else if (self.plays() || self.plays_tour() && !self.is_after())
            && (answers.plan.is_none() || self.keeps_view())
        {
            Some(FigureRun::Commands)
        } else {
            self.step().predict.as_ref().map(|_| FigureRun::Result)
        }
    }

    /// Returns the label of the button that plays the step's own commands, if the file has one.
    pub fn button_label(&self) -> Option<&str> {
        self.written().figure.button.as_deref()
    }

    /// Returns a copy that has the reader's answers, but nothing that holds on to their run.
    pub fn without_run(&self) -> LessonSession {
        LessonSession { judge: None, story_cursor: None, knob_start: None, ..self.clone() }
    }

    /// Returns false if the result has another view, in which the step's commands would make no sense.
    pub(crate) fn keeps_view(&self) -> bool {
        let [first, result] = self.views();
        first == result
    }

    /// Returns the step's own commands, also after the result has taken the stage.
    fn lead_in(&self, lab: &Lab) -> Option<Clip> {
        if self.figure_run() != Some(FigureRun::Commands) {
            return None;
        }
        // work that was stored has its run, but no clip
        self.clip.or_else(|| {
            let end = position_of(lab, self.answers.plan?.start);
            Some(Clip::new(lab, self.answers.began?, end, self.playback()?, self.viewpoint()))
        })
    }

    /// Returns the part of the recording that the slider covers.
    pub fn span(&self, lab: &Lab) -> Option<RangeInclusive<Position>> {
        let timeline = lab.timeline();
        if self.figure_run()? == FigureRun::Own {
            // a detour may have begun in the middle of the step's commands
            let start = self.answers.detour.and(self.answers.began).unwrap_or(self.answers.since);
            let start = position_of(lab, start.min(timeline.head()));
            return Some(start..=(timeline.head(), timeline.end()));
        }

        let clip = self.lead_in(lab).map(Clip::span);
        let Some(plan) = self.answers.plan else { return clip };
        let start = clip.map_or(position_of(lab, plan.start), |clip| *clip.start());
        Some(start..=position_of(lab, plan.end))
    }

    /// Returns the steps of the open story that belong to this section.
    pub(crate) fn story_range(&self, lab: &Lab) -> Option<RangeInclusive<usize>> {
        let steps = &self.story_cursor.as_ref()?.story.steps;

        // whatever follows the named step is for a later section, or for the question
        let named = self.step().story_steps[usize::from(self.is_after())].as_ref();
        let end = self.span(lab).map_or(self.answers.since, |span| span.end().0);
        let last =
            self.story_index(named).or_else(|| steps.iter().rposition(|it| it.moment <= end))?;
        Some(self.first_story_step().unwrap_or(0).min(last)..=last)
    }

    /// Returns what the button plays, unless that's the reader's own run.
    pub(crate) fn excerpt(&self, lab: &Lab) -> Option<Excerpt> {
        let clip = self.lead_in(lab).map(|clip| clip.excerpt(lab));
        let Some(plan) = self.answers.plan else { return clip };

        let mut excerpt = plan.excerpt(lab);
        let mut cues: Vec<Cue> = clip.map(|clip| clip.cues).unwrap_or_default();
        cues.append(&mut excerpt.cues);
        keep_in_order(&mut cues);
        Some(Excerpt { cues, ..excerpt })
    }
}

pub(crate) fn position_of(lab: &Lab, moment: MomentId) -> Position {
    let timeline = lab.timeline();
    (moment, timeline.moment(moment).map_or(timeline.end(), |it| it.at))
}
