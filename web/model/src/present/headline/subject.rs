//! What a claim is about, so that the picture can mark it, and the click that leads on from there.

use super::{
    Claim, CutLink, Headline, Loner, Report,
    campaign::Campaign,
    change::{Change, ChangeKind},
    explanation::{Explanation, Freshness},
    failure::Failure,
    request::Waiting,
    watcher::{Watcher, WatcherState},
};
use crate::state::lab::{Lab, experiment::Shortcut};
use account::{
    decisions::command::Grounds,
    request::obstacle::Obstacle,
    steps::{
        Step, StepKind,
        rounds::{Reason, Vote},
    },
};
use engine::{
    base::{Index, MachineId},
    etcd::lease::LeaseId,
    lab::script::TERMINAL,
    sim::Peer,
};

/// Something that a headline names.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subject {
    Member(MachineId),
    Link(Peer, Peer),
    Entry(MachineId, Index),
    Revision(i64),
    /// The revisions that can't be read any more.
    Compacted,
    /// The read index that a member waits for.
    ReadIndex(MachineId),
    Lease(LeaseId),
    Watcher(Watcher),
    /// The segment of a member's WAL that is being written.
    Segment(MachineId),
}

impl Claim {
    pub fn subjects(&self) -> Vec<Subject> {
        if let Some(step) = &self.step {
            return of_step(step);
        }

        let mut subjects = match &self.outcome {
            Some(outcome) => of_report(&outcome.report, &self.headline),
            None => of_headline(&self.headline),
        };
        subjects.extend(self.uncounted_lease.map(Subject::Lease));
        subjects
    }

    /// Returns the click that gets you past what's in the way, or to what comes next.
    pub fn shortcut(&self, lab: &Lab) -> Option<Shortcut> {
        let report = self.outcome.as_ref().map(|outcome| &outcome.report);
        let of_report = report.and_then(|report| after_report(report, &self.headline));
        let of_watcher = self.headline.watcher().as_ref().and_then(after_watcher);
        of_report.or(of_watcher).filter(|shortcut| shortcut.is_possible(lab))
    }
}

fn members(all: &[MachineId]) -> Vec<Subject> {
    all.iter().copied().map(Subject::Member).collect()
}

fn of_step(step: &Step) -> Vec<Subject> {
    let entry = step.kind.index().map(|index| Subject::Entry(step.member, index));
    let segment = (step.kind == StepKind::SegmentCut).then_some(Subject::Segment(step.member));
    let member = if let StepKind::SnapshotSent { to, .. } = step.kind { to } else { step.member };
    let parts = [entry, step.kind.revision().map(Subject::Revision), segment];
    parts.into_iter().flatten().chain([Subject::Member(member)]).collect()
}

fn of_headline(headline: &Headline) -> Vec<Subject> {
    match *headline {
        Headline::Happened(ref step) => of_step(step),
        Headline::Dropped { member, .. }
        | Headline::Died { member, .. }
        | Headline::Left { member }
        | Headline::Awaited { member }
        | Headline::AsksForVotes { member }
        | Headline::Stranded { leader: member, .. }
        | Headline::HandedOver { leader: member, .. }
        | Headline::Elected { leader: member, is_first: false } => members(&[member]),
        Headline::TwoLeaders { leader, old, .. } => members(&[leader, old]),
        Headline::Deposed { leader, by, .. } => members(&[leader, by]),
        Headline::SplitVote(ref split) => members(&split.candidates()),
        Headline::Down { members: ref all, .. } => members(all),
        Headline::LeaseRestarted { leader, lease, .. } => {
            vec![Subject::Member(leader), Subject::Lease(lease)]
        }
        Headline::Cut(CutLink { from, to, .. }) => vec![Subject::Link(from, to)],
        Headline::Watcher(watcher) => {
            vec![Subject::Watcher(watcher)]
        }
        // these are about the whole picture
        Headline::Past { .. }
        | Headline::Violated(_)
        | Headline::Full { .. }
        | Headline::Clusters { .. }
        | Headline::Elected { is_first: true, .. }
        | Headline::TooFew { .. }
        | Headline::NoMajority
        | Headline::NoLeader { .. }
        | Headline::Alarm(_)
        | Headline::Joint
        | Headline::Split { .. }
        | Headline::Leads { .. } => Vec::new(),
    }
}

fn of_report(report: &Report, headline: &Headline) -> Vec<Subject> {
    match *report {
        Report::Change(ref change) => match change.peers[..] {
            [Peer::Member(member)] => members(&[member]),
            [from, to] => vec![Subject::Link(from, to)],
            _ => Vec::new(),
        },
        Report::Campaign(_, Campaign::Split) => of_headline(headline),
        Report::Campaign(member, _) => members(&[member]),
        Report::Waiting(Waiting { obstacle: Some(Obstacle::Behind { member, .. }), .. }) => {
            vec![Subject::ReadIndex(member)]
        }
        Report::Waiting(Waiting { ref obstacle, .. }) => {
            members(obstacle.as_ref().and_then(Obstacle::member).as_slice())
        }
        Report::Failed(Failure { grounds: Some(Grounds::Compacted { .. }), .. }) => {
            vec![Subject::Compacted]
        }
        Report::Failed(Failure { ref obstacle, member, .. }) => {
            members(obstacle.as_ref().and_then(Obstacle::member).or(member).as_slice())
        }
        Report::Answered(ref answer) => Vec::from_iter(of_answer(answer)),
        Report::Watcher(watcher) => vec![Subject::Watcher(watcher)],
        Report::Impossible(_) | Report::Program(_) | Report::Queued(_) | Report::Offline(_) => {
            Vec::new()
        }
    }
}

fn of_answer(answer: &Explanation) -> Option<Subject> {
    match *answer {
        Explanation::Deleted { keys: 0, .. }
        | Explanation::Revoked { .. }
        | Explanation::Plain(..) => None,
        Explanation::Put { lease: Some(lease), .. } => Some(Subject::Lease(lease)),
        Explanation::Put { revision, .. }
        | Explanation::Deleted { revision, .. }
        | Explanation::Read { freshness: Freshness::Past { asked: revision, .. }, .. } => {
            Some(Subject::Revision(revision))
        }
        Explanation::Txn { revision, .. } => revision.map(Subject::Revision),
        Explanation::Compacted { .. } => Some(Subject::Compacted),
        Explanation::Read { member, .. }
        | Explanation::Stale { member, .. }
        | Explanation::Defragmented { member, .. } => Some(Subject::Member(member)),
        Explanation::Granted { lease, .. }
        | Explanation::Renewed { lease, .. }
        | Explanation::TimeLeft { lease, .. } => Some(Subject::Lease(lease)),
        Explanation::Added { member, .. } => member.map(Subject::Member),
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "nothing is in the way of any other outcome")]
fn after_report(report: &Report, headline: &Headline) -> Option<Shortcut> {
    match *report {
        Report::Failed(Failure { is_too_soon: true, .. }) => Some(Shortcut::SkipHealthInterval),
        Report::Campaign(member, Campaign::Refused(Vote { reason: Reason::VoteLease, .. })) => {
            Some(Shortcut::CampaignWithoutLease(member))
        }
        Report::Campaign(member, Campaign::Outrun { .. }) => {
            Some(Shortcut::CampaignAfterHeartbeat(member))
        }
        Report::Campaign(_, Campaign::Split) => Some(Shortcut::NextElection),
        Report::Change(Change { kind: ChangeKind::Isolated, .. }) => match headline {
            Headline::Split { rest, loner: Some(Loner::Waits), .. } => {
                Some(Shortcut::NextTimeout(rest[0]))
            }
            _ => None,
        },
        Report::Answered(Explanation::Put { lease: Some(_), .. }) => Some(Shortcut::CrashLeader),
        Report::Answered(Explanation::Stale { member, .. }) => Some(Shortcut::ReadBehind(member)),
        Report::Waiting(Waiting { obstacle: Some(Obstacle::Behind { .. }), .. }) => {
            Some(Shortcut::CatchUp)
        }
        // pausing your own client would take the prompt from you
        Report::Watcher(Watcher {
            client, state: WatcherState::Synced { start: Some(_) }, ..
        }) if client != TERMINAL && !matches!(headline, Headline::Watcher(_)) => {
            Some(Shortcut::StopReading(client))
        }
        Report::Watcher(ref watcher) => after_watcher(watcher),
        _ => None,
    }
}

fn after_watcher(&Watcher { client, member, state }: &Watcher) -> Option<Shortcut> {
    match state {
        WatcherState::Unsynced { .. } => Some(Shortcut::CatchUp),
        WatcherState::Unread(_) => Some(Shortcut::FillBuffer(client, member)),
        WatcherState::Victim => Some(Shortcut::ReadAgain(client)),
        WatcherState::Synced { .. }
        | WatcherState::FromNow { .. }
        | WatcherState::Early { .. }
        | WatcherState::Stranded { .. }
        | WatcherState::Unconnected { .. }
        | WatcherState::Cancelled { .. } => None,
    }
}
