//! The messages that members exchange and the records that they keep on disk, after `raftpb/raft.proto`.

pub mod codec;

use crate::base::{
    Bytes, Index, NodeId, Term,
    encoding::message::{enumerations, messages},
};
use std::{fmt, rc::Rc};

/// The kind of data in an entry.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum EntryType {
    /// Data of the application. The first entry of a new leader is of this type and empty.
    #[default]
    Normal = 0,
    /// A [`ConfChange`].
    ConfChange = 1,
    /// A [`ConfChangeV2`].
    ConfChangeV2 = 2,
}

messages! {
    /// An entry of the log.
    pub struct Entry: proto2 {
        /// The kind of data.
        1 "Type" entry_type: EntryType,
        /// The term of the leader that created the entry.
        2 "Term" term: Term,
        /// The entry's index in the log, starting at 1.
        3 "Index" index: Index,
        /// The payload.
        4 "Data" data: Bytes,
    }

    /// The state that a member must remember across a crash.
    #[derive(Copy)]
    pub struct HardState: proto2 {
        /// The latest term that the member has seen.
        1 term: Term,
        /// The member that got this member's vote in `term`, or `NONE`.
        2 vote: NodeId,
        /// The highest index known to be committed.
        3 commit: Index,
    }

    /// The members of a group: voters and learners. In a joint configuration, `voters_outgoing` isn't empty.
    pub struct ConfState: proto2 {
        /// The voters. In a joint configuration, the incoming ones.
        1 voters: Vec<NodeId>,
        /// Members that receive the log but don't vote.
        2 learners: Vec<NodeId>,
        /// The outgoing voters of a joint configuration.
        3 voters_outgoing: Vec<NodeId>,
        /// Outgoing voters that become learners when the group leaves the joint configuration.
        4 learners_next: Vec<NodeId>,
        /// True if the group leaves the joint configuration automatically.
        5 auto_leave: bool,
    }
}

/// The kind of change to a member.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ConfChangeType {
    /// The member becomes a voter.
    #[default]
    AddNode = 0,
    /// The member leaves the group.
    RemoveNode = 1,
    /// The member's addresses change. Raft itself does nothing.
    UpdateNode = 2,
    /// The member becomes a learner.
    AddLearnerNode = 3,
}

messages! {
    /// The change of one member: the data of an [`EntryType::ConfChange`].
    pub struct ConfChange: proto2 {
        /// The proposal's ID. etcd uses it to find the request that is waiting for the change.
        1 "ID" id: u64,
        /// The kind of change.
        2 "type" change_type: ConfChangeType,
        /// The member to change.
        3 "NodeID" node_id: NodeId,
        /// etcd's own description of the member as JSON.
        4 context: Bytes,
    }
}

/// How a [`ConfChangeV2`] takes effect.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ConfChangeTransition {
    /// Directly if there's only one change. Otherwise through a joint configuration that the group leaves
    /// automatically.
    #[default]
    Auto = 0,
    /// Through a joint configuration that the group leaves automatically.
    JointImplicit = 1,
    /// Through a joint configuration that the group leaves only when asked to.
    JointExplicit = 2,
}

messages! {
    /// One of the changes of a [`ConfChangeV2`].
    #[derive(Copy)]
    pub struct ConfChangeSingle: proto2 {
        /// The kind of change.
        1 "type" change_type: ConfChangeType,
        /// The member to change.
        2 "NodeID" node_id: NodeId,
    }

    /// Changes of several members at once: the data of an [`EntryType::ConfChangeV2`].
    pub struct ConfChangeV2: proto2 {
        /// How the changes take effect.
        1 transition: ConfChangeTransition,
        /// The changes. An empty list leaves a joint configuration.
        2 changes: Vec<ConfChangeSingle>,
        /// Data of the application.
        3 context: Bytes,
    }

    /// The position of a snapshot in the log.
    pub struct SnapshotMetadata: proto2 {
        /// The configuration at `index`.
        1 conf_state: ConfState,
        /// The index of the last entry that the snapshot replaces.
        2 index: Index,
        /// That entry's term.
        3 term: Term,
    }

    /// The application's state at one index.
    pub struct Snapshot: proto2 {
        /// The state itself.
        1 data: Bytes,
        /// The snapshot's position in the log.
        2 metadata: SnapshotMetadata,
    }
}

enumerations! {
    EntryType { Normal ConfChange ConfChangeV2 }
    ConfChangeType { AddNode RemoveNode UpdateNode AddLearnerNode }
    ConfChangeTransition { Auto JointImplicit JointExplicit }
}

impl Snapshot {
    /// Returns true if this stands for "no snapshot" (index 0).
    pub(crate) fn is_empty(&self) -> bool {
        self.metadata.index == 0
    }
}

/// The type of a message, named as in etcd but without the `Msg` prefix.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[rustfmt::skip]
pub enum MessageType {
    #[default]
    Hup = 0, Beat = 1, Prop = 2, App = 3, AppResp = 4, Vote = 5, VoteResp = 6, Snap = 7,
    Heartbeat = 8, HeartbeatResp = 9, Unreachable = 10, SnapStatus = 11, CheckQuorum = 12,
    TransferLeader = 13, TimeoutNow = 14, ReadIndex = 15, ReadIndexResp = 16, PreVote = 17,
    PreVoteResp = 18, StorageAppend = 19, StorageAppendResp = 20, StorageApply = 21,
    StorageApplyResp = 22, ForgetLeader = 23,
}

/// A message between members, or from a member to itself. The type decides which fields are used.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Message {
    /// The message's type.
    pub msg_type: MessageType,
    /// The receiver.
    pub to: NodeId,
    /// The sender.
    pub from: NodeId,
    /// The sender's term. It's 0 for local messages, and for proposals and read requests that a follower
    /// passes on.
    pub term: Term,
    /// The term of the entry at `index`, in messages that refer to an entry.
    pub log_term: Term,
    /// `App`: the index before `entries`. `AppResp`: the index that was appended or rejected. Vote requests:
    /// the candidate's last index.
    pub index: Index,
    /// The entries to append, the proposals, or the context of a read.
    pub entries: Vec<Entry>,
    /// The sender's commit index. In a `Heartbeat`, it's at most the index that the receiver is known to
    /// have.
    pub commit: Index,
    /// The sender's vote, if the message carries it.
    pub vote: NodeId,
    /// The snapshot of a `Snap` message.
    pub snapshot: Option<Rc<Snapshot>>,
    /// True if the message rejects a request.
    pub reject: bool,
    /// A hint in a rejection: the index up to which the logs may agree.
    pub reject_hint: Index,
    /// `Heartbeat` and `HeartbeatResp`: the number of a read. Vote requests: `CampaignTransfer` if the leader
    /// asked for the election.
    pub context: Bytes,
}

impl Message {
    /// Returns the context of the read in a `ReadIndex` or `ReadIndexResp`.
    pub(crate) fn read_context(&self) -> Option<u64> {
        context_of(&self.entries.first()?.data)
    }

    /// Returns the number of the latest read for which a `Heartbeat` asks, or a `HeartbeatResp` confirms,
    /// that the leader is still the leader. `None` if no read is waiting.
    pub fn read_number(&self) -> Option<u64> {
        Some(u64::from_le_bytes(<[u8; 8]>::try_from(&*self.context).ok()?))
    }
}

/// Encodes a read's context. It's a number that the requester has chosen, big-endian as in etcd's server
/// (`uint64ToBigEndianBytes`).
pub(crate) fn context_bytes(context: u64) -> Bytes {
    Bytes::from(context.to_be_bytes())
}

/// Decodes the number in a read's context.
pub(crate) fn context_of(bytes: &[u8]) -> Option<u64> {
    Some(u64::from_be_bytes(bytes.try_into().ok()?))
}

/// Encodes the number that the leader has given to a read, as heartbeats carry it: little-endian. Only raft
/// itself writes and reads it.
pub(crate) fn number_bytes(number: u64) -> Bytes {
    Bytes::from(number.to_le_bytes())
}

impl fmt::Display for EntryType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Entry{self:?}")
    }
}

impl fmt::Display for MessageType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Msg{self:?}")
    }
}

impl MessageType {
    /// All types in numeric order.
    pub const ALL: [MessageType; 24] = [
        MessageType::Hup,
        MessageType::Beat,
        MessageType::Prop,
        MessageType::App,
        MessageType::AppResp,
        MessageType::Vote,
        MessageType::VoteResp,
        MessageType::Snap,
        MessageType::Heartbeat,
        MessageType::HeartbeatResp,
        MessageType::Unreachable,
        MessageType::SnapStatus,
        MessageType::CheckQuorum,
        MessageType::TransferLeader,
        MessageType::TimeoutNow,
        MessageType::ReadIndex,
        MessageType::ReadIndexResp,
        MessageType::PreVote,
        MessageType::PreVoteResp,
        MessageType::StorageAppend,
        MessageType::StorageAppendResp,
        MessageType::StorageApply,
        MessageType::StorageApplyResp,
        MessageType::ForgetLeader,
    ];

    /// Returns true for messages that a member only sends to itself. They must never come from the network
    /// (`IsLocalMsg`).
    pub(crate) fn is_local(self) -> bool {
        use MessageType::*;
        matches!(self, Hup | Beat | Unreachable | SnapStatus | CheckQuorum)
            || matches!(self, StorageAppend | StorageAppendResp | StorageApply | StorageApplyResp)
    }

    /// Returns true for responses. They count only if the sender is a member (`IsResponseMsg`).
    pub(crate) fn is_response(self) -> bool {
        use MessageType::*;
        matches!(self, AppResp | VoteResp | HeartbeatResp | Unreachable | ReadIndexResp)
            || matches!(self, PreVoteResp | StorageAppendResp | StorageApplyResp)
    }

    /// Returns the type of the response to a vote request of this type.
    pub(crate) fn vote_response(self) -> MessageType {
        if self == MessageType::PreVote { MessageType::PreVoteResp } else { MessageType::VoteResp }
    }
}

impl ConfChange {
    /// Converts the change to the newer format.
    pub fn as_v2(&self) -> ConfChangeV2 {
        let change = ConfChangeSingle { change_type: self.change_type, node_id: self.node_id };
        ConfChangeV2 {
            transition: ConfChangeTransition::Auto,
            changes: vec![change],
            context: self.context.clone(),
        }
    }
}

impl ConfChangeV2 {
    /// Returns `None` if the change takes effect directly. If it enters a joint configuration, returns
    /// whether the group leaves that configuration automatically.
    pub fn enter_joint(&self) -> Option<bool> {
        if self.transition == ConfChangeTransition::Auto && self.changes.len() <= 1 {
            return None;
        }
        Some(self.transition != ConfChangeTransition::JointExplicit)
    }

    /// Returns true if this change leaves the joint configuration.
    pub fn leave_joint(&self) -> bool {
        self.transition == ConfChangeTransition::Auto && self.changes.is_empty()
    }
}
