//! A majority as a tally that fills: for a write, an election and a read.

use super::group;
use engine::{
    base::{MachineId, Name, NodeId},
    etcd::raft::{self, MessageType, Role, trace::Election},
    sim::{World, timeline::Timeline},
};

/// The voters that have said yes to one member.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tally {
    pub member: MachineId,
    pub topic: Topic,
    /// The member itself comes first. There are at most `needed`.
    pub yes: Vec<MachineId>,
    pub needed: usize,
}

/// What the voters say yes to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Topic {
    OnDisk,
    /// A safeguard is off, so members confirm an entry before it's on their disk.
    Confirmed,
    Votes,
    PreVotes,
    StillLeader,
}

impl Topic {
    pub fn of_write(world: &World) -> Topic {
        if world.rules().persist_before_answer { Topic::OnDisk } else { Topic::Confirmed }
    }
}

impl Tally {
    /// Counts the voters among `yes`, by the member's own configuration. Of the two halves of a joint one, this is the half that
    /// lacks more, so the tally is only full if both are.
    pub fn new(world: &World, member: MachineId, topic: Topic, yes: &[NodeId]) -> Option<Tally> {
        let server = world.machine(member)?.server.as_ref()?;
        let raft = &server.raft().raft;
        let halves = group::count(raft, &world.names(), |id| yes.contains(&id).then_some(true));
        let half = halves.into_iter().max_by_key(|it| it.quorum.saturating_sub(it.yes.len()))?;

        // after a restore, several machines may have the same ID, and a voter's machine another one
        let machine = |name: &Name| {
            let listed = || server.cluster().member(name.id)?.machine();
            if name.id == raft.id { Some(member) } else { name.machine.or_else(listed) }
        };
        let mut yes: Vec<MachineId> = half.yes.iter().filter_map(machine).collect();
        yes.sort_by_key(|id| *id != member);
        yes.truncate(half.quorum);
        Some(Tally { member, topic, yes, needed: half.quorum })
    }

    pub fn is_full(&self) -> bool {
        self.yes.len() == self.needed
    }
}

/// Returns a candidate's votes. A winner keeps them until it has committed an entry, or you'd never see a full tally.
pub fn of_election(timeline: &Timeline, member: MachineId) -> Option<Tally> {
    let world = timeline.world();
    let raft = &world.machine(member)?.server.as_ref()?.raft().raft;
    let granted = raft.tracker.votes.iter().filter(|(_, is_granted)| *is_granted);
    let yes: Vec<NodeId> = granted.map(|(voter, _)| *voter).collect();
    match raft.role {
        Role::PreCandidate => Tally::new(world, member, Topic::PreVotes, &yes),
        Role::Candidate => Tally::new(world, member, Topic::Votes, &yes),
        Role::Leader if raft.raft_log.term_or_zero(raft.raft_log.committed) < raft.term => {
            let won = Tally::new(world, member, Topic::Votes, &voters(timeline, raft));
            won.filter(Tally::is_full)
        }
        Role::Leader | Role::Follower => None,
    }
}

/// Returns the members that have just voted for a leader.
fn voters(timeline: &Timeline, leader: &raft::Raft) -> Vec<NodeId> {
    let moments = (0..=timeline.cursor()).rev().take(RECENT).filter_map(|id| timeline.moment(id));
    let votes = moments.flat_map(|moment| &moment.traces).filter_map(|trace| {
        let raft::Trace::Election(Election::VoteReceived { id, kind, from, term, granted }) =
            *trace.raft()?
        else {
            return None;
        };
        let is_vote = kind == MessageType::VoteResp && granted;
        (is_vote && id == leader.id && term == leader.term).then_some(from)
    });
    votes.collect()
}

/// How many moments are searched for the votes of a new leader.
const RECENT: usize = 300;
