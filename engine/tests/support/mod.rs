//! What the tests of several folders use: a checked world, a single member of a raft group, and a process started from files.

pub mod lab;
pub mod lone;
pub mod memory;
pub mod started;
