//! A growing list whose clones share their common part.
//!
//! A timeline keeps many whole worlds, and a log of ten thousand entries must not be copied for each of them. So the items are in
//! chunks behind `Rc`. A clone copies the list of chunks, and a change copies one chunk.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A list that is cheap to clone, to append to, and to cut at its end.
#[derive(Clone, Debug)]
pub(crate) struct SharedVec<T> {
    chunks: Vec<Rc<Vec<T>>>,
    len: usize,
}

impl<T: Clone> SharedVec<T> {
    /// Returns an empty list.
    pub(crate) const fn new() -> SharedVec<T> {
        SharedVec { chunks: Vec::new(), len: 0 }
    }

    /// Appends one item.
    pub(crate) fn push(&mut self, item: T) {
        if self.len.is_multiple_of(CHUNK) {
            self.chunks.push(Rc::new(Vec::with_capacity(CHUNK)));
        }
        let last = self.chunks.last_mut().expect("a chunk was pushed when the last one was full");
        Rc::make_mut(last).push(item);
        self.len += 1;
    }

    /// Keeps the first `len` items.
    pub(crate) fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }
        self.len = len;
        self.chunks.truncate(len.div_ceil(CHUNK));
        let rest = len % CHUNK;
        if rest > 0 {
            let last = self.chunks.last_mut().expect("a list of `len` items has a last chunk");
            Rc::make_mut(last).truncate(rest);
        }
    }

    /// Removes whole chunks from the start, but at most `count` items. Returns the number of removed items.
    pub(crate) fn drop_front(&mut self, count: usize) -> usize {
        let dropped = self.chunks.drain(..count.min(self.len) / CHUNK).count() * CHUNK;
        self.len -= dropped;
        dropped
    }

    /// Returns the item at `at`.
    pub(crate) fn get(&self, at: usize) -> Option<&T> {
        self.chunks.get(at / CHUNK)?.get(at % CHUNK)
    }

    /// Returns an item to change it. Its chunk is copied first if a clone shares it.
    pub(crate) fn get_mut(&mut self, at: usize) -> Option<&mut T> {
        (at < self.len).then(|| &mut Rc::make_mut(&mut self.chunks[at / CHUNK])[at % CHUNK])
    }

    /// Returns the last item.
    pub(crate) fn last(&self) -> Option<&T> {
        self.get(self.len.checked_sub(1)?)
    }

    /// Returns the number of items.
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Returns true if there are no items.
    pub(crate) fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns all items in order.
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.chunks.iter().flat_map(|chunk| chunk.iter())
    }
}

impl<T: Clone> Default for SharedVec<T> {
    fn default() -> SharedVec<T> {
        SharedVec::new()
    }
}

impl<T: Clone + Hash> Hash for SharedVec<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len);
        self.iter().for_each(|item| item.hash(state));
    }
}

impl<T: Clone + PartialEq> PartialEq for SharedVec<T> {
    fn eq(&self, other: &SharedVec<T>) -> bool {
        self.len == other.len && self.iter().eq(other.iter())
    }
}

impl<T: Clone + Eq> Eq for SharedVec<T> {}

/// The number of items in a chunk.
const CHUNK: usize = 256;

#[cfg(test)]
mod tests {
    use super::{CHUNK, SharedVec};
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn behaves_like_a_vec(steps in prop::collection::vec((any::<bool>(), 0usize..900), 1..40)) {
            let (mut ours, mut plain) = (SharedVec::new(), Vec::new());
            for (push, n) in steps {
                let before = ours.clone();
                let old = plain.clone();
                if push {
                    (0..n).for_each(|i| { ours.push(i); plain.push(i); });
                } else {
                    ours.truncate(n);
                    plain.truncate(n);
                }
                prop_assert!(ours.iter().eq(plain.iter()));
                prop_assert_eq!(ours.len(), plain.len());
                prop_assert_eq!(ours.last(), plain.last());
                prop_assert!(before.iter().eq(old.iter()), "a clone does not change");
            }
        }
    }

    #[test]
    fn a_clone_shares_full_chunks() {
        let mut list = SharedVec::new();
        (0..3 * CHUNK).for_each(|i| list.push(i));
        let copy = list.clone();
        assert!(std::rc::Rc::ptr_eq(&list.chunks[0], &copy.chunks[0]));
    }
}
