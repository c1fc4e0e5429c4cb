//! What keeps a member healthy: compaction, defragmentation, and the checks of hashes and heartbeats.

pub(crate) mod compact;
pub(crate) mod contention;
pub(crate) mod corrupt;
pub mod defrag;
pub(super) mod status;
pub(crate) mod upkeep;
