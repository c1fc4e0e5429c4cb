//! What the steps so far add to a picture: the reasons that no member's state shows, and the votes
//! of an election that is over.

use crate::{
    present::cluster::tally::{Tally, Topic},
    state::lab::{
        Lab,
        pace::Motion,
        steps::{Refusal, Step, StepKind},
    },
};
use engine::{
    base::{MachineId, Time},
    sim::World,
};

/// A shorter wait is over before its sign could be read.
const MIN_SIGNED_WAIT: Time = Time::from_ms(300);

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Narration {
    /// The step that is being told.
    pub step: Option<Step>,
    /// The time that is passing in a hurry.
    pub wait: Option<Time>,
    /// Messages move slowly or stand still, so words on them can be read.
    pub is_slow: bool,
    /// The steps of the last action, up to the playhead.
    past: Vec<Step>,
    /// If a crash is being told: the member that was the leader until then.
    leader: Option<MachineId>,
}

/// A few words at a member.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remark {
    Crashed,
    LeaderCrashed,
    HeartbeatsLost,
    Restarted,
    NoHeartbeat,
    AsksFirst,
    NewerLog,
    HasChosen,
    TrustsLeader,
    NoMajority,
    HigherTerm,
    HearsLeader,
    LacksEntries,
    LogDiffers,
    Replaced,
    CaughtUp,
    HasSnapshot,
    Committed,
    Applied,
    UpToDate,
    Unchecked,
    Compacted,
    StartsInPast,
    SendsHistory,
    LeaseExpired,
    LeaseRevoked,
}

impl Narration {
    pub fn new(lab: &Lab) -> Narration {
        let step = lab.told_step().cloned();
        let wait = if let Motion::Wait(span) = lab.playback.motion() { Some(span) } else { None };
        let past = lab.action_steps().iter().take_while(|it| it.moment <= lab.timeline().cursor());
        Narration {
            is_slow: step.is_some() && wait.is_none(),
            wait: wait.filter(|span| *span >= MIN_SIGNED_WAIT),
            step,
            past: past.cloned().collect(),
            leader: last_leader(lab),
        }
    }

    /// Returns what the step that is told says about a member, or else what has become of it.
    pub fn remark(&self, member: MachineId) -> Option<Remark> {
        let own = self.past.iter().filter(|step| step.member == member);
        let current = own.clone().find(|step| {
            self.step
                .as_ref()
                .is_some_and(|it| step.moment >= it.moment && it.kind.is_like(&step.kind))
        });
        if let Some(remark) = current.and_then(|step| Remark::of(&step.kind)) {
            let has_led = remark == Remark::Crashed && self.leader == Some(member);
            return Some(if has_led { Remark::LeaderCrashed } else { remark });
        }

        let since_campaign = own
            .rev()
            .take_while(|it| !matches!(it.kind, StepKind::Candidate { .. } | StepKind::Crashed));
        let lasting =
            since_campaign.filter_map(|step| Remark::of(&step.kind)).filter(|it| it.lasts());
        lasting.min_by_key(|remark| *remark != Remark::Replaced)
    }

    /// Returns true if a member's pre-vote is beside the point, because the step is about another.
    pub fn is_rival(&self, member: MachineId) -> bool {
        self.step.as_ref().is_some_and(|step| {
            let is_refused =
                matches!(step.kind, StepKind::Refused { candidate, .. } if candidate == member);
            step.member != member && !is_refused
        })
    }

    /// Returns true if a member has only just heard from the leader again.
    pub fn is_returning(&self, member: MachineId) -> bool {
        self.remark(member) == Some(Remark::HearsLeader)
    }

    /// Returns the votes with which a member has become the leader since the last action.
    pub(super) fn votes(&self, world: &World, member: MachineId) -> Option<Tally> {
        let server = world.machine(member)?.server.as_ref().filter(|it| it.is_leader())?;
        // on the first screen, the tally would never go
        if matches!(self.past.first()?.kind, StepKind::Started { .. }) && self.step.is_none() {
            return None;
        }
        let voters = self.past.iter().rev().find_map(|step| {
            let StepKind::Elected { term, voters } = &step.kind else { return None };
            (step.member == member && *term == server.term()).then_some(voters)
        })?;
        let voters = Vec::from_iter(voters.iter().map(|id| world.member_at(*id)));
        Tally::new(world, member, Topic::Votes, &voters).filter(Tally::is_full)
    }
}

fn last_leader(lab: &Lab) -> Option<MachineId> {
    let crash = lab.told_step().filter(|step| step.kind == StepKind::Crashed)?;
    let elected = lab.steps().elections(crash.moment).next_back()?;
    let mut since =
        lab.steps().after(elected.moment).iter().take_while(|step| step.moment < crash.moment);
    let has_ended = since.any(|step| {
        step.member == elected.member
            && matches!(
                step.kind,
                StepKind::SteppedDown | StepKind::Deposed { .. } | StepKind::Crashed
            )
    });
    (!has_ended).then_some(elected.member)
}

impl Remark {
    #[expect(clippy::wildcard_enum_match_arm, reason = "a message or a tally shows any other step")]
    fn of(kind: &StepKind) -> Option<Remark> {
        Some(match kind {
            StepKind::Crashed => Remark::Crashed,
            StepKind::HeartbeatLost => Remark::HeartbeatsLost,
            StepKind::Restarted => Remark::Restarted,
            StepKind::Silence { .. } => Remark::NoHeartbeat,
            StepKind::PreVote => Remark::AsksFirst,
            StepKind::Refused { why: Refusal::NewerLog, .. } => Remark::NewerLog,
            StepKind::Refused { why: Refusal::Taken, .. } => Remark::HasChosen,
            StepKind::Refused { why: Refusal::VoteLease, .. } => Remark::TrustsLeader,
            StepKind::SteppedDown => Remark::NoMajority,
            StepKind::Deposed { .. } => Remark::HigherTerm,
            StepKind::Follows { .. } => Remark::HearsLeader,
            StepKind::Mismatch { is_missing: true, .. } => Remark::LacksEntries,
            StepKind::Mismatch { is_missing: false, .. } => Remark::LogDiffers,
            StepKind::Dropped { .. } => Remark::Replaced,
            StepKind::CaughtUp { by_snapshot: false, .. } => Remark::CaughtUp,
            StepKind::CaughtUp { by_snapshot: true, .. } => Remark::HasSnapshot,
            StepKind::Committed { .. } => Remark::Committed,
            StepKind::Applied { .. } => Remark::Applied,
            StepKind::Served { .. } => Remark::UpToDate,
            StepKind::ServedLocally => Remark::Unchecked,
            StepKind::Compacted { .. } => Remark::Compacted,
            StepKind::Unsynced { .. } => Remark::StartsInPast,
            StepKind::Notified { has_caught_up: true, .. } => Remark::SendsHistory,
            StepKind::LeaseExpired => Remark::LeaseExpired,
            StepKind::LeaseRevoked { .. } => Remark::LeaseRevoked,
            _ => return None,
        })
    }

    /// Returns true for an outcome, which stays until the next action.
    fn lasts(self) -> bool {
        use Remark::*;
        matches!(self, NoMajority | HigherTerm | Replaced | CaughtUp | HasSnapshot)
    }

    pub fn is_trouble(self) -> bool {
        use Remark::*;
        matches!(
            self,
            Crashed
                | LeaderCrashed
                | HeartbeatsLost
                | NewerLog
                | HasChosen
                | TrustsLeader
                | NoMajority
                | HigherTerm
                | LacksEntries
                | LogDiffers
                | Replaced
                | LeaseExpired
        )
    }
}
