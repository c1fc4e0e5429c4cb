//! Traces of the leader's decisions about the cluster version, after `server.go`, `monitorVersions`.

use crate::base::{Index, decisions};
use crate::server::ClusterVersion;
use crate::server::version::Silent;

decisions! {
    /// A decision about the cluster's version.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Version {
        /// The leader has asked all members for their versions. The members in `unknown` couldn't be reached. If `decided` is
        /// set, the leader proposes it.
        Decided {
            current: Option<ClusterVersion>,
            decided: Option<ClusterVersion>,
            unknown: Vec<Silent>,
        } = match (current, decided) {
            (None, Some(version)) => format!("setting up initial cluster version using v2 API: {version}"),
            (Some(current), Some(version)) => format!("updating cluster version using v2 API from {current} to {version}"),
            (_, None) => format!("the versions of {} member(s) are not known", unknown.len()),
        },
        /// The entry at `index` sets the cluster version.
        Set { index: Index, before: Option<ClusterVersion>, version: ClusterVersion } = match before {
            None => format!("set initial cluster version {version}"),
            Some(before) => format!("updated cluster version from {before} to {version}"),
        },
        /// The version that this leader proposed is now in force.
        Updated { version: ClusterVersion } = format!("cluster version is updated to {version}"),
    }
}
