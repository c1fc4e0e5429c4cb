//! Parses commands, after the grammar of the POSIX shell. It leaves out `case`, functions and arrays. Unlike in bash, the signs
//! in `partition n1 | n2`, `cut n1 -> n2` and `expect commit >= 7` are words.

mod words;

use crate::lookalike::{is_special_space, is_zero_width};
use crate::{Text, wanted};
use std::{cell::OnceCell, rc::Rc};
pub use words::{Kind, Part, Variable, Word, bare, push, refuse_lookalike, unknown_variable};

/// How deeply commands and substitutions can be nested.
const DEPTH_MAX: usize = 24;

/// The words that end a list.
const ENDS: [&str; 7] = ["do", "done", "then", "elif", "else", "fi", "}"];

pub type List = Vec<Pipeline>;

#[derive(Clone)]
pub struct Pipeline {
    /// After `&&` and `||`: whether the previous pipeline must have succeeded or failed.
    pub needs_success: Option<bool>,
    pub is_negated: bool,
    pub commands: Vec<(Command, Vec<Redirect>)>,
}

impl Pipeline {
    fn of(command: Command) -> Pipeline {
        Pipeline { needs_success: None, is_negated: false, commands: vec![(command, Vec::new())] }
    }

    /// Returns false if the exit code only passes on that of a command inside, which `set -e` has already looked at.
    pub fn fails_by_itself(&self) -> bool {
        let [(command, _)] = &self.commands[..] else { return true };
        matches!(
            command,
            Command::Simple(_) | Command::Test(_) | Command::Group { is_subshell: true, .. }
        )
    }
}

#[derive(Clone)]
pub enum Command {
    Simple(Vec<Word>),
    /// `[[ ]]`: the choices between `||`, each with its conditions between `&&`.
    Test(Vec<Vec<Vec<Word>>>),
    /// The commands before `&`.
    Background(List),
    Group {
        body: List,
        is_subshell: bool,
    },
    If {
        branches: Vec<(List, List)>,
        otherwise: List,
    },
    For {
        name: String,
        words: Vec<Word>,
        body: List,
    },
    While {
        condition: List,
        is_until: bool,
        body: List,
    },
}

#[derive(Clone)]
pub enum Redirect {
    Write {
        is_stderr: bool,
        appends: bool,
        file: Word,
    },
    StderrToStdout,
    StdoutToStderr,
    Read(Word),
    /// A here-document. Its text is only known when the line is over.
    Input(Rc<OnceCell<Word>>),
}

/// A here-document whose lines come next.
struct Document {
    end: String,
    is_quoted: bool,
    strips_tabs: bool,
    text: Rc<OnceCell<Word>>,
}

pub struct Parser<'a> {
    pub rest: &'a str,
    depth: usize,
    documents: Vec<Document>,
}

fn ends_word(sign: char) -> bool {
    " \t\n;&|<>()".contains(sign) || is_special_space(sign)
}

/// Returns the signs that are words in this command of the lab.
pub fn own_signs(first: &str, second: &str) -> &'static str {
    match (first, second) {
        ("partition" | "latency", _) => "|",
        ("cut", flag) if flag.starts_with('-') => "",
        ("cut" | "mend" | "hold" | "release" | "expect", _) => "<>",
        ("run", "until") | ("pause", "when") | ("odds" | "decided" | "breakpoint", _) => "<>",
        _ => "",
    }
}

impl<'a> Parser<'a> {
    pub fn new(text: &'a str) -> Parser<'a> {
        Parser { rest: text, depth: 0, documents: Vec::new() }
    }

    /// Parses the next line, with all further lines that belong to it.
    pub fn line(&mut self) -> Result<List, Text> {
        let list = self.list(false)?;
        if self.rest.is_empty() || self.newline()? { Ok(list) } else { Err(self.unexpected()) }
    }

    /// Parses the whole text.
    pub fn all(&mut self) -> Result<List, Text> {
        let list = self.list(true)?;
        if self.rest.is_empty() { Ok(list) } else { Err(self.unexpected()) }
    }

    fn eat(&mut self, sign: &str) -> bool {
        self.rest.strip_prefix(sign).map(|rest| self.rest = rest).is_some()
    }

    /// Skips spaces, continued line ends and a comment.
    fn blanks(&mut self) {
        // a paste is cleaned only outside quotes, but `sh -c '…'` and `"$(…)"` hold commands too
        let is_blank = |c| matches!(c, ' ' | '\t') || is_special_space(c) || is_zero_width(c);
        self.rest = self.rest.trim_start_matches(is_blank);
        while self.eat("\\\n") {
            self.rest = self.rest.trim_start_matches(is_blank);
        }
        if self.rest.starts_with('#') {
            self.rest = &self.rest[self.rest.find('\n').unwrap_or(self.rest.len())..];
        }
    }

    /// Returns the next word as it's written, to compare it with keywords.
    fn peek(&mut self) -> &'a str {
        self.blanks();
        self.rest.split(ends_word).next().unwrap_or("")
    }

    fn keyword(&mut self, word: &str) -> bool {
        self.peek() == word && self.eat(word)
    }

    fn expect(&mut self, word: &str) -> Result<(), Text> {
        let is_there = if word == ")" { self.eat(word) } else { self.keyword(word) };
        if is_there { Ok(()) } else { Err(missing(word)) }
    }

    fn unexpected(&mut self) -> Text {
        let sign = self.rest.chars().next().unwrap_or(' ').to_string();
        let word = Some(self.peek()).filter(|word| !word.is_empty()).unwrap_or(&sign);
        text!("the shell doesn't expect {} here: write '{}' if you mean the text", word, word)
    }

    /// Reads a line end, and the here-documents that follow it.
    fn newline(&mut self) -> Result<bool, Text> {
        self.blanks();
        if !self.eat("\n") {
            return Ok(false);
        }
        for document in std::mem::take(&mut self.documents) {
            let mut text = String::new();
            loop {
                if self.rest.is_empty() {
                    return Err(missing(&document.end));
                }
                let (line, rest) = self.rest.split_once('\n').unwrap_or((self.rest, ""));
                self.rest = rest;
                let line = if document.strips_tabs { line.trim_start_matches('\t') } else { line };
                if line == document.end {
                    break;
                }
                text.extend([line, "\n"]);
            }
            let _ = document.text.set(match document.is_quoted {
                true => vec![Part::quoted(&text)],
                false => self.inner(&text).quoted(None)?,
            });
        }
        Ok(true)
    }

    /// Returns a parser for a text inside this one.
    fn inner<'b>(&self, text: &'b str) -> Parser<'b> {
        Parser { depth: self.depth + 1, ..Parser::new(text) }
    }

    fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> Result<T, Text>) -> Result<T, Text> {
        if self.depth >= DEPTH_MAX {
            return Err(too_deep());
        }
        self.depth += 1;
        let parsed = parse(self);
        self.depth -= 1;
        parsed
    }

    fn list(&mut self, spans_lines: bool) -> Result<List, Text> {
        let (mut list, mut needs_success) = (Vec::new(), None);
        loop {
            while (spans_lines || needs_success.is_some()) && self.newline()? {}
            let is_over = ENDS.contains(&self.peek())
                || self.rest.is_empty()
                || self.rest.starts_with(['\n', ')']);
            if is_over && needs_success.is_none() {
                return Ok(list);
            }
            list.push(self.pipeline(needs_success)?);
            needs_success = match () {
                () if self.eat("&&") => Some(true),
                () if self.eat("||") => Some(false),
                () if self.eat("&") => {
                    let start = list.iter().rposition(|it| it.needs_success.is_none());
                    let body = list.split_off(start.unwrap_or(0));
                    list.push(Pipeline::of(Command::Background(body)));
                    None
                }
                () if self.eat(";") || self.rest.starts_with('\n') => None,
                () => return Ok(list),
            };
        }
    }

    fn pipeline(&mut self, needs_success: Option<bool>) -> Result<Pipeline, Text> {
        let is_negated = self.keyword("!");
        let mut commands = vec![self.nested(Self::command)?];
        while !self.rest.starts_with("||") && self.eat("|") {
            while self.newline()? {}
            commands.push(self.nested(Self::command)?);
        }
        Ok(Pipeline { needs_success, is_negated, commands })
    }

    fn command(&mut self) -> Result<(Command, Vec<Redirect>), Text> {
        let command = match self.peek() {
            "if" => self.branches()?,
            "for" => self.for_loop()?,
            word @ ("while" | "until") => {
                self.eat(word);
                let (condition, is_until) = (self.list(true)?, word == "until");
                Command::While { condition, is_until, body: self.body()? }
            }
            word @ ("case" | "function" | "select") => return Err(unsupported(word)),
            _ if self.rest.starts_with("((") => return Err(unsupported("((")),
            _ if self.keyword("[[") => self.test()?,
            _ if self.keyword("{") => Command::Group { body: self.until("}")?, is_subshell: false },
            _ if self.eat("(") => Command::Group { body: self.until(")")?, is_subshell: true },
            _ => return self.simple(),
        };
        let mut redirects = Vec::new();
        while self.redirect(&mut redirects)? {}
        Ok((command, redirects))
    }

    fn until(&mut self, end: &str) -> Result<List, Text> {
        let list = self.list(true)?;
        self.expect(end).map(|()| list)
    }

    fn body(&mut self) -> Result<List, Text> {
        self.expect("do")?;
        self.until("done")
    }

    fn branches(&mut self) -> Result<Command, Text> {
        let mut branches = Vec::new();
        while self.keyword(if branches.is_empty() { "if" } else { "elif" }) {
            branches.push((self.until("then")?, self.list(true)?));
        }
        let otherwise = if self.keyword("else") { self.list(true)? } else { Vec::new() };
        self.expect("fi").map(|()| Command::If { branches, otherwise })
    }

    fn for_loop(&mut self) -> Result<Command, Text> {
        self.eat("for");
        let name = self.peek();
        if !wanted::is_name(name) {
            return Err(text!("write a loop like this: {}", "for i in $(seq 3); do echo $i; done"));
        }
        self.eat(name);
        self.expect("in")?;
        let mut words = Vec::new();
        while let Some(word) = self.word("")? {
            words.push(word);
        }
        self.eat(";");
        while self.newline()? {}
        Ok(Command::For { name: name.into(), words, body: self.body()? })
    }

    fn test(&mut self) -> Result<Command, Text> {
        let (mut choices, mut all, mut words) = (Vec::new(), Vec::new(), Vec::new());
        loop {
            while self.newline()? {}
            let is_over = self.keyword("]]");
            let is_choice = is_over || self.eat("||");
            if is_choice || self.eat("&&") {
                all.push(std::mem::take(&mut words));
                choices.extend(is_choice.then(|| std::mem::take(&mut all)));
                if is_over {
                    return Ok(Command::Test(choices));
                }
                continue;
            }
            let signs = if words.last().and_then(bare) == Some("=~") { "|()" } else { "<>" };
            match self.word(signs)? {
                Some(word) => words.push(word),
                None if self.rest.is_empty() => return Err(missing("]]")),
                None => return Err(self.unexpected()),
            }
        }
    }

    fn simple(&mut self) -> Result<(Command, Vec<Redirect>), Text> {
        let mut ahead = self.rest.split_whitespace();
        let signs = own_signs(ahead.next().unwrap_or(""), ahead.next().unwrap_or(""));
        let (mut words, mut redirects) = (Vec::new(), Vec::new());
        loop {
            if !signs.contains('>') && self.redirect(&mut redirects)? {
                continue;
            }
            match self.word(signs)? {
                Some(word) => words.push(word),
                None if self.rest.starts_with("()") => return Err(unsupported("function")),
                None if !words.is_empty() || !redirects.is_empty() => break,
                None if self.rest.is_empty() => {
                    return Err(text!("the line ends too early: write a command at its end"));
                }
                None => return Err(self.unexpected()),
            }
        }
        Ok((Command::Simple(words), redirects))
    }

    /// Reads a redirection if one comes next.
    fn redirect(&mut self, all: &mut Vec<Redirect>) -> Result<bool, Text> {
        const SIGNS: [&str; 15] = [
            "2>&1", "1>&2", ">&2", "&>>", "&>", "2>>", "2>", "1>>", "1>", ">>", ">", "<<<", "<<-",
            "<<", "<",
        ];
        self.blanks();
        let start = self.rest;
        let sign = SIGNS.into_iter().find(|sign| self.eat(sign));
        let after = self.rest.trim_start_matches(|c: char| c.is_ascii_digit());
        let is_other_stream = match sign {
            Some(sign) => sign.contains(">&") && (after != self.rest || after.starts_with('-')),
            None => after.starts_with(['<', '>']),
        };
        if is_other_stream {
            let shown = start.split_whitespace().next().unwrap_or(start);
            return Err(crate::filters::unsupported(
                "bash",
                shown,
                "> FILE, 2> FILE, 2>&1, < FILE",
            ));
        }
        let Some(sign) = sign else { return Ok(false) };
        if sign.contains(">&") {
            let joins = sign == "2>&1";
            all.push(if joins { Redirect::StderrToStdout } else { Redirect::StdoutToStderr });
            return Ok(true);
        }
        let Some(mut word) = self.word("")? else {
            return Err(text!("write a file's name or a text after {}", sign));
        };
        all.push(match sign {
            "<" => Redirect::Read(word),
            "<<<" => {
                word.push(Part::quoted("\n"));
                Redirect::Input(Rc::new(word.into()))
            }
            "<<" | "<<-" => {
                let (text, is_quoted) = (Rc::default(), word.iter().any(|part| part.is_quoted));
                let (end, strips_tabs) =
                    (word.iter().filter_map(Part::text).collect(), sign != "<<");
                self.documents.push(Document {
                    end,
                    is_quoted,
                    strips_tabs,
                    text: Rc::clone(&text),
                });
                Redirect::Input(text)
            }
            _ => {
                let (is_stderr, appends) = (sign.starts_with('2'), sign.ends_with(">>"));
                Redirect::Write { is_stderr, appends, file: word }
            }
        });
        all.extend(sign.starts_with('&').then_some(Redirect::StderrToStdout));
        Ok(true)
    }
}

pub fn missing(word: &str) -> Text {
    text!("{} is missing: add it, and paste lines that belong together in one go", word)
}

pub fn too_deep() -> Text {
    text!("this is nested too deeply: split it into several lines")
}

fn unsupported(word: &str) -> Text {
    text!("this shell has no {}: write the commands out, or use if, for and while", word)
}
