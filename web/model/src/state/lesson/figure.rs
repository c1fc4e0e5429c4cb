//! The control of an article's figure: the stops of its slider, and what its button does.

use super::{
    clip::Clip,
    question::keep_in_order,
    session::{LessonSession, Phase},
    tour::TourDue,
};
use crate::state::{
    State,
    guide::Guide,
    lab::{Excerpt, Lab, clock::pace::Cue, composer::Composer},
    msg::LessonMsg,
    ui::level::Level,
};
use account::{Part, steps::Muted};
use engine::{
    base::Time,
    lab::lesson::{PicturePart, View},
    sim::MomentId,
};
use figures::gesture::Verb;
use std::ops::RangeInclusive;

/// A longer run gets a stop for only some of its steps, so that a finger can still hit each.
const MAX_STOPS: usize = 32;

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

/// What the button and the slider show.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Control {
    /// `None` if there's no button.
    pub run: Option<FigureRun>,
    pub is_playing: bool,
    /// The button would play it again.
    pub is_over: bool,
    pub stops: Vec<Stop>,
    /// The index of the last stop that has been reached.
    pub stop: usize,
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
    fn keeps_view(&self) -> bool {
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
    fn story_range(&self, lab: &Lab) -> Option<RangeInclusive<usize>> {
        let steps = &self.story_cursor.as_ref()?.story.steps;

        // whatever follows the named step is for a later section, or for the question
        let named = self.step().story_steps[usize::from(self.is_after())].as_ref();
        let end = self.span(lab).map_or(self.answers.since, |span| span.end().0);
        let last =
            self.story_index(named).or_else(|| steps.iter().rposition(|it| it.moment <= end))?;
        Some(self.first_story_step().unwrap_or(0).min(last)..=last)
    }

    /// Returns what the button plays, unless that's the reader's own run.
    fn excerpt(&self, lab: &Lab) -> Option<Excerpt> {
        let clip = self.lead_in(lab).map(|clip| clip.excerpt(lab));
        let Some(plan) = self.answers.plan else { return clip };

        let mut excerpt = plan.excerpt(lab);
        let mut cues: Vec<Cue> = clip.map(|clip| clip.cues).unwrap_or_default();
        cues.append(&mut excerpt.cues);
        keep_in_order(&mut cues);
        Some(Excerpt { cues, ..excerpt })
    }
}

impl State {
    /// Returns true if the stage is one of a lesson's figures. Any other view on a slide is Play's.
    pub(crate) fn is_figure(&self) -> bool {
        let is_slide = self.ui.presenting && self.guide.director().is_some();
        let is_narrated = self.guide.narration().is_some();
        self.is_article() || (is_slide || is_narrated) && !self.ui.is_chosen
    }

    pub fn figure_control(&self) -> Option<Control> {
        let (session, lab) = (self.guide.session()?, &self.lab);
        let run = session.figure_run();
        let stops = self.stops(session);

        let here = (lab.timeline().cursor(), lab.timeline().now());
        let story_steps_done = session.story_cursor.as_ref().map_or(0, |cursor| cursor.done);
        let is_reached = |stop: &Stop| match *stop {
            Stop::Edge(position) | Stop::Step(position) => position <= here,
            Stop::Story(step) => step < story_steps_done,
        };
        let stop = stops.iter().rposition(is_reached).unwrap_or(0);
        let has_ended = if session.plays_tour() {
            stop + 1 == stops.len()
        } else {
            session.span(lab).is_some_and(|span| *span.end() <= here)
        };
        Some(Control {
            run,
            is_playing: self.is_playing(),
            is_over: has_ended && run != Some(FigureRun::Own),
            stop,
            stops,
        })
    }

    /// Returns what the figure in use leaves untold. The reader's own run omits nothing.
    pub(crate) fn muted_steps(&self) -> Muted {
        let session = self.guide.session().filter(|it| self.is_figure() && !it.is_taken_over());
        let Some(session) = session.filter(|_| !self.ui.is_chosen) else { return Muted::default() };

        let without = &session.written().figure.without;
        let part = session.viewpoint().level.part();
        let is_inside = session.shows(View::Inside);
        let is_alone = session.shows(View::Store) || is_inside || part.is_some();
        Muted {
            elections: without.contains(&PicturePart::Terms),
            bookkeeping: without.contains(&PicturePart::Indexes),
            upkeep: without.contains(&PicturePart::Details)
                && session.views()[0].level.is_overview(),
            members: session.shows(View::Store),
            lone_member: if is_alone { session.viewpoint().member } else { None },
            peers: is_inside && without.contains(&PicturePart::Log)
                || part.is_some_and(|it| it != Part::Raft),
        }
    }

    fn stops(&self, session: &LessonSession) -> Vec<Stop> {
        let lab = &self.lab;
        // without a tour, the modules' button plays by the clock, and may pass several stories
        let is_timed = session.shows(View::Modules) && session.plays() && !session.has_tour();
        let shows_story = self.ui.level == Level::Member
            && session.figure_run() != Some(FigureRun::Own)
            && !is_timed;
        if let Some(range) = session.story_range(lab).filter(|_| shows_story) {
            let is_whole = session.plays_tour() && session.first_story_step().is_none();
            let sent = session.story_cursor.as_ref().filter(|_| is_whole);
            let sent = sent.map(|cursor| Stop::Edge(position_of(lab, cursor.story.id)));
            return sent.into_iter().chain(range.map(Stop::Story)).collect();
        }
        let Some(span) = session.span(lab).filter(|it| it.start().0 < it.end().0) else {
            return Vec::new();
        };

        let (start, end) = span.into_inner();
        let steps = lab.steps().told_after(start.0, lab.clock.viewing.zoom);
        let positions = steps.map(|step| (step.moment, step.at));
        let mut positions = Vec::from_iter(positions.take_while(|it| it.0 < end.0));
        positions.dedup();

        let stride = positions.len().div_ceil(MAX_STOPS).max(1);
        let steps = positions.into_iter().step_by(stride).map(Stop::Step);
        [Stop::Edge(start)].into_iter().chain(steps).chain([Stop::Edge(end)]).collect()
    }

    /// Stops a figure that has just opened, because it waits for its button or for the reader's first command.
    pub(super) fn hold_figure(&mut self) {
        self.hold();
        let Some(session) = self.guide.session() else { return };
        if let Some(clip) = session.open_clip() {
            return clip.rewind(&mut self.lab);
        }
        if let Some(end) = self.lab.clock.excerpt_end() {
            self.lab.seek(end);
        }
        if session.figure_run() == Some(FigureRun::Own) {
            self.lab.stop_here();
        }

        self.keep_up();
        self.prepare_task();
    }

    /// Puts the first request that an untouched task needs into the composer.
    fn prepare_task(&mut self) {
        let Some(session) = self.guide.session().filter(|it| !it.answers.has_acted) else { return };
        let Some(&verb) = session.needed_verbs().first() else { return };

        let is_write = matches!(verb, Verb::Put | Verb::Txn);
        let write = if is_write { self.wanted_writes().into_iter().next() } else { None };
        let (key, value) = write.unzip();
        // a store alone only shows what happens at its own member
        let member = if session.shows(View::Store) {
            session.viewpoint().member
        } else {
            self.lab.composer.member
        };
        self.lab.composer = Composer { key, value, member, ..self.lab.composer.with_verb(verb) };
    }

    pub(super) fn press_figure(&mut self) {
        let Some(control) = self.figure_control() else { return };
        let has_result = self.guide.session().is_some_and(|it| it.answers.plan.is_some());
        match control.run {
            _ if control.is_playing => self.hold().stop_here(),
            Some(FigureRun::Own) => self.lab.play(),
            Some(FigureRun::Result) if !has_result => self.guess(None),
            Some(FigureRun::Commands | FigureRun::Result) => {
                if control.is_over {
                    self.slide_figure(0);
                }
                self.play_figure();
            }
            None => {}
        }
    }

    fn play_figure(&mut self) {
        let Guide::Lesson { session, .. } = &mut self.guide else { return };
        if session.plays_tour() {
            session.tour_due = Some(TourDue::Now);
        } else if let Some(excerpt) = session.excerpt(&self.lab) {
            self.lab.play_excerpt(excerpt);
        }
    }

    pub(super) fn slide_figure(&mut self, stop: usize) {
        self.hold();
        let Guide::Lesson { session, .. } = &self.guide else { return };
        match self.stops(session).get(stop) {
            Some(&Stop::Edge((moment, at))) => self.lab.go_to(moment, at),
            Some(&Stop::Step(position)) => self.lab.go_to_step(position),
            Some(&Stop::Story(step)) => {
                if let Some(cursor) = self.guide.story_cursor_mut() {
                    cursor.go(step, &mut self.lab);
                }
            }
            None => {}
        }
        self.lab.clock.playback.resumes = true;
    }

    /// Notes the reader's guess, if they have one, and plays the result.
    pub(super) fn guess(&mut self, choice: Option<usize>) {
        let Some(session) = self.guide.session() else { return };
        if !matches!(session.phase(), Phase::BeforeTrouble | Phase::Guessing) {
            return;
        }
        // a reader who guesses early hasn't seen what the question is about
        let is_early = session.open_clip().is_some_and(|clip| !clip.is_over(&self.lab))
            && session.keeps_view();
        let (moment, at) = (self.lab.timeline().cursor(), self.lab.timeline().now());

        if let Some(choice) = choice {
            self.change_lesson(LessonMsg::Guess(choice));
        }
        self.change_lesson(LessonMsg::See);
        if is_early {
            self.lab.go_to(moment, at);
            self.play_figure();
        }
    }
}

fn position_of(lab: &Lab, moment: MomentId) -> Position {
    let timeline = lab.timeline();
    (moment, timeline.moment(moment).map_or(timeline.end(), |it| it.at))
}
