//! The inputs and outputs of a process, as values.

use super::{
    Connection, DiskToken, Failpoint, Method, ReadMode, Refusal, Request, Response, RpcError, Rule,
    TimerToken, Token, Trace,
};
use crate::{
    base::{
        Bytes, DiskOp, NodeId, Peer, Release, RequestId, Sink, SmallMap, SmallSet, Text, Time,
        ToText,
    },
    etcd::{
        mvcc::Revision,
        raft::{ConfChangeV2, Message, RaftError, StorageError},
    },
};
use std::fmt;

/// Identifies a request, so that it can be answered: the caller (a client, or a member that forwards a request), the caller's ID
/// for the request, and the caller's deadline (which gRPC sends along).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ReplyTo {
    pub caller: Peer,
    pub request: RequestId,
    pub deadline: Time,
    /// The token that came with the request.
    pub token: Option<Token>,
    /// The request's method and the time of its arrival, for the member's metrics and its log.
    pub method: Method,
    pub arrived: Time,
}

impl ReplyTo {
    /// Returns true if the caller is a client, and not a member that forwards a request.
    pub(crate) fn is_client(&self) -> bool {
        matches!(self.caller, Peer::Client(_))
    }

    /// Returns true if this is the request with this ID from this caller.
    pub(crate) fn is(&self, caller: Peer, request: RequestId) -> bool {
        (self.caller, self.request) == (caller, request)
    }
}

/// Something that happens to a process.
#[derive(Clone, PartialEq, Debug)]
pub enum Input {
    /// One heartbeat interval has passed.
    Tick,
    /// A message from a peer arrived. If `more` messages follow immediately, the process reads them all before it acts on any of
    /// them.
    Receive { message: Box<Message>, more: bool },
    /// The messages that `more` announced aren't coming after all.
    GoOn,
    /// A leader's snapshot arrived: `MsgSnap` and the whole database.
    ReceiveSnapshot { message: Box<Message>, db: Bytes },
    /// The result of sending a snapshot to this peer (rafthttp `ReportSnapshot`).
    SnapshotStatus { to: NodeId, failed: bool },
    /// A message to this peer couldn't be delivered (rafthttp `ReportUnreachable`).
    Unreachable(NodeId),
    /// The fsync of this batch returned.
    DiskDone(DiskToken),
    /// The disk couldn't write this batch.
    DiskFailed(DiskToken, DiskError),
    /// This timer has expired.
    Timer(TimerToken),
    /// A request arrived from a client, or from a member that forwards a client's request.
    Client(ReplyTo, Request),
    /// The caller no longer waits for this request, because its connection is broken or because it gave up.
    Cancel(Peer, RequestId),
    /// A client has read this many bytes of a stream and has room for as many again.
    Window { caller: Peer, request: RequestId, bytes: u64 },
    /// A member answered a request that was forwarded to it.
    Answer { from: NodeId, request: u64, result: Result<Response, RpcError> },
    /// The connected peers, with the time since when each has been connected, and the peers whose address refused the connection.
    /// Arrives before any input that depends on it.
    Connections { since: SmallMap<NodeId, Connection>, refused: SmallSet<NodeId> },
    /// A peer rejected this member's messages, because this member was removed from the cluster (HTTP 410).
    Gone(NodeId),
    /// A change of several members at once is proposed from outside. etcd's server never proposes one.
    ProposeConfChange(ConfChangeV2),
    /// A safety rule is switched on or off.
    Rule { rule: Rule, on: bool },
    /// The way to serve linearizable reads changes.
    Reads(ReadMode),
    /// The process is asked to stop (`SIGTERM`).
    Terminate,
    /// Start an election (`MsgHup`).
    Campaign,
}

/// An action that a process requests.
#[derive(Clone, PartialEq, Debug)]
pub enum Effect {
    /// Send to `message.to`.
    Send(Box<Message>),
    /// Send this message and the database to `message.to`. [`Input::SnapshotStatus`] follows once the result is known.
    SendSnapshot { message: Box<Message>, db: Bytes },
    /// Tell this member that its snapshot has arrived and is safe on the disk.
    SnapshotReceived { from: NodeId },
    /// Carry out these operations in order. If one is a `Sync`, `DiskDone` with the token follows.
    Disk(DiskToken, Vec<DiskOp>),
    /// Deliver [`Input::Timer`] after this much time on the machine's own clock.
    Timer { token: TimerToken, after: Time },
    /// Cancel this timer, because it's no longer needed.
    StopTimer(TimerToken),
    /// Answer a request.
    Reply(ReplyTo, Result<Response, RpcError>),
    /// Send a response on the stream of this request, and keep the stream open. Watches and lease keepalives use this.
    Push(ReplyTo, Box<Response>),
    /// Tell a member that it was removed and that its messages are rejected (HTTP 410).
    Gone(NodeId),
    /// Forward this request to another member, with a time limit. [`Input::Answer`] follows if that member can answer.
    Forward { to: NodeId, request_id: u64, request: Request, timeout: Time },
}

/// Collects the effects and traces of a process.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Output {
    pub effects: Vec<Effect>,
    pub traces: Sink<Trace>,
    /// The point at which the process should crash.
    pub failpoint: Option<Failpoint>,
    /// Set once the process has reached that point: the number of effects and traces so far. Anything after them never happened.
    pub reached: Option<(usize, usize)>,
}

impl Output {
    /// Records that the process has reached this failpoint.
    pub(super) fn reach(&mut self, at: Failpoint) {
        if self.failpoint == Some(at) && self.reached.is_none() {
            self.reached = Some((self.effects.len(), self.traces.list.len()));
        }
    }

    /// Returns the failpoint if the process has reached it. Only the effects and traces from before that point are kept.
    pub(crate) fn end_at_failpoint(&mut self) -> Option<Failpoint> {
        // the next input may belong to another process
        let failpoint = self.failpoint.take();
        let (effects, traces) = self.reached.take()?;
        self.effects.truncate(effects);
        self.traces.list.truncate(traces);
        failpoint
    }

    /// Records a trace, if tracing is on.
    pub(super) fn trace<T: Into<Trace>>(&mut self, make: impl FnOnce() -> T) {
        self.traces.push(make);
    }
}

/// The reason why a process can't continue. The world shows it as a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Fatal {
    /// The write-ahead log can't be read. The text is etcd's last log message, followed by a colon and the error.
    Wal(String),
    /// Raft found that its own state is broken.
    Raft(String),
    /// The database can't be read, or doesn't match the snapshot.
    Backend(String),
    /// A compaction has deleted the row of a key that still exists.
    RowLost { revision: Revision, current: i64 },
    /// A client asked 3.5 to sort by a target that doesn't exist.
    NilPointer,
    /// A committed entry isn't a valid request.
    BadEntry { index: u64, reason: String },
    /// The disk couldn't make a write safe. Contains what failed, and why.
    Disk { what: &'static str, error: DiskError },
    /// The member was removed from the cluster.
    Removed,
    /// The process started with an empty disk, and its configuration doesn't match the existing cluster.
    Start(String),
    /// The release refuses its flags or the member's files.
    Refused { release: &'static Release, why: Refusal },
}

impl ToText for Fatal {
    fn to_text(&self) -> Text {
        match self {
            Fatal::Wal(reason)
            | Fatal::Raft(reason)
            | Fatal::Backend(reason)
            | Fatal::Start(reason) => reason.as_str().into(),
            Fatal::BadEntry { index, reason } => {
                text!("entry {} can't be applied: {}", index, reason)
            }
            Fatal::RowLost { revision, .. } => {
                format!("range failed to find revision pair {revision}").into()
            }
            Fatal::NilPointer => {
                "runtime error: invalid memory address or nil pointer dereference".into()
            }
            Fatal::Disk { what, error } => format!("{what}: {error}").into(),
            Fatal::Refused { release, why } => why.words(release).into(),
            Fatal::Removed => "the member has been permanently removed from the cluster".into(),
        }
    }
}
display_in_english!(Fatal);

/// The reason why a disk didn't write.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum DiskError {
    /// The disk is broken (`EIO`).
    Io,
    /// The disk is full (`ENOSPC`).
    NoSpace,
}

impl fmt::Display for DiskError {
    /// Uses Go's wording.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            DiskError::Io => "input/output error",
            DiskError::NoSpace => "no space left on device",
        })
    }
}

impl From<RaftError> for Fatal {
    fn from(error: RaftError) -> Fatal {
        Fatal::Raft(error.to_string())
    }
}

impl From<StorageError> for Fatal {
    fn from(error: StorageError) -> Fatal {
        Fatal::Raft(error.to_string())
    }
}
