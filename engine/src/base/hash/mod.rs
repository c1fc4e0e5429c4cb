//! The hashes and checksums that etcd's files and IDs are made with.

pub mod bcrypt;
pub(crate) mod sha1;
pub mod sha256;
pub mod sum;
