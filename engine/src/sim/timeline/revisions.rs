//! Which entry of the log made which revision of the store. The two numbers grow side by side, but they aren't the same.

use crate::{
    base::{CowTree, Index},
    etcd::server::{self, trace::Apply},
    sim::Moment,
};

/// The revision that each entry made, for entries that any member has applied.
#[derive(Clone, Debug, Default)]
pub(crate) struct Revisions {
    made: CowTree<Index, i64>,
    newest: i64,
}

impl Revisions {
    /// The store begins at revision 1, before any entry.
    const FIRST: i64 = 1;

    /// Looks at what happened.
    pub(crate) fn observe(&mut self, moment: &Moment) {
        for trace in moment.traces.iter() {
            // the first member to apply an entry shows its revision; an entry that changes no key makes none
            if let Some(&server::Trace::Apply(Apply::Applied { index, revision, .. })) =
                trace.server()
                && revision > self.newest.max(Revisions::FIRST)
            {
                self.made.insert(index, revision);
                self.newest = revision;
            }
        }
    }

    /// The revision that an entry made, if it made one.
    pub(crate) fn made_by(&self, index: Index) -> Option<i64> {
        self.made.get(&index).copied()
    }
}
