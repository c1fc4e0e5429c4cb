//! `--force-new-cluster`: a member continues alone with the data it has, after `server/etcdserver/raft.go` of 3.5,
//! `restartAsStandaloneNode`, `getIDs` and `createConfChangeEnts`. This is the last resort when a majority is lost for good,
//! because it doesn't check whether the other members have acknowledged more writes.

use crate::{
    base::{
        Bytes, DiskOp, NodeId, Release, Sink, SmallSet,
        encoding::message::{decode, encode},
    },
    etcd::{
        backend::schema,
        raft::{ConfChange, ConfChangeType, Entry, EntryType, Snapshot},
        server::{Member, ServerConfig, membership::removal, storage::snapshot_load::Loaded},
        wal::{ReadAll, Trace, Wal},
    },
};

/// What was changed in the log of a member that is now alone.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct NewCluster {
    /// The number of entries at the end of the log that weren't known to be committed.
    pub dropped: u64,
    /// The number of removed members.
    pub removed: u64,
}

/// Drops the entries that aren't known to be committed, and appends changes that leave this member as the only voter. Everything left
/// then counts as committed. `read` is the content of the log after the snapshot, and `ops` write the changes to the disk.
pub(crate) fn force_new_cluster<T: From<Trace>>(
    config: &ServerConfig,
    loaded: &Loaded,
    (wal, read): (&mut Wal, &mut ReadAll),
    ops: &mut Vec<DiskOp>,
    reasons: &mut Sink<T>,
) -> NewCluster {
    let (me, snapshot, state) = (config.id, loaded.snapshot.as_ref(), &mut read.hard_state);
    if config.release.forces_after_database() {
        // the changes must come after everything that the database has, or they wouldn't reach the rows
        state.commit = state.commit.max(schema::consistent_index(&loaded.backend).0);
    }
    let begin = snapshot.map_or(0, |snapshot| snapshot.metadata.index);
    let last = read.entries.last().map_or(begin, |entry| entry.index);
    if state.commit > last {
        // no process can continue with this log, and the restart reports the error
        return NewCluster { dropped: 0, removed: 0 };
    }
    let committed = read.entries.partition_point(|entry| entry.index <= state.commit);
    let dropped = (read.entries.len() - committed) as u64;
    read.entries.truncate(committed);
    let known = members(config.release, snapshot, &read.entries);
    let change = |(index, change): (u64, ConfChange)| Entry {
        term: state.term,
        index,
        entry_type: EntryType::ConfChange,
        data: Bytes::from(encode(&change)),
    };
    let changes: Vec<Entry> = (state.commit + 1..).zip(changes(me, &known)).map(change).collect();
    wal.save(None, &changes, true, ops, reasons);
    state.commit += changes.len() as u64;
    read.entries.extend(changes);
    NewCluster { dropped, removed: known.iter().filter(|id| **id != me).count() as u64 }
}

/// Returns the members after these entries. 3.5.16 misses a learner that only the snapshot knows (etcd `getIDs`).
fn members(release: &Release, snapshot: Option<&Snapshot>, entries: &[Entry]) -> SmallSet<NodeId> {
    let voters = snapshot.into_iter().flat_map(|snapshot| &snapshot.metadata.conf_state.voters);
    let learners = snapshot.iter().flat_map(|snapshot| &snapshot.metadata.conf_state.learners);
    let learners = learners.filter(|_| release.forces_learners_out());
    let mut known: SmallSet<NodeId> = voters.chain(learners).copied().collect();
    for entry in entries.iter().filter(|entry| entry.entry_type == EntryType::ConfChange) {
        // an unreadable change ends the process when it's applied
        let Ok(change) = decode::<ConfChange>(&entry.data) else { continue };
        match change.change_type {
            ConfChangeType::AddNode | ConfChangeType::AddLearnerNode => {
                known.insert(change.node_id);
            }
            ConfChangeType::RemoveNode => drop(known.remove(&change.node_id)),
            ConfChangeType::UpdateNode => {}
        }
    }
    known
}

/// Returns the changes that leave only `me`. If `me` wasn't a voter, it's added first, because there must always be one. Then all
/// others are removed.
fn changes(me: NodeId, known: &SmallSet<NodeId>) -> Vec<ConfChange> {
    let added = (!known.contains(&me)).then(|| {
        let peer_urls = vec!["http://localhost:2380".into()];
        Member { id: me, peer_urls, ..Member::default() }.conf_change(ConfChangeType::AddNode)
    });
    let removed = known.iter().filter(|id| **id != me).map(|id| removal(*id));
    added.into_iter().chain(removed).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_forced_new_cluster_adds_its_member_before_it_removes_the_others() {
        let kinds = |me, known: &[NodeId]| -> Vec<(ConfChangeType, NodeId)> {
            let changes = changes(me, &known.iter().copied().collect());
            changes.iter().map(|change| (change.change_type, change.node_id)).collect()
        };
        use ConfChangeType::{AddNode, RemoveNode};
        assert_eq!(kinds(2, &[3, 1, 2]), [(RemoveNode, 1), (RemoveNode, 3)]);
        assert_eq!(kinds(2, &[1]), [(AddNode, 2), (RemoveNode, 1)]);
        assert_eq!(kinds(2, &[2]), []);
    }
}
