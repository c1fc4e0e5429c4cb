//! What a process keeps on disk besides its log: the database and snapshots.

pub mod database;
pub(crate) mod snapshot;
pub(crate) mod snapshot_load;
pub mod snapshot_transfer;

use super::{
    Applied, EtcdServer, Snapshots,
    maintenance::{compact::CompactionLoop, defrag::Defrag},
};
use crate::etcd::{raft::RawNode, wal::Wal};
use database::Commits;

/// The parts of a process that write its files. A snapshot, a compaction and a defragmentation all begin with a commit and have to
/// wait for each other, so they work on one value. It can't propose or apply an entry.
pub(crate) struct Storage<'a> {
    node: &'a mut RawNode,
    wal: &'a mut Wal,
    pub(super) applied: &'a mut Applied,
    snapshots: &'a mut Snapshots,
    commits: &'a mut Commits,
    pub(super) defrag: &'a mut Defrag,
    pub(super) compactions: &'a mut CompactionLoop,
}

impl EtcdServer {
    /// Lends out the parts that write files.
    pub(super) fn storage(&mut self) -> Storage<'_> {
        let EtcdServer { node, wal, applied, snapshots, commits, defrag, compactions, .. } = self;
        Storage { node, wal, applied, snapshots, commits, defrag, compactions }
    }
}
