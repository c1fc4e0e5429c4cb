//! The two alternatives to the prompt's command: one for a machine, and one for the network.

use super::{
    menus::{ClusterAction, end_slowness, toggle_loss, toggle_power},
    prepared::PreparedCommand,
};
use crate::stable_sort::Order;
use account::cluster::frame::Frame;
use engine::{base::MachineId, lab::script::Command, sim::Action};

/// Returns what could be broken next, or repaired if it's broken.
pub fn alternatives(frame: &Frame) -> Vec<PreparedCommand> {
    let (members, learners) = (frame.started(false), frame.started(true));
    let leader = frame.leader().map(|view| view.id);

    // after a restore, a member of the old cluster would come back with the old data
    let is_any_running = frame.members.iter().any(|view| view.cluster.is_some());
    let mut down = frame.members.iter().filter(|view| view.is_down());
    let down = down.find(|view| view.cluster.is_some() || !is_any_running).map(|view| view.id);

    let machine = match (down, leader) {
        (Some(member), _) => Some((ClusterAction::Restart(member), Action::restart(member))),
        (None, Some(member)) => Some((ClusterAction::CrashLeader, Action::Crash { member })),
        (None, None) => None,
    };
    let machine = if frame.is_without_power() {
        toggle_power(frame)
    } else {
        machine.map(|(what, action)| PreparedCommand::on_cluster(what, Command::Act(action)))
    };

    let network = if frame.is_split() {
        Some(PreparedCommand::on_cluster(ClusterAction::Heal, Command::Act(Action::Heal)))
    } else if frame.links.iter().any(|link| link.is_lossy) {
        Some(toggle_loss(frame))
    } else if let Some(repair) = end_slowness(frame) {
        Some(repair)
    } else if let Some(leader) = leader
        && members.len() > 2
    {
        let cut = partition(leader, &members, &learners);
        Some(PreparedCommand::on_cluster(ClusterAction::Partition, cut))
    } else {
        None
    };
    machine.into_iter().chain(network).collect()
}

/// Cuts the network in two, with the leader in the smaller part.
pub fn partition(leader: MachineId, members: &[MachineId], learners: &[MachineId]) -> Command {
    let at = members.iter().position(|id| *id == leader).unwrap_or_default();
    let mut ring = members.to_vec();
    ring.rotate_left(at);
    let few = (members.len().saturating_sub(1) / 2).clamp(1, members.len().max(1));
    let (with, against) = ring.split_at(few.min(ring.len()));
    let mut groups = vec![with.to_vec(), [against, learners].concat()];
    groups.iter_mut().for_each(|group| group.order());
    Command::Act(Action::Partition { groups })
}

/// Returns the commands that restart these members.
pub fn restarts(down: &[MachineId]) -> Vec<Command> {
    down.iter().map(|&member| Command::Act(Action::restart(member))).collect()
}

#[cfg(test)]
mod tests {
    use super::{Command, partition};
    use engine::base::MachineId;

    fn parted(leader: u64, members: &[u64], learners: &[u64]) -> Command {
        let ids = |of: &[u64]| of.iter().map(|id| MachineId(*id)).collect::<Vec<_>>();
        partition(MachineId(leader), &ids(members), &ids(learners))
    }

    #[test]
    fn the_leader_keeps_no_majority() {
        assert_eq!(parted(3, &[1, 2, 3, 4, 5], &[]).to_string(), "partition n3 n4 | n1 n2 n5");
        assert_eq!(parted(1, &[1, 2, 3], &[4]).to_string(), "partition n1 | n2 n3 n4");
        assert_eq!(
            parted(7, &[1, 2, 3, 4, 5, 6, 7], &[]).to_string(),
            "partition n1 n2 n7 | n3 n4 n5 n6"
        );
    }
}
