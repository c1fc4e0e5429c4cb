//! `sed` with the commands `s`, `p`, `d` and `q`, each for all lines or for some.

use super::{Flags, Read, input, pattern, push, unsupported};
use crate::Text;
use regex_lite::Regex;

enum Address {
    Line(usize),
    /// `first~step`
    Every(usize, usize),
    Last,
    Matching(Regex),
}

enum Action {
    Replace { regex: Regex, with: String, is_global: bool, prints: bool },
    Print,
    Delete,
    Quit,
}

struct Rule {
    from: Option<Address>,
    to: Option<Address>,
    is_in_range: bool,
    action: Action,
}

pub fn sed(args: &[&str], read: Read) -> Result<String, Text> {
    let mut flags = Flags::parse("sed", args, "n=quiet E=r=regexp-extended", "e=expression")?;
    let script = flags.scripts().join("\n");
    let mut reader = Reader { rest: &script, is_extended: flags.has('E') };
    let rules = reader.rules();
    let mut rules =
        rules.ok_or_else(|| unsupported("sed", &script, "sed 's/old/new/g', sed -n 2p"))?;
    let (text, mut out) = (input(&flags.words, read)?, String::new());
    let count = text.split_inclusive('\n').count();
    'lines: for (at, whole) in text.split_inclusive('\n').enumerate() {
        let mut line = whole.trim_end_matches('\n').to_string();
        let (end, mut quits) = (&whole[line.len()..], false);
        for rule in &mut rules {
            if !rule.selects(&line, at + 1, count) {
                continue;
            }
            match &rule.action {
                Action::Replace { regex, with, is_global, prints } => {
                    let is_match = regex.is_match(&line);
                    line = replaced(&line, regex, with, *is_global)?;
                    if *prints && is_match {
                        push(&mut out, &format!("{line}{end}"))?;
                    }
                }
                Action::Print => push(&mut out, &format!("{line}{end}"))?,
                Action::Delete => continue 'lines,
                Action::Quit => quits = true,
            }
        }
        if !flags.has('n') {
            push(&mut out, &(line + end))?;
        }
        if quits {
            break;
        }
    }
    Ok(out)
}

fn replaced(line: &str, regex: &Regex, with: &str, is_global: bool) -> Result<String, Text> {
    let (mut out, mut done) = (String::new(), 0);
    for groups in regex.captures_iter(line).take(if is_global { usize::MAX } else { 1 }) {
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
                _ => out.push(escaped.unwrap_or(sign)),
            }
        }
    }
    Ok(out + &line[done..])
}

impl Rule {
    fn selects(&mut self, line: &str, number: usize, count: usize) -> bool {
        let is_at = |address: &Address| match address {
            Address::Line(wanted) => number == *wanted,
            Address::Every(first, step) => {
                number >= *first && (number - first).is_multiple_of(*step)
            }
            Address::Last => number == count,
            Address::Matching(regex) => regex.is_match(line),
        };
        let is_selected = self.is_in_range || self.from.as_ref().is_none_or(is_at);
        let goes_on = match &self.to {
            None => false,
            Some(Address::Line(last)) => number < *last,
            Some(to) => !self.is_in_range || !is_at(to),
        };
        self.is_in_range = is_selected && goes_on;
        is_selected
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
            rules.push(Rule { from, to, is_in_range: false, action });
        }
    }

    fn address(&mut self) -> Option<Address> {
        if self.eat('$') {
            return Some(Address::Last);
        }
        if self.eat('/') {
            let regex = pattern::regex(&self.up_to('/')?, self.is_extended, false);
            return regex.ok().map(Address::Matching);
        }
        let first = self.number()?;
        Some(if self.eat('~') {
            Address::Every(first, self.number()?)
        } else {
            Address::Line(first)
        })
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
        let regex = pattern::regex(&pattern, self.is_extended, flags.contains(['i', 'I'])).ok()?;
        Some(Action::Replace {
            regex,
            with,
            is_global: flags.contains('g'),
            prints: flags.contains('p'),
        })
    }
}
