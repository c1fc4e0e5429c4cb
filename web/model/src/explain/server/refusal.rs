//! The sources for each error that refuses a request. The error itself says which part of etcd refuses.

use engine::etcd::server::RpcError;

/// Returns the name under which `sources.txt` has the error's sources.
pub(super) fn cites(error: &RpcError) -> &'static str {
    use RpcError::*;
    match error {
        EmptyKey | ValueProvided | LeaseProvided => "ErrEmptyKey",
        InvalidSortOption | StreamCannotSort | StreamCannotFilter => "ErrInvalidSortOption",
        KeyNotFound | LeaseNotFound => "ErrKeyNotFound",
        LeaseExist | LeaseTtlTooLarge => "ErrLeaseExist",
        NotPrimary => "ErrNotPrimary",
        TooManyOps => "ErrTooManyOps",
        DuplicateKey => "ErrDuplicateKey",
        Compacted | FutureRev => "ErrCompacted",
        MessageTooLarge { .. } | MessageOverLimit { .. } | NoRangeStream => "ErrMessageTooLarge",
        RequestTooLarge | TooManyRequests | DeadlineExceeded => "ErrRequestTooLarge",
        TimeoutWaitAppliedIndex => "ErrTimeoutWaitAppliedIndex",
        LeaderChanged => "ErrLeaderChanged",
        Stopped | Timeout | TimeoutDueToLeaderFail | TimeoutDueToConnectionLost => "ErrStopped",
        ProposalDropped => "ErrProposalDropped",
        NoLeader | NotSupportedForLearner | RefusedByLearner => "ErrNoLeader",
        MemberExist | PeerUrlExist | MemberNotFound | MemberNotLearner | TooManyLearners => {
            "ErrMemberExist"
        }
        MemberNotEnoughStarted => "ErrMemberNotEnoughStarted",
        ClusterUnhealthy => "ErrClusterUnhealthy",
        WrongDowngradeVersionFormat
        | InvalidDowngradeTargetVersion
        | ClusterVersionUnavailable
        | DowngradeInProcess
        | NoInflightDowngrade
        | UnknownMethod => "ErrWrongDowngradeVersionFormat",
        MemberBadUrls => "ErrMemberBadUrls",
        LearnerNotReady => "ErrLearnerNotReady",
        NotLeader | BadLeaderTransferee | TimeoutLeaderTransfer => "ErrNotLeader",
        NoSpace => "ErrNoSpace",
        Corrupt => "ErrCorrupt",
        RootUserNotExist | RootRoleNotExist => "ErrRootUserNotExist",
        UserAlreadyExist | RoleAlreadyExist | RoleEmpty => "ErrUserAlreadyExist",
        UserNotFound | RoleNotFound => "ErrUserNotFound",
        AuthFailed | NoPasswordUser | AuthNotEnabled => "ErrAuthFailed",
        PermissionNotGiven => "ErrPermissionNotGiven",
        RoleNotGranted | InvalidAuthMgmt => "ErrRoleNotGranted",
        PermissionNotGranted => "ErrPermissionNotGranted",
        UserEmpty | PermissionDenied | AuthOldRevision => "ErrUserEmpty",
        InvalidAuthToken => "ErrInvalidAuthToken",
        Unconverted { error } => cites(error),
        NoSpaceLeft => "ErrNoSpaceLeft",
        NotCapable => "ErrNotCapable",
    }
}
