//! Commands that were typed or pasted together. As in a shell, each one starts when the previous one is over. Requests to etcd
//! that are typed in the same terminal in the meantime wait behind them. Actions on the cluster don't wait, because they may be
//! needed to fix what the others wait for.

use super::{Lab, shell::Job};
use crate::present::scrollback::{Block, TerminalId};
use engine::script::{self, Command, ParseError, run::Waiting};
use shell::wanted::without_prompt;
use std::collections::VecDeque;

/// A command that hasn't run yet.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct PendingCommand {
    pub command: Command,
    /// The text as typed, or the command's own text.
    pub line: String,
    pub typed: bool,
    /// Commands that were typed after this one. They start when it's over.
    pub then: Typed,
}

/// Commands that were typed together in one terminal. Those that can't be parsed are errors.
#[derive(Clone, Default, PartialEq, Debug)]
pub(super) struct Typed {
    pub terminal: TerminalId,
    pub lines: VecDeque<Result<String, ParseError>>,
    /// A text that the shell is running. The lines start when it's over.
    pub job: Option<Job>,
}

impl Typed {
    /// Moves the remaining lines out.
    pub fn take(&mut self) -> Typed {
        let (lines, job) = (std::mem::take(&mut self.lines), self.job.take());
        Typed { terminal: self.terminal, lines, job }
    }

    pub fn is_empty(&self) -> bool {
        self.lines.is_empty() && self.job.is_none()
    }
}

/// A command that waits for its answer.
pub(super) struct UnderWay {
    pub waiting: Waiting,
    pub then: Typed,
    /// The block in which the answer appears, and the command line that begins it.
    pub block: Block,
    pub line: String,
    pub typed: bool,
    /// For a command that is still running: the line with its output so far, and the length of that output.
    pub live: Option<(u64, usize)>,
}

impl Lab {
    /// Splits text that was typed or pasted into commands. A text that needs the shell stays in one piece.
    pub(super) fn split(&self, terminal: TerminalId, text: &str) -> Typed {
        // people copy the prompt along with examples from a manual
        let bare: Vec<&str> = text.lines().map(without_prompt).collect();
        let bare = if without_prompt(text) != text { bare.join("\n") } else { text.to_string() };
        let lines = match self.shells.must_read(terminal, &bare) {
            true => [Ok(bare)].into(),
            false => script::commands(&bare).into_iter().map(|it| it.map(str::to_string)).collect(),
        };
        Typed { terminal, lines, job: None }
    }

    /// Appends requests to the last commands in the same terminal that haven't started yet. Returns false if there are none, or
    /// if not all new commands are requests.
    pub(super) fn queue(&mut self, commands: &mut Typed) -> bool {
        let is_request = |line: &Result<String, ParseError>| {
            let parsed = line.as_ref().map(|line| script::parse_in(self.timeline.world(), line));
            matches!(parsed, Ok(Ok(Some(Command::Call { .. } | Command::Load { .. }))))
                || line.as_ref().is_ok_and(|line| self.needs_shell(commands.terminal, line))
        };
        let all = !commands.lines.is_empty() && commands.lines.iter().all(is_request);
        let before = self.waiting.iter_mut().map(|under_way| &mut under_way.then);
        let before = before.filter(|then| then.terminal == commands.terminal && !then.is_empty());
        let then = before.last().filter(|_| all);
        let waits = then.is_some();
        then.into_iter().for_each(|then| then.lines.append(&mut commands.lines));
        waits
    }

    /// Runs typed commands until one has to wait for its answer.
    pub(super) fn run_typed(&mut self, mut commands: Typed) {
        let terminal = commands.terminal;
        while let Some(line) = self.next_line(&mut commands) {
            let parsed = match line {
                Ok(line) => {
                    let parsed = script::parse_in(self.timeline.world(), &line);
                    parsed.map(|command| (line, command))
                }
                Err(mistake) => Err(mistake),
            };
            match parsed {
                Ok((line, Some(command))) => {
                    let then = commands.take();
                    match self.carry_out(PendingCommand { command, line, typed: true, then }) {
                        Some(then) => commands = then,
                        None => return,
                    }
                }
                Ok((line, None)) => {
                    let _ = self.echo(terminal, &line, true);
                }
                Err(mistake) => match &mut commands.job {
                    Some(job) => drop(self.refuse_expanded(job, &mistake)),
                    None => self.point_at(terminal, &mistake),
                },
            }
        }
    }

    /// Returns the next command of the lab: one that the shell asks for, or else the next typed one.
    fn next_line(&mut self, commands: &mut Typed) -> Option<Result<String, ParseError>> {
        loop {
            if let Some(line) = commands.job.as_mut().and_then(|job| self.resume(job, None)) {
                return Some(Ok(line));
            }
            commands.job = None;
            match commands.lines.pop_front()? {
                Ok(text) if self.needs_shell(commands.terminal, &text) => {
                    commands.job = Some(self.shells.start(commands.terminal, text));
                }
                line => return Some(line),
            }
        }
    }
}
