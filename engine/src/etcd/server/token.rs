//! Tokens for the timers and disk writes that a process has started. Each token has a number and a
//! purpose, so that one `match` finds the next step when the timer or write ends:
//! [`EtcdServer::timer`](super::EtcdServer) and `disk_done`.
//!
//! # Adding a timer or a disk write
//!
//! Add its purpose here. The compiler then shows the `match` that has to handle it.

use super::HashCheck;
use crate::etcd::mvcc::watcher::StreamId;
use std::hash::{Hash, Hasher};

/// Identifies a timer of one process. The numbers start at 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct TimerToken {
    pub(crate) number: u64,
    pub what: Timer,
}

/// The purpose of a timer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Timer {
    /// End the wait of a request, or that of a stopping leader for its successor.
    Deadline,
    /// Ask the leader for its commit index again.
    RetryReadIndex,
    /// Fail the reads that are waiting for the commit index.
    EndReadIndex,
    /// Forward this request to the leader again.
    RetryForward(u64),
    /// Give up this proposal of the server's own.
    EndOwn(u64),
    /// Check the versions of all members, on the leader.
    MonitorVersions,
    /// Check whether a downgrade is complete.
    MonitorDowngrade,
    /// Check for expired leases, on the leader.
    ExpireLeases,
    /// Compact old revisions.
    AutoCompact,
    /// Continue a compaction with the next rows.
    CompactRows,
    /// Commit the batch to the database.
    CommitBatch,
    /// Let watchers that started in the past catch up.
    SyncWatchers,
    /// Try again to serve watchers whose client was too slow.
    MoveVictims,
    /// Send progress notifications on a watch stream.
    WatchProgress(StreamId),
    /// Compare hashes with the other members.
    CheckHashes(HashCheck),
    /// Stop waiting for their hashes.
    EndHashCheck(HashCheck),
}

/// Identifies a disk write that the process is waiting for. The numbers start at 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct DiskToken {
    pub(super) number: u64,
    pub what: Write,
}

/// The content of a disk write.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Write {
    /// Raft's state and entries for the log.
    Log,
    /// The `.snap` file of this member's own snapshot.
    SnapshotFile,
    /// The record of that snapshot in the log.
    SnapshotRecord,
    /// A database received from a leader.
    ReceivedDatabase,
    /// A transaction of the database.
    Batch,
    /// A defragmented database.
    NewDatabase,
    /// Renamed or deleted files. The process doesn't wait for these.
    Names,
}

/// The number is enough for the hash, because it determines the purpose.
impl Hash for TimerToken {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.number.hash(state);
    }
}

impl Hash for DiskToken {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.number.hash(state);
    }
}
