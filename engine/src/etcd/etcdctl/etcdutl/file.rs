//! `snapshot save` and `snapshot status`, after `etcdctl/ctlv3/command/snapshot_command.go` and
//! `etcdutl/snapshot/v3_snapshot.go`. The first saves a member's database to a file on the client's machine, the
//! second describes such a file.

use super::{
    DatabaseTask,
    restore::{RestoreTask, deprecated},
};
use crate::{
    base::{
        Release,
        encoding::json::{Object, quote},
        quote::lossy,
        release::ClusterVersion,
    },
    etcd::{
        backend::{Backend, Bucket, SnapshotStatus, snapshot_status},
        etcdctl::{
            ArgError, Printed, Show, ShowError, Stream, Words,
            exit::EXIT_ERROR,
            print::cluster::{in_format, size, some_fields},
        },
        mvcc::{KeyValue, Revision},
        server::membership::rows,
    },
};
use std::collections::BTreeSet;

/// What a command does with a file on the client's machine.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum FileTask {
    /// `snapshot save`: writes the database that a member sends to this file.
    Save(String),
    /// `snapshot status`: describes this file, after a notice if etcdctl is asked instead of etcdutl. No member is asked.
    Status { path: String, notice: String },
    /// `snapshot restore`: creates a data directory from the file. No member is asked.
    Restore(Box<RestoreTask>),
    /// The other commands of etcdutl, which open the file as a database and change it. No member is asked.
    Database(Box<DatabaseTask>),
}

impl FileTask {
    /// Returns the file's name.
    pub fn path(&self) -> &str {
        match self {
            FileTask::Save(path) | FileTask::Status { path, .. } => path,
            FileTask::Restore(task) => &task.path,
            FileTask::Database(task) => &task.path,
        }
    }
}

pub(crate) fn save(release: &Release, words: &Words) -> Result<FileTask, ArgError> {
    let name = if release.etcdctl_reads_files() { "" } else { " <filename>" };
    Ok(FileTask::Save(lossy(words.only(&format!("snapshot save expects one argument{name}"))?.0)))
}

pub(crate) fn status(command: &str, words: &Words) -> Result<FileTask, ArgError> {
    let notice = deprecated(command);
    let path = words.only("snapshot status requires exactly one argument");
    let path = lossy(path.map_err(|error| error.before(notice.clone()))?.0);
    Ok(FileTask::Status { path, notice })
}

/// Returns what `snapshot status` prints after `notice`. `file` is the file's content, or `None` if it doesn't exist.
pub(crate) fn describe(show: Show, notice: &str, path: &str, file: Option<&[u8]>) -> Printed {
    let mut printed = Printed::default();
    printed.put(Stream::Err, notice.to_string());
    let failed = |message| Err(ShowError::new(EXIT_ERROR, message));
    printed.show(match file.map(|file| (snapshot_status(file), file)) {
        None => failed(missing(path)),
        Some((Err(error), file)) => {
            failed(too_small(show.release, file).unwrap_or(error.to_string()))
        }
        Some((Ok(status), file)) => status_text(show, &status, file),
    });
    printed
}

/// Returns bbolt's error for a file that has no room for two pages, such as a `.snap` file. Up to 2 KiB, bbolt would say
/// "invalid database", but only our `.snap` files are that small, and never real ones.
pub(super) fn too_small(release: &Release, file: &[u8]) -> Option<String> {
    Some(match file.len() {
        8192.. => return None,
        len if release.has_etcdutl_of_3_6() => format!("file size too small {len}"),
        _ => "file size too small".into(),
    })
}

/// Returns Go's error for a file that doesn't exist.
pub(crate) fn missing(path: &str) -> String {
    format!("stat {path}: no such file or directory")
}

fn status_text(show: Show, status: &SnapshotStatus, file: &[u8]) -> Result<String, ShowError> {
    let SnapshotStatus { hash, revision, mut total_key, total_size } = *status;
    let mut version = None;
    if show.release.has_etcdutl_of_3_6() {
        let backend = Backend::decode(file).unwrap_or_default();
        total_key = count_keys(&backend);
        // a database of 3.5 names no version
        let named = Some(rows::storage_version(&backend)).filter(|it| *it > ClusterVersion::V3_5);
        version = Some(named.map(ClusterVersion::semver).unwrap_or_default());
    }
    let cells =
        [format!("{hash:x}"), revision.to_string(), total_key.to_string(), size(total_size as i64)];
    let mut json = Object::default();
    json.number("hash", hash);
    json.raw("revision", &revision.to_string());
    json.raw("totalKey", &total_key.to_string());
    json.number("totalSize", total_size);
    version.iter().for_each(|version| json.raw("version", &quote(version)));
    let fields = some_fields(&[
        (true, "Hash", hash.to_string()),
        (true, "Revision", revision.to_string()),
        (true, "Keys", total_key.to_string()),
        (true, "Size", total_size.to_string()),
        (version.is_some(), "Version", version.clone().unwrap_or_default()),
    ]);
    let head = format!(
        "hash,revision,total keys,total size{}",
        if version.is_some() { ",version" } else { "" }
    );
    in_format(show, &head, &[cells.into_iter().chain(version).collect()], fields, json.finish())
}

/// Counts the keys that aren't deleted at the last revision.
fn count_keys(backend: &Backend) -> u64 {
    let mut keys = BTreeSet::new();
    for (at, row) in backend.rows(Bucket::Key) {
        let Ok(KeyValue { key, .. }) = KeyValue::decode(row) else { continue };
        match Revision::of_row_key(at) {
            Some((_, true)) => keys.remove(&key),
            _ => keys.insert(key),
        };
    }
    keys.len() as u64
}
