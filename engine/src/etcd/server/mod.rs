//! One etcd process as a value, after `server/etcdserver`.
//!
//! Its inputs are ticks, messages, finished disk writes and requests ([`Input`]). Its outputs are effects that the world carries
//! out ([`Effect`]). An input leaves no hidden work behind, except requests that are waiting for their answer.
//!
//! A write goes through the log (`propose`, [`raft_loop`], `apply`). A linearizable read asks for the commit index instead
//! ([`read`]) and waits until that index is
//! applied; `read_mode` has three other ways. Membership changes go through the log too: [`membership`] checks them, and
//! `membership::cluster` applies them.
//!
//! # Parts
//!
//! [`read`], [`lease`], [`watch`], [`membership`], `forward` and `leader_move` each own their state and don't know the server. Their
//! methods take what they need, put their effects into the context (`cx`), and return what another part has to do. [`EtcdServer`]
//! joins them: for inputs and timers in `etcd_server`, for requests in `v3_server`, and for committed entries in `apply::entry`.
//! Work that needs several parts borrows just those: a `Proposer` puts entries into the log, and a `Storage` writes files.
//!
//! # What blocks what
//!
//! etcd runs many goroutines. We don't model them, but if one of them has to wait in etcd, its work waits here too:
//!
//! | etcd | what it does and when it waits | here |
//! | --- | --- | --- |
//! | `raftNode.start` | One loop ticks, takes a `Ready` and saves it. It doesn't tick while it saves, and its ticker keeps one tick. | [`raft_loop`] |
//! | `node.run` | Takes messages and proposals meanwhile, but gives no other `Ready` before `Advance`. | [`raft_loop`] |
//! | `EtcdServer.run` | Applies entries while the save is running. A snapshot waits for both. | Entries are applied at once, since a request takes no processor time here. |
//! | `linearizableReadLoop` | One round at a time: ask for the index, wait until it's applied, answer. | [`read`] |
//! | `monitorVersions` | Asks every member every 4 s. | [`membership::version`], by a timer |
//! | `publish` | Runs until the member's name is in the log. Clients are served after that. | `server_proposals` |
//! | a request's goroutine | Waits until its client's deadline; a write waits `ReqTimeout` at most. | `timeouts` |
//! | rafthttp | Sends one message after the other to each peer, and snapshots on a connection of their own. | Links keep their order. Messages that arrive together are received together ([`Input::Receive`]). |
//! | `lessor.runLoop` | Looks for expired leases every 500 ms and revokes 1000 a second. A leader that hasn't ticked lately leaves them alone. | [`lease`], by a timer while there are leases |
//! | `syncWatchersLoop`, `syncVictimsLoop` | Run every 100 ms and 10 ms, for 512 watchers and 1000 revisions a round. | [`watch`], by a timer while a watcher is behind |
//! | `scheduleCompaction` | Deletes 1000 rows, then pauses for 10 ms. | `maintenance::compact` |
//! | the compactor | Compares the clock with the period. The leader asks for the compaction. | `maintenance::upkeep` |
//! | `monitorKVHash`, `monitorCompactHash` | The leader compares hashes with its peers, if the flags ask for it. | `corrupt`, by timers |
//! | the backend | Commits every 100 ms and applies nothing meanwhile. | [`storage::database`], by a timer while there's something to commit. Applying continues. |
//!
//! Timers run by their machine's clock. They're stopped when their purpose is over, so an idle cluster with the default settings has
//! only one, which checks the members' versions.

pub mod api;
pub(crate) mod apply;
pub(crate) mod auth;
pub(crate) mod bootstrap;
mod cx;
pub(crate) mod etcd_server;
pub(crate) mod failpoint;
mod failure;
mod forward;
pub mod ids;
pub mod input;
pub mod lease;
pub mod maintenance;
pub mod membership;
pub(crate) mod propose;
pub mod raft_loop;
pub mod read;
pub(crate) mod read_mode;
pub mod rules;
mod stop;
pub mod storage;
mod timeouts;
mod token;
pub mod trace;
mod v3_server;
mod view;
pub mod watch;

pub use api::address::{client_url, machine_of_peer_url, peer_url};
pub use api::codec::{CodecError, InternalRaftRequest};
pub use api::error::{Code, RpcError};
pub use api::gauges::Gauges;
pub use api::grpc::GrpcState;
pub use api::grpc::{GrpcMessage, Relayed, Tcp};
pub use api::messages::*;
pub use api::rpc::{Method, Request, Response};
pub use api::validate::Limits;
pub(crate) use api::validate::MAX_MESSAGE_BYTES;
pub use apply::alarm::AlarmType;
pub use apply::chain::{Gate, Gates};
pub use apply::entry_data::EntryData;
pub use apply::quota::Quota;
pub use apply::txn::{Compare, Operand, RequestOp, ResponseOp, TxnRequest, TxnResponse};
pub use auth::{Access, AuthInfo, AuthStore, Token};
pub use bootstrap::refusal::Refusal;
pub use bootstrap::restore::{Restore, Restored, restore};
pub use bootstrap::trial::try_files;
pub use bootstrap::{ClusterState, ServerConfig};
pub use etcd_server::EtcdServer;
pub use failpoint::Failpoint;
pub(crate) use forward::Forwarded;
pub use input::{DiskError, Effect, Fatal, Input, Output, ReplyTo};
pub use maintenance::corrupt::HashCheck;
pub use maintenance::upkeep::{AutoCompaction, Upkeep};
pub use membership::Connection;
pub use membership::cluster::{Cluster, MemberChange};
pub use membership::cluster_request::{ClusterChange, ClusterRequest, MemberAttributes};
pub use membership::member::{Member, cluster_id};
pub(crate) use membership::server_proposals::ServerProposal;
pub use membership::server_proposals::ServerRequest;
pub(crate) use membership::v2store::with_version as v2_store_with_version;
pub use membership::version::ClusterVersion;
pub(crate) use propose::Parked;
pub use propose::Proposal;
pub use read_mode::ReadMode;
pub use rules::{Rule, Rules};
pub use storage::snapshot::Snapshots;
pub(crate) use storage::snapshot_load::newest_snapshot;
pub(crate) use storage::snapshot_transfer::snapshot_time;
pub use timeouts::Waiter;
pub use token::{DiskToken, Timer, TimerToken, Write};
pub use trace::Trace;
pub use watch::WatchLimits;
use {
    apply::{Reasons, applied::Applied},
    cx::Cx,
    failure::Failure,
    propose::Proposer,
    storage::Storage,
    timeouts::GiveUp,
};
