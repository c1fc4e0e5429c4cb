//! The remaining time of leases, after `server/lease/lessor.go`: `Promote`, `Renew`, `findExpiredLeases`,
//! `findDueScheduledCheckpoints`. Only the leader keeps it, by its own clock.

use super::{Error, LeaseId, Lessor, Trace};
use crate::base::stable_sort::Order;
use crate::base::{CowTree, Sink, Time, encoding::message::messages};
use std::rc::Rc;

/// The leases that the primary has to check next (etcd `leaseExpiredNotifier`, `leaseCheckpointHeap`).
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Primary {
    expiries: CowTree<(Time, LeaseId), ()>,
    checkpoints: CowTree<(Time, LeaseId), ()>,
}

messages! {
    /// The remaining time of a lease in seconds (`etcdserverpb.LeaseCheckpoint`).
    #[derive(Copy)]
    pub struct Checkpoint {
        1 "ID" id: LeaseId,
        2 "remaining_TTL" remaining_ttl: i64,
    }
}

impl Lessor {
    /// Returns true if this member keeps the time of leases.
    pub fn is_primary(&self) -> bool {
        self.primary.is_some()
    }

    /// Starts to keep the time of leases. Call this when the member is the leader and has applied all earlier
    /// entries. With `full`, each lease gets its whole time again, plus `extend`. Otherwise it gets only what
    /// is left since it was granted.
    pub fn promote(&mut self, clock: Time, extend: Time, full: bool, trace: &mut Sink<Trace>) {
        self.primary = Some(Primary::default());
        let ids: Vec<LeaseId> = self.leases.iter().map(|(id, _)| *id).collect();
        for id in &ids {
            match full {
                true => {
                    // Only the old leader knew of the last keepalive. Any shorter time could end a
                    // lease that its holder still counts on.
                    self.keep_time(*id, clock, extend);
                    self.schedule_checkpoint(*id, clock);
                }
                false => {
                    let granted = self.lookup(*id).map_or(clock, |lease| lease.granted);
                    self.keep_time(*id, granted, Time(0));
                }
            }
        }
        let leases = ids.len() as u64;
        trace.push(|| match full {
            true => Trace::Promoted { leases, extend },
            false => Trace::PromotedWithoutTtl { leases },
        });
        if full && ids.len() >= REVOKE_RATE {
            // All leases with the same TTL now end at the same moment, and their revocations would
            // hold up those of other leases.
            self.spread(clock, extend);
        }
    }

    /// Delays leases that would expire at the same time, so that revoking them doesn't take up the whole
    /// revoke rate.
    fn spread(&mut self, clock: Time, extend: Time) {
        let mut ends: Vec<(Time, LeaseId)> =
            self.leases.iter().map(|(id, lease)| (lease.expiry.unwrap_or(clock), *id)).collect();
        ends.order();
        let most = (3 * REVOKE_RATE / 4) as u64;
        let mut base = ends.first().map_or(Time(0), |(end, _)| end.since(clock));
        let (mut next, mut expires) = (base + SECOND, 0);
        for (end, id) in ends {
            let remaining = end.since(clock);
            if remaining > next {
                (base, next, expires) = (remaining, remaining + SECOND, 1);
                continue;
            }
            expires += 1;
            if expires <= most {
                continue;
            }
            let delay = Time(SECOND.us() * expires / most).since(remaining.since(base));
            next = base + delay;
            self.keep_time(id, clock, delay + extend);
        }
    }

    /// Stops keeping the time of leases, because this member is no longer the leader.
    pub(crate) fn demote(&mut self, trace: &mut Sink<Trace>) {
        if self.primary.take().is_none() {
            return;
        }
        let ids: Vec<LeaseId> = self.leases.iter().map(|(id, _)| *id).collect();
        for id in &ids {
            if let Some(lease) = self.leases.get_mut(id) {
                let lease = Rc::make_mut(lease);
                // Keepalives go to the new leader now. By the old times, leases that are alive
                // would look expired here.
                (lease.expiry, lease.due) = (None, None);
            }
        }
        trace.push(|| Trace::Demoted { leases: ids.len() as u64 });
    }

    /// Gives a lease its whole time again and returns its TTL.
    ///
    /// # Errors
    /// There is no such lease, or this member isn't the primary.
    pub(crate) fn renew(
        &mut self,
        id: LeaseId,
        clock: Time,
        trace: &mut Sink<Trace>,
    ) -> Result<i64, Error> {
        if self.primary.is_none() {
            // The leader wouldn't learn of this renewal, and would revoke a lease that the client
            // believes to be alive.
            return Err(Error::NotPrimary);
        }
        let ttl = self.lookup(id).ok_or(Error::NotFound)?.ttl;
        self.keep_time(id, clock, Time(0));
        trace.push(|| Trace::Renewed { id, ttl });
        Ok(ttl)
    }

    /// Returns true if this member is the primary, checkpoints are on, and there is a checkpoint for this
    /// lease.
    pub(crate) fn has_checkpoint(&self, id: LeaseId) -> bool {
        let is_cut = self.lookup(id).is_some_and(|lease| lease.remaining_ttl > 0);
        self.primary.is_some() && self.config.checkpoint && is_cut
    }

    /// Returns true if a lease has expired but isn't revoked yet.
    pub(crate) fn is_expired(&self, id: LeaseId, clock: Time) -> bool {
        self.lookup(id).is_some_and(|lease| lease.expiry.is_some_and(|expiry| expiry <= clock))
    }

    /// Returns the expired leases, at most `most` of them. A lease that still exists after
    /// `LessorConfig::retry` is returned again.
    pub fn find_expired(
        &mut self,
        clock: Time,
        most: usize,
        trace: &mut Sink<Trace>,
    ) -> Vec<LeaseId> {
        let mut expired = Vec::new();
        // Each revocation is a proposal. Without a limit, many at once would crowd out the clients'
        // writes.
        while expired.len() < most {
            let first = self.primary.as_ref().and_then(|primary| primary.expiries.iter().next());
            let Some((&(due, id), ())) = first else { break };
            debug_assert_eq!(self.lookup(id).and_then(|lease| lease.due), Some(due), "lease {id}");
            if clock < due {
                break;
            }
            // The proposal to revoke it can get lost. If the lease left the schedule now, it would
            // then live forever.
            self.schedule_check(id, clock + self.config.retry);
            let expiry = self.lookup(id).and_then(|lease| lease.expiry);
            if let Some(expiry) = expiry.filter(|expiry| *expiry <= clock) {
                trace.push(|| Trace::Expired { id, since: clock.since(expiry) });
                expired.push(id);
            }
        }
        expired
    }

    /// Returns the remaining time of the long leases that are due for a checkpoint. The caller writes it to
    /// the log.
    pub(crate) fn due_checkpoints(&mut self, clock: Time) -> Vec<Checkpoint> {
        let mut due = Vec::new();
        while let Some(primary) = &mut self.primary
            && due.len() < CHECKPOINTS_MAX
        {
            let first = primary.checkpoints.iter().next().map(|(first, ())| *first);
            let Some(first) = first.filter(|(at, _)| *at <= clock) else { break };
            primary.checkpoints.remove(&first);
            let Some(lease) = self.lookup(first.1) else { continue };
            let Some(left) = lease.expiry.map(|expiry| expiry.since(clock)) else { continue };
            // Rounded up, because a lease may live too long but never too short.
            let remaining_ttl = left.us().div_ceil(SECOND.us()) as i64;
            // A checkpoint of 0 means that there is none, so it would give an expired lease its
            // whole TTL again.
            if left > Time(0) && remaining_ttl < lease.ttl {
                due.push(Checkpoint { id: lease.id, remaining_ttl });
            }
        }
        due
    }

    /// Makes a lease expire after its whole time plus `extend`, counted from `clock`. Does nothing if this
    /// member isn't the primary.
    pub(super) fn keep_time(&mut self, id: LeaseId, clock: Time, extend: Time) {
        if self.primary.is_none() {
            // Only the leader gets keepalives, so any other member's time would run out too early.
            return;
        }
        let Some(lease) = self.leases.get_mut(&id) else { return };
        let lease = Rc::make_mut(lease);
        let expiry = clock + lease.whole() + extend;
        lease.expiry = Some(expiry);
        self.schedule_check(id, expiry);
    }

    /// Sets the time at which the primary checks a lease next. This replaces the earlier time.
    fn schedule_check(&mut self, id: LeaseId, at: Time) {
        self.forget_time(id);
        let Some(lease) = self.leases.get_mut(&id) else { return };
        Rc::make_mut(lease).due = Some(at);
        if let Some(primary) = &mut self.primary {
            primary.expiries.insert((at, id), ());
        }
    }

    pub(super) fn forget_time(&mut self, id: LeaseId) {
        let due = self.lookup(id).and_then(|lease| lease.due);
        if let (Some(due), Some(primary)) = (due, &mut self.primary) {
            primary.expiries.remove(&(due, id));
        }
    }

    pub(super) fn schedule_checkpoint(&mut self, id: LeaseId, clock: Time) {
        let is_long = self.lookup(id).is_some_and(|lease| lease.whole() > CHECKPOINT_INTERVAL);
        if !self.config.checkpoint || !is_long {
            // Checkpoints keep frequent elections from extending a lease forever. A short lease
            // would have ended before its first one.
            return;
        }
        if let Some(primary) = &mut self.primary {
            primary.checkpoints.insert((clock + CHECKPOINT_INTERVAL, id), ());
        }
    }
}

/// The maximum number of leases that are revoked per second (etcd `defaultLeaseRevokeRate`).
pub(crate) const REVOKE_RATE: usize = 1000;
/// etcd `defaultLeaseCheckpointInterval`.
const CHECKPOINT_INTERVAL: Time = Time::from_ms(300_000);
/// etcd `maxLeaseCheckpointBatchSize`.
const CHECKPOINTS_MAX: usize = 1000;
const SECOND: Time = Time::from_ms(1000);

#[cfg(test)]
mod tests {
    use super::super::LessorConfig;
    use super::*;
    use crate::etcd::backend::Backend;

    /// Returns a primary with leases that have these TTLs in seconds. Their IDs start at 1.
    fn primary(ttls: &[i64]) -> Lessor {
        let config =
            LessorConfig { min_ttl: 2, checkpoint: true, retry: seconds(3), ..Default::default() };
        let mut lessor = Lessor::new(config);
        lessor.promote(Time(0), Time(0), true, &mut Sink::off());
        for (at, ttl) in ttls.iter().enumerate() {
            let lease = (at as i64 + 1, *ttl);
            let granted = lessor.grant(&mut Backend::default(), lease, Time(0), &mut Sink::off());
            assert_eq!(granted, Ok(*ttl));
        }
        lessor
    }

    fn seconds(n: u64) -> Time {
        Time::from_ms(1000 * n)
    }

    fn expired(lessor: &mut Lessor, at: Time) -> Vec<LeaseId> {
        lessor.find_expired(at, 10, &mut Sink::off())
    }

    #[test]
    fn a_lease_ends_after_its_time_unless_it_is_kept_alive() {
        let mut lessor = primary(&[5, 3, 5]);
        assert_eq!(expired(&mut lessor, seconds(3) - Time(1)), [0; 0]);
        assert_eq!(expired(&mut lessor, seconds(3)), [2]);
        assert_eq!(lessor.renew(3, seconds(4), &mut Sink::off()), Ok(5));
        assert_eq!(expired(&mut lessor, seconds(5)), [1]);
        assert_eq!(
            expired(&mut lessor, seconds(6)),
            [2],
            "it was not revoked, and is returned again"
        );
        assert_eq!(expired(&mut lessor, seconds(9)), [1, 2, 3]);
        assert_eq!(lessor.renew(9, seconds(4), &mut Sink::off()), Err(Error::NotFound));
    }

    #[test]
    fn a_new_primary_gives_the_whole_time_again() {
        for (full, end) in [(true, 105), (false, 3)] {
            let mut lessor = primary(&[3]);
            lessor.demote(&mut Sink::off());
            assert_eq!(lessor.renew(1, seconds(4), &mut Sink::off()), Err(Error::NotPrimary));
            assert_eq!(lessor.lookup(1).and_then(|lease| lease.remaining(seconds(1))), None);
            lessor.promote(seconds(100), seconds(2), full, &mut Sink::off());
            assert_eq!(lessor.lookup(1).and_then(|lease| lease.expiry), Some(seconds(end)));
        }
    }

    #[test]
    fn the_remaining_time_of_a_long_lease_is_checkpointed() {
        let mut lessor = primary(&[600, 300]);
        assert_eq!(lessor.due_checkpoints(seconds(299)), []);
        let due = lessor.due_checkpoints(seconds(300));
        assert_eq!(due, [Checkpoint { id: 1, remaining_ttl: 300 }]);
        lessor.checkpoint(&mut Backend::default(), 1, 300, seconds(300));
        lessor.demote(&mut Sink::off());
        lessor.promote(seconds(400), Time(0), true, &mut Sink::off());
        assert_eq!(lessor.lookup(1).and_then(|lease| lease.expiry), Some(seconds(700)));
    }

    #[test]
    fn a_renewal_schedules_no_checkpoint() {
        let mut lessor = primary(&[600]);
        assert_eq!(lessor.renew(1, seconds(100), &mut Sink::off()), Ok(600));
        let due = lessor.due_checkpoints(seconds(300));
        assert_eq!(due, [Checkpoint { id: 1, remaining_ttl: 400 }]);
        assert_eq!(lessor.due_checkpoints(seconds(400)), []);
    }

    #[test]
    fn leases_that_would_end_together_are_spread() {
        let mut lessor = primary(&vec![10; 3000]);
        lessor.promote(seconds(20), Time(0), true, &mut Sink::off());
        let ends: Vec<Time> = lessor.leases().iter().filter_map(|lease| lease.expiry).collect();
        let within = |from, to| ends.iter().filter(|end| (from..to).contains(*end)).count();
        assert_eq!(within(seconds(30), seconds(31)), 750);
        assert!(ends.last().is_some_and(|last| *last >= seconds(33)), "{:?}", ends.last());
    }
}
