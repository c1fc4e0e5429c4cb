//! The counters that `/metrics` shows and no alert rule reads.

use crate::etcd::{
    lease::{self, LeaseId},
    mvcc,
    server::{
        Trace,
        trace::{Apply, Leader, Read, Watch},
    },
};
use std::collections::BTreeSet;

/// What one process has counted.
#[derive(Clone, Default, Debug)]
pub(super) struct Tally {
    compacted_rows: u64,
    deletes: u64,
    ranges: u64,
    events: u64,
    leases_granted: u64,
    leases_renewed: u64,
    leases_revoked: u64,
    leases_expired: u64,
    late_heartbeats: u64,
    failed_read_indexes: u64,
    slow_read_indexes: u64,
    /// An expired lease only counts once it's revoked.
    expiring: BTreeSet<LeaseId>,
    /// The revision of the last decision, if that was a tombstone. A range's tombstones count as one delete.
    deleting: Option<i64>,
}

impl Tally {
    /// Counts a decision of the process.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other decisions change no counter")]
    pub(crate) fn read(&mut self, trace: &Trace) {
        let deleting = self.deleting.take();
        match *trace {
            Trace::Mvcc(mvcc::Trace::CompactionFinished { deleted, .. }) => {
                self.compacted_rows += deleted
            }
            Trace::Mvcc(mvcc::Trace::RangeAt { .. }) => self.ranges += 1,
            Trace::Mvcc(mvcc::Trace::NothingToDelete { .. }) => self.deletes += 1,
            Trace::Mvcc(mvcc::Trace::Tombstoned { revision, .. }) => {
                self.deleting = Some(revision.main);
                self.deletes += u64::from(deleting != self.deleting);
            }
            Trace::Lease(lease::Trace::Granted { .. }) => self.leases_granted += 1,
            Trace::Lease(lease::Trace::Renewed { .. }) => self.leases_renewed += 1,
            Trace::Lease(lease::Trace::Expired { id, .. }) => _ = self.expiring.insert(id),
            Trace::Lease(lease::Trace::Demoted { .. }) => self.expiring.clear(),
            Trace::Lease(lease::Trace::Revoked { id, keys }) => {
                self.leases_revoked += 1;
                self.leases_expired += u64::from(self.expiring.remove(&id));
                // the lessor deletes each key separately, and their tombstones count once
                self.deletes += keys.saturating_sub(1);
            }
            Trace::Apply(Apply::TxnDecided { compares, .. }) => self.ranges += compares,
            Trace::Watch(Watch::EventsSent { events, .. }) => self.events += events,
            Trace::Leader(Leader::HeartbeatLate { .. }) => self.late_heartbeats += 1,
            Trace::Read(Read::ReadFailedLeaderChanged { .. }) => self.failed_read_indexes += 1,
            Trace::Read(Read::ReadIndexTimedOut { .. }) => self.slow_read_indexes += 1,
            _ => {}
        }
    }

    /// Returns the counters with their names, without `etcd_`.
    pub(crate) fn named(&self) -> Vec<(&'static str, u64)> {
        vec![
            ("debugging_lease_granted_total", self.leases_granted),
            ("debugging_lease_renewed_total", self.leases_renewed),
            ("debugging_lease_revoked_total", self.leases_revoked),
            ("debugging_mvcc_db_compaction_keys_total", self.compacted_rows),
            ("debugging_mvcc_events_total", self.events),
            ("debugging_server_lease_expired_total", self.leases_expired),
            ("mvcc_delete_total", self.deletes),
            ("mvcc_range_total", self.ranges),
            ("server_heartbeat_send_failures_total", self.late_heartbeats),
            ("server_read_indexes_failed_total", self.failed_read_indexes),
            ("server_slow_read_indexes_total", self.slow_read_indexes),
        ]
    }
}
