//! `sed` with the commands `s`, `p`, `d` and `q`, each for all lines or for some.

use super::pattern::{Dialect, Pattern};
use super::{Flags, Read, input, lines, push, unsupported};
use crate::{Text, work};

enum Address {
    Line(usize),
    /// `first~step`
    Every(usize, usize),
    Last,
    Matching(Pattern),
}

enum Action {
    Replace { regex: Pattern, with: String, is_global: bool, prints: bool },
    Print,
    Delete,
    Quit,
}

struct Rule {
    from: Option<Address>,
    to: Option<Address>,
    is_in_range: bool,
    has_begun: bool,
    action: Action,
}

pub async fn sed(args: &[&str], read: Read<'_>) -> Result<String, Text> {
    let mut flags = Flags::parse("sed", args, "n=quiet E=r=regexp-extended", "e=expression")?;
    let script = flags.scripts().join("\n");
    let mut reader = Reader { rest: &script, is_extended: flags.has('E') };
    let rules = reader.rules().filter(|_| !script.is_empty() || args.contains(&""));
    let mut rules =
        rules.ok_or_else(|| unsupported("sed", &script, "sed 's/old/new/g', sed -n 2p"))?;
    let (text, mut out) = (input(&flags.words, read)?, String::new());
    let (lines, is_quiet) = (lines(&text).await?, flags.has('n'));
    for (at, line) in lines.iter().enumerate() {
        let (mut line, mut is_printed, mut quits) = (line.to_string(), !is_quiet, false);
        let printed = out.len();
        for rule in &mut rules {
            work::spend(work::ITEM).await;
            if quits || !rule.selects(&line, at + 1, lines.len()).await? {
                continue;
            }
            match &rule.action {
                Action::Replace { regex, with, is_global, prints } => {
                    let Some(new) = replaced(&line, regex, with, *is_global).await? else {
                        continue;
                    };
                    line = new;
                    if *prints {
                        push(&mut out, &format!("{line}\n"))?;
                    }
                }
                Action::Print => push(&mut out, &format!("{line}\n"))?,
                Action::Delete => {
                    is_printed = false;
                    break;
                }
                Action::Quit => quits = true,
            }
        }
        work::spend(work::ITEM).await;
        if is_printed {
            push(&mut out, &(line + "\n"))?;
        }
        // a last line without an end doesn't get one, unless `q` prints it
        if at + 1 == lines.len() && !text.ends_with('\n') && out.len() > printed && !quits {
            out.pop();
        }
        if quits {
            break;
        }
    }
    Ok(out)
}

/// Returns the new line, or `None` if nothing matches.
async fn replaced(
    line: &str,
    regex: &Pattern,
    with: &str,
    is_global: bool,
) -> Result<Option<String>, Text> {
    let (mut out, mut done, mut has_matched) = (String::new(), 0, false);
    let mut found = regex.search(line).await?;
    while (is_global || !has_matched)
        && let Some(groups) = found.next().await
    {
        has_matched = true;
        work::add(with.len() * 4);
        let Some(whole) = groups.get(0) else { continue };
        push(&mut out, &line[done..whole.start()])?;
        done = whole.end();
        let mut signs = with.chars();
        while let Some(sign) = signs.next() {
            let escaped = (sign == '\\').then(|| signs.next()).flatten();
            match (sign, escaped) {
                ('&', _) => push(&mut out, whole.as_str())?,
                (_, Some(digit @ '0'..='9')) => {
                    let group = groups.get(digit as usize - '0' as usize);
                    push(&mut out, group.map_or("", |group| group.as_str()))?;
                }
                (_, Some('n')) => out.push('\n'),
                (_, Some('t')) => out.push('\t'),
                (_, Some('r')) => out.push('\r'),
                _ => out.push(escaped.unwrap_or(sign)),
            }
        }
    }
    Ok(has_matched.then(|| out + &line[done..]))
}

impl Address {
    async fn is_at(&self, line: &str, number: usize, count: usize) -> Result<bool, Text> {
        Ok(match self {
            Address::Line(wanted) => number == *wanted,
            Address::Every(first, step) => {
                number >= *first && (number - first).is_multiple_of(*step)
            }
            Address::Last => number == count,
            Address::Matching(regex) => regex.matches(line).await?,
        })
    }
}

impl Rule {
    async fn selects(&mut self, line: &str, number: usize, count: usize) -> Result<bool, Text> {
        let Some(from) = &self.from else { return Ok(true) };
        // an earlier `d` can hide the first or the last line of a range
        let is_late = matches!((from, &self.to), (Address::Line(first), Some(_)) if number > *first && !self.has_begun);
        let is_past = matches!(self.to, Some(Address::Line(last)) if number > last);
        let is_selected =
            ((self.is_in_range || is_late) && !is_past) || from.is_at(line, number, count).await?;
        self.has_begun |= is_selected;
        self.is_in_range = is_selected
            && match &self.to {
                None => false,
                Some(Address::Line(last)) => number < *last,
                Some(to) => !self.is_in_range || !to.is_at(line, number, count).await?,
            };
        Ok(is_selected)
    }
}

struct Reader<'a> {
    rest: &'a str,
    is_extended: bool,
}

impl Reader<'_> {
    fn next(&mut self) -> Option<char> {
        let mut chars = self.rest.chars();
        chars.next().inspect(|_| self.rest = chars.as_str())
    }

    fn eat(&mut self, sign: char) -> bool {
        self.rest.strip_prefix(sign).map(|rest| self.rest = rest).is_some()
    }

    fn rules(&mut self) -> Option<Vec<Rule>> {
        let mut rules = Vec::new();
        loop {
            self.rest = self.rest.trim_start_matches([' ', ';', '\n']);
            if self.rest.is_empty() {
                return Some(rules);
            }
            let has_address =
                self.rest.starts_with(|c: char| c.is_ascii_digit() || "/$".contains(c));
            let from = if has_address { Some(self.address()?) } else { None };
            let to = if self.eat(',') { Some(self.address()?) } else { None };
            self.rest = self.rest.trim_start();
            let action = match self.next()? {
                's' => self.replacement()?,
                'p' => Action::Print,
                'd' => Action::Delete,
                'q' => Action::Quit,
                _ => return None,
            };
            let is_over =
                self.rest.trim_start_matches(' ').chars().next().is_none_or(|c| ";\n".contains(c));
            let takes_range = from.is_some() && !matches!(action, Action::Quit);
            let is_range_known = takes_range && !matches!(to, Some(Address::Every(..)));
            if !is_over
                || matches!(from, Some(Address::Line(0)))
                || (to.is_some() && !is_range_known)
            {
                return None;
            }
            rules.push(Rule { from, to, is_in_range: false, has_begun: false, action });
        }
    }

    fn address(&mut self) -> Option<Address> {
        if self.eat('$') {
            return Some(Address::Last);
        }
        if self.eat('/') {
            let pattern = self.up_to('/')?;
            return self.compile(&pattern, false).map(Address::Matching);
        }
        let first = self.number()?;
        Some(if self.eat('~') {
            Address::Every(first, self.number()?)
        } else {
            Address::Line(first)
        })
    }

    /// An empty pattern stands for the previous one in sed, which we leave out.
    fn compile(&self, pattern: &str, ignores_case: bool) -> Option<Pattern> {
        let dialect = Dialect { is_extended: self.is_extended, has_escapes: true };
        let flags = if ignores_case { "(?is)" } else { "(?s)" };
        Pattern::posix(pattern, dialect, flags).ok().filter(|_| !pattern.is_empty())
    }

    fn number(&mut self) -> Option<usize> {
        let end = self.rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(self.rest.len());
        let (digits, rest) = self.rest.split_at(end);
        self.rest = rest;
        digits.parse().ok()
    }

    fn up_to(&mut self, end: char) -> Option<String> {
        let mut text = String::new();
        loop {
            match self.next()? {
                '\\' if self.eat(end) => text.push(end),
                '\\' => text.extend(['\\', self.next()?]),
                c if c == end => return Some(text),
                c => text.push(c),
            }
        }
    }

    fn replacement(&mut self) -> Option<Action> {
        let end = self.next()?;
        let (pattern, with) = (self.up_to(end)?, self.up_to(end)?);
        let rest = self.rest.trim_start_matches(['g', 'p', 'i', 'I']);
        let flags = &self.rest[..self.rest.len() - rest.len()];
        self.rest = rest;
        let regex = self.compile(&pattern, flags.contains(['i', 'I']))?;
        let mut signs = with.chars();
        while let Some(escaped) = signs.find(|sign| *sign == '\\').and_then(|_| signs.next()) {
            let is_group =
                escaped.to_digit(10).is_some_and(|it| (it as usize) < regex.regex.captures_len());
            if end == '&'
                || (escaped.is_ascii_alphanumeric() && !is_group && !"ntr".contains(escaped))
            {
                return None;
            }
        }
        Some(Action::Replace {
            regex,
            with,
            is_global: flags.contains('g'),
            prints: flags.contains('p'),
        })
    }
}
