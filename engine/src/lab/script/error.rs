//! A mistake in a line: where it is, what is wrong, and what to do about it.

use super::syntax::parse::parse;
use crate::{
    base::{NONE, Text, ToText, text::width},
    etcd::etcdctl::{Printed, Stream, node, parse::near::meant},
    sim::World,
};
use std::{error::Error, ops::Range};

/// The error for a line that isn't a valid command. `Display` shows the line with a caret under the mistake.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ParseError {
    pub line: String,
    /// The position of the mistake in the line, in bytes. If something is missing at the end of the line, the range
    /// is empty.
    pub span: Range<usize>,
    pub message: Text,
    /// What to do about the mistake; may be empty.
    pub remedy: Text,
    /// The exit code of the program that would have run.
    pub code: u8,
    /// What etcdctl or bash would print, if the mistake is one that they find themselves.
    pub written: Vec<(Stream, String)>,
}

impl ParseError {
    /// Creates the error for a mistake at `span` of `line`.
    pub fn new(
        line: &str,
        span: Range<usize>,
        message: impl Into<Text>,
        remedy: impl Into<Text>,
    ) -> ParseError {
        let (message, remedy) = (message.into(), remedy.into());
        ParseError { line: line.into(), span, message, remedy, code: 1, written: Vec::new() }
    }

    /// Sets the exit code.
    pub(crate) fn code(self, code: u8) -> ParseError {
        ParseError { code, ..self }
    }

    /// Sets the exit code, and what etcdctl or bash would print.
    pub(crate) fn written(self, code: u8, written: Vec<(Stream, String)>) -> ParseError {
        ParseError { code, written, ..self }
    }

    /// Adds a member's ID to the error. If a machine's name was typed where etcdctl expects an ID, the remedy becomes
    /// the ID of the member on that machine.
    pub(crate) fn with_member_id(self, world: &World) -> ParseError {
        let word = self.line.get(self.span.clone()).unwrap_or_default();
        let taken = self.message.contains(&format!("parsing {word:?}"));
        let Some(machine) = node(word).ok().filter(|_| taken) else { return self };
        match world.id_at(machine) {
            NONE => self,
            id => ParseError { remedy: text!("{} is {}", machine, format!("{id:x}")), ..self },
        }
    }

    /// Returns what etcdctl or bash would print, followed by the remedy; empty if they wouldn't find the mistake.
    pub fn parts(&self) -> Vec<(Stream, Text)> {
        let written = self.written.iter().map(|(stream, text)| (*stream, text.to_text()));
        let mut parts: Vec<_> = written.collect();
        if !parts.is_empty() && !self.remedy.is_empty() {
            parts.push((Stream::Lab, self.remedy.clone() + "\n"));
        }
        parts
    }

    /// Returns the same parts as output, with the marked line before the program's error.
    pub fn printed(&self) -> Option<Printed> {
        let mut parts = self.parts();
        let first = parts.iter().position(|(stream, _)| *stream == Stream::Err)?;
        parts.insert(first, (Stream::Lab, self.mark().into()));
        Some(Printed { parts, code: self.code })
    }

    /// Returns the line with carets under the mistake.
    fn mark(&self) -> String {
        let before = self.line.get(..self.span.start).unwrap_or(&self.line);
        let marked = self.line.get(self.span.clone()).unwrap_or_default();
        let line: String =
            self.line.chars().map(|c| if c.is_control() { ' ' } else { c }).collect();
        let (indent, carets) = (" ".repeat(width(before)), "^".repeat(width(marked).max(1)));
        format!("{line}\n{indent}{carets}\n")
    }

    /// Returns the whole line as it was probably meant, if the remedy suggests a correction.
    pub fn instead(&self) -> Option<String> {
        let meant = meant(&self.remedy)?;
        let marked = self.line.get(self.span.clone())?;
        let Range { start, end } = self.span;
        let (start, end) = match (marked.find('='), meant.starts_with("--")) {
            // only the name of a flag was mistyped
            (Some(sign), true) => (start, start + sign),
            // one of several values is wrong, and it isn't clear which
            (Some(_), false) => return None,
            // a whole command replaces the command that was typed, or the marked word
            (None, false) if meant.contains(' ') => {
                let verb = meant.split(' ').next()?;
                (self.line[..start].find(verb).unwrap_or(start), self.line.len())
            }
            (None, _) => (start, end),
        };
        let line = format!("{}{meant}{}", &self.line[..start], &self.line[end..]);
        parse(&line).is_ok_and(|command| command.is_some()).then_some(line)
    }

    /// Returns the message and the remedy, without the line.
    pub fn explain(&self) -> Text {
        let error = text!("Error: {}", self.message);
        if self.remedy.is_empty() { error } else { error + "\n" + self.remedy.clone() }
    }
}

impl ToText for ParseError {
    fn to_text(&self) -> Text {
        Text::from(self.mark()) + self.explain()
    }
}
display_in_english!(ParseError);

impl Error for ParseError {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_suggested_correction_is_a_valid_command() {
        for (typed, meant) in [
            ("pout a 1", "put a 1"),
            ("c2: SET a 1", "c2: put a 1"),
            ("size = 7", "put size 7"),
            ("put size=7", "put size 7"),
            ("c2: put --prev-kv size=7", "c2: put size 7"),
            ("put a 1 --lese=4", "put a 1 --lease=4"),
            ("get --keys-only --prefix", "get --keys-only --prefix \"\""),
            ("watch --prefix", "watch --prefix \"\""),
            ("crash 1", "crash n1"),
        ] {
            let mistake = parse(typed).expect_err(typed);
            assert_eq!(mistake.instead().as_deref(), Some(meant), "{typed}: {mistake}");
        }
        // two values, a command that isn't whole yet, one that would delete every key, and no idea at all
        for typed in
            ["get a --endpoints=n1,2", "set a", "del --prefix", "frobnicate", "undo", "exit"]
        {
            let mistake = parse(typed).expect_err(typed);
            assert_eq!(mistake.instead(), None, "{typed}: {mistake}");
        }
    }

    #[test]
    fn the_caret_stands_under_the_mistake() {
        let error =
            ParseError::new("put 键 --prefx", 8..15, "unknown flag: --prefx", "did you mean x?");
        let text = error.to_string();
        assert_eq!(
            text,
            "put 键 --prefx\n       ^^^^^^^\nError: unknown flag: --prefx\ndid you mean x?"
        );
        assert!(
            ParseError::new("put", 3..3, "a key is missing", "").to_string().contains("   ^\n")
        );
    }
}
