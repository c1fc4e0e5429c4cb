//! The watchers at one member: the keys they watch, and how far each has come.

use engine::{
    base::Peer,
    etcd::{
        mvcc::{
            Event, Row, Store,
            interval_tree::End,
            watcher::{Watched, Watcher, WatcherId},
        },
        server::EtcdServer,
    },
};
use figures::read::{
    entry::content as entry,
    inside::watchers::{Group, is_watched},
};

/// One watcher.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WatcherRow {
    pub id: WatcherId,
    pub client: String,
    pub watch_id: i64,
    pub keys: String,
    pub watched: Watched,
    pub group: Group,
    /// The revision at which it began, and the first one that is set aside for a victim.
    pub first: i64,
    pub held: Option<i64>,
    /// The revision of its oldest event that waits in the queue.
    pub first_queued: Option<i64>,
    /// The first revision that the watcher hasn't received yet.
    pub next: i64,
    /// Messages that the client hasn't taken yet, for all watchers on the same stream.
    pub queued: usize,
    pub queue_max: usize,
}

/// Characters of a key that are shown.
const TEXT: usize = 24;

/// Returns the watchers of one member.
pub fn watchers(server: &EtcdServer) -> Vec<WatcherRow> {
    let (store, watches) = (server.store(), server.watches());
    let watchable = watches.watchable();
    let streams: Vec<_> = watches.streams().collect();
    let client = |watcher: &Watcher| {
        let of =
            streams.binary_search_by_key(&watcher.stream, |it| it.0).ok().map(|at| streams[at]);
        of.map_or(String::new(), |(_, stream)| match stream.to.caller {
            Peer::Client(client) => format!("c{client}"),
            Peer::Member(member) => member.to_string(),
        })
    };
    let queued =
        |watcher: &Watcher| watchable.stream(watcher.stream).map_or(0, |stream| stream.queue.len());
    let current = store.revision();
    let next = |group, watcher: &Watcher| match group {
        // a synced watcher has seen everything, even if none of it was in its range
        Group::Synced => watcher.min_revision.max(current + 1),
        Group::Unsynced | Group::Victim => watcher.min_revision,
    };
    let row = |(id, watcher): (WatcherId, &Watcher)| WatcherRow {
        id,
        client: client(watcher),
        watch_id: watcher.watch_id,
        keys: keys(&watcher.watched),
        watched: watcher.watched.clone(),
        first: watcher.first_revision.0,
        first_queued: watchable.stream(watcher.stream).and_then(|stream| {
            let mut own = stream.queue.iter().filter(|it| it.watch_id == watcher.watch_id);
            own.find_map(|it| Some(it.events.first()?.kv.mod_revision))
        }),
        held: watchable
            .victims()
            .get(&id)
            .and_then(|batch| Some(batch.events.first()?.kv.mod_revision)),
        group: Group::of(server, id),
        next: next(Group::of(server, id), watcher),
        queued: queued(watcher),
        queue_max: watchable.queue_max(),
    };
    watchable.watchers().map(row).collect()
}

/// What has become of one revision's events for a watcher.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Delivery {
    Sent,
    /// They wait in the queue to its client.
    Queued,
    /// That queue was full, so they're set aside.
    Held,
    Due,
}

impl WatcherRow {
    /// Returns `None` if the watcher gets no event for these rows of one revision.
    pub fn delivery(&self, server: &EtcdServer, rows: &[Row]) -> Option<Delivery> {
        let watchable = server.watches().watchable();
        let watcher = watchable.watcher(self.id)?;
        let is_filtered =
            |row: &Row| if row.tombstone { watcher.no_delete } else { watcher.no_put };
        let revision = rows.first()?.revision.main;
        // a revision may have more rows than these, but a single key's is easy to find
        let own = if let Watched::Key(key) = &self.watched {
            row_of(server.store(), key, revision)
        } else {
            None
        };
        rows.iter()
            .chain(&own)
            .find(|row| is_watched(&self.watched, &row.kv.key) && !is_filtered(row))?;
        let has_it =
            |events: &[Event]| events.iter().any(|event| event.kv.mod_revision == revision);

        if revision < self.first {
            None
        } else if watchable.victims().get(&self.id).is_some_and(|batch| has_it(&batch.events)) {
            Some(Delivery::Held)
        } else if revision >= self.next {
            Some(Delivery::Due)
        } else if watchable
            .stream(watcher.stream)?
            .queue
            .iter()
            .any(|it| it.watch_id == self.watch_id && has_it(&it.events))
        {
            Some(Delivery::Queued)
        } else {
            Some(Delivery::Sent)
        }
    }
}

fn row_of(store: &Store, key: &[u8], main: i64) -> Option<Row> {
    let index = store.key_index(key)?;
    let tombstones = index.generations_within(main - 1, main).filter_map(|it| it.tombstone);
    store.row(tombstones.chain(index.get(main).map(|it| it.modified)).find(|it| it.main == main)?)
}

fn keys(watched: &Watched) -> String {
    match watched {
        Watched::Key(key) => entry::text(key, TEXT),
        Watched::Range(from, to) => range(from, to),
    }
}

pub fn range(from: &[u8], to: &End) -> String {
    format!("[{}, {})", entry::text(from, TEXT), end(to))
}

pub fn end(end: &End) -> String {
    match end {
        End::Before(key) => entry::text(key, TEXT),
        End::Never => "∞".into(),
    }
}
