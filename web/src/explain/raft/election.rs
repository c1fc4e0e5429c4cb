//! Explains decisions about elections: the rule, the values behind it, and the sources.

use crate::explain::compare::{Compared, Operand, message, one, ordered, two, who, yes_no};
use crate::explain::rule::{Parts, by_rule};
use Election::*;
use engine::raft::trace::{Ballot, Election};

pub(super) fn explain(trace: &Election) -> Parts {
    let compared = match trace {
        ElectionTimeout { lead, elapsed, drawn, .. } => vec![
            two(Operand::Ticks, elapsed, "≥", drawn, Operand::TicksDrawn),
            who(Operand::LeaderKnown, *lead),
        ],
        ElectionStarted { term, .. } | CampaignHeldByConfChange { term, .. } => {
            vec![one(Operand::Term, term)]
        }
        HupIgnoredByLeader { .. } | Unpromotable { .. } | UnpromotableCampaign { .. } => vec![],
        VoteRequested { last, to, term, kind, .. } => vec![
            message(kind, *to),
            one(Operand::Term, term),
            one(Operand::LastTermHere, last.term),
            one(Operand::LastIndexHere, last.index),
        ],
        VoteIgnored { ballot, remaining } => vec![
            two(Operand::RemainingTicks, remaining, ">", 0, Operand::LeaseOver),
            who(Operand::LeaderKnown, ballot.lead),
            who(Operand::Candidate, ballot.from),
        ],
        VoteCast { ballot } | VoteRejected { ballot } => both(ballot),
        VoteReceived { from, granted, term, .. } => vec![
            who(Operand::Member, *from),
            yes_no(Operand::Granted, *granted),
            one(Operand::Term, term),
        ],
        VoteTally { granted, rejected, .. } => {
            vec![one(Operand::Granted, granted), one(Operand::Refused, rejected)]
        }
    };
    by_rule(trace.variant(), compared)
}

/// Compares both sides of a vote. The indices matter only if the terms are equal.
fn both(ballot: &Ballot) -> Vec<Compared> {
    let Ballot { last, vote, lead, from, theirs, .. } = ballot;
    let mut all =
        vec![ordered(Operand::LastTermCandidate, theirs.term, last.term, Operand::LastTermHere)];
    if theirs.term == last.term {
        let (theirs, ours) = (theirs.index, last.index);
        all.push(ordered(Operand::LastIndexCandidate, theirs, ours, Operand::LastIndexHere));
    }
    all.push(who(Operand::Candidate, *from));
    all.push(who(Operand::VotedFor, *vote));
    all.push(who(Operand::LeaderKnown, *lead));
    all
}
