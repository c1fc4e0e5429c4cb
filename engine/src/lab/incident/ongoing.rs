//! Finds the trouble that no event explains: peers that stay out of reach, warnings that repeat, and lines that only show that
//! something happened. People often copy a log long after the fault began.

use super::{Cause, Finding, Incident, Kind, Line, shifted};
use crate::base::stable_sort::Order;
use std::{cmp::Reverse, collections::BTreeMap};

/// Returns the findings that the others leave out, the most frequent ones first.
pub(super) fn findings(incident: &Incident) -> Vec<Finding> {
    let mut groups: BTreeMap<(usize, Option<usize>, &str), Vec<usize>> = BTreeMap::new();
    for at in worrying(incident) {
        let line = &incident.lines[at];
        let subject = if matches!(line.kind, Kind::PeerDown | Kind::PeerClosed | Kind::PeerSilent) {
            (line.member, None, line.peer())
        } else if matches!(line.kind, Kind::Warning | Kind::Unpublished) {
            (line.member, line.entry, "")
        } else {
            continue;
        };
        if groups.len() < GROUPS_MAX || groups.contains_key(&subject) {
            groups.entry(subject).or_default().push(at);
        }
    }
    let mut groups: Vec<Vec<usize>> = groups.into_values().collect();
    groups.order_by_key(|lines| Reverse(lines.len()));
    let found = groups.iter().filter_map(|lines| finding(incident, lines)).take(FINDINGS_MAX);
    let has_no_cause = causes(incident).all(|it| it.cause == Cause::Stopped);
    found.chain(unexplained(incident).filter(|_| has_no_cause)).chain(loops(incident)).collect()
}

/// Returns the earlier findings that may explain other lines. Raft doesn't compare clocks, so their difference explains none.
fn causes(incident: &Incident) -> impl Iterator<Item = &Finding> {
    incident.findings.iter().filter(|it| it.cause != Cause::ClockDrift)
}

/// Returns a finding for each line that's routine once, but shows a loop if it keeps coming.
fn loops(incident: &Incident) -> impl Iterator<Item = Finding> {
    let lines = &incident.lines;
    let mut groups: BTreeMap<(usize, &str, &str), Vec<usize>> = BTreeMap::new();
    for (at, line) in lines.iter().enumerate() {
        let (what, peer) = match line.rule {
            Some(rule @ "VoteIgnored") => (rule, line.word_after(" from ").unwrap_or_default()),
            Some("SnapshotSending" | "SnapshotReceiving") => (line.message.as_str(), line.peer()),
            _ => continue,
        };
        // a snapshot without a peer is a backup
        if !peer.is_empty() || line.rule == Some("SnapshotReceiving") {
            groups.entry((line.member, what, peer)).or_default().push(at);
        }
    }
    let found = groups.into_iter().filter_map(|((member, _, peer), group)| {
        let is_close = |it: &&[usize]| lines[it[2]].at < shifted(lines[it[0]].at, LOOP_SECONDS);
        let evidence = group.windows(3).rfind(is_close)?.to_vec();
        let name = incident.members[member].name.as_str();
        let subject = if peer.is_empty() { name.into() } else { incident.name_of(peer) };
        let sentence = if lines[evidence[0]].rule == Some("VoteIgnored") {
            text!("{} kept asking for votes while {} had a leader, so it didn't hear from that leader.", subject, name)
        } else {
            text!("{} needed one snapshot after another to catch up.", subject)
        };
        Some(Finding::new(Cause::Warned, Some(member), sentence, lines, evidence))
    });
    found.take(FINDINGS_MAX)
}

/// Returns the lines that report trouble, without those that every start and every shutdown has.
pub(super) fn worrying(incident: &Incident) -> Vec<usize> {
    let count = incident.members.len();
    // each member's lines about peers that it hasn't met since its start, and about its own registration
    let mut waiting: Vec<Option<Start<'_>>> = vec![None; count];
    let (mut is_stopping, mut found) = (vec![false; count], Vec::new());
    let mut is_over = vec![false; incident.lines.len()];
    for (at, line) in incident.lines.iter().enumerate() {
        let start = &mut waiting[line.member];
        let is_about_itself = matches!(line.kind, Kind::Published | Kind::Unpublished);
        let subject = if is_about_itself { "self" } else { line.peer() };
        if line.kind == Kind::Started {
            (*start, is_stopping[line.member]) = (Some(BTreeMap::new()), false);
        } else if let Some(start) = start.as_mut().filter(|it| it.len() < GROUPS_MAX) {
            if matches!(line.kind, Kind::PeerActive | Kind::Published) {
                let before = start.insert(subject, None).flatten().unwrap_or_default();
                before.into_iter().for_each(|at| is_over[at] = true);
            } else if matches!(line.kind, Kind::PeerDown | Kind::Unpublished)
                && let Some(lines) = start.entry(subject).or_insert_with(|| Some(Vec::new()))
            {
                lines.push(at);
            }
        }
        is_stopping[line.member] |= matches!(line.kind, Kind::Signal | Kind::Removed);
        if line.is_worrying() && !is_stopping[line.member] {
            found.push(at);
        }
    }
    found.retain(|at| !is_over[*at]);
    found
}

/// The lines that wait for each peer. `None` once it has answered.
type Start<'a> = BTreeMap<&'a str, Option<Vec<usize>>>;

/// Returns the finding for one member's lines about the same thing.
fn finding(incident: &Incident, group: &[usize]) -> Option<Finding> {
    let (lines, first, last) = (&incident.lines, *group.first()?, *group.last()?);
    let line = &lines[last];
    let (peer, name) = (line.peer(), &incident.members[line.member].name);
    let mut evidence = vec![first, last];
    evidence.dedup();
    if matches!(line.kind, Kind::Warning | Kind::Unpublished) || peer.is_empty() {
        let sentence = Cause::Warned.sentence(name, line);
        return Some(Finding::new(Cause::Warned, Some(line.member), sentence, lines, evidence));
    }
    let member = incident.member_with(peer);
    let is_about = |it: &Finding| {
        (member.is_some() && it.member == member)
            || it.evidence.iter().any(|at| lines[*at].peer() == peer)
    };
    if causes(incident).any(is_about) {
        return None;
    }
    let is_back =
        |it: &Line| it.member == line.member && it.kind == Kind::PeerActive && it.peer() == peer;
    let (cause, member, name) = match lines[last..].iter().any(is_back) {
        true => (Cause::Warned, Some(line.member), name.clone()),
        false => (Cause::PeerDown, member, incident.name_of(peer)),
    };
    // the error says why
    let best = group.iter().map(|at| &lines[*at]).rfind(|it| !it.field("error").is_empty());
    Some(Finding::new(cause, member, cause.sentence(&name, best.unwrap_or(line)), lines, evidence))
}

/// Returns the last line that shows a lost leader, although the lines around it don't.
fn unexplained(incident: &Incident) -> Option<Finding> {
    let is_loss = |it: &Line| {
        matches!(it.kind, Kind::LostLeader | Kind::SteppedDown)
            || it.message.contains(" changed leader ")
    };
    let at = incident.lines.iter().rposition(is_loss)?;
    let (line, cause) = (&incident.lines[at], Cause::Unknown);
    let name = &incident.members[line.member].name;
    let sentence = text!("{} {}", Cause::Warned.sentence(name, line), cause.sentence(name, line));
    Some(Finding::new(cause, Some(line.member), sentence, &incident.lines, vec![at]))
}

/// Three such lines within this time are a loop.
const LOOP_SECONDS: i64 = 900;
const GROUPS_MAX: usize = 500;
const FINDINGS_MAX: usize = 12;
