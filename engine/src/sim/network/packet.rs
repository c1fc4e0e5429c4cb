//! A message in flight.

pub use crate::etcd::transport::Body;
use crate::{
    base::{NodeId, Time},
    etcd::clientv3::client::is_stream,
    sim::{MomentId, PacketId, Peer},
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
