//! The terminals of a run: what they show, and the commands that are still running in them.

pub(super) mod order;
mod past;
pub(super) mod pending;
pub(super) mod printer;
pub mod question;
pub mod scrollback;
pub mod shell;
mod slices;
pub mod transcript;
pub(super) mod typed;

use self::shell::{Interpreter, Shells};
use super::Lab;
use engine::{
    base::{Text, ToText},
    lab::script,
    sim::MomentId,
    text,
};
use pending::{Pending, UnderWay};
use printer::Printer;
use question::Question;
use scrollback::{Block, FIRST, LINES_MAX, LineKind, Owed, Scrollback, TERMINALS_MAX, TerminalId};
use typed::Typed;

pub struct Terminals {
    /// What they show.
    pub scrollback: Scrollback,
    /// Those that are open side by side. The first one is always open.
    pub open: Vec<TerminalId>,
    /// Typed lines that may be questions. The page looks them up in the lessons.
    pub questions: Vec<Question>,
    /// The last command, if the lab couldn't carry it out: the playhead then, and why not.
    pub impossible: Option<(MomentId, Text)>,
    pub(super) pending: Pending,
    pub(super) shells: Shells,
}

impl Default for Terminals {
    fn default() -> Terminals {
        Terminals {
            scrollback: Scrollback::default(),
            open: vec![FIRST],
            questions: Vec::new(),
            impossible: None,
            pending: Pending::default(),
            shells: Shells::default(),
        }
    }
}

impl Terminals {
    /// Keeps the text and the shells. The running commands end with their cluster.
    pub(super) fn for_new_cluster(self) -> Terminals {
        let Terminals { mut scrollback, open, shells, .. } = self;
        scrollback.let_go();
        Terminals { scrollback, open, shells: shells.for_new_cluster(), ..Terminals::default() }
    }

    /// Opens another terminal if there is room.
    pub fn open_another(&mut self) {
        let free = (FIRST..TERMINALS_MAX as TerminalId).find(|number| !self.open.contains(number));
        self.open.extend(free);
    }

    /// Leaves one empty terminal.
    pub fn clear(&mut self) {
        for terminal in std::mem::replace(&mut self.open, vec![FIRST]) {
            self.scrollback.clear(terminal);
        }
    }

    /// Sets how the interpreter is loaded when a line first needs it.
    pub fn load_shell_with(&mut self, load: fn() -> Option<Interpreter>) {
        self.shells.load = Some(load);
    }

    pub(crate) fn give_up(&mut self, then: Typed, block: Block) {
        self.shells.stop(then.job);
        self.scrollback.answer(
            block,
            LineKind::Output,
            text!("this line was stopped before it was over"),
            None,
        );
    }
}

impl Lab {
    pub(super) fn printer(&mut self) -> Printer<'_> {
        let Terminals { scrollback, questions, impossible, .. } = &mut self.terminals;
        Printer { timeline: &self.timeline, scrollback, questions, impossible }
    }

    /// Closes a terminal and ends the commands that run in it.
    pub fn close_terminal(&mut self, terminal: TerminalId) {
        if terminal == FIRST {
            return;
        }
        self.terminals.open.retain(|open| *open != terminal);
        self.stop_parked(&|block| block.terminal == terminal);
        self.terminals.abandon_input(|block| block.terminal == terminal);
        self.terminals.scrollback.clear(terminal);
        self.terminals.shells.close(terminal);
        let its_own = |under_way: &mut UnderWay| under_way.block.terminal == terminal;
        self.terminals.pending.later.retain(|it| it.block.terminal != terminal);
        let over: Vec<UnderWay> = self.terminals.pending.waiting.extract_if(.., its_own).collect();
        let ends: Vec<String> = over.iter().map(|one| one.cancellation().to_string()).collect();
        self.type_line(FIRST, &ends.join("; "));
    }

    /// Lists the actions of an opened run in the terminal, so that they can be recalled there.
    pub fn recall(&mut self) {
        self.terminals.scrollback.clear(FIRST);
        self.printer().list_actions(0, LINES_MAX);
    }

    /// Ctrl+C: ends the command of this block without its answer.
    pub fn cancel(&mut self, block: Block) {
        let block = self.terminals.pending.current_block(block);
        self.stop_parked(&|its| its == block);
        self.terminals.abandon_input(|its| its == block);
        let of = |under_way: &&mut UnderWay| under_way.block == block;
        if let Some(under_way) = self.terminals.pending.waiting.iter_mut().find(of) {
            // otherwise a loop would just start its next round
            self.terminals.shells.stop(under_way.then.job.take());
            let end = under_way.cancellation();
            self.run(end);
        }
    }

    /// Shows the new output of commands that are still running. Once such a command only waits for others, the commands typed
    /// after it may start.
    pub(super) fn show_live_output(&mut self) {
        let mut free = Vec::new();
        for under_way in self
            .terminals
            .pending
            .waiting
            .iter_mut()
            .filter(|under_way| under_way.waiting.keeps_running)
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
                let is_there =
                    live.is_some_and(|id| self.terminals.scrollback.change(id, Some(line)));
                let id = match live.filter(|_| is_there) {
                    Some(id) => id,
                    None => {
                        self.terminals.scrollback.answer(under_way.block, kind, text.clone(), None)
                    }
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
        self.terminals.pending.owed(&self.timeline, &self.clock.playback)
    }
}
