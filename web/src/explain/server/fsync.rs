//! Explains decisions about waiting for the disk: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one};
use crate::explain::rule::{Parts, by_rule};
use engine::server::trace::Fsync;

pub(super) fn explain(trace: &Fsync) -> Parts {
    use Fsync::*;
    let compared = match trace {
        SentBeforeFsync { messages }
        | HeldUntilFsync { messages }
        | AnsweredBeforeFsync { messages } => vec![one(Operand::Messages, messages)],
        ReleasedByFsync { messages, stable } => {
            vec![one(Operand::Messages, messages), one(Operand::Stable, stable)]
        }
        TickWaits { since } | TickDropped { since } => vec![one(Operand::SaveBegan, since)],
    };
    by_rule(trace.variant(), compared)
}
