//! For each kind of step: the picture that shows it, the parts that it's about, what it changes, its rule, and its place in etcd's source.

use engine::lab::insight::story::{Kind, Step, Story};

/// A part of a member: the log's half from top to bottom, and then the store's.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum MemberPart {
    Requests,
    Log,
    Wal,
    Watchers,
    Leases,
    Keys,
    Batch,
    Database,
}

/// The picture that shows a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scope {
    /// It happens between members, so it needs the rows.
    Between,
    /// All parts of its member.
    Within,
    /// The files of the WAL.
    Segments,
    /// The watchers with their buffers and their clients.
    Lanes,
    /// The rows and the inside both show it.
    Either,
}

/// Returns the picture of a story once `done` steps have happened. A step that fits two pictures
/// keeps the one before it, so the view changes as seldom as it can.
pub fn scope(story: &Story, done: usize) -> Scope {
    let (past, later) = story.steps.split_at(done);
    let scope = |step: &Step| staging(step.kind).scope;
    match past.last().or(later.first()).map(scope) {
        Some(Scope::Either) | None => {
            let mut scopes = past.iter().rev().chain(later).map(scope);
            let nearest = scopes.find(|scope| *scope != Scope::Either);
            nearest.filter(|scope| *scope == Scope::Between).unwrap_or(Scope::Within)
        }
        Some(scope) => scope,
    }
}

/// What a step can change by itself. The engine only has the states before and after a moment, so each facet switches from one to
/// the other at its own step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Facet {
    /// The messages to other members, and the tally that waits for their answers.
    Sent,
    Answer,
    Role,
    Log,
    Committed,
    Applied,
    Leases,
    Wal,
    Segments,
    Locks,
    Revision,
    Compacted,
    /// The key index exists at all.
    KeyIndex,
    Keys,
    Batch,
    Database,
    Watchers,
    Buffer,
    Events,
}

/// How a step is shown.
pub struct Staging {
    /// The parts that are lit, the more important one first.
    pub subjects: &'static [MemberPart],
    pub scope: Scope,

    pub changes: &'static [Facet],
    /// The name of the rule in `text/en/rules.txt` that says why.
    pub rule: &'static str,
    /// The name of its function in `explain/steps.txt`.
    pub source: &'static str,
}

macro_rules! stagings {
    ($($kind:ident: $scope:ident, $($part:ident)+, $($facet:ident)*, $rule:ident, $source:ident;)*) => {
        /// Every kind of step.
        pub const KINDS: &[Kind] = &[$(Kind::$kind),*];

        /// Returns how a step is shown.
        pub fn staging(kind: Kind) -> &'static Staging {
            match kind {
                $(Kind::$kind => &Staging {
                    subjects: &[$(MemberPart::$part),*],
                    scope: Scope::$scope,
                    changes: &[$(Facet::$facet),*],
                    rule: stringify!($rule),
                    source: concat!("Step", stringify!($source)),
                }),*
            }
        }
    };
}

stagings! {
    Arrives:        Either,   Requests,          ,                                        Proposed, WriteArrives;
    Waits:          Either,   Requests,          ,                                        ProposalWaits, WriteArrives;
    Refused:        Either,   Requests,          Answer,                                  Handled, WriteArrives;
    PassedToLeader: Either,   Requests,          ,                                        ProposalForwarded, PassedToLeader;
    Appended:       Either,   Log,               Log,                                     EntriesAppended, Appended;
    Ready:          Either,   Wal Log,           Sent Wal Segments,                       SentBeforeFsync, Ready;
    Replicated:     Either,   Log Wal,           Log Wal,                                 AppendAccepted, Replicated;
    Synced:         Either,   Wal,               Wal,                                     ReleasedByFsync, Synced;
    Committed:      Either,   Log,               Committed,                               CommitAdvanced, Committed;
    Learned:        Either,   Log,               Committed,                               CommitLearned, Learned;
    Unheard:        Between,  Log,               ,                                        CommitAdvanced, Committed;
    Elected:        Between,  Log,               ,                                        BecameLeader, Appended;
    Dropped:        Between,  Log Wal,           Log Wal,                                 ConflictFound, Dropped;
    Compared:       Within,   Keys,              ,                                        TxnSucceeds, Txn;
    Applied:        Within,   Keys,              Applied Revision,                        Applied, Applied;
    Unchanged:      Either,   Log,               Applied,                                 Applied, Applied;
    Put:            Within,   Keys Batch,        Keys Batch,                              KeyChanged, Put;
    Deleted:        Within,   Keys Batch,        Keys Batch,                              Tombstoned, Delete;
    Notified:       Within,   Watchers Keys,     Watchers Events,                         EventsSent, Notify;
    Answered:       Either,   Requests,          Answer,                                  Handled, Reply;
    GaveUp:         Either,   Requests,          Answer,                                  RequestTimedOut, Retry;
    Batch:          Within,   Database Batch,    Batch Database,                          BatchCommitted, Batch;

    ReadArrives:    Either,   Requests,          ,                                        ReadIndexAsked, ReadArrives;
    ReadIndex:      Between,  Requests,          ,                                        ReadIndexAsked, ReadIndex;
    Heartbeats:     Between,  Log,               Sent,                                    ReadRequested, ReadNoted;
    Confirmed:      Between,  Log,               ,                                        ReadConfirmed, ReadConfirmed;
    Trusted:        Between,  Log,               Sent,                                    ReadTrusted, ReadNoted;
    IndexKnown:     Between,  Log Requests,      ,                                        ReadAnswered, ReadWaits;
    Behind:         Between,  Log Requests,      ,                                        ReadAnswered, ReadWaits;
    CaughtUp:       Either,   Requests Log,      Applied Revision Keys Batch,             ReadAnswered, ReadWaits;
    PassedOn:       Between,  Requests,          ,                                        Forwarded, ReadArrives;
    HandedBack:     Between,  Requests,          ,                                        ForwardAnswered, ReadArrives;
    Lookup:         Within,   Keys,              ,                                        RangeAt, Lookup;
    Fetch:          Within,   Database Keys,     ,                                        RangeAt, Fetch;
    TooOld:         Within,   Keys,              ,                                        CompactedRevision, Fetch;

    Watching:       Lanes,    Watchers,          Watchers Events,                         EventsSent, Watch;
    Unsynced:       Lanes,    Watchers Database, Watchers Events,                         CaughtUp, Watch;
    Scan:           Lanes,    Database Watchers, ,                                        CaughtUp, SyncWatchers;
    Missed:         Lanes,    Watchers Database, Events Buffer,                           EventsSent, SyncWatchers;
    Resynced:       Lanes,    Watchers,          Watchers Buffer,                         CaughtUp, SyncWatchers;
    Received:       Lanes,    Watchers,          Events,                                  EventsSent, WatchSend;
    Stalls:         Lanes,    Watchers,          ,                                        ClientTooSlow, WatchSend;
    Full:           Lanes,    Watchers,          Buffer,                                  ClientTooSlow, Notify;
    Victim:         Lanes,    Watchers,          Watchers,                                ClientTooSlow, Notify;
    Resumes:        Lanes,    Watchers,          ,                                        ClientTooSlow, WatchSend;
    Retried:        Lanes,    Watchers,          Watchers,                                ClientTooSlow, Victims;
    Cancelled:      Lanes,    Watchers,          Watchers Events,                         WatcherCompacted, ChooseWatchers;

    Granted:        Within,   Leases,            Applied Leases,                          Granted, Grant;
    Countdown:      Within,   Leases Keys,       ,                                        Granted, Attach;
    Renewed:        Within,   Leases,            Leases Answer,                           Renewed, Renew;
    Expired:        Within,   Leases Keys,       ,                                        Expired, Expire;
    Revoked:        Within,   Leases,            Leases,                                  Revoked, Revoke;

    Line:           Within,   Keys Database,     Applied Compacted,                       CompactionScheduled, Compact;
    Trimmed:        Within,   Keys Database,     Keys,                                    CompactionScheduled, CompactIndex;
    Swept:          Within,   Database Keys,     Database Batch,                          RowsCompacted, CompactRows;
    Pages:          Within,   Database,          ,                                        CompactionFinished, FreePages;

    Filling:        Segments, Wal,               ,                                        Cut, Synced;
    Cut:            Segments, Wal,               Log Wal,                                 Cut, Cut;
    NextSegment:    Segments, Wal,               Segments,                                Cut, Cut;
    SnapshotDue:    Segments, Wal Log,           ,                                        SnapshotTriggered, SnapshotDue;
    Flushed:        Segments, Database,          Batch Database,                          BatchCommitted, Batch;
    SnapshotSaved:  Segments, Wal,               ,                                        SnapshotTaken, SnapshotSaved;
    Released:       Segments, Wal,               Locks,                                   SnapshotTaken, Release;
    Purged:         Segments, Wal,               Segments,                                Purged, Purge;
    LogCut:         Within,   Log,               Log,                                     RaftLogCompacted, LogCut;
    Needed:         Between,  Log,               ,                                        SnapshotSent, SnapshotNeeded;
    Sent:           Between,  Wal,               ,                                        SnapshotSending, SnapshotSend;
    Installed:      Within,   Database Keys,     ,                                        SnapshotApplied, SnapshotApply;

    AtRisk:         Within,   Batch,             ,                                        BatchCommitting, Batch;
    Crashed:        Within,   Wal Database,      ,                                        CrashLost, Crash;
    Replayed:       Within,   Log Wal,           Log Committed,                           Opened, ReplayWal;
    Restored:       Within,   Keys Database,     Applied Revision KeyIndex Keys Leases,   Restarted, RestoreIndex;
    Reapplied:      Within,   Keys Batch,        Applied Batch,                           Applied, Applied;

    Other:          Either,   Requests,          ,                                        Handled, WriteArrives;
}
