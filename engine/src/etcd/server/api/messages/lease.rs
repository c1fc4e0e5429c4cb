//! The requests about leases, with their responses: the service `Lease`.

use super::ResponseHeader;
use crate::{
    base::{Bytes, encoding::message::messages},
    etcd::lease::{Checkpoint, LeaseId},
};

messages! {
    /// Creates a lease.
    pub struct LeaseGrantRequest {
        /// In seconds.
        1 "TTL" ttl: i64,
        /// With 0, the member chooses the ID.
        2 "ID" id: LeaseId,
    }

    /// A lease was granted.
    pub struct LeaseGrantResponse {
        1 header: ResponseHeader,
        2 "ID" id: LeaseId,
        /// In seconds. May be more than the client asked for.
        3 "TTL" ttl: i64,
    }

    /// Ends a lease and deletes its keys.
    pub struct LeaseRevokeRequest {
        1 "ID" id: LeaseId,
    }

    /// A lease was revoked.
    pub struct LeaseRevokeResponse {
        1 header: ResponseHeader,
    }

    /// Renews a lease for its full TTL.
    pub struct LeaseKeepAliveRequest {
        1 "ID" id: LeaseId,
        /// End the stream if the member has no leader (gRPC metadata `hasleader`).
        0 require_leader: bool,
    }

    /// A lease was renewed.
    pub struct LeaseKeepAliveResponse {
        1 header: ResponseHeader,
        2 "ID" id: LeaseId,
        /// In seconds; 0 if the lease no longer exists.
        3 "TTL" ttl: i64,
    }

    /// Asks how much time a lease has left, and which keys are attached to it.
    pub struct LeaseTimeToLiveRequest {
        1 "ID" id: LeaseId,
        2 keys: bool,
    }

    /// The remaining time of a lease.
    pub struct LeaseTimeToLiveResponse {
        1 header: ResponseHeader,
        2 "ID" id: LeaseId,
        /// The remaining time in whole seconds; −1 if the lease doesn't exist.
        3 "TTL" ttl: i64,
        4 "grantedTTL" granted_ttl: i64,
        5 keys: Vec<Bytes>,
    }

    /// Lists all leases.
    pub struct LeaseLeasesRequest {}

    /// All leases that this member knows.
    pub struct LeaseLeasesResponse {
        1 header: ResponseHeader,
        2 leases: Vec<LeaseStatus>,
    }

    /// Records the remaining time of some leases.
    pub struct LeaseCheckpointRequest {
        1 checkpoints: Vec<Checkpoint>,
    }

    /// The remaining time of some leases was recorded in the log.
    pub struct LeaseCheckpointResponse {
        1 header: ResponseHeader,
    }

    /// One lease in the list.
    pub struct LeaseStatus {
        1 "ID" id: LeaseId,
    }
}
