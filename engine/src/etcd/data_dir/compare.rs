//! Compares the files of several members: which one to restore from, and whether their databases agree.

use super::{
    Report,
    restore::{self, agreement, is_usable, obstacle},
    upgrade::plan,
};
use crate::base::{Text, ToText, Verdict};

/// A report with the name of its folder or file.
pub(super) type Named<'a> = (&'a str, &'a Report);

/// The result of comparing several members' files.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Comparison {
    /// Which member to restore from, and then how to upgrade, if there's a data directory.
    pub verdicts: Vec<Verdict>,
    /// The sentence of the first verdict.
    pub verdict: Text,
    /// The sentence of the second verdict.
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
        let is_comparable = obstacle(reports).is_none();
        let votes = |report: &Report, agrees: bool| {
            reports.iter().filter(|(_, other)| agreement(report, other) == Some(agrees)).count()
        };
        // each database agrees with itself, so it's an outlier unless more agree with it than don't
        let differs =
            |(_, it): &Named<'_>| is_comparable && votes(it, false) >= votes(it, true).max(1);
        let differs: Vec<bool> = reports.iter().map(differs).collect();
        let missing = missing(reports);
        let restore = restore::verdict(reports, &differs, missing.as_ref());
        let plan = is_comparable.then(|| plan(reports, differs.contains(&true), missing)).flatten();
        let row = |((name, report), differs): (&Named<'_>, bool)| Row {
            name: name.to_string(),
            cells: cells(report, differs),
            differs,
        };
        Some(Comparison {
            verdict: restore.sentence().clone(),
            upgrade: plan.as_ref().map(|plan| plan.sentence().clone()),
            verdicts: [restore].into_iter().chain(plan).collect(),
            rows: reports.iter().zip(differs).map(row).collect(),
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

/// Says which members of the cluster have no whole data directory here, if any have none.
pub(super) fn missing(reports: &[Named<'_>]) -> Option<Text> {
    let commit = |it: &Report| it.log.as_ref().map(|log| log.commit);
    let known = reports.iter().filter_map(|(_, it)| Some((*it, &it.members.as_ref()?[1])));
    let (newest, members) = known.max_by_key(|(it, _)| commit(it))?;
    let is_here =
        |id: &u64| reports.iter().any(|(_, it)| it.database.is_some() && it.id() == Some(*id));
    let absent: Vec<u64> = members.keys().copied().filter(|id| !is_here(id)).collect();
    let (all, names) = (members.len(), newest.names(absent.iter().copied()));
    let checked = all - absent.len();
    (!absent.is_empty()).then(|| {
        text!(
            "{} of {} members {1:was|were} checked. Files are missing for {}.",
            checked,
            all,
            names
        )
    })
}

fn cells(report: &Report, differs: bool) -> Vec<Text> {
    let log = report
        .log
        .as_ref()
        .map(|log| [log.last, log.last_term(), log.commit].map(|it| it.to_text()));
    let database = report
        .readable()
        .map(|it| [it.consistent.0.to_text(), it.revision.to_text(), it.hash.to_text()]);
    let state = match (differs, is_usable(report)) {
        (true, _) => text!("hash differs"),
        (false, true) => text!("intact"),
        (false, false) if report.is_empty() => text!("empty"),
        (false, false) => text!("unusable"),
    };
    let known =
        [log, database].into_iter().flat_map(|it| it.unwrap_or(["-", "-", "-"].map(Text::from)));
    known.chain([state]).collect()
}

const MEMBERS_MAX: usize = 32;
