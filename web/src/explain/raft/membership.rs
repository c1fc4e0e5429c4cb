//! Explains decisions about membership changes in Raft: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one};
use crate::explain::rule::{Parts, by_rule};
use engine::raft::trace::Membership;

pub(super) fn explain(trace: &Membership) -> Parts {
    use Membership::*;
    let compared = match trace {
        SwitchedConfig { config, .. } | LeavingJoint { config } => {
            vec![one(Operand::Members, config)]
        }
        ConfChangeIgnored { why, .. } => vec![one(Operand::Reason, why)],
        NotLeavingJoint { error, .. } => vec![one(Operand::Reason, error)],
    };
    by_rule(trace.variant(), compared)
}
