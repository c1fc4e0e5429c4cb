//! The parts of a member that a step can be about.

/// A part of a member that has a close-up.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    Raft,
    Wal,
    KeyIndex,
    Database,
    Watchers,
    Leases,
    Txn,
}

impl Part {
    pub const ALL: &[Part] = &[
        Part::Raft,
        Part::Wal,
        Part::KeyIndex,
        Part::Database,
        Part::Watchers,
        Part::Leases,
        Part::Txn,
    ];

    /// The name in addresses and lessons.
    pub const fn name(self) -> &'static str {
        match self {
            Part::Raft => "raft",
            Part::Wal => "wal",
            Part::KeyIndex => "key-index",
            Part::Database => "database",
            Part::Watchers => "watchers",
            Part::Leases => "leases",
            Part::Txn => "txn",
        }
    }
}
