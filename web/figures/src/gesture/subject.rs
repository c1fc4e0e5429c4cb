//! Ties an entry to the revision that it has made, and finds the watchers and leases that can be pointed at.

use super::pointed::Subject;
use crate::read::inside::leases::Lease;
use account::survey::{revision_of, servers};
use engine::{
    base::{Index, Term},
    etcd::{
        lease::LeaseId,
        raft::Entry,
        server::{EntryData, EtcdServer},
    },
    sim::{World, timeline::Timeline},
};

fn entry_at(server: &EtcdServer, index: Index) -> Option<&Entry> {
    server.raft().raft.raft_log.entry(index).ok()
}

/// Returns what an entry is a copy of. Of two entries at one index, only the applied one has made the revision.
pub fn of_entry(timeline: &Timeline, index: Index, term: Term) -> Subject {
    let has_applied = |server: &EtcdServer| {
        server.applied() >= index && entry_at(server, index).is_some_and(|it| it.term == term)
    };
    let mut machines = timeline.world().machines();
    let applier = machines.find(|it| it.server.as_ref().is_some_and(has_applied));
    let revision = applier.and_then(|it| revision_of(timeline, it.id, index));
    revision.map_or(Subject::Entry { index, term }, Subject::Revision)
}

/// Returns the entry behind a subject, if a running member still has it.
pub fn entry(world: &World, subject: Subject) -> Option<&Entry> {
    let mut entries = servers(world).filter_map(|server| match subject {
        Subject::Entry { index, term } => {
            entry_at(server, index).filter(|entry| entry.term == term)
        }
        Subject::Revision(revision) => entry_at(server, server.index_of_revision(revision)?),
        Subject::Watcher(_) | Subject::Lease(_) => None,
    });

    // separate clusters give the same numbers to different entries
    let first = entries.next()?;
    entries.all(|other| other == first).then_some(first)
}

/// Returns the ID of the write behind a subject.
pub fn write(world: &World, subject: Subject) -> Option<u64> {
    let Ok(EntryData::Request(request)) = EntryData::decode(entry(world, subject)?) else {
        return None;
    };
    Some(request.id)
}

/// Returns the seconds that a lease has left. Only the leader knows them.
pub fn seconds_left(timeline: &Timeline, lease: LeaseId) -> Option<i64> {
    let machine = timeline.world().machine(timeline.world().leader()?)?;
    Lease::new(machine, lease, timeline.now())?.seconds_left()
}
