//! What the visitor does with the terminals themselves: open and close them, press Ctrl+C, and watch the commands that still run.

pub(super) mod order;
pub(super) mod pending;
pub(super) mod printer;
pub mod question;
pub mod scrollback;
pub mod shell;
mod slices;
pub mod transcript;
pub(super) mod typed;

use super::Lab;
use engine::{base::ToText, lab::script};
use pending::UnderWay;
use scrollback::{Block, FIRST, LINES_MAX, LineKind, Owed, TERMINALS_MAX, TerminalId};

impl Lab {
    /// Opens another terminal if there is room.
    pub fn open_terminal(&mut self) {
        let free =
            (FIRST..TERMINALS_MAX as TerminalId).find(|number| !self.terminals.contains(number));
        self.terminals.extend(free);
    }

    /// Closes a terminal and ends the commands that run in it.
    pub fn close_terminal(&mut self, terminal: TerminalId) {
        if terminal == FIRST {
            return;
        }
        self.terminals.retain(|open| *open != terminal);
        self.stop_parked(&|block| block.terminal == terminal);
        self.abandon_input(|block| block.terminal == terminal);
        self.scrollback.clear(terminal);
        self.shells.close(terminal);
        let its_own = |under_way: &mut UnderWay| under_way.block.terminal == terminal;
        let over: Vec<UnderWay> = self.pending.waiting.extract_if(.., its_own).collect();
        let ends: Vec<String> = over.iter().map(|one| one.cancellation().to_string()).collect();
        self.type_line(FIRST, &ends.join("; "));
    }

    /// Lists the actions of an opened run in the terminal, so that they can be recalled there.
    pub fn recall(&mut self) {
        self.scrollback.clear(FIRST);
        self.printer().list_actions(0, LINES_MAX);
    }

    /// Ctrl+C: ends the command of this block without its answer.
    pub fn cancel(&mut self, block: Block) {
        let block = self.pending.current_block(block);
        self.stop_parked(&|its| its == block);
        self.abandon_input(|its| its == block);
        let of = |under_way: &&mut UnderWay| under_way.block == block;
        if let Some(under_way) = self.pending.waiting.iter_mut().find(of) {
            // otherwise a loop would just start its next round
            self.shells.stop(under_way.then.job.take());
            let end = under_way.cancellation();
            self.run(end);
        }
    }

    /// Shows the new output of commands that are still running. Once such a command only waits for others, the commands typed
    /// after it may start.
    pub(super) fn show_live_output(&mut self) {
        let mut free = Vec::new();
        for under_way in
            self.pending.waiting.iter_mut().filter(|under_way| under_way.waiting.keeps_running)
        {
            let Some(mut printed) =
                script::jobs::printed(&self.timeline, &under_way.waiting).cloned()
            else {
                continue;
            };
            if let Some(job) = &mut under_way.then.job {
                job.capture(&mut printed);
            }
            let text = printed.text();
            let (live, length) = under_way.live.unzip();
            if length != Some(text.len()) && !(text.is_empty() && live.is_none()) {
                let kind = LineKind::Printed { parts: printed.parts.clone(), exit: 0 };
                let line = (kind.clone(), text.to_text());
                let is_there = live.is_some_and(|id| self.scrollback.change(id, Some(line)));
                let id = match live.filter(|_| is_there) {
                    Some(id) => id,
                    None => self.scrollback.answer(under_way.block, kind, text.clone(), None),
                };
                under_way.live = Some((id, text.len()));
            }
            if !under_way.is_established {
                under_way.is_established =
                    script::jobs::is_standing(&self.timeline, &under_way.waiting);
            }
            if !under_way.then.is_empty()
                && script::jobs::is_standing(&self.timeline, &under_way.waiting)
            {
                free.push(under_way.then.take());
            }
        }
        free.into_iter().for_each(|then| self.run_typed(then));
    }

    /// Returns the answers that the terminals wait for, oldest first.
    pub fn owed(&self) -> Vec<Owed> {
        self.pending.owed(&self.timeline, &self.playback)
    }
}
