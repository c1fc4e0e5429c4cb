//! Runs commands on a timeline.
//!
//! [`run`] does this in one go. For a request, it lets virtual time pass until there is an answer. Every request
//! ends, because a client gives up after `--command-timeout`, or after 100 attempts where that timeout doesn't apply.
//! The page's terminal must not make time jump while you're watching. It calls [`start`], lets the timeline play, and
//! calls [`finish`] when [`Waiting::ended_in`] returns true. Until then, the world runs the command, with all the
//! requests that it needs.

pub use super::output::Output;
use super::{
    Breakpoints, Clause, Command, Goal, Session,
    clause::goal,
    commands::{act::act, dump, logs, metrics, path, state_output, why},
    help::output,
    jobs,
    syntax::parse,
};
use crate::{
    base::{MachineId, NOWHERE, Text, Time, ToText},
    etcd::etcdctl::{Printed, Stream},
    sim::{
        Action, ClientId, Moment, MomentId, RequestId, Trace, What, World,
        timeline::{Acted, PromiseWatch, Timeline},
        trace,
    },
};

/// The result of [`start`].
#[derive(Clone, PartialEq, Debug)]
pub enum Started {
    Done(Output),
    /// A command of etcdctl is running.
    Waiting(Waiting),
}

/// A command of etcdctl that is running.
#[derive(Clone, PartialEq, Debug)]
pub struct Waiting {
    pub client: ClientId,
    /// The ID of the command's first request, by which the client knows the command.
    pub command: RequestId,
    /// True if the command keeps running after its answer.
    pub keeps_running: bool,
    /// The flags that were given but have no effect here.
    ignored: Vec<&'static str>,
}

impl Waiting {
    /// Returns true if the command ended in this moment.
    pub fn ended_in(&self, moment: &Moment) -> bool {
        let mine = (self.client, self.command);
        let ends = |trace: &Trace| {
            matches!(trace.what,
            What::Client(trace::Client::CommandEnded { client, command, .. }) if (client, command) == mine)
        };
        moment.traces.iter().any(ends)
    }
}

/// Runs the commands in a text, one after the other, and combines their outputs.
pub fn run_line(timeline: &mut Timeline, text: &str) -> Output {
    let outputs = parse::commands(text).into_iter().map(|line| {
        match line.and_then(|line| parse::parse_in(timeline.world(), line)) {
            Ok(Some(command)) => run(timeline, &command),
            Ok(None) => Output::ok(""),
            Err(mistake) => Output::mistake(&mistake),
        }
    });
    outputs.reduce(Output::and).unwrap_or(Output::ok(""))
}

/// Runs a command until it ends. The output also has the promises that were broken meanwhile.
pub fn run(timeline: &mut Timeline, command: &Command) -> Output {
    run_in(&mut Session::default(), timeline, command)
}

/// Like [`run`], with what earlier commands have set up.
pub fn run_in(session: &mut Session, timeline: &mut Timeline, command: &Command) -> Output {
    let is_new = matches!(command, Command::Cluster(_));
    let watch = if is_new { PromiseWatch::default() } else { timeline.watch() };
    // a load has a duration of its own
    let most = if matches!(command, Command::Load { .. }) { FOREVER } else { ANSWER_MAX };
    let until = timeline.now() + most;
    let output = match start_in(session, timeline, command) {
        Started::Done(output) => output,
        Started::Waiting(waiting) if waiting.keeps_running => stand(timeline, &waiting),
        Started::Waiting(waiting) => loop {
            if let Some(why) = timeline.obstacle() {
                break Output::failed(why);
            }
            if timeline.now() >= until {
                let Waiting { client, command, .. } = waiting;
                let _ = timeline.act(Action::Cancel { client, command: Some(command) });
                break Output::failed(text!(
                    "there was no answer within {}, so the lab stopped the command: etcdctl would wait forever",
                    ANSWER_MAX
                ));
            }
            if waiting.ended_in(timeline.step())
                && let Some(output) = finish(timeline, &waiting)
            {
                break output;
            }
        },
    };
    output.with(timeline.broken_since(&watch))
}

/// Lets time pass until a command that keeps running has to wait for others, but no longer than etcdctl waits for an
/// answer.
fn stand(timeline: &mut Timeline, waiting: &Waiting) -> Output {
    let until = timeline.now() + timeline.world().scenario().timings.command_timeout;
    loop {
        if let Some(output) = finish(timeline, waiting) {
            return output;
        }
        let printed = jobs::standing(timeline.world(), waiting.client, waiting.command);
        let is_late = timeline.now() >= until || timeline.is_full();
        if let Some(printed) = printed.or(is_late.then(Printed::default)) {
            return shown(&printed, &waiting.ignored);
        }
        timeline.step();
    }
}

/// Runs a command, but doesn't wait for the answer to a request.
pub fn start(timeline: &mut Timeline, command: &Command) -> Started {
    start_in(&mut Session::default(), timeline, command)
}

/// Like [`start`], with what earlier commands have set up.
pub fn start_in(session: &mut Session, timeline: &mut Timeline, command: &Command) -> Started {
    let release = timeline.world().etcdctl_release();
    Started::Done(match command {
        Command::Call { client, call } => {
            let action = Action::Call { client: *client, call: call.clone() };
            return start_command(timeline, *client, action, call.ignored.clone());
        }
        Command::Load { client, load } => {
            let action = Action::Load { client: *client, load: *load };
            return start_command(timeline, *client, action, Vec::new());
        }
        Command::Cluster(scenario) => {
            *timeline = Timeline::new(scenario.clone());
            Output::ok("")
        }
        Command::Link { .. } | Command::Act(_) | Command::Member { .. } => {
            match command.actions_in(timeline.world()) {
                Ok(actions) => act(timeline, actions),
                Err(message) => Output::failed(message),
            }
        }
        Command::Run(span) => {
            let until = timeline.now() + *span;
            watched(session, timeline, |timeline, watch| pass(timeline, watch, until))
        }
        Command::RunUntil { goal, limit } => {
            watched(session, timeline, |timeline, watch| run_until(timeline, watch, goal, *limit))
        }
        Command::PauseWhen(clause) => session.set_pause(clause.as_ref()),
        Command::WhatIf(what_if) => {
            session.answer(timeline, what_if).unwrap_or_else(Output::failed)
        }
        Command::Step(moments) => {
            watched(session, timeline, |timeline, watch| step(timeline, watch, *moments))
        }
        Command::SeekMoment(id) => seek_moment(timeline, *id),
        Command::SeekTime(at) => seek_time(timeline, *at),
        Command::Status => Output::ok(state_output::status(timeline.world())),
        Command::Log(member) => on_machine(timeline, *member, state_output::log),
        Command::Export { member, older } => {
            on_machine(timeline, *member, |machine| state_output::files(machine, *older))
        }
        Command::Metrics(member, text) => {
            on_machine(timeline, *member, |_| metrics::metrics(timeline, *member, text.as_deref()))
        }
        Command::Alerts => Output::ok(metrics::alerts(timeline)),
        Command::Wal { member, dump } => on_machine(timeline, *member, |machine| {
            Ok(if *dump { dump::dump(machine).into() } else { state_output::wal(machine) })
        }),
        Command::Logs(wanted) => output_of(logs::logs(timeline, wanted)),
        Command::Why(question) => output_of(why::why(timeline, question)),
        Command::Path(which) => output_of(path::path(timeline, *which)),
        Command::Expect(clause) => expect(timeline, clause),
        Command::Jobs(of) => Output::ok(jobs::jobs(timeline, *of)),
        Command::Help(name) => output::help(release, name.as_deref()),
        Command::Usage(words) => output::usage(release, words),
        Command::About(command) => output::about(release, command),
    })
}

fn seek_moment(timeline: &mut Timeline, id: MomentId) -> Output {
    let head = timeline.head();
    if id > head {
        return Output::failed(text!("there's no moment {} yet: the last one is {}", id, head));
    }
    timeline.seek(id);
    Output::ok(place(timeline))
}

fn seek_time(timeline: &mut Timeline, at: Time) -> Output {
    let end = timeline.moments().last().map_or(Time(0), |moment| moment.at);
    if at > end.max(timeline.now()) {
        return Output::failed(text!("{} isn't recorded yet: the last moment is at {}", at, end));
    }
    timeline.seek_time(at);
    Output::ok(place(timeline))
}

fn expect(timeline: &Timeline, clause: &Clause) -> Output {
    if clause.holds(timeline, 0) {
        Output::ok(text!("{}: so it is", clause))
    } else {
        Output::failed(text!("{}: so it isn't", clause))
    }
}

/// Returns the command's output, if the command has ended at the current moment of the timeline.
pub fn finish(timeline: &Timeline, waiting: &Waiting) -> Option<Output> {
    let client = timeline.world().client(waiting.client);
    if let Some(printed) = client.and_then(|client| client.printed(waiting.command)) {
        return Some(shown(printed, &waiting.ignored));
    }
    let known = client.is_some_and(|client| client.is_running(waiting.command));
    // the command is neither running nor has it just ended: the timeline went back to before its start, or it ended
    // long ago
    (!known).then(|| Output::failed(text!("this command isn't part of the history any more")))
}

/// Returns true if the command has ended and [`finish`] would return what it printed.
pub fn is_finished(timeline: &Timeline, waiting: &Waiting) -> bool {
    let client = timeline.world().client(waiting.client);
    client.is_some_and(|client| client.printed(waiting.command).is_some())
}

fn start_command(
    timeline: &mut Timeline,
    client: ClientId,
    action: Action,
    ignored: Vec<&'static str>,
) -> Started {
    match timeline.act(action) {
        Ok(Acted { request, .. }) => {
            command_state(timeline, client, request.expect("a command has its number"), ignored)
        }
        Err(error) => Started::Done(Output::failed(error)),
    }
}

/// Returns the state of a client's command whose action has happened. `ignored` are its flags that have no effect here.
pub fn command_state(
    timeline: &Timeline,
    client: ClientId,
    command: RequestId,
    ignored: Vec<&'static str>,
) -> Started {
    let keeps_running = keeps_running(timeline.world(), client, command);
    let waiting = Waiting { client, command, keeps_running, ignored };
    match finish(timeline, &waiting) {
        Some(output) => Started::Done(output),
        None => Started::Waiting(waiting),
    }
}

/// Returns true if a client's command is running, and doesn't end by itself.
pub fn keeps_running(world: &World, client: ClientId, command: RequestId) -> bool {
    let mut commands = world.client(client).into_iter().flat_map(|state| state.commands());
    commands.any(|(number, running)| {
        number == command && running.program().is_some_and(|program| !program.ends_by_itself())
    })
}

/// Returns what a command printed, with a note about flags that have no effect here.
fn shown(printed: &Printed, ignored: &[&str]) -> Output {
    let mut printed = printed.clone();
    if !ignored.is_empty() {
        let flags: Vec<String> = ignored.iter().map(|flag| format!("--{flag}")).collect();
        let note = text!("# these flags do nothing in the lab: {}", flags.join(", "));
        printed.put(Stream::Lab, note + "\n");
    }
    Output::from_printed(printed)
}

/// What ends a command that lets time pass: a promise that's broken for the first time, or a breakpoint.
struct Stops<'a> {
    promises: PromiseWatch,
    breakpoints: &'a mut Breakpoints,
    hit: Option<Clause>,
}

impl Stops<'_> {
    fn is_due(&mut self, timeline: &Timeline) -> bool {
        self.hit = self.breakpoints.hit(timeline);
        self.hit.is_some() || timeline.is_newly_broken_since(&self.promises)
    }
}

/// Runs a command that lets time pass. If it stops early, the output is the reason instead of the new position.
fn watched(
    session: &mut Session,
    timeline: &mut Timeline,
    go: impl FnOnce(&mut Timeline, &mut Stops) -> Output,
) -> Output {
    // what's true at the start doesn't stop time
    session.breakpoints.hit(timeline);
    let mut stops =
        Stops { promises: timeline.watch(), breakpoints: &mut session.breakpoints, hit: None };
    let output = go(timeline, &mut stops);
    if timeline.is_newly_broken_since(&stops.promises) {
        return Output::ok("").with(timeline.broken_since(&stops.promises));
    }
    session.has_stopped = stops.hit.is_some();
    stops.hit.map_or(output, |clause| Output::ok(stopped(timeline, &clause)))
}

/// Says that time has stopped at a breakpoint.
pub fn stopped(timeline: &Timeline, clause: &Clause) -> Text {
    text!("{}: stopped at the breakpoint {}", timeline.now(), clause)
}

fn pass(timeline: &mut Timeline, watch: &mut Stops, until: Time) -> Output {
    while timeline.step_until(until).is_some() {
        if watch.is_due(timeline) {
            return Output::ok("");
        }
    }
    if let Some(why) = timeline.obstacle() {
        return Output::failed(why);
    }
    timeline.advance(until);
    Output::ok("")
}

fn step(timeline: &mut Timeline, watch: &mut Stops, moments: u32) -> Output {
    for _ in 0..moments {
        if let Some(why) = timeline.obstacle() {
            return Output::failed(why);
        }
        timeline.step();
        if watch.is_due(timeline) {
            break;
        }
    }
    Output::ok(place(timeline))
}

fn run_until(timeline: &mut Timeline, watch: &mut Stops, goal: &Goal, limit: Time) -> Output {
    let until = timeline.now() + limit;
    let commit = goal::highest_commit(timeline.world());
    loop {
        // each moment is searched for events separately
        let holds = |clause: &Clause| clause.holds(timeline, timeline.cursor());
        let reached_by = matches!(goal, Goal::Holds(clause) if holds(clause));
        if reached_by || goal.is_reached(timeline.world(), commit) {
            return Output::ok(reached(timeline, goal));
        }
        if let Some(why) = timeline.obstacle() {
            return Output::failed(why);
        }
        let Some(moment) = timeline.step_until(until) else {
            timeline.advance(until);
            return Output::failed(text!("{} didn't happen within {}", goal, limit));
        };
        if let Some(trace) = goal.found_in(moment) {
            return Output::ok(text!("{}: {}", moment.at, by_member(trace)));
        }
        if watch.is_due(timeline) {
            return Output::ok("");
        }
    }
}

/// Returns a decision with the name of the member that made it.
pub(super) fn by_member(trace: &Trace) -> Text {
    match trace.member {
        NOWHERE => trace.to_text(),
        member => text!("{}: {}", member, trace),
    }
}

fn reached(timeline: &Timeline, goal: &Goal) -> Text {
    let (now, world) = (timeline.now(), timeline.world());
    let leader = goal::leader(world).and_then(|id| Some((id, world.server_at(id)?)));
    match (goal, leader) {
        (Goal::Leader, Some((id, leader))) => {
            text!("{}: {} leads in term {}", now, id, leader.term())
        }
        (Goal::Commit, _) => text!("{}: committed up to {}", now, goal::highest_commit(world)),
        (Goal::Idle, _) => text!("{}: idle", now),
        _ => format!("{now}: {goal}").into(),
    }
}

fn place(timeline: &Timeline) -> Text {
    text!("moment {} of {}, {}", timeline.cursor(), timeline.head(), timeline.now())
}

fn output_of(found: Result<Text, Text>) -> Output {
    found.map_or_else(Output::failed, Output::ok)
}

fn on_machine(
    timeline: &Timeline,
    member: MachineId,
    look: impl Fn(&crate::sim::Machine) -> Result<Text, Text>,
) -> Output {
    match timeline.world().machine(member).map(look) {
        Some(found) => output_of(found),
        None => Output::failed(why::no_member(timeline.world(), member)),
    }
}

/// The longest time that a script waits for an answer, because some answers never come.
const ANSWER_MAX: Time = Time::from_ms(900_000);
const FOREVER: Time = Time(1 << 50);
