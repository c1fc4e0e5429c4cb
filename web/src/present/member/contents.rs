//! What's on the map at one moment, and how the states before and after a moment are mixed for a step within it.

use super::{
    Capacity, Plan, Stopped,
    log::{self, Entry, Lease, Peer, Segment, Snapshot},
    store::{self, KeyRow, Received, Rows, WatcherGroup},
};
use crate::present::cluster::frame::Role;
use engine::{
    base::{Index, Term, Time},
    etcd::{
        backend::{Bucket, schema},
        mvcc::Store,
        server::EtcdServer,
        snap,
    },
    lab::insight::member_log::MemberLog,
    sim::World,
};

/// The contents of one member, in the columns and rows of a [`Plan`].
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Contents {
    pub role: Role,
    pub term: Term,
    pub peers: Vec<Peer>,
    /// The number of waiting requests, and the oldest one.
    pub requests: (usize, Option<String>),
    /// The first and the last entry in memory, and the entry in each column.
    pub log: (Index, Index, Vec<Option<Entry>>),
    pub committed: Index,
    pub applied: Index,
    /// The number of leases, and those that are shown.
    pub leases: (usize, Vec<Lease>),
    /// The last entry that is written to the WAL, and the entry in each column.
    pub wal: (Index, Vec<Option<Entry>>),
    /// The last entry that is on disk.
    pub synced: Index,
    pub segments: Vec<Segment>,
    /// The segments with lower numbers are released.
    pub locked: u64,
    pub segment_bytes: u64,
    pub snapshot: Option<Snapshot>,
    /// 0 if there's no store in memory.
    pub revision: i64,
    pub compacted: i64,
    /// The number of keys in the key index, and those that are shown.
    pub keys: (usize, Vec<KeyRow>),
    pub batch: Vec<Rows>,
    pub rows: Vec<Rows>,
    /// The pages of the database, and how many of them are free.
    pub pages: Option<(u64, u64)>,
    /// The last entry that the database file has, and its number of leases.
    pub stored: Option<(Index, usize)>,
    /// Synced, unsynced, victims.
    pub watchers: [WatcherGroup; 3],
    /// The responses that wait for the followed client, or else the most that wait for one of the shown ones.
    pub buffered: usize,
    pub received: Vec<Received>,
    /// The keys as they were before a compaction that has just trimmed them.
    pub trimmed: Vec<KeyRow>,
    /// The member is down, and this part of its disk is damaged or too large to be read: the WAL, the database.
    pub unread: (bool, bool),
}

/// The parts of [`Contents`] that a step can change by themselves.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Facet {
    Peers,
    Log,
    Committed,
    Applied,
    Leases,
    Wal,
    Segments,
    Locks,
    Revision,
    Compacted,
    Keys,
    Batch,
    Rows,
    Watchers,
    Buffer,
    Received,
}

impl Contents {
    /// Reads a member at the time `now`. With `until`, the store is shown only up to that revision.
    pub fn read(
        world: &World,
        now: Time,
        plan: &Plan,
        stopped: Option<&Stopped>,
        capacity: Capacity,
        until: Option<i64>,
    ) -> Contents {
        let mut contents = Contents { peers: log::peers(world, plan), ..Contents::default() };
        let Some(machine) = world.machine(plan.member) else { return contents };
        (contents.segments, contents.snapshot) = (log::segments(machine), log::snapshot(machine));
        contents.segment_bytes = world.scenario().segment_bytes;
        if let Some(server) = &machine.server {
            contents.read_log(world, server, plan);
            contents.read_store(server, plan, until);
            contents.leases =
                (server.lessor().len(), log::leases(server, machine.clock(now), plan));
            contents.received = store::received(world, server, plan, capacity.peers / 2);
        } else if let Some(Stopped { log, store }) = stopped {
            (contents.wal, contents.synced) =
                ((log.last(), log::entries(world, log, plan)), log.last());
            let has_files = (machine.has_log(), machine.disk.exists(snap::DB));
            contents.unread =
                (has_files.0 && matches!(log, MemberLog::Unread), has_files.1 && store.is_none());
            if let Some(store) = store {
                let index = schema::consistent_index(store.backend()).0;
                contents.read_file(store, store.revision(), index, plan);
            }
        }
        contents
    }

    fn read_log(&mut self, world: &World, server: &EtcdServer, plan: &Plan) {
        let (log, wal) = (MemberLog::Live(server), server.wal());
        let entries = log::entries(world, &log, plan);
        (self.role, self.term) = (Role::from_raft(server.raft().raft.role), server.term());
        self.requests = log::requests(world, server);
        (self.committed, self.applied) = (log.committed(), server.applied());
        (self.wal, self.synced) = ((wal.last_index(), entries.clone()), server.stable_index());
        self.log = (log.first(), log.last(), entries);
        self.locked = wal.segments().iter().find(|it| it.locked).map_or(0, |it| it.seq);
    }

    fn read_store(&mut self, server: &EtcdServer, plan: &Plan, until: Option<i64>) {
        let (store, in_file) = (server.store(), server.revision_in_file());
        self.revision = store.revision().min(until.unwrap_or(i64::MAX));
        self.keys = (store.tree().len(), store::keys(store, self.revision, plan));
        self.batch = store::rows(store, in_file, self.revision, plan);
        self.watchers = store::watchers(server, plan);
        let fullest = self.watchers.iter().max_by_key(|group| (group.is_mine, group.buffered));
        self.buffered = fullest.map_or(0, |group| group.buffered);
        let index = server.commits().committed.max(server.consistent_index());
        self.read_file(store, in_file, index, plan);
        if let Some((_, leases)) =
            self.stored.as_mut().filter(|it| it.1 > 0 || plan.focus.lease.is_some())
        {
            *leases = leases.saturating_add_signed(-log::granted_after(server, index));
        }
    }

    fn read_file(&mut self, store: &Store, revision: i64, index: Index, plan: &Plan) {
        let backend = store.backend();
        self.compacted = store.compact_revision();
        self.rows = store::rows(store, 0, revision, plan);
        store::count_large_fold(store, &mut self.rows, &self.batch);
        self.pages = backend.file().map(|db| (db.page_count(), db.freelist().all().len() as u64));
        self.stored = Some((index, backend.count(Bucket::Lease)));
    }

    /// Puts one facet back to how it was before the moment, because a later step of the moment changes it.
    pub fn take_back(&mut self, facet: Facet, before: &Contents) {
        match facet {
            Facet::Peers => self.peers.clone_from(&before.peers),
            Facet::Log => self.log.clone_from(&before.log),
            Facet::Committed => self.committed = before.committed,
            Facet::Applied => self.applied = before.applied,
            Facet::Leases => self.leases.clone_from(&before.leases),
            Facet::Wal => (self.wal, self.synced) = (before.wal.clone(), before.synced),
            Facet::Segments => self.segments.clone_from(&before.segments),
            Facet::Locks => self.locked = before.locked,
            Facet::Revision => self.revision = before.revision,
            Facet::Compacted => self.compacted = before.compacted,
            Facet::Keys => self.keys.clone_from(&before.keys),
            Facet::Batch => self.batch.clone_from(&before.batch),
            Facet::Rows => (self.rows, self.pages) = (before.rows.clone(), before.pages),
            Facet::Watchers => self.watchers.clone_from(&before.watchers),
            Facet::Buffer => self.buffered = before.buffered,
            Facet::Received => self.received.clone_from(&before.received),
        }
    }
}
