//! What the visitor has chosen to see in the lanes. Links don't include it.

use engine::{
    base::Time,
    sim::{MomentId, PacketId},
};

/// A span of virtual time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Window {
    pub from: Time,
    pub to: Time,
}

impl Window {
    pub fn span(self) -> Time {
        self.to.since(self.from)
    }

    pub fn contains(self, at: Time) -> bool {
        self.from <= at && at <= self.to
    }

    /// Returns true if it shares time with something that may not have ended.
    pub fn overlaps(self, from: Time, to: Option<Time>) -> bool {
        from < self.to && to.is_none_or(|to| to > self.from)
    }
}

/// What the lanes are fitted to.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Scope {
    /// The last action before the playhead.
    #[default]
    Latest,
    Action(MomentId),
    WholeRun,
}

/// A message, and the picture in which it was chosen. That stays, although the playhead has moved.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct ChosenMessage {
    pub packet: PacketId,
    pub sent: MomentId,
    pub scope: Scope,
    pub window: Window,
}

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
    pub(crate) fn fit(&mut self, scope: Scope) {
        self.scope = scope;
        self.zooms.clear();
        self.chosen = None;
    }
}
