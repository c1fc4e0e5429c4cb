//! Explains decisions about applying entries: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one, request};
use crate::explain::rule::{Parts, by_rule};
use engine::server::trace::Apply;

pub(super) fn explain(trace: &Apply) -> Parts {
    use Apply::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Applied { index, term, request_id, revision } => vec![
            one(Operand::Index, index),
            one(Operand::Term, term),
            request(*request_id),
            one(Operand::Revision, revision),
        ],
        AppliedEmpty { index, term } => vec![one(Operand::Index, index), one(Operand::Term, term)],
        ReadEntrySkipped { index, term, request_id } => {
            vec![one(Operand::Index, index), one(Operand::Term, term), request(*request_id)]
        }
        TxnDecided { compares, failed: None } => {
            rule = "TxnSucceeds";
            vec![one(Operand::Compares, compares)]
        }
        TxnDecided { failed: Some(failed), .. } => {
            let (compare, kv) = &**failed;
            rule = "TxnFails";
            vec![one(Operand::Compare, compare), one(Operand::Found, compare.found(kv))]
        }
    };
    by_rule(rule, compared)
}
