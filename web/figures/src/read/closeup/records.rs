//! A member's write-ahead log as its close-up shows it: its records, which of them are
//! safe on disk, and the bytes of one of them.

use super::wal_index::WalIndex;
use crate::read::entry::{content::EntryContent, label::Label};
use engine::{
    base::{Index, Names, Term, encoding::wire},
    etcd::{
        raft::{Entry, HardState, describe},
        server::EntryData,
        wal::{self, Decoded, FieldSpan, Metadata, RecordType, RecordView},
    },
    sim::{Disk, Machine},
};
use std::ops::Range;

/// A record's type, as in `walpb`.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum RecordKind {
    Metadata,
    #[default]
    Entry,
    State,
    Crc,
    Snapshot,
    /// Bytes that aren't a valid record, or a type that etcd doesn't have.
    Damaged,
}

/// One file of the log.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct SegmentView {
    /// The segment's sequence number, from 0.
    pub seq: u64,
    /// The index of the first entry that may be in the segment.
    pub index: Index,
    pub file: String,
    /// Bytes written so far.
    pub written: u64,
    /// Bytes that would survive a crash now.
    pub durable: u64,
    /// The file's length. Everything after `written` is zeros.
    pub len: u64,
    /// The process has unlocked the segment because a snapshot covers its entries.
    pub released: bool,
}

/// One record in brief.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Record {
    pub offset: u64,
    /// The record's length, including its length field and padding.
    pub len: u64,
    /// The chained CRC-32C stored in the record.
    pub crc: u32,
    pub content: RecordContent,
}

/// The decoded content of a record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RecordContent {
    Metadata(Metadata),
    Entry {
        index: Index,
        term: Term,
        content: EntryContent,
        label: Label,
    },
    State(HardState),
    Crc(u32),
    Snapshot {
        index: Index,
        term: Term,
    },
    /// A record type that etcd doesn't have.
    Unknown(i64),
    /// Why the record is rejected, in the engine's words.
    Damaged(String),
}

/// One record in full.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct OpenRecord {
    pub number: usize,
    pub offset: u64,
    pub bytes: Vec<u8>,
    pub fields: Vec<Field>,
    /// The CRC chain: the checksum before this record, and the one stored in the record.
    pub crc_before: u32,
    pub crc: u32,
}

/// One field of a record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Field {
    /// The field's name in the file format.
    pub name: &'static str,
    pub value: FieldValue,
    /// Where the field is in the record's bytes.
    pub bytes: Range<usize>,
    /// How deeply the field is nested in others.
    pub depth: usize,
}

/// A field's value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FieldValue {
    /// The value as text.
    Plain(String),
    /// Only the value's length, in bytes.
    Bytes(u64),
    Entry(EntryContent),
}

/// Reads the records of one segment from a machine's disk, whether or not its process is running.
pub struct Segment<'a> {
    pub view: &'a SegmentView,
    /// The number of its records.
    pub total: usize,
    disk: &'a Disk,
    path: String,
    index: &'a WalIndex,
}

impl<'a> Segment<'a> {
    /// Opens the segment with this number, or else the newest. The caller keeps `index`, so that only new records are read.
    pub fn read(
        machine: &'a Machine,
        all: &'a [SegmentView],
        seq: Option<u64>,
        index: &'a mut WalIndex,
    ) -> Option<Segment<'a>> {
        let view = all.iter().find(|it| Some(it.seq) == seq).or(all.last())?;
        let (disk, path) = (&machine.disk, wal::segment::path(view.seq, view.index));
        Some(Segment { view, total: index.update(disk, &path), disk, path, index })
    }

    pub fn views(&self, numbers: Range<usize>) -> Vec<RecordView> {
        self.index.records(self.disk, &self.path, numbers.start).take(numbers.len()).collect()
    }

    pub fn record(&self, number: usize, names: &Names) -> Option<Record> {
        self.views(number..number + 1).first().map(|view| Record::new(view, names))
    }

    /// Returns how many written bytes follow a damaged record. etcd doesn't read them.
    pub fn unread(&self, names: &Names) -> u64 {
        let last = self.record(self.total.saturating_sub(1), names);
        let damaged = last.filter(|record| record.kind() == RecordKind::Damaged);
        damaged.map_or(0, |record| self.view.written.saturating_sub(record.offset + record.len))
    }

    pub fn open(&self, number: usize, names: &Names) -> Option<OpenRecord> {
        open(self.disk, &self.path, names, self.index, number)
    }
}

impl SegmentView {
    /// Returns all segments, the oldest first.
    pub fn all(machine: &Machine) -> Vec<SegmentView> {
        let disk = &machine.disk;
        let held = machine.server.as_ref().map_or(&[][..], |server| server.wal().segments());
        let named = disk.paths(wal::DIR).filter_map(|path| {
            let file = &path[wal::DIR.len()..];
            let (seq, index) = wal::segment::parse_name(file)?;
            Some(SegmentView {
                seq,
                index,
                file: file.to_string(),
                written: disk.written(path),
                durable: disk.durable(path),
                len: disk.len(path),
                released: held.iter().any(|segment| segment.seq == seq && !segment.locked),
            })
        });
        named.collect()
    }
}

impl Record {
    pub fn new(view: &RecordView, names: &Names) -> Record {
        let content = match &view.decoded {
            Ok(Decoded::Metadata(metadata)) => RecordContent::Metadata(*metadata),
            Ok(Decoded::Entry(entry)) => RecordContent::Entry {
                index: entry.index,
                term: entry.term,
                content: EntryContent::new(names, entry),
                label: Label::of_entry(names, entry),
            },
            Ok(Decoded::State(state)) => RecordContent::State(*state),
            Ok(Decoded::Crc(crc)) => RecordContent::Crc(*crc),
            Ok(Decoded::Snapshot(snapshot)) => {
                RecordContent::Snapshot { index: snapshot.index, term: snapshot.term }
            }
            Ok(Decoded::Unknown(number)) => RecordContent::Unknown(*number),
            Err(error) => RecordContent::Damaged(error.to_string()),
        };
        Record { offset: view.offset, len: view.len, crc: view.crc, content }
    }

    pub fn label(&self) -> Option<&Label> {
        if let RecordContent::Entry { label, .. } = &self.content { Some(label) } else { None }
    }

    pub fn kind(&self) -> RecordKind {
        match self.content {
            RecordContent::Metadata(_) => RecordKind::Metadata,
            RecordContent::Entry { .. } => RecordKind::Entry,
            RecordContent::State(_) => RecordKind::State,
            RecordContent::Crc(_) => RecordKind::Crc,
            RecordContent::Snapshot { .. } => RecordKind::Snapshot,
            RecordContent::Unknown(_) | RecordContent::Damaged(_) => RecordKind::Damaged,
        }
    }
}

impl Default for RecordContent {
    fn default() -> RecordContent {
        RecordContent::Crc(0)
    }
}

fn open(
    disk: &Disk,
    path: &str,
    names: &Names,
    index: &WalIndex,
    number: usize,
) -> Option<OpenRecord> {
    let mut records = index.records(disk, path, number);
    let crc_before = records.position().crc;
    let view = records.next()?;
    let bytes = disk.read_range(path, view.offset, view.offset + view.len);
    let mut depth = 0;
    let fields = view.fields.iter().map(|span| {
        let at = (span.offset - view.offset) as usize;
        let place = at..at + span.len as usize;
        if span.name == "padding" {
            depth = 0;
        }
        let value = value(&view, names, span, &bytes[place.clone()]);
        let field = Field { name: span.name, value, bytes: place, depth };
        if span.name == "data" {
            depth = 1;
        }
        field
    });
    let mut fields: Vec<Field> = fields.collect();
    if let Ok(Decoded::Entry(entry)) = &view.decoded {
        put_request_id(&mut fields, entry);
    }
    Some(OpenRecord { number, offset: view.offset, bytes, fields, crc_before, crc: view.crc })
}

/// Inserts the ID of an entry's request after the entry's data. People search for this ID to find a
/// write in logs and dumps.
fn put_request_id(fields: &mut Vec<Field>, entry: &Entry) -> Option<()> {
    let (name, id) = match EntryData::decode(entry).ok()? {
        EntryData::Request(request) => ("header.ID", request.id),
        EntryData::Cluster(request) => ("ID", request.id),
        EntryData::Empty | EntryData::ConfChange(_) | EntryData::ConfChangeV2(_) => return None,
    };
    let at = fields.iter().position(|field| field.name == "entry data")?;
    let mut bytes = Vec::new();
    wire::put_uint(&mut bytes, 1, id);
    // the header is the last field of an entry; in the older form, the ID is the first field
    let mut places = entry.data.windows(bytes.len());
    let place = match name {
        "ID" => places.position(|place| place == bytes),
        _ => places.rposition(|place| place == bytes),
    };
    let start = fields[at].bytes.end - entry.data.len() + place?;
    let (value, depth) = (FieldValue::Plain(id.to_string()), fields[at].depth + 1);
    fields.insert(at + 1, Field { name, value, bytes: start..start + bytes.len(), depth });
    Some(())
}

/// Formats a field's value, using the decoded record.
fn value(view: &RecordView, names: &Names, span: &FieldSpan, bytes: &[u8]) -> FieldValue {
    FieldValue::Plain(match (&view.decoded, span.name) {
        (_, "length") => {
            let field = bytes.try_into().map_or(0, u64::from_le_bytes);
            let (size, padding) = wal::record::frame_size(field);
            format!("{size} + {padding}")
        }
        (_, "type") => format!("{} {}", view.kind.map_or(0, RecordType::number), kind_name(view)),
        // The span covers the tag and the size of the data that follows, a varint.
        (_, "data") => {
            let low_first = bytes.iter().skip(1).rev();
            let size = low_first.fold(0u64, |size, byte| size << 7 | u64::from(byte & 0x7f));
            return FieldValue::Bytes(size);
        }
        (_, "crc") => format!("{:08x}", view.crc),
        (Ok(Decoded::Metadata(m)), "node_id") => format!("{:x}", m.node_id),
        (Ok(Decoded::Metadata(m)), "cluster_id") => format!("{:x}", m.cluster_id),
        (Ok(Decoded::Entry(e)), "entry type") => format!("{:?}", e.entry_type),
        (Ok(Decoded::Entry(e)), "entry data") => {
            return FieldValue::Entry(EntryContent::new(names, e));
        }
        (Ok(Decoded::Entry(e)), "term") => e.term.to_string(),
        (Ok(Decoded::Entry(e)), "index") => e.index.to_string(),
        (Ok(Decoded::State(s)), "term") => s.term.to_string(),
        (Ok(Decoded::State(s)), "vote") => format!("{:x}", s.vote),
        (Ok(Decoded::State(s)), "commit") => s.commit.to_string(),
        (Ok(Decoded::Snapshot(s)), "index") => s.index.to_string(),
        (Ok(Decoded::Snapshot(s)), "term") => s.term.to_string(),
        (Ok(Decoded::Snapshot(s)), "conf_state") if s.conf_state.is_some() => {
            s.conf_state.as_ref().map(describe::conf_state).unwrap_or_default()
        }
        _ => return FieldValue::Bytes(bytes.len() as u64),
    })
}

fn kind_name(view: &RecordView) -> &'static str {
    match view.kind {
        Some(RecordType::Metadata) => "metadata",
        Some(RecordType::Entry) => "entry",
        Some(RecordType::State) => "state",
        Some(RecordType::Crc) => "crc",
        Some(RecordType::Snapshot) => "snapshot",
        Some(RecordType::Unknown(_)) | None => "?",
    }
}
