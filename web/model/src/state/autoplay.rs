//! Playing the steps of a lesson: the open one, or all of them in a loop if the address says `autoplay`.

use super::{State, guide::clip::Clip, lab::pace::reading_ms};

#[derive(Clone, Copy, Default)]
pub(super) struct Autoplay {
    is_paused: bool,
    /// Once the step has played: its recording, and when the next step is due by the real clock.
    due: Option<(u32, f64)>,
}

impl State {
    pub(super) fn clip(&self) -> Option<Clip> {
        self.guide.reading()?.open_clip()
    }

    /// Plays the open step, unless it waits for its button.
    pub(super) fn play_clip(&mut self) {
        match self.clip() {
            Some(clip) if self.guide.reading().is_some_and(|it| it.is_before_trouble()) => {
                clip.rewind(&mut self.lab)
            }
            Some(clip) => clip.play(&mut self.lab),
            None => {}
        }
    }

    /// Handles that button. A second press skips to the end.
    pub(super) fn cause_trouble(&mut self) {
        match self.clip() {
            Some(clip) if self.lab.playback.playing => clip.skip(&mut self.lab),
            Some(_) => self.play(),
            None => {}
        }
    }

    /// Starts the clock. It stays within a step that plays, because the caption is about that.
    pub(super) fn play(&mut self) {
        if let Some(autoplay) = &mut self.autoplay {
            *autoplay = Autoplay::default();
        }
        match self.clip() {
            Some(clip) => clip.play(&mut self.lab),
            None => self.without_story().play(),
        }
    }

    pub(super) fn pause_autoplay(&mut self) {
        if let Some(autoplay) = &mut self.autoplay {
            autoplay.is_paused = true;
        }
    }

    /// A question waits for the reader, and so does a step that doesn't play.
    pub(super) fn is_autoplaying(&self) -> bool {
        self.autoplay.is_some_and(|it| !it.is_paused)
            && !self.is_editing()
            && self.guide.reading().is_some_and(|reading| !reading.is_undecided())
            && self.clip().is_some_and(|clip| self.lab.playback.playing || clip.is_over(&self.lab))
    }

    /// Opens the next step if it's due. Returns the milliseconds until there's more to do.
    pub(super) fn continue_autoplay(&mut self, now_ms: f64) -> Option<f64> {
        if !self.is_autoplaying() || self.lab.playback.playing {
            return None;
        }

        let reading = self.guide.reading()?;
        let due = &mut self.autoplay.as_mut()?.due;
        due.take_if(|(record_id, _)| *record_id != self.lab.record_id);
        let (_, due_ms) =
            *due.get_or_insert((self.lab.record_id, now_ms + reading_ms(&reading.step().title)));
        if due_ms <= now_ms {
            self.open_step(reading.at((reading.step + 1) % reading.lesson.steps.len()), None);
        }
        Some((due_ms - now_ms).max(0.0))
    }
}
