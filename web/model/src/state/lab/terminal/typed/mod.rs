//! Commands that were typed or pasted together. As in a shell, each one starts when the previous
//! one is over. `state/lab/terminal/order.rs` says what a new line does with the line before.

mod input;
mod password;
mod plug;
mod txn;

use super::{
    Terminals,
    pending::Rest,
    scrollback::{Block, FIRST, LineKind, Scrollback, TerminalId},
    shell::{Job, JobLength, Resumed, Shells},
    slices::MOMENTS_AT_ONCE,
};
use crate::state::lab::{Lab, own_acts};
use engine::{
    base::MachineId,
    etcd::etcdctl::commands::is_command,
    lab::script::{
        self, Command, ParseError, help,
        syntax::{parse::LINE_MAX, token},
    },
    sim::{Action, MomentId, timeline::Timeline},
    text,
};
pub use input::Awaited;
use input::Dialog;
pub(super) use input::OpenInput;
use password::{Answered, PasswordDialog, Passwords};
use shell::{
    password::PastedPasswords,
    pasted::{self, Cleaned},
    tutorial::{self, Tutorial},
    txn::TxnInput,
};
use std::collections::VecDeque;
use txn::TxnDialog;

/// A command that hasn't run yet.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct NextCommand {
    pub command: Command,
    /// The text as typed, or the command's own text.
    pub line: String,
    pub typed: bool,
    /// Commands that were typed after this one. They start when it's over.
    pub then: Typed,
}

/// Commands that were typed together in one terminal.
#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) struct Typed {
    pub terminal: TerminalId,
    pub lines: VecDeque<TypedLine>,
    /// A text that the shell is running. The lines start when it's over.
    pub job: Option<Job>,
    /// The first lines of a transaction, which were pasted below the last command.
    pub input: Option<TxnInput>,
    /// The passwords that were pasted below these commands.
    pub passwords: Vec<PastedPasswords>,
    /// The block that already shows the command that is starting, with its prompts.
    pub block: Option<Block>,
    /// None of their requests was sent yet. The first one lets the terminal's last request finish.
    pub is_new: bool,
}

/// A command, or a text for the shell.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct TypedLine {
    /// A line that can't be split into words is an error.
    pub text: Result<String, ParseError>,
    /// Where the plug was when it was typed. It may have to wait, and the plug may move meanwhile.
    pub endpoint: Option<MachineId>,
    /// Set once the command has asked for its passwords.
    answered: Option<Answered>,
}

impl TypedLine {
    pub fn new(text: Result<String, ParseError>, endpoint: Option<MachineId>) -> TypedLine {
        TypedLine { text, endpoint, answered: None }
    }
}

impl Typed {
    /// Splits text that was typed or pasted into commands. A text that needs the shell stays in one piece.
    pub fn split(
        terminal: TerminalId,
        Cleaned { text: bare, removed, kept, .. }: Cleaned,
        shells: &Shells,
        scrollback: &mut Scrollback,
    ) -> Typed {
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
        let lines = texts.into_iter().map(|text| TypedLine::new(text, None)).collect();
        Typed { terminal, lines, ..Typed::default() }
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
        let empty = Typed { terminal: self.terminal, ..Typed::default() };
        Typed { is_new: false, ..std::mem::replace(self, empty) }
    }

    /// Moves the lines of `later` to the end.
    pub fn append(&mut self, later: &mut Typed) {
        self.lines.append(&mut later.lines);
        self.input = self.input.take().or(later.input.take());
        self.passwords.append(&mut later.passwords);
    }

    /// Takes the answers that were pasted below a command. For the shell's commands, its current line counts.
    fn take_passwords(&mut self, line: &str) -> Vec<String> {
        let written = self.job.as_ref().map_or(line, |job| &job.written).replace('\r', "");
        let is_meant = |it: &PastedPasswords| written.contains(&it.command.replace('\r', ""));
        let Some(at) = self.passwords.iter().position(is_meant) else { return Vec::new() };
        // the commands before this one haven't asked after all
        self.passwords.drain(..=at).next_back().map(|it| it.answers).unwrap_or_default()
    }

    /// Returns true if commands are left that a new line has to finish first.
    pub fn has_rest(&self) -> bool {
        match self.job.as_ref().map(|job| job.length) {
            None | Some(JobLength::Single) => !self.lines.is_empty(),
            Some(JobLength::Several) => true,
            Some(JobLength::Unbounded) => false,
        }
    }

    /// Does the same, but also counts a loop that may never end.
    pub fn has_more(&self) -> bool {
        self.has_rest()
            || self.job.as_ref().is_some_and(|job| matches!(job.length, JobLength::Unbounded))
    }

    /// Returns true if the order of these commands and earlier ones matters. `why`, `undo` and
    /// `cancel` are about the earlier ones as they are now.
    pub fn acts(&self, shells: &Shells, timeline: &Timeline) -> bool {
        self.texts().any(|line| {
            shells.must_read(self.terminal, line)
                || parse(timeline, line).ok().flatten().is_some_and(|it| is_ordered(&it))
        })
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
pub(crate) fn is_run(command: &Command) -> bool {
    matches!(command, Command::Run(_) | Command::RunUntil { .. })
}

/// Returns true if a command mustn't overtake those that were typed before it.
pub(crate) fn is_ordered(command: &Command) -> bool {
    let is_cancel = matches!(command, Command::Act(Action::Cancel { .. }));
    command.is_action() && !is_cancel || is_run(command)
}

/// Removes prompts and invisible characters. A text that is too long is left for the parser to refuse.
pub(crate) fn clean(text: &str) -> Cleaned {
    if text.len() > LINE_MAX {
        return Cleaned { text: text.into(), ..Cleaned::default() };
    }
    pasted::clean(text)
}

/// Does the same, and also takes out what a tutorial prints between its commands.
pub(crate) fn read(text: &str) -> Tutorial {
    if text.len() > LINE_MAX {
        return Tutorial { commands: clean(text), ..Tutorial::default() };
    }
    tutorial::read(text, |word| {
        word == UNDO
            || is_help(word)
            || is_command(word)
            || help::entries().any(|it| it.name == word)
    })
}

/// Parses a line. `undo` goes to the moment before the last action.
pub(crate) fn parse(timeline: &Timeline, line: &str) -> Result<Option<Command>, ParseError> {
    if line.trim() != UNDO {
        return script::parse_in(timeline.world(), line);
    }
    let before = own_acts(timeline).next().map(|act| Some(Command::SeekMoment(act.moment - 1)));
    before.ok_or_else(|| ParseError::new(line, 0..line.len(), text!("there's nothing to undo"), ""))
}

/// Returns true if a command has the flag `--version`.
fn names_release(line: &str) -> bool {
    let mut words = token::pieces(line).into_iter().flatten().flat_map(|piece| piece.tokens);
    words.any(|word| word.bytes.starts_with(b"--version"))
}

/// Returns true if a line would be a request, once it has read its input from the terminal.
pub(crate) fn lacks_input(mistake: &ParseError) -> bool {
    txn::lacks_input(mistake) || password::is_missing(mistake)
}

/// Returns a command's line for the screen. A repeated request may have passwords from a prompt.
pub(crate) fn shown(command: &Command) -> String {
    let Command::Call { client, call } = command else { return command.to_string() };
    Command::Call { client: *client, call: Box::new(call.without_passwords()) }.to_string()
}

impl Terminals {
    fn read_commands(
        &mut self,
        endpoint: Option<MachineId>,
        terminal: TerminalId,
        text: &str,
    ) -> Typed {
        let Tutorial { commands, skipped, open_txn, passwords, has_prompts } = read(text);
        if skipped > 0 {
            let note = match skipped {
                1 if has_prompts => text!("# skipped 1 line as output, because it has no prompt"),
                _ if has_prompts => {
                    text!("# skipped {} lines as output, because they have no prompt", skipped)
                }
                1 => text!("# skipped 1 line as output"),
                _ => text!("# skipped {} lines as output", skipped),
            };
            self.scrollback.push_in(terminal, LineKind::Output, note, None);
        }

        let mut commands = Typed::split(terminal, commands, &self.shells, &mut self.scrollback);
        commands.set_endpoint(endpoint);
        Typed { input: open_txn, passwords, ..commands }
    }
}

impl Lab {
    /// Runs the commands of a typed or pasted text.
    pub(crate) fn type_commands(
        &mut self,
        endpoint: Option<MachineId>,
        terminal: TerminalId,
        text: &str,
    ) {
        // the answers that the line before still owes have to stay in the card too
        if terminal == FIRST && !self.terminals.pending.has_rest(terminal) {
            self.terminals.scrollback.begin_batch();
        }
        let commands = self.terminals.read_commands(endpoint, terminal, text);
        if commands.lines.is_empty() && !text.trim().is_empty() {
            let _ = self.printer().echo(terminal, text.trim(), true);
        }

        self.clock.is_batch = self.terminals.pending.has_rest(terminal);
        let lacks_password = commands.passwords.iter().any(|it| !it.is_complete);
        let asks = commands.input.is_some() || self.clock.playback.playing && lacks_password;
        if asks {
            self.finish_rest(terminal, false);
        }
        self.finish_line_before(&commands);
        self.run_or_enqueue(Typed { is_new: true, ..commands });
        // the next line is meant for a command that reads it, so that one has to be waiting by then
        if asks {
            self.finish_rest(terminal, false);
        }
    }

    fn run_or_enqueue(&mut self, mut commands: Typed) {
        let is_paused = !self.clock.playback.playing;
        if !self.terminals.pending.enqueue(
            &mut commands,
            &self.terminals.shells,
            &self.timeline,
            is_paused,
        ) {
            self.run_typed(commands);
        }
        self.pass_to_run();
    }

    /// Returns the commands of a typed text without its mistakes, or `None` if only the shell can
    /// tell what they are. Input that has yet to be typed counts as empty.
    pub fn commands_in(&self, terminal: TerminalId, text: &str) -> Option<Vec<Command>> {
        let text = read(text).commands.text;
        let parsed = self.parse_all(terminal, &text)?;
        Some(
            parsed
                .filter_map(|it| {
                    it.unwrap_or_else(|why| password::with_any_input(&self.timeline, &why))
                })
                .collect(),
        )
    }

    /// Does the same for a script, in which every line is a command.
    pub fn commands_in_script(&self, text: &str) -> Option<Vec<Command>> {
        let text = clean(text).text;
        Some(self.parse_all(FIRST, &text)?.flatten().flatten().collect())
    }

    fn parse_all(
        &self,
        terminal: TerminalId,
        text: &str,
    ) -> Option<impl Iterator<Item = Result<Option<Command>, ParseError>>> {
        if text.len() > LINE_MAX || self.terminals.shells.must_read(terminal, text) {
            return None;
        }
        Some(script::commands(text).into_iter().map(|line| parse(&self.timeline, line?)))
    }

    /// Runs typed commands until one has to wait for its answer, or until it's time to give way.
    pub(crate) fn run_typed(&mut self, mut commands: Typed) {
        let (terminal, mut work) = (commands.terminal, 0);
        while !commands.is_empty() {
            if work >= MOMENTS_AT_ONCE {
                return self.give_way(commands);
            }
            let completed = commands.job.as_mut().and_then(|job| job.completed.take());
            let next = match &mut commands.job {
                _ if let Some(line) = completed => line,
                Some(job) => match self.resume(job, None) {
                    Resumed::Asks(line) => TypedLine::new(Ok(line), job.endpoint),
                    Resumed::GivesWay => return self.give_way(commands),
                    Resumed::Over => {
                        (commands.job, work) = (None, work + TYPED_WORK);
                        continue;
                    }
                },
                None => match commands.lines.pop_front() {
                    Some(TypedLine { text: Ok(text), endpoint, answered: None })
                        if self.terminals.shells.is_needed(
                            self.timeline.world(),
                            terminal,
                            &text,
                        ) =>
                    {
                        commands.job = Some(self.terminals.shells.start(terminal, text, endpoint));
                        continue;
                    }
                    Some(line) => line,
                    None => return,
                },
            };
            work += if commands.job.is_some() { EXPANDED_WORK } else { TYPED_WORK };
            let Some((then, moments)) = self.run_typed_line(next, commands) else { return };
            (commands, work) = (then, work + moments);
        }
    }

    /// Runs a line, or begins to read its input. If the commands behind it may start now, returns them, and the moments that a
    /// `run` has taken.
    fn run_typed_line(&mut self, next: TypedLine, mut then: Typed) -> Option<(Typed, MomentId)> {
        let TypedLine { text, endpoint, answered } = next;
        let (line, mut parsed) = match text {
            Ok(line) => (line.clone(), parse(&self.timeline, &line)),
            Err(mistake) => (mistake.line.clone(), Err(mistake)),
        };
        let (passwords, block) = answered.map(|it| (it.passwords, it.block)).unzip();
        then.block = block.flatten().filter(|block| self.terminals.scrollback.has(*block));

        if let Some(passwords) = &passwords {
            // a mistake is shown with its line, so it has to be the one without the passwords
            parsed = parse(&self.timeline, &passwords.add_to(&line)).or(parsed);
        } else if let Some(mut dialog) = PasswordDialog::of_line(&self.timeline, &line, &parsed) {
            dialog.answers = then.take_passwords(&line);
            self.open_input(&line, Dialog::Passwords(dialog), endpoint, then);
            return None;
        }

        match parsed {
            Ok(Some(command)) => {
                let (before, is_run) = (self.timeline.cursor(), is_run(&command));
                let passwords = passwords.unwrap_or_default();
                let then = self.begin_typed(command, line, &passwords, endpoint, then)?;
                let moments =
                    if is_run { self.timeline.cursor().saturating_sub(before) } else { 0 };
                return Some((then, moments));
            }
            Ok(None) => _ = self.printer().echo(then.terminal, &line, true),
            Err(mistake) if txn::lacks_input(&mistake) => {
                let dialog =
                    TxnDialog::new(&line, then.input.take().unwrap_or_default(), passwords);
                self.open_input(&line, Dialog::Txn(dialog), endpoint, then);
                return None;
            }
            Err(mistake) => match &mut then.job {
                Some(job) => drop(self.printer().refuse_expanded(job, &mistake)),
                None => self.printer().point_at(then.terminal, &mistake),
            },
        }
        Some((then, 0))
    }

    fn give_way(&mut self, commands: Typed) {
        let newest = || Some(self.terminals.scrollback.lines_of(commands.terminal).last()?.block);
        let block = commands.job.as_ref().and_then(|job| job.block).or_else(newest);
        let block = block.unwrap_or_else(|| self.printer().echo(commands.terminal, "", true));
        self.park(commands, block, Rest::Nothing);
    }

    /// Starts a command. Returns the commands behind it if they may start now.
    fn begin_typed(
        &mut self,
        mut command: Command,
        line: String,
        passwords: &Passwords,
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

        // only here, because a script or a saved run must mean the same in every cluster
        if let Command::Cluster(scenario) = &mut command
            && !names_release(&line)
        {
            scenario.release = self.timeline.scenario().release;
        }

        let directed = endpoint
            .and_then(|it| plug::direct(self.timeline.world(), &command, &line, passwords, it));
        // the terminal has to show where the plug sends the request
        then.block.take_if(|_| directed.is_some());
        let (command, line) = directed.unwrap_or((command, line));
        let ignores_plug = endpoint.is_some() && plug::goes_to_any_member(&command);

        let (terminal, studies) = (then.terminal, self.studies);
        let then = self.carry_out(NextCommand { command, line, typed: true, then });
        if ignores_plug {
            let note = text!("# this program ignores the plug, and may use any member");
            self.terminals.scrollback.push_in(terminal, LineKind::Output, note, None);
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
