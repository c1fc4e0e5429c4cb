//! Explains decisions about snapshots in Raft: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one, ordered, place, progress, who};
use crate::explain::rule::{Parts, by_rule};
use Snapshot::*;
use engine::raft::trace::Snapshot;

pub(super) fn explain(trace: &Snapshot) -> Parts {
    let mut rule = trace.variant();
    let compared = match trace {
        SnapshotToInactive { to } | SnapshotUnavailable { to, .. } => {
            vec![who(Operand::Member, *to)]
        }
        SnapshotSent { first, snapshot, to, .. } => vec![
            who(Operand::Member, *to),
            one(Operand::FirstKept, first),
            one(Operand::Snapshot, place(snapshot.index, snapshot.term)),
        ],
        ReplicationPaused { to, progress: p, .. } => progress(*to, p),
        SnapshotNotNeeded { to, progress: p, .. } | SnapshotReported { to, progress: p, .. } => {
            rule = "AfterSnapshot";
            progress(*to, p)
        }
        SnapshotHandled { commit, snapshot, .. } | FastForwarded { commit, snapshot, .. } => {
            rule = "SnapshotReceived";
            vec![ordered(Operand::Snapshot, snapshot.index, *commit, Operand::Commit)]
        }
        SnapshotAsLeader { .. } | SnapshotWithoutUs { .. } => vec![],
        RestoreStarted { snapshot, .. } | Restored { snapshot, .. } => {
            rule = "SnapshotReceived";
            vec![one(Operand::Snapshot, place(snapshot.index, snapshot.term))]
        }
    };
    by_rule(rule, compared)
}
