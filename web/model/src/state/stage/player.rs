//! The buttons that start, stop and move the clock. They tell it what to play, be that a run, a
//! step's clip, a tour or a story, and never count time themselves.

use super::{Stage, figure::stops};
use crate::state::{
    guide::Guide, lab::clock::pace::story_step_ms, lesson::figure::Stop, story::cursor::PlayStart,
    ui::Why,
};
use engine::{lab::insight::story, sim::MomentId};

/// Plays what is on the stage.
pub(crate) struct Player<'a> {
    pub(super) stage: &'a mut Stage,
}

impl Player<'_> {
    /// Handles the play button. An open story goes on beat by beat.
    pub(crate) fn toggle(&mut self) {
        let story = self.stage.guide.story_session().filter(|it| it.detour.is_none());
        if self.stage.is_playing() {
            self.pause();
        } else if story.is_some_and(|it| it.cursor.has_more()) {
            self.play_story(PlayStart::Now);
        } else {
            self.play();
        }
    }

    /// Plays the open step's clip, or else lets time pass. The clock stays within a clip, because the caption is about that.
    pub(crate) fn play(&mut self) {
        self.stage.autoplay.is_paused = false;
        match self.stage.guide.clip() {
            Some(clip) if clip.is_over(&self.stage.lab) && self.stage.leaves_its_cluster() => {
                self.stage.take_over();
                self.stage.lab.play();
            }
            Some(clip) => clip.play(&mut self.stage.lab),
            None => self.stage.without_story().play(),
        }
    }

    pub(crate) fn pause(&mut self) {
        self.stage.autoplay.is_paused = true;
        self.stage.lab.pause();
    }

    /// Goes one step forward or back, in the story or else in the run, and pauses.
    pub(crate) fn step(&mut self, is_forward: bool) {
        let shows_story = self.stage.shows_story();
        match self.stage.guide.story_cursor_mut() {
            Some(cursor) if shows_story => {
                self.stage.lab.clock.stop_beats();
                cursor.turn(is_forward, &mut self.stage.lab);
            }
            _ if is_forward => self.stage.lab.step_forward(),
            _ => self.stage.lab.step_back(),
        }
    }

    /// Moves the playhead to a recorded moment. Another page may ask for any.
    pub(crate) fn seek(&mut self, moment: MomentId) {
        if moment <= self.stage.lab.timeline().head() {
            self.stage.lab.seek(moment);
        }
    }

    /// Moves the playhead to a moment, and explains it in the column.
    pub(crate) fn explain(&mut self, moment: MomentId) {
        self.stage.lab.seek(moment);
        self.stage.ui.explain(Why::Moment);
    }

    /// Lets the open story play by itself.
    pub(crate) fn play_story(&mut self, start: PlayStart) {
        if let Guide::Story(session) = &mut self.stage.guide {
            let rest_ms = |step: Option<&story::Step>| step.map_or(0.0, story_step_ms);
            session.cursor.play(usize::MAX, start, rest_ms, &mut self.stage.lab);
        }
    }

    /// Lets an untouched example go on from its open step, be it a file or a story.
    pub(crate) fn play_example_on(&mut self) {
        if self.stage.guide.is_example() && self.stage.guide.detour().is_none() {
            self.stage.autoplay.is_paused = false;
            if !self.stage.waits_for_remote() {
                self.play_story(PlayStart::AfterRest);
            }
        }
    }

    /// Handles the button with which the reader causes a step's trouble. A second press skips to the end.
    pub(crate) fn cause_trouble(&mut self) {
        let (is_running, clip) = (self.stage.lab.clock.is_running(), self.stage.guide.clip());
        let Guide::Lesson { session, .. } = &mut self.stage.guide else { return };
        match clip {
            _ if session.opens_with_tour() && is_running => {
                session.finish_tour(&mut self.stage.lab)
            }
            _ if session.opens_with_tour() => {
                session.play_tour(PlayStart::Now, &mut self.stage.lab)
            }
            Some(clip) if is_running => clip.skip(&mut self.stage.lab),
            Some(_) => self.play(),
            None => {}
        }
    }

    /// Plays the way to the reached goal. A second call skips to its end.
    pub(crate) fn replay_task(&mut self) {
        // a solution may have opened another view, which has other steps
        self.stage.lab.clock.viewing = self.stage.viewing();
        if let Some(session) = self.stage.guide.session()
            && !session.skip_replay(&mut self.stage.lab)
        {
            session.replay_task(&mut self.stage.lab);
        }
    }

    pub(crate) fn play_figure(&mut self) {
        let Guide::Lesson { session, .. } = &mut self.stage.guide else { return };
        if session.plays_tour() {
            session.play_tour(PlayStart::Now, &mut self.stage.lab);
        } else if let Some(excerpt) = session.excerpt(&self.stage.lab) {
            self.stage.lab.play_excerpt(excerpt);
        }
    }

    pub(crate) fn slide_figure(&mut self, stop: usize) {
        self.stage.lab.clock.stop_beats();
        let Guide::Lesson { session, .. } = &self.stage.guide else { return };
        match stops(self.stage, session).get(stop) {
            Some(&Stop::Edge((moment, at))) => self.stage.lab.go_to(moment, at),
            Some(&Stop::Step(position)) => self.stage.lab.go_to_step(position),
            Some(&Stop::Story(step)) => {
                if let Some(cursor) = self.stage.guide.story_cursor_mut() {
                    cursor.go(step, &mut self.stage.lab);
                }
            }
            None => {}
        }
        self.stage.lab.clock.playback.resumes = true;
    }

    /// Goes to the end of the open step's own commands.
    pub(crate) fn skip_clip(&mut self) {
        if let Some(clip) = self.stage.guide.clip() {
            clip.skip(&mut self.stage.lab);
        }
    }

    /// Goes to the end of whatever the open figure is playing.
    pub(crate) fn skip_excerpt(&mut self) {
        self.skip_clip();
        match self.stage.lab.clock.excerpt_end() {
            Some(end) => self.stage.lab.seek(end),
            None => self.stage.lab.pause(),
        }
        if let Guide::Lesson { session, .. } = &mut self.stage.guide {
            session.finish_tour(&mut self.stage.lab);
        }
    }
}
