//! The cluster's members as one process knows them, after `etcdserver/api/membership/cluster.go`.
//!
//! Raft only knows IDs, voters and learners. The cluster also knows addresses and names, and which IDs are gone for good. Both
//! change when a configuration change is applied, so every member has the same cluster at the same index. Each change is checked
//! twice: before it's proposed and again when it's applied, because another change may have been applied in between.

use super::{member::Member, version::ClusterVersion};
use crate::{
    base::{NodeId, SmallMap, SmallSet},
    etcd::{
        raft::{ConfChange, ConfChangeType, ConfState},
        server::RpcError,
    },
};

/// All members, and the IDs of all members that ever left.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Cluster {
    members: SmallMap<NodeId, Member>,
    removed: SmallSet<NodeId>,
    version: Option<ClusterVersion>,
    /// The target of a downgrade that is under way.
    downgrade: Option<ClusterVersion>,
}

/// The effect of a configuration change on the cluster.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum MemberChange {
    /// A new member, as voter or learner.
    Added(Member),
    /// A learner becomes a voter.
    Promoted(NodeId),
    /// A member leaves for good.
    Removed(NodeId),
    /// A member's addresses change.
    Updated(Member),
}

/// The number of started members that a change would leave, and the quorum that it needs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Started {
    pub started: u64,
    pub quorum: u64,
}

impl Started {
    /// Returns true if the started members form a quorum.
    pub(crate) fn is_enough(self) -> bool {
        self.started >= self.quorum
    }
}

impl MemberChange {
    /// Reads a change from its JSON.
    ///
    /// # Errors
    /// The message that etcd panics with. It means that the change wasn't written by etcd.
    pub fn from_conf_change(change: &ConfChange) -> Result<MemberChange, String> {
        let described = || -> Result<(Member, bool), String> {
            let read = Member::from_json(&change.context);
            let (member, promote) =
                read.map_err(|error| format!("failed to unmarshal: {error}"))?;
            if member.id != change.node_id {
                let (ours, theirs) = (change.node_id, member.id);
                return Err(format!("got different member ID: {ours:x}, described as {theirs:x}"));
            }
            Ok((member, promote))
        };
        Ok(match change.change_type {
            ConfChangeType::AddNode | ConfChangeType::AddLearnerNode => match described()? {
                (member, true) => MemberChange::Promoted(member.id),
                (member, false) => MemberChange::Added(member),
            },
            ConfChangeType::RemoveNode => MemberChange::Removed(change.node_id),
            ConfChangeType::UpdateNode => MemberChange::Updated(described()?.0),
        })
    }

    /// Returns the ID of the member that changes.
    pub(crate) fn member(&self) -> NodeId {
        match self {
            MemberChange::Added(member) | MemberChange::Updated(member) => member.id,
            MemberChange::Promoted(id) | MemberChange::Removed(id) => *id,
        }
    }
}

impl Cluster {
    /// Creates a cluster from the members in a snapshot.
    pub(crate) fn from_members(
        members: impl IntoIterator<Item = Member>,
        removed: impl IntoIterator<Item = NodeId>,
        version: Option<ClusterVersion>,
    ) -> Cluster {
        let members = members.into_iter().map(|member| (member.id, member)).collect();
        Cluster { members, removed: removed.into_iter().collect(), version, downgrade: None }
    }

    /// Checks that a change still makes sense (etcd `ValidateConfigurationChange`).
    pub(crate) fn validate(
        &self,
        change: &MemberChange,
        max_learners: u64,
    ) -> Result<(), RpcError> {
        use MemberChange::{Added, Promoted, Removed, Updated};
        let id = change.member();
        if self.removed.contains(&id) {
            return Err(RpcError::MemberNotFound);
        }
        let is_known = self.members.contains_key(&id);
        let is_full = || self.learners().len() as u64 >= max_learners;
        match change {
            Added(_) if is_known => Err(RpcError::MemberExist),
            Promoted(_) | Removed(_) | Updated(_) if !is_known => Err(RpcError::MemberNotFound),
            Promoted(_) if !self.is_learner(id) => Err(RpcError::MemberNotLearner),
            Added(member) | Updated(member) if self.others_have_peer_url(member) => {
                Err(RpcError::PeerUrlExist)
            }
            Added(member) if member.is_learner && is_full() => Err(RpcError::TooManyLearners),
            Added(_) | Promoted(_) | Removed(_) | Updated(_) => Ok(()),
        }
    }

    /// Returns true if another member has one of this member's addresses.
    fn others_have_peer_url(&self, member: &Member) -> bool {
        let others = self.members().filter(|other| other.id != member.id);
        others.flat_map(|other| &other.peer_urls).any(|url| member.peer_urls.contains(url))
    }

    /// Applies a change that has been validated.
    pub(crate) fn carry_out(&mut self, change: MemberChange) {
        match change {
            MemberChange::Added(member) => {
                self.members.insert(member.id, member);
            }
            MemberChange::Promoted(id) => {
                if let Some(member) = self.members.get_mut(&id) {
                    member.is_learner = false;
                }
            }
            MemberChange::Removed(id) => {
                self.members.remove(&id);
                self.removed.insert(id);
            }
            MemberChange::Updated(update) => {
                if let Some(member) = self.members.get_mut(&update.id) {
                    (member.peer_urls, member.is_learner) = (update.peer_urls, update.is_learner);
                }
            }
        }
    }

    /// Updates the members after a change of several members at once. Raft's configuration decides who is a member, and `new`
    /// describes the members that join. The outgoing voters of a joint configuration stay members until it's left.
    pub(crate) fn follow(&mut self, state: &ConfState, new: &[Member]) {
        let voters = state.voters.iter().chain(&state.voters_outgoing);
        let all: SmallSet<NodeId> = voters.chain(&state.learners).copied().collect();
        let gone: Vec<NodeId> =
            self.members.keys().filter(|id| !all.contains(id)).copied().collect();
        gone.into_iter().for_each(|id| self.carry_out(MemberChange::Removed(id)));
        for id in all {
            let is_learner = state.learners.contains(&id);
            let described = new.iter().find(|member| member.id == id).cloned();
            let described = described.unwrap_or(Member { id, ..Member::default() });
            let member = self.members.get_or_insert_with(id, || described);
            member.is_learner = is_learner;
        }
    }

    /// Sets the name and client addresses that a member has published.
    pub(crate) fn set_attributes(&mut self, id: NodeId, name: String, client_urls: Vec<String>) {
        if let Some(member) = self.members.get_mut(&id) {
            (member.name, member.client_urls) = (name, client_urls);
        }
    }

    /// Returns the cluster version, or nothing if the leader hasn't set it yet.
    pub fn version(&self) -> Option<ClusterVersion> {
        self.version
    }

    pub(super) fn set_version(&mut self, version: ClusterVersion) {
        self.version = Some(version);
    }

    /// Returns the target of the downgrade that is under way.
    pub(crate) fn downgrade(&self) -> Option<ClusterVersion> {
        self.downgrade
    }

    pub(super) fn set_downgrade(&mut self, target: Option<ClusterVersion>) {
        self.downgrade = target;
    }

    /// Returns the IDs of the learners.
    pub(crate) fn learners(&self) -> Vec<NodeId> {
        self.members().filter(|member| member.is_learner).map(|member| member.id).collect()
    }

    /// Describes the whole cluster on one line, as Go prints it in an error.
    pub(crate) fn described(&self, id: u64) -> String {
        let members = self.members().map(|member| {
            format!(
                "&{{ID:{:x} RaftAttributes:{{PeerURLs:[{}] IsLearner:{}}} Attributes:{{Name:{} ClientURLs:[{}]}}}}",
                member.id,
                member.peer_urls.join(" "),
                member.is_learner,
                member.name,
                member.client_urls.join(" ")
            )
        });
        let members: Vec<String> = members.collect();
        let removed: Vec<String> = self.removed().map(|id| format!("{id:x}")).collect();
        let (members, removed) = (members.join(" "), removed.join(" "));
        format!("{{ClusterID:{id:x} Members:[{members}] RemovedMemberIDs:[{removed}]}}")
    }

    /// Returns the members in ascending order of their IDs.
    pub fn members(&self) -> impl Iterator<Item = &Member> {
        self.members.values()
    }

    /// Returns the member with this ID.
    pub fn member(&self, id: NodeId) -> Option<&Member> {
        self.members.get(&id)
    }

    /// Returns the IDs of removed members in ascending order. These IDs never come back.
    pub(crate) fn removed(&self) -> impl ExactSizeIterator<Item = NodeId> {
        self.removed.iter().copied()
    }

    /// Returns true if this member was removed.
    pub fn is_removed(&self, id: NodeId) -> bool {
        self.removed.contains(&id)
    }

    /// Returns true if this member is a learner, which doesn't vote.
    pub fn is_learner(&self, id: NodeId) -> bool {
        self.members.get(&id).is_some_and(|member| member.is_learner)
    }

    /// Returns the voting members in ascending order of their IDs.
    pub(crate) fn voting_members(&self) -> impl Iterator<Item = &Member> {
        self.members().filter(|member| !member.is_learner)
    }

    /// Counts the started members against the quorum that the cluster would have with one more voter (etcd
    /// `IsReadyToAddVotingMember`). A one-member cluster may always add a second member.
    pub(crate) fn ready_to_add(&self) -> Started {
        let counted = self.started(0, 1, None);
        if counted.started == 1 && self.voting_members().count() == 1 {
            return Started { quorum: 1, ..counted };
        }
        counted
    }

    /// Does the same for the cluster without one of its voters (etcd `IsReadyToRemoveVotingMember`).
    pub(crate) fn ready_to_remove(&self, id: NodeId) -> Started {
        self.started(0, 0, Some(id))
    }

    /// Does the same with a started learner as an additional voter (etcd `IsReadyToPromoteMember`).
    pub(crate) fn ready_to_promote(&self) -> Started {
        self.started(1, 1, None)
    }

    fn started(&self, started: u64, members: u64, without: Option<NodeId>) -> Started {
        let voters = || self.voting_members().filter(|member| Some(member.id) != without);
        let started = started + voters().filter(|member| member.is_started()).count() as u64;
        let members = members + voters().count() as u64;
        Started { started, quorum: members / 2 + 1 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{MachineId, Time};
    use crate::etcd::server::peer_url;

    /// Creates a member at the addresses of a machine, with the machine's number as its ID.
    fn added(id: NodeId, is_learner: bool) -> Member {
        Member { id, ..Member::added(vec![peer_url(MachineId(id))], is_learner, Time(0)) }
    }

    fn cluster(started: u64, not_started: u64) -> Cluster {
        let initial = |id| Member { id, ..Member::initial(MachineId(id)) };
        let members = (1..=started).map(initial);
        let waiting = started + 1..=started + not_started;
        let all = members.chain(waiting.map(|id| added(id, false)));
        Cluster::from_members(all, [], None)
    }

    fn validate(cluster: &Cluster, change: &MemberChange) -> Result<(), RpcError> {
        cluster.validate(change, 1)
    }

    #[test]
    fn a_change_must_make_sense_where_it_is_applied() {
        let mut cluster = cluster(3, 0);
        let add = |id, learner| MemberChange::Added(added(id, learner));
        assert_eq!(validate(&cluster, &add(3, false)), Err(RpcError::MemberExist));
        let elsewhere = Member { peer_urls: vec!["http://elsewhere:1".into()], ..added(3, false) };
        assert_eq!(validate(&cluster, &MemberChange::Added(elsewhere)), Err(RpcError::MemberExist));
        let moved = Member { id: 9, ..added(3, false) };
        assert_eq!(validate(&cluster, &MemberChange::Added(moved)), Err(RpcError::PeerUrlExist));
        cluster.carry_out(add(4, true));
        assert!(cluster.is_learner(4));
        assert_eq!(validate(&cluster, &add(5, true)), Err(RpcError::TooManyLearners));
        assert_eq!(validate(&cluster, &add(5, false)), Ok(()));
        let promote = MemberChange::Promoted(4);
        assert_eq!(validate(&cluster, &promote), Ok(()));
        cluster.carry_out(promote.clone());
        assert_eq!(validate(&cluster, &promote), Err(RpcError::MemberNotLearner));
        let remove = MemberChange::Removed(4);
        cluster.carry_out(remove.clone());
        for change in [add(4, false), promote, remove] {
            assert_eq!(validate(&cluster, &change), Err(RpcError::MemberNotFound));
        }
    }

    #[test]
    fn a_quorum_of_started_members_must_be_left() {
        let enough = |started: Started| started.is_enough();
        assert!(enough(cluster(1, 0).ready_to_add()), "a second member may always join");
        assert!(!enough(cluster(1, 1).ready_to_add()), "1 of 3");
        assert!(enough(cluster(3, 1).ready_to_add()), "3 of 5");
        assert!(!enough(cluster(3, 3).ready_to_add()), "3 of 7");
        assert!(!enough(cluster(1, 0).ready_to_remove(1)), "nobody would be left");
        assert!(!enough(cluster(2, 1).ready_to_remove(1)), "1 of 2");
        assert!(enough(cluster(2, 1).ready_to_remove(3)), "2 of 2");
        assert!(enough(cluster(1, 0).ready_to_promote()), "2 of 2");
    }

    #[test]
    fn outgoing_voters_stay_members_until_the_joint_configuration_is_left() {
        let mut cluster = cluster(3, 0);
        let joint = ConfState {
            voters: vec![1, 2, 4],
            voters_outgoing: vec![1, 2, 3],
            ..ConfState::default()
        };
        cluster.follow(&joint, &[added(4, false)]);
        assert_eq!(cluster.member(4), Some(&added(4, false)));
        assert_eq!(cluster.members().map(|member| member.id).collect::<Vec<_>>(), [1, 2, 3, 4]);
        cluster.follow(&ConfState { voters_outgoing: Vec::new(), ..joint }, &[]);
        assert_eq!(cluster.members().map(|member| member.id).collect::<Vec<_>>(), [1, 2, 4]);
        assert!(cluster.is_removed(3));
    }
}
