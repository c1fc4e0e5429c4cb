//! Files that no process of this world wrote: a data directory from elsewhere that a world begins with, or one made from a saved
//! snapshot.
//!
//! If no other process is running when a process starts from such files, the world's history begins there (`World::begun`).
//! Observers forget what they knew, and earlier packets never arrive. A scenario doesn't contain a visitor's own files, so a run
//! with them has no share text.

use super::paths::components;
use crate::{
    base::{Bytes, DiskOp, MachineId},
    etcd::{
        etcdctl::{Printed, RestoreTask},
        wal,
    },
    sim::{ClientId, Disk, Machine, Moment, Packet, PacketId, Peer, Scenario, World, trace},
};
use std::collections::BTreeMap;

/// The data directory of a member from elsewhere.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FoundDisk<'a> {
    /// The files by path, for example `member/snap/db`.
    pub files: &'a BTreeMap<String, Vec<u8>>,
    /// The other members that it knows aren't here, so it continues without them (`--force-new-cluster`).
    pub alone: bool,
}

impl World {
    /// Creates a world whose first machines have these files on their disks. If etcd can't start from them, neither can the
    /// process here, and its machine says why.
    pub(crate) fn from_disks(
        scenario: &Scenario,
        found: &[FoundDisk<'_>],
        tracing: bool,
    ) -> (World, Moment) {
        let mut world = World::before(scenario, tracing);
        for (machine, found) in world.machines.iter_mut().zip(found) {
            found.files.iter().for_each(|(path, bytes)| machine.find_file(path, bytes));
            machine.config.force_new_cluster = found.alone;
        }
        let (mut world, start) = world.begin();
        world.machines.iter_mut().for_each(|machine| machine.config.force_new_cluster = false);
        (world, start)
    }

    /// Replaces a machine's disk with a restored directory, as a change of `--data-dir` does.
    pub(crate) fn take_directory(&mut self, member: MachineId, dir: &str) {
        let files = directory(self, dir);
        let machine = self.machine_mut(member);
        machine.disk = Disk::default();
        files.iter().for_each(|(path, bytes)| machine.find_file(path, bytes));
        self.trace(member, trace::Machine::DiskRestored { file: dir.into() });
        self.data_dirs.insert(member, dir.into());
    }

    /// Returns true if a path names the data directory that a machine is using.
    pub(crate) fn is_own_directory(&self, member: MachineId, dir: &str) -> bool {
        let is_at = |path: &str| components(path) == components(dir);
        // The client still has the files as they were restored. A second start from those would
        // lose every write since the first.
        if self.data_dirs.get(&member).is_some_and(|taken| is_at(taken)) {
            return true;
        }
        (is_at("/var/lib/etcd") || is_at(&format!("{member}.etcd")))
            && directory(self, dir).is_empty()
    }

    /// Begins a new history with this member. Earlier connections have ended with their processes, and packets that are still on
    /// their way between members are discarded.
    pub(crate) fn begin_new_history(&mut self, member: MachineId) {
        self.cluster_id = self.machine_mut(member).cluster_id();
        self.begun = self.moment;
        let between = |packet: &Packet| {
            matches!((packet.from, packet.to), (Peer::Member(_), Peer::Member(_)))
        };
        let old: Vec<PacketId> = self.packets().filter(|p| between(p)).map(|p| p.id).collect();
        old.into_iter().for_each(|id| drop(self.queue.take_packet(id)));
        self.network.held.retain(|packet| !between(packet));
    }

    /// Runs `snapshot restore`. `n1.etcd` is the data directory of the member on that machine. Any other directory is among the
    /// client's files.
    pub(crate) fn restore(
        &mut self,
        client: ClientId,
        task: &RestoreTask,
        saved: Option<&[u8]>,
    ) -> Printed {
        let dir = task.data_dir();
        let machine = self.machines().find(|machine| dir == format!("{}.etcd", machine.id));
        let machine = machine.map(|machine| machine.id);
        let inside = format!("{dir}/");
        let taken = |asked: &str| match machine.and_then(|id| self.machine(id)) {
            Some(machine) if asked == dir => machine.disk.paths("member/").next().is_some(),
            _ => {
                let files = self.client(client).into_iter().flat_map(|state| state.files.keys());
                let inside = format!("{asked}/");
                files.into_iter().any(|path| path.starts_with(&inside))
            }
        };
        let (now, segment_bytes) = (self.now, self.scenario.segment_bytes);
        let (printed, ops) = task.run(self.etcdctl_release(), saved, taken, now, segment_bytes);
        match machine {
            _ if ops.is_empty() => {}
            // a member here looks for its log in its data directory, so it's put there
            Some(member) => {
                self.machine_mut(member).find(&ops);
                self.trace(member, trace::Machine::DiskRestored { file: task.path.clone() });
            }
            None => {
                let mut disk = Disk::default();
                ops.iter().for_each(|op| disk.apply(op));
                let files = disk.read_all("").into_iter();
                let place = |path: String| match (task.wal_dir(), path.strip_prefix(wal::DIR)) {
                    (Some(wal_dir), Some(name)) => format!("{wal_dir}/{name}"),
                    _ => format!("{inside}{path}"),
                };
                let named = files.map(|(path, bytes)| (place(path), bytes.into()));
                self.client_or_new(client).files.extend(named);
            }
        }
        printed
    }
}

/// Returns the files of a data directory that a client has restored, by their paths within it.
pub(crate) fn directory(world: &World, dir: &str) -> Vec<(String, Bytes)> {
    let inside = format!("{}/", dir.trim_end_matches('/'));
    let files = world.clients().flat_map(|client| client.files.iter());
    let files = files.filter_map(|(path, bytes)| {
        Some((path.strip_prefix(&inside)?.trim_start_matches('/').to_string(), bytes.clone()))
    });
    files.filter(|(path, _)| path.starts_with("member/")).collect()
}

impl Machine {
    fn find_file(&mut self, path: &str, bytes: &[u8]) {
        // preallocated log space that was never written takes no space here either
        let written = if path.starts_with(wal::DIR) { wal::written(bytes) } else { bytes.len() };
        self.find(&[
            DiskOp::Append { path: path.into(), data: bytes[..written].into() },
            DiskOp::Truncate { path: path.into(), len: bytes.len() as u64 },
        ]);
    }

    /// Puts something on the disk that its process didn't write, and makes it durable.
    fn find(&mut self, ops: &[DiskOp]) {
        ops.iter().for_each(|op| self.disk.apply(op));
        let paths: Vec<String> = self.disk.paths("").map(str::to_string).collect();
        paths.into_iter().for_each(|path| self.disk.apply(&DiskOp::Sync { path }));
        self.begins_new_history = true;
    }
}
