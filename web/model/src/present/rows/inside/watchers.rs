//! The opened member's watchers, and the events that one of their clients was sent.

use super::{Reader, backend::rows};
use crate::present::{
    member::{Label, label, staging::Facet},
    rows::{Piece, pieces},
};
use engine::{
    base::{Bytes, Peer},
    etcd::{
        mvcc::watcher::{Watched, Watcher, WatcherId},
        server::EtcdServer,
    },
    sim::ClientId,
};

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Watchers {
    /// Synced, unsynced, victims.
    pub groups: [Group; 3],
    /// That of the followed client, or else of one that is behind.
    pub stream: Option<Stream>,
}

impl Watchers {
    pub fn count(&self) -> usize {
        self.groups.iter().map(|group| group.count).sum()
    }
}

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Group {
    pub count: usize,
    /// The followed watcher, and then the oldest ones.
    pub cursors: Vec<Cursor>,
}

/// One watcher.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cursor {
    pub id: WatcherId,
    pub client: ClientId,
    pub key: String,
    /// The first revision that it hasn't been given.
    pub next: i64,
    pub is_followed: bool,
}

impl Cursor {
    pub fn new(server: &EtcdServer, id: WatcherId) -> Option<Cursor> {
        let all = server.watches().watchable();
        let watcher = all.watcher(id)?;
        // a synced watcher's own number only moves with an event
        let least = if all.synced().contains(id) { server.store().revision() + 1 } else { 0 };
        let key = label::watched(&watcher.watched);
        let client = client_of(server, watcher)?;
        let next = watcher.min_revision.max(least);
        Some(Cursor { id, client, key, next, is_followed: false })
    }
}

/// What goes to one client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stream {
    pub client: ClientId,
    pub is_unread: bool,
    /// The responses that wait in the member.
    pub buffered: usize,
    pub events: Vec<Event>,
}

/// The first event in a column.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    pub piece: Piece,
    pub key: Bytes,
    /// `None` for a delete.
    pub value: Option<String>,
    pub has_arrived: bool,
}

impl Reader<'_> {
    pub(super) fn watchers(&self) -> Option<Watchers> {
        let server = self.member.at(Facet::Watchers).server()?;
        let all = server.watches().watchable();
        let followed =
            self.focus.watcher.and_then(|it| server.watches().newest_of(Peer::Client(it)));
        let followed = followed.map(|(id, _)| id);
        let cursor =
            |id| Some(Cursor { is_followed: Some(id) == followed, ..Cursor::new(server, id)? });
        let group = |count, first: Option<WatcherId>, ids: &mut dyn Iterator<Item = WatcherId>| {
            let ids = first.into_iter().chain(ids.filter(|id| Some(*id) != first));
            Group { count, cursors: ids.take(CURSORS).filter_map(cursor).collect() }
        };
        let [synced, unsynced] = [all.synced(), all.unsynced()]
            .map(|it| group(it.len(), followed.filter(|id| it.contains(*id)), &mut it.iter()));
        let victims = all.victims();
        let first = followed.filter(|id| victims.contains_key(id));
        let groups = [synced, unsynced, group(victims.len(), first, &mut victims.keys().copied())];
        let slowest = groups.iter().rev().find_map(|group| Some(group.cursors.first()?.client));
        let stream = self.focus.watcher.or(slowest).and_then(|client| self.stream(client));
        Some(Watchers { groups, stream })
    }

    fn stream(&self, client: ClientId) -> Option<Stream> {
        let member = self.member.at(Facet::Events);
        let server = member.server()?;
        let (_, watcher) = server.watches().newest_of(Peer::Client(client))?;
        let state = member.world.client(client)?;
        let watches = state.requests.values().flat_map(|request| request.stream.watches());
        let heard = watches.filter_map(|watch| watch.heard).max().unwrap_or(0);
        let sent = pieces(self.revisions, &[heard], watcher.min_revision - 1);
        let events = sent.into_iter().filter_map(|piece| {
            let rows =
                rows(server.store(), piece.from.max(watcher.first_revision.0), piece.to, SEARCHED);
            let row = rows.into_iter().find(|row| is_watched(watcher, &row.kv.key))?;
            let value = Label::of_row(&row).bottom;
            Some(Event { piece, key: row.kv.key, value, has_arrived: piece.to <= heard })
        });
        let buffer =
            self.member.at(Facet::Buffer).server()?.watches().watchable().stream(watcher.stream);
        let buffered = buffer.map_or(0, |stream| stream.queue.len());
        let is_unread = state.is_paused() || state.requests.values().any(|it| it.is_stalled());
        Some(Stream { client, is_unread, buffered, events: events.collect() })
    }
}

pub fn is_watched(watcher: &Watcher, key: &Bytes) -> bool {
    match &watcher.watched {
        Watched::Key(watched) => key == watched,
        Watched::Range(from, to) => key >= from && to.is_behind(key),
    }
}

fn client_of(server: &EtcdServer, watcher: &Watcher) -> Option<ClientId> {
    let (_, stream) = server.watches().streams().find(|(id, _)| *id == watcher.stream)?;
    if let Peer::Client(client) = stream.to.caller { Some(client) } else { None }
}

/// The most watchers of a group that are shown.
const CURSORS: usize = 3;
/// The rows of a fold in which an event is looked for.
const SEARCHED: usize = 16;
