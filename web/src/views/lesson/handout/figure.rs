//! The picture of a step on paper. It's the one that the stage ends on.

use super::super::quotes;
use crate::{
    ui::prose::escape,
    views::{
        figure::FigurePainter,
        pictures::{
            parts::LayoutHints, player::markup, ring::RingOptions, spotlight, stage::Picture,
        },
    },
};
use engine::sim::timeline::Timeline;
use model::{
    present::{
        bidi::isolate_arguments,
        cluster,
        pictures::{parts::Disks, rows::Source},
    },
    scene::{Rect, Scene, Theme},
    state::{
        State,
        lesson::session::LessonSession,
        msg::{LessonMsg, Msg},
        ui::level::Level,
    },
    text::Words,
};

/// A step with a cluster of its own.
pub struct Figure {
    state: State,
}

impl Figure {
    pub fn new(session: LessonSession) -> Figure {
        Figure { state: State::at_end_of_step(session) }
    }

    /// Goes to the result of the step's bet.
    pub fn decide(&mut self) {
        // the second one skips to the end
        self.state.update(Msg::Lesson(LessonMsg::See), 0.0);
        self.state.update(Msg::Lesson(LessonMsg::See), 0.0);
    }

    pub fn timeline(&self) -> &Timeline {
        self.state.lab.timeline()
    }

    pub fn html(&self, words: Words) -> String {
        let Some(session) = self.state.file_session() else { return String::new() };
        let mut scene = self.scene(words);
        if let Some(highlight) =
            model::present::pictures::highlight::Highlight::of_step(&self.state)
        {
            spotlight::add(words, &mut scene, &highlight, self.timeline().world());
        }
        scene.freeze();
        let mut html = markup(&scene, &session.step().title);
        for quote in quotes::find(session, self.timeline()) {
            html += &format!(
                "<pre>{}\n<b>{}</b></pre>",
                escape(&isolate_arguments(&quotes::source(words, &quote))),
                escape(&quote.text)
            );
        }
        format!("<figure>{html}</figure>")
    }

    fn scene(&self, words: Words) -> Scene {
        let size = match self.state.ui.level {
            Level::Cluster
            | Level::Rows
            | Level::Terms
            | Level::Lanes
            | Level::Programs
            | Level::Member
            | Level::Tool(_) => MEMBERS,
            Level::Part(_) => CLOSE_UP,
        };
        let mut painter = FigurePainter::new(words, Theme::estimated());
        painter.scene(&self.state, size).unwrap_or_else(|| painter.members(&self.state, MEMBERS))
    }
}

pub fn ring(words: Words, timeline: &Timeline) -> Scene {
    let frame = cluster::frame(timeline);
    let source = Source::new(timeline, &frame);
    let stage = Rect::from_size(MEMBERS.0, MEMBERS.1);
    let hints = LayoutHints {
        is_guided: true,
        ..LayoutHints::new(Theme::estimated(), stage, timeline.world())
    };
    Picture::draw_ring(words, &source, &hints, RingOptions::default(), &mut Disks::default(), None)
        .scene
}

/// The sizes of the pictures, in pixels.
const MEMBERS: (i32, i32) = (780, 440);
const CLOSE_UP: (i32, i32) = (620, 380);
