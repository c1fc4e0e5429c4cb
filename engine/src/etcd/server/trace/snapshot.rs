//! Traces of snapshots. `Display` gives a log line, in etcd's words where etcd has one.

use crate::base::{Index, NodeId, Term, decisions};

decisions! {
    /// One decision about a snapshot.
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
