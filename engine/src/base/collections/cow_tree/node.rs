//! One node of the tree: how to search, split and fill it, after `btree.go` in `google/btree`.

use std::{borrow::Borrow, iter::Peekable, rc::Rc};

/// Items in key order. A node that isn't a leaf has one more child than items.
#[derive(Clone)]
pub(super) struct Node<K, V> {
    pub(super) items: Vec<(K, V)>,
    pub(super) children: Vec<Rc<Node<K, V>>>,
}

/// The item to remove from a subtree.
pub(super) enum Target<'a, Q: ?Sized> {
    Key(&'a Q),
    Max,
}

impl<K, V> Node<K, V> {
    /// Returns where `key` is, or which child would have it.
    pub(super) fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, usize>
    where
        K: Borrow<Q>,
    {
        // Revisions only grow, so writes after the last key are the common case in the `key` bucket.
        if self.items.last().is_none_or(|(last, _)| last.borrow() < key) {
            return Err(self.items.len());
        }
        self.items.binary_search_by(|(item, _)| item.borrow().cmp(key))
    }
}

impl<K: Ord + Clone, V: Clone> Node<K, V> {
    /// Keeps the items before item `i`. Returns that item, and a new node with the items after it.
    pub(super) fn split(&mut self, i: usize) -> ((K, V), Node<K, V>) {
        // the upper half gets the spare room, because ascending keys never add to the lower half
        let lower = self.items.drain(..=i).collect();
        let items = std::mem::replace(&mut self.items, lower);
        let middle = self.items.remove(i);
        let children =
            if self.children.is_empty() { Vec::new() } else { self.children.split_off(i + 1) };
        (middle, Node { items, children })
    }

    pub(super) fn insert(&mut self, key: K, value: V, max_items: usize) -> Option<V> {
        let mut i = match self.find(&key) {
            Ok(i) => return Some(std::mem::replace(&mut self.items[i].1, value)),
            Err(i) => i,
        };
        if self.children.is_empty() {
            self.items.insert(i, (key, value));
            return None;
        }
        if self.children[i].items.len() >= max_items {
            let (middle, right) = Rc::make_mut(&mut self.children[i]).split(max_items / 2);
            self.items.insert(i, middle);
            self.children.insert(i + 1, Rc::new(right));
            match key.cmp(&self.items[i].0) {
                std::cmp::Ordering::Less => {}
                std::cmp::Ordering::Equal => {
                    return Some(std::mem::replace(&mut self.items[i].1, value));
                }
                std::cmp::Ordering::Greater => i += 1,
            }
        }
        Rc::make_mut(&mut self.children[i]).insert(key, value, max_items)
    }

    /// Changes the values of ascending keys, up to `end`.
    pub(super) fn update_each<T>(
        &mut self,
        keys: &mut Peekable<impl Iterator<Item = (K, T)>>,
        end: Option<&K>,
        change: &mut impl FnMut(&K, &mut V, T),
    ) {
        let mut i = 0;
        while let Some((key, _)) = keys.peek()
            && end.is_none_or(|end| key < end)
        {
            if self.items.get(i).is_some_and(|(item, _)| item < key) {
                i += self.items[i..].partition_point(|(item, _)| item < key);
            }
            let here = self.items.get_mut(i).filter(|(item, _)| item == key);
            match (here, self.children.get_mut(i)) {
                (Some((item, value)), _) => {
                    let beside = keys.next().map(|(_, beside)| beside);
                    beside.into_iter().for_each(|beside| change(item, value, beside));
                    i += 1;
                }
                (None, Some(child)) => {
                    let end = self.items.get(i).map(|(item, _)| item).or(end);
                    Rc::make_mut(child).update_each(keys, end, change);
                }
                (None, None) => _ = keys.next(),
            }
        }
    }

    pub(super) fn remove<Q: Ord + ?Sized>(
        &mut self,
        target: Target<'_, Q>,
        min_items: usize,
    ) -> Option<(K, V)>
    where
        K: Borrow<Q>,
    {
        loop {
            let (i, found) = match target {
                Target::Max => (self.items.len(), false),
                Target::Key(key) => match self.find(key) {
                    Ok(i) => (i, true),
                    Err(i) => (i, false),
                },
            };
            if self.children.is_empty() {
                return match target {
                    Target::Max => self.items.pop(),
                    Target::Key(_) => found.then(|| self.items.remove(i)),
                };
            }
            if self.children[i].items.len() <= min_items {
                self.fill_child(i, min_items);
                continue;
            }
            let child = Rc::make_mut(&mut self.children[i]);
            if !found {
                return child.remove(target, min_items);
            }
            // The predecessor, which is the greatest item of the child to the left, takes the free place.
            let predecessor = child.remove(Target::<Q>::Max, min_items)?;
            return Some(std::mem::replace(&mut self.items[i], predecessor));
        }
    }

    /// Gives child `i` one more item, so that an item can be removed from it. The item comes from a sibling, through the item
    /// between the two. If no sibling has an item to spare, two siblings are merged.
    fn fill_child(&mut self, i: usize, min_items: usize) {
        if i > 0 && self.children[i - 1].items.len() > min_items {
            let left = Rc::make_mut(&mut self.children[i - 1]);
            let (stolen, grandchild) = (left.items.pop(), left.children.pop());
            let child = Rc::make_mut(&mut self.children[i]);
            if let Some(stolen) = stolen {
                child.items.insert(0, std::mem::replace(&mut self.items[i - 1], stolen));
            }
            child.children.splice(0..0, grandchild);
        } else if i < self.items.len() && self.children[i + 1].items.len() > min_items {
            let right = Rc::make_mut(&mut self.children[i + 1]);
            let stolen = right.items.remove(0);
            let grandchild = (!right.children.is_empty()).then(|| right.children.remove(0));
            let child = Rc::make_mut(&mut self.children[i]);
            child.items.push(std::mem::replace(&mut self.items[i], stolen));
            child.children.extend(grandchild);
        } else {
            let i = i.min(self.items.len() - 1);
            let parting = self.items.remove(i);
            let right = Rc::unwrap_or_clone(self.children.remove(i + 1));
            let child = Rc::make_mut(&mut self.children[i]);
            child.items.push(parting);
            child.items.extend(right.items);
            child.children.extend(right.children);
        }
    }
}
