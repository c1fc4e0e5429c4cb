//! Snapshot files, after `server/etcdserver/api/snap`.
//!
//! A log grows without end, and a member would have to read all of it after a restart. So from time to time,
//! a member saves its state and can then drop the entries before it. In etcd, that takes two files. The
//! database ([`crate::etcd::bolt`]) has the keys. A small `.snap` file has raft's part: the index and term of the
//! last entry in the snapshot, and the members at that time. (It also has the members in the format of etcd
//! 2's store, as JSON.)
//!
//! A `.snap` file counts only if the write-ahead log has a record of it too. The file is written first. If
//! the process crashes before it writes the record, the file is left over, which does no harm. A file that
//! can't be read gets the suffix `.broken`, and the next older one is used.

pub(crate) mod error;
pub(crate) mod file;
pub(crate) mod newest;

pub use error::Error;
pub use file::{DB, DIR, db_name, decode, encode, name, parse_name};
pub(crate) use file::{locate, parse_db_name};
pub use newest::{Newest, load_newest_available};
