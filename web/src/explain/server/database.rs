//! Explains decisions about the database's transactions: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one, two};
use crate::explain::rule::{Parts, by_rule};
use engine::server::trace::Database;

pub(super) fn explain(trace: &Database) -> Parts {
    let compared = match trace {
        Database::BatchCommitting { txid, changes, pages, index } => vec![
            one(Operand::Transaction, txid),
            one(Operand::Changes, changes),
            one(Operand::Pages, pages),
            one(Operand::Consistent, index),
        ],
        Database::MetaWriting { txid, meta } => {
            vec![one(Operand::Transaction, txid), one(Operand::MetaPage, meta)]
        }
        Database::BatchCommitted { txid, index } => {
            vec![one(Operand::Transaction, txid), one(Operand::Consistent, index)]
        }
        Database::DefragStarted { size, in_use } => {
            vec![two(Operand::FileSize, size, "≥", in_use, Operand::InUse)]
        }
        Database::ReadStalled | Database::DefragFailed => vec![],
        Database::CopySent { bytes } => vec![one(Operand::Bytes, bytes)],
        Database::DefragFinished { before: (before, _), size, took, .. } => vec![
            two(Operand::FileSize, size, "≤", before, Operand::SizeBefore),
            one(Operand::Took, took),
        ],
    };
    by_rule(trace.variant(), compared)
}
