//! The picture of a step on paper. It's the one that the stage ends on.

use super::super::quotes;
use crate::{
    ui::prose::escape,
    views::{
        pictures::{
            inside::closeup,
            lanes,
            parts::LayoutHints,
            player::markup,
            ring::RingOptions,
            spotlight,
            stage::{Picture, subjects_of_lesson},
        },
        tools::beliefs,
    },
};
use engine::sim::timeline::Timeline;
use model::{
    present::{
        cluster,
        pictures::{
            closeup::{focus::Focus, wal_index::WalIndex},
            lanes::LanesView,
            parts::Disks,
            rows::{Opened, Source},
        },
        tools::{beliefs::Beliefs, programs::ProgramsView},
    },
    scene::{Rect, Scene, Theme},
    state::{
        guide::lesson_session::LessonSession,
        lab::{self, Lab, steps::Steps},
        ui::{
            UiState,
            level::{Level, Tool},
        },
    },
    text::Words,
};

/// A step with a cluster of its own.
pub struct Figure {
    pub reading: LessonSession,
    lab: Lab,
    ui: UiState,
}

impl Figure {
    pub fn new(mut reading: LessonSession) -> Figure {
        let mut lab = Lab::new(lab::newest(1, 1));
        let mut ui = UiState::default();
        reading.set_up(&mut lab);
        reading.show(&mut ui);
        reading.keep_up(&mut lab, &mut ui);
        reading.walk_to_end(&mut lab);
        Figure { reading, lab, ui }
    }

    /// Goes to the result of the step's bet.
    pub fn decide(&mut self) {
        // the second one skips to the end
        self.reading.see(&mut self.lab, &mut self.ui);
        self.reading.see(&mut self.lab, &mut self.ui);
        self.reading.keep_up(&mut self.lab, &mut self.ui);
    }

    pub fn timeline(&self) -> &Timeline {
        self.lab.timeline()
    }

    pub fn html(&self, words: Words) -> String {
        let mut scene =
            self.scene(words).unwrap_or_else(|| ring(words, self.timeline(), Some(&self.reading)));
        spotlight::add(words, &mut scene, &self.reading, self.timeline().world());
        scene.freeze();
        let mut html = markup(&scene, &self.reading.step().title);
        for quote in quotes::find(&self.reading, self.timeline()) {
            html += &format!(
                "<pre>{}\n<b>{}</b></pre>",
                escape(&quotes::source(words, &quote)),
                escape(&quote.text)
            );
        }
        format!("<figure>{html}</figure>")
    }

    /// Returns `None` for the ring, and for a tool without a scene.
    fn scene(&self, words: Words) -> Option<Scene> {
        let timeline = self.timeline();
        let world = timeline.world();
        let machine = || world.machine(self.ui.member.or(world.leader())?);
        let axis =
            |recipe| beliefs::scene(words, &Beliefs::default().read(timeline), recipe, None, AXIS);
        match self.ui.level {
            Level::Rows | Level::Terms => Some(self.rows(words, None)),
            Level::Lanes => {
                let view = LanesView::new(&self.lab, &self.ui.lanes);
                Some(lanes::scene(
                    words,
                    Theme::estimated(),
                    &view,
                    &cluster::frame(timeline),
                    MEMBERS,
                ))
            }
            Level::Member => {
                let story = self.reading.following.as_ref().map(|it| (&it.story, it.done));
                Some(self.rows(words, Some(Opened { member: machine()?.id, story })))
            }
            Level::Part(part) => {
                let choice = &self.ui.options.choice;
                let source = closeup::Source {
                    words,
                    timeline,
                    machine: machine()?,
                    choice,
                    theme: Theme::estimated(),
                    size: CLOSE_UP,
                    steps: &Steps::new(timeline),
                    focus: &Focus::default(),
                };
                Some(source.draw(part, &mut WalIndex::default()).scene)
            }
            Level::Tool(Tool::Programs) => {
                axis(Some(ProgramsView::new(world, &self.ui.options).recipe))
            }
            Level::Tool(Tool::Clients) => axis(None),
            Level::Cluster | Level::Tool(_) => None,
        }
    }

    fn rows(&self, words: Words, opened: Option<Opened>) -> Scene {
        let timeline = self.timeline();
        let world = timeline.world();
        let hints = LayoutHints {
            subjects: opened.map_or(&[], |opened| subjects_of_lesson(world, opened.member)),
            is_guided: true,
            ..LayoutHints::new(Theme::estimated(), Rect::from_size(MEMBERS.0, MEMBERS.1), world)
        };
        let source = Source {
            timeline,
            frame: &cluster::frame(timeline),
            choice: &self.ui.options.choice,
            revision: None,
            followed: None,
            opened,
            compaction: None,
            lesson: Some(&self.reading),
            lab: Some(&self.lab),
        };
        if self.ui.level == Level::Terms {
            return Picture::draw_terms(words, &source, &hints, &mut Disks::default()).scene;
        }
        Picture::draw(words, &source, &hints, &mut Disks::default(), None).scene
    }
}

pub fn ring(words: Words, timeline: &Timeline, lesson: Option<&LessonSession>) -> Scene {
    let frame = cluster::frame(timeline);
    let source = Source { lesson, ..Source::new(timeline, &frame) };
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
const AXIS: (i32, i32) = (700, 260);
