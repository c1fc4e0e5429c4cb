//! Explains a server's decisions about the quota, alarms and users.

use crate::explain::{
    compare::{Operand, one, two, who},
    rule::{Parts, by_rule},
};
use engine::etcd::server::trace::{Alarm, Auth};

pub(super) fn alarm(trace: &Alarm) -> Parts {
    use Alarm::*;
    let compared = match trace {
        QuotaRefuses { size, cost, quota } => {
            vec![two(Operand::FileSize, format!("{size} + {cost}"), "≥", quota, Operand::Quota)]
        }
        QuotaExceeded { size, quota } => {
            vec![one(Operand::FileSize, size), one(Operand::Quota, quota)]
        }
        AlarmRaised { alarm, from }
        | AlarmDisarmed { alarm, from }
        | HealthFails { alarm, from } => {
            vec![one(Operand::Alarm, alarm.name()), who(Operand::Member, *from)]
        }
        HashesAsked { revision, .. } => vec![one(Operand::Revision, revision)],
        HashesDiffer { peer, ours, theirs, .. } => vec![
            two(Operand::Hash, ours.hash, "≠", theirs, Operand::HashThere),
            who(Operand::Member, *peer),
            one(Operand::Revision, ours.revision),
        ],
        HashesMatch { matched, .. } => vec![one(Operand::Members, matched.len())],
        FollowerAhead { ours, .. } => vec![one(Operand::Revision, ours)],
        HashMissing { revision, .. } => vec![one(Operand::Revision, revision)],
        ProbeFails { .. } => Vec::new(),
    };
    by_rule(trace.variant(), compared)
}

pub(super) fn auth(trace: &Auth) -> Parts {
    use Auth::*;
    let compared = match trace {
        AuthChanged { revision, .. } => vec![one(Operand::AuthRevision, revision)],
        TokenAssigned { user } => vec![one(Operand::User, user)],
        TokenWaits { index, applied } => {
            vec![two(Operand::Applied, applied, "<", index, Operand::Index)]
        }
        TokenUnknown => vec![],
        LoginRefused { user, error } => vec![one(Operand::User, user), one(Operand::Reason, error)],
    };
    by_rule(trace.variant(), compared)
}
