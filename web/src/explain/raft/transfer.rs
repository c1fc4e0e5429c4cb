//! Explains decisions about leadership transfers: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, who};
use crate::explain::rule::{Parts, by_rule};
use engine::raft::trace::Transfer;

pub(super) fn explain(trace: &Transfer) -> Parts {
    use Transfer::*;
    let mut rule = trace.variant();
    let compared = match trace {
        TransferStarted { to, .. } | TransferAborted { to, .. } | TransferRepeated { to, .. } => {
            vec![who(Operand::Member, *to)]
        }
        TransferToSelf { .. } | TransferToLearner { .. } | TransferWithoutLeader { .. } => vec![],
        TimeoutNowSent { to, .. } | TimeoutNowSentAtOnce { to, .. } => {
            rule = "SuccessorTold";
            vec![who(Operand::Member, *to)]
        }
        TimeoutNowReceived { from, .. } | TimeoutNowIgnored { from, .. } => {
            vec![who(Operand::Member, *from)]
        }
    };
    by_rule(rule, compared)
}
