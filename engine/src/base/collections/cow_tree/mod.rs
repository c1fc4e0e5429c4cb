//! An ordered map whose clones share structure: a B-tree of shared nodes, which are copied when they are written.
//!
//! Follows `google/btree`, the tree under etcd's `treeIndex`, step by step: on the way down, full nodes are split and thin nodes
//! are filled up. So a tree drawn from this map has exactly the nodes that etcd's has. A clone costs one reference count. A
//! keyframe of the world, a snapshot, or a reader at an older revision keeps its tree, and the next write copies only the path
//! that it changes. The free list of nodes is left out, because the allocator does its work here.

mod node;
mod walk;

pub(crate) use walk::Ascend;

use node::{Node, Target};
use std::{
    borrow::Borrow,
    fmt,
    hash::{Hash, Hasher},
    ops::Bound,
    rc::Rc,
};
use walk::is_above;

/// A B-tree of `DEGREE`: a node other than the root has from `DEGREE − 1` to `2·DEGREE − 1` items.
#[derive(Clone)]
pub struct CowTree<K, V, const DEGREE: usize = 32> {
    root: Option<Rc<Node<K, V>>>,
    len: usize,
}

/// One node of the tree, for a picture of it.
pub struct NodeView<'a, K, V>(&'a Node<K, V>);

impl<'a, K, V> NodeView<'a, K, V> {
    /// Returns the keys, ascending.
    pub fn keys(&self) -> impl ExactSizeIterator<Item = &'a K> {
        self.0.items.iter().map(|(key, _)| key)
    }

    /// Returns the nodes between the keys: none for a leaf, otherwise one more than there are keys.
    pub fn children(&self) -> impl ExactSizeIterator<Item = NodeView<'a, K, V>> {
        self.0.children.iter().map(|child| NodeView(child))
    }
}

/// One node of a whole tree. Its children are next to each other in the next level.
#[cfg(test)]
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct NodeShape<'a, K> {
    pub keys: Vec<&'a K>,
    /// Position of the first child in the next level.
    pub first_child: usize,
    /// Number of children: 0 for a leaf, otherwise one more than there are keys.
    pub children: usize,
}

impl<K, V, const DEGREE: usize> Default for CowTree<K, V, DEGREE> {
    fn default() -> Self {
        CowTree { root: None, len: 0 }
    }
}

impl<K: Ord + Clone, V: Clone, const DEGREE: usize> CowTree<K, V, DEGREE> {
    const MAX_ITEMS: usize = 2 * DEGREE - 1;
    const MIN_ITEMS: usize = DEGREE - 1;

    /// Returns the keys that were added, changed or removed since a clone was made, and some of their neighbours. It skips the
    /// nodes that both trees share, so a small change costs little.
    pub(crate) fn changed_since<'a>(&'a self, earlier: &'a Self) -> Vec<&'a K> {
        let mut keys = Vec::new();
        let mut level = [self, earlier].map(|tree| Vec::from_iter(&tree.root));
        while level.iter().any(|nodes| !nodes.is_empty()) {
            let mut below = [Vec::new(), Vec::new()];
            for (tree, other) in [(0, 1), (1, 0)] {
                for node in &level[tree] {
                    if !level[other].iter().any(|theirs| Rc::ptr_eq(node, theirs)) {
                        keys.extend(node.items.iter().map(|(key, _)| key));
                        below[tree].extend(&node.children);
                    }
                }
            }
            level = below;
        }
        keys
    }

    /// Sets the value of `key`, and returns the value that it had.
    pub(crate) fn insert(&mut self, key: K, value: V) -> Option<V> {
        let Some(root) = &mut self.root else {
            self.root = Some(Rc::new(Node { items: vec![(key, value)], children: Vec::new() }));
            self.len = 1;
            return None;
        };
        if root.items.len() >= Self::MAX_ITEMS {
            let (middle, right) = Rc::make_mut(root).split(Self::MAX_ITEMS / 2);
            let children = vec![Rc::clone(root), Rc::new(right)];
            *root = Rc::new(Node { items: vec![middle], children });
        }
        let before = Rc::make_mut(root).insert(key, value, Self::MAX_ITEMS);
        self.len += usize::from(before.is_none());
        before
    }

    /// Returns the value of `key`, to change it in place. Nodes that are shared with a clone are copied first.
    pub(crate) fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let mut node = Rc::make_mut(self.root.as_mut()?);
        loop {
            match node.find(key) {
                Ok(i) => return Some(&mut node.items[i].1),
                Err(i) => node = Rc::make_mut(node.children.get_mut(i)?),
            }
        }
    }

    /// Changes the value of `key`, which begins as the default. It's `get_mut` and then `insert`, but mostly with one search.
    pub(crate) fn change<T>(&mut self, key: &K, change: impl FnOnce(&mut V) -> T) -> T
    where
        V: Default,
    {
        let (mut next, mut must_split) = (self.root.as_mut(), false);
        while let Some(node) = next.map(Rc::make_mut) {
            must_split |= node.items.len() >= Self::MAX_ITEMS;
            match node.find(key) {
                Ok(i) => return change(&mut node.items[i].1),
                Err(i) if node.children.is_empty() && !must_split => {
                    self.len += 1;
                    node.items.insert(i, (key.clone(), V::default()));
                    return change(&mut node.items[i].1);
                }
                Err(i) => next = node.children.get_mut(i),
            }
        }
        let mut value = V::default();
        let result = change(&mut value);
        self.insert(key.clone(), value);
        result
    }

    /// Calls `change` with the value of each key and with what comes with the key. The keys must ascend, because the search for a
    /// key starts where the last one ended, and not at the root.
    pub(crate) fn update_each<T>(
        &mut self,
        keys: impl IntoIterator<Item = (K, T)>,
        mut change: impl FnMut(&K, &mut V, T),
    ) {
        let mut keys = keys.into_iter().peekable();
        if let Some(root) = &mut self.root {
            Rc::make_mut(root).update_each(&mut keys, None, &mut change);
        }
    }

    /// Removes `key`, and returns its value. If the key doesn't exist, nothing is copied.
    pub(crate) fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        self.get(key)?;
        let root = self.root.as_mut()?;
        let (_, value) = Rc::make_mut(root).remove(Target::Key(key), Self::MIN_ITEMS)?;
        if root.items.is_empty() {
            self.root = root.children.first().cloned();
        }
        self.len -= 1;
        Some(value)
    }
}

impl<K, V, const DEGREE: usize> CowTree<K, V, DEGREE> {
    /// Returns the number of keys.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns true if there are no keys.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the value of `key`.
    pub(crate) fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let mut node = self.root.as_ref()?;
        loop {
            match node.find(key) {
                Ok(i) => return Some(&node.items[i].1),
                Err(i) => node = node.children.get(i)?,
            }
        }
    }

    /// Returns every key and value in ascending order.
    pub(crate) fn iter(&self) -> Ascend<'_, K, V> {
        Ascend::new(self.root.as_ref())
    }

    /// Returns the keys between two bounds, in ascending order. Returns nothing if the lower bound is above the upper bound.
    pub fn range<'a, Q: Ord + ?Sized>(
        &'a self,
        lower: Bound<&Q>,
        upper: Bound<&Q>,
    ) -> impl Iterator<Item = (&'a K, &'a V)>
    where
        K: Borrow<Q>,
    {
        let walk = Ascend::from(self.root.as_ref(), lower);
        walk.take_while(move |(key, _)| !is_above((*key).borrow(), upper))
    }

    /// Returns the root, where a picture of the tree starts. None if the tree is empty.
    pub fn root(&self) -> Option<NodeView<'_, K, V>> {
        self.root.as_deref().map(NodeView)
    }

    /// Returns the levels of the tree from the root down, each from left to right.
    #[cfg(test)]
    pub(crate) fn shape(&self) -> Vec<Vec<NodeShape<'_, K>>> {
        let mut levels = Vec::new();
        let mut level: Vec<NodeView<'_, K, V>> = self.root().into_iter().collect();
        while !level.is_empty() {
            let mut first_child = 0;
            let mut shapes = Vec::with_capacity(level.len());
            for node in &level {
                let children = node.children().len();
                shapes.push(NodeShape { keys: node.keys().collect(), first_child, children });
                first_child += children;
            }
            levels.push(shapes);
            level = level.iter().flat_map(NodeView::children).collect();
        }
        levels
    }
}

// Two trees are equal if their content is the same, even if they have different nodes because of the order of writes.
impl<K: PartialEq, V: PartialEq, const DEGREE: usize> PartialEq for CowTree<K, V, DEGREE> {
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.iter().eq(other.iter())
    }
}

impl<K: Eq, V: Eq, const DEGREE: usize> Eq for CowTree<K, V, DEGREE> {}

impl<K: Hash, V: Hash, const DEGREE: usize> Hash for CowTree<K, V, DEGREE> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len);
        self.iter().for_each(|item| item.hash(state));
    }
}

impl<K: fmt::Debug, V: fmt::Debug, const DEGREE: usize> fmt::Debug for CowTree<K, V, DEGREE> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::CowTree;
    use proptest::prelude::*;
    use std::{collections::BTreeMap, ops::Bound, rc::Rc};

    type Tree = CowTree<u16, u32, 2>;

    fn bound(kind: u8, key: &u16) -> Bound<&u16> {
        match kind {
            0 => Bound::Included(key),
            1 => Bound::Excluded(key),
            _ => Bound::Unbounded,
        }
    }

    /// Checks the number of items, that all leaves are at one depth, and that branches have one more child than items.
    fn check_shape(tree: &Tree) {
        let shape = tree.shape();
        for (depth, level) in shape.iter().enumerate() {
            let leaf = depth + 1 == shape.len();
            for node in level {
                assert!(node.keys.len() <= 3 && !node.keys.is_empty(), "{shape:?}");
                assert_eq!(node.children, if leaf { 0 } else { node.keys.len() + 1 });
            }
        }
    }

    proptest! {
        #[test]
        fn it_answers_what_a_btree_map_answers(
            writes in prop::collection::vec((any::<bool>(), 0u16..120, any::<u32>()), 0..400),
            bounds in prop::collection::vec((0u8..3, 0u16..120, 0u8..3, 0u16..120), 1..8),
        ) {
            let (mut tree, mut map) = (Tree::default(), BTreeMap::new());
            for (put, key, value) in writes {
                if put {
                    prop_assert_eq!(tree.insert(key, value), map.insert(key, value));
                } else {
                    prop_assert_eq!(tree.remove(&key), map.remove(&key));
                }
                prop_assert_eq!(tree.get(&key), map.get(&key));
                prop_assert_eq!(tree.len(), map.len());
                check_shape(&tree);
            }
            prop_assert!(tree.iter().eq(map.iter()));
            for (low_kind, low, high_kind, high) in bounds {
                let (lower, upper) = (bound(low_kind, &low), bound(high_kind, &high));
                let inside = |key: &&u16| {
                    !super::walk::is_below(*key, lower) && !super::is_above(*key, upper)
                };
                let want: Vec<_> = map.iter().filter(|(key, _)| inside(key)).collect();
                prop_assert_eq!(tree.range(lower, upper).collect::<Vec<_>>(), want);
            }
        }

        #[test]
        fn a_change_gives_the_nodes_of_a_search_and_an_insertion(keys in prop::collection::vec(0u16..120, 0..300)) {
            let (mut changed, mut inserted) = (Tree::default(), Tree::default());
            for key in keys {
                changed.change(&key, |value| *value += 1);
                if inserted.get_mut(&key).map(|value| *value += 1).is_none() {
                    inserted.insert(key, 1);
                }
            }
            prop_assert_eq!((changed.shape(), changed.len()), (inserted.shape(), inserted.len()));
            prop_assert!(changed.iter().eq(inserted.iter()));
        }

        #[test]
        fn many_values_are_changed_on_one_way_through(
            there in prop::collection::btree_set(0u16..300, 0..200),
            asked in prop::collection::btree_set(0u16..300, 0..200),
        ) {
            let mut tree = Tree::default();
            there.iter().for_each(|key| _ = tree.insert(*key, 0));
            let before = tree.clone();
            let with_number = asked.iter().map(|key| (*key, u32::from(*key) + 1));
            tree.update_each(with_number, |_, value, number| *value += number);
            let want = |key: &u16| if asked.contains(key) { u32::from(*key) + 1 } else { 0 };
            prop_assert!(tree.iter().map(|(k, v)| (*k, *v)).eq(there.iter().map(|k| (*k, want(k)))));
            prop_assert!(before.iter().all(|(_, value)| *value == 0));
        }

        #[test]
        fn a_clone_never_sees_a_later_write(
            before in prop::collection::vec(0u16..60, 0..80),
            after in prop::collection::vec((0u8..3, 0u16..60), 0..80),
        ) {
            let mut tree: Tree = CowTree::default();
            for key in before {
                tree.insert(key, u32::from(key));
            }
            let kept = tree.clone();
            let want: Vec<_> = tree.iter().map(|(k, v)| (*k, *v)).collect();
            for (kind, key) in after {
                match kind {
                    0 => drop(tree.insert(key, 1000)),
                    1 => drop(tree.remove(&key)),
                    _ => drop(tree.get_mut(&key).map(|value| *value += 1)),
                }
            }
            prop_assert!(kept.iter().map(|(k, v)| (*k, *v)).eq(want));
        }
    }

    #[test]
    fn a_write_after_a_clone_copies_one_path_only() {
        let mut tree: CowTree<u32, u32> = (0..10_000).fold(CowTree::default(), |mut tree, n| {
            tree.insert(n, n);
            tree
        });
        let kept = tree.clone();
        tree.insert(5_000, 0);
        let (old, new) = (kept.root.unwrap(), tree.root.unwrap());
        let apart = old.children.iter().zip(&new.children).filter(|(a, b)| !Rc::ptr_eq(a, b));
        assert_eq!(apart.count(), 1);
    }

    #[test]
    fn a_full_node_splits_in_the_middle_as_in_etcd() {
        let mut tree: CowTree<u32, ()> = CowTree::default();
        (0..63).for_each(|n| assert_eq!(tree.insert(n, ()), None));
        assert_eq!(tree.shape().len(), 1, "63 keys fit into one node of degree 32");
        tree.insert(63, ());
        let shape = tree.shape();
        assert_eq!(shape[0][0].keys, [&31]);
        assert_eq!((shape[1][0].keys.len(), shape[1][1].keys.len()), (31, 32));
    }

    #[test]
    fn the_changes_since_a_clone_are_found_without_reading_the_whole_tree() {
        let mut tree = CowTree::<u32, u32, 4>::default();
        let mut read = 0;
        for round in 0..6000 {
            let (before, key) = (tree.clone(), round * 7919 % 2000);
            assert!(tree.changed_since(&before).is_empty());
            // each key is added, changed and removed
            _ = if round < 4000 { tree.insert(key, round) } else { tree.remove(&key) };

            let changed = tree.changed_since(&before);
            assert!(changed.contains(&&key), "round {round}");
            read += changed.len();
        }
        assert!(read / 6000 < 100, "{read} keys");
    }
}
