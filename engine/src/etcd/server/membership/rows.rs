//! The cluster's rows in the database, after `server/storage/schema`: one for each member and each removed ID, the cluster version,
//! the downgrade, and the storage version.

use crate::{
    base::{Json, NodeId},
    etcd::{
        backend::{Backend, Bucket, schema},
        raft::ConfState,
        server::{Cluster, ClusterVersion, Member},
    },
};

/// Returns the cluster as the rows describe it (`MustReadMembersFromBackend`).
pub fn read(backend: &Backend) -> Cluster {
    let members = backend.rows(Bucket::Members).filter_map(|(_, row)| Member::from_json(row).ok());
    let removed = ids(backend, Bucket::MembersRemoved);
    let version = version(backend, Bucket::Cluster, CLUSTER_VERSION);
    let mut cluster = Cluster::from_members(members.map(|(member, _)| member), removed, version);
    let target = json(backend, Bucket::Cluster, DOWNGRADE)
        .filter(|it| it.get("enabled") == Some(&Json::Bool(true)))
        .and_then(|it| ClusterVersion::from_semver(it.get("target-version")?.text()?));
    cluster.set_downgrade(target);
    cluster
}

/// Returns raft's configuration as 3.7 works it out from the rows (`buildConfStateFromV3store`). Rows can't describe a joint
/// configuration, which only the lab has, so that one comes from the `meta` bucket.
pub(crate) fn conf_state(backend: &Backend) -> ConfState {
    let saved = json(backend, Bucket::Meta, "confState");
    let field = |name| saved.as_ref().and_then(|it| it.get(name));
    let ids = |name| -> Vec<NodeId> {
        let list = field(name).and_then(Json::list).unwrap_or_default();
        list.iter().filter_map(Json::number).collect()
    };
    if !ids("voters_outgoing").is_empty() {
        return ConfState {
            voters: ids("voters"),
            learners: ids("learners"),
            voters_outgoing: ids("voters_outgoing"),
            learners_next: ids("learners_next"),
            auto_leave: field("auto_leave") == Some(&Json::Bool(true)),
        };
    }
    let cluster = read(backend);
    let voters = cluster.voting_members().map(|member| member.id).collect();
    ConfState { voters, learners: cluster.learners(), ..ConfState::default() }
}

/// Returns the member IDs that are the keys of a bucket.
pub(crate) fn ids(backend: &Backend, bucket: Bucket) -> impl Iterator<Item = NodeId> {
    let id = |key: &[u8]| NodeId::from_str_radix(str::from_utf8(key).ok()?, 16).ok();
    backend.rows(bucket).filter_map(move |(key, _)| id(key))
}

pub(super) fn save_member(backend: &mut Backend, member: &Member) {
    put(backend, Bucket::Members, &format!("{:x}", member.id), &member.to_json());
}

/// Deletes a member's row, and records that its ID is gone for good.
pub(super) fn remove_member(backend: &mut Backend, id: NodeId) {
    let key = format!("{id:x}");
    backend.delete(Bucket::Members, key.as_bytes());
    put(backend, Bucket::MembersRemoved, &key, "removed");
}

pub(super) fn save_version(backend: &mut Backend, version: ClusterVersion) {
    put(backend, Bucket::Cluster, CLUSTER_VERSION, &version.semver());
}

pub(super) fn save_downgrade(backend: &mut Backend, target: Option<ClusterVersion>) {
    let (to, enabled) = (target.map(ClusterVersion::semver).unwrap_or_default(), target.is_some());
    let row = format!(r#"{{"target-version":"{to}","enabled":{enabled}}}"#);
    put(backend, Bucket::Cluster, DOWNGRADE, &row);
}

/// Returns the version of the database's format (`UnsafeDetectSchemaVersion`).
pub(crate) fn storage_version(backend: &Backend) -> ClusterVersion {
    version(backend, Bucket::Meta, STORAGE_VERSION).unwrap_or(ClusterVersion::V3_5)
}

/// Converts the database to another format. The row with the version is the only difference between the formats.
pub(crate) fn save_storage_version(backend: &mut Backend, version: ClusterVersion) {
    match version > ClusterVersion::V3_5 {
        true => put(backend, Bucket::Meta, STORAGE_VERSION, &version.semver()),
        false => backend.delete(Bucket::Meta, STORAGE_VERSION.as_bytes()),
    }
}

fn put(backend: &mut Backend, bucket: Bucket, key: &str, value: &str) {
    schema::set_row(backend, bucket, &key.into(), &value.into());
}

fn version(backend: &Backend, bucket: Bucket, key: &str) -> Option<ClusterVersion> {
    ClusterVersion::from_semver(str::from_utf8(backend.get(bucket, key.as_bytes())?).ok()?)
}

fn json(backend: &Backend, bucket: Bucket, key: &str) -> Option<Json> {
    Json::parse(backend.get(bucket, key.as_bytes())?).ok()
}

const CLUSTER_VERSION: &str = "clusterVersion";
const DOWNGRADE: &str = "downgrade";
const STORAGE_VERSION: &str = "storageVersion";
