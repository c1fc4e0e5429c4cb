//! Reports on data directories for their operators: what a member's files contain, whether they come from the lab or from a real
//! etcd.
//!
//! [`gather()`] finds out which member each file belongs to, by its name and its content. [`Report`] says how many keys there are
//! and how large they are, how much a compaction and a defragmentation would free, how far the log is ahead of the database, and
//! what etcd would say if it started from the files. The files are never changed and never trusted: a damaged file is reported
//! with its damage, and the others are read anyway. [`Comparison`] says which of several members to restore from.
//! [`upgrade`] says whether they'd start with the next version. [`for_3_4()`] converts a member's files for an older server.

mod advice;
pub mod compare;
pub(crate) mod database;
pub mod gather;
pub(crate) mod log;
pub(crate) mod membership;
pub(crate) mod older;
pub(crate) mod report;
mod restore;
pub mod upgrade;
pub(crate) mod verdict;
pub(crate) mod writers;

pub use compare::Comparison;
pub use database::{Amount, Database, Key, LeaseLine, MemberLine, Prefix};
pub use gather::{Files, Gathered, gather};
pub use log::{Log, SegmentLine};
pub use older::{NotForOlder, for_3_4};
pub use report::{Report, SnapshotLine};
pub use verdict::Start;
pub use writers::Writer;
