//! Streams, redirections and files. Files only exist in the terminal's memory.

use super::{BYTES_MAX, Jump, Shell, Status, too_large};
use crate::{Text, messages::Event, syntax::Redirect};
use std::{cell::RefCell, rc::Rc};

/// The most bytes that one line can write, to all its streams together.
const WRITTEN_MAX: usize = 32 * BYTES_MAX;

/// The most bytes that the shell prints in the terminal at once.
const SHOWN_MAX: usize = 1 << 20;

pub type Buffer = Rc<RefCell<String>>;

#[derive(Clone, PartialEq)]
pub enum Sink {
    Stdout,
    Stderr,
    Null,
    Buffer(Buffer),
}

#[derive(Clone)]
pub struct Io {
    pub stdin: Option<Buffer>,
    pub stdout: Sink,
    pub stderr: Sink,
}

impl Io {
    pub fn terminal() -> Io {
        Io { stdin: None, stdout: Sink::Stdout, stderr: Sink::Stderr }
    }

    /// Reads the rest of the standard input.
    pub fn read(&self) -> String {
        self.stdin.as_ref().map(|stdin| stdin.take()).unwrap_or_default()
    }
}

impl Shell {
    pub(super) fn write(&self, sink: &Sink, text: &str) -> Status {
        self.count(text.len())?;
        let mut events = self.events.borrow_mut();
        match (sink, events.last_mut()) {
            _ if text.is_empty() => {}
            (Sink::Null, _) => {}
            (Sink::Buffer(buffer), _) => append(&mut buffer.borrow_mut(), text, BYTES_MAX)?,
            (Sink::Stdout, Some(Event::Stdout(shown)))
            | (Sink::Stderr, Some(Event::Stderr(shown))) => {
                append(shown, text, SHOWN_MAX)?;
            }
            _ if text.len() > SHOWN_MAX => return Err(too_long_to_show().into()),
            (Sink::Stdout, _) => events.push(Event::Stdout(text.into())),
            (Sink::Stderr, _) => events.push(Event::Stderr(text.into())),
        }
        Ok(0)
    }

    /// Counts bytes that the line has made.
    pub(super) fn count(&self, bytes: usize) -> Result<(), Text> {
        let mut used = self.used.borrow_mut();
        used.bytes += bytes;
        if used.bytes > WRITTEN_MAX { Err(too_large()) } else { Ok(()) }
    }

    pub(super) async fn redirect(&self, redirects: &[Redirect], mut io: Io) -> Result<Io, Jump> {
        for redirect in redirects {
            match redirect {
                Redirect::Write { is_stderr, appends, file } => {
                    let sink = self.open(&self.string(file, &io).await?, *appends, &io);
                    *(if *is_stderr { &mut io.stderr } else { &mut io.stdout }) = sink;
                }
                Redirect::StderrToStdout => io.stderr = io.stdout.clone(),
                Redirect::StdoutToStderr => io.stdout = io.stderr.clone(),
                Redirect::Read(file) => {
                    let text = self.read_file(&self.string(file, &io).await?, None, &io)?;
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
        let mut session = self.session.borrow_mut();
        let text = match name {
            "-" | "/dev/stdin" => io.read(),
            "/dev/null" => String::new(),
            "/dev/zero" | "/dev/urandom" | "/dev/random" if length > BYTES_MAX => {
                return Err(too_large());
            }
            "/dev/zero" => "\0".repeat(length),
            "/dev/urandom" | "/dev/random" => {
                (0..length).map(|_| char::from(b'a' + (session.next_random() % 26) as u8)).collect()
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

fn append(to: &mut String, text: &str, most: usize) -> Result<(), Text> {
    if to.len() + text.len() > most {
        return Err(if most == SHOWN_MAX { too_long_to_show() } else { too_large() });
    }
    to.push_str(text);
    Ok(())
}

fn too_long_to_show() -> Text {
    text!("this is too much to show in the terminal: add | head -c 1000")
}
