//! The lines of the server, by subject. Longer subjects have files of their own.

use super::{
    Level, LogWriter, Value, admin, id, member, process, raft, snapshot, span, store, text, version,
};
use crate::{
    base::{Index, Term},
    etcd::server::{
        Trace,
        read::READ_INDEX_RETRY,
        trace::{Apply, Leader, Propose, Read},
    },
};

const V3_SERVER: &str = "etcdserver/v3_server.go:920";

pub(super) fn log(writer: &mut LogWriter<'_>, trace: &Trace) {
    match trace {
        Trace::Raft(trace) => raft::log(writer, trace),
        Trace::Wal(trace) => store::log_wal(writer, trace),
        Trace::Mvcc(trace) => store::log_mvcc(writer, trace),
        Trace::Boot(trace) => super::start::log_boot(writer, trace),
        Trace::Apply(trace) => apply(writer, trace),
        Trace::Read(trace) => read(writer, trace),
        Trace::Membership(trace) => member::log(writer, trace),
        Trace::Leader(trace) => leader(writer, trace),
        Trace::Publish(trace) => process::log_publish(writer, trace),
        Trace::Version(trace) => version::log_version(writer, trace),
        Trace::Row(trace) => version::log_row(writer, trace),
        Trace::Stop(trace) => process::log_stop(writer, trace),
        Trace::Snapshot(trace) => snapshot::log(writer, trace),
        Trace::Database(trace) => store::log_database(writer, trace),
        Trace::Alarm(trace) => admin::alarm(writer, trace),
        Trace::Auth(trace) => admin::auth(writer, trace),
        Trace::Propose(Propose::Handled { method, took, .. }) => {
            admin::handled(writer, *method, *took)
        }
        // etcd logs nothing when a request is refused or waits, because the client learns it from the answer, and hardly anything
        // about leases. Forwarded reads and such switches don't exist in etcd.
        Trace::Lease(_)
        | Trace::Propose(
            Propose::Refused { .. }
            | Propose::Proposed { .. }
            | Propose::ProposalWaits { .. }
            | Propose::ProposalLeft { .. }
            | Propose::ProposalForsaken { .. }
            | Propose::RequestTimedOut { .. },
        )
        | Trace::Fsync(_)
        | Trace::Forward(_)
        | Trace::Watch(_)
        | Trace::Switch(_) => {}
    }
}

fn apply(writer: &mut LogWriter<'_>, trace: &Apply) {
    match trace {
        Apply::Applied { index, term, .. }
        | Apply::AppliedEmpty { index, term }
        | Apply::ReadEntrySkipped { index, term, .. } => applying(writer, *index, *term),
        Apply::ApplyFailed { request, error } => admin::apply_failed(writer, request, error),
        Apply::ApplySlow { request, took, is_read } => {
            admin::apply_slow(writer, request, *took, *is_read)
        }
        Apply::TxnDecided { .. } => {}
    }
}

/// Logs that an entry is applied. etcd does this for every entry, but only at the debug level.
pub(super) fn applying(writer: &mut LogWriter<'_>, index: Index, term: Term) {
    let fields = vec![
        ("index", Value::Number(index)),
        ("term", Value::Number(term)),
        ("type", text("EntryNormal")),
    ];
    writer.debug("etcdserver/server.go:2223", "Applying entry", fields);
}

fn read(writer: &mut LogWriter<'_>, trace: &Read) {
    match trace {
        Read::ReadIndexRetried { context } => {
            let fields = vec![
                ("sent-request-id", Value::Number(*context)),
                ("retry-timeout", span(READ_INDEX_RETRY)),
            ];
            let msg = "waiting for ReadIndex response took too long, retrying";
            writer.warn(V3_SERVER, msg, fields);
        }
        Read::ReadIndexTimedOut { timeout, .. } => {
            let fields = vec![("timeout", span(*timeout))];
            let msg =
                "timed out waiting for read index response (local node might have slow network)";
            writer.warn("etcdserver/v3_server.go:932", msg, fields);
        }
        Read::RevokeIgnored { lead, error, .. } => {
            let me = Value::Number(writer.member);
            match error {
                Some(error) => {
                    let fields = vec![("error", text(error))];
                    let msg = "Failed to check current member's leadership";
                    writer.warn("etcdserver/server.go:1237", msg, fields);
                }
                None => {
                    let fields =
                        vec![("local-member-id", me.clone()), ("new-lead", Value::Number(*lead))];
                    let msg = "Current member isn't a leader";
                    writer.warn("etcdserver/server.go:1244", msg, fields);
                }
            }
            let fields = vec![("local-member-id", me)];
            let msg = "Ignore the lease revoking request because current member isn't a leader";
            writer.warn("etcdserver/server.go:1177", msg, fields);
        }
        Read::ReadIndexAsked { .. }
        | Read::ReadQueued { .. }
        | Read::ReadIndexKnown { .. }
        | Read::ReadServed { .. }
        | Read::ReadFailedLeaderChanged { .. }
        | Read::ReadProposed { .. }
        | Read::LeadershipAsked { .. }
        | Read::ReadLeft { .. } => {}
    }
}

fn leader(writer: &mut LogWriter<'_>, trace: &Leader) {
    let me = writer.me();
    match trace {
        Leader::LeaderChanged { .. } => raft::log_line(writer, Level::Info, trace),
        Leader::HeartbeatLate { to, exceeded } => {
            let heartbeat = writer.setting.heartbeat;
            let fields = vec![
                ("to", id(*to)),
                ("heartbeat-interval", span(heartbeat)),
                ("expected-duration", span(heartbeat + heartbeat)),
                ("exceeded-duration", span(*exceeded)),
            ];
            writer.warn(
                "etcdserver/raft.go:426",
                "leader failed to send out heartbeat on time; took too long, leader is overloaded \
                 likely from slow disk",
                fields,
            );
        }
        Leader::LeaderMoveAsked { to } => {
            let fields = vec![
                ("local-member-id", me.clone()),
                ("current-leader-member-id", me),
                ("transferee-member-id", id(*to)),
            ];
            writer.info("etcdserver/server.go:1503", "leadership transfer starting", fields);
        }
        Leader::LeaderMoved { to, done: true, took } => {
            let fields = vec![
                ("local-member-id", me.clone()),
                ("old-leader-member-id", me),
                ("new-leader-member-id", id(*to)),
                ("took", span(*took)),
            ];
            writer.info("etcdserver/server.go:1520", "leadership transfer finished", fields);
        }
        // only the client learns about this
        Leader::LeaderMoved { done: false, .. } => {}
    }
}
