//! Finds each time that the cluster lost its leader, and looks for the cause in the lines around it.

use super::{Cause, Finding, Incident, Kind, Line, shifted};
use crate::base::stable_sort::Order;
use crate::base::{SmallSet, Term, Time};
use std::ops::Range;

/// The end of one leadership. Lines are given by their indexes.
struct Loss<'a> {
    leader: &'a str,
    /// The time at which this leader was elected, or 0 if the logs begin later.
    since: Time,
    /// The line in which a member misses the leader.
    missed: Option<usize>,
    /// The line that announces the next leader.
    elected: Option<usize>,
}

/// Returns a finding for each of the last leaders that were lost.
pub(super) fn findings(incident: &Incident) -> Vec<Finding> {
    let losses = losses(incident);
    losses.iter().rev().take(LOSSES_MAX).filter_map(|loss| explain(incident, loss)).collect()
}

fn losses(incident: &Incident) -> Vec<Loss<'_>> {
    let (mut losses, mut leader, mut since) = (Vec::new(), None, Time(0));
    let mut term: Term = 0;
    // a single member may miss a leader that's fine, so each member has its own line
    let mut missed: Vec<Option<usize>> = vec![None; incident.members.len()];
    for (at, line) in incident.lines.iter().enumerate() {
        if leader.is_none() {
            leader = line.word_after(" lost leader ").or_else(|| line.word_after(" leader from "));
        }
        if line.kind == Kind::LostLeader && line.word_after(" lost leader ") == leader {
            missed[line.member] = Some(at);
        }
        let Some(next) = line.leader() else { continue };
        if line.term() > term {
            let last = missed[line.member].or(missed.iter().flatten().max().copied());
            if let Some(leader) = leader {
                losses.push(Loss { leader, since, missed: last, elected: Some(at) });
            }
            missed.fill(None);
            (leader, term, since) = (Some(next), line.term(), line.at);
        }
        missed[line.member] = None;
    }
    if let (Some(leader), Some(last)) = (leader, missed.iter().flatten().max()) {
        let at = incident.lines[*last].at;
        let before = &incident.lines[incident.between(shifted(at, -NEAR), at)];
        let is_closed = |line: &Line| line.kind == Kind::PeerClosed && line.peer() == leader;
        let has_resigned = incident.member_with(leader).is_some_and(|own| missed[own].is_some());
        if has_resigned || missed.iter().flatten().count() > 1 || before.iter().any(is_closed) {
            losses.push(Loss { leader, since, missed: Some(*last), elected: None });
        }
    }
    losses
}

fn explain(incident: &Incident, loss: &Loss<'_>) -> Option<Finding> {
    let lines = &incident.lines;
    let noticed = loss.missed.or(loss.elected)?;
    let (cause, signs) = cause(incident, loss, noticed);
    let (name, best) = (incident.name_of(loss.leader), &lines[*signs.first().unwrap_or(&noticed)]);
    let member = incident.member_with(loss.leader);
    // a handshake fails at both ends, and either may log it
    let subject =
        if cause == Cause::Certificate { &incident.members[best.member].name } else { &name };
    let has_ended = lines[noticed..].iter().all(|line| Some(line.member) != member);
    // a line that was cut may have lost the error of a connection
    let is_silent = has_ended && loss.missed.is_some() && !lines.iter().any(|line| line.is_cut);
    let why = match (cause, member) {
        (Cause::Unknown, None) => text!("Add the log of {} to see why.", name),
        // a connection to a frozen process stays open and may log nothing, but a log that was filtered looks the same
        (Cause::Unknown, Some(_)) if is_silent => text!(
            "Its log ends, and no line shows that it closed its connections. If no lines were left out, it froze, was cut off, or its machine went away."
        ),
        _ => cause.sentence(subject, best),
    };
    let then = match loss.elected.map(|at| &lines[at]) {
        Some(line) => {
            text!("{} became the leader in term {}.", incident.name_of(line.leader()?), line.term())
        }
        None => text!("The logs end without a new leader."),
    };
    let sentence = text!("The cluster lost its leader, {}. {} {}", name, why, then);
    let at = best.at.min(lines[noticed].at);
    let mut evidence: Vec<usize> =
        signs.into_iter().chain(loss.missed).chain(loss.elected).collect();
    evidence.order();
    evidence.dedup();
    Some(Finding { cause, member, is_leader_lost: true, at, sentence, evidence })
}

/// Returns the cause of a loss and the lines that show it, the best one first.
fn cause(incident: &Incident, loss: &Loss<'_>, noticed: usize) -> (Cause, Vec<usize>) {
    let (lines, own) = (&incident.lines, incident.member_with(loss.leader));
    let at = lines[noticed].at;
    // if no member missed the leader, all of them were down, and that may have been long ago
    let from = if loss.missed.is_some() { shifted(at, -NEAR).max(loss.since) } else { loss.since };
    let (before, around) =
        (incident.between(from, shifted(at, 1)), incident.between(from, shifted(at, NEAR)));
    let is_own = |line: &Line| Some(line.member) == own;
    let find = |range: &Range<usize>, fits: &dyn Fn(&Line) -> bool| {
        range.clone().find(|at| fits(&lines[*at]))
    };
    let logged =
        |range: &Range<usize>, kind: Kind| find(range, &|line| is_own(line) && line.kind == kind);
    let about_leader = |range: &Range<usize>, kind: Kind| {
        find(range, &|line| line.kind == kind && line.peer() == loss.leader)
    };
    let just_before = incident.between(shifted(at, -2).max(loss.since), shifted(at, 1));
    let transfer = find(&just_before, &|line| line.kind == Kind::Transfer);
    // the leader's next lines show whether it's still the same process
    let next = find(&(noticed..lines.len()), &is_own);
    let awake =
        next.map_or(0..0, |next| incident.between(lines[next].at, shifted(lines[next].at, 2)));
    // the first start may be in this period too, and a line that's cut may have no time
    let restart = find(&before, &|line| is_own(line) && line.rule == Some("Restarted"));
    let restart = restart.or(logged(&awake, Kind::Started).filter(|at| !lines[*at].is_cut));
    let is_running = restart.is_none() && next.is_some_and(|next| around.contains(&next));
    let closed = about_leader(&before, Kind::PeerClosed).filter(|_| !is_running);
    let is_peer_tls =
        |line: &Line| line.kind == Kind::Certificate && !line.message.contains("client");
    let timeout = about_leader(&around, Kind::PeerSilent);
    // stepping down only shows that the majority was silent; the leader's connections show why
    let stepped_down = logged(&around, Kind::SteppedDown);
    let deserted = stepped_down.and_then(|at| deserted(incident, before.start..at, own));
    let cut = timeout.or(logged(&around, Kind::PeerSilent));
    let candidates = [
        (Cause::Removed, logged(&around, Kind::Removed), None),
        (Cause::Fatal, logged(&before, Kind::Fatal), closed),
        (Cause::Stopped, logged(&before, Kind::Signal), transfer),
        (Cause::HandedOver, transfer, None),
        (Cause::ProcessEnded, closed.or(restart), restart),
        (Cause::SlowDisk, logged(&around, Kind::SlowDisk).or(logged(&awake, Kind::SlowDisk)), None),
        (Cause::Certificate, find(&before, &is_peer_tls), None),
        (Cause::Stalled, logged(&awake, Kind::LateHeartbeat), timeout),
        (Cause::Deserted, deserted.and(stepped_down), deserted),
        (Cause::CutOff, cut.and(stepped_down), cut),
        (Cause::Stalled, logged(&before, Kind::LateHeartbeat), None),
        (Cause::Unheard, next.filter(|_| is_running), timeout),
        (Cause::Silent, timeout.filter(|_| own.is_some()), None),
    ];
    let found = candidates.into_iter().find(|(_, sign, _)| sign.is_some());
    let (cause, sign, more) = found.unwrap_or((Cause::Unknown, timeout, None));
    (cause, sign.into_iter().chain(more).collect())
}

/// Returns the last line in which a peer closes its connection to a leader, if most of its peers did.
fn deserted(incident: &Incident, before: Range<usize>, leader: Option<usize>) -> Option<usize> {
    let (mut peers, mut ended, mut last) = (SmallSet::new(), SmallSet::new(), None);
    for (at, line) in incident.lines[..before.end].iter().enumerate() {
        if Some(line.member) != leader || line.peer().is_empty() || peers.len() > PEERS_MAX {
            continue;
        }
        if line.kind == Kind::PeerActive {
            peers.insert(line.peer());
            ended.remove(line.peer());
        } else if line.kind == Kind::PeerClosed {
            peers.insert(line.peer());
            ended.insert(line.peer());
            last = Some(at).filter(|at| before.contains(at));
        }
    }
    last.filter(|_| 2 * ended.len() > peers.len().max(2))
}

const PEERS_MAX: usize = 32;
/// A cause is at most this many seconds away from the election. etcd's connections time out after 5.
const NEAR: i64 = 15;
/// The most losses that are explained.
const LOSSES_MAX: usize = 30;
