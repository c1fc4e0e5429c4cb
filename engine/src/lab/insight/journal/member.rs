//! The lines about membership changes.

use super::{Level, LogWriter, Value, id, text};
use crate::{
    base::NodeId,
    etcd::{
        raft::ConfChangeType,
        server::{
            RpcError,
            trace::{MemberRequest, Membership},
        },
    },
};

const SERVER: &str = "etcdserver/server.go";
const CLUSTER: &str = "membership/cluster.go";

pub(super) fn log(writer: &mut LogWriter<'_>, trace: &Membership) {
    use Membership::*;
    match trace {
        NotEnoughStarted { action, member, started, quorum } => {
            not_enough_started(writer, action, *member, *started, *quorum);
        }
        Unhealthy { action, member, active, .. } => unhealthy(writer, action, *member, *active),
        AppliedConfChange { is_ignored: true, kind, member, peer_urls, promoted, .. } => {
            ignored(writer, *kind, *member, peer_urls, *promoted)
        }
        LearnerMeasured { ready: false, member, is_forwarded, .. } => {
            not_ready(writer, *member, *is_forwarded)
        }
        AppliedConfChange { kind, member, peer_urls, promoted, asked, .. } => {
            applied(writer, *kind, *member, peer_urls, *promoted);
            if *asked {
                through_raft(writer, *kind, *member);
            }
        }
        ConfChangeInvalid { error, .. } => {
            let fields = vec![("shouldApplyV3", Value::Bool(true)), ("error", text(error))];
            writer.log(Level::Error, SERVER, "Validation on configuration change failed", fields);
        }
        RejectedRemoved { from, .. } => {
            let fields = vec![("local-member-id", writer.me()), ("removed-member-id", id(*from))];
            writer.warn(SERVER, "rejected Raft message from removed member", fields);
        }
        // etcd's server never changes several members at once, and a removed member logs its end when its process ends
        ConfChangeProposed { .. }
        | ConfChangeV2Proposed { .. }
        | LearnerMeasured { .. }
        | AppliedConfChangeV2 { .. }
        | ConfChangeV2Rejected { .. }
        | RemovedSelf { .. }
        | ToldRemoved { .. } => {}
    }
}

/// Logs a promotion that comes too early.
fn not_ready(writer: &mut LogWriter<'_>, member: NodeId, is_forwarded: bool) {
    if writer.release.reads_member_rows() {
        let msg = "rejecting promote learner: learner is not ready";
        writer.log(Level::Error, SERVER, msg, vec![("learner-id", id(member))]);
    }
    if is_forwarded {
        let fields = vec![("member-id", id(member)), ("error", text(RpcError::LearnerNotReady))];
        writer.warn("etcdhttp/peer.go", "failed to promote a member", fields);
    }
}

fn not_enough_started(
    writer: &mut LogWriter<'_>,
    action: &MemberRequest,
    member: NodeId,
    started: u64,
    quorum: u64,
) {
    let verb = verb(action);
    let msg = format!("rejecting member {verb}; started member will be less than quorum");
    let fields = vec![
        ("number-of-started-member", Value::Number(started)),
        ("quorum", Value::Number(quorum)),
        ("cluster-id", writer.cluster()),
        ("local-member-id", writer.me()),
    ];
    writer.warn(CLUSTER, &msg, fields);
    let msg = format!("rejecting member {verb} request; not enough healthy members");
    let requested = match action {
        MemberRequest::Add { is_learner, peer_urls } => {
            ("requested-member-add", added(member, *is_learner, peer_urls))
        }
        MemberRequest::Remove | MemberRequest::Promote => {
            ("requested-member-remove-id", id(member))
        }
    };
    let error = ("error", text(RpcError::MemberNotEnoughStarted));
    writer.warn(SERVER, &msg, vec![("local-member-id", writer.me()), requested, error]);
}

fn unhealthy(writer: &mut LogWriter<'_>, action: &MemberRequest, member: NodeId, active: u64) {
    let is_add = matches!(action, MemberRequest::Add { .. });
    let peers = if is_add && writer.release.adds_with_a_majority() { "majority" } else { "all" };
    let msg = format!(
        "rejecting member {} request; local member has not been connected to {peers} peers, reconfigure \
         breaks active quorum",
        verb(action)
    );
    let mut fields = vec![("local-member-id", writer.me())];
    match action {
        MemberRequest::Add { is_learner, peer_urls } => {
            fields.push(("requested-member-add", added(member, *is_learner, peer_urls)));
        }
        MemberRequest::Remove | MemberRequest::Promote => {
            fields.push(("requested-member-remove", id(member)));
            fields.push(("active-peers", Value::Number(active)));
        }
    }
    fields.push(("error", text(RpcError::ClusterUnhealthy)));
    let caller = match action {
        MemberRequest::Add { .. } => "etcdserver/server.go:1690",
        MemberRequest::Remove => "etcdserver/server.go:1894",
        MemberRequest::Promote => SERVER,
    };
    writer.warn(caller, &msg, fields);
}

fn verb(action: &MemberRequest) -> &'static str {
    match action {
        MemberRequest::Add { .. } => "add",
        MemberRequest::Remove => "remove",
        MemberRequest::Promote => "promote",
    }
}

/// Formats a `membership.Member` as Go does.
fn added(member: NodeId, is_learner: bool, peer_urls: &[String]) -> Value {
    text(format_args!(
        "{{ID:{member:x} RaftAttributes:{{PeerURLs:[{}] IsLearner:{is_learner}}} \
         Attributes:{{Name: ClientURLs:[]}}}}",
        peer_urls.join(" ")
    ))
}

/// Logs what the member list and the transport say about an applied change.
fn applied(
    writer: &mut LogWriter<'_>,
    kind: ConfChangeType,
    member: NodeId,
    peer_urls: &[String],
    promoted: bool,
) {
    let (me, cluster) = (("local-member-id", writer.me()), ("cluster-id", writer.cluster()));
    let (own, urls) = (member == writer.member, Value::Texts(peer_urls.to_vec()));
    match kind {
        ConfChangeType::AddNode if promoted => {
            let fields = vec![cluster, me, ("promoted-member-id", id(member))];
            writer.info(CLUSTER, "promote member", fields);
        }
        ConfChangeType::AddNode | ConfChangeType::AddLearnerNode => {
            let added = ("added-peer-id", id(member));
            let fields = vec![cluster, me, added, ("added-peer-peer-urls", urls)];
            writer.info("membership/cluster.go:421", "added member", fields);
            writer.add_peer(member, peer_urls);
        }
        ConfChangeType::RemoveNode => {
            let removed = ("removed-remote-peer-id", id(member));
            let fields = vec![cluster, me, removed, ("removed-remote-peer-urls", urls)];
            writer.info("membership/cluster.go:472", "removed member", fields);
            if !own {
                writer.remove_peer(member);
            }
        }
        ConfChangeType::UpdateNode => {
            let (updated, urls) =
                (("updated-remote-peer-id", id(member)), ("updated-remote-peer-urls", urls));
            let fields = vec![cluster, me.clone(), updated.clone(), urls.clone()];
            writer.info("membership/cluster.go:554", "updated member", fields);
            if !own {
                let fields = vec![me, updated, urls];
                writer.info("rafthttp/transport.go:384", "updated remote peer", fields);
            }
        }
    }
}

/// Logs a change that's replayed after a restart, and that the database already has.
fn ignored(
    writer: &mut LogWriter<'_>,
    kind: ConfChangeType,
    member: NodeId,
    peer_urls: &[String],
    promoted: bool,
) {
    let (msg, name) = match kind {
        ConfChangeType::AddNode if promoted => {
            ("ignore already promoted member in v3store", "promoted-member-id")
        }
        ConfChangeType::AddNode | ConfChangeType::AddLearnerNode => {
            ("ignore already added member", "added-peer-id")
        }
        ConfChangeType::RemoveNode => ("ignore already removed member", "removed-remote-peer-id"),
        // a later entry has removed the member, so it has no addresses any more
        ConfChangeType::UpdateNode if peer_urls.is_empty() => {
            ("Skipped updating non-existent member in v2store", "updated-remote-peer-id")
        }
        ConfChangeType::UpdateNode => ("ignored already updated member", "updated-remote-peer-id"),
    };
    let (me, cluster) = (("local-member-id", writer.me()), ("cluster-id", writer.cluster()));
    writer.info(CLUSTER, msg, vec![cluster, me.clone(), (name, id(member))]);
    if kind == ConfChangeType::RemoveNode && member != writer.member {
        writer.remove_peer(member);
    }
    if kind == ConfChangeType::UpdateNode && member != writer.member {
        writer.info("rafthttp/transport.go", "updated remote peer", vec![me, (name, id(member))]);
    }
}

/// Logs the line that's only written by the member whose client asked for the change.
fn through_raft(writer: &mut LogWriter<'_>, kind: ConfChangeType, member: NodeId) {
    let fields = vec![
        ("local-member-id", writer.me()),
        ("raft-conf-change", text(format_args!("ConfChange{kind:?}"))),
        ("raft-conf-change-node-id", id(member)),
    ];
    let msg = "applied a configuration change through raft";
    writer.info("etcdserver/server.go:2018", msg, fields);
}
