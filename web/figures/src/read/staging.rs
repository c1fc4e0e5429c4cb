//! For each kind of step: the parts that it's about, the ways that lead there, what it changes, its rule, and its place in etcd's source.

use crate::options::Half;
use engine::lab::insight::story::{Kind, Story};

/// A card inside a member: the log's half from top to bottom, and then the store's.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum CardId {
    Requests,
    Log,
    Wal,
    Watchers,
    Leases,
    Keys,
    Batch,
    Database,
}

impl CardId {
    pub fn half(self) -> Half {
        match self {
            CardId::Requests | CardId::Log | CardId::Wal => Half::Log,
            CardId::Watchers | CardId::Leases | CardId::Keys | CardId::Batch | CardId::Database => {
                Half::Store
            }
        }
    }

    pub fn is_on_disk(self) -> bool {
        match self {
            CardId::Wal | CardId::Database => true,
            CardId::Requests
            | CardId::Log
            | CardId::Watchers
            | CardId::Leases
            | CardId::Keys
            | CardId::Batch => false,
        }
    }
}

/// An arrow that data takes between two cards.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Link {
    /// From the requests to the log.
    Propose,
    /// From the log to the WAL, and back.
    Persist,
    Replay,
    /// From the log to the other members.
    Send,
    /// From the log to the key index, the batch, the watchers and the leases.
    Index,
    Write,
    Notify,
    Lease,
    /// From the batch to the database.
    Flush,
    /// From the requests to the key index.
    Read,
}

/// Where a step happens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scope {
    /// Between members, so it needs the rows.
    Between,
    /// Within one, so it needs the cards.
    Within,
    /// Both pictures show it.
    Either,
}

/// Returns true if a story is shown in the rows once `done` steps have happened. A step that fits
/// both pictures keeps the one before it, so the view changes as seldom as it can.
pub fn is_between_members(story: &Story, done: usize) -> bool {
    let (past, later) = story.steps.split_at(done);
    let mut scopes = past.iter().rev().chain(later).map(|step| staging(step.kind).scope);
    scopes.find(|scope| *scope != Scope::Either) == Some(Scope::Between)
}

/// Returns true if a story that a visitor has opened stays inside its member at this step: until a
/// message leaves, and for the WAL, which the rows don't have.
pub fn stays_inside(story: &Story, done: usize) -> bool {
    let past = &story.steps[..done];
    past.iter().all(|step| staging(step.kind).scope != Scope::Between)
        || past.last().is_some_and(|step| step.kind == Kind::Synced)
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
    /// The parts that get the room, the more important one first.
    pub subjects: &'static [CardId],
    pub scope: Scope,
    /// The arrows that light up.
    pub links: &'static [Link],
    pub changes: &'static [Facet],
    /// The name of the rule in `text/en/rules.txt` that says why.
    pub rule: &'static str,
    /// The name of its function in `explain/steps.txt`.
    pub source: &'static str,
}

macro_rules! stagings {
    ($($kind:ident: $scope:ident, $($card_id:ident)+, $($link:ident)*, $($facet:ident)*, $rule:ident, $source:ident;)*) => {
        /// Every kind of step.
        pub const KINDS: &[Kind] = &[$(Kind::$kind),*];

        /// Returns how a step is shown.
        pub fn staging(kind: Kind) -> &'static Staging {
            match kind {
                $(Kind::$kind => &Staging {
                    subjects: &[$(CardId::$card_id),*],
                    scope: Scope::$scope,
                    links: &[$(Link::$link),*],
                    changes: &[$(Facet::$facet),*],
                    rule: stringify!($rule),
                    source: concat!("Step", stringify!($source)),
                }),*
            }
        }
    };
}

stagings! {
    Arrives: Either, Requests, , , Proposed, WriteArrives;
    Waits: Either, Requests, , , ProposalWaits, WriteArrives;
    Refused: Either, Requests, , Answer, Handled, WriteArrives;
    PassedToLeader: Between, Requests, , , ProposalForwarded, PassedToLeader;
    Appended: Either, Log, Propose, Log, EntriesAppended, Appended;
    Ready: Either, Wal Log, Persist Send, Sent Wal Segments, SentBeforeFsync, Ready;
    Replicated: Between, Log Wal, , Log Wal, AppendAccepted, Replicated;
    Synced: Either, Wal, Persist, Wal, ReleasedByFsync, Synced;
    Committed: Either, Log, , Committed, CommitAdvanced, Committed;
    Learned: Between, Log, , Committed, CommitLearned, Learned;
    Unheard: Between, Log, , , CommitAdvanced, Committed;
    Elected: Between, Log, , , BecameLeader, Appended;
    Dropped: Between, Log Wal, , Log Wal, ConflictFound, Dropped;
    Compared: Within, Keys, Index, , TxnSucceeds, Txn;
    Applied: Within, Keys, Index, Applied Revision, Applied, Applied;
    Unchanged: Either, Log, , Applied, Applied, Applied;
    Put: Within, Keys Batch, Index Write, Keys Batch, KeyChanged, Put;
    Deleted: Within, Keys Batch, Index Write, Keys Batch, Tombstoned, Delete;
    Notified: Within, Watchers Keys, Notify, Watchers Events, EventsSent, Notify;
    Answered: Either, Requests, , Answer, Handled, Reply;
    GaveUp: Either, Requests, , Answer, RequestTimedOut, Retry;
    Batch: Within, Database Batch, Flush, Batch Database, BatchCommitted, Batch;

    ReadArrives: Either, Requests, , , ReadIndexAsked, ReadArrives;
    ReadIndex: Between, Requests, , , ReadIndexAsked, ReadIndex;
    Heartbeats: Between, Log, , Sent, ReadRequested, ReadNoted;
    Confirmed: Between, Log, , , ReadConfirmed, ReadConfirmed;
    Trusted: Between, Log, , Sent, ReadTrusted, ReadNoted;
    IndexKnown: Between, Log Requests, , , ReadAnswered, ReadWaits;
    Behind: Between, Log Requests, , , ReadAnswered, ReadWaits;
    CaughtUp: Either, Log Requests, , Applied Revision Keys Batch, ReadAnswered, ReadWaits;
    PassedOn: Between, Requests, , , Forwarded, ReadArrives;
    HandedBack: Between, Requests, , , ForwardAnswered, ReadArrives;
    Lookup: Within, Keys, Read, , RangeAt, Lookup;
    Fetch: Within, Database Keys, , , RangeAt, Fetch;
    TooOld: Within, Keys, , , CompactedRevision, Fetch;

    Watching: Within, Watchers, , Watchers Events, EventsSent, Watch;
    Unsynced: Within, Watchers Database, , Watchers Events, CaughtUp, Watch;
    Scan: Within, Database Watchers, , , CaughtUp, SyncWatchers;
    Missed: Within, Watchers Database, , Events, EventsSent, SyncWatchers;
    Resynced: Within, Watchers, , Watchers Buffer, CaughtUp, SyncWatchers;
    Received: Within, Watchers, , Events, EventsSent, WatchSend;
    Stalls: Within, Watchers, , , ClientTooSlow, WatchSend;
    Full: Within, Watchers, , Buffer, ClientTooSlow, Notify;
    Victim: Within, Watchers, , Watchers, ClientTooSlow, Notify;
    Resumes: Within, Watchers, , , ClientTooSlow, WatchSend;
    Retried: Within, Watchers, , Watchers, ClientTooSlow, Victims;
    Cancelled: Within, Watchers, , Watchers Events, WatcherCompacted, ChooseWatchers;

    Granted: Within, Leases, Lease, Applied Leases, Granted, Grant;
    Countdown: Within, Leases Keys, , , Granted, Attach;
    Renewed: Within, Leases, , Leases Answer, Renewed, Renew;
    Expired: Within, Leases Keys, , , Expired, Expire;
    Revoked: Within, Leases, Lease, Leases, Revoked, Revoke;

    Line: Within, Keys Database, Index, Applied Compacted, CompactionScheduled, Compact;
    Trimmed: Within, Keys Database, , Keys, CompactionScheduled, CompactIndex;
    Swept: Within, Database Keys, , Database Batch, RowsCompacted, CompactRows;
    Pages: Within, Database, , , CompactionFinished, FreePages;

    Filling: Within, Wal, Persist, , Cut, Synced;
    Cut: Within, Wal, Persist, Log Wal, Cut, Cut;
    NextSegment: Within, Wal, , Segments, Cut, Cut;
    SnapshotDue: Within, Wal Log, , , SnapshotTriggered, SnapshotDue;
    Flushed: Within, Database, Flush, Batch Database, BatchCommitted, Batch;
    SnapshotSaved: Within, Wal, , , SnapshotTaken, SnapshotSaved;
    Released: Within, Wal, , Locks, SnapshotTaken, Release;
    Purged: Within, Wal, , Segments, Purged, Purge;
    LogCut: Within, Log, , Log, RaftLogCompacted, LogCut;
    Needed: Between, Log, , , SnapshotSent, SnapshotNeeded;
    Sent: Between, Wal, , , SnapshotSending, SnapshotSend;
    Installed: Within, Database Keys, , , SnapshotApplied, SnapshotApply;

    AtRisk: Within, Batch, , , BatchCommitting, Batch;
    Crashed: Within, Wal Database, , , CrashLost, Crash;
    Replayed: Within, Log Wal, Replay, Log Committed, Opened, ReplayWal;
    Restored: Within, Keys Database, , Applied Revision KeyIndex Keys Leases, Restarted, RestoreIndex;
    Reapplied: Within, Keys Batch, Index Write, Applied Batch, Applied, Applied;

    Other: Either, Requests, , , Handled, WriteArrives;
}
