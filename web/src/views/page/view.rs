//! The value that the page is drawn from.

use crate::views::files::Opened;
use account::{Motion, Part, cluster::frame::Frame, steps::Step, survey::needs_login};
use engine::sim::{MomentId, check::Violation};
use figures::options::{HandleVisibility, Selection};
use model::{
    present::{
        branches::{BranchesView, TwinView},
        headline::Claim,
        tools::{because::Because, versions::VersionsView},
    },
    state::{
        State,
        lab::{
            clock::{playback::Playback, wait::Wait},
            own_acts,
        },
        stage::{example::ExampleView, mode::PageMode},
        storage::runs::EarlierRun,
        ui::{UiState, level::Level, panes::Width},
    },
    text::Words,
};
use std::rc::Rc;

/// Everything that the page is drawn from.
pub struct View<'a> {
    pub words: Words,
    pub state: &'a State,
    pub ui: &'a UiState,
    pub mode: PageMode<'a>,
    pub example: Option<ExampleView<'a>>,
    /// The files that were opened last.
    pub files: Option<&'a Opened>,
    /// What screen readers announce.
    pub spoken: Option<&'a Step>,
    pub frame: Rc<Frame>,
    pub selection: Selection,
    pub playback: Playback,

    /// The violations that raise an alarm. Those that a lesson expects don't.
    pub violations: Vec<Violation>,
    /// The first violation of each rule that is broken, expected or not.
    pub broken: Vec<Violation>,
    /// The link to the current state, while the dialog with the QR code is open.
    pub link: Option<String>,
    /// The previous run, if the page offers to restore it.
    pub offered: Option<u32>,
    /// The runs that can be restored.
    pub runs: Vec<EarlierRun>,
    /// No more moments can be recorded.
    pub full: bool,
    /// There's a live cluster. While the page follows it, these are its endpoints.
    pub live: Option<Option<String>>,
    /// The live cluster has started a new run, and the page still shows the old one.
    pub has_new_run: bool,
    /// How many requests real programs have sent.
    pub requests: usize,
    /// The site has a newer build than this page. True if a reload would lose a run.
    pub outdated: Option<bool>,
    /// The branches, once there are two runs.
    pub branches: Option<BranchesView>,
    /// The run beside yours.
    pub twin: Option<Rc<TwinView>>,
    /// The clause of each breakpoint.
    pub breakpoints: Vec<String>,
    /// The sentence above the cluster.
    pub claim: Claim,
    /// The explanation of a headline, while Why shows it.
    pub because: Option<&'a Rc<Because>>,
    /// A notice or the QR code is shown, and the run has messages of real programs.
    pub has_real_messages: bool,
    /// Nothing has been done to this cluster yet.
    pub fresh: bool,
    /// The releases and the next step, during the rehearsal of an upgrade.
    pub rehearsal: Option<Rc<VersionsView>>,
}

impl View<'_> {
    /// Returns true if there's an action to undo. Those that set up a task have to stay.
    pub(super) fn can_undo(&self) -> bool {
        let lab = &self.state.stage.lab;
        let since = if self.mode.is_on_detour { 0 } else { self.mode.scene_set_at };
        self.mode.handles == Some(HandleVisibility::Shown)
            && !lab.is_live()
            && own_acts(lab.timeline()).next().is_some_and(|act| act.moment > since)
    }

    /// Returns the moment at which the logs are those of the Raft paper's Figure 7, if the picture has those logs.
    pub(super) fn figure_7(&self) -> Option<MomentId> {
        if self.ui.level == Level::Terms { self.state.stage.lab.figure_7() } else { None }
    }

    /// Returns true until a candidate is chosen there.
    pub(super) fn is_at_figure_7(&self) -> bool {
        self.figure_7() == Some(self.state.stage.lab.nearby_steps().current().moment)
    }

    /// Returns true if the card is the terminal. A narrow frame has no room for that.
    pub(crate) fn has_large_card(&self) -> bool {
        self.ui.shows_terminal()
            && !(self.state.stage.ui.is_embedded && self.ui.width == Width::Narrow)
    }

    /// Returns what the visitor is waiting for, if the clock is theirs to skip.
    pub(super) fn wait(&self) -> Option<Wait> {
        let lab = &self.state.stage.lab;
        if !self.mode.can_skip_waits || lab.is_live() || lab.timeline().in_the_past() {
            return None;
        }

        // while the steps play, time gets to the next one by itself
        let is_stepping =
            lab.clock.playback.motion() != Motion::Usual && !lab.clock.viewing.is_occupied;
        if is_stepping || lab.clock.held_leader(lab.timeline()).is_some() {
            return None;
        }
        // the close-up of the leases has its own button for that
        let has_offer = self.ui.level == Level::Part(Part::Leases)
            && !self.mode.has_text()
            && !needs_login(lab.timeline().world());
        Wait::of(lab.timeline()).filter(|wait| !(has_offer && matches!(wait, Wait::Expiry(_))))
    }
}
