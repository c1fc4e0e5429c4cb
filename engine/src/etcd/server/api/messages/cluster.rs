//! The requests that list and change the members, with their responses: the service `Cluster`.

use super::ResponseHeader;
use crate::{
    base::{NodeId, encoding::message::messages},
    etcd::server::Member,
};

messages! {
    /// Adds a member to the configuration. Its process starts later.
    pub struct MemberAddRequest {
        1 "peerURLs" peer_urls: Vec<String>,
        /// Add a learner, which receives the log but doesn't vote or count towards the quorum.
        2 "isLearner" is_learner: bool,
    }

    /// A member was added. It has no name until its process has started.
    pub struct MemberAddResponse {
        1 header: ResponseHeader,
        /// The new member.
        2 member: Member,
        /// All members, including the new one.
        3 members: Vec<Member>,
    }

    /// Removes a member from the configuration for good. Its ID never comes back.
    pub struct MemberRemoveRequest {
        1 "ID" id: NodeId,
    }

    /// A member was removed.
    pub struct MemberRemoveResponse {
        1 header: ResponseHeader,
        /// The remaining members.
        2 members: Vec<Member>,
    }

    /// Changes a member's addresses.
    pub struct MemberUpdateRequest {
        1 "ID" id: NodeId,
        2 "peerURLs" peer_urls: Vec<String>,
    }

    /// A member's addresses have changed.
    pub struct MemberUpdateResponse {
        1 header: ResponseHeader,
        2 members: Vec<Member>,
    }

    /// Makes a learner a voter.
    pub struct MemberPromoteRequest {
        1 "ID" id: NodeId,
    }

    /// A learner is now a voter.
    pub struct MemberPromoteResponse {
        1 header: ResponseHeader,
        2 members: Vec<Member>,
    }

    /// Lists all members.
    pub struct MemberListRequest {
        /// If false, answer from local state without asking a quorum.
        1 linearizable: bool,
    }

    /// All members, in ascending order of their IDs.
    pub struct MemberListResponse {
        1 header: ResponseHeader,
        2 members: Vec<Member>,
    }
}
