//! The members' stores: which revisions and keys are shown, and each key's generations at each member.

pub mod alone;
pub mod backup;
pub(super) mod choice;
pub mod timed;
pub mod view;

use super::{
    Blank, Capacity, Contents, Piece, Pins, Source, columns_after, columns_up_to, fold_end,
    inside::leases::Lease, pieces, staging::Facet,
};
use crate::scene::columns::Column;
use account::survey::last_put;
use choice as store_choice;
use engine::{
    base::{Bytes, Index, Time, stable_sort::Order},
    etcd::{
        lease::LeaseId,
        mvcc::{KeyIndex, Revision, Store, key_index::GenerationView, store::Row},
        snap,
    },
    lab::insight::story::Focus,
    sim::{Action, Machine, timeline::Act},
};

/// One member's store.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Keys {
    pub revision: i64,
    pub compacted: i64,
    /// The number of keys in its key index, deleted ones too.
    pub count: usize,
    pub pieces: Vec<Piece>,
    /// One for each key of the rows that was read.
    pub histories: Vec<History>,
    /// The entry that made the newest revision.
    pub newest_index: Option<Index>,
}

/// What a member knows of one key.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct History {
    pub key: Bytes,
    pub changes: Vec<(Piece, Change)>,
    pub generations: Vec<Generation>,
    /// `None` if the key doesn't exist there.
    pub value: Option<Bytes>,
    /// The revision of its last change.
    pub modified: i64,
    pub lease: Option<Lease>,
    /// While a compaction is previewed or under way, the changes before this revision go.
    pub kept_from: Option<i64>,
    /// Another member of its cluster has applied a later change of the key.
    pub is_old: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Change {
    /// With its value.
    Put(Bytes),
    Tombstone,
    Folded(Fold),
}

/// A key's changes in a fold. Both are counted up to [`COUNTED`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Fold {
    pub changes: usize,
    pub tombstones: usize,
}

/// A key's life from its first put to its delete, if it reaches a column of its own or is the last to end in a fold.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Generation {
    pub created: i64,
    pub start: Piece,
    pub end: Piece,
    /// Its first put is compacted.
    pub is_clipped: bool,
    pub is_live: bool,
}

impl Keys {
    /// Reads a running member's store as it is now.
    pub(super) fn of_machine(
        machine: &Machine,
        store: &Store,
        keys: &[Bytes],
        columns: &[Column],
        now: Time,
    ) -> Keys {
        let (revision, compacted) = (store.revision(), store.compact_revision());
        let pieces = pieces(columns, &[compacted - 1], revision);
        let history = |key: &Bytes| History {
            key: key.clone(),
            lease: lease_of(store, key).and_then(|id| Lease::new(machine, id, now)),
            ..History::read(store, store, key, &pieces)
        };
        let histories = keys.iter().map(history).collect();
        Keys {
            revision,
            compacted,
            count: store.tree().len(),
            histories,
            pieces,
            newest_index: None,
        }
    }

    pub(super) fn read(
        source: &Source,
        member: &Contents,
        members: &[Contents],
        keys: &[Bytes],
        columns: &[Column],
    ) -> Result<Keys, Blank> {
        let has_file = member.machine.is_some_and(|machine| machine.disk.exists(snap::DB));
        let store = member.at(Facet::Keys).store();
        let store = store.ok_or(if has_file { Blank::Unread } else { Blank::NoFile })?;
        let indexed = member.revision(Facet::Keys);
        let compacted = member.compacted();
        let pieces = pieces(columns, &[compacted - 1], indexed);
        let newest =
            foremost(members.iter().filter(|it| it.shares_history(member))).unwrap_or(store);
        let history = |key: &Bytes| {
            let kept = |at| newest.key_index(key).and_then(|index| index.kept(at));
            let lease = lease_of(store, key);
            History {
                key: key.clone(),
                lease: lease.and_then(|id| Lease::read(member, id, source.timeline.now())),
                kept_from: member
                    .compaction(source)
                    .map(|at| kept(at).map_or(at + 1, |it| it.main)),
                ..History::read(store, newest, key, &pieces)
            }
        };
        Ok(Keys {
            revision: member.revision(Facet::Revision),
            compacted,
            count: store.tree().len(),
            histories: keys.iter().map(history).collect(),
            pieces,
            newest_index: member.server().and_then(|server| server.index_of_revision(indexed)),
        })
    }
}

impl History {
    fn read(store: &Store, newest: &Store, key: &Bytes, pieces: &[Piece]) -> History {
        let is_old = last_put(store, key) != last_put(newest, key);
        let Some(index) = store.key_index(key) else {
            return History { is_old, ..History::default() };
        };
        let value_at = |revision| Some(store.row(index.get(revision)?.modified)?.kv.value);
        let changes = pieces.iter().filter_map(|piece| {
            let change = match count_changes(index, *piece) {
                0 => return None,
                changes if piece.is_folded => Change::Folded(Fold {
                    changes,
                    tombstones: ended_in(index, *piece).take(COUNTED).count(),
                }),
                _ if index.get(piece.to).is_some() => {
                    Change::Put(value_at(piece.to).unwrap_or_default())
                }
                _ => Change::Tombstone,
            };
            Some((*piece, change))
        });
        History {
            changes: changes.collect(),
            generations: generations(index, pieces),
            value: value_at(pieces.last().map_or(0, |piece| piece.to)),
            modified: index.modified().main,
            is_old,
            ..History::default()
        }
    }
}

/// Counts a key's puts and tombstones in a piece, up to `COUNTED`.
fn count_changes(index: &KeyIndex, Piece { from, to, .. }: Piece) -> usize {
    let changes = index.generations_within(from, to).flat_map(|generation| {
        let puts = generation.versions_up_to(to).rev().map(|(revision, _)| revision);
        let all = generation.tombstone.into_iter().chain(puts).filter(|it| it.main <= to);
        0..all.take_while(|it| it.main >= from).take(COUNTED).count()
    });
    changes.take(COUNTED).count()
}

fn lease_of(store: &Store, key: &[u8]) -> Option<LeaseId> {
    Some(store.row(last_put(store, key)?)?.kv.lease)
}

fn generations(index: &KeyIndex, pieces: &[Piece]) -> Vec<Generation> {
    let Some(last) = pieces.last() else { return Vec::new() };
    let piece_of = |revision: i64| *pieces.iter().find(|it| revision <= it.to).unwrap_or(last);
    let own = pieces.iter().filter(|piece| !piece.is_folded);
    let shown =
        Vec::from_iter(own.flat_map(|piece| index.generations_within(piece.from, piece.to)));
    let live = index.generations().next_back().filter(|_| index.is_live());

    // a fold shows its deletes, at the end of one of the generations that have ended there
    let ends_in = |piece: &Piece| {
        shown
            .iter()
            .any(|it| it.tombstone.is_some_and(|end| (piece.from..=piece.to).contains(&end.main)))
    };
    let folds = pieces.iter().filter(|piece| piece.is_folded && !ends_in(piece));
    let ended = Vec::from_iter(folds.filter_map(|piece| ended_in(index, *piece).next()));

    let all = shown.into_iter().chain(ended).chain(live).filter_map(|generation| {
        let oldest = generation.versions().next().map(|(revision, _)| revision);
        let start = piece_of(oldest.or(generation.tombstone).filter(|it| it.main <= last.to)?.main);
        let tombstone = generation.tombstone.filter(|it| it.main <= last.to);
        Some(Generation {
            created: generation.created().main,
            start,
            end: tombstone.map_or(*last, |tombstone| piece_of(tombstone.main)),
            is_clipped: oldest != Some(generation.created()),
            is_live: tombstone.is_none(),
        })
    });
    let mut all: Vec<Generation> = all.collect();
    all.order_by_key(|generation| (generation.start.from, generation.is_live, generation.end.from));
    all.dedup();
    all
}

/// Returns the generations whose tombstones are in a piece.
fn ended_in(
    index: &KeyIndex,
    Piece { from, to, .. }: Piece,
) -> impl Iterator<Item = GenerationView<'_>> {
    let within = index.generations_within(from, to);
    within.filter(move |it| it.tombstone.is_some_and(|end| (from..=to).contains(&end.main)))
}

/// Returns the store that has come farthest. Those of former members belong to another history.
fn foremost<'a>(members: impl IntoIterator<Item = &'a Contents<'a>>) -> Option<&'a Store> {
    let present = members.into_iter().filter(|member| !member.is_former());
    present.filter_map(|member| member.at(Facet::Keys).store()).max_by_key(|store| store.revision())
}

/// Returns the keys that may be shown, and the columns of the revisions.
pub(super) fn choose(
    source: &Source,
    members: &[Contents],
    pins: &Pins,
    focus: &Focus,
    capacity: Capacity,
    store_keys: usize,
) -> (Vec<Bytes>, (Vec<Column>, usize)) {
    if let Some(listed) = &source.figure.cast.keys {
        let keys = listed.iter().take(KEYS).map(|key| key.as_bytes().into()).collect();
        return (keys, axis(members, source, pins, focus, &[], capacity));
    }
    let Some(store) = foremost(members) else {
        return (Vec::new(), axis(members, source, pins, focus, &[], capacity));
    };

    // a request has to show its effect, so its key comes before the chosen one
    let asked = store_choice::asked_keys(source.timeline, store);
    let wanted = pins.keys.iter().chain(&focus.keys).chain(&source.choice.key).chain(&asked);
    // under a load, the lines would otherwise change their keys with every put
    let is_load = |act: &Act| matches!(act.action, Action::Load { .. });
    let keys = keys(members, wanted, source.timeline.acts().last().is_some_and(is_load));

    let shown =
        &keys[..keys.len().min(if capacity.has_one_key { store_keys.max(1) } else { KEYS })];
    let telling = store_choice::telling_revisions(store, shown, capacity.revisions);
    let columns = axis(members, source, pins, focus, &telling, capacity);
    (keys, columns)
}

/// Returns the columns: the chosen and the followed revision, the newest, the compacted one, the `telling` ones, and then more new ones.
fn axis(
    members: &[Contents],
    source: &Source,
    pins: &Pins,
    focus: &Focus,
    telling: &[i64],
    capacity: Capacity,
) -> (Vec<Column>, usize) {
    let newest = members.iter().map(|member| member.revision(Facet::Revision)).max().unwrap_or(0);
    let compacted = foremost(members).map(Store::compact_revision);
    let end = newest.max(pins.last_revision);
    let others = [focus.revision, Some(end), compacted];

    let unfolded = Vec::from_iter(unfolded(source, capacity.revisions));
    let wanted = source
        .revision
        .iter()
        .chain(&unfolded)
        .chain(&pins.revisions)
        .chain(others.iter().flatten());
    let wanted = Vec::from_iter(wanted.chain(telling).copied());
    let folded = fold_end(FIRST_CHANGE, end, capacity.revisions - 1, capacity.fold_step);
    columns_up_to(columns_after(FIRST_CHANGE, folded, end, &wanted, capacity.revisions), newest)
}

/// Returns the wanted keys, those that changed last, and then the first of all.
/// If they have to be steady, it doesn't matter which have changed.
fn keys<'a>(
    members: &[Contents],
    wanted: impl Iterator<Item = &'a Bytes>,
    is_steady: bool,
) -> Vec<Bytes> {
    let Some(store) = foremost(members) else { return Vec::new() };
    let recent = newest_rows(store, if is_steady { 0 } else { RECENT }).map(|row| row.kv.key);
    let first = store.key_indices().take(KEYS).map(|(key, _)| key.clone());
    let mut keys = Vec::new();
    for key in wanted.cloned().chain(recent).chain(first) {
        if keys.len() < KEYS && !keys.contains(&key) {
            keys.push(key);
        }
    }
    keys
}

/// Returns the first rows of each of the last revisions, the newest revision first.
pub(super) fn newest_rows(store: &Store, revisions: usize) -> impl Iterator<Item = Row> {
    let revisions = (FIRST_CHANGE..=store.revision()).rev().take(revisions);
    revisions.flat_map(move |main| {
        (0..KEYS as i64).map_while(move |sub| store.row(Revision { main, sub }))
    })
}

/// An empty store is at revision 1.
pub const FIRST_CHANGE: i64 = 2;
/// The most keys that a row shows.
pub const KEYS: usize = 4;
/// Changes and rows in one fold are counted up to this number.
pub const COUNTED: usize = 999;
/// How many of the last revisions are searched for keys.
const RECENT: usize = 12;

/// Returns the newest revisions of an opened fold. They leave room for the folds before and after them.
pub(super) fn unfolded(source: &Source, room: usize) -> impl Iterator<Item = i64> {
    let revisions = source.unfolded.into_iter().flat_map(|last| (FIRST_CHANGE..=last).rev());
    revisions.take(room.saturating_sub(2))
}
