//! Shows the bytes of a segment with their meaning, like `etcd-dump-logs` but with offsets.

use super::{
    error::WalError,
    record::{Decoded, FRAME, RecordType, frame_size},
    segment::{Decoder, SECTOR, Segment},
};
use crate::base::encoding::wire::Fields;

/// A record, its position, and the meaning of each of its bytes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RecordView {
    /// The offset of the frame.
    pub offset: u64,
    /// The size of the frame, including its length field and padding, up to the end of the file.
    pub len: u64,
    /// The type of the record, or `None` if it can't be read.
    pub kind: Option<RecordType>,
    /// The checksum in the record.
    pub crc: u32,
    /// The decoded record, or the reason why it's damaged. Nothing follows a damaged record.
    pub decoded: Result<Decoded, WalError>,
    /// The parts of the record, in order. Together they cover the frame.
    pub fields: Vec<FieldSpan>,
}

/// A range of bytes that belong together.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FieldSpan {
    /// The name of the range: `length`, `type`, `crc`, `data` (its tag and size), `padding`, or a field
    /// inside the data.
    pub name: &'static str,
    /// The offset of the range in the segment.
    pub offset: u64,
    /// The number of bytes.
    pub len: u64,
}

/// A position between two records of a segment, from which reading can continue.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Position {
    /// The offset of the next record.
    pub offset: u64,
    /// The value of the checksum chain before it.
    pub crc: u32,
}

/// Reads the records of one segment, up to its end or to the first damaged one. It reads one record at a
/// time, so a part of a long segment costs no more than that part.
pub struct Records<R> {
    read: R,
    len: u64,
    position: Position,
    damaged: bool,
}

/// Returns all records of one segment, up to its end or to the first damaged one.
pub fn inspect(bytes: &[u8]) -> Vec<RecordView> {
    let len = bytes.len() as u64;
    let read = |from: u64, to: u64| bytes[from as usize..to.min(len) as usize].to_vec();
    Records::new(read, len, Position::default()).collect()
}

impl<R: Fn(u64, u64) -> Vec<u8>> Records<R> {
    /// Continues at `position` in a segment of `len` bytes. `read` returns the bytes between two offsets, as
    /// far as there are any.
    pub fn new(read: R, len: u64, position: Position) -> Records<R> {
        Records { read, len, position, damaged: false }
    }

    /// Returns the position of the next record.
    pub fn position(&self) -> Position {
        self.position
    }

    /// Returns the end of the record at `offset`, or the end of the segment if that comes first.
    fn end(&self, offset: u64) -> u64 {
        match (self.read)(offset, offset + FRAME).first_chunk::<8>() {
            None => self.len,
            Some(length) => {
                let (size, padding) = frame_size(u64::from_le_bytes(*length));
                (offset + FRAME + size + padding).min(self.len)
            }
        }
    }
}

impl<R: Fn(u64, u64) -> Vec<u8>> Iterator for Records<R> {
    type Item = RecordView;

    fn next(&mut self) -> Option<RecordView> {
        if self.damaged {
            return None;
        }
        let Position { offset, crc } = self.position;
        // The decoder recognizes torn records by the sectors of the file, so the bytes must start at a
        // sector.
        let base = offset - offset % SECTOR;
        let bytes = (self.read)(base, self.end(offset));
        let segment = [Segment { name: "", seq: 0, index: 0, bytes: &bytes }];
        let mut decoder = Decoder::at(&segment, offset - base, crc);
        let decoded = match decoder.next_record().transpose()? {
            Ok(record) => match Decoded::decode(&record).map_err(WalError::Unmarshal) {
                Ok(Decoded::Crc(crc)) => decoder.set_crc(crc).map(|()| Decoded::Crc(crc)),
                decoded => decoded,
            },
            Err(WalError::EntryTooLarge { file, record, size, offset, padding }) => {
                let (size, offset) = (base + size, base + offset);
                Err(WalError::EntryTooLarge { file, record, size, offset, padding })
            }
            Err(error) => Err(error),
        };
        self.damaged = decoded.is_err();
        self.position = Position { offset: base + decoder.offset(), crc: decoder.crc() };
        Some(view(&bytes[(offset - base) as usize..], offset, decoded))
    }
}

/// Describes the record whose frame is at the start of `rest`.
fn view(rest: &[u8], offset: u64, decoded: Result<Decoded, WalError>) -> RecordView {
    let mut view =
        RecordView { offset, len: rest.len() as u64, kind: None, crc: 0, decoded, fields: vec![] };
    let Some(length) = rest.first_chunk::<8>() else {
        view.fields.push(FieldSpan { name: "length", offset, len: view.len });
        return view;
    };
    let (size, padding) = frame_size(u64::from_le_bytes(*length));
    let end = (FRAME + size + padding).min(view.len);
    view.len = end;
    view.fields.push(FieldSpan { name: "length", offset, len: FRAME });
    let message = &rest[FRAME as usize..end.min(FRAME + size) as usize];
    put_record_fields(&mut view, message);
    let covered = view.fields.last().map_or(0, |field| field.offset + field.len);
    let name = if offset + FRAME + size <= covered { "padding" } else { "unreadable" };
    if covered < offset + end {
        view.fields.push(FieldSpan { name, offset: covered, len: offset + end - covered });
    }
    view
}

fn put_record_fields(view: &mut RecordView, message: &[u8]) {
    let start = view.offset + FRAME;
    for (at, len, field) in Fields::located(message) {
        let Ok((number, value)) = field else { return };
        let mut span = FieldSpan { name: "unknown", offset: start + at, len };
        match number {
            1 => {
                view.kind = Some(RecordType::from_number(value.uint() as i64));
                span.name = "type";
            }
            2 => {
                view.crc = value.uint() as u32;
                span.name = "crc";
            }
            3 => {
                span.name = "data";
                span.len -= value.bytes().len() as u64;
            }
            _ => {}
        }
        view.fields.push(span);
        if number == 3 {
            put_data_fields(view, span.offset + span.len, value.bytes());
        }
    }
}

fn put_data_fields(view: &mut RecordView, start: u64, data: &[u8]) {
    let names: &[&'static str] = match view.kind {
        Some(RecordType::Metadata) => &["node_id", "cluster_id"],
        Some(RecordType::Entry) => &["entry type", "term", "index", "entry data"],
        Some(RecordType::State) => &["term", "vote", "commit"],
        Some(RecordType::Snapshot) => &["index", "term", "conf_state"],
        Some(RecordType::Crc | RecordType::Unknown(_)) | None => &[],
    };
    for (at, len, field) in Fields::located(data) {
        let name = match field {
            Ok((number, _)) => names.get(number as usize - 1).copied().unwrap_or("unknown"),
            Err(_) => "unreadable",
        };
        view.fields.push(FieldSpan { name, offset: start + at, len });
    }
}
