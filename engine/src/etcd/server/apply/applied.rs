//! The state that a process has built from the log so far: the keys, the members, and the index of the last applied entry.
//!
//! All of it follows from the entries up to [`Applied::index`] alone. So two processes that have applied the same entries have
//! the same state, and a snapshot is a copy of it. After `etcdserver/server.go`, `setAppliedIndex` and `applySnapshot`, and
//! `server/storage/schema`.

use super::{
    Applier, Reasons,
    chain::{CHAIN, Gates, Links},
    quota::Quota,
};
use crate::{
    base::{Bytes, Index, NodeId, Release, SharedVec, Sink, Term, Time},
    etcd::{
        backend::{Backend, schema},
        lease::{Lessor, LessorConfig},
        mvcc::{self, Event, Store},
        raft::{ConfState, Snapshot},
        server::{
            AuthInfo, Cluster, ClusterVersion, Cx, Failure, Fatal, InternalRaftRequest, Response,
            ResponseHeader, auth::Tokens, membership::v2store,
        },
    },
};

/// The entries of this many revisions stay known after a compaction: two full batches, which may not be in the file yet.
const RECENT_REVISIONS: i64 = 20_000;

/// An entry's place in the log.
#[derive(Clone, Copy, Default, Hash, Debug)]
pub(crate) struct Position {
    pub index: Index,
    pub term: Term,
}

/// The state that results from the applied entries.
#[derive(Clone, Default, Hash, Debug)]
pub(crate) struct Applied {
    pub store: Store,
    /// The leases. Their remaining time isn't in the log, because only the leader keeps it.
    pub lessor: Lessor,
    /// The members in memory. [`crate::etcd::server::membership::member_stores`] says where else they are.
    pub cluster: Cluster,
    /// The v2 store of 3.6. In 3.5 it's the same as `cluster`, and 3.7 has none.
    pub v2: Option<Cluster>,
    /// `--max-learners`
    pub max_learners: u64,
    /// The tokens of users. They're only in memory, so a restart or a snapshot doesn't bring them back.
    pub tokens: Tokens,
    pub(super) links: Links,
    pub quota: Quota,
    /// The last applied entry, and its term.
    pub index: Index,
    pub term: Term,
    /// The last entry that this process applied itself, as it reports them. A snapshot doesn't count (etcd
    /// `setAppliedIndex`, `setTerm`).
    pub reported: Position,
    /// The last entry whose effect was already in the database when this process loaded it. Entries up to here
    /// aren't applied to the database again.
    pub consistent: Position,
    /// The index of the entry that created each revision, starting at `first_revision`.
    revisions: SharedVec<Index>,
    first_revision: i64,
}

impl Applied {
    /// Creates the state before any entry is applied.
    pub(crate) fn new(store: Store, leases: LessorConfig, quota: Quota) -> Applied {
        let (lessor, first_revision) = (Lessor::new(leases), FIRST_REVISION);
        Applied { store, lessor, max_learners: 1, quota, first_revision, ..Applied::default() }
    }

    /// Applies the request of the entry at `index`. If this creates a revision, the index is remembered for it.
    pub(crate) fn apply(
        &mut self,
        cx: &Cx<'_>,
        (index, InternalRaftRequest { request, sender, .. }): (Index, &InternalRaftRequest),
        need_result: bool,
        reasons: &mut Reasons,
    ) -> (Result<Response, Failure>, Gates, Vec<Event>) {
        let before = self.store.revision();
        let mut applier =
            Applier { need_result, index, sender, ..self.applier(cx.release, cx.clock, reasons) };
        let result = CHAIN.apply(&mut applier, request);
        let Applier { gates, events, .. } = applier;
        if self.store.revision() > before {
            self.revisions.push(index);
            // Without this, a cluster that runs for days would grow with each write, even if it's compacted.
            let oldest = self.store.compact_revision().min(before - RECENT_REVISIONS);
            if let Ok(unused) = usize::try_from(oldest - self.first_revision) {
                self.first_revision += self.revisions.drop_front(unused) as i64;
            }
        }
        (result, gates, events)
    }

    /// Returns an applier for a request whose result is needed.
    pub(crate) fn applier<'a>(
        &'a mut self,
        release: &'a Release,
        clock: Time,
        reasons: &'a mut Reasons,
    ) -> Applier<'a> {
        static NO_SENDER: AuthInfo = AuthInfo { username: String::new(), revision: 0 };
        Applier {
            store: &mut self.store,
            lessor: &mut self.lessor,
            release,
            clock,
            need_result: true,
            index: self.index,
            sender: &NO_SENDER,
            tokens: &mut self.tokens,
            links: &mut self.links,
            quota: self.quota,
            keeps_checkpoints: self.cluster.version() > Some(ClusterVersion::V3_5),
            gates: Gates::default(),
            reasons,
            events: Vec::new(),
        }
    }

    /// Returns a response header with the store's revision.
    pub(crate) fn header(&self) -> ResponseHeader {
        ResponseHeader::at(self.store.revision())
    }

    /// Returns the index of the entry that created a revision of the store. It's unknown for revisions that were already in the
    /// database when this process loaded it, and for those that were compacted long ago.
    pub(crate) fn index_of_revision(&self, revision: i64) -> Option<Index> {
        let at = usize::try_from(revision.checked_sub(self.first_revision)?).ok()?;
        self.revisions.get(at).copied()
    }

    /// Replaces the store and the leases with the content of a database.
    pub(crate) fn restore_store(
        &mut self,
        (backend, release): (Backend, &Release),
        clock: Time,
        trace: &mut Sink<mvcc::Trace>,
    ) -> Result<(), Fatal> {
        let (index, term) = schema::consistent_index(&backend);
        self.consistent = Position { index, term };
        self.links = Links::restored(&backend);
        let store = Store::restore_traced(backend, release, trace);
        let mut store = store.map_err(|error| Fatal::Backend(error.to_string()))?;
        store.keep_hashes_of(&self.store);
        let config = self.lessor.config();
        let lessor = Lessor::recover(config, store.backend(), store.leased_keys(), clock);
        self.lessor = lessor.map_err(|error| Fatal::Backend(error.to_string()))?;
        // No file says which entries created the revisions up to here.
        self.first_revision = store.revision() + 1;
        self.revisions = SharedVec::new();
        self.store = store;
        Ok(())
    }

    /// Saves the applied index and the configuration in the same transaction as the changes themselves (etcd
    /// `OnPreCommitUnsafe`).
    pub(crate) fn save_progress(&mut self, conf: &ConfState) {
        // After a restart, entries that are already in the database come again. Until they have all passed, the database's own
        // index is newer.
        if self.index < self.consistent.index {
            return;
        }
        let backend = self.store.backend_mut();
        schema::set_consistent_index(backend, self.index, self.term);
        schema::set_conf_state(backend, conf);
    }

    /// Returns the members in the format of etcd 2's store. While 3.6 replays its log, its rows are ahead of the applied entry.
    pub(crate) fn v2_store(&self) -> Bytes {
        let replayed = self.v2.as_ref().filter(|_| self.index < self.consistent.index);
        let cluster = replayed.unwrap_or(&self.cluster);
        let (removed, version): (Vec<NodeId>, _) =
            (cluster.removed().collect(), self.cluster.version());
        Bytes::from(&*v2store::save(cluster.members(), &removed, version, self.index))
    }
}

/// Reads the v2 store in a snapshot, if this release has one.
///
/// # Errors
/// [`Fatal::Backend`] if the snapshot can't be read.
pub(crate) fn cluster_of(release: &Release, snapshot: &Snapshot) -> Result<Cluster, Fatal> {
    if !release.has_v2_store() {
        return Ok(Cluster::default());
    }
    let Some(v2store::Loaded { members, removed, version }) = v2store::load(&snapshot.data) else {
        return Err(Fatal::Backend("failed to recover v2store from snapshot".into()));
    };
    Ok(Cluster::from_members(members, removed, version))
}

/// The revision that the first write creates. A new store is at revision 1.
const FIRST_REVISION: i64 = 2;
