//! The files of a member's WAL, each with the last entries that clients have written to it.

use super::{
    records::{Segment, SegmentView},
    wal_index::WalIndex,
};
use crate::{
    read::{
        Rows,
        inside::wal::Wal,
        log::{Entry, Safety},
    },
    scene::columns::{Column, around, columns},
};
use engine::{
    base::{Index, Names, SmallMap},
    etcd::{raft, wal::Decoded},
    sim::Machine,
};

/// An older file with more entries isn't read, and only shows their range.
pub(crate) const MAX_READ_ENTRIES: Index = 64;
/// So many of a file's last records are searched for entries.
const SEARCHED_RECORDS: usize = 40;

/// A segment, or several that are folded.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WalFile {
    pub first_seq: u64,
    pub last_seq: u64,
    pub is_released: bool,
    /// The entries that it has, from the first to the last.
    pub indexes: (Index, Index),
    entries: SmallMap<Index, (Entry, Safety)>,
}

impl WalFile {
    /// Returns at most `room` files. The newest, and the one with the snapshot, are never folded.
    pub fn read(
        machine: &Machine,
        names: &Names,
        (rows, wal): (&Rows, &Wal),
        room: usize,
        newest: &mut WalIndex,
    ) -> Vec<WalFile> {
        let (all, views) = (&wal.segments, SegmentView::all(machine));
        let last = all.len() as i64 - 1;
        let snapshot = rows.inside.as_ref().and_then(|inside| inside.snapshot);
        let with_snapshot = snapshot.and_then(|index| all.iter().rposition(|it| it.index <= index));
        let wanted = [last, with_snapshot.map_or(last, |at| at as i64)];
        let committed = rows.row(machine.id).and_then(|it| it.log.as_ref().ok());
        let committed = committed.map_or(0, |log| log.committed);

        let file = |column: Column| {
            let (first, own) = (&all[column.from as usize], &all[column.to as usize]);
            let next = all.get(column.to as usize + 1);
            let indexes =
                (first.index.max(1), next.map_or(wal.written, |it| it.index.saturating_sub(1)));
            let is_small = indexes.1.saturating_sub(indexes.0) < MAX_READ_ENTRIES;
            let is_read = !column.is_fold() && (is_small || next.is_none());

            let mut older = WalIndex::default();
            let index = if next.is_none() { &mut *newest } else { &mut older };
            let read =
                if is_read { last_entries(machine, &views, own.seq, index) } else { Vec::new() };

            // a later record with the same index has replaced the earlier one
            let mut entries = SmallMap::default();
            for entry in &read {
                let safety = match entry.index {
                    index if index > wal.synced => Safety::NotOnDisk,
                    index if index <= committed => Safety::Committed,
                    _ => Safety::Stored,
                };
                let is_followed = rows.request.as_ref().is_some_and(|it| it.is_in(entry));
                entries.insert(entry.index, (Entry::new(entry, names, is_followed), safety));
            }
            let is_released = own.seq < wal.locked;
            WalFile { first_seq: first.seq, last_seq: own.seq, is_released, indexes, entries }
        };
        columns(0, last, &wanted, room).into_iter().map(file).collect()
    }

    pub fn entries(&self) -> impl DoubleEndedIterator<Item = &(Entry, Safety)> {
        let (first, last) = self.indexes;
        self.entries.values().filter(move |(entry, _)| (first..=last).contains(&entry.index))
    }

    pub fn entry(&self, column: &Column) -> Option<&(Entry, Safety)> {
        self.entries.get(&(column.to as Index)).filter(|_| !column.is_fold())
    }

    /// Returns at most `room` columns. etcd's own entries are folded, and a column ends at the snapshot.
    pub fn columns(&self, snapshot: Option<Index>, room: usize) -> Vec<Column> {
        let (first, last) = (self.indexes.0 as i64, self.indexes.1 as i64);
        let wall = snapshot.map(|index| index as i64).filter(|index| (first..last).contains(index));
        let split = |own: &[i64]| match wall {
            Some(wall) => {
                let (before, after) = own.split_at(own.partition_point(|index| *index <= wall));
                [around(first, wall, before), around(wall + 1, last, after)].concat()
            }
            None => around(first, last, own),
        };

        let mut own = Vec::new();
        for (entry, _) in self.entries().rev().filter(|(it, _)| !it.label.purpose.is_internal()) {
            own.insert(0, entry.index as i64);
            if split(&own).len() > room {
                own.remove(0);
                break;
            }
        }
        split(&own)
    }
}

/// Returns the entries among a segment's last records, in the order in which they were written.
pub(crate) fn last_entries(
    machine: &Machine,
    all: &[SegmentView],
    seq: u64,
    index: &mut WalIndex,
) -> Vec<raft::Entry> {
    let segment = Segment::read(machine, all, Some(seq), index).filter(|it| it.view.seq == seq);
    let records = segment.map(|it| it.views(it.total.saturating_sub(SEARCHED_RECORDS)..it.total));
    let entries = records.into_iter().flatten().filter_map(|record| {
        let Ok(Decoded::Entry(entry)) = record.decoded else { return None };
        Some(entry)
    });
    entries.collect()
}
