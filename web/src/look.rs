//! What the visitor has opened, chosen and set on the page.

use crate::{
    browser,
    files::Opened,
    inspect::Tab,
    lanes::LanesLook,
    language,
    lesson::Lessons,
    msg::{Dialog, Pane, Selection, Theme},
    panes::{Panes, Width},
    present::{inspect::Options, news::News, notice::Notice},
    stage::geometry::Room,
    text::Words,
    tour::Tour,
};
use engine::{base::MachineId, lesson::Step, sim::MomentId};
use std::rc::Rc;

/// The state that only this visitor's page has.
pub struct Look {
    pub words: Words,
    /// The measured size of the stage.
    pub room: Room,
    pub tab: Tab,
    pub options: Options,
    /// The member that the inspector shows; `None` for the leader.
    pub member: Option<MachineId>,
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
            tab: Tab::default(),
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

    /// The part of a link that comes after the run: lesson, panes and language.
    pub fn place(&self) -> String {
        let panes = if self.own_panes.is_none() { self.panes.to_link() } else { String::new() };
        self.lessons.place() + &panes + &language::place(self.words)
    }

    /// Opens or closes a pane. The browser remembers it, unless a lesson has arranged the panes.
    pub fn toggle(&mut self, pane: Pane) {
        self.panes.toggle(pane, Width::now());
        if self.own_panes.is_none() {
            self.panes.store();
        }
    }

    /// Opens the panes that a lesson's step needs. The visitor's own panes return at the end of the lesson.
    pub fn open_for_step(&mut self, step: &Step) {
        self.rehearses = false;
        self.own_panes.get_or_insert_with(|| self.panes.clone());
        self.panes = Panes::default();
        if step.goal.is_some() {
            self.panes.show(Pane::Terminal, Width::Wide);
        }
        if step.show.is_some() {
            self.panes.show(Pane::Inside, Width::Wide);
        }
        if step.goal.is_some() {
            // in an exercise, the reader acts on the cluster
            self.panes.uncover();
        }
    }

    pub fn close_step(&mut self) {
        self.panes = self.own_panes.take().unwrap_or_else(|| self.panes.clone());
    }

    /// Returns true if something is open whose words aren't part of the first screen.
    pub fn shows_panels(&self, selection: Selection) -> bool {
        let is_seen = |pane| self.panes.is_seen(pane, Width::now());
        matches!(selection, Selection::Packet(_))
            || self.dialog.is_some()
            || self.rehearses
            || self.lessons.open.is_some()
            || is_seen(Pane::Inside)
            || is_seen(Pane::Lanes)
    }

    /// Shows a member in the inspector. On a narrow screen, the inspector opens only with a second click, because it hides the
    /// cluster.
    pub fn show_member(&mut self, id: MachineId) {
        if Width::now() != Width::Narrow {
            self.panes.show(Pane::Inside, Width::now());
        }
        self.member = Some(id);
        // the followed request and the journal's filters don't depend on the member
        let Options { followed, journal, .. } = std::mem::take(&mut self.options);
        self.options = Options { followed, journal, ..Options::default() };
    }

    /// Shows the path of the request that was sent at this moment.
    pub fn follow(&mut self, moment: MomentId) {
        self.inspect(Tab::Path);
        self.options.followed = Some(moment);
    }

    /// Opens the Why panel, which explains the current moment.
    pub fn explain(&mut self) {
        self.inspect(Tab::Why);
        self.dialog = None;
    }

    /// Opens a panel of the inspector.
    pub fn inspect(&mut self, tab: Tab) {
        self.tab = tab;
        self.panes.show(Pane::Inside, Width::now());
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
