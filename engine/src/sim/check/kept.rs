//! What a disk keeps. It's read from the durable bytes, the same way a restart would read them.

use super::logs::Logs;
use crate::{
    base::{Index, NodeId, SharedVec, Term, Text},
    etcd::{
        raft::{
            log::EntryId,
            message::{HardState, codec},
        },
        wal,
    },
    sim::{Machine, MomentId},
};

/// The entries on one disk, as far as they're synced.
#[derive(Clone, Debug, Default)]
pub(crate) struct Kept {
    incarnation: u32,
    /// When this machine lost another disk, before this one.
    pub forgot: Option<MomentId>,
    /// The member that the disk belongs to.
    pub member: NodeId,
    /// The term and the vote that the member promised.
    pub state: HardState,
    /// The segment being read, and how much of it was decoded.
    path: String,
    len: u64,
    crc: u32,
    /// Terms by index, starting after `before`.
    terms: SharedVec<Term>,
    /// The entries up to here are no longer in any segment.
    before: Index,
    /// The last snapshot. It stands for all entries up to its own.
    snapshot: (Index, Term),
}

impl Kept {
    /// Returns true if this disk has the entry, or a snapshot in its place.
    pub(crate) fn holds(&self, index: Index, term: Term, logs: &Logs) -> bool {
        match self.term(index) {
            Some(kept) => kept == term,
            None => {
                let (at, of) = self.snapshot;
                index <= self.before && index <= at && logs.committed_term(at) == Some(of)
            }
        }
    }

    /// What this disk has in place of an entry.
    pub(crate) fn instead(&self, index: Index) -> Text {
        match self.term(index) {
            Some(term) => text!("has an entry of term {} there", term),
            None => text!("ends at entry {}", self.last()),
        }
    }

    fn term(&self, index: Index) -> Option<Term> {
        self.terms.get(index.checked_sub(self.before + 1)? as usize).copied()
    }

    fn last(&self) -> Index {
        self.before + self.terms.len() as Index
    }

    /// The last entry, or the snapshot that stands for it.
    pub(crate) fn last_id(&self) -> EntryId {
        let index = self.last();
        let term = self.terms.last().copied().unwrap_or(self.snapshot.1);
        EntryId { term, index }
    }

    fn take(&mut self, index: Index, term: Term) {
        let Some(previous) = index.checked_sub(1) else { return };
        if !(self.before..=self.last()).contains(&previous) {
            self.restart_at(previous);
        }
        self.terms.truncate((previous - self.before) as usize);
        self.terms.push(term);
    }

    fn restart_at(&mut self, before: Index) {
        self.before = before;
        self.terms.truncate(0);
    }

    pub(crate) fn follow(&mut self, machine: &Machine) {
        let disk = &machine.disk;
        let (incarnation, forgot) = (machine.incarnation, machine.forgot);
        if (self.incarnation, self.forgot) != (incarnation, forgot)
            || disk.durable(&self.path) < self.len
        {
            *self = Kept { incarnation, forgot, ..Kept::default() };
        }
        // files that a repair has put aside aren't segments
        let segments = disk.paths(wal::DIR).filter(|path| path.ends_with(".wal"));
        let segments = segments.filter(|path| *path >= self.path.as_str());
        // the end of a segment is durable before the next one contains anything
        let segments = segments.filter(|path| *path == self.path || disk.durable(path) > 0);
        for path in segments.map(str::to_string).collect::<Vec<_>>() {
            if path != self.path {
                (self.path, self.len) = (path, 0);
            }
            self.read_on(machine);
        }
    }

    fn read_on(&mut self, machine: &Machine) {
        let durable = machine.disk.durable(&self.path);
        if durable == self.len {
            return;
        }
        let bytes = machine.disk.read_range(&self.path, self.len, durable);
        let segment = [wal::Segment { name: "", seq: 0, index: 0, bytes: &bytes }];
        let mut decoder = wal::Decoder::new(&segment);
        // A decoder accepts any first value of the checksum chain.
        let _ = decoder.set_crc(self.crc);
        while let Ok(Some(record)) = decoder.next_record() {
            // the data of an entry doesn't matter here
            if record.kind == wal::RecordType::Entry {
                if let Ok((entry, _)) = codec::entry_and_data(record.data) {
                    self.take(entry.index, entry.term);
                }
                continue;
            }
            match wal::Decoded::decode(&record) {
                Ok(wal::Decoded::Snapshot(snapshot)) => {
                    self.snapshot = self.snapshot.max((snapshot.index, snapshot.term));
                    // a snapshot that a leader has sent stands for entries that this log should have had
                    if self.term(snapshot.index) != Some(snapshot.term)
                        && self.before < snapshot.index
                    {
                        self.restart_at(snapshot.index);
                    }
                }
                Ok(wal::Decoded::Metadata(metadata)) => self.member = metadata.node_id,
                Ok(wal::Decoded::State(state)) => self.state = state,
                Ok(wal::Decoded::Crc(crc)) if decoder.set_crc(crc).is_err() => break,
                _ => {}
            }
        }
        // an incomplete or torn record is read again, because a restart may cut it off and continue writing there
        (self.crc, self.len) = (decoder.crc(), self.len + decoder.offset());
    }
}
