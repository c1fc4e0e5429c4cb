//! The lines about the cluster version, the storage version, downgrades and the members' rows.

use super::{LogWriter, Value, id, start, text};
use crate::etcd::server::{
    ClusterVersion, RpcError,
    membership::version::Silent,
    trace::{Row, Version},
};

const MONITOR: &str = "version/monitor.go";
const CLUSTER: &str = "membership/cluster.go";

pub(super) fn log_version(writer: &mut LogWriter<'_>, trace: &Version) {
    match trace {
        Version::Decided { current, decided, unknown } => {
            unknown.iter().for_each(|silent| version_unknown(writer, silent));
            decided.iter().for_each(|decided| proposing(writer, *current, *decided));
        }
        Version::Set { before, version, .. } => set(writer, *before, *version),
        Version::Updated { version } => {
            let msg = "cluster version is updated";
            writer.info("etcdserver/server.go:2675", msg, vec![("cluster-version", text(version))]);
        }
        Version::NewerMember { member, release } => {
            let fields = vec![
                ("local-member-version", writer.server_version()),
                ("remote-member-id", id(*member)),
                ("remote-member-version", text(release)),
            ];
            let place = if writer.release.leads_downgrades() {
                MONITOR
            } else {
                "etcdserver/cluster_util.go:189"
            };
            writer.warn(place, "leader found higher-versioned member", fields);
        }
        Version::StorageUpdated { from, to, downgrade } => {
            storage_updated(writer, *from, *to, *downgrade)
        }
        Version::SnapshotForced { before, version } => {
            let fields = vec![
                ("prev-cluster-version", semver(*before)),
                ("new-cluster-version", semver(*version)),
            ];
            let msg = "Cluster version downgrade detected, forcing snapshot";
            writer.info("apply/apply.go", msg, fields);
        }
        Version::V2Dropped { .. } => {
            writer.info("apply/apply.go", "dropping legacy v2 WAL request", Vec::new())
        }
        Version::DowngradeRefused { error } => refused(writer, error),
        Version::DowngradeSet { target, .. } => {
            if let Some(target) = target.filter(|_| !writer.release.leads_downgrades()) {
                ready(writer, target);
            }
        }
        Version::DowngradeWaits { member, release, target } => {
            let fields = vec![
                ("remote-member-id", id(*member)),
                ("current-server-version", semver(release.cluster_version)),
                ("target-version", semver(*target)),
            ];
            writer.warn(MONITOR, "remotes server has mismatching etcd version", fields);
        }
        Version::Downgraded { target } => {
            let fields = vec![("cluster-version", semver(*target))];
            writer.info(MONITOR, "the cluster has been downgraded", fields);
        }
    }
}

fn proposing(writer: &mut LogWriter<'_>, current: Option<ClusterVersion>, decided: ClusterVersion) {
    let api = if writer.release.writes_v3_entries() { "v3" } else { "v2" };
    match current {
        None => {
            let msg = &format!("setting up initial cluster version using {api} API");
            writer.info("etcdserver/server.go:2651", msg, vec![("cluster-version", text(decided))]);
        }
        Some(current) => {
            let msg = &format!("updating cluster version using {api} API");
            let fields = vec![("from", text(current)), ("to", text(decided))];
            writer.info("etcdserver/server.go:2656", msg, fields);
        }
    }
}

/// Logs the two lines about a member that doesn't answer.
fn version_unknown(writer: &mut LogWriter<'_>, silent: &Silent) {
    let address = format!("{}/version", silent.peer_url);
    let host = address.trim_start_matches("http://").trim_end_matches("/version");
    let why = if silent.refused { "connect: connection refused" } else { "i/o timeout" };
    let error = ("error", text(format_args!("Get \"{address}\": dial tcp {host}: {why}")));
    let remote = ("remote-member-id", id(silent.member));
    let fields = vec![("address", text(&address)), remote.clone(), error.clone()];
    writer.warn("etcdserver/cluster_util.go:294", "failed to reach the peer URL", fields);
    let fields = vec![remote, error];
    writer.warn("etcdserver/cluster_util.go:158", "failed to get version", fields);
}

fn set(writer: &mut LogWriter<'_>, before: Option<ClusterVersion>, version: ClusterVersion) {
    let mut fields = vec![("cluster-id", writer.cluster()), ("local-member-id", writer.me())];
    if let Some(before) = before {
        fields.extend([("from", text(before)), ("to", text(version))]);
        writer.info("membership/cluster.go:576", "updated cluster version", fields);
    } else {
        fields.push(("cluster-version", text(version)));
        writer.info("membership/cluster.go:584", "set initial cluster version", fields);
    }
    if before != Some(version) {
        start::capabilities(writer, version);
    }
}

fn storage_updated(
    writer: &mut LogWriter<'_>,
    from: ClusterVersion,
    to: ClusterVersion,
    downgrade: Option<ClusterVersion>,
) {
    let fields = vec![("cluster-version", semver(to)), ("storage-version", semver(from))];
    writer.info(MONITOR, "cluster version differs from storage version.", fields);
    // the database goes up one minor version at a time
    for minor in (from.minor + 1).min(to.minor)..=to.minor {
        let step = vec![("new-storage-version", semver(ClusterVersion { minor, ..to }))];
        writer.info("schema/migration.go", "updated storage version", step);
    }
    downgrade.into_iter().for_each(|target| ready(writer, target));
}

fn ready(writer: &mut LogWriter<'_>, target: ClusterVersion) {
    let fields =
        vec![("target-version", semver(target)), ("server-version", writer.server_version())];
    writer.info(MONITOR, "The server is ready to downgrade", fields);
}

fn refused(writer: &mut LogWriter<'_>, error: &RpcError) {
    let msg = match error == &RpcError::NoInflightDowngrade {
        true if !writer.release.leads_downgrades() => return,
        true => "failed to cancel downgrade",
        false => "reject downgrade request",
    };
    writer.warn("etcdserver/v3_server.go", msg, vec![("error", text(error))]);
}

fn semver(version: ClusterVersion) -> Value {
    text(version.semver())
}

pub(super) fn log_row(writer: &mut LogWriter<'_>, trace: &Row) {
    let member = |member| vec![("member", text(format_args!("{{ID:{member:x}}}")))];
    match trace {
        Row::MembersRecovered { cluster, then, .. } => {
            start::members_recovered(writer, cluster, *then)
        }
        Row::RowCorrected { member: of, by_snapshot: true } => {
            writer.warn(CLUSTER, "Syncing member in v3store", member(*of))
        }
        Row::RowCorrected { member: of, by_snapshot: false } => {
            writer.info(CLUSTER, "Forcibly apply member promotion request in v3store", member(*of))
        }
        Row::RowUnchecked { member: of } => {
            let msg = "Detected member only in v3store but missing in v2store";
            writer.info(CLUSTER, msg, member(*of));
        }
        Row::AttributesSkipped { member: of } => {
            let fields = vec![("local-member-id", writer.me()), ("updated-peer-id", id(*of))];
            writer.warn(CLUSTER, "skipped attributes update of removed member", fields);
        }
        Row::ZombiesChecked { .. } => writer.info(CLUSTER, &trace.to_string(), Vec::new()),
        Row::ZombieRemoved { member: of } => {
            writer.warn(CLUSTER, "Removing zombie member from v3store", member(*of))
        }
        // etcd logs nothing about these, which is why the learner trap is so hard to see
        Row::RowKept { .. } | Row::RowRewritten { .. } => {}
    }
}
