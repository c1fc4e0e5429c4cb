//! `load 50/s put --clients=4 --for=10s`: sends requests at a steady rate, and prints at the end how long they took.

use crate::{
    base::{
        Time,
        quote::{go, lossy},
    },
    etcd::etcdctl::parse::{
        flags::{Flag, Takes, Words, flag},
        near::{did_you_mean, nearest},
        value::{Wrong, go_duration},
    },
    lab::script::{
        command::Command,
        error::ParseError,
        syntax::{
            parse::Args,
            value::{bounded, number},
        },
    },
    sim::{ClientId, Load, LoadKind},
};
use std::fmt;

/// The flags of `load`.
pub const LOAD: &[Flag] = &[
    flag("clients", Takes::Number),
    flag("keys", Takes::Number),
    flag("for", Takes::Span),
    flag("size", Takes::Number),
];

/// The defaults of a load.
const USUAL: Load = Load {
    per_second: 1,
    kind: LoadKind::Put,
    clients: 1,
    keys: 100,
    span: Time::from_ms(10_000),
    size: 0,
};

impl Args<'_> {
    pub(crate) fn load(&mut self, client: ClientId) -> Result<Command, ParseError> {
        self.at += 1;
        let words = Words::parse(&self.rest(), LOAD).map_err(|error| self.arg_error(error))?;
        let [(rate_at, rate), (kind_at, kind)] = match words.words.as_slice() {
            [] => return Err(self.missing("RATE")),
            [_] => return Err(self.missing(text!("put, get or mix"))),
            [rate, kind] => [rate, kind],
            [_, _, (at, _), ..] => return Err(self.too_many(self.at + at)),
        };
        let at = |at: usize| move |args: &Self, wrong: Wrong| args.wrong_at(at, wrong);
        let per_second = per_second(&lossy(rate)).map_err(|wrong| at(*rate_at)(self, wrong))?;
        let kind = kind_of(&lossy(kind)).map_err(|wrong| at(*kind_at)(self, wrong))?;
        let count = |name: &str, usual: u32| match words.text(name) {
            Some((text, at)) => counted(&text).map_err(|wrong| self.wrong_at(at, wrong)),
            None => Ok(usual),
        };
        let (clients, keys) = (count("clients", USUAL.clients)?, count("keys", USUAL.keys)?);
        let span = match words.text("for") {
            Some((text, at)) => bounded(&text).map_err(|wrong| self.wrong_at(at, wrong))?,
            None => USUAL.span,
        };
        let size = count("size", USUAL.size)?;
        Ok(Command::Load { client, load: Load { per_second, kind, clients, keys, span, size } })
    }
}

/// `50/s`, `50`
fn per_second(text: &str) -> Result<u32, Wrong> {
    let digits = text.strip_suffix("/s").unwrap_or(text);
    let rate = digits.parse::<u32>().ok().filter(|rate| *rate > 0);
    rate.ok_or_else(|| {
        let message = text!("{} isn't a rate", go(text.as_bytes()));
        (message, text!("write a number of requests per second, such as 50/s"))
    })
}

fn kind_of(text: &str) -> Result<LoadKind, Wrong> {
    let found = LoadKind::NAMED.into_iter().find(|(name, _)| *name == text);
    found.map(|(_, kind)| kind).ok_or_else(|| {
        let names = LoadKind::NAMED.map(|(name, _)| name);
        let remedy = match nearest(text, names) {
            Some(near) => did_you_mean(near),
            None => text!("write put, get or mix"),
        };
        (text!("there's no load called {}", go(text.as_bytes())), remedy)
    })
}

fn counted(text: &str) -> Result<u32, Wrong> {
    match u32::try_from(number(text)?) {
        Ok(count) if count > 0 => Ok(count),
        _ => Err((text!("the count can't be {}", text), text!("write a count such as 10"))),
    }
}

impl fmt::Display for Load {
    /// Writes the words after `load`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/s {}", self.per_second, self.kind.name())?;
        let counts = [
            ("clients", self.clients, USUAL.clients),
            ("keys", self.keys, USUAL.keys),
            ("size", self.size, USUAL.size),
        ];
        for (name, count, _) in counts.into_iter().filter(|(_, count, usual)| count != usual) {
            write!(f, " --{name}={count}")?;
        }
        write!(f, " --for={}", go_duration(self.span))
    }
}
