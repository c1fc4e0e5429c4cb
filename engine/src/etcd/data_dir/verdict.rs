//! Would etcd start from these files? The log, the snapshots and the database are checked together, as in
//! `server/etcdserver/bootstrap.go` and `server.go`. The result is that of a start in the lab, but nothing is started.

use super::{
    database::Database,
    gather::Files,
    membership::{self, Members},
    upgrade::release_of,
};
use crate::{
    base::{Index, NodeId, Text},
    etcd::{
        raft::{
            ConfChangeType,
            message::{Entry, Snapshot},
        },
        server::{EntryData, newest_snapshot},
        snap, wal,
    },
};

/// How a start would go.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Start {
    Whole,
    /// The end of the last segment is torn. etcd cuts off `dropped` bytes from `offset` on, then starts.
    Repaired {
        offset: u64,
        dropped: u64,
    },
    /// The process exits with this message.
    Refused(Text),
}

/// Returns the verdict on files with a log, and Raft's members as [`Report::members`](super::Report::members) has them. An error is
/// the message of a refusal.
pub(super) fn judge(
    files: &Files,
    database: Option<&Result<Database, Text>>,
) -> Result<(Start, [Members; 2]), Text> {
    let readable = database.and_then(|it| it.as_ref().ok());
    let known = wal::discover(files).map_err(|error| error.to_string())?;
    let newest = newest_snapshot(release_of(readable), files, &known, &mut Vec::new()).snapshot;
    check_database(files, database, newest.as_ref())?;
    let from = newest.as_ref().map_or(wal::Snapshot::default(), |snapshot| wal::Snapshot {
        index: snapshot.metadata.index,
        term: snapshot.metadata.term,
        conf_state: None,
    });
    let (_, found) = wal::open(files, &from, &mut Vec::new()).map_err(|error| error.to_string())?;
    let commit = found.hard_state.commit;
    let committed = found.entries.iter().take_while(|entry| entry.index <= commit);
    check_entries(found.metadata.node_id, newest.as_ref(), committed)?;
    let start = found.repaired.map_or(Start::Whole, |repair| Start::Repaired {
        offset: repair.offset,
        dropped: repair.dropped,
    });
    let applied = readable.map_or(0, |database| database.consistent.0);
    let state = newest.as_ref().map(|snapshot| &snapshot.metadata.conf_state);
    let members_at = |index| membership::at(index, state, &found.entries);
    Ok((start, [applied, commit.max(applied)].map(members_at)))
}

/// Returns Raft's members if etcd would build a new database from the log alone. After a snapshot it can't: a restore writes one
/// too, whose keys were never in the log, and 3.7 looks for the snapshot's database even if the `.snap` file is gone.
pub(super) fn members_from_log(files: &Files) -> Option<[Members; 2]> {
    let has_snapshot = wal::discover(files).ok()?.iter().any(|snapshot| snapshot.index > 0);
    if has_snapshot {
        return None;
    }
    judge(files, None).ok().map(|(_, members)| members)
}

/// Checks that the database has everything up to the snapshot. Without a snapshot, the log builds a new database.
fn check_database(
    files: &Files,
    database: Option<&Result<Database, Text>>,
    newest: Option<&Snapshot>,
) -> Result<(), Text> {
    let index: Index = newest.map_or(0, |snapshot| snapshot.metadata.index);
    let has_all = match database.filter(|_| files.get(snap::DB).is_some_and(|db| !db.is_empty())) {
        Some(Err(why)) => return Err(Text::from("failed to open database: ") + why.clone()),
        Some(Ok(database)) => index <= database.consistent.0,
        None => false,
    };
    if newest.is_none() || has_all || files.contains_key(&snap::db_name(index)) {
        return Ok(());
    }
    let why = format!("failed to find database snapshot file ({})", snap::Error::NoDbSnapshot);
    Err(format!("failed to recover v3 backend from snapshot: {why}").into())
}

/// Checks the entries as the process would when it applies them.
fn check_entries<'a>(
    me: NodeId,
    newest: Option<&Snapshot>,
    committed: impl Iterator<Item = &'a Entry>,
) -> Result<(), Text> {
    let is_in = |snapshot: &Snapshot| {
        let state = &snapshot.metadata.conf_state;
        state.voters.contains(&me) || state.learners.contains(&me)
    };
    let mut is_removed = newest.is_some_and(|snapshot| !is_in(snapshot));
    for entry in committed {
        let data =
            EntryData::decode(entry).map_err(|error| format!("entry {}: {error}", entry.index))?;
        if let EntryData::ConfChange(change) = data
            && change.node_id == me
        {
            is_removed = change.change_type == ConfChangeType::RemoveNode;
        }
    }
    match is_removed {
        true => Err("the member has been permanently removed from the cluster".into()),
        false => Ok(()),
    }
}
