//! etcd as a deterministic value, and the world around it.
//!
//! This runs a cluster, cuts one member off and reads a key:
//!
//! ```
//! use engine::lab::script::run_line;
//! use engine::sim::{Scenario, timeline::Timeline};
//!
//! // Five members, and the seed for everything that's left to chance.
//! let mut timeline = Timeline::new(Scenario::new(5, 7));
//! let mut run = |line: &str| run_line(&mut timeline, line);
//! run("run until leader; run 1s; put color blue; run 500ms");
//!
//! // Cut n2 off. The others are still a majority, so a write succeeds.
//! run("isolate n2");
//! assert_eq!(run("put color red --endpoints=n1").text, "OK");
//!
//! // n2 can't reach the leader, so a linearizable read fails there. A serializable one is stale.
//! assert!(!run("get color --endpoints=n2 --command-timeout=2s").ok);
//! assert_eq!(run("get color --endpoints=n2 --consistency=s").text, "color\nblue");
//!
//! // Repair the network, and n2 catches up.
//! run("heal; run 2s");
//! assert_eq!(run("get color --endpoints=n2").text, "color\nred");
//! assert!(timeline.violations().is_empty());
//! ```
//!
//! The lines are those of the page's terminal, and `help` lists them. Time is simulated, so
//! `run 2s` doesn't wait.
//!
//! # Three layers
//!
//! - [`etcd`] is what a real etcd and its clients do. A server is a value that takes an
//!   [`etcd::server::Input`] and returns each [`etcd::server::Effect`] that it wants carried out.
//!   To learn how etcd works, read [`etcd::raft`], [`etcd::wal`] and [`etcd::mvcc`], and then
//!   [`etcd::server`], which joins them.
//! - [`sim`] carries the effects out: disks, clocks and the network, all in one queue.
//!   [`sim::check`] tests the safety rules after every event, and [`sim::timeline`] keeps the past.
//! - [`lab`] explains and teaches. [`lab::script`] is the command language, and [`lab::insight`]
//!   says why something happened, or why it hasn't yet.
//!
//! All three use [`base`]. `ARCHITECTURE.md` in the repository follows a put through them.
//!
//! # Units, numbers, errors
//!
//! - [`base::Time`] is virtual time in microseconds since the world began; raft itself counts
//!   ticks, of one heartbeat interval each (100 ms by default). Sizes are bytes.
//! - [`base::Term`] and [`base::Index`] begin at 1; 0 is "none", and so is a [`base::NodeId`] of 0
//!   ([`base::NONE`]). A revision is an `i64`; an empty store is at revision 1, as in etcd.
//! - An error for the client is an [`etcd::server::RpcError`], in etcd's words. A
//!   [`etcd::server::Fatal`] ends one process. Nothing here panics because of a bad file, link or
//!   command.
//! - A file's header names the file of etcd that it follows, if any, and what it leaves out.
//!
//! Nothing in this crate reads a clock, spawns a thread, or draws from global randomness: the same
//! scenario gives the same bytes, natively and in WebAssembly.

// a new variant must make the compiler ask what it means
#![cfg_attr(not(test), warn(clippy::wildcard_enum_match_arm))]

#[macro_use]
pub mod base;
pub mod etcd;
pub mod lab;
pub mod sim;
