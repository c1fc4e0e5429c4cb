//! The history of one key, after `mvcc/key_index.go`.
//!
//! A key is created, changed a few times, deleted, and perhaps created again. Each of these lives is a generation. etcd keeps
//! them in one list, and its last element is empty if the key is deleted. Here the ended generations and the live one are two
//! fields, so there's no such rule to remember.
//!
//! ```text
//! put(1.0) put(2.0) delete(3.0)   put(4.0) delete(5.0)   put(6.0)
//! ╰──────── ended[0] ─────────╯   ╰──── ended[1] ────╯   ╰ live ╯
//! ```
//!
//! A compaction removes what is before it, one generation at a time ([`KeyIndex::compact`]).

use super::revision::{Revision, Revisions};
use std::rc::Rc;

/// All revisions of one key.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct KeyIndex {
    /// The last change, a tombstone included.
    modified: Revision,
    /// The generations that have ended. The last revision of each is its tombstone.
    ended: Vec<Rc<Generation>>,
    /// The present generation. It has no revisions if the key is deleted.
    live: Generation,
}

/// One life of a key, from the put that created it to the tombstone that deleted it.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Generation {
    /// The revision of the put that started it.
    pub created: Revision,
    /// The number of changes so far, including the tombstone and compacted changes.
    pub version: i64,
    /// The revisions that weren't compacted.
    pub revisions: Revisions,
}

/// The version of a key at some revision.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct KeyVersion {
    pub modified: Revision,
    pub created: Revision,
    pub version: i64,
}

impl KeyIndex {
    /// Returns a key of which `revision` is the oldest that's still known (etcd `restore`).
    pub(crate) fn restored(created: Revision, revision: Revision, version: i64) -> KeyIndex {
        let mut revisions = Revisions::default();
        revisions.push(revision);
        let live = Generation { created, version, revisions };
        KeyIndex { modified: revision, ended: Vec::new(), live }
    }

    /// Returns a deleted key of which only the tombstone is still known (etcd `restoreTombstone`).
    pub(crate) fn restored_tombstone(revision: Revision) -> KeyIndex {
        let KeyIndex { modified, live, .. } = KeyIndex::restored(revision, revision, 1);
        KeyIndex { modified, ended: vec![Rc::new(live)], live: Generation::default() }
    }

    /// Adds a revision and returns the new version. The first revision of a generation creates the key.
    pub(crate) fn put(&mut self, revision: Revision) -> KeyVersion {
        // Reads search the revisions by halves, so one out of order would give wrong answers.
        assert!(revision > self.modified, "put at {revision}, modified at {}", self.modified);
        if self.live.revisions.is_empty() {
            self.live.created = revision;
        }
        self.live.revisions.push(revision);
        self.live.version += 1;
        self.modified = revision;
        KeyVersion { modified: revision, created: self.live.created, version: self.live.version }
    }

    /// Ends the present generation. If the key is already deleted, does nothing and returns false.
    pub(crate) fn tombstone(&mut self, revision: Revision) -> bool {
        if self.live.revisions.is_empty() {
            // A generation of nothing but a tombstone would record a deletion that never happened.
            return false;
        }
        self.put(revision);
        self.ended.push(Rc::new(std::mem::take(&mut self.live)));
        true
    }

    /// Returns the key as it was at the end of main revision `at`. None if it didn't exist then.
    pub fn get(&self, at: i64) -> Option<KeyVersion> {
        let generation = self.find_generation(at)?;
        let n = generation.revisions.count_up_to(at);
        let modified = generation.revisions.get(n.checked_sub(1)?)?;
        let later = (generation.revisions.len() - n) as i64;
        let version = generation.version - later;
        Some(KeyVersion { modified, created: generation.created, version })
    }

    /// Returns the generation that was alive at main revision `at` (etcd `findGeneration`).
    fn find_generation(&self, at: i64) -> Option<&Generation> {
        let began = |generation: &Generation| {
            generation.revisions.first().is_some_and(|first| first.main <= at)
        };
        if began(&self.live) {
            return Some(&self.live);
        }
        let n = self.ended.partition_point(|generation| began(generation));
        let generation = &self.ended[n.checked_sub(1)?];
        let tombstone = generation.revisions.last()?;
        // Between two generations the key didn't exist. Without this check, a read would find the
        // tombstone and take it for a value.
        (tombstone.main > at).then_some(generation)
    }

    /// Returns how many generations ended before main revision `at`.
    fn ended_before(&self, at: i64) -> usize {
        self.ended.partition_point(|ended| ended.revisions.last().is_some_and(|end| end.main < at))
    }

    /// Finds what a compaction at main revision `at` keeps (etcd `doCompact`). Returns the position of the generation, where the
    /// present one comes after the ended ones, and in it the position of the newest revision that isn't above `at`.
    fn find_compacted(&self, at: i64) -> (usize, Option<usize>) {
        let place = self.ended_before(at);
        let revisions = self.ended.get(place).map_or(&self.live.revisions, |g| &g.revisions);
        (place, revisions.count_up_to(at).checked_sub(1))
    }

    /// Returns true if a compaction at main revision `at` has anything to remove here.
    pub(crate) fn is_compacted_by(&self, at: i64) -> bool {
        let (generation, newest) = self.find_compacted(at);
        generation > 0 || newest.is_some_and(|newest| newest > 0) || !self.is_known()
    }

    /// Removes what a compaction at main revision `at` makes unreadable: generations that ended before `at` and, in the
    /// generation that was alive at `at`, all revisions before the newest one up to `at`. A tombstone exactly at `at` stays,
    /// because a watch may start there. Textbooks remove it. Returns false if nothing is left of the key.
    pub fn compact(&mut self, at: i64) -> bool {
        let (generation, newest) = self.find_compacted(at);
        self.ended.drain(..generation);
        if let Some(newest) = newest {
            match self.ended.first_mut() {
                Some(ended) => Rc::make_mut(ended).revisions.forget(newest),
                None => self.live.revisions.forget(newest),
            }
        }
        self.is_known()
    }

    /// Returns the revision whose row survives a compaction at main revision `at`. If the key was deleted and put again in that
    /// same revision, only the tombstone survives. The value is lost, and the next read of the key ends the process (issue
    /// 22376).
    pub fn kept(&self, at: i64) -> Option<Revision> {
        let (generation, newest) = self.find_compacted(at);
        let ended = self.ended.get(generation);
        let revisions = ended.map_or(&self.live.revisions, |generation| &generation.revisions);
        newest.and_then(|newest| revisions.get(newest))
    }

    /// Returns the revision that counts for the hash of the store at main revision `at` (etcd `keep`). A tombstone doesn't count,
    /// because servers before 3.5.16 remove it and must get the same hash.
    pub(crate) fn keep(&self, at: i64) -> Option<Revision> {
        let (generation, _) = self.find_compacted(at);
        let tombstone = self.ended.get(generation).and_then(|ended| ended.revisions.last());
        self.kept(at).filter(|kept| Some(*kept) != tombstone)
    }

    fn is_known(&self) -> bool {
        !self.ended.is_empty() || self.is_live()
    }

    /// The last change, a tombstone included.
    pub fn modified(&self) -> Revision {
        self.modified
    }

    /// Returns true if the key exists now.
    pub fn is_live(&self) -> bool {
        !self.live.revisions.is_empty()
    }

    /// Returns the generations of the key, the oldest first. The present one comes last, if there is one.
    pub fn generations(&self) -> impl DoubleEndedIterator<Item = GenerationView<'_>> {
        self.generations_from(0)
    }

    /// Returns the generations that existed at some main revision of `from..=to`, without looking at all of them.
    pub fn generations_within(
        &self,
        from: i64,
        to: i64,
    ) -> impl Iterator<Item = GenerationView<'_>> {
        let lives = self.generations_from(self.ended_before(from));
        lives.take_while(move |generation| generation.created().main <= to)
    }

    fn generations_from(
        &self,
        first: usize,
    ) -> impl DoubleEndedIterator<Item = GenerationView<'_>> {
        let ended = self.ended[first..].iter().map(|generation| GenerationView {
            generation,
            tombstone: generation.revisions.last(),
        });
        let live = self.is_live().then_some(&self.live);
        ended.chain(live.map(|generation| GenerationView { generation, tombstone: None }))
    }

    /// Returns the number of generations that weren't compacted.
    pub fn generation_count(&self) -> usize {
        self.ended.len() + usize::from(self.is_live())
    }
}

/// One generation of a key, as a picture needs it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct GenerationView<'a> {
    generation: &'a Generation,
    /// The revision that ended it, if it has ended.
    pub tombstone: Option<Revision>,
}

impl GenerationView<'_> {
    /// Returns the revision of the put that started it.
    pub fn created(&self) -> Revision {
        self.generation.created
    }

    /// Returns its puts with the version that each made, the oldest first. The tombstone isn't among them.
    pub fn versions(&self) -> impl DoubleEndedIterator<Item = (Revision, i64)> {
        self.versions_up_to(i64::MAX)
    }

    /// Returns the puts up to main revision `to`.
    pub fn versions_up_to(&self, to: i64) -> impl DoubleEndedIterator<Item = (Revision, i64)> {
        let all = self.generation.revisions.len();
        let compacted = self.generation.version - all as i64;
        let puts = all - usize::from(self.tombstone.is_some());
        let revisions = &self.generation.revisions;
        let at = move |i| revisions.get(i).map(|revision| (revision, compacted + i as i64 + 1));
        (0..puts.min(revisions.count_up_to(to))).filter_map(at)
    }
}

#[cfg(test)]
mod tests {
    use super::{GenerationView, KeyIndex, KeyVersion, Revision};
    use proptest::prelude::*;

    fn rev(main: i64, sub: i64) -> Revision {
        Revision { main, sub }
    }

    #[test]
    fn a_generation_begins_with_a_put_and_ends_with_a_tombstone() {
        let mut key = KeyIndex::default();
        key.put(rev(2, 0));
        key.put(rev(4, 1));
        assert!(key.tombstone(rev(6, 0)));
        assert!(!key.tombstone(rev(7, 0)), "there is nothing left to delete");
        key.put(rev(8, 0));
        assert_eq!(key.get(1), None);
        let second = KeyVersion { modified: rev(4, 1), created: rev(2, 0), version: 2 };
        assert_eq!(key.get(5), Some(second));
        assert_eq!((key.get(6), key.get(7)), (None, None));
        let reborn = KeyVersion { modified: rev(8, 0), created: rev(8, 0), version: 1 };
        assert_eq!(key.get(9), Some(reborn));
        let lives: Vec<_> = key.generations().map(|g| (g.created(), g.tombstone)).collect();
        assert_eq!(lives, [(rev(2, 0), Some(rev(6, 0))), (rev(8, 0), None)]);
        let first = key.generations().next().unwrap();
        assert_eq!(first.versions().collect::<Vec<_>>(), [(rev(2, 0), 1), (rev(4, 1), 2)]);
    }

    #[test]
    fn a_key_created_and_deleted_in_one_transaction_is_never_visible() {
        let mut key = KeyIndex::default();
        key.put(rev(5, 0));
        key.tombstone(rev(5, 1));
        assert_eq!((key.get(4), key.get(5), key.get(6)), (None, None, None));
    }

    #[test]
    fn a_delete_and_a_put_in_one_transaction_start_a_new_generation() {
        let mut key = KeyIndex::default();
        key.put(rev(2, 0));
        key.tombstone(rev(3, 0));
        key.put(rev(3, 1));
        let now = KeyVersion { modified: rev(3, 1), created: rev(3, 1), version: 1 };
        assert_eq!(key.get(3), Some(now));
        assert_eq!(key.get(2).map(|found| found.version), Some(1));
    }

    #[test]
    fn a_compaction_removes_the_old_revisions_of_a_generation_that_has_ended_since() {
        let mut key = KeyIndex::default();
        for main in [2, 3, 4, 6] {
            key.put(rev(main, 0));
        }
        key.tombstone(rev(7, 0));
        key.put(rev(8, 0));
        key.put(rev(9, 0));

        assert!(key.compact(5));
        let versions: Vec<Vec<_>> = key.generations().map(|g| g.versions().collect()).collect();
        assert_eq!(versions, [[(rev(4, 0), 3), (rev(6, 0), 4)], [(rev(8, 0), 1), (rev(9, 0), 2)]]);
        assert_eq!(key.get(3), None);
        assert!(!key.is_compacted_by(5), "nothing is left to remove");
    }

    /// Finds the version by going through every change, the oldest first.
    fn naive(changes: &[(Revision, bool)], at: i64) -> Option<KeyVersion> {
        let earlier: Vec<_> = changes.iter().filter(|(revision, _)| revision.main <= at).collect();
        let life = earlier.rsplit(|(_, put)| !put).next().filter(|life| !life.is_empty())?;
        Some(KeyVersion {
            modified: life.last()?.0,
            created: life[0].0,
            version: life.len() as i64,
        })
    }

    proptest! {
        #[test]
        fn the_index_agrees_with_a_list_of_all_writes_at_any_revision(
            steps in prop::collection::vec((0i64..3, prop::bool::weighted(0.85)), 0..300),
        ) {
            let (mut key, mut changes) = (KeyIndex::default(), Vec::new());
            let mut now = rev(1, 0);
            for (step, put) in steps {
                now = if step == 0 { rev(now.main, now.sub + 1) } else { rev(now.main + step, 0) };
                if put {
                    let found = key.put(now);
                    changes.push((now, true));
                    prop_assert_eq!(Some(found), naive(&changes, now.main));
                } else if key.tombstone(now) {
                    changes.push((now, false));
                }
            }
            for at in 0..=now.main + 1 {
                prop_assert_eq!(key.get(at), naive(&changes, at), "at {}", at);
            }
            prop_assert_eq!(key.generation_count(), key.generations().count());
            let last = now.main;
            for (from, to) in [(0, last), (last / 3, last / 2), (last / 2, last), (last, last + 9)] {
                let there = |g: &GenerationView<'_>| {
                    g.created().main <= to && g.tombstone.is_none_or(|end| end.main >= from)
                };
                let all: Vec<_> = key.generations().filter(there).collect();
                prop_assert_eq!(key.generations_within(from, to).collect::<Vec<_>>(), all.clone());
                for life in all {
                    let puts: Vec<_> = life.versions().filter(|(r, _)| r.main <= to).collect();
                    prop_assert_eq!(life.versions_up_to(to).collect::<Vec<_>>(), puts);
                }
            }
        }
    }
}
