//! The errors of a WAL, in etcd's words (`wal.go`, `walpb/record.go`, `decoder.go`).

use crate::base::encoding::wire::WireError;
use std::fmt;

/// Why a WAL can't be read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WalError {
    /// No file has the name of a WAL segment.
    FileNotFound,
    /// A record's checksum doesn't continue the chain.
    RecordCrcMismatch,
    /// A checksum record doesn't match the chain, so the segments don't belong together.
    CrcMismatch,
    /// A second metadata record differs from the first.
    MetadataConflict,
    /// The snapshot to start from has another term in the WAL.
    SnapshotMismatch,
    /// There's a gap before an entry.
    SliceOutOfRange,
    /// A record has a type that doesn't exist.
    UnexpectedBlockType(i64),
    /// A record isn't valid protobuf.
    Record(RecordError),
    /// The data of a record doesn't fit its type. etcd panics.
    Unmarshal(WireError),
    /// The log ends in the middle of a record. Only this kind of damage is repaired.
    UnexpectedEof,
    /// The log ends in the middle of a record, because the record's length goes beyond the end of the file.
    EntryTooLarge { file: String, record: u64, size: u64, offset: u64, padding: u64 },
    /// No segment begins at or before the snapshot to start from.
    NoFileForIndex(u64),
    /// A segment is missing between two others.
    SequenceGap { starting_from: u64 },
    /// The WAL doesn't say which member it belongs to. etcd's raft panics.
    NoMetadata,
}

/// Why bytes aren't a `walpb.Record`, in the words of the generated decoder.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RecordError {
    IntOverflow,
    NegativeLength,
    UnexpectedEof,
    EndGroup,
    /// etcd prints the whole tag as the wire type.
    IllegalTag {
        field: i32,
        tag: u64,
    },
    IllegalWireType(u64),
    WrongWireType {
        wire_type: u64,
        field: &'static str,
    },
}

/// The stage in which reading failed. etcd prints it before the error.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReadStage {
    /// While looking for the snapshots in the WAL.
    Discovery,
    /// While choosing the segments.
    Open,
    /// While reading the log itself.
    Read,
    /// While cutting off the damaged end.
    Repair,
}

/// Why a process can't start from its WAL. This is the text of its last log line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OpenError {
    /// The stage in which reading failed.
    pub stage: ReadStage,
    /// The error itself.
    pub error: WalError,
}

impl WalError {
    /// Returns true if cutting off the log's end may help (`io.ErrUnexpectedEOF` in etcd).
    pub(crate) fn is_unexpected_eof(&self) -> bool {
        matches!(
            self,
            WalError::UnexpectedEof
                | WalError::EntryTooLarge { .. }
                | WalError::Record(RecordError::UnexpectedEof)
        )
    }
}

impl fmt::Display for WalError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            WalError::FileNotFound => write!(f, "wal: file not found"),
            WalError::RecordCrcMismatch => write!(f, "walpb: crc mismatch"),
            WalError::CrcMismatch => write!(f, "wal: crc mismatch"),
            WalError::MetadataConflict => write!(f, "wal: conflicting metadata found"),
            WalError::SnapshotMismatch => write!(f, "wal: snapshot mismatch"),
            WalError::SliceOutOfRange => write!(f, "wal: slice bounds out of range"),
            WalError::UnexpectedBlockType(kind) => write!(f, "unexpected block type {kind}"),
            WalError::Record(error) => write!(f, "{error}"),
            WalError::Unmarshal(error) => write!(f, "unmarshal should never fail ({error})"),
            WalError::UnexpectedEof => write!(f, "unexpected EOF"),
            WalError::EntryTooLarge { file, record, size, offset, padding } => {
                let limit = *size as i64 - *offset as i64 - *padding as i64;
                write!(
                    f,
                    "unexpected EOF: [wal] max entry size limit exceeded when decoding {file:?}, \
                     recBytes: {record}, fileSize({size}) - offset({offset}) - \
                     padBytes({padding}) = entryLimit({limit})"
                )
            }
            WalError::NoFileForIndex(index) => {
                write!(f, "wal: file not found which matches the snapshot index '{index}'")
            }
            WalError::SequenceGap { starting_from } => write!(
                f,
                "wal: file sequence numbers (starting from {starting_from}) do not increase \
                 continuously"
            ),
            WalError::NoMetadata => write!(f, "cannot use none as id"),
        }
    }
}

impl fmt::Display for RecordError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RecordError::IntOverflow => write!(f, "proto: integer overflow"),
            RecordError::NegativeLength => {
                write!(f, "proto: negative length found during unmarshaling")
            }
            RecordError::UnexpectedEof => write!(f, "unexpected EOF"),
            RecordError::EndGroup => write!(f, "proto: Record: wiretype end group for non-group"),
            RecordError::IllegalTag { field, tag } => {
                write!(f, "proto: Record: illegal tag {field} (wire type {tag})")
            }
            RecordError::IllegalWireType(wire_type) => {
                write!(f, "proto: illegal wireType {wire_type}")
            }
            RecordError::WrongWireType { wire_type, field } => {
                write!(f, "proto: wrong wireType = {wire_type} for field {field}")
            }
        }
    }
}

impl fmt::Display for OpenError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let error = &self.error;
        match (self.stage, error) {
            (_, WalError::NoMetadata | WalError::Unmarshal(_)) => write!(f, "{error}"),
            (ReadStage::Discovery, _) => write!(f, "discovery failed: {error}"),
            (ReadStage::Open, _) => write!(f, "failed to open WAL: wal: file not found"),
            (ReadStage::Repair, _) => write!(f, "failed to repair WAL: {error}"),
            (ReadStage::Read, _) => write!(f, "failed to read WAL, cannot be repaired: {error}"),
        }
    }
}

impl std::error::Error for WalError {}
impl std::error::Error for OpenError {}
