//! The watchers at one member: the keys they watch, and how far each has come.

use crate::present::entry;
use engine::{
    base::Peer,
    etcd::{
        mvcc::{
            interval_tree::End,
            watcher::{Watched, Watcher, WatcherId},
        },
        server::EtcdServer,
    },
};

/// The group of the store that a watcher is in.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Group {
    Synced,
    Unsynced,
    Victim,
}

impl Group {
    pub fn of(server: &EtcdServer, id: WatcherId) -> Group {
        let all = server.watches().watchable();
        if all.victims().contains_key(&id) {
            Group::Victim
        } else if all.synced().contains(id) {
            Group::Synced
        } else {
            Group::Unsynced
        }
    }
}

/// One watcher.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WatcherRow {
    pub id: WatcherId,
    pub client: String,
    pub watch_id: i64,
    pub keys: String,
    pub group: Group,
    /// The first revision that the watcher hasn't received yet.
    pub next: i64,
    /// Messages that the client hasn't taken yet, for all watchers on the same stream.
    pub queued: usize,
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
        group: Group::of(server, id),
        next: next(Group::of(server, id), watcher),
        queued: queued(watcher),
    };
    watchable.watchers().map(row).collect()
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
