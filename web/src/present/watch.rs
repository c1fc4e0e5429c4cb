//! The watchers at one member: the keys they watch, and how far each has come.

use super::entry;
use engine::{
    base::Peer,
    mvcc::{
        Ids,
        interval_tree::{End, Node},
        watcher::{Watched, Watcher, WatcherId},
    },
    server::EtcdServer,
};

/// The Watch panel.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct WatchView {
    /// The store's revision.
    pub current: i64,
    /// Events before this revision can't be received any more.
    pub compacted: i64,
    /// The first revision that the picture shows.
    pub from: i64,
    pub watchers: Vec<WatcherRow>,
    /// How many watchers aren't shown.
    pub hidden: usize,
    pub ranges: Option<RangeNode>,
}

/// The group of the store that a watcher is in.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Group {
    Synced,
    Unsynced,
    Victim,
}

/// One watcher.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WatcherRow {
    pub client: String,
    pub watch_id: i64,
    pub keys: String,
    pub group: Group,
    /// The first revision that the watcher hasn't received yet.
    pub next: i64,
    /// Messages that the client hasn't taken yet, for all watchers on the same stream.
    pub queued: usize,
}

/// One node of the interval tree.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct RangeNode {
    pub range: String,
    pub watchers: usize,
    /// The farthest end in this node's subtree, including its own.
    pub farthest: String,
    pub children: Vec<RangeNode>,
}

/// Watchers shown at once.
const SHOWN: usize = 24;
/// The most revisions that the picture shows.
pub const REVISIONS: i64 = 12;
/// Levels of the interval tree that are shown.
const LEVELS: usize = 4;
/// Characters of a key that are shown.
const TEXT: usize = 24;

impl WatchView {
    /// Reads the watchers of one member.
    pub fn new(server: &EtcdServer) -> WatchView {
        let (store, watches) = (server.store(), server.watches());
        let watchable = watches.watchable();
        let group = |id: WatcherId, watcher: &Watcher| match watcher.is_victim {
            true => Group::Victim,
            false if watchable.synced().contains(id) => Group::Synced,
            false => Group::Unsynced,
        };
        let client = |watcher: &Watcher| {
            let of = watches.streams().find(|(id, _)| *id == watcher.stream);
            of.map_or(String::new(), |(_, stream)| match stream.to.caller {
                Peer::Client(client) => format!("c{client}"),
                Peer::Member(member) => member.to_string(),
            })
        };
        let queued = |watcher: &Watcher| {
            watchable.stream(watcher.stream).map_or(0, |stream| stream.queue.len())
        };
        let current = store.revision();
        let next = |group, watcher: &Watcher| match group {
            // a synced watcher has seen everything, even if none of it was in its range
            Group::Synced => watcher.min_revision.max(current + 1),
            Group::Unsynced | Group::Victim => watcher.min_revision,
        };
        let row = |(id, watcher): (WatcherId, &Watcher)| WatcherRow {
            client: client(watcher),
            watch_id: watcher.watch_id,
            keys: keys(&watcher.watched),
            group: group(id, watcher),
            next: next(group(id, watcher), watcher),
            queued: queued(watcher),
        };
        let mut all = watchable.watchers();
        let watchers: Vec<WatcherRow> = all.by_ref().take(SHOWN).map(row).collect();
        WatchView {
            current,
            compacted: store.compact_revision().max(0),
            from: (current - REVISIONS + 1).max(1),
            watchers,
            hidden: all.count(),
            ranges: watchable.synced().ranges().root().map(|root| node(root, LEVELS)),
        }
    }
}

fn keys(watched: &Watched) -> String {
    match watched {
        Watched::Key(key) => entry::text(key, TEXT),
        Watched::Range(from, to) => format!("[{}, {})", entry::text(from, TEXT), end(to)),
    }
}

fn end(end: &End) -> String {
    match end {
        End::Before(key) => entry::text(key, TEXT),
        End::Never => "∞".into(),
    }
}

fn node(node: &Node<Ids>, levels: usize) -> RangeNode {
    let children = node.children().into_iter().flatten().filter(|_| levels > 1);
    let children: Vec<RangeNode> = children.map(|child| self::node(child, levels - 1)).collect();
    RangeNode {
        range: format!("[{}, {})", entry::text(&node.from, TEXT), end(&node.to)),
        watchers: node.value.len(),
        farthest: end(&node.max),
        children,
    }
}
