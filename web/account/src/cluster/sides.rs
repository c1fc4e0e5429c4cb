//! The sides of a partition, and the commands for each way to change them. A gesture only changes
//! the links between the members that it separates or joins.

use engine::{
    base::{MachineId, Time, stable_sort::Order},
    lab::script::{Command, LinkAction},
    sim::{Action, Certificate, Peer, World},
};

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Sides {
    /// Machines that are joined by links which work in at least one direction. Both levels are sorted.
    pub groups: Vec<Vec<MachineId>>,
    /// A link within a group is cut, which `partition` would repair.
    has_inner_cuts: bool,
    /// The network has faults besides cuts between members, which `heal` would end.
    has_other_faults: bool,
    /// The members that are cut off by their certificate.
    rejected: Vec<MachineId>,
}

impl Sides {
    /// Groups these members. One that was never started has no links, so it's left out.
    pub fn new(world: &World, members: impl Iterator<Item = MachineId>) -> Sides {
        let network = world.network();
        let is_cut = |from, to| network.is_cut(Peer::Member(from), Peer::Member(to));
        let mut groups: Vec<Vec<MachineId>> = Vec::new();
        for id in members.filter(|id| world.machine(*id).is_some()) {
            let is_joined = |other: &MachineId| !is_cut(id, *other) || !is_cut(*other, id);
            let joined = groups.extract_if(.., |group| group.iter().any(is_joined));
            let group = joined.flatten().chain([id]).collect();
            groups.push(group);
        }

        let has_cut = |group: &Vec<MachineId>| {
            group.iter().any(|from| group.iter().any(|to| is_cut(*from, *to)))
        };
        let is_rejected =
            |id: &MachineId| network.certificate(Peer::Member(*id)) != Certificate::Valid;
        Sides {
            has_inner_cuts: groups.iter().any(has_cut),
            has_other_faults: has_other_faults(world),
            rejected: world.machine_ids().filter(is_rejected).collect(),
            groups: sorted(groups),
        }
    }

    pub fn side_of(&self, member: MachineId) -> Option<usize> {
        side_of(&self.groups, member)
    }

    /// Cuts these members off from the others.
    pub fn cut(&self, members: &[MachineId]) -> Option<Vec<Command>> {
        let halves = self.groups.iter().flat_map(|group| {
            let (within, outside) = group.iter().partition(|id| members.contains(id));
            [within, outside]
        });
        self.change_to(halves.collect())
    }

    /// Takes members to the side of another one.
    pub fn take(&self, members: &[MachineId], to: MachineId) -> Option<Vec<Command>> {
        if members.iter().all(|member| self.side_of(*member) == self.side_of(to)) {
            return None;
        }
        let mut groups = self.groups.clone();
        groups.iter_mut().for_each(|group| group.retain(|id| !members.contains(id)));
        groups[self.side_of(to)?].extend(members);
        self.change_to(groups)
    }

    /// Reconnects the sides of two members.
    pub fn join(&self, one: MachineId, other: MachineId) -> Option<Vec<Command>> {
        self.take(&self.groups[self.side_of(one)?], other)
    }

    /// Takes a member so many sides on, round in a circle. If there's only one side, the member gets its own.
    pub fn shift(&self, member: MachineId, by: isize) -> Option<Vec<Command>> {
        let side = self.side_of(member)? as isize + by;
        match self.groups.len() {
            1 => self.cut(&[member]),
            count => self.take(&[member], self.groups[side.rem_euclid(count as isize) as usize][0]),
        }
    }

    /// Starts a new member on the last side. By itself, it would have a link to every member.
    pub fn start(&self, member: MachineId) -> Vec<Command> {
        let beyond = self.groups.iter().rev().skip(1).flatten();
        let cuts = beyond.map(|other| link(LinkAction::Cut, *other, member));
        [Command::Act(Action::Start { member })].into_iter().chain(cuts).collect()
    }

    /// Returns `None` if nothing would change.
    fn change_to(&self, groups: Vec<Vec<MachineId>>) -> Option<Vec<Command>> {
        let groups = sorted(groups);
        if groups == self.groups {
            return None;
        }

        // one command is easier to read, as long as it changes nothing else
        let is_tidy = !self.has_inner_cuts && self.rejected.is_empty();
        Some(match groups.len() {
            1 if is_tidy && !self.has_other_faults => vec![Command::Act(Action::Heal)],
            2.. if is_tidy => vec![Command::Act(Action::Partition { groups })],
            _ => self.link_by_link(&groups),
        })
    }

    fn link_by_link(&self, groups: &[Vec<MachineId>]) -> Vec<Command> {
        let mut commands = Vec::new();
        let renewed: Vec<MachineId> =
            self.rejected.iter().copied().filter(|id| !groups.contains(&vec![*id])).collect();
        for id in &renewed {
            let (peer, certificate) = (Peer::Member(*id), Certificate::Valid);
            commands.push(Command::Act(Action::Certificate { peer, certificate }));
        }

        let members = groups.concat();
        for (at, &one) in members.iter().enumerate() {
            for &other in &members[at + 1..] {
                let were_together = self.side_of(one) == self.side_of(other);
                let are_together = side_of(groups, one) == side_of(groups, other);
                // a valid certificate opens the links to every side
                let is_opened = renewed.contains(&one) || renewed.contains(&other);
                if are_together && !were_together {
                    commands.push(link(LinkAction::Mend, one, other));
                } else if !are_together && (were_together || is_opened) {
                    commands.push(link(LinkAction::Cut, one, other));
                }
            }
        }
        commands
    }
}

/// Returns commands as one line.
pub fn line(commands: &[Command]) -> String {
    commands.iter().map(Command::to_string).collect::<Vec<_>>().join("; ")
}

fn link(action: LinkAction, one: MachineId, other: MachineId) -> Command {
    Command::link(action, Peer::Member(one), Peer::Member(other))
}

fn side_of(groups: &[Vec<MachineId>], member: MachineId) -> Option<usize> {
    groups.iter().position(|group| group.contains(&member))
}

fn sorted(mut groups: Vec<Vec<MachineId>>) -> Vec<Vec<MachineId>> {
    groups.retain(|group| !group.is_empty());
    groups.iter_mut().for_each(|group| group.order());
    groups.order();
    groups
}

fn has_other_faults(world: &World) -> bool {
    let network = world.network();
    let chances = [network.duplicate_per_mille, network.reorder_per_mille];
    let mut clients = world.clients().map(|client| Peer::Client(client.id));
    chances != [0; 2]
        || network.is_lossy()
        || network.holds().next().is_some()
        || network.cuts().any(|link| !matches!(link, (Peer::Member(_), Peer::Member(_))))
        || clients
            .any(|it| network.slower(it) > Time(0) || network.certificate(it) != Certificate::Valid)
}
