//! The way of a read: through the B-tree to a key, through its generations to a revision, and to its row.

use crate::options::Choice;
use account::survey::key_of;
use engine::{
    base::Bytes,
    etcd::{
        mvcc::{KeyIndex, Revision, Store, key_index::KeyVersion},
        server::Request,
    },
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
    pub fn new(store: &'a Store, choice: &Choice, asked: Option<&Request>) -> Option<KeyRead<'a>> {
        let newest = store.revision();
        let last = store.row(Revision { main: newest, sub: 0 }).map(|row| row.kv.key);
        let first = store.key_indices().next().map(|(key, _)| key.clone());
        let mut keys =
            [choice.key.clone(), asked.and_then(key_of), last, first].into_iter().flatten();
        let (key, index) = keys.find_map(|key| store.key_index(&key).map(|index| (key, index)))?;

        let past = if let Some(Request::Range(range)) = asked { range.revision } else { 0 };
        let at = choice.at.unwrap_or(if past > 0 { past } else { newest }).clamp(1, newest);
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
}
