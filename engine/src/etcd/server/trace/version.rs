//! Traces of the cluster version, the storage version and downgrades, after `etcdserver/version`.

use crate::{
    base::{Index, NodeId, Release, decisions},
    etcd::server::{ClusterVersion, RpcError, membership::version::Silent},
};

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
            (None, Some(version)) => format!("setting up initial cluster version: {version}"),
            (Some(current), Some(version)) => format!("updating cluster version from {current} to {version}"),
            (_, None) => format!("the versions of {} member(s) are not known", unknown.len()),
        },
        /// The entry at `index` sets the cluster version.
        Set { index: Index, before: Option<ClusterVersion>, version: ClusterVersion } = match before {
            None => format!("set initial cluster version {version}"),
            Some(before) => format!("updated cluster version from {before} to {version}"),
        },
        /// The version that this leader proposed is now in force.
        Updated { version: ClusterVersion } = format!("cluster version is updated to {version}"),
        /// A member runs a later release than the leader.
        NewerMember { member: NodeId, release: &'static Release } =
            format!("leader found higher-versioned member {member:x}: {release}"),
        /// The database has been converted to the cluster version, perhaps for a `downgrade`.
        StorageUpdated { from: ClusterVersion, to: ClusterVersion, downgrade: Option<ClusterVersion> } =
            format!("updated storage version from {from} to {to}"),
        /// The cluster version has fallen, so a snapshot is due.
        SnapshotForced { before: ClusterVersion, version: ClusterVersion } =
            format!("Cluster version downgrade from {before} to {version} detected, forcing snapshot"),
        /// The entry at `index` is a v2 request, which this release ignores.
        V2Dropped { index: Index } = format!("dropping legacy v2 WAL request at {index}"),
        /// A downgrade can't begin or be cancelled.
        DowngradeRefused { error: RpcError } = format!("reject downgrade request: {error}"),
        /// The entry at `index` begins a downgrade, or ends it.
        DowngradeSet { index: Index, target: Option<ClusterVersion> } = match target {
            Some(target) => format!("a downgrade to {target} is enabled"),
            None => "the downgrade is over".into(),
        },
        /// The downgrade isn't complete, because this member runs another version.
        DowngradeWaits { member: NodeId, release: &'static Release, target: ClusterVersion } =
            format!("member {member:x} runs {release}, and the downgrade's target is {target}"),
        /// All members run the target, so the leader ends the downgrade.
        Downgraded { target: ClusterVersion } = format!("the cluster has been downgraded to {target}"),
    }
}
