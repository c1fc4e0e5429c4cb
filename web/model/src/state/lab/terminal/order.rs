//! When time passes at once, so that a terminal's commands come one after the other, as in a shell.
//! The Run box and every click count as the first terminal.
//!
//! | what is new | the last request, if it's on its way | commands behind it that haven't begun |
//! | --- | --- | --- |
//! | a request | finishes if its answer is in sight, and else stays open | the same, one by one, and the request waits behind the rest |
//! | another action | stays open, so a fault meets it | run, however long they take |
//!
//! While the clock is paused, no time passes without a `run`, and new commands wait in
//! [`Pending`](super::pending::Pending). A live cluster keeps its own time.

use super::{
    Terminals,
    pending::UnderWay,
    scrollback::{FIRST, TerminalId},
    shell::Job,
    typed::{Typed, TypedLine, is_run, parse},
};
use crate::state::lab::Lab;
use account::{
    decisions::command::{ended_commands, ended_requests},
    steps::StepKind,
    survey::can_run_twice,
};
use engine::{
    base::Time,
    lab::script::{self, Command, run::Waiting},
    sim::{Action, ClientError, ClientId, MomentId, RequestId, World},
};

/// An answer is in sight if the forecast has it within this time, and within so many moments.
const ANSWER_SPAN: Time = Time::from_ms(2000);
pub(crate) const ANSWER_MOMENTS: MomentId = 5_000;
/// A write's events may reach a watcher at another member this long after its answer.
const EVENTS_SPAN: Time = Time::from_ms(45);
/// The most slices of a long line that a new line finishes at once. It waits behind the others.
const SLICES_AHEAD: u32 = 20;
/// The most moments that pass in front of a `run` or a new line. A command may wait for ever.
const MOMENTS_AHEAD: u32 = 20_000;

/// Returns true if a command makes a client send something.
pub fn is_request(command: &Command) -> bool {
    let sends =
        |action: &Action| action.request().is_some() || matches!(action, Action::Load { .. });
    is_awaited(command) || matches!(command, Command::Act(action) if sends(action))
}

/// Returns true if a terminal waits for a command's answer. It doesn't for `request`.
pub(crate) fn is_awaited(command: &Command) -> bool {
    matches!(command, Command::Call { .. } | Command::Load { .. })
}

impl Terminals {
    /// Returns a terminal's newest command that has no answer yet.
    fn last_request(&self, terminal: TerminalId) -> Option<&UnderWay> {
        self.pending.waiting.iter().rfind(|it| it.block.terminal == terminal && !it.is_established)
    }
}

impl Lab {
    /// Runs a command that the visitor has clicked.
    pub fn click(&mut self, command: Command) {
        if !is_request(&command) {
            return self.run(command);
        }

        self.finish_earlier_requests();
        self.age_for(&command);

        // behind an endless loop, it would never have its turn
        let may_wait =
            self.terminals.pending.has_rest(FIRST) || !self.terminals.pending.has_commands();
        let line = TypedLine::new(Ok(command.to_string()), None);
        let mut queued = Typed { lines: [line].into(), ..Typed::default() };
        let is_paused = !self.clock.playback.playing;
        if !(may_wait
            && self.terminals.pending.enqueue(
                &mut queued,
                &self.terminals.shells,
                &self.timeline,
                is_paused,
            ))
        {
            self.run(command);
        }
    }

    /// Does for a click what a typed request does by itself.
    pub fn finish_earlier_requests(&mut self) {
        if self.clock.playback.playing {
            self.finish_rest(FIRST, true);
            self.finish_last_request(FIRST);
        }
    }

    /// Finishes what has to be over before a new line begins.
    pub(crate) fn finish_line_before(&mut self, commands: &Typed) {
        let terminal = commands.terminal;
        if !self.clock.playback.playing || !commands.acts(&self.terminals.shells, &self.timeline) {
            return;
        }

        let needs_shell =
            commands.texts().any(|line| self.terminals.shells.must_read(terminal, line));
        let is_request = |line: &String| {
            parse(&self.timeline, line).ok().flatten().is_some_and(|it| is_awaited(&it))
        };
        let has_only_requests = !needs_shell && commands.texts().all(is_request);
        self.finish_rest(terminal, has_only_requests);

        // the shell would expand the new line without the variable or the file that the answer fills
        let job = self.terminals.last_request(terminal).and_then(|it| it.then.job.as_ref());
        if needs_shell && job.is_some_and(Job::is_capturing) {
            self.finish_last_request(terminal);
        }
    }

    /// Lets a terminal's last request finish, because a new one is about to be sent.
    pub(crate) fn finish_last_request(&mut self, terminal: TerminalId) {
        if self.clock.playback.playing && !self.is_live() {
            self.pass_to_answer(terminal);
            self.pass_to_events();
        }
    }

    /// Runs the commands of a terminal that haven't begun. If what's new `can_wait` behind them,
    /// this stops at a request whose answer isn't in sight.
    pub(crate) fn finish_rest(&mut self, terminal: TerminalId, can_wait: bool) {
        if self.is_live() {
            return;
        }

        let first_line = self.terminals.scrollback.next_id();
        let last_moment = self.timeline.cursor().saturating_add(MOMENTS_AHEAD);
        let mut slices = 0..SLICES_AHEAD;
        while self.terminals.pending.has_rest(terminal) {
            let before = self.timeline.cursor();
            if self.terminals.pending.parked.iter().any(|it| it.block.terminal == terminal) {
                if slices.next().is_none() {
                    return;
                }
                self.work(&|| true);
                continue;
            }

            let goes_on = if can_wait { self.pass_to_answer(terminal) } else { self.pass_moment() };
            // a `seek` among the commands could lead round in a circle
            if !goes_on || !(before..last_moment).contains(&self.timeline.cursor()) {
                return;
            }
        }

        // a fault only meets a request that the visitor has seen begin
        if self.terminals.last_request(terminal).is_some_and(|it| it.block.line >= first_line) {
            self.pass_to_answer(terminal);
        }
    }

    /// While the clock is paused, lets time pass for the commands in front of a `run`, as a lesson does.
    pub(crate) fn pass_to_run(&mut self) {
        self.pass_while_paused(|lab| {
            let mut lines = lab.terminals.pending.waiting.iter().flat_map(|it| it.then.texts());
            lines.any(|line| {
                line.starts_with("run")
                    && parse(&lab.timeline, line).ok().flatten().is_some_and(|it| is_run(&it))
            })
        });
    }

    /// While the clock is paused, lets time pass until the commands have their answers.
    pub fn pass_to_answers(&mut self) {
        self.pass_while_paused(|lab| lab.terminals.pending.owes_answer());
    }

    fn pass_while_paused(&mut self, is_due: impl Fn(&Lab) -> bool) {
        for _ in 0..MOMENTS_AHEAD {
            if self.clock.playback.playing || !is_due(self) || !self.step_or_stop() {
                break;
            }
        }
    }

    /// Goes to the answer of a terminal's last request, if that's in sight. Returns true if time may go on from there.
    fn pass_to_answer(&mut self, terminal: TerminalId) -> bool {
        let Some(last) = self.terminals.last_request(terminal) else { return false };
        let (waiting, block) = (last.waiting.clone(), last.block);
        if !self.is_answer_in_sight(&waiting) {
            return false;
        }
        // the new command would push the answer out of the card before it's seen
        if terminal == FIRST {
            self.terminals.scrollback.extend_batch(block);
        }

        // another terminal may act meanwhile, which the forecast doesn't know
        let end = self.timeline.now() + ANSWER_SPAN;
        for _ in 0..MOMENTS_AHEAD {
            if !self
                .terminals
                .pending
                .waiting
                .iter()
                .any(|it| it.waiting == waiting && !it.is_established)
            {
                return true;
            }
            if self.timeline.next_at().is_none_or(|due| due > end) || !self.pass_moment() {
                break;
            }
        }
        false
    }

    fn is_answer_in_sight(&self, waiting: &Waiting) -> bool {
        let (world, cursor) = (self.timeline.world(), self.timeline.cursor());
        // in the past, going on would repeat the actions that the new request is meant to replace
        let next_action = self.timeline.acts().iter().find(|act| act.moment > cursor);
        let moments = next_action.map_or(ANSWER_MOMENTS, |act| act.moment - cursor - 1);

        let command = (waiting.client, waiting.command);
        let now = self.timeline.now();
        can_run_twice(world)
            && foresee_exit(world.clone(), now, command, moments.min(ANSWER_MOMENTS)).is_some()
    }

    /// Lets the events of a write that was just answered reach their watchers. Otherwise they
    /// would seem to come from the next request.
    fn pass_to_events(&mut self) {
        let (cursor, now) = (self.timeline.cursor(), self.timeline.now());
        let steps = self.nearby_steps().of_action();
        let answer = steps
            .iter()
            .rfind(|it| it.moment <= cursor && matches!(it.kind, StepKind::Answered { .. }));
        let Some(end) = answer.map(|it| it.at + EVENTS_SPAN).filter(|end| now < *end) else {
            return;
        };
        // without a watcher, a forecast isn't worth its time
        let open = self.timeline.world().clients().flat_map(|it| it.requests.values());
        if open.flat_map(|it| it.stream.watches()).next().is_none() {
            return;
        }

        let steps = steps.iter().chain(self.nearby_steps().foreseen());
        let events =
            steps.filter(|it| it.at <= end && matches!(it.kind, StepKind::Received { .. }));
        let last = events.map(|it| it.moment).max().unwrap_or(cursor);
        for _ in cursor..last {
            if !self.clock.playback.playing || !self.pass_moment() {
                break;
            }
        }
    }

    /// Lets one moment pass at once. Returns false if there is none, or if time has to stop there.
    fn pass_moment(&mut self) -> bool {
        let goes_on = self.step_or_stop();
        self.clock.playback.jump();
        // without a next event, nothing has asked for a pause
        if !goes_on && self.timeline.next_at().is_some() {
            self.pause();
        }
        goes_on
    }
}

/// Runs a copy of the world on from `now`, and returns a command's exit code if its answer is in
/// sight. A command that keeps running has its answer once it only waits for others.
pub(crate) fn foresee_exit(
    mut world: World,
    now: Time,
    (client, command): (ClientId, RequestId),
    moments: MomentId,
) -> Option<u8> {
    let keeps_running = script::run::keeps_running(&world, client, command);
    for _ in 0..moments {
        let open = Vec::from_iter(world.client(client)?.requests_of(command).map(|it| it.id));
        let moment = world.advance(now + ANSWER_SPAN)?;
        let mut ended =
            ended_requests(&moment).filter(|((of, id), _)| *of == client && open.contains(id));
        if ended.any(|(_, error)| error.is_some_and(has_given_up)) {
            return None;
        }
        if let Some((_, code)) = ended_commands(&moment).find(|(id, _)| *id == (client, command)) {
            return Some(code);
        }

        let mut open = world.client(client)?.requests_of(command);
        if keeps_running && open.all(|it| it.request.is_stream() && it.stream.got() > 0) {
            return Some(0);
        }
    }
    None
}

/// Returns true if the client or its member has only given up waiting.
fn has_given_up(error: &ClientError) -> bool {
    error.is_timeout() || *error == ClientError::Silent
}
