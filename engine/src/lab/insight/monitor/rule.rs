//! The alert rules of the release that the cluster began with (`contrib/mixin`), with their thresholds. 3.5 gets two things from the
//! rules of 3.6: the rule about fragmentation, and the list of gRPC codes that count as failures.

use super::{
    Finding, Subject, minutes,
    series::{Histogram, Series},
    target::{LONGEST_WINDOW, Target},
};
use crate::{
    base::{MachineId, NOWHERE, Release, SmallMap, Time},
    etcd::server::Code,
};

/// An alert rule. Two of them exist twice, as a warning and as a critical alert.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum AlertRule {
    InsufficientMembers,
    MembersDown,
    NoLeader,
    QuotaLowSpace,
    SlowFsync,
    SlowCommit,
    SlowPeer,
    LeaderChanges,
    FailedRequests,
    SlowRequests,
    FailedProposals,
    DatabaseGrowth,
    Fragmentation,
}

impl AlertRule {
    /// All rules. Causes come before their symptoms.
    pub const ALL: [AlertRule; 13] = {
        use AlertRule::*;
        [
            InsufficientMembers,
            MembersDown,
            NoLeader,
            QuotaLowSpace,
            SlowFsync,
            SlowCommit,
            SlowPeer,
            LeaderChanges,
            FailedRequests,
            SlowRequests,
            FailedProposals,
            DatabaseGrowth,
            Fragmentation,
        ]
    };

    /// Returns the rule's name in 3.5. [`Finding::name`] knows the later one.
    pub(crate) fn name(self) -> &'static str {
        match self {
            AlertRule::InsufficientMembers => "etcdInsufficientMembers",
            AlertRule::MembersDown => "etcdMembersDown",
            AlertRule::NoLeader => "etcdNoLeader",
            AlertRule::QuotaLowSpace => "etcdBackendQuotaLowSpace",
            AlertRule::SlowFsync => "etcdHighFsyncDurations",
            AlertRule::SlowCommit => "etcdHighCommitDurations",
            AlertRule::SlowPeer => "etcdMemberCommunicationSlow",
            AlertRule::LeaderChanges => "etcdHighNumberOfLeaderChanges",
            AlertRule::FailedRequests => "etcdHighNumberOfFailedGRPCRequests",
            AlertRule::SlowRequests => "etcdGRPCRequestsSlow",
            AlertRule::FailedProposals => "etcdHighNumberOfFailedProposals",
            AlertRule::DatabaseGrowth => "etcdExcessiveDatabaseGrowth",
            AlertRule::Fragmentation => "etcdDatabaseHighFragmentationRatio",
        }
    }

    /// Returns how long the condition must hold before the rule of 3.5 fires: its `for`.
    pub(crate) fn delay(self, is_critical: bool) -> Time {
        use AlertRule::*;
        minutes(match self {
            NoLeader => 1,
            InsufficientMembers => 3,
            LeaderChanges => 5,
            FailedRequests if is_critical => 5,
            FailedProposals => 15,
            MembersDown | QuotaLowSpace | SlowFsync | SlowCommit | SlowPeer | FailedRequests
            | SlowRequests | DatabaseGrowth | Fragmentation => 10,
        })
    }
}

/// Returns the conditions that hold after a scrape.
pub(super) fn evaluate(
    targets: &SmallMap<MachineId, Target>,
    release: &'static Release,
) -> Vec<Finding> {
    let mut found = Vec::new();
    let watched = targets.iter().filter(|(_, target)| target.is_up() || !target.is_removed);
    let watched: Vec<(MachineId, &Target)> = watched.map(|(id, target)| (*id, target)).collect();
    members_down(&watched, release, &mut found);
    leader_changes(&watched, release, &mut found);
    for (member, target) in watched {
        let mut report = |rule, is_critical, subject, value, moment| {
            found.push(Finding { rule, release, is_critical, member, subject, value, moment });
        };
        durations(target, release, &mut report);
        failures(target, &mut report);
        if target.is_up() {
            gauges(target, release, &mut report);
        }
    }
    found
}

/// Takes a finding about one member: the rule, whether it's critical, the subject, the value and the moment.
type Report<'a> = &'a mut dyn FnMut(AlertRule, bool, Subject, u64, u32);

fn members_down(
    watched: &[(MachineId, &Target)],
    release: &'static Release,
    found: &mut Vec<Finding>,
) {
    let mut report = |rule, member, value, moment| {
        let subject = Subject::Cluster;
        let is_critical = rule != AlertRule::MembersDown || !release.has_alerts_of_3_6();
        found.push(Finding { rule, release, is_critical, member, subject, value, moment });
    };
    let down = watched.iter().filter(|(_, target)| !target.is_up());
    let count = down.clone().count();
    if let Some((member, target)) = down.max_by_key(|(_, target)| target.up_changed) {
        let up = watched.len() - count;
        // `up < (all + 1) / 2`, without rounding
        if up * 2 < watched.len() + 1 {
            report(AlertRule::InsufficientMembers, NOWHERE, up as u64, target.up_changed);
        }
        return report(AlertRule::MembersDown, *member, count as u64, target.up_changed);
    }
    // all members answer Prometheus, but they may not reach each other
    let failures = watched.iter().map(|(peer, _)| {
        let mut all = Histogram::default();
        for (_, sender) in watched {
            all.add(&increase(sender, minutes(2), Series::SentFailures(*peer)));
        }
        (*peer, all)
    });
    let worst = failures.max_by_key(|(_, all)| all.count()).filter(|(_, all)| all.count() > 0);
    if let Some((peer, all)) = worst {
        report(AlertRule::MembersDown, peer, 0, all.moment());
    }
}

fn leader_changes(
    watched: &[(MachineId, &Target)],
    release: &'static Release,
    found: &mut Vec<Finding>,
) {
    let counts = watched.iter().map(|(_, target)| {
        (increase(target, LONGEST_WINDOW, Series::LeaderChanges).count(), target.leader_changed)
    });
    if let Some((value, moment)) = counts.max().filter(|(changes, _)| *changes >= 4) {
        let (rule, subject, member) = (AlertRule::LeaderChanges, Subject::Cluster, NOWHERE);
        found.push(Finding { rule, release, is_critical: false, member, subject, value, moment });
    }
}

/// Checks the 99th percentile of every histogram.
fn durations(target: &Target, release: &Release, report: Report) {
    let gained = target.increase(minutes(5), &|series| !series.bounds().is_empty());
    for (series, histogram) in gained.iter() {
        let p99 = histogram.p99(series.bounds());
        let mut check = |rule, is_critical, subject, limit_ms| {
            if p99 > Time::from_ms(limit_ms) {
                report(rule, is_critical, subject, p99.us() / 1000, histogram.moment());
            }
        };
        if *series == Series::WalFsync {
            check(AlertRule::SlowFsync, false, Subject::Member, 500);
            check(AlertRule::SlowFsync, true, Subject::Member, 1000);
        } else if *series == Series::BackendCommit {
            check(AlertRule::SlowCommit, false, Subject::Member, 250);
        } else if let Series::RoundTrip(peer) = *series {
            check(AlertRule::SlowPeer, false, Subject::Peer(peer), 150);
        } else if let Series::Handling(method) = *series
            && !method_is_stream(method.names().1)
            && !(release.has_alerts_of_3_6() && method.names().1 == "Defragment")
        {
            check(AlertRule::SlowRequests, true, Subject::Method(method), 150);
        }
    }
}

/// Returns true if the gRPC method with this name isn't unary.
pub(crate) fn method_is_stream(name: &str) -> bool {
    matches!(name, "Watch" | "LeaseKeepAlive" | "Snapshot" | "RangeStream")
}

/// Checks the rate of failed proposals, and each method's share of failed requests.
fn failures(target: &Target, report: Report) {
    let failed = increase(target, LONGEST_WINDOW, Series::ProposalsFailed);
    let seconds = LONGEST_WINDOW.us() / 1_000_000;
    if failed.count() > 5 * seconds {
        let rate = failed.count() / seconds;
        report(AlertRule::FailedProposals, false, Subject::Member, rate, failed.moment());
    }
    let gained = target.increase(minutes(5), &|series| {
        matches!(series, Series::Handled(..) | Series::Handling(_))
    });
    for (series, all) in gained.iter() {
        let Series::Handling(method) = *series else { continue };
        let mut failed = Histogram::default();
        let codes = FAILURES.iter().map(|code| Series::Handled(method, *code as u8));
        codes.filter_map(|series| gained.get(&series)).for_each(|one| failed.add(one));
        for (limit, is_critical) in [(1, false), (5, true)] {
            if failed.count() * 100 > all.count() * limit {
                let (subject, share) =
                    (Subject::Method(method), failed.count() * 100 / all.count());
                report(AlertRule::FailedRequests, is_critical, subject, share, failed.moment());
            }
        }
    }
}

/// The codes that say the server failed, and not the client. The rule also lists `Internal`, which no member here returns.
const FAILURES: [Code; 6] = [
    Code::Unknown,
    Code::DeadlineExceeded,
    Code::ResourceExhausted,
    Code::FailedPrecondition,
    Code::Unavailable,
    Code::DataLoss,
];

fn gauges(target: &Target, release: &Release, report: Report) {
    let quota = target.quota.bytes();
    if !target.has_leader {
        report(AlertRule::NoLeader, true, Subject::Member, 0, target.leader_changed);
    }
    let Target { size, in_use, size_changed: moment, .. } = *target;
    let mut check = |rule, is_critical, bytes: u64, limit: u64| {
        if let Some(quota) = quota.filter(|quota| bytes * 100 > quota.saturating_mul(limit)) {
            report(rule, is_critical, Subject::Member, bytes * 100 / quota, moment);
        }
    };
    check(AlertRule::QuotaLowSpace, true, size, 95);
    match release.has_alerts_of_3_6() {
        true => check(AlertRule::DatabaseGrowth, false, target.predicted_size(), 100),
        false => check(AlertRule::DatabaseGrowth, false, target.growth(), 50),
    }
    if in_use * 2 < size && in_use > 100 << 20 {
        report(AlertRule::Fragmentation, false, Subject::Member, in_use * 100 / size, moment);
    }
}

fn increase(target: &Target, window: Time, wanted: Series) -> Histogram {
    target.increase(window, &|series| series == wanted).get(&wanted).copied().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_large_database_counts_as_fragmented() {
        let in_use_share = |size: u64, in_use: u64| {
            let (mut target, mut share) = (Target::default(), None);
            (target.size, target.in_use, target.has_leader) = (size << 20, in_use << 20, true);
            gauges(&target, Release::PREFERRED, &mut |_, _, _, value, _| share = Some(value));
            share
        };
        assert_eq!(in_use_share(500, 200), Some(40));
        assert_eq!(in_use_share(400, 200), None);
        assert_eq!(in_use_share(500, 100), None);
    }
}
