//! Traces of membership changes, after `server.go`, `configure` and `applyConfChange`.

use crate::{
    base::{Index, NodeId, decisions},
    etcd::{
        raft::{
            ConfChangeType, ConfChangeV2, MessageType,
            tracker::{GroupConfig, confchange::ConfChangeError},
        },
        server::RpcError,
    },
};

/// The requested change of a member.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MemberRequest {
    /// Add the member as a voter or a learner.
    Add { is_learner: bool, peer_urls: Vec<String> },
    /// Remove the member.
    Remove,
    /// Promote a learner to a voter.
    Promote,
}

decisions! {
    /// A decision about a membership change.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Membership {
        /// A membership change was proposed to raft with this ID.
        ConfChangeProposed { request_id: u64, kind: ConfChangeType, member: NodeId } =
            format!("proposed {kind:?} {member:x} as request {request_id:x}"),
        /// A change of several members was proposed to raft from outside.
        ConfChangeV2Proposed { change: Box<ConfChangeV2> } =
            format!("proposed a configuration change of {} member(s), {:?}", change.changes.len(), change.transition),
        /// The change was refused because the started members would no longer form a quorum.
        NotEnoughStarted { action: MemberRequest, member: NodeId, started: u64, quorum: u64 } =
            format!("rejecting the change of member {member:x}; started member will be less than quorum: {started} of {quorum}"),
        /// The change was refused because this member hasn't been connected to enough others for long enough.
        Unhealthy { action: MemberRequest, member: NodeId, active: u64, needed: u64 } =
            format!("rejecting the change of member {member:x}; local member has not been connected to all peers, reconfigure \
                breaks active quorum: {active} of {needed}"),
        /// How much of the leader's log a learner has before its promotion. Nine tenths are enough.
        LearnerMeasured { member: NodeId, matched: Index, leader: Index, ready: bool, is_forwarded: bool } =
            format!("learner {member:x} has {matched} of the leader's {leader} entries: {}",
                if *ready { "ready" } else { "not ready" }),
        /// A committed membership change was applied. `asked` is true if a client of this member is waiting for it.
        AppliedConfChange {
            index: Index,
            kind: ConfChangeType,
            member: NodeId,
            peer_urls: Vec<String>,
            promoted: bool,
            asked: bool,
            /// True if the database already has the change, and the process has read the members from there.
            is_ignored: bool,
        } = format!("applied a configuration change at {index}: member {member:x} {}", match kind {
            ConfChangeType::AddNode if *promoted => "promoted",
            ConfChangeType::AddNode => "added",
            ConfChangeType::AddLearnerNode => "added as learner",
            ConfChangeType::RemoveNode => "removed",
            ConfChangeType::UpdateNode => "updated",
        }),
        /// A committed membership change is no longer valid.
        ConfChangeInvalid { index: Index, member: NodeId, error: RpcError } =
            format!("Validation on configuration change failed at {index}, member {member:x}: {error}"),
        /// A committed change of several members was applied.
        AppliedConfChangeV2 { index: Index, config: Box<GroupConfig> } =
            format!("applied a configuration change at {index}: {config}"),
        /// A committed change was ignored, because it doesn't fit a joint configuration or because it would bring back a removed
        /// member.
        ConfChangeV2Rejected { index: Index, error: Option<ConfChangeError> } = match error {
            Some(error) => format!("skipped the configuration change at {index}: {error}"),
            None => format!("skipped the configuration change at {index}: it names a member that was removed"),
        },
        /// This member was removed from the cluster. It stops a second later.
        RemovedSelf { index: Index } = format!("this member is removed by the configuration change at {index}; stopping"),
        /// A message from a removed member was rejected, and that member is informed.
        RejectedRemoved { from: NodeId, kind: MessageType } =
            format!("rejected Raft message from removed member {from:x}: {kind}"),
        /// A peer reported that this member was removed.
        ToldRemoved { from: NodeId } = format!("{from:x} says: the member has been permanently removed from the cluster"),
    }
}
