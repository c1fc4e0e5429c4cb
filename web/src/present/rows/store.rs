//! The members' stores: which revisions and keys are shown, and each key's generations at each member.

use super::{Blank, Contents, Piece, pieces, request::Request};
use crate::{
    present::member::{
        Label,
        axis::{Column, columns},
        key_cell,
    },
    state::look::options::Choice,
};
use engine::{
    base::{Bytes, Index},
    etcd::{
        mvcc::{KeyIndex, Revision, Store},
        snap,
    },
};

/// One member's store.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Keys {
    pub revision: i64,
    pub compacted: i64,
    /// The number of keys in its key index, deleted ones too.
    pub count: usize,
    pub pieces: Vec<Piece>,
    /// One for each key of the rows.
    pub histories: Vec<History>,
    /// The entry that made the newest revision.
    pub newest_index: Option<Index>,
}

/// What a member knows of one key.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct History {
    pub changes: Vec<(Piece, Change)>,
    pub generations: Vec<Generation>,
    /// `None` if the key doesn't exist there.
    pub value: Option<String>,
    /// Another member has applied a later change of the key.
    pub is_old: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Change {
    /// With its value.
    Put(String),
    Tombstone,
    /// This many changes in a fold.
    Folded(usize),
}

/// A key's life from its first put to its delete, as far as it reaches a column of its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Generation {
    pub created: i64,
    pub start: Piece,
    pub end: Piece,
    /// Its first put is folded or compacted.
    pub is_clipped: bool,
    pub is_live: bool,
}

impl Keys {
    pub(super) fn read(
        member: &Contents,
        members: &[Contents],
        keys: &[Bytes],
        columns: &[Column],
    ) -> Result<Keys, Blank> {
        let has_file = member.machine.is_some_and(|machine| machine.disk.exists(snap::DB));
        let store = member.store().ok_or(if has_file { Blank::Unread } else { Blank::NoFile })?;
        let revision = store.revision();
        let pieces = pieces(columns, &[store.compact_revision() - 1], revision);
        let newest = foremost(members).unwrap_or(store);
        Ok(Keys {
            revision,
            compacted: store.compact_revision(),
            count: store.tree().len(),
            histories: keys.iter().map(|key| History::read(store, newest, key, &pieces)).collect(),
            pieces,
            newest_index: member.server().and_then(|server| server.index_of_revision(revision)),
        })
    }
}

impl History {
    fn read(store: &Store, newest: &Store, key: &Bytes, pieces: &[Piece]) -> History {
        let is_old = last_put(store, key) != last_put(newest, key);
        let Some(index) = store.key_index(key) else {
            return History { is_old, ..History::default() };
        };
        let value_at = |revision| Label::of_row(&store.row(index.get(revision)?.modified)?).bottom;
        let changes = pieces.iter().filter_map(|piece| {
            let first = Revision { main: piece.from, sub: 0 };
            let cell = key_cell(index, (first, Revision { main: piece.to, sub: i64::MAX }));
            let change = match cell.since {
                _ if cell.changes == 0 => return None,
                _ if piece.is_folded => Change::Folded(cell.changes),
                Some(_) => Change::Put(value_at(piece.to).unwrap_or_default()),
                None => Change::Tombstone,
            };
            Some((*piece, change))
        });
        History {
            changes: changes.collect(),
            generations: generations(index, pieces),
            value: value_at(store.revision()),
            is_old,
        }
    }
}

/// Returns the revision of a key's value, if it has one.
pub(super) fn last_put(store: &Store, key: &[u8]) -> Option<Revision> {
    store.key_index(key).filter(|index| index.is_live()).map(KeyIndex::modified)
}

fn generations(index: &KeyIndex, pieces: &[Piece]) -> Vec<Generation> {
    let Some(last) = pieces.last() else { return Vec::new() };
    let piece_of = |revision: i64| *pieces.iter().find(|it| revision <= it.to).unwrap_or(last);
    let own = pieces.iter().filter(|piece| !piece.is_folded);
    let shown = own.flat_map(|piece| index.generations_within(piece.from, piece.to));
    let live = index.generations().next_back().filter(|_| index.is_live());
    let all = shown.chain(live).filter_map(|generation| {
        let oldest = generation.versions().next().map(|(revision, _)| revision);
        let start = piece_of(oldest.or(generation.tombstone)?.main);
        Some(Generation {
            created: generation.created().main,
            start,
            end: generation.tombstone.map_or(*last, |tombstone| piece_of(tombstone.main)),
            is_clipped: start.is_folded || oldest != Some(generation.created()),
            is_live: generation.tombstone.is_none(),
        })
    });
    let mut all: Vec<Generation> = all.collect();
    all.dedup();
    all
}

/// Returns the store that has come farthest. Those of former members belong to another history.
fn foremost<'a>(members: &'a [Contents]) -> Option<&'a Store> {
    let present = members.iter().filter(|member| !member.is_former());
    present.filter_map(Contents::store).max_by_key(|store| store.revision())
}

/// Returns the columns: the revision that your request has read or written, the newest, the compacted one, and then more new ones.
pub(super) fn axis(members: &[Contents], request: Option<&Request>, room: usize) -> Vec<Column> {
    let newest = members.iter().filter_map(Contents::store).map(Store::revision).max().unwrap_or(0);
    let followed = request.and_then(|request| request.written.or(request.read));
    let compacted = foremost(members).map(Store::compact_revision);
    let wanted: Vec<i64> = [followed, Some(newest), compacted].into_iter().flatten().collect();
    columns(FIRST_CHANGE, newest, &wanted, room)
}

/// Returns the chosen key, that of your request, those that changed last, and then the first of all.
pub(super) fn keys(members: &[Contents], choice: &Choice, request: Option<&Request>) -> Vec<Bytes> {
    let Some(store) = foremost(members) else { return Vec::new() };
    let revisions = (FIRST_CHANGE..=store.revision()).rev().take(RECENT);
    let recent = revisions.filter_map(|main| Some(store.row(Revision { main, sub: 0 })?.kv.key));
    let first = store.key_indices().take(KEYS).map(|(key, _)| key.clone());
    let wanted = choice.key.clone().into_iter().chain(request.and_then(|it| it.key.clone()));
    let mut keys = Vec::new();
    for key in wanted.chain(recent).chain(first) {
        if keys.len() < KEYS && !keys.contains(&key) {
            keys.push(key);
        }
    }
    keys
}

/// An empty store is at revision 1.
const FIRST_CHANGE: i64 = 2;
/// The most keys that a row shows.
pub const KEYS: usize = 3;
/// How many of the last revisions are searched for keys.
const RECENT: usize = 12;
