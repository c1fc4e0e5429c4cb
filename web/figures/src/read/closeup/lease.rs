//! The lease that a close-up is about, and what each member has of it.

use crate::read::{
    Source,
    disks::Disks,
    inside::leases::Lease,
    store::timed::{last_put, value_of},
};
use account::{
    cluster::frame::MemberView,
    steps::leases::{LeaseLog, Revocation},
    survey::{is_removed, recent_acts, servers},
};
use engine::{
    base::{Bytes, MachineId, Time},
    etcd::{lease::LeaseId, mvcc::Store},
    sim::{Machine, timeline::Timeline},
};

pub struct ChosenLease {
    pub id: LeaseId,
    pub ttl: i64,
    /// The key that stands for its keys, and the number of all.
    pub key: Option<Bytes>,
    pub key_count: usize,
    /// When the first member has revoked it, if the opened one has too.
    pub revoked: Option<Time>,
}

/// What one member has.
pub struct LeaseRow<'a> {
    pub member: &'a MemberView,
    pub lease: Option<Lease>,
    pub is_revoked: bool,
    /// The key's value, and whether that is attached to the lease.
    pub value: Option<(Bytes, bool)>,
}

impl ChosenLease {
    /// Returns the lease that was clicked, or that of a listed key, or else the newest one or the last to end.
    pub fn read(
        source: &Source,
        log: &LeaseLog,
        machine: &Machine,
        disks: &mut Disks,
    ) -> Option<ChosenLease> {
        let (timeline, world) = (source.timeline, source.timeline.world());
        // a member that is down has had the leases that the others still have
        let lessor =
            machine.server.as_ref().or_else(|| servers(world).next()).map(|it| it.lessor());
        let clicked =
            source.choice.at.filter(|id| lessor.is_some_and(|it| it.lookup(*id).is_some()));
        let keys = source.figure.cast.keys.iter().flatten().map(|key| Bytes::from(key.as_str()));
        let listed = with_store(timeline, machine, disks, |store| {
            keys.filter_map(|key| last_put(store, &key)).find(|kv| kv.lease != 0)
        });

        // with nothing of yours to follow, the subject is the next lease to end
        let alive = lessor
            .map(|it| if source.section.start.is_some() { it.leases() } else { log.newest_of(it) });
        let first = alive.and_then(|leases| Some(leases.first()?.id));
        let last_revoked = revocations(timeline, log).next_back();
        // one that has ended since your last action is what there is to see
        let acted = recent_acts(timeline).next().map_or(0, |act| act.moment);
        let just_revoked = last_revoked.filter(|it| it.moment > acted).map(|it| it.lease);
        let chosen = clicked.or(listed.as_ref().map(|kv| kv.lease)).or(just_revoked);
        let id = chosen.or(first).or(last_revoked.map(|it| it.lease))?;

        let listed = listed.filter(|kv| kv.lease == id).map(|kv| kv.key);
        if let Some(lease) = lessor.and_then(|it| it.lookup(id)) {
            let key = listed.or_else(|| lease.keys.iter().next().cloned());
            return Some(ChosenLease {
                id,
                ttl: lease.ttl,
                key,
                key_count: lease.keys.len(),
                revoked: None,
            });
        }
        let revocation = revocations(timeline, log).find(|it| it.lease == id);
        Some(ChosenLease {
            id,
            ttl: log.get(id)?.ttl,
            key: listed.or_else(|| revocation?.names.first().cloned()),
            key_count: revocation.map_or(1, |it| it.keys as usize),
            revoked: revocation.and_then(|it| Some(timeline.moment(it.moment)?.at)),
        })
    }

    /// Reads the members that are drawn. Of one that is down, it's what the database file has.
    pub fn rows<'a>(
        &self,
        source: &Source<'a>,
        log: &LeaseLog,
        opened: MachineId,
        disks: &mut Disks,
    ) -> Vec<LeaseRow<'a>> {
        let (timeline, world) = (source.timeline, source.timeline.world());
        let is_shown = |id| {
            source.omitted.shows_member(id)
                && world.is_same_history(id, opened)
                && !is_removed(world, id)
        };
        let members = source.frame.members.iter().filter(|it| it.id == opened || is_shown(it.id));
        let rows = members.filter_map(|member| {
            let machine = world.machine(member.id)?;
            let stored =
                with_store(timeline, machine, disks, |store| value_of(store, self.key.as_ref()?));
            let is_attached = stored.as_ref().is_some_and(|kv| kv.lease == self.id);
            let saved = is_attached.then_some(Lease { id: self.id, ttl: self.ttl, left: None });
            let lease = if machine.server.is_some() {
                Lease::new(machine, self.id, timeline.now())
            } else {
                saved
            };
            let was_revoked =
                revocations(timeline, log).any(|it| (it.member, it.lease) == (member.id, self.id));
            let (is_revoked, value) =
                (lease.is_none() && was_revoked, stored.map(|kv| (kv.value, is_attached)));
            Some(LeaseRow { member, lease, is_revoked, value })
        });
        rows.collect()
    }
}

fn revocations<'a>(
    timeline: &Timeline,
    log: &'a LeaseLog,
) -> impl DoubleEndedIterator<Item = &'a Revocation> + use<'a> {
    log.revocations[..log.revocations.partition_point(|it| it.moment <= timeline.cursor())].iter()
}

/// Looks into a member's store, or into its file if it's down.
fn with_store<T>(
    timeline: &Timeline,
    machine: &Machine,
    disks: &mut Disks,
    read: impl FnOnce(&Store) -> Option<T>,
) -> Option<T> {
    match &machine.server {
        Some(server) => read(server.store()),
        None => read(disks.read(timeline, machine, timeline.cursor())?.store.as_ref()?),
    }
}
