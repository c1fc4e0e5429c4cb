//! Commands that read lines from their terminal: the parts of a `txn`, and passwords. Nothing is sent or recorded until
//! all lines are there.

use super::{
    Typed, TypedLine,
    password::PasswordDialog,
    txn::{self, TxnDialog},
};
use crate::state::lab::{
    Lab,
    terminal::{
        Terminals,
        scrollback::{Block, LineKind, TerminalId},
    },
};
use engine::{
    base::MachineId,
    lab::script::syntax::token::{Token, pieces},
    text,
};
use shell::txn::TxnPart;

/// What the next line of a terminal is, if it's no command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Awaited {
    Txn(TxnPart),
    Password,
}

/// A command that is waiting for its lines.
pub(crate) struct OpenInput {
    pub block: Block,
    /// The commands behind it, and the shell's text if that has asked for it.
    pub then: Typed,
    dialog: Dialog,
    endpoint: Option<MachineId>,
    /// The ID of the terminal's line that shows the prompts and the input so far.
    shown: Option<u64>,
}

pub(super) enum Dialog {
    Txn(TxnDialog),
    Passwords(PasswordDialog),
}

impl OpenInput {
    pub fn awaited(&self) -> Option<Awaited> {
        match &self.dialog {
            Dialog::Txn(txn) => txn.input.part().map(Awaited::Txn),
            Dialog::Passwords(_) => Some(Awaited::Password),
        }
    }

    /// Keeps the requests at the front of `rest` from running after a transaction that fails.
    /// Returns how many of them can't run at all.
    fn hold_leftovers(&mut self, rest: &mut String) -> usize {
        match &mut self.dialog {
            Dialog::Txn(dialog) => {
                let leftovers = txn::take_leftovers(rest);
                // the shell's own transaction is in a text that has already begun
                let is_guarded = self.then.job.is_none() && dialog.guard(&leftovers);
                if is_guarded { 0 } else { leftovers.count() }
            }
            Dialog::Passwords(_) => match &self.then.input {
                Some(input) if input.part().is_none() => txn::take_leftovers(rest).count(),
                Some(_) | None => 0,
            },
        }
    }
}

pub(super) fn tokens(line: &str) -> impl DoubleEndedIterator<Item = Token> {
    pieces(line).into_iter().flatten().flat_map(|piece| piece.tokens)
}

impl Terminals {
    /// Returns what a command in this terminal is waiting to read.
    pub fn awaited(&self, terminal: TerminalId) -> Option<Awaited> {
        self.pending.reading.iter().rfind(|open| open.block.terminal == terminal)?.awaited()
    }

    pub fn is_reading_input(&self, terminal: TerminalId) -> bool {
        self.awaited(terminal).is_some()
    }

    /// Drops the reading commands whose block `is_meant` picks, and the commands behind them.
    pub(crate) fn abandon_input(&mut self, is_meant: impl Fn(Block) -> bool) {
        for open in self.pending.reading.extract_if(.., |open| is_meant(open.block)) {
            self.shells.stop(open.then.job);
            let note = text!("# the command was cancelled before it sent anything");
            self.scrollback.answer(open.block, LineKind::Output, note, None);
        }
    }
}

impl Lab {
    /// Gives a typed line or a paste to the command that is reading in this terminal.
    pub fn type_input(&mut self, terminal: TerminalId, text: &str) {
        let reading = &mut self.terminals.pending.reading;
        let Some(at) = reading.iter().rposition(|it| it.block.terminal == terminal) else { return };
        let mut open = reading.remove(at);

        let mut rest = match &mut open.dialog {
            Dialog::Txn(txn) => txn.read(text),
            Dialog::Passwords(passwords) => passwords.read(text, &mut open.then.input),
        };
        let skipped = open.hold_leftovers(&mut rest);
        if skipped > 0 {
            let note =
                text!("# skipped {} {line|lines} below the transaction's three parts", skipped);
            self.terminals.scrollback.push_in(terminal, LineKind::Output, note, None);
        }
        open.then.append(&mut self.terminals.read_commands(open.endpoint, terminal, &rest));
        self.continue_input(open);
    }

    /// Shows a command, unless an earlier dialog has done that, and begins to read its lines.
    pub(super) fn open_input(
        &mut self,
        line: &str,
        dialog: Dialog,
        endpoint: Option<MachineId>,
        mut then: Typed,
    ) {
        let block = then.block.take().unwrap_or_else(|| match &mut then.job {
            Some(job) => self.printer().echo_expanded(job, line).0,
            None => self.printer().echo(then.terminal, line, true),
        });
        self.continue_input(OpenInput { block, then, dialog, endpoint, shown: None });
    }

    /// Shows the dialog so far. Runs the command if its input is complete, or else waits for more.
    fn continue_input(&mut self, mut open: OpenInput) {
        if let Some(id) = open.shown.take() {
            self.terminals.scrollback.change(id, None);
        }
        let (shown, completed) = match &open.dialog {
            Dialog::Txn(txn) => (txn.shown(), txn.completed(&self.timeline).map(Ok)),
            Dialog::Passwords(passwords) => (passwords.shown(), passwords.completed(open.block)),
        };
        if !shown.trim().is_empty() {
            open.shown =
                Some(self.terminals.scrollback.answer(open.block, LineKind::Output, shown, None));
        }
        let Some(completed) = completed else { return self.terminals.pending.reading.push(open) };

        let OpenInput { block, mut then, endpoint, .. } = open;
        match (completed.map(|line| TypedLine { endpoint, ..line }), &mut then.job) {
            (Ok(line), Some(job)) => job.completed = Some(line),
            (Ok(line), None) => {
                then.lines.push_front(line);
                return self.run_or_enqueue(then);
            }
            (Err(failure), job) => {
                self.terminals.impossible = Some((self.timeline.cursor(), failure.text.clone()));
                self.printer().deliver(&failure, block, job.as_mut());
            }
        }
        self.run_typed(then);
        self.pass_to_run();
    }
}
