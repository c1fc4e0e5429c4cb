//! Traces of a server's own proposals, and of when it starts to serve clients, after `server.go`, `publish`.

use crate::{
    base::{Index, NodeId, Time, decisions},
    etcd::server::{RpcError, ServerRequest},
};
use std::fmt;

decisions! {
    /// A decision about a server's own proposals.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Publish {
        /// A client's request arrived before this process had published its name.
        NotReadyToServe = "not ready to serve client requests",
        /// The server's own proposal is waiting for a leader.
        OwnWaits { request_id: u64, own: ServerRequest } = format!("{own} waits for a leader as request {request_id:x}"),
        /// The server's own proposal was passed to raft.
        OwnProposed { request_id: u64, own: ServerRequest } = format!("{own} is proposed as request {request_id:x}"),
        /// The server's own proposal wasn't applied, because raft dropped it or because it timed out.
        OwnTimedOut { request_id: u64, own: ServerRequest, since: Time, error: RpcError } = match own {
            ServerRequest::Publish => format!("failed to publish local member to cluster through raft: {error}"),
            ServerRequest::Version(_) => format!("failed to update cluster version: {error}"),
            ServerRequest::EndDowngrade => format!("failed to cancel downgrade: {error}"),
            ServerRequest::V2Read => format!("failed to read the v2 store: {error}"),
            ServerRequest::Revoke(id) => format!("failed to revoke lease {id:016x}: {error}"),
            ServerRequest::Alarm(alarm) => format!("failed to raise the alarm {}: {error}", alarm.name()),
            ServerRequest::Checkpoint { .. } => format!("the time left on leases wasn't saved: {error}"),
            ServerRequest::Compact { revision } => format!("failed auto compaction at revision {revision}: {error}"),
        },
        /// Old revisions are being compacted, as this server had requested. `took` is the time since the request.
        AutoCompacted { revision: i64, took: Time } =
            format!("completed auto compaction at revision {revision}, took {took}"),
        /// A member's name and client addresses were published.
        Published { index: Index, member: NodeId } =
            format!("published member {member:x} to cluster through raft at {index}"),
        /// This process has published its name and starts to serve clients, beginning with the `waiting` requests.
        ReadyToServe { waiting: u64 } = "ready to serve client requests",
    }
}

impl fmt::Display for ServerRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ServerRequest::Publish => f.write_str("this member's name"),
            ServerRequest::Version(version) => write!(f, "cluster version {version}"),
            ServerRequest::EndDowngrade => f.write_str("the end of the downgrade"),
            ServerRequest::V2Read => f.write_str("a read of the v2 store"),
            ServerRequest::Revoke(id) => write!(f, "the end of lease {id:016x}"),
            ServerRequest::Compact { revision } => {
                write!(f, "the compaction at revision {revision}")
            }
            ServerRequest::Alarm(alarm) => write!(f, "the alarm {}", alarm.name()),
            ServerRequest::Checkpoint { .. } => f.write_str("the time left on leases"),
        }
    }
}
