//! The lines about snapshots: those that a member takes, and those that members send each other.

use super::{LogWriter, Value, id, server, text};
use crate::client::humanize_bytes as size;
use crate::server::trace::Snapshot;

const SNAPSHOTTER: &str = "snap/snapshotter.go";

pub(super) fn log(writer: &mut LogWriter<'_>, trace: &Snapshot) {
    use Snapshot::*;
    match trace {
        SnapshotTriggered { applied, last, count } => writer.info(
            "etcdserver/server.go:1473",
            "triggering snapshot",
            vec![
                ("local-member-id", writer.me()),
                ("local-member-applied-index", Value::Number(*applied)),
                ("local-member-snapshot-index", Value::Number(*last)),
                ("local-member-snapshot-count", Value::Number(*count)),
            ],
        ),
        SnapshotTaken { index } => writer.info(
            "etcdserver/server.go:2493",
            "saved snapshot",
            vec![("snapshot-index", Value::Number(*index))],
        ),
        RaftLogCompacted { index, .. } => writer.info(
            "etcdserver/server.go:2523",
            "compacted Raft logs",
            vec![("compact-index", Value::Number(*index))],
        ),
        CompactionSkipped { .. } => writer.info(
            "etcdserver/server.go",
            "skip compaction since there is an inflight snapshot",
            Vec::new(),
        ),
        Purged { path } => {
            writer.info("fileutil/purge.go", "purged", vec![("path", text(path))]);
        }
        SnapshotBroken { path, error } => {
            let (at, error) = (("path", text(path)), ("error", text(error)));
            writer.warn(SNAPSHOTTER, "failed to read a snap file", vec![at.clone(), error]);
            let broken = ("broken-path", text(format_args!("{path}.broken")));
            writer.warn(SNAPSHOTTER, "renamed to a broken snap file", vec![at, broken]);
        }
        SnapshotLoaded { index, sizes: (all, in_use), .. } => {
            let fields = vec![("snapshot-index", Value::Number(*index))];
            writer.info("etcdserver/server.go:511", "recovered v2 store from snapshot", fields);
            let fields = vec![
                ("backend-size-bytes", Value::Number(*all)),
                ("backend-size", text(size(*all as i64))),
                ("backend-size-in-use-bytes", Value::Number(*in_use)),
                ("backend-size-in-use", text(size(*in_use as i64))),
            ];
            writer.info("etcdserver/server.go:524", "recovered v3 backend from snapshot", fields);
        }
        EntrySkipped { index, term, .. } => server::applying(writer, *index, *term),
        // etcd skips it without logging anything
        SnapshotOrphan { .. } => {}
        SnapshotSending { .. }
        | SnapshotSendEnded { .. }
        | SnapshotReceiving { .. }
        | SnapshotStored { .. }
        | SnapshotApplied { .. } => transfer(writer, trace),
    }
}

/// Logs the transfer of a snapshot between members.
fn transfer(writer: &mut LogWriter<'_>, trace: &Snapshot) {
    use Snapshot::*;
    let me = writer.me();
    match trace {
        SnapshotSending { to, index, .. } => {
            let fields = vec![("from", me), ("to", id(*to))];
            writer.info("etcdserver/server.go:2186", "sending merged snapshot", fields);
            let fields =
                vec![("snapshot-index", Value::Number(*index)), ("remote-peer-id", id(*to))];
            writer.info("rafthttp/snapshot_sender.go:84", "sending database snapshot", fields);
        }
        SnapshotSendEnded { to, index, failed } => {
            let fields =
                vec![("snapshot-index", Value::Number(*index)), ("remote-peer-id", id(*to))];
            let sender = "rafthttp/snapshot_sender.go:133";
            match failed {
                false => writer.info(sender, "sent database snapshot", fields),
                true => writer.warn(
                    "rafthttp/snapshot_sender.go",
                    "failed to send database snapshot",
                    fields,
                ),
            }
        }
        SnapshotReceiving { from, index, .. } => {
            let fields = received(me, *from, *index);
            writer.info("rafthttp/http.go:257", "receiving database snapshot", fields);
        }
        SnapshotStored { from, index } => {
            let fields = received(me, *from, *index);
            writer.info("rafthttp/http.go:286", "received and saved database snapshot", fields);
        }
        SnapshotApplied { index, term, .. } => {
            let at = Value::Number(*index);
            let fields = vec![("snapshot-index", at.clone())];
            writer.info("etcdserver/raft.go:287", "applied incoming Raft snapshot", fields);
            let fields = vec![
                ("current-snapshot-index", at.clone()),
                ("current-applied-index", at.clone()),
                ("incoming-leader-snapshot-index", at),
                ("incoming-leader-snapshot-term", Value::Number(*term)),
            ];
            writer.info("etcdserver/server.go:1312", "applied snapshot", fields);
        }
        SnapshotTriggered { .. }
        | SnapshotTaken { .. }
        | RaftLogCompacted { .. }
        | CompactionSkipped { .. }
        | Purged { .. }
        | SnapshotLoaded { .. }
        | SnapshotOrphan { .. }
        | SnapshotBroken { .. }
        | EntrySkipped { .. } => {}
    }
}

fn received(me: Value, from: u64, index: u64) -> Vec<(&'static str, Value)> {
    vec![
        ("local-member-id", me),
        ("remote-snapshot-sender-id", id(from)),
        ("incoming-snapshot-index", Value::Number(index)),
    ]
}
