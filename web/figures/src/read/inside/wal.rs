//! The opened member's WAL: its records, the files that hold them, and the newest snapshot.

use super::Reader;
use crate::read::{
    Blank, Piece,
    log::{Entry, entry, on_disk},
    pieces,
    staging::Facet,
};
use engine::{
    base::Index,
    etcd::{server::EtcdServer, snap, wal},
    lab::insight::{member_log::MemberLog, story::Kind},
    sim::Machine,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Wal {
    /// Each with its entry, unless it's folded or the log no longer has it.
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
        let records = pieces.into_iter().filter(|piece| piece.to >= oldest).map(|piece| {
            (piece, entry(log, piece.to as Index).filter(|_| !piece.is_folded).map(self.describe))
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
    let segments = machine.disk.paths(wal::DIR).filter_map(|path| {
        let (seq, index) = wal::segment::parse_name(&path[wal::DIR.len()..])?;
        Some(Segment { seq, index, bytes: machine.disk.written(path) })
    });
    segments.collect()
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
