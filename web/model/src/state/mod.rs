//! The page's state and its messages. It's plain Rust, so tests run it without a browser.
//!
//! [`State::update`] takes a message, and [`State::advance`] lets real time pass. The application
//! calls the second after every message, so no message can start the clock and forget its timer.
//!
//! The page's URL follows from the state.
//!
//! | folder | what |
//! | --- | --- |
//! | `state/ui/` | what the visitor has opened and chosen |
//! | `state/lab/` | one run: a `Lab` with its `Clock`, `Steps` and `Terminals` |
//! | `state/story/` | the examples inside a member, and the `StoryCursor` that goes through one |
//! | `state/demo/` | a demo's `Deck`. Each edit rewrites its file, so you see what a link plays |
//! | `state/lesson/` | the open step of a lesson file: its `LessonSession`, `Phase` and task |
//! | `state/address/` | the `AddressBar`, links, and the repair of damaged runs and demos |
//! | `state/storage/` | what the browser stores |
//! | `state/learn/` | the `Library` of lessons, and its topics |
//! | `state/input/` | the prompt, gestures and a presentation remote |
//!
//! `state/guide.rs` says whose run is on the stage. Down to `state/storage/`, a folder only imports
//! those above it in the table, but a file with an `impl State` may use them all.

pub mod address;
pub mod demo;
pub mod export;
pub mod files;
pub mod guide;
mod handover;
mod input;
pub mod lab;
mod lanes;
pub mod learn;
pub mod lesson;
pub mod mode;
pub mod msg;
pub mod storage;
pub mod story;
pub mod ui;
mod update;

use account::{Part, survey::recent_acts};
use address::{bar::AddressBar, open::Arrival};
use engine::{base::MachineId, etcd::server::Request, lab::script::TERMINAL};
use guide::Guide;
use lab::{Lab, Viewing};
use learn::library::Library;
use lesson::{article::Article, autoplay::Autoplay};
use std::rc::Rc;
use storage::{
    device::{Device, Entry, Shelf},
    runs::Runs,
    save::Saved,
    visit::Visit,
};
use ui::{
    UiState,
    level::Level,
    notice::{Notice, Noticed},
    panes::TerminalPane,
};

/// Everything that the page knows.
pub struct State {
    /// Who's in charge, and what you return to.
    pub guide: Guide,
    /// The run on the stage. It belongs to the guide.
    pub lab: Lab,
    pub ui: UiState,
    pub library: Library,
    pub article: Article,
    pub runs: Runs,
    /// The language's code, as in `<html lang>`.
    pub language: &'static str,
    /// The page is reduced for a frame.
    pub is_embedded: bool,
    /// A lecture was opened from its QR code, so its text, which is the speaker's, stays out of sight.
    pub hides_notes: bool,
    /// The page began without a run in its address, or beside a live cluster, so it joins one if there is one.
    pub wants_live: bool,
    device: Rc<dyn Device>,
    visit: Visit,
    /// The place that is being opened.
    arrival: Option<Arrival>,
    autoplay: Autoplay,
    bar: AddressBar,
    saved: Saved,
}

/// With this seed, the first election has a single candidate.
const FIRST_SCREEN_SEED: u64 = 23;
/// Links and frames that bring no run of their own count on this cluster.
const LINK_SEED: u64 = 1;

impl State {
    /// Opens the page at an entry of the browser's history.
    pub fn new(device: Rc<dyn Device>, entry: Entry, language: &'static str) -> State {
        let fragment = address::repair::clean(&entry.fragment);
        let visit = entry.visit.and_then(|id| Visit::load(&*device, id));
        let terminal =
            TerminalPane::read(&device.get(Shelf::Lasting, storage::PANES).unwrap_or_default());
        let mut state = State {
            guide: Guide::Visitor,
            lab: Lab::new(lab::newest(
                5,
                if fragment.is_empty() { FIRST_SCREEN_SEED } else { LINK_SEED },
            )),
            ui: UiState { terminal, ..UiState::default() },
            library: Library::default(),
            article: Article::default(),
            runs: Runs::load(device.clone()),
            language,
            is_embedded: address::has(&fragment, address::EMBED),
            wants_live: fragment.is_empty()
                || address::Address::parse(&fragment).is_ok_and(|it| it.fits_any_run()),
            visit: visit.unwrap_or_else(|| Visit { id: device.random(), ..Visit::default() }),
            device,
            arrival: None,
            hides_notes: address::has(&fragment, address::WITHOUT_NOTES),
            autoplay: Autoplay::new(address::has(&fragment, address::AUTOPLAY)),
            bar: AddressBar::default(),
            saved: Saved::default(),
        };
        state.lab.keeping.owner = lab::Owner::Visitor;
        state.library.progress = storage::progress::Progress::load(&*state.device);
        state.library.can_undo_forgetting = state.visit.forgotten.is_some();
        state.start(fragment);
        state
    }

    /// Returns true if the stage moves on by itself. A story goes from step to step, and for everyone else virtual time passes.
    pub fn is_playing(&self) -> bool {
        match self.guide.story_session().filter(|it| it.detour.is_none()) {
            Some(session) => session.due_ms.is_some(),
            None => self.lab.clock.playback.playing || self.is_autoplaying() || self.is_touring(),
        }
    }

    /// Does everything that is due when the real clock says `now_ms`. Returns the milliseconds after which to call this again, or
    /// `None` if only a message can change anything. `busy` returns true when it's time to give way to the browser.
    pub fn advance(&mut self, now_ms: f64, busy: impl Fn() -> bool) -> Option<f64> {
        let opening = self.continue_arrival(now_ms).then_some(0.0);
        // a live cluster waits for no visitor
        if self.ui.learn.is_some() && !self.lab.is_live() && !self.lab.is_computing() {
            self.lab.clock.playback.jump();
            self.keep_up();
            self.write_address(false);
            return opening;
        }

        let story = self.play_story(now_ms).or_else(|| self.play_tour(now_ms));
        self.lab.clock.viewing = self.viewing();
        let cluster = self.lab.wake(now_ms, busy);
        let step = self.continue_autoplay(now_ms);
        self.keep_up();
        self.lab.follow_with_twin();
        let is_judging = self.guide.session().is_some_and(|it| it.is_judging(&self.lab));
        self.write_address(false);
        [opening, story, cluster, step, is_judging.then_some(0.0)]
            .into_iter()
            .flatten()
            .reduce(f64::min)
    }

    fn viewing(&self) -> Viewing {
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
        }
    }

    /// Returns true while a run is being opened, or a long command is at work.
    pub fn is_computing(&self) -> bool {
        self.arrival.is_some() || self.lab.is_computing()
    }

    /// Lets the guide see what has happened in its run. It may stop the clock, and never starts it.
    fn keep_up(&mut self) {
        if std::mem::take(&mut self.lab.has_new_cluster) {
            self.note_new_cluster();
        }
        self.runs.put_away(std::mem::take(&mut self.lab.replaced));
        if std::mem::take(&mut self.lab.is_unread) {
            self.name_stand_ins();
        }
        self.lab.mute(self.muted_steps());
        match &mut self.guide {
            Guide::Visitor | Guide::Rehearsal { .. } => {}
            Guide::Story(session) if session.detour.is_some() => {}
            Guide::Story(session) => _ = session.cursor.keep_up(&self.lab),
            Guide::Lesson { session, .. } => {
                let was_done = session.answers.reached_at.is_some();
                session.keep_up(&mut self.lab, &mut self.ui);
                if !was_done {
                    self.note_win();
                }
            }
        }
        // the map stays at its member, even if your client or the leadership moves on
        let is_own_close_up = self.ui.level.part().is_some() && !self.guide.has_text();
        if (self.ui.level == Level::Member || is_own_close_up) && self.ui.member.is_none() {
            self.ui.member = self.likely_member();
        }
        if matches!(self.guide, Guide::Visitor) && self.arrival.is_none() {
            self.library.opened_from = None;
        }
        self.follow_detour();
        self.open_new_txn();
        self.lab.forget_ended_lease();
        self.keep_lanes_up();
        self.drop_outdated_draft();
        self.repeat_warning();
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
