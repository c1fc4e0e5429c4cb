//! A member's watchers, each with the changes that are on their way to its client: the one that it
//! holds as a victim, those in its buffer, those in the connection, and those that have arrived.

use crate::read::{
    Contents, Source,
    disks::Disks,
    entry::label::Label,
    inside::{
        backend::rows,
        watchers::{Cursor, is_watched},
    },
    staging::Facet,
};
use engine::{
    base::{Bytes, MachineId, stable_sort::Order},
    etcd::mvcc::{
        Event, Store,
        event::EventKind,
        watcher::{Watched, Watcher, WatcherId},
    },
};

/// The most changes that are read of a buffer, and of those that a client has got.
const SHOWN_EVENTS: usize = 6;
/// So many revisions are searched for them, and so many rows of each.
const SEARCHED_REVISIONS: usize = 200;
const SEARCHED_ROWS: usize = 16;

/// A change with its revision.
pub type Change = (i64, Label);

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lane {
    pub cursor: Cursor,
    /// Its client is frozen, or has stopped reading.
    pub is_unread: bool,
    pub held: Option<Change>,
    /// The first event of each of its oldest responses in the buffer.
    pub buffered: Vec<Change>,
    /// The responses in the buffer, which the watchers of one stream share, and its size.
    pub buffer_len: usize,
    pub buffer_max: usize,
    /// The oldest change that has left the member, but that the client hasn't read.
    pub sent: Option<Change>,
    /// The newest ones that its client has read, as far as the store still has them.
    pub received: Vec<Change>,
    /// A key that it watches.
    pub key: Option<Bytes>,
}

impl Lane {
    /// Returns at most `room` watchers, in the order of their clients. Those that are behind are
    /// preferred, and then the newest.
    pub fn read(source: &Source, member: MachineId, room: usize, disks: &mut Disks) -> Vec<Lane> {
        let (script, reveal) = source.turns();
        let before = source.world_before(script.as_ref(), reveal.as_ref());
        let all = Contents::all(source, script.as_ref(), reveal.as_ref(), before.as_deref(), disks);
        let Some(member) = all.iter().find(|it| it.view.id == member) else { return Vec::new() };
        let Some(server) = member.at(Facet::Watchers).server() else { return Vec::new() };

        let groups = server.watches().watchable();
        let synced = Vec::from_iter(groups.synced().iter());
        let ids = groups.victims().keys().copied().chain(groups.unsynced().iter());
        let cursors = ids.chain(synced.into_iter().rev()).filter_map(|id| Cursor::new(server, id));
        let cursors = cursors.filter(|it| source.omitted.shows_client(it.client)).take(room);
        let mut lanes = Vec::from_iter(cursors.filter_map(|cursor| Lane::new(member, cursor)));
        lanes.order_by_key(|lane| (lane.cursor.client, lane.cursor.id));
        lanes
    }

    fn new(member: &Contents, cursor: Cursor) -> Option<Lane> {
        let server = member.at(Facet::Watchers).server()?;
        let (groups, store) = (server.watches().watchable(), server.store());
        let watcher = groups.watcher(cursor.id)?;
        let held = groups.victims().get(&cursor.id).and_then(|it| it.events.first()).map(change);
        let (buffer_len, buffered) = buffer(member, cursor.id).unwrap_or_default();

        let client = member.at(Facet::Events).world.client(cursor.client)?;
        let watches = client.requests.values().flat_map(|request| request.stream.watches());
        let heard = watches.filter_map(|watch| watch.heard).max().unwrap_or(0);
        // a story shows the events leave before the watcher changes its group
        let sender = member.at(Facet::Events).server().and_then(|it| Cursor::new(it, cursor.id));
        let next = sender.map_or(cursor.next, |it| it.next.max(cursor.next));
        let waiting = buffered.first().or(held.as_ref()).map_or(next, |it| it.0);
        let first = watcher.first_revision.0;
        let mut received = changes(store, watcher, (first..=heard.min(waiting - 1)).rev());
        received.reverse();
        let sent = changes(store, watcher, first.max(heard + 1)..waiting).into_iter().next();

        let key = match &watcher.watched {
            Watched::Key(key) => Some(key.clone()),
            Watched::Range(..) => {
                let newest = changes(store, watcher, (1..=store.revision()).rev());
                newest.into_iter().find_map(|(_, label)| label.key)
            }
        };
        Some(Lane {
            is_unread: client.is_paused() || client.requests.values().any(|it| it.is_stalled()),
            buffer_max: groups.queue_max(),
            cursor,
            held,
            buffered,
            buffer_len,
            sent,
            received,
            key,
        })
    }

    pub fn changes(&self) -> impl Iterator<Item = &Change> {
        self.held.iter().chain(&self.buffered).chain(&self.sent).chain(&self.received)
    }
}

/// Returns how many responses are in a watcher's buffer, and its own oldest ones.
fn buffer(member: &Contents, id: WatcherId) -> Option<(usize, Vec<Change>)> {
    let groups = member.at(Facet::Buffer).server()?.watches().watchable();
    let watcher = groups.watcher(id)?;
    let queue = &groups.stream(watcher.stream)?.queue;
    let own = queue.iter().filter(|response| response.watch_id == watcher.watch_id);
    let events = own.filter_map(|response| response.events.first());
    Some((queue.len(), events.take(SHOWN_EVENTS).map(change).collect()))
}

fn change(Event { kind, kv, .. }: &Event) -> Change {
    (kv.mod_revision, Label::of_put(&kv.key, (*kind == EventKind::Put).then_some(&kv.value)))
}

/// Returns a watcher's first changes among some revisions.
fn changes(store: &Store, watcher: &Watcher, revisions: impl Iterator<Item = i64>) -> Vec<Change> {
    let found = revisions.take(SEARCHED_REVISIONS).filter_map(|revision| {
        let row = rows(store, revision, revision, SEARCHED_ROWS).into_iter().find(|row| {
            let is_filtered = if row.tombstone { watcher.no_delete } else { watcher.no_put };
            is_watched(&watcher.watched, &row.kv.key) && !is_filtered
        })?;
        Some((revision, Label::of_row(&row)))
    });
    found.take(SHOWN_EVENTS).collect()
}
