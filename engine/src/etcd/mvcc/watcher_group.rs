//! Watchers by what they watch, after `mvcc/watcher_group.go`: a map for single keys and a tree for ranges. So a change finds its
//! watchers without checking all of them.

use super::interval_tree::{End, IntervalTree};
use super::watcher::{Watched, Watcher, WatcherId};
use crate::base::{Bytes, CowTree};

/// The watchers of one key or range, ascending. New watchers usually go to the end, and a list is faster to read than a tree.
pub type Ids = Vec<WatcherId>;

/// A group of watchers.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct WatcherGroup {
    all: CowTree<WatcherId, ()>,
    keys: CowTree<Bytes, Ids>,
    ranges: IntervalTree<Ids>,
}

impl WatcherGroup {
    pub(super) fn add(&mut self, id: WatcherId, watcher: &Watcher) {
        debug_assert!(
            !self.contains(id) && !watcher.is_victim,
            "watcher {id} would get events twice"
        );
        self.all.insert(id, ());
        match &watcher.watched {
            Watched::Key(key) => match self.keys.get_mut(&**key) {
                Some(ids) => insert(ids, id),
                None => drop(self.keys.insert(key.clone(), vec![id])),
            },
            Watched::Range(from, to) => self.ranges.update(from, to, |ids| insert(ids, id)),
        }
    }

    /// Removes a watcher. Returns false if it isn't in this group.
    pub(super) fn remove(&mut self, id: WatcherId, watcher: &Watcher) -> bool {
        if self.all.remove(&id).is_none() {
            return false;
        }
        let is_last = |ids: Option<&mut Ids>| {
            ids.is_some_and(|ids| {
                ids.binary_search(&id).into_iter().for_each(|at| _ = ids.remove(at));
                ids.is_empty()
            })
        };
        match &watcher.watched {
            Watched::Key(key) => {
                if is_last(self.keys.get_mut(&**key)) {
                    self.keys.remove(&**key);
                }
            }
            Watched::Range(from, to) => {
                if is_last(self.ranges.get_mut(from, to)) {
                    self.ranges.remove(from, to);
                }
            }
        }
        true
    }

    /// Calls `found` with the watchers of a key, one list at a time.
    pub(crate) fn of_key<'a>(&'a self, key: &Bytes, found: &mut impl FnMut(&'a Ids)) {
        self.keys.get(&**key).into_iter().for_each(&mut *found);
        self.ranges.stab(key, found);
    }

    /// Returns the number of watchers.
    pub fn len(&self) -> usize {
        self.all.len()
    }

    /// Returns true if there are no watchers.
    pub fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// Returns true if the group contains this watcher.
    pub fn contains(&self, id: WatcherId) -> bool {
        self.all.get(&id).is_some()
    }

    /// Returns all watchers, the oldest first.
    pub fn iter(&self) -> impl Iterator<Item = WatcherId> {
        self.all.iter().map(|(id, ())| *id)
    }

    /// Returns the single keys that are watched.
    pub fn keys(&self) -> impl Iterator<Item = (&Bytes, &Ids)> {
        self.keys.iter()
    }

    /// Returns the tree of the ranges that are watched.
    pub fn ranges(&self) -> &IntervalTree<Ids> {
        &self.ranges
    }
}

fn insert(ids: &mut Ids, id: WatcherId) {
    if let Err(at) = ids.binary_search(&id) {
        ids.insert(at, id);
    }
}

impl Watched {
    /// Reads `[key, range_end)` of a request. An empty end means one key, and `"\0"` means no end.
    pub fn new(key: &Bytes, range_end: &Bytes) -> Watched {
        // an empty key means the first possible key
        let key = if key.is_empty() { Bytes::from([0]) } else { key.clone() };
        match &**range_end {
            [] => Watched::Key(key),
            [0] => Watched::Range(key, End::Never),
            _ => Watched::Range(key, End::Before(range_end.clone())),
        }
    }
}
