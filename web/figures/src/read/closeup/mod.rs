//! What the close-ups show of a member, beyond the rows.

pub mod key_read;
pub mod lanes;
pub mod lease;
pub mod lifetime;
pub mod pages;
pub mod records;
pub mod segments;
pub mod trees;
pub mod txn;
pub mod wal_index;
