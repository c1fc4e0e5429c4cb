//! Points where a process can be made to crash, named as in etcd's own tests (`// gofail: var walBeforeSync struct{}` in its
//! source, and in bbolt's).
//!
//! In those tests the process panics, and the kernel keeps its cache. Here the power fails, so data that was written but not
//! synced is lost too, which is the harder case.

/// A point during a write.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Failpoint {
    RaftBeforeLeaderSend,
    RaftBeforeSaveSnap,
    RaftBeforeSave,
    WalBeforeSync,
    WalAfterSync,
    RaftAfterSave,
    RaftBeforeApplySnap,
    RaftAfterApplySnap,
    RaftBeforeFollowerSend,
    RaftBeforeAdvance,
    RaftBeforeWalSaveSnapshot,
    BeforeCommit,
    BeforeSyncDataPages,
    BeforeSyncMetaPage,
    AfterCommit,
    CompactBeforeCommitScheduledCompact,
    CompactBeforeCommitBatch,
    CompactBeforeSetFinishedCompact,
    CompactAfterSetFinishedCompact,
    DefragBeforeCopy,
    DefragBeforeRename,
}

impl Failpoint {
    /// All points with etcd's names, in the order in which a write reaches them: the log, the snapshot, the database. One name is
    /// misspelled in etcd, and so it is here. `raftBeforeAdvance` and three names for compactions are new in 3.6:
    /// `compactBeforeCommit…` and `compactAfterSetFinishedCompact`.
    pub const NAMED: [(&'static str, Failpoint); 21] = [
        ("raftBeforeLeaderSend", Failpoint::RaftBeforeLeaderSend),
        ("raftBeforeSave", Failpoint::RaftBeforeSave),
        ("walBeforeSync", Failpoint::WalBeforeSync),
        ("walAfterSync", Failpoint::WalAfterSync),
        ("raftAfterSave", Failpoint::RaftAfterSave),
        ("raftBeforeFollowerSend", Failpoint::RaftBeforeFollowerSend),
        ("raftBeforeAdvance", Failpoint::RaftBeforeAdvance),
        ("raftBeforeWALSaveSnaphot", Failpoint::RaftBeforeWalSaveSnapshot),
        ("raftBeforeSaveSnap", Failpoint::RaftBeforeSaveSnap),
        ("raftBeforeApplySnap", Failpoint::RaftBeforeApplySnap),
        ("raftAfterApplySnap", Failpoint::RaftAfterApplySnap),
        ("beforeCommit", Failpoint::BeforeCommit),
        ("beforeSyncDataPages", Failpoint::BeforeSyncDataPages),
        ("beforeSyncMetaPage", Failpoint::BeforeSyncMetaPage),
        ("afterCommit", Failpoint::AfterCommit),
        ("compactBeforeCommitScheduledCompact", Failpoint::CompactBeforeCommitScheduledCompact),
        ("compactBeforeCommitBatch", Failpoint::CompactBeforeCommitBatch),
        ("compactBeforeSetFinishedCompact", Failpoint::CompactBeforeSetFinishedCompact),
        ("compactAfterSetFinishedCompact", Failpoint::CompactAfterSetFinishedCompact),
        ("defragBeforeCopy", Failpoint::DefragBeforeCopy),
        ("defragBeforeRename", Failpoint::DefragBeforeRename),
    ];

    /// Returns etcd's name for the point.
    pub fn name(self) -> &'static str {
        let of = |(_, point): &&(&str, Failpoint)| *point == self;
        Failpoint::NAMED.iter().find(of).map_or("", |(name, _)| name)
    }

    /// Returns the point with this name.
    pub(crate) fn named(name: &str) -> Option<Failpoint> {
        Failpoint::NAMED.iter().find(|(known, _)| *known == name).map(|(_, point)| *point)
    }
}
