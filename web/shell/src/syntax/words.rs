//! Parses words: quotes, variables and substitutions.

use super::{Command, List, Parser, Redirect, ends_word, missing};
use crate::filters::{Escapes, unescape, unsupported};
use crate::lookalike::{Lookalike, is_invisible};
use crate::{Text, wanted};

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
    /// `$name`
    Name(String),
    Variable(Variable),
    Commands(List),
    Arithmetic(Word),
}

/// `${name}`, `${name:-word}` or `${name/word/new}`. The operator of `${#name}` is `length`.
#[derive(Clone, Default)]
pub struct Variable {
    pub name: String,
    pub operator: &'static str,
    pub word: Word,
    pub new: Word,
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

pub fn unknown_variable(name: &str) -> Text {
    text!("this shell has no ${}: write its value instead", name)
}

pub fn refuse_lookalike(word: &str, lookalike: Lookalike) -> Text {
    match lookalike {
        Lookalike::Dash(_) => text!(
            "{} begins with a long dash and not --: write -- instead, or put it in quotes if you mean the text",
            word
        ),
        Lookalike::FullWidth { written, meant } => text!(
            "{} has a full-width {}: write {} instead, or put it in quotes if you mean the text",
            word,
            written,
            meant
        ),
    }
}

pub fn push(word: &mut Word, c: char, is_quoted: bool) {
    match word.last_mut() {
        Some(Part { kind: Kind::Text(text), is_quoted: was }) if *was == is_quoted => text.push(c),
        _ => word.push(Part { kind: Kind::Text(c.into()), is_quoted }),
    }
}

/// Returns true if `~` stands for the home folder after this start of a word.
fn can_have_home(word: &Word) -> bool {
    let typed = |part: &Part| part.text().filter(|_| !part.is_quoted).map(String::from);
    let Some(first) = word.first() else { return true };
    typed(first).as_deref().and_then(wanted::assignment).is_some_and(|(_, value)| {
        (value.is_empty() && word.len() == 1)
            || word.last().and_then(typed).is_some_and(|it| it.ends_with(':'))
    })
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
            rest.starts_with(ends_word) && !is_own
        })?;
        Ok(Some(word).filter(|word| !word.is_empty()))
    }

    fn unquoted(&mut self, is_end: &dyn Fn(&str) -> bool) -> Result<Word, Text> {
        let (start, mut word) = (self.rest, Vec::new());
        while !is_end(self.rest) {
            let (before, rest) = start.split_at(start.len() - self.rest.len());
            if let Some(lookalike) = Lookalike::at(before, rest) {
                let end = before.len() + rest.find(ends_word).unwrap_or(rest.len());
                return Err(refuse_lookalike(&start[..end], lookalike));
            }

            match self.next() {
                None => break,
                Some(_) if is_invisible(before, rest) => {}
                Some('\'') => word.push(Part::quoted(self.up_to('\'', false)?)),
                Some('"') => word.extend(self.quoted(Some('"'))?),
                Some('\\') if self.eat("\n") => {}
                Some('\\') => push(&mut word, self.next().unwrap_or('\\'), true),
                Some('$') if self.eat("'") => {
                    word.push(Part::quoted(&unescape(self.up_to('\'', true)?, Escapes::Quotes)?));
                }
                Some('$') if self.rest.starts_with('"') => {}
                Some('~') if can_have_home(&word) => {
                    let ends =
                        |rest: &str| rest.is_empty() || rest.starts_with('/') || is_end(rest);
                    let mut users = ["root", "+", "-"].into_iter();
                    if users.any(|user| self.rest.strip_prefix(user).is_some_and(ends)) {
                        return Err(unsupported("bash", "~root, ~+, ~-", "~/FILE"));
                    }
                    match ends(self.rest) {
                        true => {
                            word.push(Part { kind: Kind::Name("HOME".into()), is_quoted: true })
                        }
                        false => push(&mut word, '~', false),
                    }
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
        let mut word = Vec::new();
        loop {
            match self.next() {
                // empty quotes still make a word
                c if c == end && word.is_empty() => return Ok(vec![Part::quoted("")]),
                c if c == end => return Ok(word),
                None => return Err(missing(&end.unwrap_or('"').to_string())),
                Some('"') if end == Some('}') => word.extend(self.quoted(Some('"'))?),
                Some('\\') if end == Some('}') && self.eat("\"") => push(&mut word, '"', true),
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
                let (mut text, mut signs) =
                    (String::new(), self.up_to('`', true)?.chars().peekable());
                let is_special = |c: &char| "$`\\".contains(*c) || (is_quoted && *c == '"');
                while let Some(c) = signs.next() {
                    text.push(signs.next_if(|next| c == '\\' && is_special(next)).unwrap_or(c));
                }
                Some(Kind::Commands(self.inner(&text).all()?))
            }
            '$' => self.nested(|parser| parser.dollar(is_quoted))?,
            _ => None,
        };
        match kind {
            Some(kind) => word.push(Part { kind, is_quoted }),
            None => push(word, c, is_quoted),
        }
        Ok(())
    }

    fn dollar(&mut self, is_quoted: bool) -> Result<Option<Kind>, Text> {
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
            let mut list = self.until(")")?;
            // `$(< FILE)` is short for `$(cat FILE)`
            if let [pipeline] = &mut list[..]
                && let [(Command::Simple(words), redirects)] = &mut pipeline.commands[..]
                && let ([], [Redirect::Read(_)]) = (&words[..], &redirects[..])
            {
                words.push(vec![Part::quoted("cat")]);
            }
            return Ok(Some(Kind::Commands(list)));
        }
        if self.eat("{") {
            return self.variable(is_quoted).map(|variable| Some(Kind::Variable(variable)));
        }
        match self.rest.chars().next() {
            Some('[') => Err(unsupported("bash", "$[…]", "$((…))")),
            Some(sign @ ('!' | '-')) => Err(unknown_variable(&sign.to_string())),
            Some(digit @ '0'..='9') => Ok(self.next().map(|_| Kind::Name(digit.into()))),
            _ => Ok(Some(self.name()).filter(|name| !name.is_empty()).map(Kind::Name)),
        }
    }

    /// Reads what follows `${`.
    fn variable(&mut self, is_quoted: bool) -> Result<Variable, Text> {
        const OPERATORS: [&str; 16] = [
            ":-", ":=", ":+", ":?", "-", "=", "+", "?", "##", "#", "%%", "%", "//", "/#", "/%", "/",
        ];
        let wrong = || text!("write a variable like this: {}", "${NAME}, ${NAME:-default}");
        let is_length = !self.rest.starts_with("#}") && self.eat("#");
        let name = self.name();
        let operator =
            OPERATORS.into_iter().find(|operator| self.eat(operator)).unwrap_or_default();
        let is_name = wanted::is_name(&name);
        let is_list = ["@", "*"].contains(&name.as_str());
        if name.is_empty()
            || (is_length && !operator.is_empty())
            || (is_list && (is_length || !operator.is_empty()))
            || (operator.ends_with('=') && !is_name)
            || (operator.is_empty() && !self.rest.starts_with('}'))
        {
            return Err(wrong());
        }
        let operator = if is_length { "length" } else { operator };
        let mut variable = Variable { name, operator, ..Variable::default() };
        if is_quoted && operator.ends_with(['-', '=', '+', '?']) {
            variable.word = self.quoted(Some('}'))?;
            return Ok(variable);
        }
        let (start, replaces) = (self.rest.len(), operator.starts_with('/'));
        // after `//`, a slash at the start belongs to the pattern
        let is_slash =
            |rest: &str| rest.starts_with('/') && (operator != "//" || rest.len() < start);
        variable.word =
            self.unquoted(&|rest| rest.starts_with('}') || (replaces && is_slash(rest)))?;
        if self.eat("/") {
            variable.new = self.unquoted(&|rest| rest.starts_with('}'))?;
        }
        if self.eat("}") { Ok(variable) } else { Err(wrong()) }
    }

    fn name(&mut self) -> String {
        let is_special = self.rest.starts_with(['?', '@', '*', '#', '$']);
        let end = self.rest.find(|c: char| c != '_' && !c.is_ascii_alphanumeric());
        let (name, rest) =
            self.rest.split_at(if is_special { 1 } else { end.unwrap_or(self.rest.len()) });
        self.rest = rest;
        name.into()
    }
}
