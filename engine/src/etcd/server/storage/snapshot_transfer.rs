//! Sending a snapshot to a follower that needs entries which the log no longer has, after `server/etcdserver/snapshot_merge.go`,
//! `raft.go`, `processMessages`, and `server.go`, `applySnapshot`; `rafthttp/snapshot_sender.go` and the snapshot handler in
//! `rafthttp/http.go`.
//!
//! Raft requests the transfer with `MsgSnap`. The member doesn't send the snapshot that raft refers to, but a newer one: its
//! current state. That way, the follower doesn't have to catch up with the writes since the older snapshot. The message and the
//! database travel together, separately from other messages. The receiver first makes the database safe on its disk, and only
//! then passes the message to raft. Raft then has the `.snap` file and the record in the log written. Once these are safe too,
//! the new database replaces the old one.
//!
//! The leader learns the result from the transport ([`Input::SnapshotStatus`](crate::etcd::server::Input)), without waiting for the follower's
//! raft, and continues by probing. If there's no news for 5 s, the transfer counts as failed. The log isn't compacted during a
//! transfer, nor for 30 s after it arrived, because the follower would immediately need another snapshot.
//!
//! The duration of a transfer depends on its size (`snapshot_time`). Until it ends, the sender keeps the pages that it's
//! reading, so new writes can't reuse them.

use super::snapshot::{put_file, record_of};
use crate::{
    base::{Bytes, DiskOp, Index, NodeId, Sink, SmallMap, Time},
    etcd::{
        backend::{Backend, Db},
        raft::{Message, MessageType, Snapshot, SnapshotMetadata},
        server::{
            Cx, DiskToken, Effect, EtcdServer, Fatal, Storage, Write, apply::applied::cluster_of,
            failure::fault, trace,
        },
        snap,
    },
};
use std::collections::VecDeque;
use std::rc::Rc;

/// Snapshots on their way to and from other members.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub struct Transfers {
    /// `MsgSnap` messages that raft wants to send (etcd `msgSnapC`).
    requested: VecDeque<Message>,
    /// The snapshots that were sent, by receiver.
    sent: SmallMap<NodeId, Sent>,
    /// For each transfer, a reader of the database as it was when the transfer began.
    readers: SmallMap<NodeId, Rc<Db>>,
    /// Snapshots that have arrived and are being written to the disk.
    incoming: SmallMap<DiskToken, Incoming>,
    /// The received databases that are on the disk: the `.snap.db` files, by index.
    received: SmallMap<Index, Bytes>,
}

/// A snapshot that was sent.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Sent {
    pub index: Index,
    pub since: Time,
    /// The size of its database in bytes.
    pub bytes: u64,
    /// When the transfer ended.
    pub arrived: Option<Time>,
}

#[derive(Clone, PartialEq, Hash, Debug)]
struct Incoming {
    message: Box<Message>,
    db: Bytes,
}

impl Transfers {
    /// Returns the sent snapshots that still prevent the compaction of the log.
    pub(crate) fn in_flight(&self) -> impl Iterator<Item = (NodeId, Sent)> + '_ {
        self.sent.iter().map(|(to, sent)| (*to, *sent))
    }

    /// Returns true while a received snapshot is being written.
    pub(crate) fn is_receiving(&self) -> bool {
        !self.incoming.is_empty()
    }

    /// Forgets the snapshots that arrived at least `delay` ago.
    pub(crate) fn release(&mut self, cx: &mut Cx<'_>, delay: Time) {
        self.sent.retain(|to, sent| {
            let is_over = sent.arrived.is_some_and(|at| cx.now.since(at) >= delay);
            if is_over {
                cx.trace(|| trace::Snapshot::SnapshotReleased { to: *to });
            }
            !is_over
        });
    }

    /// Forgets the databases of received snapshots before `index`, and returns their paths.
    pub(super) fn forget_received(&mut self, index: Index) -> Vec<String> {
        let newer = self.received.split_off(&index);
        let older = std::mem::replace(&mut self.received, newer);
        older.into_keys().map(snap::db_name).collect()
    }

    /// Takes over the databases that an earlier process of this member received.
    pub(crate) fn found(&mut self, received: SmallMap<Index, Bytes>) {
        self.received = received;
    }

    /// Takes `MsgSnap` out of raft's messages, because snapshots are sent separately.
    pub(crate) fn take_requests(&mut self, messages: &mut Vec<Message>) {
        for message in messages.extract_if(.., |m| m.msg_type == MessageType::Snap) {
            if self.requested.len() < REQUESTED_MAX {
                self.requested.push_back(message);
            }
        }
    }

    /// Handles a leader's snapshot. Its database must be safe on the disk first.
    pub(crate) fn receive(&mut self, cx: &mut Cx<'_>, message: Box<Message>, db: Bytes) {
        let Some(snapshot) = &message.snapshot else { return };
        let (index, token) = (snapshot.metadata.index, cx.next_token(Write::ReceivedDatabase));
        let (from, bytes) = (message.from, db.len() as u64);
        cx.trace(|| trace::Snapshot::SnapshotReceiving { from, index, bytes });
        let temporary = format!("{}tmp{}", snap::DIR, token.number);
        let mut ops = Vec::new();
        put_file(&temporary, db.clone(), &mut ops);
        ops.push(DiskOp::Rename { from: temporary, to: snap::db_name(index) });
        cx.effect(Effect::Disk(token, ops));
        self.incoming.insert(token, Incoming { message, db });
    }
}

impl Storage<'_> {
    /// Sends the snapshot that was requested first, if any (etcd `createMergedSnapshotMessage`).
    pub(crate) fn send_snapshot(&mut self, cx: &mut Cx<'_>) {
        // a database can't be written while it's being defragmented
        if self.defrag.is_under_way() {
            return;
        }
        let Some(mut message) = self.snapshots.transfers.requested.pop_front() else { return };
        let (index, term) = (self.applied.index, self.applied.term);
        let metadata = SnapshotMetadata { conf_state: self.conf_state(), index, term };
        self.commit(cx);
        let (data, to) = (self.applied.v2_store(), message.to);
        self.end_reader(to);
        let reader = self.applied.store.backend_mut().begin_read();
        let db = Bytes::from(reader.as_ref().map_or_else(Vec::new, |reader| reader.image()));
        self.snapshots.transfers.readers.extend(reader.map(|reader| (to, reader)));
        message.snapshot = Some(Rc::new(Snapshot { data, metadata }));
        let bytes = db.len() as u64;
        cx.trace(|| trace::Snapshot::SnapshotSending { to, index, bytes });
        let sent = Sent { index, since: cx.now, bytes, arrived: None };
        self.snapshots.transfers.sent.insert(to, sent);
        cx.effect(Effect::SendSnapshot { message: Box::new(message), db });
    }

    /// Handles the transport's report about a snapshot (`ReportSnapshot`).
    pub(crate) fn snapshot_status(
        &mut self,
        cx: &mut Cx<'_>,
        to: NodeId,
        failed: bool,
    ) -> Result<(), Fatal> {
        let sent = self.snapshots.transfers.sent.get_mut(&to);
        let Some(sent) = sent.filter(|sent| sent.arrived.is_none()) else { return Ok(()) };
        let index = sent.index;
        sent.arrived = Some(cx.now);
        self.end_reader(to);
        cx.trace(|| trace::Snapshot::SnapshotSendEnded { to, index, failed });
        if failed {
            self.snapshots.transfers.sent.remove(&to);
            fault(self.node.report_unreachable(to))?;
        }
        fault(self.node.report_snapshot(to, failed))
    }

    /// Releases the pages that the snapshot for this member was reading, so that they can be overwritten.
    fn end_reader(&mut self, to: NodeId) {
        if let Some(reader) = self.snapshots.transfers.readers.remove(&to) {
            self.applied.store.backend_mut().end_read(&reader);
        }
    }

    /// Gives up on snapshots without news. Also allows the log to be compacted again once the followers have had time to use the
    /// snapshots that arrived.
    pub(crate) fn tick_snapshots(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let transfers = &mut self.snapshots.transfers;
        transfers.release(cx, RELEASE_DELAY_AFTER_SNAPSHOT);
        let silent = |(to, sent): (&NodeId, &Sent)| {
            let timeout = SNAPSHOT_TIMEOUT + snapshot_time(sent.bytes);
            let late = sent.arrived.is_none() && cx.now.since(sent.since) >= timeout;
            late.then_some(*to)
        };
        let late: Vec<NodeId> = transfers.sent.iter().filter_map(silent).collect();
        late.into_iter().try_for_each(|to| self.snapshot_status(cx, to, true))
    }

    /// Passes an incoming snapshot to raft, because its database is now safe. Also reports this to the sender.
    pub(crate) fn snapshot_stored(
        &mut self,
        cx: &mut Cx<'_>,
        token: DiskToken,
    ) -> Result<(), Fatal> {
        let Some(Incoming { message, db }) = self.snapshots.transfers.incoming.remove(&token)
        else {
            return Ok(());
        };
        let (from, snapshot) = (message.from, message.snapshot.clone().unwrap_or_default());
        let index = snapshot.metadata.index;
        cx.trace(|| trace::Snapshot::SnapshotStored { from, index });
        self.snapshots.transfers.received.insert(index, db);
        fault(self.node.step(*message))?;
        cx.effect(Effect::SnapshotReceived { from });
        Ok(())
    }

    /// Writes the `.snap` file of a leader's snapshot that raft has accepted, then its record in the log.
    pub(crate) fn save_leaders_snapshot(
        &mut self,
        cx: &mut Cx<'_>,
        snapshot: &Snapshot,
        ops: &mut Vec<DiskOp>,
    ) {
        let path = snap::name(snapshot.metadata.term, snapshot.metadata.index);
        put_file(&path, snap::encode(snapshot).into(), ops);
        self.wal.save_snapshot(&record_of(snapshot), ops, &mut cx.out.traces);
        self.snapshots.files.push(path);
    }
}

impl EtcdServer {
    /// Replaces this member's state with the leader's, once the file and the record are safe (etcd `applySnapshot`). Requests
    /// whose entries are part of the snapshot are never answered, because this member didn't apply these entries itself.
    pub(crate) fn apply_snapshot(
        &mut self,
        cx: &mut Cx<'_>,
        snapshot: &Snapshot,
    ) -> Result<(), Fatal> {
        let (index, term) = (snapshot.metadata.index, snapshot.metadata.term);
        let applied = self.applied.index;
        if index <= applied {
            return Err(Fatal::Backend(format!(
                "unexpected leader snapshot from outdated index: applied {applied}, snapshot {index}"
            )));
        }
        let failed =
            |error: String| Fatal::Backend(format!("failed to open snapshot backend: {error}"));
        let db = self.snapshots.transfers.received.remove(&index);
        let db = db.ok_or_else(|| failed(no_database()))?;
        let backend = Backend::open(&db).map_err(|error| failed(error.to_string()))?;
        let rename = DiskOp::Rename { from: snap::db_name(index), to: snap::DB.into() };
        cx.write(Write::Names, vec![rename]);
        let mut reasons = Sink::new(cx.out.traces.on);
        self.applied.restore_store((backend, self.release), cx.clock, &mut reasons)?;
        cx.out.traces.give(&mut reasons);
        self.storage().database_replaced(cx);
        self.watches.restore(cx);
        self.storage().compact_rows(cx);
        let v2 = cluster_of(self.release, snapshot)?;
        self.applied.recover_members(self.release, v2, &mut cx.out.traces);
        self.applied.trace_members(self.release, trace::Then::Reconnects, &mut cx.out.traces);
        if self.release.rewrites_member_rows() && !self.release.reads_member_rows() {
            self.applied.remove_zombies(cx, "during snapshot restore");
            self.applied.correct_learner_rows(&self.applied.cluster.clone(), &mut cx.out.traces);
        }
        self.applied.check_cluster_version(self.release)?;
        self.versions.follow(cx, &mut self.applied);
        (self.applied.index, self.applied.term, self.snapshots.last) = (index, term, index);
        self.node.storage_mut().apply_snapshot(snapshot.clone())?;
        let revision = self.applied.store.revision();
        cx.trace(|| trace::Snapshot::SnapshotApplied { index, term, applied, revision });
        self.storage().release_segments(cx, index);
        self.serve_confirmed(cx)
    }
}

/// Returns etcd's error for a snapshot without its database.
pub(super) fn no_database() -> String {
    format!("failed to find database snapshot file ({})", snap::Error::NoDbSnapshot)
}

/// Returns how long a snapshot of this size takes, in addition to the latency. A link carries 1 MB per second, which is slow
/// enough to watch.
pub(crate) fn snapshot_time(bytes: u64) -> Time {
    Time(bytes)
}

/// etcd `maxInFlightMsgSnap`.
const REQUESTED_MAX: usize = 16;
/// How long the sender waits for an answer: the read and write timeout of etcd's peer connections (`rafthttp.ConnReadTimeout`).
const SNAPSHOT_TIMEOUT: Time = Time::from_ms(5000);
/// etcd `releaseDelayAfterSnapshot`.
const RELEASE_DELAY_AFTER_SNAPSHOT: Time = Time::from_ms(30_000);
