//! The lines of the transport, as in `etcdserver/api/rafthttp`. A member reads two streams from each peer.

use super::{LogWriter, Value, id, span, text};
use crate::{
    base::{NodeId, Peer},
    etcd::raft::MessageType,
    sim::trace::Network,
};

/// etcd's `version.MinClusterVersion`.
const MIN_CLUSTER_VERSION: &str = "3.0.0";

const STREAMS: [&str; 2] = ["stream MsgApp v2", "stream Message"];
const ROUND_TRIPPERS: [&str; 2] = ["ROUND_TRIPPER_SNAPSHOT", "ROUND_TRIPPER_RAFT_MESSAGE"];

pub(super) fn log(writer: &mut LogWriter<'_>, trace: &Network) {
    match trace {
        Network::PeerActive { peer, replaces } => active(writer, *peer, *replaces),
        Network::PeerInactive { peer, ended } => {
            inactive(writer, *peer, if *ended { "unexpected EOF" } else { "i/o timeout" })
        }
        Network::ProbeFailed { peer, refused } => {
            let error = if *refused { "connect: connection refused" } else { "i/o timeout" };
            let msg = "prober detected unhealthy status";
            probed(writer, "rafthttp/probing_status.go:68", msg, *peer, ("error", text(error)));
        }
        Network::UnknownPeer { peer } => unknown_peer(writer, *peer),
        Network::ClockAhead { peer, by } => {
            let msg = "prober found high clock drift";
            probed(writer, "rafthttp/probing_status.go:82", msg, *peer, ("clock-drift", span(*by)));
        }
        Network::SendBufferFull { peer, kind } => buffer_full(writer, *peer, *kind),
        Network::HandshakeFailed { from, error } => {
            let endpoint = match from {
                Peer::Client(_) => "client",
                Peer::Member(_) => "peer",
            };
            let fields = vec![("server-name", text("")), ("error", text(error))];
            let msg = format!("rejected connection on {endpoint} endpoint");
            writer.warn("embed/config_logging.go:170", &msg, fields);
        }
        Network::ClusterIdMismatch { peer, theirs, ours } => {
            let fields = vec![
                ("local-member-id", writer.me()),
                ("local-member-cluster-id", id(*ours)),
                ("local-member-server-version", writer.server_version()),
                ("local-member-server-minimum-cluster-version", text(MIN_CLUSTER_VERSION)),
                ("remote-peer-server-name", id(*peer)),
                ("remote-peer-server-version", writer.server_version()),
                ("remote-peer-server-minimum-cluster-version", text(MIN_CLUSTER_VERSION)),
                ("remote-peer-cluster-id", id(*theirs)),
            ];
            writer.warn("rafthttp/http.go:500", "request cluster ID mismatch", fields);
        }
        Network::IgnoredByPeer { peer, theirs, ours } => {
            let msg = "request sent was ignored by remote peer due to cluster ID mismatch";
            let fields = vec![
                ("remote-peer-id", id(*peer)),
                ("remote-peer-cluster-id", id(*theirs)),
                ("local-member-id", writer.me()),
                ("local-member-cluster-id", id(*ours)),
                ("error", text("cluster ID mismatch")),
            ];
            writer.warn("rafthttp/stream.go:653", msg, fields);
        }
        // etcd doesn't know about it
        Network::PacketDropped { .. } => {}
    }
}

/// Logs what the prober has found, once for each of its two connections to a peer.
fn probed(
    writer: &mut LogWriter<'_>,
    caller: &'static str,
    msg: &str,
    peer: NodeId,
    found: (&'static str, Value),
) {
    for tripper in ROUND_TRIPPERS {
        let name = ("round-tripper-name", text(tripper));
        writer.warn(caller, msg, vec![name, ("remote-peer-id", id(peer)), found.clone()]);
    }
}

fn active(writer: &mut LogWriter<'_>, peer: NodeId, replaces: bool) {
    writer.info("rafthttp/peer_status.go:53", "peer became active", vec![("peer-id", id(peer))]);
    for stream in STREAMS {
        let fields = vec![("from", writer.me()), ("to", id(peer)), ("stream-type", text(stream))];
        writer.info("rafthttp/stream.go:249", "set message encoder", fields);
        let me = writer.me();
        let fields = |side| {
            vec![
                (side, text(stream)),
                ("local-member-id", me.clone()),
                ("remote-peer-id", id(peer)),
            ]
        };
        if replaces {
            let msg = "closed TCP streaming connection with remote peer";
            writer.warn("rafthttp/stream.go:265", msg, fields("stream-writer-type"));
        }
        let msg = "established TCP streaming connection with remote peer";
        writer.info("rafthttp/stream.go:412", msg, fields("stream-reader-type"));
    }
}

/// Logs that a peer has asked for a stream, although the transport doesn't know it yet, or not any more.
pub(super) fn unknown_peer(writer: &mut LogWriter<'_>, peer: NodeId) {
    let fields = vec![
        ("local-member-id", writer.me()),
        ("remote-peer-id-stream-handler", writer.me()),
        ("remote-peer-id-from", id(peer)),
        ("cluster-id", writer.cluster()),
    ];
    writer.warn("rafthttp/http.go:413", "failed to find remote peer in cluster", fields);
}

/// Logs that both streams from a peer have ended with this error.
pub(super) fn inactive(writer: &mut LogWriter<'_>, peer: NodeId, error: &str) {
    let lost = |writer: &mut LogWriter<'_>, stream: &str| {
        let msg = "lost TCP streaming connection with remote peer";
        let fields = vec![
            ("stream-reader-type", text(stream)),
            ("local-member-id", writer.me()),
            ("remote-peer-id", id(peer)),
            ("error", text(error)),
        ];
        writer.warn("rafthttp/stream.go:421", msg, fields);
    };
    let [first, second] = STREAMS;
    lost(writer, first);
    let why = format!("failed to read {peer:x} on {first} ({error})");
    let fields = vec![("peer-id", id(peer)), ("error", text(why))];
    let msg = "peer became inactive (message send to peer failed)";
    writer.warn("rafthttp/peer_status.go:66", msg, fields);
    lost(writer, second);
}

fn buffer_full(writer: &mut LogWriter<'_>, peer: NodeId, kind: MessageType) {
    let fields = vec![
        ("message-type", text(kind)),
        ("local-member-id", writer.me()),
        ("from", writer.me()),
        ("remote-peer-id", id(peer)),
        ("remote-peer-name", text("pipeline")),
        ("remote-peer-active", Value::Bool(false)),
    ];
    let msg = "dropped internal Raft message since sending buffer is full (overloaded network)";
    writer.warn("rafthttp/peer.go:267", msg, fields);
}
