//! The frames of a GIF. Each step plays, and then holds its last picture until its caption has been read.

use super::{Slide, SlideCaption, caption::FooterLine};
use crate::views::{
    figure::FigurePainter,
    pictures::pace::{Pacer, Playing, Screen},
};
use figures::scene::{Clock, Pace, Scene, Transition};
use model::state::{export::Slideshow, lab::clock::pace::reading_ms, ui::level::Level};
use std::rc::Rc;

const FRAME_MS: f64 = 80.0;
/// Even if its caption has been read by then, a step's result stays this long.
const MIN_HOLD_MS: f64 = 1000.0;
/// The same for the last step, after which the GIF starts again.
const MIN_LAST_HOLD_MS: f64 = 2500.0;

pub struct FilmFrame {
    pub slide: Slide,
    pub duration_ms: f64,
}

pub struct Film {
    show: Slideshow,
    painter: FigurePainter,
    pacer: Pacer,
    scene: Rc<Scene>,
    level: Level,
    transition: Transition,
    clock: Clock,
    caption: SlideCaption,
    /// The lines of the footer whose answers have been shown.
    footer: Vec<FooterLine>,
    /// When the caption will have been read.
    read_at_ms: f64,
    /// The last frame was a hold, so the next one needs a press of the remote.
    is_held: bool,
}

impl Film {
    pub const MAX_MS: f64 = 120_000.0;

    pub fn new(show: Slideshow, painter: FigurePainter) -> Film {
        let mut film = Film {
            level: show.state.stage.ui.level,
            show,
            painter,
            pacer: Pacer::default(),
            scene: Rc::default(),
            transition: Transition::default(),
            clock: Clock::default(),
            caption: SlideCaption::default(),
            footer: Vec::new(),
            read_at_ms: 0.0,
            is_held: true,
        };
        // a story's step is the way from the picture before it
        if film.show.is_story() && film.show.steps.start > 0 {
            film.draw_scene();
            film.footer = FooterLine::all(film.painter.words, &film.show.state);
        }
        film
    }

    /// Returns how long the frames so far last.
    pub fn elapsed_ms(&self) -> f64 {
        self.show.now_ms
    }

    /// Lets a frame pass and draws as little as it can, to find out how long the film is. Returns false at its end.
    pub fn skip_frame(&mut self) -> bool {
        if self.show.state.stage.is_playing() {
            self.show.advance(FRAME_MS);
            if !self.show.state.stage.is_playing() {
                self.draw_scene();
            }
            return true;
        }

        let has_frame = self.begin_frame();
        if has_frame {
            self.end_frame();
        }
        has_frame
    }

    /// Returns false at the film's end.
    fn begin_frame(&mut self) -> bool {
        if self.is_held {
            if !self.show.continue_step() && !self.show.open_next_step() {
                return false;
            }
            self.draw_scene();
        }
        self.update_caption();
        true
    }

    /// Returns how long the frame lasts.
    fn end_frame(&mut self) -> f64 {
        let (now_ms, was_playing) = (self.show.now_ms, self.show.state.stage.is_playing());
        self.is_held = !was_playing && self.transition.end_ms() <= now_ms;
        let min_hold_ms = if self.show.steps.is_empty() { MIN_LAST_HOLD_MS } else { MIN_HOLD_MS };
        let duration_ms =
            if self.is_held { (self.read_at_ms - now_ms).max(min_hold_ms) } else { FRAME_MS };

        self.show.advance(duration_ms);
        self.clock.real_ms = self.show.now_ms;
        if was_playing {
            self.draw_scene();
        }
        duration_ms
    }

    fn update_caption(&mut self) {
        let mut caption = SlideCaption::of_step(self.painter.words, &self.show.state);
        // a GIF can't be paused, and a story's longer sentences would triple its length
        if self.show.is_story() {
            caption.detail.clear();
        }
        if caption == self.caption {
            return;
        }

        // an answer is added to its question, which has been read by then
        let SlideCaption { title, detail } = &caption;
        let unread = if *title == self.caption.title {
            detail.strip_prefix(&self.caption.detail).unwrap_or(detail).to_string()
        } else {
            format!("{title}{detail}")
        };
        self.read_at_ms = self.read_at_ms.max(self.show.now_ms + reading_ms(&unread));
        self.caption = caption;
    }

    fn draw_scene(&mut self) {
        let Slideshow { ref state, now_ms, .. } = self.show;
        let scene = Slide::scene(&mut self.painter, state);
        let screen = Screen { real_ms: now_ms, allows_motion: true };
        let Playing { scene, pace, timing, .. } =
            self.pacer.show_on(screen, self.painter.words, scene, &state.stage);
        self.clock = timing.clock(now_ms);
        if scene == self.scene {
            return;
        }

        // as on the page, nothing glides on a time axis
        let level = state.stage.ui.level;
        let is_cut = level != self.level || level == Level::Lanes;
        self.transition =
            self.transition.towards(&scene, if is_cut { Pace::Snap } else { pace }, self.clock);
        (self.scene, self.level) = (scene, level);
    }
}

impl Iterator for Film {
    type Item = FilmFrame;

    fn next(&mut self) -> Option<FilmFrame> {
        if !self.begin_frame() {
            return None;
        }

        let mut slide =
            Slide::new(&self.painter, &self.show.state, self.caption.clone(), &self.scene);
        slide.transition = self.transition.at(self.clock.real_ms);
        slide.clock = self.clock;
        let duration_ms = self.end_frame();

        // a story's step has already happened while its beats play, and the answer mustn't come before them
        if self.is_held || self.show.state.stage.is_playing() {
            self.footer.clone_from(&slide.footer);
        }
        for line in slide.footer.iter_mut().filter(|line| !self.footer.contains(line)) {
            line.answer.clear();
        }
        Some(FilmFrame { slide, duration_ms })
    }
}
