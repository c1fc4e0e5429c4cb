//! Going back one minor version, after `server/etcdserver/version/version.go` and `v3_server.go`, `Downgrade`.
//!
//! `downgrade enable` only records the target. The leader then lowers the cluster version ([`super::version`]), so that the older
//! release may start. When all members run it, the leader ends the downgrade by itself.

use super::rows;
use crate::{
    base::{Index, Time},
    etcd::server::{
        ClusterChange, ClusterVersion, Cx, DowngradeInfo, DowngradeRequest, DowngradeResponse,
        EtcdServer, Fatal, ReplyTo, Request, Response, RpcError, ServerRequest, Timer,
        failure::Failure, trace,
    },
};

impl DowngradeRequest {
    pub const VALIDATE: i32 = 0;
    pub const ENABLE: i32 = 1;
    pub const CANCEL: i32 = 2;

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

impl EtcdServer {
    /// Returns the state of the downgrade for `Status`, if this release reports it.
    pub(crate) fn downgrade_info(&self) -> Option<DowngradeInfo> {
        let target = self.applied.cluster.downgrade();
        let target_version = target.map(ClusterVersion::semver).unwrap_or_default();
        self.release
            .leads_downgrades()
            .then_some(DowngradeInfo { enabled: target.is_some(), target_version })
    }

    /// Checks the form of a request, and begins the linearizable read that comes before it.
    pub(crate) fn begin_downgrade(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: DowngradeRequest,
    ) -> Result<(), Failure> {
        request.target()?;
        Ok(self.reads.queue(cx, &mut self.node, to, Request::Downgrade(request))?)
    }

    /// Handles a request, after a linearizable read has brought this member up to date.
    pub(crate) fn downgrade_cluster(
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
        let Some(error) = refusal else {
            if is_check {
                self.answer_downgrade(cx, to);
                return Ok(());
            }
            return self.propose_downgrade(cx, to, target);
        };
        if !is_check {
            cx.trace(|| trace::Version::DowngradeRefused { error: error.clone() });
        }
        if target.is_some() || !self.release.leads_downgrades() {
            return Err(error.into());
        }
        // since 3.6 a cancellation that fails is only logged
        self.answer_downgrade(cx, to);
        Ok(())
    }

    fn answer_downgrade(&self, cx: &mut Cx<'_>, to: ReplyTo) {
        let written = |it: ClusterVersion| {
            if self.release.leads_downgrades() { it.to_string() } else { it.semver() }
        };
        let version = self.applied.cluster.version().map(written).unwrap_or_default();
        cx.reply(
            to,
            Ok(Response::Downgrade(DowngradeResponse { header: self.applied.header(), version })),
        );
    }

    /// Applies the entry that begins or ends a downgrade. 3.5 doesn't answer the client, which waits until it times out.
    pub(super) fn set_downgrade(
        &mut self,
        cx: &mut Cx<'_>,
        (index, request_id): (Index, u64),
        target: Option<ClusterVersion>,
    ) {
        cx.trace(|| trace::Version::DowngradeSet { index, target });
        self.applied.cluster.set_downgrade(target);
        if index > self.applied.consistent.0 {
            rows::save_downgrade(self.applied.store.backend_mut(), target);
        }
        self.versions.has_changed = true;
        if self.release.leads_downgrades()
            && let Some(to) = self.proposals.end(cx, request_id)
        {
            self.answer_downgrade(cx, to);
        }
    }

    pub(crate) fn check_downgrade_later(&mut self, cx: &mut Cx<'_>) {
        if self.applied.cluster.downgrade().is_some() && self.versions.downgrade_timer.is_none() {
            self.versions.downgrade_timer =
                Some(cx.set_loop_timer(Timer::MonitorDowngrade, CHECK_TIME));
        }
    }

    /// Ends the downgrade if this member is the leader and all members run the target (`CancelDowngradeIfNeeded`).
    pub(crate) fn check_downgrade(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        self.versions.downgrade_timer = None;
        self.check_downgrade_later(cx);
        let Some(target) = self.applied.cluster.downgrade().filter(|_| self.is_leader()) else {
            return Ok(());
        };
        let (known, unknown) = self.ask_releases(cx);
        if let Some((member, release)) =
            known.into_iter().find(|(_, it)| it.cluster_version != target)
        {
            cx.trace(|| trace::Version::DowngradeWaits { member, release, target });
        } else if unknown.is_empty() {
            cx.trace(|| trace::Version::Downgraded { target });
            self.propose_to_cluster(
                cx,
                ServerRequest::EndDowngrade,
                ClusterChange::Downgrade(None),
            )?;
        }
        Ok(())
    }
}

/// `--downgrade-check-time`
const CHECK_TIME: Time = Time::from_ms(5000);
