//! Explains decisions about the lessor: the rule, the values behind it, and the sources.

use super::compare::{Operand, one, two};
use super::rule::{Parts, by_rule};
use engine::lease::{LeaseId, Trace};

pub(super) fn explain(trace: &Trace) -> Parts {
    use Trace::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Granted { id, asked, ttl } if asked < ttl => {
            rule = "GrantedLonger";
            vec![lease(*id), two(Operand::AskedTtl, asked, "<", ttl, Operand::LeastTtl)]
        }
        Granted { id, ttl, .. } | Renewed { id, ttl } => vec![lease(*id), one(Operand::Ttl, ttl)],
        Revoked { id, keys } => vec![lease(*id), one(Operand::KeysDeleted, keys)],
        Promoted { leases, extend } => {
            vec![one(Operand::Leases, leases), one(Operand::Extended, extend)]
        }
        PromotedWithoutTtl { leases } | Demoted { leases } | Checkpointed { leases } => {
            vec![one(Operand::Leases, leases)]
        }
        Expired { id, since } => vec![lease(*id), one(Operand::Exceeded, since)],
    };
    by_rule(rule, compared)
}

fn lease(id: LeaseId) -> super::compare::Compared {
    one(Operand::Lease, format!("{id:016x}"))
}
