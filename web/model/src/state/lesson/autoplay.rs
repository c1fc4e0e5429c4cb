//! Playing the steps of a file: the open one, all of an example, or all in a loop if the address says `autoplay`.

use super::session::{LessonSession, Phase};
use crate::state::{State, lab::clock::pace::reading_ms, msg::LessonMsg};
use engine::lab::lesson::Piece;

/// A narrated step's last picture stays at least this long, even if its sentence has been read.
const MIN_REST_MS: f64 = 3000.0;

pub(crate) struct Autoplay {
    pub loops: bool,
    pub is_paused: bool,
    /// The step's recording, and when it began to play by the real clock.
    started: Option<(u32, f64)>,
    /// Once the step has played: its recording, and when the next step is due by the real clock.
    due: Option<(u32, f64)>,
}

impl Autoplay {
    pub fn new(loops: bool) -> Autoplay {
        Autoplay { loops, is_paused: false, started: None, due: None }
    }
}

impl State {
    /// Plays the open step, unless it waits for its button.
    pub(crate) fn play_clip(&mut self) {
        match self.guide.clip() {
            _ if self.is_article() => self.hold_figure(),
            Some(clip)
                if self.guide.session().is_some_and(|it| it.phase() == Phase::BeforeTrouble) =>
            {
                clip.rewind(&mut self.lab)
            }
            Some(clip) => clip.play(&mut self.lab),
            None => {}
        }
    }

    /// Handles that button. A second press skips to the end.
    pub(crate) fn cause_trouble(&mut self) {
        match self.guide.clip() {
            Some(clip) if self.lab.clock.playback.playing => clip.skip(&mut self.lab),
            Some(_) => self.play(),
            None => {}
        }
    }

    /// Starts the clock. It stays within a step that plays, because the caption is about that.
    pub(crate) fn play(&mut self) {
        self.autoplay = Autoplay::new(self.autoplay.loops);
        match self.guide.clip() {
            Some(_) if self.is_between_scenes() => self.change_lesson(LessonMsg::On),
            Some(clip) if clip.is_over(&self.lab) && self.leaves_its_cluster() => {
                self.take_hold();
                self.lab.play();
            }
            Some(clip) => clip.play(&mut self.lab),
            None => self.without_story().play(),
        }
    }

    /// Returns true if a step of an example has played, and another one follows.
    pub(crate) fn is_between_scenes(&self) -> bool {
        self.guide.session().is_some_and(LessonSession::has_next_scene)
            && self.guide.clip().is_some_and(|clip| clip.is_over(&self.lab))
    }

    /// In front of a class, and in another page's slide, an example doesn't go on by itself.
    fn waits_for_remote(&self) -> bool {
        self.ui.presenting || self.is_embedded
    }

    /// Lets an untouched example go on from its open step, be it a file or a story.
    pub(crate) fn play_example_on(&mut self) {
        if self.guide.is_example() && self.guide.detour().is_none() {
            self.autoplay.is_paused = false;
            if !self.waits_for_remote() {
                self.play_story_on();
            }
        }
    }

    /// A question waits for the reader, and so does a step that doesn't play.
    pub(crate) fn is_autoplaying(&self) -> bool {
        let goes_on = self.guide.session().is_some_and(LessonSession::has_next_scene)
            && !self.waits_for_remote();
        (self.autoplay.loops || goes_on)
            && !self.autoplay.is_paused
            && !self.is_editing()
            && self.guide.session().is_some_and(|session| !session.is_undecided())
            && self
                .guide
                .clip()
                .is_some_and(|clip| self.lab.clock.playback.playing || clip.is_over(&self.lab))
    }

    /// Opens the next step if it's due. Returns the milliseconds until there's more to do.
    pub(crate) fn continue_autoplay(&mut self, now_ms: f64) -> Option<f64> {
        if !self.is_autoplaying() {
            return None;
        }
        let record_id = self.lab.record_id;
        let started_ms = keep_first(&mut self.autoplay.started, record_id, now_ms);
        if self.lab.clock.playback.playing {
            return None;
        }

        let session = self.guide.session()?;
        let needed_ms = reading_ms(&words_to_read(session));
        let read_ms = if session.is_narrating() {
            (started_ms + needed_ms).max(now_ms + MIN_REST_MS)
        } else {
            now_ms + needed_ms
        };
        let due_ms = keep_first(&mut self.autoplay.due, record_id, read_ms);
        if due_ms <= now_ms {
            self.open_step(session.next_figure().unwrap_or_else(|| session.at(0)), None);
        }
        Some((due_ms - now_ms).max(0.0))
    }
}

/// Returns the first time that was noted for a recording, which may be this one.
fn keep_first(noted: &mut Option<(u32, f64)>, record_id: u32, time_ms: f64) -> f64 {
    noted.take_if(|(id, _)| *id != record_id);
    noted.get_or_insert((record_id, time_ms)).1
}

/// A demo's paragraphs are the teacher's notes, and an example's are on the screen.
fn words_to_read(session: &LessonSession) -> String {
    let step = session.step();
    let paragraphs = if session.is_example() { &step.text[..] } else { &[] };
    step.title.clone() + &String::from_iter(paragraphs.iter().flatten().map(Piece::text))
}
