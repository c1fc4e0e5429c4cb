//! Parses the words after `why`, `path`, `wal`, `export`, `metrics` and `curl`.

use super::{
    parse::{Args, MEMBER},
    value::{self, client, number},
};
use crate::{
    base::{MachineId, NOWHERE},
    etcd::etcdctl::{
        curl::{self, Curl},
        parse::{
            flags::{Flag, Takes, flag},
            value::node,
        },
    },
    lab::script::{
        command::{Command, TERMINAL, Which, Why},
        error::ParseError,
    },
    sim::ClientId,
};

/// The first word of a question.
enum Keyword {
    NoLeader,
    Entry,
    Read,
    Txn,
    Member(MachineId),
}

/// The flags of `wal`.
pub(crate) const WAL: &[Flag] = &[flag("dump", Takes::Bool)];

impl Args<'_> {
    /// Parses the words after `why`: nothing, `no-leader`, `n2 not-leader`, `entry 5 [n1]`, `read [c1]` or `txn`.
    pub(crate) fn why(&mut self) -> Result<Why, ParseError> {
        if self.is_done() {
            return Ok(Why::Pending);
        }
        let keyword = |text: &str| match text {
            "no-leader" => Ok(Keyword::NoLeader),
            "entry" => Ok(Keyword::Entry),
            "read" => Ok(Keyword::Read),
            "txn" => Ok(Keyword::Txn),
            _ => value::asked_member(text).map(Keyword::Member),
        };
        Ok(match self.take("QUESTION", keyword)? {
            Keyword::NoLeader => Why::NoLeader,
            Keyword::Entry => {
                let index = self.take("INDEX", number)?;
                let leader = if self.is_done() { None } else { Some(self.take(MEMBER, node)?) };
                Why::Entry { index, leader }
            }
            Keyword::Read if self.is_done() => Why::Read(TERMINAL),
            Keyword::Read => Why::Read(self.take("CLIENT", client)?),
            Keyword::Txn => Why::Txn,
            Keyword::Member(member) => {
                self.take("not-leader", value::not_leader)?;
                Why::NotLeader(member)
            }
        })
    }

    /// `metrics n1`, `metrics n1 fsync`
    pub(crate) fn metrics(&mut self) -> Result<Command, ParseError> {
        let member = self.take(MEMBER, node)?;
        let text = if self.is_done() {
            None
        } else {
            Some(self.take("TEXT", |text| Ok(text.to_string()))?)
        };
        Ok(Command::Metrics(member, text))
    }

    /// `curl n1/health`. `at` is the member on whose machine it's typed.
    pub(crate) fn curl(
        &mut self,
        client: ClientId,
        at: Option<MachineId>,
    ) -> Result<Command, ParseError> {
        self.at += 1;
        match curl::parse(&self.rest(), at).map_err(|error| self.arg_error(error))? {
            Curl::Call(call) => Ok(Command::Call { client, call }),
            Curl::Metrics(NOWHERE) => Err(self.wrong((
                text!("no member listens at this address"),
                text!("write curl n1/metrics"),
            ))),
            Curl::Metrics(member) => Ok(Command::Metrics(member, Some(String::new()))),
        }
    }

    /// Parses `--dump`, if it's there.
    pub(crate) fn dump(&mut self) -> bool {
        let dump = self.text() == "--dump";
        self.at += usize::from(dump);
        dump
    }

    /// Parses `--for=3.4`, if it's there.
    pub(crate) fn older(&mut self) -> Result<bool, ParseError> {
        if self.is_done() {
            return Ok(false);
        }
        self.take("--for=3.4", |text| match text {
            "--for=3.4" => Ok(true),
            _ => {
                let message =
                    text!("a data directory can't be exported with {}", format!("{text:?}"));
                Err((message, text!("write --for=3.4 for etcd 3.4, and nothing for etcd 3.5")))
            }
        })
    }

    /// Parses the words after `path`: nothing, `c1`, `events`, `lease` or a moment.
    pub(crate) fn path(&mut self) -> Result<Which, ParseError> {
        if self.is_done() {
            return Ok(Which::Newest);
        }
        self.take(text!("CLIENT or MOMENT"), |text| {
            let remedy = || {
                text!("write path, path c1, path events, path lease, or the moment when the request began")
            };
            match text {
                "events" => return Ok(Which::Events),
                "lease" => return Ok(Which::Lease),
                _ => {}
            }
            if text.bytes().all(|b| b.is_ascii_digit()) {
                let moment = text.parse().map(Which::SentAt);
                return moment.map_err(|_| (text!("there's no moment {}", text), remedy()));
            }
            client(text).map(Which::Of).map_err(|(message, _)| (message, remedy()))
        })
    }
}
