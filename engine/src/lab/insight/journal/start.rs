//! The lines of a start, after `embed/etcd.go`, `StartEtcd`, and `etcdserver/bootstrap.go`.
//!
//! A start has two halves. First the process opens its files. Then it reads the members, which a release may still refuse, and starts
//! its server.

use super::{LogWriter, Value, admin, id, size, text};
use crate::etcd::server::{
    Cluster, ClusterVersion,
    trace::{Boot, Stored, Then},
};

const CLUSTER: &str = "membership/cluster.go:278";

pub(super) fn log_boot(writer: &mut LogWriter<'_>, trace: &Boot) {
    let nothing_applied = [("index", Value::Number(0))];
    match trace {
        Boot::Booted { members } => {
            writer.routine(&["launch", "empty", "open", "new"], &nothing_applied);
            start_server(writer, &Cluster::default(), *members == 1);
        }
        Boot::Joining => {
            writer.routine(&["launch", "empty", "open", "join", "new"], &nothing_applied);
            start_server(writer, &Cluster::default(), false);
        }
        Boot::Restarted { commit, stored, .. } => {
            open_files(writer, stored);
            resume(writer, "etcdserver/raft.go:540", "restarting local member", *commit, stored);
        }
        Boot::ForcedAlone { commit, dropped, removed, stored, .. } => {
            open_files(writer, stored);
            if *dropped > 0 {
                // `commit` also counts the changes that remove the other members, and they come after the entries that are left
                let committed = commit - removed;
                let fields = vec![
                    ("entry-index", Value::Number(committed + 1)),
                    ("commit-index-from-wal", Value::Number(committed)),
                    ("number-of-discarded-entries", Value::Number(*dropped)),
                ];
                writer.info("etcdserver/raft.go:583", "discarding uncommitted WAL entries", fields);
            }
            resume(writer, "etcdserver/raft.go:613", "forcing restart member", *commit, stored);
        }
    }
}

fn open_files(writer: &mut LogWriter<'_>, stored: &Stored) {
    let (all, in_use) = stored.sizes;
    let given = [
        ("index", Value::Number(stored.consistent)),
        ("snapshot-index", Value::Number(stored.snapshot)),
        ("backend-size-bytes", Value::Number(all)),
        ("backend-size", size(all)),
        ("backend-size-in-use-bytes", Value::Number(in_use)),
        ("backend-size-in-use", size(in_use)),
    ];
    let snapshot = if stored.snapshot > 0 { "snapshot" } else { "no snapshot" };
    writer.routine(&["launch", "initialized", "open", snapshot, "backend", "wal"], &given);
}

fn resume(
    writer: &mut LogWriter<'_>,
    caller: &'static str,
    msg: &str,
    commit: u64,
    stored: &Stored,
) {
    let (me, cluster) = (("local-member-id", writer.me()), ("cluster-id", writer.cluster()));
    writer.info(caller, msg, vec![cluster, me, ("commit-index", Value::Number(commit))]);
    writer.routine(&["cluster"], &[]);
    // otherwise the start continues when the members have been read
    if !stored.has_members {
        writer.routine(&["raft"], &[]);
        start_server(writer, &Cluster::default(), false);
    }
}

/// Logs the members that a process has read, and what follows.
pub(super) fn members_recovered(writer: &mut LogWriter<'_>, cluster: &Cluster, then: Then) {
    if let Some(target) = cluster.downgrade() {
        let target = ("target-cluster-version", text(target.semver()));
        let fields = vec![target, ("current-server-version", writer.server_version())];
        writer.info("membership/cluster.go", "cluster is downgrading to target version", fields);
    }
    cluster.version().into_iter().for_each(|version| capabilities(writer, version));
    for member in cluster.members() {
        let fields = vec![
            ("cluster-id", writer.cluster()),
            ("local-member-id", writer.me()),
            ("recovered-remote-peer-id", id(member.id)),
            ("recovered-remote-peer-urls", Value::Texts(member.peer_urls.clone())),
        ];
        writer.info(CLUSTER, "recovered/added member from store", fields);
    }
    if let Some(version) = cluster.version() {
        let fields = vec![("cluster-version", text(version))];
        writer.info("membership/cluster.go:287", "set cluster version from store", fields);
    }
    match then {
        Then::Starts => {
            writer.routine(&["raft"], &[]);
            start_server(writer, cluster, cluster.members().count() == 1);
        }
        Then::Reconnects => {
            let me = writer.member;
            for peer in cluster.members().filter(|member| member.id != me) {
                writer.remove_peer(peer.id);
                writer.add_peer(peer.id, &peer.peer_urls);
            }
        }
        Then::Ends => {}
    }
}

pub(super) fn capabilities(writer: &mut LogWriter<'_>, version: ClusterVersion) {
    let fields = vec![("cluster-version", text(version))];
    writer.info("api/capability.go:75", "enabled capabilities for version", fields);
}

/// Logs the second half of a start. `cluster` is empty if the members and the version will come from the log.
fn start_server(writer: &mut LogWriter<'_>, cluster: &Cluster, is_alone: bool) {
    writer.routine(&["stores"], &[]);
    admin::quota(writer);
    cluster.members().for_each(|member| writer.add_peer(member.id, &member.peer_urls));
    let mut fields =
        vec![("local-member-id", writer.me()), ("local-server-version", writer.server_version())];
    let place = match cluster.version() {
        None => {
            fields.push(("cluster-version", text("to_be_decided")));
            "etcdserver/server.go:873"
        }
        Some(version) => {
            fields.extend([("cluster-id", writer.cluster()), ("cluster-version", text(version))]);
            "etcdserver/server.go:864"
        }
    };
    writer.info(place, "starting etcd server", fields);
    writer.routine(&[if is_alone { "alone" } else { "with others" }, "listen"], &[]);
}
