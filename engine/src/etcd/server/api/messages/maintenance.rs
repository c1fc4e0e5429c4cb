//! The requests to a single member and those about alarms, with their responses: the service `Maintenance`.

use super::ResponseHeader;
use crate::base::{Bytes, Index, NodeId, Term, encoding::message::messages};

messages! {
    /// Asks the leader to transfer the leadership to another member.
    pub struct MoveLeaderRequest {
        1 "targetID" target_id: NodeId,
    }

    /// The target member is now the leader.
    pub struct MoveLeaderResponse {
        1 header: ResponseHeader,
    }

    /// Asks for a member's status.
    pub struct StatusRequest {}

    /// The status of one member.
    pub struct StatusResponse {
        1 header: ResponseHeader,
        /// The version of the server.
        2 version: String,
        /// The size of the backend's file in bytes, including free pages.
        3 "dbSize" db_size: i64,
        /// The leader, as far as this member knows; 0 if there's none.
        4 leader: NodeId,
        /// The commit index.
        5 "raftIndex" raft_index: Index,
        6 "raftTerm" raft_term: Term,
        7 "raftAppliedIndex" raft_applied_index: Index,
        /// The member's current problems: no leader, alarms.
        8 errors: Vec<String>,
        /// The part of the backend's file that is in use, in bytes.
        9 "dbSizeInUse" db_size_in_use: i64,
        10 "isLearner" is_learner: bool,
        /// The version of the database's format. This and the next two fields are there since 3.6.
        11 "storageVersion" storage_version: String,
        12 "dbSizeQuota" db_size_quota: i64,
        13 "downgradeInfo" downgrade_info: Option<DowngradeInfo>,
    }

    /// The state of a downgrade.
    pub struct DowngradeInfo {
        1 enabled: bool,
        2 "targetVersion" target_version: String,
    }

    /// Checks, begins or cancels a downgrade of the cluster.
    pub struct DowngradeRequest {
        1 action: i32 = ["VALIDATE" "ENABLE" "CANCEL"],
        /// The version to go back to, such as `3.6` or `3.6.0`.
        2 version: String,
    }

    /// The downgrade is possible, has begun or is cancelled.
    pub struct DowngradeResponse {
        1 header: ResponseHeader,
        /// The cluster version.
        2 version: String,
    }

    /// Asks for a hash of a member's keys.
    pub struct HashKVRequest {
        /// Include revisions up to this one; 0 or less means all.
        1 revision: i64,
    }

    /// A hash of a member's keys.
    pub struct HashKVResponse {
        1 header: ResponseHeader,
        2 hash: u32,
        /// The revision of the last compaction; −1 if there was none.
        3 compact_revision: i64,
        /// The revision up to which the keys were hashed. Since 3.6.
        4 hash_revision: i64,
    }

    /// Rewrites a member's database without free pages.
    pub struct DefragmentRequest {}

    /// The database was defragmented.
    pub struct DefragmentResponse {
        1 header: ResponseHeader,
    }

    /// Requests a member's whole database.
    pub struct SnapshotRequest {}

    /// A member's database. Etcd sends it in parts of 32 KiB, but here it's sent as a whole.
    pub struct SnapshotResponse {
        1 header: ResponseHeader,
        /// The file, followed by its SHA-256 hash.
        3 blob: Bytes,
        /// The storage version of the database. Since 3.6.
        4 version: String,
    }

    /// Lists, raises or clears alarms. It always goes through the log, so an answer proves that there's a quorum.
    pub struct AlarmRequest {
        1 action: i32 = ["GET" "ACTIVATE" "DEACTIVATE"],
        2 "memberID" member_id: NodeId,
        3 alarm: i32 = ["NONE" "NOSPACE" "CORRUPT"],
    }

    /// An alarm, and the member that raised it.
    pub struct AlarmMember {
        1 "memberID" member_id: NodeId,
        2 alarm: i32 = ["NONE" "NOSPACE" "CORRUPT"],
    }

    /// The alarms that were listed, raised or cleared.
    pub struct AlarmResponse {
        1 header: ResponseHeader,
        2 alarms: Vec<AlarmMember>,
    }

    /// Asks for a hash of a member's whole database.
    pub struct HashRequest {}

    /// A hash of a member's whole database.
    pub struct HashResponse {
        1 header: ResponseHeader,
        2 hash: u32,
    }

    /// An HTTP request that asks whether a member is healthy.
    pub struct HealthRequest {
        /// The path with its query, such as `/readyz?verbose`.
        1 path: String,
        2 method: String,
        /// True if the request came to the port where the other members reach this one.
        3 at_peer_port: bool,
    }

    /// The answer to an HTTP request.
    pub struct HealthResponse {
        1 header: ResponseHeader,
        2 status: u32,
        3 body: String,
    }
}
