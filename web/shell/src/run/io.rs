//! Streams, redirections and files. Files only exist in the terminal's memory.

use super::{BYTES_MAX, Jump, Shell, Status, config::is_config, too_large};
use crate::syntax::{Redirect, Word};
use crate::{Text, filters, messages::Event, work};
use std::{cell::RefCell, rc::Rc};

/// The most bytes that one line can write, to all its streams together.
const WRITTEN_MAX: usize = 32 * BYTES_MAX;

/// The most bytes that the shell prints in the terminal between two commands of the lab.
const SHOWN_MAX: usize = 1 << 20;

pub type Buffer = Rc<RefCell<String>>;

#[derive(Clone, PartialEq)]
pub enum Sink {
    Stdout,
    Stderr,
    Null,
    Buffer(Buffer),
}

/// The streams of a command, and its place among the commands around it.
#[derive(Clone)]
pub struct Io {
    pub stdin: Option<Buffer>,
    pub stdout: Sink,
    pub stderr: Sink,
    /// True in a condition, before `&&` or `||`, and after `!`. There, `set -e` doesn't stop at a failure.
    pub is_tested: bool,
    /// How many loops `break` can leave.
    pub loops: usize,
    /// How many substitutions are around the command. `set -x` shows that.
    pub level: usize,
}

impl Io {
    pub fn terminal() -> Io {
        let (stdout, stderr) = (Sink::Stdout, Sink::Stderr);
        Io { stdin: None, stdout, stderr, is_tested: false, loops: 0, level: 0 }
    }

    /// Returns the same streams for a condition.
    pub fn tested(&self) -> Io {
        Io { is_tested: true, ..self.clone() }
    }

    /// Returns the same streams for a subshell, which can't leave the loops around it.
    pub fn apart(&self) -> Io {
        Io { loops: 0, ..self.clone() }
    }

    /// Reads the rest of the standard input.
    pub fn read(&self) -> String {
        self.stdin.as_ref().map(|stdin| stdin.take()).unwrap_or_default()
    }

    /// Reads one line of the standard input, and leaves the others for the next command.
    pub fn read_line(&self) -> String {
        let Some(stdin) = &self.stdin else { return String::new() };
        let mut text = stdin.borrow_mut();
        work::add(text.len() / 8);
        let end = text.find('\n').map_or(text.len(), |at| at + 1);
        text.drain(..end).collect()
    }
}

impl Shell {
    pub(super) fn write(&self, sink: &Sink, text: &str) -> Status {
        self.count(text.len())?;
        if matches!(sink, Sink::Stdout | Sink::Stderr) {
            self.shown.borrow_mut().bytes += text.len();
            if self.shown.borrow().bytes > SHOWN_MAX {
                return Err(too_long_to_show().into());
            }
        }
        let mut events = self.events.borrow_mut();
        match (sink, events.last_mut()) {
            _ if text.is_empty() => {}
            (Sink::Null, _) => {}
            (Sink::Buffer(buffer), _) => filters::push(&mut buffer.borrow_mut(), text)?,
            (Sink::Stdout, Some(Event::Stdout(shown)))
            | (Sink::Stderr, Some(Event::Stderr(shown))) => shown.push_str(text),
            (Sink::Stdout, _) => events.push(Event::Stdout(text.into())),
            (Sink::Stderr, _) => events.push(Event::Stderr(text.into())),
        }
        Ok(0)
    }

    /// Counts bytes that the line has made.
    pub(super) fn count(&self, bytes: usize) -> Result<(), Text> {
        let mut used = self.used.borrow_mut();
        used.bytes += bytes;
        work::add(bytes / 8);
        if used.bytes > WRITTEN_MAX { Err(too_large()) } else { Ok(()) }
    }

    pub(super) async fn redirect(&self, redirects: &[Redirect], mut io: Io) -> Result<Io, Jump> {
        for redirect in redirects {
            match redirect {
                Redirect::Write { is_stderr, appends, file } => {
                    let sink = self.open(&self.file_name(file, &io).await?, *appends, &io);
                    *(if *is_stderr { &mut io.stderr } else { &mut io.stdout }) = sink;
                }
                Redirect::StderrToStdout => io.stderr = io.stdout.clone(),
                Redirect::StdoutToStderr => io.stdout = io.stderr.clone(),
                Redirect::Read(file) => {
                    let text = self.read_file(&self.file_name(file, &io).await?, None, &io)?;
                    io.stdin = Some(Rc::new(text.into()));
                }
                Redirect::Input(word) => {
                    let word = word.get().ok_or_else(|| crate::syntax::missing("EOF"))?;
                    io.stdin = Some(Rc::new(self.string(word, &io).await?.into()));
                }
            }
        }
        Ok(io)
    }

    async fn file_name(&self, word: &Word, io: &Io) -> Result<String, Jump> {
        match &mut self.fields(std::slice::from_ref(word), io).await?[..] {
            [name] if !name.is_empty() => Ok(std::mem::take(name)),
            _ => {
                Err(text!("a redirection needs exactly one file: check the variables in its name")
                    .into())
            }
        }
    }

    pub(super) fn open(&self, name: &str, appends: bool, io: &Io) -> Sink {
        match name {
            "/dev/null" => Sink::Null,
            "/dev/stdout" => io.stdout.clone(),
            "/dev/stderr" => io.stderr.clone(),
            _ => {
                let file = self.session.borrow_mut().files.entry(name.into()).or_default().clone();
                if !appends {
                    file.take();
                }
                Sink::Buffer(file)
            }
        }
    }

    /// Reads a file, or the standard input for `-`. A device has no end, so it gives the `wanted` bytes, or else 2 MiB.
    pub(super) fn read_file(
        &self,
        name: &str,
        wanted: Option<usize>,
        io: &Io,
    ) -> Result<String, Text> {
        let length = wanted.unwrap_or(2 << 20);
        let is_own = name == "-" || self.session.borrow().files.contains_key(name);
        if !is_own && self.lab_tree().get(name).is_some() {
            return Err(text!(
                "{} isn't text, so the shell can't read it: try ls -l, wal n1 or etcdutl snapshot status",
                name
            ));
        }
        if !is_own && is_config(name) {
            return Err(text!(
                "the lab has no configuration files. To start etcd with other flags, type {}",
                self.restart_line()
            ));
        }
        let mut session = self.session.borrow_mut();
        let text = match name {
            "-" | "/dev/stdin" => io.read(),
            "/dev/null" => String::new(),
            "/dev/zero" | "/dev/urandom" | "/dev/random" if length > BYTES_MAX => {
                return Err(too_large());
            }
            "/dev/zero" => "\0".repeat(length),
            "/dev/urandom" | "/dev/random" => {
                work::add(length);
                let mut letters = vec![b'a'; length];
                for letter in &mut letters {
                    *letter += (session.next_random() % 26) as u8;
                }
                String::from_utf8(letters).unwrap_or_default()
            }
            _ => session.files.get(name).map(|file| file.borrow().clone()).ok_or_else(|| {
                text!(
                    "there's no file {} here: write one with >, or paste its text after <<<",
                    name
                )
            })?,
        };
        self.count(text.len()).map(|()| text)
    }
}

fn too_long_to_show() -> Text {
    text!("this is too much to show in the terminal: add | head -c 1000")
}
