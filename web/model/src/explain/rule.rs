//! The rule behind a decision and the sources that describe it, independent of any language.

use super::compare::Compared;
use engine::{
    base::Release,
    etcd::server::{self, ReadMode},
};
use std::fmt;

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
/// first), and the name under which `sources.txt` has its sources.
pub(super) type Parts = (Rule, Vec<Compared>, &'static str);

/// Returns a decision under the rule with this name.
pub(super) fn by_rule(name: &'static str, compared: Vec<Compared>) -> Parts {
    (Rule::Of(name), compared, name)
}

/// The table that `cargo xtask sources` makes from `sources.txt`, `steps.txt` and `moved.txt`. It has three kinds of lines:
///
/// - `@work;addresses` begins a repository or a paper. A repository has an address for each release.
/// - `/file` begins a file.
/// - `function;names;distances` is a function or a section, with the names that cite it. Each release has the distance in lines
///   from its previous function of this file. `-` means that the release is left out, and an empty or missing distance repeats
///   the one to its left.
const PLACES: &str = include_str!("places.txt");

/// Returns the sources of a rule or of a story's step, as they are in this release. What the release doesn't have is left out.
pub fn sources(name: &str, release: &Release) -> Vec<Source> {
    let column = Release::ALL.iter().filter(|older| **older < release).count();
    let mut found = Vec::new();
    let mut at = Source { work: "", address: "", file: "", symbol: "", line: 0 };
    for row in PLACES.lines() {
        let mut cells = row.split(';');
        let mut cell = || cells.next().unwrap_or_default();
        let (first, second, distances) = (cell(), cell(), cell());
        if let Some(work) = first.strip_prefix('@') {
            (at.work, at.address) = (work, second.split(' ').nth(column).unwrap_or_default());
        } else if let Some(file) = first.strip_prefix('/') {
            (at.file, at.line) = (file, 0);
        } else if let Some(distance) = distance(distances, column) {
            (at.symbol, at.line) = (first, at.line + distance);
            if second.split(' ').any(|cited| cited == name) {
                found.push(at);
            }
        }
    }
    found
}

/// Reads one release's distance from a row of [`PLACES`].
fn distance(distances: &str, column: usize) -> Option<i64> {
    let mut cells = distances.split(',');
    let (mut distance, mut cell) = (0, "");
    for _ in 0..=column {
        cell = cells.next().unwrap_or_default();
        distance = cell.parse().unwrap_or(distance);
    }
    (cell != "-").then_some(distance)
}

/// Where to read more: a function in one release, or a section of the Raft paper (extended version) or of Ongaro's thesis.
/// Function names and section numbers are the same in every language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Source {
    work: &'static str,
    /// The repository and the tag. A paper has neither these nor a file.
    address: &'static str,
    file: &'static str,
    symbol: &'static str,
    line: i64,
}

impl Source {
    /// Returns the address of the function's line. A section has none.
    pub fn url(&self) -> Option<String> {
        let Source { address, file, line, .. } = self;
        (!file.is_empty()).then(|| format!("https://github.com/etcd-io/{address}/{file}#L{line}"))
    }
}

/// `etcd-io/raft raft.go · stepLeader`, or `Raft paper §5.2`.
impl fmt::Display for Source {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Source { work, file: "", symbol, .. } => write!(f, "{work} §{symbol}"),
            Source { work, file, symbol, .. } => write!(f, "{work} {file} · {symbol}"),
        }
    }
}
