//! This member's place in the cluster: its connections, and the membership changes that it checks and applies. After
//! `server/etcdserver/server.go` of 3.5.16: `AddMember`, `RemoveMember`, `UpdateMember`, `PromoteMember` and `applyConfChange`.
//!
//! The server only proposes changes of one member at a time. Before that it checks that the cluster would survive the change
//! (`--strict-reconfig-check`): enough members must have started, and this member must have been connected to them for
//! [`HEALTH_INTERVAL`]. Left out: permissions.

pub(crate) mod cluster;
pub(crate) mod cluster_request;
pub(crate) mod leader_move;
pub(crate) mod member;
pub(crate) mod member_stores;
pub mod rows;
pub(crate) mod server_proposals;
pub(crate) mod v2store;
pub mod version;

use super::{
    Applied, Cx, Fatal, Response, RpcError,
    api::messages::*,
    trace::{self, MemberRequest},
};
use crate::{
    base::{Bytes, Index, NONE, NodeId, Release, SmallMap, SmallSet, Time, url::addresses},
    etcd::raft::{ConfChange, ConfChangeType, ConfChangeV2, Fault, RaftError, RawNode},
};
use cluster::{Cluster, MemberChange, Started};
use member::{Member, promotion_json};
use version::Silent;

/// The transport's connection to a peer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Connection {
    pub since: Time,
    /// What the peer answers at `/version`.
    pub release: &'static Release,
}

/// What this process knows about its place in the cluster, besides the [`Cluster`] that the log gives it.
#[derive(Clone, Default, Hash, Debug)]
pub(super) struct Membership {
    /// The peers that the transport is connected to.
    connections: SmallMap<NodeId, Connection>,
    /// Peers whose address refused the connection.
    refused: SmallSet<NodeId>,
    /// True once the process has published its name and addresses. From then on it serves clients.
    is_published: bool,
    /// When this member applied its own removal.
    removed_at: Option<Time>,
}

impl Membership {
    /// Takes the transport's report about the peers.
    pub(crate) fn connections_changed(
        &mut self,
        since: SmallMap<NodeId, Connection>,
        refused: SmallSet<NodeId>,
    ) {
        (self.connections, self.refused) = (since, refused);
    }

    /// Returns true if this member was removed long enough ago to stop.
    pub(crate) fn must_stop(&self, now: Time) -> bool {
        self.removed_at.is_some_and(|at| now.since(at) >= STOP_DELAY)
    }

    pub(crate) fn has_connection(&self, peer: NodeId) -> bool {
        self.connections.contains_key(&peer)
    }

    /// Returns true if the member is this one, or has been connected to it since before `since`.
    fn is_connected(&self, cx: &Cx<'_>, member: NodeId, since: Time) -> bool {
        member == cx.id || self.connections.get(&member).is_some_and(|peer| peer.since < since)
    }

    /// Returns true if a proposal from `since` could reach the leader. The leader itself needs a quorum.
    pub(crate) fn reaches_leader(
        &self,
        cx: &Cx<'_>,
        cluster: &Cluster,
        lead: NodeId,
        since: Time,
    ) -> bool {
        if lead != cx.id {
            return self.is_connected(cx, lead, since);
        }
        let connected = cluster.members().filter(|member| self.is_connected(cx, member.id, since));
        connected.count() > cluster.members().count() / 2
    }

    /// Returns the release that a member answers with, or why it doesn't answer (`getVersion`).
    fn release_of(&self, cx: &Cx<'_>, member: &Member) -> Result<&'static Release, Silent> {
        let peer = self.connections.get(&member.id).map(|peer| peer.release);
        peer.or((member.id == cx.id).then_some(cx.release)).ok_or_else(|| Silent {
            member: member.id,
            peer_url: member.peer_urls.first().cloned().unwrap_or_default(),
            refused: self.refused.contains(&member.id),
        })
    }

    /// Returns the voter that has been connected for the longest time (`longestConnected`).
    pub(crate) fn longest_connected(&self, cluster: &Cluster) -> Option<NodeId> {
        let since = |member: &Member| Some((self.connections.get(&member.id)?.since, member.id));
        cluster.voting_members().filter_map(since).min().map(|(_, id)| id)
    }

    /// Returns the change that adds a member (etcd `mayAddMember`). It comes before the new member's process starts.
    pub(crate) fn add(
        &self,
        cx: &mut Cx<'_>,
        cluster: &Cluster,
        request: &MemberAddRequest,
    ) -> Result<ConfChange, RpcError> {
        let peer_urls = addresses(&request.peer_urls).map_err(|_| RpcError::MemberBadUrls)?;
        let is_learner = request.is_learner;
        let new = Member::added(peer_urls.clone(), is_learner, cx.now);
        let action = MemberRequest::Add { is_learner, peer_urls };
        if !is_learner {
            enough(cx, action.clone(), new.id, cluster.ready_to_add())?;
        }
        let voters = cluster.voting_members().count() as u64;
        let majority = voters.min(voters.div_ceil(2) + 1);
        let needed = if cx.release.adds_with_a_majority() { majority } else { voters };
        self.healthy(cx, cluster, (action, new.id), needed)?;
        Ok(new.conf_change(match is_learner {
            true => ConfChangeType::AddLearnerNode,
            false => ConfChangeType::AddNode,
        }))
    }

    /// Returns the change that removes a member for good (etcd `mayRemoveMember`).
    pub(crate) fn remove(
        &self,
        cx: &mut Cx<'_>,
        cluster: &Cluster,
        member: NodeId,
    ) -> Result<ConfChange, RpcError> {
        if !cluster.is_learner(member) {
            enough(cx, MemberRequest::Remove, member, cluster.ready_to_remove(member))?;
            // An unreachable member isn't part of the active quorum, so removing it is safe.
            if member == cx.id || self.has_connection(member) {
                let voters = cluster.voting_members().count() as u64;
                // The quorum of the members that stay, plus the member that leaves.
                let needed = 1 + voters.saturating_sub(1) / 2 + 1;
                self.healthy(cx, cluster, (MemberRequest::Remove, member), needed)?;
            }
        }
        Ok(removal(member))
    }

    /// Checks that enough voters have been connected for long enough, including this member (etcd `numConnectedSince`).
    fn healthy(
        &self,
        cx: &mut Cx<'_>,
        cluster: &Cluster,
        (action, member): (MemberRequest, NodeId),
        needed: u64,
    ) -> Result<(), RpcError> {
        let since = cx.now.since(HEALTH_INTERVAL);
        let active = cluster.voting_members().filter(|of| self.is_connected(cx, of.id, since));
        let active = active.count() as u64;
        if active >= needed {
            return Ok(());
        }
        cx.trace(|| trace::Membership::Unhealthy { action, member, active, needed });
        Err(RpcError::ClusterUnhealthy)
    }

    /// Applies the change at `index`, and returns the answer for the client. `has_client` is true if it is waiting here. If
    /// the change is no longer valid, raft gets it with the member ID `NONE`, so that it accepts the next change.
    pub(crate) fn apply(
        &mut self,
        cx: &mut Cx<'_>,
        (applied, node): (&mut Applied, &mut RawNode),
        index: Index,
        mut change: ConfChange,
        has_client: bool,
    ) -> Result<Result<Response, RpcError>, Fatal> {
        let what = MemberChange::from_conf_change(&change);
        let what = what.map_err(|reason| Fatal::BadEntry { index, reason })?;
        let (member, kind) = (change.node_id, change.change_type);
        let is_new = index > applied.consistent.index;
        let remove_zombies = |cx: &mut Cx<'_>, applied: &mut Applied| {
            if is_new {
                applied.remove_zombies(cx, "if needed after confState changed");
            }
        };
        if let Err(refusal) = applied.validate(cx, &what, is_new) {
            let error = refusal.clone();
            cx.trace(|| trace::Membership::ConfChangeInvalid { index, member, error });
            change.node_id = NONE;
            node.apply_conf_change(&change.as_v2())?;
            remove_zombies(cx, applied);
            return Ok(Err(refusal));
        }
        // 3.7 has begun with the configuration in its database, which already has this change
        if is_new || cx.release.has_v2_store() {
            node.apply_conf_change(&change.as_v2())?;
        }
        let gone = applied.cluster.member(member).cloned();
        applied.change_member(cx, &what, is_new)?;
        let promoted = matches!(what, MemberChange::Promoted(_));
        let is_ignored = !is_new && cx.release.reads_member_rows();
        cx.trace(|| {
            let known = applied.cluster.member(member).or(gone.as_ref());
            let peer_urls = known.map(|known| known.peer_urls.clone()).unwrap_or_default();
            trace::Membership::AppliedConfChange {
                index,
                kind,
                member,
                peer_urls,
                promoted,
                asked: has_client,
                is_ignored,
            }
        });
        remove_zombies(cx, applied);
        self.notice_own_removal(cx, &applied.cluster, index);
        Ok(Ok(changed(&applied.cluster, what)))
    }

    /// Applies a change of several members. If raft can't apply it, or if it would bring back a removed member, every member
    /// ignores it.
    pub(crate) fn apply_joint(
        &mut self,
        cx: &mut Cx<'_>,
        (applied, node): (&mut Applied, &mut RawNode),
        index: Index,
        change: &ConfChangeV2,
    ) -> Result<(), Fatal> {
        let is_new = index > applied.consistent.index;
        if !is_new && !cx.release.has_v2_store() {
            return Ok(());
        }
        let then = applied.v2.as_ref().filter(|_| !is_new).unwrap_or(&applied.cluster);
        if change.changes.iter().any(|single| then.is_removed(single.node_id)) {
            cx.trace(|| trace::Membership::ConfChangeV2Rejected { index, error: None });
            return Ok(());
        }
        match node.apply_conf_change(change) {
            Ok(state) => {
                applied.follow(cx, &state, &Member::list_from_json(&change.context), is_new);
                let config = || Box::new(node.raft.tracker.config.clone());
                cx.trace(|| trace::Membership::AppliedConfChangeV2 { index, config: config() });
                self.notice_own_removal(cx, &applied.cluster, index);
            }
            Err(RaftError::Fault(Fault::ConfChange(error))) => {
                cx.trace(|| trace::Membership::ConfChangeV2Rejected { index, error: Some(error) });
            }
            Err(error) => return Err(error.into()),
        }
        Ok(())
    }

    fn notice_own_removal(&mut self, cx: &mut Cx<'_>, cluster: &Cluster, index: Index) {
        if self.removed_at.is_none() && cluster.is_removed(cx.id) {
            cx.trace(|| trace::Membership::RemovedSelf { index });
            self.removed_at = Some(cx.now);
        }
    }

    /// Asks all members for their releases. Returns the answers, and the members that don't answer (`getMembersVersions`).
    pub(crate) fn ask_releases(
        &self,
        cx: &Cx<'_>,
        cluster: &Cluster,
    ) -> (Vec<(NodeId, &'static Release)>, Vec<Silent>) {
        let (mut known, mut unknown) = (Vec::new(), Vec::new());
        for member in cluster.members() {
            match self.release_of(cx, member) {
                Ok(release) => known.push((member.id, release)),
                Err(silent) => unknown.push(silent),
            }
        }
        (known, unknown)
    }
}

/// Returns the change that removes a member.
pub(super) fn removal(node_id: NodeId) -> ConfChange {
    ConfChange { change_type: ConfChangeType::RemoveNode, node_id, ..ConfChange::default() }
}

/// Returns the change that gives a member new addresses.
pub(super) fn update(
    release: &Release,
    cluster: &Cluster,
    MemberUpdateRequest { id, peer_urls }: MemberUpdateRequest,
) -> Result<ConfChange, RpcError> {
    // etcd keeps the addresses as they were sent, and crashes if it can't parse them. This server refuses them.
    if !peer_urls.is_empty() {
        addresses(&peer_urls).map_err(|_| RpcError::MemberBadUrls)?;
    }
    let is_learner = release.update_keeps_learner() && cluster.is_learner(id);
    let member = Member { id, peer_urls, is_learner, ..Member::default() };
    Ok(member.conf_change(ConfChangeType::UpdateNode))
}

/// Returns the change that makes a learner a voter (etcd `mayPromoteMember`). A learner that lags behind would slow down the new
/// quorum, and only the leader knows how far the learner has caught up.
pub(super) fn promote(
    cx: &mut Cx<'_>,
    cluster: &Cluster,
    node: &RawNode,
    member: NodeId,
    is_forwarded: bool,
) -> Result<ConfChange, RpcError> {
    let matched = node.raft.tracker.get(member).ok_or(RpcError::MemberNotFound)?.matched;
    let leader = node.raft.tracker.get(cx.id).map_or(0, |own| own.matched);
    let ready = u128::from(matched) * 10 >= u128::from(leader) * READY_TENTHS;
    cx.trace(|| trace::Membership::LearnerMeasured {
        member,
        matched,
        leader,
        ready,
        is_forwarded,
    });
    if !ready {
        return Err(RpcError::LearnerNotReady);
    }
    enough(cx, MemberRequest::Promote, member, cluster.ready_to_promote())?;
    let context = Bytes::from(promotion_json(member).as_str());
    Ok(ConfChange { id: 0, change_type: ConfChangeType::AddNode, node_id: member, context })
}

/// Lists the members, as of the last entry that this member has applied.
pub(super) fn list(cluster: &Cluster) -> Response {
    let members = cluster.members().cloned().collect();
    Response::MemberList(MemberListResponse { header: ResponseHeader::default(), members })
}

/// Returns the response to a change that has been applied.
fn changed(cluster: &Cluster, change: MemberChange) -> Response {
    use MemberChange::*;
    let (header, members) = (ResponseHeader::default(), cluster.members().cloned().collect());
    match change {
        Added(member) => Response::MemberAdd(MemberAddResponse { header, member, members }),
        Promoted(_) => Response::MemberPromote(MemberPromoteResponse { header, members }),
        Updated(_) => Response::MemberUpdate(MemberUpdateResponse { header, members }),
        Removed(_) => Response::MemberRemove(MemberRemoveResponse { header, members }),
    }
}

fn enough(
    cx: &mut Cx<'_>,
    action: MemberRequest,
    member: NodeId,
    started: Started,
) -> Result<(), RpcError> {
    if started.is_enough() {
        return Ok(());
    }
    let Started { started, quorum } = started;
    cx.trace(|| trace::Membership::NotEnoughStarted { action, member, started, quorum });
    Err(RpcError::MemberNotEnoughStarted)
}

/// The time between applying its own removal and stopping. Etcd waits this long so that the removed member can still help to
/// commit.
const STOP_DELAY: Time = Time::from_ms(1000);
/// Etcd `HealthInterval`.
pub const HEALTH_INTERVAL: Time = Time::from_ms(5000);
/// Etcd `readyPercent`, 0.9: the share of the leader's log that a learner must have.
const READY_TENTHS: u128 = 9;
