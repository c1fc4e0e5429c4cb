//! The opened member's leases.

use super::Reader;
use crate::read::{Contents, staging::Facet};
use engine::{base::Time, etcd::lease::LeaseId, sim::Machine};

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Leases {
    pub count: usize,
    /// The followed one, and the next ones to expire.
    pub shown: Vec<Lease>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lease {
    pub id: LeaseId,
    pub ttl: i64,
    /// Only the leader knows it.
    pub left: Option<Time>,
}

impl Lease {
    pub(crate) fn read(member: &Contents, id: LeaseId, now: Time) -> Option<Lease> {
        Lease::new(member.at(Facet::Leases).machine?, id, now)
    }

    pub fn new(machine: &Machine, id: LeaseId, now: Time) -> Option<Lease> {
        let lease = machine.server.as_ref()?.lessor().lookup(id)?;
        let clock = machine.clock(now);
        Some(Lease { id, ttl: lease.ttl, left: lease.expiry.map(|expiry| expiry.since(clock)) })
    }

    /// Returns the seconds that have begun and aren't over.
    pub fn seconds_left(&self) -> Option<i64> {
        self.left.map(|left| left.us().div_ceil(1_000_000) as i64)
    }
}

impl Reader<'_> {
    pub(super) fn leases(&self) -> Option<Leases> {
        let lessor = self.member.at(Facet::Leases).server()?.lessor();
        let followed = self.focus.lease;
        let others =
            lessor.leases().into_iter().map(|lease| lease.id).filter(|id| Some(*id) != followed);
        let shown = followed
            .into_iter()
            .chain(others)
            .filter_map(|id| Lease::read(self.member, id, self.now));
        Some(Leases { count: lessor.len(), shown: shown.take(SHOWN).collect() })
    }
}

const SHOWN: usize = 2;
