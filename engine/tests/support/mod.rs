//! What the tests of several folders use: a checked world, a single member of a raft group, a process started from files, and
//! typed commands.

pub mod lab;
pub mod lone;
pub mod memory;
pub mod started;
pub mod typed;
