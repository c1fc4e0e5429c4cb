//! The cluster version and the storage version, after `server/etcdserver/version/monitor.go`, and `monitorVersions` of 3.5.
//!
//! The cluster version is the lowest version among the members. The leader asks all of them after it has applied the first entry of
//! its term, and then every 4 s. It sets the version through the log. If a member can't be reached, the version stays, and a cluster
//! without one starts with the lowest possible. Since 3.6, each member then converts its database to the cluster version.
//!
//! `downgrade enable` only records a target (`version/version.go`; `v3_server.go`, `Downgrade`). The leader then lowers the cluster
//! version, so that the older release may start. When all members run it, the leader ends the downgrade by itself.
//!
//! Simplified: asking takes no time.

use super::rows;
pub use crate::base::release::ClusterVersion;
use crate::{
    base::{Index, NodeId, Release, Time},
    etcd::{
        raft::EntryType,
        server::{
            Applied, Cluster, ClusterChange, ClusterRequest, Cx, DowngradeRequest,
            DowngradeResponse, EtcdServer, Failure, Fatal, Parked, Proposer, Refusal, ReplyTo,
            Response, RpcError, ServerRequest, Snapshots, Timer, TimerToken, trace,
        },
    },
};

/// The timers and the unfinished work of the version monitor.
#[derive(Clone, Default, Hash, Debug)]
pub(crate) struct Versions {
    /// The next check of the members' versions. Only the leader needs it.
    timer: Option<TimerToken>,
    /// The next check whether a downgrade is complete. It only runs during one.
    downgrade_timer: Option<TimerToken>,
    /// True if an entry has changed the cluster version or the downgrade, and [`Versions::follow`] hasn't run yet.
    pub has_changed: bool,
}

impl Versions {
    /// Schedules the next check of the members' versions, instead of any earlier one.
    pub(crate) fn check_later(&mut self, cx: &mut Cx<'_>, after: Time) {
        cx.stop_timer(self.timer);
        self.timer = Some(cx.set_timer(Timer::MonitorVersions, after));
    }

    /// Applies the entry at `index`, which sets the cluster version (`SetVersion`).
    pub(super) fn set_version(
        &mut self,
        cx: &mut Cx<'_>,
        (applied, snapshots): (&mut Applied, &mut Snapshots),
        index: Index,
        version: ClusterVersion,
    ) -> Result<(), Fatal> {
        let before = applied.cluster.version();
        cx.trace(|| trace::Version::Set { index, before, version });
        applied.cluster.set_version(version);
        applied.check_cluster_version(cx.release)?;
        if index > applied.consistent.index {
            rows::save_version(applied.store.backend_mut(), version);
        }
        // the older release will start from this snapshot, so it never sees the entries with the newer version
        if let Some(before) =
            before.filter(|before| version < *before && cx.release.leads_downgrades())
        {
            cx.trace(|| trace::Version::SnapshotForced { before, version });
            snapshots.is_forced = true;
        }
        self.has_changed = true;
        Ok(())
    }

    /// Converts the database to the cluster version (`UpdateStorageVersionIfNeeded`), and watches a downgrade that is under way.
    pub(crate) fn follow(&mut self, cx: &mut Cx<'_>, applied: &mut Applied) {
        self.has_changed = false;
        self.check_downgrade_later(cx, &applied.cluster);
        let wanted = applied.cluster.version().filter(|it| *it >= ClusterVersion::V3_5);
        if let (Some(from), Some(to)) = (applied.storage_version(cx.release), wanted)
            && from != to
        {
            rows::save_storage_version(applied.store.backend_mut(), to);
            let downgrade = applied.cluster.downgrade();
            cx.trace(|| trace::Version::StorageUpdated { from, to, downgrade });
        }
    }

    /// Applies the entry at `index`, which begins or ends a downgrade.
    pub(super) fn set_downgrade(
        &mut self,
        cx: &mut Cx<'_>,
        applied: &mut Applied,
        index: Index,
        target: Option<ClusterVersion>,
    ) {
        cx.trace(|| trace::Version::DowngradeSet { index, target });
        applied.cluster.set_downgrade(target);
        if index > applied.consistent.index {
            rows::save_downgrade(applied.store.backend_mut(), target);
        }
        self.has_changed = true;
    }

    pub(crate) fn check_downgrade_later(&mut self, cx: &mut Cx<'_>, cluster: &Cluster) {
        if cluster.downgrade().is_some() && self.downgrade_timer.is_none() {
            self.downgrade_timer = Some(cx.set_loop_timer(Timer::MonitorDowngrade, CHECK_TIME));
        }
    }
}

/// A member whose version is unknown because it doesn't answer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Silent {
    pub member: NodeId,
    /// The address where the member was asked.
    pub peer_url: String,
    /// True if the address refused the connection, and false if there was no response at all.
    pub refused: bool,
}

impl Applied {
    /// Returns the version of the database's format, if this release knows one.
    pub(crate) fn storage_version(&self, release: &Release) -> Option<ClusterVersion> {
        release.has_storage_version().then(|| rows::storage_version(self.store.backend()))
    }

    /// Ends the process if the cluster is newer than its release (`mustDetectDowngrade`).
    pub(crate) fn check_cluster_version(&self, release: &'static Release) -> Result<(), Fatal> {
        let (own, cluster) = (release.cluster_version, &self.cluster);
        let target = cluster.downgrade().filter(|_| !release.leads_downgrades());
        let refusal = match (target, cluster.version()) {
            (Some(target), _) => (target != own).then_some(Refusal::NotTheTarget { target }),
            (None, version) => {
                version.filter(|it| *it > own).map(|cluster| Refusal::ClusterIsNewer { cluster })
            }
        };
        refusal.map_or(Ok(()), |refusal| Err(refusal.by(release)))
    }
}

impl EtcdServer {
    /// Decides on the cluster version, if this member is the leader. Further checks follow regularly.
    pub(crate) fn decide_version(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        self.versions.timer = None;
        if !self.is_leader() {
            return Ok(());
        }
        let (known, unknown) = self.membership.ask_releases(cx, &self.applied.cluster);
        for (member, release) in
            known.iter().copied().filter(|(_, release)| *release > self.release)
        {
            cx.trace(|| trace::Version::NewerMember { member, release });
        }
        let lowest = known.iter().map(|(_, release)| release.cluster_version).min();
        let (cluster, current) = (&self.applied.cluster, self.applied.cluster.version());
        let decided = match (current, lowest.filter(|_| unknown.is_empty())) {
            (None, lowest) => Some(lowest.unwrap_or(ClusterVersion::LEAST)),
            (Some(_), lowest) => lowest.and_then(|it| next_version(self.release, cluster, it)),
        };
        if !unknown.is_empty() || decided.is_some() {
            cx.trace(|| trace::Version::Decided { current, decided, unknown });
        }
        if let Some(version) = decided {
            let change = ClusterChange::Version(version);
            self.proposer().propose_to_cluster(cx, ServerRequest::Version(version), change)?;
        }
        self.versions.check_later(cx, MONITOR_VERSION_INTERVAL);
        Ok(())
    }

    /// Ends the downgrade if this member is the leader and all members run the target (`CancelDowngradeIfNeeded`).
    pub(crate) fn check_downgrade(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        self.versions.downgrade_timer = None;
        self.versions.check_downgrade_later(cx, &self.applied.cluster);
        let Some(target) = self.applied.cluster.downgrade().filter(|_| self.is_leader()) else {
            return Ok(());
        };
        let (known, unknown) = self.membership.ask_releases(cx, &self.applied.cluster);
        if let Some((member, release)) =
            known.into_iter().find(|(_, it)| it.cluster_version != target)
        {
            cx.trace(|| trace::Version::DowngradeWaits { member, release, target });
        } else if unknown.is_empty() {
            cx.trace(|| trace::Version::Downgraded { target });
            let change = ClusterChange::Downgrade(None);
            self.proposer().propose_to_cluster(cx, ServerRequest::EndDowngrade, change)?;
        }
        Ok(())
    }
}

/// Returns the version that the cluster changes to, if any (`decideClusterVersion`).
fn next_version(
    release: &Release,
    cluster: &Cluster,
    lowest: ClusterVersion,
) -> Option<ClusterVersion> {
    let (current, leads_downgrades) = (cluster.version()?, release.leads_downgrades());
    match cluster.downgrade().filter(|_| leads_downgrades) {
        Some(target) => {
            (current.may_fall_to(target) && lowest.may_fall_to(target)).then_some(target)
        }
        None => {
            (current < lowest || !leads_downgrades && current.may_fall_to(lowest)).then_some(lowest)
        }
    }
}

impl DowngradeRequest {
    pub(crate) const VALIDATE: i32 = 0;
    pub(crate) const ENABLE: i32 = 1;
    pub(crate) const CANCEL: i32 = 2;

    /// Returns the version to go back to; `None` for a cancellation (`convertToClusterVersion`).
    pub(crate) fn target(&self) -> Result<Option<ClusterVersion>, RpcError> {
        match self.action {
            DowngradeRequest::VALIDATE | DowngradeRequest::ENABLE => {}
            DowngradeRequest::CANCEL => return Ok(None),
            _ => return Err(RpcError::UnknownMethod),
        }
        let numbers = self.version.split(['-', '+']).next().unwrap_or_default().split('.');
        match numbers.map(|number| number.parse().ok()).collect::<Option<Vec<u32>>>().as_deref() {
            Some(&[major, minor] | &[major, minor, _]) => Ok(Some(ClusterVersion { major, minor })),
            _ => Err(RpcError::WrongDowngradeVersionFormat),
        }
    }
}

impl Proposer<'_> {
    /// Handles a request, after a linearizable read has brought this member up to date.
    pub(crate) fn downgrade(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: &DowngradeRequest,
    ) -> Result<(), Failure> {
        let (target, cluster) = (request.target()?, &self.applied.cluster);
        let refusal = match (target, cluster.version(), cluster.downgrade()) {
            (None, _, running) => running.is_none().then_some(RpcError::NoInflightDowngrade),
            (Some(_), None, _) => Some(RpcError::ClusterVersionUnavailable),
            (Some(target), Some(now), _) if !now.may_fall_to(target) => {
                Some(RpcError::InvalidDowngradeTargetVersion)
            }
            (Some(_), _, running) => running.map(|_| RpcError::DowngradeInProcess),
        };
        let is_check = request.action == DowngradeRequest::VALIDATE;
        if let Some(error) = refusal {
            if !is_check {
                cx.trace(|| trace::Version::DowngradeRefused { error: error.clone() });
            }
            // since 3.6 a cancellation that fails is only logged
            if target.is_some() || !cx.release.leads_downgrades() {
                return Err(error.into());
            }
        } else if !is_check {
            let (request_id, change) = (cx.next_id(), ClusterChange::Downgrade(target));
            let data = ClusterRequest { id: request_id, change, is_v2: false }.encode();
            let proposed = trace::Propose::Proposed { request_id, bytes: data.len() as u64 };
            let entry = Parked { request_id, entry_type: EntryType::Normal, data };
            return self.submit(cx, to, entry, proposed.into());
        }
        answer_downgrade(cx, self.applied, to);
        Ok(())
    }
}

/// Answers a request with the cluster version.
pub(super) fn answer_downgrade(cx: &mut Cx<'_>, applied: &Applied, to: ReplyTo) {
    let written = |it: ClusterVersion| {
        if cx.release.leads_downgrades() { it.to_string() } else { it.semver() }
    };
    let version = applied.cluster.version().map(written).unwrap_or_default();
    cx.reply(to, Ok(Response::Downgrade(DowngradeResponse { header: applied.header(), version })));
}

/// Etcd `monitorVersionInterval`: one second less than the transport's write timeout.
const MONITOR_VERSION_INTERVAL: Time = Time::from_ms(4000);
/// `--downgrade-check-time`
const CHECK_TIME: Time = Time::from_ms(5000);
