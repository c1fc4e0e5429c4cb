//! Parses the commands that wait, `run` and `pause when`, and the clause of `expect`.

use super::{
    parse::{Args, RUN},
    value::bounded,
};
use crate::{
    base::quote::lossy,
    etcd::etcdctl::parse::{
        flags::Words,
        value::{Wrong, node},
    },
    lab::script::{
        clause::Clause,
        command::{Command, Goal},
        error::ParseError,
    },
};

impl Args<'_> {
    /// Parses all words that are left as one clause.
    pub(crate) fn clause(&mut self) -> Result<Clause, ParseError> {
        let words: Vec<String> = self.rest().iter().map(|word| lossy(word)).collect();
        if words.is_empty() {
            return Err(self.missing("CLAUSE"));
        }
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        Clause::parse(&words).map_err(|(at, wrong)| self.wrong_at(at, wrong))
    }

    /// `pause when leader n3`, `pause when never`.
    pub(crate) fn pause_when(&mut self) -> Result<Command, ParseError> {
        self.at += 1;
        if self.text() == "never" && self.at + 1 == self.tokens.len() {
            return Ok(Command::PauseWhen(None));
        }
        Ok(Command::PauseWhen(Some(self.clause()?)))
    }

    pub(crate) fn run(&mut self) -> Result<Command, ParseError> {
        if self.text() != "until" {
            self.split();
            let span = self.take(text!("TIME or until"), bounded)?;
            self.end()?;
            return Ok(Command::Run(span));
        }
        self.at += 1;
        let words = Words::parse(&self.rest(), RUN).map_err(|error| self.arg_error(error))?;
        let limit = match words.text("limit") {
            Some((text, at)) => bounded(&text).map_err(|wrong| self.wrong_at(at, wrong))?,
            None => Goal::LIMIT,
        };
        let (first, member, rest) = (words.words.first(), words.words.get(1), words.words.get(2));
        let Some((at, name)) = first else {
            return Err(self.missing("GOAL"));
        };
        // `applied n1` is a decision, but `applied > 7` is a clause
        let is_decision = || {
            words.words.len() == 2 && crate::lab::script::clause::goal::known(&lossy(name)).is_ok()
        };
        if (words.words.len() > 1 || name == b"answered")
            && Clause::begins(&lossy(name))
            && !is_decision()
        {
            let said: Vec<String> = words.words.iter().map(|(_, word)| lossy(word)).collect();
            let said: Vec<&str> = said.iter().map(String::as_str).collect();
            let wrong = |(at, wrong): (usize, Wrong)| {
                let at = words.words.get(at).map_or(0, |(at, _)| *at);
                self.wrong_at(at, wrong)
            };
            return Ok(Command::RunUntil {
                goal: Goal::Holds(Clause::parse(&said).map_err(wrong)?),
                limit,
            });
        }
        if let Some((at, _)) = rest {
            return Err(self.too_many(self.at + at));
        }
        let member = match member {
            Some((at, text)) => {
                Some((*at, node(&lossy(text)).map_err(|wrong| self.wrong_at(*at, wrong))?))
            }
            None => None,
        };
        let name = lossy(name);
        let goal = match Goal::NAMED.into_iter().find(|(known, _)| *known == name) {
            Some((_, goal)) => match member {
                Some((at, _)) => return Err(self.too_many(self.at + at)),
                None => goal,
            },
            None => {
                crate::lab::script::clause::goal::known(&name)
                    .map_err(|wrong| self.wrong_at(*at, wrong))?;
                Goal::Trace { name, member: member.map(|(_, id)| id) }
            }
        };
        Ok(Command::RunUntil { goal, limit })
    }
}
