//! For each kind of step: the parts that it's about, the ways that lead there, what it changes, its rule, and its place in etcd's source.

use crate::state::ui::{
    level::{Level, Part},
    options::Half,
};
use engine::lab::insight::story::Kind;

/// A part of an opened member: the log's half from top to bottom, and then the store's.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Zone {
    Requests,
    Log,
    Leases,
    Wal,
    Snapshot,
    Watchers,
    Keys,
    Batch,
    Database,
    Pages,
}

impl Zone {
    /// Returns what a click on it opens.
    pub fn level(self) -> Level {
        match self {
            Zone::Requests => Level::Part(Part::Raft),
            Zone::Log => Level::Rows,
            Zone::Leases => Level::Part(Part::Leases),
            Zone::Wal | Zone::Snapshot => Level::Part(Part::Wal),
            Zone::Watchers => Level::Part(Part::Watchers),
            Zone::Keys => Level::Part(Part::KeyIndex),
            Zone::Batch | Zone::Database | Zone::Pages => Level::Part(Part::Database),
        }
    }

    pub fn half(self) -> Half {
        if self < Zone::Watchers { Half::Log } else { Half::Store }
    }

    pub fn is_on_disk(self) -> bool {
        matches!(self, Zone::Wal | Zone::Snapshot | Zone::Database | Zone::Pages)
    }
}

/// Where a way begins or ends: the followed thing of this kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stop {
    Request,
    Leader,
    LeaderEntry,
    LeaderValue,
    Entry,
    Record,
    Snapshot,
    Lease,
    /// The revision that is being made or looked for.
    Probe,
    Key,
    Change,
    /// What a member asks the leader, or is told by it.
    Errand,
    /// The entry's copy in the row above.
    Above,
    /// The row that a read has found.
    Found,
    Row,
    Watcher,
    Event,
}

/// A module of etcd that a request passes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Module {
    /// gRPC, and `EtcdServer` behind it.
    Server,
    RaftNode,
    Transport,
    Appliers,
    Backend,
}

/// What a step can change by itself. The engine only has the states before and after a moment, so each facet switches from one to
/// the other at its own step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Facet {
    /// The messages to other members, and the tally that waits for their answers.
    Sent,
    Answer,
    Log,
    Committed,
    Applied,
    Leases,
    Wal,
    Segments,
    Locks,
    Revision,
    Compacted,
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
    pub subjects: &'static [Zone],
    /// Each from where to where.
    pub ways: &'static [(Stop, Stop)],
    pub modules: &'static [Module],
    pub changes: &'static [Facet],
    /// The name of the rule in `text/en/rules.txt` that says why.
    pub rule: &'static str,
    /// The name of its function in `explain/steps.txt`.
    pub source: &'static str,
}

macro_rules! stagings {
    ($($kind:ident: $($zone:ident)*, $($from:ident>$to:ident)*, $($module:ident)*, $($facet:ident)*, $rule:ident, $source:ident;)*) => {
        /// Every kind of step.
        pub const KINDS: &[Kind] = &[$(Kind::$kind),*];

        /// Returns how a step is shown.
        pub fn staging(kind: Kind) -> &'static Staging {
            match kind {
                $(Kind::$kind => &Staging {
                    subjects: &[$(Zone::$zone),*],
                    ways: &[$((Stop::$from, Stop::$to)),*],
                    modules: &[$(Module::$module),*],
                    changes: &[$(Facet::$facet),*],
                    rule: stringify!($rule),
                    source: concat!("Step", stringify!($source)),
                }),*
            }
        }
    };
}

stagings! {
    Arrives: Requests, , Server, , Proposed, WriteArrives;
    Waits: Requests, , Server, , ProposalWaits, WriteArrives;
    Refused: Requests, , , Answer, Handled, WriteArrives;
    PassedToLeader: Requests, Request>LeaderEntry, Transport, , ProposalForwarded, PassedToLeader;
    Appended: Log, Request>Entry Lease>Entry, RaftNode, Log, EntriesAppended, Appended;
    Ready: Wal, Entry>Record Entry>Above, Transport, Sent Wal Segments, SentBeforeFsync, Ready;
    Replicated: Log Wal, LeaderEntry>Entry Entry>Record, Transport, Log Wal, AppendAccepted, Replicated;
    Synced: Wal, , , Wal, ReleasedByFsync, Synced;
    Committed: Log, , RaftNode, Committed, CommitAdvanced, Committed;
    Learned: Log, Leader>Errand, RaftNode, Committed, CommitLearned, Learned;
    Unheard: Log, , , , CommitAdvanced, Committed;
    Elected: Log, , , , BecameLeader, Appended;
    Dropped: Log Wal, LeaderEntry>Entry, RaftNode, Log Wal, ConflictFound, Dropped;
    Compared: Keys, Entry>Key, Appliers, , TxnSucceeds, Txn;
    Applied: Keys, Entry>Probe, Appliers, Applied Revision, Applied, Applied;
    Unchanged: Log, , Appliers, Applied, Applied, Applied;
    Put: Keys Batch, Change>Row, Backend, Keys Batch, KeyChanged, Put;
    Deleted: Keys Batch, Change>Row, Backend, Keys Batch, Tombstoned, Delete;
    Notified: Watchers, Change>Event, , Watchers Events, EventsSent, Notify;
    Answered: Requests, Found>Request, Server, Answer, Handled, Reply;
    GaveUp: Requests, , , Answer, RequestTimedOut, Retry;
    Batch: Database, , Backend, Batch Database, BatchCommitted, Batch;

    ReadArrives: Requests, , Server, , ReadIndexAsked, ReadArrives;
    ReadIndex: Requests, Request>Errand, Transport, , ReadIndexAsked, ReadIndex;
    Heartbeats: Log, , RaftNode, Sent, ReadRequested, ReadNoted;
    Confirmed: Log, , , , ReadConfirmed, ReadConfirmed;
    Trusted: Log, , , Sent, ReadTrusted, ReadNoted;
    IndexKnown: Log Requests, Leader>Errand, , , ReadAnswered, ReadWaits;
    Behind: Log Requests, Leader>Errand, , , ReadAnswered, ReadWaits;
    CaughtUp: Log Requests, , , Applied Revision Keys Batch, ReadAnswered, ReadWaits;
    PassedOn: Requests, Request>Errand, Transport, , Forwarded, ReadArrives;
    HandedBack: Requests, Leader>Errand, Transport, , ForwardAnswered, ReadArrives;
    Lookup: Keys, Request>Probe, , , RangeAt, Lookup;
    Fetch: Database Batch, Change>Probe, Backend, , RangeAt, Fetch;
    TooOld: Keys, Request>Probe Watcher>Probe, , , CompactedRevision, Fetch;

    Watching: Watchers, , , Watchers Events, EventsSent, Watch;
    Unsynced: Watchers, , , Watchers Events, CaughtUp, Watch;
    Scan: Database Watchers, Watcher>Probe, Backend, , CaughtUp, SyncWatchers;
    Missed: Watchers, Row>Event, , Events, EventsSent, SyncWatchers;
    Resynced: Watchers, , , Watchers Buffer, CaughtUp, SyncWatchers;
    Received: Watchers, , , Events, EventsSent, WatchSend;
    Stalls: Watchers, , , , ClientTooSlow, WatchSend;
    Full: Watchers, , , Buffer, ClientTooSlow, Notify;
    Victim: Watchers, , , Watchers, ClientTooSlow, Notify;
    Resumes: Watchers, , , , ClientTooSlow, WatchSend;
    Retried: Watchers, , , Watchers, ClientTooSlow, Victims;
    Cancelled: Watchers, , , Watchers Events, WatcherCompacted, ChooseWatchers;

    Granted: Leases, Entry>Lease, Appliers, Applied Leases, Granted, Grant;
    Countdown: Leases, , , , Granted, Attach;
    Renewed: Leases, Request>Lease, , Leases Answer, Renewed, Renew;
    Expired: Leases Keys, , , , Expired, Expire;
    Revoked: Leases, , , Leases, Revoked, Revoke;

    Line: Keys, , Appliers, Applied Compacted, CompactionScheduled, Compact;
    Trimmed: Keys, , , Keys, CompactionScheduled, CompactIndex;
    Swept: Database, , Backend, Database Batch, RowsCompacted, CompactRows;
    Pages: Pages, , , , CompactionFinished, FreePages;

    Filling: Wal, Entry>Record, , , Cut, Synced;
    Cut: Wal, Entry>Record, , Log Wal, Cut, Cut;
    NextSegment: Wal, , , Segments, Cut, Cut;
    SnapshotDue: Log Snapshot, , , , SnapshotTriggered, SnapshotDue;
    Flushed: Database, , Backend, Batch Database, BatchCommitted, Batch;
    SnapshotSaved: Snapshot, , , , SnapshotTaken, SnapshotSaved;
    Released: Wal, , , Locks, SnapshotTaken, Release;
    Purged: Wal, , , Segments, Purged, Purge;
    LogCut: Log, , , Log, RaftLogCompacted, LogCut;
    Needed: Log, , , , SnapshotSent, SnapshotNeeded;
    Sent: Snapshot, Leader>Snapshot, Transport, , SnapshotSending, SnapshotSend;
    Installed: Database Keys, Row>Change, Backend, , SnapshotApplied, SnapshotApply;

    AtRisk: Batch, , , , BatchCommitting, Batch;
    Crashed: Wal Database, , , , CrashLost, Crash;
    Replayed: Log Wal, Record>Entry, , Log Committed, Opened, ReplayWal;
    Restored: Keys Database, Row>Change, , Applied Revision Keys Leases, Restarted, RestoreIndex;
    Reapplied: Keys Batch, Entry>Change Change>Row, Appliers, Applied Batch, Applied, Applied;

    Other: Requests, , , , Handled, WriteArrives;
}
