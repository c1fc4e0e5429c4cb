//! Explains what a server proposes by itself: the rule, and the values behind it.

use crate::explain::compare::{Operand, one, request, who};
use crate::explain::rule::{Parts, by_rule};
use engine::server::{ServerRequest, trace::Publish};

/// Chooses the rule's name for what is proposed: the member's name, the cluster's version, the end
/// of a lease, the remaining time of leases, or a compaction.
fn about(
    own: &ServerRequest,
    [publish, version, revoke, checkpoint, compact]: [&'static str; 5],
) -> &'static str {
    match own {
        ServerRequest::Publish => publish,
        ServerRequest::Version(_) => version,
        ServerRequest::Revoke(_) => revoke,
        ServerRequest::Checkpoint { .. } => checkpoint,
        ServerRequest::Compact { .. } => compact,
    }
}

const WAITS: [&str; 5] =
    ["PublishWaits", "VersionWaits", "RevokeWaits", "CheckpointWaits", "CompactionWaits"];
const PROPOSED: [&str; 5] = [
    "PublishProposed",
    "VersionProposed",
    "RevokeProposed",
    "CheckpointProposed",
    "CompactionProposed",
];
const TIMED_OUT: [&str; 5] = [
    "PublishTimedOut",
    "VersionTimedOut",
    "RevokeTimedOut",
    "CheckpointTimedOut",
    "CompactionTimedOut",
];

pub(super) fn explain(trace: &Publish) -> Parts {
    use Publish::*;
    let mut rule = trace.variant();
    let compared = match trace {
        NotReadyToServe => vec![],
        OwnWaits { request_id, own } => {
            rule = about(own, WAITS);
            vec![request(*request_id)]
        }
        OwnProposed { request_id, own } => {
            rule = about(own, PROPOSED);
            vec![request(*request_id)]
        }
        OwnTimedOut { request_id, own, since, error } => {
            rule = about(own, TIMED_OUT);
            vec![request(*request_id), one(Operand::ProposedAt, since), one(Operand::Error, error)]
        }
        AutoCompacted { revision, took } => {
            vec![one(Operand::Revision, revision), one(Operand::Took, took)]
        }
        Published { index, member } => {
            vec![one(Operand::Index, index), who(Operand::Member, *member)]
        }
        ReadyToServe { waiting } => vec![one(Operand::Waiting, waiting)],
    };
    by_rule(rule, compared)
}
