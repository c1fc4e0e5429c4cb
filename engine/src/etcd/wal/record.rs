//! A record of the log: a typed piece of data with a checksum (`walpb/record.proto`). Also decodes the data.

use super::error::RecordError;
use crate::{
    base::{
        Index, NodeId, Term,
        encoding::{
            message::{decode, messages},
            wire::{WireError, put_bytes, put_uint, put_varint},
        },
        hash::sum::crc32c,
    },
    etcd::raft::message::{ConfState, Entry, HardState},
};

/// The type of a record.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum RecordType {
    /// The member and the cluster that the log belongs to.
    Metadata,
    /// An entry of the raft log.
    Entry,
    /// A hard state.
    State,
    /// The value of the checksum chain, at the start of each segment.
    Crc,
    /// The position of a saved snapshot.
    Snapshot,
    /// A type that etcd doesn't have.
    Unknown(i64),
}

/// A record as it is in the file. The data is borrowed from the file's bytes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Record<'a> {
    /// The type of the data.
    pub kind: RecordType,
    /// The checksum of all data in the log, up to and including this record.
    pub crc: u32,
    /// The data; empty for [`RecordType::Crc`].
    pub data: &'a [u8],
}

messages! {
    /// The member and the cluster that the log belongs to (`etcdserverpb.Metadata`).
    #[derive(Copy)]
    pub struct Metadata: proto2 {
        /// The member's ID.
        1 "NodeID" node_id: NodeId,
        /// The cluster's ID.
        2 "ClusterID" cluster_id: u64,
    }

    /// The position of a snapshot in the log (`walpb.Snapshot`).
    pub struct Snapshot: proto2 {
        /// The index of the last entry that the snapshot replaces.
        1 index: Index,
        /// That entry's term.
        2 term: Term,
        /// The configuration at that entry. Absent in the first record of a new WAL.
        3 conf_state: Option<ConfState>,
    }
}

impl RecordType {
    /// Returns the type's number in the file.
    pub fn number(self) -> i64 {
        match self {
            RecordType::Metadata => 1,
            RecordType::Entry => 2,
            RecordType::State => 3,
            RecordType::Crc => 4,
            RecordType::Snapshot => 5,
            RecordType::Unknown(number) => number,
        }
    }

    /// Returns the type with this number.
    pub(crate) fn from_number(number: i64) -> RecordType {
        match number {
            1 => RecordType::Metadata,
            2 => RecordType::Entry,
            3 => RecordType::State,
            4 => RecordType::Crc,
            5 => RecordType::Snapshot,
            _ => RecordType::Unknown(number),
        }
    }
}

impl<'a> Record<'a> {
    /// Decodes a record. Accepts and rejects the same bytes as etcd's generated decoder.
    pub fn decode(message: &'a [u8]) -> Result<Record<'a>, RecordError> {
        let mut record = Record { kind: RecordType::Unknown(0), crc: 0, data: &[] };
        let mut cursor = Cursor(message);
        while !cursor.0.is_empty() {
            let tag = cursor.varint()?;
            let (field, wire_type) = ((tag >> 3) as i32, tag & 7);
            if wire_type == 4 {
                return Err(RecordError::EndGroup);
            }
            if field <= 0 {
                return Err(RecordError::IllegalTag { field, tag });
            }
            match (field, wire_type) {
                (1, 0) => record.kind = RecordType::from_number(cursor.varint()? as i64),
                (2, 0) => record.crc = cursor.varint()? as u32,
                (3, 2) => record.data = cursor.bytes()?,
                (1..=3, _) => {
                    let field = ["Type", "Crc", "Data"][field as usize - 1];
                    return Err(RecordError::WrongWireType { wire_type, field });
                }
                _ => cursor.skip(wire_type, 0)?,
            }
        }
        Ok(record)
    }
}

/// Appends a record in its frame. The record's checksum continues `crc`. Returns the new value of the
/// checksum chain.
///
/// A frame starts with eight bytes of length, little-endian. Then come the record and zeros up to a multiple
/// of eight. The top byte of the length says how many zeros there are. It's 0 if there are none.
pub fn put_record(out: &mut Vec<u8>, crc: u32, kind: RecordType, data: &[u8]) -> u32 {
    let crc = crc32c(crc, data);
    let start = out.len();
    out.extend_from_slice(&[0; FRAME as usize]);
    put_uint(out, 1, kind.number() as u64);
    out.push(2 << 3);
    put_varint(out, u64::from(crc));
    if kind != RecordType::Crc {
        put_bytes(out, 3, data);
    }
    let len = (out.len() - start) as u64 - FRAME;
    // The padding keeps each length field inside one sector, so a torn write can't leave half of a
    // length.
    let padding = (8 - len % 8) % 8;
    let flag = if padding == 0 { 0 } else { 0x80 | padding };
    out[start..start + FRAME as usize].copy_from_slice(&(len | flag << 56).to_le_bytes());
    out.resize(out.len() + padding as usize, 0);
    debug_assert_eq!(frame_size(len | flag << 56), (len, padding), "the reader finds the frame");
    crc
}

/// Returns the length of the record and the length of the padding from a frame's length field.
pub fn frame_size(field: u64) -> (u64, u64) {
    let padding = if field >> 63 == 1 { field >> 56 & 7 } else { 0 };
    (field & ((1 << 56) - 1), padding)
}

/// The size of a frame's length field in bytes.
pub const FRAME: u64 = 8;

/// The decoded data of a record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Decoded {
    Metadata(Metadata),
    Entry(Entry),
    State(HardState),
    Crc(u32),
    Snapshot(Snapshot),
    /// A record of a type that etcd doesn't have.
    Unknown(i64),
}

impl Decoded {
    /// Decodes the data of a record.
    pub(crate) fn decode(record: &Record) -> Result<Decoded, WireError> {
        Ok(match record.kind {
            RecordType::Metadata => Decoded::Metadata(decode(record.data)?),
            RecordType::Entry => Decoded::Entry(decode(record.data)?),
            RecordType::State => Decoded::State(decode(record.data)?),
            RecordType::Crc => Decoded::Crc(record.crc),
            RecordType::Snapshot => Decoded::Snapshot(decode(record.data)?),
            RecordType::Unknown(number) => Decoded::Unknown(number),
        })
    }
}

/// Reads protobuf and makes its checks in the same order as gogo's generated code. The order matters, because
/// the first error decides whether etcd repairs the log or refuses it.
struct Cursor<'a>(&'a [u8]);

impl<'a> Cursor<'a> {
    fn varint(&mut self) -> Result<u64, RecordError> {
        let mut n = 0u64;
        for shift in (0..64).step_by(7) {
            let (&byte, rest) = self.0.split_first().ok_or(RecordError::UnexpectedEof)?;
            self.0 = rest;
            n |= u64::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return Ok(n);
            }
        }
        Err(RecordError::IntOverflow)
    }

    fn bytes(&mut self) -> Result<&'a [u8], RecordError> {
        let len = self.varint()?;
        if len > i64::MAX as u64 {
            return Err(RecordError::NegativeLength);
        }
        self.take(len)
    }

    fn take(&mut self, len: u64) -> Result<&'a [u8], RecordError> {
        if len > self.0.len() as u64 {
            return Err(RecordError::UnexpectedEof);
        }
        let (head, rest) = self.0.split_at(len as usize);
        self.0 = rest;
        Ok(head)
    }

    fn skip(&mut self, wire_type: u64, depth: u32) -> Result<(), RecordError> {
        match wire_type {
            0 => self.varint().map(|_| ()),
            1 => self.take(8).map(|_| ()),
            2 => self.bytes().map(|_| ()),
            // Without a limit, a file of nested groups could overflow the stack.
            3 if depth < 32 => loop {
                let tag = self.varint()?;
                if tag & 7 == 4 {
                    return Ok(());
                }
                self.skip(tag & 7, depth + 1)?;
            },
            5 => self.take(4).map(|_| ()),
            _ => Err(RecordError::IllegalWireType(wire_type)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::encoding::message::encode;
    use proptest::prelude::*;

    #[test]
    fn the_top_byte_of_the_length_holds_the_padding() {
        let mut out = Vec::new();
        assert_eq!(put_record(&mut out, 0, RecordType::Crc, &[]), 0);
        assert_eq!(out, [4, 0, 0, 0, 0, 0, 0, 0x84, 8, 4, 16, 0, 0, 0, 0, 0]);
        assert_eq!(frame_size(u64::from_le_bytes([4, 0, 0, 0, 0, 0, 0, 0x84])), (4, 4));
        assert_eq!(frame_size(0x0300_0000_0000_0004), (4, 0));
    }

    proptest! {
        #[test]
        fn records_survive_encoding(
            number in 0..8i64,
            before in any::<u32>(),
            data in proptest::collection::vec(any::<u8>(), 1..100),
        ) {
            let (mut out, kind) = (Vec::new(), RecordType::from_number(number));
            let data = if kind == RecordType::Crc { &[] } else { &data[..] };
            let crc = put_record(&mut out, before, kind, data);
            prop_assert_eq!(out.len() % 8, 0);
            let (len, padding) = frame_size(u64::from_le_bytes(out[..8].try_into().unwrap()));
            prop_assert_eq!(FRAME + len + padding, out.len() as u64);
            let record = Record::decode(&out[8..8 + len as usize]);
            prop_assert_eq!(record, Ok(Record { kind, crc, data }));
            prop_assert_eq!(crc, crc32c(before, data));
        }

        #[test]
        fn any_bytes_are_an_error_or_a_record(
            noise in proptest::collection::vec(any::<u8>(), 0..40),
        ) {
            let _ = Record::decode(&noise).map(|record| Decoded::decode(&record));
        }

        #[test]
        fn snapshots_survive_encoding((index, term) in any::<(u64, u64)>(), voters in any::<Vec<u64>>()) {
            let conf_state = Some(ConfState { voters, ..ConfState::default() });
            let snapshot = Snapshot { index, term, conf_state };
            prop_assert_eq!(decode(&encode(&snapshot)), Ok(snapshot));
        }
    }
}
