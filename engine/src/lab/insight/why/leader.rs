//! Explains why no member leads, and why one member does or doesn't.

use super::{
    between::{on_the_way, stands_between, ticks, ticks_at_all},
    entry::lonely,
    voters::short,
};
use crate::{
    base::{Index, MachineId, NONE, Name, NodeId, Term, stable_sort::Order},
    etcd::raft::{EntryId, Message, MessageType, Raft, Role, tracker::quorum::Joint},
    lab::insight::{Answer, Fact, Missing, NoVote},
    sim::{Machine, World},
};

/// The part of one member in the cluster, as seen from outside. If two members think that they lead, one of them is wrong.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Standing {
    /// No machine ever had this ID.
    Unknown,
    /// It was removed from the cluster for good.
    Removed,
    /// No process is running there.
    Down,
    /// It leads. `lonely` is set if it can't reach a quorum.
    Leads { term: Term, lonely: Option<Fact> },
    /// It gets the log but has no vote.
    Learner,
    /// It isn't a member in the configuration that it knows.
    Outside,
    /// It follows a leader that is running and reaches a quorum.
    Follows { leader: Name, term: Term },
    /// It could lead. `answer` says what its election is waiting for, and `leader` is the leader that it still follows.
    Waits { leader: Option<Name>, term: Term, answer: Answer },
}

/// Returns why no member leads, or why the present leader won't lead for long.
pub fn no_leader(world: &World) -> Answer {
    let up = running(world);
    if up.is_empty() {
        let mut answer = Answer::with_tally(world, &last_voters(world), |_| false);
        answer.facts.push(Fact::TooFew);
        return answer;
    }
    let voters = voters(world, &up);
    let runs = |id: NodeId| world.server_of(id).is_some();
    let mut answer = Answer { of_running: true, ..Answer::with_tally(world, &voters, runs) };
    if answer.short() > 0 {
        answer.facts.push(Fact::TooFew);
        for id in answer.missing() {
            answer.facts.push(Fact::Missing { member: world.name(id), why: Missing::Down });
        }
        return answer;
    }
    let leaders = up.iter().filter(|(_, raft)| raft.role == Role::Leader);
    answer.facts.extend(leaders.filter_map(|(_, raft)| lonely(world, raft)));
    if let Some(best) = parted(world, &voters) {
        answer.facts.push(Fact::Parted { best: names(world, best) });
    }
    for (machine, raft) in &up {
        if is_campaigning(raft) {
            campaign(world, machine, raft, &up, &mut answer);
        }
    }
    let mut timers: Vec<(u64, Fact)> = Vec::new();
    // a removed member may still run for a moment
    let may_lead = |raft: &Raft| raft.is_promotable() && !world.is_removed(raft.id);
    let others = |raft: &Raft| may_lead(raft) && raft.role != Role::Leader;
    for (machine, raft) in up.iter().filter(|(_, raft)| others(raft)) {
        timers.extend(ticks_at_all(machine).then(|| timer(world, machine, raft)));
        answer.facts.extend(behind(world, &up, raft, &voters));
    }
    timers.order_by_key(|(ms, _)| *ms);
    answer.facts.extend(timers.into_iter().map(|(_, fact)| fact));
    answer
}

/// Returns the part of one member in the cluster and, if the member could lead, what its election is waiting for.
pub fn standing(world: &World, at: MachineId) -> Standing {
    let Some(machine) = world.machine(at) else { return Standing::Unknown };
    let member = machine.member();
    let cluster = world.most_applied(at).map(|server| server.cluster()).or(world.cluster());
    if cluster.is_some_and(|cluster| cluster.is_removed(member)) {
        return Standing::Removed;
    }
    let Some(raft) = raft(machine) else { return Standing::Down };
    let term = raft.term;
    if raft.role == Role::Leader {
        return Standing::Leads { term, lonely: lonely(world, raft) };
    }
    if raft.is_learner {
        return Standing::Learner;
    }
    if !raft.tracker.config.voters.contains(member) {
        return Standing::Outside;
    }
    let leader = raft.lead;
    let leads = |raft: &Raft| raft.role == Role::Leader && lonely(world, raft).is_none();
    let led = world.server_of(leader).is_some_and(|server| leads(&server.raft().raft));
    if led && stands_between(world, leader, member).is_none() {
        return Standing::Follows { leader: world.name(leader), term };
    }
    let (up, voters) = (running(world), &raft.tracker.config.voters);
    let mut answer = Answer::default();
    if short(voters, |id| up.iter().any(|(at, _)| at.member() == id)) > 0 {
        answer.facts.push(Fact::TooFew);
    }
    if is_campaigning(raft) {
        campaign(world, machine, raft, &up, &mut answer);
    }
    answer.facts.extend(behind(world, &up, raft, voters));
    answer.facts.extend(ticks_at_all(machine).then(|| timer(world, machine, raft).1));
    let leader = (leader != NONE).then(|| world.name(leader));
    Standing::Waits { leader, term, answer }
}

fn raft(machine: &Machine) -> Option<&Raft> {
    Some(&machine.server.as_ref()?.raft().raft)
}

fn running(world: &World) -> Vec<(&Machine, &Raft)> {
    world.machines().filter_map(|machine| Some((machine, raft(machine)?))).collect()
}

pub(super) fn is_campaigning(raft: &Raft) -> bool {
    matches!(raft.role, Role::PreCandidate | Role::Candidate)
}

/// Returns the voters that the member with the newest log knows. A member that has just started may not know any yet.
fn voters(world: &World, up: &[(&Machine, &Raft)]) -> Joint {
    let knows = up.iter().filter(|(_, raft)| !raft.tracker.config.voters.ids().is_empty());
    let newest = knows.max_by_key(|(_, raft)| end(raft));
    newest.map_or_else(|| last_voters(world), |(_, raft)| raft.tracker.config.voters.clone())
}

/// Returns when a member will start an election, in milliseconds and as a fact.
fn timer(world: &World, machine: &Machine, raft: &Raft) -> (u64, Fact) {
    let left = raft.randomized_election_timeout.saturating_sub(raft.election_elapsed);
    let ms = ticks(world, machine, left);
    (ms, Fact::Timer { member: world.name(raft.id), ms })
}

/// Returns the fact that a member can't win, if too many voters have a better log.
fn behind(world: &World, up: &[(&Machine, &Raft)], raft: &Raft, voters: &Joint) -> Option<Fact> {
    let ahead: Vec<NodeId> = (up.iter())
        .filter(|(_, other)| voters.contains(other.id) && end(other) > end(raft))
        .map(|(_, other)| other.id)
        .collect();
    let runs = |id: NodeId| up.iter().any(|(_, other)| other.id == id);
    let loses = !ahead.is_empty() && short(voters, |id| runs(id) && !ahead.contains(&id)) > 0;
    loses.then(|| Fact::Behind {
        member: world.name(raft.id),
        last: raft.raft_log.last_id(),
        ahead: names(world, ahead),
    })
}

/// Adds which voters have voted for a candidate, and why the others haven't.
fn campaign(
    world: &World,
    machine: &Machine,
    raft: &Raft,
    up: &[(&Machine, &Raft)],
    answer: &mut Answer,
) {
    let (candidate, voters) = (machine.member(), &raft.tracker.config.voters);
    let pre = raft.role == Role::PreCandidate;
    let vote =
        |id: NodeId| raft.tracker.votes.iter().find(|(of, _)| *of == id).map(|(_, yes)| *yes);
    let yes = Answer::with_tally(world, voters, |id| vote(id) == Some(true));
    let name = world.name_at(machine.id);
    let votes = yes.halves.clone();
    let (member, term) = (name, raft.term);
    answer.facts.push(match pre {
        true => Fact::PreCampaigns { member, term, votes },
        false => Fact::Campaigns { member, term, votes },
    });
    for voter in yes.missing() {
        let other = up.iter().find(|(_, other)| other.id == voter);
        let why = match other {
            None => NoVote::Missing { why: Missing::Down },
            Some(_) if voter == candidate => NoVote::Missing { why: Missing::Fsync },
            Some((at, other)) => no_vote(world, raft, at, other, vote(voter) == Some(false)),
        };
        answer.facts.push(Fact::NoVote { voter: world.name(voter), candidate: name, why });
    }
}

fn no_vote(world: &World, candidate: &Raft, at: &Machine, voter: &Raft, refused: bool) -> NoVote {
    let is_request = |m: &Message| matches!(m.msg_type, MessageType::Vote | MessageType::PreVote);
    let is_response =
        |m: &Message| matches!(m.msg_type, MessageType::VoteResp | MessageType::PreVoteResp);
    if !refused {
        if let Some(ms) = on_the_way(world, voter.id, candidate.id, is_response) {
            return NoVote::Missing { why: Missing::AnswerOnTheWay { ms } };
        }
        if let Some(why) = stands_between(world, candidate.id, voter.id) {
            return NoVote::Missing { why };
        }
        if let Some(ms) = on_the_way(world, candidate.id, voter.id, is_request) {
            return NoVote::Missing { why: Missing::OnTheWay { ms } };
        }
        let lease = voter.config.check_quorum && voter.lead != 0;
        let left = voter.config.election_tick.saturating_sub(voter.election_elapsed);
        if lease && left > 0 {
            return NoVote::Lease { leader: world.name(voter.lead), ms: ticks(world, at, left) };
        }
    }
    if end(voter) > end(candidate) {
        return NoVote::LogBehind {
            theirs: voter.raft_log.last_id(),
            ours: candidate.raft_log.last_id(),
        };
    }
    if voter.term == candidate.term && voter.vote != 0 && voter.vote != candidate.id {
        return NoVote::VotedFor { other: world.name(voter.vote) };
    }
    if refused { NoVote::Refused } else { NoVote::Missing { why: Missing::Fsync } }
}

/// Returns the largest group of running voters that reach each other, if no group is a quorum.
fn parted(world: &World, voters: &Joint) -> Option<Vec<NodeId>> {
    let all = voters.ids();
    let mut best: Vec<NodeId> = Vec::new();
    for from in all.ids().iter().filter(|id| world.server_of(**id).is_some()) {
        let near = |id: NodeId| id == *from || stands_between(world, *from, id).is_none();
        if short(voters, near) == 0 {
            return None;
        }
        let group: Vec<NodeId> = all.ids().iter().copied().filter(|id| near(*id)).collect();
        if group.len() > best.len() {
            best = group;
        }
    }
    Some(best)
}

fn names(world: &World, ids: Vec<NodeId>) -> Vec<Name> {
    ids.into_iter().map(|id| world.name(id)).collect()
}

/// Returns the voters for a time at which no running member knows them.
fn last_voters(world: &World) -> Joint {
    let founders = || Joint {
        incoming: world.scenario().ids().map(|id| world.member_at(id)).collect(),
        ..Joint::default()
    };
    world.last_configuration().map_or_else(founders, |config| config.voters.clone())
}

/// Returns the values that decide which of two logs is more up to date.
fn end(raft: &Raft) -> (Term, Index) {
    let EntryId { term, index } = raft.raft_log.last_id();
    (term, index)
}
