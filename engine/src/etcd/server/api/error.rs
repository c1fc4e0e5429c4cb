//! Errors that are sent to the client, in the wording of `api/v3rpc/rpctypes/error.go`.
//!
//! # Adding an error of etcd
//!
//! 1. Add its row here.
//! 2. Name its place in etcd's source in `web/model/src/explain/server/refusal.rs`.
//! 3. Write the page's sentence in `web/model/src/text/en/headline/refusal.rs`, and add a test case
//!    to `web/tests/headline/errors.txt`.
//! 4. Add its wording to the table of known messages: see `lab/incident/known.rs`.

use super::validate::MAX_MESSAGE_BYTES;
use crate::base::decisions;

/// The gRPC status codes that etcd uses.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Code {
    Unknown = 2,
    InvalidArgument = 3,
    DeadlineExceeded = 4,
    NotFound = 5,
    PermissionDenied = 7,
    ResourceExhausted = 8,
    FailedPrecondition = 9,
    OutOfRange = 11,
    Unimplemented = 12,
    Unavailable = 14,
    DataLoss = 15,
    Unauthenticated = 16,
}

/// Declares the errors, each with its status code and text.
macro_rules! errors {
    (
        $(#[$attribute:meta])*
        pub enum $name:ident { $(
            $(#[$about:meta])* $variant:ident $({ $($fields:tt)* })? = $code:ident $text:expr
        ),* $(,)? }
    ) => {
        decisions! {
            $(#[$attribute])*
            pub enum $name { $( $(#[$about])* $variant $({ $($fields)* })? = $text ),* }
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
        /// gRPC's own error, from a member that's older than 3.7.
        NoRangeStream = Unimplemented "unknown method RangeStream for service etcdserverpb.KV",
        StreamCannotSort = Unimplemented "RangeStream does not support custom sort orders",
        StreamCannotFilter = Unimplemented "RangeStream does not support revision filters",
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
        WrongDowngradeVersionFormat = InvalidArgument "etcdserver: wrong downgrade target version format",
        InvalidDowngradeTargetVersion = InvalidArgument "etcdserver: invalid downgrade target version",
        ClusterVersionUnavailable = FailedPrecondition "etcdserver: cluster version not found during downgrade",
        DowngradeInProcess = FailedPrecondition "etcdserver: cluster has a downgrade job in progress",
        NoInflightDowngrade = FailedPrecondition "etcdserver: no inflight downgrade job",
        UnknownMethod = Unknown "etcdserver: unknown method",
        MemberBadUrls = InvalidArgument "etcdserver: given member URLs are invalid",
        MemberNotFound = NotFound "etcdserver: member not found",
        MemberNotLearner = FailedPrecondition "etcdserver: can only promote a learner member",
        LearnerNotReady = FailedPrecondition "etcdserver: can only promote a learner member which is in sync with leader",
        TooManyLearners = FailedPrecondition "etcdserver: too many learner members in cluster",
        ClusterUnhealthy = Unavailable "etcdserver: unhealthy cluster",
        NotLeader = FailedPrecondition "etcdserver: not leader",
        BadLeaderTransferee = FailedPrecondition "etcdserver: bad leader transferee",
        /// The same error as the next one, with the code that it has since 3.6.
        RefusedByLearner = FailedPrecondition "etcdserver: rpc not supported for learner",
        /// With `Unavailable`, a client tries the next endpoint.
        NotSupportedForLearner = Unavailable "etcdserver: rpc not supported for learner",
        TimeoutLeaderTransfer = Unknown "etcdserver: request timed out, leader transfer took too long",
        /// The client's deadline has passed (gRPC's own error, `context.DeadlineExceeded`).
        DeadlineExceeded = DeadlineExceeded "context deadline exceeded",
        /// A file couldn't be written because the disk is full.
        NoSpaceLeft = Unknown "write member/snap/db.tmp.1: no space left on device",
        /// The server doesn't support this request.
        NotCapable = FailedPrecondition "etcdserver: not capable",
        /// The database has reached its quota. If the member only noticed that when it applied the write, the write was carried out.
        NoSpace = ResourceExhausted "etcdserver: mvcc: database space exceeded",
        Corrupt = DataLoss "etcdserver: corrupt cluster",
        RootUserNotExist = FailedPrecondition "etcdserver: root user does not exist",
        RootRoleNotExist = FailedPrecondition "etcdserver: root user does not have root role",
        UserAlreadyExist = FailedPrecondition "etcdserver: user name already exists",
        UserEmpty = InvalidArgument "etcdserver: user name is empty",
        UserNotFound = FailedPrecondition "etcdserver: user name not found",
        RoleAlreadyExist = FailedPrecondition "etcdserver: role name already exists",
        RoleNotFound = FailedPrecondition "etcdserver: role name not found",
        RoleEmpty = InvalidArgument "etcdserver: role name is empty",
        AuthFailed = InvalidArgument "etcdserver: authentication failed, invalid user ID or password",
        NoPasswordUser = Unknown "auth: authentication failed, password was given for no password user",
        PermissionNotGiven = InvalidArgument "etcdserver: permission not given",
        PermissionDenied = PermissionDenied "etcdserver: permission denied",
        RoleNotGranted = FailedPrecondition "etcdserver: role is not granted to the user",
        PermissionNotGranted = FailedPrecondition "etcdserver: permission is not granted to the role",
        AuthNotEnabled = FailedPrecondition "etcdserver: authentication is not enabled",
        InvalidAuthToken = Unauthenticated "etcdserver: invalid auth token",
        InvalidAuthMgmt = InvalidArgument "etcdserver: invalid auth management",
        /// Users or roles changed while the request was on its way through the log.
        AuthOldRevision = InvalidArgument "etcdserver: revision of auth store is old",
        /// The service `Maintenance` doesn't convert the errors of its permission check, so clients get them in their inner form.
        Unconverted { error: Box<RpcError> } = Unknown error.inner_text(),
        /// Like `MessageTooLarge`, at a member with another `--max-request-bytes`.
        MessageOverLimit { bytes: u64, limit: u64 } = ResourceExhausted
            format!("grpc: received message larger than max ({bytes} vs. {limit})"),
    }
}

impl std::error::Error for RpcError {}

impl RpcError {
    /// Returns the error as gRPC words it.
    pub(crate) fn with_code(&self) -> String {
        format!("rpc error: code = {:?} desc = {self}", self.code())
    }

    /// Returns the text that the error has inside the server, and in its log. gRPC's layer rewords it (`v3rpc/util.go`).
    pub(crate) fn inner_text(&self) -> String {
        const REWORDED: [(RpcError, &str); 10] = [
            (RpcError::NoSpace, "etcdserver: no space"),
            (RpcError::LeaseNotFound, "lease not found"),
            (RpcError::LeaseExist, "lease already exists"),
            (RpcError::LeaseTtlTooLarge, "too large lease TTL"),
            (RpcError::FutureRev, "mvcc: required revision is a future revision"),
            (RpcError::UserAlreadyExist, "auth: user already exists"),
            (RpcError::UserNotFound, "auth: user not found"),
            (RpcError::RoleAlreadyExist, "auth: role already exists"),
            (RpcError::RoleNotFound, "auth: role not found"),
            (RpcError::AuthOldRevision, "auth: revision in header is old"),
        ];
        match REWORDED.iter().find(|(error, _)| error == self) {
            Some((_, text)) => text.to_string(),
            None if self.is_of_auth() => self.to_string().replace("etcdserver:", "auth:"),
            None => self.to_string(),
        }
    }

    /// Returns true if the error comes from the store of users and roles.
    pub(crate) fn is_of_auth(&self) -> bool {
        use RpcError::*;
        matches!(
            self,
            RootUserNotExist
                | RootRoleNotExist
                | UserAlreadyExist
                | UserEmpty
                | UserNotFound
                | RoleAlreadyExist
                | RoleNotFound
                | RoleEmpty
                | AuthFailed
                | NoPasswordUser
                | PermissionNotGiven
                | PermissionDenied
                | RoleNotGranted
                | PermissionNotGranted
                | AuthNotEnabled
                | InvalidAuthToken
                | InvalidAuthMgmt
                | AuthOldRevision
        )
    }
}
