//! A disk that forgets what wasn't synced.
//!
//! A write first goes to the operating system's cache: every reader sees it, but a power failure loses it. Only `fsync` makes
//! data durable, and it covers only what was written before the call, not what's appended while it's running. A [`SyncPoint`]
//! marks the moment of the call. File names behave as in a journaling file system (ext4): any finished `fsync` makes all earlier
//! creations, renames and removals durable.
//!
//! A real disk doesn't lose everything that wasn't synced, because the kernel also writes data back by itself, at any time and in
//! any order. A [`Torn`] crash keeps some of the unsynced sectors of all files. The WAL's repair exists for this case.

pub mod content;
pub(crate) mod foreign_files;
pub(crate) mod paths;
pub mod storage;

use crate::base::stable_sort::Order;
use crate::{
    base::{Bytes, DiskOp, Rng, SmallMap},
    etcd::snap,
};
pub use content::CHUNK;
use content::Content;
use std::collections::BTreeMap;

/// The files of one machine.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Disk {
    names: SmallMap<String, u64>,
    durable_names: SmallMap<String, u64>,
    /// Changes of names that aren't durable yet, in order.
    journal: Vec<NameChange>,
    /// How many changes of names there have been.
    name_changes: u64,
    files: SmallMap<u64, File>,
    next_file: u64,
    crashes: u64,
}

/// What one `fsync` makes durable when it returns: the state at the time of the call.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct SyncPoint {
    file: u64,
    extent: Extent,
    /// The `fsync` covers changes of names with lower numbers than this.
    name_changes: u64,
    crashes: u64,
}

/// How far a file goes: its version, how much was written, and its length.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
struct Extent {
    version: u64,
    written: u64,
    len: u64,
}

/// How much unsynced data reached the disk anyway.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Torn {
    /// The number of changed sectors that reached the disk, between 0 and [`Disk::dirty_sectors`].
    pub sectors: u64,
    /// Seeds the choice of sectors.
    pub seed: u64,
}

/// The unit in which disks write atomically, in bytes.
pub(crate) const SECTOR: u64 = 512;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct NameChange {
    number: u64,
    unlink: Option<String>,
    link: Option<(String, u64)>,
    /// The process made the change only after these syncs had returned.
    after: Vec<SyncPoint>,
}

/// A file's versions. Appending extends the last version. Overwriting or truncating bytes that a crash may bring back starts a
/// new one.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct File {
    versions: Vec<Content>,
    /// The number of `versions[0]`.
    first: u64,
    /// What survives a crash.
    durable: Extent,
    /// The last version for which a sync was started.
    begun: Option<u64>,
}

impl Disk {
    /// Carries out one operation. `Sync` takes effect at once, without latency.
    pub fn apply(&mut self, op: &DiskOp) {
        self.apply_after(op, &[]);
    }

    /// Carries out one operation of a process that first waits for `syncs`. If power fails before they've returned, the operation
    /// never happened.
    pub(crate) fn apply_after(&mut self, op: &DiskOp, syncs: &[SyncPoint]) {
        match op {
            DiskOp::Append { path, data } => self.file_mut(path, syncs).current().append(data),
            DiskOp::Write { path, offset, data } => {
                let file = self.file_mut(path, syncs);
                let is_new = *offset >= file.content().written();
                let content = if is_new { file.current() } else { file.fork() };
                content.write(*offset, data);
            }
            DiskOp::Truncate { path, len } => {
                let file = self.file_mut(path, syncs);
                let is_longer = *len >= file.content().len();
                let content = if is_longer { file.current() } else { file.fork() };
                content.truncate(*len);
            }
            DiskOp::Rename { from, to } => {
                if let Some(&file) = self.names.get(from) {
                    self.change_name(Some(from.clone()), Some((to.clone(), file)), syncs);
                }
            }
            DiskOp::Remove { path } if self.names.contains_key(path) => {
                self.change_name(Some(path.clone()), None, syncs);
            }
            DiskOp::Remove { .. } => {}
            DiskOp::Sync { path } => {
                if let Some(point) = self.begin_sync(path) {
                    self.finish_sync(point);
                }
            }
        }
    }

    /// Returns true if the operation needs new space, so that it fails on a full disk. Space that was preallocated for the log is
    /// reserved (`fallocate`). A database is only made longer (`ftruncate`), which leaves a hole behind its pages.
    pub(crate) fn grows(&self, op: &DiskOp) -> bool {
        let has_hole = |path: &str| path.starts_with(snap::DIR);
        match op {
            DiskOp::Append { data, .. } => !data.is_empty(),
            DiskOp::Write { path, offset, data } => {
                let room = if has_hole(path) { self.written(path) } else { self.len(path) };
                offset + data.len() as u64 > room
            }
            DiskOp::Truncate { path, .. } if has_hole(path) => false,
            DiskOp::Truncate { path, len } => *len > self.len(path),
            DiskOp::Rename { .. } | DiskOp::Remove { .. } | DiskOp::Sync { .. } => false,
        }
    }

    /// Starts an `fsync`. Nothing is durable yet. Returns `None` if the file doesn't exist.
    pub(crate) fn begin_sync(&mut self, path: &str) -> Option<SyncPoint> {
        let id = *self.names.get(path)?;
        let file = self.files.get_mut(&id)?;
        let extent = file.extent();
        file.begun = Some(extent.version);
        let (name_changes, crashes) = (self.name_changes, self.crashes);
        Some(SyncPoint { file: id, extent, name_changes, crashes })
    }

    /// Finishes an `fsync`. Everything that was there at `point` is now durable. A point from before a crash does nothing.
    pub(crate) fn finish_sync(&mut self, point: SyncPoint) {
        if point.crashes != self.crashes {
            return;
        }
        if let Some(file) = self.files.get_mut(&point.file) {
            file.settle(point.extent);
        }
        let files = &self.files;
        let has_returned =
            |sync: &SyncPoint| files.get(&sync.file).is_none_or(|file| file.durable >= sync.extent);
        let (mut waiting, mut renamed) = (Vec::<NameChange>::new(), false);
        for change in std::mem::take(&mut self.journal) {
            // changes of the same name become durable in their order
            let is_next = !waiting.iter().any(|earlier| earlier.shares_a_name_with(&change));
            let is_covered = change.number < point.name_changes;
            if is_next && is_covered && change.after.iter().all(has_returned) {
                change.apply(&mut self.durable_names);
                renamed = true;
            } else {
                waiting.push(change);
            }
        }
        self.journal = waiting;
        if renamed {
            self.forget_unnamed();
        }
    }

    /// Simulates a power failure. Everything that isn't durable is lost, except for what `torn` keeps.
    pub(crate) fn crash(&mut self, torn: Option<Torn>) {
        self.crashes += 1;
        self.names = self.durable_names.clone();
        self.journal.clear();
        self.forget_unnamed();
        let kept = torn.map_or(Vec::new(), |torn| self.some_sectors(torn));
        for file in self.files.values_mut() {
            let content = file.durable();
            *file = File { versions: vec![content], first: 0, durable: file.durable, begun: None };
        }
        for (id, offset, bytes) in kept {
            if let Some(file) = self.files.get_mut(&id) {
                file.current().write(offset, &bytes);
            }
        }
        self.files.values_mut().for_each(|file| file.durable = file.extent());
    }

    /// Picks as many changed sectors as `torn` says, at random. Returns their file, offset and bytes.
    fn some_sectors(&self, torn: Torn) -> Vec<(u64, u64, Bytes)> {
        let dirty = self.files.iter().flat_map(|(id, file)| {
            file.dirty().into_iter().map(|(offset, bytes)| (*id, offset, bytes))
        });
        let (mut dirty, mut kept): (Vec<_>, Vec<_>) = (dirty.collect(), Vec::new());
        let mut rng = Rng::stream(torn.seed, "torn", self.crashes);
        while !dirty.is_empty() && (kept.len() as u64) < torn.sectors {
            kept.push(dirty.swap_remove(rng.below(dirty.len() as u64) as usize));
        }
        kept
    }

    /// Returns true if sectors may reach the disk in any order. A process that creates or renames a file has already synced its
    /// earlier writes, for example a snapshot before the record that names it.
    pub(crate) fn may_tear(&self) -> bool {
        // another file's fsync may have made the snapshot's name durable, but not its bytes
        let is_unsynced =
            |path: &str| path.ends_with(".snap") && self.durable(path) < self.written(path);
        self.journal.is_empty() && !self.paths(snap::DIR).any(is_unsynced)
    }

    /// Flips bits of one byte, in the cache and on the disk (bit rot).
    pub fn flip(&mut self, path: &str, offset: u64, bits: u8) {
        let Some(file) = self.names.get(path).and_then(|id| self.files.get_mut(id)) else { return };
        for content in &mut file.versions {
            if let [byte] = content.read(offset, offset.saturating_add(1))[..] {
                content.write(offset, &[byte ^ bits][..].into());
            }
        }
    }

    /// The paths that begin with `prefix`, in order.
    pub fn paths<'a>(&'a self, prefix: &'a str) -> impl Iterator<Item = &'a str> {
        self.names.keys().map(String::as_str).filter(move |path| path.starts_with(prefix))
    }

    /// Returns true if the file exists.
    pub fn exists(&self, path: &str) -> bool {
        self.names.contains_key(path)
    }

    /// A file's length as the process sees it; 0 if the file doesn't exist.
    pub fn len(&self, path: &str) -> u64 {
        self.file(path).map_or(0, |file| file.content().len())
    }

    /// Returns a file's length without the preallocated space at the end that was never written.
    pub fn written(&self, path: &str) -> u64 {
        self.file(path).map_or(0, |file| file.content().written())
    }

    /// How many of the written bytes would survive a crash now.
    pub fn durable(&self, path: &str) -> u64 {
        let file = self.durable_names.get(path).and_then(|id| self.files.get(id));
        file.map_or(0, |file| file.durable.written)
    }

    /// A file's bytes as the process sees them; empty if the file doesn't exist.
    pub fn read(&self, path: &str) -> Vec<u8> {
        self.read_range(path, 0, u64::MAX)
    }

    /// The bytes of `start..end`, as far as they exist.
    pub fn read_range(&self, path: &str, start: u64, end: u64) -> Vec<u8> {
        self.file(path).map_or(Vec::new(), |file| file.content().read(start, end))
    }

    /// Fingerprints of a file's full [`CHUNK`]s. They show which parts have changed without reading the file.
    pub fn chunk_sums(&self, path: &str) -> Vec<u64> {
        self.file(path).map_or(Vec::new(), |file| file.content().sums().collect())
    }

    /// Reads all files whose path begins with `prefix`, as a starting process does.
    pub fn read_all(&self, prefix: &str) -> BTreeMap<String, Vec<u8>> {
        self.paths(prefix).map(|path| (path.to_string(), self.read(path))).collect()
    }

    /// How many sectors were changed and not synced. `Torn` can't keep more than that.
    pub fn dirty_sectors(&self) -> u64 {
        let named = self.durable_names.values().filter_map(|id| self.files.get(id));
        named.map(|file| file.dirty().len() as u64).sum()
    }

    fn file(&self, path: &str) -> Option<&File> {
        self.names.get(path).and_then(|id| self.files.get(id))
    }

    fn file_mut(&mut self, path: &str, syncs: &[SyncPoint]) -> &mut File {
        let id = match self.names.get(path) {
            Some(id) => *id,
            None => {
                self.next_file += 1;
                self.change_name(None, Some((path.to_string(), self.next_file)), syncs);
                self.next_file
            }
        };
        self.files.get_or_insert_with(id, File::new)
    }

    fn change_name(
        &mut self,
        unlink: Option<String>,
        link: Option<(String, u64)>,
        syncs: &[SyncPoint],
    ) {
        let (number, after) = (self.name_changes, syncs.to_vec());
        let change = NameChange { number, unlink, link, after };
        change.apply(&mut self.names);
        self.journal.push(change);
        self.name_changes += 1;
    }

    fn forget_unnamed(&mut self) {
        let waiting = self.journal.iter().filter_map(|change| change.link.as_ref());
        let named = self.names.values().chain(self.durable_names.values());
        let mut kept: Vec<u64> = named.copied().chain(waiting.map(|(_, id)| *id)).collect();
        kept.order();
        self.files.retain(|id, _| kept.binary_search(id).is_ok());
    }
}

impl NameChange {
    fn shares_a_name_with(&self, other: &NameChange) -> bool {
        self.names().any(|name| other.names().any(|other| name == other))
    }

    fn names(&self) -> impl Iterator<Item = &String> {
        self.unlink.iter().chain(self.link.iter().map(|(path, _)| path))
    }

    fn apply(&self, names: &mut SmallMap<String, u64>) {
        if let Some(path) = &self.unlink {
            names.remove(path);
        }
        if let Some((path, id)) = &self.link {
            names.insert(path.clone(), *id);
        }
    }
}

impl File {
    fn new() -> File {
        let durable = Extent::default();
        File { versions: vec![Content::default()], first: 0, durable, begun: None }
    }

    fn last(&self) -> u64 {
        self.first + self.versions.len() as u64 - 1
    }

    /// Returns how far the newest version reaches.
    fn extent(&self) -> Extent {
        let content = self.content();
        Extent { version: self.last(), written: content.written(), len: content.len() }
    }

    fn content(&self) -> &Content {
        &self.versions[self.versions.len() - 1]
    }

    fn current(&mut self) -> &mut Content {
        let last = self.versions.len() - 1;
        &mut self.versions[last]
    }

    /// Returns the version to overwrite: a new one if a crash may bring back the last one.
    fn fork(&mut self) -> &mut Content {
        let last = self.last();
        if self.begun == Some(last) || self.durable.version == last && self.durable.len > 0 {
            self.versions.push(self.content().clone());
        }
        self.current()
    }

    /// Marks this extent as durable, unless a later one already is.
    fn settle(&mut self, extent: Extent) {
        self.durable = self.durable.max(extent);
        let settled = (self.durable.version - self.first) as usize;
        self.versions.drain(..settled);
        self.first = self.durable.version;
    }

    fn durable(&self) -> Content {
        let mut content = self.versions[(self.durable.version - self.first) as usize].clone();
        content.truncate(self.durable.written);
        content.truncate(self.durable.len);
        content
    }

    /// The sectors in which the cache differs from the disk, in order.
    fn dirty(&self) -> Vec<(u64, Bytes)> {
        let (durable, content) = (self.durable(), self.content());
        let same = if self.versions.len() == 1 { self.durable.written / SECTOR } else { 0 };
        let sectors = (same..content.written().div_ceil(SECTOR)).map(|n| n * SECTOR);
        let read = |at| (at, content.read(at, content.written().min(at + SECTOR)).into());
        sectors
            .map(read)
            .filter(|(at, bytes): &(_, Bytes)| {
                durable.read(*at, *at + bytes.len() as u64)[..] != bytes[..]
            })
            .collect()
    }
}

#[cfg(test)]
mod tests;
