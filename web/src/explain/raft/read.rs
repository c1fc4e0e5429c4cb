//! Explains decisions about reads in Raft: the rule, the values behind it, and the sources.

use crate::explain::compare::{Compared, Operand, Value, one, several, two, who};
use crate::explain::rule::{Parts, by_rule};
use engine::raft::trace::Read;

pub(super) fn explain(trace: &Read) -> Parts {
    use Read::*;
    let compared = match trace {
        ReadWithoutLeader { term, .. } => vec![one(Operand::Term, term)],
        ReadHeld { committed, term, current, .. } => vec![
            two(Operand::TermCommit, term, "<", current, Operand::TermHere),
            one(Operand::Commit, committed),
        ],
        ReadsReleasedTooEarly => vec![],
        ReadRequested { index, number, .. } => {
            vec![one(Operand::ReadIndex, index), one(Operand::ReadNumber, number)]
        }
        ReadAcknowledged { number, acks, voters, .. } => {
            let heard = Compared {
                name: Operand::HeardFrom,
                value: Value::Members(acks.clone()),
                with: Some(("/", Value::Plain(voters.to_string()), Operand::Voters)),
            };
            vec![one(Operand::ReadNumber, number), heard]
        }
        ReadConfirmed { index, acks, .. } => {
            vec![several(Operand::HeardFrom, acks), one(Operand::ReadIndex, index)]
        }
        ReadTrusted { index, .. } => vec![one(Operand::ReadIndex, index)],
        ReadAnswered { from, index, .. } => {
            vec![who(Operand::Leader, *from), one(Operand::ReadIndex, index)]
        }
        BadReadAnswer { from, count, .. } => {
            vec![who(Operand::Member, *from), one(Operand::Entries, count)]
        }
    };
    by_rule(trace.variant(), compared)
}
