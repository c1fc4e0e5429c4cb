//! Reads a log after a restart (`wal.go`: `Open`, `ReadAll`, `ValidSnapshotEntries`; `repair.go`;
//! `etcdserver/storage.go`: `readWAL`).

use super::{
    Decoded, Decoder, Held, Metadata, OpenError, ReadStage, RecordType, Segment, Snapshot, Trace,
    Wal, WalError, segment,
};
use crate::{
    base::{DiskOp, Sink, encoding::message::decode},
    etcd::raft::message::{Entry, HardState},
};
use std::collections::BTreeMap;

/// The contents of a log.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct ReadAll {
    /// The member and the cluster that the log belongs to.
    pub metadata: Metadata,
    /// The last hard state. Entries beyond its `commit` may still be replaced.
    pub hard_state: HardState,
    /// The entries after the snapshot from which reading started. If an index was written several times, this
    /// has only the last entry.
    pub entries: Vec<Entry>,
    /// The damaged end that was cut off, if there was one.
    pub repaired: Option<Repair>,
    /// The traces of what happened, in order.
    pub reasons: Sink<Trace>,
}

/// A damaged end that was cut off.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Repair {
    /// The path of the last segment. A copy of the damaged file has the suffix `.broken`.
    pub path: String,
    /// The offset at which the segment ends now.
    pub offset: u64,
    /// The number of bytes that were cut off, without the reserved space behind them.
    pub dropped: u64,
    /// The error that made the repair necessary.
    pub error: WalError,
}

/// Returns the snapshots that are recorded in the log, up to its commit index. A process looks for the newest
/// one with an intact file and opens the log there.
pub fn discover(files: &BTreeMap<String, Vec<u8>>) -> Result<Vec<Snapshot>, OpenError> {
    let (all, _) = segment::segments(files);
    discover_in(&all).map_err(|error| OpenError { stage: ReadStage::Discovery, error })
}

/// Reads the log in `files` (a member's whole data directory, or only its WAL) from the snapshot `start` on,
/// and cuts off a torn end. `ops` receives the resulting changes on disk. To write to the log afterwards,
/// call `Wal::prepare` first.
pub fn open(
    files: &BTreeMap<String, Vec<u8>>,
    start: &Snapshot,
    ops: &mut Vec<DiskOp>,
) -> Result<(Wal, ReadAll), OpenError> {
    let fail = |stage| move |error| OpenError { stage, error };
    let (all, ignored) = segment::segments(files);
    // etcd looks for snapshots in the whole log first. If all segments can be read, that step can't fail, so
    // it's skipped here.
    let check_whole_log = || discover_in(&all).map_err(fail(ReadStage::Discovery));
    let chosen = select(&all, start);
    if !chosen.as_ref().is_ok_and(|chosen| chosen.len() == all.len()) {
        check_whole_log()?;
    }
    let mut chosen = chosen.map_err(fail(ReadStage::Open))?.to_vec();
    let mut reasons = Sink::new(true);
    ignored.iter().for_each(|path| reasons.push(|| Trace::Ignored { path: path.to_string() }));
    let found = read(&chosen, start);
    if found.is_err() {
        check_whole_log()?;
    }
    let (found, repaired) = match found {
        Err(error) if error.is_unexpected_eof() => {
            // A torn record was never synced, so nobody relies on it. Refusing it would turn a
            // power cut into a lost member. Other damage may hide a promise, so it's fatal.
            let last = chosen.len() - 1;
            let offset = whole_until(&chosen[last])
                .ok_or_else(|| OpenError { stage: ReadStage::Repair, error: error.clone() })?;
            let repair = cut(&mut chosen[last], offset, error, ops);
            let (path, dropped) = (repair.path.clone(), repair.dropped);
            reasons.push(|| Trace::Repaired { path, offset, dropped });
            (read(&chosen, start).map_err(fail(ReadStage::Read))?, Some(repair))
        }
        found => (found.map_err(fail(ReadStage::Read))?, None),
    };
    let tail = &chosen[chosen.len() - 1];
    let path = segment::path(tail.seq, tail.index);
    // The bytes after the last record were never synced. They're cleared, so that a new record doesn't end up
    // in the middle of them (`fileutil.ZeroToEnd`).
    if segment::written_after(tail.bytes, found.offset) > 0 {
        ops.push(DiskOp::Truncate { path: path.clone(), len: found.offset });
        ops.push(DiskOp::Truncate { path, len: tail.bytes.len() as u64 });
    }
    let needed = all.len() - chosen.len();
    let segments = all
        .iter()
        .enumerate()
        .map(|(at, segment)| Held::new(segment.seq, segment.index, at >= needed));
    let wal = Wal {
        metadata: found.metadata,
        segments: segments.collect(),
        len: found.offset,
        segment_bytes: segment::SEGMENT_BYTES,
        prepared: 0,
        crc: found.crc,
        state: found.hard_state,
        last: found.last,
    };
    reasons.push(|| Trace::Opened {
        entries: found.entries.len() as u64,
        last: found.last,
        commit: found.hard_state.commit,
        repaired: repaired.is_some(),
    });
    let LogContent { metadata, hard_state, entries, .. } = found;
    Ok((wal, ReadAll { metadata, hard_state, entries, repaired, reasons }))
}

struct LogContent {
    metadata: Metadata,
    hard_state: HardState,
    entries: Vec<Entry>,
    /// The index of the last entry, even if it's before the start.
    last: u64,
    crc: u32,
    offset: u64,
}

fn read(segments: &[Segment], start: &Snapshot) -> Result<LogContent, WalError> {
    let (mut metadata, mut hard_state) = (None, HardState::default());
    let (mut entries, mut last) = (Vec::new(), 0);
    let mut decoder = Decoder::new(segments);
    while let Some(record) = decoder.next_record()? {
        match Decoded::decode(&record).map_err(WalError::Unmarshal)? {
            Decoded::Entry(entry) => {
                last = entry.index;
                if entry.index <= start.index {
                    // This entry has also replaced the entries behind it. etcd keeps those until a leader
                    // corrects them.
                    entries.clear();
                } else {
                    let place = entry.index - start.index - 1;
                    if place > entries.len() as u64 {
                        // Entries are missing, and raft's log can't have a hole.
                        return Err(WalError::SliceOutOfRange);
                    }
                    // An index that comes again was overwritten by a later leader. Keeping the old
                    // entries from there on would bring back what raft has discarded.
                    entries.truncate(place as usize);
                    entries.push(entry);
                }
            }
            Decoded::State(state) => hard_state = state,
            Decoded::Metadata(_) => {
                if metadata.is_some_and(|metadata| metadata != record.data) {
                    // A segment of another member or cluster would mix foreign promises into this
                    // log.
                    return Err(WalError::MetadataConflict);
                }
                metadata = Some(record.data);
            }
            Decoded::Crc(crc) => decoder.set_crc(crc)?,
            Decoded::Snapshot(snapshot) => {
                if snapshot.index == start.index && snapshot.term != start.term {
                    // The snapshot is of another history, so these entries don't continue it.
                    return Err(WalError::SnapshotMismatch);
                }
            }
            // Skipping a record that can't be understood might skip a promise.
            Decoded::Unknown(number) => return Err(WalError::UnexpectedBlockType(number)),
        }
    }
    // Terms never fall along a log, so these entries are a tail that a leader's snapshot has
    // replaced. Keeping them would bring it back.
    if entries.first().is_some_and(|first| first.term < start.term) {
        entries.clear();
    }
    let metadata = decode::<Metadata>(metadata.unwrap_or_default()).map_err(WalError::Unmarshal)?;
    if metadata.node_id == 0 {
        // Without its ID, the member can't know whose votes and entries these are.
        return Err(WalError::NoMetadata);
    }
    let (crc, offset) = (decoder.crc(), decoder.offset());
    Ok(LogContent { metadata, hard_state, entries, last, crc, offset })
}

/// Finds the snapshots in the log. Checks less than [`read`], which also deals with a torn end.
fn discover_in(segments: &[Segment]) -> Result<Vec<Snapshot>, WalError> {
    if segments.is_empty() {
        return Err(WalError::FileNotFound);
    }
    let (mut snapshots, mut commit) = (Vec::new(), 0);
    let mut decoder = Decoder::new(segments);
    loop {
        let record = match decoder.next_record() {
            Ok(Some(record)) => record,
            Ok(None) => break,
            Err(error) if error.is_unexpected_eof() => break,
            Err(error) => return Err(error),
        };
        match Decoded::decode(&record) {
            Ok(Decoded::Snapshot(snapshot)) => snapshots.push(snapshot),
            Ok(Decoded::State(state)) => commit = state.commit,
            Ok(Decoded::Crc(crc)) => decoder.set_crc(crc)?,
            // The contents of entries aren't checked here.
            Ok(Decoded::Entry(_) | Decoded::Metadata(_) | Decoded::Unknown(_)) | Err(_) => {}
        }
    }
    // A crash can come between a snapshot's record and the hard state that commits it. Raft would
    // refuse to start with a commit index below its snapshot.
    snapshots.retain(|snapshot: &Snapshot| snapshot.index <= commit);
    Ok(snapshots)
}

/// Returns the segments from the last one that begins at or before `start`.
fn select<'a>(all: &'a [Segment<'a>], start: &Snapshot) -> Result<&'a [Segment<'a>], WalError> {
    let first = all.iter().rposition(|segment| segment.index <= start.index);
    let first = first.ok_or(WalError::NoFileForIndex(start.index))?;
    // As in etcd, any number may follow number 0.
    let gap =
        |pair: &[Segment]| pair[0].seq != 0 && pair[0].seq.checked_add(1) != Some(pair[1].seq);
    if all[first..].windows(2).any(gap) {
        // A missing segment takes its entries and votes with it.
        return Err(WalError::SequenceGap { starting_from: first as u64 });
    }
    Ok(&all[first..])
}

/// Returns the end of the last intact record in the last segment, or `None` if the damage isn't just a torn
/// end.
fn whole_until(segment: &Segment) -> Option<u64> {
    let alone = [*segment];
    let mut decoder = Decoder::new(&alone);
    loop {
        match decoder.next_record() {
            Ok(Some(record)) if record.kind == RecordType::Crc => {
                decoder.set_crc(record.crc).ok()?
            }
            Ok(Some(_)) => {}
            Ok(None) => return Some(segment.bytes.len() as u64),
            Err(error) if error.is_unexpected_eof() => return Some(decoder.offset()),
            Err(_) => return None,
        }
    }
}

/// Keeps a copy of the damaged segment and cuts the segment off at `offset`.
fn cut(segment: &mut Segment, offset: u64, error: WalError, ops: &mut Vec<DiskOp>) -> Repair {
    let path = segment::path(segment.seq, segment.index);
    let dropped = segment::written_after(segment.bytes, offset);
    if (segment.bytes.len() as u64) > offset {
        // If the damage wasn't a torn write after all, the copy is the only way to get the bytes
        // back.
        let broken = format!("{path}.broken");
        ops.push(DiskOp::Remove { path: broken.clone() });
        ops.push(DiskOp::Append { path: broken, data: segment.bytes.into() });
        ops.push(DiskOp::Truncate { path: path.clone(), len: offset });
        // Otherwise another crash could bring the torn end back, behind new records.
        ops.push(DiskOp::Sync { path: path.clone() });
        segment.bytes = &segment.bytes[..offset as usize];
    }
    Repair { path, offset, dropped, error }
}
