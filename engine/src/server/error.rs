//! Errors that are sent to the client, in the wording of `api/v3rpc/rpctypes/error.go`.

use super::validate::MAX_MESSAGE_BYTES;
use crate::base::decisions;

/// The gRPC status codes that etcd uses.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Code {
    Unknown = 2,
    InvalidArgument = 3,
    DeadlineExceeded = 4,
    NotFound = 5,
    ResourceExhausted = 8,
    FailedPrecondition = 9,
    OutOfRange = 11,
    Unavailable = 14,
}

/// Declares the errors, each with its status code and text.
macro_rules! errors {
    (
        $(#[$attribute:meta])*
        pub enum $name:ident { $(
            $(#[$about:meta])* $variant:ident $({ $($fields:tt)* })? = $code:ident $said:expr
        ),* $(,)? }
    ) => {
        decisions! {
            $(#[$attribute])*
            pub enum $name { $( $(#[$about])* $variant $({ $($fields)* })? = $said ),* }
        }

        impl $name {
            /// Returns the gRPC status code.
            pub fn code(&self) -> Code {
                match self { $( $name::$variant { .. } => Code::$code ),* }
            }
        }
    };
}

errors! {
    /// A refused or failed request. `Display` is etcd's text.
    #[derive(Clone, PartialEq, Eq, Hash, Debug)]
    pub enum RpcError {
        /// gRPC's own error. The request isn't even read.
        MessageTooLarge { bytes: u64 } = ResourceExhausted
            format!("grpc: received message larger than max ({bytes} vs. {MAX_MESSAGE_BYTES})"),
        EmptyKey = InvalidArgument "etcdserver: key is not provided",
        KeyNotFound = InvalidArgument "etcdserver: key not found",
        ValueProvided = InvalidArgument "etcdserver: value is provided",
        LeaseProvided = InvalidArgument "etcdserver: lease is provided",
        LeaseNotFound = NotFound "etcdserver: requested lease not found",
        LeaseExist = FailedPrecondition "etcdserver: lease already exists",
        LeaseTtlTooLarge = OutOfRange "etcdserver: too large lease TTL",
        /// The lessor that was asked about a lease doesn't keep its time (`lease.ErrNotPrimary`, which `rpctypes` doesn't know).
        NotPrimary = Unknown "not a primary lessor",
        TooManyOps = InvalidArgument "etcdserver: too many operations in txn request",
        DuplicateKey = InvalidArgument "etcdserver: duplicate key given in txn request",
        InvalidSortOption = InvalidArgument "etcdserver: invalid sort option",
        Compacted = OutOfRange "etcdserver: mvcc: required revision has been compacted",
        FutureRev = OutOfRange "etcdserver: mvcc: required revision is a future revision",
        RequestTooLarge = InvalidArgument "etcdserver: request is too large",
        TooManyRequests = Unknown "etcdserver: too many requests",
        NoLeader = Unavailable "etcdserver: no leader",
        LeaderChanged = Unavailable "etcdserver: leader changed",
        Stopped = Unavailable "etcdserver: server stopped",
        ProposalDropped = Unknown "raft proposal dropped",
        Timeout = Unavailable "etcdserver: request timed out",
        TimeoutDueToLeaderFail = Unavailable "etcdserver: request timed out, possibly due to previous leader failure",
        TimeoutDueToConnectionLost = Unavailable "etcdserver: request timed out, possibly due to connection lost",
        /// The member is more than a second behind in applying entries.
        TimeoutWaitAppliedIndex = Unavailable "etcdserver: request timed out, waiting for the applied index took too long",
        MemberExist = FailedPrecondition "etcdserver: member ID already exist",
        PeerUrlExist = FailedPrecondition "etcdserver: Peer URLs already exists",
        MemberNotEnoughStarted = Unknown "etcdserver: re-configuration failed due to not enough started members",
        MemberBadUrls = InvalidArgument "etcdserver: given member URLs are invalid",
        MemberNotFound = NotFound "etcdserver: member not found",
        MemberNotLearner = FailedPrecondition "etcdserver: can only promote a learner member",
        LearnerNotReady = FailedPrecondition "etcdserver: can only promote a learner member which is in sync with leader",
        TooManyLearners = FailedPrecondition "etcdserver: too many learner members in cluster",
        ClusterUnhealthy = Unavailable "etcdserver: unhealthy cluster",
        NotLeader = FailedPrecondition "etcdserver: not leader",
        BadLeaderTransferee = FailedPrecondition "etcdserver: bad leader transferee",
        /// 3.6 returns `FailedPrecondition`. With `Unavailable`, a client tries the next endpoint.
        NotSupportedForLearner = Unavailable "etcdserver: rpc not supported for learner",
        TimeoutLeaderTransfer = Unknown "etcdserver: request timed out, leader transfer took too long",
        /// The client's deadline has passed (gRPC's own error, `context.DeadlineExceeded`).
        DeadlineExceeded = DeadlineExceeded "context deadline exceeded",
        /// A file couldn't be written because the disk is full.
        NoSpaceLeft = Unknown "write member/snap/db.tmp.1: no space left on device",
        /// The server doesn't support this request.
        NotCapable = FailedPrecondition "etcdserver: not capable",
    }
}

impl std::error::Error for RpcError {}
