//! A summary of a run, by which a later version of the engine can tell whether its result is still the same.

use crate::{
    base::{MachineId, Sink, hash::sum::crc32c},
    etcd::mvcc::{KeyRange, RangeOptions},
    lab::script::clause::goal::leader,
    sim::World,
};

/// A summary of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RunSummary {
    pub members: u64,
    pub leader: Option<MachineId>,
    /// The checksum of all keys and values.
    pub data: u32,
}

impl RunSummary {
    /// Summarizes a world, with the data of the member that has the newest revision.
    pub fn new(world: &World) -> RunSummary {
        let newest =
            world.servers().map(|server| server.store()).max_by_key(|store| store.revision());
        let all = newest.and_then(|store| {
            let every_key = KeyRange::new(b"\0", b"\0");
            store.read().range(every_key, RangeOptions::default(), &mut Sink::off()).ok()
        });
        let mut data = 0;
        for kv in all.iter().flat_map(|all| &all.kvs) {
            for part in [&kv.key, &kv.value] {
                data = crc32c(crc32c(data, &(part.len() as u64).to_le_bytes()), part);
            }
        }
        RunSummary { members: world.members(), leader: leader(world), data }
    }
}
