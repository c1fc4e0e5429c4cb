//! The stable part of the log as raft reads it, after `MemoryStorage` in etcd's storage.go.
//!
//! The server writes a `Ready` to its WAL first and then appends it here. Raft itself only reads. Entries are
//! stored in chunks that clones share, so a keyframe of a whole world costs only one pointer per chunk. A
//! chunk is copied only if it changes while another clone still uses it.

use crate::{
    base::{Bytes, Index, Term},
    etcd::raft::{ConfState, Entry, HardState, Snapshot, SnapshotMetadata},
};
use std::{fmt, rc::Rc};

/// Why storage can't return or accept an entry, a term or a snapshot.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum StorageError {
    /// The entry was compacted.
    Compacted,
    /// The log doesn't reach this index yet.
    Unavailable,
    /// There is already a snapshot at this index or a later one.
    SnapshotOutOfDate,
    /// The append would leave a gap in the log.
    Gap { last: Index, first: Index },
}

/// The stable log, in memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct MemoryStorage {
    hard_state: HardState,
    snapshot: Rc<Snapshot>,
    /// The last compacted index. Its term is still known.
    compacted: Index,
    compacted_term: Term,
    /// The index of the first entry in the first chunk, at most `compacted + 1`.
    base: Index,
    /// The entries. All chunks but the last hold [`CHUNK`] entries.
    chunks: Vec<Rc<Vec<Entry>>>,
    last: Index,
}

impl Default for MemoryStorage {
    fn default() -> MemoryStorage {
        MemoryStorage::new()
    }
}

impl MemoryStorage {
    /// Creates an empty log.
    pub fn new() -> MemoryStorage {
        MemoryStorage {
            hard_state: HardState::default(),
            snapshot: Rc::new(Snapshot::default()),
            compacted: 0,
            compacted_term: 0,
            base: 1,
            chunks: Vec::new(),
            last: 0,
        }
    }

    /// Creates a log that starts after a snapshot.
    pub fn from_snapshot(snapshot: Snapshot) -> MemoryStorage {
        let mut storage = MemoryStorage::new();
        storage.reset_to(snapshot);
        storage
    }

    /// Sets the state that must survive a crash.
    pub fn set_hard_state(&mut self, state: HardState) {
        self.hard_state = state;
    }

    /// Appends entries. They replace everything from the index of the first one on. Entries that are already
    /// compacted are skipped.
    #[inline]
    pub fn append(&mut self, entries: &[Entry]) -> Result<(), StorageError> {
        let Some(first) = entries.first().map(|entry| entry.index) else { return Ok(()) };
        let past = (self.compacted + 1).saturating_sub(first).min(entries.len() as u64);
        let entries = &entries[past as usize..];
        let Some(first) = entries.first().map(|entry| entry.index) else { return Ok(()) };
        if first > self.last + 1 {
            // Entries are found by their position, so after a gap each would have the wrong index.
            return Err(StorageError::Gap { last: self.last, first });
        }
        self.truncate_to(first - 1);
        self.last += entries.len() as u64;
        let mut rest = entries;
        while !rest.is_empty() {
            if self.chunks.last().is_none_or(|chunk| chunk.len() == CHUNK) {
                self.chunks.push(Rc::new(Vec::with_capacity(CHUNK)));
            }
            let Some(chunk) = self.chunks.last_mut() else { break };
            let (now, later) = rest.split_at(rest.len().min(CHUNK - chunk.len()));
            Rc::make_mut(chunk).extend_from_slice(now);
            rest = later;
        }
        debug_assert_eq!(self.chunks.len(), ((self.last + 1 - self.base) as usize).div_ceil(CHUNK));
        Ok(())
    }

    /// Replaces the whole log with a snapshot from the leader.
    pub fn apply_snapshot(&mut self, snapshot: Snapshot) -> Result<(), StorageError> {
        let have = self.snapshot.metadata.index;
        if have != 0 && have >= snapshot.metadata.index {
            // An older snapshot would undo committed entries.
            return Err(StorageError::SnapshotOutOfDate);
        }
        self.reset_to(snapshot);
        Ok(())
    }

    /// Creates a snapshot at `index` with `data`, the application's state. From now on, slow followers get
    /// this snapshot.
    pub fn create_snapshot(
        &mut self,
        index: Index,
        conf_state: ConfState,
        data: Bytes,
    ) -> Result<Rc<Snapshot>, StorageError> {
        if index <= self.snapshot.metadata.index {
            return Err(StorageError::SnapshotOutOfDate);
        }
        let term = self.term(index)?;
        let metadata = SnapshotMetadata { conf_state, index, term };
        self.snapshot = Rc::new(Snapshot { data, metadata });
        Ok(self.snapshot.clone())
    }

    /// Sets the snapshot that slow followers get from now on, whatever the log contains. This is for an
    /// application that stores its snapshots itself.
    pub fn offer_snapshot(&mut self, snapshot: Rc<Snapshot>) {
        self.snapshot = snapshot;
    }

    /// Drops the entries up to and including `index`. The term at `index` stays known.
    pub fn compact(&mut self, index: Index) -> Result<(), StorageError> {
        if index <= self.compacted {
            return Err(StorageError::Compacted);
        }
        // The next append names this term. Without it, a follower that has exactly the compacted
        // entries would need a snapshot.
        self.compacted_term = self.term(index)?;
        self.compacted = index;
        let gone = ((index + 1 - self.base) / CHUNK as u64) as usize;
        self.chunks.drain(..gone.min(self.chunks.len()));
        self.base += (gone * CHUNK) as u64;
        Ok(())
    }

    /// Returns the hard state and the configuration at the snapshot.
    pub(crate) fn initial_state(&self) -> (HardState, &ConfState) {
        (self.hard_state, &self.snapshot.metadata.conf_state)
    }

    /// Returns the first index after the compacted part, even if there's no entry yet.
    pub fn first_index(&self) -> Index {
        self.compacted + 1
    }

    /// Returns the last index, even if its entry is compacted.
    pub fn last_index(&self) -> Index {
        self.last
    }

    /// Returns the latest snapshot. Its index is 0 if there is none.
    pub(crate) fn snapshot(&self) -> &Rc<Snapshot> {
        &self.snapshot
    }

    /// Returns the term of the entry at `index`.
    pub fn term(&self, index: Index) -> Result<Term, StorageError> {
        if index == self.compacted {
            return Ok(self.compacted_term);
        }
        self.entry(index).map(|entry| entry.term)
    }

    /// Returns the entry at `index`.
    pub fn entry(&self, index: Index) -> Result<&Entry, StorageError> {
        if index <= self.compacted {
            return Err(StorageError::Compacted);
        }
        if index > self.last {
            return Err(StorageError::Unavailable);
        }
        let at = (index - self.base) as usize;
        Ok(&self.chunks[at / CHUNK][at % CHUNK])
    }

    fn truncate_to(&mut self, last: Index) {
        if last >= self.last {
            return;
        }
        let keep = (last + 1).saturating_sub(self.base) as usize;
        self.chunks.truncate(keep.div_ceil(CHUNK));
        if !keep.is_multiple_of(CHUNK)
            && let Some(chunk) = self.chunks.last_mut()
        {
            Rc::make_mut(chunk).truncate(keep % CHUNK);
        }
        self.last = last;
    }

    fn reset_to(&mut self, snapshot: Snapshot) {
        self.compacted = snapshot.metadata.index;
        self.compacted_term = snapshot.metadata.term;
        self.last = self.compacted;
        self.base = self.compacted + 1;
        self.chunks.clear();
        self.snapshot = Rc::new(snapshot);
    }
}

/// The number of entries in a chunk: small enough to copy, large enough that a clone has few chunks to share.
const CHUNK: usize = 256;

impl fmt::Display for StorageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StorageError::Compacted => {
                write!(f, "requested index is unavailable due to compaction")
            }
            StorageError::Unavailable => write!(f, "requested entry at index is unavailable"),
            StorageError::SnapshotOutOfDate => {
                write!(f, "requested index is older than the existing snapshot")
            }
            StorageError::Gap { last, first } => {
                write!(f, "missing log entry [last: {last}, append at: {first}]")
            }
        }
    }
}

impl std::error::Error for StorageError {}

#[cfg(test)]
mod tests {
    use super::{CHUNK, MemoryStorage, StorageError};
    use crate::etcd::raft::message::Entry;
    use std::rc::Rc;

    fn entries(range: std::ops::RangeInclusive<u64>, term: u64) -> Vec<Entry> {
        range.map(|index| Entry { term, index, ..Entry::default() }).collect()
    }

    #[test]
    fn a_later_append_replaces_the_tail() {
        let mut storage = MemoryStorage::new();
        storage.append(&entries(1..=600, 1)).unwrap();
        storage.append(&entries(300..=310, 2)).unwrap();
        assert_eq!(storage.last_index(), 310);
        assert_eq!((storage.term(299), storage.term(300)), (Ok(1), Ok(2)));
        assert_eq!(storage.term(311), Err(StorageError::Unavailable));
        let gap = storage.append(&entries(320..=320, 2));
        assert_eq!(gap, Err(StorageError::Gap { last: 310, first: 320 }));
    }

    #[test]
    fn compaction_drops_entries_but_keeps_the_last_term() {
        let mut storage = MemoryStorage::new();
        storage.append(&entries(1..=600, 3)).unwrap();
        storage.compact(520).unwrap();
        assert_eq!((storage.first_index(), storage.last_index()), (521, 600));
        assert_eq!(storage.term(520), Ok(3));
        assert_eq!(storage.term(519), Err(StorageError::Compacted));
        assert_eq!(storage.entry(520), Err(StorageError::Compacted));
        storage.append(&entries(510..=530, 4)).unwrap();
        assert_eq!((storage.term(521), storage.last_index()), (Ok(4), 530));
        assert_eq!(storage.compact(520), Err(StorageError::Compacted));
    }

    #[test]
    fn a_clone_shares_every_chunk_but_the_one_written() {
        let mut storage = MemoryStorage::new();
        storage.append(&entries(1..=CHUNK as u64 * 3 + 5, 1)).unwrap();
        let keyframe = storage.clone();
        storage.append(&entries(CHUNK as u64 * 3 + 6..=CHUNK as u64 * 3 + 6, 1)).unwrap();
        let shared = |i: usize| Rc::ptr_eq(&storage.chunks[i], &keyframe.chunks[i]);
        assert_eq!([shared(0), shared(1), shared(2), shared(3)], [true, true, true, false]);
        assert_eq!(keyframe.last_index(), CHUNK as u64 * 3 + 5);
    }

    #[test]
    fn a_size_limit_always_lets_the_first_entry_through() {
        let mut storage = MemoryStorage::new();
        storage.append(&entries(1..=5, 1)).unwrap();
        let take = |size| {
            let mut out = Vec::new();
            let entries = (1..6).map(|index| storage.entry(index));
            crate::etcd::raft::log::copy_entries(entries, size, &mut out).map(|_| out.len())
        };
        assert_eq!((take(0), take(12), take(17), take(u64::MAX)), (Ok(1), Ok(2), Ok(2), Ok(5)));
    }
}
