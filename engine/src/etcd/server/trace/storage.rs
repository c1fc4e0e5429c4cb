//! Traces of a process and its files: its start and its stop, the fsync of the log, the database and snapshots.

use crate::{
    base::{Index, NodeId, Term, Time, decisions},
    etcd::server::{ReadMode, RpcError, Rule},
};

/// What a restarting process finds beside its log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stored {
    /// The index of the snapshot, or 0 if there is none.
    pub snapshot: Index,
    /// The database contains all entries up to this one.
    pub consistent: Index,
    /// The size of the database in bytes, and how much of it is in use.
    pub sizes: (u64, u64),
    /// True if the process knows members before it replays its log.
    pub has_members: bool,
}

decisions! {
    /// How a process started.
    ///
    /// After `server/etcdserver/bootstrap.go`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Boot {
        /// The process started for the first time.
        Booted { members: u64 } = text!("starting a new member of a cluster of {}", members),
        /// The process started from its disk. `learner` is true if the snapshot says that the member doesn't vote. The log may
        /// say otherwise, but it hasn't been applied yet.
        Restarted { term: Term, commit: Index, last: Index, learner: bool, stored: Box<Stored> } =
            text!("restarting local member from WAL: term {}, commit {}, last {}", term, commit, last),
        /// The process started from its disk, and is now the only member. `dropped` entries weren't known to be committed, and
        /// `removed` other members were removed.
        ForcedAlone { term: Term, commit: Index, dropped: u64, removed: u64, stored: Box<Stored> } =
            text!("forcing restart member: term {}, commit {}; {} uncommitted {entry \
                is|entries are} discarded, and {} other {member|members} removed", term, commit, dropped, removed),
        /// The process started to join an existing cluster.
        Joining = text!("starting a new member of an existing cluster"),
    }
}

decisions! {
    /// A step of a clean stop.
    ///
    /// After `server/etcdserver/server.go`, `Stop`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Stop {
        /// The process was asked to stop, and accepts no more requests.
        Signalled = "received signal; shutting down",
        /// The member doesn't lead, or is the only voter.
        HandOverSkipped { lead: NodeId } = "skipped leadership transfer",
        /// No other member has taken over, so the cluster needs an election.
        HandOverFailed { error: RpcError } = format!("leadership transfer failed: {error}"),
        /// The process leaves its peers and commits its batch. `peers` says whether each one is connected.
        Closing { peers: Vec<(NodeId, bool)> } = "closing the log and the database",
    }
}

decisions! {
    /// A setting that was switched.
    ///
    /// Etcd has nothing like this.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Switch {
        /// A safety rule was switched on or off.
        RuleSwitched { rule: Rule, on: bool } = format!("rule {} is {}", rule.name(), if *on { "on" } else { "off" }),
        /// The way to serve linearizable reads was changed.
        ReadModeSwitched { mode: ReadMode } = format!("linearizable reads by {}", mode.name()),
    }
}

decisions! {
    /// A decision about when messages are sent.
    ///
    /// After `server/etcdserver/raft.go`, `start`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Fsync {
        /// The leader sends its messages while its own disk is still writing (thesis 10.2.1).
        SentBeforeFsync { messages: u64 } = text!("leader sends {} message(s) in parallel with its own fsync", messages),
        /// Messages that contain a promise wait for the disk, because a vote or an acknowledgement must survive a crash.
        HeldUntilFsync { messages: u64 } = text!("{} message(s) are waiting for the fsync", messages),
        /// The disk write is finished, and the waiting messages are sent.
        ReleasedByFsync { messages: u64, stable: Index } =
            text!("fsync returned, stable up to {}: {} message(s) go out", stable, messages),
        /// Promises are sent before they're on the disk, because the rule against this is off.
        AnsweredBeforeFsync { messages: u64 } =
            text!("{} message(s) go out before the fsync: persist-before-answer is off", messages),
        /// The clock ticked while the disk was writing. Raft gets the tick afterwards.
        TickWaits { since: Time } = text!("a tick is waiting for the fsync that began at {}", since),
        /// The clock ticked again. A ticker keeps one tick and drops the others.
        TickDropped { since: Time } = text!("a tick is dropped, because one is already waiting for the fsync that began at \
            {}", since),
    }
}

decisions! {
    /// One step of a database transaction or a defragmentation.
    ///
    /// The `Display` texts are our own, because etcd doesn't log these steps.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Database {
        /// The changes since the last commit become one transaction, and its pages are being written.
        BatchCommitting { txid: u64, changes: u64, pages: u64, index: Index } =
            text!("committing database transaction {}: changes {}, new pages {}, up to entry {}", txid, changes, pages, index),
        /// The pages are safe, and the meta page that leads to them is being written.
        MetaWriting { txid: u64, meta: u64 } = text!("pages of transaction {} are safe, writing meta page {}", txid, meta),
        /// The transaction is complete. After a crash, the database has everything up to entry `index`.
        BatchCommitted { txid: u64, index: Index, took: Time, sizes: (u64, u64) } =
            text!("committed database transaction {}: it has everything up to entry {}", txid, index),
        /// All rows are being copied to a new file. The member pauses until that file has replaced the old one.
        DefragStarted { size: u64, in_use: u64 } = text!("defragmenting: {} bytes, {} in use", size, in_use),
        /// A read is waiting for the new file.
        ReadStalled = text!("a read is waiting for the defragmentation"),
        /// The new file has replaced the database. `before` is the old file's size, and how much of it was in use.
        DefragFinished { before: (u64, u64), size: u64, in_use: u64, took: Time } =
            text!("finished defragmenting: {} bytes, {} before, took {}", size, before.0, took),
        /// The disk has no room for the new file, so the old one stays.
        DefragFailed = text!("there's no room for a smaller file"),
        /// A client gets a copy of the database.
        CopySent { bytes: u64 } = text!("sending database snapshot to client: {} bytes", bytes),
    }
}

decisions! {
    /// One decision about a snapshot.
    ///
    /// `Display` gives a log line, in etcd's words where etcd has one.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Snapshot {
        /// Enough entries have been applied since the last snapshot to take a new one.
        SnapshotTriggered { applied: Index, last: Index, count: u64 } =
            format!("triggering snapshot: applied index {applied}, last snapshot {last}, count {count}"),
        /// The snapshot's file and its record in the log are safe.
        SnapshotTaken { index: Index } = format!("saved snapshot {index}"),
        /// Raft dropped its entries up to `index`.
        RaftLogCompacted { index: Index, snapshot: Index } =
            format!("compacted Raft logs up to {index} (snapshot {snapshot})"),
        /// Raft keeps its entries, because a snapshot is being sent to a follower.
        CompactionSkipped { in_flight: u64 } = format!("skip compaction since there is an inflight snapshot ({in_flight})"),
        /// A file that is no longer needed was deleted.
        Purged { path: String } = format!("purged {path}"),
        /// This member's whole state is being sent to a follower that needs entries which the log no longer has.
        SnapshotSending { to: NodeId, index: Index, bytes: u64 } =
            format!("sending database snapshot {index} to {to:x} ({bytes} bytes)"),
        /// The transport reported the result of sending a snapshot.
        SnapshotSendEnded { to: NodeId, index: Index, failed: bool } =
            format!("{} database snapshot {index} to {to:x}", if *failed { "failed to send" } else { "sent" }),
        /// The receiver of a snapshot has had time to catch up, or this process is stopping.
        SnapshotReleased { to: NodeId } = format!("sent merged snapshot to {to:x}"),
        /// A leader's snapshot has arrived and is being written to the disk.
        SnapshotReceiving { from: NodeId, index: Index, bytes: u64 } =
            format!("receiving database snapshot {index} from {from:x} ({bytes} bytes)"),
        /// The received snapshot is safe, and is passed to raft.
        SnapshotStored { from: NodeId, index: Index } =
            format!("received and saved database snapshot {index} from {from:x}"),
        /// A leader's state has replaced this member's.
        SnapshotApplied { index: Index, term: Term, applied: Index, revision: i64 } =
            format!("applied snapshot at index {index} (term {term}), was {applied}: revision {revision}"),
        /// The process starts from a snapshot. Its database contains everything up to `consistent`. `sizes` are the size of its
        /// file in bytes, and how much of it is in use.
        SnapshotLoaded { index: Index, term: Term, consistent: Index, sizes: (u64, u64) } =
            text!("recovered from snapshot at index {} (term {}); database has {}", index, term, consistent),
        /// A snapshot file was ignored because the log has no record of it.
        SnapshotOrphan { path: String } = text!("snapshot {} isn't in the WAL and is skipped", path),
        /// A snapshot file can't be read, and was renamed.
        SnapshotBroken { path: String, error: String } = text!("failed to read {} ({}), renamed to .broken", path, error),
        /// A committed entry was skipped, because its effect was already in the database when the process loaded it.
        EntrySkipped { index: Index, term: Term, consistent: Index } =
            format!("entry {index} (term {term}) is in the database already (consistent index {consistent})"),
    }
}
