//! Opens a story, plays it, and returns to what it has interrupted.

pub mod cursor;
mod recipes;
pub mod stories;

use super::{
    State,
    guide::{Guide, Interrupted, StorySession},
    lab::{Lab, clock::pace::story_step_ms},
    msg::StoryMsg,
    storage::work::Bookmark,
    ui::{Viewpoint, level::Level},
};
use cursor::StoryCursor;
use engine::{lab::insight::story::Story, sim::MomentId};
use stories::{Plot, PreparedStory, StandIn};

/// In place of the next step's time, until the open step has been drawn.
const UNTIMED: f64 = f64::INFINITY;

impl State {
    pub(super) fn change_story(&mut self, msg: StoryMsg) {
        self.hold();
        match (msg, self.guide.story_cursor_mut()) {
            (StoryMsg::Begin(story_id), _) => {
                self.close_story();
                if let Some(member) = self.member() {
                    self.open_story(Plot::Example { story_id, member });
                }
                // a teacher goes from step to step with the remote
                if !self.ui.presenting {
                    self.play_story_on();
                }
            }
            (StoryMsg::Close, _) => {
                self.close_story();
                self.return_to_learn();
            }
            (StoryMsg::Go(step), Some(cursor)) => cursor.go(step, &mut self.lab),
            (StoryMsg::Next, Some(cursor)) => cursor.turn(true, &mut self.lab),
            (StoryMsg::Back, Some(cursor)) => cursor.turn(false, &mut self.lab),
            (StoryMsg::Why, Some(cursor)) => cursor.shows_why ^= true,
            (StoryMsg::Go(_) | StoryMsg::Next | StoryMsg::Back | StoryMsg::Why, None) => {}
        }
    }

    /// Lets the open story play by itself, once its step has been read.
    pub(super) fn play_story_on(&mut self) {
        if let Guide::Story(session) = &mut self.guide {
            session.due_ms = Some(UNTIMED);
        }
    }

    /// Returns to the run in which the visitor had taken over the open story before a reload.
    pub(super) fn resume_detour(&mut self, bookmark: &Bookmark, done: usize) {
        if let Guide::Story(session) = &mut self.guide
            && session.back.lab.is_some()
            && bookmark.open(&mut self.lab)
        {
            session.detour = Some(done);
            self.resume_guest_run(bookmark);
        }
    }

    /// Opens the story that began at a moment. It waits at its first step.
    pub(super) fn follow(&mut self, moment: MomentId) {
        if self
            .guide
            .story_session()
            .is_some_and(|it| it.detour.is_some() || !matches!(it.plot, Plot::Recorded(_)))
        {
            // that moment only exists in this story's cluster
            self.hold().seek(moment);
            return self.show(Level::Member);
        }
        if self.open_story(Plot::Recorded(moment)).is_none() {
            self.show_arrival(moment);
        }
    }

    /// Opens the member at the moment when a message arrives there. That's for messages on streams, which have no story.
    fn show_arrival(&mut self, sent: MomentId) {
        let mut later = (sent..).zip(self.lab.timeline().moments().iter().skip(sent as usize));
        let arrival = later.find_map(|(id, moment)| {
            Some((id, moment.event.member().filter(|_| moment.cause == sent)?))
        });
        self.hold().seek(arrival.map_or(sent, |(id, _)| id));
        if let Some((_, member)) = arrival {
            self.ui.choose(Viewpoint { level: Level::Member, member: Some(member) });
        }
    }

    /// Opens a story at its first step, if there is such a story.
    pub(super) fn open_story(&mut self, plot: Plot) -> Option<()> {
        self.close_story();
        let playhead = self.lab.clock.playhead(self.lab.timeline());
        let viewpoint = self.place().viewpoint;
        let (copy, story, stand_in) = match plot {
            Plot::Example { story_id, member } => {
                let PreparedStory { lab, story, stand_in } =
                    stories::make(&self.lab, story_id, member)?;
                (Some(lab), story, Some(stand_in))
            }
            Plot::Recorded(began) if stories::can_copy(&self.lab) => {
                let is_over = Story::at(self.lab.timeline(), began)?.over;
                let mut copy = self.lab.beside(self.lab.timeline().clone());
                copy.terminals.scrollback = self.lab.terminals.scrollback.clone();
                copy.excused = self.lab.excused;
                let story = copy.run_story(began)?;
                (Some(copy), story, (!is_over).then_some(StandIn::Ahead))
            }
            Plot::Recorded(began) => (None, self.lab.run_story(began)?, None),
        };
        self.keep_guided_run();
        if matches!(plot, Plot::Example { .. }) && self.has_other_examples() {
            self.library.load();
        }
        let lab = copy.map(|copy| std::mem::replace(&mut self.lab, copy));
        self.lab.pause();
        let mut cursor = StoryCursor::new(story, &self.lab);
        cursor.go(0, &mut self.lab);
        self.ui.lead_to(cursor.viewpoint());
        let back = Interrupted { guide: std::mem::take(&mut self.guide), lab, playhead, viewpoint };
        self.guide = Guide::Story(Box::new(StorySession {
            plot,
            cursor,
            stand_in,
            due_ms: None,
            detour: None,
            back,
        }));
        Some(())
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
        match back.lab {
            Some(lab) => self.runs.put_aside(std::mem::replace(&mut self.lab, lab).close()),
            None => self.lab.return_to(back.playhead),
        }
        self.lab.clock.playback.jump();
        self.show_viewpoint(back.viewpoint);
    }

    /// Returns the run that a command goes to. An example leaves you its cluster, and a look at your own request ends.
    pub(super) fn without_story(&mut self) -> &mut Lab {
        if self.guide.story_session().is_some_and(|it| it.detour.is_none()) {
            if self.leaves_its_cluster() {
                self.take_hold();
            } else {
                self.close_story_in_place();
            }
        }
        &mut self.lab
    }

    /// Closes the story, but stays at its level and member.
    pub(super) fn close_story_in_place(&mut self) {
        if self.guide.story_session().is_some() {
            let viewpoint = self.ui.viewpoint();
            self.close_story();
            self.ui.choose(viewpoint);
        }
    }

    /// Stops a story that plays by itself, and returns the run on the stage.
    pub fn hold(&mut self) -> &mut Lab {
        if let Guide::Story(session) = &mut self.guide {
            session.due_ms = None;
        } else if let Guide::Lesson { session, .. } = &mut self.guide {
            session.tour_due = None;
        }
        &mut self.lab
    }

    /// Goes to the story's next step if that's due. Returns the milliseconds until the one after it.
    pub(super) fn play_story(&mut self, now_ms: f64) -> Option<f64> {
        let Guide::Story(session) = &mut self.guide else { return None };
        if session.due_ms? == UNTIMED {
            session.due_ms = next_step_due(&session.cursor, now_ms);
        } else if session.due_ms? <= now_ms {
            session.cursor.turn(true, &mut self.lab);
            session.due_ms = next_step_due(&session.cursor, now_ms);
        }
        Some(session.due_ms? - now_ms)
    }

    /// Returns true if the arrows go through a story's steps, and not through those of the run.
    pub fn shows_story(&self) -> bool {
        self.guide.story_cursor().is_some()
            && self.ui.level != Level::Cluster
            && self.lab.clock.excerpt_end().is_none_or(|_| !self.guide.is_example())
    }
}

/// Returns when a step that opens now has been read, or `None` at the story's end.
fn next_step_due(cursor: &StoryCursor, now_ms: f64) -> Option<f64> {
    let step = cursor.story.steps[..cursor.done].last();
    cursor.has_more().then_some(now_ms + step.map_or(0.0, story_step_ms))
}
