//! What the visitor has opened, chosen and set on the page. Nothing here changes a cluster.

pub mod draft;
pub mod lanes;
pub mod learn;
pub mod level;
pub mod notice;
pub mod options;
pub mod panes;

use engine::{
    base::{MachineId, Text},
    sim::MomentId,
};
use figures::gesture::pointed::Pointed;
use lanes::LanesState;
use level::Level;
use notice::{Notice, Noticed, Source};
use options::Options;
use panes::{TerminalPane, Width};

/// The state that only this visitor's page has.
#[derive(Default)]
pub struct UiState {
    /// The language's code, as in `<html lang>`.
    pub language: &'static str,
    /// The page is reduced for a frame.
    pub is_embedded: bool,
    /// The page is inside another one, reduced or not.
    pub is_framed: bool,
    /// A lecture was opened from its QR code, so its text, which is the speaker's, stays out of sight.
    pub hides_notes: bool,
    /// The size that the ring had when it was last seen.
    pub room: Room,
    /// The stage at any level, in the units of a scene.
    pub stage: Room,
    pub width: Width,
    pub level: Level,
    /// The view of all members that was shown last.
    pub overview: Level,
    /// The member that the level is about, if one was chosen. `Stage::member` has the default.
    pub member: Option<MachineId>,
    /// The visitor chose the level. Otherwise it's the one that a lesson or an example shows.
    pub is_chosen: bool,
    /// What the column explains.
    pub why: Option<Why>,
    /// The visitor has typed a line since the step or the story opened, so its answer must be in sight.
    pub has_typed: bool,
    /// The browser has an open menu, a pressed pointer, or text at a prompt.
    pub is_interacting: bool,
    /// The visitor has acted on the cluster since they last chose what to look at, so the outcome comes first.
    pub has_acted_here: bool,
    /// The recording and the moment of the last transaction that has opened its close-up.
    pub opened_txn: Option<(u32, MomentId)>,
    /// The recording, and its number of actions, when a slide's picture last followed a “what if”.
    pub(crate) followed_action: Option<(u32, usize)>,
    pub draft: draft::Draft,
    /// An earlier cluster of this visit had a write, so the composer is no longer new.
    pub knows_composer: bool,
    /// The card has the options of its verb, from the choice of that verb until a command runs.
    pub shows_options: bool,
    /// The member whose menu is open.
    pub member_menu: Option<MachineId>,
    pub pointed: Option<Pointed>,
    pub options: Options,
    pub terminal: TerminalPane,
    /// The ring is shown as tables. The other pictures have that in their options.
    pub as_table: bool,
    pub lanes: LanesState,
    /// How much of a GIF or of the slides is drawn, while they're being made.
    pub export_percent: Option<u8>,
    pub theme: Theme,
    pub presenting: bool,
    /// While *Learn* is open, the stage waits behind it.
    pub learn: Option<learn::LearnPage>,
    pub dialog: Option<Dialog>,
    pub notice: Option<Notice>,
}

/// What *Why* is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Why {
    /// The moment at the playhead.
    Moment,
    /// The headline that the visitor asked about, even if the clock has run on since.
    Headline,
}

/// A level, and the member that it's about.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Viewpoint {
    pub level: Level,
    pub member: Option<MachineId>,
}

impl UiState {
    /// Returns the room for the ring. Until that has been seen, the stage's is a good guess.
    pub fn ring_room(&self) -> Room {
        if self.room.width > 0 { self.room } else { self.stage }
    }

    pub fn shows_terminal(&self) -> bool {
        self.terminal.is_visible(self.width)
    }

    pub fn shows_table(&self) -> bool {
        if self.level == Level::Cluster { self.as_table } else { self.options.tables }
    }

    pub fn viewpoint(&self) -> Viewpoint {
        Viewpoint { level: self.level, member: self.member.filter(|_| self.level.has_member()) }
    }

    /// Shows what an example or a lesson wants you to see, and nothing else.
    pub fn lead_to(&mut self, viewpoint: Viewpoint) {
        self.choose(viewpoint);
        self.is_chosen = false;
        self.why = None;
        self.has_typed = false;
        self.shows_options = false;
    }

    /// Shows what the visitor has chosen.
    pub fn choose(&mut self, viewpoint: Viewpoint) {
        self.level = viewpoint.level;
        self.member = viewpoint.member;
        if viewpoint.level.is_overview() {
            self.overview = viewpoint.level;
        }
        self.is_chosen = true;
        self.has_acted_here = false;
        self.pointed = None;
        self.member_menu = None;
        self.draft.drop_composed();
        self.options.choice = Default::default();
        self.options.tables = false;
        self.options.half = Default::default();
        self.terminal.uncover();
    }

    /// Opens a member. A close-up or a tool that is about one member stays, and switches to this one.
    pub fn show_member(&mut self, id: MachineId) {
        let level = if self.level.has_member() { self.level } else { Level::Member };
        self.choose(Viewpoint { level, member: Some(id) });
        // the journal's filters don't depend on the member
        let journal = std::mem::take(&mut self.options.journal);
        self.options = Options { journal, ..Options::default() };
    }

    /// Opens *Why* in the column.
    pub fn explain(&mut self, why: Why) {
        self.why = Some(why);
        self.dialog = None;
        self.terminal.uncover();
    }

    /// Lets *Why* explain the playhead again, because its headline belongs to a moment that the visitor has left.
    pub fn leave_headline(&mut self) {
        self.why = self.why.and(Some(Why::Moment));
    }

    /// Opens a member's menu, or closes it.
    pub(crate) fn show_menu(&mut self, member: Option<MachineId>) {
        self.member_menu = member;
        self.pointed = None;
    }

    /// Changes what the visitor has chosen within a close-up or a tool.
    pub(crate) fn inspect(&mut self, options: Options) {
        self.options = options;
        self.has_acted_here = false;
        self.pointed = None;
    }

    pub(crate) fn toggle_table(&mut self) {
        if self.level == Level::Cluster {
            self.as_table ^= true;
        } else {
            self.options.tables ^= true;
        }
    }

    pub(crate) fn refuse_file(&mut self, name: String, why: Text) {
        self.dialog = None;
        self.warn(Noticed::Refused(Source::File(name), why));
    }

    pub fn inform(&mut self, what: Noticed) {
        self.notice = Some(Notice { what, bad: false });
    }

    pub fn warn(&mut self, what: Noticed) {
        self.notice = Some(Notice { what, bad: true });
    }
}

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

    pub fn size(self) -> (u32, u32) {
        (self.width, self.height)
    }
}
