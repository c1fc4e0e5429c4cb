//! A trace is one decision: the typed reason behind a change. `Display` gives a log line, which for raft is exactly etcd's. The
//! decisions of servers are in `server::trace`. Those of the network and of machines are here.

use super::{MomentId, PacketId, PacketKind, Peer};
pub use crate::etcd::clientv3::trace::Client;
use crate::{
    base::{MachineId, NodeId, Text, Time, ToText, decisions},
    etcd::{raft, server},
};

/// A decision and where it was taken.
#[derive(Clone, PartialEq, Debug)]
pub struct Trace {
    /// The machine of the member that decided; [`NOWHERE`](crate::base::NOWHERE) for the world around the members.
    pub member: MachineId,
    pub what: What,
}

impl Trace {
    /// Returns the decision if raft made it.
    pub fn raft(&self) -> Option<&raft::Trace> {
        pick!(&self.what, What::Server(server::Trace::Raft(trace)) => trace)
    }

    /// Returns the decision if a server made it.
    pub fn server(&self) -> Option<&server::Trace> {
        pick!(&self.what, What::Server(trace) => trace)
    }
}

decisions! {
    /// A decision, by what took it.
    #[derive(Clone, PartialEq, Debug)]
    pub enum What of {
        /// A member's process.
        Server(server::Trace),
        /// A client, or the world on its behalf.
        Client(Client),
        /// The network, or an outsider who tampers with it.
        Network(Network),
        /// The machine around a process.
        Machine(Machine),
    }
}

decisions! {
    /// What happens to packets and to connections between members.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Network {
        /// An outsider dropped a packet that was sent in the moment `sent`.
        PacketDropped { packet: PacketId, from: Peer, to: Peer, kind: PacketKind, sent: MomentId } =
            text!("packet {}, sent at moment {}, is dropped", packet, sent),
        /// A member's transport is connected to a peer. With `replaces`, it hadn't noticed yet that it can't write to the old
        /// connection any more.
        PeerActive { peer: NodeId, replaces: bool } = format!("peer {peer:x} became active"),
        /// A member's transport has lost its connection to a peer, because the peer's process ended or nothing came for too long.
        PeerInactive { peer: NodeId, ended: bool } =
            format!("peer {peer:x} became inactive: {}", if *ended { "its process ended" } else { "nothing came for 5s" }),
        /// The prober's last question to a peer was refused, or got no answer.
        ProbeFailed { peer: NodeId, refused: bool } = format!("prober detected unhealthy status of {peer:x}"),
        /// A peer has connected that this member doesn't know, because it hasn't applied the entry that adds it.
        UnknownPeer { peer: NodeId } = format!("failed to find remote peer {peer:x} in cluster"),
        /// This member's clock is more than a second ahead of a peer's.
        ClockAhead { peer: NodeId, by: Time } = format!("prober found high clock drift: {by} ahead of {peer:x}"),
        /// So many messages are waiting for a peer that this one is dropped.
        SendBufferFull { peer: NodeId, kind: raft::MessageType } =
            format!("dropped {kind} to {peer:x} since sending buffer is full"),
        /// A connection from a peer or a client failed because of a certificate.
        HandshakeFailed { from: Peer, error: &'static str } = format!("rejected connection from {from}: {error}"),
        /// A member refuses a message because it comes from another cluster.
        ClusterIdMismatch { peer: NodeId, theirs: u64, ours: u64 } =
            format!("request cluster ID mismatch: {peer:x} is of cluster {theirs:x}, this is {ours:x}"),
        /// A member's message was refused because the member belongs to another cluster.
        IgnoredByPeer { peer: NodeId, theirs: u64, ours: u64 } =
            format!("request sent was ignored by remote peer {peer:x} due to cluster ID mismatch: it is of cluster {theirs:x}"),
    }
}

decisions! {
    /// What happens to a machine: its process, its disk and its clock.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Machine {
        /// A member's process ended by itself, for this reason.
        Died(server::Fatal),
        /// The disk lost this many bytes that weren't synced yet.
        CrashLost { bytes: u64 },
        /// The process has ended after a clean stop.
        Exited,
        /// Power failed when the process reached this point.
        PowerFailed { at: server::Failpoint },
        /// The disk has no room for the next segment of the log. The process continues until it needs that segment.
        NotPreallocated { bytes: u64 },
        /// A bit of this file flipped.
        BitFlipped { path: String, offset: u64 },
        /// The process was paused.
        Paused,
        /// The process continues. `owed` counts the events that came due in the meantime and happen now.
        Resumed { owed: u64 },
        /// The clock now advances this many milliseconds per second. At 0, its ticks have stopped.
        ClockSet { per_mille: u32 },
        /// The disk was replaced with an empty one, and `bytes` synced bytes are gone. `state` is the configuration of the next
        /// start.
        DiskReplaced { bytes: u64, state: server::ClusterState },
        /// A member's data directory was made from a saved snapshot. The next process here begins a new log with the snapshot's
        /// keys.
        DiskRestored { file: String },
    }
}

impl ToText for Machine {
    fn to_text(&self) -> Text {
        match self {
            Machine::Died(fatal) => fatal.to_text(),
            Machine::CrashLost { bytes } => {
                text!("the process has ended; bytes written but not synced: {}", bytes)
            }
            Machine::PowerFailed { at } => text!("the power fails at {}", at.name()),
            Machine::BitFlipped { path, offset } => {
                text!("a bit of {} has flipped, at {}", path, offset)
            }
            Machine::NotPreallocated { bytes } => {
                text!("the disk has no room for the next {} {byte|bytes} of the log", bytes)
            }
            Machine::Exited => text!("the process has stopped cleanly"),
            Machine::Paused => text!("the process is paused"),
            Machine::Resumed { owed } => {
                text!("the process continues; {} thing(s) were waiting for it", owed)
            }
            Machine::ClockSet { per_mille: 0 } => {
                text!("the clock has stopped: no more ticks")
            }
            Machine::ClockSet { per_mille } => {
                let (whole, tenths) = (per_mille / 10, per_mille % 10);
                text!("the clock runs at {}.{}% of its normal speed", whole, tenths)
            }
            Machine::DiskRestored { file } => {
                text!("the disk has a member restored from {}", file)
            }
            Machine::DiskReplaced { bytes, state } => text!(
                "the disk is empty now, and {} synced byte(s) are gone; the next start uses --initial-cluster-state={}",
                bytes,
                state.name()
            ),
        }
    }
}

impl ToText for Trace {
    fn to_text(&self) -> Text {
        self.what.to_text()
    }
}
display_in_english!(Trace);
