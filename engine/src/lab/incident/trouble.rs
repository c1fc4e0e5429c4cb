//! Finds what went wrong apart from lost leaders: alarms, fatal errors, certificates, slow disks and lost followers.

use super::{Cause, Finding, Incident, Kind, Line, shifted};
use crate::lab::insight::spans::MemberState;

/// Returns one finding for each cause and member, unless the findings about lost leaders have it already.
pub(super) fn findings(incident: &Incident) -> Vec<Finding> {
    let (mut found, mut checks): (Vec<Finding>, usize) = (Vec::new(), 0);
    let mut subjects: Vec<(Cause, String)> = Vec::new();
    for (at, line) in incident.lines.iter().enumerate() {
        let Some(cause) = cause(line.kind).filter(|it| *it != Cause::Warned) else { continue };
        let is_about_peer = matches!(line.kind, Kind::PeerClosed | Kind::PeerSilent);
        let (member, name) = match is_about_peer {
            true => (incident.member_with(line.peer()), incident.name_of(line.peer())),
            false => (Some(line.member), incident.members[line.member].name.clone()),
        };
        // every member logs an alarm
        let is_alarm = matches!(cause, Cause::NoSpace | Cause::Corrupt);
        let subject = (cause, if is_alarm { String::new() } else { name.clone() });
        if let Some(known) = subjects.iter().position(|known| *known == subject) {
            let evidence = &mut found[known].evidence;
            // the first two lines, and the last one
            evidence.truncate(2);
            evidence.push(at);
            continue;
        }
        if found.len() == FINDINGS_MAX || is_explained(incident, cause, member, line) {
            continue;
        }
        checks += usize::from(is_about_peer);
        if is_about_peer && (checks > CHECKS_MAX || !is_peer_at_fault(incident, member, line)) {
            continue;
        }
        let sentence = match member.is_none() && cause == Cause::ProcessEnded {
            true => text!(
                "The process of {} ended. Add its log to see whether it was stopped, killed or crashed.",
                name
            ),
            false => cause.sentence(&name, line),
        };
        found.push(Finding::new(cause, member, sentence, &incident.lines, vec![at]));
        subjects.push(subject);
    }
    found.iter_mut().for_each(|finding| add_disarming(incident, finding));
    for finding in found.iter_mut().filter(|it| it.cause == Cause::Overloaded) {
        super::slow::explain(incident, finding);
    }
    found.extend(without_quorum(incident));
    found
}

pub(super) fn cause(kind: Kind) -> Option<Cause> {
    Some(match kind {
        Kind::Signal => Cause::Stopped,
        Kind::Fatal => Cause::Fatal,
        Kind::Removed => Cause::Removed,
        Kind::PeerClosed => Cause::ProcessEnded,
        Kind::PeerSilent => Cause::Unreachable,
        Kind::SlowDisk => Cause::SlowDisk,
        Kind::LateHeartbeat | Kind::SlowApply => Cause::Overloaded,
        Kind::NoSpace => Cause::NoSpace,
        Kind::Corrupt => Cause::Corrupt,
        Kind::Certificate => Cause::Certificate,
        Kind::OtherCluster => Cause::OtherCluster,
        Kind::ClockDrift => Cause::ClockDrift,
        Kind::PeerDown | Kind::Unpublished | Kind::Warning => Cause::Warned,
        Kind::Started
        | Kind::PeerActive
        | Kind::Published
        | Kind::Stopped
        | Kind::Became(_)
        | Kind::Elected
        | Kind::LostLeader
        | Kind::SteppedDown
        | Kind::Transfer
        | Kind::Disarmed
        | Kind::Other => return None,
    })
}

/// Returns true if a line is only a symptom of the way in which this member lost its leadership.
fn is_explained(incident: &Incident, cause: Cause, member: Option<usize>, line: &Line) -> bool {
    let is_symptom = matches!(cause, Cause::ProcessEnded | Cause::Unreachable | Cause::Overloaded);
    incident.findings.iter().any(|finding| {
        let last = finding.evidence.last().map_or(finding.at, |at| incident.lines[*at].at);
        let is_near = (shifted(finding.at, -NEAR)..shifted(last, NEAR)).contains(&line.at);
        finding.member == member && is_near && (is_symptom || finding.cause == cause)
    })
}

/// Returns true if most members that were running lost their connection to this peer, and the peer's own log gives no reason. A
/// member that's cut off or frozen blames all of its peers.
fn is_peer_at_fault(incident: &Incident, peer: Option<usize>, line: &Line) -> bool {
    let near = &incident.lines[incident.between(shifted(line.at, -NEAR), shifted(line.at, NEAR))];
    let has_reason = |it: &Line| {
        Some(it.member) == peer && matches!(it.kind, Kind::Signal | Kind::Fatal | Kind::Removed)
    };
    let id = line.peer();
    let mut agrees = vec![false; incident.members.len()];
    for other in near.iter().filter(|it| it.kind == line.kind && it.peer() == id) {
        agrees[other.member] = true;
    }
    let others = incident.members.iter().enumerate().filter(|(at, _)| Some(*at) != peer);
    let running = others.filter(|(_, member)| member.last >= shifted(line.at, -1)).count();
    // a connection also breaks if something between two running members resets it
    let later = || near.iter().filter(|it| Some(it.member) == peer && it.at >= line.at);
    let is_alive = later().next().is_some() && later().all(|it| it.kind != Kind::Started);
    let is_reset = is_alive && line.kind == Kind::PeerClosed;
    !id.is_empty()
        && 2 * agrees.iter().filter(|agrees| **agrees).count() > running
        && !is_reset
        && !near.iter().any(has_reason)
}

/// Adds to the finding about an alarm that it was disarmed, if it was.
fn add_disarming(incident: &Incident, finding: &mut Finding) {
    let alarms = [(Cause::NoSpace, "NOSPACE"), (Cause::Corrupt, "CORRUPT")];
    let Some((_, alarm)) = alarms.into_iter().find(|(cause, _)| *cause == finding.cause) else {
        return;
    };
    let mut later = finding.evidence.last().copied().unwrap_or(0)..incident.lines.len();
    let is_disarmed = |line: &Line| line.kind == Kind::Disarmed && line.field("alarm") == alarm;
    if let Some(at) = later.find(|at| is_disarmed(&incident.lines[*at])) {
        finding.sentence = text!("{} The alarm was disarmed later.", finding.sentence);
        finding.evidence.push(at);
    }
}

/// Returns a finding for each member whose log ends with elections that it doesn't win.
fn without_quorum(incident: &Incident) -> impl Iterator<Item = Finding> {
    incident.members.iter().enumerate().filter_map(|(member, known)| {
        let own = incident.lines.iter().enumerate().rev().filter(|(_, line)| line.member == member);
        let tries = own.take_while(|(_, line)| line.kind != Kind::Elected).filter(|(_, line)| {
            matches!(line.kind, Kind::Became(MemberState::PreCandidate | MemberState::Candidate))
        });
        let tries: Vec<usize> = tries.map(|(at, _)| at).collect();
        // one election has two such lines
        let [last, _, .., first] = tries[..] else { return None };
        let (cause, line) = (Cause::NoQuorum, &incident.lines[first]);
        let mut sentence = cause.sentence(&known.name, line);
        let is_down =
            |it: &&Line| it.member == member && it.kind == Kind::PeerDown && !it.peer().is_empty();
        if let Some(down) = incident.lines[first..].iter().rfind(is_down) {
            let peer = Cause::PeerDown.sentence(&incident.name_of(down.peer()), down);
            sentence = text!("{} {}", sentence, peer);
        }
        Some(Finding::new(cause, Some(member), sentence, &incident.lines, vec![first, last]))
    })
}

/// Lines about the same event are at most this many seconds apart.
const NEAR: i64 = 10;
const FINDINGS_MAX: usize = 50;
/// The most lost connections that are compared with the lines around them.
const CHECKS_MAX: usize = 500;
