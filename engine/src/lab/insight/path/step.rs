//! The steps of a path: what happened, and the values that were compared.
//!
//! # Adding a step of a path
//!
//! Declare it here, and add the code that finds it to this folder. A story shows it as a detail of
//! one of its own steps.

use crate::{
    base::{
        Bytes, Index, MachineId, NOWHERE, Name, Peer, Term, Text, Time, ToText, decisions::kebab,
        name_list,
    },
    etcd::{
        lease::LeaseId,
        server::{Gate, Gates, RpcError},
    },
    lab::insight::why::voters::{Half, counted},
    sim::{ClientId, Loss, MomentId, Trace},
};

/// One step of a path.
#[derive(Clone, PartialEq, Debug)]
pub struct PathStep {
    pub moment: MomentId,
    /// When the step began.
    pub since: Time,
    pub at: Time,
    /// True if the step happens after the playhead.
    pub later: bool,
    pub what: StepKind,
}

/// What happened: a row for each kind, with a title and the values that were compared.
macro_rules! steps {
    ($(
        $(#[$about:meta])* $kind:ident { $($field:ident: $type:ty),* } = $title:expr, $detail:expr;
    )*) => {
        #[derive(Clone, PartialEq, Debug)]
        pub enum StepKind { $( $(#[$about])* $kind { $($field: $type),* } ),* }

        #[allow(unused_variables, reason = "a text need not have all values in it")]
        impl StepKind {
            /// The step in a few words.
            pub fn title(&self) -> Text {
                match self { $( StepKind::$kind { $($field),* } => $title.into() ),* }
            }

            /// The values that were compared, or other details.
            pub fn detail(&self) -> Text {
                match self { $( StepKind::$kind { $($field),* } => $detail.into() ),* }
            }
        }
    };
}

steps! {
    Arrived { client: ClientId, member: MachineId } =
        format!("c{client} -> {member}"), text!("the request arrives");
    Queued { member: MachineId, behind: u64 } =
        text!("it waits at {} for the next round", member), text!("{} in the current round", behind);
    Asked { member: MachineId, context: u64, reads: u64 } =
        text!("{} asks for the index to read at", member),
        text!("context {}, reads that share it: {}", end(*context), reads);
    NoLeader { member: MachineId, term: Term } =
        text!("{} doesn't know a leader in term {}", member, term),
        text!("the question is dropped, and sent again later");
    AskedAgain { member: MachineId } = text!("{} asks again", member), text!("there's no answer within 500ms");
    Forwarded { member: MachineId, leader: MachineId, context: u64 } =
        message("ReadIndex", *leader), text!("context {}, from {}", end(*context), member);
    /// The leader hasn't committed an entry in its term yet.
    Held { leader: MachineId, committed: Index, term: Term, current: Term } =
        text!("{} holds it back", leader),
        text!("term {} of its last commit {} < its own term {}", term, committed, current);
    Noted { leader: MachineId, index: Index, number: u64 } =
        text!("{} notes its commit index and asks whether it still leads", leader),
        text!("index {}, its heartbeats carry context {}", index, number);
    Acknowledged { from: Name, number: u64, halves: Vec<Half> } =
        text!("{} answers the heartbeat", from), text!("context >= {}, answered: {}", number, counted(halves));
    /// A heartbeat, or the answer to one.
    Lost { from: Peer, to: Peer, why: Loss } = text!("{} -> {} is lost", from, to), why.to_text();
    Confirmed { leader: MachineId, index: Index, acks: Vec<Name> } =
        text!("a quorum still follows {}", leader), text!("index {}, {}", index, name_list(acks));
    Trusted { leader: MachineId, index: Index } =
        text!("{} answers without asking the others", leader), text!("index {}", index);
    Answered { member: MachineId, index: Index } =
        message("ReadIndexResp", *member), text!("index {}", index);
    /// The member knows its read index.
    Known { member: MachineId, index: Index, applied: Index } =
        match applied < index {
            true => text!("{} must catch up first", member),
            false => text!("{} can answer", member),
        },
        compared(*applied, *index);
    Served { member: MachineId, index: Index, applied: Index } =
        text!("{} reads its store", member), compared(*applied, *index);
    Replied { client: ClientId, member: MachineId } =
        format!("{member} -> c{client}"), text!("the answer arrives");
    LeaderChanged { member: MachineId } = text!("{} gives up the round", member), text!("the leader changed");
    Refused { client: ClientId, member: MachineId } =
        text!("{} refuses c{}", member, client), text!("the connection is refused or broken");
    Waits { member: MachineId } =
        text!("{} waits for a leader", member), text!("it can't continue without one");
    Proposed { member: MachineId } =
        text!("{} proposes the read", member), text!("through the log, like a write");
    Appended { leader: MachineId, index: Index } = text!("{} appends it", leader), text!("as entry {}", index);
    /// `has`: the members that have the entry on disk, as far as the leader knows.
    Committed { leader: MachineId, index: Index, has: Vec<Name> } =
        text!("a quorum has it on disk"),
        match &has[..] {
            [only] => text!("entry {} is committed by {}: {} has it", index, leader, only),
            _ => text!("entry {} is committed by {}: {} have it", index, leader, name_list(has)),
        };
    PassedOn { member: MachineId, leader: MachineId } =
        format!("{member} -> {leader}"), text!("the read is forwarded to the leader");
    HandedBack { member: MachineId, leader: MachineId } =
        format!("{leader} -> {member}"), text!("the leader's answer comes back");
    Connected { client: ClientId, member: MachineId } =
        text!("c{} is connected to {}", client, member), text!("the request goes to the member that answers first");
    Retried { client: ClientId } =
        text!("c{} tries its next endpoint", client), text!("a read may be sent again");
    GaveUp { client: ClientId } = text!("c{} gives up", client), "context deadline exceeded";
    /// The member checks a write, including its size.
    Checked { member: MachineId, bytes: u64 } = text!("{} checks it", member), text!("{} {byte|bytes}", bytes);
    /// The request doesn't fit into the quota, so it isn't proposed.
    OverQuota { member: MachineId, size: u64, cost: u64, quota: u64 } =
        text!("{} refuses it and raises NOSPACE", member), text!("file {} + request {} >= quota {}", size, cost, quota);
    /// The links of the applier chain that looked at the request.
    Gated { member: MachineId, gates: Gates } =
        match gates.closed {
            None => text!("it passes the gates of {}", member),
            Some(Gate::Quota) => text!("{} carries it out, but it's over the quota", member),
            Some(_) => text!("a gate of {} stops it", member),
        },
        verdicts(*gates);
    /// The member refuses the request, or can't carry it out.
    Denied { member: MachineId, error: RpcError } = text!("{} refuses", member), error.to_text();
    /// The request ID connects the entry with the client that waits for it.
    Handed { member: MachineId, request_id: u64 } =
        text!("{} hands it to raft", member),
        text!("as request {}, and waits for its result", end(*request_id));
    PassedToLeader { member: MachineId, leader: MachineId } =
        message("Prop", *leader), text!("from {}, which isn't the leader", member);
    Synced { member: MachineId, index: Index, bytes: u64 } =
        text!("{} has it on disk", member), text!("entry {}, {} {byte|bytes}", index, bytes);
    Sent { leader: MachineId, to: MachineId, index: Index } =
        message("App", *to), text!("entry {}", index);
    Matched { leader: MachineId, from: MachineId, index: Index } =
        message("AppResp", *leader), text!("{} has entry {} on disk", from, index);
    Learned { member: MachineId, index: Index } =
        text!("{} learns that it is committed", member), text!("entry {}", index);
    Dropped { member: MachineId, index: Index } =
        text!("{} drops it", member), text!("entry {} is a different one now", index);
    Applied { member: MachineId, index: Index, revision: i64 } =
        text!("{} applies it", member), text!("entry {}, now at revision {}", index, revision);
    /// A transaction took its `then` or its `else` branch.
    Decided { member: MachineId, compares: u64, held: bool } =
        if *held { text!("the comparisons are true") } else { text!("a comparison is false") },
        match held {
            true => text!("all {}, so the `then` branch runs", compares),
            false => text!("so the `else` branch runs"),
        };
    Stored { member: MachineId, key: Bytes, deleted: bool, revision: i64, others: u64 } =
        text!("{} has a new revision", member), stored(key, *deleted, *revision, *others);
    /// The member reads old revisions for watchers that started in the past.
    CaughtUp { member: MachineId, watchers: u64, revision: i64 } =
        text!("{} reads old revisions for its watchers", member),
        text!("{} {has|have} caught up with revision {}", watchers, revision);
    Notified { member: MachineId, client: Peer, watch_id: i64, events: u64, revision: i64 } =
        text!("a watcher of {} gets events", client),
        text!("watch {}: {} event(s), revision {}", watch_id, events, revision);
    EventsArrived { client: ClientId, member: MachineId } =
        format!("{member} -> c{client}"), text!("the events arrive");
    /// A lease expired because no client kept it alive.
    Expired { leader: MachineId, lease: LeaseId, since: Time } =
        text!("{} finds an expired lease", leader), text!("{}, since {}", format!("{lease:016x}"), since);
    Granted { member: MachineId, lease: LeaseId, ttl: i64 } =
        text!("{} has a new lease", member), text!("{}, for {}s", format!("{lease:016x}"), ttl);
    Revoked { member: MachineId, lease: LeaseId, keys: u64 } =
        text!("{} ends the lease", member), text!("{}, with {} key(s)", format!("{lease:016x}"), keys);
    /// A decision on the way to the answer.
    Link { trace: Box<Trace> } =
        match trace.member {
            NOWHERE => decision(trace),
            member => format!("{member}: {}", decision(trace)),
        },
        trace.to_text();
}

/// Lists each gate that looked at a request, with its verdict.
fn verdicts(gates: Gates) -> Text {
    let all = [
        (Gate::Corrupt, text!("alarm CORRUPT")),
        (Gate::Capped, text!("alarm NOSPACE")),
        (Gate::Auth, text!("permission")),
        (Gate::Quota, text!("quota")),
    ];
    let checked = all.into_iter().filter(|(gate, _)| gates.has_checked(*gate));
    let mark = |gate| if gates.closed == Some(gate) { " ✗" } else { " ✓" };
    Text::join(checked.map(|(gate, name)| name + mark(gate)).collect(), ", ")
}

/// Formats the name of a decision, such as `became-leader`.
fn decision(trace: &Trace) -> String {
    kebab(trace.what.variant()).collect()
}

/// Names a message of raft and its receiver, such as `MsgApp -> n2`.
fn message(kind: &str, to: MachineId) -> Text {
    text!("Msg{} -> {}", kind, to)
}

fn compared(applied: Index, index: Index) -> Text {
    text!("applied {} {} index {}", applied, if applied < index { "<" } else { ">=" }, index)
}

fn stored(key: &[u8], deleted: bool, revision: i64, others: u64) -> Text {
    let row = text!("{} at {}", short(key), revision);
    let row = if deleted { text!("a tombstone of {}", row) } else { row };
    if others > 0 { text!("{} and {} more", row, others) } else { row }
}

/// Formats a key, and cuts it if it's long.
fn short(key: &[u8]) -> String {
    match key.get(..KEY) {
        Some(first) => format!("\"{}…\"", first.escape_ascii()),
        None => format!("\"{}\"", key.escape_ascii()),
    }
}

const KEY: usize = 32;

/// Returns the end of a context, because long contexts differ only there.
fn end(context: u64) -> String {
    format!("..{:04x}", context & 0xffff)
}
