//! The opened member's WAL: its records, the files that hold them, and the newest snapshot.

use super::Reader;
use crate::read::{
    Blank, Piece,
    closeup::{
        records::SegmentView,
        segments::{MAX_READ_ENTRIES, last_entries},
        wal_index::WalIndex,
    },
    log::{Entry, entry, on_disk},
    pieces,
    staging::Facet,
};
use engine::{
    base::Index,
    etcd::{raft, server::EtcdServer, snap},
    lab::insight::{member_log::MemberLog, story::Kind},
    sim::Machine,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Wal {
    /// Each with its entry, unless it's folded, or is only left in a large file.
    pub records: Vec<(Piece, Option<Entry>)>,
    /// The last entry that is written, and the last one whose fsync is over.
    pub written: Index,
    pub synced: Index,
    /// The oldest first. There's at least one.
    pub segments: Vec<Segment>,
    /// The segments with lower numbers are released.
    pub locked: u64,
    pub segment_bytes: u64,
}

/// One file of the WAL.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Segment {
    pub seq: u64,
    /// The first entry that it may have.
    pub index: Index,
    pub bytes: u64,
}

impl Wal {
    pub fn percent_full(&self, segment: &Segment) -> u64 {
        (segment.bytes * 100 / self.segment_bytes.max(1)).min(100)
    }
}

impl Reader<'_> {
    pub(super) fn wal(&self) -> Result<Wal, Blank> {
        let member = self.member;
        let segments = member.at(Facet::Segments).machine.map(segments).unwrap_or_default();
        let oldest = segments.first().ok_or(Blank::NoFile)?.index as i64;
        let log = member.log_for(Facet::Wal);
        let written = match log {
            MemberLog::Live(server) => server.wal().last_index(),
            MemberLog::Disk(..) => log.last(),
            MemberLog::Unread => return Err(Blank::Unread),
        };
        // a snapshot from the leader moves the WAL's end, but brings no entries
        let is_skipped =
            member.script.is_some_and(|it| it.has_passed(Kind::Needed)) && log.first() > log.last();
        let written = self.focus.index.filter(|_| is_skipped).unwrap_or(written);
        let synced = on_disk(log).min(written);
        let pieces = pieces(self.indexes, &[oldest - 1, synced as i64], written as i64);
        let is_dropped = |piece: &Piece| !piece.is_folded && (piece.to as Index) < log.first();
        let dropped = match member.machine {
            Some(machine) if pieces.iter().any(is_dropped) => {
                dropped(machine, &segments, written, log.first())
            }
            _ => Vec::new(),
        };
        let records = pieces.into_iter().filter(|piece| piece.to >= oldest).map(|piece| {
            let index = piece.to as Index;
            let held = entry(log, index).map(self.describe);
            // etcd's own entries have no room for their words there
            let read = || dropped.iter().rfind(|it| it.index == index).map(self.describe);
            let found = held.or_else(|| read().filter(|it| !it.label.purpose.is_internal()));
            (piece, found.filter(|_| !piece.is_folded))
        });
        let held = member.at(Facet::Locks).server().map_or(&[][..], |it| it.wal().segments());
        Ok(Wal {
            records: records.collect(),
            written,
            synced,
            segments,
            locked: held.iter().find(|segment| segment.locked).map_or(0, |segment| segment.seq),
            segment_bytes: member.world.scenario().segment_bytes,
        })
    }
}

/// Returns the last entries before `first`, which the log in memory has dropped. Only small files are read.
fn dropped(
    machine: &Machine,
    segments: &[Segment],
    written: Index,
    first: Index,
) -> Vec<raft::Entry> {
    let views = SegmentView::all(machine);
    let ends = segments.iter().skip(1).map(|next| next.index).chain([written]);
    let near = segments.iter().zip(ends).filter(|(segment, end)| {
        segment.index < first && end.max(&first) - segment.index < MAX_READ_ENTRIES
    });
    near.flat_map(|(it, _)| last_entries(machine, &views, it.seq, &mut WalIndex::default()))
        .collect()
}

fn segments(machine: &Machine) -> Vec<Segment> {
    // a new segment only gets its name on the disk when its first fsync is over
    if let Some(wal) = machine.server.as_ref().map(EtcdServer::wal) {
        let bytes =
            |path: &str| if path == wal.path() { wal.tail_len() } else { wal.segment_bytes() };
        let all = wal.segments().iter();
        return all
            .map(|it| Segment { seq: it.seq, index: it.index, bytes: bytes(&it.path) })
            .collect();
    }
    let files = SegmentView::all(machine).into_iter();
    files.map(|it| Segment { seq: it.seq, index: it.index, bytes: it.written }).collect()
}

/// Returns the index of the newest snapshot on a disk.
pub(super) fn snapshot(machine: &Machine) -> Option<Index> {
    // a snapshot that is still being written doesn't count yet
    let files = machine.disk.paths(snap::DIR).filter(|path| machine.disk.durable(path) > 0);
    files
        .filter_map(|path| snap::parse_name(&path[snap::DIR.len()..]))
        .map(|(_, index)| index)
        .max()
}
