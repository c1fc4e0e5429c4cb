//! Plays transcripts in the format of etcd-io/raft's data-driven tests.

pub mod confchange;
pub mod datadriven;
mod env;
pub mod interaction;
mod notation;
pub mod quorum;
