//! Opens a story, and returns to what it has interrupted.

use super::Navigator;
use crate::state::{
    guide::{Guide, Interrupted, StorySession},
    msg::StoryMsg,
    storage::work::Bookmark,
    story::{
        cursor::{PlayStart, StoryCursor},
        stories::{self, Plot, PreparedStory, StandIn, StoryId},
    },
    ui::{Viewpoint, level::Level},
};
use account::survey::recent_acts;
use engine::{
    lab::insight::{
        path::{begun_at, follow},
        story::Story,
    },
    sim::MomentId,
};

impl Navigator<'_> {
    pub(crate) fn update_story(&mut self, msg: StoryMsg) {
        self.stage.lab.clock.stop_beats();
        match (msg, self.stage.guide.story_cursor_mut()) {
            (StoryMsg::Begin(story_id), _) => {
                self.leave_story();
                if let Some(member) = self.stage.member() {
                    self.open_story(Plot::Example { story_id, member });
                }
                // a teacher goes from step to step with the remote
                if !self.stage.ui.presenting {
                    self.stage.player().play_story(PlayStart::AfterRest);
                }
            }
            (StoryMsg::About { write, otherwise }, _) => self.tell_about(write, otherwise),
            (StoryMsg::Close, _) => {
                self.leave_story();
                self.return_to_learn();
            }
            (StoryMsg::Go(step), Some(cursor)) => cursor.go(step, &mut self.stage.lab),
            (StoryMsg::Next, Some(cursor)) => cursor.turn(true, &mut self.stage.lab),
            (StoryMsg::Back, Some(cursor)) => cursor.turn(false, &mut self.stage.lab),
            (StoryMsg::Why, Some(cursor)) => cursor.shows_why ^= true,
            (StoryMsg::Go(_) | StoryMsg::Next | StoryMsg::Back | StoryMsg::Why, None) => {}
        }
    }

    /// Opens the story of the write with this ID, or else an example.
    fn tell_about(&mut self, write: Option<u64>, otherwise: StoryId) {
        let timeline = self.stage.lab.timeline();
        let begun = recent_acts(timeline)
            .filter_map(|act| begun_at(timeline, write.and(Some(act.moment))?));
        let path =
            begun.map(|begun| follow(timeline, begun)).find(|path| path.round.proposed == write);
        match path.filter(|_| self.stage.guide.story_session().is_none()) {
            Some(path) => self.follow(path.id),
            None => self.update_story(StoryMsg::Begin(otherwise)),
        }
    }

    /// Opens the story that began at a moment. It waits at its first step.
    pub(crate) fn follow(&mut self, moment: MomentId) {
        if self
            .stage
            .guide
            .story_session()
            .is_some_and(|it| it.detour.is_some() || !matches!(it.plot, Plot::Recorded(_)))
        {
            // that moment only exists in this story's cluster
            self.stage.lab.seek(moment);
            return self.stage.show(Level::Member);
        }
        if self.open_story(Plot::Recorded(moment)).is_none() {
            self.show_delivery(moment);
        }
    }

    /// Opens the member at the moment when a message arrives there. That's for messages on streams, which have no story.
    fn show_delivery(&mut self, sent: MomentId) {
        let mut later =
            (sent..).zip(self.stage.lab.timeline().moments().iter().skip(sent as usize));
        let arrival = later.find_map(|(id, moment)| {
            Some((id, moment.event.member().filter(|_| moment.cause == sent)?))
        });
        self.stage.lab.seek(arrival.map_or(sent, |(id, _)| id));
        if let Some((_, member)) = arrival {
            self.stage.ui.choose(Viewpoint { level: Level::Member, member: Some(member) });
        }
    }

    /// Opens a story at its first step, if there is such a story.
    pub(crate) fn open_story(&mut self, plot: Plot) -> Option<()> {
        self.leave_story();
        let playhead = self.stage.lab.clock.playhead(self.stage.lab.timeline());
        let viewpoint = self.stage.place().viewpoint;
        let (copy, story, stand_in) = match plot {
            Plot::Example { story_id, member } => {
                let PreparedStory { lab, story, stand_in } =
                    stories::make(&self.stage.lab, story_id, member)?;
                (Some(lab), story, Some(stand_in))
            }
            Plot::Recorded(began) if stories::can_copy(&self.stage.lab) => {
                let is_over = Story::at(self.stage.lab.timeline(), began)?.over;
                let mut copy = self.stage.lab.beside(self.stage.lab.timeline().clone());
                copy.terminals.scrollback = self.stage.lab.terminals.scrollback.clone();
                copy.excused = self.stage.lab.excused;
                let story = copy.run_story(began)?;
                (Some(copy), story, (!is_over).then_some(StandIn::Ahead))
            }
            Plot::Recorded(began) => (None, self.stage.lab.run_story(began)?, None),
        };
        self.storage.keep_guided_run(self.stage);
        if matches!(plot, Plot::Example { .. }) && self.stage.has_other_examples() {
            self.library.load();
        }
        let lab = copy.map(|copy| std::mem::replace(&mut self.stage.lab, copy));
        self.stage.lab.pause();
        let mut cursor = StoryCursor::new(story, &self.stage.lab);
        cursor.go(0, &mut self.stage.lab);
        self.stage.ui.lead_to(cursor.viewpoint());
        let back =
            Interrupted { guide: std::mem::take(&mut self.stage.guide), lab, playhead, viewpoint };
        self.stage.guide =
            Guide::Story(Box::new(StorySession { plot, cursor, stand_in, detour: None, back }));
        Some(())
    }

    /// Closes an open story, and keeps what the visitor has done in it.
    pub(crate) fn leave_story(&mut self) {
        self.stage.close_story();
        self.storage.runs.put_aside(std::mem::take(&mut self.stage.closed_runs));
    }

    /// Returns to the run in which the visitor had taken over the open story before a reload.
    pub(crate) fn resume_detour(&mut self, bookmark: &Bookmark, done: usize) {
        if let Guide::Story(session) = &mut self.stage.guide
            && session.back.lab.is_some()
            && bookmark.open(&mut self.stage.lab)
        {
            session.detour = Some(done);
            self.storage.resume_guest_run(self.stage, bookmark);
        }
    }
}
