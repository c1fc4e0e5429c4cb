//! Runs a recorded line as the page does: in the terminal, or in our shell if it needs one. Parts with `&` between them run side by
//! side, each as a client of its own, like the commands of several terminals.

use super::{Typed, masks::HOME};
use crate::runbooks::facts;
use engine::{
    base::Time,
    etcd::etcdctl::{Printed, Stream},
    lab::script::{
        self, Command, Output,
        run::{self, Started, Waiting},
        syntax::token,
    },
    sim::{Action, ClientId, timeline::Timeline},
};
use shell::messages::{Answer, Captured, Event, Request, Step};
use shell::{Shells, wanted};

/// The recorder stops a line after this time.
pub const LIMIT: Time = Time::from_ms(12_000);
/// How often the jobs are looked at.
const STEP: Time = Time::from_ms(3);
/// A command that `timeout` has started and that is still running after this time will run until it's stopped.
const SETTLED: Time = Time::from_ms(200);

/// Runs a line with this value of `ETCDCTL_ENDPOINTS`, unless the line names endpoints.
pub fn run(timeline: &mut Timeline, line: &str, endpoints: &str, limit: Time) -> Typed {
    let has_own = line.contains("--endpoints") || line.starts_with("ETCDCTL_ENDPOINTS");
    let has_own = has_own || line.starts_with("curl ") && !needs_shell(line);
    let setting = if has_own { String::new() } else { format!("ETCDCTL_ENDPOINTS={endpoints}") };
    let mut host = Host { timeline, shells: Shells::default(), typed: Typed::default() };
    let parts = line.split(" & ").collect::<Vec<_>>().into_iter().rev();
    let mut jobs: Vec<Job> =
        (1..).zip(parts).map(|(client, text)| Job::new(client, text)).collect();
    for job in &mut jobs {
        job.has_shell = needs_shell(line);
        job.state = match job.has_shell {
            true => {
                let text = format!("export HOME={HOME} {setting}; {}", job.text);
                State::Ready(Step::Start { terminal: job.client as usize, is_new: true, text })
            }
            false => host.start(job, &format!("{setting} {line}"), Captured::default()),
        };
    }
    let end = host.timeline.now() + limit;
    while host.timeline.now() < end {
        jobs.iter_mut().for_each(|job| host.proceed(job));
        if jobs.iter().all(|job| matches!(job.state, State::Done(_))) {
            break;
        }
        script::run(host.timeline, &Command::Run(STEP));
    }
    jobs.iter_mut().for_each(|job| host.stop(job));
    let exit = if let State::Done(code) = jobs[0].state { Some(code.into()) } else { None };
    Typed { exit, ..host.typed }
}

/// Returns true if the page would give a line to the shell, or if it has several commands.
fn needs_shell(line: &str) -> bool {
    token::pieces(line).len() != 1 || is_for_shell(line, false)
}

/// Returns true if a command in a line needs the shell. `has_shell` says that the terminal has used
/// its shell before.
pub fn is_for_shell(line: &str, has_shell: bool) -> bool {
    token::pieces(line).iter().any(|piece| match piece {
        Err(mistake) => mistake.line.get(mistake.span.clone()).is_some_and(wanted::is_syntax),
        Ok(piece) => {
            let words = piece.tokens.iter().map(|token| str::from_utf8(&token.bytes));
            wanted::is_wanted(&words.map(Result::unwrap_or_default).collect::<Vec<_>>(), has_shell)
        }
    })
}

/// Puts the lab's own text into a stream, as the page does for its shell.
fn with_stream(output: Output) -> Output {
    let stream = if output.ok { Stream::Out } else { Stream::Err };
    let own = Printed { parts: vec![(stream, output.text.clone() + "\n")], code: output.exit() };
    Output { printed: output.printed.or(Some(own)), ..output }
}

struct Job {
    client: ClientId,
    text: String,
    has_shell: bool,
    state: State,
    /// The command that is running, and the streams that the shell wants for itself.
    running: Option<(Waiting, Captured)>,
}

enum State {
    /// The shell can continue.
    Ready(Step),
    /// The shell continues at this time, or when the running command ends.
    Waits(Option<Time>),
    /// The shell continues at this time.
    Sleeps(Time),
    Done(u8),
}

impl Job {
    fn new(client: ClientId, text: &str) -> Job {
        Job { client, text: text.into(), has_shell: false, state: State::Done(0), running: None }
    }
}

struct Host<'a> {
    timeline: &'a mut Timeline,
    shells: Shells,
    typed: Typed,
}

impl Host<'_> {
    /// Lets a job do what it can do now.
    fn proceed(&mut self, job: &mut Job) {
        let (now, resume) = (self.timeline.now(), State::Ready(Step::Resume(Answer::default())));
        let ended = job.running.as_ref().and_then(|(waiting, captured)| {
            Some((run::finish(self.timeline, waiting)?, *captured))
        });
        job.state = match (std::mem::replace(&mut job.state, State::Done(0)), ended) {
            (State::Waits(_), Some((output, captured))) => {
                job.running = None;
                self.answer(&output, captured)
            }
            (State::Waits(Some(until)) | State::Sleeps(until), _) if until <= now => resume,
            (State::Ready(Step::Resume(answer)), _) if !job.has_shell => State::Done(answer.code),
            (State::Ready(step), _) => self.ask_shell(job, step),
            (other, _) => other,
        };
    }

    fn ask_shell(&mut self, job: &mut Job, step: Step) -> State {
        let request = Request { job: job.client as usize, lab: facts(self.timeline), step };
        for event in self.shells.handle(request) {
            match event {
                Event::Line(_) | Event::Note(_) => {}
                Event::Stdout(text) => self.typed.stdout += &text,
                Event::Stderr(text) => self.typed.stderr += &text,
                Event::Refused(text) => self.typed.stderr += &format!("{text}\n"),
                Event::Run(line, captured) => return self.start(job, &line, captured),
                Event::Done(code) => return State::Done(code),
            }
        }
        panic!("the shell ends with a command or an exit code")
    }

    /// Starts a command of the lab.
    fn start(&mut self, job: &mut Job, line: &str, captured: Captured) -> State {
        let now = self.timeline.now();
        let started = match script::parse_in(self.timeline.world(), line) {
            // `timeout` counts from the start of its command
            Ok(Some(Command::Run(time))) if job.running.is_some() => {
                return State::Sleeps((now + time).since(SETTLED));
            }
            Ok(Some(Command::Run(time))) => return State::Sleeps(now + time),
            Ok(Some(Command::Act(Action::Cancel { .. }))) => {
                self.stop(job);
                return State::Sleeps(now);
            }
            Ok(Some(Command::Call { call, .. })) => {
                run::start(self.timeline, &Command::Call { client: job.client, call })
            }
            Ok(Some(command @ Command::Metrics(..))) => {
                let output = script::run(self.timeline, &command);
                Started::Done(with_stream(output))
            }
            Ok(Some(command)) => run::start(self.timeline, &command),
            Ok(None) => Started::Done(Output::default()),
            Err(mistake) if line.trim_start().starts_with("curl ") => {
                Started::Done(with_stream(Output::mistake(&mistake)))
            }
            Err(mistake) => Started::Done(Output::mistake(&mistake)),
        };
        match started {
            Started::Done(output) => self.answer(&output, captured),
            Started::Waiting(waiting) => {
                let is_limited = waiting.keeps_running && job.text.contains("timeout ");
                job.running = Some((waiting, captured));
                State::Waits(is_limited.then_some(now + SETTLED))
            }
        }
    }

    /// Ends a job's command, and shows what it has printed so far.
    fn stop(&mut self, job: &mut Job) {
        let Some((Waiting { client, command, .. }, captured)) = job.running.take() else { return };
        let state = self.timeline.world().client(client).expect("it has started a command");
        let running =
            state.commands().find(|(id, _)| *id == command).and_then(|(_, it)| it.printed());
        let printed = running.or(state.printed(command)).cloned();
        self.answer(&Output { printed, ..Output::default() }, captured);
        // it may have ended by itself
        let _ = self.timeline.act(Action::Cancel { client, command: Some(command) });
    }

    /// Shows a command's output, apart from what the shell has captured, and gives it to the shell.
    fn answer(&mut self, output: &Output, captured: Captured) -> State {
        let printed: Printed = output.printed.clone().unwrap_or_default();
        self.typed.stdout += &if captured.stdout { String::new() } else { printed.stdout() };
        self.typed.stderr += &if captured.stderr { String::new() } else { printed.stderr() };
        let errors = printed.parts.iter().filter(|(stream, _)| *stream == Stream::Err);
        let stderr = errors.map(|(_, text)| &**text).collect();
        State::Ready(Step::Resume(Answer { stdout: printed.stdout(), stderr, code: output.exit() }))
    }
}
