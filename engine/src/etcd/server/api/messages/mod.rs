//! The requests that clients can send to a member, and its responses, after `etcdserverpb/rpc.proto`. There's one file for each
//! gRPC service. Defaults are protobuf's: zero, empty.

mod auth;
mod cluster;
mod kv;
mod lease;
mod maintenance;
mod watch;

use crate::base::{NodeId, Term, encoding::message::messages};
pub use auth::*;
pub use cluster::*;
pub use kv::*;
pub use lease::*;
pub use maintenance::*;
pub use watch::*;

messages! {
    /// The member that answered, and its revision and term at that time.
    pub struct ResponseHeader {
        1 cluster_id: u64,
        2 member_id: NodeId,
        3 revision: i64,
        4 raft_term: Term,
    }
}
