//! A message in flight.

use crate::{
    base::{Bytes, NodeId, Time},
    etcd::{
        etcdctl::Via,
        raft::message::Message,
        server::{Request, Response, RpcError, Token},
    },
    sim::{
        clients::client::is_stream,
        ids::{MomentId, PacketId, Peer, RequestId},
    },
};

/// A packet on its way. Its current position follows from `sent` and `due`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Packet {
    pub id: PacketId,
    pub from: Peer,
    pub to: Peer,
    pub sent: Time,
    pub due: Time,
    /// The moment that sent it.
    pub cause: MomentId,
    pub body: Body,
}

impl Packet {
    /// Returns true if the packet is part of a stream. TCP then makes sure that it arrives, as long as both ends live.
    pub(crate) fn is_of_stream(&self) -> bool {
        match &self.body {
            Body::Push { .. } | Body::Say { .. } | Body::Window { .. } => true,
            Body::Request { request, .. } => request.is_stream(),
            Body::Reply { id, .. } | Body::Refused { id, .. } | Body::Cancel { id } => {
                let is_of_client =
                    [self.from, self.to].iter().any(|p| matches!(p, Peer::Client(_)));
                is_of_client && is_stream(*id)
            }
            Body::Raft(_)
            | Body::Snapshot { .. }
            | Body::Gone { .. }
            | Body::Connect { .. }
            | Body::Connected { .. }
            | Body::Closed { .. } => false,
        }
    }

    /// Returns false if a message is for a different member than the one on this machine. The machine may have been given to
    /// another member while the message was on its way.
    pub(crate) fn is_for(&self, member: NodeId) -> bool {
        match &self.body {
            Body::Raft(message) | Body::Snapshot { message, .. } => message.to == member,
            Body::Gone { to } => *to == member,
            Body::Request { .. }
            | Body::Reply { .. }
            | Body::Push { .. }
            | Body::Say { .. }
            | Body::Window { .. }
            | Body::Connect { .. }
            | Body::Connected { .. }
            | Body::Closed { .. }
            | Body::Cancel { .. }
            | Body::Refused { .. } => true,
        }
    }
}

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
