//! A member's key-value store as its close-up shows it: keys × revisions, the tree that finds a key's
//! revisions, and the store as it was at one revision.

use super::watch::{WatchView, WatcherRow};
use super::{entry, inspect::Options};
use engine::base::small::SmallSet;
use engine::{
    base::{Bytes, CowTree, cow_tree::NodeView},
    mvcc::{KeyIndex, Revision, Store},
    server::EtcdServer,
};
use std::rc::Rc;

/// The Storage panel.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct StorageView {
    /// The store's revision.
    pub current: i64,
    /// Revisions before this one can't be read any more; 0 if all can.
    pub compacted: i64,
    /// The watchers, each with the revision up to which it has received events.
    pub watchers: Vec<(String, i64)>,
    /// The range of revisions shown, both ends included.
    pub from: i64,
    pub to: i64,
    /// The number of all keys, including those with a tombstone.
    pub keys_total: usize,
    /// The number of keys to list: all of them, or, if there are many, those that change in the
    /// revisions shown.
    pub keys_listed: usize,
    /// How many listed keys come before the ones shown.
    pub keys_before: usize,
    pub keys: Vec<KeyRow>,
    /// The revision at which the store is read, and the keys found there.
    pub at: i64,
    pub found: Vec<FoundKey>,
    pub found_total: usize,
    /// How many keys of the tree were searched. A very large tree isn't searched completely, to limit the cost.
    pub found_among: usize,
    pub tree: Option<TreeNode>,
}

/// One key.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct KeyRow {
    pub key: String,
    pub generations: Vec<Generation>,
}

/// One life of a key, from its creation to its tombstone.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Generation {
    pub created: i64,
    /// The tombstone's revision; None while the key exists.
    pub ended: Option<i64>,
    /// The writes in the revisions shown.
    pub writes: Vec<Write>,
}

/// One revision of a key.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Write {
    pub main: i64,
    pub sub: i64,
    pub create: i64,
    pub version: i64,
    pub tombstone: bool,
    pub value: String,
}

/// A key as it was at one revision.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct FoundKey {
    pub key: String,
    pub value: String,
    pub create: i64,
    pub modified: i64,
    pub version: i64,
}

/// One node of treeIndex: its keys, and the nodes between them.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct TreeNode {
    pub keys: Vec<String>,
    /// How many keys of this node aren't shown.
    pub keys_hidden: usize,
    pub children: Vec<TreeNode>,
    /// How many children aren't shown.
    pub hidden: usize,
}

/// Revisions shown at once.
pub const REVISIONS: i64 = 12;
/// Keys shown at once.
pub const KEYS: usize = 12;
/// Keys and children that are shown in one node of the tree.
const NODE_KEYS: usize = 6;
const NODE_CHILDREN: usize = 5;
/// Keys found at a revision that are shown.
const FOUND: usize = 24;
/// The most keys that are searched and counted for one revision.
const COUNTED: usize = 10_000;
/// Characters of a key or value that are shown.
const TEXT: usize = 48;

impl StorageView {
    /// Builds the part of the store's view that `options` ask for.
    pub fn new(store: &Store, options: &Options) -> StorageView {
        let current = store.revision();
        let to = options.revision_to.unwrap_or(current).clamp(REVISIONS.min(current), current);
        let from = (to - REVISIONS + 1).max(1);
        let at = options.read_at.unwrap_or(current).clamp(1, current);
        let keys_total = store.tree().len();
        let mut view = StorageView {
            current,
            compacted: store.compact_revision().max(0),
            from,
            to,
            keys_total,
            at,
            tree: tree(store.tree()),
            ..StorageView::default()
        };
        view.list_keys(store, options.keys_before);
        view.read(store);
        view
    }

    /// Builds the same view, with the member's watchers on the revision axis.
    pub fn of_server(server: &EtcdServer, options: &Options) -> StorageView {
        let view = WatchView::new(server);
        let watchers = view.watchers.into_iter();
        let place = |watcher: WatcherRow| {
            (format!("{} {}", watcher.client, watcher.keys), watcher.next - 1)
        };
        StorageView {
            watchers: watchers.map(place).collect(),
            ..StorageView::new(server.store(), options)
        }
    }

    fn list_keys(&mut self, store: &Store, before: usize) {
        if self.keys_total <= KEYS {
            self.keys_listed = self.keys_total;
            self.keys =
                store.key_indices().map(|(key, index)| self.row(store, key, index)).collect();
            return;
        }
        // list only keys that change in the window; they're found by revision, without looking at all keys
        let mut changed = SmallSet::new();
        for main in self.from..=self.to {
            let rows = (0..CHANGES).map_while(|sub| store.row(Revision { main, sub }));
            changed.extend(rows.map(|row| row.kv.key));
        }
        self.keys_listed = changed.len();
        self.keys_before = before.min(changed.len().saturating_sub(1));
        let shown = changed.iter().skip(self.keys_before).take(KEYS);
        let rows = shown.filter_map(|key| Some(self.row(store, key, store.key_index(key)?)));
        self.keys = rows.collect();
    }

    fn row(&self, store: &Store, key: &Bytes, index: &KeyIndex) -> KeyRow {
        let inside = |main: i64| main >= self.from && main <= self.to;
        let generations = index.generations_within(self.from, self.to).map(|generation| {
            let created = generation.created().main;
            let newest = generation.versions_up_to(self.to).rev();
            let shown = newest.take_while(|(revision, _)| revision.main >= self.from);
            let mut writes: Vec<Write> = shown
                .map(|(revision, version)| {
                    let value = store
                        .row(revision)
                        .map(|row| entry::text(&row.kv.value, TEXT))
                        .unwrap_or_default();
                    let Revision { main, sub } = revision;
                    Write { main, sub, create: created, version, tombstone: false, value }
                })
                .collect();
            writes.reverse();
            if let Some(end) = generation.tombstone.filter(|end| inside(end.main)) {
                let (main, sub) = (end.main, end.sub);
                writes.push(Write { main, sub, tombstone: true, ..Write::default() });
            }
            let ended = generation.tombstone.map(|end| end.main);
            Generation { created, ended, writes }
        });
        KeyRow { key: entry::text(key, TEXT), generations: generations.collect() }
    }

    /// Reads the keys that existed at revision `at`. It works like `Range`, but stops counting
    /// after `COUNTED` keys.
    fn read(&mut self, store: &Store) {
        if self.at < store.compact_revision() {
            return;
        }
        let there = |(_, index): (_, &KeyIndex)| index.get(self.at);
        let mut live = store.key_indices().take(COUNTED).filter_map(there);
        let shown = live.by_ref().take(FOUND).filter_map(|found| store.row(found.modified));
        let shown = shown.map(|row| FoundKey {
            key: entry::text(&row.kv.key, TEXT),
            value: entry::text(&row.kv.value, TEXT),
            create: row.kv.create_revision,
            modified: row.kv.mod_revision,
            version: row.kv.version,
        });
        let shown: Vec<FoundKey> = shown.collect();
        self.found_total = shown.len() + live.count();
        self.found = shown;
        self.found_among = self.keys_total.min(COUNTED);
    }
}

/// The most changes of one revision that are looked at.
const CHANGES: i64 = 64;

fn tree(index: &CowTree<Bytes, Rc<KeyIndex>>) -> Option<TreeNode> {
    index.root().map(|root| build(&root))
}

fn build(node: &NodeView<'_, Bytes, Rc<KeyIndex>>) -> TreeNode {
    let (keys, children) = (node.keys(), node.children());
    let (keys_hidden, hidden) =
        (keys.len().saturating_sub(NODE_KEYS), children.len().saturating_sub(NODE_CHILDREN));
    TreeNode {
        keys: keys.take(NODE_KEYS).map(|key| entry::text(key, TEXT)).collect(),
        keys_hidden,
        children: children.take(NODE_CHILDREN).map(|child| build(&child)).collect(),
        hidden,
    }
}
