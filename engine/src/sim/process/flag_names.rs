//! The flags that each release of etcd has, after `etcdmain/config.go` and `embed/config.go`.

use crate::base::{Release, V3_6_17, V3_7_4};

/// Returns the names of a release's flags, with spaces between them.
pub fn names(release: &Release) -> String {
    let (since_3_6, before_3_7) = (release >= &V3_6_17, release < &V3_7_4);
    let lists = [
        (true, "", ALWAYS),
        (!since_3_6, "", GONE_IN_3_6),
        (since_3_6, "", RENAMED),
        (since_3_6, "", NEW_IN_3_6),
        (before_3_7, "", GONE_IN_3_7),
        (before_3_7, EXPERIMENTAL, RENAMED),
        (before_3_7, EXPERIMENTAL, NOW_GATES),
        (since_3_6 && before_3_7, EXPERIMENTAL, "warning-unary-request-duration"),
    ];
    let lists = lists.into_iter().filter(|(is_there, ..)| *is_there);
    let lists = lists
        .map(|(_, prefix, list)| prefix.to_string() + &list.replace(' ', &format!(" {prefix}")));
    lists.collect::<Vec<_>>().join(" ")
}

/// Returns true if a release has this flag.
pub(super) fn has_flag(release: &Release, name: &str) -> bool {
    names(release).split(' ').any(|known| known == name)
}

pub(super) const EXPERIMENTAL: &str = "experimental-";

/// The flags of all releases.
const ALWAYS: &str = "advertise-client-urls auth-token auth-token-ttl auto-compaction-mode auto-compaction-retention \
    auto-tls backend-batch-interval backend-batch-limit backend-bbolt-freelist-type bcrypt-cost \
    cert-file cipher-suites client-cert-allowed-hostname client-cert-auth client-cert-file \
    client-crl-file client-key-file config-file cors data-dir discovery-fallback discovery-srv \
    discovery-srv-name election-timeout enable-grpc-gateway enable-log-rotation enable-pprof \
    force-new-cluster grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout \
    heartbeat-interval host-whitelist initial-advertise-peer-urls initial-cluster initial-cluster-state \
    initial-cluster-token initial-election-tick-advance key-file listen-client-http-urls \
    listen-client-urls listen-metrics-urls listen-peer-urls log-level log-outputs \
    log-rotation-config-json logger max-concurrent-streams max-request-bytes max-snapshots max-txn-ops \
    max-wals metrics name peer-auto-tls peer-cert-allowed-cn peer-cert-allowed-hostname peer-cert-file \
    peer-client-cert-auth peer-client-cert-file peer-client-key-file peer-crl-file peer-key-file \
    peer-trusted-ca-file pre-vote quota-backend-bytes raft-read-timeout raft-write-timeout \
    self-signed-cert-validity snapshot-count socket-reuse-address socket-reuse-port \
    strict-reconfig-check tls-max-version tls-min-version trusted-ca-file unsafe-no-fsync v2-deprecation \
    version wal-dir";
/// 3.5 has these with `experimental-` before them, 3.7 without, and 3.6 in both forms.
const RENAMED: &str = "bootstrap-defrag-threshold-megabytes compact-hash-check-time compaction-batch-limit \
    compaction-sleep-interval corrupt-check-time distributed-tracing-address \
    distributed-tracing-instance-id distributed-tracing-sampling-rate distributed-tracing-service-name \
    downgrade-check-time enable-distributed-tracing memory-mlock peer-skip-client-san-verification \
    snapshot-catchup-entries warning-apply-duration watch-progress-notify-interval";
/// These have `experimental-` before them. 3.6 adds a feature gate for each, and 3.7 only has the gates.
const NOW_GATES: &str = "compact-hash-check-enabled enable-lease-checkpoint enable-lease-checkpoint-persist \
    initial-corrupt-check stop-grpc-service-on-defrag txn-mode-write-with-shared-buffer";
/// Only 3.5 has these.
const GONE_IN_3_6: &str = "enable-v2 experimental-enable-v2v3 proxy proxy-dial-timeout proxy-failure-wait proxy-read-timeout \
    proxy-refresh-interval proxy-write-timeout";
/// 3.6 and 3.7 have these.
const NEW_IN_3_6: &str = "discovery-cacert discovery-cert discovery-dial-timeout discovery-endpoints \
    discovery-insecure-skip-tls-verify discovery-insecure-transport discovery-keepalive-time \
    discovery-keepalive-timeout discovery-key discovery-password discovery-request-timeout \
    discovery-token discovery-user feature-gates log-format max-learners warning-unary-request-duration";
/// 3.5 and 3.6 have these.
const GONE_IN_3_7: &str = "discovery discovery-proxy";
