//! Runs parsed commands. The commands of a pipe run one after the other, and each gets the whole output of the previous one.

mod arithmetic;
mod braces;
mod builtins;
mod config;
mod containers;
mod control;
mod docker;
mod etcd;
mod expand;
mod folders;
mod io;
mod listing;
mod ports;
mod server;
mod server_flags;
mod state;
mod test;
mod wrappers;

use crate::messages::{Answer, Event, Lab};
use crate::syntax::{self, Command, List, Parser, Pipeline, Redirect, Word};
use crate::{Text, address::Hosts, wanted, work};
use io::{Buffer, Io, Sink};
use std::cell::{Cell, RefCell};
use std::{collections::BTreeMap, pin::Pin, rc::Rc};

/// The most commands that one line can run.
const STEPS_MAX: usize = 20_000;

/// How deeply commands can call each other, counting `sh -c` and wrappers.
const DEPTH_MAX: usize = 40;

/// The most bytes in a word, a pipe or a file.
pub const BYTES_MAX: usize = 8 << 20;

/// What a terminal remembers between lines.
#[derive(Default)]
pub struct Session {
    scope: Scope,
    /// The scopes that `exit` returns to, after `ssh` or `oc rsh`.
    outer: Vec<Scope>,
    files: BTreeMap<String, Buffer>,
    hosts: Hosts,
    ports: ports::Ports,
    /// The foreign addresses with which members were added or started.
    peer_urls: BTreeMap<usize, String>,
    /// The names with which members were added. etcd only learns a name when the member starts.
    added_names: BTreeMap<usize, String>,
    /// The paths that `--data-dir` has given to the members' own directories.
    data_dirs: BTreeMap<usize, String>,
    /// The names of the flags that each member got from its last `etcd` command.
    given_flags: BTreeMap<usize, Vec<String>>,
    /// The members that `docker network disconnect` has cut off.
    disconnected: Vec<usize>,
    /// The exit code of the last command: `$?`.
    status: u8,
    random: u32,
}

/// The state that a subshell can't change for its parent.
#[derive(Clone, Default)]
struct Scope {
    variables: BTreeMap<String, Variable>,
    aliases: BTreeMap<String, String>,
    /// The member on whose machine commands run.
    machine: Option<usize>,
    /// The folder that `cd` has changed into.
    folder: Option<String>,
    /// The letters of the options of `set` that are on, and `c` at the top of `bash -c`.
    options: String,
    /// `$1`, `$2` and so on.
    arguments: Rc<[String]>,
}

#[derive(Clone, Default)]
struct Variable {
    /// A variable can be exported before it has a value.
    value: Option<Rc<str>>,
    is_exported: bool,
}

/// Why the commands that follow don't run.
enum Jump {
    /// Leaves this many loops.
    Break(usize),
    /// Continues with the loop that is this far out.
    Continue(usize),
    Exit(u8),
    /// The shell refuses something, which ends the line.
    Refused(Text),
}

impl From<Text> for Jump {
    fn from(text: Text) -> Jump {
        Jump::Refused(text)
    }
}

/// A command's exit code.
type Status = Result<u8, Jump>;

/// A command that is running. Futures hold the futures that they await, so without boxes they would fill the stack.
type Call<'a> = Pin<Box<dyn Future<Output = Status> + 'a>>;

/// What the current line has used so far.
#[derive(Default)]
struct Used {
    steps: usize,
    commands: usize,
    sleeps: usize,
    bytes: usize,
}

/// What the shell has printed since the last command of the lab.
#[derive(Default)]
struct Shown {
    bytes: usize,
    notes: Vec<Text>,
}

/// A change that only lasts while a command runs.
enum Undo {
    Subshell(Scope, Vec<Scope>),
    Variable(String, Option<Variable>),
    Alias(String, String),
    Arguments(Rc<[String]>),
}

/// Runs one text.
#[derive(Default)]
pub struct Shell {
    session: Rc<RefCell<Session>>,
    pub lab: RefCell<Lab>,
    pub events: RefCell<Vec<Event>>,
    pub answer: Cell<Option<Answer>>,
    used: RefCell<Used>,
    shown: RefCell<Shown>,
    depth: Cell<usize>,
    undo: RefCell<Vec<Undo>>,
    /// The exit code of the last `$(…)`. A command that only sets variables has that code.
    substituted: Cell<u8>,
    /// True if no further line may run.
    is_over: Cell<bool>,
}

impl Shell {
    pub fn new(session: Rc<RefCell<Session>>) -> Shell {
        Shell { session, ..Shell::default() }
    }

    /// Runs a text line by line, and returns the last exit code. A line that can't be parsed ends the text, because the next
    /// lines might be the body of a loop or a branch.
    pub async fn run_text(&self, text: &str) -> u8 {
        let text = text.replace("\r\n", "\n");
        let (mut parser, mut code) = (Parser::new(&text), 0);
        while !parser.rest.trim_start().is_empty() {
            parser.rest = wanted::without_prompt(parser.rest.trim_start());
            let start = parser.rest;
            let list = parser.line();
            let line = &start[..start.len() - parser.rest.len()];
            let tail = parser.rest.split('\n').next().filter(|_| list.is_err()).unwrap_or("");
            self.emit(Event::Line(format!("{line}{tail}").trim_end().into()));
            // the host needs time to show each line
            work::spend(work::SLICE / 50 + line.len()).await;
            self.used.take();
            self.shown.take();
            let status = match &list {
                Ok(list) if list.is_empty() => continue,
                Ok(list) => self.list(list, &Io::terminal()).await,
                Err(text) => Err(text.clone().into()),
            };
            self.undo_to(0);
            let ends;
            (code, ends) = match status {
                Ok(code) => (code, false),
                Err(Jump::Break(_) | Jump::Continue(_)) => (0, false),
                Err(Jump::Exit(code)) => (code, true),
                Err(Jump::Refused(text)) => {
                    self.emit(Event::Refused(text));
                    (2, list.is_err() || self.has_option('e'))
                }
            };
            self.session.borrow_mut().status = code;
            if ends || self.is_over.get() {
                if code != 0 && !parser.rest.trim().is_empty() {
                    let _ = self.note(text!(
                        "the shell stopped here, so the lines after this one didn't run"
                    ));
                }
                break;
            }
        }
        code
    }

    /// Returns a refusal that ends the whole text.
    fn refuse_rest(&self, why: Text) -> Jump {
        self.is_over.set(true);
        why.into()
    }

    /// Leaves the terminal as it was outside the commands that are running.
    pub fn stop(&self) {
        self.undo_to(0);
        self.session.borrow_mut().status = 130;
    }

    /// Undoes changes until only `count` of them are left.
    fn undo_to(&self, count: usize) {
        let mut session = self.session.borrow_mut();
        for undo in self.undo.borrow_mut().drain(count..).rev() {
            match undo {
                Undo::Subshell(scope, outer) => (session.scope, session.outer) = (scope, outer),
                Undo::Variable(name, Some(old)) => drop(session.scope.variables.insert(name, old)),
                Undo::Variable(name, None) => drop(session.scope.variables.remove(&name)),
                Undo::Alias(name, text) => drop(session.scope.aliases.insert(name, text)),
                Undo::Arguments(old) => session.scope.arguments = old,
            }
        }
    }

    /// Awaits a call, then undoes a change.
    async fn undoing(&self, undo: Undo, call: Call<'_>) -> Status {
        let count = self.undo.borrow().len();
        self.undo.borrow_mut().push(undo);
        let status = call.await;
        self.undo_to(count);
        status
    }

    fn emit(&self, event: Event) {
        self.events.borrow_mut().push(event);
    }

    /// Says what the lab did instead. A loop doesn't repeat the note.
    fn note(&self, text: Text) -> Status {
        let notes = &mut self.shown.borrow_mut().notes;
        if !notes.contains(&text) {
            notes.push(text.clone());
            self.emit(Event::Note(text));
        }
        Ok(0)
    }

    async fn step(&self) -> Result<(), Text> {
        work::spend(work::STEP).await;
        self.used.borrow_mut().steps += 1;
        if self.used.borrow().steps > STEPS_MAX { Err(too_many(STEPS_MAX)) } else { Ok(()) }
    }

    /// Awaits a recursive call, unless there are too many of them.
    async fn deeper(&self, call: Call<'_>) -> Status {
        self.step().await?;
        if self.depth.get() >= DEPTH_MAX {
            return Err(syntax::too_deep().into());
        }
        self.depth.set(self.depth.get() + 1);
        let status = call.await;
        self.depth.set(self.depth.get() - 1);
        status
    }

    /// Awaits a call, then undoes its changes to variables.
    fn subshell<'a>(&'a self, call: impl Future<Output = Status> + 'a) -> Call<'a> {
        Box::pin(self.in_subshell(Box::pin(call)))
    }

    async fn in_subshell(&self, call: Call<'_>) -> Status {
        let scope = self.session.borrow().scope.clone();
        self.session.borrow_mut().scope.options.retain(|it| it != 'c');
        work::add(scope.variables.len() * work::ITEM);
        let outer = std::mem::take(&mut self.session.borrow_mut().outer);
        let status = self.undoing(Undo::Subshell(scope, outer), call).await;
        if let Err(Jump::Exit(code)) = status { Ok(code) } else { status }
    }

    async fn script(&self, text: &str, io: &Io) -> Status {
        work::at_once(text.len() * 8).await?;
        self.list(&Parser::new(text).all()?, io).await
    }

    async fn list(&self, list: &List, io: &Io) -> Status {
        let mut code = 0;
        for (at, pipeline) in list.iter().enumerate() {
            if pipeline.needs_success.is_some_and(|needed| needed != (code == 0)) {
                continue;
            }
            let decides = list.get(at + 1).is_some_and(|next| next.needs_success.is_some());
            let io = if decides || pipeline.is_negated { &io.tested() } else { io };
            code = self.deeper(Box::pin(self.pipeline(pipeline, io))).await?;
            self.session.borrow_mut().status = code;
            if code != 0 && !io.is_tested && self.has_option('e') && pipeline.fails_by_itself() {
                return Err(Jump::Exit(code));
            }
        }
        Ok(code)
    }

    async fn pipeline(&self, pipeline: &Pipeline, io: &Io) -> Status {
        let (mut code, mut stdin) = (0, io.stdin.clone());
        let before = self.session.borrow().status;
        for (at, (command, redirects)) in pipeline.commands.iter().enumerate() {
            let (pipe, is_last) = (Buffer::default(), at + 1 == pipeline.commands.len());
            let stdout = if is_last { io.stdout.clone() } else { Sink::Buffer(pipe.clone()) };
            let is_alone = at == 0 && is_last;
            let io = Io { stdin, stdout, ..if is_alone { io.clone() } else { io.apart() } };
            self.session.borrow_mut().status = before;
            let call = Box::pin(self.command(command, redirects, io));
            let last = if is_alone { call.await? } else { self.subshell(call).await? };
            if last != 0 || !self.has_option(state::PIPEFAIL) {
                code = last;
            }
            stdin = Some(pipe);
        }
        Ok(if pipeline.is_negated { u8::from(code == 0) } else { code })
    }

    async fn command(&self, command: &Command, redirects: &[Redirect], io: Io) -> Status {
        // a simple command expands its words before it opens its files
        let own = if let Command::Simple(_) = command { &[] } else { redirects };
        let (io, mut code) = (&self.redirect(own, io).await?, 0);
        match command {
            Command::Simple(words) => return self.simple(words, redirects, io).await,
            Command::Test(choices) => return self.condition(choices, io).await,
            Command::Group { body, is_subshell: false } => return self.list(body, io).await,
            Command::Group { body, .. } => {
                return self.subshell(self.list(body, &io.apart())).await;
            }
            Command::Background(body) => {
                self.note(text!(
                    "the shell has no background, so the command before & runs first"
                ))?;
                self.subshell(self.list(body, &Io { stdin: None, ..io.apart() })).await?;
            }
            Command::If { branches, otherwise } => {
                for (condition, body) in branches {
                    if self.list(condition, &io.tested()).await? == 0 {
                        return self.list(body, io).await;
                    }
                }
                return self.list(otherwise, io).await;
            }
            Command::For { name, words, body } => {
                for value in self.fields(words, io).await? {
                    self.trace(&["for", name, "in", &value], io)?;
                    self.set(name, &value, false);
                    let Some(last) = self.round(body, io).await? else { return Ok(0) };
                    code = last;
                }
            }
            Command::While { condition, is_until, body } => loop {
                let Some(tested) = self.round(condition, &io.tested()).await? else { return Ok(0) };
                if (tested == 0) == *is_until {
                    break;
                }
                let Some(last) = self.round(body, io).await? else { return Ok(0) };
                code = last;
            },
        }
        Ok(code)
    }

    /// Runs the body or the condition of a loop once. Returns `None` after `break`.
    async fn round(&self, body: &List, io: &Io) -> Result<Option<u8>, Jump> {
        if body.is_empty() {
            self.step().await?;
        }
        match self.list(body, &Io { loops: io.loops + 1, ..io.clone() }).await {
            Err(Jump::Break(1)) => Ok(None),
            Err(Jump::Continue(1)) => Ok(Some(0)),
            Err(Jump::Break(loops)) => Err(Jump::Break(loops - 1)),
            Err(Jump::Continue(loops)) => Err(Jump::Continue(loops - 1)),
            status => status.map(Some),
        }
    }

    async fn simple(&self, words: &[Word], redirects: &[Redirect], io: &Io) -> Status {
        let count = words.iter().take_while(|word| expand::is_assignment(word)).count();
        let (settings, words) = words.split_at(count);
        self.substituted.set(0);
        let args = self.fields(words, io).await?;
        let before = self.undo.borrow().len();
        for word in settings {
            let setting = self.string(word, io).await?;
            let (name, value) = setting.split_once('=').unwrap_or_default();
            if !args.is_empty() {
                let old = self.session.borrow().scope.variables.get(name).cloned();
                self.undo.borrow_mut().push(Undo::Variable(name.into(), old));
            }
            self.trace(&[&setting], io)?;
            self.set(name, value, !args.is_empty());
        }
        if !args.is_empty() {
            self.trace(&args, io)?;
        }
        let is_program = |name: &String| !builtins::BUILTINS.split(' ').any(|it| it == name);
        let status = match self.redirect(redirects, io.clone()).await {
            Ok(_) if args.is_empty() => Ok(self.substituted.get()),
            Ok(io) => self.call(&args, &io).await,
            // bash redirects in the program's own process, so an unset variable only ends that
            Err(Jump::Exit(code)) if args.first().is_some_and(is_program) => Ok(code),
            Err(jump) => Err(jump),
        };
        self.undo_to(before);
        status
    }
}

impl Session {
    /// Returns a number below 32768. Every terminal gets the same numbers, so that a runbook always does the same.
    fn next_random(&mut self) -> u32 {
        self.random = self.random.wrapping_mul(1_103_515_245).wrapping_add(12_345);
        (self.random >> 16) & 0x7fff
    }
}

pub fn too_many(most: usize) -> Text {
    text!(
        "the shell stopped this line after {} steps: use fewer rounds, or load for many requests",
        most
    )
}

pub fn too_large() -> Text {
    text!("this is more text than the shell can hold: keep it below {} MiB", BYTES_MAX >> 20)
}
