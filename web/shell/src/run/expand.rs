//! Expands words: braces, variables, commands and arithmetic. Then it splits them at `$IFS` and matches them with the
//! terminal's files.

use super::folders::{HOME, PATH_MAX};
use super::io::{Buffer, Io, Sink};
use super::{BYTES_MAX, Jump, STEPS_MAX, Shell, arithmetic, braces, too_large, too_many};
use crate::filters::{pattern::Pattern, unsupported};
use crate::lookalike::Lookalike;
use crate::syntax::{Kind, List, Part, Variable, Word, refuse_lookalike};
use crate::{Text, wanted, work};

/// bash sets these variables itself. The shell has no value for them, and an empty one would be wrong.
const NOT_KEPT: &str = "_ BASH BASHPID BASH_REMATCH BASH_SOURCE BASH_VERSION EPOCHREALTIME EPOCHSECONDS \
    LINENO PIPESTATUS PPID SECONDS SHELLOPTS SHLVL SRANDOM";

/// Where a piece of a word comes from, which decides what happens to it next.
#[derive(Clone, Copy, PartialEq)]
enum Origin {
    Typed,
    Quoted,
    /// An expansion outside quotes, which is split.
    Expanded,
    /// The gap between two arguments in `$@`.
    Gap,
}

type Pieces = Vec<(String, Origin)>;

pub fn is_assignment(word: &Word) -> bool {
    let start = word.first().filter(|part| !part.is_quoted).and_then(Part::text);
    start.and_then(wanted::assignment).is_some()
}

fn joined(pieces: &[(String, Origin)]) -> String {
    pieces.iter().map(|(text, _)| text.as_str()).collect()
}

/// Joins pieces into a pattern. `escape` takes the meaning from the quoted ones.
fn escaped(pieces: &[(String, Origin)], escape: fn(&str) -> String) -> String {
    let each = pieces.iter();
    each.map(|(text, from)| if *from == Origin::Quoted { escape(text) } else { text.clone() })
        .collect()
}

/// Splits pieces into fields. Blanks in `separators` merge with their neighbours, and each other sign ends a field.
async fn split(pieces: Pieces, separators: &str) -> Result<Vec<Pieces>, Text> {
    let (mut fields, mut field, mut is_after_blank) = (Vec::new(), Pieces::new(), false);
    for (text, origin) in pieces {
        if origin == Origin::Gap {
            fields.extend((!field.is_empty()).then(|| std::mem::take(&mut field)));
            continue;
        }
        if origin != Origin::Expanded {
            field.push((text, origin));
            continue;
        }
        work::at_once(text.len() * 2).await?;
        for piece in text.split_inclusive(|c| separators.contains(c)) {
            let end = piece.chars().next_back().filter(|c| separators.contains(*c));
            let word = &piece[..piece.len() - end.map_or(0, char::len_utf8)];
            field.extend((!word.is_empty()).then(|| (word.to_string(), origin)));
            let Some(end) = end else { continue };
            let is_blank = " \t\n".contains(end);
            if !field.is_empty() || (!is_blank && !is_after_blank) {
                fields.push(std::mem::take(&mut field));
                is_after_blank = is_blank;
            } else {
                is_after_blank &= is_blank;
            }
            if fields.len() > STEPS_MAX {
                return Err(too_many(STEPS_MAX));
            }
        }
    }
    fields.extend((!field.is_empty()).then_some(field));
    Ok(fields)
}

impl Shell {
    /// Expands words into the arguments of a command.
    pub(super) async fn fields(&self, words: &[Word], io: &Io) -> Result<Vec<String>, Jump> {
        let (mut fields, mut bytes) = (Vec::<String>::new(), 0);
        for word in words {
            let is_whole = fields.first().is_some_and(|it| it == "export") && is_assignment(word);
            let choices = braces::expand(word).await?;
            for word in choices.as_deref().unwrap_or(std::slice::from_ref(word)) {
                let pieces = self.pieces(word, io).await?;
                let all = match is_whole {
                    true => vec![vec![(joined(&pieces), Origin::Quoted)]],
                    false => split(pieces, &self.separators()).await?,
                };
                for field in all {
                    work::spend(work::ITEM * 2).await;
                    let files = self.files_like(&field, &fields).await?;
                    let text = joined(&field);
                    // the parser has seen typed flags, but not those that a variable holds
                    if field.iter().all(|(_, origin)| *origin == Origin::Expanded)
                        && let Some((_, lookalike)) = Lookalike::in_argument(&text)
                        && self.may_call_lab(&fields)
                    {
                        return Err(refuse_lookalike(&text, lookalike).into());
                    }
                    bytes += text.len();
                    fields.extend(files.is_empty().then_some(text).into_iter().chain(files));
                }
                if fields.len() > STEPS_MAX {
                    return Err(too_many(STEPS_MAX).into());
                }
                if bytes > BYTES_MAX {
                    return Err(too_large().into());
                }
            }
        }
        Ok(fields)
    }

    fn may_call_lab(&self, words: &[String]) -> bool {
        let is_alias = |name| self.session.borrow().scope.aliases.contains_key(name);
        self.takes_keys(words) || words.first().is_some_and(is_alias)
    }

    pub(super) fn separators(&self) -> String {
        self.get("IFS").unwrap_or(" \t\n".into())
    }

    /// Returns the files that a field with `*`, `?` or `[` matches. `before` are the command's earlier words.
    async fn files_like(&self, field: &Pieces, before: &[String]) -> Result<Vec<String>, Text> {
        let is_wild = |(text, origin): &(String, Origin)| {
            *origin != Origin::Quoted && text.contains(['*', '?', '['])
        };
        if self.has_option('f') || !field.iter().any(is_wild) {
            return Ok(Vec::new());
        }
        // `get *` must ask for the same key with and without the shell
        let is_short = field.iter().map(|(text, _)| text.len()).sum::<usize>() <= PATH_MAX;
        let sees_lab = is_short && !self.lab.borrow().files.is_empty() && !self.takes_keys(before);
        if !sees_lab && self.session.borrow().files.is_empty() {
            return Ok(Vec::new());
        }
        let glob = escaped(field, Pattern::glob_literal);
        let Ok(pattern) = Pattern::glob("^", &glob, ".*", "$") else { return Ok(Vec::new()) };
        // wildcards match neither a slash nor the dot of a hidden file
        let shape = |path: &str| path.split('/').map(|it| it.starts_with('.')).collect::<Vec<_>>();
        let names: Vec<String> = self.session.borrow().files.keys().cloned().collect();
        let (wanted, mut found) = (shape(&joined(field)), Vec::new());
        // after a `cd`, the shell's own files are in another folder
        let is_at_home = self.folder() == HOME;
        for name in names.into_iter().filter(|name| is_at_home || name.starts_with('/')) {
            if pattern.matches(&name).await? && shape(&name) == wanted {
                found.push(name);
            }
        }
        if sees_lab {
            found.extend(Box::pin(self.lab_tree().glob(&glob, &joined(field))).await?);
            found.sort();
            found.dedup();
        }
        Ok(found)
    }

    /// Expands a word without splitting it.
    pub(super) async fn string(&self, word: &Word, io: &Io) -> Result<String, Jump> {
        Ok(joined(&self.pieces(word, io).await?))
    }

    /// Expands a word into a pattern, in which quoted signs stand for themselves.
    pub(super) async fn pattern(
        &self,
        word: &Word,
        escape: fn(&str) -> String,
        io: &Io,
    ) -> Result<String, Jump> {
        let pieces = self.pieces(word, io).await?;
        work::at_once(pieces.iter().map(|(text, _)| text.len() * work::ITEM).sum()).await?;
        Ok(escaped(&pieces, escape))
    }

    async fn pieces(&self, word: &Word, io: &Io) -> Result<Pieces, Jump> {
        let (mut pieces, mut bytes) = (Pieces::new(), 0);
        for part in word {
            let new = Box::pin(self.part(part, io)).await?;
            let length: usize = new.iter().map(|(text, _)| text.len()).sum();
            bytes += length;
            if bytes > BYTES_MAX {
                return Err(too_large().into());
            }
            self.count(length)?;
            work::spend(work::ITEM * (1 + new.len())).await;
            pieces.extend(new);
        }
        Ok(pieces)
    }

    async fn part(&self, part: &Part, io: &Io) -> Result<Pieces, Jump> {
        let origin = if part.is_quoted { Origin::Quoted } else { Origin::Expanded };
        let value = match &part.kind {
            Kind::Text(text) if !part.is_quoted => return Ok(vec![(text.clone(), Origin::Typed)]),
            Kind::Text(text) => text.clone(),
            Kind::Name(name) => return self.named(name, origin, io),
            Kind::Variable(variable) => return self.variable(variable, origin, io).await,
            Kind::Commands(list) => self.substitute(list, io).await?,
            Kind::Arithmetic(word) => {
                self.calculate(&self.string(word, io).await?, io)?.to_string()
            }
        };
        Ok(vec![(value, origin)])
    }

    pub(super) fn calculate(&self, text: &str, io: &Io) -> Result<i64, Jump> {
        arithmetic::evaluate(text, &|name| self.required(name, io))
    }

    /// `$(…)`
    async fn substitute(&self, list: &List, io: &Io) -> Result<String, Jump> {
        let output = Buffer::default();
        let (stdout, level) = (Sink::Buffer(output.clone()), io.level + 1);
        let io = Io { stdout, level, ..io.apart() };
        let call = async {
            // bash doesn't pass `set -e` on to a substitution
            self.session.borrow_mut().scope.options.retain(|it| it != 'e');
            self.list(list, &io).await
        };
        let code = self.subshell(call).await?;
        self.session.borrow_mut().status = code;
        self.substituted.set(code);
        let mut text = output.take();
        if text.contains('\0') {
            work::spend(text.len()).await;
            text.retain(|c| c != '\0');
            self.note(text!(
                "like bash, the shell drops the zero bytes in $(…): use a pipe instead"
            ))?;
        }
        text.truncate(text.trim_end_matches('\n').len());
        Ok(text)
    }

    /// Returns a variable's value. With `set -u`, it has to have one.
    fn required(&self, name: &str, io: &Io) -> Result<String, Jump> {
        match self.lookup(name)? {
            None if self.has_option('u') => Err(self.fail(name, "unbound variable", io)),
            value => Ok(value.unwrap_or_default()),
        }
    }

    fn lookup(&self, name: &str) -> Result<Option<String>, Text> {
        let value = self.get(name);
        if value.is_none() && NOT_KEPT.split(' ').any(|known| known == name) {
            return Err(crate::syntax::unknown_variable(name));
        }
        Ok(value)
    }

    /// Reports a variable as bash does, and ends the script.
    fn fail(&self, name: &str, why: &str, io: &Io) -> Jump {
        let code = if self.has_option('c') && !self.has_option('e') { 127 } else { 1 };
        self.write(&io.stderr, &format!("bash: {name}: {why}\n")).err().unwrap_or(Jump::Exit(code))
    }

    fn named(&self, name: &str, origin: Origin, io: &Io) -> Result<Pieces, Jump> {
        if !["@", "*"].contains(&name) {
            return Ok(vec![(self.required(name, io)?, origin)]);
        }
        let arguments = self.session.borrow().scope.arguments.clone();
        if name == "*" && origin == Origin::Quoted {
            let separator: String = self.separators().chars().take(1).collect();
            return Ok(vec![(arguments.join(&separator), origin)]);
        }
        let each =
            arguments.iter().flat_map(|it| [(" ".into(), Origin::Gap), (it.clone(), origin)]);
        Ok(each.skip(1).collect())
    }

    async fn variable(&self, variable: &Variable, origin: Origin, io: &Io) -> Result<Pieces, Jump> {
        let Variable { name, operator, word, .. } = variable;
        let value = self.lookup(name)?.filter(|it| !it.is_empty() || !operator.starts_with(':'));
        let value = match (operator.trim_start_matches(':'), value) {
            ("", _) => return self.named(name, origin, io),
            ("length", _) => self.required(name, io)?.chars().count().to_string(),
            ("-", None) | ("+", Some(_)) => {
                let pieces = self.pieces(word, io).await?.into_iter();
                let moved = |from| if from == Origin::Typed { origin } else { from };
                let pieces = pieces.map(|(text, from)| (text, moved(from)));
                return Ok(pieces.chain([(String::new(), origin)]).collect());
            }
            ("=", None) => self.string(word, io).await.inspect(|it| self.set(name, it, false))?,
            ("?", None) => {
                let why = self.string(word, io).await?;
                let why = if why.is_empty() { "parameter null or not set" } else { &why };
                return Err(self.fail(name, why, io));
            }
            ("-" | "+" | "=" | "?", value) => value.unwrap_or_default(),
            _ => self.edited(variable, io).await?,
        };
        Ok(vec![(value, origin)])
    }

    /// Removes or replaces the part of a value that matches a pattern.
    async fn edited(&self, variable: &Variable, io: &Io) -> Result<String, Jump> {
        let Variable { name, operator, word, new } = variable;
        let value = self.required(name, io)?;
        let glob = self.pattern(word, Pattern::glob_literal, io).await?;
        let new = self.pieces(new, io).await?;
        if new.iter().any(|(text, from)| *from != Origin::Quoted && text.contains(['&', '\\'])) {
            return Err(unsupported("${X/a/b}", &joined(&new), "${X/a/'&'}").into());
        }
        if self.get(name).is_none() || (glob.is_empty() && ["/", "//"].contains(operator)) {
            return Ok(value);
        }
        let (before, star, after) = match *operator {
            "#" => ("^", ".*?", ""),
            "##" | "/#" => ("^", ".*", ""),
            "%" => ("^.*(?<kept>", ".*", ")$"),
            "%%" | "/%" => ("", ".*", "$"),
            _ => ("", ".*", ""),
        };
        let pattern = Pattern::glob(before, &glob, star, after)?;
        let (new, mut out, mut done) = (joined(&new), String::new(), 0);
        let mut found = pattern.search(&value).await?;
        while let Some(groups) = found.next().await {
            let Some(part) = groups.name("kept").or(groups.get(0)) else { break };
            crate::filters::push(&mut out, &[&value[done..part.start()], &new].concat())?;
            done = part.end();
            if *operator != "//" {
                break;
            }
        }
        Ok(out + &value[done..])
    }
}
