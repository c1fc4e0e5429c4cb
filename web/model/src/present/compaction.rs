//! What a compaction would remove.

use crate::state::lab::composer::Composer;
use account::survey::foremost;
use engine::{
    etcd::mvcc::{Store, store::Row},
    sim::World,
};
use figures::gesture::Verb;

/// A compaction that hasn't been sent. Every member applies it after the same entries, so the foremost store speaks for all.
pub struct Preview<'a> {
    store: &'a Store,
    pub at: i64,
    /// The rows that would go, the oldest first.
    pub rows: Vec<Row>,
    /// False if the history is too long to list them all.
    pub is_whole: bool,
}

impl<'a> Preview<'a> {
    /// Returns the preview of the composed request, if that's a compaction.
    pub fn new(world: &'a World, composer: &Composer) -> Option<Preview<'a>> {
        let at = composer.revision(world).filter(|_| composer.verb == Some(Verb::Compact))?;
        if world.running_clusters().len() > 1 {
            return None; // no store speaks for all
        }

        let store = foremost(world)?.store();
        let mut old =
            store.rows().take_while(|row| row.revision.main <= at && at > store.compact_revision());
        let goes = |row: &Row| {
            store.key_index(&row.kv.key).and_then(|it| it.kept(at)) != Some(row.revision)
        };
        let rows = old.by_ref().take(SEARCHED).filter(goes).collect();
        Some(Preview { store, at, rows, is_whole: old.next().is_none() })
    }

    /// Returns true if etcd would refuse, because it has compacted that far already.
    pub fn is_too_old(&self) -> bool {
        self.at <= self.store.compact_revision()
    }
}

const SEARCHED: usize = 1000;
