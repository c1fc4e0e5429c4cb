//! Appends to the log (`wal.go`: `Create`, `Save`, `SaveSnapshot`, `cut`).

use super::{
    DIR, Metadata, RecordType, SLOW_SYNC, Snapshot, Trace, record::put_record, segment::path,
};
use crate::{
    base::{
        Bytes, DiskOp, Index, Sink, Time,
        encoding::message::{encode, put},
    },
    etcd::raft::message::{Entry, HardState, codec},
};

/// A log that is ready to be appended to.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Wal {
    pub(super) metadata: Metadata,
    /// All segments, oldest first. Only the last one is written to.
    pub(super) segments: Vec<Held>,
    /// The number of bytes written to the last segment.
    pub(super) len: u64,
    /// The size that is reserved for a segment. When a segment reaches it, the next one starts.
    pub(super) segment_bytes: u64,
    /// The number of files that were reserved ahead.
    pub(super) prepared: u64,
    /// The value of the checksum chain.
    pub(super) crc: u32,
    /// The last hard state that was written. Each new segment repeats it at its start.
    pub(super) state: HardState,
    /// The index of the last entry that was written, or of a later snapshot (etcd `enti`).
    pub(super) last: Index,
}

/// A segment on disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Held {
    /// The segment's number, starting at 0.
    pub seq: u64,
    /// The index of the first entry that may be in the segment.
    pub index: Index,
    /// The segment's path.
    pub path: String,
    /// True if the process may still need the segment. It then holds a lock on the file.
    pub locked: bool,
}

impl Held {
    pub(super) fn new(seq: u64, index: Index, locked: bool) -> Held {
        Held { seq, index, path: path(seq, index), locked }
    }
}

impl Wal {
    /// Creates a new log. The first segment is written under a temporary name and renamed once it's safely on
    /// disk, so there's never an incomplete one. For `segment_bytes`, see `Wal::prepare`.
    pub fn create<T: From<Trace>>(
        metadata: Metadata,
        segment_bytes: u64,
        ops: &mut Vec<DiskOp>,
        reasons: &mut Sink<T>,
    ) -> Wal {
        let mut wal = Wal {
            metadata,
            segments: vec![Held::new(0, 0, true)],
            len: 0,
            segment_bytes,
            prepared: 0,
            crc: 0,
            state: HardState::default(),
            last: 0,
        };
        let mut out = Vec::new();
        wal.put_head(&mut out);
        wal.put(&mut out, RecordType::Snapshot, &encode(&Snapshot::default()));
        let temporary = wal.path().replace(DIR, "member/wal.tmp/");
        ops.push(DiskOp::Truncate { path: temporary.clone(), len: segment_bytes });
        wal.begin_segment(temporary, out, ops);
        wal.prepare(segment_bytes, ops);
        reasons.push(|| Trace::Created { path: wal.path().into(), metadata });
        wal
    }

    /// Reserves the file for the next segment, so that the disk has room when the segment is needed
    /// (`file_pipeline.go`, `alloc`). From now on, a segment is full when it reaches `segment_bytes`.
    pub(crate) fn prepare(&mut self, segment_bytes: u64, ops: &mut Vec<DiskOp>) {
        self.segment_bytes = segment_bytes;
        let path = format!("{DIR}{}.tmp", self.prepared % 2);
        ops.push(DiskOp::Remove { path: path.clone() });
        ops.push(DiskOp::Truncate { path: path.clone(), len: segment_bytes });
        ops.push(DiskOp::Sync { path });
        self.prepared += 1;
    }

    /// Writes the entries and then the hard state, in a single write. Asks for a sync if `must_sync` is set,
    /// which is necessary for entries, a new term or a new vote (`raft.MustSync`). Does nothing if there's
    /// nothing to write. Returns true if the segment was full. The next segment has then been started, and
    /// everything is synced.
    pub fn save<T: From<Trace>>(
        &mut self,
        hard_state: Option<&HardState>,
        entries: &[Entry],
        must_sync: bool,
        ops: &mut Vec<DiskOp>,
        reasons: &mut Sink<T>,
    ) -> bool {
        // An empty hard state means no change. Written down, it would erase the term and the vote.
        let state = hard_state.filter(|state| **state != HardState::default());
        if state.is_none() && entries.is_empty() {
            return false;
        }
        let size: u64 = entries.iter().map(|entry| codec::entry_size(entry) + 40).sum();
        let (mut out, mut data) = (Vec::with_capacity(size as usize + 64), Vec::new());
        for entry in entries {
            data.clear();
            codec::put_entry(&mut data, entry);
            self.put(&mut out, RecordType::Entry, &data);
            self.last = entry.index;
        }
        // The hard state comes last. If it came first, a torn write could leave a commit index
        // without its entries.
        if let Some(state) = state {
            self.state = *state;
            self.put_state(&mut out);
        }
        let bytes = out.len() as u64;
        self.append(out, ops);
        let full = self.len >= self.segment_bytes;
        // Without the sync, a power cut could take back what the member is about to promise. A full
        // segment is synced by `cut`.
        if must_sync && !full {
            ops.push(DiskOp::Sync { path: self.path().into() });
        }
        reasons.push(|| Trace::Saved {
            entries: entries.len() as u64,
            first: entries.first().map_or(0, |entry| entry.index),
            last: entries.last().map_or(0, |entry| entry.index),
            state: state.is_some(),
            bytes,
            sync: must_sync || full,
        });
        if full {
            self.cut(ops);
            reasons.push(|| Trace::Cut { path: self.path().into() });
        }
        full
    }

    /// Writes the position of a snapshot. The snapshot's file must already be safely on disk.
    pub(crate) fn save_snapshot<T: From<Trace>>(
        &mut self,
        snapshot: &Snapshot,
        ops: &mut Vec<DiskOp>,
        reasons: &mut Sink<T>,
    ) {
        let mut out = Vec::new();
        self.put(&mut out, RecordType::Snapshot, &encode(snapshot));
        self.append(out, ops);
        // A leader's snapshot can be ahead of the log. The next segment is named after `last`, and
        // with too low a name, a restart would pick the wrong segment to start from.
        self.last = self.last.max(snapshot.index);
        ops.push(DiskOp::Sync { path: self.path().into() });
        reasons.push(|| Trace::SnapshotSaved { index: snapshot.index });
    }

    /// Unlocks the segments that are no longer needed after a snapshot of all entries up to `index`. A
    /// process that starts from this snapshot needs the last segment that begins below `index`, and the
    /// segments after it (etcd `ReleaseLockTo`).
    pub(crate) fn release_to(&mut self, index: Index) {
        let needed = self.segments.iter().rposition(|segment| segment.index < index);
        self.segments[..needed.unwrap_or(0)].iter_mut().for_each(|old| old.locked = false);
    }

    /// Removes the oldest segments from the log and returns their paths. Stops when only `keep` segments are
    /// left, or at the first locked one.
    pub(crate) fn purge(&mut self, keep: usize) -> Vec<String> {
        let more = self.segments.len().saturating_sub(keep);
        // A locked segment has entries that no snapshot covers, so a restart needs it.
        let held = self.segments.iter().position(|segment| segment.locked);
        let old = self.segments.drain(..more.min(held.unwrap_or(0)));
        old.map(|segment| segment.path).collect()
    }

    /// Reports how long a sync took. If that was too long, there's a trace (etcd `wal.go`, `sync`).
    pub(crate) fn synced<T: From<Trace>>(&self, took: Time, traces: &mut Sink<T>) {
        if took > SLOW_SYNC {
            traces.push(|| Trace::SlowSync { took });
        }
    }

    /// Returns the path of the segment that is written to.
    pub fn path(&self) -> &str {
        &self.tail().path
    }

    /// Returns all segments, oldest first.
    pub fn segments(&self) -> &[Held] {
        &self.segments
    }

    /// Returns the size that is reserved for a segment.
    pub fn segment_bytes(&self) -> u64 {
        self.segment_bytes
    }

    /// Returns the number of bytes written to the last segment.
    pub fn tail_len(&self) -> u64 {
        self.len
    }

    /// Returns the index of the last entry that was written, or of a later snapshot.
    pub fn last_index(&self) -> Index {
        self.last
    }

    fn tail(&self) -> &Held {
        &self.segments[self.segments.len() - 1]
    }

    fn append(&mut self, out: Vec<u8>, ops: &mut Vec<DiskOp>) {
        debug_assert!(self.tail().locked, "a purge could remove the segment that is written to");
        let (path, offset) = (self.path().to_string(), self.len);
        self.len += out.len() as u64;
        ops.push(DiskOp::Write { path, offset, data: Bytes::from(out) });
    }

    /// Closes the segment at the end of its records, and starts the next one in the file that was reserved
    /// for it.
    fn cut(&mut self, ops: &mut Vec<DiskOp>) {
        let (path, len) = (self.path().to_string(), self.len);
        // The old segment must be safe before the next one exists, because a reader forgives a torn
        // end only in the last one.
        ops.push(DiskOp::Truncate { path: path.clone(), len });
        ops.push(DiskOp::Sync { path });
        self.segments.push(Held::new(self.tail().seq + 1, self.last + 1, true));
        let mut out = Vec::new();
        self.put_head(&mut out);
        if self.state != HardState::default() {
            // Otherwise the term and the vote would be lost when the older segments are purged.
            self.put_state(&mut out);
        }
        // `prepared` already counts this file, so the file's number is one less.
        self.begin_segment(format!("{DIR}{}.tmp", (self.prepared + 1) % 2), out, ops);
        self.prepare(self.segment_bytes, ops);
    }

    fn begin_segment(&mut self, temporary: String, out: Vec<u8>, ops: &mut Vec<DiskOp>) {
        self.len = out.len() as u64;
        let to = self.path().to_string();
        ops.push(DiskOp::Write { path: temporary.clone(), offset: 0, data: out.into() });
        // First the sync, then the name. The other way round, a crash could leave a segment without
        // its head.
        ops.push(DiskOp::Sync { path: temporary.clone() });
        ops.push(DiskOp::Rename { from: temporary, to: to.clone() });
        ops.push(DiskOp::Sync { path: to });
    }

    fn put_head(&mut self, out: &mut Vec<u8>) {
        self.put(out, RecordType::Crc, &[]);
        self.put(out, RecordType::Metadata, &encode(&self.metadata));
    }

    fn put_state(&mut self, out: &mut Vec<u8>) {
        let mut data = Vec::new();
        put(&mut data, &self.state);
        self.put(out, RecordType::State, &data);
    }

    fn put(&mut self, out: &mut Vec<u8>, kind: RecordType, data: &[u8]) {
        self.crc = put_record(out, self.crc, kind, data);
    }
}
