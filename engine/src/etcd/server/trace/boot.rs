//! Traces of a process's start, after `server/etcdserver/bootstrap.go`.

use crate::base::{Index, Term, decisions};

/// What a restarting process finds beside its log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stored {
    /// The index of the snapshot, or 0 if there is none.
    pub snapshot: Index,
    /// The database contains all entries up to this one.
    pub consistent: Index,
    /// The size of the database in bytes, and how much of it is in use.
    pub sizes: (u64, u64),
    /// True if the process knows members before it replays its log.
    pub has_members: bool,
}

decisions! {
    /// How a process started.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Boot {
        /// The process started for the first time.
        Booted { members: u64 } = text!("starting a new member of a cluster of {}", members),
        /// The process started from its disk. `learner` is true if the snapshot says that the member doesn't vote. The log may
        /// say otherwise, but it hasn't been applied yet.
        Restarted { term: Term, commit: Index, last: Index, learner: bool, stored: Box<Stored> } =
            text!("restarting local member from WAL: term {}, commit {}, last {}", term, commit, last),
        /// The process started from its disk, and is now the only member. `dropped` entries weren't known to be committed, and
        /// `removed` other members were removed.
        ForcedAlone { term: Term, commit: Index, dropped: u64, removed: u64, stored: Box<Stored> } =
            text!("forcing restart member: term {}, commit {}; {} uncommitted entries are discarded, and {} other members \
                removed", term, commit, dropped, removed),
        /// The process started to join an existing cluster.
        Joining = text!("starting a new member of an existing cluster"),
    }
}
