//! `snapshot save` and `snapshot status`, after `etcdctl/ctlv3/command/snapshot_command.go` and
//! `etcdutl/snapshot/v3_snapshot.go`. The first saves a member's database to a file on the client's machine, the
//! second describes such a file.

use super::call::{Call, Format};
use super::exit::EXIT_ERROR;
use super::flags::{ArgError, Words};
use super::print::ShowError;
use super::print_cluster::{in_format, size};
use super::printed::{Printed, Stream};
use super::restore::{RestoreTask, deprecated};
use crate::backend::{SnapshotStatus, snapshot_status};
use crate::base::json::Object;
use crate::base::quote::lossy;

/// What a command does with a file on the client's machine.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum FileTask {
    /// `snapshot save`: writes the database that a member sends to this file.
    Save(String),
    /// `snapshot status`: describes this file. No member is asked.
    Status(String),
    /// `snapshot restore`: creates a data directory from the file. No member is asked.
    Restore(Box<RestoreTask>),
}

impl FileTask {
    /// Returns the file's name.
    pub fn path(&self) -> &str {
        match self {
            FileTask::Save(path) | FileTask::Status(path) => path,
            FileTask::Restore(task) => &task.path,
        }
    }
}

pub(super) fn save(words: &Words) -> Result<FileTask, ArgError> {
    Ok(FileTask::Save(lossy(words.only("snapshot save expects one argument")?.0)))
}

pub(super) fn status(words: &Words) -> Result<FileTask, ArgError> {
    let path = words.only("snapshot status requires exactly one argument");
    Ok(FileTask::Status(lossy(path.map_err(|error| error.before(deprecated("status")))?.0)))
}

impl Call {
    /// Returns what `snapshot status` prints for a file. `file` is the file's content, or `None` if it doesn't exist.
    pub fn tell_file(&self, path: &str, file: Option<&[u8]>) -> Printed {
        let mut printed = Printed::default();
        printed.put(Stream::Err, deprecated("status"));
        let failed = |message| Err(ShowError::new(EXIT_ERROR, message));
        printed.show(match file.map(snapshot_status) {
            None => failed(format!("stat {path}: no such file or directory")),
            Some(Err(error)) => failed(error.to_string()),
            Some(Ok(status)) => status_text(self.show.format, &status),
        });
        printed
    }
}

fn status_text(format: Format, status: &SnapshotStatus) -> Result<String, ShowError> {
    let SnapshotStatus { hash, revision, total_key, total_size } = *status;
    let cells =
        [format!("{hash:x}"), revision.to_string(), total_key.to_string(), size(total_size as i64)];
    let mut json = Object::default();
    json.number("hash", hash);
    json.number("revision", revision);
    json.number("totalKey", total_key);
    json.number("totalSize", total_size);
    let fields = format!(
        "\"Hash\" : {hash}\n\"Revision\" : {revision}\n\"Keys\" : {total_key}\n\"Size\" : {total_size}\n"
    );
    let head = ["hash", "revision", "total keys", "total size"];
    in_format(format, head, &[cells], fields, json.finish())
}
