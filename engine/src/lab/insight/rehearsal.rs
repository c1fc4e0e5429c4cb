//! A rehearsal of a rolling upgrade: the next step by etcd's documentation, and how the visitor has done so far.
//!
//! Both follow from the recorded run alone, so it doesn't matter whether the visitor takes the suggested steps or types others.

use super::upgrade::{MemberRelease, Upgrade};
use crate::{
    base::{MachineId, Release, SmallSet, V3_5_16},
    etcd::{
        etcdctl::send_to::SendTo,
        raft::{self, trace::Role},
        server::{self, Fatal, Request, peer_url, trace::Publish},
    },
    sim::{Action, Event, Moment, What, timeline::Timeline, trace},
};

/// How the cluster of a rehearsal was set up.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Setup {
    /// All members started together.
    Plain,
    /// One member founded the cluster, and the others joined as learners.
    Kubeadm,
}

impl Setup {
    /// Returns the commands that create the cluster. `<n2>` stands for the ID of the member at n2.
    pub fn lines(self) -> Vec<String> {
        let members = if self == Setup::Plain { 3 } else { 1 };
        let mut lines = vec![format!("cluster {members} --version={V3_5_16}"), "run 2s".into()];
        for member in (members + 1..=3).map(MachineId) {
            let add = format!("member add {member} --learner --peer-urls={}", peer_url(member));
            lines.extend([
                add,
                format!("start {member}"),
                "run 6s".into(),
                format!("member promote <{member}>"),
            ]);
        }
        lines.extend(["put color blue".into(), "run 1s".into()]);
        lines
    }
}

/// How the visitor has done.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Record {
    /// The number of times that a member was stopped or replaced.
    pub replaced: u32,
    /// Those without a health check since the previous one.
    pub unchecked: u32,
    /// Those while another member wasn't serving.
    pub overlapping: u32,
    /// Those that left out a release.
    pub skipped: u32,
    /// The number of starts that a release refused.
    pub refused: u32,
    /// The number of elections since the first replacement that no leader had asked for.
    pub elections: u32,
    /// True if a snapshot was saved before the first replacement.
    pub had_backup: bool,
    /// True if a member went back to an older release.
    pub went_back: bool,
    is_checked: bool,
    has_backup: bool,
    is_handing_over: bool,
    serving: SmallSet<MachineId>,
    /// The members that have ever served.
    known: SmallSet<MachineId>,
}

/// What to do next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Advice {
    /// This member's release has refused to run, so it has to go back.
    GoBack(MemberRelease),
    /// This member is down.
    Start(MachineId),
    /// This member doesn't serve clients yet.
    Wait(MachineId),
    CheckHealth,
    /// Save a snapshot from this member.
    BackUp(MachineId),
    /// All members are replaced, but the leader hasn't changed the cluster version yet.
    WaitForVersion,
    /// Replace this member with this release. `blocked` would come first, but wouldn't start.
    Replace {
        member: MachineId,
        release: &'static Release,
        blocked: Option<MemberRelease>,
    },
    /// No member can be replaced, and this is the first of them.
    Stuck(MemberRelease),
    Done,
}

impl Record {
    /// Reads a run up to its playhead.
    pub fn new(timeline: &Timeline) -> Record {
        let mut record = Record::default();
        for (id, moment) in (0..=timeline.cursor()).zip(timeline.moments()) {
            if let Event::Act { action, .. } = moment.event
                && let Some(act) = timeline.acts().get(action as usize)
            {
                let release_before = |member| {
                    let releases = &timeline.world().machine(member)?.releases;
                    releases.iter().rfind(|(since, _)| *since < id).map(|(_, release)| *release)
                };
                record.read_action(&act.action, release_before);
            }
            record.read_traces(moment);
        }
        record
    }

    fn read_action(
        &mut self,
        action: &Action,
        release_before: impl Fn(MachineId) -> Option<&'static Release>,
    ) {
        if let Action::Call { call, .. } = action {
            let is_of_each = matches!(
                (&call.how, &call.request),
                (SendTo::Each { .. }, Request::Range(_) | Request::Status(_))
            );
            self.is_checked |= is_of_each || matches!(call.request, Request::Health(_));
        }
        if let Action::Restart { member, how } = action
            && let (Some(from), Some(to)) = (release_before(*member), how.release)
        {
            self.went_back |= to < from;
            self.skipped += u32::from(from.next().is_some_and(|next| next < to));
        }
        let stopped = pick!(action, Action::Restart { member, .. } | Action::Shutdown { member } | Action::Crash { member } => *member);
        if let Some(member) = stopped.filter(|member| self.serving.contains(member)) {
            self.had_backup |= self.replaced == 0 && self.has_backup;
            self.replaced += 1;
            self.unchecked += u32::from(!std::mem::take(&mut self.is_checked));
            self.overlapping += u32::from(self.serving.len() < self.known.len());
            self.serving.remove(&member);
        }
    }

    fn read_traces(&mut self, moment: &Moment) {
        use server::Trace::{Database, Leader, Raft};
        for trace in moment.traces.iter() {
            let what = &trace.what;
            if let What::Server(server::Trace::Publish(Publish::ReadyToServe { .. })) = what {
                self.serving.insert(trace.member);
                self.known.insert(trace.member);
                self.is_checked = false;
            } else if let What::Machine(trace::Machine::Died(fatal)) = what {
                self.refused += u32::from(matches!(fatal, Fatal::Refused { .. }));
                self.serving.remove(&trace.member);
                if *fatal == Fatal::Removed {
                    self.known.remove(&trace.member);
                }
            } else if let What::Server(Raft(raft::Trace::Role(Role::BecameLeader { .. }))) = what {
                self.elections +=
                    u32::from(!std::mem::take(&mut self.is_handing_over) && self.replaced > 0);
            }
            self.is_handing_over |=
                matches!(what, What::Server(Leader(server::trace::Leader::LeaderMoveAsked { .. })));
            self.has_backup |=
                matches!(what, What::Server(Database(server::trace::Database::CopySent { .. })));
        }
    }

    /// Returns the next step. Followers go before the leader, so that the leader changes only once.
    pub fn advice(&self, upgrade: &Upgrade) -> Advice {
        if let Some(member) = upgrade.members.iter().find(|member| !member.serves) {
            return match (&member.refused, member.is_up) {
                (Some(_), _) => Advice::GoBack(member.clone()),
                (None, false) => Advice::Start(member.id),
                (None, true) => Advice::Wait(member.id),
            };
        }
        let lowest = upgrade.members.iter().map(|member| member.release.cluster_version).min();
        let wanted =
            if upgrade.is_downgrade { upgrade.target.map(|it| it.cluster_version) } else { lowest };
        let (leaders, followers): (Vec<&MemberRelease>, Vec<_>) =
            upgrade.pending().partition(|it| it.is_leader);
        let pending = [followers, leaders].concat();
        if !self.is_checked {
            return Advice::CheckHealth;
        }
        if upgrade.cluster != wanted || upgrade.is_downgrade && pending.is_empty() {
            return Advice::WaitForVersion;
        }
        let (Some(release), Some(first)) = (upgrade.target, pending.first()) else {
            return Advice::Done;
        };
        if !self.has_backup {
            return Advice::BackUp(
                upgrade.members.iter().find(|it| it.is_leader).unwrap_or(first).id,
            );
        }
        let blocked =
            pending.iter().find(|member| member.obstacle.is_some()).map(|member| (*member).clone());
        match pending.iter().find(|member| member.obstacle.is_none()) {
            Some(member) => Advice::Replace { member: member.id, release, blocked },
            None => Advice::Stuck((*first).clone()),
        }
    }
}

impl Advice {
    /// Returns the command that takes this step.
    pub fn command(&self) -> String {
        let restart =
            |member: MachineId, release: &Release| format!("restart {member} --version={release}");
        match self {
            Advice::GoBack(member) => restart(member.id, member.before.unwrap_or(member.release)),
            Advice::Start(member) => format!("restart {member}"),
            Advice::Wait(_) => "run 1s".into(),
            Advice::WaitForVersion => "run 5s".into(),
            Advice::CheckHealth => "endpoint health".into(),
            Advice::BackUp(member) => format!("snapshot save backup.db --endpoints={member}"),
            Advice::Replace { member, release, .. } => restart(*member, release),
            Advice::Stuck(_) | Advice::Done => "endpoint status -w table".into(),
        }
    }
}
