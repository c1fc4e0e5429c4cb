//! The rule behind a decision and the sources that describe it, independent of any language.

use super::compare::Compared;
use engine::server::{self, ReadMode};
use std::{fmt, sync::OnceLock};

/// The rule behind a decision. Every language has a title and a sentence for each rule: `text/en/rules.txt`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Rule {
    /// A rule by its name in that file. It's mostly the name of the engine's decision.
    Of(&'static str),
    /// A safety rule was switched. The words of this safety rule say what it does.
    Switched { rule: server::Rule, on: bool },
    /// The way in which reads are served was changed.
    Reads(ReadMode),
}

/// What each subject's file returns for a decision: the rule, the values (those that decided come
/// first), and the sources.
pub(super) type Parts = (Rule, Vec<Compared>, &'static [Cite]);

/// Returns a decision under the rule with this name. The rule's sources are in `sources.txt`.
pub(super) fn by_rule(name: &'static str, compared: Vec<Compared>) -> Parts {
    (Rule::Of(name), compared, sources(name))
}

/// Returns the sources that describe a rule.
pub fn sources(name: &str) -> &'static [Cite] {
    static ALL: OnceLock<Vec<(&str, Vec<Cite>)>> = OnceLock::new();
    let all = ALL.get_or_init(|| {
        let lines = include_str!("sources.txt").lines();
        let rules = lines.filter_map(|line| line.split_once(" = "));
        rules.map(|(name, all)| (name, all.split(" | ").filter_map(Cite::read).collect())).collect()
    });
    all.iter().find(|(of, _)| *of == name).map_or(&[], |(_, cites)| cites)
}

/// Where to read more. Function names and section numbers are the same in every language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cite {
    /// A section of the Raft paper (extended version).
    Paper(&'static str),
    /// A section of Ongaro's thesis.
    Thesis(&'static str),
    /// A file of go.etcd.io/raft and a function in it.
    Raft(&'static str, &'static str),
    /// A file of etcd and a function in it.
    Etcd(&'static str, &'static str),
    /// A file of bbolt, etcd's database, and a function in it.
    Bbolt(&'static str, &'static str),
}

impl Cite {
    /// Reads a source from a text such as `paper 5.2` or `raft raft.go stepLeader`.
    fn read(text: &'static str) -> Option<Cite> {
        let (kind, rest) = text.split_once(' ')?;
        let place = rest.split_once(' ');
        match kind {
            "paper" => Some(Cite::Paper(rest)),
            "thesis" => Some(Cite::Thesis(rest)),
            "raft" => place.map(|(file, symbol)| Cite::Raft(file, symbol)),
            "etcd" => place.map(|(file, symbol)| Cite::Etcd(file, symbol)),
            "bbolt" => place.map(|(file, symbol)| Cite::Bbolt(file, symbol)),
            _ => None,
        }
    }
}

/// `etcd-io/raft raft.go · stepLeader`.
impl fmt::Display for Cite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Cite::Paper(section) => write!(f, "Raft paper §{section}"),
            Cite::Thesis(section) => write!(f, "Raft thesis §{section}"),
            Cite::Raft(file, symbol) => write!(f, "etcd-io/raft {file} · {symbol}"),
            Cite::Etcd(file, symbol) => write!(f, "etcd {file} · {symbol}"),
            Cite::Bbolt(file, symbol) => write!(f, "etcd-io/bbolt {file} · {symbol}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_source_can_be_read() {
        for line in include_str!("sources.txt").lines().filter(|line| line.contains(" = ")) {
            let (name, all) = line.split_once(" = ").expect("a name");
            assert_eq!(sources(name).len(), all.split(" | ").count(), "{line}");
        }
        assert_eq!(sources("VoteRejected")[0].to_string(), "etcd-io/raft raft.go · Step");
    }
}
