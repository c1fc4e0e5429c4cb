//! The way of a read: through the B-tree to a key, through its generations to a revision, and to its row.

use crate::present::pictures::closeup::focus::Focus;
use engine::{
    base::Bytes,
    etcd::{
        backend::Bucket,
        mvcc::{KeyIndex, Revision, Row, Store, key_index::KeyVersion},
    },
};
use figures::{
    options::Choice,
    read::inside::backend::rows,
    scene::columns::{Column, columns},
};

/// A put with its version, or a tombstone.
pub type Change = (Revision, Option<i64>);

pub struct KeyRead<'a> {
    pub store: &'a Store,
    pub key: Bytes,
    pub index: &'a KeyIndex,
    /// The revision to read at, and the put that this finds.
    pub at: i64,
    pub found: Option<KeyVersion>,
    /// Those that the key index still has, oldest first.
    pub changes: Vec<Change>,
}

/// A node on the search path.
pub struct TreeNode<'a> {
    pub keys: Vec<&'a Bytes>,
    /// Where it has the key, or where the search goes on.
    pub place: Result<usize, usize>,
    /// The first key of each child of its parent, and its own number among those.
    pub siblings: Vec<&'a Bytes>,
    pub at: usize,
}

impl<'a> KeyRead<'a> {
    /// Reads the chosen key, or yours, or else the one that changed last.
    pub fn new(store: &'a Store, choice: &Choice, focus: &Focus) -> Option<KeyRead<'a>> {
        let newest = store.revision();
        let last = store.row(Revision { main: newest, sub: 0 }).map(|row| row.kv.key);
        let first = store.key_indices().next().map(|(key, _)| key.clone());
        let mut keys = [choice.key.clone(), focus.key.clone(), last, first].into_iter().flatten();
        let (key, index) = keys.find_map(|key| store.key_index(&key).map(|index| (key, index)))?;

        let at = choice.at.or(focus.reads_at).unwrap_or(newest).clamp(1, newest);
        let found = if at < store.compact_revision() { None } else { index.get(at) };
        let mut changes = Vec::new();
        for generation in index.generations() {
            changes
                .extend(generation.versions().map(|(revision, version)| (revision, Some(version))));
            changes.extend(generation.tombstone.map(|revision| (revision, None)));
        }
        Some(KeyRead { store, key, index, at, found, changes })
    }

    /// Returns the nodes from the root to the key. Below an inner node that has it, one more shows its children.
    pub fn path(&self) -> Vec<TreeNode<'a>> {
        let mut path: Vec<TreeNode> = Vec::new();
        let mut next = self.store.tree().root().map(|root| (root, Vec::new(), 0));
        while let Some((node, siblings, at)) = next.take() {
            let keys: Vec<&Bytes> = node.keys().collect();
            let place = keys.binary_search(&&self.key);
            let (Ok(child) | Err(child)) = place;
            if path.iter().all(|node| node.place.is_err()) {
                let firsts = node.children().filter_map(|child| child.keys().next()).collect();
                next = node.children().nth(child).map(|node| (node, firsts, child));
            }
            path.push(TreeNode { keys, place, siblings, at });
        }
        path
    }

    /// Returns columns up to the revision `last`. The key's changes come in pages, so the columns stay
    /// while "read at" is dragged.
    pub fn columns(&self, last: i64, room: usize) -> Vec<Column> {
        // each change may need a fold beside it, and so may both ends
        let page = (room.saturating_sub(3) / 2).max(1);
        let later =
            self.changes.len() - self.changes.partition_point(|it| it.0.main <= self.at).max(1);
        let older = self.changes.iter().rev().skip(later / page * page).map(|it| it.0.main);
        let first = older.clone().take(page).chain([last, self.store.compact_revision()]);
        // revision 1 is the empty store
        columns(self.at.min(2), last, &Vec::from_iter(first.chain(older.take(room))), room)
    }

    pub fn changes_in(&self, column: &Column) -> &[Change] {
        let before = |revision| self.changes.partition_point(|it| it.0.main < revision);
        &self.changes[before(column.from)..before(column.to + 1)]
    }

    /// Returns the key's row of a revision, or else the first one.
    pub fn row_in(&self, column: &Column) -> Option<Row> {
        if column.is_fold() {
            return None;
        }
        match self.changes_in(column).last() {
            Some((own, _)) => self.store.row(*own),
            None => rows(self.store, column.to, column.to, 1).pop(),
        }
    }

    /// Returns the first row that is only in the batch.
    pub fn first_unwritten(&self) -> Option<Revision> {
        let mut batch = self
            .store
            .backend()
            .batch()
            .filter(|it| it.bucket == Bucket::Key && it.value.is_some());
        batch.find_map(|it| Revision::of_row_key(&it.key)).map(|(revision, _)| revision)
    }
}
