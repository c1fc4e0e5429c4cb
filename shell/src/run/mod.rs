//! Runs parsed commands. The commands of a pipe run one after the other, and each gets the whole output of the previous one.

mod arithmetic;
mod builtins;
mod etcd;
mod expand;
mod io;
mod test;
mod wrappers;

use crate::messages::{Answer, Event, Lab};
use crate::syntax::{self, Command, List, Parser, Pipeline, Word};
use crate::{Text, address::Hosts, wanted};
use io::{Buffer, Io, Sink};
use std::cell::{Cell, RefCell};
use std::{collections::BTreeMap, rc::Rc};

/// The most commands that one line can run. The page stands still meanwhile.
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
    /// The foreign addresses with which members were added.
    peer_urls: BTreeMap<usize, String>,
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
    /// `set -e`
    stops_at_failure: bool,
}

#[derive(Clone, Default)]
struct Variable {
    value: Rc<str>,
    is_exported: bool,
}

/// Why the commands that follow don't run.
enum Jump {
    Break,
    Continue,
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

/// What the current line has used so far.
#[derive(Default)]
struct Used {
    steps: usize,
    commands: usize,
    sleeps: usize,
    bytes: usize,
}

/// Runs one text.
#[derive(Default)]
pub struct Shell {
    session: Rc<RefCell<Session>>,
    pub lab: RefCell<Lab>,
    pub events: RefCell<Vec<Event>>,
    pub answer: Cell<Option<Answer>>,
    used: RefCell<Used>,
    depth: Cell<usize>,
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
        while !parser.rest.trim().is_empty() {
            parser.rest = wanted::without_prompt(parser.rest.trim_start());
            let start = parser.rest;
            let list = parser.line();
            let line = &start[..start.len() - parser.rest.len()];
            let tail = parser.rest.split('\n').next().filter(|_| list.is_err()).unwrap_or("");
            self.emit(Event::Line(format!("{line}{tail}").trim_end().into()));
            self.used.take();
            let status = match &list {
                Ok(list) => self.list(list, &Io::terminal()).await,
                Err(text) => Err(text.clone().into()),
            };
            code = match status {
                Ok(code) => code,
                Err(Jump::Break | Jump::Continue) => 0,
                Err(Jump::Exit(code)) => return code,
                Err(Jump::Refused(text)) => {
                    self.emit(Event::Refused(text));
                    2
                }
            };
            self.session.borrow_mut().status = code;
            if list.is_err() || (code != 0 && self.session.borrow().scope.stops_at_failure) {
                break;
            }
        }
        code
    }

    fn emit(&self, event: Event) {
        self.events.borrow_mut().push(event);
    }

    /// Says what the lab did instead. A loop doesn't repeat the note.
    fn note(&self, text: Text) -> Status {
        let note = Event::Note(text);
        if !self.events.borrow().contains(&note) {
            self.emit(note);
        }
        Ok(0)
    }

    fn step(&self) -> Result<(), Text> {
        self.used.borrow_mut().steps += 1;
        if self.used.borrow().steps > STEPS_MAX { Err(too_many(STEPS_MAX)) } else { Ok(()) }
    }

    /// Awaits a recursive call, unless there are too many of them.
    async fn deeper(&self, call: impl Future<Output = Status>) -> Status {
        self.step()?;
        if self.depth.get() >= DEPTH_MAX {
            return Err(syntax::too_deep().into());
        }
        self.depth.set(self.depth.get() + 1);
        let status = call.await;
        self.depth.set(self.depth.get() - 1);
        status
    }

    /// Awaits a call, then undoes its changes to variables.
    async fn subshell(&self, call: impl Future<Output = Status>) -> Status {
        let scope = self.session.borrow().scope.clone();
        let outer = std::mem::take(&mut self.session.borrow_mut().outer);
        let status = call.await;
        let mut session = self.session.borrow_mut();
        (session.scope, session.outer) = (scope, outer);
        if let Err(Jump::Exit(code)) = status { Ok(code) } else { status }
    }

    async fn script(&self, text: &str, io: &Io) -> Status {
        self.list(&Parser::new(text).all()?, io).await
    }

    async fn list(&self, list: &List, io: &Io) -> Status {
        let mut code = 0;
        for pipeline in list {
            if pipeline.needs_success.is_none_or(|needed| needed == (code == 0)) {
                code = self.deeper(Box::pin(self.pipeline(pipeline, io))).await?;
                self.session.borrow_mut().status = code;
            }
        }
        Ok(code)
    }

    async fn pipeline(&self, pipeline: &Pipeline, io: &Io) -> Status {
        let (mut code, mut stdin) = (0, io.stdin.clone());
        for (at, (command, redirects)) in pipeline.commands.iter().enumerate() {
            let (pipe, is_last) = (Buffer::default(), at + 1 == pipeline.commands.len());
            let stdout = if is_last { io.stdout.clone() } else { Sink::Buffer(pipe.clone()) };
            let io = Io { stdin, stdout, stderr: io.stderr.clone() };
            let io = self.redirect(redirects, io).await?;
            let call = Box::pin(self.command(command, &io));
            code = if at == 0 && is_last { call.await? } else { self.subshell(call).await? };
            stdin = Some(pipe);
        }
        Ok(if pipeline.is_negated { u8::from(code == 0) } else { code })
    }

    async fn command(&self, command: &Command, io: &Io) -> Status {
        let mut code = 0;
        match command {
            Command::Simple(words) => return self.simple(words, io).await,
            Command::Group { body, is_subshell: false } => return self.list(body, io).await,
            Command::Group { body, .. } => return self.subshell(self.list(body, io)).await,
            Command::If { branches, otherwise } => {
                for (condition, body) in branches {
                    if self.list(condition, io).await? == 0 {
                        return self.list(body, io).await;
                    }
                }
                return self.list(otherwise, io).await;
            }
            Command::For { name, words, body } => {
                for value in self.fields(words, io).await? {
                    self.set(name, &value, false);
                    let Some(last) = self.round(body, io).await? else { return Ok(0) };
                    code = last;
                }
            }
            Command::While { condition, is_until, body } => {
                while (self.list(condition, io).await? == 0) != *is_until {
                    let Some(last) = self.round(body, io).await? else { return Ok(0) };
                    code = last;
                }
            }
        }
        Ok(code)
    }

    /// Runs the body of a loop once. Returns `None` after `break`.
    async fn round(&self, body: &List, io: &Io) -> Result<Option<u8>, Jump> {
        self.step()?;
        match self.list(body, io).await {
            Err(Jump::Break) => Ok(None),
            Err(Jump::Continue) => Ok(Some(0)),
            status => status.map(Some),
        }
    }

    async fn simple(&self, words: &[Word], io: &Io) -> Status {
        let count = words.iter().take_while(|word| expand::is_assignment(word)).count();
        let (settings, words) = words.split_at(count);
        let args = self.fields(words, io).await?;
        let mut previous = Vec::new();
        for word in settings {
            let setting = self.string(word, io).await?;
            let (name, value) = setting.split_once('=').unwrap_or_default();
            let old = self.session.borrow().scope.variables.get(name).cloned();
            previous.push((name.to_string(), old));
            self.set(name, value, !args.is_empty());
        }
        if args.is_empty() {
            let mut parts = settings.iter().flatten();
            let has_run = parts.any(|part| matches!(part.kind, syntax::Kind::Commands(_)));
            return Ok(if has_run { self.session.borrow().status } else { 0 });
        }
        let status = self.call(&args, io).await;
        let variables = &mut self.session.borrow_mut().scope.variables;
        for (name, old) in previous.into_iter().rev() {
            variables.remove(&name);
            variables.extend(old.map(|old| (name, old)));
        }
        status
    }

    fn get(&self, name: &str) -> Option<String> {
        let mut session = self.session.borrow_mut();
        match (name, session.scope.variables.get(name)) {
            (_, Some(variable)) => Some(variable.value.to_string()),
            ("?", _) => Some(session.status.to_string()),
            ("RANDOM", _) => Some(session.next_random().to_string()),
            ("HOSTNAME", _) => Some(format!("n{}", session.scope.machine.unwrap_or(1))),
            _ => None,
        }
    }

    fn set(&self, name: &str, value: &str, exports: bool) {
        let mut session = self.session.borrow_mut();
        let variable = session.scope.variables.entry(name.into()).or_default();
        *variable = Variable { value: value.into(), is_exported: variable.is_exported || exports };
    }

    fn exported(&self) -> Vec<(String, String)> {
        let session = self.session.borrow();
        let exported = session.scope.variables.iter().filter(|(_, it)| it.is_exported);
        exported.map(|(name, it)| (name.clone(), it.value.to_string())).collect()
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
