//! The lines of a process that publishes its name, stops, or ends by itself.

use super::{Fields, Level, LogWriter, Value, id, raft, span, text};
use crate::{
    base::Time,
    etcd::{
        server::{
            DiskError, Fatal, ServerRequest, client_url,
            trace::{Publish, Stop},
        },
        snap,
    },
    sim::{AutoCompaction, trace::Machine},
};

pub(super) fn log_publish(writer: &mut LogWriter<'_>, trace: &Publish) {
    match trace {
        Publish::ReadyToServe { .. } => {
            // etcd logs this once it has reached two peers
            if writer.setting.members.len() > 2 {
                writer.routine(&["connected"], &[]);
            }
            let mut fields = own_attributes(writer);
            fields.push(("cluster-id", writer.cluster()));
            fields.push(("publish-timeout", span(writer.setting.request_timeout)));
            let msg = "published local member to cluster through raft";
            writer.info("etcdserver/server.go:2140", msg, fields);
            writer.routine(&["ready"], &[]);
        }
        Publish::OwnTimedOut { own: ServerRequest::Publish, error, .. } => {
            let mut fields = own_attributes(writer);
            fields.push(("publish-timeout", span(writer.setting.request_timeout)));
            fields.push(("error", text(error)));
            let msg = "failed to publish local member to cluster through raft";
            writer.warn("etcdserver/server.go:2161", msg, fields);
        }
        Publish::OwnTimedOut { own: ServerRequest::Version(_), error, .. } => {
            let msg = "failed to update cluster version";
            writer.warn(SERVER, msg, vec![("error", text(error))]);
        }
        Publish::OwnTimedOut { own: ServerRequest::EndDowngrade, error, .. } => {
            writer.warn(SERVER, "failed to cancel downgrade", vec![("error", text(error))]);
        }
        Publish::OwnTimedOut { own: ServerRequest::Revoke(id), error, .. } => {
            let id = ("lease-id", text(format_args!("{id:016x}")));
            let error = ("error", text(error));
            writer.warn("etcdserver/server.go:1198", "failed to revoke lease", vec![id, error]);
        }
        Publish::OwnProposed { own: ServerRequest::Compact { revision }, .. } => {
            auto_compaction(writer, Stage::Starting, *revision, None);
        }
        Publish::AutoCompacted { revision, took } => {
            auto_compaction(writer, Stage::Completed, *revision, Some(("took", span(*took))));
        }
        Publish::OwnTimedOut { own: ServerRequest::Compact { revision }, error, .. } => {
            auto_compaction(writer, Stage::Failed, *revision, Some(("error", text(error))));
        }
        // etcd logs nothing for these
        Publish::OwnTimedOut {
            own: ServerRequest::Checkpoint { .. } | ServerRequest::Alarm(_) | ServerRequest::V2Read,
            ..
        }
        | Publish::Published { .. }
        | Publish::NotReadyToServe
        | Publish::OwnWaits { .. }
        | Publish::OwnProposed { .. } => {}
    }
}

/// How far an automatic compaction is.
enum Stage {
    Starting,
    Completed,
    Failed,
}

/// Logs a stage of an automatic compaction, with how much history is kept.
fn auto_compaction(
    writer: &mut LogWriter<'_>,
    stage: Stage,
    revision: i64,
    result: Option<(&'static str, Value)>,
) {
    let (level, verb, by_period, by_revision) = match stage {
        Stage::Starting => {
            (Level::Info, "starting", "v3compactor/periodic.go:134", "v3compactor/revision.go:86")
        }
        Stage::Completed => {
            (Level::Info, "completed", "v3compactor/periodic.go:142", "v3compactor/revision.go:94")
        }
        Stage::Failed => {
            (Level::Warn, "failed", "v3compactor/periodic.go:150", "v3compactor/revision.go:101")
        }
    };
    let periodic = |period| (by_period, "periodic", ("compact-period", span(period)));
    let (caller, mode, kept) = match writer.setting.auto_compaction {
        AutoCompaction::Revision(kept) => {
            (by_revision, "revision", ("revision-compaction-retention", Value::Number(kept as u64)))
        }
        AutoCompaction::Periodic(period) => periodic(period),
        AutoCompaction::Off => periodic(Time(0)),
    };
    let mut fields = vec![("revision", Value::Number(revision as u64)), kept];
    fields.extend(result);
    writer.log(level, caller, &format!("{verb} auto {mode} compaction"), fields);
}

fn own_attributes(writer: &LogWriter<'_>) -> Fields {
    let member = writer.member;
    let url = client_url(writer.machine);
    let attributes = format!("{{Name:{} ClientURLs:[{url}]}}", writer.machine);
    let mut fields =
        vec![("local-member-id", writer.me()), ("local-member-attributes", text(attributes))];
    if !writer.release.writes_v3_entries() {
        fields.push(("request-path", text(format_args!("/0/members/{member:x}/attributes"))));
    }
    fields
}

const SERVER: &str = "etcdserver/server.go";

pub(super) fn log_stop(writer: &mut LogWriter<'_>, trace: &Stop) {
    let me = ("local-member-id", writer.me());
    match trace {
        Stop::Signalled => {
            let signal = vec![("signal", text("terminated"))];
            writer.info("osutil/interrupt_unix.go:64", &trace.to_string(), signal);
            let address = client_url(writer.machine).replace("http://", "");
            let error =
                text(format_args!("accept tcp {address}: use of closed network connection"));
            writer.routine(&["signal"], &[("error", error)]);
        }
        Stop::HandOverSkipped { lead } => {
            let why = if *lead == writer.member {
                " for single voting member cluster"
            } else {
                "; local server is not leader"
            };
            let fields = vec![me, ("current-leader-member-id", id(*lead))];
            writer.info(SERVER, &format!("{trace}{why}"), fields);
        }
        Stop::HandOverFailed { error } => {
            writer.warn(SERVER, "leadership transfer failed", vec![me, ("error", text(error))])
        }
        Stop::Closing { peers } => {
            writer.routine(&["monitors"], &[]);
            peers.iter().for_each(|(peer, is_connected)| writer.stop_peer(*peer, *is_connected));
            // the peers dial again at once, and the process still listens
            let connected = peers.iter().filter(|(_, is_connected)| *is_connected);
            connected.for_each(|(peer, _)| super::network::unknown_peer(writer, *peer));
            writer.routine(&["closed"], &[]);
        }
    }
}

pub(super) fn log_machine(writer: &mut LogWriter<'_>, trace: &Machine) {
    match trace {
        Machine::Died(fatal) => died(writer, fatal),
        Machine::NotPreallocated { bytes } => {
            let fields = vec![("size", Value::Number(*bytes)), ("error", text(DiskError::NoSpace))];
            let msg = "failed to preallocate space when creating a new WAL";
            writer.log(Level::Error, "wal/file_pipeline.go:81", msg, fields);
        }
        // a process that's killed or stopped has no time to log anything, and no process sees its own clock or disk
        Machine::CrashLost { .. }
        | Machine::PowerFailed { .. }
        | Machine::BitFlipped { .. }
        | Machine::Exited
        | Machine::Paused
        | Machine::Resumed { .. }
        | Machine::ClockSet { .. }
        | Machine::DiskReplaced { .. }
        | Machine::DiskRestored { .. } => {}
    }
}

fn died(writer: &mut LogWriter<'_>, fatal: &Fatal) {
    match fatal {
        Fatal::Removed => {
            let error = vec![("error", text(fatal))];
            writer.warn("etcdserver/server.go:1154", "server error", error);
            let msg = "data-dir used by this member must be removed";
            writer.warn("etcdserver/server.go:1155", msg, Vec::new());
        }
        Fatal::Refused { why, .. } => super::refusal::log(writer, why),
        Fatal::Raft(reason) => raft::log_line(writer, Level::Panic, reason),
        Fatal::Wal(reason) => {
            let (msg, error) = reason.split_once(": ").unwrap_or((reason, ""));
            // before the log is open, errors are logged by etcdmain, which starts the server
            let before = msg == "discovery failed";
            let place = if before { "etcdmain/etcd.go:204" } else { "etcdserver/storage.go" };
            writer.log(Level::Fatal, place, msg, vec![("error", text(error))]);
        }
        Fatal::Backend(reason) => match reason.strip_prefix("failed to open database: ") {
            Some(error) => {
                let fields = vec![("path", text(snap::DB)), ("error", text(error))];
                let message = "failed to open database";
                writer.log(Level::Panic, "backend/backend.go:201", message, fields);
            }
            None => writer.log(Level::Panic, "etcdserver/server.go", reason, Vec::new()),
        },
        Fatal::Start(reason) => {
            let error = || vec![("error", text(reason))];
            writer.warn("etcdmain/etcd.go:146", "failed to start etcd", error());
            writer.log(Level::Fatal, "etcdmain/etcd.go:204", "discovery failed", error());
        }
        Fatal::Disk { what, error } => {
            // the path shows which disk it is
            let at = |path: &str| vec![("error", text(format_args!("write {path}: {error}")))];
            let (place, error) = match *what {
                "failed to commit tx" => ("backend/batch_tx.go:282", at(snap::DB)),
                _ => ("etcdserver/raft.go", vec![("error", text(error))]),
            };
            writer.log(Level::Fatal, place, what, error);
        }
        Fatal::RowLost { revision, current } => {
            let fields = vec![
                ("revision-main", Value::Signed(revision.main)),
                ("revision-sub", Value::Signed(revision.sub)),
                ("revision-current", Value::Signed(*current)),
                ("len-values", Value::Number(0)),
            ];
            let message = "range failed to find revision pair";
            writer.log(Level::Fatal, "mvcc/kvstore_txn.go:166", message, fields);
        }
        // this is a Go panic without a log line
        Fatal::BadEntry { .. } | Fatal::NilPointer => {}
    }
}
