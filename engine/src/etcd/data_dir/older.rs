//! Converts a data directory for an older server. etcd 3.4 exits at startup if the cluster's version is above its own
//! (`cluster.go`, `mustDetectDowngrade`), so after going back from 3.5 an operator has a data directory that 3.4 can't open.
//!
//! The version is stored in three places: in the database, in the etcd 2 tree that each `.snap` file carries, and in the log
//! entries with which the leader set it. The conversion lowers it in all of them. etcd 3.4 also exits at an entry whose request
//! it doesn't know (`apply.go`, `not implemented`). Such entries become empty, which is safe because they don't change anything
//! that 3.4 stores. Keys, revisions, leases, members and the indexes of entries stay the same.

use super::gather::Files;
use crate::{
    base::{Bytes, encoding::wire::Fields},
    etcd::{
        backend::{Backend, Bucket, split_sum},
        raft::message::Entry,
        server::{ClusterChange, ClusterRequest, ClusterVersion, v2_store_with_version},
        snap, wal,
    },
};
use std::fmt;

/// The error for a file that is damaged, or that contains something an older server doesn't support.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NotForOlder {
    /// The file's path in the data directory.
    pub path: String,
    pub reason: String,
}

impl fmt::Display for NotForOlder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.path, self.reason)
    }
}

impl std::error::Error for NotForOlder {}

/// Returns the files of a member's data directory so that etcd 3.4 starts from them. Files that aren't etcd's stay unchanged.
///
/// # Errors
/// [`NotForOlder`] for the first file that can't be read.
pub fn for_3_4(files: &Files) -> Result<Files, NotForOlder> {
    let mut log = wal::rewrite(files, entry)
        .map_err(|(path, error)| NotForOlder { path, reason: error.to_string() })?;
    let mut older = Files::new();
    for (path, bytes) in files {
        let name = path.strip_prefix(snap::DIR).unwrap_or_default();
        let changed = match log.remove(path) {
            Some(segment) => Ok(segment),
            None if snap::parse_name(name).is_some() => snapshot(bytes),
            None if path == snap::DB || snap::parse_db_name(name).is_some() => database(bytes),
            None => Ok(bytes.clone()),
        };
        let changed = changed.map_err(|reason| NotForOlder { path: path.clone(), reason });
        older.insert(path.clone(), changed?);
    }
    Ok(older)
}

/// Returns the new data of an entry that sets the version, or that an older server doesn't know. `None` if the entry can stay.
fn entry(entry: &Entry) -> Option<Bytes> {
    if Fields::new(&entry.data).flatten().any(|(number, _)| NEWER.contains(&number)) {
        return Some(Bytes::new());
    }
    let request = ClusterRequest::decode(&entry.data).ok().flatten()?;
    let is_newer = matches!(request.change, ClusterChange::Version(version) if version > OLDER);
    is_newer.then(|| ClusterRequest { change: ClusterChange::Version(OLDER), ..request }.encode())
}

fn snapshot(file: &[u8]) -> Result<Vec<u8>, String> {
    // a member that is killed while it writes a snapshot leaves an empty file, which etcd puts aside at its start
    if file.is_empty() {
        return Ok(Vec::new());
    }
    let mut snapshot = snap::decode(file).map_err(|error| error.to_string())?;
    let tree = str::from_utf8(&snapshot.data).map_err(|error| error.to_string())?;
    let Some(lower) = v2_store_with_version(tree, |version| version.min(OLDER)) else {
        return Ok(file.to_vec());
    };
    snapshot.data = lower.into_bytes().into();
    Ok(snap::encode(&snapshot))
}

/// Sets the version with one more transaction in the file.
fn database(file: &[u8]) -> Result<Vec<u8>, String> {
    let (file, _) = split_sum(file);
    let mut backend = Backend::open(file).map_err(|error| error.to_string())?;
    let version = backend.get(Bucket::Cluster, VERSION_KEY);
    let version = version.and_then(|text| ClusterVersion::from_semver(str::from_utf8(text).ok()?));
    let mut out = file.to_vec();
    if version.is_none_or(|version| version <= OLDER) {
        return Ok(out);
    }
    backend.put(Bucket::Cluster, VERSION_KEY.into(), OLDER.semver().into_bytes().into());
    let written = backend.commit().into_iter();
    for (offset, data) in written.flat_map(|written| [written.pages, vec![written.meta]].concat()) {
        let end = offset as usize + data.len();
        out.resize(out.len().max(end), 0);
        out[offset as usize..end].copy_from_slice(&data);
    }
    Ok(out)
}

/// The version of the older server.
const OLDER: ClusterVersion = ClusterVersion { major: 3, minor: 4 };
/// Fields of `InternalRaftRequest` that came with 3.5: the question whether there are users, the cluster's version and a member's
/// name as a newer leader sets them (3.4 sets both again when it starts), and the permission to downgrade.
const NEWER: [u32; 4] = [1013, 1300, 1301, 1302];
const VERSION_KEY: &[u8] = b"clusterVersion";

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{V3_5_16, encoding::wire::put_bytes};

    #[test]
    fn a_snapshot_that_was_never_written_stays_as_it_is() {
        assert_eq!(snapshot(b""), Ok(Vec::new()));
    }

    #[test]
    fn only_data_unknown_to_an_older_server_is_changed() {
        let changed = |data: &[u8]| entry(&Entry { data: data.into(), ..Entry::default() });
        let mut newer = vec![0xa2, 6, 2, 8, 7];
        put_bytes(&mut newer, 1013, b"");
        assert_eq!(changed(&newer), Some(Bytes::new()));
        let mut value = vec![0xa2, 6, 2, 8, 7];
        put_bytes(&mut value, 4, &newer);
        assert_eq!(changed(&value), None, "it stands in somebody's value");
        let set = |version| {
            ClusterRequest { id: 7, change: ClusterChange::Version(version), is_v2: true }.encode()
        };
        assert_eq!(changed(&set(V3_5_16.cluster_version)), Some(set(OLDER)));
        assert_eq!(changed(&set(ClusterVersion::LEAST)), None);
    }
}
