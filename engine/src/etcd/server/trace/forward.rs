//! Traces of requests that another member has to answer.

use crate::{
    base::{NodeId, decisions},
    etcd::server::RpcError,
};

decisions! {
    /// A decision about a forwarded request.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Forward {
        /// A request was forwarded to the leader.
        Forwarded { request_id: u64, to: NodeId } = format!("forwarded request {request_id:x} to leader {to:x}"),
        /// A request has to be forwarded, but there's no leader.
        ForwardWaits { request_id: u64 } = format!("request {request_id:x} waits: no leader to forward it to"),
        /// No answer came within 500 ms, so the request is forwarded again.
        ForwardRetried { request_id: u64, to: NodeId } =
            format!("waiting for the leader's answer took too long, forwarding request {request_id:x} to {to:x} again"),
        /// The member that received a forwarded request has answered.
        ForwardAnswered { request_id: u64, from: NodeId, error: Option<RpcError> } = match error {
            None => format!("{from:x} answered the forwarded request {request_id:x}"),
            Some(error) => format!("{from:x} refused the forwarded request {request_id:x}: {error}"),
        },
        /// The leader changed while forwarded requests were waiting for its answer.
        ForwardFailedLeaderChanged { requests: u64 } =
            format!("leader changed while {requests} forwarded request(s) waited for its answer"),
        /// A forwarded request has timed out or was cancelled.
        ForwardGivenUp { request_id: u64 } = format!("forwarded request {request_id:x} timed out"),
    }
}
