//! The values that the close-ups are drawn from.

pub mod focus;
pub mod key_read;
pub mod lease_chart;
pub mod offers;
pub mod pages;
pub mod txn;
pub mod wal;
pub mod wal_index;
pub mod watch;
