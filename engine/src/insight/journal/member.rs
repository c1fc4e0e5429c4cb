//! The lines about membership changes.

use super::{Level, LogWriter, Value, id, text};
use crate::base::NodeId;
use crate::raft::ConfChangeType;
use crate::server::RpcError;
use crate::server::trace::{MemberRequest, Membership};

const SERVER: &str = "etcdserver/server.go";
const CLUSTER: &str = "membership/cluster.go";

pub(super) fn log(writer: &mut LogWriter<'_>, trace: &Membership) {
    use Membership::*;
    match trace {
        NotEnoughStarted { action, member, started, quorum } => {
            not_enough_started(writer, action, *member, (*started, *quorum));
        }
        Unhealthy { action, member, active, .. } => unhealthy(writer, action, *member, *active),
        AppliedConfChange { is_ignored: true, .. } => {}
        AppliedConfChange { kind, member, peer_urls, promoted, asked, .. } => {
            applied(writer, *kind, (*member, peer_urls), *promoted);
            if *asked {
                through_raft(writer, *kind, *member);
            }
        }
        ConfChangeInvalid { error, .. } => writer.say(
            Level::Error,
            SERVER,
            "Validation on configuration change failed",
            vec![("shouldApplyV3", Value::Bool(true)), ("error", text(error))],
        ),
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

fn not_enough_started(
    writer: &mut LogWriter<'_>,
    action: &MemberRequest,
    member: NodeId,
    (started, quorum): (u64, u64),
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
    let msg = format!(
        "rejecting member {} request; local member has not been connected to all peers, reconfigure \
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
    (member, peer_urls): (NodeId, &[String]),
    promoted: bool,
) {
    let (me, cluster) = (("local-member-id", writer.me()), ("cluster-id", writer.cluster()));
    let (own, urls) = (member == writer.member, Value::Texts(peer_urls.to_vec()));
    match kind {
        ConfChangeType::AddNode if promoted => writer.info(
            CLUSTER,
            "promote member",
            vec![cluster, me, ("promoted-member-id", id(member))],
        ),
        ConfChangeType::AddNode | ConfChangeType::AddLearnerNode => {
            let added = ("added-peer-id", id(member));
            let fields = vec![cluster, me.clone(), added, ("added-peer-peer-urls", urls.clone())];
            writer.info("membership/cluster.go:421", "added member", fields);
            if !own {
                let fields = vec![me, ("remote-peer-id", id(member)), ("remote-peer-urls", urls)];
                writer.info("rafthttp/transport.go:317", "added remote peer", fields);
            }
        }
        ConfChangeType::RemoveNode => {
            let removed = ("removed-remote-peer-id", id(member));
            let fields =
                vec![cluster, me.clone(), removed.clone(), ("removed-remote-peer-urls", urls)];
            writer.info("membership/cluster.go:472", "removed member", fields);
            if !own {
                let fields = vec![me, removed];
                writer.info("rafthttp/transport.go:355", "removed remote peer", fields);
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

/// Logs the line that's only written by the member whose client asked for the change.
fn through_raft(writer: &mut LogWriter<'_>, kind: ConfChangeType, member: NodeId) {
    let kind = match kind {
        ConfChangeType::AddNode => "ConfChangeAddNode",
        ConfChangeType::RemoveNode => "ConfChangeRemoveNode",
        ConfChangeType::UpdateNode => "ConfChangeUpdateNode",
        ConfChangeType::AddLearnerNode => "ConfChangeAddLearnerNode",
    };
    let fields = vec![
        ("local-member-id", writer.me()),
        ("raft-conf-change", text(kind)),
        ("raft-conf-change-node-id", id(member)),
    ];
    let msg = "applied a configuration change through raft";
    writer.info("etcdserver/server.go:2018", msg, fields);
}
