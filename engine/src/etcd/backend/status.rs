//! The output of `snapshot status` for a database file, and the checksum at the end of the file, after
//! `etcdutl/snapshot/v3_snapshot.go`.

use super::file::FileError;
use crate::{
    base::hash::{sha256::sha256, sum::crc32c},
    etcd::bolt,
};

/// The status of a saved database.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub(crate) struct SnapshotStatus {
    /// The checksum of all buckets, with their names and rows. This isn't the hash from `endpoint hashkv`.
    pub hash: u32,
    /// The last revision in the database.
    pub revision: i64,
    /// The number of rows in all buckets.
    pub total_key: u64,
    /// The size in bytes up to the last page, without the checksum at the end of a saved snapshot.
    pub total_size: u64,
}

/// Reads a database file or a file from `snapshot save`.
///
/// # Errors
/// The file isn't a complete database file.
pub(crate) fn snapshot_status(file: &[u8]) -> Result<SnapshotStatus, FileError> {
    let file = bolt::read(file).map_err(FileError::Bolt)?;
    let total_size = file.pages * u64::from(file.page_size);
    let mut status = SnapshotStatus { total_size, ..SnapshotStatus::default() };
    for (name, rows) in &file.buckets {
        status.hash = crc32c(status.hash, name);
        for (key, value) in rows {
            status.hash = crc32c(crc32c(status.hash, key), value);
            status.total_key += 1;
            if **name == *b"key" {
                status.revision = key.first_chunk().map_or(0, |main| i64::from_be_bytes(*main));
            }
        }
    }
    Ok(status)
}

/// Splits a file from `snapshot save` into the database and its checksum. Returns the checksum in the file
/// first, then the correct one. A copied `db` file has no checksum, which shows in the file's size.
pub(crate) fn split_sum(file: &[u8]) -> (&[u8], Option<(Sum, Sum)>) {
    match file.split_last_chunk::<SUM>() {
        Some((db, there)) if file.len() % SECTOR == SUM => (db, Some((*there, sha256(db)))),
        _ => (file, None),
    }
}

/// A SHA-256 checksum.
pub(crate) type Sum = [u8; SUM];

const SUM: usize = 32;
const SECTOR: usize = 512;
