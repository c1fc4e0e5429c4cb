//! The changes of members and of the leader that a cluster can accept, by the checks in
//! `engine/src/etcd/server/membership/`. Left out: how long the members have been connected,
//! because a click lets that time pass.

use super::frame::{MemberView, Standing};
use crate::survey::{leader, needs_login, quorum_size, reaches, reaches_majority};
use engine::{
    base::MachineId,
    etcd::server::{MemberPromoteRequest, MemberRemoveRequest, MoveLeaderRequest, Request},
    lab::script::{self, Command, TERMINAL},
    sim::{Scenario, World},
};

/// Each method returns the command for a change, unless it would fail.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Changes {
    /// The member to ask: the leader, or else a voter that reaches a majority.
    contact: Option<MachineId>,
    is_leader: bool,
    /// Other members might not answer, or might refuse, so a command has to name the contact.
    needs_endpoint: bool,
    /// The members that the contact reaches, including itself.
    connected: Vec<MachineId>,
    connected_voters: usize,
    voters: usize,
    members: usize,
    adds_with_a_majority: bool,
}

impl Changes {
    pub fn new(world: &World, all: &[MemberView]) -> Changes {
        // these commands have no user, and are sent by your own client
        if needs_login(world) || world.client(TERMINAL).is_some_and(|it| it.is_paused()) {
            return Changes::default();
        }
        let leader = leader(world);
        let voters = all.iter().filter(|it| it.standing == Standing::Member && !it.learner);
        let mut voters = voters.filter_map(|it| world.machine(it.id));
        let Some(contact) = leader.or_else(|| voters.find(|it| reaches_majority(world, it))) else {
            return Changes::default();
        };

        let cluster = all.iter().find(|it| it.id == contact.id).and_then(|it| it.cluster);
        let members =
            all.iter().filter(|it| it.standing != Standing::Removed && it.cluster == cluster);
        let connected = members.clone().filter(|view| {
            world.machine(view.id).is_some_and(|other| reaches(world, contact, other))
        });
        Changes {
            contact: Some(contact.id),
            is_leader: leader.is_some(),
            needs_endpoint: connected.clone().count() < all.len()
                || world.network().cuts().next().is_some(),
            connected_voters: connected.clone().filter(|it| !it.learner).count(),
            connected: connected.map(|it| it.id).collect(),
            voters: members.clone().filter(|it| !it.learner).count(),
            members: members.count(),
            adds_with_a_majority: contact.release().adds_with_a_majority(),
        }
    }

    pub fn add(&self, machine: MachineId, is_learner: bool) -> Option<Command> {
        let new_majority = quorum_size(self.voters + 1).min(self.voters);
        let needed = if self.adds_with_a_majority { new_majority } else { self.voters };
        // by default, etcd allows one learner (`--max-learners`)
        let is_full = self.members as u64 >= Scenario::MEMBERS_MAX
            || is_learner && self.members > self.voters;
        if self.connected_voters < needed || is_full {
            return None;
        }
        self.at_contact(Command::add_member(machine, is_learner))
    }

    pub fn remove(&self, member: &MemberView) -> Option<Command> {
        let is_counted = !member.learner && self.connected.contains(&member.id);
        let breaks_quorum = is_counted && self.connected_voters <= quorum_size(self.voters - 1);
        if breaks_quorum || member.standing == Standing::Removed {
            return None;
        }
        self.send(Request::MemberRemove(MemberRemoveRequest { id: member.member }))
    }

    pub fn promote(&self, member: &MemberView) -> Option<Command> {
        if !member.learner || !self.connected.contains(&member.id) {
            return None;
        }
        self.send(Request::MemberPromote(MemberPromoteRequest { id: member.member }))
    }

    pub fn move_leader(&self, to: &MemberView) -> Option<Command> {
        let is_follower = self.contact != Some(to.id) && self.connected.contains(&to.id);
        if !self.is_leader || !is_follower || to.learner {
            return None;
        }
        self.send(Request::MoveLeader(MoveLeaderRequest { target_id: to.member }))
    }

    fn send(&self, request: Request) -> Option<Command> {
        self.at_contact(Command::send(request))
    }

    fn at_contact(&self, command: Command) -> Option<Command> {
        let contact = self.contact?;
        if !self.needs_endpoint {
            return Some(command);
        }
        script::parse(&format!("{command} --endpoints={contact}")).ok()?
    }
}
