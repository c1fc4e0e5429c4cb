//! Compares the engine with a real etcd, which opens the disks of our members and answers the same requests. `cargo xtask test`
//! fetches an etcd and runs these tests. To run them alone: `cargo test -p engine interop:: -- --ignored`.
//!
//! `ETCD`, `ETCDCTL` and `ETCD_3_5` name other binaries than those on PATH. The last one opens our disks and must be a 3.5.
//! `INTEROP_SEED` and `INTEROP_REQUESTS` change the random session or its length. `INTEROP_MOMENTS` and `INTEROP_FLIPS` make more
//! processes start (`moments.rs`, `flips.rs`). If a test fails, it keeps etcd's own output and prints its path.
// These tests aren't part of the engine: a real process has a clock and runs beside them.
#![allow(clippy::disallowed_types)]

mod advice;
mod changes;
mod cluster;
mod disks;
mod etcd;
mod flips;
mod gateway;
mod growth;
mod lesson_advice;
mod logs;
mod members;
mod moments;
mod older;
mod recipes;
mod releases;
mod requests;
mod saved;
mod snapshots;
mod wal_file;

/// Reads a whole number from the environment.
fn number(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |text| text.parse().expect("a whole number"))
}
