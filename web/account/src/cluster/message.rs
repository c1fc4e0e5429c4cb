//! The kinds of messages that look different, classified once for the stage and the lanes. Both
//! decide for themselves how each kind looks.

use engine::{etcd::raft::message::MessageType, sim::PacketKind};

/// What a message is about.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Class {
    Append,
    AppendAnswer,
    Heartbeat,
    HeartbeatAnswer,
    Vote,
    VoteAnswer,
    PreVote,
    PreVoteAnswer,
    ReadIndex,
    ReadIndexAnswer,
    Proposal,
    Snapshot,
    /// Messages that are rare, and messages that never leave their member.
    Other,
    Request,
    Reply,
    /// The connection was refused or closed, or the sender is no longer a member.
    Refusal,
}

impl Class {
    pub fn is_answer(self) -> bool {
        use Class::*;
        matches!(
            self,
            AppendAnswer
                | HeartbeatAnswer
                | VoteAnswer
                | PreVoteAnswer
                | ReadIndexAnswer
                | Reply
                | Refusal
        )
    }

    pub fn for_kind(kind: PacketKind) -> Class {
        use MessageType as M;
        match kind {
            PacketKind::Request | PacketKind::Connect | PacketKind::Cancel | PacketKind::Window => {
                Class::Request
            }
            PacketKind::Reply | PacketKind::Push | PacketKind::Connected => Class::Reply,
            PacketKind::Refused
            | PacketKind::Gone
            | PacketKind::ConnectionRefused
            | PacketKind::Closed => Class::Refusal,
            PacketKind::Raft(M::App) => Class::Append,
            PacketKind::Raft(M::AppResp) => Class::AppendAnswer,
            PacketKind::Raft(M::Heartbeat) => Class::Heartbeat,
            PacketKind::Raft(M::HeartbeatResp) => Class::HeartbeatAnswer,
            PacketKind::Raft(M::Vote) => Class::Vote,
            PacketKind::Raft(M::VoteResp) => Class::VoteAnswer,
            PacketKind::Raft(M::PreVote) => Class::PreVote,
            PacketKind::Raft(M::PreVoteResp) => Class::PreVoteAnswer,
            PacketKind::Raft(M::ReadIndex) => Class::ReadIndex,
            PacketKind::Raft(M::ReadIndexResp) => Class::ReadIndexAnswer,
            PacketKind::Raft(M::Prop) => Class::Proposal,
            PacketKind::Raft(M::Snap) => Class::Snapshot,
            PacketKind::Raft(
                M::Hup
                | M::Beat
                | M::Unreachable
                | M::SnapStatus
                | M::CheckQuorum
                | M::TransferLeader
                | M::TimeoutNow
                | M::StorageAppend
                | M::StorageAppendResp
                | M::StorageApply
                | M::StorageApplyResp
                | M::ForgetLeader,
            ) => Class::Other,
        }
    }
}
