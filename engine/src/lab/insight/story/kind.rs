//! The kinds of steps that stories are made of.
//!
//! # Adding a step of a story
//!
//! 1. Add its `Kind` here, and its sentences to its story's file in this folder.
//! 2. Say which cards it highlights in `web/figures/src/read/staging.rs`.
//! 3. Name its function in etcd's source in `web/model/src/explain/steps.txt`.

use crate::base::decisions::{decisions, kebab};

decisions! {
    /// What happens in a step.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    pub enum Kind {
        // A request that becomes an entry.
        Arrives,
        /// There's no leader, or the leader can't answer yet.
        Waits,
        Refused,
        PassedToLeader,
        Appended,
        /// The leader sends the entry and writes it.
        Ready,
        /// A follower gets the entry.
        Replicated,
        Synced,
        Committed,
        /// A follower learns that the entry is committed.
        Learned,
        /// Messages are lost.
        Unheard,
        /// Another member has become the leader.
        Elected,
        Dropped,
        /// A transaction chooses its branch.
        Compared,
        /// The entry is applied, and makes a revision.
        Applied,
        /// The entry is applied, and changes no key.
        Unchanged,
        Put,
        Deleted,
        Notified,
        Answered,
        GaveUp,
        /// The batch is written to the database.
        Batch,

        // A read.
        ReadArrives,
        ReadIndex,
        Heartbeats,
        Confirmed,
        /// The leader doesn't ask the others.
        Trusted,
        IndexKnown,
        /// The member hasn't applied the read index yet.
        Behind,
        CaughtUp,
        /// The whole request goes to the leader.
        PassedOn,
        HandedBack,
        /// From the key to its revision.
        Lookup,
        /// From the revision to the value.
        Fetch,
        /// The revision that is asked for was compacted.
        TooOld,

        // A watcher.
        Watching,
        Unsynced,
        /// Old rows are read for it.
        Scan,
        /// It's sent the events that it missed.
        Missed,
        Resynced,
        Received,
        /// Its client stops reading.
        Stalls,
        Full,
        Victim,
        Resumes,
        /// A victim gets the events that were kept for it.
        Retried,
        Cancelled,

        // A lease.
        Granted,
        Countdown,
        Renewed,
        Expired,
        Revoked,

        // A compaction.
        Line,
        Trimmed,
        Swept,
        Pages,

        // Segments and snapshots.
        Filling,
        Cut,
        NextSegment,
        SnapshotDue,
        /// The database is brought up to date for a snapshot.
        Flushed,
        SnapshotSaved,
        Released,
        Purged,
        LogCut,
        /// A follower needs entries that the leader no longer has.
        Needed,
        Sent,
        Installed,

        // A crash.
        AtRisk,
        Crashed,
        Replayed,
        Restored,
        Reapplied,

        /// A step of another request, such as `member list`. Its only detail says what it is.
        Other,
    }
}

impl Kind {
    /// Returns the kind's name as a lesson writes it, such as `passed-to-leader`.
    pub fn name(self) -> String {
        kebab(self.variant()).collect()
    }

    pub(crate) fn is_name(name: &str) -> bool {
        Kind::VARIANTS.iter().any(|variant| kebab(variant).eq(name.chars()))
    }
}
