//! A narrated example tells one story. Each figure's heading is a sentence of it, and stays while that figure plays.
//! One step can have several sentences, because a side figure without commands plays on from the figure before it.

use super::{session::LessonSession, shot::seek_first};
use engine::sim::{MomentId, timeline::Timeline};

impl LessonSession {
    /// Returns true until the visitor takes over, because the story isn't about their commands.
    pub fn is_narrating(&self) -> bool {
        self.lesson.is_narrated && !self.is_taken_over()
    }

    /// As in a lesson, a figure without `picture play:` opens at its end.
    pub(super) fn is_still_sentence(&self) -> bool {
        self.lesson.is_narrated && self.written().figure.playback.is_none()
    }

    /// Returns the moment at which the step's earlier figures have stopped, if this one plays on from there.
    /// The playhead must be at the end of the step's commands, and stays there.
    pub(super) fn end_of_last_sentence(
        &self,
        timeline: &mut Timeline,
        began: MomentId,
    ) -> Option<MomentId> {
        if !self.lesson.is_narrated || !self.follows_its_step() || !self.written().lab.is_empty() {
            return None;
        }

        let before = self.beside(self.side - 1)?;
        let end = timeline.cursor();
        let since = before.end_of_last_sentence(timeline, began).unwrap_or(began);
        seek_first(timeline, before.figure().until.as_ref()?, since);
        let stop = timeline.cursor();
        timeline.seek(end);
        Some(stop)
    }
}
