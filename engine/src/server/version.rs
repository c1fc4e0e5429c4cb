//! The cluster version, after `server.go`, `monitorVersions`, `cluster_util.go`, `decideClusterVersion`, and
//! `api/membership/cluster.go`, `SetVersion`. It's the lowest version among the members. After the leader has applied the first
//! entry of its term, it asks all members for their versions, and sets the cluster version through the log. If a member can't be
//! reached, its version is unknown. In this case, a cluster without a version starts with the lowest possible one, and the leader
//! asks again later.
//!
//! All members run the same version here, so the leader only checks which members can be reached, and the check takes no time.
//! Left out: downgrades, and members with different versions.

use super::{Cx, EtcdServer, Fatal, ServerRequest, V2Put, trace};
pub use crate::base::release::ClusterVersion;
use crate::base::{NodeId, Time};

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
    /// Decides on the cluster version, if this member is the leader. Further checks follow regularly.
    pub(super) fn decide_version(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let unknown = self.membership.check_versions(cx, &self.applied.cluster);
        if !self.is_leader() {
            return Ok(());
        }
        let current = self.applied.cluster.version();
        let decided = match (unknown.is_empty(), current) {
            (true, _) => Some(self.release.cluster_version),
            (false, None) => Some(ClusterVersion::LEAST),
            (false, Some(_)) => None,
        };
        let decided = decided.filter(|version| current != Some(*version));
        if !unknown.is_empty() || decided.is_some() {
            cx.trace(|| trace::Version::Decided { current, decided, unknown });
        }
        if let Some(version) = decided {
            self.propose_v2(cx, ServerRequest::Version(version), V2Put::Version(version))?;
        }
        self.membership.check_versions_later(cx, MONITOR_VERSION_INTERVAL);
        Ok(())
    }
}

/// Etcd `monitorVersionInterval`: one second less than the transport's write timeout.
const MONITOR_VERSION_INTERVAL: Time = Time::from_ms(4000);
