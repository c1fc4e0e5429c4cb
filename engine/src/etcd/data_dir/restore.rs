//! Which of several members or backups to restore from. Indexes only mean something within one history, and a restore begins a
//! new one with the same IDs. So files are only ranked once their rows show that they share their history.

use super::{Database, Log, Report, Start, compare::Named};
use crate::base::{Index, Outcome, Term, Text, Verdict};

/// Returns whether two databases have the same data as far as both have come, or `None` if they have no revision in common.
pub(super) fn agreement(one: &Report, other: &Report) -> Option<bool> {
    let (one, other) = (one.readable()?, other.readable()?);
    let is_level = one.consistent.0 == other.consistent.0 || one.revision == other.revision;
    // a compaction changes the hash
    if is_level && one.compacted == other.compacted {
        return Some(one.hash == other.hash);
    }
    let theirs = |at| other.sums.binary_search_by_key(at, |(at, _)| *at).ok();
    let mut common =
        one.sums.iter().filter_map(|(at, sum)| Some(other.sums[theirs(at)?].1 == *sum));
    let first = common.next()?;
    Some(first && common.all(|is_same| is_same))
}

pub(super) fn is_usable(report: &Report) -> bool {
    let is_own = |id| id == 0 || report.log.as_ref().is_none_or(|log| log.node == id);
    let is_accused =
        |it: &Database| it.alarms.iter().any(|(id, kind)| *kind == "CORRUPT" && is_own(*id));
    report.readable().is_some_and(|it| it.sum != Some(false) && !is_accused(it))
        && !report.is_empty()
        && !matches!(report.start, Some(Start::Refused(_)))
}

/// Returns how far a member has come. The commit index counts most, because `--force-new-cluster` drops the entries after it.
fn progress(report: &Report) -> (Index, Term, Index) {
    let applied = report.readable().map_or(0, |database| database.consistent.0);
    let of_log = |log: &Log| (log.commit.max(applied), log.last_term(), log.last);
    report.log.as_ref().filter(|log| log.is_whole).map_or((applied, 0, 0), of_log)
}

/// Returns true if two files may be from the same cluster.
fn is_related(one: &Report, other: &Report) -> bool {
    let rows = one.readable().zip(other.readable()).map(|(a, b)| (&a.members, &b.members));
    match (one.log.as_ref().zip(other.log.as_ref()), rows) {
        (Some((a, b)), _) => a.cluster == b.cluster,
        (None, Some((a, b))) => {
            a.is_empty() || b.is_empty() || a.iter().any(|a| b.iter().any(|b| a.id == b.id))
        }
        (None, None) => true,
    }
}

/// Says why some of these files can't be ranked at all.
pub(super) fn obstacle(reports: &[Named<'_>]) -> Option<Text> {
    let mut pairs = reports.iter().flat_map(|one| reports.iter().map(move |other| (one, other)));
    pairs.find_map(|((name, one), (other_name, other))| {
        let both = one.readable().zip(other.readable());
        let newer = both.filter(|(a, b)| a.revision > b.revision);
        if let Some((a, b)) = newer.filter(|(a, b)| a.consistent.0 < b.consistent.0) {
            Some(text!(
                "{} has a higher revision than {} ({} against {}), but has applied fewer entries. So there was a restore between them, or they're from different clusters. Choose by the time at which they were saved.",
                name, other_name, a.revision, b.revision
            ))
        } else {
            (!is_related(one, other)).then(|| {
                text!("{} and {} are from different clusters, or from before and after a restore, so they can't be compared.", name, other_name)
            })
        }
    })
}

/// Says which of the trusted members to restore from.
fn choose(trusted: &[&Named<'_>], missing: Option<&Text>) -> (Outcome, Text) {
    let Some((name, best)) = trusted.iter().rev().max_by_key(|(_, it)| progress(it)) else {
        let advice = text!("None of these members is safe to restore from. Use a backup.");
        return (Outcome::Problem, advice);
    };
    let is_stranger =
        |it: &Report| agreement(best, it).is_none() && (best.log.is_none() || it.log.is_none());
    let doubt = if let Some((other, _)) = trusted.iter().find(|(_, it)| is_stranger(it)) {
        text!(
            "{} and {} have no revision in common, so nothing shows that one continues the other. Choose by the time at which they were saved.",
            name,
            other
        )
    } else if let Some(missing) = missing {
        text!(
            "{} Of the files here, {} has the most committed entries, but a missing member may have more.",
            missing,
            name
        )
    } else {
        let advice =
            text!("Restore from {}. No other intact member has more committed entries.", name);
        return (Outcome::NothingFound, advice);
    };
    (Outcome::CantTell, doubt)
}

/// Returns the verdict. `differs` has a value for each report, and `missing` says which members aren't among them.
pub(super) fn verdict(reports: &[Named<'_>], differs: &[bool], missing: Option<&Text>) -> Verdict {
    let those =
        |wanted: bool| reports.iter().zip(differs).filter(move |it| *it.1 == wanted).map(|it| it.0);
    let trusted: Vec<&Named<'_>> = those(false).filter(|(_, it)| is_usable(it)).collect();
    let (mut outcome, mut sentence) = match obstacle(reports) {
        Some(obstacle) => (Outcome::CantTell, obstacle),
        None if trusted.is_empty()
            && let Some((name, _)) = reports.iter().find(|(_, it)| it.can_rebuild()) =>
        {
            let advice = text!(
                "No database here is safe to restore from, but {} can rebuild its database from its log. Try that before a backup.",
                name
            );
            (Outcome::Problem, advice)
        }
        None => choose(&trusted, missing),
    };
    let outliers = those(true).map(|(name, _)| *name).collect::<Vec<_>>().join(", ");
    if !outliers.is_empty() {
        outcome = Outcome::Problem;
        sentence = text!(
            "The databases should be the same, but the hash differs for {}. {}",
            outliers,
            sentence
        );
    }
    let checked = texts![
        "the IDs of the cluster and its members",
        "the order of indexes and revisions",
        "the data of common revisions"
    ];
    let unchecked =
        texts!["members and backups that weren't opened", "writes after these copies were made"];
    Verdict::new(outcome, sentence, checked, unchecked)
}
