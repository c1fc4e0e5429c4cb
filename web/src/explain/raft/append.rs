//! Explains decisions about replication: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one, place, progress, two, who};
use crate::explain::rule::{Parts, by_rule};
use engine::raft::trace::Append;

pub(super) fn explain(trace: &Append) -> Parts {
    use Append::*;
    let compared = match trace {
        SendPaused { to, progress: p, .. }
        | ProgressDecreased { to, progress: p, .. }
        | PeerUnreachable { to, progress: p, .. } => progress(*to, p),
        AppendAccepted { prev, last, from, .. } => vec![
            who(Operand::Leader, *from),
            one(Operand::EntryBefore, place(prev.index, prev.term)),
            one(Operand::Last, last),
        ],
        AppendStale { prev, committed, .. } => {
            vec![two(Operand::Index, prev, "<", committed, Operand::Commit)]
        }
        AppendRejected { ours, prev, .. } => vec![
            two(Operand::TermEntryMessage, prev.term, "≠", ours, Operand::TermEntryHere),
            one(Operand::Index, prev.index),
        ],
        AppendRejectionReceived { hint, hint_term, from, index, .. } => vec![
            who(Operand::Member, *from),
            one(Operand::RefusedIndex, index),
            one(Operand::Hint, format!("{hint} · {hint_term}")),
        ],
        ReplicateStarted { to, matched, .. } => {
            vec![who(Operand::Member, *to), one(Operand::MatchIndex, matched)]
        }
        NoProgress { from, .. } => vec![who(Operand::Member, *from)],
    };
    by_rule(trace.variant(), compared)
}
