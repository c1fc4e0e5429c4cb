//! Explains decisions about proposals: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one, who};
use crate::explain::rule::{Parts, by_rule};
use engine::raft::trace::Proposal;

pub(super) fn explain(trace: &Proposal) -> Parts {
    use Proposal::*;
    let compared = match trace {
        ProposalWithoutLeader { term, .. } => vec![one(Operand::Term, term)],
        ForwardingDisabled { lead, .. } => vec![who(Operand::Leader, *lead)],
        ProposalForwarded { lead, count, .. } => {
            vec![who(Operand::Leader, *lead), one(Operand::Entries, count)]
        }
        ProposalDuringTransfer { to, .. } => vec![who(Operand::Member, *to)],
        UncommittedTooLarge { .. } => vec![],
        EntriesAppended { first, last, .. } => {
            vec![one(Operand::Entries, format!("{first}–{last}"))]
        }
    };
    by_rule(trace.variant(), compared)
}
