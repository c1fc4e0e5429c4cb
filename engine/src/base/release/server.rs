//! How the releases start, and how they keep the members and the versions.

differences! {
    /// `member update` leaves a learner a learner. Before 3.5.31 the member list no longer shows it as a learner, although raft still
    /// treats it as one (etcd-io/etcd 21719).
    update_keeps_learner: since V3_5_36;
    /// A member's row in the database follows its changes. In 3.5.16 the row keeps the state from the entry that added the member, so
    /// a promoted learner's row still has `isLearner`.
    rewrites_member_rows: since V3_5_36;
    /// `member add` needs connections to the new majority. Before 3.5.30 it needs them to all voters.
    adds_with_a_majority: since V3_5_36;
    /// `--force-new-cluster` also removes a learner that only the snapshot knows.
    forces_learners_out: since V3_5_36;
    /// A process reads the members from their rows in the database. 3.5 reads them from the v2 store, which it rebuilds from the
    /// snapshot and the log.
    reads_member_rows: since V3_6_17;
    /// The database names the version of its format.
    has_storage_version: since V3_6_17;
    /// Names and the cluster version go through the log as v3 requests, and other v2 requests are refused.
    writes_v3_entries: since V3_6_17;
    /// The leader lowers the cluster version for a downgrade, and members answer requests about one.
    leads_downgrades: since V3_6_17;
    /// The log in memory is cut every 100 entries, and not only at a snapshot.
    cuts_log_often: since V3_6_17;
    /// A member logs that an alarm is raised or disarmed.
    logs_alarms: before V3_6_17;
    /// A process has a v2 store. Without one, it doesn't read `.snap` files, takes raft's configuration from the rows, and drops v2
    /// requests.
    has_v2_store: before V3_7_4;
    /// Raft counts a candidate's own vote before it's on the disk. The engine always waits for the disk, so only the log shows this.
    counts_own_vote_at_once: before V3_6_17;
    /// A member that repeats its question for the read index uses a new ID each time (3.5.28, etcd-io/etcd 20418).
    renumbers_read_index: since V3_5_36;
    /// `--force-new-cluster` first raises the commit index to that of the database (3.5.22).
    forces_after_database: since V3_5_36;
    /// Periodic compaction skips a revision that it has just compacted.
    skips_idle_compaction: since V3_6_17;
    /// `contrib/mixin` has the alert rules of 3.6.
    has_alerts_of_3_6: since V3_6_17;
    /// A `CORRUPT` alarm names the member whose hash differs, if the leader can tell.
    names_corrupt_members: since V3_6_17;
    /// Switches are feature gates, and other flags need no `experimental-` before them.
    has_feature_gates: since V3_6_17;
    /// There are gates for fast renewals and for requests with priority.
    has_gates_of_3_7: since V3_7_4;
    /// A log line names its line of etcd's source. We've only read those numbers off 3.5.16.
    has_known_line_numbers: before V3_5_36;
}
