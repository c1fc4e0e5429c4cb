//! Explains decisions about the write-ahead log, the store and the lessor.

use super::{
    compare::{Compared, Operand, one, raw, two, yes_no},
    rule::{Parts, by_rule},
};
use engine::etcd::{
    lease::{self, LeaseId},
    mvcc,
    wal::{self, SLOW_SYNC},
};

pub(super) fn wal(trace: &wal::Trace) -> Parts {
    use wal::Trace::*;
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

pub(super) fn mvcc(trace: &mvcc::Trace) -> Parts {
    use mvcc::Trace::*;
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

pub(super) fn lease(trace: &lease::Trace) -> Parts {
    use lease::Trace::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Granted { id, asked, ttl } if asked < ttl => {
            rule = "GrantedLonger";
            vec![lease_id(*id), two(Operand::AskedTtl, asked, "<", ttl, Operand::LeastTtl)]
        }
        Granted { id, ttl, .. } | Renewed { id, ttl } => {
            vec![lease_id(*id), one(Operand::Ttl, ttl)]
        }
        Revoked { id, keys } => vec![lease_id(*id), one(Operand::KeysDeleted, keys)],
        Promoted { leases, extend } => {
            vec![one(Operand::Leases, leases), one(Operand::Extended, extend)]
        }
        PromotedWithoutTtl { leases } | Demoted { leases } | Checkpointed { leases } => {
            vec![one(Operand::Leases, leases)]
        }
        Expired { id, since } => vec![lease_id(*id), one(Operand::Exceeded, since)],
    };
    by_rule(rule, compared)
}

fn lease_id(id: LeaseId) -> Compared {
    one(Operand::Lease, format!("{id:016x}"))
}
