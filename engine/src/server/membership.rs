//! This member's place in the cluster: its connections, and the membership changes that it checks and applies. After
//! `server/etcdserver/server.go` of 3.5.16: `AddMember`, `RemoveMember`, `UpdateMember`, `PromoteMember` and `applyConfChange`.
//!
//! The server only proposes changes of one member at a time. Before that it checks that the cluster would survive the change
//! (`--strict-reconfig-check`): enough members must have started, and this member must have been connected to them for
//! [`HEALTH_INTERVAL`]. Left out: permissions.

use super::cluster::{Cluster, MemberChange, Started};
use super::member::{Member, promotion_json};
use super::messages::*;
use super::trace::{self, MemberRequest};
use super::version::Silent;
use super::{Cx, Fatal, Response, RpcError, Timer, TimerToken};
use crate::base::small::{SmallMap, SmallSet};
use crate::base::{Bytes, Index, NONE, NodeId, Release, Time, url::addresses};
use crate::raft::{ConfChange, ConfChangeType, ConfChangeV2, Fault, RaftError, RawNode};

/// What this process knows about its place in the cluster, besides the [`Cluster`] that the log gives it.
#[derive(Clone, Default, Hash, Debug)]
pub(super) struct Membership {
    /// For each connected peer, the time since when the transport has been connected to it.
    connections: SmallMap<NodeId, Time>,
    /// Peers whose address refused the connection.
    refused: SmallSet<NodeId>,
    /// True once the process has published its name and addresses. From then on it serves clients.
    is_published: bool,
    /// Timer for the next check of the cluster's version. Only the leader needs it.
    version_timer: Option<TimerToken>,
    /// When this member applied its own removal.
    removed_at: Option<Time>,
}

impl Membership {
    /// Takes the transport's report about the peers.
    pub fn connections_changed(
        &mut self,
        since: SmallMap<NodeId, Time>,
        refused: SmallSet<NodeId>,
    ) {
        (self.connections, self.refused) = (since, refused);
    }

    /// Records that this process has applied the entry with its own name and addresses.
    pub fn published(&mut self) {
        self.is_published = true;
    }

    pub fn is_published(&self) -> bool {
        self.is_published
    }

    /// Returns true if this member was removed long enough ago to stop.
    pub fn must_stop(&self, now: Time) -> bool {
        self.removed_at.is_some_and(|at| now.since(at) >= STOP_DELAY)
    }

    /// Returns true if the member is this one, or has been connected to it since before `since`.
    fn is_connected(&self, cx: &Cx<'_>, member: NodeId, since: Time) -> bool {
        member == cx.id || self.connections.get(&member).is_some_and(|at| *at < since)
    }

    /// Returns true if a proposal from `since` could reach the leader. The leader itself needs a quorum.
    pub fn reaches_leader(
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

    /// Schedules the next check of the members' versions, instead of any earlier one.
    pub fn check_versions_later(&mut self, cx: &mut Cx<'_>, after: Time) {
        cx.stop_timer(self.version_timer);
        self.version_timer = Some(cx.set_timer(Timer::MonitorVersions, after));
    }

    /// Asks all members for their versions, because the check is due. Returns those that don't answer.
    pub fn check_versions(&mut self, cx: &Cx<'_>, cluster: &Cluster) -> Vec<Silent> {
        self.version_timer = None;
        let is_silent = |id: NodeId| id != cx.id && !self.connections.contains_key(&id);
        let silent = |member: &Member| Silent {
            member: member.id,
            peer_url: member.peer_urls.first().cloned().unwrap_or_default(),
            refused: self.refused.contains(&member.id),
        };
        cluster.members().filter(|member| is_silent(member.id)).map(silent).collect()
    }

    /// Returns the change that adds a member (etcd `mayAddMember`). It comes before the new member's process starts.
    pub fn add(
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
        self.healthy(cx, cluster, (action, new.id), cluster.voting_members().count() as u64)?;
        Ok(new.conf_change(match is_learner {
            true => ConfChangeType::AddLearnerNode,
            false => ConfChangeType::AddNode,
        }))
    }

    /// Returns the change that removes a member for good (etcd `mayRemoveMember`).
    pub fn remove(
        &self,
        cx: &mut Cx<'_>,
        cluster: &Cluster,
        member: NodeId,
    ) -> Result<ConfChange, RpcError> {
        if !cluster.is_learner(member) {
            enough(cx, MemberRequest::Remove, member, cluster.ready_to_remove(member))?;
            // An unreachable member isn't part of the active quorum, so removing it is safe.
            if member == cx.id || self.connections.contains_key(&member) {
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

    /// Applies the change at `index`, and returns the answer for the client. `asked` is true if that client is waiting here. If
    /// the change is no longer valid, raft gets it with the member ID `NONE`, so that it accepts the next change.
    pub fn apply(
        &mut self,
        cx: &mut Cx<'_>,
        (cluster, node): (&mut Cluster, &mut RawNode),
        index: Index,
        mut change: ConfChange,
        asked: bool,
    ) -> Result<Result<Response, RpcError>, Fatal> {
        let what = MemberChange::from_conf_change(&change);
        let what = what.map_err(|reason| Fatal::BadEntry { index, reason })?;
        let (member, kind) = (change.node_id, change.change_type);
        if let Err(refusal) = cluster.validate(&what, 1) {
            let error = refusal.clone();
            cx.trace(|| trace::Membership::ConfChangeInvalid { index, member, error });
            change.node_id = NONE;
            node.apply_conf_change(&change.as_v2())?;
            return Ok(Err(refusal));
        }
        node.apply_conf_change(&change.as_v2())?;
        let gone = cluster.member(member).cloned();
        cluster.carry_out(what.clone());
        let promoted = matches!(what, MemberChange::Promoted(_));
        cx.trace(|| {
            let known = cluster.member(member).or(gone.as_ref());
            let peer_urls = known.map(|known| known.peer_urls.clone()).unwrap_or_default();
            trace::Membership::AppliedConfChange { index, kind, member, peer_urls, promoted, asked }
        });
        self.notice_own_removal(cx, cluster, index);
        Ok(Ok(changed(cluster, what)))
    }

    /// Applies a change of several members. If raft can't apply it, or if it would bring back a removed member, every member
    /// ignores it.
    pub fn apply_joint(
        &mut self,
        cx: &mut Cx<'_>,
        (cluster, node): (&mut Cluster, &mut RawNode),
        index: Index,
        change: &ConfChangeV2,
    ) -> Result<(), Fatal> {
        if change.changes.iter().any(|single| cluster.is_removed(single.node_id)) {
            cx.trace(|| trace::Membership::ConfChangeV2Rejected { index, error: None });
            return Ok(());
        }
        match node.apply_conf_change(change) {
            Ok(state) => {
                cluster.follow(&state, &Member::list_from_json(&change.context));
                let config = || Box::new(node.raft.tracker.config.clone());
                cx.trace(|| trace::Membership::AppliedConfChangeV2 { index, config: config() });
                self.notice_own_removal(cx, cluster, index);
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
    addresses(&peer_urls).map_err(|_| RpcError::MemberBadUrls)?;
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
) -> Result<ConfChange, RpcError> {
    let matched = node.raft.tracker.get(member).ok_or(RpcError::MemberNotFound)?.matched;
    let leader = node.raft.tracker.get(cx.id).map_or(0, |own| own.matched);
    let ready = u128::from(matched) * 10 >= u128::from(leader) * READY_TENTHS;
    cx.trace(|| trace::Membership::LearnerMeasured { member, matched, leader, ready });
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
