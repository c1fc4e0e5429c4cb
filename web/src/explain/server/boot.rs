//! Explains decisions about starting a server: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one};
use crate::explain::rule::{Parts, by_rule};
use engine::server::trace::Boot;

pub(super) fn explain(trace: &Boot) -> Parts {
    use Boot::*;
    let compared = match trace {
        Booted { members } => vec![one(Operand::Members, members)],
        Restarted { term, commit, last, .. } => {
            vec![one(Operand::Term, term), one(Operand::Commit, commit), one(Operand::Last, last)]
        }
        ForcedAlone { commit, dropped, removed, .. } => vec![
            one(Operand::Commit, commit),
            one(Operand::Discarded, dropped),
            one(Operand::RemovedMembers, removed),
        ],
        Joining => vec![],
    };
    by_rule(trace.variant(), compared)
}
