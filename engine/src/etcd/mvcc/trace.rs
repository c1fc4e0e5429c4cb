//! Why the store answered as it did, with one value for each decision.

use super::{KeyHash, Revision};
use crate::base::{Bytes, Time, decisions};

decisions! {
    /// One decision of the store. `Display` is a sentence.
    #[derive(Clone, PartialEq, Eq, Hash, Debug)]
    pub enum Trace {
        /// A key got a new version.
        KeyPut {
            key: Bytes,
            revision: Revision,
            version: i64,
            create_revision: i64,
            /// Which generation of the key this is, from 1. Compacted generations don't count.
            generation: u64,
        } = match (*version, *generation) {
            (1, 1) => text!("{} is created at revision {}", format!("{key:?}"), revision),
            (1, _) => text!("{} is created again at revision {}: generation {} begins", format!("{key:?}"), revision, generation),
            _ => text!("{} gets version {} at revision {}; it was created at {}",
                format!("{key:?}"), version, revision, create_revision),
        },
        /// A key was deleted: its generation ended.
        Tombstoned { key: Bytes, revision: Revision, generation: u64 } =
            text!("{} is deleted: a tombstone at revision {} ends generation {}", format!("{key:?}"), revision, generation),
        /// A delete found no key, so there is no new revision.
        NothingToDelete { revision: i64 } = text!("there's no such key, so the store stays at revision {}", revision),
        /// A range was read at `revision` while the store was at `current`.
        RangeAt { revision: i64, current: i64, count: i64, returned: i64 } =
            text!("{} key(s) in the range at revision {} (now {}), {} read", count, revision, current, returned),
        /// A read asked for a revision that doesn't exist yet.
        FutureRevision { asked: i64, current: i64 } =
            text!("revision {} doesn't exist yet: the store is at {}", asked, current),
        /// A read asked for a revision that was compacted.
        CompactedRevision { asked: i64, compacted: i64 } =
            text!("revision {} is gone: everything below {} was compacted", asked, compacted),
        /// Reads before `revision` are refused from now on. The limit was `previous` until now.
        CompactionScheduled { revision: i64, previous: i64 } =
            text!("compaction at revision {}: earlier revisions can't be read any more", revision),
        /// The file had a compaction that a crash had interrupted.
        CompactionResumed { revision: i64 } = text!("the compaction at revision {} was interrupted, and now continues", revision),
        /// A compaction read `rows` rows and deleted some of them.
        RowsCompacted { revision: i64, rows: u64, deleted: u64 } =
            text!("compaction at revision {}: {} of {} {row|rows} {2:is|are} gone", revision, deleted, rows),
        /// A compaction finished. Its hash is remembered if the compaction before it had finished too.
        CompactionFinished {
            revision: i64,
            deleted: u64,
            hash: KeyHash,
            is_complete: bool,
            /// The size of the database file in bytes, and how many of them are in use.
            sizes: (u64, u64),
            took: Time,
        } = text!("the compaction at revision {} is done: {} {row is|rows are} gone", revision, deleted),
    }
}
