//! The values that the close-ups are drawn from.

pub mod pages;
pub mod queues;
pub mod start;
pub mod wal;
pub mod wal_index;
pub mod watch;
