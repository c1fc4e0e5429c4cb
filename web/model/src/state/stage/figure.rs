//! The control of an article's figure: what its button and its slider show.

use super::Stage;
use crate::state::{
    lesson::{
        figure::{FigureRun, Stop, position_of},
        session::LessonSession,
    },
    ui::level::Level,
};
use engine::lab::lesson::View;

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

/// A longer run gets a stop for only some of its steps, so that a finger can still hit each.
const MAX_STOPS: usize = 32;

impl Stage {
    pub fn figure_control(&self) -> Option<Control> {
        Control::new(self)
    }
}

impl Control {
    fn new(stage: &Stage) -> Option<Control> {
        let (session, lab) = (stage.guide.session()?, &stage.lab);
        let run = session.figure_run();
        let stops = stops(stage, session);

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
            is_playing: stage.is_playing(),
            is_over: has_ended && run != Some(FigureRun::Own),
            stop,
            stops,
        })
    }
}

pub(super) fn stops(stage: &Stage, session: &LessonSession) -> Vec<Stop> {
    let lab = &stage.lab;
    // without a tour, the modules' button plays by the clock, and may pass several stories
    let is_timed = session.shows(View::Modules) && session.plays() && !session.has_tour();
    let shows_story = stage.ui.level == Level::Member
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
