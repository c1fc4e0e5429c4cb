//! What the ring needs besides the [`Rows`]: the purpose of each message, and each watcher's last
//! event.
//!
//! # Adding words to a message of the ring
//!
//! Add its `Intent` here, its words to `web/figures/src/text/en/ring.rs`, and its check to
//! `web/tests/ring/random.rs`.

use super::{
    Rows,
    entry::label::{Label, Purpose},
    inside::watchers::{Cursor, is_watched},
    turn::Reveal,
};
use account::{
    answer::Answer,
    cluster::{frame::PacketView, message::Class},
    request::Progress,
    steps::StepKind,
};
use engine::{
    base::{Index, MachineId, NodeId, Term},
    etcd::{
        mvcc::{Revision, event::EventKind},
        raft::{self, MessageType},
        server::{EtcdServer, Request, Response, WatchSay},
    },
    sim::{Body, Packet, PacketId, Peer, World},
};
use std::collections::BTreeMap;

/// How many revisions, and how many rows of each, are searched for a watcher's last event.
const SEARCHED_REVISIONS: usize = 16;
const SEARCHED_ROWS: i64 = 128;
/// The most events or entries that a message shows.
const MAX_NAMED: usize = 3;

/// What a message wants from its receiver, or tells it.
#[derive(Clone, PartialEq, Debug)]
pub enum Intent {
    /// A request, on its way from its client, to the leader, or as an entry.
    Request(Label),
    Answer(Answer),
    /// A watch from a revision, and the last few events in a response to a watcher.
    Watch {
        label: Label,
        start: i64,
    },
    Events(Vec<Label>),
    /// How many there are, and what they do if they are few.
    Entries(usize, Vec<Label>),
    /// The empty entry with which a leader begins a term.
    NewTerm(Term),
    ReadIndex(Index),
    Phrase(Phrase),
}

/// An intent that always has the same words.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Phrase {
    PreVote,
    Vote,
    Yes,
    No,
    Heartbeat,
    /// The answer to the first heartbeat after a while.
    Here,
    StillLeader,
    AskReadIndex,
    Stored,
    Mismatch,
    Committed,
    Snapshot,
    TakeOver,
}

/// Returns the intents of these packets. Routine has none: dialling, the cluster's setup,
/// and whatever the receiver already knows.
pub fn intents(world: &World, views: &[&PacketView], rows: &Rows) -> BTreeMap<PacketId, Intent> {
    let packets = world.packets().chain(world.held());
    let intents = packets.filter_map(|packet| {
        let view = views.iter().find(|view| view.id == packet.id)?;
        let intent = if let Body::Raft(message) | Body::Snapshot { message, .. } = &packet.body {
            of_raft_message(world, rows, view, message)
        } else {
            of_client_packet(rows, packet)
        };
        Some((packet.id, intent?))
    });
    intents.collect()
}

/// Returns true if a step is about this heartbeat: it's among the first that a cut stops, or its
/// receiver has been waiting for one.
pub fn is_heartbeat_news(rows: &Rows, heartbeat: &PacketView) -> bool {
    let (Peer::Member(from), Peer::Member(to), Some(step)) =
        (heartbeat.from, heartbeat.to, &rows.narration.step)
    else {
        return false;
    };
    let Some(receiver) = rows.row(to).map(|row| &row.member).filter(|it| !it.is_down()) else {
        return false;
    };
    let is_apart =
        rows.network.sheets.iter().any(|it| it.members.contains(&from) != it.members.contains(&to));
    let is_news = if is_apart {
        matches!(step.kind, StepKind::Fault(_) | StepKind::HeartbeatLost)
    } else {
        receiver.lead.machine != Some(from) && !matches!(step.kind, StepKind::Elected { .. })
    };
    // while a member recovers, the clock stands still, and so would these words
    let is_recovering = rows.reveal.as_ref().is_some_and(Reveal::is_recovery);
    is_news && rows.narration.is_slow && !is_recovering
}

/// Returns true for a message without words that has no part in the headline's step.
pub fn is_distraction(rows: &Rows, packet: &PacketView) -> bool {
    let is_routine = matches!(
        packet.class,
        Class::Heartbeat
            | Class::HeartbeatAnswer
            | Class::Append
            | Class::AppendAnswer
            | Class::Proposal
    ) || packet.is_dial;
    rows.narration.is_slow
        && is_routine
        && !(packet.reads && rows.requests().any(|it| it.packets.contains(&packet.id)))
        && !packet.held
}

/// Returns the intent of a packet from a client, or to one.
pub fn of_client_packet(rows: &Rows, packet: &Packet) -> Option<Intent> {
    if let Body::Request { request, .. } | Body::Say { request, .. } = &packet.body {
        if let Request::Watch(watch) = request
            && let [WatchSay::Create(create)] = &watch.says[..]
            && create.start_revision > 0
        {
            return Some(Intent::Watch {
                label: Label::of_request(request),
                start: create.start_revision,
            });
        }
        return Some(Intent::Request(Label::of_request(request)));
    }
    if let Body::Push { response: Response::Watch(response), .. } = &packet.body {
        let last = &response.events[response.events.len().saturating_sub(MAX_NAMED)..];
        let labels = last.iter().map(|it| {
            Label::of_put(&it.kv.key, (it.kind == EventKind::Put).then_some(&it.kv.value))
        });
        return (!last.is_empty()).then(|| Intent::Events(labels.collect()));
    }
    let Progress::Returning(trip, answer) = &rows.request.as_ref()?.progress else { return None };
    (trip.packet == packet.id).then(|| Intent::Answer(answer.clone()))
}

fn of_raft_message(
    world: &World,
    rows: &Rows,
    view: &PacketView,
    message: &raft::Message,
) -> Option<Intent> {
    let Peer::Member(to) = view.to else { return None };
    let receiver = server(world, to).map(|server| &server.raft().raft);

    let phrase = match view.class {
        // once a majority has answered, a late yes would seem to go uncounted
        _ if view.class.is_answer()
            && !message.reject
            && rows.narration.is_spare(to, view.sent) =>
        {
            return None;
        }
        Class::PreVote if matches!(view.from, Peer::Member(from) if rows.narration.is_bystander(from)) =>
        {
            return None;
        }
        Class::PreVoteAnswer if rows.narration.is_bystander(to) => return None,
        Class::PreVote => Phrase::PreVote,
        Class::Vote => Phrase::Vote,
        Class::PreVoteAnswer | Class::VoteAnswer if message.reject => Phrase::No,
        Class::PreVoteAnswer | Class::VoteAnswer => Phrase::Yes,
        Class::Heartbeat if view.reads && !rows.narration.repeats_round(view.sent) => {
            Phrase::StillLeader
        }
        Class::Heartbeat => Phrase::Heartbeat,
        Class::HeartbeatAnswer if view.reads => Phrase::Yes,
        Class::HeartbeatAnswer if matches!(view.from, Peer::Member(from) if rows.narration.is_returning(from)) => {
            Phrase::Here
        }
        Class::ReadIndex => Phrase::AskReadIndex,
        Class::ReadIndexAnswer => return Some(Intent::ReadIndex(message.index)),
        Class::Snapshot => Phrase::Snapshot,
        Class::Proposal => {
            // a restarted member announces itself through the log, which is no request
            let label = Label::of_entry(&world.names(), message.entries.first()?);
            return (label.purpose != Purpose::Setup).then_some(Intent::Request(label));
        }
        Class::Append => match &message.entries[..] {
            [] if !rows.is_internal(message.commit) && advances_commit(receiver?, message) => {
                Phrase::Committed
            }
            [] => return None,
            all if all.iter().all(|it| rows.is_internal(it.index)) => return None,
            [only] if only.data.is_empty() => return Some(Intent::NewTerm(only.term)),
            [only] => return Some(Intent::Request(Label::of_entry(&world.names(), only))),
            all => {
                let is_drawn =
                    |it: &&raft::Entry| !rows.omitted.housekeeping || !rows.is_internal(it.index);
                let all = Vec::from_iter(all.iter().filter(is_drawn));
                let few = all.iter().filter(|_| all.len() <= MAX_NAMED);
                let labels = few.map(|entry| Label::of_entry(&world.names(), entry));
                return Some(Intent::Entries(all.len(), labels.collect()));
            }
        },
        Class::AppendAnswer if message.reject => Phrase::Mismatch,
        Class::AppendAnswer
            if !rows.is_internal(message.index) && advances_match(receiver?, message) =>
        {
            Phrase::Stored
        }
        Class::Other if message.msg_type == MessageType::TimeoutNow => Phrase::TakeOver,
        Class::AppendAnswer
        | Class::HeartbeatAnswer
        | Class::Other
        | Class::Request
        | Class::Reply
        | Class::Refusal => return None,
    };
    Some(Intent::Phrase(phrase))
}

/// Returns true if a follower will learn of a commit from an append without entries.
fn advances_commit(follower: &raft::Raft, append: &raft::Message) -> bool {
    let log = &follower.raft_log;
    append.commit.min(append.index) > log.committed
        && log.term_or_zero(append.index) == append.log_term
}

/// Returns true if an answer to an append is news to its leader.
fn advances_match(leader: &raft::Raft, answer: &raft::Message) -> bool {
    let is_current = leader.role == raft::Role::Leader && leader.term == answer.term;
    is_current && leader.tracker.get(answer.from).is_some_and(|it| answer.index > it.matched)
}

/// Returns the newest event that has reached a watcher's client, if it's a recent one.
pub fn last_event(world: &World, member: MachineId, cursor: &Cursor) -> Option<Label> {
    let server = server(world, member)?;
    let watcher = server.watches().watchable().watcher(cursor.id)?;
    let streams = world.client(cursor.client)?.requests.values().filter(|it| it.member == member);
    // of several watches, this one may be the slowest
    let heard = streams.flat_map(|it| it.stream.watches()).filter_map(|watch| watch.heard).min()?;

    let revisions = watcher.first_revision.0..=heard.min(watcher.min_revision - 1);
    let mut rows = revisions.rev().take(SEARCHED_REVISIONS).flat_map(|main| {
        let rows = (0..SEARCHED_ROWS).map_while(|sub| server.store().row(Revision { main, sub }));
        Vec::from_iter(rows).into_iter().rev()
    });
    rows.find(|row| is_watched(&cursor.watched, &row.kv.key)).map(|row| Label::of_row(&row))
}

fn server(world: &World, member: MachineId) -> Option<&EtcdServer> {
    world.machine(member)?.server.as_ref()
}

/// Returns the IDs of the voters whose no has reached a candidate in its present try.
pub fn refusals(world: &World, candidate: MachineId) -> Vec<NodeId> {
    let raft = server(world, candidate).map(|server| &server.raft().raft);
    let raft =
        raft.filter(|it| matches!(it.role, raft::Role::PreCandidate | raft::Role::Candidate));
    let votes = raft.iter().flat_map(|it| it.tracker.votes.iter());
    votes.filter(|(_, is_granted)| !*is_granted).map(|(voter, _)| *voter).collect()
}

/// Returns true while a client generates load.
pub fn has_load(world: &World) -> bool {
    let mut commands = world.clients().flat_map(|client| client.commands());
    commands.any(|(_, command)| command.load().is_some())
}
