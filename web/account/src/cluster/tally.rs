//! A majority as a tally that fills: for a write, an election and a read.

use super::group;
use crate::steps::rounds::Round;
use engine::{
    base::{MachineId, Name, NodeId, stable_sort::Order},
    etcd::raft::Role,
    sim::{MomentId, World},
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
        yes.order_by_key(|id| *id != member);
        yes.truncate(half.quorum);
        Some(Tally { member, topic, yes, needed: half.quorum })
    }

    /// Counts the yeses that have reached a candidate up to a moment.
    pub fn of_round(world: &World, round: &Round, until: MomentId) -> Option<Tally> {
        let counted = round.counted.iter().filter(|(moment, _)| *moment <= until);
        let topic = if round.is_pre_vote { Topic::PreVotes } else { Topic::Votes };
        Tally::new(world, round.candidate, topic, &Vec::from_iter(counted.map(|(_, voter)| *voter)))
    }

    /// Returns the votes that a candidate is holding.
    pub fn of_candidate(world: &World, member: MachineId) -> Option<Tally> {
        let raft = &world.machine(member)?.server.as_ref()?.raft().raft;
        let topic = match raft.role {
            Role::PreCandidate => Topic::PreVotes,
            Role::Candidate => Topic::Votes,
            Role::Leader | Role::Follower => return None,
        };
        let granted = raft.tracker.votes.iter().filter(|(_, is_granted)| *is_granted);
        Tally::new(world, member, topic, &Vec::from_iter(granted.map(|(voter, _)| *voter)))
    }

    pub fn is_full(&self) -> bool {
        self.yes.len() == self.needed
    }
}
