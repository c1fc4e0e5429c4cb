//! Explains decisions about the store: the rule, the values behind it, and the sources.

use super::compare::{Operand, one, raw, two};
use super::rule::{Parts, by_rule};
use engine::mvcc::Trace;

pub(super) fn explain(trace: &Trace) -> Parts {
    use Trace::*;
    let mut rule = trace.variant();
    let compared = match trace {
        KeyPut { key, revision, version, create_revision, generation } => {
            rule = match (version, generation) {
                (2.., _) => "KeyChanged",
                (_, 2..) => "KeyCreatedAnew",
                _ => "KeyCreated",
            };
            vec![
                raw(Operand::Key, key),
                one(Operand::Revision, revision),
                one(Operand::CreateRevision, create_revision),
                one(Operand::Version, version),
                one(Operand::Generation, generation),
            ]
        }
        Tombstoned { key, revision, generation } => vec![
            raw(Operand::Key, key),
            one(Operand::Revision, revision),
            one(Operand::Generation, generation),
        ],
        NothingToDelete { revision } => vec![one(Operand::Revision, revision)],
        RangeAt { revision, current, count, returned } => {
            let relation = if revision < current { "<" } else { "=" };
            vec![
                two(Operand::AskedRevision, revision, relation, current, Operand::StoreRevision),
                one(Operand::KeysFound, count),
                one(Operand::KeysReturned, returned),
            ]
        }
        FutureRevision { asked, current } => {
            vec![two(Operand::AskedRevision, asked, ">", current, Operand::StoreRevision)]
        }
        CompactedRevision { asked, compacted } => {
            vec![two(Operand::AskedRevision, asked, "<", compacted, Operand::CompactedRevision)]
        }
        CompactionScheduled { revision, previous } => {
            vec![two(Operand::AskedRevision, revision, ">", previous, Operand::CompactedRevision)]
        }
        CompactionResumed { revision } => vec![one(Operand::CompactedRevision, revision)],
        RowsCompacted { revision, rows, deleted } => vec![
            one(Operand::CompactedRevision, revision),
            one(Operand::RowsRead, rows),
            one(Operand::RowsDeleted, deleted),
        ],
        CompactionFinished { revision, deleted, hash, .. } => vec![
            one(Operand::CompactedRevision, revision),
            one(Operand::RowsDeleted, deleted),
            one(Operand::Hash, format!("{:08x}", hash.hash)),
        ],
    };
    by_rule(rule, compared)
}
