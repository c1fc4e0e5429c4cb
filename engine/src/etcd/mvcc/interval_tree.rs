//! Finds the watchers of a key: a search tree of ranges, after `pkg/adt/interval_tree.go`.
//!
//! The ranges are ordered by their start, and each node knows the last end below it. So a search for one key skips every part of
//! the tree in which all ranges end before the key.
//!
//! etcd balances its tree by colours (red and black). This tree is balanced by height, and is never deeper than etcd's may be.
//! Clones share what hasn't changed.

use crate::base::Bytes;
use std::cmp::Ordering;
use std::rc::Rc;

/// The end of a range: before a key, or never. `Never` comes last, so that it sorts after every key.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum End {
    Before(Bytes),
    Never,
}

impl End {
    /// Returns true if the end comes after a key.
    pub fn is_behind(&self, key: &[u8]) -> bool {
        match self {
            End::Before(end) => key < &**end,
            End::Never => true,
        }
    }
}

/// Ranges `[from, to)`, each with a value.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct IntervalTree<V> {
    root: Link<V>,
}

type Link<V> = Option<Rc<Node<V>>>;

/// One range, and the ranges below it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node<V> {
    pub from: Bytes,
    pub to: End,
    pub value: V,
    /// The last end in this node and below it.
    pub max: End,
    height: u32,
    left: Link<V>,
    right: Link<V>,
}

impl<V> Default for IntervalTree<V> {
    fn default() -> IntervalTree<V> {
        IntervalTree { root: None }
    }
}

impl<V> Node<V> {
    /// Returns the left child, whose ranges sort before this one, and the right child, whose ranges sort after it.
    pub fn children(&self) -> [Option<&Node<V>>; 2] {
        [self.left.as_deref(), self.right.as_deref()]
    }
}

impl<V: Clone + Default> IntervalTree<V> {
    /// Returns the node at the top.
    pub fn root(&self) -> Option<&Node<V>> {
        self.root.as_deref()
    }

    /// Changes the value of a range. Adds the range first if it isn't there.
    pub(crate) fn update(&mut self, from: &Bytes, to: &End, change: impl FnOnce(&mut V)) {
        self.root = Some(insert(self.root.take(), from, to, change));
    }

    /// Returns the value of exactly this range.
    pub(crate) fn get_mut(&mut self, from: &Bytes, to: &End) -> Option<&mut V> {
        let mut link = &mut self.root;
        while let Some(node) = link {
            let node = Rc::make_mut(node);
            link = match (from, to).cmp(&(&node.from, &node.to)) {
                Ordering::Less => &mut node.left,
                Ordering::Greater => &mut node.right,
                Ordering::Equal => return Some(&mut node.value),
            };
        }
        None
    }

    /// Removes a range.
    pub(crate) fn remove(&mut self, from: &Bytes, to: &End) {
        self.root = remove(self.root.take(), from, to);
    }

    /// Calls `found` with the value of each range that contains a key, in the order of the ranges.
    pub(crate) fn stab<'a>(&'a self, key: &[u8], found: &mut impl FnMut(&'a V)) {
        stab(self.root.as_deref(), key, found);
    }
}

fn stab<'a, V>(node: Option<&'a Node<V>>, key: &[u8], found: &mut impl FnMut(&'a V)) {
    let Some(node) = node.filter(|node| node.max.is_behind(key)) else { return };
    stab(node.left.as_deref(), key, found);
    if *node.from <= *key {
        if node.to.is_behind(key) {
            found(&node.value);
        }
        stab(node.right.as_deref(), key, found);
    }
}

fn insert<V: Clone + Default>(
    link: Link<V>,
    from: &Bytes,
    to: &End,
    change: impl FnOnce(&mut V),
) -> Rc<Node<V>> {
    let Some(mut rc) = link else {
        let mut value = V::default();
        change(&mut value);
        let (from, to, max) = (from.clone(), to.clone(), to.clone());
        return Rc::new(Node { from, to, value, max, height: 1, left: None, right: None });
    };
    let node = Rc::make_mut(&mut rc);
    match (from, to).cmp(&(&node.from, &node.to)) {
        Ordering::Less => node.left = Some(insert(node.left.take(), from, to, change)),
        Ordering::Greater => node.right = Some(insert(node.right.take(), from, to, change)),
        Ordering::Equal => change(&mut node.value),
    }
    balance(rc)
}

fn remove<V: Clone>(link: Link<V>, from: &Bytes, to: &End) -> Link<V> {
    let mut rc = link?;
    let node = Rc::make_mut(&mut rc);
    match (from, to).cmp(&(&node.from, &node.to)) {
        Ordering::Less => node.left = remove(node.left.take(), from, to),
        Ordering::Greater => node.right = remove(node.right.take(), from, to),
        Ordering::Equal => match (node.left.take(), node.right.take()) {
            (None, other) | (other, None) => return other,
            (left, Some(right)) => {
                let (right, mut next) = take_first(right);
                let first = Rc::make_mut(&mut next);
                (first.left, first.right) = (left, right);
                return Some(balance(next));
            }
        },
    }
    Some(balance(rc))
}

/// Takes out the first range. Returns what is left, and that range.
fn take_first<V: Clone>(mut rc: Rc<Node<V>>) -> (Link<V>, Rc<Node<V>>) {
    let node = Rc::make_mut(&mut rc);
    match node.left.take() {
        None => (node.right.take(), rc),
        Some(left) => {
            let (left, first) = take_first(left);
            node.left = left;
            (Some(balance(rc)), first)
        }
    }
}

fn height<V>(link: &Link<V>) -> u32 {
    link.as_ref().map_or(0, |node| node.height)
}

/// Updates the height and the last end of a node. Rotates the node if one side is two levels deeper than the other.
fn balance<V: Clone>(mut rc: Rc<Node<V>>) -> Rc<Node<V>> {
    let node = Rc::make_mut(&mut rc);
    let (left, right) = (height(&node.left), height(&node.right));
    debug_assert!(left.abs_diff(right) <= 2, "one rotation can't balance this");
    if left > right + 1 {
        if let Some(child) = node.left.take_if(|child| height(&child.left) < height(&child.right)) {
            node.left = Some(turn_left(child));
        }
        return turn_right(rc);
    }
    if right > left + 1 {
        if let Some(child) = node.right.take_if(|child| height(&child.right) < height(&child.left))
        {
            node.right = Some(turn_right(child));
        }
        return turn_left(rc);
    }
    count(node);
    rc
}

fn count<V>(node: &mut Node<V>) {
    node.height = 1 + height(&node.left).max(height(&node.right));
    let below = [&node.left, &node.right].into_iter().flatten().map(|child| &child.max);
    node.max = below.chain([&node.to]).max().cloned().unwrap_or(End::Never);
}

fn turn_left<V: Clone>(mut rc: Rc<Node<V>>) -> Rc<Node<V>> {
    let node = Rc::make_mut(&mut rc);
    let Some(mut up) = node.right.take() else { return rc };
    let top = Rc::make_mut(&mut up);
    node.right = top.left.take();
    count(node);
    top.left = Some(rc);
    count(top);
    up
}

fn turn_right<V: Clone>(mut rc: Rc<Node<V>>) -> Rc<Node<V>> {
    let node = Rc::make_mut(&mut rc);
    let Some(mut up) = node.left.take() else { return rc };
    let top = Rc::make_mut(&mut up);
    node.left = top.right.take();
    count(node);
    top.right = Some(rc);
    count(top);
    up
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    fn depth(node: Option<&Node<u32>>) -> u32 {
        node.map_or(0, |node| {
            let [left, right] = node.children().map(depth);
            assert!(left.abs_diff(right) <= 1, "balanced");
            1 + left.max(right)
        })
    }

    proptest! {
        #[test]
        fn the_tree_finds_the_same_ranges_as_a_scan(
            changes in prop::collection::vec((any::<bool>(), 0u8..30, 0u8..31), 0..200),
        ) {
            let (mut tree, mut all) = (IntervalTree::<u32>::default(), BTreeMap::new());
            for (add, from, to) in changes {
                let end = if to == 30 { End::Never } else { End::Before([to].into()) };
                let from = Bytes::from([from]);
                if add {
                    tree.update(&from, &end, |count| *count += 1);
                    *all.entry((from, end)).or_insert(0u32) += 1;
                } else {
                    prop_assert_eq!(tree.get_mut(&from, &end).copied(), all.get(&(from.clone(), end.clone())).copied());
                    tree.remove(&from, &end);
                    all.remove(&(from, end));
                }
                depth(tree.root());
            }
            for key in 0u8..32 {
                let mut found = Vec::new();
                tree.stab(&[key], &mut |count| found.push(*count));
                let holds = |((from, to), _): &(&(Bytes, End), &u32)| {
                    **from <= [key][..] && to.is_behind(&[key])
                };
                let scanned: Vec<u32> = all.iter().filter(holds).map(|(_, count)| *count).collect();
                prop_assert_eq!(found, scanned);
            }
        }
    }
}
