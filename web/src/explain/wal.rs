//! Explains decisions about the write-ahead log: the rule, the values behind it, and the sources.

use super::compare::{Operand, one, two, yes_no};
use super::rule::{Parts, by_rule};
use engine::wal::{SLOW_SYNC, Trace};

pub(super) fn explain(trace: &Trace) -> Parts {
    use Trace::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Created { path, .. } | Cut { path } | Ignored { path } => vec![one(Operand::File, path)],
        Saved { entries, first, last, state, bytes, sync } => {
            let mut all = vec![one(Operand::Bytes, bytes)];
            if *entries > 0 {
                all.push(one(Operand::Entries, format!("{first}–{last}")));
            }
            all.push(yes_no(Operand::HardState, *state));
            all.push(yes_no(Operand::Sync, *sync));
            rule = if *sync { "SavedWithFsync" } else { "SavedWithoutFsync" };
            all
        }
        SnapshotSaved { index } => vec![one(Operand::Index, index)],
        Repaired { path, offset, dropped } => vec![
            one(Operand::File, path),
            one(Operand::Offset, offset),
            one(Operand::Bytes, dropped),
        ],
        Opened { entries, last, commit, .. } => vec![
            one(Operand::Entries, entries),
            one(Operand::Last, last),
            one(Operand::Commit, commit),
        ],
        SlowSync { took } => vec![two(Operand::Took, took, ">", SLOW_SYNC, Operand::Expected)],
        Refused(error) => {
            rule = "WalRefused";
            vec![one(Operand::Reason, error)]
        }
    };
    by_rule(rule, compared)
}
