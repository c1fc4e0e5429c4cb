//! Expands words: braces, variables, commands and arithmetic, then splits them at spaces. `*` never stands for files.

use super::io::{Buffer, Io, Sink};
use super::{BYTES_MAX, Jump, STEPS_MAX, Shell, arithmetic, too_large, too_many};
use crate::syntax::{Kind, Part, Word};
use crate::{Text, filters::pattern, wanted};

pub fn is_assignment(word: &Word) -> bool {
    let start = word.first().filter(|part| !part.is_quoted).and_then(Part::text);
    start.and_then(wanted::assignment).is_some()
}

impl Shell {
    /// Expands words into the arguments of a command.
    pub(super) async fn fields(&self, words: &[Word], io: &Io) -> Result<Vec<String>, Jump> {
        let mut fields: Vec<String> = Vec::new();
        for word in words {
            let verb = fields.first().map(String::as_str);
            if verb == Some("[[") || (verb == Some("export") && is_assignment(word)) {
                fields.push(self.string(word, io).await?);
                continue;
            }
            for word in braces(word)? {
                let mut field: Option<String> = None;
                for part in &word {
                    let value = self.part(part, io).await?;
                    if part.is_quoted || part.text().is_some() {
                        field.get_or_insert_default().push_str(&value);
                        continue;
                    }
                    let separators = self.get("IFS").unwrap_or(" \t\n".into());
                    for (at, piece) in value.split(|c| separators.contains(c)).enumerate() {
                        fields.extend(field.take_if(|_| at > 0));
                        if !piece.is_empty() {
                            field.get_or_insert_default().push_str(piece);
                        }
                    }
                }
                fields.extend(field);
                if fields.len() > STEPS_MAX {
                    return Err(too_many(STEPS_MAX).into());
                }
            }
        }
        Ok(fields)
    }

    /// Expands a word without splitting it.
    pub(super) async fn string(&self, word: &Word, io: &Io) -> Result<String, Jump> {
        let mut text = String::new();
        for part in word {
            text += &Box::pin(self.part(part, io)).await?;
            if text.len() > BYTES_MAX {
                return Err(too_large().into());
            }
        }
        Ok(text)
    }

    async fn part(&self, part: &Part, io: &Io) -> Result<String, Jump> {
        let value = match &part.kind {
            Kind::Text(text) => text.clone(),
            Kind::Variable { name, operator, word } => {
                self.variable(name, operator, word, io).await?
            }
            Kind::Commands(list) => {
                let output = Buffer::default();
                let io = Io { stdout: Sink::Buffer(output.clone()), ..io.clone() };
                let code = self.subshell(self.list(list, &io)).await?;
                self.session.borrow_mut().status = code;
                output.take().trim_end_matches('\n').into()
            }
            Kind::Arithmetic(word) => {
                arithmetic::evaluate(&self.string(word, io).await?, &|name| self.get(name))?
                    .to_string()
            }
        };
        self.count(value.len())?;
        Ok(value)
    }

    async fn variable(
        &self,
        name: &str,
        operator: &str,
        word: &Word,
        io: &Io,
    ) -> Result<String, Jump> {
        let is_set = self.get(name).is_some();
        let value = self.get(name).unwrap_or_default();
        Ok(match (operator, value.is_empty()) {
            ("length", _) => value.chars().count().to_string(),
            (":-", true) | (":+", false) => self.string(word, io).await?,
            ("-", _) if !is_set => self.string(word, io).await?,
            (":=", true) => self.string(word, io).await.inspect(|it| self.set(name, it, false))?,
            (":?", true) => return Err(text!("{} is empty: set it with {}=…", name, name).into()),
            ("#" | "##" | "%" | "%%" | "/" | "//", _) => {
                edited(&value, operator, &self.string(word, io).await?)?
            }
            _ => value,
        })
    }
}

/// Removes or replaces the part of a value that matches a pattern.
fn edited(value: &str, operator: &str, word: &str) -> Result<String, Text> {
    // a pattern isn't empty, so a slash at its start belongs to it
    let slash = word.match_indices('/').find(|(at, _)| *at > 0 && operator.starts_with('/'));
    let (glob, new) = slash.map_or((word, ""), |(at, _)| (&word[..at], &word[at + 1..]));
    let (long, short) = (pattern::from_glob(glob, ".*"), pattern::from_glob(glob, ".*?"));
    let (regex, new) = match operator {
        "#" => (format!("^{short}"), String::new()),
        "##" => (format!("^{long}"), String::new()),
        "%" => (format!("^(.*){long}$"), "$1".into()),
        "%%" => (format!("{long}$"), String::new()),
        _ if value.len().saturating_mul(new.len()) > BYTES_MAX => return Err(too_large()),
        _ => (long, new.replace('$', "$$")),
    };
    let count = usize::from(operator != "//");
    Ok(pattern::compile(&format!("(?s){regex}"))?.replacen(value, count, new).into())
}

/// Expands `{a,b}` and `{1..3}`.
fn braces(word: &Word) -> Result<Vec<Word>, Text> {
    let (mut done, mut open) = (Vec::new(), vec![word.clone()]);
    while let Some(word) = open.pop() {
        let mut bare = word.iter().enumerate().filter(|(_, part)| !part.is_quoted);
        let Some((at, (before, choices, after))) =
            bare.find_map(|(at, part)| Some((at, first_braces(part.text()?)?)))
        else {
            done.push(word);
            continue;
        };
        let count = done.len() + open.len() + choices.len();
        let length: usize = word.iter().filter_map(Part::text).map(str::len).sum();
        if count > STEPS_MAX || count.saturating_mul(length) > BYTES_MAX {
            return Err(too_many(STEPS_MAX));
        }
        for choice in choices.iter().rev() {
            let mut word = word.clone();
            word[at].kind = Kind::Text(format!("{before}{choice}{after}"));
            open.push(word);
        }
    }
    Ok(done)
}

/// Returns the text before the first braces that expand, their choices, and the text after them.
fn first_braces(text: &str) -> Option<(&str, Vec<String>, &str)> {
    text.match_indices('{').find_map(|(at, _)| {
        let end = at + 1 + text[at + 1..].find(['{', '}'])?;
        let (inside, after) = (&text[at + 1..end], text[end..].strip_prefix('}')?);
        if inside.contains(',') {
            return Some((&text[..at], inside.split(',').map(String::from).collect(), after));
        }
        let (first, last) = inside.split_once("..")?;
        let width = if first.starts_with('0') { first.len().min(20) } else { 0 };
        let (first, last) = (first.parse::<i32>().ok()?, last.parse::<i32>().ok()?);
        let step = if first <= last { 1 } else { -1 };
        let numbers = std::iter::successors(Some(first), |n| (*n != last).then(|| n + step));
        let numbers = numbers.take(STEPS_MAX + 1).map(|n| format!("{n:0width$}"));
        Some((&text[..at], numbers.collect(), after))
    })
}
