//! The leases, and the keys that are attached to them, after `server/lease/lessor.go`. The remaining time is
//! in `super::primary`.

use super::{Trace, primary::Primary};
use crate::base::stable_sort::Order;
use crate::{
    base::{
        Bytes, CowSet, CowTree, Sink, Time,
        encoding::wire::{Fields, Value, put_uint_nonzero},
    },
    etcd::backend::{Backend, Bucket},
};
use std::{fmt, rc::Rc};

/// The ID of a lease. 0 means no lease. A client may choose any other ID, even a negative one.
pub type LeaseId = i64;

/// One lease.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Lease {
    pub id: LeaseId,
    /// The TTL in seconds.
    pub ttl: i64,
    /// The seconds that were left at the last checkpoint, or 0 if there was none.
    pub remaining_ttl: i64,
    /// The keys that are attached to the lease.
    pub keys: CowSet<Bytes>,
    /// When the lease expires, by the primary's clock. `None` on other members.
    pub expiry: Option<Time>,
    /// When this member learned of the lease, by its own clock.
    pub(super) granted: Time,
    /// When the primary checks the lease next.
    pub(super) due: Option<Time>,
}

/// The configuration of a lessor (etcd `LessorConfig`).
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub struct LessorConfig {
    /// The minimum TTL in seconds.
    pub min_ttl: i64,
    /// `--experimental-enable-lease-checkpoint`: the remaining time of long leases is written to the log at
    /// regular intervals.
    pub checkpoint: bool,
    /// `--experimental-enable-lease-checkpoint-persist`: the remaining time is also written to the database
    /// file.
    pub checkpoint_persist: bool,
    /// If an expired lease still exists after this time, it's revoked again.
    pub retry: Time,
}

/// Why an operation on a lease failed.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Error {
    NotFound,
    Exists,
    TtlTooLarge,
    /// Only the primary can do this.
    NotPrimary,
}

/// All leases on one member.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Lessor {
    pub(super) config: LessorConfig,
    /// The leases by ID (etcd `leaseMap`).
    pub(super) leases: CowTree<LeaseId, Rc<Lease>>,
    /// The lease that each key is attached to (etcd `itemMap`).
    items: CowTree<Bytes, LeaseId>,
    /// The schedule of the primary. `None` on other members.
    pub(super) primary: Option<Primary>,
}

impl Lessor {
    /// Creates a lessor without leases.
    pub fn new(config: LessorConfig) -> Lessor {
        Lessor { config, ..Lessor::default() }
    }

    /// Restores the leases in a database file and attaches `keys` to them (etcd `initAndRecover`). The file
    /// doesn't say when a lease expires.
    ///
    /// # Errors
    /// [`BadRow`] if a lease can't be decoded. etcd panics.
    pub(crate) fn recover(
        config: LessorConfig,
        backend: &Backend,
        keys: impl Iterator<Item = (Bytes, LeaseId)>,
        clock: Time,
    ) -> Result<Lessor, BadRow> {
        let mut lessor = Lessor::new(config);
        for (key, row) in backend.rows(Bucket::Lease) {
            let mut lease = Lease::decode(row).ok_or_else(|| BadRow(key.clone()))?;
            lease.ttl = lease.ttl.max(config.min_ttl);
            lease.granted = clock;
            lessor.leases.insert(lease.id, Rc::new(lease));
        }
        // A lease's row doesn't list its keys. Without this, they would outlive the lease.
        keys.for_each(|(key, id)| lessor.attach(&key, id));
        Ok(lessor)
    }

    /// Grants a lease and returns its TTL, which is at least the minimum.
    ///
    /// # Errors
    /// The ID is 0 or already in use, or the TTL would be longer than [`MAX_TTL`].
    pub fn grant(
        &mut self,
        backend: &mut Backend,
        (id, requested_ttl): (LeaseId, i64),
        clock: Time,
        trace: &mut Sink<Trace>,
    ) -> Result<i64, Error> {
        if id == 0 {
            // A put with lease 0 has no lease, so no key could ever be attached to this one.
            return Err(Error::NotFound);
        }
        if requested_ttl > MAX_TTL {
            // etcd counts nanoseconds in 64 bits, which a much longer time would overflow.
            return Err(Error::TtlTooLarge);
        }
        if self.leases.get(&id).is_some() {
            // Replacing the lease would forget its keys, and they'd never be deleted.
            return Err(Error::Exists);
        }
        // A shorter lease could run out during one election, when nobody can renew it.
        let ttl = requested_ttl.max(self.config.min_ttl);
        let keys = CowSet::default();
        let lease =
            Lease { id, ttl, remaining_ttl: 0, keys, expiry: None, granted: clock, due: None };
        lease.persist(backend);
        self.leases.insert(id, Rc::new(lease));
        trace.push(|| Trace::Granted { id, asked: requested_ttl, ttl });
        self.keep_time(id, clock, Time(0));
        self.schedule_checkpoint(id, clock);
        Ok(ttl)
    }

    /// Returns the keys of a lease that is about to be revoked, in their order. The caller deletes them and
    /// then calls [`Lessor::end`].
    ///
    /// # Errors
    /// There is no such lease.
    pub(crate) fn keys_to_revoke(&self, id: LeaseId) -> Result<Vec<Bytes>, Error> {
        let lease = self.leases.get(&id).ok_or(Error::NotFound)?;
        Ok(lease.keys.iter().cloned().collect())
    }

    /// Removes a lease whose keys are already deleted.
    pub fn end(&mut self, backend: &mut Backend, id: LeaseId, keys: u64, trace: &mut Sink<Trace>) {
        self.forget_time(id);
        self.leases.remove(&id);
        backend.delete(Bucket::Lease, &id.to_be_bytes());
        trace.push(|| Trace::Revoked { id, keys });
    }

    /// Attaches a key to the lease with which it was written. 0 means that it was written without a lease.
    pub fn attach(&mut self, key: &Bytes, id: LeaseId) {
        // Otherwise the end of the old lease would delete a value that no longer belongs to it.
        self.detach(key);
        if let Some(lease) = self.leases.get_mut(&id) {
            Rc::make_mut(lease).keys.insert(key.clone());
            self.items.insert(key.clone(), id);
        }
    }

    /// Detaches a key from its lease, because the key was deleted or written again.
    pub(crate) fn detach(&mut self, key: &Bytes) {
        if self.items.is_empty() {
            return;
        }
        let Some(id) = self.items.remove(&**key) else { return };
        if let Some(lease) = self.leases.get_mut(&id) {
            Rc::make_mut(lease).keys.remove(key);
        }
    }

    /// Records the remaining time of a lease from a checkpoint in the log.
    pub(crate) fn checkpoint(
        &mut self,
        backend: &mut Backend,
        id: LeaseId,
        remaining: i64,
        clock: Time,
    ) {
        let persist = self.config.checkpoint_persist;
        let Some(lease) = self.leases.get_mut(&id) else { return };
        let lease = Rc::make_mut(lease);
        lease.remaining_ttl = remaining;
        if persist {
            // Without the row, a restart forgets a checkpoint whose entry isn't applied again, and
            // the lease gets its whole TTL back.
            lease.persist(backend);
        }
        self.schedule_checkpoint(id, clock);
    }

    /// Writes a lease to the database, with the time of its last checkpoint.
    pub(crate) fn persist(&self, backend: &mut Backend, id: LeaseId) {
        self.lookup(id).into_iter().for_each(|lease| lease.persist(backend));
    }

    /// Returns the lease with this ID.
    pub fn lookup(&self, id: LeaseId) -> Option<&Lease> {
        self.leases.get(&id).map(|lease| &**lease)
    }

    /// Returns all leases. On the primary, they're ordered by expiry, and on other members by ID.
    pub fn leases(&self) -> Vec<&Lease> {
        let mut all: Vec<&Lease> = self.leases.iter().map(|(_, lease)| &**lease).collect();
        all.order_by_key(|lease| (lease.expiry.unwrap_or(Time(u64::MAX)), lease.id));
        all
    }

    /// Returns the leases by ID. A clone is cheap, and shows later what has changed.
    pub(crate) fn by_id(&self) -> &CowTree<LeaseId, Rc<Lease>> {
        &self.leases
    }

    /// Returns the configuration.
    pub(crate) fn config(&self) -> LessorConfig {
        self.config
    }

    /// Returns the number of leases.
    pub fn len(&self) -> usize {
        self.leases.len()
    }

    /// Returns true if there are no leases.
    pub fn is_empty(&self) -> bool {
        self.leases.is_empty()
    }
}

impl Lease {
    /// Returns how long the lease lives from its next renewal on: the time that was left at the last
    /// checkpoint, or the whole TTL if there was none.
    pub(super) fn whole(&self) -> Time {
        let seconds = if self.remaining_ttl > 0 { self.remaining_ttl } else { self.ttl };
        // A damaged row can hold any number, and its microseconds would overflow.
        Time(seconds.clamp(0, MAX_TTL) as u64 * 1_000_000)
    }

    /// Returns the whole seconds that are left by the primary's clock, or `None` if this member isn't the
    /// primary.
    pub fn remaining(&self, clock: Time) -> Option<i64> {
        let expiry = self.expiry?;
        let left = expiry.since(clock).us() as i64 - clock.since(expiry).us() as i64;
        Some(left / 1_000_000)
    }

    /// Writes the lease to the backend as a `leasepb.Lease`.
    fn persist(&self, backend: &mut Backend) {
        let mut row = Vec::new();
        put_uint_nonzero(&mut row, 1, self.id as u64);
        put_uint_nonzero(&mut row, 2, self.ttl as u64);
        put_uint_nonzero(&mut row, 3, self.remaining_ttl as u64);
        backend.put(Bucket::Lease, self.id.to_be_bytes().into(), row.into());
    }

    fn decode(row: &[u8]) -> Option<Lease> {
        let mut numbers = [0; 3];
        for field in Fields::new(row) {
            let (number, value) = field.ok()?;
            match (numbers.get_mut(number as usize - 1), value) {
                (Some(n), Value::Varint(value)) => *n = value as i64,
                (Some(_), _) => return None,
                (None, _) => {}
            }
        }
        let [id, ttl, remaining_ttl] = numbers;
        let (keys, granted) = (CowSet::default(), Time(0));
        Some(Lease { id, ttl, remaining_ttl, keys, expiry: None, granted, due: None })
    }
}

/// The key of a row in the `lease` bucket that isn't a valid lease.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct BadRow(pub Bytes);

impl fmt::Display for BadRow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "failed to Unmarshal lease proto item; lease ID=")?;
        self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}
same_in_every_language!(BadRow);

/// The maximum TTL in seconds (etcd `MaxLeaseTTL`).
pub const MAX_TTL: i64 = 9_000_000_000;

#[cfg(test)]
mod tests {
    use super::*;

    const CONFIG: LessorConfig = LessorConfig {
        min_ttl: 2,
        checkpoint: false,
        checkpoint_persist: false,
        retry: Time::from_ms(3_000),
    };

    #[test]
    fn a_lease_is_granted_once_and_not_too_short_or_too_long() {
        let (mut lessor, mut backend) = (Lessor::new(CONFIG), Backend::default());
        let mut grant = |id, ttl| lessor.grant(&mut backend, (id, ttl), Time(0), &mut Sink::off());
        assert_eq!(grant(1, 10), Ok(10));
        assert_eq!(grant(1, 10), Err(Error::Exists));
        assert_eq!(grant(-2, -5), Ok(2));
        assert_eq!(grant(3, MAX_TTL + 1), Err(Error::TtlTooLarge));
        assert_eq!(grant(0, 10), Err(Error::NotFound));
    }

    #[test]
    fn a_key_is_attached_to_the_lease_of_its_last_put() {
        let (mut lessor, mut backend) = (Lessor::new(CONFIG), Backend::default());
        for id in [1, 2] {
            lessor.grant(&mut backend, (id, 10), Time(0), &mut Sink::off()).expect("it is new");
        }
        let keys = |lessor: &Lessor| [1, 2].map(|id| lessor.keys_to_revoke(id).unwrap().len());
        lessor.attach(&"b".into(), 1);
        lessor.attach(&"a".into(), 1);
        assert_eq!(lessor.keys_to_revoke(1).unwrap(), [Bytes::from("a"), Bytes::from("b")]);
        lessor.attach(&"a".into(), 2);
        assert_eq!(keys(&lessor), [1, 1]);
        lessor.attach(&"a".into(), 0);
        lessor.detach(&"b".into());
        assert_eq!(keys(&lessor), [0, 0]);
        assert_eq!(lessor.keys_to_revoke(3), Err(Error::NotFound));
    }

    #[test]
    fn a_copy_of_a_lessor_keeps_the_keys_that_it_had() {
        let mut lessor = Lessor::new(CONFIG);
        lessor
            .grant(&mut Backend::default(), (1, 10), Time(0), &mut Sink::off())
            .expect("it is new");
        let key = |n: u32| Bytes::from(n.to_be_bytes());
        // a prime visits every key once
        (0..1_000).for_each(|n| lessor.attach(&key(n * 7_919 % 1_000), 1));
        let copy = lessor.clone();
        (500..1_000).for_each(|n| lessor.detach(&key(n)));
        assert_eq!(copy.keys_to_revoke(1), Ok((0..1_000).map(key).collect()));
        assert_eq!(lessor.keys_to_revoke(1), Ok((0..500).map(key).collect()));
    }

    #[test]
    fn leases_are_recovered_from_the_database() {
        let (mut lessor, mut backend) = (Lessor::new(CONFIG), Backend::default());
        for id in [-7, 5] {
            lessor.grant(&mut backend, (id, 10), Time(0), &mut Sink::off()).expect("it is new");
        }
        lessor.attach(&"a".into(), 5);
        let keys = [(Bytes::from("a"), 5)].into_iter();
        assert_eq!(Lessor::recover(CONFIG, &backend, keys, Time(0)), Ok(lessor.clone()));
        lessor.end(&mut backend, 5, 1, &mut Sink::off());
        assert_eq!(backend.count(Bucket::Lease), 1);
    }

    #[test]
    fn a_huge_ttl_in_a_damaged_row_counts_as_the_maximum() {
        let (mut backend, mut row) = (Backend::default(), Vec::new());
        put_uint_nonzero(&mut row, 1, 7);
        put_uint_nonzero(&mut row, 2, i64::MAX as u64);
        backend.put(Bucket::Lease, 7i64.to_be_bytes().into(), row.into());
        let mut lessor = Lessor::recover(CONFIG, &backend, std::iter::empty(), Time(0)).unwrap();
        lessor.promote(Time(0), Time(0), true, &mut Sink::off());
        assert_eq!(lessor.lookup(7).unwrap().remaining(Time(0)), Some(MAX_TTL));
    }

    #[test]
    fn the_error_for_a_damaged_lease_names_its_id() {
        let mut backend = Backend::default();
        // a TTL that isn't a number
        backend.put(Bucket::Lease, 7i64.to_be_bytes().into(), [8, 7, 18, 0].into());
        let error = Lessor::recover(CONFIG, &backend, std::iter::empty(), Time(0));
        let error = error.expect_err("the row is none of a lease").to_string();
        assert!(error.ends_with("lease ID=0000000000000007"), "{error}");
    }
}
