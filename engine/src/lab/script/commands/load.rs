//! `load 50/s put --clients=4 --for=10s`: sends requests at a steady rate, and prints at the end how long they took.

use crate::{
    base::{Time, quote::go},
    etcd::etcdctl::{Flag, Takes, Wrong, did_you_mean, flag, nearest, parse::value::go_duration},
    lab::script::{
        Command, ParseError,
        syntax::{
            parse::Args,
            value::{bounded, lookup, number},
        },
    },
    sim::{ClientId, Load, LoadKind},
};
use std::fmt;

/// The flags of `load`.
pub(crate) const LOAD: &[Flag] = &[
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
        let words = self.words(LOAD)?;
        self.at_most(2, &words)?;
        let (rate_at, rate) = words.words.first().ok_or_else(|| self.missing("RATE"))?;
        let (kind_at, kind) =
            words.words.get(1).ok_or_else(|| self.missing(text!("put, get or mix")))?;
        let per_second = self.read(*rate_at, rate, per_second)?;
        let kind = self.read(*kind_at, kind, kind_of)?;
        let clients = self.flag(&words, "clients", counted)?.unwrap_or(USUAL.clients);
        let keys = self.flag(&words, "keys", counted)?.unwrap_or(USUAL.keys);
        let span = self.flag(&words, "for", bounded)?.unwrap_or(USUAL.span);
        let size = self.flag(&words, "size", counted)?.unwrap_or(USUAL.size);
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
    lookup(&LoadKind::NAMED, text).ok_or_else(|| {
        let names = LoadKind::NAMED.map(|(name, _)| name);
        let remedy =
            nearest(text, names).map_or_else(|| text!("write put, get or mix"), did_you_mean);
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
