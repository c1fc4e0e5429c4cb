//! Locks and elections as values: the keys under each name, in the order in which they were created.

use crate::{order::Order, present::entry::text};
use engine::{
    base::{Bytes, MachineId},
    etcd::{etcdctl::Task, mvcc::Store},
    sim::{Action, ClientId, history::Kind, timeline::Timeline},
};

/// A lock or an election that has at least one key.
#[derive(Clone, PartialEq, Debug)]
pub struct Queue {
    pub name: String,
    pub is_election: bool,
    /// The member whose store was read: of those that are running, it has the newest revision.
    pub member: MachineId,
    /// The first places. The holder has the first one.
    pub places: Vec<Place>,
    /// How many keys there are.
    pub length: usize,
}

/// A key in a queue.
#[derive(Clone, PartialEq, Debug)]
pub struct Place {
    pub key: String,
    /// The revision at which the key was created.
    pub revision: i64,
    /// None if the key was there before the run began.
    pub client: Option<ClientId>,
}

/// Returns the queues at the playhead, in the order in which their names were first used.
pub fn queues(timeline: &Timeline) -> Vec<Queue> {
    let mut names: Vec<(&String, bool)> = Vec::new();
    for act in timeline.acts().iter().take_while(|act| act.moment <= timeline.cursor()) {
        let Action::Call { call, .. } = &act.action else { continue };
        if let Some(
            task @ (Task::Lock { name, .. }
            | Task::Work { lock: name, .. }
            | Task::Campaign { name, .. }),
        ) = &call.task
            && names.iter().all(|(known, _)| *known != name)
        {
            names.push((name, matches!(task, Task::Campaign { .. })));
        }
    }
    let world = timeline.world();
    let store = |id| Some((id, world.machine(id)?.server.as_ref()?.store()));
    let newest = world.serving().filter_map(store).max_by_key(|(_, store)| store.revision());
    let queue = |(name, is_election): (&String, bool)| {
        let (member, store) = newest?;
        let keys = keys(store, name);
        let places = keys.iter().take(PLACES).map(|(revision, key)| {
            let mut operations = timeline.operations(key).into_iter();
            let put = operations.rfind(|it| matches!(it.kind, Kind::Write(Some(_))));
            Place { key: text(key, TEXT), revision: *revision, client: put.map(|it| it.client) }
        });
        let (name, places) = (text(name.as_bytes(), TEXT), places.collect());
        (!keys.is_empty()).then_some(Queue {
            name,
            is_election,
            member,
            places,
            length: keys.len(),
        })
    };
    names.into_iter().filter_map(queue).take(QUEUES).collect()
}

/// As in etcd, every key under the name counts, also one that you put there yourself.
fn keys<'a>(store: &'a Store, name: &str) -> Vec<(i64, &'a Bytes)> {
    let (prefix, mut keys) = (format!("{name}/"), Vec::new());
    for (key, index) in store.key_indices().filter(|(key, _)| key.starts_with(prefix.as_bytes())) {
        keys.extend(index.get(store.revision()).map(|found| (found.created.main, key)));
    }
    keys.order_by_key(|(revision, _)| *revision);
    keys
}

/// How many queues are shown, how many places of each, and how many characters of a key.
const QUEUES: usize = 4;
const PLACES: usize = 4;
const TEXT: usize = 40;
