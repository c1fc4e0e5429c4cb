//! What you've typed last and what it has printed, for the one line that a slide has.

use crate::state::lab::{
    is_help,
    terminal::scrollback::{Block, Line, LineKind, Scrollback},
};
use engine::{
    base::Text,
    etcd::etcdctl::Stream,
    lab::script::{Command, syntax::parse::parse_for_any},
    sim::MomentId,
};
use figures::{read::entry::content::short, text::bidi::isolate};

/// In characters. Both fit into two lines of a slide.
const COMMAND_MAX: usize = 60;
const ANSWER_MAX: usize = 100;

#[derive(Default)]
pub struct LastCommand {
    pub command: String,
    pub printed: Vec<Text>,
    pub is_error: bool,
    pub is_running: bool,
    /// The answer leads to lessons.
    pub has_links: bool,
    pub is_help: bool,
}

impl LastCommand {
    /// Returns your newest command, and after it an earlier one that has been answered since.
    /// `current` are the blocks that the card has.
    pub fn all(
        scrollback: &Scrollback,
        current: &[Block],
        running: &[Block],
        playhead: Option<MomentId>,
    ) -> Vec<LastCommand> {
        let newest = current.iter().max_by_key(|block| block.line);
        let newest = newest.map(|block| awaited_block(scrollback, *block, running));
        let mut blocks = Vec::from_iter(newest);
        let late = current.last().filter(|it| current.iter().any(|other| other.line > it.line));
        blocks.extend(late);
        blocks.dedup();
        blocks
            .into_iter()
            .filter_map(|it| LastCommand::new(scrollback, it, running, playhead))
            .collect()
    }

    /// Returns a block with what it had printed at the `playhead`.
    fn new(
        scrollback: &Scrollback,
        block: Block,
        running: &[Block],
        playhead: Option<MomentId>,
    ) -> Option<LastCommand> {
        let lines = |block: Block| {
            let all = scrollback.lines_of(block.terminal).filter(move |it| it.block == block);
            all.filter(move |it| {
                !it.dropped && it.moment.zip(playhead).is_none_or(|(at, now)| at <= now)
            })
        };

        // the lab's own remarks look like comments
        let command = lines(block).next().filter(|it| !it.text.starts_with('#'))?;
        let mut last = LastCommand {
            command: short(&command.text, COMMAND_MAX),
            is_running: running.contains(&block),
            is_help: is_help(&command.text),
            ..LastCommand::default()
        };
        for line in lines(block).filter(|it| is_answer(it, command)) {
            last.add(&line.kind, &line.text);
        }
        Some(last)
    }

    fn add(&mut self, kind: &LineKind, text: &Text) {
        match kind {
            LineKind::Output if text.starts_with("# ") => {}
            LineKind::Output => self.printed.push(text.clone()),
            LineKind::Error => (self.printed, self.is_error) = (vec![text.clone()], true),
            LineKind::Printed { parts, exit } => {
                self.is_error |= *exit != 0;
                let stream = if self.is_error { Stream::Err } else { Stream::Out };
                let wanted = parts.iter().filter(|(of, _)| *of == stream);
                let texts = wanted.map(|(_, text)| text.clone());
                // an error replaces what came before it
                if self.is_error {
                    self.printed.clear();
                }
                self.printed.extend(texts);
            }
            LineKind::KubernetesLessons | LineKind::Found(_) => self.has_links = true,
            LineKind::Command { .. }
            | LineKind::Echo
            | LineKind::Stale { .. }
            | LineKind::Hint(_)
            | LineKind::Instead => {}
        }
    }

    /// Joins what was printed, once it's translated. A command that keeps running shows its newest lines.
    pub fn in_one_line(&self, printed: &[String]) -> String {
        let mut lines = Vec::from_iter(printed.iter().flat_map(|it| it.lines()).map(str::trim));
        lines.retain(|line| !line.is_empty());
        if self.is_error {
            // warnings come before it, and the usage after it
            let error = lines.iter().find(|it| it.starts_with("Error")).or(lines.first());
            return short(error.unwrap_or(&""), ANSWER_MAX);
        }

        let mut length = 0;
        let fitting = lines.iter().rev().take_while(|line| {
            length += line.chars().count() + separator(line).len();
            length <= ANSWER_MAX
        });
        let skipped =
            if self.is_running { lines.len().saturating_sub(fitting.count().max(1)) } else { 0 };
        let shown =
            lines[skipped..].iter().take(ANSWER_MAX).map(|line| isolate(short(line, ANSWER_MAX)));
        let mut text = String::new();
        for line in shown {
            if !text.is_empty() {
                text += separator(&line);
            }
            text += &line;
        }
        let text = short(&text, ANSWER_MAX);
        if skipped > 0 { format!("… {text}") } else { text }
    }
}

/// Returns what comes before a line. Each event of a watch has several lines, and begins with its kind.
fn separator(line: &str) -> &'static str {
    if ["PUT", "DELETE"].contains(&line) { ", " } else { " " }
}

/// Returns the block for whose outcome a `run` has let time pass. Any other block is its own.
fn awaited_block(scrollback: &Scrollback, newest: Block, running: &[Block]) -> Block {
    let lines = || scrollback.lines_of_cluster().filter(|it| it.block.terminal == newest.terminal);
    let commands = lines().filter(|it| it.id == it.block.line && it.id <= newest.line);
    let is_wait =
        |line: &Line| matches!(parsed(line), Some(Command::Run(_) | Command::RunUntil { .. }));
    let Some(earlier) = commands.rev().find(|it| !is_wait(it)) else { return newest };

    let is_answered = lines()
        .any(|it| it.block == earlier.block && it.id < newest.line && is_answer(it, earlier));
    if is_answered && !running.contains(&earlier.block) { newest } else { earlier.block }
}

/// Returns false for the command itself, and for the lab's remark on a fault, which the headline tells better.
fn is_answer(line: &Line, command: &Line) -> bool {
    let is_fault = |command: Command| {
        command.is_action() && command.actions().iter().all(|it| it.request().is_none())
    };
    line.id != command.id
        && !(line.kind == LineKind::Output && parsed(command).is_some_and(is_fault))
}

fn parsed(command: &Line) -> Option<Command> {
    parse_for_any(&command.text).ok()?
}
