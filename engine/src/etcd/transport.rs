//! What members and clients send to each other: raft's messages, gRPC's, and what the kernel reports about a connection.

use super::{
    etcdctl::Via,
    raft::Message,
    server::{Request, Response, RpcError, Token},
};
use crate::base::{Bytes, NodeId, RequestId, Time};

/// What a packet carries.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Body {
    /// A raft message between members.
    Raft(Box<Message>),
    /// Leader to follower: `MsgSnap` and the whole database. As in etcd, it travels separately: it doesn't wait for other
    /// messages, and they don't wait for it.
    Snapshot { message: Box<Message>, db: Bytes },
    /// A request from a client to a member, or between members on behalf of a client. `timeout` is the time left to answer it, as
    /// gRPC sends it (`grpc-timeout`).
    Request { id: RequestId, request: Request, timeout: Time, token: Option<Token> },
    /// The answer to a request, from a member to a client or to the member that forwarded it.
    Reply { id: RequestId, result: Result<Response, RpcError> },
    /// Member to client: a message on a stream, counted from 1. The request continues.
    Push { id: RequestId, number: u64, response: Response },
    /// Member to member: `to` was removed (HTTP 410). Another member may be on that machine by now.
    Gone { to: NodeId },
    /// Client to member: another message on the stream of a request, counted from 1.
    Say { id: RequestId, number: u64, request: Request, token: Option<Token> },
    /// Client to member: this many bytes of a stream were read, so the member may send as many more.
    Window { id: RequestId, bytes: u64 },
    /// Client to member: opens a connection.
    Connect { command: RequestId, via: Via },
    /// Member to client: the connection is open, with this incarnation of the process. `None` means that it was refused.
    Connected { command: RequestId, via: Via, incarnation: Option<u32> },
    /// Member to client: the connection is broken.
    Closed { command: RequestId, via: Via },
    /// Client to member: cancels a request (`RST_STREAM`).
    Cancel { id: RequestId },
    /// The process isn't running. `delivered` means that it died while it had the request.
    Refused { id: RequestId, delivered: bool },
}
