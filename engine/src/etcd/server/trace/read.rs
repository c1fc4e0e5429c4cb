//! Traces of linearizable reads and their rounds, after `v3_server.go`, `linearizableReadLoop`.

use crate::{
    base::{Index, NodeId, Time, decisions},
    etcd::server::RpcError,
};

decisions! {
    /// A decision about a read.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Read {
        /// The member asks the leader for its commit index, for a round of linearizable reads.
        ReadIndexAsked { context: u64, reads: u64 } =
            format!("read index requested for {reads} read(s), context {context:x}"),
        /// A linearizable read has to wait for the next round, because one is already under way.
        ReadQueued { behind: u64 } = format!("read waits for the next round; {behind} read(s) are in the present one"),
        /// The leader has answered. The reads can be served once `index` is applied.
        ReadIndexKnown { context: u64, index: Index, applied: Index } =
            format!("read index of {context:x} is {index}; applied is {applied}"),
        /// A read was answered from this process's store.
        ReadServed { applied: Index, needed: Index, linearizable: bool } =
            format!("read served at applied index {applied} (needed {needed}, linearizable {linearizable})"),
        /// No answer came within 500 ms, so the member asks again.
        ReadIndexRetried { context: u64 } =
            format!("waiting for ReadIndex response took too long, retrying (context {context:x})"),
        /// The leader changed while reads were waiting for its answer.
        ReadFailedLeaderChanged { reads: u64 } = format!("leader changed while {reads} read(s) waited for its index"),
        /// A linearizable read goes through the log, like a write.
        ReadProposed { request_id: u64, bytes: u64 } = format!("proposed read {request_id:x} ({bytes} bytes)"),
        /// The leader's answer didn't arrive within the request timeout, so the whole round fails.
        ReadIndexTimedOut { context: u64, reads: u64, timeout: Time } =
            format!("timed out waiting for read index response (context {context:x}, {reads} read(s))"),
        /// The client's deadline has passed. The read is dropped, but its round continues.
        ReadLeft { waited: Time } = format!("read is dropped after {waited}, because its client has stopped waiting"),
        /// The leader's clock hasn't ticked for a while, so it asks a quorum before it revokes expired leases.
        LeadershipAsked { leases: u64 } = format!("asks a quorum whether it still leads, to revoke {leases} lease(s)"),
        /// Expired leases aren't revoked, because this member couldn't confirm that it's still the leader.
        RevokeIgnored { leases: u64, lead: NodeId, error: Option<RpcError> } =
            format!("Ignore the lease revoking request because current member isn't a leader ({leases} lease(s))"),
    }
}
