//! Traces of the cluster: its leader, its members and their rows, its version, and a server's own proposals.

use crate::{
    base::{Index, NONE, NodeId, Release, Term, Time, decisions},
    etcd::{
        raft::{
            ConfChangeType, ConfChangeV2, MessageType,
            tracker::{GroupConfig, confchange::ConfChangeError},
        },
        server::{Cluster, ClusterVersion, RpcError, ServerRequest, membership::version::Silent},
    },
};
use std::fmt;

decisions! {
    /// A decision about the leadership.
    ///
    /// After raft's `node.go`, `run`, and `server.go`, `MoveLeader`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Leader {
        /// The known leader has changed (etcd raft `node.go`, `run`). `NONE` means that there's no leader.
        LeaderChanged { id: NodeId, before: NodeId, lead: NodeId, term: Term } = match (*before, *lead) {
            (_, NONE) => format!("raft.node: {id:x} lost leader {before:x} at term {term}"),
            (NONE, _) => format!("raft.node: {id:x} elected leader {lead:x} at term {term}"),
            _ => format!("raft.node: {id:x} changed leader from {before:x} to {lead:x} at term {term}"),
        },
        /// A heartbeat to this member was sent too late. The time since the previous one was longer than twice the interval, by
        /// `exceeded` (`raft.go`, `processMessages`).
        HeartbeatLate { to: NodeId, exceeded: Time } =
            format!("leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk: \
                to {to:x}, exceeded by {exceeded}"),
        /// A client asked for a leader transfer.
        LeaderMoveAsked { to: NodeId } = format!("leadership transfer starting: to {to:x}"),
        /// A leader transfer is complete, or wasn't completed in time.
        LeaderMoved { to: NodeId, done: bool, took: Time } = match done {
            true => format!("leadership transfer finished: {to:x} leads after {took}"),
            false => format!("leadership transfer to {to:x} not finished after {took}"),
        },
    }
}

/// The requested change of a member.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MemberRequest {
    /// Add the member as a voter or a learner.
    Add { is_learner: bool, peer_urls: Vec<String> },
    /// Remove the member.
    Remove,
    /// Promote a learner to a voter.
    Promote,
}

decisions! {
    /// A decision about a membership change.
    ///
    /// After `server.go`, `configure` and `applyConfChange`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Membership {
        /// A membership change was proposed to raft with this ID.
        ConfChangeProposed { request_id: u64, kind: ConfChangeType, member: NodeId } =
            format!("proposed {kind:?} {member:x} as request {request_id:x}"),
        /// A change of several members was proposed to raft from outside.
        ConfChangeV2Proposed { change: Box<ConfChangeV2> } =
            format!("proposed a configuration change of {} member(s), {:?}", change.changes.len(), change.transition),
        /// The change was refused because the started members would no longer form a quorum.
        NotEnoughStarted { action: MemberRequest, member: NodeId, started: u64, quorum: u64 } =
            format!("rejecting the change of member {member:x}; started member will be less than quorum: {started} of {quorum}"),
        /// The change was refused because this member hasn't been connected to enough others for long enough.
        Unhealthy { action: MemberRequest, member: NodeId, active: u64, needed: u64 } =
            format!("rejecting the change of member {member:x}; local member has not been connected to all peers, reconfigure \
                breaks active quorum: {active} of {needed}"),
        /// How much of the leader's log a learner has before its promotion. Nine tenths are enough.
        LearnerMeasured { member: NodeId, matched: Index, leader: Index, ready: bool, is_forwarded: bool } =
            format!("learner {member:x} has {matched} of the leader's {leader} entries: {}",
                if *ready { "ready" } else { "not ready" }),
        /// A committed membership change was applied. `asked` is true if a client of this member is waiting for it.
        AppliedConfChange {
            index: Index,
            kind: ConfChangeType,
            member: NodeId,
            peer_urls: Vec<String>,
            promoted: bool,
            asked: bool,
            /// True if the database already has the change, and the process has read the members from there.
            is_ignored: bool,
        } = format!("applied a configuration change at {index}: member {member:x} {}", match kind {
            ConfChangeType::AddNode if *promoted => "promoted",
            ConfChangeType::AddNode => "added",
            ConfChangeType::AddLearnerNode => "added as learner",
            ConfChangeType::RemoveNode => "removed",
            ConfChangeType::UpdateNode => "updated",
        }),
        /// A committed membership change is no longer valid.
        ConfChangeInvalid { index: Index, member: NodeId, error: RpcError } =
            format!("Validation on configuration change failed at {index}, member {member:x}: {error}"),
        /// A committed change of several members was applied.
        AppliedConfChangeV2 { index: Index, config: Box<GroupConfig> } =
            format!("applied a configuration change at {index}: {config}"),
        /// A committed change was ignored, because it doesn't fit a joint configuration or because it would bring back a removed
        /// member.
        ConfChangeV2Rejected { index: Index, error: Option<ConfChangeError> } = match error {
            Some(error) => format!("skipped the configuration change at {index}: {error}"),
            None => format!("skipped the configuration change at {index}: it names a member that was removed"),
        },
        /// This member was removed from the cluster. It stops a second later.
        RemovedSelf { index: Index } = format!("this member is removed by the configuration change at {index}; stopping"),
        /// A message from a removed member was rejected, and that member is informed.
        RejectedRemoved { from: NodeId, kind: MessageType } =
            format!("rejected Raft message from removed member {from:x}: {kind}"),
        /// A peer reported that this member was removed.
        ToldRemoved { from: NodeId } = format!("{from:x} says: the member has been permanently removed from the cluster"),
    }
}

/// What a process does after it has read the members.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Then {
    /// It completes its start.
    Starts,
    /// Its release refuses what it has read.
    Ends,
    /// The members came with the leader's snapshot, so it connects to them again.
    Reconnects,
}

decisions! {
    /// A decision about the members' rows.
    ///
    /// After `api/membership/cluster.go`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Row {
        /// The process has read the members, from their rows or from the snapshot's v2 store.
        MembersRecovered { cluster: Box<Cluster>, from_rows: bool, then: Then } =
            format!("recovered {} member(s) from {}", cluster.members().count(), if *from_rows { "the database" } else { "the snapshot" }),
        /// A learner is a voter now, but this release doesn't rewrite its row.
        RowKept { member: NodeId } = format!("the row of {member:x} still says learner"),
        /// A voter's row said learner, and has been rewritten.
        RowRewritten { member: NodeId } = format!("the row of {member:x} no longer says learner"),
        /// A row that said learner has been corrected from the snapshot, or from a promotion in the log.
        RowCorrected { member: NodeId, by_snapshot: bool } = format!("the row of {member:x} is corrected: it's a voter"),
        /// A row can't be checked, because no snapshot knows its member.
        RowUnchecked { member: NodeId } = format!("member {member:x} is only in v3store but missing in v2store"),
        /// An entry has the name and the addresses of a member that's been removed since.
        AttributesSkipped { member: NodeId } = format!("skipped attributes update of removed member {member:x}"),
        /// The process has looked for rows without a member.
        ZombiesChecked { after: &'static str } = format!("checking and cleaning up zombie members {after}"),
        /// The row of a member that's long gone has been deleted.
        ZombieRemoved { member: NodeId } = format!("Removing zombie member {member:x} from v3store"),
    }
}

decisions! {
    /// A decision about a server's own proposals.
    ///
    /// After `server.go`, `publish`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Publish {
        /// A client's request arrived before this process had published its name.
        NotReadyToServe = "not ready to serve client requests",
        /// The server's own proposal is waiting for a leader.
        OwnWaits { request_id: u64, own: ServerRequest } = format!("{own} waits for a leader as request {request_id:x}"),
        /// The server's own proposal was passed to raft.
        OwnProposed { request_id: u64, own: ServerRequest } = format!("{own} is proposed as request {request_id:x}"),
        /// The server's own proposal wasn't applied, because raft dropped it or because it timed out.
        OwnTimedOut { request_id: u64, own: ServerRequest, since: Time, error: RpcError } = match own {
            ServerRequest::Publish => format!("failed to publish local member to cluster through raft: {error}"),
            ServerRequest::Version(_) => format!("failed to update cluster version: {error}"),
            ServerRequest::EndDowngrade => format!("failed to cancel downgrade: {error}"),
            ServerRequest::V2Read => format!("failed to read the v2 store: {error}"),
            ServerRequest::Revoke(id) => format!("failed to revoke lease {id:016x}: {error}"),
            ServerRequest::Alarm(alarm) => format!("failed to raise the alarm {}: {error}", alarm.name()),
            ServerRequest::Checkpoint { .. } => format!("the time left on leases wasn't saved: {error}"),
            ServerRequest::Compact { revision } => format!("failed auto compaction at revision {revision}: {error}"),
        },
        /// Old revisions are being compacted, as this server had requested. `took` is the time since the request.
        AutoCompacted { revision: i64, took: Time } =
            format!("completed auto compaction at revision {revision}, took {took}"),
        /// A member's name and client addresses were published.
        Published { index: Index, member: NodeId } =
            format!("published member {member:x} to cluster through raft at {index}"),
        /// This process has published its name and starts to serve clients, beginning with the `waiting` requests.
        ReadyToServe { waiting: u64 } = "ready to serve client requests",
    }
}

impl fmt::Display for ServerRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ServerRequest::Publish => f.write_str("this member's name"),
            ServerRequest::Version(version) => write!(f, "cluster version {version}"),
            ServerRequest::EndDowngrade => f.write_str("the end of the downgrade"),
            ServerRequest::V2Read => f.write_str("a read of the v2 store"),
            ServerRequest::Revoke(id) => write!(f, "the end of lease {id:016x}"),
            ServerRequest::Compact { revision } => {
                write!(f, "the compaction at revision {revision}")
            }
            ServerRequest::Alarm(alarm) => write!(f, "the alarm {}", alarm.name()),
            ServerRequest::Checkpoint { .. } => f.write_str("the time left on leases"),
        }
    }
}

decisions! {
    /// A decision about the cluster's version.
    ///
    /// After `etcdserver/version`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Version {
        /// The leader has asked all members for their versions. The members in `unknown` couldn't be reached. If `decided` is
        /// set, the leader proposes it.
        Decided {
            current: Option<ClusterVersion>,
            decided: Option<ClusterVersion>,
            unknown: Vec<Silent>,
        } = match (current, decided) {
            (None, Some(version)) => format!("setting up initial cluster version: {version}"),
            (Some(current), Some(version)) => format!("updating cluster version from {current} to {version}"),
            (_, None) => format!("the versions of {} member(s) are not known", unknown.len()),
        },
        /// The entry at `index` sets the cluster version.
        Set { index: Index, before: Option<ClusterVersion>, version: ClusterVersion } = match before {
            None => format!("set initial cluster version {version}"),
            Some(before) => format!("updated cluster version from {before} to {version}"),
        },
        /// The version that this leader proposed is now in force.
        Updated { version: ClusterVersion } = format!("cluster version is updated to {version}"),
        /// A member runs a later release than the leader.
        NewerMember { member: NodeId, release: &'static Release } =
            format!("leader found higher-versioned member {member:x}: {release}"),
        /// The database has been converted to the cluster version, perhaps for a `downgrade`.
        StorageUpdated { from: ClusterVersion, to: ClusterVersion, downgrade: Option<ClusterVersion> } =
            format!("updated storage version from {from} to {to}"),
        /// The cluster version has fallen, so a snapshot is due.
        SnapshotForced { before: ClusterVersion, version: ClusterVersion } =
            format!("Cluster version downgrade from {before} to {version} detected, forcing snapshot"),
        /// The entry at `index` is a v2 request, which this release ignores.
        V2Dropped { index: Index } = format!("dropping legacy v2 WAL request at {index}"),
        /// A downgrade can't begin or be cancelled.
        DowngradeRefused { error: RpcError } = format!("reject downgrade request: {error}"),
        /// The entry at `index` begins a downgrade, or ends it.
        DowngradeSet { index: Index, target: Option<ClusterVersion> } = match target {
            Some(target) => format!("a downgrade to {target} is enabled"),
            None => "the downgrade is over".into(),
        },
        /// The downgrade isn't complete, because this member runs another version.
        DowngradeWaits { member: NodeId, release: &'static Release, target: ClusterVersion } =
            format!("member {member:x} runs {release}, and the downgrade's target is {target}"),
        /// All members run the target, so the leader ends the downgrade.
        Downgraded { target: ClusterVersion } = format!("the cluster has been downgraded to {target}"),
    }
}
