//! Explains decisions about which member the server takes for the leader: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one, who};
use crate::explain::rule::{Parts, by_rule};
use engine::{base::NONE, server::trace::Leader};

pub(super) fn explain(trace: &Leader) -> Parts {
    use Leader::*;
    let mut rule = trace.variant();
    let compared = match trace {
        LeaderChanged { lead, term, .. } => {
            let term = one(Operand::Term, term);
            if *lead == NONE {
                rule = "LeaderLost";
                vec![term]
            } else {
                rule = "LeaderKnown";
                vec![who(Operand::Leader, *lead), term]
            }
        }
        HeartbeatLate { to, exceeded } => {
            vec![who(Operand::Member, *to), one(Operand::Exceeded, exceeded)]
        }
        LeaderMoveAsked { to } => vec![who(Operand::Leader, *to)],
        LeaderMoved { to, done, took } => {
            rule = if *done { "Moved" } else { "NotMoved" };
            vec![who(Operand::Leader, *to), one(Operand::Wait, took)]
        }
    };
    by_rule(rule, compared)
}
