//! How the releases start, and how they keep the members and the versions.

differences! {
    /// `member update` leaves a learner a learner. Before 3.5.31 the member list no longer shows it as a learner, although raft still
    /// treats it as one (etcd-io/etcd 21719).
    update_keeps_learner: since V3_5_36;
    /// A member's row in the database follows its changes. In 3.5.16 the row keeps the state from the entry that added the member, so
    /// a promoted learner's row still has `isLearner`.
    rewrites_member_rows: since V3_5_36;
    /// The database names the version of its format.
    has_storage_version: since V3_6_17;
}
