//! The figures, one in each file.

pub mod cost_per_entry;
#[cfg(not(target_arch = "wasm32"))]
pub mod disk;
pub mod history;
pub mod idle;
pub mod leases;
pub mod lesson;
pub mod odds;
pub mod puts;
pub mod raft_entries;
#[cfg(not(target_arch = "wasm32"))]
pub mod raft_vs_raft_rs;
pub mod seek;
pub mod steps;
pub mod store;

mod cluster;
mod group;
#[cfg(not(target_arch = "wasm32"))]
mod raft_rs_group;

/// The size of an entry's data, in bytes.
const ENTRY_BYTES: usize = 64;
/// The number of entries between two ticks of all members, so that heartbeats and CheckQuorum are part of the work.
const ENTRIES_PER_TICK: usize = 1024;
