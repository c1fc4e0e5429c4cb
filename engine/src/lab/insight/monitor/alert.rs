//! An alert: what a rule found, how long that lasted, and its sentence.

use super::AlertRule;
use crate::{
    base::{MachineId, Text, Time, ToText},
    etcd::server::Method,
    sim::MomentId,
};

/// What a finding is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subject {
    Cluster,
    Member,
    /// The member's connection to this peer.
    Peer(MachineId),
    /// The member's requests with this method.
    Method(Method),
}

/// A rule's condition that holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Finding {
    pub rule: AlertRule,
    /// The release whose rule it is.
    pub release: &'static crate::base::Release,
    pub is_critical: bool,
    /// The member to look at, or [`NOWHERE`](crate::base::NOWHERE).
    pub member: MachineId,
    pub subject: Subject,
    /// A count, a percentage or milliseconds, depending on the rule.
    pub value: u64,
    /// A moment that shows the trouble, such as the slowest fsync.
    pub moment: MomentId,
}

impl Finding {
    /// Returns etcd's name for the rule.
    pub fn name(&self) -> &'static str {
        let is_renamed = self.rule == AlertRule::QuotaLowSpace && self.release.has_alerts_of_3_6();
        if is_renamed { "etcdDatabaseQuotaLowSpace" } else { self.rule.name() }
    }

    /// Returns how long the condition must hold before the rule fires.
    pub(crate) fn delay(&self) -> Time {
        let is_longer = self.rule == AlertRule::MembersDown && self.release.has_alerts_of_3_6();
        if is_longer { super::minutes(20) } else { self.rule.delay(self.is_critical) }
    }

    /// Returns true if both findings are about the same thing, whatever their severity.
    pub(super) fn is_like(&self, other: &Finding) -> bool {
        (self.rule, self.subject) == (other.rule, other.subject)
            && (self.subject == Subject::Cluster || self.member == other.member)
    }

    /// Returns the first command to type.
    pub fn command(&self) -> String {
        let metrics = |name: &str| format!("metrics {} {name}", self.member);
        match self.rule {
            AlertRule::InsufficientMembers | AlertRule::MembersDown => "endpoint health".into(),
            AlertRule::NoLeader | AlertRule::LeaderChanges => "endpoint status -w table".into(),
            AlertRule::QuotaLowSpace | AlertRule::DatabaseGrowth | AlertRule::Fragmentation => {
                metrics("_bytes")
            }
            AlertRule::SlowFsync => metrics("wal_fsync"),
            AlertRule::SlowCommit => metrics("backend_commit"),
            AlertRule::SlowPeer => metrics("round_trip_time"),
            AlertRule::FailedRequests => metrics("handled_total"),
            AlertRule::SlowRequests => metrics("handling_seconds"),
            AlertRule::FailedProposals => metrics("proposals"),
        }
    }
}

impl ToText for Finding {
    fn to_text(&self) -> Text {
        let Finding { member, value, .. } = *self;
        let label = match self.subject {
            Subject::Cluster | Subject::Member => String::new(),
            Subject::Peer(peer) => peer.to_string(),
            Subject::Method(method) => method.names().1.into(),
        };
        match self.rule {
            AlertRule::InsufficientMembers => text!("too few members are up: {}", value),
            AlertRule::MembersDown => match value {
                0 => text!("messages don't reach {}", member),
                1 => text!("{} is down", member),
                _ => text!("{} members are down, most recently {}", value, member),
            },
            AlertRule::NoLeader => text!("{} has no leader", member),
            AlertRule::QuotaLowSpace => {
                text!("the database of {} fills {}% of the quota", member, value)
            }
            AlertRule::SlowFsync => {
                text!("on {}, an fsync of the WAL takes {} ms (p99)", member, value)
            }
            AlertRule::SlowCommit => {
                text!("on {}, a database commit takes {} ms (p99)", member, value)
            }
            AlertRule::SlowPeer => {
                text!("a round trip from {} to {} takes {} ms (p99)", member, label, value)
            }
            AlertRule::LeaderChanges => text!("the leader has changed {} {time|times}", value),
            AlertRule::FailedRequests => {
                text!("on {}, {}% of {} requests fail", member, value, label)
            }
            AlertRule::SlowRequests => text!("on {}, {} takes {} ms (p99)", member, label, value),
            AlertRule::FailedProposals => {
                text!("on {}, {} {proposal fails|proposals fail} per second", member, value)
            }
            AlertRule::DatabaseGrowth if self.release.has_alerts_of_3_6() => {
                text!(
                    "at this rate, the database of {} reaches {}% of the quota in 4 hours",
                    member,
                    value
                )
            }
            AlertRule::DatabaseGrowth => {
                text!("the database of {} has grown by {}% of the quota", member, value)
            }
            AlertRule::Fragmentation => {
                text!("{} uses only {}% of its database file", member, value)
            }
        }
    }
}

/// A finding that held at one scrape after another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Alert {
    /// The finding as it was when the alert fired. Until then, it's the first one.
    pub finding: Finding,
    pub pending_since: Time,
    pub fired_at: Option<Time>,
    pub ended_at: Option<Time>,
}

impl Alert {
    /// Returns true if the alert has fired and isn't over.
    pub fn is_firing(&self) -> bool {
        self.fired_at.is_some() && self.ended_at.is_none()
    }

    /// Returns when the alert fired and ended, or when it will fire.
    pub fn state(&self) -> Text {
        let seconds = |at: Time| format!("{}.{}", at.us() / 1_000_000, at.us() / 100_000 % 10);
        match (self.fired_at.map(seconds), self.ended_at.map(seconds)) {
            (Some(from), Some(to)) => text!("fired at {} s, over at {} s", from, to),
            (Some(from), None) => text!("firing since {} s", from),
            (None, _) => {
                let due = self.pending_since + self.finding.delay();
                text!("pending; fires at {} s if this goes on", seconds(due))
            }
        }
    }
}
