//! The values behind a decision, independent of any language. Each value has a name that says what it is.

use engine::{
    base::{Bytes, Index, MachineId, NodeId, Term},
    etcd::raft::{Entry, ProgressBrief, message::MessageType},
    lab::insight::dropped::ClientOutcome,
    sim::ClientId,
};
use std::{cmp::Ordering, fmt::Display};

/// Two values that were compared, or one that mattered by itself.
#[derive(Clone, PartialEq, Debug)]
pub struct Compared {
    pub name: Operand,
    pub value: Value,
    /// The relation that decided (`<`, `≥`, `=`), the value on the other side, and that value's name.
    pub with: Option<(&'static str, Value, Operand)>,
}

/// A value.
#[derive(Clone, PartialEq, Debug)]
pub enum Value {
    /// A text that is the same in every language: a number, a file, etcd's own words.
    Plain(String),
    /// A member; `NONE` for no member.
    Member(NodeId),
    Members(Vec<NodeId>),
    /// The machine that a member is on.
    Machine(MachineId),
    /// A message, and the member that sent it or gets it.
    Message(String, NodeId),
    /// A text for each of several members.
    Each(Vec<(NodeId, String)>),
    /// An entry of the log.
    Entry(Entry),
    /// What was reported to a client.
    Outcome(ClientId, ClientOutcome),
    /// A key.
    Raw(Bytes),
    YesNo(bool),
}

/// The name of a value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Operand {
    Alarm,
    Answered,
    Applied,
    AskedRevision,
    AskedTtl,
    AuthRevision,
    Behind,
    Bytes,
    Candidate,
    Change,
    Changes,
    ClockRate,
    ClusterHere,
    ClusterThere,
    Commit,
    CommitBefore,
    CommitNow,
    CompactedRevision,
    Compare,
    Compares,
    Consistent,
    CreateRevision,
    Discarded,
    DroppedHere,
    DroppedMore,
    Entries,
    EntryBefore,
    Error,
    Events,
    Exceeded,
    ExitCode,
    Expected,
    Extended,
    File,
    FileSize,
    FirstKept,
    Found,
    Generation,
    Granted,
    HardState,
    Hash,
    HaveIt,
    HeardFrom,
    Hint,
    InUse,
    HashThere,
    Index,
    Key,
    KeysDeleted,
    KeysFound,
    KeysReturned,
    Last,
    LastIndexCandidate,
    LastIndexHere,
    LastTermCandidate,
    LastTermHere,
    Leader,
    LeaderElected,
    LeaderKnown,
    Lease,
    LeaseOver,
    Leases,
    LeastTtl,
    MatchIndex,
    Member,
    Members,
    MembersConnected,
    MembersStarted,
    Message,
    Messages,
    MetaPage,
    Needed,
    NineTenths,
    NotHeardFrom,
    Offset,
    Failpoint,
    Owed,
    Pages,
    Progress,
    ProposedAt,
    Quorum,
    ReadIndex,
    ReadNumber,
    Reads,
    Quota,
    Reason,
    Refused,
    RefusedIndex,
    RemainingTicks,
    RemovedMembers,
    Request,
    Revision,
    RowsDeleted,
    RowsRead,
    SafetyRule,
    SaveBegan,
    SinceSnapshot,
    SizeBefore,
    Slowest,
    Snapshot,
    SnapshotCount,
    SnapshotIndex,
    SnapshotsInFlight,
    Stable,
    StoreRevision,
    SwitchedOn,
    Sync,
    Term,
    TermCommit,
    TermEntry,
    TermEntryHere,
    TermEntryMessage,
    TermHere,
    TermMessage,
    Ticks,
    TicksDrawn,
    OthersDrew,
    ToldOfIt,
    Took,
    Transaction,
    Ttl,
    User,
    WarnsAfter,
    Version,
    Victims,
    VotedFor,
    Voters,
    Wait,
    Waiting,
    Watcher,
    Watchers,
}

/// Creates a value that mattered by itself.
pub(super) fn one(name: Operand, value: impl Display) -> Compared {
    single(name, Value::Plain(value.to_string()))
}

/// Creates two values that were compared.
pub(super) fn two(
    name: Operand,
    value: impl Display,
    relation: &'static str,
    other: impl Display,
    other_name: Operand,
) -> Compared {
    let with = Some((relation, Value::Plain(other.to_string()), other_name));
    Compared { name, value: Value::Plain(value.to_string()), with }
}

/// Creates a member; `NONE` stands for no member.
pub(super) fn who(name: Operand, id: NodeId) -> Compared {
    single(name, Value::Member(id))
}

/// Creates the machine that a member is on.
pub(super) fn at(name: Operand, machine: MachineId) -> Compared {
    single(name, Value::Machine(machine))
}

/// Creates a message with the member at its other end.
pub(super) fn message(kind: &MessageType, peer: NodeId) -> Compared {
    single(Operand::Message, Value::Message(kind.to_string(), peer))
}

/// Creates a text for each of several members.
pub(super) fn each(name: Operand, all: Vec<(NodeId, String)>) -> Compared {
    single(name, Value::Each(all))
}

/// Creates a list of members.
pub(super) fn several(name: Operand, ids: &[NodeId]) -> Compared {
    single(name, Value::Members(ids.to_vec()))
}

/// Returns a member with the Progress that its leader keeps for it.
pub(super) fn progress(to: NodeId, progress: &ProgressBrief) -> Vec<Compared> {
    vec![who(Operand::Member, to), one(Operand::Progress, progress)]
}

/// Creates a value from bytes, unchanged.
pub(super) fn raw(name: Operand, bytes: &Bytes) -> Compared {
    single(name, Value::Raw(bytes.clone()))
}

pub(super) fn yes_no(name: Operand, yes: bool) -> Compared {
    single(name, Value::YesNo(yes))
}

fn single(name: Operand, value: Value) -> Compared {
    Compared { name, value, with: None }
}

/// Creates two numbers that were compared, with `<`, `=` or `>` between them.
pub(super) fn ordered(name: Operand, value: u64, other: u64, other_name: Operand) -> Compared {
    let relation = match value.cmp(&other) {
        Ordering::Less => "<",
        Ordering::Equal => "=",
        Ordering::Greater => ">",
    };
    two(name, value, relation, other, other_name)
}

/// Creates the ID of a request, in hex as etcd logs it.
pub(super) fn request(id: u64) -> Compared {
    one(Operand::Request, format!("{id:x}"))
}

/// Formats an entry's index and term.
pub(super) fn place(index: Index, term: Term) -> String {
    format!("{index} · {term}")
}
