//! The sources for each error that refuses a request. The error itself says which part of etcd refuses.

use crate::explain::rule::Cite;
use engine::server::RpcError;

const SERVER: &str = "server/etcdserver/server.go";
const V3_SERVER: &str = "server/etcdserver/v3_server.go";
const APPLY: &str = "server/etcdserver/apply.go";
const KEY: &str = "server/etcdserver/api/v3rpc/key.go";
const LESSOR: &str = "server/lease/lessor.go";
const MEMBER: &str = "server/etcdserver/api/v3rpc/member.go";
const INTERCEPTOR: &str = "server/etcdserver/api/v3rpc/interceptor.go";
const CLUSTER: &str = "server/etcdserver/api/membership/cluster.go";
const AUTH: &str = "server/auth/store.go";
const MVCC: &str = "server/storage/mvcc/kvstore_txn.go";

pub(super) fn cites(error: &RpcError) -> &'static [Cite] {
    use RpcError::*;
    match error {
        EmptyKey | ValueProvided | LeaseProvided => &[Cite::Etcd(KEY, "checkPutRequest")],
        InvalidSortOption | StreamCannotSort | StreamCannotFilter => {
            &[Cite::Etcd(KEY, "checkRangeRequest")]
        }
        KeyNotFound | LeaseNotFound => &[Cite::Etcd(APPLY, "Put")],
        LeaseExist | LeaseTtlTooLarge => &[Cite::Etcd(LESSOR, "Grant")],
        NotPrimary => &[Cite::Etcd(LESSOR, "Renew")],
        TooManyOps => &[Cite::Etcd(KEY, "checkTxnRequest")],
        DuplicateKey => &[Cite::Etcd(KEY, "checkIntervals")],
        Compacted | FutureRev => &[Cite::Etcd(MVCC, "rangeKeys")],
        MessageTooLarge { .. } | NoRangeStream => {
            &[Cite::Etcd("server/etcdserver/api/v3rpc/grpc.go", "Server")]
        }
        RequestTooLarge | TooManyRequests | DeadlineExceeded => {
            &[Cite::Etcd(V3_SERVER, "processInternalRaftRequestOnce")]
        }
        TimeoutWaitAppliedIndex => &[Cite::Etcd(V3_SERVER, "waitAppliedIndex")],
        LeaderChanged => &[Cite::Etcd(V3_SERVER, "requestCurrentIndex")],
        Stopped | Timeout | TimeoutDueToLeaderFail | TimeoutDueToConnectionLost => {
            &[Cite::Etcd(SERVER, "parseProposeCtxErr")]
        }
        ProposalDropped => &[Cite::Raft("raft.go", "stepLeader")],
        NoLeader | NotSupportedForLearner | RefusedByLearner => {
            &[Cite::Etcd(INTERCEPTOR, "newUnaryInterceptor")]
        }
        MemberExist | PeerUrlExist | MemberNotFound | MemberNotLearner | TooManyLearners => {
            &[Cite::Etcd(CLUSTER, "ValidateConfigurationChange")]
        }
        MemberNotEnoughStarted => &[
            Cite::Etcd(CLUSTER, "IsReadyToAddVotingMember"),
            Cite::Etcd(CLUSTER, "IsReadyToRemoveVotingMember"),
        ],
        ClusterUnhealthy => {
            &[Cite::Etcd(SERVER, "mayAddMember"), Cite::Etcd(SERVER, "mayRemoveMember")]
        }
        WrongDowngradeVersionFormat
        | InvalidDowngradeTargetVersion
        | ClusterVersionUnavailable
        | DowngradeInProcess
        | NoInflightDowngrade
        | UnknownMethod => &[Cite::Etcd(V3_SERVER, "Downgrade")],
        MemberBadUrls => &[Cite::Etcd(MEMBER, "MemberAdd")],
        LearnerNotReady => &[Cite::Etcd(SERVER, "isLearnerReady")],
        NotLeader | BadLeaderTransferee | TimeoutLeaderTransfer => {
            &[Cite::Etcd(SERVER, "MoveLeader")]
        }
        NoSpace => &[
            Cite::Etcd("server/etcdserver/api/v3rpc/quota.go", "check"),
            Cite::Etcd(APPLY, "applierV3Capped"),
        ],
        Corrupt => &[Cite::Etcd("server/etcdserver/corrupt.go", "applierV3Corrupt")],
        RootUserNotExist | RootRoleNotExist => &[Cite::Etcd(AUTH, "AuthEnable")],
        UserAlreadyExist | RoleAlreadyExist | RoleEmpty => {
            &[Cite::Etcd(AUTH, "UserAdd"), Cite::Etcd(AUTH, "RoleAdd")]
        }
        UserNotFound | RoleNotFound => &[Cite::Etcd(AUTH, "UserGrantRole")],
        AuthFailed | NoPasswordUser | AuthNotEnabled => &[Cite::Etcd(AUTH, "CheckPassword")],
        PermissionNotGiven => &[Cite::Etcd(AUTH, "RoleGrantPermission")],
        RoleNotGranted | InvalidAuthMgmt => &[Cite::Etcd(AUTH, "UserRevokeRole")],
        PermissionNotGranted => &[Cite::Etcd(AUTH, "RoleRevokePermission")],
        UserEmpty | PermissionDenied | AuthOldRevision => &[Cite::Etcd(AUTH, "isOpPermitted")],
        InvalidAuthToken => &[Cite::Etcd(AUTH, "AuthInfoFromCtx")],
        Unconverted { error } => cites(error),
        NoSpaceLeft => &[Cite::Etcd("server/storage/backend/backend.go", "defrag")],
        NotCapable => &[Cite::Etcd("server/etcdserver/api/capability.go", "IsCapabilityEnabled")],
    }
}
