//! One step of the world: what happened, when, what made it possible, and which decisions were taken.

use super::{ClientId, MomentId, PacketId, Peer, RequestId, Trace};
use crate::{
    base::{MachineId, NodeId, Time, decisions::decisions},
    etcd::raft::message::MessageType,
};

/// One step of the world.
#[derive(Clone, PartialEq, Debug)]
pub struct Moment {
    pub at: Time,
    /// The moment that made this one possible, by sending the packet or by starting the timer or the fsync. An outsider's action
    /// and the start have no such moment, so they are their own cause.
    pub cause: MomentId,
    pub event: Event,
    /// The decisions taken, in order.
    pub traces: Box<[Trace]>,
}

/// What a packet carried, in brief.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum PacketKind {
    Raft(MessageType),
    Request,
    Reply,
    Push,
    /// A client has read from a stream and can receive more.
    Window,
    Gone,
    Refused,
    /// A client opens a connection. The next three are the possible results.
    Connect,
    Connected,
    ConnectionRefused,
    Closed,
    /// A client has canceled its request.
    Cancel,
}

decisions! {
    /// Why a packet did not arrive.
    #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
    pub enum Loss {
        Cut = text!("the link is cut"),
        Chance = text!("by chance"),
        /// The receiver's process isn't running.
        Down = text!("no process is running there"),
        /// By an outsider.
        Dropped = text!("it was dropped"),
        OtherCluster = text!("a member of another cluster is running there"),
    }
}

/// What happened.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Event {
    /// The world began, and every member booted.
    Start,
    /// A process started in place of one that had stopped.
    Boot { member: MachineId },
    /// A member's clock ticked (one heartbeat interval).
    Tick { member: MachineId },
    /// A packet arrived, and its receiver handled it.
    Deliver { packet: PacketId, from: Peer, to: Peer, kind: PacketKind },
    /// A packet was lost.
    Lost { packet: PacketId, from: Peer, to: Peer, kind: PacketKind, why: Loss },
    /// A member's transport noticed that a peer is unreachable.
    Unreachable { member: MachineId, peer: NodeId },
    /// A member's transport learned whether a snapshot that it had sent to a peer arrived.
    SnapshotStatus { member: MachineId, peer: NodeId, failed: bool },
    /// A member's fsync returned.
    DiskDone { member: MachineId },
    /// The fsync of a member's database returned.
    DatabaseDone { member: MachineId },
    /// A timer fired that a member's process had set.
    Timer { member: MachineId },
    /// A client gave up waiting for an answer, or for a sign of life on a stream.
    Timeout { client: ClientId, request: RequestId },
    /// A client sends a request again, to its next endpoint.
    Retry { client: ClientId, request: RequestId },
    /// A client tries again to connect to an endpoint.
    Dial { client: ClientId, member: MachineId },
    /// A client under load sends its next request.
    Load { client: ClientId, request: RequestId },
    /// A client's command continues after a pause.
    Wake { client: ClientId, command: RequestId },
    /// An outsider acted. `action` is the index in the list of actions. If a client sent a request, `request` is the client and
    /// the request's ID.
    Act { action: u32, request: Option<(ClientId, RequestId)> },
}

impl Event {
    /// The request that an outsider made in this moment, if any: the client and the request's ID.
    pub fn request(&self) -> Option<(ClientId, RequestId)> {
        if let Event::Act { request, .. } = *self { request } else { None }
    }

    /// The member at which it happened, if there is one.
    pub fn member(&self) -> Option<MachineId> {
        if let Peer::Member(member) = self.peer()? { Some(member) } else { None }
    }

    /// The client at which it happened, if there is one.
    pub fn client(&self) -> Option<ClientId> {
        if let Peer::Client(client) = self.peer()? { Some(client) } else { None }
    }

    fn peer(&self) -> Option<Peer> {
        match *self {
            Event::Deliver { to, .. } => Some(to),
            Event::Tick { member }
            | Event::DiskDone { member }
            | Event::DatabaseDone { member }
            | Event::Timer { member }
            | Event::Boot { member }
            | Event::Unreachable { member, .. }
            | Event::SnapshotStatus { member, .. } => Some(Peer::Member(member)),
            Event::Act { request: Some((client, _)), .. }
            | Event::Timeout { client, .. }
            | Event::Retry { client, .. }
            | Event::Wake { client, .. }
            | Event::Load { client, .. }
            | Event::Dial { client, .. } => Some(Peer::Client(client)),
            Event::Start | Event::Lost { .. } | Event::Act { request: None, .. } => None,
        }
    }
}
