//! The lines of the write-ahead log and of the store. etcd logs nothing about single keys.

use super::{Fields, LogWriter, Value, size, span, text};
use crate::etcd::{
    mvcc,
    server::{RpcError, trace::Database},
    snap,
    wal::{self, SLOW_SYNC},
};

pub(super) fn log_wal(writer: &mut LogWriter<'_>, trace: &wal::Trace) {
    use wal::Trace::*;
    match trace {
        SlowSync { took } => {
            let fields = vec![("took", span(*took)), ("expected-duration", span(SLOW_SYNC))];
            writer.warn("wal/wal.go:805", "slow fdatasync", fields);
        }
        Cut { path } => {
            writer.info("wal/wal.go", "created a new WAL segment", vec![("path", text(path))]);
        }
        Ignored { path } => ignored(writer, path),
        Repaired { path, .. } => {
            let error = || ("error", text("unexpected EOF"));
            writer.info("wal/repair.go", "repairing", vec![("path", text(path))]);
            writer.info("wal/repair.go", "repaired", vec![("path", text(path)), error()]);
            writer.info("etcdserver/storage.go", "repaired WAL", vec![error()]);
            let kept = path.trim_start_matches(wal::DIR);
            ignored(writer, &format!("{kept}.broken"));
        }
        // a log that can't be read is reported when the process ends
        Created { .. } | Saved { .. } | SnapshotSaved { .. } | Opened { .. } | Refused(_) => {}
    }
}

fn ignored(writer: &mut LogWriter<'_>, path: &str) {
    writer.warn("wal/util.go:90", "ignored file in WAL directory", vec![("path", text(path))]);
}

/// Logs what happens to the database file. Commits have no line.
pub(super) fn log_database(writer: &mut LogWriter<'_>, trace: &Database) {
    match trace {
        Database::DefragStarted { size, in_use } => {
            writer.info("v3rpc/maintenance.go:92", "starting defragment", Vec::new());
            writer.info("backend/backend.go:509", "defragmenting", sizes(*size, *in_use));
        }
        Database::DefragFinished { before, size, in_use, took } => {
            let mut fields = sizes(*size, *in_use);
            let less = |now: &u64, before: &u64| Value::Signed(*now as i64 - *before as i64);
            fields.insert(1, ("current-db-size-bytes-diff", less(size, &before.0)));
            fields.insert(4, ("current-db-size-in-use-bytes-diff", less(in_use, &before.1)));
            fields.push(("took", span(*took)));
            writer.info("backend/backend.go:561", "finished defragmenting directory", fields);
            writer.info("v3rpc/maintenance.go:100", "finished defragment", Vec::new());
        }
        Database::DefragFailed => {
            let error = vec![("error", text(RpcError::NoSpaceLeft))];
            writer.warn("v3rpc/maintenance.go:97", "failed to defragment", error);
        }
        Database::CopySent { bytes } => {
            let total = ("total-bytes", Value::Number(*bytes));
            let all = vec![total.clone(), ("size", size(*bytes))];
            let sum = vec![total, ("checksum-size", Value::Number(32))];
            let sending = "sending database snapshot to client";
            writer.info("v3rpc/maintenance.go:130", sending, all.clone());
            let sending = "sending database sha256 checksum to client";
            writer.info("v3rpc/maintenance.go:170", sending, sum);
            let mut sent = all;
            sent.push(("took", text("now")));
            let msg = "successfully sent database snapshot to client";
            writer.info("v3rpc/maintenance.go:179", msg, sent);
        }
        Database::ReadStalled
        | Database::BatchCommitting { .. }
        | Database::MetaWriting { .. }
        | Database::BatchCommitted { .. } => {}
    }
}

/// Returns the sizes of a database, which are in several of etcd's lines.
fn sizes(all: u64, in_use: u64) -> Fields {
    vec![
        ("path", text(snap::DB)),
        ("current-db-size-bytes", Value::Number(all)),
        ("current-db-size", size(all)),
        ("current-db-size-in-use-bytes", Value::Number(in_use)),
        ("current-db-size-in-use", size(in_use)),
    ]
}

pub(super) fn log_mvcc(writer: &mut LogWriter<'_>, trace: &mvcc::Trace) {
    use mvcc::Trace::*;
    let revision = |name, revision: &i64| (name, Value::Number(*revision as u64));
    match trace {
        CompactionScheduled { revision: at, .. } => {
            writer.info("mvcc/index.go:214", "compact tree index", vec![revision("revision", at)]);
        }
        CompactionResumed { revision: at } => {
            let fields = vec![
                ("meta-bucket-name", text("meta")),
                ("meta-bucket-name-key", text("scheduledCompactRev")),
                revision("scheduled-compact-revision", at),
            ];
            writer.info("mvcc/kvstore.go:432", "resume scheduled compaction", fields);
        }
        CompactionFinished { revision: at, hash, is_complete, sizes: of, took, .. } => {
            let hash_value = || ("hash", Value::Number(u64::from(hash.hash)));
            let mut fields =
                vec![revision("compact-revision", at), ("took", span(*took)), hash_value()];
            fields.extend(sizes(of.0, of.1).split_off(1));
            writer.info("mvcc/kvstore_compaction.go:72", "finished scheduled compaction", fields);
            match is_complete {
                true => {
                    let fields = vec![
                        hash_value(),
                        revision("revision", at),
                        ("compact-revision", Value::Signed(hash.compact_revision)),
                    ];
                    writer.info("mvcc/hash.go:151", "storing new hash", fields);
                }
                false => {
                    let msg =
                        "previous compaction was interrupted, skip storing compaction hash value";
                    writer.info("mvcc/kvstore.go:263", msg, Vec::new());
                }
            }
        }
        KeyPut { .. }
        | Tombstoned { .. }
        | NothingToDelete { .. }
        | RangeAt { .. }
        | FutureRevision { .. }
        | CompactedRevision { .. }
        | RowsCompacted { .. } => {}
    }
}
