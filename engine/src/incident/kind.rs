//! The messages of etcd 3.5 to 3.7 that we know: what each one says about the cluster, and the rule that explains it.

use crate::insight::{journal::Level, spans::MemberState};

/// What a line says about the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// The process has started.
    Started,
    /// The process was asked to stop.
    Signal,
    /// The process has stopped as it was asked to.
    Stopped,
    /// The process ends because of an error.
    Fatal,
    Removed,
    Became(MemberState),
    /// The member has learned which member is the leader.
    Elected,
    LostLeader,
    /// The leader hasn't heard from a quorum.
    SteppedDown,
    Transfer,
    /// A peer has closed its connection. The operating system does this for a process that ends.
    PeerClosed,
    /// The connection to a peer has timed out.
    PeerSilent,
    SlowDisk,
    LateHeartbeat,
    SlowApply,
    /// The database has reached its quota.
    NoSpace,
    /// The members' hashes differ.
    Corrupt,
    Disarmed,
    Certificate,
    OtherCluster,
    ClockDrift,
    Other,
}

/// Returns the kind of a line and the name of its rule. `field` returns the value of one of its fields.
pub(super) fn classify<'a>(
    level: Level,
    message: &str,
    field: &dyn Fn(&str) -> &'a str,
) -> (Kind, Option<&'static str>) {
    // raft's messages are short, and a long message isn't worth this many searches
    let start = &message[..message.floor_char_boundary(200)];
    let known = MESSAGES.iter().find(|(part, ..)| start.contains(part));
    let (kind, rule) = known.map_or((Kind::Other, ""), |(_, kind, rule)| (*kind, *rule));
    let error = field("error");
    let has = |parts: &[&str]| parts.iter().any(|part| error.contains(part));
    let (kind, rule) = if has(&["permanently removed"]) {
        (Kind::Removed, "ToldRemoved")
    } else if level >= Level::Panic {
        (Kind::Fatal, if has(&["wal: ", "walpb: "]) { "WalRefused" } else { rule })
    } else if has(&["x509: ", "tls: "]) {
        (Kind::Certificate, rule)
    } else if kind == Kind::NoSpace && field("alarm") == "CORRUPT" {
        (Kind::Corrupt, rule)
    } else if has(&["database space exceeded"]) {
        (Kind::NoSpace, rule)
    } else if kind == Kind::PeerClosed && has(&["timeout", "timed out"]) {
        (Kind::PeerSilent, rule)
    } else if kind == Kind::PeerClosed && !has(&["EOF", "reset by peer"]) {
        // this member has closed the connection itself
        (Kind::Other, rule)
    } else {
        (kind, rule)
    };
    (kind, Some(rule).filter(|rule| !rule.is_empty()))
}

/// Returns the names of all rules that lines can have.
pub fn rules() -> impl Iterator<Item = &'static str> {
    let listed = MESSAGES.iter().map(|(.., rule)| *rule).filter(|rule| !rule.is_empty());
    listed.chain(["ToldRemoved", "WalRefused"])
}

/// A part of a message, its kind and its rule. The first row that fits counts.
const MESSAGES: &[(&str, Kind, &str)] = &[
    ("Running http and grpc server", Kind::Started, ""),
    ("Running: ", Kind::Started, ""),
    ("starting an etcd server", Kind::Started, ""),
    ("restarting local member", Kind::Started, "Restarted"),
    ("starting local member", Kind::Started, "Booted"),
    ("forcing restart member", Kind::Started, "ForcedAlone"),
    ("received signal; shutting down", Kind::Signal, ""),
    ("closed etcd server", Kind::Stopped, ""),
    (" became follower at", Kind::Became(MemberState::Follower), "BecameFollower"),
    (" became pre-candidate at", Kind::Became(MemberState::PreCandidate), "BecamePreCandidate"),
    (" became candidate at", Kind::Became(MemberState::Candidate), "BecameCandidate"),
    (" became leader at", Kind::Became(MemberState::Leader), "BecameLeader"),
    (" elected leader ", Kind::Elected, "LeaderKnown"),
    (" changed leader from ", Kind::Elected, "LeaderKnown"),
    (" lost leader ", Kind::LostLeader, "LeaderLost"),
    ("since quorum is not active", Kind::SteppedDown, "SteppedDown"),
    ("starts to transfer leadership", Kind::Transfer, "TransferStarted"),
    ("received MsgTimeoutNow", Kind::Transfer, "TimeoutNowReceived"),
    ("lost TCP streaming connection", Kind::PeerClosed, "PeerInactive"),
    ("slow fdatasync", Kind::SlowDisk, "SlowSync"),
    ("failed to send out heartbeat on time", Kind::LateHeartbeat, "HeartbeatLate"),
    ("apply request took too long", Kind::SlowApply, "ApplySlow"),
    ("exceeded backend quota", Kind::NoSpace, "QuotaExceeded"),
    ("alarm raised", Kind::NoSpace, "AlarmRaised"),
    ("alarm disarmed", Kind::Disarmed, "AlarmDisarmed"),
    ("found different hash values", Kind::Corrupt, "HashesDiffer"),
    ("then hashes must match", Kind::Corrupt, "HashesDiffer"),
    ("failed compaction hash check", Kind::Corrupt, "HashesDiffer"),
    ("request cluster ID mismatch", Kind::OtherCluster, "ClusterIdMismatch"),
    ("due to cluster ID mismatch", Kind::OtherCluster, "IgnoredByPeer"),
    ("prober found high clock drift", Kind::ClockDrift, "ClockAhead"),
    ("rejected connection", Kind::Other, "HandshakeFailed"),
    ("/health false due to an alarm", Kind::Other, "HealthFails"),
    ("failed to apply request", Kind::Other, "ApplyFailed"),
    ("request stats", Kind::Other, "Handled"),
    ("invalid auth token", Kind::Other, "TokenUnknown"),
    ("newRaft ", Kind::Other, "NewRaft"),
    ("is starting a new election", Kind::Other, "ElectionStarted"),
    ("Vote request to", Kind::Other, "VoteRequested"),
    ("] cast Msg", Kind::Other, "VoteCast"),
    ("] rejected MsgVote", Kind::Other, "VoteRejected"),
    ("] rejected MsgPreVote", Kind::Other, "VoteRejected"),
    ("lease is not expired", Kind::Other, "VoteIgnored"),
    ("vote rejections", Kind::Other, "VoteTally"),
    ("VoteResp ", Kind::Other, "VoteReceived"),
    ("with higher term", Kind::Other, "HigherTerm"),
    ("with lower term", Kind::Other, "LowerTerm"),
    ("; dropping proposal", Kind::Other, "ProposalWithoutLeader"),
    ("; dropping index reading", Kind::Other, "ReadWithoutLeader"),
    ("found conflict at index", Kind::Other, "ConflictFound"),
    ("replace the unstable entries", Kind::Other, "UnstableReplaced"),
    ("truncate the unstable entries", Kind::Other, "UnstableTruncated"),
    ("switched to configuration", Kind::Other, "SwitchedConfig"),
    ("MsgTimeoutNow to", Kind::Other, "SuccessorTold"),
    ("leadership transfer starting", Kind::Other, "LeaderMoveAsked"),
    ("leadership transfer finished", Kind::Other, "Moved"),
    ("peer became active", Kind::Other, "PeerActive"),
    ("established TCP streaming", Kind::Other, "PeerActive"),
    ("peer became inactive", Kind::Other, "PeerInactive"),
    ("prober detected unhealthy", Kind::Other, "ProbeFailed"),
    ("ReadIndex response took too long", Kind::Other, "ReadIndexRetried"),
    ("timed out waiting for read index", Kind::Other, "ReadIndexTimedOut"),
    ("failed to publish local member", Kind::Other, "PublishTimedOut"),
    ("published local member", Kind::Other, "Published"),
    ("ready to serve client requests", Kind::Other, "ReadyToServe"),
    ("failed to revoke lease", Kind::Other, "RevokeTimedOut"),
    ("triggering snapshot", Kind::Other, "SnapshotTriggered"),
    ("saved snapshot", Kind::Other, "SnapshotTaken"),
    ("compacted Raft logs", Kind::Other, "RaftLogCompacted"),
    ("sending database snapshot", Kind::Other, "SnapshotSending"),
    ("receiving database snapshot", Kind::Other, "SnapshotReceiving"),
    ("applied snapshot", Kind::Other, "SnapshotApplied"),
    ("purged", Kind::Other, "Purged"),
    ("created a new WAL segment", Kind::Other, "Cut"),
    ("compact tree index", Kind::Other, "CompactionScheduled"),
    ("finished scheduled compaction", Kind::Other, "CompactionFinished"),
    ("finished defragmenting", Kind::Other, "DefragFinished"),
    ("defragmenting", Kind::Other, "DefragStarted"),
    ("removed member", Kind::Other, "MemberRemoved"),
    ("promote member", Kind::Other, "LearnerPromoted"),
    ("has not been connected to all peers", Kind::Other, "Unhealthy"),
    ("set initial cluster version", Kind::Other, "Set"),
    ("updated cluster version", Kind::Other, "Updated"),
];
