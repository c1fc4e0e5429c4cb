//! What the steps so far add to a picture: the reasons that no member's state shows, and the votes
//! of an election that is over.

use crate::{
    present::cluster::tally::{Tally, Topic},
    state::lab::{
        Lab,
        clock::pace::Motion,
        steps::{Commitment, Refusal, Step, StepKind},
    },
};
use engine::{
    base::{MachineId, Time},
    etcd::raft::Role,
    lab::script::TERMINAL,
    sim::World,
};

/// A shorter wait is over before its sign could be read.
const MIN_SIGNED_WAIT: Time = Time::from_ms(300);
const OVERDUE_TICKS: u32 = 3;

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Narration {
    /// The step that is being told.
    pub step: Option<Step>,
    /// The time that is passing in a hurry.
    pub wait: Option<Time>,
    /// Messages move slowly or stand still, so words on them can be read.
    pub is_slow: bool,
    /// The step's decision is being shown, so what it has sent doesn't move yet.
    is_dwelling: bool,
    /// The steps of the last action, up to the playhead.
    past: Vec<Step>,
    /// If a crash is being told: the member that was the leader until then.
    leader: Option<MachineId>,
}

/// A few words at a member.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remark {
    Crashed,
    Stopping,
    Stopped,
    HasWaited,
    Unaware,
    LeaderCrashed,
    HeartbeatsLost,
    Restarted,
    NoHeartbeat,
    AsksFirst,
    NewerLog,
    HasVoted,
    HasLeader,
    LaterTerm,
    TrustsLeader,
    StillLeads,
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
    WatchLost,
    Delivered,
    LeaseExpired,
    LeaseRevoked,
}

impl Narration {
    pub fn new(lab: &Lab) -> Narration {
        let step = lab.told_step().cloned();
        let wait =
            if let Motion::Wait(span) = lab.clock.playback.motion() { Some(span) } else { None };
        let past = lab
            .nearby_steps()
            .of_action()
            .iter()
            .take_while(|it| it.moment <= lab.timeline().cursor());
        Narration {
            is_dwelling: lab.clock.playback.motion() == Motion::Dwell,
            is_slow: step.is_some() && wait.is_none(),
            wait: wait.filter(|span| *span >= MIN_SIGNED_WAIT),
            step,
            past: past.cloned().collect(),
            leader: last_leader(lab),
        }
    }

    /// Returns what the headline's step says about a member, or else what has become of it.
    pub fn remark(&self, world: &World, member: MachineId) -> Option<Remark> {
        let own = self.past.iter().filter(|step| step.member == member);
        // a voter's own timer may run out while its refusal is being told
        let current = own.clone().rfind(|step| {
            self.step.as_ref().is_some_and(|it| {
                step.moment >= it.moment
                    && (it.kind.is_like(&step.kind)
                        || step.kind == StepKind::PreVote && it.kind.is_unrest())
            })
        });
        if let Some(remark) = current.and_then(|step| Remark::of(&step.kind)) {
            let has_led = remark == Remark::Crashed && self.leader == Some(member);
            return Some(if has_led { Remark::LeaderCrashed } else { remark });
        }

        if let Some(remark) = self.bystander(world, member) {
            return Some(remark);
        }

        let since_campaign = own
            .rev()
            .take_while(|it| !matches!(it.kind, StepKind::Candidate { .. } | StepKind::Crashed));
        let lasting =
            since_campaign.filter_map(|step| Remark::of(&step.kind)).filter(|it| it.lasts());
        lasting.min_by_key(|remark| *remark != Remark::Replaced)
    }

    /// Returns what an election means for a member that the step isn't about.
    fn bystander(&self, world: &World, member: MachineId) -> Option<Remark> {
        let raft = &world.machine(member)?.server.as_ref()?.raft().raft;
        let step = &self.step.as_ref()?.kind;
        if let StepKind::Elected { term, .. } = *step {
            return (raft.role == Role::Leader && raft.term < term).then_some(Remark::Unaware);
        }

        if self.wait.is_some()
            && raft.role == Role::Follower
            && raft.election_elapsed >= OVERDUE_TICKS
        {
            return Some(Remark::NoHeartbeat);
        }

        let has_ignored = self.past.iter().any(|it| {
            it.member == member
                && matches!(
                    it.kind,
                    StepKind::Refused { why: Refusal::VoteLease { is_leader: false }, .. }
                )
        });
        let has_waited =
            raft.role == Role::Follower && raft.election_elapsed >= raft.config.election_tick;
        (*step == StepKind::PreVote && has_ignored && has_waited).then_some(Remark::HasWaited)
    }

    /// Returns true if a member's pre-vote is beside the point, because the step is about something else.
    pub fn is_rival(&self, member: MachineId) -> bool {
        self.step.as_ref().is_some_and(|step| {
            let is_refused =
                matches!(step.kind, StepKind::Refused { candidate, .. } if candidate == member);
            let campaigns = step.member == member
                && (matches!(step.kind, StepKind::PreVote | StepKind::Candidate { .. })
                    || step.kind.command().is_some());
            !is_refused && !campaigns
        })
    }

    /// Returns true if a member has only just heard from the leader again.
    pub fn is_returning(&self, member: MachineId) -> bool {
        let follows = |step: &Step| matches!(step.kind, StepKind::Follows { .. });
        self.step.as_ref().is_some_and(follows)
            && self.past.iter().any(|it| it.member == member && follows(it))
    }

    /// Returns true if a message that was sent at this time has yet to appear.
    pub fn holds_back(&self, sent: Time) -> bool {
        self.is_dwelling && self.step.as_ref().is_some_and(|step| sent >= step.at)
    }

    /// Returns the member that your last request has been sent to so far, while its steps are told.
    pub fn asked(&self) -> Option<MachineId> {
        use StepKind::*;
        self.step.as_ref()?;
        let sent = self.past.iter().rfind(|it| {
            matches!(
                it.kind,
                Sent { client: TERMINAL }
                    | Watching { client: TERMINAL, .. }
                    | Unsynced { client: TERMINAL, .. }
            )
        });
        sent.map(|step| step.member)
    }

    /// Returns true if a heartbeat that was sent at this time only asks again what a step's own have asked.
    pub fn repeats_round(&self, sent: Time) -> bool {
        let round = self.past.iter().rfind(|it| matches!(it.kind, StepKind::Confirming { .. }));
        self.is_slow && round.is_some_and(|step| sent > step.at)
    }

    /// Returns true while your request is on its way, or its connection is.
    pub fn is_sending(&self) -> bool {
        self.step.as_ref().is_some_and(|step| matches!(step.kind, StepKind::Request(_)))
            && self.is_slow
    }

    /// Returns the pre-votes that have just made a member a candidate. Raft forgets them at once.
    pub(super) fn pre_votes(&self, world: &World, member: MachineId) -> Option<Tally> {
        let step = self.step.as_ref().filter(|step| self.is_dwelling && step.member == member)?;
        let StepKind::Candidate { pre_voters, .. } = &step.kind else { return None };
        full_tally(world, member, Topic::PreVotes, pre_voters)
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
        full_tally(world, member, Topic::Votes, voters)
    }
}

fn full_tally(
    world: &World,
    member: MachineId,
    topic: Topic,
    voters: &[MachineId],
) -> Option<Tally> {
    let voters = Vec::from_iter(voters.iter().map(|id| world.member_at(*id)));
    Tally::new(world, member, topic, &voters).filter(Tally::is_full)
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
            StepKind::Stopping => Remark::Stopping,
            StepKind::Stopped => Remark::Stopped,
            StepKind::Restarted => Remark::Restarted,
            StepKind::Silence { .. } => Remark::NoHeartbeat,
            StepKind::PreVote => Remark::AsksFirst,
            StepKind::Refused { why, .. } => Remark::of_refusal(*why),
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
            StepKind::WatchLost { .. } => Remark::WatchLost,
            StepKind::Received { .. } => Remark::Delivered,
            StepKind::LeaseExpired => Remark::LeaseExpired,
            StepKind::LeaseRevoked { .. } => Remark::LeaseRevoked,
            _ => return None,
        })
    }

    pub fn of_refusal(why: Refusal) -> Remark {
        match why {
            Refusal::NewerLog => Remark::NewerLog,
            Refusal::Taken(Commitment::VotedForItself | Commitment::VotedFor(_)) => {
                Remark::HasVoted
            }
            Refusal::Taken(Commitment::Follows(_)) => Remark::HasLeader,
            Refusal::Taken(Commitment::LaterTerm(_)) => Remark::LaterTerm,
            Refusal::VoteLease { is_leader: false } => Remark::TrustsLeader,
            Refusal::VoteLease { is_leader: true } => Remark::StillLeads,
        }
    }

    /// Returns true for an outcome, which stays until the next action.
    fn lasts(self) -> bool {
        use Remark::*;
        matches!(
            self,
            Stopping
                | Stopped
                | Delivered
                | WatchLost
                | Unchecked
                | Compacted
                | NoMajority
                | HigherTerm
                | Replaced
                | CaughtUp
                | HasSnapshot
        )
    }

    pub fn is_about_store(self) -> bool {
        use Remark::*;
        matches!(
            self,
            Applied
                | UpToDate
                | Compacted
                | StartsInPast
                | SendsHistory
                | LeaseExpired
                | LeaseRevoked
        )
    }

    pub fn is_trouble(self) -> bool {
        use Remark::*;
        matches!(
            self,
            Crashed
                | LeaderCrashed
                | HeartbeatsLost
                | NewerLog
                | HasVoted
                | HasLeader
                | LaterTerm
                | TrustsLeader
                | StillLeads
                | NoMajority
                | HigherTerm
                | LacksEntries
                | LogDiffers
                | Replaced
                | LeaseExpired
        )
    }
}
