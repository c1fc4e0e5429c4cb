//! All requests that etcd accepts. Each has one row: its messages, its `Service`, `Who` may send
//! it, its names, whether clients repeat it, and its field in a log entry.
//!
//! Requests that go through the log are applied in [`apply`](crate::etcd::server::apply). All
//! others are answered by the member that receives them: `EtcdServer::dispatch`.
//!
//! # Adding a request
//!
//! 1. Declare its messages in [`messages`](super::messages), and add its row here.
//! 2. Write what it does in `etcd/server/apply/`, or in `etcd/server/v3_server.rs` if it skips the
//!    log.
//! 3. Add its command, as `etcd/etcdctl/commands/mod.rs` describes.

use super::messages::*;
use crate::{
    base::encoding::{
        message::{self, Message},
        wire::WireError,
    },
    etcd::server::{TxnRequest, TxnResponse, auth::Who},
};

/// The properties of one kind of request.
struct Rpc {
    name: &'static str,
    service: Service,
    /// One word for the request.
    verb: &'static str,
    /// The etcdctl command that sends it. A row names the command only if it isn't the verb.
    command: &'static str,
    retry: Retry,
    /// The number and name of its field in `InternalRaftRequest`.
    field: Option<(u32, &'static str)>,
}

/// The gRPC services of `rpc.proto`.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Service {
    KV,
    Watch,
    Lease,
    Cluster,
    Maintenance,
    Auth,
}

/// The one method that shares its request with another.
const RANGE_STREAM: &str = "RangeStream";

/// What clientv3 does after a temporary error (`client/v3/retry.go`).
#[derive(PartialEq)]
enum Retry {
    /// It sends the request again (`repeatable`).
    Again,
    /// It doesn't send the request again, because the first one may have taken effect.
    Once,
}

macro_rules! rpcs {
    (@command $verb:literal) => { $verb };
    (@command $verb:literal $command:literal) => { $command };
    (@field) => { None };
    (@field $number:literal $field:literal) => { Some(($number, $field)) };
    ($(
        $(#[$group_doc:meta])*
        $group:ident { $(
            $(#[$doc:meta])*
            $name:ident($request:ident) -> $response:ident, $service:ident $who:ident $(($message:ident))?,
            $verb:literal $(= $command:literal)? $retry:ident $($number:literal $field:literal)?;
        )* }
    )*) => {
        /// One call of etcd's gRPC services.
        #[derive(Clone, PartialEq, Eq, Hash, Debug)]
        pub enum Request {
            $($( $(#[$doc])* $name($request), )*)*
        }

        /// The response to the [`Request`] of the same name.
        #[derive(Clone, PartialEq, Eq, Hash, Debug)]
        pub enum Response {
            $($( $(#[$doc])* $name($response), )*)*
        }

        impl Request {
            const fn rpc(&self) -> Rpc {
                match self {
                    $($( Request::$name(_) => Rpc {
                        name: stringify!($request),
                        service: Service::$service,
                        verb: $verb,
                        command: rpcs!(@command $verb $($command)?),
                        retry: Retry::$retry,
                        field: rpcs!(@field $($number $field)?),
                    }, )*)*
                }
            }

            /// Returns who may send the request while authentication is on.
            pub(crate) fn who(&self) -> Who<'_> {
                match self {
                    $($( Request::$name { $(0: $message,)? .. } => Who::$who $(($message))?, )*)*
                }
            }

            /// Returns the request's message.
            pub fn message(&self) -> &dyn Message {
                match self {
                    $($( Request::$name(message) => message, )*)*
                }
            }

            /// Returns the request's message, so that it can be filled in.
            pub fn message_mut(&mut self) -> &mut dyn Message {
                match self {
                    $($( Request::$name(message) => message, )*)*
                }
            }

            /// Returns an empty request of every kind.
            pub fn all() -> Vec<Request> {
                vec![$($( Request::$name($request::default()), )*)*]
            }

            /// Reads the request that has this field number in `InternalRaftRequest`. `read` fills in its message.
            pub(super) fn of_field(
                number: u32,
                read: impl FnOnce(&'static str, &mut dyn Message) -> Result<(), WireError>,
            ) -> Result<Option<Request>, WireError> {
                match number {
                    $($($( $number => {
                        let mut message = $request::default();
                        read($field, &mut message)?;
                        Ok(Some(Request::$name(message)))
                    } )?)*)*
                    _ => Ok(None),
                }
            }
        }

        impl Response {
            /// Returns the response header.
            pub fn header(&self) -> &ResponseHeader {
                match self {
                    $($( Response::$name(message) => &message.header, )*)*
                }
            }

            /// Returns the response header, so that it can be filled in.
            pub fn header_mut(&mut self) -> &mut ResponseHeader {
                match self {
                    $($( Response::$name(message) => &mut message.header, )*)*
                }
            }

            /// Returns the name of the message in `rpc.proto`.
            pub fn name(&self) -> &'static str {
                match self {
                    $($( Response::$name(_) => stringify!($response), )*)*
                }
            }

            /// Returns the response's message.
            pub fn message(&self) -> &dyn Message {
                match self {
                    $($( Response::$name(message) => message, )*)*
                }
            }
        }

        impl Method {
            /// Returns `None` for the default value, which is no method.
            fn service(self) -> Option<Service> {
                match self.0 {
                    $($( stringify!($request) => Some(Service::$service), )*)*
                    RANGE_STREAM => Some(Service::KV),
                    _ => None,
                }
            }
        }

        $(
            $(#[$group_doc])*
            macro_rules! $group { () => { $( Request::$name(_) )|* }; }
            pub(crate) use $group;
        )*
    };
}

rpcs! {
    /// A pattern that matches every request that goes through the log.
    logged {
        /// `KV.Range`. Only goes through the log if the read mode says so.
        Range(RangeRequest) -> RangeResponse, KV Reader(get), "get" Again 3 "range";
        /// `KV.Put`
        Put(PutRequest) -> PutResponse, KV Writer(put), "put" Once 4 "put";
        /// `KV.DeleteRange`
        DeleteRange(DeleteRangeRequest) -> DeleteRangeResponse,
            KV Deleter(delete), "del" Once 5 "delete_range";
        /// `KV.Txn`
        Txn(TxnRequest) -> TxnResponse, KV Transactor(txn), "txn" Once 6 "txn";
        /// `KV.Compact`
        Compact(CompactionRequest) -> CompactionResponse,
            KV GuardedRoot, "compact" = "compaction" Once 7 "compaction";
        /// `Lease.LeaseGrant`
        LeaseGrant(LeaseGrantRequest) -> LeaseGrantResponse,
            Lease GuardedUser, "grant" = "lease grant" Again 8 "lease_grant";
        /// `Lease.LeaseRevoke`
        LeaseRevoke(LeaseRevokeRequest) -> LeaseRevokeResponse,
            Lease Revoker(revoke), "revoke" = "lease revoke" Again 9 "lease_revoke";
        /// `Maintenance.Alarm`
        Alarm(AlarmRequest) -> AlarmResponse,
            Maintenance RootToChange(alarm), "alarms" = "alarm list" Again 10 "alarm";
        /// The leader's record of the remaining time of long leases. Clients never send this request, and its response isn't
        /// used.
        LeaseCheckpoint(LeaseCheckpointRequest) -> LeaseCheckpointResponse,
            Lease GuardedUser, "checkpoint" = "lease" Once 11 "lease_checkpoint";
        /// `Auth.AuthEnable`
        AuthEnable(AuthEnableRequest) -> AuthEnableResponse,
            Auth RootWhenApplied, "auth" = "auth enable" Once 1000 "auth_enable";
        /// `Auth.AuthDisable`
        AuthDisable(AuthDisableRequest) -> AuthDisableResponse,
            Auth RootWhenApplied, "auth" = "auth disable" Once 1011 "auth_disable";
        /// `Auth.Authenticate`
        Authenticate(AuthenticateRequest) -> AuthenticateResponse,
            Auth Anyone, "login" Once 1012 "authenticate";
        /// `Auth.AuthStatus`
        AuthStatus(AuthStatusRequest) -> AuthStatusResponse,
            Auth RootUnlessOpen, "auth" = "auth status" Once 1013 "auth_status";
        /// `Auth.UserAdd`
        AuthUserAdd(AuthUserAddRequest) -> AuthUserAddResponse,
            Auth RootWhenApplied, "user" = "user add" Once 1100 "auth_user_add";
        /// `Auth.UserDelete`
        AuthUserDelete(AuthUserDeleteRequest) -> AuthUserDeleteResponse,
            Auth RootWhenApplied, "user" = "user delete" Once 1101 "auth_user_delete";
        /// `Auth.UserGet`
        AuthUserGet(AuthUserGetRequest) -> AuthUserGetResponse,
            Auth RootOrUser(get), "user" = "user get" Again 1102 "auth_user_get";
        /// `Auth.UserChangePassword`
        AuthUserChangePassword(AuthUserChangePasswordRequest) -> AuthUserChangePasswordResponse,
            Auth RootWhenApplied, "user" = "user passwd" Once 1103 "auth_user_change_password";
        /// `Auth.UserGrantRole`
        AuthUserGrantRole(AuthUserGrantRoleRequest) -> AuthUserGrantRoleResponse,
            Auth RootWhenApplied, "user" = "user grant-role" Once 1104 "auth_user_grant_role";
        /// `Auth.UserRevokeRole`
        AuthUserRevokeRole(AuthUserRevokeRoleRequest) -> AuthUserRevokeRoleResponse,
            Auth RootWhenApplied, "user" = "user revoke-role" Once 1105 "auth_user_revoke_role";
        /// `Auth.UserList`
        AuthUserList(AuthUserListRequest) -> AuthUserListResponse,
            Auth RootWhenApplied, "users" = "user list" Again 1106 "auth_user_list";
        /// `Auth.RoleList`
        AuthRoleList(AuthRoleListRequest) -> AuthRoleListResponse,
            Auth RootWhenApplied, "roles" = "role list" Again 1107 "auth_role_list";
        /// `Auth.RoleAdd`
        AuthRoleAdd(AuthRoleAddRequest) -> AuthRoleAddResponse,
            Auth RootWhenApplied, "role" = "role add" Once 1200 "auth_role_add";
        /// `Auth.RoleDelete`
        AuthRoleDelete(AuthRoleDeleteRequest) -> AuthRoleDeleteResponse,
            Auth RootWhenApplied, "role" = "role delete" Once 1201 "auth_role_delete";
        /// `Auth.RoleGet`
        AuthRoleGet(AuthRoleGetRequest) -> AuthRoleGetResponse,
            Auth RootOrRole(get), "role" = "role get" Again 1202 "auth_role_get";
        /// `Auth.RoleGrantPermission`
        AuthRoleGrantPermission(AuthRoleGrantPermissionRequest) -> AuthRoleGrantPermissionResponse,
            Auth RootWhenApplied, "role" = "role grant-permission" Once 1203 "auth_role_grant_permission";
        /// `Auth.RoleRevokePermission`
        AuthRoleRevokePermission(AuthRoleRevokePermissionRequest) -> AuthRoleRevokePermissionResponse,
            Auth RootWhenApplied, "role" = "role revoke-permission" Once 1204 "auth_role_revoke_permission";
    }
    /// A pattern that matches every request that is answered by the member that receives it.
    served {
        /// `Cluster.MemberAdd`
        MemberAdd(MemberAddRequest) -> MemberAddResponse, Cluster Root, "add" = "member add" Once;
        /// `Cluster.MemberRemove`
        MemberRemove(MemberRemoveRequest) -> MemberRemoveResponse,
            Cluster Root, "remove" = "member remove" Once;
        /// `Cluster.MemberUpdate`
        MemberUpdate(MemberUpdateRequest) -> MemberUpdateResponse,
            Cluster Root, "update" = "member update" Once;
        /// `Cluster.MemberPromote`
        MemberPromote(MemberPromoteRequest) -> MemberPromoteResponse,
            Cluster Root, "promote" = "member promote" Once;
        /// `Cluster.MemberList`
        MemberList(MemberListRequest) -> MemberListResponse,
            Cluster GuardedUser, "members" = "member list" Again;
        /// `Maintenance.MoveLeader`
        MoveLeader(MoveLeaderRequest) -> MoveLeaderResponse,
            Maintenance GuardedRoot, "move-leader" Again;
        /// `Maintenance.Status`
        Status(StatusRequest) -> StatusResponse,
            Maintenance GuardedUser, "status" = "endpoint status" Again;
        /// `Maintenance.Hash`
        Hash(HashRequest) -> HashResponse, Maintenance Root, "hash" Again;
        /// `Maintenance.Downgrade`
        Downgrade(DowngradeRequest) -> DowngradeResponse,
            Maintenance GuardedRoot, "downgrade" = "downgrade validate" Again;
        /// Not gRPC, but HTTP: `/health`, `/livez`, `/readyz` and `/version`.
        Health(HealthRequest) -> HealthResponse, Maintenance Anyone, "health" Once;
        /// `Maintenance.HashKV`
        HashKV(HashKVRequest) -> HashKVResponse,
            Maintenance Root, "hashkv" = "endpoint hashkv" Again;
        /// `Maintenance.Defragment`
        Defragment(DefragmentRequest) -> DefragmentResponse, Maintenance Root, "defrag" Once;
        /// `Maintenance.Snapshot`
        Snapshot(SnapshotRequest) -> SnapshotResponse,
            Maintenance Root, "snapshot" = "snapshot save" Again;
        /// `Lease.LeaseKeepAlive`: one message of its stream.
        LeaseKeepAlive(LeaseKeepAliveRequest) -> LeaseKeepAliveResponse,
            Lease Renewer(renewal), "keep-alive" = "lease keep-alive" Again;
        /// `Lease.LeaseTimeToLive`
        LeaseTimeToLive(LeaseTimeToLiveRequest) -> LeaseTimeToLiveResponse,
            Lease LeaseReader(lease), "timetolive" = "lease timetolive" Again;
        /// `Lease.LeaseLeases`
        LeaseLeases(LeaseLeasesRequest) -> LeaseLeasesResponse,
            Lease ReaderOfAllLeases, "leases" = "lease list" Again;
        /// `Watch.Watch`: messages of its stream.
        Watch(WatchRequest) -> WatchResponse, Watch Watcher, "watch" Again;
    }
}

impl Request {
    /// Returns the name of the message in `rpc.proto`.
    pub fn name(&self) -> &'static str {
        self.rpc().name
    }

    /// Returns the gRPC service that takes the request.
    pub(crate) fn service(&self) -> Service {
        self.rpc().service
    }

    /// Returns the gRPC method that takes the request.
    pub fn method(&self) -> Method {
        Method(if self.is_range_stream() { RANGE_STREAM } else { self.name() })
    }

    /// Returns true if the request is a call of `KV.RangeStream`.
    pub(crate) fn is_range_stream(&self) -> bool {
        matches!(self, Request::Range(range) if range.stream)
    }

    /// Returns a one-word name for the request.
    pub fn verb(&self) -> &'static str {
        self.rpc().verb
    }

    /// Returns the name of the etcdctl command that sends the request.
    pub fn command(&self) -> &'static str {
        match self {
            Request::Alarm(AlarmRequest { action: AlarmRequest::ACTIVATE, .. }) => "alarm raise",
            Request::Alarm(AlarmRequest { action: AlarmRequest::DEACTIVATE, .. }) => "alarm disarm",
            Request::Downgrade(DowngradeRequest { action: 1, .. }) => "downgrade enable",
            Request::Downgrade(DowngradeRequest { action: 2, .. }) => "downgrade cancel",
            #[allow(unreachable_patterns, reason = "some alarms have arms of their own")]
            logged!() | served!() => self.rpc().command,
        }
    }

    /// Returns the request that this command of etcdctl sends, with texts as its first fields. Returns `None` if there's no such
    /// request, or if a field isn't a text.
    pub(crate) fn of_command(command: &str, texts: &[&[u8]]) -> Option<Request> {
        let mut request =
            Request::all().into_iter().find(|request| request.command() == command)?;
        message::fill(request.message_mut(), texts)?;
        Some(request)
    }

    /// Returns the number and name of the field in `InternalRaftRequest`, or `None` if the request never goes through the log.
    pub(crate) fn field(&self) -> Option<(u32, &'static str)> {
        self.rpc().field
    }

    /// Returns true if clientv3 sends the request again after a temporary error.
    pub fn is_repeatable(&self) -> bool {
        self.rpc().retry == Retry::Again
    }

    /// Returns true if applying the request changes nothing (etcd `noSideEffect`). Then only the member that received the request
    /// applies it.
    pub(crate) fn has_no_side_effect(&self) -> bool {
        matches!(self, Request::Range(_))
    }

    /// Returns true if only the leader can answer. Other members ask every new leader until the answer is final.
    pub(crate) fn is_for_leader(&self) -> bool {
        use Request::*;
        matches!(self, LeaseKeepAlive(_) | LeaseTimeToLive(_) | MemberPromote(_))
    }

    /// Returns true if the responses come on a stream, which stays open until one side ends it.
    pub fn is_stream(&self) -> bool {
        matches!(self, Request::Watch(_) | Request::LeaseKeepAlive(_))
    }
}

/// A gRPC method, known by the name of its request.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Method(&'static str);

impl Method {
    /// Returns the names of the service and of the method, such as `KV` and `Put`.
    pub fn names(self) -> (&'static str, &'static str) {
        let name = self.0.trim_end_matches("Request");
        match self.service() {
            Some(Service::KV) => ("KV", if name == "Compaction" { "Compact" } else { name }),
            Some(Service::Watch) => ("Watch", name),
            Some(Service::Lease) => ("Lease", name),
            Some(Service::Cluster) => ("Cluster", name),
            Some(Service::Auth) if name.starts_with("AuthUser") || name.starts_with("AuthRole") => {
                ("Auth", &name[4..])
            }
            Some(Service::Auth) => ("Auth", name),
            Some(Service::Maintenance) | None => ("Maintenance", name),
        }
    }
}

impl std::fmt::Display for Method {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let (service, method) = self.names();
        write!(f, "/etcdserverpb.{service}/{method}")
    }
}

impl Response {
    /// Returns true if the response comes on a stream, which stays open afterwards.
    pub(crate) fn is_streamed(&self) -> bool {
        matches!(self, Response::Watch(_) | Response::LeaseKeepAlive(_))
    }
}
