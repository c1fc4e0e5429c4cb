//! Reads the right half of the map: the key index, the rows of the batch and of the database, and the watchers.

use super::{Label, Plan, axis::Column, label};
use engine::{
    base::{Bytes, Peer},
    etcd::{
        backend::Bucket,
        mvcc::{
            KeyIndex, Revision, Store,
            watcher::{Watched, Watcher, WatcherId},
        },
        server::EtcdServer,
    },
    sim::{ClientId, World},
};

/// One key of the key index.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KeyRow {
    pub name: String,
    pub is_mine: bool,
    /// One for each column up to the store's revision.
    pub cells: Vec<KeyCell>,
}

/// What happened to a key in one column.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct KeyCell {
    /// Its puts and tombstones, counted up to `COUNTED`.
    pub changes: usize,
    /// The revision that began the generation, if the key exists at the end of the column.
    pub since: Option<i64>,
}

/// Returns the rows of the key index, as far as it had come at a revision.
pub(super) fn keys(store: &Store, revision: i64, plan: &Plan) -> Vec<KeyRow> {
    let rows = plan.keys.iter().map(|key| {
        let columns = plan.revisions.iter().filter(|column| column.from <= revision);
        let cells = store.key_index(key).map(|index| {
            columns.map(|column| key_cell(index, ends(column, revision))).collect::<Vec<_>>()
        });
        let cells = cells.filter(|cells| cells.iter().any(|cell| cell.changes > 0));
        KeyRow {
            name: label::key(key),
            is_mine: plan.focus.keys.contains(key),
            cells: cells.unwrap_or_default(),
        }
    });
    rows.collect()
}

pub(crate) fn key_cell(index: &KeyIndex, (first, last): (Revision, Revision)) -> KeyCell {
    let mut changes = 0;
    for generation in index.generations_within(first.main, last.main).take(COUNTED) {
        let puts = generation.versions_up_to(last.main).rev().map(|(revision, _)| revision);
        let all = generation.tombstone.into_iter().chain(puts).filter(|it| *it <= last);
        changes += all.take_while(|it| *it >= first).take(COUNTED.saturating_sub(changes)).count();
    }
    let alive = index.generations_within(last.main, last.main).find(|generation| {
        let oldest = generation.versions().next().map(|(revision, _)| revision);
        oldest.is_some_and(|oldest| oldest <= last)
            && generation.tombstone.is_none_or(|it| it > last)
    });
    KeyCell { changes, since: alive.map(|generation| generation.created().main) }
}

/// Returns the first and the last revision in a column, but none after the main revision `until`.
fn ends(column: &Column, until: i64) -> (Revision, Revision) {
    let (first, last) = column.subs.unwrap_or((0, i64::MAX - 1));
    (Revision { main: column.from, sub: first }, Revision { main: column.to.min(until), sub: last })
}

/// The rows in one column.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Rows {
    pub count: usize,
    /// There are more than were counted.
    pub has_more: bool,
    /// What the row holds, if there's exactly one.
    pub label: Option<Label>,
}

/// Returns for each column its rows after the main revision `after`, up to `until`.
pub(super) fn rows(store: &Store, after: i64, until: i64, plan: &Plan) -> Vec<Rows> {
    let all = plan.revisions.iter().map(|column| {
        let (first, last) = ends(column, until);
        let first = first.max(Revision { main: after + 1, sub: 0 });
        if first > last {
            return Rows::default();
        }
        let (from, to) =
            (first.row_key(false), Revision { sub: last.sub + 1, ..last }.row_key(false));
        let mut rows = store.backend().range(Bucket::Key, &from, &to).map(|(key, _)| key);
        let first = rows.next().and_then(|key| store.row(Revision::of_row_key(key)?.0));
        let count = usize::from(first.is_some()) + rows.take(COUNTED - 1).count();
        let label = first.filter(|_| count == 1).map(|row| Label::of_row(&row));
        Rows { count, has_more: count == COUNTED, label }
    });
    all.collect()
}

/// Works out the size of a large fold of the file from the number of all rows, if it's the only large one.
pub(super) fn count_large_fold(store: &Store, file: &mut [Rows], batch: &[Rows]) {
    let all = || file.iter().chain(batch);
    let (large, counted) =
        (all().filter(|it| it.has_more).count(), all().map(|it| it.count).sum::<usize>());
    if let Some(fold) = file.iter_mut().find(|rows| rows.has_more && large == 1) {
        fold.count += store.backend().count(Bucket::Key).saturating_sub(counted);
        fold.has_more = false;
    }
}

/// The synced watchers, the unsynced ones, or the victims.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct WatcherGroup {
    pub count: usize,
    /// The client of the followed watcher, or else of the oldest one.
    pub client: ClientId,
    /// The revision up to which that watcher has its events.
    pub revision: i64,
    /// The responses in its buffer.
    pub buffered: usize,
    pub is_mine: bool,
}

pub(super) fn watchers(server: &EtcdServer, plan: &Plan) -> [WatcherGroup; 3] {
    let (watches, all) = (server.watches(), server.watches().watchable());
    let followed = plan.focus.watcher.and_then(|client| watches.newest_of(Peer::Client(client)));
    let followed = followed.map(|(id, _)| id);
    let group = |count: usize, mine: Option<WatcherId>, first: Option<WatcherId>| {
        let (id, watcher) = mine.or(first).and_then(|id| Some((id, all.watcher(id)?)))?;
        let revision = match all.synced().contains(id) {
            true => server.store().revision(),
            false => watcher.min_revision - 1,
        };
        let buffered = all.stream(watcher.stream).map_or(0, |stream| stream.queue.len());
        let client = client_of(server, watcher)?;
        Some(WatcherGroup { count, client, revision, buffered, is_mine: mine.is_some() })
    };
    let [synced, unsynced] = [all.synced(), all.unsynced()]
        .map(|it| group(it.len(), followed.filter(|id| it.contains(*id)), it.iter().next()));
    let victims = all.victims();
    let victims = group(
        victims.len(),
        followed.filter(|id| victims.contains_key(id)),
        victims.keys().next().copied(),
    );
    [synced, unsynced, victims].map(Option::unwrap_or_default)
}

fn client_of(server: &EtcdServer, watcher: &Watcher) -> Option<ClientId> {
    let (_, stream) = server.watches().streams().find(|(id, _)| *id == watcher.stream)?;
    if let Peer::Client(client) = stream.to.caller { Some(client) } else { None }
}

/// What one watching client has got.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Received {
    pub client: ClientId,
    pub key: String,
    pub is_mine: bool,
    pub is_paused: bool,
    /// For each column: whether it has an event that was sent to the client, and then whether that has arrived.
    pub events: Vec<Option<bool>>,
}

/// Returns the followed client and the oldest others, at most `room` of them.
pub(super) fn received(
    world: &World,
    server: &EtcdServer,
    plan: &Plan,
    room: usize,
) -> Vec<Received> {
    let (watches, followed) = (server.watches(), plan.focus.watcher);
    let oldest = watches.watchable().watchers().take(2 * room);
    let others = oldest.filter_map(|(_, watcher)| client_of(server, watcher));
    let mut all: Vec<Received> = Vec::new();
    for client in followed.into_iter().chain(others) {
        let watcher = watches.newest_of(Peer::Client(client)).zip(world.client(client));
        let is_new = all.len() < room && all.iter().all(|it| it.client != client);
        let Some(((_, watcher), state)) = watcher.filter(|_| is_new) else { continue };
        let streams = state.requests.values().flat_map(|request| request.stream.watches());
        let heard = streams.filter_map(|watch| watch.heard).max().unwrap_or(0);
        let events = plan.revisions.iter().map(|column| {
            let (first, last) = ends(column, watcher.min_revision - 1);
            let first = first.max(Revision { main: watcher.first_revision.0, sub: 0 });
            let revision = first_event(server.store(), &watcher.watched, first, last)?;
            Some(revision <= heard)
        });
        let key = match &watcher.watched {
            Watched::Key(key) => label::key(key),
            Watched::Range(from, _) => label::key(from) + "*",
        };
        let (is_mine, is_paused) = (Some(client) == followed, state.is_paused());
        all.push(Received { client, key, is_mine, is_paused, events: events.collect() });
    }
    all
}

/// Returns the first revision between two that changed a watched key. Only the first rows are searched.
fn first_event(store: &Store, watched: &Watched, first: Revision, last: Revision) -> Option<i64> {
    let is_watched = |key: &Bytes| match watched {
        Watched::Key(watched) => key == watched,
        Watched::Range(from, to) => key >= from && to.is_behind(key),
    };
    let (from, to) = (first.row_key(false), Revision { sub: last.sub + 1, ..last }.row_key(false));
    let rows = (first <= last).then(|| store.backend().range(Bucket::Key, &from, &to))?;
    let mut rows =
        rows.take(SEARCHED).filter_map(|(key, _)| store.row(Revision::of_row_key(key)?.0));
    rows.find(|row| is_watched(&row.kv.key)).map(|row| row.revision.main)
}

/// Changes and rows in one column are counted up to this number.
pub const COUNTED: usize = 999;
/// The rows of a fold in which a watcher's event is looked for.
const SEARCHED: usize = 16;
