//! The clock also counts the real time in which a picture stands still.
//!
//! Several steps of a story may share one moment, so virtual time can't tell them apart. The clock
//! goes through them as beats. After the last picture of an example's step, it waits until the
//! caption has been read.

use super::Clock;
use crate::state::lab::Lab;
use engine::sim::MomentId;

/// A step of a story that is still to be shown.
#[derive(Clone, Copy)]
pub struct Beat {
    /// How long the picture before it stays, in real milliseconds.
    pub wait_ms: f64,
    pub moment: MomentId,
    /// How many of the story's steps have happened with this one.
    pub done: usize,
}

/// The real time that a caption needs before the next one may take its place.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ReadingTime {
    /// Counted from when its step begins to play.
    pub total_ms: u32,
    /// Counted from the step's last picture.
    pub rest_ms: u32,
}

impl Lab {
    /// Shows these beats one after the other. Whatever moves the playhead ends that.
    pub fn play_beats(&mut self, beats: impl Iterator<Item = Beat>) {
        self.pause();
        self.clock.beats.extend(beats);
    }

    /// Shows the next beat if it's due. Returns the real milliseconds until the rest after it ends.
    pub(super) fn rest(&mut self, now_ms: f64) -> Option<f64> {
        let Some(&beat) = self.clock.beats.front() else {
            return self.clock.wait_for_reader(now_ms);
        };
        let end_ms = *self.clock.rest_end_ms.get_or_insert(now_ms + beat.wait_ms);
        if now_ms < end_ms {
            return Some(end_ms - now_ms);
        }

        let later = self.clock.beats.split_off(1);
        self.seek(beat.moment);
        self.clock.new_beat = Some(beat.done);
        self.clock.beats = later;
        let wait_ms = self.clock.beats.front()?.wait_ms;
        self.clock.rest_end_ms = Some(now_ms + wait_ms);
        Some(wait_ms)
    }
}

impl Clock {
    pub fn has_beats(&self) -> bool {
        !self.beats.is_empty()
    }

    /// Stays at the beat that is shown. Virtual time goes on if it's passing.
    pub fn stop_beats(&mut self) {
        if self.has_beats() {
            self.beats.clear();
            self.rest_end_ms = None;
        }
    }

    /// Returns, once, how many of its story's steps the newest beat has shown.
    pub(crate) fn take_new_beat(&mut self) -> Option<usize> {
        self.new_beat.take()
    }

    /// Returns true if the caption has had its reading time.
    pub fn is_read(&self, now_ms: f64) -> bool {
        let is_waiting = self.viewing.reading.is_some() && !self.has_beats();
        is_waiting && self.rest_end_ms.is_some_and(|end_ms| end_ms <= now_ms)
    }

    fn wait_for_reader(&mut self, now_ms: f64) -> Option<f64> {
        let Some(ReadingTime { total_ms, rest_ms }) = self.viewing.reading else {
            (self.reading_since_ms, self.rest_end_ms) = (None, None);
            return None;
        };
        let since_ms = *self.reading_since_ms.get_or_insert(now_ms);
        if self.playback.playing {
            self.rest_end_ms = None;
            return None;
        }

        let end_ms = (since_ms + f64::from(total_ms)).max(now_ms + f64::from(rest_ms));
        Some((*self.rest_end_ms.get_or_insert(end_ms) - now_ms).max(0.0))
    }
}
