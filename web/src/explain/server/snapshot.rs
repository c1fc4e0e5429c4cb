//! Explains decisions about snapshots at the server: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one, place, two, who};
use crate::explain::rule::{Parts, by_rule};
use Snapshot::*;
use engine::server::trace::Snapshot;

pub(super) fn explain(trace: &Snapshot) -> Parts {
    let mut rule = trace.variant();
    let compared = match trace {
        SnapshotTriggered { applied, last, count } => {
            let since = applied.saturating_sub(*last);
            vec![two(Operand::SinceSnapshot, since, ">", count, Operand::SnapshotCount)]
        }
        SnapshotTaken { index } => vec![one(Operand::Index, index)],
        RaftLogCompacted { index, snapshot } => {
            vec![two(Operand::FirstKept, index + 1, "≤", snapshot, Operand::SnapshotIndex)]
        }
        CompactionSkipped { in_flight } => vec![one(Operand::SnapshotsInFlight, in_flight)],
        Purged { path } | SnapshotOrphan { path } => vec![one(Operand::File, path)],
        SnapshotSending { to, index, bytes } => vec![
            who(Operand::Member, *to),
            one(Operand::SnapshotIndex, index),
            one(Operand::Bytes, bytes),
        ],
        SnapshotSendEnded { to, index, failed } => {
            rule = if *failed { "SendFailed" } else { "Arrived" };
            vec![who(Operand::Member, *to), one(Operand::SnapshotIndex, index)]
        }
        SnapshotReceiving { from, index, bytes } => vec![
            who(Operand::Leader, *from),
            one(Operand::SnapshotIndex, index),
            one(Operand::Bytes, bytes),
        ],
        SnapshotStored { from, index } => {
            vec![who(Operand::Leader, *from), one(Operand::SnapshotIndex, index)]
        }
        SnapshotApplied { index, term, applied, revision } => vec![
            one(Operand::Snapshot, place(*index, *term)),
            two(Operand::SnapshotIndex, index, ">", applied, Operand::Applied),
            one(Operand::Revision, revision),
        ],
        SnapshotLoaded { index, term, consistent, .. } => vec![
            one(Operand::Snapshot, place(*index, *term)),
            two(Operand::Consistent, consistent, "≥", index, Operand::SnapshotIndex),
        ],
        SnapshotBroken { path, error } => {
            vec![one(Operand::File, path), one(Operand::Reason, error)]
        }
        EntrySkipped { index, consistent, .. } => {
            vec![two(Operand::Index, index, "≤", consistent, Operand::Consistent)]
        }
    };
    by_rule(rule, compared)
}
