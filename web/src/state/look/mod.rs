//! What the visitor has opened, chosen and set on the page.

pub mod level;
pub mod notice;
pub mod options;
pub mod panes;
pub mod window;

use crate::{
    browser::{self, language},
    present::cluster::frame::{Frame, MemberView, Standing},
    state::{
        lab::{Selection, news::News},
        look::{
            level::Level,
            notice::Notice,
            options::Options,
            panes::{Pane, Panes, Width},
        },
    },
    text::Words,
    views::{
        files::Opened, lanes::LanesLook, lesson::Lessons, member::following::Inside, tour::Tour,
    },
};
use engine::{
    base::MachineId,
    lab::{lesson::Step, script::TERMINAL},
};
use std::rc::Rc;

/// The state that only this visitor's page has.
pub struct Look {
    pub words: Words,
    /// The measured size of the cluster's picture. It's 0 at the other levels.
    pub room: Room,
    /// The stage's width and height at any level, in CSS pixels before `--zoom`.
    pub stage: (u32, u32),
    pub level: Level,
    /// The member that the level is about, if one was chosen. [`Look::shown`] has the default.
    pub member: Option<MachineId>,
    /// The level and the member that the open step of a lesson shows.
    pub step_view: Option<(Level, Option<MachineId>)>,
    /// A request is being followed: `options.followed`, or the newest one if that's `None`.
    pub follows: bool,
    pub inside: Inside,
    /// The column explains the current moment.
    pub shows_why: bool,
    /// The Tools menu is open, so it needs the tools' answers.
    pub shows_tools: bool,
    pub options: Options,
    pub panes: Panes,
    /// The visitor's own panes, while a lesson opens what its steps need.
    pub own_panes: Option<Panes>,
    pub as_table: bool,
    pub lanes: LanesLook,
    pub theme: Theme,
    pub presenting: bool,
    pub dialog: Option<Dialog>,
    pub notice: Option<Notice>,
    pub tour: Option<Tour>,
    /// The visitor is rehearsing an upgrade.
    pub rehearses: bool,
    pub lessons: Lessons,
    /// What screen readers announce, and since when. Announcements are limited, so that they don't come too fast.
    pub spoken: (f64, Option<News>),
    /// The files that were opened last.
    pub files: Option<Rc<Opened>>,
}

impl Look {
    pub fn new(words: Words) -> Look {
        Look {
            words,
            room: Room::default(),
            stage: (0, 0),
            level: Level::Cluster,
            step_view: None,
            follows: false,
            inside: Inside::default(),
            shows_why: false,
            shows_tools: false,
            options: Options::default(),
            member: None,
            panes: Panes::stored(),
            own_panes: None,
            as_table: false,
            lanes: LanesLook::default(),
            theme: browser::stored_theme(),
            presenting: false,
            dialog: None,
            notice: None,
            tour: None,
            rehearses: false,
            lessons: Lessons::default(),
            spoken: (f64::MIN, None),
            files: None,
        }
    }

    /// The part of a link that comes after the run: lesson, panes, level and language.
    pub fn place(&self) -> String {
        let panes = if self.own_panes.is_none() { self.panes.to_link() } else { String::new() };
        self.lessons.place()
            + &panes
            + &self.level.to_link(self.member)
            + &self.inside.to_link()
            + &language::place(self.words)
    }

    /// Opens or closes a pane. The browser remembers it, unless a lesson has arranged the panes.
    pub fn toggle(&mut self, pane: Pane) {
        self.panes.toggle(pane, Width::now());
        if self.own_panes.is_none() {
            self.panes.store();
        }
    }

    /// Opens the level and the panes that a lesson's step needs. The visitor's own panes return at the end of the lesson.
    pub fn open_for_step(&mut self, step: &Step) {
        self.rehearses = false;
        self.own_panes.get_or_insert_with(|| self.panes.clone());
        self.panes = Panes::default();
        if step.goal.is_some() {
            self.panes.show(Pane::Terminal);
        }
        self.show_step(step);
    }

    /// Shows what a step names after `show:`, or else the cluster.
    pub fn show_step(&mut self, step: &Step) {
        let (name, member) = step.show.as_ref().map_or(("", None), |(name, id)| (name, *id));
        self.show_named(name, member);
        self.step_view = Some((self.level, member));
    }

    pub fn close_step(&mut self) {
        self.panes = self.own_panes.take().unwrap_or_else(|| self.panes.clone());
        self.step_view = None;
        self.show_cluster();
    }

    /// Shows the view that has this name in lessons, and nothing else.
    pub fn show_named(&mut self, name: &str, member: Option<MachineId>) {
        self.show(Level::named(name).unwrap_or_default());
        (self.member, self.options.followed) = (member, None);
        (self.follows, self.shows_why) = (name == "path", name == "why");
    }

    /// Shows the cluster alone.
    pub fn show_cluster(&mut self) {
        self.show_named("", None);
    }

    /// Puts a level on the stage. Back at the cluster, a lesson keeps the way to its step's view.
    pub fn show(&mut self, level: Level) {
        self.level = level;
        (self.options.choice, self.options.tables) = Default::default();
        self.panes.uncover();
        if level == Level::Cluster {
            self.member = self.step_view.and_then(|(_, member)| member);
            self.follows &= self.step_view.is_some();
        }
    }

    /// Returns the member that the level is about. If none was chosen, the map shows your member and a panel shows the leader.
    pub fn shown<'a>(&self, frame: &'a Frame) -> Option<&'a MemberView> {
        self.known_member(frame).or(frame.members.first())
    }

    fn known_member<'a>(&self, frame: &'a Frame) -> Option<&'a MemberView> {
        // a member that was never started has nothing to show yet
        let started = |id| frame.member(id).filter(|view| view.standing != Standing::Awaited);
        let is_map = self.level == Level::Member
            || self.level == Level::Cluster && self.step_view == Some((Level::Member, None));
        let you = frame.clients.iter().find(|client| client.id == TERMINAL && is_map);
        let yours = you.filter(|you| you.waits.is_some() || you.last.is_some());
        let yours = yours.and_then(|you| started(you.endpoint));
        self.member.and_then(started).or(yours).or(frame.leader())
    }

    /// Keeps the map at its member, even if your client or the leadership moves on.
    pub fn keep_member(&mut self, frame: &Frame) {
        if self.level == Level::Member && self.member.is_none() {
            self.member = self.known_member(frame).map(|view| view.id);
        }
    }

    /// Returns true if something is open whose words aren't part of the first screen.
    pub fn shows_panels(&self, selection: Selection) -> bool {
        matches!(selection, Selection::Packet(_))
            || self.dialog.is_some()
            || self.rehearses
            || self.lessons.open.is_some()
            || self.level != Level::Cluster
            || self.shows_why
            || self.shows_tools
            || self.panes.is_visible(Pane::Lanes, Width::now())
    }

    /// Opens a member. A close-up or a tool that is about one member stays, and switches to this one.
    pub fn show_member(&mut self, id: MachineId) {
        self.show(if self.level.has_member() { self.level } else { Level::Member });
        self.member = Some(id);
        // the followed request and the journal's filters don't depend on the member
        let Options { followed, journal, .. } = std::mem::take(&mut self.options);
        self.options = Options { followed, journal, ..Options::default() };
    }

    /// Explains the current moment in the column.
    pub fn explain(&mut self) {
        (self.shows_why, self.dialog) = (true, None);
        self.panes.uncover();
    }

    /// Announces the latest news, but at most one sentence per second while time passes.
    pub fn speak(&mut self, news: &Option<News>, playing: bool, room_ms: f64) {
        let soon = playing && room_ms - self.spoken.0 < CALM_MS;
        if !soon && self.spoken.1 != *news {
            self.spoken = (room_ms, news.clone());
        }
    }

    pub fn change_theme(&mut self, theme: Theme) {
        self.theme = theme;
        browser::apply_theme(theme);
    }
}

/// The least time between two announcements, in milliseconds.
const CALM_MS: f64 = 1000.0;

/// Light or dark.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Theme {
    #[default]
    System,
    Light,
    Dark,
}

/// The dialogs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Dialog {
    Help,
    /// What every symbol means.
    Signs,
    Lessons,
    /// Finds the answer to a question or an error.
    Ask,
    /// All earlier runs.
    Runs,
    /// The current address as a QR code.
    Qr,
    Checks,
    Rules,
    /// What a disk can do to a member.
    Disks,
    /// Opens an etcd's files and shows what is in them.
    Files,
}

/// The measured size of the stage, and where the prompt touches it.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Room {
    pub width: u32,
    pub height: u32,
    /// The point on the prompt's edge that faces the stage, from the stage's top left corner.
    pub prompt: Option<(i32, i32)>,
}

impl Room {
    /// A stage without a prompt beside it.
    pub fn new(width: u32, height: u32) -> Room {
        Room { width, height, prompt: None }
    }
}
