//! The entries of the Cluster and Faults menus that depend on the members. Only those that can work are there.

use super::{
    cluster::frame::{Frame, MemberView, Role, Standing},
    suggest::partition,
};
use engine::{
    base::MachineId,
    lab::script::Command,
    sim::{Action, Peer},
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MenuEntry {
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
}

/// Returns the next step towards one more member.
pub fn additions(frame: &Frame) -> Vec<(MenuEntry, Command)> {
    let member = frame.next;
    if frame.members.iter().any(|it| it.standing == Standing::Awaited) {
        return vec![(MenuEntry::Start(member), Command::Act(Action::Start { member }))];
    }

    let both = [(MenuEntry::AddMember, false), (MenuEntry::AddLearner, true)].into_iter();
    both.filter_map(|(entry, is_learner)| Some((entry, frame.changes.add(member, is_learner)?)))
        .collect()
}

/// Returns the ways to break something that still works.
pub fn faults(frame: &Frame) -> Vec<(MenuEntry, Command)> {
    let (voters, learners) = (frame.started(false), frame.started(true));
    let running = frame.members.iter().filter(|it| voters.contains(&it.id) && it.runs());
    let leader = frame.leader();

    // a cut needs no leader
    let mut entries = Vec::new();
    if let Some(first) = leader.or(running.clone().next())
        && voters.len() > 1
    {
        entries.push((MenuEntry::Partition, partition(first.id, &voters, &learners)));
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
        (MenuEntry::IsolateLeader, has_links.then_some(Action::Isolate { member: leader })),
        (MenuEntry::IsolateFollower, linked.map(|member| Action::Isolate { member })),
        (MenuEntry::CutOneWay, hearing.map(|id| Action::Cut { from, to: Peer::Member(id) })),
        (MenuEntry::CrashFollower, followers.next_back().map(|member| Action::Crash { member })),
        (MenuEntry::CrashLeader, Some(Action::Crash { member: leader })),
        (MenuEntry::PauseLeader, (!paused).then_some(Action::Pause { member: leader })),
    ];
    let possible = actions.into_iter().filter_map(|(it, action)| Some((it, Command::Act(action?))));
    entries.extend(possible);
    entries
}
