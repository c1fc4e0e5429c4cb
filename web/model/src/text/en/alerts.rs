//! The Alerts panel, in English.

use engine::{etcd::server::AlarmType, lab::insight::monitor::AlertRule};
use figures::{text::Span, words};

words! {
    /// The Alerts panel.
    pub struct AlertsWords {
        empty: "These are the rules that etcd ships for Prometheus. To see one fire, slow down a disk and keep it busy:";
        scaled: "The rules wait for minutes, so a second here counts as a minute. Their thresholds are etcd’s own.";
        critical: "critical";
        warning: "warning";
        go_to: "go to the moment";
        first_command: "Start with:";
        raised(members: &str): "The alarm is raised for {members}";
        advice(meaning: &str, remedy: &str): "{meaning} {remedy}";
        /// What an alarm means, and what to do.
        alarm(AlarmType): {
            NoSpace => (
                "A database has reached the quota, so all members refuse puts and new leases. Reads and deletes still work.",
                "Compact, defragment every member, then type “alarm disarm”."
            ),
            Corrupt => (
                "Members have different keys at the same revision, so all of them refuse changes.",
                "Find the member whose hash differs, replace it, then type “alarm disarm”."
            ),
        };
        /// When a rule fires, and what to do.
        rule(AlertRule): {
            InsufficientMembers => (
                "Too few members have answered Prometheus for 3 minutes.",
                "Without a majority, no write is committed. Start the members that are down."
            ),
            MembersDown => (
                "A member has been down or out of reach for 10 minutes, or for 20 in the rules of 3.6 and later.",
                "Bring it back or replace it before the next one fails."
            ),
            NoLeader => (
                "A member has had no leader for 1 minute.",
                "It can’t serve writes or linearizable reads. Check whether it reaches a majority."
            ),
            QuotaLowSpace => (
                "A database has filled over 95% of the quota for 10 minutes.",
                "At the quota, writes are refused. Compact, then defragment."
            ),
            SlowFsync => (
                "The slowest 1% of the WAL’s fsyncs have taken over 500 ms for 10 minutes. Over 1 s is critical.",
                "This member’s disk is slow or busy. Clients may not notice until the majority needs it."
            ),
            SlowCommit => (
                "The slowest 1% of database commits have taken over 250 ms for 10 minutes.",
                "Look at this member’s disk. Applying entries may have to wait for it."
            ),
            SlowPeer => (
                "The slowest 1% of round trips to a peer have taken over 150 ms for 10 minutes.",
                "Every write needs a round trip to a majority. Look at the network."
            ),
            LeaderChanges => (
                "The leader has changed at least 4 times in 15 minutes. The rule then waits for 5 minutes.",
                "Writes wait during each election. The usual causes are a slow disk or a bad network."
            ),
            FailedRequests => (
                "Over 1% of a method’s requests have failed for 10 minutes. Over 5% for 5 minutes is critical.",
                "The gRPC code says why: Unavailable for timeouts, ResourceExhausted for a full database."
            ),
            SlowRequests => (
                "The slowest 1% of a method’s requests have taken over 150 ms for 10 minutes.",
                "This is a symptom. Look for a slow disk or network."
            ),
            FailedProposals => (
                "Over 5 proposals per second have failed for 15 minutes.",
                "Writes time out or are dropped, usually because a majority is missing."
            ),
            DatabaseGrowth => (
                "At its rate, a database passes the quota within 4 hours. In the rules of 3.5, it has grown by half the quota in 4 hours.",
                "Find the client that writes so much, and check that old revisions are compacted."
            ),
            Fragmentation => (
                "Less than half of a database file has been in use for 10 minutes, and that part is over 100 MiB.",
                "Defragment the members, one at a time."
            ),
        };
        name(AlertRule): {
            InsufficientMembers => "No majority",
            MembersDown => "Member down",
            NoLeader => "No leader",
            QuotaLowSpace => "Quota nearly full",
            SlowFsync => "Slow WAL",
            SlowCommit => "Slow database",
            SlowPeer => "Slow network",
            LeaderChanges => "Leader changes",
            FailedRequests => "Failed requests",
            SlowRequests => "Slow requests",
            FailedProposals => "Failed proposals",
            DatabaseGrowth => "Fast growth",
            Fragmentation => "Fragmentation",
        };
        ends(from: Span, to: Span): "From {from} to {to}. Dashed: pending. Solid: firing, in red if it’s critical. Grey: over.";
        no_alerts: "no alert has fired";
        is_raised(name: &str): "the {name} alarm is raised";
        alert_firing(finding: &str): "an alert is firing: {finding}";
        alert_pending(finding: &str): "an alert may fire soon: {finding}";
        alert_over(finding: &str): "quiet now, but earlier: {finding}";
    }
}
