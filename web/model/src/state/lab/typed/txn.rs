//! A `txn` that reads its lines from the terminal. Nothing is sent or recorded until they're all
//! there. Then it runs as one line with a here-string, which links and the history can repeat.

use super::{Typed, TypedLine, parse};
use crate::state::lab::{
    Lab,
    scrollback::{Block, LineKind, TerminalId},
};
use engine::{
    base::MachineId,
    lab::script::{
        Command, ParseError,
        syntax::token::{Token, pieces},
    },
    sim::timeline::Timeline,
    text,
};
use shell::txn::{TxnInput, is_command};

/// A transaction that is waiting for its lines.
pub(in crate::state::lab) struct OpenTxn {
    pub block: Block,
    pub input: TxnInput,
    /// The commands behind it, and the shell's text if that has asked for it.
    pub then: Typed,
    /// The command without `-i`, which would print the prompts a second time.
    command: String,
    has_prompts: bool,
    endpoint: Option<MachineId>,
    /// The ID of the terminal's line that shows the input so far.
    shown: Option<u64>,
}

fn tokens(line: &str) -> impl DoubleEndedIterator<Item = Token> {
    pieces(line).into_iter().flatten().flat_map(|piece| piece.tokens)
}

/// Returns true if a line is a `txn` that was given no input at all.
pub(super) fn lacks_input(mistake: &ParseError) -> bool {
    mistake.message == "EOF" && !tokens(&mistake.line).any(|token| token.is_input)
}

/// Returns the command of such a line, with three empty parts.
pub(super) fn empty(timeline: &Timeline, mistake: &ParseError) -> Option<Command> {
    if !lacks_input(mistake) {
        return None;
    }
    parse(timeline, &(mistake.line.clone() + &TxnInput::default().here_string())).ok()?
}

impl Lab {
    /// Returns true while a `txn` is waiting for its lines in this terminal.
    pub fn is_reading_input(&self, terminal: TerminalId) -> bool {
        self.pending.reading.iter().any(|txn| txn.block.terminal == terminal)
    }

    /// Gives a typed line or a paste to the terminal's open transaction.
    pub fn type_input(&mut self, terminal: TerminalId, text: &str) {
        let reading = &mut self.pending.reading;
        let Some(at) = reading.iter().rposition(|it| it.block.terminal == terminal) else { return };
        let mut txn = reading.remove(at);

        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        let first = text.trim_start().lines().next().unwrap_or_default();
        // a paste of other commands is a mistake, and mustn't send half a transaction
        if lines.len() < 2 || is_command(first) {
            txn.input.push(first);
        } else {
            let mut rest = &lines[..];
            txn.input.paste(&mut rest);
            txn.then.append(&mut self.read_commands(txn.endpoint, terminal, &rest.concat()));
        }
        self.continue_txn(txn);
    }

    pub(super) fn open_txn(&mut self, line: String, endpoint: Option<MachineId>, mut then: Typed) {
        let block = match &mut then.job {
            Some(job) => self.printer().echo_expanded(job, &line).0,
            None => self.printer().echo(then.terminal, &line, true),
        };

        let mut command = line.clone();
        for Token { bytes, span, .. } in tokens(&line).rev() {
            if matches!(&bytes[..], b"-i" | b"--interactive" | b"--interactive=true") {
                let start = line[..span.start].trim_end_matches(' ').len();
                command.replace_range(start..span.end, "");
            }
        }
        let (has_prompts, input) = (command != line, then.input.take().unwrap_or_default());
        self.continue_txn(OpenTxn {
            block,
            input,
            then,
            command,
            has_prompts,
            endpoint,
            shown: None,
        });
    }

    /// Shows the input so far. Runs the transaction if that's complete, or else waits for more.
    fn continue_txn(&mut self, mut txn: OpenTxn) {
        if let Some(id) = txn.shown.take() {
            self.scrollback.change(id, None);
        }
        let shown = txn.input.shown(txn.has_prompts);
        if !shown.trim().is_empty() {
            txn.shown = Some(self.scrollback.answer(txn.block, LineKind::Output, shown, None));
        }

        // etcdctl exits at the first line that it can't read, so a mistake ends the input too
        let line = txn.command.clone() + &txn.input.here_string();
        if txn.input.part().is_some() && parse(&self.timeline, &line).is_ok() {
            return self.pending.reading.push(txn);
        }

        let OpenTxn { mut then, endpoint, .. } = txn;
        if let Some(job) = &mut then.job {
            job.completed = Some(line);
            self.run_typed(then);
            self.pass_to_run();
        } else {
            then.lines.push_front(TypedLine { text: Ok(line), endpoint });
            self.run_or_enqueue(then);
        }
    }

    /// Drops the open transactions whose block `is_meant` picks, and the commands behind them.
    pub(in crate::state::lab) fn abandon_txns(&mut self, is_meant: impl Fn(Block) -> bool) {
        for txn in self.pending.reading.extract_if(.., |txn| is_meant(txn.block)) {
            self.shells.stop(txn.then.job);
            let note = text!("# the transaction was cancelled before it was sent");
            self.scrollback.answer(txn.block, LineKind::Output, note, None);
        }
    }
}
