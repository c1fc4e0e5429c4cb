//! Explains a server's decisions, with one function for each subject. Raft and the storage have files of their own.

mod refusal;

use super::{
    compare::{Operand, each, one, place, request, several, two, who, yes_no},
    raft,
    rule::{Parts, Rule, by_rule},
    storage,
};
use engine::{
    base::{NONE, NodeId},
    etcd::{
        raft::ConfChangeType,
        server::{
            ServerRequest, Trace,
            trace::{
                Alarm, Apply, Auth, Boot, Database, Forward, Fsync, Leader, Membership, Propose,
                Publish, Read, Row, Snapshot, Stop, Switch, TimeoutReason, Version, Watch,
            },
        },
    },
};

/// Returns the rule, the values and the sources of a server's decision.
pub(super) fn explain(trace: &Trace) -> Parts {
    match trace {
        Trace::Raft(trace) => raft::explain(trace),
        Trace::Wal(trace) => storage::wal(trace),
        Trace::Mvcc(trace) => storage::mvcc(trace),
        Trace::Lease(trace) => storage::lease(trace),
        Trace::Boot(trace) => boot(trace),
        Trace::Propose(trace) => propose(trace),
        Trace::Fsync(trace) => fsync(trace),
        Trace::Apply(trace) => apply(trace),
        Trace::Read(trace) => read(trace),
        Trace::Forward(trace) => forward(trace),
        Trace::Membership(trace) => membership(trace),
        Trace::Leader(trace) => leader(trace),
        Trace::Publish(trace) => publish(trace),
        Trace::Version(trace) => version(trace),
        Trace::Row(trace) => row(trace),
        Trace::Stop(trace) => stop(trace),
        Trace::Watch(trace) => watch(trace),
        Trace::Snapshot(trace) => snapshot(trace),
        Trace::Database(trace) => database(trace),
        Trace::Switch(trace) => switch(trace),
        Trace::Alarm(trace) => alarm(trace),
        Trace::Auth(trace) => auth(trace),
    }
}

fn boot(trace: &Boot) -> Parts {
    use Boot::*;
    let compared = match trace {
        Booted { members } => vec![one(Operand::Members, members)],
        Restarted { term, commit, last, .. } => {
            vec![one(Operand::Term, term), one(Operand::Commit, commit), one(Operand::Last, last)]
        }
        ForcedAlone { commit, dropped, removed, .. } => vec![
            one(Operand::Commit, commit),
            one(Operand::Discarded, dropped),
            one(Operand::RemovedMembers, removed),
        ],
        Joining => vec![],
    };
    by_rule(trace.variant(), compared)
}

fn fsync(trace: &Fsync) -> Parts {
    use Fsync::*;
    let compared = match trace {
        SentBeforeFsync { messages }
        | HeldUntilFsync { messages }
        | AnsweredBeforeFsync { messages } => vec![one(Operand::Messages, messages)],
        ReleasedByFsync { messages, stable } => {
            vec![one(Operand::Messages, messages), one(Operand::Stable, stable)]
        }
        TickWaits { since } | TickDropped { since } => vec![one(Operand::SaveBegan, since)],
    };
    by_rule(trace.variant(), compared)
}

fn membership(trace: &Membership) -> Parts {
    use Membership::*;
    let mut rule = trace.variant();
    let compared = match trace {
        ConfChangeProposed { request_id, kind, member } => vec![
            request(*request_id),
            who(Operand::Member, *member),
            one(Operand::Change, format!("{kind:?}")),
        ],
        ConfChangeV2Proposed { change } => {
            let changes = change.changes.iter();
            let all = changes.map(|c| (c.node_id, format!("{:?}", c.change_type)));
            vec![each(Operand::Change, all.collect())]
        }
        NotEnoughStarted { member, started, quorum, .. } => vec![
            two(Operand::MembersStarted, started, "<", quorum, Operand::Quorum),
            who(Operand::Member, *member),
        ],
        Unhealthy { member, active, needed, .. } => vec![
            two(Operand::MembersConnected, active, "<", needed, Operand::Needed),
            who(Operand::Member, *member),
        ],
        LearnerMeasured { member, matched, leader, ready, .. } => {
            rule = if *ready { "LearnerReady" } else { "LearnerNotReady" };
            vec![
                two(
                    Operand::MatchIndex,
                    matched,
                    if *ready { "≥" } else { "<" },
                    format!("90 % · {leader}"),
                    Operand::NineTenths,
                ),
                who(Operand::Member, *member),
            ]
        }
        AppliedConfChange { index, kind, member, promoted, .. } => {
            rule = applied(*kind, *promoted);
            vec![
                one(Operand::Index, index),
                who(Operand::Member, *member),
                one(Operand::Change, format!("{kind:?}")),
            ]
        }
        ConfChangeInvalid { index, member, error } => vec![
            one(Operand::Index, index),
            who(Operand::Member, *member),
            one(Operand::Reason, error),
        ],
        AppliedConfChangeV2 { index, config } => {
            rule = if config.voters.is_joint() { "JointEntered" } else { "ConfigurationChanged" };
            vec![one(Operand::Index, index), one(Operand::Members, config)]
        }
        ConfChangeV2Rejected { index, error } => {
            let reason = error.as_ref().map(|error| one(Operand::Reason, error));
            [one(Operand::Index, index)].into_iter().chain(reason).collect()
        }
        RemovedSelf { index } => vec![one(Operand::Index, index)],
        RejectedRemoved { from, kind } => {
            vec![who(Operand::Member, *from), one(Operand::Message, kind)]
        }
        ToldRemoved { from } => vec![who(Operand::Member, *from)],
    };
    by_rule(rule, compared)
}

fn applied(kind: ConfChangeType, promoted: bool) -> &'static str {
    match kind {
        ConfChangeType::AddLearnerNode => "LearnerAdded",
        ConfChangeType::AddNode if promoted => "LearnerPromoted",
        ConfChangeType::RemoveNode => "MemberRemoved",
        ConfChangeType::AddNode | ConfChangeType::UpdateNode => "MemberChanged",
    }
}

/// Explains which member the server takes for the leader.
fn leader(trace: &Leader) -> Parts {
    use Leader::*;
    let mut rule = trace.variant();
    let compared = match trace {
        LeaderChanged { lead, term, .. } => {
            let term = one(Operand::Term, term);
            if *lead == NONE {
                rule = "LeaderLost";
                vec![term]
            } else {
                rule = "LeaderKnown";
                vec![who(Operand::Leader, *lead), term]
            }
        }
        HeartbeatLate { to, exceeded } => {
            vec![who(Operand::Member, *to), one(Operand::Exceeded, exceeded)]
        }
        LeaderMoveAsked { to } => vec![who(Operand::Leader, *to)],
        LeaderMoved { to, done, took } => {
            rule = if *done { "Moved" } else { "NotMoved" };
            vec![who(Operand::Leader, *to), one(Operand::Wait, took)]
        }
    };
    by_rule(rule, compared)
}

/// Returns the rules for a server's own request: when it waits, when it's proposed, and when it times out.
fn rules_of(own: &ServerRequest) -> [&'static str; 3] {
    use ServerRequest::*;
    match own {
        Publish => ["PublishWaits", "PublishProposed", "PublishTimedOut"],
        Version(_) => ["VersionWaits", "VersionProposed", "VersionTimedOut"],
        EndDowngrade | V2Read => ["OwnWaits", "OwnProposed", "OwnTimedOut"],
        Alarm(_) => ["AlarmWaits", "AlarmProposed", "AlarmTimedOut"],
        Revoke(_) => ["RevokeWaits", "RevokeProposed", "RevokeTimedOut"],
        Checkpoint { .. } => ["CheckpointWaits", "CheckpointProposed", "CheckpointTimedOut"],
        Compact { .. } => ["CompactionWaits", "CompactionProposed", "CompactionTimedOut"],
    }
}

/// Explains what a server proposes by itself.
fn publish(trace: &Publish) -> Parts {
    use Publish::*;
    let mut rule = trace.variant();
    let compared = match trace {
        NotReadyToServe => vec![],
        OwnWaits { request_id, own } => {
            [rule, _, _] = rules_of(own);
            vec![request(*request_id)]
        }
        OwnProposed { request_id, own } => {
            [_, rule, _] = rules_of(own);
            vec![request(*request_id)]
        }
        OwnTimedOut { request_id, own, since, error } => {
            [_, _, rule] = rules_of(own);
            vec![request(*request_id), one(Operand::ProposedAt, since), one(Operand::Error, error)]
        }
        AutoCompacted { revision, took } => {
            vec![one(Operand::Revision, revision), one(Operand::Took, took)]
        }
        Published { index, member } => {
            vec![one(Operand::Index, index), who(Operand::Member, *member)]
        }
        ReadyToServe { waiting } => vec![one(Operand::Waiting, waiting)],
    };
    by_rule(rule, compared)
}

fn snapshot(trace: &Snapshot) -> Parts {
    use Snapshot::*;
    let mut rule = trace.variant();
    let compared = match trace {
        SnapshotTriggered { applied, last, count } => {
            let since = applied.saturating_sub(*last);
            vec![two(Operand::SinceSnapshot, since, ">", count, Operand::SnapshotCount)]
        }
        SnapshotTaken { index } => vec![one(Operand::Index, index)],
        RaftLogCompacted { index, snapshot } => {
            vec![two(Operand::FirstKept, index + 1, "≤", snapshot, Operand::SnapshotIndex)]
        }
        CompactionSkipped { in_flight } => vec![one(Operand::SnapshotsInFlight, in_flight)],
        Purged { path } | SnapshotOrphan { path } => vec![one(Operand::File, path)],
        SnapshotSending { to, index, bytes } => vec![
            who(Operand::Member, *to),
            one(Operand::SnapshotIndex, index),
            one(Operand::Bytes, bytes),
        ],
        SnapshotReleased { .. } => Vec::new(),
        SnapshotSendEnded { to, index, failed } => {
            rule = if *failed { "SendFailed" } else { "Arrived" };
            vec![who(Operand::Member, *to), one(Operand::SnapshotIndex, index)]
        }
        SnapshotReceiving { from, index, bytes } => vec![
            who(Operand::Leader, *from),
            one(Operand::SnapshotIndex, index),
            one(Operand::Bytes, bytes),
        ],
        SnapshotStored { from, index } => {
            vec![who(Operand::Leader, *from), one(Operand::SnapshotIndex, index)]
        }
        SnapshotApplied { index, term, applied, revision } => vec![
            one(Operand::Snapshot, place(*index, *term)),
            two(Operand::SnapshotIndex, index, ">", applied, Operand::Applied),
            one(Operand::Revision, revision),
        ],
        SnapshotLoaded { index, term, consistent, .. } => vec![
            one(Operand::Snapshot, place(*index, *term)),
            two(Operand::Consistent, consistent, "≥", index, Operand::SnapshotIndex),
        ],
        SnapshotBroken { path, error } => {
            vec![one(Operand::File, path), one(Operand::Reason, error)]
        }
        EntrySkipped { index, consistent, .. } => {
            vec![two(Operand::Index, index, "≤", consistent, Operand::Consistent)]
        }
    };
    by_rule(rule, compared)
}

fn database(trace: &Database) -> Parts {
    let compared = match trace {
        Database::BatchCommitting { txid, changes, pages, index } => vec![
            one(Operand::Transaction, txid),
            one(Operand::Changes, changes),
            one(Operand::Pages, pages),
            one(Operand::Consistent, index),
        ],
        Database::MetaWriting { txid, meta } => {
            vec![one(Operand::Transaction, txid), one(Operand::MetaPage, meta)]
        }
        Database::BatchCommitted { txid, index, .. } => {
            vec![one(Operand::Transaction, txid), one(Operand::Consistent, index)]
        }
        Database::DefragStarted { size, in_use } => {
            vec![two(Operand::FileSize, size, "≥", in_use, Operand::InUse)]
        }
        Database::ReadStalled | Database::DefragFailed => vec![],
        Database::CopySent { bytes } => vec![one(Operand::Bytes, bytes)],
        Database::DefragFinished { before: (before, _), size, took, .. } => vec![
            two(Operand::FileSize, size, "≤", before, Operand::SizeBefore),
            one(Operand::Took, took),
        ],
    };
    by_rule(trace.variant(), compared)
}

/// Explains rules and read modes that are switched from outside.
fn switch(trace: &Switch) -> Parts {
    match trace {
        Switch::RuleSwitched { rule, on } => (
            Rule::Switched { rule: *rule, on: *on },
            vec![one(Operand::SafetyRule, rule.name()), yes_no(Operand::SwitchedOn, *on)],
            rule.name(),
        ),
        Switch::ReadModeSwitched { mode } => {
            (Rule::Reads(*mode), vec![one(Operand::Reads, mode.name())], "ReadsSwitched")
        }
    }
}

fn propose(trace: &Propose) -> Parts {
    use Propose::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Refused { error } => {
            let reason = vec![one(Operand::Reason, error)];
            return (Rule::Of("ProposalRefused"), reason, refusal::cites(error));
        }
        Proposed { request_id, bytes } => vec![request(*request_id), one(Operand::Bytes, bytes)],
        ProposalWaits { request_id }
        | ProposalLeft { request_id }
        | ProposalForsaken { request_id } => vec![request(*request_id)],
        Handled { took, .. } => vec![one(Operand::Took, took)],
        RequestTimedOut { since, why, .. } => {
            let since = one(Operand::ProposedAt, since);
            match why {
                TimeoutReason::Unknown => vec![since],
                TimeoutReason::LeaderFailed { elected } => {
                    rule = "LeaderFailed";
                    vec![since, one(Operand::LeaderElected, elected)]
                }
                TimeoutReason::ConnectionLost { lead } => {
                    rule = "ConnectionLost";
                    vec![since, who(Operand::LeaderKnown, *lead)]
                }
            }
        }
    };
    by_rule(rule, compared)
}

fn apply(trace: &Apply) -> Parts {
    use Apply::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Applied { index, term, request_id, revision, .. } => vec![
            one(Operand::Index, index),
            one(Operand::Term, term),
            request(*request_id),
            one(Operand::Revision, revision),
        ],
        ApplyFailed { error, .. } => {
            return (Rule::Of(rule), vec![one(Operand::Reason, error)], refusal::cites(error));
        }
        ApplySlow { took, .. } => vec![two(Operand::Took, took, ">", "100ms", Operand::WarnsAfter)],
        AppliedEmpty { index, term } => vec![one(Operand::Index, index), one(Operand::Term, term)],
        ReadEntrySkipped { index, term, request_id } => {
            vec![one(Operand::Index, index), one(Operand::Term, term), request(*request_id)]
        }
        TxnDecided { compares, failed: None } => {
            rule = "TxnSucceeds";
            vec![one(Operand::Compares, compares)]
        }
        TxnDecided { failed: Some(failed), .. } => {
            let (compare, kv) = &**failed;
            rule = "TxnFails";
            vec![one(Operand::Compare, compare), one(Operand::Found, compare.found(kv))]
        }
    };
    by_rule(rule, compared)
}

fn read(trace: &Read) -> Parts {
    use Read::*;
    let mut rule = trace.variant();
    let compared = match trace {
        ReadIndexAsked { reads, .. } | ReadFailedLeaderChanged { reads } => {
            vec![one(Operand::Reads, reads)]
        }
        ReadQueued { behind } => vec![one(Operand::Reads, behind)],
        ReadIndexKnown { index, applied, .. } => {
            let relation = if applied >= index { "≥" } else { "<" };
            rule = if applied >= index { "IndexApplied" } else { "IndexAhead" };
            vec![two(Operand::Applied, applied, relation, index, Operand::ReadIndex)]
        }
        ReadServed { applied, needed, linearizable } => {
            if *linearizable {
                rule = "LinearizableServed";
                vec![two(Operand::Applied, applied, "≥", needed, Operand::ReadIndex)]
            } else {
                rule = "SerializableServed";
                vec![one(Operand::Applied, applied)]
            }
        }
        ReadIndexRetried { context } => vec![request(*context)],
        ReadProposed { request_id, bytes } => {
            vec![request(*request_id), one(Operand::Bytes, bytes)]
        }
        ReadIndexTimedOut { context, reads, .. } => {
            vec![request(*context), one(Operand::Reads, reads)]
        }
        LeadershipAsked { leases } | RevokeIgnored { leases, .. } => {
            vec![one(Operand::Leases, leases)]
        }
        ReadLeft { waited } => vec![one(Operand::Wait, waited)],
    };
    by_rule(rule, compared)
}

fn forward(trace: &Forward) -> Parts {
    use Forward::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Forwarded { request_id, to } | ForwardRetried { request_id, to } => {
            vec![request(*request_id), who(Operand::Leader, *to)]
        }
        ForwardWaits { request_id } | ForwardGivenUp { request_id } => vec![request(*request_id)],
        ForwardAnswered { request_id, from, error } => {
            let mut all = vec![request(*request_id), who(Operand::Member, *from)];
            all.extend(error.as_ref().map(|error| one(Operand::Reason, error)));
            rule = if error.is_some() { "ForwardRefused" } else { "ForwardAnswered" };
            all
        }
        ForwardFailedLeaderChanged { requests } => vec![one(Operand::Request, requests)],
    };
    by_rule(rule, compared)
}

fn watch(trace: &Watch) -> Parts {
    use Watch::*;
    let mut rule = trace.variant();
    let compared = match trace {
        WatcherCreated { watch_id, refused: Some(why), .. } => {
            rule = "WatchRefused";
            vec![one(Operand::Watcher, watch_id), one(Operand::Error, why.text())]
        }
        WatcherCreated { watch_id, start: 0, revision, .. } => {
            rule = "BeginsNow";
            vec![one(Operand::Watcher, watch_id), one(Operand::StoreRevision, revision)]
        }
        WatcherCreated { watch_id, start, revision, .. } => {
            rule = if start > revision { "BeginsLater" } else { "BeginsInThePast" };
            let relation = if start > revision { ">" } else { "≤" };
            let compared =
                two(Operand::AskedRevision, start, relation, revision, Operand::StoreRevision);
            vec![one(Operand::Watcher, watch_id), compared]
        }
        WatcherCancelled { watch_id } => vec![one(Operand::Watcher, watch_id)],
        WatcherCompacted { watch_id, compact_revision } => {
            vec![one(Operand::Watcher, watch_id), one(Operand::CompactedRevision, compact_revision)]
        }
        EventsSent { watch_id, events, revision, .. } => vec![
            one(Operand::Watcher, watch_id),
            one(Operand::Events, events),
            one(Operand::Revision, revision),
        ],
        CaughtUp { watchers, left, revision } => vec![
            one(Operand::Watchers, watchers),
            one(Operand::Behind, left),
            one(Operand::StoreRevision, revision),
        ],
        ClientTooSlow { victims } => vec![one(Operand::Victims, victims)],
    };
    by_rule(rule, compared)
}

fn version(trace: &Version) -> Parts {
    use Version::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Decided { decided, unknown, .. } => {
            let members: Vec<NodeId> = unknown.iter().map(|silent| silent.member).collect();
            let silent = several(Operand::NotHeardFrom, &members);
            match decided {
                Some(version) if unknown.is_empty() => vec![one(Operand::Version, version)],
                Some(version) => {
                    rule = "DecidedWithoutAll";
                    vec![one(Operand::Version, version), silent]
                }
                None => {
                    rule = "Unknown";
                    vec![silent]
                }
            }
        }
        Set { index, version, .. } => {
            vec![one(Operand::Index, index), one(Operand::Version, version)]
        }
        NewerMember { member, release } | DowngradeWaits { member, release, .. } => {
            vec![who(Operand::Member, *member), one(Operand::Version, release)]
        }
        V2Dropped { index } | DowngradeSet { index, .. } => vec![one(Operand::Index, index)],
        DowngradeRefused { error } => vec![one(Operand::Reason, error)],
        Updated { version }
        | StorageUpdated { to: version, .. }
        | SnapshotForced { version, .. }
        | Downgraded { target: version } => vec![one(Operand::Version, version)],
    };
    by_rule(rule, compared)
}

fn row(trace: &Row) -> Parts {
    use Row::*;
    let mut rule = trace.variant();
    let compared = match trace {
        MembersRecovered { cluster, from_rows, .. } => {
            rule = if *from_rows { "MembersFromRows" } else { "MembersFromSnapshot" };
            vec![several(Operand::Members, &cluster.members().map(|it| it.id).collect::<Vec<_>>())]
        }
        RowKept { member }
        | RowRewritten { member }
        | RowCorrected { member, .. }
        | RowUnchecked { member }
        | AttributesSkipped { member }
        | ZombieRemoved { member } => vec![who(Operand::Member, *member)],
        ZombiesChecked { .. } => vec![],
    };
    by_rule(rule, compared)
}

fn stop(trace: &Stop) -> Parts {
    let compared = match trace {
        Stop::HandOverFailed { error } => vec![one(Operand::Reason, error)],
        Stop::Signalled | Stop::HandOverSkipped { .. } | Stop::Closing { .. } => vec![],
    };
    by_rule(trace.variant(), compared)
}

fn alarm(trace: &Alarm) -> Parts {
    use Alarm::*;
    let compared = match trace {
        QuotaRefuses { size, cost, quota } => {
            vec![two(Operand::FileSize, format!("{size} + {cost}"), "≥", quota, Operand::Quota)]
        }
        QuotaExceeded { size, quota } => {
            vec![one(Operand::FileSize, size), one(Operand::Quota, quota)]
        }
        AlarmRaised { alarm, from }
        | AlarmDisarmed { alarm, from }
        | HealthFails { alarm, from } => {
            vec![one(Operand::Alarm, alarm.name()), who(Operand::Member, *from)]
        }
        HashesAsked { revision, .. } => vec![one(Operand::Revision, revision)],
        HashesDiffer { peer, ours, theirs, .. } => vec![
            two(Operand::Hash, ours.hash, "≠", theirs, Operand::HashThere),
            who(Operand::Member, *peer),
            one(Operand::Revision, ours.revision),
        ],
        HashesMatch { matched, .. } => vec![one(Operand::Members, matched.len())],
        FollowerAhead { ours, .. } => vec![one(Operand::Revision, ours)],
        HashMissing { revision, .. } => vec![one(Operand::Revision, revision)],
        ProbeFails { .. } => Vec::new(),
    };
    by_rule(trace.variant(), compared)
}

fn auth(trace: &Auth) -> Parts {
    use Auth::*;
    let compared = match trace {
        AuthChanged { revision, .. } => vec![one(Operand::AuthRevision, revision)],
        TokenAssigned { user } => vec![one(Operand::User, user)],
        TokenWaits { index, applied } => {
            vec![two(Operand::Applied, applied, "<", index, Operand::Index)]
        }
        TokenUnknown => vec![],
        LoginRefused { user, error } => vec![one(Operand::User, user), one(Operand::Reason, error)],
    };
    by_rule(trace.variant(), compared)
}
