//! What the terminals do when the playhead leaves the present. A command's output follows from the
//! run, so looking back ends no command and starts none. Only another branch changes which ones run.

use super::{
    pending::UnderWay,
    scrollback::{Line, LineKind},
    typed::Typed,
};
use crate::state::lab::Lab;
use engine::{
    lab::script::run::{Started, command_state},
    sim::{Action, MomentId},
};

impl Lab {
    /// Sets aside the commands that haven't begun at the playhead, and takes back those that have.
    pub(in crate::state::lab) fn follow_playhead(&mut self) {
        let (cursor, pending) = (self.timeline.cursor(), &mut self.terminals.pending);
        for mut under_way in pending.waiting.extract_if(.., |it| it.began > cursor) {
            // it prints that again as it gets there
            if let Some((line, _)) = under_way.live.take() {
                self.terminals.scrollback.change(line, None);
            }
            pending.later.push(under_way);
        }

        for under_way in pending.later.extract_if(.., |it| it.began <= cursor) {
            let at = pending.waiting.partition_point(|it| it.began <= under_way.began);
            pending.waiting.insert(at, under_way);
        }
    }

    /// Drops what has happened after a moment, because this branch has something else there. The
    /// rest of a line goes with the command in front of it.
    pub(in crate::state::lab) fn leave_future(&mut self, fork: MomentId) {
        let pending = &mut self.terminals.pending;
        let begun_later = pending.waiting.extract_if(.., |it| it.began > fork);
        for under_way in begun_later.chain(pending.later.extract_if(.., |it| it.began > fork)) {
            self.terminals.shells.stop(under_way.then.job);
        }
        self.terminals.scrollback.drop_after(fork);
    }

    /// Waits for the listed commands that are running on this branch, although they had ended on another.
    pub(in crate::state::lab) fn wait_again(&mut self, up_to: MomentId) {
        let lines = self.terminals.scrollback.lines_of_cluster();
        let running = Vec::from_iter(lines.filter_map(|line| self.running(line, up_to)));
        for under_way in running {
            let pending = &mut self.terminals.pending;
            if pending.waiting.iter().chain(&pending.later).all(|it| it.began != under_way.began) {
                pending.waiting.push(under_way);
            }
        }
    }

    /// Returns the command of a line, if it has begun by that moment and is running at the playhead.
    fn running(&self, line: &Line, up_to: MomentId) -> Option<UnderWay> {
        let typed = matches!(line.kind, LineKind::Command { .. });
        let is_command = line.is_action && !line.dropped;
        let began = line.moment.filter(|moment| is_command && *moment <= up_to)?;

        let acts = self.timeline.acts();
        let act = &acts[acts.binary_search_by_key(&began, |act| act.moment).ok()?];
        // `request` doesn't wait for its answer
        let Action::Call { call, .. } = &act.action else { return None };
        let (client, command) = self.timeline.moment(began)?.event.request()?;
        let Started::Waiting(waiting) =
            command_state(&self.timeline, client, command, call.ignored.clone())
        else {
            return None;
        };

        let then = Typed { terminal: line.block.terminal, ..Typed::default() };
        Some(UnderWay::new(waiting, began, then, line.block, line.text.to_string(), typed))
    }
}
