//! What the visitor has chosen to see in the lanes. Links don't include it.

use engine::sim::MomentId;
use figures::{
    read::lanes::{ChosenMessage, LanesChoice, Scope},
    scene::Window,
};

#[derive(Clone, PartialEq, Debug)]
pub enum LanesMsg {
    Fit(Scope),
    ZoomIn(Window),
    ZoomOut,
    Pan(Window),
    ToggleOthers,
    /// Goes to the moment at which a message was sent.
    Choose(ChosenMessage),
    Deselect,
}

#[derive(Clone, Default, PartialEq, Debug)]
pub struct LanesState {
    pub scope: Scope,
    /// Each is shorter than the one before, and the last one is shown.
    pub zooms: Vec<Window>,
    /// Messages that don't belong to the action are drawn too.
    pub shows_others: bool,
    pub chosen: Option<ChosenMessage>,
    /// The recording and its number of actions, when these choices were made.
    pub(crate) made_for: (u32, usize),
    /// The action that was last at the playhead, which a zoom belongs to.
    pub(crate) action: MomentId,
}

impl LanesState {
    pub fn choice(&self) -> LanesChoice {
        let LanesState { scope, shows_others, chosen, .. } = *self;
        LanesChoice { scope, zoom: self.zooms.last().copied(), shows_others, chosen }
    }

    pub(crate) fn fit(&mut self, scope: Scope) {
        self.scope = scope;
        self.zooms.clear();
        self.chosen = None;
    }
}
