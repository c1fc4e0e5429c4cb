//! The entries of the Cluster and Faults menus that depend on the members. Only those that can work are there.

use super::{
    cluster::frame::{Frame, MemberView, Role, Standing},
    prepared::PreparedCommand,
    suggest::partition,
};
use engine::{
    base::MachineId,
    lab::script::Command,
    sim::{Action, Peer},
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClusterAction {
    AddMember,
    AddLearner,
    Start(MachineId),
    Partition,
    IsolateLeader,
    IsolateFollower,
    CutOneWay,
    CrashFollower,
    CrashLeader,
    PauseLeader,
    Restart(MachineId),
    Heal,
}

/// Returns the next step towards one more member.
pub fn additions(frame: &Frame) -> Vec<PreparedCommand> {
    let member = frame.next;
    if frame.members.iter().any(|it| it.standing == Standing::Awaited) {
        let start = Command::Act(Action::Start { member });
        return vec![PreparedCommand::on_cluster(ClusterAction::Start(member), start)];
    }

    let both = [(ClusterAction::AddMember, false), (ClusterAction::AddLearner, true)].into_iter();
    both.filter_map(|(entry, is_learner)| {
        Some(PreparedCommand::on_cluster(entry, frame.changes.add(member, is_learner)?))
    })
    .collect()
}

/// Returns the ways to break something that still works.
pub fn faults(frame: &Frame) -> Vec<PreparedCommand> {
    let (voters, learners) = (frame.started(false), frame.started(true));
    let running = frame.members.iter().filter(|it| voters.contains(&it.id) && it.runs());
    let leader = frame.leader();

    // a cut needs no leader
    let mut entries = Vec::new();
    if let Some(first) = leader.or(running.clone().next())
        && voters.len() > 1
    {
        let cut = partition(first.id, &voters, &learners);
        entries.push(PreparedCommand::on_cluster(ClusterAction::Partition, cut));
    }
    let Some(&MemberView { id: leader, cluster, paused, .. }) = leader else { return entries };

    let followers = running.filter(|it| it.role != Role::Leader && it.cluster == cluster);
    let mut followers = followers.map(|it| it.id);
    let from = Peer::Member(leader);
    let hears_leader = |id: &MachineId| {
        let link = frame.link(from, Peer::Member(*id));
        link.is_some_and(|it| !if it.a == from { it.cut_ab } else { it.cut_ba })
    };
    let hearing = followers.clone().rfind(hears_leader);
    let linked = followers.clone().rfind(|id| !frame.is_isolated(*id));
    let has_links = voters.len() > 1 && !frame.is_isolated(leader);

    let actions = [
        (ClusterAction::IsolateLeader, has_links.then_some(Action::Isolate { member: leader })),
        (ClusterAction::IsolateFollower, linked.map(|member| Action::Isolate { member })),
        (ClusterAction::CutOneWay, hearing.map(|id| Action::Cut { from, to: Peer::Member(id) })),
        (
            ClusterAction::CrashFollower,
            followers.next_back().map(|member| Action::Crash { member }),
        ),
        (ClusterAction::CrashLeader, Some(Action::Crash { member: leader })),
        (ClusterAction::PauseLeader, (!paused).then_some(Action::Pause { member: leader })),
    ];
    let possible = actions
        .into_iter()
        .filter_map(|(it, action)| Some(PreparedCommand::on_cluster(it, Command::Act(action?))));
    entries.extend(possible);
    entries
}
