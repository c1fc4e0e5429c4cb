//! The errors of a snapshot file, in etcd's words (`snap/snapshotter.go`, `snap/db.go`).

use crate::base::encoding::wire::WireError;
use std::fmt;

/// Why a snapshot can't be read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Error {
    /// The file has no data or no checksum.
    Empty,
    /// The checksum doesn't match the data.
    CrcMismatch,
    /// The file isn't valid protobuf, or it ends too early.
    Wire(WireError),
    /// The database file of this snapshot is missing.
    NoDbSnapshot,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Error::Empty => f.write_str("snap: empty snapshot"),
            Error::CrcMismatch => f.write_str("snap: crc mismatch"),
            Error::Wire(error) => error.fmt(f),
            Error::NoDbSnapshot => f.write_str("snap: snapshot file doesn't exist"),
        }
    }
}

impl std::error::Error for Error {}

impl From<WireError> for Error {
    fn from(error: WireError) -> Error {
        Error::Wire(error)
    }
}
