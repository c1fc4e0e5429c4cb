//! The content and the name of a `.snap` file. The content is a `snappb.snapshot`: a `raftpb.Snapshot` with a
//! checksum.

use super::error::Error;
use crate::{
    base::{
        Index, Term,
        encoding::{
            message,
            wire::{Fields, Value, WireError, put_bytes, put_uint},
        },
        hash::sum::crc32c,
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
    Some((hex(term)?, hex(index)?))
}

/// Returns the index in the name of a database that came with a snapshot.
pub fn parse_db_name(name: &str) -> Option<Index> {
    hex(name.strip_suffix(".snap.db")?)
}

fn hex(digits: &str) -> Option<u64> {
    let plain = digits.len() == 16 && digits.bytes().all(|b| b.is_ascii_hexdigit());
    plain.then(|| u64::from_str_radix(digits, 16).ok()).flatten()
}

/// Encodes a snapshot as the content of a file.
pub fn encode(snapshot: &Snapshot) -> Vec<u8> {
    let (mut data, mut out) = (Vec::new(), Vec::new());
    message::put(&mut data, snapshot);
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
pub fn locate(bytes: &[u8]) -> Result<Snapshot, (u64, Error)> {
    let (mut crc, mut data, mut data_at): (u32, &[u8], u64) = (0, &[], 0);
    let mut fields = Fields::new(bytes);
    loop {
        let at = bytes.len() as u64 - fields.unread();
        match fields.next().transpose().map_err(|error| (at, error.into()))? {
            None => break,
            Some((1, Value::Varint(n))) => crc = n as u32,
            Some((2, Value::Bytes(bytes))) => (data, data_at) = (bytes, at),
            Some((number @ (1 | 2), value)) => {
                let field = if number == 1 { "Crc" } else { "Data" };
                let error = WireError::WrongWireType { wire_type: value.wire_type(), field };
                return Err((at, error.into()));
            }
            Some(_) => {}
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
