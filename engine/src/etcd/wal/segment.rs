//! The files of a WAL: their names, and reading records across all of them (`util.go`, `decoder.go`).

use super::record::{FRAME, frame_size};
use super::{Record, RecordType, WalError};
use crate::base::{Index, hash::sum::crc32c, quote::parse_padded_hex};
use std::collections::BTreeMap;

/// The folder of the WAL in a member's data directory.
pub const DIR: &str = "member/wal/";

/// The size of a segment after which the next one starts (`wal.SegmentSizeBytes`).
pub const SEGMENT_BYTES: u64 = 64_000_000;

/// A file of the log.
#[derive(Clone, Copy, Debug)]
pub struct Segment<'a> {
    /// The file's name, without the folder.
    pub name: &'a str,
    /// The segment's number, starting at 0.
    pub seq: u64,
    /// The index of the first entry that may be in the segment.
    pub index: Index,
    /// The file's contents.
    pub bytes: &'a [u8],
}

/// Returns the path of a segment.
pub fn path(seq: u64, index: Index) -> String {
    format!("{DIR}{seq:016x}-{index:016x}.wal")
}

/// Returns the number and the first index in a segment's name, or `None` if the file isn't a segment.
pub fn parse_name(name: &str) -> Option<(u64, Index)> {
    let (seq, index) = name.strip_suffix(".wal")?.split_once('-')?;
    Some((parse_padded_hex(seq)?, parse_padded_hex(index)?))
}

/// Returns the segments in `files`, in order, and the names of the other files that etcd warns about.
pub fn segments(files: &BTreeMap<String, Vec<u8>>) -> (Vec<Segment<'_>>, Vec<&str>) {
    let (mut segments, mut ignored) = (Vec::new(), Vec::new());
    for (path, bytes) in files {
        let Some(name) = path.strip_prefix(DIR) else { continue };
        match parse_name(name) {
            Some((seq, index)) => segments.push(Segment { name, seq, index, bytes }),
            None if name.ends_with(".tmp") => {}
            None => ignored.push(name),
        }
    }
    (segments, ignored)
}

/// Returns how many bytes of a segment were written, up to the end of its last record. The reserved zeros
/// behind that look just like the padding of a record or zeros in a value, so the records have to be followed
/// one by one.
pub(crate) fn written(bytes: &[u8]) -> usize {
    let mut at = 0;
    while let Some(length) = bytes.get(at..).and_then(|rest| rest.first_chunk::<8>()) {
        let (record, padding) = frame_size(u64::from_le_bytes(*length));
        match (FRAME + padding).checked_add(record).and_then(|frame| frame.checked_add(at as u64)) {
            Some(end) if record > 0 && end <= bytes.len() as u64 => at = end as usize,
            _ => break,
        }
    }
    // If a record is damaged, everything up to the last nonzero byte counts.
    at + written_after(bytes, at as u64) as usize
}

/// Returns the number of bytes that were written after `offset`, without the reserved zeros at the end.
pub(super) fn written_after(bytes: &[u8], offset: u64) -> u64 {
    let mut rest = &bytes[offset as usize..];
    // a real segment has up to 64 MB of zeros, which is too much to compare byte by byte
    while let Some(before) = rest.strip_suffix(&[0; 256]) {
        rest = before;
    }
    rest.iter().rposition(|byte| *byte != 0).map_or(0, |last| last as u64 + 1)
}

/// Reads records one after another, across all segments.
#[derive(Clone, Debug)]
pub(crate) struct Decoder<'a> {
    segments: &'a [Segment<'a>],
    at: u64,
    crc: u32,
}

impl<'a> Decoder<'a> {
    /// Starts at the beginning of the first segment.
    pub(crate) fn new(segments: &'a [Segment<'a>]) -> Decoder<'a> {
        Decoder { segments, at: 0, crc: 0 }
    }

    /// Starts between two records, where the checksum chain has the value `crc`.
    pub(super) fn at(segments: &'a [Segment<'a>], at: u64, crc: u32) -> Decoder<'a> {
        Decoder { segments, at, crc }
    }

    /// Returns the value of the checksum chain after the last record.
    pub(crate) fn crc(&self) -> u32 {
        self.crc
    }

    /// Returns the offset at which the last valid record ends in its segment.
    pub(crate) fn offset(&self) -> u64 {
        self.at
    }

    /// Continues with the value of a checksum record if it matches the chain. A chain that is still 0 matches
    /// every value, because it has only just started.
    pub(crate) fn set_crc(&mut self, crc: u32) -> Result<(), WalError> {
        if self.crc != 0 && self.crc != crc {
            // This segment doesn't continue the one before it, although each may be intact by
            // itself.
            return Err(WalError::CrcMismatch);
        }
        self.crc = crc;
        Ok(())
    }

    /// Returns the next record, or `None` at the end of the log. If there are zeros instead of a length, the
    /// segment ends there, because the rest of the file is only reserved.
    pub(crate) fn next_record(&mut self) -> Result<Option<Record<'a>>, WalError> {
        loop {
            let Some(segment) = self.segments.first() else { return Ok(None) };
            let rest = &segment.bytes[self.at as usize..];
            let length = match rest.first_chunk::<8>() {
                None if rest.is_empty() => 0,
                None => return Err(WalError::UnexpectedEof),
                Some(bytes) => u64::from_le_bytes(*bytes),
            };
            if length != 0 {
                return self.record(segment, length).map(Some);
            }
            self.segments = &self.segments[1..];
            if !self.segments.is_empty() {
                self.at = 0;
            }
        }
    }

    fn record(&mut self, segment: &Segment<'a>, length: u64) -> Result<Record<'a>, WalError> {
        let (record, padding) = frame_size(length);
        let (size, offset) = (segment.bytes.len() as u64, self.at);
        if record as i64 > size as i64 - offset as i64 - padding as i64 {
            // No checksum covers the length, so a damaged one can point far beyond the file.
            let file = segment.name.to_string();
            return Err(WalError::EntryTooLarge { file, record, size, offset, padding });
        }
        let (start, end) = (offset + FRAME, offset + FRAME + record + padding);
        if end > size {
            return Err(WalError::UnexpectedEof);
        }
        let frame = &segment.bytes[start as usize..end as usize];
        // Only the last segment can be torn, because the others were synced before it began.
        // Cutting one of those would throw away promises.
        let torn = |error| match self.segments.len() == 1 && has_zero_sector(frame, start) {
            true => WalError::UnexpectedEof,
            false => error,
        };
        let record = Record::decode(&frame[..record as usize])
            .map_err(|error| torn(WalError::Record(error)))?;
        // A checksum record has no data to check. The caller compares it with `set_crc`.
        if record.kind != RecordType::Crc {
            let crc = crc32c(self.crc, record.data);
            if crc != record.crc {
                return Err(torn(WalError::RecordCrcMismatch));
            }
            self.crc = crc;
        }
        self.at = end;
        Ok(record)
    }
}

/// Returns true if a sector of the record is all zeros, because it never reached the disk
/// (`decoder.isTornEntry`). Valid data can contain that many zeros too, so this check is only for records
/// that are known to be damaged.
fn has_zero_sector(frame: &[u8], offset: u64) -> bool {
    let first = (SECTOR - offset % SECTOR) as usize;
    let (head, rest) = frame.split_at(first.min(frame.len()));
    let mut sectors = std::iter::once(head).chain(rest.chunks(SECTOR as usize));
    sectors.any(|sector| !sector.is_empty() && sector.iter().all(|byte| *byte == 0))
}

/// The number of bytes that a disk writes at once.
pub(super) const SECTOR: u64 = 512;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_segment_name_holds_its_number_and_first_index() {
        assert_eq!(path(1, 0x2a), "member/wal/0000000000000001-000000000000002a.wal");
        assert_eq!(parse_name("0000000000000001-000000000000002a.wal"), Some((1, 0x2a)));
        for name in ["foo.wal", "0.tmp", "0000000000000001-000000000000002a.wal.broken", "-.wal"] {
            assert_eq!(parse_name(name), None, "{name}");
        }
    }

    #[test]
    fn sectors_are_those_of_the_file_not_of_the_record() {
        let mut frame = vec![1; 2000];
        frame[600..600 + 512].fill(0);
        assert!(!has_zero_sector(&frame, 0));
        assert!(has_zero_sector(&frame, 512 - 600 % 512));
        assert!(!has_zero_sector(&[], 0));
        assert!(has_zero_sector(&[1, 0, 0], 511));
    }
}
