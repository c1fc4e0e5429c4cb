//! Traces of a clean stop, after `server/etcdserver/server.go`, `Stop`.

use crate::{
    base::{NodeId, decisions},
    etcd::server::RpcError,
};

decisions! {
    /// A step of a clean stop.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Stop {
        /// The process was asked to stop, and accepts no more requests.
        Signalled = "received signal; shutting down",
        /// The member doesn't lead, or is the only voter.
        HandOverSkipped { lead: NodeId } = "skipped leadership transfer",
        /// No other member has taken over, so the cluster needs an election.
        HandOverFailed { error: RpcError } = format!("leadership transfer failed: {error}"),
        /// The process leaves its peers and commits its batch. `peers` says whether each one is connected.
        Closing { peers: Vec<(NodeId, bool)> } = "closing the log and the database",
    }
}
