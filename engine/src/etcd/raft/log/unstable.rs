//! The tail of the log that isn't on disk yet, after etcd's log_unstable.go.
//!
//! `offset` is the index of the first entry here. Entries before `offset_in_progress` were handed out in a
//! `Ready` and are being written. They're removed when the write is reported as done.

use crate::{
    base::{Index, Sink, Term},
    etcd::raft::{Entry, EntryId, Snapshot, Trace, trace},
};
use std::rc::Rc;

/// Entries that aren't on disk yet, and perhaps a snapshot before them.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Unstable {
    /// A snapshot from the leader that isn't on disk yet.
    pub snapshot: Option<Rc<Snapshot>>,
    /// The entries from `offset` on.
    pub entries: Vec<Entry>,
    /// The index of the first entry here.
    pub offset: Index,
    /// True if the snapshot is being written.
    pub snapshot_in_progress: bool,
    /// Entries before this index are being written.
    pub offset_in_progress: Index,
}

impl Unstable {
    /// Creates an empty tail for a stable log that ends just before `offset`.
    pub fn new(offset: Index) -> Unstable {
        Unstable {
            snapshot: None,
            entries: Vec::new(),
            offset,
            snapshot_in_progress: false,
            offset_in_progress: offset,
        }
    }

    /// Returns the first index after the snapshot, if there is a snapshot here.
    pub fn first_index(&self) -> Option<Index> {
        self.snapshot.as_ref().map(|snapshot| snapshot.metadata.index + 1)
    }

    /// Returns the last index, if it's here.
    pub fn last_index(&self) -> Option<Index> {
        if self.entries.is_empty() {
            return self.snapshot.as_ref().map(|snapshot| snapshot.metadata.index);
        }
        Some(self.offset + self.entries.len() as u64 - 1)
    }

    /// Returns the term at `index`, if it's here.
    pub fn term(&self, index: Index) -> Option<Term> {
        if index < self.offset {
            let here = self.snapshot.as_ref().filter(|s| s.metadata.index == index);
            return here.map(|snapshot| snapshot.metadata.term);
        }
        self.entries.get((index - self.offset) as usize).map(|entry| entry.term)
    }

    /// Returns the entries that aren't being written yet.
    pub fn next_entries(&self) -> &[Entry] {
        let started = (self.offset_in_progress - self.offset) as usize;
        self.entries.get(started..).unwrap_or(&[])
    }

    /// Returns the snapshot unless it's already being written.
    pub fn next_snapshot(&self) -> Option<&Rc<Snapshot>> {
        self.snapshot.as_ref().filter(|_| !self.snapshot_in_progress)
    }

    /// Marks everything here as being written.
    pub fn accept_in_progress(&mut self) {
        if let Some(last) = self.entries.last() {
            self.offset_in_progress = last.index + 1;
        }
        self.snapshot_in_progress = self.snapshot.is_some();
    }

    /// Records that everything up to `id` is on disk and removes it from here. Does nothing if the log has
    /// changed in the meantime.
    pub fn stable_to(&mut self, id: EntryId, tracer: &mut Sink<Trace>) {
        let Some(term) = self.term(id.index) else {
            tracer.push(|| trace::Log::StableMissing { index: id.index });
            return;
        };
        if id.index < self.offset {
            tracer.push(|| trace::Log::StableIsSnapshot { index: id.index });
            return;
        }
        if term != id.term {
            // Another leader's entry has taken this index during the write. It isn't on disk, so
            // removing it here would lose it.
            tracer.push(|| trace::Log::StableMismatch {
                index: id.index,
                term: id.term,
                ours: term,
            });
            return;
        }
        self.entries.drain(..(id.index + 1 - self.offset) as usize);
        self.offset = id.index + 1;
        self.offset_in_progress = self.offset_in_progress.max(self.offset);
    }

    /// Records that the snapshot at `index` is on disk.
    pub fn stable_snapshot_to(&mut self, index: Index) {
        if self.snapshot.as_ref().is_some_and(|s| s.metadata.index == index) {
            self.snapshot = None;
            self.snapshot_in_progress = false;
        }
    }

    /// Replaces everything with a snapshot from the leader.
    pub fn restore(&mut self, snapshot: Rc<Snapshot>) {
        self.offset = snapshot.metadata.index + 1;
        self.offset_in_progress = self.offset;
        self.entries.clear();
        self.snapshot = Some(snapshot);
        self.snapshot_in_progress = false;
    }

    /// Appends `entries`, which must have consecutive indexes. Entries that are already here from the first
    /// new index on are dropped.
    pub fn truncate_and_append(&mut self, entries: &[Entry], tracer: &mut Sink<Trace>) {
        let Some(first) = entries.first().map(|entry| entry.index) else { return };
        if first == self.offset + self.entries.len() as u64 {
            // The usual case: the new entries follow the old ones.
        } else if first <= self.offset {
            tracer.push(|| trace::Log::UnstableReplaced { index: first });
            self.entries.clear();
            self.offset = first;
            self.offset_in_progress = first;
        } else {
            tracer.push(|| trace::Log::UnstableTruncated { index: first });
            self.entries.truncate((first - self.offset) as usize);
            // The write under way has the old entries, so the new ones must be handed out again.
            self.offset_in_progress = self.offset_in_progress.min(first);
        }
        self.entries.extend_from_slice(entries);
    }
}
