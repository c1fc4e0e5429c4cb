//! For each kind of step: what it lights, the ways that lead there, what it changes, its rule, and its place in etcd's source.

use super::{canvas::Tag, geometry::Area, light::Way};
use crate::present::member::Facet;
use engine::lab::insight::story::Kind;

/// How a step is shown.
pub struct Staging {
    /// One place, or two if the step is about both.
    pub lit: &'static [(Area, Tag)],
    pub ways: &'static [Way],
    pub changes: &'static [Facet],
    /// The name of the rule in `text/en/rules.txt` that says why.
    pub rule: &'static str,
    /// The name of its function in `explain/steps.txt`.
    pub source: &'static str,
}

macro_rules! stagings {
    ($($kind:ident: $($area:ident.$tag:ident)*, $($way:ident)*, $($facet:ident)*, $rule:ident, $source:ident;)*) => {
        /// Every kind of step.
        pub const KINDS: &[Kind] = &[$(Kind::$kind),*];

        /// Returns how a step is shown.
        pub fn staging(kind: Kind) -> &'static Staging {
            match kind {
                $(Kind::$kind => &Staging {
                    lit: &[$((Area::$area, Tag::$tag)),*],
                    ways: &[$(Way::$way),*],
                    changes: &[$(Facet::$facet),*],
                    rule: stringify!($rule),
                    source: concat!("Step", stringify!($source)),
                }),*
            }
        }
    };
}

stagings! {
    Arrives: Requests.Mine, In, , Proposed, WriteArrives;
    Waits: Requests.Mine, , , ProposalWaits, WriteArrives;
    Refused: Requests.Mine, , , Handled, WriteArrives;
    PassedToLeader: Peers.Other, ToLeader, Peers, ProposalForwarded, PassedToLeader;
    Appended: Log.Mine, Append, Log, EntriesAppended, Appended;
    Ready: Peers.Mine Wal.Mine, Send Write, Peers Wal Segments, SentBeforeFsync, Ready;
    Replicated: Log.Mine Wal.Mine, Receive Write, Log Wal, AppendAccepted, Replicated;
    Synced: Wal.Mine, , Wal, ReleasedByFsync, Synced;
    Committed: Peers.Mine, Acks, Peers Committed, CommitAdvanced, Committed;
    Learned: Log.Mine, FromLeader, Committed, CommitLearned, Learned;
    Unheard: Peers.Mine, , , CommitAdvanced, Committed;
    Elected: Peers.Other, , Peers, BecameLeader, Appended;
    Dropped: Log.Other, Receive, Log Wal, ConflictFound, Dropped;
    Compared: Keys.Other, , , TxnSucceeds, Txn;
    Applied: Revisions.Mine, Apply, Applied Revision, Applied, Applied;
    Unchanged: Log.Mine, , Applied, Applied, Applied;
    Put: Keys.Mine Batch.Mine, Store, Keys Batch, KeyChanged, Put;
    Deleted: Keys.Mine Batch.Mine, Store, Keys Batch, Tombstoned, Delete;
    Notified: Watchers.Mine Received.Mine, Notify, Watchers Received, EventsSent, Notify;
    Answered: Requests.Mine, Out, , Handled, Reply;
    GaveUp: Requests.Mine, , , RequestTimedOut, Retry;
    Batch: Rows.Mine Stored.Mine, Commit, Batch Rows, BatchCommitted, Batch;

    ReadArrives: Requests.Mine, In, , ReadIndexAsked, ReadArrives;
    ReadIndex: Peers.Other, ToLeader, , ReadIndexAsked, ReadIndex;
    Heartbeats: Peers.Mine, Heartbeats, , ReadRequested, ReadNoted;
    Confirmed: Peers.Mine, , , ReadConfirmed, ReadConfirmed;
    Trusted: Peers.Other, , , ReadTrusted, ReadNoted;
    IndexKnown: Log.Mine, FromLeader, , ReadAnswered, ReadWaits;
    Behind: Log.Other Requests.Mine, FromLeader, , ReadAnswered, ReadWaits;
    CaughtUp: Log.Mine, , Applied Revision Keys Batch, ReadAnswered, ReadWaits;
    PassedOn: Peers.Other, ToLeader, , Forwarded, ReadArrives;
    HandedBack: Peers.Other, BackFromLeader, , ForwardAnswered, ReadArrives;
    Lookup: Keys.Other, Lookup, , RangeAt, Lookup;
    Fetch: Batch.Mine Rows.Mine, Fetch, , RangeAt, Fetch;
    TooOld: Revisions.Other, , , CompactedRevision, Fetch;

    Watching: Watchers.Mine, , Watchers Received, EventsSent, Watch;
    Unsynced: Watchers.Mine, , Watchers Received, CaughtUp, Watch;
    Scan: Rows.Other Batch.Other, Scan, , CaughtUp, SyncWatchers;
    Missed: Received.Mine, CatchUp, Received, EventsSent, SyncWatchers;
    Resynced: Watchers.Mine, , Watchers Buffer, CaughtUp, SyncWatchers;
    Received: Received.Mine, , Received, EventsSent, WatchSend;
    Stalls: Received.Other, , , ClientTooSlow, WatchSend;
    Full: Watchers.Other, , Buffer, ClientTooSlow, Notify;
    Victim: Watchers.Mine, , Watchers, ClientTooSlow, Notify;
    Resumes: Received.Other, , , ClientTooSlow, WatchSend;
    Retried: Watchers.Mine, , Watchers, ClientTooSlow, Victims;
    Cancelled: Watchers.Mine, , Watchers Received, WatcherCompacted, ChooseWatchers;

    Granted: Leases.Mine, ToLease, Applied Leases, Granted, Grant;
    Countdown: Leases.Mine, , , Granted, Attach;
    Renewed: Leases.Mine, Renew, Leases, Renewed, Renew;
    Expired: Leases.Mine Keys.Other, , , Expired, Expire;
    Revoked: Leases.Plain, , Leases, Revoked, Revoke;

    Line: Revisions.Other, Apply, Applied Compacted, CompactionScheduled, Compact;
    Trimmed: Keys.Plain, , Keys, CompactionScheduled, CompactIndex;
    Swept: Rows.Other, , Rows Batch, RowsCompacted, CompactRows;
    Pages: Pages.Plain, , , CompactionFinished, FreePages;

    Filling: Segments.Mine, , , Cut, Synced;
    Cut: Wal.Mine Segments.Mine, Write, Log Wal, Cut, Cut;
    NextSegment: Segments.Other, , Segments, Cut, Cut;
    SnapshotDue: Log.Mine, , , SnapshotTriggered, SnapshotDue;
    Flushed: Stored.Plain Rows.Plain, , Batch Rows, BatchCommitted, Batch;
    SnapshotSaved: Snapshot.Plain, , , SnapshotTaken, SnapshotSaved;
    Released: Segments.Mine, , Locks, SnapshotTaken, Release;
    Purged: Segments.Mine, , Segments, Purged, Purge;
    LogCut: Log.Other, , Log, RaftLogCompacted, LogCut;
    Needed: Peers.Other Log.Mine, , , SnapshotSent, SnapshotNeeded;
    Sent: Snapshot.Plain, Transfer, , SnapshotSending, SnapshotSend;
    Installed: Rows.Plain Keys.Plain, Rebuild, , SnapshotApplied, SnapshotApply;

    AtRisk: Batch.Plain, , , BatchCommitting, Batch;
    Crashed: Wal.Plain Rows.Plain, , , CrashLost, Crash;
    Replayed: Log.Plain, Replay, Log Committed, Opened, ReplayWal;
    Restored: Keys.Plain, Rebuild, Applied Revision Keys Leases, Restarted, RestoreIndex;
    Reapplied: Revisions.Mine Batch.Mine, Apply Store, Applied Batch, Applied, Applied;

    Other: Requests.Mine, , , Handled, WriteArrives;
}
