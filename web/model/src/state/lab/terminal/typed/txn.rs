//! A `txn` that reads its lines from the terminal. It then runs as one line with a here-string,
//! which links and the history can repeat.

use super::{
    TypedLine,
    input::tokens,
    parse,
    password::{Answered, Passwords},
};
use engine::{
    etcd::etcdctl::commands,
    lab::script::{Command, ParseError, help, syntax::token::Token},
    sim::timeline::Timeline,
};
use shell::txn::{Leftovers, TxnInput, is_command};

/// A transaction and its lines so far.
pub(super) struct TxnDialog {
    pub input: TxnInput,
    /// The command without `-i`, which would print the prompts a second time.
    command: String,
    has_prompts: bool,
    /// etcdctl asks for the password first.
    passwords: Option<Passwords>,
    leftovers: Leftovers,
}

/// Takes the requests that a paste has left over after a transaction from the front of `rest`.
pub(super) fn take_leftovers(rest: &mut String) -> Leftovers {
    let lines: Vec<&str> = rest.split_inclusive('\n').collect();
    let mut after = &lines[..];
    let is_verb = |word: &str| commands::is_command(word) || help::entry(word).is_some();
    let leftovers = Leftovers::take(&mut after, is_verb);
    *rest = after.concat();
    leftovers
}

/// Returns true if a line is a `txn` that was given no input at all.
pub(super) fn lacks_input(mistake: &ParseError) -> bool {
    mistake.message == "EOF" && !tokens(&mistake.line).any(|token| token.is_input)
}

/// Returns the command of such a line, with three empty parts.
pub(super) fn empty(timeline: &Timeline, mistake: &ParseError) -> Option<Command> {
    if !lacks_input(mistake) {
        return None;
    }
    parse(timeline, &(mistake.line.clone() + &TxnInput::default().here_string())).ok()?
}

impl TxnDialog {
    pub fn new(line: &str, input: TxnInput, passwords: Option<Passwords>) -> TxnDialog {
        let mut command = line.to_string();
        for Token { bytes, span, .. } in tokens(line).rev() {
            if matches!(&bytes[..], b"-i" | b"--interactive" | b"--interactive=true") {
                let start = line[..span.start].trim_end_matches(' ').len();
                command.replace_range(start..span.end, "");
            }
        }
        TxnDialog {
            input,
            has_prompts: command != line,
            command,
            passwords,
            leftovers: Leftovers::default(),
        }
    }

    /// Lets the leftovers run if the transaction succeeds. Returns false if it can't: that takes
    /// the shell, which a line with passwords mustn't reach.
    pub fn guard(&mut self, leftovers: &Leftovers) -> bool {
        if self.passwords.is_none() {
            self.leftovers = leftovers.clone();
        }
        self.passwords.is_none()
    }

    /// Takes a typed line or a paste. Returns what follows the transaction.
    pub fn read(&mut self, text: &str) -> String {
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        let first = text.trim_start().lines().next().unwrap_or_default();
        // a paste of other commands is a mistake, and mustn't send half a transaction
        if lines.len() < 2 || is_command(first) {
            self.input.push(first);
            return String::new();
        }

        let mut rest = &lines[..];
        self.input.paste(&mut rest);
        rest.concat()
    }

    pub fn shown(&self) -> String {
        self.input.shown(self.has_prompts)
    }

    /// Returns the whole transaction as one line, once its input is over.
    pub fn completed(&self, timeline: &Timeline) -> Option<TypedLine> {
        let line = self.command.clone() + &self.input.here_string();
        // etcdctl exits at the first line that it can't read, so a mistake ends the input too
        if self.input.part().is_some() && parse(timeline, &line).is_ok() {
            return None;
        }

        let answered = self.passwords.clone().map(|passwords| Answered { passwords, block: None });
        Some(TypedLine { answered, ..TypedLine::new(Ok(line + &self.leftovers.guarded()), None) })
    }
}
