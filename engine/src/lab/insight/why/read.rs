//! Explains why a read is waiting.

use super::{
    between::{ms_until, on_the_way, stands_between},
    entry::{lonely, uncommitted},
    leader::no_leader,
};
use crate::{
    base::{Index, NOWHERE, NodeId},
    etcd::{
        raft::{Message, MessageType, Raft},
        server::{EtcdServer, InternalRaftRequest, Waiter, read::PendingRead},
    },
    lab::insight::{Answer, Fact, Missing},
    sim::{Body, Client, Packet, Peer, RequestId, World},
};

/// Returns where a read is, and what it's waiting for there.
pub(crate) fn waits(world: &World, client: &Client, request: RequestId) -> Answer {
    let mut answer = Answer::default();
    let Some(waiting) = client.requests.get(&request) else { return answer };
    if waiting.member == NOWHERE {
        return Answer::of(Fact::NotConnected { client: client.id });
    }
    let (at, member) = (waiting.member, world.name_at(waiting.member));
    let (me, peer) = (Peer::Client(client.id), Peer::Member(at));
    let Some(at) = world.server_at(at) else { return Answer::of(Fact::MemberDown { member }) };
    for packet in world.packets() {
        let ms = ms_until(world, packet.due);
        if packet.from == me && matches!(packet.body, Body::Request { id, .. } if id == request) {
            return Answer::of(Fact::RequestOnTheWay { member, ms });
        }
        if packet.to == me && matches!(packet.body, Body::Reply { id, .. } if id == request) {
            return Answer::of(Fact::ReplyOnTheWay { member, ms });
        }
    }
    if world.network().is_cut(me, peer) || world.network().is_cut(peer, me) {
        answer.facts.push(Fact::Missing { member, why: Missing::CutTo });
    }
    read_at(world, at, me, request, &mut answer);
    answer
}

/// Adds what a read is waiting for at the member that received it.
fn read_at(world: &World, at: &EtcdServer, caller: Peer, id: RequestId, answer: &mut Answer) {
    let (member, reads) = (world.name(at.id()), at.reads());
    let is_it = |waiter: &Waiter| waiter.reply_to.is(caller, id);
    let mine = |read: &PendingRead| is_it(&read.waiter);
    if let Some((index, _)) = reads.confirmed().iter().find(|(_, read)| mine(read)) {
        return answer.facts.push(applies(world, at, *index));
    }
    if let Some((id, _)) = at.proposals().iter().find(|(_, proposal)| is_it(&proposal.waiter)) {
        return in_the_log(world, at, *id, answer);
    }
    if let Some((id, forward)) = at.forwards().iter().find(|(_, it)| is_it(&it.waiter)) {
        return match forward.to {
            0 => add_unknown_leader(world, at, answer),
            leader => passed_on(world, at.id(), leader, *id, answer),
        };
    }
    if reads.queued().iter().any(mine) {
        answer.facts.push(Fact::Queued { member });
        // the round before it has its answer, but this member hasn't applied that index yet
        if let Some(index) = reads.applying() {
            answer.facts.push(applies(world, at, index));
        }
    }
    if let Some(round) = reads.round() {
        asking(world, at, round.context, answer);
    }
}

/// Adds what a read in the log is waiting for. Such a read waits like a write.
fn in_the_log(world: &World, at: &EtcdServer, id: u64, answer: &mut Answer) {
    let (member, leader) = (at.id(), at.raft().raft.lead);
    let Some(other) = world.server_of(leader).filter(|server| server.is_leader()) else {
        return add_unknown_leader(world, at, answer);
    };
    let log = &other.raft().raft.raft_log;
    let mut open = at.applied() + 1..=log.last_index();
    let is_it = |index: &Index| {
        let entry = log.entry(*index).ok();
        let proposal = entry.and_then(|entry| InternalRaftRequest::decode(&entry.data).ok());
        proposal.is_some_and(|proposal| proposal.id == id)
    };
    match open.find(is_it) {
        Some(index) if index <= log.committed => answer.facts.push(applies(world, at, index)),
        Some(index) => {
            answer.facts.push(Fact::InTheLog { index });
            answer.continue_with(uncommitted(world, other, index));
        }
        None => {
            let why = stands_between(world, member, leader).unwrap_or(Missing::NotYet);
            answer.facts.push(asks(world, member, leader, why));
        }
    }
}

/// Adds what a read is waiting for that was passed on to the leader.
fn passed_on(world: &World, member: NodeId, leader: NodeId, id: u64, answer: &mut Answer) {
    let [a, b] = [member, leader].map(|id| Peer::Member(world.machine_of(id).unwrap_or_default()));
    let packet = world.packets().find(|Packet { from, to, body, .. }| {
        matches!(body, Body::Request { id: of, .. } if (*from, *to, *of) == (a, b, id))
            || matches!(body, Body::Reply { id: of, .. } if (*from, *to, *of) == (b, a, id))
    });
    let ms = |packet: &Packet| ms_until(world, packet.due);
    let why = match packet {
        Some(packet) if packet.from == a => Some(Missing::OnTheWay { ms: ms(packet) }),
        Some(packet) => Some(Missing::AnswerOnTheWay { ms: ms(packet) }),
        None => stands_between(world, member, leader),
    };
    if let Some(why) = why {
        answer.facts.push(asks(world, member, leader, why));
    } else if let Some(other) = world.server_of(leader) {
        read_at(world, other, a, id, answer);
    }
}

/// Adds that a member knows no leader and, if no member leads at all, why.
fn add_unknown_leader(world: &World, at: &EtcdServer, answer: &mut Answer) {
    answer.facts.push(Fact::NoLeaderToAsk { member: world.name(at.id()), term: at.term() });
    if !world.servers().any(EtcdServer::is_leader) {
        answer.continue_with(no_leader(world));
    }
}

/// Adds where a member's read index request is.
fn asking(world: &World, at: &EtcdServer, context: u64, answer: &mut Answer) {
    let (member, leader) = (at.id(), at.raft().raft.lead);
    if leader == 0 {
        return add_unknown_leader(world, at, answer);
    }
    let is_it = |message: &Message| message.read_context() == Some(context);
    let (named, leads) = (world.name(member), world.name(leader));
    let Some(server) = world.server_of(leader).filter(|server| server.is_leader()) else {
        return answer.facts.push(Fact::NoLongerLeads { member: named, leader: leads });
    };
    let other = &server.raft().raft;
    if other.pending_reads.iter().any(is_it) {
        let committed = other.raft_log.committed;
        let of = other.raft_log.term_or_zero(committed);
        answer.facts.push(Fact::Held { leader: leads, term: other.term, committed, of });
        return answer.continue_with(uncommitted(world, server, committed + 1));
    }
    let waiting = other.read_only.unconfirmed.iter().zip(other.read_only.confirmed + 1..);
    let found = waiting.into_iter().find(|((message, _), _)| is_it(message));
    if let Some(((_, index), number)) = found {
        answer.facts.push(Fact::Round { leader: leads, index: *index });
        return round(world, other, number, answer);
    }
    let why = if let Some(ms) = on_the_way(world, member, leader, is_it) {
        Missing::OnTheWay { ms }
    } else if let Some(ms) = on_the_way(world, leader, member, is_it) {
        Missing::AnswerOnTheWay { ms }
    } else if let Some(why) = stands_between(world, member, leader) {
        why
    } else if let Some(busy) = [at, server].into_iter().find(|it| it.in_fsync().is_some()) {
        // raft's loop passes on neither the question nor its answer during an fsync
        let member = world.name(busy.id());
        return answer.facts.push(Fact::Missing { member, why: Missing::Fsync });
    } else {
        Missing::NotYet
    };
    answer.facts.push(asks(world, member, leader, why));
}

fn applies(world: &World, at: &EtcdServer, index: Index) -> Fact {
    let (applied, commit) = (at.applied(), at.raft().raft.raft_log.committed);
    Fact::Apply { member: world.name(at.id()), index, applied, commit }
}

fn asks(world: &World, member: NodeId, leader: NodeId, why: Missing) -> Fact {
    Fact::Asking { member: world.name(member), leader: world.name(leader), why }
}

/// Adds which voters have answered the heartbeat of a read, and why the others haven't.
fn round(world: &World, leader: &Raft, number: u64, answer: &mut Answer) {
    let acks = leader.read_only.acked_by(number);
    let tally = Answer::with_tally(world, &leader.tracker.config.voters, |id| acks.contains(&id));
    answer.continue_with(tally);
    answer.facts.extend(lonely(world, leader));
    let carries = |kind: MessageType| {
        move |message: &Message| {
            message.msg_type == kind
                && message.read_number().is_some_and(|carried| carried >= number)
        }
    };
    for id in answer.missing() {
        let back = on_the_way(world, id, leader.id, carries(MessageType::HeartbeatResp));
        let there = on_the_way(world, leader.id, id, carries(MessageType::Heartbeat));
        let why = match (back, stands_between(world, leader.id, id), there) {
            (Some(ms), _, _) => Missing::AnswerOnTheWay { ms },
            (_, Some(why), _) => why,
            (_, _, Some(ms)) => Missing::OnTheWay { ms },
            _ => Missing::NotYet,
        };
        answer.facts.push(Fact::Missing { member: world.name(id), why });
    }
}
