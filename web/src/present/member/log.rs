//! Reads the left half of the map: the logs of all members, waiting requests, leases, and the files of the WAL.

use super::{Label, Plan, label};
use crate::present::{
    cluster::{frame::Standing, members::standing},
    entry,
};
use engine::{
    base::{self, Index, MachineId, Term, Time},
    etcd::{
        raft::MessageType,
        server::{EntryData, EtcdServer, Request, api::codec::written_id},
        snap, wal,
    },
    lab::insight::member_log::MemberLog,
    sim::{Body, Machine, World},
};

/// An entry in one column. For a fold, it's the last entry that the log has there.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Entry {
    pub term: Term,
    pub label: Label,
    /// It's the entry that is followed.
    pub is_mine: bool,
}

/// Returns the entry of each column.
pub(super) fn entries(world: &World, log: &MemberLog<'_>, plan: &Plan) -> Vec<Option<Entry>> {
    let names = world.names();
    let entries = plan.entries.iter().map(|column| {
        let index = (column.to as Index).min(log.last());
        let entry = log.entry(index).filter(|_| column.has(index as i64))?;
        let is_mine = column.is(plan.focus.index.map(|index| index as i64))
            && plan.focus.request_id.is_none_or(|id| written_id(entry) == Some(id));
        Some(Entry { term: entry.term, label: Label::of_entry(&names, entry), is_mine })
    });
    entries.collect()
}

/// Another member's log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Peer {
    pub id: MachineId,
    pub term: Term,
    pub is_leader: bool,
    /// No message passes between this member and the opened one.
    pub is_cut_off: bool,
    /// One for each column. `None` if the member isn't running.
    pub slots: Option<Vec<Slot>>,
}

/// What another member's log has in one column.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Slot {
    Empty,
    /// The entry is on its way, or isn't on disk yet.
    Coming(Term),
    Stored(Term),
    Committed(Term),
    /// The log was cut here.
    Gone,
}

pub(super) fn peers(world: &World, plan: &Plan) -> Vec<Peer> {
    let me = base::Peer::Member(plan.member);
    let others = world.machines().filter(|machine| machine.id != plan.member);
    let others = others.filter(|machine| standing(world, machine) == Standing::Member);
    // the term and the last index of the entries that are on their way to each member
    let mut coming: Vec<(base::Peer, Term, Index)> = Vec::new();
    for packet in world.packets() {
        if let Body::Raft(message) = &packet.body
            && let (MessageType::App, Some(last)) = (message.msg_type, message.entries.last())
        {
            coming.push((packet.to, last.term, last.index));
        }
    }
    let peers = others.map(|machine| {
        let (peer, server) = (base::Peer::Member(machine.id), machine.server.as_ref());
        let coming = coming.iter().filter(|it| it.0 == peer).map(|it| (it.2, it.1)).max();
        Peer {
            id: machine.id,
            term: server.map_or(0, EtcdServer::term),
            is_leader: server.is_some_and(EtcdServer::is_leader),
            is_cut_off: world.network().is_cut(me, peer) && world.network().is_cut(peer, me),
            slots: server.map(|server| {
                let slot = |column: &super::axis::Column| {
                    slot(server, column.from as Index, column.to as Index, coming)
                };
                plan.entries.iter().map(slot).collect()
            }),
        }
    });
    peers.collect()
}

fn slot(server: &EtcdServer, from: Index, to: Index, coming: Option<(Index, Term)>) -> Slot {
    let log = &server.raft().raft.raft_log;
    let index = to.min(log.last_index());
    let term = log.term_or_zero(index);
    match coming {
        Some((last, term)) if index < from && from <= last => Slot::Coming(term),
        _ if index < from => Slot::Empty,
        _ if index < log.first_index() => Slot::Gone,
        _ if index > server.stable_index() => Slot::Coming(term),
        _ if index > log.committed => Slot::Stored(term),
        _ => Slot::Committed(term),
    }
}

/// Returns the number of waiting requests, and the oldest one as a command.
pub(super) fn requests(world: &World, server: &EtcdServer) -> (usize, Option<String>) {
    let (reads, writes, forwards) = (server.reads(), server.proposals(), server.forwards());
    let asking = reads.round().map_or(&[][..], |round| &round.reads);
    let count = writes.len() + forwards.len() + asking.len();
    let count = count + reads.queued().len() + reads.confirmed().len();
    let write = writes.values().next().and_then(|write| {
        let to = write.waiter.reply_to;
        let base::Peer::Client(client) = to.caller else { return None };
        let mut all = world.client(client)?.requests.values();
        all.find(|it| it.on_wire() == to.request).map(|it| &it.request)
    });
    let read = reads.confirmed().first().map(|it| &it.1).or(asking.first());
    let first = write.or(read.map(|read| &read.request));
    let first = first.or(forwards.values().next().map(|it| &it.request));
    (count, first.map(|request| entry::request(request.clone())))
}

/// One lease.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lease {
    pub id: String,
    pub ttl: i64,
    /// In tenths of a second. Only the leader knows it.
    pub left: Option<i64>,
    /// The first keys.
    pub keys: Vec<String>,
    pub is_mine: bool,
}

/// Returns the followed lease and the next ones to expire.
pub(super) fn leases(server: &EtcdServer, clock: Time, plan: &Plan) -> Vec<Lease> {
    let (lessor, followed) = (server.lessor(), plan.focus.lease);
    let others = lessor.leases().into_iter().filter(|lease| Some(lease.id) != followed);
    let shown = followed.and_then(|id| lessor.lookup(id)).into_iter().chain(others).take(2);
    let leases = shown.map(|lease| Lease {
        id: label::lease(lease.id),
        ttl: lease.ttl,
        left: lease.expiry.map(|expiry| expiry.since(clock).us().div_ceil(100_000) as i64),
        keys: lease.keys.iter().take(4).map(|key| label::key(key)).collect(),
        is_mine: Some(lease.id) == followed,
    });
    leases.collect()
}

/// Returns how many more leases were granted than revoked in the last applied entries after `index`.
pub(super) fn granted_after(server: &EtcdServer, index: Index) -> isize {
    let log = &server.raft().raft.raft_log;
    let entries =
        (index + 1..=server.applied()).rev().take(100).filter_map(|at| log.entry(at).ok());
    let changes = entries.map(|entry| match EntryData::decode(entry) {
        Ok(EntryData::Request(it)) if matches!(it.request, Request::LeaseGrant(_)) => 1,
        Ok(EntryData::Request(it)) if matches!(it.request, Request::LeaseRevoke(_)) => -1,
        _ => 0,
    });
    changes.sum()
}

/// One file of the WAL.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Segment {
    pub seq: u64,
    /// The first entry that it may have.
    pub index: Index,
    pub bytes: u64,
}

pub(super) fn segments(machine: &Machine) -> Vec<Segment> {
    // a new segment only gets its name on the disk when its first fsync is over
    if let Some(wal) = machine.server.as_ref().map(EtcdServer::wal) {
        let bytes = |path: &str| if path == wal.path() { wal.len() } else { wal.segment_bytes() };
        let all = wal.segments().iter();
        return all
            .map(|it| Segment { seq: it.seq, index: it.index, bytes: bytes(&it.path) })
            .collect();
    }
    let segments = machine.disk.paths(wal::DIR).filter_map(|path| {
        let (seq, index) = wal::segment::parse_name(&path[wal::DIR.len()..])?;
        Some(Segment { seq, index, bytes: machine.disk.written(path) })
    });
    segments.collect()
}

/// The newest snapshot on the disk.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Snapshot {
    pub index: Index,
    /// It's a leader's whole database, which hasn't replaced the member's own yet.
    pub is_database: bool,
}

pub(super) fn snapshot(machine: &Machine) -> Option<Snapshot> {
    let files = machine.disk.paths(snap::DIR).filter_map(|path| {
        let name = &path[snap::DIR.len()..];
        // a snapshot that is still being written doesn't count yet
        let own = snap::parse_name(name).filter(|_| machine.disk.durable(path) > 0);
        let own = own.map(|(_, index)| (index, false));
        own.or(snap::parse_db_name(name).map(|index| (index, true)))
    });
    files.max().map(|(index, is_database)| Snapshot { index, is_database })
}
