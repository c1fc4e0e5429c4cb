//! The lines about snapshots: those that a member takes, and those that members send each other.

use super::{Fields, Level, LogWriter, Value, id, server, text};
use crate::etcd::server::trace::Snapshot::{self, *};

const SNAPSHOTTER: &str = "snap/snapshotter.go";

#[expect(clippy::too_many_lines, reason = "one table is easier to read than two halves")]
pub(super) fn log(writer: &mut LogWriter<'_>, trace: &Snapshot) {
    match trace {
        SnapshotTriggered { applied, last, count } => {
            let fields = vec![
                ("local-member-id", writer.me()),
                ("local-member-applied-index", Value::Number(*applied)),
                ("local-member-snapshot-index", Value::Number(*last)),
                ("local-member-snapshot-count", Value::Number(*count)),
            ];
            writer.info("etcdserver/server.go:1473", "triggering snapshot", fields);
        }
        SnapshotTaken { index } => {
            let cuts_often = writer.release.cuts_log_often();
            let msg = if cuts_often { "saved snapshot to disk" } else { "saved snapshot" };
            let fields = vec![("snapshot-index", Value::Number(*index))];
            writer.info("etcdserver/server.go:2493", msg, fields);
        }
        RaftLogCompacted { index, .. } => {
            let level = if writer.release.cuts_log_often() { Level::Debug } else { Level::Info };
            let fields = vec![("compact-index", Value::Number(*index))];
            writer.log(level, "etcdserver/server.go:2523", "compacted Raft logs", fields);
        }
        CompactionSkipped { .. } => {
            let msg = "skip compaction since there is an inflight snapshot";
            writer.info("etcdserver/server.go", msg, Vec::new());
        }
        Purged { path } => writer.info("fileutil/purge.go", "purged", vec![("path", text(path))]),
        SnapshotBroken { path, error } => {
            let (at, error) = (("path", text(path)), ("error", text(error)));
            writer.warn(SNAPSHOTTER, "failed to read a snap file", vec![at.clone(), error]);
            let broken = ("broken-path", text(format_args!("{path}.broken")));
            writer.warn(SNAPSHOTTER, "renamed to a broken snap file", vec![at, broken]);
        }
        // the start logs it, after the lines that come first
        SnapshotLoaded { .. } => {}
        EntrySkipped { index, term, .. } => server::applying(writer, *index, *term),
        // etcd skips it without logging anything
        SnapshotOrphan { .. } => {}
        SnapshotSending { to, index, .. } => {
            let fields = vec![("from", writer.me()), ("to", id(*to))];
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
                false => {
                    let msg = "sent database snapshot to writer";
                    writer.info("etcdserver/snapshot_merge.go:66", msg, Vec::new());
                    writer.info(sender, "sent database snapshot", fields);
                }
                true => {
                    let msg = "failed to send database snapshot";
                    writer.warn("rafthttp/snapshot_sender.go", msg, fields);
                }
            }
        }
        SnapshotReleased { to } => {
            let fields = vec![("from", writer.me()), ("to", id(*to))];
            writer.info("etcdserver/server.go", "sent merged snapshot", fields);
        }
        SnapshotReceiving { from, index, .. } => {
            let fields = received(writer.me(), *from, *index);
            writer.info("rafthttp/http.go:257", "receiving database snapshot", fields);
        }
        SnapshotStored { from, index } => {
            let fields = received(writer.me(), *from, *index);
            writer.info("snap/db.go:66", "saved database snapshot to disk", Vec::new());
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
            writer.info("etcdserver/server.go:1304", "applying snapshot", fields[2..].to_vec());
            writer.routine(&["restore"], &[]);
            writer.info("etcdserver/server.go:1312", "applied snapshot", fields);
        }
    }
}

fn received(me: Value, from: u64, index: u64) -> Fields {
    vec![
        ("local-member-id", me),
        ("remote-snapshot-sender-id", id(from)),
        ("incoming-snapshot-index", Value::Number(index)),
    ]
}
