//! What a process keeps on disk besides its log: the database and snapshots.

pub mod database;
pub mod snapshot;
pub(crate) mod snapshot_load;
pub mod snapshot_transfer;
