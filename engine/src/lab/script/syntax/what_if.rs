//! Parses and prints the commands that ask what else could have happened.

use super::{
    parse::{Args, parse_for_any},
    quoted::quote,
    scenario,
    value::{bounded, number, rule},
};
use crate::{
    base::{Bytes, Time, quote::lossy},
    etcd::etcdctl::{Flag, Takes, Wrong, flag},
    lab::script::{
        Clause, Command, ParseError,
        study::{Question, twin::Other},
    },
    sim::MomentId,
};
use std::fmt;

/// One of these commands.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum WhatIf {
    /// `branches`
    Branches,
    /// `branch 2`. Here, the first branch is 0.
    Branch(usize),
    /// `compare 2`, `compare --version=3.6`, `compare off`
    Compare(Option<Other>),
    /// `odds`, `decided`, `soak`
    Study(Question),
    /// `history`, `history color`
    History(Option<Bytes>),
    /// `breakpoint changed color`; without a clause, the list.
    Breakpoint(Option<Clause>),
    /// `breakpoint off 2`; without a number, all of them. Here, the first one is 0.
    BreakpointOff(Option<usize>),
}

pub(crate) const NAMES: [&str; 8] =
    ["branches", "branch", "compare", "odds", "decided", "soak", "history", "breakpoint"];

/// Returns the flags of a command.
pub(crate) fn flags(name: &str) -> &'static [Flag] {
    const ODDS: &[Flag] = &[flag("for", Takes::Text), flag("do", Takes::Text)];
    const DECIDED: &[Flag] = &[flag("for", Takes::Text), flag("from", Takes::Text)];
    const SOAK: &[Flag] = &[flag("rule", Takes::Text), flag("runs", Takes::Text)];
    match name {
        "odds" => ODDS,
        "decided" => DECIDED,
        "soak" => SOAK,
        _ => scenario::FLAGS,
    }
}

impl Args<'_> {
    pub(crate) fn what_if(&mut self, name: &str) -> Result<WhatIf, ParseError> {
        let command = match name {
            "branches" => WhatIf::Branches,
            "branch" => WhatIf::Branch(self.take("NUMBER", place)?),
            "history" if self.is_done() => WhatIf::History(None),
            "history" => {
                self.at += 1;
                WhatIf::History(Some(Bytes::from(self.tokens[self.at - 1].bytes.clone())))
            }
            "breakpoint" if self.is_done() => WhatIf::Breakpoint(None),
            "breakpoint" if self.skip("off") => WhatIf::BreakpointOff(self.optional(place)?),
            "breakpoint" => return Ok(WhatIf::Breakpoint(Some(self.clause()?))),
            "compare" if self.skip("off") => WhatIf::Compare(None),
            "compare" if self.text().starts_with('-') => return self.other_flags(),
            "compare" => WhatIf::Compare(Some(Other::Branch(self.take("BRANCH", place)?))),
            _ => return self.question(name).map(WhatIf::Study),
        };
        self.end()?;
        Ok(command)
    }

    fn other_flags(&mut self) -> Result<WhatIf, ParseError> {
        self.at_most(0, &self.words(scenario::FLAGS)?)?;
        let with_members = [self.rest(), vec![b"3".to_vec()]].concat();
        scenario::parse(&with_members).map_err(|error| self.arg_error(error))?;
        let flags = self.rest().iter().map(|word| lossy(word)).collect();
        Ok(WhatIf::Compare(Some(Other::Flags(flags))))
    }

    fn question(&mut self, name: &str) -> Result<Question, ParseError> {
        let words = self.words(flags(name))?;
        if name == "soak" {
            self.at_most(0, &words)?;
            let rule =
                self.flag(&words, "rule", |text| rule(text.strip_suffix("=off").unwrap_or(text)))?;
            let runs = self.flag(&words, "runs", seeds)?.unwrap_or(RUNS);
            return Ok(Question::Soak { rule, runs });
        }
        let count =
            words.words.first().filter(|(_, word)| word.first().is_some_and(u8::is_ascii_digit));
        let count = count.map(|(at, word)| self.read(*at, word, seeds)).transpose()?;
        let next = usize::from(count.is_some());
        let is_until = name == "odds" && words.words.get(next).is_some_and(|it| it.1 == b"until");
        let clause = self.clause_among(&words, next + usize::from(is_until))?;
        let span = self.flag(&words, "for", bounded)?;
        if name == "decided" {
            let from = self.flag(&words, "from", |text| {
                Ok(number(text)?.min(MomentId::MAX.into()) as MomentId)
            })?;
            let (seeds, span) = (count.unwrap_or(SEEDS_PER_MOMENT), span.unwrap_or_default());
            return Ok(Question::Decided { seeds, from, span, clause });
        }
        let first = self.flag(&words, "do", action)?;
        let (seeds, span) = (count.unwrap_or(SEEDS), span.unwrap_or(SPAN));
        Ok(Question::Odds { seeds, span, first, is_until, clause })
    }
}

/// Reads a number from a list that begins at 1, and returns its index.
fn place(text: &str) -> Result<usize, Wrong> {
    let index = usize::try_from(number(text)?).ok().and_then(|number| number.checked_sub(1));
    index.ok_or_else(|| (text!("there's no number {}", text), text!("the list begins at 1")))
}

fn seeds(text: &str) -> Result<u64, Wrong> {
    match number(text)? {
        count @ 1..=SEEDS_MAX => Ok(count),
        count => Err((text!("can't try {} seeds", count), text!("write 1 to {}", SEEDS_MAX))),
    }
}

fn action(line: &str) -> Result<Box<Command>, Wrong> {
    match parse_for_any(line).map_err(|mistake| (mistake.message, mistake.remedy))? {
        Some(command) if command.is_action() => Ok(Box::new(command)),
        _ => Err((
            text!("`{}` doesn't change the cluster", line),
            text!("write a request or a fault, such as --do=\"crash leader\""),
        )),
    }
}

const SEEDS: u64 = 200;
const SEEDS_PER_MOMENT: u64 = 100;
const SEEDS_MAX: u64 = 10_000;
const RUNS: u64 = 200;
const SPAN: Time = Time::from_ms(10_000);

impl fmt::Display for WhatIf {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            WhatIf::Branches => f.write_str("branches"),
            WhatIf::Branch(at) => write!(f, "branch {}", at + 1),
            WhatIf::Compare(None) => f.write_str("compare off"),
            WhatIf::Compare(Some(Other::Branch(at))) => write!(f, "compare {}", at + 1),
            WhatIf::Compare(Some(Other::Flags(words))) => {
                f.write_str("compare")?;
                words.iter().try_for_each(|word| write!(f, " {}", quote(word.as_bytes())))
            }
            WhatIf::Study(question) => question.fmt(f),
            WhatIf::History(None) => f.write_str("history"),
            WhatIf::History(Some(key)) => write!(f, "history {}", quote(key)),
            WhatIf::Breakpoint(None) => f.write_str("breakpoint"),
            WhatIf::Breakpoint(Some(clause)) => write!(f, "breakpoint {clause}"),
            WhatIf::BreakpointOff(None) => f.write_str("breakpoint off"),
            WhatIf::BreakpointOff(Some(at)) => write!(f, "breakpoint off {}", at + 1),
        }
    }
}

impl fmt::Display for Question {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let flag = |name: &str, value: Option<String>| {
            value.map(|value| format!(" --{name}={value}")).unwrap_or_default()
        };
        let unusual =
            |count: u64, usual| if count == usual { String::new() } else { format!(" {count}") };
        // a clause's words may look like flags
        let last = |clause: &Clause| match clause.to_string() {
            words if words.contains(" -") => format!("-- {words}"),
            words => words,
        };
        match self {
            Question::Odds { seeds, span, first, is_until, clause } => {
                let span = flag("for", (*span != SPAN).then(|| span.to_string()));
                let first =
                    flag("do", first.as_ref().map(|command| quote(command.to_string().as_bytes())));
                let until = if *is_until { " until" } else { "" };
                write!(f, "odds{}{span}{first}{until} {}", unusual(*seeds, SEEDS), last(clause))
            }
            Question::Decided { seeds, from, span, clause } => {
                let span = flag("for", (*span != Time(0)).then(|| span.to_string()));
                let from = flag("from", from.map(|from| from.to_string()));
                let seeds = unusual(*seeds, SEEDS_PER_MOMENT);
                write!(f, "decided{seeds}{from}{span} {}", last(clause))
            }
            Question::Soak { rule, runs } => {
                let rule =
                    rule.map(|rule| format!(" --rule {}=off", rule.name())).unwrap_or_default();
                write!(f, "soak{rule}{}", flag("runs", (*runs != RUNS).then(|| runs.to_string())))
            }
        }
    }
}
