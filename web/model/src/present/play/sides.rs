//! The sides of a partition, and the command for each way to change them.

use engine::{
    base::MachineId,
    lab::script::Command,
    sim::{Action, Peer, World},
};

/// Groups of machines that are joined by links which work in at least one direction. Both levels are sorted.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Sides(pub Vec<Vec<MachineId>>);

impl Sides {
    /// Groups these members. One that was never started has no links, so it's left out.
    pub fn new(world: &World, members: impl Iterator<Item = MachineId>) -> Sides {
        let is_cut = |from, to| world.network().is_cut(Peer::Member(from), Peer::Member(to));
        let mut groups: Vec<Vec<MachineId>> = Vec::new();
        for id in members.filter(|id| world.machine(*id).is_some()) {
            let is_joined = |other: &MachineId| !is_cut(id, *other) || !is_cut(*other, id);
            let joined = groups.extract_if(.., |group| group.iter().any(is_joined));
            let group = joined.flatten().chain([id]).collect();
            groups.push(group);
        }
        Sides::sorted(groups)
    }

    fn sorted(mut groups: Vec<Vec<MachineId>>) -> Sides {
        groups.retain(|group| !group.is_empty());
        groups.iter_mut().for_each(|group| group.sort());
        groups.sort();
        Sides(groups)
    }

    pub fn side_of(&self, member: MachineId) -> Option<usize> {
        self.0.iter().position(|group| group.contains(&member))
    }

    /// Cuts these members off from the others. Earlier cuts stay.
    pub fn cut(&self, members: &[MachineId]) -> Option<Command> {
        let halves = self.0.iter().flat_map(|group| {
            let (within, outside) = group.iter().partition(|id| members.contains(id));
            [within, outside]
        });
        self.change_to(halves.collect())
    }

    /// Takes members to the side of another one.
    pub fn take(&self, members: &[MachineId], to: MachineId) -> Option<Command> {
        let mut groups = self.0.clone();
        groups.iter_mut().for_each(|group| group.retain(|id| !members.contains(id)));
        groups[self.side_of(to)?].extend(members);
        self.change_to(groups)
    }

    /// Reconnects the sides of two members.
    pub fn join(&self, one: MachineId, other: MachineId) -> Option<Command> {
        self.take(&self.0[self.side_of(one)?], other)
    }

    /// Takes a member so many sides on, round in a circle. If there's only one side, the member gets its own.
    pub fn shift(&self, member: MachineId, by: isize) -> Option<Command> {
        let side = self.side_of(member)? as isize + by;
        match self.0.len() {
            1 => self.cut(&[member]),
            count => self.take(&[member], self.0[side.rem_euclid(count as isize) as usize][0]),
        }
    }

    /// Returns `None` if nothing would change.
    fn change_to(&self, groups: Vec<Vec<MachineId>>) -> Option<Command> {
        let Sides(groups) = Some(Sides::sorted(groups)).filter(|sides| sides != self)?;
        Some(Command::Act(if groups.len() == 1 {
            Action::Heal
        } else {
            Action::Partition { groups }
        }))
    }
}
