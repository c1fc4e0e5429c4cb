//! Which branch a transaction took, and why. That's decided when its entry is applied, so it's read from the recorded moments and
//! not from the present world.

use super::Question;
use crate::{
    base::Text,
    etcd::server::{self, trace::Apply},
    sim::Moment,
};

/// The branch that a transaction took.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TxnBranch {
    /// It did its "then" after this many comparisons.
    Then { compares: u64 },
    /// It did its "else" because a comparison didn't hold: what was compared, and what was found.
    Else { compare: String, found: Text },
}

/// Returns the branches of the last transaction in these moments, followed by those of its nested transactions.
pub fn last(moments: &[Moment]) -> Vec<TxnBranch> {
    let ways = |moment: &Moment| -> Vec<TxnBranch> {
        moment.traces.iter().filter_map(|trace| way(trace.server()?)).collect()
    };
    moments.iter().rev().map(ways).find(|ways| !ways.is_empty()).unwrap_or_default()
}

fn way(what: &server::Trace) -> Option<TxnBranch> {
    let server::Trace::Apply(Apply::TxnDecided { compares, failed }) = what else { return None };
    Some(match failed.as_deref() {
        None => TxnBranch::Then { compares: *compares },
        Some((compare, kv)) => {
            TxnBranch::Else { compare: compare.to_string(), found: compare.found(kv) }
        }
    })
}

/// Returns the question why the last transaction did its "else", if it did.
pub fn question(moments: &[Moment]) -> Option<Question> {
    last(moments).into_iter().find_map(|way| match way {
        TxnBranch::Then { .. } => None,
        TxnBranch::Else { compare, found } => Some(Question::Txn { compare, found }),
    })
}
