//! Explains decisions about the log and what is committed: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, each, one, two, who};
use crate::explain::rule::{Parts, by_rule};
use Log::*;
use engine::raft::trace::Log;

pub(super) fn explain(trace: &Log) -> Parts {
    let mut rule = trace.variant();
    let compared = match trace {
        ConflictFound { index, existing, term } => vec![
            one(Operand::Index, index),
            two(Operand::TermEntryMessage, term, "≠", existing, Operand::TermEntryHere),
        ],
        UnstableReplaced { index } | UnstableTruncated { index } => {
            vec![one(Operand::Index, index)]
        }
        StableMissing { index } | StableIsSnapshot { index } => {
            rule = "StaleWrite";
            vec![one(Operand::Index, index)]
        }
        StableMismatch { index, term, ours } => {
            rule = "StaleWrite";
            vec![
                one(Operand::Index, index),
                two(Operand::TermEntryMessage, term, "≠", ours, Operand::TermEntryHere),
            ]
        }
        StableOfLowerTerm { term, theirs, .. } => {
            vec![two(Operand::TermMessage, theirs, "<", term, Operand::TermHere)]
        }
        CommitAdvanced { from, to, matches, .. } => {
            let quorum = matches.len() / 2 + 1;
            let have = matches.iter().filter(|(_, matched)| matched >= to).count();
            let all = matches.iter().map(|(id, matched)| (*id, matched.to_string()));
            vec![
                two(Operand::HaveIt, have, "≥", quorum, Operand::Quorum),
                two(Operand::CommitBefore, from, "<", to, Operand::CommitNow),
                each(Operand::MatchIndex, all.collect()),
            ]
        }
        CommitHeldOldTerm { index, term, current, .. } => vec![
            two(Operand::TermEntry, term, "<", current, Operand::TermHere),
            one(Operand::Index, index),
        ],
        CommitLearned { from, to, lead, .. } => vec![
            two(Operand::CommitBefore, from, "<", to, Operand::CommitNow),
            who(Operand::Leader, *lead),
        ],
    };
    by_rule(rule, compared)
}
