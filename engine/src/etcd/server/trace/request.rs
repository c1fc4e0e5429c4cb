//! Traces of the way of a request: proposed or forwarded, read, applied, watched, and checked against users and alarms.

use crate::{
    base::{Index, NodeId, Peer, Term, Time, decisions},
    etcd::{
        mvcc::{KeyHash, KeyValue, watcher::WatchError},
        server::{AlarmType, Code, Compare, Gates, HashCheck, Method, Request, RpcError},
    },
};

/// The reason why a proposal hasn't come back, as far as a member can tell (`server.go`, `parseProposeCtxErr`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TimeoutReason {
    Unknown,
    /// This member was elected, at `elected`, soon after the proposal was made.
    LeaderFailed {
        elected: Time,
    },
    /// The connection to the leader was interrupted. On the leader, this means the connections to a quorum.
    ConnectionLost {
        lead: NodeId,
    },
}

impl TimeoutReason {
    /// Returns the error for the client.
    pub(crate) fn error(self) -> RpcError {
        match self {
            TimeoutReason::Unknown => RpcError::Timeout,
            TimeoutReason::LeaderFailed { .. } => RpcError::TimeoutDueToLeaderFail,
            TimeoutReason::ConnectionLost { .. } => RpcError::TimeoutDueToConnectionLost,
        }
    }
}

decisions! {
    /// A decision about a request that should become a log entry.
    ///
    /// After `v3_server.go`, `processInternalRaftRequestOnce`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Propose {
        /// The request was refused.
        Refused { error: RpcError } = format!("request refused: {error}"),
        /// A write was proposed to raft with this ID.
        Proposed { request_id: u64, bytes: u64 } = format!("proposed request {request_id:x} ({bytes} bytes)"),
        /// A write is waiting, because raft accepts no proposals without a leader.
        ProposalWaits { request_id: u64 } = format!("request {request_id:x} waits: no leader to propose to"),
        /// The client's deadline passed before there was a leader, so the write won't be proposed.
        ProposalLeft { request_id: u64 } = format!("request {request_id:x} is dropped before it's proposed, because its \
            client has stopped waiting"),
        /// The client no longer waits for a write that is under way. The write may still be applied.
        ProposalForsaken { request_id: u64 } =
            format!("request {request_id:x} is still on its way, but its client has stopped waiting"),
        /// A write that was proposed at `since` has timed out.
        RequestTimedOut { request_id: u64, since: Time, why: TimeoutReason } =
            format!("request {request_id:x} ends: {}", why.error()),
        /// A client's request is over at this member, `took` after it arrived. There's no `code` if it succeeded.
        Handled { method: Method, code: Option<Code>, took: Time } =
            text!("answered {} after {}", method.names().1, took),
    }
}

decisions! {
    /// A decision about a forwarded request.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Forward {
        /// A request was forwarded to the leader.
        Forwarded { request_id: u64, to: NodeId } = format!("forwarded request {request_id:x} to leader {to:x}"),
        /// A request has to be forwarded, but there's no leader.
        ForwardWaits { request_id: u64 } = format!("request {request_id:x} waits: no leader to forward it to"),
        /// No answer came within 500 ms, so the request is forwarded again.
        ForwardRetried { request_id: u64, to: NodeId } =
            format!("waiting for the leader's answer took too long, forwarding request {request_id:x} to {to:x} again"),
        /// The member that received a forwarded request has answered.
        ForwardAnswered { request_id: u64, from: NodeId, error: Option<RpcError> } = match error {
            None => format!("{from:x} answered the forwarded request {request_id:x}"),
            Some(error) => format!("{from:x} refused the forwarded request {request_id:x}: {error}"),
        },
        /// The leader changed while forwarded requests were waiting for its answer.
        ForwardFailedLeaderChanged { requests: u64 } =
            format!("leader changed while {requests} forwarded request(s) waited for its answer"),
        /// A forwarded request has timed out or was cancelled.
        ForwardGivenUp { request_id: u64 } = format!("forwarded request {request_id:x} timed out"),
    }
}

decisions! {
    /// A decision about a read.
    ///
    /// After `v3_server.go`, `linearizableReadLoop`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Read {
        /// The member asks the leader for its commit index, for a round of linearizable reads.
        ReadIndexAsked { context: u64, reads: u64 } =
            format!("read index requested for {reads} read(s), context {context:x}"),
        /// A linearizable read has to wait for the next round, because one is already under way.
        ReadQueued { behind: u64 } = format!("read waits for the next round; {behind} read(s) are in the present one"),
        /// The leader has answered. The reads can be served once `index` is applied.
        ReadIndexKnown { context: u64, index: Index, applied: Index } =
            format!("read index of {context:x} is {index}; applied is {applied}"),
        /// A read was answered from this process's store.
        ReadServed { applied: Index, needed: Index, linearizable: bool } =
            format!("read served at applied index {applied} (needed {needed}, linearizable {linearizable})"),
        /// No answer came within 500 ms, so the member asks again.
        ReadIndexRetried { context: u64 } =
            format!("waiting for ReadIndex response took too long, retrying (context {context:x})"),
        /// The leader changed while reads were waiting for its answer.
        ReadFailedLeaderChanged { reads: u64 } = format!("leader changed while {reads} read(s) waited for its index"),
        /// A linearizable read goes through the log, like a write.
        ReadProposed { request_id: u64, bytes: u64 } = format!("proposed read {request_id:x} ({bytes} bytes)"),
        /// The leader's answer didn't arrive within the request timeout, so the whole round fails.
        ReadIndexTimedOut { context: u64, reads: u64, timeout: Time } =
            format!("timed out waiting for read index response (context {context:x}, {reads} read(s))"),
        /// The client's deadline has passed. The read is dropped, but its round continues.
        ReadLeft { waited: Time } = format!("read is dropped after {waited}, because its client has stopped waiting"),
        /// The leader's clock hasn't ticked for a while, so it asks a quorum before it revokes expired leases.
        LeadershipAsked { leases: u64 } = format!("asks a quorum whether it still leads, to revoke {leases} lease(s)"),
        /// Expired leases aren't revoked, because this member couldn't confirm that it's still the leader.
        RevokeIgnored { leases: u64, lead: NodeId, error: Option<RpcError> } =
            format!("Ignore the lease revoking request because current member isn't a leader ({leases} lease(s))"),
    }
}

decisions! {
    /// What happened to a committed entry.
    ///
    /// After `server.go`, `applyEntryNormal`. For the changes in the store, see [`mvcc::Trace`](crate::etcd::mvcc::Trace).
    #[derive(Clone, PartialEq, Debug)]
    pub enum Apply {
        /// A committed entry was applied.
        Applied { index: Index, term: Term, request_id: u64, revision: i64, gates: Gates } =
            text!("applied entry {} (term {}, request {}) at revision {}", index, term, format!("{request_id:x}"), revision),
        /// The request of an entry was refused. `request` is its form in etcd's log.
        ApplyFailed { request: Box<str>, error: RpcError } = format!("failed to apply request: {}", error.inner_text()),
        /// A read or a write took more than 100 ms. A read's time includes the wait for its read index.
        ApplySlow { request: Box<str>, took: Time, is_read: bool } = format!("apply request took too long: {took}"),
        /// An empty committed entry, which is the first one of a new leader.
        AppliedEmpty { index: Index, term: Term } =
            text!("applied entry {} (term {}): empty, it only marks the term", index, term),
        /// A committed read was skipped, because no client of this member is waiting for it.
        ReadEntrySkipped { index: Index, term: Term, request_id: u64 } =
            text!("skipped entry {} (term {}, request {}): it's a read of another member", index, term, format!("{request_id:x}")),
        /// A transaction chose one of its two paths. If a comparison doesn't hold, `failed` contains it, together with the key
        /// for which it fails.
        TxnDecided { compares: u64, failed: Option<Box<(Compare, KeyValue)>> } = match failed.as_deref() {
            None => text!("transaction: all {} comparison(s) are true", compares),
            Some((compare, kv)) => text!("transaction: {} is false: {}", compare, compare.found(kv)),
        },
    }
}

decisions! {
    /// A decision about watchers.
    ///
    /// After `v3rpc/watch.go` and `mvcc/watchable_store.go`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Watch {
        /// A client asked for a watcher. It starts at revision `start`, or after the store's current `revision` if `start` is 0.
        WatcherCreated { watch_id: i64, start: i64, revision: i64, refused: Option<WatchError> } = match (refused, start) {
            (Some(why), _) => text!("a watcher is refused: {}", why.text()),
            (None, 0) => text!("watcher {} starts after revision {}", watch_id, revision),
            (None, start) => text!("watcher {} starts at revision {}; the store is at {}", watch_id, start, revision),
        },
        /// A client cancelled a watcher.
        WatcherCancelled { watch_id: i64 } = text!("watcher {} is cancelled", watch_id),
        /// A watcher was cancelled because the first revision that it needs is compacted.
        WatcherCompacted { watch_id: i64, compact_revision: i64 } =
            text!("watcher {} ends, because it wants revisions from before the compaction at {}", watch_id, compact_revision),
        /// Events are being sent to a watcher.
        EventsSent { client: Peer, watch_id: i64, events: u64, revision: i64 } =
            text!("sends {} event(s) to watcher {} at revision {}", events, watch_id, revision),
        /// Watchers that started in the past have received the events they missed. `left` watchers are still behind.
        CaughtUp { watchers: u64, left: u64, revision: i64 } =
            text!("{} watcher(s) have caught up with revision {}, {} haven't", watchers, revision, left),
        /// Some clients are too slow to take their watchers' events, so the events are kept for them.
        ClientTooSlow { victims: u64 } = text!("{} watcher(s) are waiting for slow clients", victims),
    }
}

decisions! {
    /// A decision about users, roles or tokens.
    ///
    /// After `server/auth/store.go`.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Auth {
        /// A user or a role changed, or authentication was turned on or off.
        AuthChanged { request: Box<Request>, revision: u64 } =
            text!("applied `{}`: the auth store is at revision {}", request.command(), revision),
        /// A member applied the entry that creates a token.
        TokenAssigned { user: String } = text!("user {} has a new token", user),
        /// A request waits because its token comes from an entry that this member hasn't applied yet.
        TokenWaits { index: Index, applied: Index } =
            text!("the request waits for its token, which comes from entry {}: this member has applied {}", index, applied),
        /// The member doesn't know the token. It has expired, or the member has restarted.
        TokenUnknown = "invalid auth token",
        /// The user doesn't exist, or the password is wrong.
        LoginRefused { user: String, error: RpcError } = format!("invalid authentication was requested for {user}"),
    }
}

decisions! {
    /// A decision about the quota or an alarm.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Alarm {
        /// A request wouldn't fit into the quota, so the member raises the alarm and doesn't propose the request.
        QuotaRefuses { size: u64, cost: u64, quota: u64 } =
            text!("the file has {} bytes and the request needs {}, but the quota is {}", size, cost, quota),
        /// A request didn't fit into the quota when it was applied. It was carried out anyway, and the member raises the alarm.
        QuotaExceeded { size: u64, quota: u64 } = "message exceeded backend quota; raising alarm",
        /// The first alarm of its type was applied.
        AlarmRaised { alarm: AlarmType, from: NodeId } = format!("alarm raised: {} from {from:x}", alarm.name()),
        /// The last alarm of its type was cleared.
        AlarmDisarmed { alarm: AlarmType, from: NodeId } = format!("alarm disarmed: {} from {from:x}", alarm.name()),
        /// `/health` says no because of an alarm.
        HealthFails { alarm: AlarmType, from: NodeId } = "serving /health false due to an alarm",
        /// `/readyz` or `/livez` says no.
        ProbeFails { path: Box<str>, reason: Box<str> } = format!("Health check error at {path}"),
        /// A member asks the others for the hash of their keys.
        HashesAsked { check: HashCheck, revision: i64 } =
            text!("asks the other members for their hash at revision {}", revision),
        /// A peer has other keys than this member.
        HashesDiffer { check: HashCheck, peer: NodeId, ours: KeyHash, theirs: u32 } =
            text!("member {} has hash {} at revision {}, and this member has {}", format!("{peer:x}"), theirs, ours.revision, ours.hash),
        /// A follower has a revision that its leader doesn't have, although the leader has applied every committed entry.
        FollowerAhead { peer: NodeId, ours: i64, theirs: i64 } =
            text!("member {} is at revision {}, but its leader is only at {}", format!("{peer:x}"), theirs, ours),
        /// A peer doesn't answer the question for its hash.
        HashMissing { check: HashCheck, peer: NodeId, revision: i64 } =
            text!("member {} doesn't answer with its hash", format!("{peer:x}")),
        /// All peers that could be compared have the same keys. `asked` is 0 if there was no new compaction to ask about.
        HashesMatch { check: HashCheck, matched: Box<[NodeId]>, asked: u64 } =
            text!("the hashes match; members compared: {}", matched.len()),
    }
}
