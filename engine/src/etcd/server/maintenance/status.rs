//! What a member reports about itself: its status and the hashes of its data, after `v3rpc/maintenance.go`.

use crate::{
    base::{NONE, encoding::message, hash::sum::crc32c, stable_sort::Order},
    etcd::{
        backend::Bucket,
        mvcc::KeyHash,
        raft::RawNode,
        server::{
            Applied, ClusterVersion, Cx, Failure, Response, RpcError, api::messages::*,
            apply::alarm::alarms,
        },
    },
};

/// Returns this member's status.
pub(crate) fn status(cx: &Cx<'_>, applied: &Applied, node: &RawNode) -> Response {
    let raft = &node.raft;
    let (size, in_use) = applied.store.backend().sizes();
    let no_leader = (raft.lead == NONE).then(|| RpcError::NoLeader.to_string());
    let text = |alarm: &AlarmMember| match message::text(alarm) {
        text if cx.release.trims_alarms() => text.trim_end().into(),
        text => text,
    };
    let errors =
        no_leader.into_iter().chain(alarms(applied.store.backend()).iter().map(text)).collect();
    let quota = applied.quota.bytes().map_or(applied.quota.0, |it| it as i64);
    let target = applied.cluster.downgrade();
    let target_version = target.map(ClusterVersion::semver).unwrap_or_default();
    let downgrade = DowngradeInfo { enabled: target.is_some(), target_version };
    Response::Status(StatusResponse {
        header: applied.header(),
        version: cx.release.version.into(),
        db_size: size as i64,
        leader: raft.lead,
        raft_index: raft.raft_log.committed,
        raft_term: applied.reported.term,
        raft_applied_index: applied.reported.index,
        errors,
        db_size_in_use: in_use as i64,
        is_learner: applied.cluster.is_learner(cx.id),
        storage_version: applied
            .storage_version(cx.release)
            .map(|it| it.semver())
            .unwrap_or_default(),
        db_size_quota: if cx.release.has_storage_version() { quota } else { 0 },
        downgrade_info: cx.release.leads_downgrades().then_some(downgrade),
    })
}

/// Returns a hash of the whole database, without the rows that differ between members (`backend.Hash`).
pub(crate) fn hash(applied: &Applied) -> Response {
    let (backend, mut buckets) = (applied.store.backend(), Bucket::ALL);
    buckets.order_by_key(|bucket| bucket.name());
    let mut hash = 0;
    for bucket in buckets {
        hash = crc32c(hash, bucket.name().as_bytes());
        for (key, row) in backend.rows(bucket) {
            if bucket != Bucket::Meta || !matches!(&**key, b"consistent_index" | b"term") {
                hash = crc32c(crc32c(hash, key), row);
            }
        }
    }
    Response::Hash(HashResponse { header: applied.header(), hash })
}

/// Returns a hash of this member's keys, as of the last entry that it has applied.
pub(crate) fn hash_kv(cx: &Cx<'_>, applied: &Applied, revision: i64) -> Result<Response, Failure> {
    let KeyHash { hash, compact_revision, revision } = applied.store.hash(revision)?;
    let header = applied.header();
    let hash_revision = if cx.release.names_hash_revision() { revision } else { 0 };
    Ok(Response::HashKV(HashKVResponse { header, hash, compact_revision, hash_revision }))
}
