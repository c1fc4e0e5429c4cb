//! The commands that have begun and aren't over. They wait for the cluster's answer or for typed
//! input, or have given way to the page. Each holds the commands that were typed behind it.

use super::{
    order::is_awaited,
    scrollback::{Block, Owed, TerminalId},
    shell::Shells,
    typed::{Awaited, OpenInput, Typed, TypedLine, is_ordered, parse},
};
use crate::state::lab::clock::playback::Playback;
use engine::{
    base::{NOWHERE, Time},
    etcd::etcdctl::Task,
    lab::script::{self, Command, run::Waiting},
    sim::{Action, MomentId, timeline::Timeline},
};

/// The unfinished commands of all terminals. They end with their cluster.
#[derive(Default)]
pub(crate) struct Pending {
    pub waiting: Vec<UnderWay>,
    /// Those that begin after the playhead. They wait again when it returns.
    pub later: Vec<UnderWay>,
    pub parked: Vec<Parked>,
    pub reading: Vec<OpenInput>,
}

/// A command that waits for its answer.
pub(crate) struct UnderWay {
    pub waiting: Waiting,
    /// The moment of its action.
    pub began: MomentId,
    pub then: Typed,
    /// The block in which the answer appears, and the command line that begins it.
    pub block: Block,
    pub line: String,
    pub typed: bool,
    /// For a command that is still running: the line with its output so far, and the length of that output.
    pub live: Option<(u64, usize)>,
    /// It keeps running, and has had its first answer. A later search for another member doesn't change that.
    pub is_established: bool,
}

/// Commands that have given way.
pub(crate) struct Parked {
    pub then: Typed,
    pub block: Block,
    pub rest: Rest,
    /// The recording and the moment at which they stopped.
    pub record_id: u32,
    pub moment: MomentId,
}

/// What is left to do before the next command.
#[derive(Clone, Copy)]
pub(crate) enum Rest {
    Nothing,
    RunUntil(Time),
    /// The shell needs the answer of the study with this number.
    Study(u32),
}

impl UnderWay {
    pub fn new(
        waiting: Waiting,
        began: MomentId,
        then: Typed,
        block: Block,
        line: String,
        typed: bool,
    ) -> UnderWay {
        UnderWay { waiting, began, then, block, line, typed, live: None, is_established: false }
    }

    /// Returns the command that does what Ctrl+C does.
    pub fn cancellation(&self) -> Command {
        let Waiting { client, command, .. } = self.waiting;
        Command::Act(Action::Cancel { client, command: Some(command) })
    }
}

/// Describes a command that isn't waiting for the cluster.
fn owed_by_terminal(block: Block, then: &Typed, reads: Option<Awaited>) -> Owed {
    let then = then.texts().cloned().collect();
    Owed {
        block,
        member: None,
        left: None,
        load: None,
        keeps_running: true,
        has_turn: None,
        reads,
        then,
    }
}

impl Pending {
    /// Returns true if a command waits for an answer that will end it.
    pub fn owes_answer(&self) -> bool {
        self.waiting.iter().any(|it| !it.waiting.keeps_running)
    }

    /// Returns true if more commands will begin by themselves.
    pub fn has_commands(&self) -> bool {
        !self.parked.is_empty()
            || self.waiting.iter().any(|it| !it.waiting.keeps_running && it.then.has_more())
    }

    /// Returns true if a line in this terminal has commands that haven't begun, and will end.
    pub fn has_rest(&self, terminal: TerminalId) -> bool {
        let waiting = self.waiting.iter().map(|it| &it.then);
        let mut all = waiting.chain(self.parked.iter().map(|it| &it.then));
        all.any(|then| then.terminal == terminal && then.has_rest())
    }

    /// Appends commands to the last ones in the same terminal that they have to wait for. Returns false if they may start now.
    pub fn enqueue(
        &mut self,
        commands: &mut Typed,
        shells: &Shells,
        timeline: &Timeline,
        is_paused: bool,
    ) -> bool {
        let needs_shell =
            |line: &String| shells.is_needed(timeline.world(), commands.terminal, line);
        // a parked shell that may never end lets actions on the cluster pass
        let acts = commands.acts(shells, timeline);
        let waits = commands.texts().any(needs_shell);
        let mut parked = self.parked.iter_mut().map(|parked| &mut parked.then);
        if let Some(ahead) = parked.rfind(|it| {
            it.terminal == commands.terminal && (waits || it.job.is_none() || acts && it.has_rest())
        }) {
            ahead.append(commands);
            return true;
        }
        // another client is another program, so it doesn't wait for this one's answer
        let first = commands
            .lines
            .front()
            .and_then(|line| parse(timeline, line.text.as_ref().ok()?).ok()?);
        let client =
            first.and_then(|it| it.actions().first()?.client()).unwrap_or(script::TERMINAL);
        let ahead = self.waiting.iter().rposition(|UnderWay { waiting, then, .. }| {
            let is_free = waiting.keeps_running && script::jobs::is_standing(timeline, waiting);
            let is_busy = is_paused && waiting.client == client && !is_free;
            then.terminal == commands.terminal && (!then.is_empty() || is_busy)
        });
        let Some(ahead) = ahead else { return false };
        // a fault right after a single request still meets it on its way
        let is_strict = is_paused && !self.waiting[ahead].then.is_empty();
        let waits = |line: &TypedLine| {
            let Ok(line) = &line.text else { return false };
            needs_shell(line)
                || parse(timeline, line).ok().flatten().is_some_and(|command| {
                    is_awaited(&command) || is_strict && is_ordered(&command)
                })
        };
        let waits = match is_paused {
            true => commands.lines.front().is_some_and(waits),
            false => !commands.lines.is_empty() && commands.lines.iter().all(waits),
        };
        if waits {
            self.waiting[ahead].then.append(commands);
        }
        waits
    }

    /// Returns the block in which the line of this block is working now. A loop may have moved on since the page was drawn.
    pub fn current_block(&self, drawn: Block) -> Block {
        let waiting = self.waiting.iter().map(|it| (it.block, it.then.job.is_some()));
        let reading = self.reading.iter().map(|it| (it.block, false));
        let all = waiting.chain(reading).chain(self.parked.iter().map(|it| (it.block, true)));
        let mut current = drawn;
        for (block, is_long) in all {
            if block == drawn {
                return drawn;
            }
            if is_long && block.terminal == drawn.terminal && block.line > drawn.line {
                current = block;
            }
        }
        current
    }

    /// Returns the answers that the terminals wait for, oldest first.
    pub fn owed(&self, timeline: &Timeline, playback: &Playback) -> Vec<Owed> {
        let world = timeline.world();
        let owed = self.waiting.iter().map(|UnderWay { waiting, block, then, .. }| {
            let client = world.client(waiting.client);
            let request = client.and_then(|client| client.requests_of(waiting.command).last());
            let mut commands = client.into_iter().flat_map(|client| client.commands());
            let command = commands.find(|(command, _)| *command == waiting.command);
            let running = command.map(|(_, running)| running);
            let load = running.and_then(|running| Some(running.load()?.progress()));
            let has_turn = running.and_then(|running| match &running.call()?.task {
                Some(Task::Lock { .. } | Task::Campaign { .. }) => {
                    Some(!running.printed()?.stdout().is_empty())
                }
                _ => None,
            });
            // each request of a load has its own deadline
            let request = request.filter(|_| load.is_none());
            let keeps_running = waiting.keeps_running;
            Owed {
                load,
                block: *block,
                member: request.map(|request| request.member).filter(|member| *member != NOWHERE),
                left: request
                    .filter(|_| !keeps_running)
                    .map(|request| request.deadline.since(timeline.now()))
                    .filter(|left| *left < FOR_EVER)
                    .map(|left| playback.countdown(left)),
                keeps_running,
                has_turn,
                reads: None,
                then: then.texts().cloned().collect(),
            }
        });
        let parked = self.parked.iter().map(|it| owed_by_terminal(it.block, &it.then, None));
        // a command that reads its input is last, so that Ctrl+C ends it
        let reading =
            self.reading.iter().map(|it| owed_by_terminal(it.block, &it.then, it.awaited()));
        owed.chain(parked).chain(reading).collect()
    }
}

/// A request with a longer deadline effectively waits until it's cancelled.
const FOR_EVER: Time = Time::from_ms(3_600_000);
