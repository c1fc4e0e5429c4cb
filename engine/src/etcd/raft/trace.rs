//! Explains why a member did what it did. Each decision is a value with its operands, and there's one enum
//! per topic. The operand `id` is always the member that decides.
//!
//! For each logger call in etcd there is a variant here, and its `Display` is exactly etcd's line. More
//! variants cover decisions that etcd doesn't log but that a learner would ask about. These have no
//! [`Trace::level`]. A trace never influences the state.

use super::{ConfChangeV2, ConfState, EntryId, MessageType, ProgressBrief, RaftError, describe};
use super::{membership::ChangeRefused, tracker::GroupConfig, tracker::quorum::Joint};
use crate::base::{Index, NodeId, Term, decisions};
use std::fmt;

/// Declares decisions like [`decisions!`], with the level at which etcd's raft logs each of them, as in
/// `= Info format!("…")`. `Ours` marks the decisions that etcd doesn't log.
macro_rules! lines {
    (
        $(#[$attribute:meta])*
        pub enum $name:ident { $(
            $(#[$of_variant:meta])*
            $variant:ident $({ $($fields:tt)* })? = $level:ident $sentence:expr
        ),* $(,)? }
    ) => {
        $crate::base::decisions! {
            $(#[$attribute])*
            pub enum $name { $( $(#[$of_variant])* $variant $({ $($fields)* })? = $sentence ),* }
        }

        impl $name {
            /// Returns the level at which raft logs this, or `None` if raft doesn't log it.
            pub fn level(&self) -> Option<Level> {
                match self { $( $name::$variant { .. } => lines!($level) ),* }
            }
        }
    };
    (Ours) => { None };
    ($level:ident) => { Some(Level::$level) };
}

/// The log level in etcd.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Level {
    /// Details for developers.
    Debug,
    /// Normal events.
    Info,
    /// Unusual events.
    Warn,
    /// Errors.
    Error,
}

decisions! {
    /// A decision, grouped by topic.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Trace of {
        /// Roles and terms.
        Role(Role),
        /// Votes and elections.
        Election(Election),
        /// Proposed entries.
        Proposal(Proposal),
        /// Replication from the leader to its followers.
        Append(Append),
        /// The state of entries: replaced, on disk, committed.
        Log(Log),
        /// Linearizable reads.
        Read(Read),
        /// Leadership transfers.
        Transfer(Transfer),
        /// Snapshots for followers that are too far behind.
        Snapshot(Snapshot),
        /// Configuration changes.
        Membership(Membership),
    }
}

impl Trace {
    /// Returns the level at which raft logs this, or `None` if raft doesn't log it.
    pub fn level(&self) -> Option<Level> {
        match self {
            Trace::Role(trace) => trace.level(),
            Trace::Election(trace) => trace.level(),
            Trace::Proposal(trace) => trace.level(),
            Trace::Append(trace) => trace.level(),
            Trace::Log(trace) => trace.level(),
            Trace::Read(trace) => trace.level(),
            Trace::Transfer(trace) => trace.level(),
            Trace::Snapshot(trace) => trace.level(),
            Trace::Membership(trace) => trace.level(),
        }
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Level::Debug => "DEBUG",
            Level::Info => "INFO",
            Level::Warn => "WARN",
            Level::Error => "ERROR",
        })
    }
}

lines! {
    /// Roles and terms: a member's role, and why it changed.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Role {
        NewRaft { id: NodeId, peers: Vec<NodeId>, term: Term, commit: Index, applied: Index, last: EntryId } = Info {
            let EntryId { term: lt, index } = last;
            format!("newRaft {id:x} [peers: [{}], term: {term}, commit: {commit}, applied: {applied}, lastindex: {index}, \
                lastterm: {lt}]", list(peers))
        },
        BecameFollower { id: NodeId, term: Term } = Info format!("{id:x} became follower at term {term}"),
        BecamePreCandidate { id: NodeId, term: Term } = Info format!("{id:x} became pre-candidate at term {term}"),
        BecameCandidate { id: NodeId, term: Term } = Info format!("{id:x} became candidate at term {term}"),
        BecameLeader { id: NodeId, term: Term } = Info format!("{id:x} became leader at term {term}"),
        HigherTerm { id: NodeId, term: Term, kind: MessageType, from: NodeId, theirs: Term } = Info
            format!("{id:x} [term: {term}] received a {kind} message with higher term from {from:x} [term: {theirs}]"),
        LowerTerm { id: NodeId, term: Term, kind: MessageType, from: NodeId, theirs: Term } = Info
            format!("{id:x} [term: {term}] ignored a {kind} message with lower term from {from:x} [term: {theirs}]"),
        /// An old leader gets an answer with the current term, which makes it step down.
        OldLeaderAnswered { id: NodeId, term: Term, from: NodeId, theirs: Term } = Ours
            format!("{id:x} [term: {term}] informs {from:x} [term: {theirs}] of the newer term"),
        /// The first message from a new leader has arrived.
        LeaderFollowed { id: NodeId, lead: NodeId, term: Term } = Ours format!("{id:x} follows leader {lead:x} at term {term}"),
        LeaderForgotten { id: NodeId, lead: NodeId, term: Term } = Info
            format!("{id:x} forgetting leader {lead:x} at term {term}"),
        ForgetLeaderIgnored = Error "ignoring MsgForgetLeader due to ReadOnlyLeaseBased",
        /// A leader checks which members have answered since the last check.
        QuorumChecked { id: NodeId, active: Vec<(NodeId, bool)> } = Ours {
            let answered: Vec<NodeId> = active.iter().filter(|(_, a)| *a).map(|(peer, _)| *peer).collect();
            format!("{id:x} checked its quorum: heard from [{}] of {}", list(&answered), active.len())
        },
        SteppedDown { id: NodeId } = Warn format!("{id:x} stepped down to follower since quorum is not active"),
    }
}

/// Both sides of a vote request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Ballot {
    /// The voter.
    pub id: NodeId,
    /// The last entry of the voter's log.
    pub last: EntryId,
    /// The member that the voter has voted for in its term.
    pub vote: NodeId,
    /// The leader, as far as the voter knows.
    pub lead: NodeId,
    /// The type of the request: a vote or a pre-vote.
    pub kind: MessageType,
    /// The candidate.
    pub from: NodeId,
    /// The last entry of the candidate's log.
    pub theirs: EntryId,
    /// The voter's term.
    pub term: Term,
}

lines! {
    /// Elections: vote requests and votes.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Election {
        /// The member hasn't heard from a leader during its election timeout of `drawn` ticks.
        ElectionTimeout { id: NodeId, lead: NodeId, elapsed: u32, drawn: u32 } = Ours
            format!("{id:x} heard nothing from leader {lead:x} for {elapsed} ticks"),
        ElectionStarted { id: NodeId, term: Term } = Info format!("{id:x} is starting a new election at term {term}"),
        HupIgnoredByLeader { id: NodeId } = Debug format!("{id:x} ignoring MsgHup because already leader"),
        Unpromotable { id: NodeId } = Warn format!("{id:x} is unpromotable and can not campaign"),
        /// The member has won the pre-vote, but in the meantime it's no longer allowed to become leader.
        UnpromotableCampaign { id: NodeId } = Warn format!("{id:x} is unpromotable; campaign() should have been called"),
        CampaignHeldByConfChange { id: NodeId, term: Term } = Warn
            format!("{id:x} cannot campaign at term {term} since there are still pending configuration changes to apply"),
        VoteRequested { id: NodeId, last: EntryId, kind: MessageType, to: NodeId, term: Term } = Info {
            let EntryId { term: lt, index } = last;
            format!("{id:x} [logterm: {lt}, index: {index}] sent {kind} request to {to:x} at term {term}")
        },
        VoteIgnored { ballot: Ballot, remaining: u32 } = Info
            format!("{}: lease is not expired (remaining ticks: {remaining})", vote(ballot, "ignored", "from")),
        VoteCast { ballot: Ballot } = Info vote(ballot, "cast", "for"),
        VoteRejected { ballot: Ballot } = Info vote(ballot, "rejected", "from"),
        VoteReceived { id: NodeId, kind: MessageType, from: NodeId, term: Term, granted: bool } = Info {
            let word = if *granted { "" } else { " rejection" };
            format!("{id:x} received {kind}{word} from {from:x} at term {term}")
        },
        VoteTally { id: NodeId, kind: MessageType, granted: u64, rejected: u64 } = Info
            format!("{id:x} has received {granted} {kind} votes and {rejected} vote rejections"),
    }
}

fn vote(ballot: &Ballot, verb: &str, preposition: &str) -> String {
    let Ballot { id, last, vote, kind, from, theirs, term, .. } = ballot;
    format!(
        "{id:x} [logterm: {}, index: {}, vote: {vote:x}] {verb} {kind} {preposition} {from:x} \
         [logterm: {}, index: {}] at term {term}",
        last.term, last.index, theirs.term, theirs.index
    )
}

lines! {
    /// Proposals: what happens to a write that reaches a member.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Proposal {
        ProposalWithoutLeader { id: NodeId, term: Term } = Info format!("{id:x} no leader at term {term}; dropping proposal"),
        ForwardingDisabled { id: NodeId, lead: NodeId, term: Term } = Info
            format!("{id:x} not forwarding to leader {lead:x} at term {term}; dropping proposal"),
        /// A follower passes proposals on to the leader.
        ProposalForwarded { id: NodeId, lead: NodeId, count: u64 } = Ours
            format!("{id:x} passed {count} proposals on to leader {lead:x}"),
        ProposalDuringTransfer { id: NodeId, term: Term, to: NodeId } = Debug
            format!("{id:x} [term {term}] transfer leadership to {to:x} is in progress; dropping proposal"),
        UncommittedTooLarge { id: NodeId } = Warn
            format!("{id:x} appending new entries to log would exceed uncommitted entry size limit; dropping proposal"),
        /// A leader appends entries to its own log.
        EntriesAppended { id: NodeId, first: Index, last: Index } = Ours
            format!("{id:x} appended entries [{first}, {last}] to its log"),
    }
}

lines! {
    /// Replication: what a leader sends, and how a follower reacts.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Append {
        /// Entries for a follower have to wait, because a probe is unanswered, the window is full or a
        /// snapshot is on its way.
        SendPaused { id: NodeId, to: NodeId, progress: Box<ProgressBrief> } = Ours
            format!("{id:x} sends nothing to {to:x} [{progress}]"),
        /// A follower's log contains `prev`, and now everything up to `last`.
        AppendAccepted { id: NodeId, from: NodeId, prev: EntryId, last: Index } = Ours
            format!("{id:x} accepted MsgApp after [logterm: {}, index: {}] from {from:x}: has {last}", prev.term, prev.index),
        /// The append starts before the commit index, so it's outdated.
        AppendStale { id: NodeId, from: NodeId, prev: Index, committed: Index } = Ours
            format!("{id:x} skipped MsgApp after index {prev} from {from:x}: committed {committed}"),
        AppendRejected { id: NodeId, ours: Term, prev: EntryId, from: NodeId } = Debug {
            let EntryId { term, index } = prev;
            format!("{id:x} [logterm: {ours}, index: {index}] rejected MsgApp [logterm: {term}, index: {index}] from {from:x}")
        },
        AppendRejectionReceived { id: NodeId, hint: Index, hint_term: Term, from: NodeId, index: Index } = Debug
            format!("{id:x} received MsgAppResp(rejected, hint: (index {hint}, term {hint_term})) from {from:x} for index {index}"),
        ProgressDecreased { id: NodeId, to: NodeId, progress: Box<ProgressBrief> } = Debug
            format!("{id:x} decreased progress of {to:x} to [{progress}]"),
        /// The logs are known to agree up to `matched`. From now on, the leader streams.
        ReplicateStarted { id: NodeId, to: NodeId, matched: Index } = Ours
            format!("{id:x} streams to {to:x}: logs agree up to {matched}"),
        PeerUnreachable { id: NodeId, to: NodeId, progress: Box<ProgressBrief> } = Debug
            format!("{id:x} failed to send message to {to:x} because it is unreachable [{progress}]"),
        NoProgress { id: NodeId, from: NodeId } = Debug format!("{id:x} no progress available for {from:x}"),
    }
}

lines! {
    /// The log: entries that are replaced, on disk or committed.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Log {
        ConflictFound { index: Index, existing: Term, term: Term } = Info
            format!("found conflict at index {index} [existing term: {existing}, conflicting term: {term}]"),
        UnstableReplaced { index: Index } = Info format!("replace the unstable entries from index {index}"),
        UnstableTruncated { index: Index } = Info format!("truncate the unstable entries before index {index}"),
        StableMissing { index: Index } = Info format!("entry at index {index} missing from unstable log; ignoring"),
        StableIsSnapshot { index: Index } = Info format!("entry at index {index} matched unstable snapshot; ignoring"),
        StableMismatch { index: Index, term: Term, ours: Term } = Info
            format!("entry at (index,term)=({index},{term}) mismatched with entry at ({index},{ours}) in unstable log; ignoring"),
        StableOfLowerTerm { id: NodeId, term: Term, theirs: Term } = Info
            format!("{id:x} [term: {term}] ignored entry appends from a MsgStorageAppendResp message with lower term [term: \
                {theirs}]"),
        /// A quorum has everything up to `to`, and that last entry is of the leader's term.
        CommitAdvanced { id: NodeId, from: Index, to: Index, matches: Vec<(NodeId, Index)> } = Ours {
            let has: Vec<String> = matches.iter().map(|(id, m)| format!("{id:x}:{m}")).collect();
            format!("{id:x} commits {to} after {from}: a quorum of [{}] has it", has.join(" "))
        },
        /// A quorum has `index`, but the entry is of an older term, so it could still be replaced.
        CommitHeldOldTerm { id: NodeId, index: Index, term: Term, current: Term } = Ours
            format!("{id:x} doesn't commit {index} by counting, because it's from term {term}, and this is term {current}"),
        /// A follower learns the new commit index.
        CommitLearned { id: NodeId, from: Index, to: Index, lead: NodeId } = Ours
            format!("{id:x} learned from {lead:x} that {to} is committed, after {from}"),
    }
}

lines! {
    /// Reads: how a leader makes sure that it's still the leader.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Read {
        ReadWithoutLeader { id: NodeId, term: Term } = Info
            format!("{id:x} no leader at term {term}; dropping index reading msg"),
        /// The leader hasn't committed an entry in its term yet, so its commit index may be behind.
        ReadHeld { id: NodeId, committed: Index, term: Term, current: Term } = Ours
            format!("{id:x} holds a read back: its last commit {committed} is from term {term}, and this is term {current}"),
        ReadsReleasedTooEarly = Error
            "pending MsgReadIndex should be released only after first commit in current term",
        /// The leader asks its quorum. If the quorum confirms, the read gets `index`.
        ReadRequested { id: NodeId, index: Index, number: u64 } = Ours
            text!("{} asks its quorum about read {} at commit {}", format!("{id:x}"), number, index),
        /// `from` has answered the heartbeat for read `number`. So far, `acks` have answered, out of
        /// `voters`.
        ReadAcknowledged { id: NodeId, from: NodeId, number: u64, acks: Vec<NodeId>, voters: Box<Joint> } = Ours
            format!("{id:x} got an answer from {from:x} about read {number}: [{}] of {voters} have answered", list(acks)),
        /// The members in `acks` still considered this member their leader after the read had arrived.
        ReadConfirmed { id: NodeId, index: Index, number: u64, acks: Vec<NodeId> } = Ours
            format!("{id:x} confirmed read {number} at {index}: [{}] answered", list(acks)),
        /// The leader answers the read without asking a quorum.
        ReadTrusted { id: NodeId, index: Index } = Ours format!("{id:x} answers a read at {index} without asking its quorum"),
        /// A follower's read may be answered once `index` is applied.
        ReadAnswered { id: NodeId, from: NodeId, index: Index } = Ours
            format!("{id:x} learned from {from:x} that a read is linearizable from {index} on"),
        BadReadAnswer { id: NodeId, from: NodeId, count: u64 } = Error
            format!("{id:x} invalid format of MsgReadIndexResp from {from:x}, entries count: {count}"),
    }
}

fn list(ids: &[NodeId]) -> String {
    ids.iter().map(|id| format!("{id:x}")).collect::<Vec<_>>().join(",")
}

lines! {
    /// Leadership transfers.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Transfer {
        TransferStarted { id: NodeId, term: Term, to: NodeId } = Info
            format!("{id:x} [term {term}] starts to transfer leadership to {to:x}"),
        TransferAborted { id: NodeId, term: Term, to: NodeId } = Info
            format!("{id:x} [term {term}] abort previous transferring leadership to {to:x}"),
        TransferRepeated { id: NodeId, term: Term, to: NodeId } = Info
            format!("{id:x} [term {term}] transfer leadership to {to:x} is in progress, ignores request to same node {to:x}"),
        TransferToSelf { id: NodeId } = Debug format!("{id:x} is already leader. Ignored transferring leadership to self"),
        TransferToLearner { id: NodeId } = Debug format!("{id:x} is learner. Ignored transferring leadership"),
        TransferWithoutLeader { id: NodeId, term: Term } = Info
            format!("{id:x} no leader at term {term}; dropping leader transfer msg"),
        TimeoutNowSent { id: NodeId, to: NodeId } = Info format!("{id:x} sent MsgTimeoutNow to {to:x} after received MsgAppResp"),
        TimeoutNowSentAtOnce { id: NodeId, to: NodeId } = Info
            format!("{id:x} sends MsgTimeoutNow to {to:x} immediately as {to:x} already has up-to-date log"),
        TimeoutNowReceived { id: NodeId, term: Term, from: NodeId } = Info
            format!("{id:x} [term {term}] received MsgTimeoutNow from {from:x} and starts an election to get leadership."),
        TimeoutNowIgnored { id: NodeId, term: Term, role: super::Role, from: NodeId } = Debug
            format!("{id:x} [term {term} state {role}] ignored MsgTimeoutNow from {from:x}"),
    }
}

lines! {
    /// Snapshots, which are sent when entries are gone.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Snapshot {
        SnapshotToInactive { to: NodeId } = Debug format!("ignore sending snapshot to {to:x} since it is not recently active"),
        SnapshotUnavailable { id: NodeId, to: NodeId } = Debug
            format!("{id:x} failed to send snapshot to {to:x} because snapshot is temporarily unavailable"),
        SnapshotSent { id: NodeId, first: Index, commit: Index, snapshot: EntryId, to: NodeId, progress: Box<ProgressBrief> } = Debug
            format!("{id:x} [firstindex: {first}, commit: {commit}] sent snapshot{} to {to:x} [{progress}]", at(snapshot)),
        ReplicationPaused { id: NodeId, to: NodeId, progress: Box<ProgressBrief> } = Debug
            format!("{id:x} paused sending replication messages to {to:x} [{progress}]"),
        SnapshotNotNeeded { id: NodeId, to: NodeId, progress: Box<ProgressBrief> } = Debug
            format!("{id:x} recovered from needing snapshot, resumed sending replication messages to {to:x} [{progress}]"),
        SnapshotReported { id: NodeId, to: NodeId, failed: bool, progress: Box<ProgressBrief> } = Debug {
            let word = if *failed { "failed" } else { "succeeded" };
            format!("{id:x} snapshot {word}, resumed sending replication messages to {to:x} [{progress}]")
        },
        SnapshotHandled { id: NodeId, commit: Index, snapshot: EntryId, restored: bool } = Info {
            let word = if *restored { "restored" } else { "ignored" };
            format!("{id:x} [commit: {commit}] {word} snapshot {}", at(snapshot))
        },
        SnapshotAsLeader { id: NodeId } = Warn format!("{id:x} attempted to restore snapshot as leader; should never happen"),
        SnapshotWithoutUs { id: NodeId, state: ConfState } = Warn
            format!("{id:x} attempted to restore snapshot but it is not in the ConfState {}; should never happen", bare(state)),
        FastForwarded { id: NodeId, commit: Index, last: EntryId, snapshot: EntryId } = Info
            format!("{id:x} [commit: {commit}, lastindex: {}, lastterm: {}] fast-forwarded commit to snapshot {}",
                last.index, last.term, at(snapshot)),
        RestoreStarted { log: String, snapshot: EntryId } = Info
            format!("log [{log}] starts to restore snapshot {}", at(snapshot)),
        Restored { id: NodeId, commit: Index, last: EntryId, snapshot: EntryId } = Info
            format!("{id:x} [commit: {commit}, lastindex: {}, lastterm: {}] restored snapshot {}",
                last.index, last.term, at(snapshot)),
    }
}

fn at(id: &EntryId) -> String {
    format!("[index: {}, term: {}]", id.index, id.term)
}

/// Prints `{[1 2 3] [] [] [] false}`: voters, learners, outgoing voters, next learners, and whether the group
/// leaves the joint configuration automatically. Only one of etcd's log lines uses this format.
fn bare(state: &ConfState) -> String {
    let ConfState { voters, learners, voters_outgoing, learners_next, auto_leave } = state;
    let lists = [voters, learners, voters_outgoing, learners_next].map(|ids| describe::list(ids));
    format!("{{{} {auto_leave}}}", lists.join(" "))
}

lines! {
    /// Configuration changes.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum Membership {
        SwitchedConfig { id: NodeId, config: Box<GroupConfig> } = Info format!("{id:x} switched to configuration {config}"),
        ConfChangeIgnored { id: NodeId, change: Box<ConfChangeV2>, config: Box<GroupConfig>, why: ChangeRefused } = Info {
            let change = describe::conf_change(change);
            format!("{id:x} ignoring conf change {change} at config {config}: {why}")
        },
        LeavingJoint { config: Box<GroupConfig> } = Info
            format!("initiating automatic transition out of joint configuration {config}"),
        NotLeavingJoint { config: Box<GroupConfig>, error: RaftError } = Debug
            format!("not initiating automatic transition out of joint configuration {config}: {error}"),
    }
}

impl fmt::Display for ChangeRefused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ChangeRefused::Pending { index, applied } => {
                write!(f, "possible unapplied conf change at index {index} (applied to {applied})")
            }
            ChangeRefused::Joint => write!(f, "must transition out of joint config first"),
            ChangeRefused::NotJoint => {
                write!(f, "not in joint state; refusing empty conf change")
            }
        }
    }
}
