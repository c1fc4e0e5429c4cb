//! Explains what happens in an upgrade: versions, the members' rows, and a clean stop.

use crate::explain::{
    compare::{Operand, one, several, who},
    rule::{Parts, by_rule},
};
use engine::{
    base::NodeId,
    etcd::server::trace::{Row, Stop, Version},
};

pub(super) fn version(trace: &Version) -> Parts {
    use Version::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Decided { decided, unknown, .. } => {
            let members: Vec<NodeId> = unknown.iter().map(|silent| silent.member).collect();
            let silent = several(Operand::NotHeardFrom, &members);
            match decided {
                Some(version) if unknown.is_empty() => vec![one(Operand::Version, version)],
                Some(version) => {
                    rule = "DecidedWithoutAll";
                    vec![one(Operand::Version, version), silent]
                }
                None => {
                    rule = "Unknown";
                    vec![silent]
                }
            }
        }
        Set { index, version, .. } => {
            vec![one(Operand::Index, index), one(Operand::Version, version)]
        }
        NewerMember { member, release } | DowngradeWaits { member, release, .. } => {
            vec![who(Operand::Member, *member), one(Operand::Version, release)]
        }
        V2Dropped { index } | DowngradeSet { index, .. } => vec![one(Operand::Index, index)],
        DowngradeRefused { error } => vec![one(Operand::Reason, error)],
        Updated { version }
        | StorageUpdated { to: version, .. }
        | SnapshotForced { version, .. }
        | Downgraded { target: version } => vec![one(Operand::Version, version)],
    };
    by_rule(rule, compared)
}

pub(super) fn row(trace: &Row) -> Parts {
    use Row::*;
    let mut rule = trace.variant();
    let compared = match trace {
        MembersRecovered { cluster, from_rows, .. } => {
            rule = if *from_rows { "MembersFromRows" } else { "MembersFromSnapshot" };
            vec![several(Operand::Members, &cluster.members().map(|it| it.id).collect::<Vec<_>>())]
        }
        RowKept { member }
        | RowRewritten { member }
        | RowCorrected { member, .. }
        | RowUnchecked { member }
        | AttributesSkipped { member }
        | ZombieRemoved { member } => vec![who(Operand::Member, *member)],
        ZombiesChecked { .. } => vec![],
    };
    by_rule(rule, compared)
}

pub(super) fn stop(trace: &Stop) -> Parts {
    let compared = match trace {
        Stop::HandOverFailed { error } => vec![one(Operand::Reason, error)],
        Stop::Signalled | Stop::HandOverSkipped { .. } | Stop::Closing { .. } => vec![],
    };
    by_rule(trace.variant(), compared)
}
