//! Commands that were typed or pasted together. As in a shell, each one starts when the previous one is over. Requests to etcd
//! that are typed in the same terminal in the meantime wait behind them. Actions on the cluster don't wait, because they may be
//! needed to fix what the others wait for. While the clock is paused, you can't wait for an answer before you type on, so a
//! client's requests wait for each other, and everything else waits behind those.

mod plug;

use super::{
    Lab,
    pending::Rest,
    shell::{Job, Resumed, Shells},
    slices::MOMENTS_AT_ONCE,
};
use crate::state::lab::scrollback::{LineKind, Scrollback, TerminalId};
use engine::{
    base::MachineId,
    lab::script::{self, Command, ParseError},
    sim::{
        MomentId,
        timeline::{Act, Timeline},
    },
    text,
};
use shell::pasted::{self, Cleaned};
use std::collections::VecDeque;

/// A command that hasn't run yet.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct NextCommand {
    pub command: Command,
    /// The text as typed, or the command's own text.
    pub line: String,
    pub typed: bool,
    /// Commands that were typed after this one. They start when it's over.
    pub then: Typed,
}

/// Commands that were typed together in one terminal.
#[derive(Clone, Default, PartialEq, Debug)]
pub(super) struct Typed {
    pub terminal: TerminalId,
    pub lines: VecDeque<TypedLine>,
    /// A text that the shell is running. The lines start when it's over.
    pub job: Option<Job>,
}

/// A command, or a text for the shell.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct TypedLine {
    /// A line that can't be split into words is an error.
    pub text: Result<String, ParseError>,
    /// Where the plug was when it was typed. It may have to wait, and the plug may move meanwhile.
    pub endpoint: Option<MachineId>,
}

impl Typed {
    /// Splits text that was typed or pasted into commands. A text that needs the shell stays in one piece.
    pub fn split(
        terminal: TerminalId,
        text: &str,
        shells: &Shells,
        scrollback: &mut Scrollback,
    ) -> Typed {
        let Cleaned { text: bare, removed, kept } =
            match text.len() > script::syntax::parse::LINE_MAX {
                true => Cleaned { text: text.into(), ..Cleaned::default() },
                false => pasted::clean(text),
            };
        let names = |signs: &[char]| {
            signs
                .iter()
                .map(|sign| format!("U+{:04X}", u32::from(*sign)))
                .collect::<Vec<_>>()
                .join(", ")
        };
        if !removed.is_empty() {
            let note = text!(
                "invisible characters were removed or became plain spaces: {}",
                names(&removed)
            );
            scrollback.push_in(terminal, LineKind::Output, note, None);
        }
        if !kept.is_empty() {
            let note =
                text!("a quoted text has invisible characters, and keeps them: {}", names(&kept));
            scrollback.push_in(terminal, LineKind::Output, note, None);
        }
        let texts = match shells.must_read(terminal, &bare) {
            true => vec![Ok(bare)],
            false => script::commands(&bare).into_iter().map(|it| it.map(str::to_string)).collect(),
        };
        let lines = texts.into_iter().map(|text| TypedLine { text, endpoint: None }).collect();
        Typed { terminal, lines, job: None }
    }

    /// Returns the lines without a mistake.
    pub fn texts(&self) -> impl Iterator<Item = &String> {
        self.lines.iter().flat_map(|line| &line.text)
    }

    /// Sets the default endpoint of everything that is left.
    pub fn set_endpoint(&mut self, endpoint: Option<MachineId>) {
        for line in &mut self.lines {
            line.endpoint = endpoint;
        }
        if let Some(job) = &mut self.job {
            job.endpoint = endpoint;
        }
    }

    /// Moves the remaining lines out.
    pub fn take(&mut self) -> Typed {
        let (lines, job) = (std::mem::take(&mut self.lines), self.job.take());
        Typed { terminal: self.terminal, lines, job }
    }

    pub fn is_empty(&self) -> bool {
        self.lines.is_empty() && self.job.is_none()
    }
}

/// Returns true if a line asks for the list of all commands. etcdctl would take `help me` for `help member`.
pub fn is_help(line: &str) -> bool {
    ["help", "?", "？", "help me", "帮助"].contains(&line.trim())
}

pub const UNDO: &str = "undo";

/// Returns true if a command does nothing but let time pass.
pub(super) fn is_run(command: &Command) -> bool {
    matches!(command, Command::Run(_) | Command::RunUntil { .. })
}

/// Parses a line. `undo` goes to the moment before the last action.
pub(super) fn parse(timeline: &Timeline, line: &str) -> Result<Option<Command>, ParseError> {
    if line.trim() != UNDO {
        return script::parse_in(timeline.world(), line);
    }
    let before = last_act(timeline).map(|act| Some(Command::SeekMoment(act.moment - 1)));
    before.ok_or_else(|| ParseError::new(line, 0..line.len(), text!("there's nothing to undo"), ""))
}

/// Returns the last action up to the playhead.
pub(super) fn last_act(timeline: &Timeline) -> Option<&Act> {
    timeline.acts().iter().rfind(|act| act.moment <= timeline.cursor())
}

impl Lab {
    /// While the clock is paused, lets time pass for the commands in front of a `run`, as a lesson does.
    pub(super) fn pass_to_run(&mut self) {
        let is_due = |lab: &Lab| {
            let mut lines = lab.pending.waiting.iter().flat_map(|it| it.then.texts());
            lines.any(|line| {
                line.starts_with("run")
                    && parse(&lab.timeline, line).ok().flatten().is_some_and(|it| is_run(&it))
            })
        };
        for _ in 0..MOMENTS_AHEAD {
            if self.playback.playing || !is_due(self) || !self.step_or_stop() {
                break;
            }
        }
    }

    /// While the clock is paused, lets time pass until the commands have their answers.
    pub fn pass_to_answers(&mut self) {
        for _ in 0..MOMENTS_AHEAD {
            let is_owed = self.pending.waiting.iter().any(|it| !it.waiting.keeps_running);
            if self.playback.playing || !is_owed || !self.step_or_stop() {
                break;
            }
        }
    }

    /// Returns the commands of a text without its mistakes, or `None` if only the shell can tell what they are.
    pub fn commands_in(&self, terminal: TerminalId, text: &str) -> Option<Vec<Command>> {
        if text.len() > script::syntax::parse::LINE_MAX {
            return None;
        }
        let text = pasted::clean(text).text;
        if self.shells.must_read(terminal, &text) {
            return None;
        }
        let lines = script::commands(&text).into_iter().flatten();
        Some(lines.filter_map(|line| parse(&self.timeline, line).ok()?).collect())
    }

    /// Runs typed commands until one has to wait for its answer, or until it's time to give way.
    pub(super) fn run_typed(&mut self, mut commands: Typed) {
        let (terminal, mut work) = (commands.terminal, 0);
        while !commands.is_empty() {
            let TypedLine { text, endpoint } = match &mut commands.job {
                _ if work >= MOMENTS_AT_ONCE => return self.give_way(commands),
                Some(job) => match self.resume(job, None) {
                    Resumed::Asks(line) => TypedLine { text: Ok(line), endpoint: job.endpoint },
                    Resumed::GivesWay => return self.give_way(commands),
                    Resumed::Over => {
                        (commands.job, work) = (None, work + TYPED_WORK);
                        continue;
                    }
                },
                None => match commands.lines.pop_front() {
                    Some(TypedLine { text: Ok(text), endpoint })
                        if self.shells.is_needed(self.timeline.world(), terminal, &text) =>
                    {
                        commands.job = Some(self.shells.start(terminal, text, endpoint));
                        continue;
                    }
                    Some(line) => line,
                    None => return,
                },
            };
            work += if commands.job.is_some() { EXPANDED_WORK } else { TYPED_WORK };
            match text.and_then(|line| Ok((parse(&self.timeline, &line)?, line))) {
                Ok((Some(command), line)) => {
                    let (before, is_run) = (self.timeline.cursor(), is_run(&command));
                    let Some(then) = self.begin_typed(command, line, endpoint, commands) else {
                        return;
                    };
                    commands = then;
                    work += if is_run { self.timeline.cursor().saturating_sub(before) } else { 0 };
                }
                Ok((None, line)) => _ = self.printer().echo(terminal, &line, true),
                Err(mistake) => match &mut commands.job {
                    Some(job) => drop(self.printer().refuse_expanded(job, &mistake)),
                    None => self.printer().point_at(terminal, &mistake),
                },
            }
        }
    }

    fn give_way(&mut self, commands: Typed) {
        let newest = || Some(self.scrollback.lines_of(commands.terminal).last()?.block);
        let block = commands.job.as_ref().and_then(|job| job.block).or_else(newest);
        let block = block.unwrap_or_else(|| self.printer().echo(commands.terminal, "", true));
        self.park(commands, block, Rest::Nothing);
    }

    /// Starts a command. Returns the commands behind it if they may start now.
    fn begin_typed(
        &mut self,
        command: Command,
        line: String,
        endpoint: Option<MachineId>,
        mut then: Typed,
    ) -> Option<Typed> {
        if let Command::Run(span) = command
            && !self.is_live()
        {
            let block = match &mut then.job {
                Some(job) => self.printer().echo_expanded(job, &line).0,
                None => self.printer().echo(then.terminal, &line, true),
            };
            return self.run_slice(self.timeline.now() + span, MOMENTS_AT_ONCE, block, then);
        }

        let directed =
            endpoint.and_then(|it| plug::direct(self.timeline.world(), &command, &line, it));
        let (command, line) = directed.unwrap_or((command, line));
        let ignores_plug = endpoint.is_some() && plug::goes_to_any_member(&command);

        let (terminal, studies) = (then.terminal, self.studies);
        let then = self.carry_out(NextCommand { command, line, typed: true, then });
        if ignores_plug {
            let note = text!("# this program ignores the plug, and may use any member");
            self.scrollback.push_in(terminal, LineKind::Output, note, None);
        }
        let then = then?;

        // the answer of a study goes to the shell, and not straight to the terminal
        let is_awaited = then.job.is_some() && self.studies != studies;
        let Some(block) = self.study_block.take_if(|_| is_awaited) else { return Some(then) };
        self.park(then, block, Rest::Study(self.studies));
        None
    }
}

/// The work of a typed command and of one that the shell asks for, in moments.
const TYPED_WORK: MomentId = 50;
const EXPANDED_WORK: MomentId = 1_000;

/// The most moments that pass in front of a `run`. A command may wait for ever.
const MOMENTS_AHEAD: u32 = 20_000;
