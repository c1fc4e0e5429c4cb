//! Rewrites a log with other data in its entries, for a reader that doesn't understand the old data.
//!
//! Each checksum covers all data before it. A single changed byte therefore changes every record after it,
//! and also the value with which each later segment starts. etcd has no such function, because its logs only
//! ever grow.

use super::{
    error::WalError,
    record::{Decoded, RecordType, put_record},
    segment::{Decoder, Segment, path, segments},
};
use crate::{
    base::Bytes,
    etcd::raft::message::{Entry, codec},
};
use std::collections::BTreeMap;

/// Returns the segments in `files` with new data in their entries. `change` returns the new data of an entry,
/// or `None` to keep it. The files are as long as before, or as long as necessary. A torn end of the last
/// segment is left out, because a start would cut it off too.
///
/// # Errors
/// Returns the path of the segment that can't be read, and the error.
pub(crate) fn rewrite(
    files: &BTreeMap<String, Vec<u8>>,
    mut change: impl FnMut(&Entry) -> Option<Bytes>,
) -> Result<BTreeMap<String, Vec<u8>>, (String, WalError)> {
    let (all, _) = segments(files);
    let (mut chain, mut out) = (Chain::default(), BTreeMap::new());
    for (at, segment) in all.iter().enumerate() {
        let path = path(segment.seq, segment.index);
        let bytes = chain.segment(segment, at + 1 == all.len(), &mut change);
        out.insert(path.clone(), bytes.map_err(|error| (path, error))?);
    }
    Ok(out)
}

/// The values of both checksum chains after the last record.
#[derive(Default)]
struct Chain {
    old: u32,
    /// `None` before the first record, whose value is the same in both chains.
    new: Option<u32>,
}

impl Chain {
    fn segment(
        &mut self,
        segment: &Segment<'_>,
        is_last: bool,
        change: &mut impl FnMut(&Entry) -> Option<Bytes>,
    ) -> Result<Vec<u8>, WalError> {
        let alone = [*segment];
        let mut decoder = Decoder::at(&alone, 0, self.old);
        let mut out = Vec::with_capacity(segment.bytes.len());
        loop {
            let record = match decoder.next_record() {
                Ok(Some(record)) => record,
                Ok(None) => break,
                Err(error) if is_last && error.is_unexpected_eof() => break,
                Err(error) => return Err(error),
            };
            let mut data = None;
            match Decoded::decode(&record).map_err(WalError::Unmarshal)? {
                Decoded::Crc(crc) => decoder.set_crc(crc)?,
                Decoded::Entry(entry) => {
                    data = change(&entry).map(|data| {
                        let mut out = Vec::new();
                        codec::put_entry(&mut out, &Entry { data, ..entry });
                        out
                    });
                }
                Decoded::Unknown(kind) => return Err(WalError::UnexpectedBlockType(kind)),
                Decoded::Metadata(_) | Decoded::State(_) | Decoded::Snapshot(_) => {}
            }
            let first = if record.kind == RecordType::Crc { record.crc } else { 0 };
            let crc = *self.new.get_or_insert(first);
            let data = data.as_deref().unwrap_or(record.data);
            self.new = Some(put_record(&mut out, crc, record.kind, data));
        }
        self.old = decoder.crc();
        if decoder.offset() < segment.bytes.len() as u64 {
            // Zeros mark the end, but only if there's room for a whole length field of them.
            out.resize(out.len().max(segment.bytes.len().next_multiple_of(8)), 0);
        }
        Ok(out)
    }
}
