//! All requests that etcd accepts. Each has one row with its messages, its names and the way it takes.
//!
//! To add a request, write its messages in [`messages`](super::messages), and add a row here. Requests that go through the log
//! are applied in [`apply`](crate::etcd::server::apply). All others are answered by the member that receives them: `EtcdServer::dispatch`.

use super::messages::*;
use crate::{
    base::encoding::{
        message::{self, Message},
        wire::WireError,
    },
    etcd::server::apply::txn::{TxnRequest, TxnResponse},
};

/// The properties of one kind of request.
struct Rpc {
    name: &'static str,
    /// One word for the request.
    verb: &'static str,
    /// The etcdctl command that sends it. A row names the command only if it isn't the verb.
    command: &'static str,
    retry: Retry,
    /// The number and name of its field in `InternalRaftRequest`.
    field: Option<(u32, &'static str)>,
}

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
    (
        logged { $(
            $(#[$doc:meta])*
            $name:ident($request:ident) -> $response:ident,
                $verb:literal $(= $command:literal)? $retry:ident
                $number:literal $field:literal;
        )* }
        served { $(
            $(#[$served_doc:meta])*
            $served:ident($served_request:ident) -> $served_response:ident,
                $served_verb:literal $(= $served_command:literal)? $served_retry:ident;
        )* }
    ) => {
        /// One call of etcd's gRPC services.
        #[derive(Clone, PartialEq, Eq, Hash, Debug)]
        pub enum Request {
            $( $(#[$doc])* $name($request), )*
            $( $(#[$served_doc])* $served($served_request), )*
        }

        /// The response to the [`Request`] of the same name.
        #[derive(Clone, PartialEq, Eq, Hash, Debug)]
        pub enum Response {
            $( $(#[$doc])* $name($response), )*
            $( $(#[$served_doc])* $served($served_response), )*
        }

        impl Request {
            const fn rpc(&self) -> Rpc {
                match self {
                    $( Request::$name(_) => Rpc {
                        name: stringify!($request),
                        verb: $verb,
                        command: rpcs!(@command $verb $($command)?),
                        retry: Retry::$retry,
                        field: Some(($number, $field)),
                    }, )*
                    $( Request::$served(_) => Rpc {
                        name: stringify!($served_request),
                        verb: $served_verb,
                        command: rpcs!(@command $served_verb $($served_command)?),
                        retry: Retry::$served_retry,
                        field: None,
                    }, )*
                }
            }

            /// Returns the request's message.
            pub fn message(&self) -> &dyn Message {
                match self {
                    $( Request::$name(message) => message, )*
                    $( Request::$served(message) => message, )*
                }
            }

            /// Returns the request's message, so that it can be filled in.
            pub fn message_mut(&mut self) -> &mut dyn Message {
                match self {
                    $( Request::$name(message) => message, )*
                    $( Request::$served(message) => message, )*
                }
            }

            /// Returns an empty request of every kind.
            pub fn all() -> Vec<Request> {
                vec![
                    $( Request::$name($request::default()), )*
                    $( Request::$served($served_request::default()), )*
                ]
            }

            /// Reads the request that has this field number in `InternalRaftRequest`. `read` fills in its message.
            pub(super) fn of_field(
                number: u32,
                read: impl FnOnce(&'static str, &mut dyn Message) -> Result<(), WireError>,
            ) -> Result<Option<Request>, WireError> {
                match number {
                    $( $number => {
                        let mut message = $request::default();
                        read($field, &mut message)?;
                        Ok(Some(Request::$name(message)))
                    } )*
                    _ => Ok(None),
                }
            }
        }

        impl Response {
            /// Returns the response header.
            pub fn header(&self) -> &ResponseHeader {
                match self {
                    $( Response::$name(message) => &message.header, )*
                    $( Response::$served(message) => &message.header, )*
                }
            }

            /// Returns the response header, so that it can be filled in.
            pub fn header_mut(&mut self) -> &mut ResponseHeader {
                match self {
                    $( Response::$name(message) => &mut message.header, )*
                    $( Response::$served(message) => &mut message.header, )*
                }
            }

            /// Returns the name of the message in `rpc.proto`.
            pub fn name(&self) -> &'static str {
                match self {
                    $( Response::$name(_) => stringify!($response), )*
                    $( Response::$served(_) => stringify!($served_response), )*
                }
            }

            /// Returns the response's message.
            pub fn message(&self) -> &dyn Message {
                match self {
                    $( Response::$name(message) => message, )*
                    $( Response::$served(message) => message, )*
                }
            }
        }

        /// A pattern that matches every request that goes through the log.
        macro_rules! logged { () => { $( Request::$name(_) )|* }; }
        /// A pattern that matches every request that is answered by the member that receives it.
        macro_rules! served { () => { $( Request::$served(_) )|* }; }
        pub(crate) use {logged, served};
    };
}

rpcs! {
    logged {
        /// `KV.Range`. Only goes through the log if the read mode says so.
        Range(RangeRequest) -> RangeResponse, "get" Again 3 "range";
        /// `KV.Put`
        Put(PutRequest) -> PutResponse, "put" Once 4 "put";
        /// `KV.DeleteRange`
        DeleteRange(DeleteRangeRequest) -> DeleteRangeResponse, "del" Once 5 "delete_range";
        /// `KV.Txn`
        Txn(TxnRequest) -> TxnResponse, "txn" Once 6 "txn";
        /// `KV.Compact`
        Compact(CompactionRequest) -> CompactionResponse,
            "compact" = "compaction" Once 7 "compaction";
        /// `Lease.LeaseGrant`
        LeaseGrant(LeaseGrantRequest) -> LeaseGrantResponse,
            "grant" = "lease grant" Again 8 "lease_grant";
        /// `Lease.LeaseRevoke`
        LeaseRevoke(LeaseRevokeRequest) -> LeaseRevokeResponse,
            "revoke" = "lease revoke" Again 9 "lease_revoke";
        /// `Maintenance.Alarm`
        Alarm(AlarmRequest) -> AlarmResponse, "alarms" = "alarm list" Again 10 "alarm";
        /// The leader's record of the remaining time of long leases. Clients never send this request, and its response isn't
        /// used.
        LeaseCheckpoint(LeaseCheckpointRequest) -> LeaseCheckpointResponse,
            "checkpoint" = "lease" Once 11 "lease_checkpoint";
        /// `Auth.AuthEnable`
        AuthEnable(AuthEnableRequest) -> AuthEnableResponse,
            "auth" = "auth enable" Once 1000 "auth_enable";
        /// `Auth.AuthDisable`
        AuthDisable(AuthDisableRequest) -> AuthDisableResponse,
            "auth" = "auth disable" Once 1011 "auth_disable";
        /// `Auth.Authenticate`
        Authenticate(AuthenticateRequest) -> AuthenticateResponse,
            "login" Once 1012 "authenticate";
        /// `Auth.AuthStatus`
        AuthStatus(AuthStatusRequest) -> AuthStatusResponse,
            "auth" = "auth status" Once 1013 "auth_status";
        /// `Auth.UserAdd`
        AuthUserAdd(AuthUserAddRequest) -> AuthUserAddResponse,
            "user" = "user add" Once 1100 "auth_user_add";
        /// `Auth.UserDelete`
        AuthUserDelete(AuthUserDeleteRequest) -> AuthUserDeleteResponse,
            "user" = "user delete" Once 1101 "auth_user_delete";
        /// `Auth.UserGet`
        AuthUserGet(AuthUserGetRequest) -> AuthUserGetResponse,
            "user" = "user get" Again 1102 "auth_user_get";
        /// `Auth.UserChangePassword`
        AuthUserChangePassword(AuthUserChangePasswordRequest) -> AuthUserChangePasswordResponse,
            "user" = "user passwd" Once 1103 "auth_user_change_password";
        /// `Auth.UserGrantRole`
        AuthUserGrantRole(AuthUserGrantRoleRequest) -> AuthUserGrantRoleResponse,
            "user" = "user grant-role" Once 1104 "auth_user_grant_role";
        /// `Auth.UserRevokeRole`
        AuthUserRevokeRole(AuthUserRevokeRoleRequest) -> AuthUserRevokeRoleResponse,
            "user" = "user revoke-role" Once 1105 "auth_user_revoke_role";
        /// `Auth.UserList`
        AuthUserList(AuthUserListRequest) -> AuthUserListResponse,
            "users" = "user list" Again 1106 "auth_user_list";
        /// `Auth.RoleList`
        AuthRoleList(AuthRoleListRequest) -> AuthRoleListResponse,
            "roles" = "role list" Again 1107 "auth_role_list";
        /// `Auth.RoleAdd`
        AuthRoleAdd(AuthRoleAddRequest) -> AuthRoleAddResponse,
            "role" = "role add" Once 1200 "auth_role_add";
        /// `Auth.RoleDelete`
        AuthRoleDelete(AuthRoleDeleteRequest) -> AuthRoleDeleteResponse,
            "role" = "role delete" Once 1201 "auth_role_delete";
        /// `Auth.RoleGet`
        AuthRoleGet(AuthRoleGetRequest) -> AuthRoleGetResponse,
            "role" = "role get" Again 1202 "auth_role_get";
        /// `Auth.RoleGrantPermission`
        AuthRoleGrantPermission(AuthRoleGrantPermissionRequest) -> AuthRoleGrantPermissionResponse,
            "role" = "role grant-permission" Once 1203 "auth_role_grant_permission";
        /// `Auth.RoleRevokePermission`
        AuthRoleRevokePermission(AuthRoleRevokePermissionRequest) -> AuthRoleRevokePermissionResponse,
            "role" = "role revoke-permission" Once 1204 "auth_role_revoke_permission";
    }
    served {
        /// `Cluster.MemberAdd`
        MemberAdd(MemberAddRequest) -> MemberAddResponse, "add" = "member add" Once;
        /// `Cluster.MemberRemove`
        MemberRemove(MemberRemoveRequest) -> MemberRemoveResponse, "remove" = "member remove" Once;
        /// `Cluster.MemberUpdate`
        MemberUpdate(MemberUpdateRequest) -> MemberUpdateResponse, "update" = "member update" Once;
        /// `Cluster.MemberPromote`
        MemberPromote(MemberPromoteRequest) -> MemberPromoteResponse,
            "promote" = "member promote" Once;
        /// `Cluster.MemberList`
        MemberList(MemberListRequest) -> MemberListResponse, "members" = "member list" Again;
        /// `Maintenance.MoveLeader`
        MoveLeader(MoveLeaderRequest) -> MoveLeaderResponse, "move-leader" Again;
        /// `Maintenance.Status`
        Status(StatusRequest) -> StatusResponse, "status" = "endpoint status" Again;
        /// `Maintenance.Hash`
        Hash(HashRequest) -> HashResponse, "hash" Again;
        /// `Maintenance.Downgrade`
        Downgrade(DowngradeRequest) -> DowngradeResponse, "downgrade" = "downgrade validate" Again;
        /// Not gRPC, but HTTP: `/health`, `/livez`, `/readyz` and `/version`.
        Health(HealthRequest) -> HealthResponse, "health" Once;
        /// `Maintenance.HashKV`
        HashKV(HashKVRequest) -> HashKVResponse, "hashkv" = "endpoint hashkv" Again;
        /// `Maintenance.Defragment`
        Defragment(DefragmentRequest) -> DefragmentResponse, "defrag" Once;
        /// `Maintenance.Snapshot`
        Snapshot(SnapshotRequest) -> SnapshotResponse, "snapshot" = "snapshot save" Again;
        /// `Lease.LeaseKeepAlive`: one message of its stream.
        LeaseKeepAlive(LeaseKeepAliveRequest) -> LeaseKeepAliveResponse,
            "keep-alive" = "lease keep-alive" Again;
        /// `Lease.LeaseTimeToLive`
        LeaseTimeToLive(LeaseTimeToLiveRequest) -> LeaseTimeToLiveResponse,
            "timetolive" = "lease timetolive" Again;
        /// `Lease.LeaseLeases`
        LeaseLeases(LeaseLeasesRequest) -> LeaseLeasesResponse, "leases" = "lease list" Again;
        /// `Watch.Watch`: messages of its stream.
        Watch(WatchRequest) -> WatchResponse, "watch" Again;
    }
}

impl Request {
    /// Returns the name of the message in `rpc.proto`.
    pub fn name(&self) -> &'static str {
        self.rpc().name
    }

    /// Returns the gRPC method that takes the request.
    pub fn method(&self) -> Method {
        Method(if self.is_range_stream() { "RangeStream" } else { self.name() })
    }

    /// Returns true if the request is a call of `KV.RangeStream`.
    pub fn is_range_stream(&self) -> bool {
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
    pub fn of_command(command: &str, texts: &[&[u8]]) -> Option<Request> {
        let mut request =
            Request::all().into_iter().find(|request| request.command() == command)?;
        message::fill(request.message_mut(), texts)?;
        Some(request)
    }

    /// Returns the number and name of the field in `InternalRaftRequest`, or `None` if the request never goes through the log.
    pub fn field(&self) -> Option<(u32, &'static str)> {
        self.rpc().field
    }

    /// Returns true if clientv3 sends the request again after a temporary error.
    pub fn is_repeatable(&self) -> bool {
        self.rpc().retry == Retry::Again
    }

    /// Returns true if applying the request changes nothing (etcd `noSideEffect`). Then only the member that received the request
    /// applies it.
    pub fn has_no_side_effect(&self) -> bool {
        matches!(self, Request::Range(_))
    }

    /// Returns true if only the leader can answer. Other members ask every new leader until the answer is final.
    pub(crate) fn is_for_leader(&self) -> bool {
        use Request::*;
        matches!(self, LeaseKeepAlive(_) | LeaseTimeToLive(_) | MemberPromote(_))
    }

    /// Returns true if the sender's permission is checked as soon as the request arrives. Other requests are checked when they're
    /// applied or read, or not at all.
    pub(crate) fn is_checked_on_arrival(&self) -> bool {
        use Request::*;
        matches!(
            self,
            MemberAdd(_)
                | MemberRemove(_)
                | MemberUpdate(_)
                | MemberPromote(_)
                | Hash(_)
                | HashKV(_)
                | Defragment(_)
                | Snapshot(_)
        ) || matches!(self, LeaseTimeToLive(asked) if asked.keys)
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
        match name {
            "Range" | "RangeStream" | "Put" | "DeleteRange" | "Txn" => ("KV", name),
            "Compaction" => ("KV", "Compact"),
            "Watch" => ("Watch", name),
            _ if name.starts_with("Lease") => ("Lease", name),
            _ if name.starts_with("Member") => ("Cluster", name),
            _ if name.starts_with("AuthUser") || name.starts_with("AuthRole") => {
                ("Auth", &name[4..])
            }
            _ if name.starts_with("Auth") => ("Auth", name),
            _ => ("Maintenance", name),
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
    pub fn is_streamed(&self) -> bool {
        matches!(self, Response::Watch(_) | Response::LeaseKeepAlive(_))
    }
}
