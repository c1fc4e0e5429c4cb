//! `work job --takes=2s`, `register web 10.0.0.1:80` and `program cache a`: programs that use etcd as real applications do.
//! etcdctl has no such commands.

use crate::{
    base::{Time, quote::lossy},
    etcd::etcdctl::{
        Call, Flag, Takes, Task, Words,
        example::{Example, Recipe},
        flag,
        parse::task::LOCK_TTL,
    },
    lab::script::{
        Command, ParseError,
        syntax::{parse::Args, value::bounded},
    },
    sim::ClientId,
};

/// The flags of `work`.
pub(crate) const WORK: &[Flag] = &[flag("ttl", Takes::Number), flag("takes", Takes::Span)];

/// The flags of `register`.
pub(crate) const REGISTER: &[Flag] = &[flag("ttl", Takes::Number)];

impl Args<'_> {
    pub(crate) fn work(&mut self, client: ClientId) -> Result<Command, ParseError> {
        self.at += 1;
        let words = self.words(WORK)?;
        self.at_most(3, &words)?;
        let lock = self.positional(&words, 0, "LOCK")?;
        let put = match &words.words[1..] {
            [] => None,
            [(at, key), ..] if key.is_empty() => {
                let wrong = (text!("a key can't be empty"), text!("write work job pet cat"));
                return Err(self.wrong_at(*at, wrong));
            }
            [_] => return Err(self.missing("VALUE")),
            [(_, key), (_, value), ..] => Some((key.as_slice().into(), value.as_slice().into())),
        };
        let takes = self.flag(&words, "takes", bounded)?.unwrap_or(TAKES);
        let task = Task::Work { lock, ttl: self.ttl(&words)?, takes, put };
        Ok(Command::Call { client, call: Box::new(Call::of_program("work", &self.rest(), task)) })
    }

    pub(crate) fn register(&mut self, client: ClientId) -> Result<Command, ParseError> {
        self.at += 1;
        let words = self.words(REGISTER)?;
        self.at_most(2, &words)?;
        let service = self.positional(&words, 0, "SERVICE")?;
        let address = self.positional(&words, 1, "ADDRESS")?;
        let task = Task::Register { service, address, ttl: self.ttl(&words)? };
        let call = Box::new(Call::of_program("register", &self.rest(), task));
        Ok(Command::Call { client, call })
    }

    pub(crate) fn program(&mut self, client: ClientId) -> Result<Command, ParseError> {
        self.at += 1;
        let words = self.rest();
        let recipe = self.take("PROGRAM", Recipe::named)?;
        let example = self.take("VERSION", |side| Example::named(recipe, side))?;
        self.end()?;
        let task = Task::Example { example, me: format!("c{client}") };
        Ok(Command::Call { client, call: Box::new(Call::of_program("program", &words, task)) })
    }

    fn positional(
        &self,
        words: &Words,
        at: usize,
        what: &'static str,
    ) -> Result<String, ParseError> {
        words.words.get(at).map(|(_, word)| lossy(word)).ok_or_else(|| self.missing(what))
    }

    fn ttl(&self, words: &Words) -> Result<i64, ParseError> {
        match (words.int("ttl"), words.text("ttl")) {
            (Some(..=0), Some((text, at))) => {
                let message = text!("a lease can't last {} s", text);
                Err(self
                    .wrong_at(at, (message, text!("write a time in seconds, such as --ttl=10"))))
            }
            (ttl, _) => Ok(ttl.unwrap_or(LOCK_TTL)),
        }
    }
}

/// The default duration of a piece of work.
const TAKES: Time = Time::from_ms(1_000);
