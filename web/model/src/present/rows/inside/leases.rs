//! The opened member's leases.

use super::Reader;
use crate::present::{member::staging::Facet, rows::store::KEYS};
use engine::{base::Bytes, etcd::lease::LeaseId};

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
    /// In tenths of a second. Only the leader knows it.
    pub left: Option<i64>,
    /// Its first keys.
    pub keys: Vec<Bytes>,
}

impl Reader<'_> {
    pub(super) fn leases(&self) -> Option<Leases> {
        let member = self.member.at(Facet::Leases);
        let lessor = member.server()?.lessor();
        let clock = member.machine?.clock(self.now);
        let followed = self.focus.lease;
        let others = lessor.leases().into_iter().filter(|lease| Some(lease.id) != followed);
        let shown = followed.and_then(|id| lessor.lookup(id)).into_iter().chain(others).take(SHOWN);
        let shown = shown.map(|lease| Lease {
            id: lease.id,
            ttl: lease.ttl,
            left: lease.expiry.map(|expiry| expiry.since(clock).us().div_ceil(100_000) as i64),
            keys: lease.keys.iter().take(KEYS).cloned().collect(),
        });
        Some(Leases { count: lessor.len(), shown: shown.collect() })
    }
}

const SHOWN: usize = 2;
