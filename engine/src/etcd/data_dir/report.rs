//! The report on one member's files.

use super::{
    database::Database,
    gather::Files,
    log::Log,
    membership::Members,
    upgrade::{NextStart, release_of},
    verdict::{self, Start},
};
use crate::{
    base::{Index, Release, Term, Text, V3_5_16},
    etcd::{server::ClusterVersion, snap},
};

/// The content of a data directory, or of the files that are there.
#[derive(Clone, PartialEq, Debug)]
pub struct Report {
    /// Each file with its size in bytes.
    pub files: Vec<(String, u64)>,
    /// `None` if there is no database, and an error if it can't be read.
    pub database: Option<Result<Database, Text>>,
    /// `None` if there is no write-ahead log.
    pub log: Option<Log>,
    pub snapshots: Vec<SnapshotLine>,
    /// How a start would go. `None` if there is no log, or only a part of it.
    pub start: Option<Start>,
    /// The release here that's closest to the one that wrote the files.
    pub release: &'static Release,
    /// How the next minor version would start, if this one does.
    pub next_start: Option<NextStart>,
    /// Raft's members after the last entry that the database has applied, and after the last committed one. If etcd refuses to
    /// start, they're only known if the log is intact and has the whole history.
    pub members: Option<[Members; 2]>,
}

/// One `.snap` file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SnapshotLine {
    pub name: String,
    /// The term and the index of the last entry in the snapshot, or an error with the offset of the damage.
    pub at: Result<(Term, Index), Text>,
}

impl Report {
    pub fn read(files: &Files) -> Report {
        let database = files.get(snap::DB).map(|db| Database::read(db));
        let log = Log::read(files);
        let is_whole = log.as_ref().is_some_and(|log| log.is_whole);
        let (start, members) = match is_whole.then(|| verdict::judge(files, database.as_ref())) {
            Some(Ok((start, members))) => (Some(start), Some(members)),
            Some(Err(why)) => (Some(Start::Refused(why)), verdict::members_from_log(files)),
            None => (None, None),
        };
        let starts = matches!(start, Some(Start::Whole | Start::Repaired { .. }));
        let release = release_of(database.iter().flatten().next());
        let mut report = Report {
            files: files.iter().map(|(path, bytes)| (path.clone(), bytes.len() as u64)).collect(),
            next_start: None,
            members,
            start,
            release,
            database,
            log,
            snapshots: files.iter().filter_map(|(path, bytes)| snapshot(path, bytes)).collect(),
        };
        // a member of 3.6 in a cluster of 3.4 makes the others panic, although it starts
        if starts && report.version().is_some_and(|version| version >= ClusterVersion::V3_5) {
            report.next_start = NextStart::new(release, files);
        }
        report
    }

    /// Returns the message with which etcd 3.5 refuses to start if the files are from a later release.
    pub fn refusal_by_3_5(&self) -> Option<&'static str> {
        (self.version()? > V3_5_16.cluster_version)
            .then_some("invalid downgrade; server version is lower than determined cluster version")
    }

    /// Returns true if only the database keeps etcd from starting, and the log can rebuild it.
    pub(super) fn can_rebuild(&self) -> bool {
        matches!(self.start, Some(Start::Refused(_))) && self.members.is_some()
    }

    /// The number of committed log entries that the database hasn't applied yet. A start applies them.
    pub fn replayed(&self) -> Option<u64> {
        Some(self.log.as_ref()?.commit.saturating_sub(self.readable()?.consistent.0))
    }
}

fn snapshot(path: &str, bytes: &[u8]) -> Option<SnapshotLine> {
    let name = path.strip_prefix(snap::DIR)?;
    snap::parse_name(name)?;
    let at = snap::locate(bytes).map(|found| (found.metadata.term, found.metadata.index));
    let at = at.map_err(|(byte, error)| text!("byte {}: {}", byte, error.to_string()));
    Some(SnapshotLine { name: name.into(), at })
}
