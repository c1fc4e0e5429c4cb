//! The same random requests, sent to a real etcd and to ours. The answers must be equal.

pub mod random;
mod session;
mod shrink;
mod store;
mod store_random;
mod ties;
mod users;
