//! The lines of the checks that compare hashes, after `etcdserver/corrupt.go`.

use super::{Fields, Level, LogWriter, Value, id, text};
use crate::{base::NodeId, etcd::server::HashCheck};

const CORRUPT: &str = "etcdserver/corrupt.go";

pub(super) fn started(writer: &mut LogWriter<'_>, check: HashCheck) {
    let msg = match check {
        HashCheck::Initial => "starting initial corruption check",
        HashCheck::Compaction => "starting compact hash check",
        HashCheck::Periodic => return,
    };
    writer.info(CORRUPT, msg, vec![("local-member-id", writer.me())]);
}

pub(super) fn differ(
    writer: &mut LogWriter<'_>,
    check: HashCheck,
    peer: NodeId,
    ours: u32,
    theirs: u32,
) {
    let of_leader = ["leader-hash", "follower-hash", "follower-peer-id"];
    let (level, msg, names) = match check {
        HashCheck::Initial => (
            Level::Warn,
            "found different hash values from remote peer",
            ["local-member-hash", "remote-peer-hash", "remote-peer-id"],
        ),
        HashCheck::Periodic => {
            (Level::Warn, "same compact revision then hashes must match", of_leader)
        }
        HashCheck::Compaction if writer.release.names_corrupt_members() => (
            Level::Error,
            "Detected compaction hash mismatch",
            ["leader-hash", "peer-hash", "peer-ids"],
        ),
        HashCheck::Compaction => (Level::Error, "failed compaction hash check", of_leader),
    };
    let values = [Value::Number(ours.into()), Value::Number(theirs.into()), id(peer)];
    writer.log(level, CORRUPT, msg, names.into_iter().zip(values).collect());
}

pub(super) fn ahead(writer: &mut LogWriter<'_>, peer: NodeId, ours: i64, theirs: i64) {
    let fields = vec![
        ("leader-revision", Value::Number(ours as u64)),
        ("follower-revision", Value::Number(theirs as u64)),
        ("follower-peer-id", id(peer)),
    ];
    writer.warn(CORRUPT, "revision from follower must be less than or equal to leader's", fields);
}

pub(super) fn missing(writer: &mut LogWriter<'_>, check: HashCheck, peer: NodeId, revision: i64) {
    let fields = vec![
        ("local-member-id", writer.me()),
        ("requested-revision", Value::Number(revision as u64)),
    ];
    writer.warn(CORRUPT, "failed hash kv request", fields);
    if check == HashCheck::Compaction && writer.release.names_corrupt_members() {
        let fields = vec![("peer-id", id(peer)), ("reason", text("no response"))];
        writer.warn(CORRUPT, "Skipped peer's hash", fields);
    }
}

pub(super) fn matched(
    writer: &mut LogWriter<'_>,
    check: HashCheck,
    matched: &[NodeId],
    peers: u64,
) {
    match check {
        HashCheck::Initial => {
            let fields = vec![("local-member-id", writer.me())];
            writer.info(CORRUPT, "initial corruption checking passed; no corruption", fields)
        }
        HashCheck::Periodic => {
            writer.info(CORRUPT, "finished peer corruption check", count(matched))
        }
        HashCheck::Compaction => {
            match peers {
                0 => started(writer, check),
                _ => compaction_compared(writer, matched, peers),
            }
            let fields = vec![("number-of-hashes-checked", Value::Number(peers.min(1)))];
            writer.info(CORRUPT, "finished compaction hash check", fields)
        }
    }
}

fn compaction_compared(writer: &mut LogWriter<'_>, matched: &[NodeId], peers: u64) {
    if !writer.release.names_corrupt_members() {
        for peer in matched {
            let fields = vec![("peer-id", id(*peer))];
            writer.info(CORRUPT, "successfully checked hash on follower", fields);
        }
    }
    if matched.len() as u64 == peers {
        writer.info(CORRUPT, "successfully checked hash on whole cluster", count(matched));
    } else {
        let msg = "skipped revision in compaction hash check; was not able to check all peers";
        writer.warn(CORRUPT, msg, count(matched));
    }
}

fn count(matched: &[NodeId]) -> Fields {
    vec![("number-of-peers-checked", Value::Number(matched.len() as u64))]
}
