//! The source files of lines that later releases log from another file than 3.5 does.

use super::LogLine;
use crate::base::{Release, V3_6_17, V3_7_4};

/// Returns a line's file in a release after 3.5.16. It has no number, because the numbers were read off 3.5.16.
pub(super) fn file(line: &LogLine, release: &Release) -> &'static str {
    let old = line.caller.split(':').next().unwrap_or_default();
    if line.logger == Some("raft") && release >= &V3_6_17 {
        let at = RAFT.iter().position(|(words, _)| line.msg.contains(words)).unwrap_or_default();
        return RAFT[at].1[usize::from(release >= &V3_7_4)];
    }
    let is_it = |(since, from, words, _): &&Move| {
        release >= *since && *from == old && line.msg.contains(words)
    };
    MOVES.iter().find(is_it).map_or(old, |(.., to)| to)
}

/// Words of raft's messages, and their file in 3.6 and 3.7. Raft is a module of its own there. The first row that fits counts.
const RAFT: [(&str, [&str; 2]); 5] = [
    ("raft.node: ", ["v3@v3.6.0/node.go", "v3@v3.7.0/node.go"]),
    ("the unstable entries", ["v3@v3.6.0/log_unstable.go", "v3@v3.7.0/log_unstable.go"]),
    ("found conflict at", ["v3@v3.6.0/log.go", "v3@v3.7.0/log.go"]),
    ("tocommit(", ["v3@v3.6.0/log.go", "v3@v3.7.0/log.go"]),
    ("", ["v3@v3.6.0/raft.go", "v3@v3.7.0/raft.go"]),
];

/// The first release with the new file, the old file, words of the message, and the new file.
type Move = (&'static Release, &'static str, &'static str, &'static str);

static MOVES: &[Move] = &[
    (&V3_6_17, "etcdserver/util.go", "", "txn/util.go"),
    (&V3_6_17, "etcdserver/quota.go", "", "storage/quota.go"),
    (&V3_6_17, "etcdserver/raft.go", "starting local member", "etcdserver/bootstrap.go"),
    (&V3_6_17, "etcdserver/raft.go", "forcing restart", "etcdserver/bootstrap.go"),
    (&V3_6_17, "etcdserver/server.go", "recovered v", "etcdserver/bootstrap.go"),
    (&V3_6_17, "etcdserver/server.go", "No snapshot found", "etcdserver/bootstrap.go"),
    (&V3_7_4, "etcdserver/v3_server.go", "ReadIndex response", "read/read.go"),
    (&V3_7_4, "etcdserver/v3_server.go", "read index", "read/read.go"),
];
