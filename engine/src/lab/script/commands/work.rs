//! `work job --takes=2s`, `register web 10.0.0.1:80` and `program cache a`: programs that use etcd as real applications do.
//! etcdctl has no such commands.

use crate::{
    base::{Time, quote::lossy},
    etcd::etcdctl::{
        Call,
        example::{Example, Recipe},
        parse::{
            flags::{Flag, Takes, Words, flag},
            task::{LOCK_TTL, Task},
        },
    },
    lab::script::{
        command::Command,
        error::ParseError,
        syntax::{parse::Args, value::bounded},
    },
    sim::ClientId,
};

/// The flags of `work`.
pub const WORK: &[Flag] = &[flag("ttl", Takes::Number), flag("takes", Takes::Span)];

/// The flags of `register`.
pub const REGISTER: &[Flag] = &[flag("ttl", Takes::Number)];

impl Args<'_> {
    pub(crate) fn work(&mut self, client: ClientId) -> Result<Command, ParseError> {
        self.at += 1;
        let words = Words::parse(&self.rest(), WORK).map_err(|error| self.arg_error(error))?;
        let lock = match words.words.as_slice() {
            [] => return Err(self.missing("LOCK")),
            [(_, lock)] => lossy(lock),
            [_, (at, _), ..] => return Err(self.too_many(self.at + at)),
        };
        let takes = match words.text("takes") {
            Some((text, at)) => bounded(&text).map_err(|wrong| self.wrong_at(at, wrong))?,
            None => TAKES,
        };
        let task = Task::Work { lock, ttl: self.ttl(&words)?, takes };
        Ok(Command::Call { client, call: Box::new(Call::of_program("work", &self.rest(), task)) })
    }

    pub(crate) fn register(&mut self, client: ClientId) -> Result<Command, ParseError> {
        self.at += 1;
        let words = Words::parse(&self.rest(), REGISTER).map_err(|error| self.arg_error(error))?;
        let (service, address) = match words.words.as_slice() {
            [] => return Err(self.missing("SERVICE")),
            [_] => return Err(self.missing("ADDRESS")),
            [(_, service), (_, address)] => (lossy(service), lossy(address)),
            [_, _, (at, _), ..] => return Err(self.too_many(self.at + at)),
        };
        let task = Task::Register { service, address, ttl: self.ttl(&words)? };
        Ok(Command::Call {
            client,
            call: Box::new(Call::of_program("register", &self.rest(), task)),
        })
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
