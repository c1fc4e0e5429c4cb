//! What the visitor has chosen to see in the lanes. Links don't include it.

use crate::state::lab::Lab;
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
    made_for: (u32, usize),
    /// The action that was last at the playhead, which a zoom belongs to.
    action: MomentId,
}

impl LanesState {
    pub fn change(&mut self, msg: LanesMsg, lab: &mut Lab) {
        match msg {
            LanesMsg::Fit(scope) => {
                self.fit(scope);
                // an action after the playhead would have an empty picture
                if lab.timeline().in_the_past() {
                    lab.seek(lab.timeline().head());
                }
            }
            LanesMsg::ZoomIn(window) => self.zooms.push(window),
            LanesMsg::ZoomOut if self.zooms.is_empty() => self.fit(Scope::WholeRun),
            LanesMsg::ZoomOut => _ = self.zooms.pop(),
            LanesMsg::Pan(window) => {
                self.zooms.pop();
                self.zooms.push(window);
            }
            LanesMsg::ToggleOthers => self.shows_others ^= true,
            LanesMsg::Choose(chosen) => {
                self.chosen = Some(chosen);
                lab.seek(chosen.sent);
            }
            LanesMsg::Deselect => self.chosen = None,
        }
    }

    /// Turns to a new action. Those of a live cluster come too often for that.
    pub fn keep_up(&mut self, lab: &Lab) {
        let run = (lab.record_id, if lab.is_live() { 0 } else { lab.timeline().acts().len() });
        let before = std::mem::replace(&mut self.made_for, run);
        if before != run {
            let stays = self.scope == Scope::WholeRun && before.0 == run.0;
            self.fit(if stays { Scope::WholeRun } else { Scope::Latest });
        }
        if lab.playback.playing {
            self.chosen = None;
        }

        let action = lab.steps().of_action(lab.timeline().cursor())[0].moment;
        if self.scope == Scope::Latest
            && self.chosen.is_none()
            && std::mem::replace(&mut self.action, action) != action
        {
            self.zooms.clear();
        }
    }

    fn fit(&mut self, scope: Scope) {
        self.scope = scope;
        self.zooms.clear();
        self.chosen = None;
    }
}
