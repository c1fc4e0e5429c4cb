//! Parses words: quotes, variables and substitutions.

use super::{List, Parser, missing};
use crate::{Text, filters::unescape};

pub type Word = Vec<Part>;

#[derive(Clone)]
pub struct Part {
    pub kind: Kind,
    /// A quoted part is never split into several words.
    pub is_quoted: bool,
}

#[derive(Clone)]
pub enum Kind {
    Text(String),
    /// `$name`, or `${name:-word}` with another operator. The operator of `${#name}` is `length`.
    Variable {
        name: String,
        operator: &'static str,
        word: Word,
    },
    Commands(List),
    Arithmetic(Word),
}

impl Part {
    pub fn quoted(text: &str) -> Part {
        Part { kind: Kind::Text(text.into()), is_quoted: true }
    }

    pub fn text(&self) -> Option<&str> {
        if let Kind::Text(text) = &self.kind { Some(text) } else { None }
    }
}

/// Returns the text of a word that has no quotes and nothing to expand.
pub fn bare(word: &Word) -> Option<&str> {
    word.first().filter(|part| word.len() == 1 && !part.is_quoted)?.text()
}

fn push(word: &mut Word, c: char, is_quoted: bool) {
    match word.last_mut() {
        Some(Part { kind: Kind::Text(text), is_quoted: was }) if *was == is_quoted => text.push(c),
        _ => word.push(Part { kind: Kind::Text(c.into()), is_quoted }),
    }
}

impl<'a> Parser<'a> {
    fn next(&mut self) -> Option<char> {
        let mut chars = self.rest.chars();
        chars.next().inspect(|_| self.rest = chars.as_str())
    }

    /// Reads the next word, if there is one. `signs` are operators that count as letters.
    pub(super) fn word(&mut self, signs: &str) -> Result<Option<Word>, Text> {
        self.blanks();
        let word = self.unquoted(&|rest| {
            let is_own = rest.starts_with(|c| signs.contains(c)) && !rest.starts_with("||");
            rest.starts_with([' ', '\t', '\n', ';', '&', '|', '<', '>', '(', ')']) && !is_own
        })?;
        Ok(Some(word).filter(|word| !word.is_empty()))
    }

    fn unquoted(&mut self, is_end: &dyn Fn(&str) -> bool) -> Result<Word, Text> {
        let mut word = Vec::new();
        while !is_end(self.rest) {
            match self.next() {
                None => break,
                Some('\'') => word.push(Part::quoted(self.up_to('\'', false)?)),
                Some('"') => word.extend(self.quoted(Some('"'))?),
                Some('\\') if self.eat("\n") => {}
                Some('\\') => push(&mut word, self.next().unwrap_or('\\'), true),
                Some('$') if self.eat("'") => {
                    word.push(Part::quoted(&unescape(self.up_to('\'', true)?)));
                }
                Some(c) => self.expansion(c, false, &mut word)?,
            }
        }
        Ok(word)
    }

    /// Reads a text up to its closing sign.
    fn up_to(&mut self, end: char, has_escapes: bool) -> Result<&'a str, Text> {
        let start = self.rest;
        loop {
            match self.next().ok_or_else(|| missing(&end.to_string()))? {
                '\\' if has_escapes => drop(self.next()),
                c if c == end => return Ok(&start[..start.len() - self.rest.len() - 1]),
                _ => {}
            }
        }
    }

    /// Reads a text in double quotes, or all of a here-document.
    pub(super) fn quoted(&mut self, end: Option<char>) -> Result<Word, Text> {
        let mut word = vec![Part::quoted("")];
        loop {
            match self.next() {
                c if c == end => return Ok(word),
                None => return Err(missing("\"")),
                Some('\\') if self.eat("\n") => {}
                Some('\\') if self.rest.starts_with(['$', '`', '\\', end.unwrap_or('$')]) => {
                    push(&mut word, self.next().unwrap_or('\\'), true);
                }
                Some(c) => self.expansion(c, true, &mut word)?,
            }
        }
    }

    /// Adds the expansion that begins with `c`, or else `c` itself.
    fn expansion(&mut self, c: char, is_quoted: bool, word: &mut Word) -> Result<(), Text> {
        let kind = match c {
            '`' => {
                let text = self.up_to('`', true)?.replace("\\`", "`");
                Some(Kind::Commands(self.inner(&text).all()?))
            }
            '$' => self.nested(Self::dollar)?,
            _ => None,
        };
        match kind {
            Some(kind) => word.push(Part { kind, is_quoted }),
            None => push(word, c, is_quoted),
        }
        Ok(())
    }

    fn dollar(&mut self) -> Result<Option<Kind>, Text> {
        if self.eat("((") {
            let (start, mut open) = (self.rest, 2);
            while open > 0 {
                let c = self.next().ok_or_else(|| missing("))"))?;
                open += i32::from(c == '(') - i32::from(c == ')');
            }
            let text = start[..start.len() - self.rest.len()].strip_suffix("))");
            let text = text.ok_or_else(|| missing("))"))?;
            return Ok(Some(Kind::Arithmetic(self.inner(text).quoted(None)?)));
        }
        if self.eat("(") {
            return Ok(Some(Kind::Commands(self.until(")")?)));
        }
        if !self.eat("{") {
            let name = Some(self.name()).filter(|name| !name.is_empty());
            return Ok(name.map(|name| Kind::Variable { name, operator: "", word: Vec::new() }));
        }
        const OPERATORS: [&str; 11] =
            [":-", ":=", ":+", ":?", "-", "##", "#", "%%", "%", "//", "/"];
        let (is_length, name) = (self.eat("#"), self.name());
        let operator = OPERATORS.into_iter().find(|operator| self.eat(operator));
        let word = self.unquoted(&|rest| rest.starts_with('}'))?;
        if !self.eat("}") || name.is_empty() || (operator.is_none() && !word.is_empty()) {
            return Err(text!("write a variable like this: {}", "${NAME}, ${NAME:-default}"));
        }
        let operator = if is_length { "length" } else { operator.unwrap_or_default() };
        Ok(Some(Kind::Variable { name, operator, word }))
    }

    fn name(&mut self) -> String {
        let is_special = self.rest.starts_with(|c: char| c.is_ascii_digit() || "?@".contains(c));
        let end = self.rest.find(|c: char| c != '_' && !c.is_ascii_alphanumeric());
        let (name, rest) =
            self.rest.split_at(if is_special { 1 } else { end.unwrap_or(self.rest.len()) });
        self.rest = rest;
        name.into()
    }
}
