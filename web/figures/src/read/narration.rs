//! What the steps so far add to a picture: the reasons that no member's state shows.

use super::Contents;
use account::{
    Motion, Playhead,
    steps::{
        Rank, Step, StepKind, Turn,
        rounds::{Reason, Vote},
    },
    survey::reaches_majority,
};
use engine::{
    base::{MachineId, Time},
    etcd::raft::Role,
    sim::MomentId,
};

/// A shorter wait is over before its sign could be read.
const MIN_SIGNED_WAIT: Time = Time::from_ms(300);
/// A refusal that is older than this at a verdict belongs to an earlier try.
const ONE_TRY: Time = Time::from_ms(500);
const OVERDUE_TICKS: u32 = 3;

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Narration {
    /// The step that is being told.
    pub step: Option<Step>,
    /// The time that is passing in a hurry.
    pub wait: Option<Time>,
    /// Messages move slowly or stand still, so words on them can be read.
    pub is_slow: bool,
    /// The clock holds at a full tally, before anything comes of it.
    is_counting: bool,
    /// The steps of the last action, up to the playhead.
    past: Vec<Step>,
    contenders: Vec<MachineId>,
    /// A rule is broken, so even a committed entry may be lost.
    is_broken: bool,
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
    Stranded,
    Restarted,
    LoadsDatabase,
    ReadsWal,
    Reapplies,
    LogsRestart,
    Discards,
    NoHeartbeat,
    AsksFirst,
    RealVote,
    Unelected,
    GivesWay,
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
    Uncommitted,
    CaughtUp,
    HasSnapshot,
    Committed,
    Applied,
    UpToDate,
    Behind,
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
    /// Steps up to the `section_start` belong to an earlier section of an article, and leave no marks.
    pub fn new(playhead: Playhead, section_start: Option<MomentId>) -> Narration {
        let is_own = |step: &Step| Some(step.moment) > section_start;
        let step = playhead.told_step().filter(|it| is_own(it)).cloned();
        let wait = if let Motion::Wait(span) = playhead.motion { Some(span) } else { None };
        let nearby = playhead.nearby;
        let past = nearby.of_action().iter().take_while(|it| nearby.has_begun(it));
        let mut narration = Narration {
            is_slow: step.is_some() && wait.is_none(),
            is_counting: playhead.motion == Motion::Hold
                && nearby.turn().is_some_and(|(_, turn)| turn == Turn::Tally),
            wait: wait.filter(|span| *span >= MIN_SIGNED_WAIT),
            step,
            past: past.cloned().collect(),
            contenders: nearby.contenders(),
            is_broken: !playhead.nearby.timeline.violations().is_empty(),
        };
        let coming = nearby.of_action()[narration.past.len()..].iter().chain(nearby.foreseen());
        narration.past.retain(is_own);
        narration.add_late_refusals(coming);
        narration
    }

    /// A verdict comes with all refusals of its try, also those that arrive just after the decisive one.
    fn add_late_refusals<'a>(&mut self, coming: impl Iterator<Item = &'a Step>) {
        let verdict = self.step.as_ref().filter(|it| matches!(it.kind, StepKind::Unelected { .. }));
        if let Some(verdict) = verdict {
            let own = coming.take_while(|it| it.at.since(verdict.at) < ONE_TRY);
            self.past.extend(own.filter(|it| is_refusal_of(it, verdict)).cloned());
        }
    }

    /// Returns what the headline's step says about a member, or else what has become of it.
    pub(super) fn remark(&self, contents: &Contents) -> Option<Remark> {
        let member = contents.view.id;
        if let Some(reveal) = contents.reveal.filter(|_| self.step.is_some()) {
            match (reveal.turn, &reveal.step.kind) {
                (Some(Turn::Tally), _) => return None,
                (Some(Turn::Log | Turn::Mark), StepKind::Compacted { .. }) => {
                    return Some(Remark::Committed);
                }
                (Some(Turn::Compare), _) => return Some(Remark::UpToDate),
                (Some(_), StepKind::Dropped { .. }) => return Some(Remark::Replaced),
                _ => {}
            }
        }

        let own = self.past.iter().filter(|step| step.member == member);
        let current = own.clone().rfind(|it| self.is_part_of_step(it));
        let remark = current.and_then(|it| self.remark_after_turns(it));
        let is_over = remark == Some(Remark::TrustsLeader) && contents.view.vote_lease.is_none();
        if remark.is_some() && !is_over {
            return remark;
        }

        if let Some(remark) = self.bystander(contents) {
            return Some(remark);
        }

        let since_campaign = own
            .rev()
            .take_while(|it| !matches!(it.kind, StepKind::Candidate { .. } | StepKind::Crashed));
        let remarks = since_campaign.filter_map(|it| self.remark_after_turns(it));
        let lasting =
            remarks.filter(|it| it.lasts() || *it == Remark::UpToDate && self.ends_with_answer());
        lasting.min_by_key(|remark| !matches!(remark, Remark::Replaced | Remark::Uncommitted))
    }

    /// Returns true if the headline's step includes another one.
    fn is_part_of_step(&self, step: &Step) -> bool {
        let Some(told) = &self.step else { return false };
        if let StepKind::Unelected { .. } = told.kind {
            return step == told || is_refusal_of(step, told);
        }
        if step.moment < told.moment {
            return false;
        }
        // the headline follows one contender, and the picture shows all
        told.kind.is_like(&step.kind) || told.kind.is_unrest() && step.contender().is_some()
    }

    /// The turns show that an entry is replaced. Afterwards, its member says why it could be.
    fn remark_after_turns(&self, step: &Step) -> Option<Remark> {
        let remark = Remark::of(step)?;
        Some(if remark == Remark::Replaced && !self.is_broken {
            Remark::Uncommitted
        } else {
            remark
        })
    }

    /// Returns true if nothing has happened since the last request got its answer.
    fn ends_with_answer(&self) -> bool {
        let last = self.past.iter().rfind(|it| it.rank == Rank::Main);
        last.is_some_and(|it| matches!(it.kind, StepKind::Answered { .. }))
    }

    /// Returns what an election means for a member that the step isn't about.
    fn bystander(&self, contents: &Contents) -> Option<Remark> {
        let (machine, member) = (contents.machine?, contents.view.id);
        let raft = &contents.server()?.raft().raft;
        let own = || self.past.iter().filter(|it| it.member == member).filter_map(Remark::of);
        let step = self.step.as_ref().map(|it| &it.kind);
        if let Some(&StepKind::Elected { term, .. }) = step
            && raft.role == Role::Leader
            && raft.term < term
            && !self.is_counting
        {
            return Some(Remark::Unaware);
        }
        if raft.role == Role::Leader
            && own().any(|it| it == Remark::HeartbeatsLost)
            && !reaches_majority(contents.world, machine)
        {
            return Some(Remark::Stranded);
        }

        let step = step?;
        if matches!(*step, StepKind::Candidate { term, .. } if term == raft.term)
            && raft.role == Role::Follower
            && self.contenders.contains(&member)
        {
            return Some(Remark::GivesWay);
        }

        let is_waiting = raft.role == Role::Follower && raft.election_elapsed >= OVERDUE_TICKS;
        let has_waited =
            contents.view.vote_lease.is_none() && own().any(|it| it == Remark::TrustsLeader);
        let is_asked = matches!(step, StepKind::PreVote | StepKind::Unelected { .. });
        if is_waiting && has_waited && is_asked {
            return Some(Remark::HasWaited);
        }
        let is_silent = matches!(step, StepKind::HeartbeatLost | StepKind::Silence { .. })
            // beside a verdict, only those that have refused matter
            || self.wait.is_some() && !matches!(step, StepKind::Unelected { .. });
        (is_waiting && is_silent).then_some(Remark::NoHeartbeat)
    }

    /// Returns true if a member's pre-vote is beside the point: it has had its verdict, or the step
    /// isn't about an election.
    pub fn is_bystander(&self, member: MachineId) -> bool {
        self.step.is_some() && !self.contenders.contains(&member)
    }

    /// Returns true if a member has only just heard from the leader again.
    pub fn is_returning(&self, member: MachineId) -> bool {
        self.step.as_ref().is_some_and(|step| matches!(step.kind, StepKind::Follows { .. }))
            && self.has_returned(member)
    }

    /// Returns true if a member has heard the leader again since the last action.
    pub(super) fn has_returned(&self, member: MachineId) -> bool {
        let follows = |step: &Step| matches!(step.kind, StepKind::Follows { .. });
        self.past.iter().any(|it| it.member == member && follows(it))
    }

    /// Returns the member that your last request has been sent to so far, while its steps are told.
    pub fn asked(&self) -> Option<MachineId> {
        self.step.as_ref()?;
        self.past.iter().rfind(|it| it.kind.is_your_ask()).map(|step| step.member)
    }

    /// Returns true if a heartbeat that was sent at this time only asks again what a step's own have asked.
    pub fn repeats_round(&self, sent: Time) -> bool {
        let round = self.past.iter().rfind(|it| matches!(it.kind, StepKind::Confirming { .. }));
        self.is_slow && round.is_some_and(|step| sent > step.at)
    }

    /// Returns true if an answer that was sent at this time comes too late to matter for the step's tally.
    pub fn is_spare(&self, to: MachineId, sent: Time) -> bool {
        let is_decided = |step: &Step| step.turns.contains(&Turn::Tally) && sent < step.at;
        let is_rival = |step: &Step| step.member != to && self.contenders.contains(&to);
        self.is_slow && self.step.as_ref().is_some_and(|it| is_decided(it) && !is_rival(it))
    }

    /// Returns true while your request is on its way, or its connection is.
    pub fn is_sending(&self) -> bool {
        self.step.as_ref().is_some_and(|step| matches!(step.kind, StepKind::Request(_)))
            && self.is_slow
    }

    /// Returns true if a member has become the leader since the last action.
    pub(super) fn has_elected(&self, member: MachineId) -> bool {
        // in a new cluster, its tally would never go
        let is_first =
            self.past.first().is_some_and(|it| matches!(it.kind, StepKind::Started { .. }));
        let is_elected =
            |it: &Step| it.member == member && matches!(it.kind, StepKind::Elected { .. });
        (self.step.is_some() || !is_first) && self.past.iter().any(is_elected)
    }
}

/// Returns true if a step refuses the try that has this verdict.
fn is_refusal_of(step: &Step, verdict: &Step) -> bool {
    matches!(step.kind, StepKind::Refused { candidate, .. } if candidate == verdict.member)
        && verdict.at.since(step.at) < ONE_TRY
}

impl Remark {
    #[expect(clippy::wildcard_enum_match_arm, reason = "a message or a tally shows any other step")]
    fn of(step: &Step) -> Option<Remark> {
        Some(match step.kind {
            StepKind::Crashed if step.was_leader => Remark::LeaderCrashed,
            StepKind::Crashed => Remark::Crashed,
            StepKind::HeartbeatLost => Remark::HeartbeatsLost,
            StepKind::Stopping => Remark::Stopping,
            StepKind::Stopped => Remark::Stopped,
            StepKind::Restarted => Remark::Restarted,
            StepKind::DatabaseLoaded { .. } => Remark::LoadsDatabase,
            StepKind::WalRead { .. } => Remark::ReadsWal,
            StepKind::Reapplied { .. } => Remark::Reapplies,
            StepKind::Discarded(_) => Remark::Discards,
            StepKind::Behind { .. } => Remark::Behind,
            StepKind::Silence { .. } => Remark::NoHeartbeat,
            StepKind::PreVote => Remark::AsksFirst,
            StepKind::Candidate { has_pre_votes: true, .. } => Remark::RealVote,
            StepKind::Refused { vote, .. } => Remark::of_refusal(vote),
            StepKind::Unelected { .. } => Remark::Unelected,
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
            StepKind::LeaseExpired { .. } => Remark::LeaseExpired,
            StepKind::LeaseRevoked { .. } => Remark::LeaseRevoked,
            _ => return None,
        })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are about the logs")]
    pub fn of_refusal(vote: Vote) -> Remark {
        match vote.reason {
            Reason::HasVoted => Remark::HasVoted,
            Reason::HasLeader => Remark::HasLeader,
            Reason::LaterTerm | Reason::StaleRequest => Remark::LaterTerm,
            Reason::VoteLease if vote.backs_itself() => Remark::StillLeads,
            Reason::VoteLease => Remark::TrustsLeader,
            _ => Remark::NewerLog,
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
                | Uncommitted
                | CaughtUp
                | HasSnapshot
        )
    }

    pub fn is_about_store(self) -> bool {
        use Remark::*;
        matches!(
            self,
            Applied
                | LoadsDatabase
                | Reapplies
                | Behind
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
                | Stranded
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
                | Uncommitted
                | Unelected
                | Discards
                | LeaseExpired
        )
    }
}
