//! The `Stage` is what the visitor has in front of them: who's in charge, their run, and how it's
//! shown. It knows nothing of the browser's storage or its address, so a picture only needs this.
//!
//! Its `Player` starts and stops the clock, and its `Prompt` says what *Run* would send.

mod demo;
pub mod example;
pub mod figure;
mod lanes;
mod lesson;
pub mod mode;
pub(super) mod navigation;
mod player;
mod prompt;
mod slide;
mod story;
mod viewpoint;

use super::{
    article::Article,
    guide::Guide,
    lab::{self, Keeping, Lab, Viewing},
    ui::{
        UiState,
        level::Level,
        notice::{Notice, Noticed},
    },
};
use account::{Part, survey::recent_acts};
use engine::{
    base::MachineId, etcd::server::Request, lab::script::TERMINAL, sim::timeline::Timeline,
};
use mode::PageMode;
use navigation::Navigation;
use player::Player;
use prompt::Prompt;

/// What is on the stage.
pub struct Stage {
    /// Who's in charge, and what you return to.
    pub guide: Guide,
    /// The run on the stage. It belongs to the guide.
    pub lab: Lab,
    pub ui: UiState,
    pub article: Article,
    pub(super) autoplay: Autoplay,
    /// A demo opens in the editor.
    pub(super) wants_editor: bool,
    /// The place that is being opened.
    pub(super) navigation: Option<Navigation>,
    /// The runs of closed stories, until the browser's storage has them.
    pub(super) closed_runs: Vec<(Timeline, Keeping)>,
}

/// Whether a file's figures follow each other by themselves.
#[derive(Default)]
pub(super) struct Autoplay {
    /// The address says `autoplay`, so the first one follows the last.
    pub loops: bool,
    pub is_paused: bool,
}

impl Stage {
    /// Begins with the visitor in charge of this run.
    pub(super) fn new(lab: Lab, ui: UiState) -> Stage {
        Stage {
            guide: Guide::Visitor,
            lab,
            ui,
            article: Article::default(),
            autoplay: Autoplay::default(),
            wants_editor: false,
            navigation: None,
            closed_runs: Vec::new(),
        }
    }

    pub fn mode(&self) -> PageMode<'_> {
        PageMode::new(self)
    }

    pub fn prompt(&self) -> Prompt<'_> {
        Prompt { stage: self }
    }

    pub(super) fn player(&mut self) -> Player<'_> {
        Player { stage: self }
    }

    /// Returns true if the stage moves on by itself.
    pub fn is_playing(&self) -> bool {
        self.lab.clock.is_running() || self.is_autoplaying()
    }

    pub(crate) fn viewing(&self) -> Viewing {
        let ui = &self.ui;
        let is_at_task = self.guide.detour().is_none()
            && self.guide.session().is_some_and(|it| it.step().goal.is_some());
        let is_typing = !ui.draft.text().is_empty() && !ui.draft.is_composed();
        let has_menu = ui.member_menu.is_some() || ui.dialog.is_some() || ui.pointed.is_some();
        let is_inside = matches!(ui.level, Level::Member | Level::Part(_));
        Viewing {
            zoom: ui.level.zoom(if is_inside { self.member() } else { None }),
            is_presented: ui.presenting,
            has_terminal: ui.shows_terminal(),
            is_occupied: is_at_task || is_typing || has_menu || ui.is_interacting,
            reading: self.reading_time(),
        }
    }

    /// Returns true while a run is being opened, or a long command is at work.
    pub fn is_computing(&self) -> bool {
        self.is_navigating() || self.lab.is_computing()
    }

    /// Lets the guide see what has happened in its run. It may stop the clock, and never starts it.
    pub(crate) fn follow_run(&mut self) {
        if let Some(done) = self.lab.clock.take_new_beat()
            && let Some(cursor) = self.guide.story_cursor_mut()
        {
            cursor.done = done;
        }
        if std::mem::take(&mut self.lab.is_unread) {
            self.name_stand_ins();
        }
        self.lab.mute(self.muted_steps());
        match &mut self.guide {
            Guide::Visitor | Guide::Rehearsal { .. } => {}
            Guide::Story(session) if session.detour.is_some() => {}
            Guide::Story(session) => _ = session.cursor.keep_up(&self.lab),
            Guide::Lesson { session, .. } => session.keep_up(&mut self.lab, &mut self.ui),
        }

        // the map stays at its member, even if your client or the leadership moves on
        let is_own_close_up = self.ui.level.part().is_some() && !self.guide.has_text();
        if (self.ui.level == Level::Member || is_own_close_up) && self.ui.member.is_none() {
            self.ui.member = self.likely_member();
        }
        self.follow_detour();
        self.open_new_txn();
        self.lab.forget_ended_lease();
        self.keep_lanes_up();
        self.drop_outdated_draft();
    }

    /// Says how to log in, if a run has come back without its passwords.
    fn name_stand_ins(&mut self) {
        let logins = lab::stand_ins::logins(self.lab.timeline());
        let has_room = self.ui.notice.as_ref().is_none_or(Notice::is_confirmation);
        if !logins.is_empty() && has_room && !self.ui.presenting {
            self.ui.inform(Noticed::StandIns(logins));
        }
    }

    /// The cards can't show a comparison, so your transaction opens its close-up, once.
    fn open_new_txn(&mut self) {
        let is_inside = matches!(self.ui.level, Level::Member | Level::Part(Part::Txn));
        if is_inside
            && matches!(self.guide, Guide::Visitor)
            && !self.lab.timeline().in_the_past()
            && let Some(act) = recent_acts(self.lab.timeline()).next()
            && act.action.client() == Some(TERMINAL)
            && matches!(act.action.request(), Some(Request::Txn(txn)) if !txn.compare.is_empty())
        {
            let txn = (self.lab.record_id, act.moment);
            if self.ui.opened_txn.replace(txn) != Some(txn) {
                self.ui.level = Level::Part(Part::Txn);
                self.ui.options.choice = Default::default();
            }
        }
    }

    /// Returns true if a link or a file would have messages of real programs, which may contain secrets.
    pub fn has_real_messages(&self) -> bool {
        self.lab.has_real_messages()
            || self.guide.deck().is_some_and(|deck| deck.has_real_messages())
    }

    /// The visitor's own run, on the stage or waiting.
    pub fn own_run(&self) -> &Lab {
        self.guide.waiting_run().unwrap_or(&self.lab)
    }

    pub fn own_run_mut(&mut self) -> &mut Lab {
        self.guide.waiting_labs().into_iter().next().unwrap_or(&mut self.lab)
    }

    /// The lab that the workers are for. A study goes on while its run is waiting.
    pub fn studying_lab(&mut self) -> &mut Lab {
        let is_studying =
            |lab: &&mut Lab| lab.session.study.as_ref().is_some_and(|study| !study.is_done());
        self.guide.waiting_labs().into_iter().find(is_studying).unwrap_or(&mut self.lab)
    }

    /// Returns the member that the level is about.
    pub fn member(&self) -> Option<MachineId> {
        let first = || self.lab.timeline().world().machines().next().map(|machine| machine.id);
        self.likely_member().or_else(first)
    }

    /// Returns the chosen member or the lesson's. Without one, the map shows your client's member, and a panel shows the leader.
    fn likely_member(&self) -> Option<MachineId> {
        let world = self.lab.timeline().world();
        let step = self.guide.session().map(|session| session.viewpoint()).unwrap_or_default();
        let level = if self.ui.level == Level::Cluster { step.level } else { self.ui.level };
        let yours = world.client(TERMINAL).filter(|_| level == Level::Member).and_then(|client| {
            let waiting = client.requests.values().next_back().map(|request| request.member);
            waiting.or_else(|| client.last().and(client.last_member()))
        });
        // a member that was never started has nothing to show yet
        let subject = self.guide.deck().and_then(|_| self.lab.subject_member(level.part()));
        let mut candidates =
            [self.ui.member, step.member, subject, yours, world.leader()].into_iter().flatten();
        candidates.find(|id| world.machine(*id).is_some())
    }
}
