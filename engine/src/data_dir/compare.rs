//! Compares the files of several members: which one to restore from, and whether their databases agree.

use super::{Database, Log, Report, Start};
use crate::base::{Index, Term, Text, ToText};

/// The result of comparing several members' files.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Comparison {
    /// Says which member to restore from, or why that can't be decided.
    pub verdict: Text,
    /// Says in which order to upgrade the members, if each has a whole data directory.
    pub upgrade: Option<Text>,
    /// One row for each member, in the order in which they were given.
    pub rows: Vec<Row>,
}

/// One member in a [`Comparison`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Row {
    pub name: String,
    /// A value for each of [`Comparison::columns`] but the first.
    pub cells: Vec<Text>,
    /// True if this member's database differs from one that should be the same.
    pub differs: bool,
}

impl Comparison {
    /// Compares reports, each with its name. Returns `None` if there are fewer than two, or too many for one cluster.
    pub fn new(reports: &[(&str, &Report)]) -> Option<Comparison> {
        if !(2..=MEMBERS_MAX).contains(&reports.len()) {
            return None;
        }
        let mut clusters = reports.iter().filter_map(|(_, it)| Some(it.log.as_ref()?.cluster));
        let first = clusters.next();
        let is_one_cluster = clusters.all(|cluster| Some(cluster) == first);
        let votes = |report: &Report, agrees: bool| {
            reports.iter().filter(|(_, other)| agreement(report, other) == Some(agrees)).count()
        };
        // each database agrees with itself, so it's an outlier unless more agree with it than don't
        let differs = |it: &Report| is_one_cluster && votes(it, false) >= votes(it, true).max(1);
        let trusted = reports.iter().rev().filter(|(_, it)| is_usable(it) && !differs(it));
        let best = trusted.max_by_key(|(_, it)| progress(it)).map(|(name, _)| name);
        let outliers = reports.iter().filter(|(_, it)| differs(it)).map(|(name, _)| *name);
        let outliers = outliers.collect::<Vec<_>>().join(", ");
        let choice = match best {
            _ if !is_one_cluster => {
                text!("These files are from different clusters, so they can't be compared.")
            }
            Some(name) => {
                text!("Restore from {}. No other intact member has more committed entries.", name)
            }
            None => text!("None of these members is safe to restore from. Use a backup."),
        };
        let verdict = match outliers.is_empty() {
            true => choice,
            false => text!(
                "The databases should be the same, but the hash differs for {}. {}",
                outliers,
                choice
            ),
        };
        let row = |(name, report): &(&str, &Report)| {
            let differs = differs(report);
            Row { name: name.to_string(), cells: cells(report, differs), differs }
        };
        Some(Comparison {
            verdict,
            upgrade: super::upgrade::plan(reports).filter(|_| is_one_cluster),
            rows: reports.iter().map(row).collect(),
        })
    }

    /// Returns the headings of the table.
    pub fn columns() -> Vec<Text> {
        texts![
            "member",
            "last entry",
            "term",
            "committed up to",
            "applied up to",
            "revision",
            "hash",
            "state"
        ]
    }
}

fn database(report: &Report) -> Option<&Database> {
    report.database.as_ref()?.as_ref().ok()
}

/// Returns whether two databases have the same content, or `None` if they needn't have it because one is behind the other.
fn agreement(one: &Report, other: &Report) -> Option<bool> {
    let (one, other) = (database(one)?, database(other)?);
    let is_level = one.consistent.0 == other.consistent.0 || one.revision == other.revision;
    // a compaction changes the hash
    (is_level && one.compacted == other.compacted).then_some(one.hash == other.hash)
}

fn is_usable(report: &Report) -> bool {
    database(report).is_some_and(|it| it.sum != Some(false))
        && !matches!(report.start, Some(Start::Refused(_)))
}

/// Returns how far a member has come. The commit index counts most, because `--force-new-cluster` drops the entries after it.
fn progress(report: &Report) -> (Index, Term, Index) {
    let applied = database(report).map_or(0, |database| database.consistent.0);
    let of_log = |log: &Log| (log.commit.max(applied), log.last_term(), log.last);
    report.log.as_ref().filter(|log| log.is_whole).map_or((applied, 0, 0), of_log)
}

fn cells(report: &Report, differs: bool) -> Vec<Text> {
    let log = report
        .log
        .as_ref()
        .map(|log| [log.last, log.last_term(), log.commit].map(|it| it.to_text()));
    let database = database(report)
        .map(|it| [it.consistent.0.to_text(), it.revision.to_text(), it.hash.to_text()]);
    let state = match (differs, is_usable(report)) {
        (true, _) => text!("hash differs"),
        (false, true) => text!("intact"),
        (false, false) => text!("unusable"),
    };
    let known =
        [log, database].into_iter().flat_map(|it| it.unwrap_or(["-", "-", "-"].map(Text::from)));
    known.chain([state]).collect()
}

const MEMBERS_MAX: usize = 32;
