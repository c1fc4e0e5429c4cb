//! All requests that etcd accepts. Each has one row with its messages, its names and the way it takes.
//!
//! To add a request, write its messages in [`messages`](super::messages), and add a row here. Requests that go through the log
//! are applied in [`apply`](super::apply). All others are answered by the member that receives them: `EtcdServer::dispatch`.

use super::messages::*;
use super::txn::{TxnRequest, TxnResponse};
use crate::base::message::{self, Message};
use crate::base::wire::WireError;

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

            /// Returns the request that this command of etcdctl sends, with texts as its first fields. Returns `None` if there's no
            /// such request, or if a field isn't a text.
            pub fn of_command(command: &str, texts: &[&[u8]]) -> Option<Request> {
                match command {
                    $( rpcs!(@command $verb $($command)?) => {
                        let mut message = $request::default();
                        message::fill(&mut message, texts)?;
                        Some(Request::$name(message))
                    } )*
                    $( rpcs!(@command $served_verb $($served_command)?) => {
                        let mut message = $served_request::default();
                        message::fill(&mut message, texts)?;
                        Some(Request::$served(message))
                    } )*
                    _ => None,
                }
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
        pub(super) use {logged, served};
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
        /// `Maintenance.Alarm`, action `GET`
        Alarm(AlarmRequest) -> AlarmResponse, "alarms" = "alarm list" Again 10 "alarm";
        /// The leader's record of the remaining time of long leases. Clients never send this request, and its response isn't
        /// used.
        LeaseCheckpoint(LeaseCheckpointRequest) -> LeaseCheckpointResponse,
            "checkpoint" = "lease" Once 11 "lease_checkpoint";
        /// `Auth.UserList`
        AuthUserList(AuthUserListRequest) -> AuthUserListResponse,
            "users" = "user list" Again 1106 "auth_user_list";
        /// `Auth.RoleList`
        AuthRoleList(AuthRoleListRequest) -> AuthRoleListResponse,
            "roles" = "role list" Again 1107 "auth_role_list";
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

    /// Returns a one-word name for the request.
    pub fn verb(&self) -> &'static str {
        self.rpc().verb
    }

    /// Returns the name of the etcdctl command that sends the request.
    pub fn command(&self) -> &'static str {
        self.rpc().command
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
    pub(super) fn is_for_leader(&self) -> bool {
        use Request::*;
        matches!(self, LeaseKeepAlive(_) | LeaseTimeToLive(_) | MemberPromote(_))
    }

    /// Returns true if the responses come on a stream, which stays open until one side ends it.
    pub fn is_stream(&self) -> bool {
        matches!(self, Request::Watch(_) | Request::LeaseKeepAlive(_))
    }
}

impl Response {
    /// Returns true if the response comes on a stream, which stays open afterwards.
    pub fn is_streamed(&self) -> bool {
        matches!(self, Response::Watch(_) | Response::LeaseKeepAlive(_))
    }
}
