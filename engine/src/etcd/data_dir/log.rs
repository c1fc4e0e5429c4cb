//! Reads the write-ahead log: its segments, its terms, and its last entries.

use super::{
    gather::Files,
    writers::{ENTRIES_MAX, Writer, writers},
};
use crate::{
    base::{Index, NodeId, Term},
    etcd::{
        raft::message::Entry,
        wal::{self, Decoded, Position, Records},
    },
};

/// The content of the log.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Log {
    /// The member that the log belongs to, according to its first segment.
    pub node: NodeId,
    pub cluster: u64,
    pub segments: Vec<SegmentLine>,
    /// The term and the commit index of the last hard state.
    pub term: Term,
    pub commit: Index,
    /// The index of the last entry. Entries after `commit` may still be replaced.
    pub last: Index,
    /// Each term that has entries, with the index of its first entry here.
    pub terms: Vec<(Term, Index)>,
    /// Who wrote the most in the last entries.
    pub writers: Vec<Writer>,
    /// True if the first segment is there, or a snapshot to start from.
    pub is_whole: bool,
}

/// One segment.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct SegmentLine {
    pub name: String,
    /// The size of the file, and how much of it is written. The rest is reserved space.
    pub bytes: u64,
    pub written: u64,
    pub records: u64,
    /// The first and the last entry of the segment, in the order in which they were written.
    pub entries: Option<(Index, Index)>,
    /// The offset from which the segment can't be read, and the reason.
    pub damage: Option<(u64, String)>,
}

impl Log {
    /// Reads the log. Returns `None` if there is no segment among the files.
    pub(crate) fn read(files: &Files) -> Option<Log> {
        let (segments, _) = wal::segment::segments(files);
        let first = segments.first()?;
        let (mut log, mut recent) = (Log::default(), Vec::new());
        // a segment begins with the checksum of all segments before it; if the segment before it is missing, 0 stands for any
        // checksum
        let (mut before, mut sum) = (None, 0);
        for segment in &segments {
            let follows = before.is_some() && before == segment.seq.checked_sub(1);
            let (line, after) =
                log.read_segment(segment, if follows { sum } else { 0 }, &mut recent);
            (before, sum) = (Some(segment.seq), if line.damage.is_none() { after } else { 0 });
            log.segments.push(line);
        }
        log.is_whole = first.seq == 0 || files.keys().any(|path| path.ends_with(".snap"));
        log.writers = writers(&recent[recent.len().saturating_sub(ENTRIES_MAX)..]);
        Some(log)
    }

    /// Returns the term of the last entry.
    pub(crate) fn last_term(&self) -> Term {
        self.terms.last().map_or(0, |(term, _)| *term)
    }

    /// Returns how often a new leader followed another. Every leader begins its term with an entry. Term 1 has no leader.
    pub(crate) fn leader_changes(&self) -> usize {
        self.terms.iter().filter(|(term, _)| *term > 1).count().saturating_sub(1)
    }

    /// Adds an entry, which replaces all entries from its index on. `recent` keeps the last entries.
    fn append(&mut self, entry: Entry, recent: &mut Vec<Entry>) {
        self.terms.truncate(self.terms.partition_point(|(_, first)| *first < entry.index));
        recent.truncate(recent.partition_point(|kept| kept.index < entry.index));
        if self.last_term() != entry.term {
            self.terms.push((entry.term, entry.index));
        }
        if recent.len() == 2 * ENTRIES_MAX {
            recent.drain(..ENTRIES_MAX);
        }
        self.last = entry.index;
        recent.push(entry);
    }

    /// Reads a segment. `crc` is the checksum before the segment, and the checksum after it is returned.
    fn read_segment(
        &mut self,
        segment: &wal::Segment<'_>,
        crc: u32,
        recent: &mut Vec<Entry>,
    ) -> (SegmentLine, u32) {
        let bytes = segment.bytes;
        let (name, len) = (segment.name.to_string(), bytes.len() as u64);
        let mut line = SegmentLine { name, bytes: len, ..SegmentLine::default() };
        let part =
            |from: u64, to: u64| bytes[from.min(len) as usize..to.min(len) as usize].to_vec();
        let mut records = Records::new(part, len, Position { offset: 0, crc });
        for record in records.by_ref() {
            match record.decoded {
                Err(error) => {
                    line.damage = Some((record.offset, error.to_string()));
                    break;
                }
                Ok(Decoded::Entry(entry)) => {
                    line.entries = Some((line.entries.map_or(entry.index, |e| e.0), entry.index));
                    self.append(entry, recent);
                }
                Ok(Decoded::State(state)) => (self.term, self.commit) = (state.term, state.commit),
                Ok(Decoded::Metadata(metadata)) => {
                    (self.node, self.cluster) = (metadata.node_id, metadata.cluster_id);
                }
                Ok(Decoded::Unknown(kind)) => {
                    let error = wal::WalError::UnexpectedBlockType(kind);
                    line.damage = Some((record.offset, error.to_string()));
                    break;
                }
                Ok(Decoded::Crc(_) | Decoded::Snapshot(_)) => {}
            }
            line.records += 1;
            line.written = record.offset + record.len;
        }
        (line, records.position().crc)
    }
}
