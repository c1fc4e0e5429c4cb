//! Explains decisions about roles and terms: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, message, one, several, two, who};
use crate::explain::rule::{Parts, by_rule};
use Role::*;
use engine::{base::NodeId, raft::trace::Role};

pub(super) fn explain(trace: &Role) -> Parts {
    let compared = match trace {
        NewRaft { term, commit, applied, last, .. } => vec![
            one(Operand::Term, term),
            one(Operand::Commit, commit),
            one(Operand::Applied, applied),
            one(Operand::Last, last.index),
        ],
        BecameFollower { term, .. }
        | BecamePreCandidate { term, .. }
        | BecameCandidate { term, .. }
        | BecameLeader { term, .. } => vec![one(Operand::Term, term)],
        HigherTerm { term, theirs, from, kind, .. } => vec![
            two(Operand::TermMessage, theirs, ">", term, Operand::TermHere),
            message(kind, *from),
        ],
        LowerTerm { term, theirs, from, kind, .. } => vec![
            two(Operand::TermMessage, theirs, "<", term, Operand::TermHere),
            message(kind, *from),
        ],
        OldLeaderAnswered { term, theirs, from, .. } => vec![
            two(Operand::TermMessage, theirs, "<", term, Operand::TermHere),
            who(Operand::Member, *from),
        ],
        LeaderFollowed { lead, term, .. } | LeaderForgotten { lead, term, .. } => {
            vec![who(Operand::Leader, *lead), one(Operand::Term, term)]
        }
        ForgetLeaderIgnored | SteppedDown { .. } => vec![],
        QuorumChecked { active, .. } => {
            let heard: Vec<NodeId> = active.iter().filter(|(_, a)| *a).map(|(id, _)| *id).collect();
            let (count, quorum) = (heard.len(), active.len() / 2 + 1);
            let relation = if count >= quorum { "≥" } else { "<" };
            vec![
                two(Operand::HeardFrom, count, relation, quorum, Operand::Quorum),
                several(Operand::Members, &heard),
            ]
        }
    };
    by_rule(trace.variant(), compared)
}
