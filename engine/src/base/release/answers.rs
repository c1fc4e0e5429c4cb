//! Requests that the releases answer differently.

differences! {
    /// A transaction's puts are all checked before its reads. 3.6 reports the first fault in order.
    checks_puts_first: before V3_6_17;
    /// Only the member with the waiting client checks and runs a transaction's reads.
    removes_needless_ranges: before V3_7_4;
    /// `KV.RangeStream` exists.
    has_range_stream: since V3_7_4;
    /// A read with `keys_only` is answered from the index in memory, which doesn't know leases.
    reads_keys_from_index: since V3_7_4;
    /// The response to `HashKV` names the revision up to which it has hashed.
    names_hash_revision: since V3_6_17;
    /// A learner refuses with `FailedPrecondition`, and `Maintenance` reports its permission check with the usual codes.
    has_exact_codes: since V3_6_17;
    /// An unknown sort order or target is refused. 3.5 ignores such an order, and such a target ends the process.
    checks_sort_options: since V3_6_17;
    /// Every request needs a token, and transactions and watches are checked in full (3.5.28).
    guards_all_requests: since V3_5_36;
    /// A token may follow the word `Bearer`.
    takes_bearer_tokens: since V3_5_36;
    /// `AuthStatus` answers without a token.
    has_open_auth_status: since V3_7_4;
    /// A running member that raises an alarm checks no permissions and no quota until the alarm is disarmed.
    alarm_skips_checks: before V3_5_36;
    /// A running member obeys only the alarm that was raised last, and none once any alarm is disarmed.
    obeys_one_alarm: before V3_6_17;
    /// A watch at a negative revision is refused. Before 3.5.24, it made other watchers miss events (etcd-io/etcd 20709).
    refuses_negative_watches: since V3_5_36;
    /// A watcher gets no events and no progress from before its start revision (3.5.22, etcd-io/etcd 20290).
    respects_watch_start: since V3_5_36;
    /// After a restart, the index has a tombstone even if the key's other rows are compacted (3.5.18, etcd-io/etcd 19249).
    restores_tombstones: since V3_5_36;
    /// `Status` writes an alarm without a space at its end, because the protobuf library is another one.
    trims_alarms: since V3_7_4;
    /// `/readyz` fails on a learner (3.5.19).
    has_learner_check: since V3_5_36;
    /// The leader renews a lease that it knows without waiting for committed entries (`FastLeaseKeepAlive`).
    renews_at_once: since V3_7_4;
    /// The puts of a nested transaction count for the quota (3.5.33).
    costs_nested_puts: since V3_5_36;
    /// The role `root` has one permission for all keys, whatever was granted to it.
    shows_root_permission: since V3_6_17;
    /// `/metrics` has `etcd_network_known_peers`.
    counts_known_peers: since V3_6_17;
    /// The JSON gateway is grpc-gateway 1, which words its errors in another way. Our 3.5.16 is Debian's build, which has version 2.
    has_old_gateway: since V3_5_36, before V3_6_17;
}
