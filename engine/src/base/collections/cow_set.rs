//! An ordered set whose clones share structure. A change after a clone copies one path of the tree, and not every item.

use super::cow_tree::CowTree;
use std::borrow::Borrow;

/// A [`CowTree`] without values.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct CowSet<T>(CowTree<T, ()>);

impl<T: Ord + Clone> CowSet<T> {
    pub(crate) fn insert(&mut self, item: T) {
        self.0.insert(item, ());
    }

    pub(crate) fn remove(&mut self, item: &T) {
        self.0.remove(item);
    }

    /// Returns true if the item is in the set.
    pub fn contains<Q: Ord + ?Sized>(&self, item: &Q) -> bool
    where
        T: Borrow<Q>,
    {
        self.0.get(item).is_some()
    }

    /// Returns the items, ascending.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.0.iter().map(|(item, ())| item)
    }

    /// Returns the number of items.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns true if there are no items.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
