//! Explains decisions about requests on their way into the log: the rule, the values behind it, and the sources.

use super::refusal;
use crate::explain::compare::{Operand, one, request, who};
use crate::explain::rule::{Parts, Rule, by_rule};
use engine::server::trace::{Propose, TimeoutReason};

pub(super) fn explain(trace: &Propose) -> Parts {
    use Propose::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Refused { error } => {
            let reason = vec![one(Operand::Reason, error)];
            return (Rule::Of("ProposalRefused"), reason, refusal::cites(error));
        }
        Proposed { request_id, bytes } => vec![request(*request_id), one(Operand::Bytes, bytes)],
        ProposalWaits { request_id }
        | ProposalLeft { request_id }
        | ProposalForsaken { request_id } => vec![request(*request_id)],
        RequestTimedOut { since, why, .. } => {
            let since = one(Operand::ProposedAt, since);
            match why {
                TimeoutReason::Unknown => vec![since],
                TimeoutReason::LeaderFailed { elected } => {
                    rule = "LeaderFailed";
                    vec![since, one(Operand::LeaderElected, elected)]
                }
                TimeoutReason::ConnectionLost { lead } => {
                    rule = "ConnectionLost";
                    vec![since, who(Operand::LeaderKnown, *lead)]
                }
            }
        }
    };
    by_rule(rule, compared)
}
