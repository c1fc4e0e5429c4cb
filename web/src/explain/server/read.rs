//! Explains decisions about reads at the server: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one, request, two};
use crate::explain::rule::{Parts, by_rule};
use engine::server::trace::Read;

pub(super) fn explain(trace: &Read) -> Parts {
    use Read::*;
    let mut rule = trace.variant();
    let compared = match trace {
        ReadIndexAsked { reads, .. } | ReadFailedLeaderChanged { reads } => {
            vec![one(Operand::Reads, reads)]
        }
        ReadQueued { behind } => vec![one(Operand::Reads, behind)],
        ReadIndexKnown { index, applied, .. } => {
            let relation = if applied >= index { "≥" } else { "<" };
            rule = if applied >= index { "IndexApplied" } else { "IndexAhead" };
            vec![two(Operand::Applied, applied, relation, index, Operand::ReadIndex)]
        }
        ReadServed { applied, needed, linearizable } => {
            if *linearizable {
                rule = "LinearizableServed";
                vec![two(Operand::Applied, applied, "≥", needed, Operand::ReadIndex)]
            } else {
                rule = "SerializableServed";
                vec![one(Operand::Applied, applied)]
            }
        }
        ReadIndexRetried { context } => vec![request(*context)],
        ReadProposed { request_id, bytes } => {
            vec![request(*request_id), one(Operand::Bytes, bytes)]
        }
        ReadIndexTimedOut { context, reads, .. } => {
            vec![request(*context), one(Operand::Reads, reads)]
        }
        LeadershipAsked { leases } | RevokeIgnored { leases, .. } => {
            vec![one(Operand::Leases, leases)]
        }
        ReadLeft { waited } => vec![one(Operand::Wait, waited)],
    };
    by_rule(rule, compared)
}
