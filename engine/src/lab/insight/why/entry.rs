//! Explains why an entry isn't committed.

use super::{
    between::{on_the_way, stands_between, ticks, ticks_at_all},
    voters::short,
};
use crate::{
    base::{Index, NodeId},
    etcd::{
        raft::{Message, MessageType, Progress, ProgressState, Raft},
        server::EtcdServer,
    },
    lab::insight::{Answer, Fact, Missing},
    sim::World,
};

/// Returns which voters have an entry, as far as the leader knows, and why the leader doesn't count the others.
pub(crate) fn uncommitted(world: &World, leader: &EtcdServer, index: Index) -> Answer {
    let raft = &leader.raft().raft;
    let voters = &raft.tracker.config.voters;
    let has = |id: NodeId| raft.tracker.get(id).is_some_and(|pr| pr.matched >= index);
    let mut answer = Answer::with_tally(world, voters, has);
    answer.facts.extend(lonely(world, raft));
    let term = raft.raft_log.term_or_zero(index);
    if answer.short() == 0 && term < raft.term {
        answer.facts.push(Fact::OlderTerm { index, term, now: raft.term });
    }
    for id in answer.missing() {
        let why = why_not_acked(world, raft, id, index);
        answer.facts.push(Fact::Missing { member: world.name(id), why });
    }
    answer
}

/// Returns which voters a leader reaches, and what's between it and the others.
pub(crate) fn unreached(world: &World, leader: &EtcdServer) -> Answer {
    let raft = &leader.raft().raft;
    let between = |id| stands_between(world, raft.id, id).filter(|_| id != raft.id);
    let mut answer =
        Answer::with_tally(world, &raft.tracker.config.voters, |id| between(id).is_none());
    answer.facts.extend(lonely(world, raft));
    for id in answer.missing() {
        answer.facts.extend(between(id).map(|why| Fact::Missing { member: world.name(id), why }));
    }
    answer
}

/// Returns why a leader doesn't know that a member has an entry on its disk.
fn why_not_acked(world: &World, raft: &Raft, id: NodeId, index: Index) -> Missing {
    let Some(peer) = world.server_of(id) else { return Missing::Down };
    if id == raft.id {
        return Missing::Fsync;
    }
    let log = &peer.raft().raft.raft_log;
    let has = log.term_or_zero(index) == raft.raft_log.term_or_zero(index);
    if has && log.stable_index() < index {
        return Missing::Fsync;
    }
    let answers = |m: &Message| m.msg_type == MessageType::AppResp && m.index >= index;
    if let Some(ms) = on_the_way(world, id, raft.id, answers).filter(|_| has) {
        return Missing::AnswerOnTheWay { ms };
    }
    if let Some(why) = stands_between(world, raft.id, id) {
        return why;
    }
    let brings = |m: &Message| m.entries.last().is_some_and(|entry| entry.index >= index);
    if let Some(ms) = on_the_way(world, raft.id, id, brings) {
        return Missing::OnTheWay { ms };
    }
    raft.tracker.get(id).map_or(Missing::NotYet, sending)
}

fn sending(progress: &Progress) -> Missing {
    match progress.state {
        ProgressState::Probe => Missing::Probing,
        ProgressState::Snapshot => Missing::Snapshot,
        ProgressState::Replicate if progress.is_paused() => Missing::Window,
        ProgressState::Replicate => Missing::NotYet,
    }
}

/// Returns a fact if a leader reaches no quorum, with the time until it notices and steps down.
pub(crate) fn lonely(world: &World, raft: &Raft) -> Option<Fact> {
    let voters = &raft.tracker.config.voters;
    if short(voters, |id| id == raft.id || stands_between(world, raft.id, id).is_none()) == 0 {
        return None;
    }
    let leader = world.name(raft.id);
    let machine = world.machine(leader.machine?)?;
    // a member that answered since the last check counts at the next one, even if it's cut off by now
    let is_active = |id| raft.tracker.get(id).is_some_and(|pr| pr.recent_active);
    let left = raft.config.election_tick.saturating_sub(raft.election_elapsed);
    let passes = short(voters, |id| id == raft.id || is_active(id)) == 0;
    let left = left + if passes { raft.config.election_tick } else { 0 };
    let ms =
        (raft.config.check_quorum && ticks_at_all(machine)).then(|| ticks(world, machine, left));
    Some(Fact::Lonely { leader, ms, passes })
}
