//! What a fault, a repair or a setting has changed.

use super::{
    Headline, Situation,
    watcher::{Watcher, WatcherState},
};
use crate::stable_sort::Order;
use account::{
    steps::StepKind,
    survey::{is_isolated, is_open, is_slow, recent_acts},
};
use engine::{
    base::MachineId,
    sim::{
        Action, Certificate, Machine, Peer, RIGHT_CLOCK, Reach, ReadMode, Replacement, Rule, World,
        timeline::Act,
    },
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Change {
    pub kind: ChangeKind,
    /// The members and clients that it's about. For a link, the sender comes first.
    pub peers: Vec<Peer>,
    pub detail: Option<Detail>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Detail {
    Rule(Rule),
    Reads(ReadMode),
    /// The last words of a process.
    Error(String),
}

/// Each has two sentences in `text/en/headline/change.rs`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum ChangeKind {
    Crashed,
    LeaderCrashed,
    /// Several members have crashed at once, and none is left.
    PowerOff,
    Stopped,
    LeaderStopping,
    Paused,
    Resumed,
    Restarted,
    Joined,
    StartedAlone,
    StartedFromBackup,
    Replaced,
    NotStarted,
    /// A learner can't continue alone.
    LearnerNotStarted,

    Cut,
    CutOneWay,
    Mended,
    /// The link was mended or released, but it has another fault.
    StillBlocked,
    Partitioned,
    NotPartitioned,
    Isolated,
    ClientIsolated,
    Healed,
    Held,
    Released,
    PacketDropped,
    PacketDelayed,
    Unreliable,
    Reliable,
    Latency,
    LinkSlow,
    LinkUsual,
    LinkLossy,
    LinkReliable,
    ClientLatency,
    BadCertificate,
    GoodCertificate,

    Wiped,
    Corrupted,
    BitFlipped,
    DiskSpeed,
    DiskFails,
    DiskFull,
    DiskFreed,
    Failpoint,
    NoFailpoint,
    ClockWrong,
    ClockRight,

    ClientPaused,
    ClientResumed,
    Cancelled,
    Typed,
    Etcdctl,
    ConfChange,
    RuleOff,
    RuleOn,
    ReadMode,
    Reseeded,
}

/// How much of the cluster's state follows the title of a change.
pub enum Bearing {
    None,
    /// Its title would only repeat the change.
    Reason,
    Whole,
    /// It says everything.
    Same,
}

impl Change {
    #[expect(clippy::wildcard_enum_match_arm, reason = "no other state repeats a change's title")]
    pub fn bearing(&self, state: &Headline) -> Bearing {
        let (kind, peers) = (self.kind, &self.peers[..]);
        use ChangeKind::{Crashed, Partitioned, Paused, Stopped};
        let is_named = |id: &MachineId| peers == [Peer::Member(*id)];
        match state {
            _ if !kind.is_fault() && !kind.is_repair() => Bearing::None,
            Headline::Split { .. } if kind == Partitioned => Bearing::Same,
            Headline::Split { .. } => Bearing::Reason,
            Headline::Stranded { leader, .. } if kind == Paused && is_named(leader) => {
                Bearing::Reason
            }
            Headline::Cut(link)
                if kind.is_fault() && peers.contains(&link.from) && peers.contains(&link.to) =>
            {
                Bearing::Reason
            }
            Headline::Down { members, .. }
                if matches!(kind, Crashed | Stopped | Paused) && members.iter().any(is_named) =>
            {
                Bearing::Reason
            }
            Headline::Watcher(Watcher { state: WatcherState::Unconnected { .. }, .. })
                if kind.is_fault() =>
            {
                Bearing::Whole
            }
            state if state.is_leaderless() => Bearing::Whole,
            _ => Bearing::None,
        }
    }
}

impl ChangeKind {
    /// Returns true if it takes a member or a link away. What that means is the state of the cluster.
    pub fn is_fault(self) -> bool {
        use ChangeKind::*;
        matches!(
            self,
            Crashed
                | LeaderCrashed
                | Stopped
                | Paused
                | Cut
                | CutOneWay
                | Partitioned
                | Isolated
                | Held
                | BadCertificate
        )
    }

    /// Returns true if it brings a member or a link back, which may not be enough.
    pub fn is_repair(self) -> bool {
        use ChangeKind::*;
        matches!(
            self,
            Resumed | Restarted | Joined | Replaced | Mended | Healed | Released | GoodCertificate
        )
    }
}

/// Returns what an action has changed, or `None` for a request or an election.
pub(super) fn change(situation: &Situation, act: &Act) -> Option<Change> {
    let mut kind = kind(situation, act)?;
    let mut peers = match act.action.reach() {
        Reach::All => Vec::new(),
        Reach::One(peer) => vec![peer],
        Reach::Two(from, to) => vec![from, to],
    };
    if kind == ChangeKind::Cut {
        // the second direction of `cut n1 n2` is the last action
        peers.order();
    }

    if is_power_cut(situation, act) {
        kind = ChangeKind::PowerOff;
    }
    if let Some((of_link, ends)) = link_speed(situation.world, &act.action) {
        return Some(Change { kind: of_link, peers: ends.map(Peer::Member).into(), detail: None });
    }

    if let [from, to] = peers[..] {
        let world = situation.world;
        let is_cut_off = |end: &Peer| matches!(*end, Peer::Client(id) if is_isolated(world, id));
        if kind == ChangeKind::Cut
            && let Some(client) = [from, to].into_iter().find(is_cut_off)
        {
            (kind, peers) = (ChangeKind::ClientIsolated, vec![client]);
        } else if kind.is_repair() && !is_open(world, from, to) {
            kind = ChangeKind::StillBlocked;
        } else if kind == ChangeKind::Mended && !is_open(world, to, from) {
            (kind, peers) = (ChangeKind::StillBlocked, vec![to, from]);
        }
    }

    let mut detail = None;
    if let Action::Rule { rule, .. } = act.action {
        detail = Some(Detail::Rule(rule));
    } else if let Action::Reads { mode } = act.action {
        detail = Some(Detail::Reads(mode));
    } else if let Some(machine) = started(&act.action).and_then(|id| situation.world.machine(id))
        && let Some(error) = machine.died.clone().filter(|_| !machine.is_up())
    {
        let is_learner = has_ended_as_learner(situation.world, machine);
        kind = if is_learner { ChangeKind::LearnerNotStarted } else { ChangeKind::NotStarted };
        detail = Some(Detail::Error(error));
    }
    Some(Change { kind, peers, detail })
}

/// Returns the change and the link's ends, if an action has made one link slow or given it the usual latency.
fn link_speed(world: &World, action: &Action) -> Option<(ChangeKind, [MachineId; 2])> {
    let Action::ZoneLatency { zones, min, max } = action else { return None };
    let [one, other] = &zones[..] else { return None };
    let (&[a], &[b]) = (&one[..], &other[..]) else { return None };
    if is_slow(world, a, b) {
        Some((ChangeKind::LinkSlow, [a, b]))
    } else {
        ((*min, *max) == world.network().latency).then_some((ChangeKind::LinkUsual, [a, b]))
    }
}

/// Returns true if an action is the last of several crashes at one instant, which have left no member running.
fn is_power_cut(situation: &Situation, last: &Act) -> bool {
    let is_crash = |act: &Act| act.at == last.at && matches!(act.action, Action::Crash { .. });
    let before = recent_acts(situation.lab.timeline()).find(|act| act.moment < last.moment);
    is_crash(last)
        && before.is_some_and(is_crash)
        && situation.world.machines().all(|machine| !machine.is_up())
}

/// Returns true if a process has ended because it's a learner that was told to continue alone.
pub(super) fn has_ended_as_learner(world: &World, machine: &Machine) -> bool {
    machine.died.as_ref().is_some_and(|error| error.contains("removed all voters"))
        && world.last_configuration().is_some_and(|it| it.learners.contains(machine.member()))
}

fn kind(situation: &Situation, act: &Act) -> Option<ChangeKind> {
    use ChangeKind::*;
    let network = situation.world.network();
    let is_up = |member| situation.world.machine(member).is_some_and(|it| it.is_up());
    let steps = situation.lab.steps().at(act.moment);
    let has_led = steps.first().is_some_and(|it| it.was_leader);
    Some(match act.action {
        Action::Call { .. }
        | Action::Relay { .. }
        | Action::Request { .. }
        | Action::Load { .. }
        | Action::Campaign { .. } => {
            return None;
        }

        Action::Crash { .. } | Action::Tear { .. } if has_led => LeaderCrashed,
        Action::Crash { .. } | Action::Tear { .. } => Crashed,
        Action::Shutdown { member } if is_up(member) && has_led => LeaderStopping,
        Action::Shutdown { .. } => Stopped,
        Action::Pause { .. } => Paused,
        Action::Resume { .. } => Resumed,
        Action::Restart { member, ref how } => start(situation, act, member, how),
        Action::Start { member } => start(situation, act, member, &Replacement::default()),

        Action::Cut { from, to } if network.is_cut(to, from) => Cut,
        Action::Cut { .. } => CutOneWay,
        Action::Mend { .. } => Mended,
        Action::Partition { .. } if network.groups().is_none_or(|sides| sides.len() < 2) => {
            NotPartitioned
        }
        Action::Partition { .. } => Partitioned,
        Action::Isolate { .. } => Isolated,
        Action::Heal => Healed,
        Action::Hold { .. } => Held,
        Action::Release { .. } => Released,
        Action::Drop { .. } => PacketDropped,
        Action::Delay { .. } => PacketDelayed,
        Action::Loss { per_mille: 0 }
        | Action::Duplicate { per_mille: 0 }
        | Action::Reorder { per_mille: 0 } => Reliable,
        Action::Loss { .. } | Action::Duplicate { .. } | Action::Reorder { .. } => Unreliable,
        Action::LinkLoss { per_mille: 0, .. } => LinkReliable,
        Action::LinkLoss { .. } => LinkLossy,
        Action::Latency { .. } | Action::ZoneLatency { .. } => Latency,
        Action::SlowClient { .. } => ClientLatency,
        Action::Certificate { certificate: Certificate::Valid, .. } => GoodCertificate,
        Action::Certificate { .. } => BadCertificate,

        Action::Wipe { .. } => Wiped,
        Action::Corrupt { .. } => Corrupted,
        Action::Flip { .. } => BitFlipped,
        Action::Fsync { .. } => DiskSpeed,
        Action::FsyncFails { .. } => DiskFails,
        Action::DiskFull { full: true, .. } => DiskFull,
        Action::DiskFull { full: false, .. } => DiskFreed,
        Action::Failpoint { at: Some(_), .. } => Failpoint,
        Action::Failpoint { at: None, .. } => NoFailpoint,
        Action::ClockRate { per_mille: RIGHT_CLOCK, .. } => ClockRight,
        Action::ClockRate { .. } => ClockWrong,

        Action::PauseClient { .. } => ClientPaused,
        Action::ResumeClient { .. } => ClientResumed,
        Action::Cancel { .. } => Cancelled,
        Action::Type { .. } => Typed,
        Action::Etcdctl { .. } => Etcdctl,
        Action::ProposeConfChange { .. } => ConfChange,
        Action::Rule { on: false, .. } => RuleOff,
        Action::Rule { on: true, .. } => RuleOn,
        Action::Reads { .. } => ReadMode,
        Action::Reseed { .. } => Reseeded,
    })
}

/// A start with flags is worded like the same start without them.
fn start(situation: &Situation, act: &Act, member: MachineId, how: &Replacement) -> ChangeKind {
    let steps = situation.lab.steps().at(act.moment);
    let has_read_its_log = steps.iter().any(|it| matches!(it.kind, StepKind::WalRead { .. }));
    let is_started_now = situation.world.machine(member).is_some_and(|it| it.started == act.moment);
    if how.data_dir.is_some() {
        ChangeKind::StartedFromBackup
    } else if how.force_new_cluster {
        ChangeKind::StartedAlone
    } else if how.changes_setup() && (has_read_its_log || !is_started_now) {
        ChangeKind::Replaced
    } else if has_read_its_log {
        ChangeKind::Restarted
    } else {
        ChangeKind::Joined
    }
}

/// Returns the machine on which an action starts a process.
fn started(action: &Action) -> Option<MachineId> {
    let (Action::Restart { member, .. } | Action::Start { member }) = action else {
        return None;
    };
    Some(*member)
}
