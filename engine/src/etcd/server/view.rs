//! The parts of a member's state that others may read: the simulator, the observers and the page.

use super::{
    AuthStore, Cluster, EtcdServer, Forwarded, Quota, Snapshots, maintenance::defrag::Defrag,
    raft_loop::InFsync, read::Reads, storage::database::Commits, watch::Watches,
};
use crate::{
    base::{Index, NONE, NodeId, Release, Term},
    etcd::{
        lease::Lessor,
        mvcc::Store,
        raft::{RawNode, Role},
        wal::Wal,
    },
};
use std::collections::BTreeMap;

impl EtcdServer {
    /// `--quota-backend-bytes`
    pub(crate) fn quota(&self) -> Quota {
        self.applied.quota
    }

    /// Returns the release of etcd that this process runs.
    pub(crate) fn release(&self) -> &'static Release {
        self.release
    }

    /// Returns the index of the entry that created a revision of the store. It's unknown for revisions that were already in the
    /// database when this process loaded it, and for those that were compacted long ago.
    pub fn index_of_revision(&self, revision: i64) -> Option<Index> {
        self.applied.index_of_revision(revision)
    }

    /// Returns the last revision that the database file has. Later ones are in the batch, or are being written.
    pub fn revision_in_file(&self) -> i64 {
        let written = self.commits.committed.max(self.consistent_index());
        let is_later = |revision: &i64| self.index_of_revision(*revision) > Some(written);
        // the batch is committed after 10 000 changes at the latest, so this is a short way
        (1..=self.store().revision()).rev().find(|revision| !is_later(revision)).unwrap_or(1)
    }

    /// Returns the cluster's ID.
    pub fn cluster_id(&self) -> u64 {
        self.cluster_id
    }

    /// Returns this member's ID.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// Returns true if this member is the leader, as far as it knows.
    pub fn is_leader(&self) -> bool {
        self.node.raft.role == Role::Leader
    }

    /// Returns the raft node.
    pub fn raft(&self) -> &RawNode {
        &self.node
    }

    /// Returns the raft node, so that tests of the observers can tamper with it.
    #[cfg(test)]
    pub(crate) fn raft_mut(&mut self) -> &mut RawNode {
        &mut self.node
    }

    /// Returns the key-value store, so that tests of the observers can tamper with it.
    #[cfg(test)]
    pub(crate) fn store_mut(&mut self) -> &mut Store {
        &mut self.applied.store
    }

    /// Pretends that the entries up to `index` were applied.
    #[cfg(test)]
    pub(crate) fn set_applied(&mut self, index: Index) {
        self.applied.index = index;
    }

    /// The write-ahead log.
    pub fn wal(&self) -> &Wal {
        &self.wal
    }

    /// The key-value store.
    pub fn store(&self) -> &Store {
        &self.applied.store
    }

    /// Returns the lessor.
    pub fn lessor(&self) -> &Lessor {
        &self.applied.lessor
    }

    /// Returns the index of the last applied entry.
    pub fn applied(&self) -> Index {
        self.applied.index
    }

    /// Returns the consistent index of the database when this process loaded it. The database already contains the effects of all
    /// entries up to this index.
    pub fn consistent_index(&self) -> Index {
        self.applied.consistent.index
    }

    /// Returns the current term.
    pub fn term(&self) -> Term {
        self.node.raft.term
    }

    /// Returns the leader, as far as this member knows.
    pub fn leader(&self) -> Option<NodeId> {
        Some(self.node.raft.lead).filter(|id| *id != NONE)
    }

    /// Returns the `Ready` whose fsync is under way.
    pub fn in_fsync(&self) -> Option<&InFsync> {
        self.in_fsync.as_ref()
    }

    /// Returns the last index that this process knows to be on its disk.
    pub fn stable_index(&self) -> Index {
        self.node.raft.raft_log.stable_index()
    }

    /// Returns the requests that are waiting for another member's answer, by request ID.
    pub(crate) fn forwards(&self) -> &BTreeMap<u64, Forwarded> {
        self.forwards.all()
    }

    /// Returns the cluster's members, as of the last entry that this member has applied.
    pub fn cluster(&self) -> &Cluster {
        &self.applied.cluster
    }

    /// Returns all watch streams of this member.
    pub fn watches(&self) -> &Watches {
        &self.watches
    }

    /// Returns the reads that are waiting.
    pub fn reads(&self) -> &Reads {
        &self.reads
    }

    /// Returns the users and roles, as of the last entry that this member has applied.
    pub fn auth_store(&self) -> AuthStore<'_> {
        self.applied.users()
    }

    /// Returns the state of defragmentations.
    pub fn defrag(&self) -> &Defrag {
        &self.defrag
    }

    /// Returns the transactions that are being written to the disk.
    pub fn commits(&self) -> &Commits {
        &self.commits
    }

    /// Returns the state of this process's snapshots.
    pub fn snapshots(&self) -> &Snapshots {
        &self.snapshots
    }

    /// Returns true while an fsync is under way.
    pub(crate) fn is_writing(&self) -> bool {
        self.in_fsync.is_some()
            || self.snapshots.saving.is_some()
            || self.snapshots.transfers.is_receiving()
    }
}
