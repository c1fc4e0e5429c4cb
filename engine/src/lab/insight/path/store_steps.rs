//! What one entry does to a member's store, its leases and its watchers.

#![expect(clippy::wildcard_enum_match_arm, reason = "a path picks its steps out of all events")]

use super::{step::StepKind, trail::Trail};
use crate::{
    base::MachineId,
    etcd::{
        lease, mvcc,
        server::{self, trace as of},
    },
    sim::{MomentId, Trace, What},
};

/// Adds the steps that follow an entry's `Applied`, up to the next entry.
pub(crate) fn store_steps(
    trail: &mut Trail<'_>,
    id: MomentId,
    member: MachineId,
    traces: &[Trace],
) {
    let at = trail.at(id);
    let mut written: Option<StepKind> = None;
    let is_next = |trace: &&Trace| {
        let next =
            matches!(&trace.what, What::Server(server::Trace::Apply(of::Apply::Applied { .. })));
        !next
    };
    let mine = traces.iter().take_while(is_next).filter(|trace| trace.member == member);
    let whats: Vec<&server::Trace> =
        mine.filter_map(|trace| pick!(&trace.what, What::Server(what) => what)).collect();
    for what in &whats {
        let (key, revision, deleted) = match what {
            server::Trace::Apply(of::Apply::TxnDecided { compares, failed }) => {
                let (compares, held) = (*compares, failed.is_none());
                trail.step(id, at, StepKind::Decided { member, compares, held });
                continue;
            }
            server::Trace::Mvcc(mvcc::Trace::KeyPut { key, revision, .. }) => {
                (key, revision, false)
            }
            server::Trace::Mvcc(mvcc::Trace::Tombstoned { key, revision, .. }) => {
                (key, revision, true)
            }
            _ => continue,
        };
        match &mut written {
            Some(StepKind::Stored { others, .. }) => *others += 1,
            _ => {
                let (key, revision) = (key.clone(), revision.main);
                written = Some(StepKind::Stored { member, key, deleted, revision, others: 0 });
            }
        }
    }
    if let Some(stored) = written {
        trail.step(id, at, stored);
    }
    for what in whats {
        let step = match *what {
            server::Trace::Lease(lease::Trace::Granted { id: lease, ttl, .. }) => {
                StepKind::Granted { member, lease, ttl }
            }
            server::Trace::Lease(lease::Trace::Revoked { id: lease, keys }) => {
                StepKind::Revoked { member, lease, keys }
            }
            server::Trace::Watch(of::Watch::EventsSent { client, watch_id, events, revision }) => {
                StepKind::Notified { member, client, watch_id, events, revision }
            }
            _ => continue,
        };
        trail.step(id, at, step);
    }
}
