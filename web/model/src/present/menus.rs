//! The entries of the Cluster and Faults menus that depend on the members. Only those that can work are there.

use super::{prepared::PreparedCommand, suggest::partition};
use account::cluster::frame::{Frame, MemberView, Role, Standing};
use engine::{
    base::{MachineId, Time},
    lab::script::{Command, MemberAction, Who},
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
    SlowLink,
    StartLoss,
    PowerOff,
    Restart(MachineId),
    Heal,
    EndSlowness,
    EndLoss,
    PowerOn,
}

impl ClusterAction {
    pub fn is_repair(self) -> bool {
        use ClusterAction::*;
        matches!(self, Restart(_) | Heal | EndSlowness | EndLoss | PowerOn)
    }

    /// Returns true if it changes links, and no machine.
    pub fn is_on_network(self) -> bool {
        use ClusterAction::*;
        matches!(
            self,
            Partition
                | IsolateLeader
                | IsolateFollower
                | CutOneWay
                | SlowLink
                | StartLoss
                | Heal
                | EndSlowness
                | EndLoss
        )
    }
}

/// One way. A member behind such a link is seen to lag, and still hears a heartbeat long before the usual election timeout.
const SLOW_LINK: Time = Time::from_ms(200);
const LOSS_PER_MILLE: u32 = 300;

/// Returns the command that slows down the link between two members, or gives a slow one the usual latency again.
pub fn toggle_slowness(frame: &Frame, a: MachineId, b: MachineId) -> Option<Command> {
    let link = frame.link(Peer::Member(a), Peer::Member(b))?;
    let is_usual_faster = frame.latency.1 < SLOW_LINK;
    let (min, max) = match (link.is_slow, is_usual_faster) {
        (true, _) => frame.latency,
        (false, true) => (SLOW_LINK, SLOW_LINK),
        (false, false) => return None,
    };
    let zones = vec![vec![a.min(b)], vec![a.max(b)]];
    Some(Command::Act(Action::ZoneLatency { zones, min, max }))
}

/// Returns the command that makes the link between two members lose packets, or ends that.
pub fn toggle_link_loss(frame: &Frame, a: MachineId, b: MachineId) -> Option<Command> {
    let link = frame.link(Peer::Member(a), Peer::Member(b))?;
    let per_mille = if link.is_lossy { 0 } else { LOSS_PER_MILLE };
    Some(Command::Act(Action::LinkLoss { ends: [a, b], per_mille }))
}

/// Returns the entry that makes all links between members lose packets, or ends that.
pub fn toggle_loss(frame: &Frame) -> PreparedCommand {
    let (entry, per_mille) = if frame.links.iter().any(|link| link.is_lossy) {
        (ClusterAction::EndLoss, 0)
    } else {
        (ClusterAction::StartLoss, LOSS_PER_MILLE)
    };
    PreparedCommand::on_cluster(entry, Command::Act(Action::Loss { per_mille }))
}

/// Returns the entry that gives all links the usual latency, if one is slow. `heal` doesn't do that.
pub fn end_slowness(frame: &Frame) -> Option<PreparedCommand> {
    let (min, max) = frame.latency;
    let command = Command::Act(Action::Latency { min, max });
    let is_any_slow = frame.links.iter().any(|link| link.is_slow);
    is_any_slow.then(|| PreparedCommand::on_cluster(ClusterAction::EndSlowness, command))
}

/// Returns the entry that crashes all members at once, or restarts them once all are down.
pub fn toggle_power(frame: &Frame) -> Option<PreparedCommand> {
    let (entry, action) = if frame.is_without_power() {
        (ClusterAction::PowerOn, MemberAction::Restart)
    } else if frame.members.iter().filter(|it| it.role != Role::Crashed).count() > 1 {
        (ClusterAction::PowerOff, MemberAction::Crash)
    } else {
        return None;
    };
    Some(PreparedCommand::on_cluster(entry, Command::Member { action, who: Who::All }))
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

/// Returns the ways to break something that still works. Slowness, loss and a power cut also have their way back here.
pub fn faults(frame: &Frame) -> Vec<PreparedCommand> {
    let mut entries = cuts_and_crashes(frame);
    entries.extend(toggle_power(frame));
    entries.extend(end_slowness(frame).or_else(|| slow_link(frame)));
    if frame.started(false).len() > 1 {
        entries.push(toggle_loss(frame));
    }
    entries
}

/// Slows down the link between the leader and a follower, because the links between followers are idle.
fn slow_link(frame: &Frame) -> Option<PreparedCommand> {
    let leader = frame.leader()?;
    let is_follower = |it: &&MemberView| {
        it.id != leader.id && it.runs() && it.cluster == leader.cluster && !frame.is_isolated(it.id)
    };
    let command = toggle_slowness(frame, leader.id, frame.members.iter().rfind(is_follower)?.id)?;
    Some(PreparedCommand::on_cluster(ClusterAction::SlowLink, command))
}

fn cuts_and_crashes(frame: &Frame) -> Vec<PreparedCommand> {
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
