//! Chooses what gets a place of its own on the map: what you follow, then what's in trouble, then what's newest.

use super::{
    Label, Stopped,
    axis::{Column, columns},
};
use engine::{
    base::{Bytes, MachineId},
    etcd::mvcc::{Revision, Store},
    lab::insight::{member_log::MemberLog, story::Focus},
    sim::World,
};

/// How many columns and rows the map has room for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Capacity {
    pub entries: usize,
    pub revisions: usize,
    pub keys: usize,
    pub peers: usize,
}

/// The columns and rows of the map. A story keeps its plan, so that nothing shifts between its steps.
#[derive(Clone, PartialEq, Debug)]
pub struct Plan {
    pub member: MachineId,
    pub focus: Focus,
    pub entries: Vec<Column>,
    /// What the entries held. The WAL still has them when the log in memory is cut.
    pub labels: Vec<Option<Label>>,
    pub revisions: Vec<Column>,
    /// In key order.
    pub keys: Vec<Bytes>,
}

impl Plan {
    /// Returns a plan that fits all `worlds`, the newest first. `stopped` is the member's disk, if it's down.
    pub fn new(
        worlds: &[&World],
        member: MachineId,
        stopped: Option<&Stopped>,
        focus: Focus,
        capacity: Capacity,
    ) -> Plan {
        let servers = || worlds.iter().filter_map(|world| world.machine(member)?.server.as_ref());
        let mut stores: Vec<&Store> = servers().map(|server| server.store()).collect();
        stores.extend(stopped.and_then(|stopped| stopped.store.as_ref()));
        let everyone = worlds.iter().flat_map(|world| world.machines());
        let everyone = everyone.filter_map(|machine| machine.server.as_ref());
        let last = everyone.map(|server| MemberLog::Live(server).last());
        let last = last.chain(stopped.map(|stopped| stopped.log.last())).max().unwrap_or(0) as i64;
        // entries that aren't committed yet are the ones in trouble
        let committed = servers().next().map_or(0, |it| MemberLog::Live(it).committed() as i64);
        let wanted = [focus.index.map_or(0, |index| index as i64), last, committed, committed + 1];
        let entries = columns(1, last, &wanted, capacity.entries);
        let names = worlds.first().map(|world| world.names()).unwrap_or_default();
        let labels = entries.iter().map(|column| {
            let entry =
                servers().find_map(|it| it.raft().raft.raft_log.entry(column.to as u64).ok());
            entry.filter(|_| worlds.len() > 1).map(|entry| Label::of_entry(&names, entry))
        });
        let revisions = revisions(&stores, &focus, capacity.revisions);
        let keys = keys(&stores, &focus, &revisions, capacity.keys);
        Plan { member, labels: labels.collect(), entries, revisions, keys, focus }
    }
}

fn revisions(stores: &[&Store], focus: &Focus, room: usize) -> Vec<Column> {
    let followed = focus.revision.unwrap_or(0);
    let newest = stores.iter().map(|store| store.revision()).max().unwrap_or(0);
    let compacted = stores.first().map_or(0, |store| store.compact_revision());
    // there's a fold before the followed revision, and perhaps one after it
    let spare = room - 1 - usize::from(followed < newest);
    let subs = (focus.changes as usize).clamp(1, spare.min(SUBS + 1));
    let all = columns(1, newest, &[followed, newest, newest - 1, compacted], room + 1 - subs);
    let mut expanded = Vec::new();
    for column in all {
        if !column.is(focus.revision) || focus.changes < 2 {
            expanded.push(column);
            continue;
        }
        for sub in 0..subs as i64 {
            let last = if sub + 1 == subs as i64 { focus.changes - 1 } else { sub };
            expanded.push(Column { subs: Some((sub, last)), ..column });
        }
    }
    expanded
}

/// Returns the followed keys, then those that changed in the newest columns, then the first of all.
fn keys(stores: &[&Store], focus: &Focus, revisions: &[Column], room: usize) -> Vec<Bytes> {
    let mut keys: Vec<Bytes> = Vec::new();
    let mut add = |key: &Bytes| {
        if let (Err(at), true) = (keys.binary_search(key), keys.len() < room) {
            keys.insert(at, key.clone());
        }
    };
    focus.keys.iter().for_each(&mut add);
    for store in stores {
        for column in revisions.iter().rev() {
            let row =
                store.row(Revision { main: column.to, sub: column.subs.map_or(0, |it| it.0) });
            row.iter().for_each(|row| add(&row.kv.key));
        }
    }
    for store in stores {
        store.key_indices().take(room).for_each(|(key, _)| add(key));
    }
    keys
}

/// The sub revisions of the followed revision that get their own columns.
const SUBS: usize = 4;
