//! What a command has done that only works on files, such as `etcdutl snapshot restore`.

use engine::{etcd::etcdctl::FileTask, sim::Action};

/// A command that has succeeded without asking any member.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Offline {
    /// It has written a data directory, from which no member has started yet.
    Restored { dir: String },
    /// It has read or rewritten a database's file.
    Opened { path: String },
}

impl Offline {
    /// Returns `None` if the action is anything else.
    pub(super) fn of(action: &Action) -> Option<Offline> {
        let Action::Call { call, .. } = action else { return None };
        match call.file.as_ref()? {
            FileTask::Save(_) => None,
            FileTask::Restore(task) => Some(Offline::Restored { dir: task.data_dir() }),
            task @ (FileTask::Status { .. } | FileTask::Database(_)) => {
                Some(Offline::Opened { path: task.path().into() })
            }
        }
    }
}
