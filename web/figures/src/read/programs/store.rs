//! etcd as its clients see it: the newest member's store, with the keys that they're using.

use super::{
    Capacity,
    belief::{Belief, oldest_key},
    history::SPAN,
};
use crate::read::store::{
    timed::{last_put, value_of},
    view::StoreView,
};
use account::{
    steps::{StepKind, Steps},
    survey::{has_one_history, is_removed, reaches_majority, runs, shown_member},
};
use engine::{
    base::{Bytes, MachineId, stable_sort::Order},
    etcd::{
        etcdctl::{Task, example::Recipe},
        mvcc::{KeyIndex, KeyValue, Store},
    },
    sim::{Action, ClientId, World, timeline::Timeline},
};

#[derive(Clone, Default, PartialEq, Debug)]
pub struct Etcd {
    pub health: Health,
    /// It has a line for each of the `keys`. `None` if no member is running.
    pub store: Option<StoreView>,
    /// The member whose store this is, if members that are down have later revisions.
    pub old_copy_of: Option<MachineId>,
    /// By name, except that a queue has its oldest key first.
    pub keys: Vec<KeyView>,
}

#[derive(Clone, Default, PartialEq, Debug)]
pub struct Health {
    pub members: Vec<MachineId>,
    /// They run, but can't reach the majority that others have.
    pub cut_off: Vec<MachineId>,
    pub has_majority: bool,
    /// Every member runs, and reaches a majority.
    pub is_well: bool,
}

/// What a key means to the programs.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyView {
    pub key: Bytes,
    /// `None` if the key is gone.
    pub value: Option<Bytes>,
    /// The client of the program whose own key it is.
    pub client: Option<ClientId>,
    pub place: Option<QueuePlace>,
    pub lease_end: Option<LeaseEnd>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct QueuePlace {
    pub prefix: Bytes,
    pub is_election: bool,
    pub is_first: bool,
}

/// The end of the lease that has deleted a key.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct LeaseEnd {
    /// Otherwise a client has revoked it.
    pub has_expired: bool,
}

impl Health {
    fn new(world: &World) -> Health {
        let members = || world.machines().filter(|it| !is_removed(world, it.id));
        let has_majority = members().any(|it| reaches_majority(world, it));
        let cut_off =
            members().filter(|it| runs(it) && has_majority && !reaches_majority(world, it));
        Health {
            members: members().map(|it| it.id).collect(),
            cut_off: cut_off.map(|it| it.id).collect(),
            has_majority,
            is_well: members().all(|it| runs(it) && reaches_majority(world, it)),
        }
    }
}

/// A key that may be shown.
struct Candidate<'a> {
    key: &'a Bytes,
    index: &'a KeyIndex,
    place: Option<QueuePlace>,
    lease_end: Option<LeaseEnd>,
}

impl Candidate<'_> {
    fn created(&self) -> i64 {
        self.index.generations().next_back().map_or(0, |it| it.created().main)
    }
}

impl Etcd {
    /// Reads as many keys as there is room for. Those that are `wanted` come first, and are shown even if
    /// they've been deleted.
    pub(super) fn new(
        timeline: &Timeline,
        steps: &Steps,
        beliefs: &[Belief],
        wanted: &[&Bytes],
        capacity: Capacity,
    ) -> Etcd {
        let world = timeline.world();
        let health = Health::new(world);
        let Some((machine, server)) = shown_member(world) else {
            return Etcd { health, ..Etcd::default() };
        };
        let store = server.store();

        let mut candidates = candidates(timeline, steps, store, wanted);
        candidates.order_by_key(|it| {
            let is_first = it.place.as_ref().is_some_and(|place| place.is_first);
            let is_needed = it.place.is_some() && it.index.is_live() || wanted.contains(&it.key);
            // a queue is shown from its front, and other keys from the newest one
            let age = if it.place.is_some() { it.created() } else { -it.index.modified().main };
            (!is_first, !is_needed, it.lease_end.is_none(), age)
        });
        candidates.truncate(capacity.keys);
        candidates.order_by_key(|it| match &it.place {
            Some(place) => (place.prefix.clone(), it.created()),
            None => (it.key.clone(), 0),
        });

        let keys = candidates.into_iter().map(|Candidate { key, place, lease_end, .. }| {
            let owner = beliefs.iter().find(|it| it.own_key.as_ref() == Some(key));

            KeyView {
                key: key.clone(),
                value: value_of(store, key).map(|kv| kv.value),
                client: owner.map(|it| it.program.client),
                place,
                lease_end,
            }
        });

        let newest = steps.up_to(timeline.cursor()).last().map_or(0, |step| step.revision);
        let is_old = store.revision() < newest && has_one_history(world);
        let keys = Vec::from_iter(keys);
        let names = Vec::from_iter(keys.iter().map(|it| it.key.clone()));
        let mut view =
            StoreView::of_machine(machine, store, &names, capacity.revisions, timeline.now());
        view.time_leases(world.leader().and_then(|id| world.machine(id)), timeline.now());
        Etcd { health, store: Some(view), old_copy_of: is_old.then_some(machine.id), keys }
    }
}

/// Returns the keys that exist, and the deleted ones that are wanted or have just lost their lease.
fn candidates<'a>(
    timeline: &Timeline,
    steps: &Steps,
    store: &'a Store,
    wanted: &[&Bytes],
) -> Vec<Candidate<'a>> {
    let queues = queues(timeline);
    let holders = Vec::from_iter(queues.iter().map(|(prefix, _)| oldest_key(store, prefix)));
    let all = store.key_indices().map(|(key, index)| {
        // the key of the lock job/sub also waits in the queue of job, but it isn't there for that
        let around = queues.iter().zip(&holders).filter(|((prefix, _), _)| key.starts_with(prefix));
        let queue = around.max_by_key(|((prefix, _), _)| prefix.len());
        let place = queue.map(|((prefix, is_election), holder)| QueuePlace {
            prefix: prefix.clone(),
            is_election: *is_election,
            is_first: *holder == Some(key),
        });
        let lease_end = if index.is_live() { None } else { lease_end(timeline, steps, store, key) };
        Candidate { key, index, place, lease_end }
    });
    all.filter(|it| it.index.is_live() || it.lease_end.is_some() || wanted.contains(&it.key))
        .collect()
}

/// Returns the prefix of each lock and election that has been used, and whether it's an election.
fn queues(timeline: &Timeline) -> Vec<(Bytes, bool)> {
    let mut queues = Vec::new();
    for act in timeline.acts().iter().take_while(|act| act.moment <= timeline.cursor()) {
        let Action::Call { call, .. } = &act.action else { continue };
        let (prefix, is_election) = match &call.task {
            Some(Task::Lock { name, .. } | Task::Work { lock: name, .. }) => {
                (format!("{name}/"), false)
            }
            Some(Task::Campaign { name, .. }) => (format!("{name}/"), true),
            Some(Task::Example { example, .. })
                if matches!(example.recipe, Recipe::Lock | Recipe::Election) =>
            {
                (example.prefix(), example.recipe == Recipe::Election)
            }
            Some(_) | None => continue,
        };
        let queue = (prefix.as_str().into(), is_election);
        if !queues.contains(&queue) {
            queues.push(queue);
        }
    }
    queues
}

/// Returns the recent end of a lease, if that's what has deleted a key.
fn lease_end(timeline: &Timeline, steps: &Steps, store: &Store, key: &Bytes) -> Option<LeaseEnd> {
    let KeyValue { key, lease, .. } = last_put(store, key)?;

    // each member deletes the key, and the first of them tells when
    let mut revocations = steps.leases.revocations.iter().filter(|it| it.lease == lease);
    let first = revocations.next().filter(|it| it.moment <= timeline.cursor())?;
    let at = timeline.moment(first.moment)?.at;
    // of a lease with more keys, this one may have been deleted earlier
    let had_key = first.names.contains(&key) || first.names.is_empty() && first.keys == 1;
    if !had_key || timeline.now().since(at) > SPAN {
        return None;
    }

    let expiry = StepKind::LeaseExpired { lease };
    let has_expired = steps.up_to(first.moment).iter().rev().any(|step| step.kind == expiry);
    Some(LeaseEnd { has_expired })
}
