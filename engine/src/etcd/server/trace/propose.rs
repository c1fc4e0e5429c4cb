//! Traces of requests that are refused or proposed, after `v3_server.go`, `processInternalRaftRequestOnce`.

use crate::{
    base::{NodeId, Time, decisions},
    etcd::server::{Code, Method, RpcError},
};

/// The reason why a proposal hasn't come back, as far as a member can tell (`server.go`, `parseProposeCtxErr`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TimeoutReason {
    Unknown,
    /// This member was elected, at `elected`, soon after the proposal was made.
    LeaderFailed {
        elected: Time,
    },
    /// The connection to the leader was interrupted. On the leader, this means the connections to a quorum.
    ConnectionLost {
        lead: NodeId,
    },
}

impl TimeoutReason {
    /// Returns the error for the client.
    pub fn error(self) -> RpcError {
        match self {
            TimeoutReason::Unknown => RpcError::Timeout,
            TimeoutReason::LeaderFailed { .. } => RpcError::TimeoutDueToLeaderFail,
            TimeoutReason::ConnectionLost { .. } => RpcError::TimeoutDueToConnectionLost,
        }
    }
}

decisions! {
    /// A decision about a request that should become a log entry.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Propose {
        /// The request was refused.
        Refused { error: RpcError } = format!("request refused: {error}"),
        /// A write was proposed to raft with this ID.
        Proposed { request_id: u64, bytes: u64 } = format!("proposed request {request_id:x} ({bytes} bytes)"),
        /// A write is waiting, because raft accepts no proposals without a leader.
        ProposalWaits { request_id: u64 } = format!("request {request_id:x} waits: no leader to propose to"),
        /// The client's deadline passed before there was a leader, so the write won't be proposed.
        ProposalLeft { request_id: u64 } = format!("request {request_id:x} is dropped before it's proposed, because its \
            client has stopped waiting"),
        /// The client no longer waits for a write that is under way. The write may still be applied.
        ProposalForsaken { request_id: u64 } =
            format!("request {request_id:x} is still on its way, but its client has stopped waiting"),
        /// A write that was proposed at `since` has timed out.
        RequestTimedOut { request_id: u64, since: Time, why: TimeoutReason } =
            format!("request {request_id:x} ends: {}", why.error()),
        /// A client's request is over at this member, `took` after it arrived. There's no `code` if it succeeded.
        Handled { method: Method, code: Option<Code>, took: Time } =
            text!("answered {} after {}", method.names().1, took),
    }
}
