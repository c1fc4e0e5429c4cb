//! The cluster version and the storage version, after `server/etcdserver/version/monitor.go`, and `monitorVersions` of 3.5.
//!
//! The cluster version is the lowest version among the members. The leader asks all of them after it has applied the first entry of
//! its term, and then every 4 s. It sets the version through the log. If a member can't be reached, the version stays, and a cluster
//! without one starts with the lowest possible. Since 3.6, each member then converts its database to the cluster version.
//!
//! Simplified: asking takes no time.

use super::rows;
pub use crate::base::release::ClusterVersion;
use crate::{
    base::{Index, NodeId, Release, Time},
    etcd::server::{
        ClusterChange, Cx, EtcdServer, Fatal, Refusal, ServerRequest, Timer, TimerToken, trace,
    },
};

/// The timers and the unfinished work of the version monitor.
#[derive(Clone, Default, Hash, Debug)]
pub(crate) struct Versions {
    /// The next check of the members' versions. Only the leader needs it.
    timer: Option<TimerToken>,
    /// The next check whether a downgrade is complete. It only runs during one.
    pub downgrade_timer: Option<TimerToken>,
    /// True if an entry has changed the cluster version or the downgrade, and [`EtcdServer::follow_versions`] hasn't run yet.
    pub has_changed: bool,
}

impl Versions {
    /// Schedules the next check of the members' versions, instead of any earlier one.
    pub fn check_later(&mut self, cx: &mut Cx<'_>, after: Time) {
        cx.stop_timer(self.timer);
        self.timer = Some(cx.set_timer(Timer::MonitorVersions, after));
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

impl EtcdServer {
    /// Returns the version of the database's format, if this release knows one.
    pub fn storage_version(&self) -> Option<ClusterVersion> {
        self.release
            .has_storage_version()
            .then(|| rows::storage_version(self.applied.store.backend()))
    }

    /// Asks all members for their releases. Returns the answers, and the members that don't answer (`getMembersVersions`).
    pub(super) fn ask_releases(
        &self,
        cx: &Cx<'_>,
    ) -> (Vec<(NodeId, &'static Release)>, Vec<Silent>) {
        let (mut known, mut unknown) = (Vec::new(), Vec::new());
        for member in self.applied.cluster.members() {
            match self.membership.release_of(cx, member) {
                Ok(release) => known.push((member.id, release)),
                Err(silent) => unknown.push(silent),
            }
        }
        (known, unknown)
    }

    /// Decides on the cluster version, if this member is the leader. Further checks follow regularly.
    pub(crate) fn decide_version(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        self.versions.timer = None;
        if !self.is_leader() {
            return Ok(());
        }
        let (known, unknown) = self.ask_releases(cx);
        for (member, release) in
            known.iter().copied().filter(|(_, release)| *release > self.release)
        {
            cx.trace(|| trace::Version::NewerMember { member, release });
        }
        let lowest = known.iter().map(|(_, release)| release.cluster_version).min();
        let current = self.applied.cluster.version();
        let decided = match (current, lowest.filter(|_| unknown.is_empty())) {
            (None, lowest) => Some(lowest.unwrap_or(ClusterVersion::LEAST)),
            (Some(_), None) => None,
            (Some(current), Some(lowest)) => self.next_version(current, lowest),
        };
        if !unknown.is_empty() || decided.is_some() {
            cx.trace(|| trace::Version::Decided { current, decided, unknown });
        }
        if let Some(version) = decided {
            self.propose_to_cluster(
                cx,
                ServerRequest::Version(version),
                ClusterChange::Version(version),
            )?;
        }
        self.versions.check_later(cx, MONITOR_VERSION_INTERVAL);
        Ok(())
    }

    /// Returns the version that the cluster changes to, if any (`decideClusterVersion`).
    fn next_version(
        &self,
        current: ClusterVersion,
        lowest: ClusterVersion,
    ) -> Option<ClusterVersion> {
        let leads_downgrades = self.release.leads_downgrades();
        match self.applied.cluster.downgrade().filter(|_| leads_downgrades) {
            Some(target) => {
                (current.may_fall_to(target) && lowest.may_fall_to(target)).then_some(target)
            }
            None => (current < lowest || !leads_downgrades && current.may_fall_to(lowest))
                .then_some(lowest),
        }
    }

    /// Applies the entry at `index`, which sets the cluster version (`SetVersion`).
    pub(super) fn set_version(
        &mut self,
        cx: &mut Cx<'_>,
        index: Index,
        version: ClusterVersion,
    ) -> Result<(), Fatal> {
        let before = self.applied.cluster.version();
        cx.trace(|| trace::Version::Set { index, before, version });
        self.applied.cluster.set_version(version);
        self.check_cluster_version()?;
        if index > self.applied.consistent.0 {
            rows::save_version(self.applied.store.backend_mut(), version);
        }
        // the older release will start from this snapshot, so it never sees the entries with the newer version
        if let Some(before) =
            before.filter(|before| version < *before && self.release.leads_downgrades())
        {
            cx.trace(|| trace::Version::SnapshotForced { before, version });
            self.snapshots.is_forced = true;
        }
        self.versions.has_changed = true;
        Ok(())
    }

    /// Ends the process if the cluster is newer than its release (`mustDetectDowngrade`).
    pub(crate) fn check_cluster_version(&self) -> Result<(), Fatal> {
        let (own, cluster) = (self.release.cluster_version, &self.applied.cluster);
        let refusal = match (
            cluster.downgrade().filter(|_| !self.release.leads_downgrades()),
            cluster.version(),
        ) {
            (Some(target), _) => (target != own).then_some(Refusal::NotTheTarget { target }),
            (None, version) => {
                version.filter(|it| *it > own).map(|cluster| Refusal::ClusterIsNewer { cluster })
            }
        };
        refusal.map_or(Ok(()), |refusal| Err(refusal.by(self.release)))
    }

    /// Converts the database to the cluster version (`UpdateStorageVersionIfNeeded`), and watches a downgrade that is under way.
    pub(crate) fn follow_versions(&mut self, cx: &mut Cx<'_>) {
        self.versions.has_changed = false;
        self.check_downgrade_later(cx);
        let wanted = self.applied.cluster.version().filter(|it| *it >= ClusterVersion::V3_5);
        if let (Some(from), Some(to)) = (self.storage_version(), wanted)
            && from != to
        {
            rows::save_storage_version(self.applied.store.backend_mut(), to);
            let downgrade = self.applied.cluster.downgrade();
            cx.trace(|| trace::Version::StorageUpdated { from, to, downgrade });
        }
    }
}

/// Etcd `monitorVersionInterval`: one second less than the transport's write timeout.
const MONITOR_VERSION_INTERVAL: Time = Time::from_ms(4000);
