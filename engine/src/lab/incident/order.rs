//! Puts the worst finding first, because the verdict is its sentence.
//!
//! Findings are sorted by their [`Cause`]. But if the logs show an outage, only what may have caused it stays ahead of it. So a slow
//! disk comes before the timeouts that it causes, and a difference between clocks comes after them.

use super::{
    Cause, Finding, Incident, Kind, Known, Line,
    kind::Impact,
    shifted,
    slow::{Reason, Request},
};
use crate::base::Time;

/// What doesn't work, the worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Outage {
    /// The leader was lost, and the logs end without a new one.
    Cluster,
    /// A member ends without a leader, or without having started.
    Member,
    /// Requests have timed out.
    Requests,
    /// The line that ends a start, a process or a defragmentation is missing. An excerpt may simply lack it.
    Suspected,
}

/// Returns the incident's findings and the `unfinished` ones, in their final order.
pub(super) fn worst_first(
    incident: &Incident,
    known: &Known<'_>,
    unfinished: Vec<(Finding, Outage)>,
) -> Vec<Finding> {
    let logs = Logs { incident, known };
    let earlier = incident.findings.iter().map(|it| (it, logs.outage(it)));
    let mut all: Vec<_> = earlier.chain(unfinished.iter().map(|it| (&it.0, Some(it.1)))).collect();

    // the cause of a lesser outage mustn't come before a worse one
    let worst = all.iter().filter_map(|(_, outage)| *outage).min();
    let outages: Vec<(&Finding, Outage)> =
        all.iter().filter(|it| it.1 == worst).filter_map(|it| Some((it.0, it.1?))).collect();

    all.sort_by_cached_key(|&(finding, outage)| {
        let is_cause = || outages.iter().any(|it| logs.may_cause(finding, it.0, it.1));
        let is_aside = outage.is_none() && !is_cause();
        let is_fault = logs.impact(finding) == Some(Impact::Fault);
        (is_aside, rank(finding, outage), outage, !is_fault && outage.is_none())
    });
    all.into_iter().map(|(finding, _)| finding.clone()).collect()
}

/// Returns a number that's lower for a more serious finding.
fn rank(finding: &Finding, outage: Option<Outage>) -> u8 {
    let (own, unheard) = (finding.cause as u8, Cause::Unheard as u8);
    if finding.is_leader_lost && own < unheard {
        // a leader that's lost for a known reason and by accident comes after wrong data and a full database
        Cause::Fatal as u8
    } else if outage == Some(Outage::Cluster) {
        // even a shutdown on request is serious if no leader follows
        unheard
    } else if finding.cause == Cause::ClockDrift {
        // it's only a warning, so one about a fault can come first
        Cause::Warned as u8
    } else {
        own
    }
}

struct Logs<'a> {
    incident: &'a Incident,
    known: &'a Known<'a>,
}

impl Logs<'_> {
    /// Returns the outage that a finding reports, if it reports one.
    fn outage(&self, finding: &Finding) -> Option<Outage> {
        if finding.is_leader_lost {
            let has_new_leader = self.evidence(finding).any(|line| line.leader().is_some());
            return (!has_new_leader).then_some(Outage::Cluster);
        }

        let last = *finding.evidence.last()?;
        let line = &self.incident.lines[last];
        let has_started = || {
            let mut later = self.incident.lines[last..].iter();
            later.any(|it| it.member == line.member && it.kind == Kind::Published)
        };
        let is_unstarted = finding.cause == Cause::Fatal || line.kind == Kind::Unpublished;
        if finding.cause == Cause::NoQuorum || (is_unstarted && !has_started()) {
            Some(Outage::Member)
        } else if line.kind == Kind::Unpublished || self.impact(finding) == Some(Impact::Unserved) {
            Some(Outage::Requests)
        } else {
            None
        }
    }

    /// Returns true if a finding may be the reason for the one that reports an outage.
    fn may_cause(&self, finding: &Finding, effect: &Finding, outage: Outage) -> bool {
        let is_same_member = finding.member.is_some() && finding.member == effect.member;
        let last = self.evidence(finding).last().map_or(Time(0), |line| line.at);
        let is_recent = shifted(last, RECENT_SECONDS) >= effect.at;
        let impact = self.impact(finding);

        // Raft doesn't compare clocks
        if finding.cause == Cause::ClockDrift {
            return false;
        }
        // almost any fault makes requests time out
        if outage == Outage::Requests {
            return impact.is_none_or(|it| it == Impact::Fault);
        }
        // what a member has logged counts for more than a line that it hasn't
        if outage == Outage::Suspected && is_same_member && last >= effect.at {
            return true;
        }
        // this finding names a new leader, so it only explains the old one's troubles and those of the same election
        if finding.is_leader_lost {
            let recurs =
                matches!(finding.cause, Cause::SlowDisk | Cause::Stalled | Cause::Certificate);
            let is_same_event = is_same_member || effect.at <= shifted(last, ELECTION_SECONDS);
            return (recurs && is_recent) || (is_same_event && outage != Outage::Cluster);
        }

        match finding.cause {
            Cause::NoSpace => self.evidence(finding).all(|line| line.kind != Kind::Disarmed),
            Cause::Certificate => self.has_peer_handshake_failed(finding),
            Cause::Overloaded => is_recent && !self.has_waited_for_leader(finding),
            Cause::SlowDisk | Cause::Unknown => is_recent,
            Cause::Warned => is_recent && impact == Some(Impact::Fault),
            Cause::ClockDrift | Cause::HandedOver => false,
            // these last until they're repaired
            Cause::Corrupt
            | Cause::Fatal
            | Cause::OtherCluster
            | Cause::ProcessEnded
            | Cause::Silent
            | Cause::Stalled
            | Cause::CutOff
            | Cause::Deserted
            | Cause::Unreachable
            | Cause::NoQuorum
            | Cause::PeerDown
            | Cause::Unheard
            | Cause::Removed
            | Cause::Stopped => true,
        }
    }

    fn evidence(&self, finding: &Finding) -> impl Iterator<Item = &Line> {
        finding.evidence.iter().map(|at| &self.incident.lines[*at])
    }

    /// Returns what the table says about a warning, or `None` for any other finding.
    fn impact(&self, finding: &Finding) -> Option<Impact> {
        let entry = self.evidence(finding).last()?.entry?;
        (finding.cause == Cause::Warned).then(|| self.known.impact(entry))
    }

    /// Returns false if only clients were rejected, which leaves the members connected.
    fn has_peer_handshake_failed(&self, finding: &Finding) -> bool {
        let mut own = self.incident.lines.iter().filter(|it| Some(it.member) == finding.member);
        own.any(|it| it.kind == Kind::Certificate && !it.message.contains("client endpoint"))
    }

    /// Returns true if reads were slow because they waited for the leader, which is a symptom of having none.
    fn has_waited_for_leader(&self, finding: &Finding) -> bool {
        let reason = |line: &Line| Request::read(&line.message, &line.fields).reason;
        self.evidence(finding).any(|line| reason(line) == Some(Reason::ReadIndex))
    }
}

/// Trouble that passes can only cause an outage that begins within this time.
const RECENT_SECONDS: i64 = 300;
/// Members may learn of a new leader this much later than the first one does.
const ELECTION_SECONDS: i64 = 10;
