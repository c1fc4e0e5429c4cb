//! What processes write, and what happens to it: syncs take time, disks are full or fail, power fails, and bits rot.

use crate::{
    base::{Bytes, DiskOp, MachineId, encoding::message},
    etcd::{
        backend::{Backend, Bucket},
        mvcc::KeyValue,
        server::{DiskError, DiskToken, Input},
        snap, wal,
    },
    sim::{Disk, Due, Event, Machine, SyncPoint, World, queue::Synced, trace},
};
use std::collections::BTreeMap;

/// One of a member's files, by its purpose.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum DiskFile {
    /// The newest segment of the log.
    Wal,
    /// The newest `.snap` file.
    Snap,
    /// The database.
    Db,
}

impl DiskFile {
    /// All of them, with their names.
    pub(crate) const NAMED: [(&'static str, DiskFile); 3] =
        [("wal", DiskFile::Wal), ("snap", DiskFile::Snap), ("db", DiskFile::Db)];

    /// The path of the file, if it exists.
    pub(crate) fn path(self, disk: &Disk) -> Option<String> {
        let last =
            |folder, suffix| disk.paths(folder).filter(|path: &&str| path.ends_with(suffix)).last();
        match self {
            DiskFile::Wal => last(wal::DIR, ".wal"),
            DiskFile::Snap => last(snap::DIR, ".snap"),
            DiskFile::Db => Some(snap::DB).filter(|path| disk.exists(path)),
        }
        .map(str::to_string)
    }
}

impl Machine {
    /// The files of the data directory as a process reads them, by path. The space behind a database's pages is left out, because
    /// no process reads it before writing to it.
    pub fn data_dir(&self) -> BTreeMap<String, Vec<u8>> {
        let disk = &self.disk;
        let end = |path: &str| match path.starts_with(snap::DIR) {
            true => disk.written(path),
            false => u64::MAX,
        };
        let read = |path: &str| (path.to_string(), disk.read_range(path, 0, end(path)));
        disk.paths("member/").map(read).collect()
    }

    /// Returns the position in the database file of the last byte of the newest value, in every page that has a copy of it.
    pub(crate) fn newest_value(&self) -> Option<Vec<u64>> {
        let file = self.data_dir().remove(snap::DB)?;
        let backend = Backend::decode(&file).ok()?;
        let with_value = |(key, row): (&Bytes, &Bytes)| {
            let kv = message::decode::<KeyValue>(row).ok().filter(|kv| !kv.value.is_empty())?;
            // the lease is the only field after the value
            let end = message::size(&KeyValue { lease: 0, ..kv });
            Some([&key[..], row.get(..end)?].concat())
        };
        let row = backend.rows(Bucket::Key).filter_map(with_value).last()?;
        let ends = file.windows(row.len()).enumerate().filter(|(_, bytes)| **bytes == row);
        Some(ends.map(|(at, _)| (at + row.len() - 1) as u64).collect())
    }

    /// Carries out a process's disk operations, as far as there's space. Returns what its syncs will make durable.
    pub(crate) fn write(&mut self, ops: &[DiskOp]) -> Result<Vec<SyncPoint>, DiskError> {
        let mut points = Vec::new();
        for op in ops {
            if let DiskOp::Sync { path } = op {
                points.extend(self.disk.begin_sync(path));
            } else if !(self.full && self.disk.grows(op)) {
                self.disk.apply_after(op, &points);
            } else if !matches!(op, DiskOp::Truncate { .. }) {
                // a process that preallocates a file only fails when it needs the space
                return Err(DiskError::NoSpace);
            }
        }
        Ok(points)
    }
}

impl World {
    /// Writes to the cache at once. Syncs take time: those of the log happen one after the other, and so do those of the
    /// database.
    pub(crate) fn write_to_disk(&mut self, member: MachineId, token: DiskToken, ops: &[DiskOp]) {
        let machine = &mut self.machines[member.place()];
        let lacks_room = |op: &DiskOp| {
            let (path, len) = pick!(op, DiskOp::Truncate { path, len } => (path, *len))?;
            (machine.full && path.starts_with(wal::DIR) && machine.disk.grows(op)).then_some(len)
        };
        if let Some(bytes) = ops.iter().find_map(lacks_room) {
            self.trace(member, trace::Machine::NotPreallocated { bytes });
        }
        let machine = &mut self.machines[member.place()];
        let written = machine.write(ops).map(Vec::into_boxed_slice);
        if written.as_ref().is_ok_and(|points| points.is_empty()) {
            return;
        }
        let is_database =
            |op: &DiskOp| matches!(op, DiskOp::Sync { path } if path.starts_with(snap::DB));
        let file = if ops.iter().any(is_database) { Synced::Database } else { Synced::Log };
        let at = match &written {
            Ok(points) => points.iter().fold(self.now, |_, _| machine.fsync_ends(file, self.now)),
            Err(_) => self.now,
        };
        let incarnation = machine.incarnation;
        let due = Due::Fsync { member, incarnation, file, token, since: self.now, written };
        self.queue.push(at, self.moment, due);
    }

    pub(crate) fn fsync_returns(
        &mut self,
        (member, incarnation): (MachineId, u32),
        file: Synced,
        token: DiskToken,
        written: Result<&[SyncPoint], DiskError>,
    ) -> Option<Event> {
        let machine = self.running(member, incarnation)?;
        let written = if machine.fsync.is_none() { Err(DiskError::Io) } else { written };
        let input = match written {
            Ok(points) => {
                points.iter().for_each(|point| machine.disk.finish_sync(*point));
                Input::DiskDone(token)
            }
            Err(error) => Input::DiskFailed(token, error),
        };
        self.input(member, input);
        Some(file.done(member))
    }

    /// Changes the newest value in a member's database. bbolt has no checksums for its data, so the member starts as usual.
    pub(crate) fn corrupt(&mut self, member: MachineId) {
        let places = self.machine_mut(member).newest_value().unwrap_or_default();
        places.into_iter().for_each(|offset| self.flip_bit(member, DiskFile::Db, offset));
    }

    /// Flips a bit of a file that no process has open.
    pub(crate) fn flip_bit(&mut self, member: MachineId, file: DiskFile, offset: u64) {
        let disk = &mut self.machine_mut(member).disk;
        let Some(path) = file.path(disk) else { return };
        disk.flip(&path, offset, 1);
        self.trace(member, trace::Machine::BitFlipped { path, offset });
    }
}
