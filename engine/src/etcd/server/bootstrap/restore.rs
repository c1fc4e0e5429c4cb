//! `snapshot restore`: creates a data directory from a saved database, after `etcdutl/snapshot/v3_snapshot.go` of 3.5, `Restore`.
//! The keys and leases come from the snapshot. The members are new, and their log begins with them.

use crate::{
    base::{Bytes, DiskOp, NodeId, Sink, Term, encoding::message::encode, stable_sort::Order},
    etcd::{
        backend::{Backend, Bucket, schema, split_sum},
        mvcc::Revision,
        raft::{
            ConfChangeType, ConfState, Entry, EntryType, HardState, Snapshot, SnapshotMetadata,
        },
        server::{
            Member, cluster_id,
            membership::v2store,
            storage::snapshot::{put_file, record_of},
        },
        snap,
        wal::{self, Metadata, Trace, Wal},
    },
};
use std::collections::BTreeMap;

/// The configuration of the restored member and its cluster.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Restore {
    pub me: NodeId,
    /// `--initial-cluster`: all members.
    pub members: Vec<Member>,
    /// `--skip-hash-check`: accept a file without a hash at its end, or with a wrong one.
    pub skip_hash_check: bool,
    /// The size of a log segment in bytes.
    pub segment_bytes: u64,
    /// `--bump-revision`: raise the revision by this much, and compact everything before. Clients that have seen revisions from
    /// after the snapshot then learn that these are gone.
    pub bump_revision: i64,
}

/// A restored data directory.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Restored {
    /// The disk operations that create it.
    pub ops: Vec<DiskOp>,
    /// The last revision of the snapshot.
    pub revision: i64,
}

/// Creates a data directory from the output of `snapshot save`, or from a copied `db` file.
///
/// # Errors
/// The reason why the file is refused, in etcd's words.
pub fn restore(saved: &[u8], how: &Restore) -> Result<Restored, String> {
    let (db, sums) = split_sum(saved);
    match sums {
        _ if how.skip_hash_check => {}
        None => return Err("snapshot missing hash but --skip-hash-check=false".into()),
        Some((there, ours)) if there != ours => {
            return Err(format!("expected sha256 {}, got {}", in_go(&there), in_go(&ours)));
        }
        Some(_) => {}
    }
    let mut members = how.members.clone();
    members.order_by_key(|member| member.id);
    let mut ops = Vec::new();
    let index = members.len() as u64;
    let mut backend = Backend::open(db).map_err(|error| error.to_string())?;
    let revision = bump(&mut backend, how.bump_revision);
    let db = with_members(backend, &members, index);
    let snapshot = snapshot(&members, index);
    let metadata = Metadata { node_id: how.me, cluster_id: cluster_id(&members) };
    let reasons = &mut Sink::<Trace>::off();
    let mut wal = Wal::create(metadata, how.segment_bytes, &mut ops, reasons);
    let vote = members.first().map_or(0, |member| member.id);
    let state = HardState { term: TERM, vote, commit: index };
    let entries: Vec<Entry> = (1..).zip(&members).map(|(at, member)| joins(at, member)).collect();
    wal.save(Some(&state), &entries, true, &mut ops, reasons);
    put_file(&snap::name(TERM, index), snap::encode(&snapshot).into(), &mut ops);
    wal.save_snapshot(&record_of(&snapshot), &mut ops, reasons);
    // the process creates the file for the next segment itself when it starts
    ops.push(DiskOp::Remove { path: format!("{}0.tmp", wal::DIR) });
    put_file(snap::DB, db, &mut ops);
    Ok(Restored { ops, revision })
}

/// Raises the last revision by adding a row without a key, and schedules a compaction of everything before it. Returns the old
/// last revision.
fn bump(backend: &mut Backend, amount: i64) -> i64 {
    let last = backend.rows(Bucket::Key).last();
    let last = last.and_then(|(key, _)| Revision::of_row_key(key));
    let revision = last.map_or(0, |(revision, _)| revision.main);
    if amount > 0 {
        let main = revision.saturating_add(amount);
        backend.put(Bucket::Key, Revision { main, sub: 0 }.row_key(false), Bytes::new());
        schema::set_scheduled_compact(backend, main);
    }
    revision
}

/// Replaces the old cluster's members in the database, and returns the file.
fn with_members(mut backend: Backend, members: &[Member], index: u64) -> Bytes {
    let id = |member: &Member| Bytes::from(&*format!("{:x}", member.id));
    let rows = members.iter().map(|member| (id(member), Bytes::from(&*member.change_json())));
    schema::set_rows(&mut backend, Bucket::Members, &rows.collect());
    schema::set_rows(&mut backend, Bucket::MembersRemoved, &BTreeMap::new());
    schema::reset_consistent_index(&mut backend, index, TERM);
    backend.commit();
    backend.file().map_or_else(Vec::new, |file| file.image()).into()
}

/// Creates the snapshot that the log begins with.
fn snapshot(members: &[Member], index: u64) -> Snapshot {
    let voters = members.iter().map(|member| member.id).collect();
    let conf_state = ConfState { voters, ..ConfState::default() };
    let bare: Vec<Member> =
        members.iter().map(|m| Member { client_urls: Vec::new(), ..m.clone() }).collect();
    let data = Bytes::from(&*v2store::save(bare.iter(), &[], None, index));
    Snapshot { data, metadata: SnapshotMetadata { conf_state, index, term: TERM } }
}

fn joins(index: u64, member: &Member) -> Entry {
    let data = Bytes::from(encode(&member.conf_change(ConfChangeType::AddNode)));
    Entry { term: TERM, index, entry_type: EntryType::ConfChange, data }
}

/// Formats bytes as Go prints them: `[1 2 3]`.
fn in_go(bytes: &[u8]) -> String {
    let numbers: Vec<String> = bytes.iter().map(u8::to_string).collect();
    format!("[{}]", numbers.join(" "))
}

/// The term of all entries that a restored log begins with.
const TERM: Term = 1;
