//! What the tools of the lanes do, and when the visitor's choices there end.

use super::Stage;
use crate::state::ui::lanes::LanesMsg;
use figures::read::lanes::Scope;

impl Stage {
    pub(crate) fn update_lanes(&mut self, msg: LanesMsg) {
        self.lab.clock.stop_beats();
        let (lanes, lab) = (&mut self.ui.lanes, &mut self.lab);
        match msg {
            LanesMsg::Fit(scope) => {
                lanes.fit(scope);
                // an action after the playhead would have an empty picture
                if lab.timeline().in_the_past() {
                    lab.seek(lab.timeline().head());
                }
            }
            LanesMsg::ZoomIn(window) => lanes.zooms.push(window),
            LanesMsg::ZoomOut if lanes.zooms.is_empty() => lanes.fit(Scope::WholeRun),
            LanesMsg::ZoomOut => _ = lanes.zooms.pop(),
            LanesMsg::Pan(window) => {
                lanes.zooms.pop();
                lanes.zooms.push(window);
            }
            LanesMsg::ToggleOthers => lanes.shows_others ^= true,
            LanesMsg::Choose(chosen) => {
                lanes.chosen = Some(chosen);
                lab.seek(chosen.sent);
            }
            LanesMsg::Deselect => lanes.chosen = None,
        }
    }

    /// Turns to a new action. Those of a live cluster come too often for that.
    pub(crate) fn keep_lanes_up(&mut self) {
        let (lanes, lab) = (&mut self.ui.lanes, &self.lab);
        let run = (lab.record_id, if lab.is_live() { 0 } else { lab.timeline().acts().len() });
        let before = std::mem::replace(&mut lanes.made_for, run);
        if before != run {
            let stays = lanes.scope == Scope::WholeRun && before.0 == run.0;
            lanes.fit(if stays { Scope::WholeRun } else { Scope::Latest });
        }
        if lab.clock.playback.playing {
            lanes.chosen = None;
        }

        let action = lab.steps().of_action(lab.timeline().cursor())[0].moment;
        if lanes.scope == Scope::Latest
            && lanes.chosen.is_none()
            && std::mem::replace(&mut lanes.action, action) != action
        {
            lanes.zooms.clear();
        }
    }
}
