//! Reads one moment after the other, and decides which findings are steps of their own.

use super::{
    Rank, Step, StepKind, Turn, Zoom,
    consensus::ConsensusReader,
    request::RequestReader,
    rounds::{Origin, Reason, RoundLog},
    watch::WatchReader,
};
use engine::base::stable_sort::Order;
use engine::{
    base::{Index, MachineId, NOWHERE, Time},
    etcd::{
        lease, mvcc,
        raft::{self, trace::Proposal},
        server::{
            self,
            trace::{Apply, Database},
        },
        wal,
    },
    lab::script::{TERMINAL, syntax::print},
    sim::{
        Action, Event, Meaning, Moment, MomentId, Peer, Reach,
        timeline::Timeline,
        trace::{Machine, What},
    },
};

/// Within this time, the same thing at another member is the same step.
const TOGETHER: Time = Time::from_ms(150);
/// A round of votes is decided by then, so a later one is no rival of it.
const ROUND_TRIP: Time = Time::from_ms(60);

/// What has happened in one moment, and at which member.
pub(super) type Findings = Vec<(MachineId, StepKind)>;

#[derive(Clone, Default)]
pub(super) struct StepReader {
    pub next_moment: MomentId,
    consensus: ConsensusReader,
    request: RequestReader,
    watches: WatchReader,
    /// The last step of each kind at each member, as far as another would repeat it. Oldest first.
    recent: Vec<Step>,
    /// The last told step about a contender. The next ones follow that member until its verdict.
    followed: Option<Step>,
    /// The moment of the last election that was won.
    elected: MomentId,
    /// The member that you've asked last. Its store is the one in sight.
    yours: MachineId,
    last_index: Index,
    revision: i64,
}

impl StepReader {
    /// Appends the steps of the next moment, which may lie beyond the end of the timeline.
    pub fn read(
        &mut self,
        timeline: &Timeline,
        moment: &Moment,
        rounds: &mut RoundLog,
        steps: &mut Vec<Step>,
    ) {
        let id = self.next_moment;
        self.next_moment += 1;

        let mut found = Findings::new();
        if moment.event == Event::Start {
            found.push((NOWHERE, StepKind::Started { members: timeline.scenario().members }));
        } else if let Event::Act { action, request } = moment.event {
            let action = &timeline.acts()[action as usize].action;
            found.push(of_action(action));
            self.request.begin(id, action, request);
            // a request doesn't make a failing campaign news again
            self.recent.retain(|step| request.is_some() && step.kind.is_unrest());
        }
        let is_action = !found.is_empty();
        let was_leader = moment
            .event
            .member()
            .or(found.first().map(|it| it.0))
            .filter(|it| self.consensus.is_leader(*it));

        // only one step of a moment gets a sentence, so the rarer findings come first
        let violations = timeline.violations();
        let violation = violations.get(violations.partition_point(|it| it.moment < id));
        if let Some(violation) = violation.filter(|it| it.moment == id) {
            found.push((NOWHERE, StepKind::Violated(violation.property)));
        }
        let of_rounds = rounds.read(id, moment);
        self.consensus.read(moment, rounds, timeline.scenario().timings.heartbeat, &mut found);
        found.extend(of_rounds);
        self.read_storage(moment, &mut found);
        self.watches.read(id, moment, &mut found);
        self.request.read(timeline, id, moment, &mut found);
        found.order_by_key(|(_, kind)| {
            (kind.is_recovery(), matches!(kind, StepKind::Notified { .. } | StepKind::SegmentCut))
        });

        // when the turns of the moment's last told step are over
        let mut taken_until = None;
        let needed = needed_turns(&found);
        for (member, kind) in found {
            if kind.is_your_ask() {
                self.yours = member;
            }
            let mut step = Step {
                moment: id,
                at: moment.at,
                member,
                turns: turns(&needed, member, &kind),
                kind,
                rank: Rank::Action,
                is_only_voter: self.consensus.is_only_voter(member),
                was_leader: was_leader == Some(member),
                last_index: self.last_index,
                revision: self.revision,
            };
            if taken_until.is_some() || !is_action {
                let Some(rank) = self.rank(&step, rounds) else { continue };
                step.rank = rank;
                match taken_until {
                    // a process recovers within one moment, but each part of that gets its sentence
                    Some(end) if step.kind.is_recovery() && rank == Rank::Main => step.at = end,
                    Some(_) => step.rank = Rank::Joined,
                    None if self.is_turn_of_commit(&step) => step.rank = Rank::Joined,
                    None => {}
                }
                self.remember(&step, is_action);
            }
            if step.is_told(Zoom::Cluster) {
                taken_until = Some(step.at + Time(step.turns.len().max(1) as u64));
            }
            steps.push(step);
        }
    }

    /// Returns true for an apply that has a moment of its own, but at the very time of its commit.
    /// As a step, it would cut that commit's turns short.
    fn is_turn_of_commit(&self, step: &Step) -> bool {
        let is_commit = |it: &Step| matches!(it.kind, StepKind::Committed { .. });
        let mut commits =
            self.recent.iter().filter(|it| is_commit(it) && it.is_told(Zoom::Cluster));
        matches!(step.kind, StepKind::Applied { .. })
            && commits.any(|it| (it.member, it.at) == (step.member, step.at))
    }

    /// Returns `None` for a finding that only repeats itself.
    #[expect(clippy::wildcard_enum_match_arm, reason = "most kinds follow the general rule")]
    fn rank(&self, step: &Step, rounds: &RoundLog) -> Option<Rank> {
        use StepKind::*;
        let last = self.recent.iter().rfind(|it| it.kind.is_like(&step.kind));
        let own = self
            .recent
            .iter()
            .rposition(|it| it.member == step.member && it.kind.is_like(&step.kind));
        let is_together = last.is_some_and(|it| step.at.since(it.at) <= TOGETHER);

        match step.kind {
            Elected { .. } | Answered { .. } | Failed { client: TERMINAL } => Some(Rank::Main),
            Sent { .. } => Some(Rank::Joined),
            Synced { .. } | Flushed { .. } | Defragmenting | Defragmented { .. } => {
                Some(Rank::Inner)
            }
            PagesCopied | MetaSwitched { .. } if self.request.is_brief() => None,
            PagesCopied | MetaSwitched { .. } | LeaseRenewed => {
                own.is_none().then_some(Rank::Inner)
            }
            Forwarded | Appended { .. } if self.request.is_brief() => Some(Rank::Joined),
            Committed { .. } if self.request.is_brief() => {
                main_if(self.recent.iter().any(|it| is_removal(it) && it.moment == step.moment))
            }
            Applied { .. } if self.recent.iter().any(is_removal) && self.request.is_brief() => {
                Some(Rank::Joined)
            }
            // told at the leader, the sentence would stand above your member's untouched store
            _ if is_removal(step) && self.consensus.is_in_touch(self.yours) => {
                let is_again = own.is_some_and(|at| step.at.since(self.recent[at].at) <= TOGETHER);
                main_if(step.member == self.yours && !is_again)
            }
            // under a load, these come again and again
            SegmentCut | Victim | Failed { .. } | Violated(_) => main_if(last.is_none()),
            Deposed { .. } | Reconfigured { .. } | LeaseRevoked { .. } => main_if(!is_together),
            _ if step.kind.is_landmark() => main_if(!is_together),
            // after a new refusal, as in a split vote, the next try may go another way
            PreVote | Candidate { .. }
                if own.is_none_or(|at| {
                    self.recent[at..].iter().any(|it| matches!(it.kind, Refused { .. }))
                }) =>
            {
                // a member that has got as far as the real vote takes over from one that hasn't
                main_if(if step.kind == PreVote {
                    self.rival(step).is_none()
                } else {
                    !is_together
                })
            }
            Supported | Unelected { .. } => self.rank_in_try(step, rounds),
            Refused { .. } if own.is_none() && last.is_none() => self.rank_in_try(step, rounds),
            _ if own.is_some() => None,
            Follows { .. } | Mismatch { .. } | CaughtUp { .. } => main_if(!is_together),
            _ => main_if(last.is_none()),
        }
    }

    /// Ranks what becomes of a try, so that the steps follow one contender at a time.
    fn rank_in_try(&self, step: &Step, rounds: &RoundLog) -> Option<Rank> {
        let contender = step.contender()?;
        let round = rounds.newest(step.moment).find(|it| it.candidate == contender)?;
        let is_open = |it: &Step| !matches!(it.kind, StepKind::Unelected { .. });
        // a try that only repeats an earlier one has no step
        let has_step =
            self.recent.iter().any(|it| it.moment == round.moment && it.kind.begins_try());
        let is_followed = has_step
            && self
                .followed
                .as_ref()
                .is_some_and(|it| it.contender() == Some(contender) && is_open(it));

        if let StepKind::Refused { vote, .. } = step.kind {
            // a timer that runs out too early only needs its verdict
            let is_early = vote.reason == Reason::VoteLease && round.origin == Origin::Timer;
            let is_beside = has_step || round.moment <= self.elected || self.rival(step).is_some();
            main_if(if is_followed { !is_early } else { !is_beside })
        } else if !has_step {
            None
        } else if let StepKind::Unelected { .. } = step.kind {
            main_if(is_followed)
        } else {
            (!is_followed && !self.rival(step).is_some_and(is_open)).then_some(Rank::Main)
        }
    }

    /// Returns the step about another contender that was told just before.
    fn rival(&self, step: &Step) -> Option<&Step> {
        let followed = self.followed.as_ref();
        followed
            .filter(|it| it.contender() != step.contender() && step.at.since(it.at) <= ROUND_TRIP)
    }

    fn remember(&mut self, step: &Step, is_action: bool) {
        if step.contender().is_some() && (is_action || step.rank == Rank::Main) {
            self.followed = Some(step.clone());
        }
        if let StepKind::Elected { .. } = step.kind {
            (self.followed, self.elected) = (None, step.moment);
            // the new leader's heartbeats are lost at the same cut
            self.recent.retain(|it| it.kind == StepKind::HeartbeatLost);
        }
        self.recent.retain(|it| it.member != step.member || !it.kind.is_like(&step.kind));
        self.recent.push(step.clone());
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "any other decision is routine")]
    fn read_storage(&mut self, moment: &Moment, found: &mut Findings) {
        use server::Trace::{Lease, Mvcc, Raft, Wal};
        for trace in &moment.traces {
            let mut add = |kind| found.push((trace.member, kind));
            if let What::Machine(Machine::Died(_) | Machine::PowerFailed { .. }) = trace.what {
                add(StepKind::Crashed);
            } else if trace.what == What::Machine(Machine::Exited) {
                add(StepKind::Stopped);
            }

            let What::Server(decision) = &trace.what else { continue };
            match *decision {
                Raft(raft::Trace::Proposal(Proposal::EntriesAppended { last, .. })) => {
                    self.last_index = last
                }
                server::Trace::Apply(Apply::Applied { revision, .. }) => {
                    self.revision = self.revision.max(revision)
                }
                Lease(lease::Trace::Expired { id, .. }) => {
                    add(StepKind::LeaseExpired { lease: id })
                }
                Lease(lease::Trace::Revoked { keys, .. }) => add(StepKind::LeaseRevoked { keys }),
                Lease(lease::Trace::Promoted { leases: 1.., .. }) => add(StepKind::LeasesRestarted),
                Mvcc(mvcc::Trace::CompactionScheduled { revision, .. }) => {
                    add(StepKind::Compacted { revision })
                }
                Lease(lease::Trace::Renewed { .. }) => add(StepKind::LeaseRenewed),
                server::Trace::Database(Database::DefragStarted { .. }) => {
                    add(StepKind::Defragmenting)
                }
                Wal(wal::Trace::Cut { .. }) => add(StepKind::SegmentCut),
                server::Trace::Database(Database::BatchCommitting { pages: 1.., .. }) => {
                    add(StepKind::PagesCopied)
                }
                server::Trace::Database(Database::BatchCommitted { txid, .. }) => {
                    add(StepKind::MetaSwitched { txid })
                }
                server::Trace::Database(Database::DefragFinished { before, size, .. }) => {
                    add(StepKind::Defragmented { old_size: before.0, size })
                }
                _ => {}
            }
        }
    }
}

/// Returns true if every member removes something from its store.
fn is_removal(step: &Step) -> bool {
    matches!(step.kind, StepKind::Compacted { .. } | StepKind::LeaseRevoked { .. })
}

fn main_if(is_news: bool) -> Option<Rank> {
    Some(if is_news { Rank::Main } else { Rank::Joined })
}

/// Returns the turns of a step. If it has any, it also shows in turn what else happens at its member
/// in that moment. The parts of a recovery are steps of their own.
fn turns(needed: &[(MachineId, Turn)], member: MachineId, kind: &StepKind) -> Vec<Turn> {
    if kind.turns().is_empty() || kind.is_recovery() {
        return kind.turns().into();
    }
    // only the step that removes or sends revisions marks them
    let is_seen = |turn: &Turn| *turn != Turn::Mark || kind.turns().contains(turn);
    Turn::ALL
        .into_iter()
        .filter(|turn| needed.contains(&(member, *turn)) && is_seen(turn))
        .collect()
}

/// Returns each turn that a member needs in a moment, once. A moment may have thousands of findings.
fn needed_turns(found: &Findings) -> Vec<(MachineId, Turn)> {
    let mut needed = Vec::new();
    for (member, kind) in found.iter().filter(|(_, kind)| !kind.is_recovery()) {
        for turn in kind.turns() {
            if !needed.contains(&(*member, *turn)) {
                needed.push((*member, *turn));
            }
        }
    }
    needed
}

fn of_action(action: &Action) -> (MachineId, StepKind) {
    let member =
        if let Reach::One(Peer::Member(member)) = action.reach() { member } else { NOWHERE };
    let is_request = action.request().is_some() || matches!(action, Action::Load { .. });
    let kind = match action.meaning() {
        // a process that is asked to stop goes on for a while
        _ if matches!(action, Action::Shutdown { .. }) => StepKind::Stopping,
        _ if matches!(action, Action::Restart { how, .. } if how.changes_setup()) => {
            StepKind::Command(print::readable(action))
        }
        _ if *action == Action::Heal => StepKind::Reconnected,
        Meaning::Crash(_) => StepKind::Crashed,
        Meaning::Restart(_) => StepKind::Restarted,
        Meaning::Fault => StepKind::Fault(print::readable(action)),
        Meaning::Other if is_request => StepKind::Request(print::readable(action)),
        Meaning::Other => StepKind::Command(print::readable(action)),
    };
    (member, kind)
}
