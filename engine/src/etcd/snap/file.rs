//! The content and the name of a `.snap` file. The content is a `snappb.snapshot`: a `raftpb.Snapshot` with a
//! checksum.

use super::error::Error;
use crate::{
    base::{
        Index, Term,
        encoding::{
            message,
            wire::{Fields, put_bytes, put_uint},
        },
        hash::sum::crc32c,
        quote::parse_padded_hex,
    },
    etcd::raft::message::Snapshot,
};

/// The folder of the snapshots in a member's data directory.
pub const DIR: &str = "member/snap/";

/// The database that belongs to the snapshots.
pub const DB: &str = "member/snap/db";

/// Returns the path of a snapshot.
pub fn name(term: Term, index: Index) -> String {
    format!("{DIR}{term:016x}-{index:016x}.snap")
}

/// Returns the path of a database that came with a leader's snapshot. The database stays there until it
/// replaces `db`.
pub fn db_name(index: Index) -> String {
    format!("{DIR}{index:016x}.snap.db")
}

/// Returns the term and the index in a snapshot's name.
pub fn parse_name(name: &str) -> Option<(Term, Index)> {
    let (term, index) = name.strip_suffix(".snap")?.split_once('-')?;
    Some((parse_padded_hex(term)?, parse_padded_hex(index)?))
}

/// Returns the index in the name of a database that came with a snapshot.
pub(crate) fn parse_db_name(name: &str) -> Option<Index> {
    parse_padded_hex(name.strip_suffix(".snap.db")?)
}

/// Encodes a snapshot as the content of a file.
pub fn encode(snapshot: &Snapshot) -> Vec<u8> {
    let (data, mut out) = (message::encode(snapshot), Vec::new());
    put_uint(&mut out, 1, u64::from(crc32c(0, &data)));
    put_bytes(&mut out, 2, &data);
    out
}

/// Decodes the content of a file.
///
/// # Errors
/// [`Error`] if the file is empty, damaged or not a snapshot.
pub fn decode(bytes: &[u8]) -> Result<Snapshot, Error> {
    locate(bytes).map_err(|(_, error)| error)
}

/// Decodes the content of a file like `decode`, but also says where the damage is.
///
/// # Errors
/// The same as for [`decode`], together with the offset at which the damaged part starts.
pub(crate) fn locate(bytes: &[u8]) -> Result<Snapshot, (u64, Error)> {
    let (mut crc, mut data, mut data_at): (u32, &[u8], u64) = (0, &[], 0);
    for (at, _, field) in Fields::located(bytes) {
        let damaged = |error| (at, Error::Wire(error));
        match field.map_err(damaged)? {
            (1, value) => crc = message::number("Crc", value).map_err(damaged)? as u32,
            (2, value) => (data, data_at) = (message::bytes("Data", value).map_err(damaged)?, at),
            _ => {}
        }
    }
    if data.is_empty() || crc == 0 {
        return Err((data_at, Error::Empty));
    }
    if crc32c(0, data) != crc {
        return Err((data_at, Error::CrcMismatch));
    }
    message::decode(data).map_err(|error| (data_at, error.into()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::etcd::raft::message::{ConfState, SnapshotMetadata};

    fn snapshot() -> Snapshot {
        let conf_state = ConfState { voters: vec![1, 2, 3], ..ConfState::default() };
        let metadata = SnapshotMetadata { conf_state, index: 300, term: 2 };
        Snapshot { data: "{}".into(), metadata }
    }

    #[test]
    fn a_snapshot_file_is_read_unless_it_is_damaged() {
        let bytes = encode(&snapshot());
        assert_eq!(decode(&bytes), Ok(snapshot()));
        assert_eq!(decode(&[]), Err(Error::Empty));
        for cut in 1..bytes.len() {
            assert!(decode(&bytes[..cut]).is_err(), "cut at {cut}");
        }
        for at in 0..bytes.len() {
            let mut other = bytes.clone();
            other[at] ^= 1;
            assert_ne!(decode(&other), Ok(snapshot()), "a bit at {at}");
        }
        let mut last = bytes;
        *last.last_mut().unwrap() ^= 1;
        assert_eq!(decode(&last), Err(Error::CrcMismatch));
        // the checksum takes a tag and at most five bytes, and the data follows it
        let at = locate(&last).expect_err("its sum is wrong").0;
        assert!((2..=6).contains(&at), "{at}");
    }

    #[test]
    fn file_names_have_numbers_of_sixteen_digits() {
        assert_eq!(name(2, 300), "member/snap/0000000000000002-000000000000012c.snap");
        assert_eq!(parse_name("0000000000000002-000000000000012c.snap"), Some((2, 300)));
        assert_eq!(db_name(300), "member/snap/000000000000012c.snap.db");
        assert_eq!(parse_db_name("000000000000012c.snap.db"), Some(300));
        assert_eq!(parse_name("2-12c.snap"), None);
        assert_eq!(parse_db_name("db"), None);
    }
}
