//! The log as raft sees it: the stable part, followed by the unstable tail. After etcd's log.go.
//!
//! Three indexes mark how far the entries have come, and none of them ever moves back:
//! `applied <= applying <= committed`. A committed entry never changes. An applied entry has been processed by
//! the application.

pub mod memory;
pub mod unstable;

use super::{Entry, Fault, RaftError, Trace, message::codec::entry_size, trace};
use crate::base::{Index, Sink, Term};
use memory::{MemoryStorage, StorageError};
use std::fmt;
use unstable::Unstable;

/// Identifies an entry. If two logs have the same entry at an index, they're identical up to that index.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub struct EntryId {
    /// The term of the leader that created the entry.
    pub term: Term,
    /// The entry's index in the log.
    pub index: Index,
}

impl fmt::Display for EntryId {
    /// `index@term`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.index, self.term)
    }
}
same_in_every_language!(EntryId);

/// The whole log of one member.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RaftLog {
    /// The entries on disk.
    pub storage: MemoryStorage,
    /// The entries that aren't on disk yet.
    pub unstable: Unstable,
    /// The highest index that is known to be on a quorum.
    pub committed: Index,
    /// The highest index that was handed to the application.
    pub applying: Index,
    /// The highest index that the application has reported as applied.
    pub applied: Index,
    max_applying_size: u64,
    applying_size: u64,
    applying_paused: bool,
}

impl RaftLog {
    /// Creates a log on top of `storage`. At first, only the compacted entries are known to be committed.
    pub fn new(storage: MemoryStorage, max_applying_size: u64) -> RaftLog {
        let (first, last) = (storage.first_index(), storage.last_index());
        RaftLog {
            storage,
            unstable: Unstable::new(last + 1),
            committed: first - 1,
            applying: first - 1,
            applied: first - 1,
            max_applying_size,
            applying_size: 0,
            applying_paused: false,
        }
    }

    /// Appends the leader's `entries` if the log contains `prev`, and advances the commit index, at most to
    /// the last of these entries. Returns the last index that both logs now share, or `None` if the log
    /// doesn't contain `prev`.
    pub fn maybe_append(
        &mut self,
        prev: EntryId,
        entries: &[Entry],
        commit: Index,
        tracer: &mut Sink<Trace>,
    ) -> Result<Option<Index>, RaftError> {
        if !self.match_term(prev) {
            // Appending anyway would leave a gap, or put the leader's entries on top of entries
            // that the leader doesn't have.
            return Ok(None);
        }
        let last_new = prev.index + entries.len() as u64;
        // The log is cut only where it differs. Cutting it after `prev` would let a late, short
        // append remove entries that this member has already acknowledged.
        if let Some(at) = self.find_conflict(entries, tracer) {
            let index = entries[at].index;
            if index <= self.committed {
                // The entry may be applied already, and that can't be undone. Only a broken rule or
                // a lost disk leads here.
                let committed = self.committed;
                return Err(Fault::ConflictWithCommitted { index, committed }.into());
            }
            self.append(&entries[at..], tracer)?;
        }
        // Entries after `last_new` weren't compared, and may be those of a deposed leader.
        self.commit_to(commit.min(last_new))?;
        Ok(Some(last_new))
    }

    /// Appends entries and replaces the uncommitted ones at the same indexes. Returns the last index. Fails
    /// if a committed entry would be replaced.
    pub fn append(
        &mut self,
        entries: &[Entry],
        tracer: &mut Sink<Trace>,
    ) -> Result<Index, RaftError> {
        if let Some(first) = entries.first() {
            let after = first.index.saturating_sub(1);
            if after < self.committed {
                let committed = self.committed;
                return Err(Fault::AppendBeforeCommitted { after, committed }.into());
            }
            self.unstable.truncate_and_append(entries, tracer);
        }
        Ok(self.last_index())
    }

    /// Returns the position in `entries` of the first entry that the log doesn't have.
    fn find_conflict(&self, entries: &[Entry], tracer: &mut Sink<Trace>) -> Option<usize> {
        let differs = |entry: &Entry| !self.match_term(EntryId::from_entry(entry));
        // the usual case: the first entry is already beyond the end of the log
        let is_new = entries.first()?.index > self.last_index();
        let at = if is_new { 0 } else { entries.iter().position(differs)? };
        let Entry { index, term, .. } = entries[at];
        if index <= self.last_index() {
            tracer.push(|| trace::Log::ConflictFound {
                index,
                existing: self.term_or_zero(index),
                term,
            });
        }
        Some(at)
    }

    /// Returns the last entry at or before `index` whose term is at most `term`. That's where two logs may
    /// agree. The returned term is 0 if it's unknown.
    pub fn find_conflict_by_term(&self, index: Index, term: Term) -> EntryId {
        for index in (1..=index).rev() {
            match self.term(index) {
                Err(_) => return EntryId { term: 0, index },
                Ok(ours) if ours <= term => return EntryId { term: ours, index },
                Ok(_) => {}
            }
        }
        EntryId::default()
    }

    /// Advances the commit index to `index`. Never moves it back.
    pub fn commit_to(&mut self, index: Index) -> Result<(), RaftError> {
        if index > self.committed {
            let last = self.last_index();
            if index > last {
                // The member has lost entries that it had acknowledged. If it went on, its vote
                // could elect a leader that lacks them.
                return Err(Fault::CommitOutOfRange { index, last }.into());
            }
            self.committed = index;
        }
        Ok(())
    }

    /// Records that the application has applied everything up to `index`. `size` is the size in bytes of the
    /// entries that it has just finished.
    pub fn applied_to(&mut self, index: Index, size: u64) -> Result<(), RaftError> {
        if index > self.committed || index < self.applied {
            let (applied, committed) = (self.applied, self.committed);
            return Err(Fault::AppliedOutOfRange { index, applied, committed }.into());
        }
        self.applied = index;
        self.applying = self.applying.max(index);
        self.applying_size = self.applying_size.saturating_sub(size);
        self.applying_paused = self.applying_size >= self.max_applying_size;
        Ok(())
    }

    /// Records that the entries up to `index`, `size` bytes in total, were handed to the application.
    pub fn accept_applying(&mut self, index: Index, size: u64) {
        self.applying = index;
        self.applying_size = self.applying_size.saturating_add(size);
        self.applying_paused =
            self.applying_size >= self.max_applying_size || index < self.committed;
    }

    /// Returns true if there are entries to hand to the application.
    pub fn has_next_committed(&self) -> bool {
        // Entries after a pending snapshot must wait for it, or they'd be applied to the old state.
        !self.applying_paused && self.unstable.snapshot.is_none() && self.applying < self.committed
    }

    /// Appends the next entries for the application to `out` and returns their size in bytes.
    pub fn next_committed(&self, out: &mut Vec<Entry>) -> u64 {
        if !self.has_next_committed() {
            return 0;
        }
        if out.capacity() == 0 {
            *out = Vec::with_capacity((self.committed - self.applying).min(64) as usize);
        }
        let room = self.max_applying_size.saturating_sub(self.applying_size);
        self.slice(self.applying + 1, self.committed + 1, room, out).unwrap_or(0)
    }

    /// Returns the first index that the log still has.
    pub fn first_index(&self) -> Index {
        self.unstable.first_index().unwrap_or_else(|| self.storage.first_index())
    }

    /// Returns the last index, on disk or not.
    pub fn last_index(&self) -> Index {
        self.unstable.last_index().unwrap_or_else(|| self.storage.last_index())
    }

    /// Returns the last index whose current entry is on disk. While a tail is being replaced, storage still
    /// holds the old tail, which may be longer. The new entries count only once they're on disk themselves.
    pub(crate) fn stable_index(&self) -> Index {
        let snapshot = self.unstable.snapshot.as_ref().map(|snapshot| snapshot.metadata.index);
        let first_in_memory = snapshot.unwrap_or(self.unstable.offset);
        self.storage.last_index().min(first_in_memory - 1)
    }

    /// Returns the term and index of the last entry.
    pub fn last_id(&self) -> EntryId {
        let index = self.last_index();
        EntryId { term: self.term_or_zero(index), index }
    }

    /// Returns the term of the entry at `index`.
    #[inline]
    pub fn term(&self, index: Index) -> Result<Term, StorageError> {
        if let Some(term) = self.unstable.term(index) {
            return Ok(term);
        }
        if index >= self.unstable.offset {
            // Storage may still have an entry here, but it belongs to a tail that is being
            // replaced.
            return Err(StorageError::Unavailable);
        }
        if self.unstable.snapshot.is_some() {
            // The snapshot has replaced every entry before it.
            return Err(StorageError::Compacted);
        }
        self.storage.term(index)
    }

    /// Returns the term of the entry at `index`, or 0 if it's unknown.
    pub fn term_or_zero(&self, index: Index) -> Term {
        self.term(index).unwrap_or(0)
    }

    /// Returns true if the log contains exactly this entry.
    pub fn match_term(&self, id: EntryId) -> bool {
        self.term(id.index) == Ok(id.term)
    }

    /// Returns true if a log that ends with `theirs` is at least as up to date as this one (thesis 3.6.1).
    pub fn is_up_to_date(&self, theirs: EntryId) -> bool {
        let ours = self.last_id();
        // The term comes first: a longer log may just be the uncommitted tail of a deposed leader.
        (theirs.term, theirs.index) >= (ours.term, ours.index)
    }

    /// Returns the entry at `index`.
    #[inline]
    pub fn entry(&self, index: Index) -> Result<&Entry, StorageError> {
        if index < self.unstable.offset {
            return self.storage.entry(index);
        }
        let at = (index - self.unstable.offset) as usize;
        self.unstable.entries.get(at).ok_or(StorageError::Unavailable)
    }

    /// Appends the entries from `low` on to `out`, up to `size` bytes. The first entry is always included.
    pub fn entries_from(
        &self,
        low: Index,
        size: u64,
        out: &mut Vec<Entry>,
    ) -> Result<(), StorageError> {
        let last = self.last_index();
        if low == last && low >= self.unstable.offset {
            // The usual case: the only entry is the one that was just proposed.
            out.push(self.entry(low)?.clone());
            return Ok(());
        }
        self.slice(low, last + 1, size, out).map(|_| ())
    }

    /// Appends the entries `low..high` to `out`, up to `size` bytes. The first entry is always included.
    /// Returns the size of the entries in bytes.
    #[inline]
    pub fn slice(
        &self,
        low: Index,
        high: Index,
        size: u64,
        out: &mut Vec<Entry>,
    ) -> Result<u64, StorageError> {
        if low >= high {
            return Ok(0);
        }
        if low < self.first_index() {
            return Err(StorageError::Compacted);
        }
        copy_entries((low..high).map(|index| self.entry(index)), size, out)
    }
}

/// Appends `entries` to `out`, up to `size` bytes, and returns their size.
#[inline(always)]
fn copy_entries<'a>(
    entries: impl Iterator<Item = Result<&'a Entry, StorageError>>,
    size: u64,
    out: &mut Vec<Entry>,
) -> Result<u64, StorageError> {
    let mut total = 0u64;
    for entry in entries {
        let entry = entry?;
        let with = total.saturating_add(entry_size(entry));
        // The first entry always goes in. Otherwise one that is larger than the limit would block
        // the log forever.
        if with > size && total > 0 {
            break;
        }
        total = with;
        out.push(entry.clone());
    }
    Ok(total)
}

impl EntryId {
    /// Returns the ID of `entry`.
    pub(crate) fn from_entry(entry: &Entry) -> EntryId {
        EntryId { term: entry.term, index: entry.index }
    }
}

impl fmt::Display for RaftLog {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "committed={}, applied={}, applying={}, unstable.offset={}, \
             unstable.offsetInProgress={}, len(unstable.Entries)={}",
            self.committed,
            self.applied,
            self.applying,
            self.unstable.offset,
            self.unstable.offset_in_progress,
            self.unstable.entries.len()
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::etcd::raft::message::{ConfState, Snapshot, SnapshotMetadata};
    use std::rc::Rc;

    fn entry(term: Term, index: Index) -> Entry {
        Entry { term, index, ..Entry::default() }
    }

    /// Returns a log with entries 1 to 4 of term 1 on disk, none of them committed.
    fn saved() -> RaftLog {
        let mut storage = MemoryStorage::default();
        let entries: Vec<Entry> = (1..=4).map(|index| entry(1, index)).collect();
        storage.append(&entries).expect("they follow each other");
        RaftLog::new(storage, u64::MAX)
    }

    #[test]
    fn a_tail_that_is_being_replaced_is_not_on_disk() {
        let (mut log, mut tracer) = (saved(), Sink::default());
        assert_eq!(log.stable_index(), 4);
        log.append(&[entry(1, 5)], &mut tracer).expect("it follows");
        assert_eq!(log.stable_index(), 4, "the new entry is in memory");
        let prev = EntryId { term: 1, index: 2 };
        log.maybe_append(prev, &[entry(2, 3)], 0, &mut tracer).expect("nothing is committed");
        assert_eq!((log.last_index(), log.storage.last_index()), (3, 4));
        assert_eq!(log.stable_index(), 2, "storage still has the old tail");
        log.storage.append(&[entry(2, 3)]).expect("it follows");
        log.unstable.stable_to(EntryId { term: 2, index: 3 }, &mut tracer);
        assert_eq!((log.stable_index(), log.storage.last_index()), (3, 3));
    }

    #[test]
    fn a_snapshot_that_is_being_saved_is_not_on_disk() {
        let (mut log, conf_state) = (saved(), ConfState::default());
        let metadata = SnapshotMetadata { conf_state, index: 3, term: 2 };
        let snapshot = Rc::new(Snapshot { metadata, ..Snapshot::default() });
        log.unstable.restore(snapshot.clone());
        assert_eq!((log.last_index(), log.storage.last_index()), (3, 4));
        assert!(log.stable_index() < 3, "its index is that of another entry there");
        log.storage.apply_snapshot((*snapshot).clone()).expect("it is newer");
        log.unstable.stable_snapshot_to(3);
        assert_eq!(log.stable_index(), 3);
    }
}
