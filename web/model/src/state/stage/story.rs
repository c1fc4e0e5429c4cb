//! How a story or a step leaves the stage to the visitor: it closes, or they take over its cluster.

use super::Stage;
use crate::state::{
    guide::{Guide, StorySession},
    lab::Lab,
    ui::level::Level,
};

impl Stage {
    /// Returns true if the arrows go through a story's steps, and not through those of the run.
    pub fn shows_story(&self) -> bool {
        self.guide.story_cursor().is_some()
            && self.ui.level != Level::Cluster
            && self.lab.clock.excerpt_end().is_none_or(|_| !self.guide.is_example())
    }

    /// Closes the story, if one is open, and returns to the run, the moment and the member that it has interrupted.
    pub fn close_story(&mut self) {
        let guide = std::mem::take(&mut self.guide);
        let Guide::Story(session) = guide else {
            self.guide = guide;
            return;
        };
        let StorySession { back, .. } = *session;
        self.guide = back.guide;
        self.lab.clock.stop_beats();
        match back.lab {
            Some(lab) => self.closed_runs.extend(std::mem::replace(&mut self.lab, lab).close()),
            None => self.lab.return_to(back.playhead),
        }
        self.lab.clock.playback.jump();
        self.show_viewpoint(back.viewpoint);
    }

    /// Closes the story, but stays at its level and member.
    pub(crate) fn close_story_in_place(&mut self) {
        if self.guide.story_session().is_some() {
            let viewpoint = self.ui.viewpoint();
            self.close_story();
            self.ui.choose(viewpoint);
        }
    }

    /// Returns the run that a command goes to. An example leaves you its cluster, and a look at your own request ends.
    pub(crate) fn without_story(&mut self) -> &mut Lab {
        if self.guide.story_session().is_some_and(|it| it.detour.is_none()) {
            if self.leaves_its_cluster() {
                self.take_over();
            } else {
                self.close_story_in_place();
            }
        }
        &mut self.lab
    }

    /// Gives the visitor the cluster that they see. Where a text has stopped the clock, their first action starts it.
    pub(crate) fn take_over(&mut self) {
        let is_new = self.guide.detour().is_none();
        if let Guide::Story(session) = &mut self.guide
            && session.back.lab.is_some()
        {
            session.detour.get_or_insert(session.cursor.done);
        }
        if let Guide::Lesson { session, .. } = &mut self.guide {
            session.begin_detour();
        }
        if self.guide.detour().is_some() {
            if is_new {
                self.lab.drop_future();
            }
            self.ui.has_typed = true;
            self.lab.clock.stop_beats();
            self.lab.clock.playback.resumes = true;
        }
    }
}
