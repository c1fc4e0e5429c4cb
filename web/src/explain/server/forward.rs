//! Explains decisions about requests that are passed on: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one, request, who};
use crate::explain::rule::{Parts, by_rule};
use engine::server::trace::Forward;

pub(super) fn explain(trace: &Forward) -> Parts {
    use Forward::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Forwarded { request_id, to } | ForwardRetried { request_id, to } => {
            vec![request(*request_id), who(Operand::Leader, *to)]
        }
        ForwardWaits { request_id } | ForwardGivenUp { request_id } => vec![request(*request_id)],
        ForwardAnswered { request_id, from, error } => {
            let mut all = vec![request(*request_id), who(Operand::Member, *from)];
            all.extend(error.as_ref().map(|error| one(Operand::Reason, error)));
            rule = if error.is_some() { "ForwardRefused" } else { "ForwardAnswered" };
            all
        }
        ForwardFailedLeaderChanged { requests } => vec![one(Operand::Request, requests)],
    };
    by_rule(rule, compared)
}
