//! A story that needs other settings plays in a cluster of its own. The visitor's run waits aside, exactly as it was, and is
//! never put among the kept runs for that.

use super::Lab;
use crate::state::lab::scrollback::LineKind;
use engine::sim::timeline::Timeline;

impl Lab {
    /// Shows a story's cluster, which the command `line` starts, and lets `tell` act on it.
    pub fn step_aside<T>(
        &mut self,
        timeline: Timeline,
        line: &str,
        act: impl FnOnce(&mut Lab) -> T,
    ) -> T {
        let mut story = Lab::paused(self.words, timeline);
        story.scrollback.push(LineKind::Echo, line, None);
        let result = act(&mut story);
        (story.record_id, story.playback.speed) = (self.record_id + 1, self.playback.speed);
        story.runs = std::mem::take(&mut self.runs);
        let own = std::mem::replace(self, story);
        self.aside = Some(Box::new(own));
        result
    }

    /// Returns to the visitor's run, if it's waiting aside.
    pub fn come_back(&mut self) {
        let Some(mut own) = self.aside.take() else { return };
        (own.words, own.record_id) = (self.words, self.record_id + 1);
        own.runs = std::mem::take(&mut self.runs);
        *self = *own;
        self.playback.jump();
    }

    /// Returns true while a story's own cluster is shown.
    pub fn is_aside(&self) -> bool {
        self.aside.is_some()
    }

    /// Makes the story's cluster the visitor's own, because they act on it. Their earlier run is kept like any that is replaced.
    pub fn adopt(&mut self) {
        let Some(mut own) = self.aside.take() else { return };
        own.runs = std::mem::take(&mut self.runs);
        own.put_away();
        self.runs = own.runs;
    }
}
