//! What became of an election that you started.

use super::{Headline, Outcome, Report, Situation};
use crate::state::lab::{
    steps::{Commitment, Step, StepKind},
    survey::{is_removed, reaches},
};
use engine::{
    base::{MachineId, NodeId, Term, Time},
    etcd::raft::{
        self, MessageType, Role,
        trace::{Ballot, Election},
    },
    sim::{Event, MomentId, PacketKind, Peer, timeline::Act},
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Campaign {
    Asking,
    Won,
    /// The claim's headline has the candidates.
    Split,
    /// Voters still heard from this leader (vote lease).
    Ignored {
        leader: MachineId,
    },
    /// It hasn't won, but its higher term has made this leader step down.
    Deposed {
        leader: MachineId,
    },
    /// This voter has a newer log.
    LogBehind {
        voter: MachineId,
    },
    Rejected {
        voter: MachineId,
        why: Commitment,
    },
    /// The candidate heard from this leader before it had won.
    Outrun {
        leader: MachineId,
    },
    /// It reaches too few voters.
    Unheard,
    AlreadyLeads,
    NotVoter,
    ChangePending,
    /// It's over, and no decision says why.
    Over,
}

/// What the members have decided about one election.
#[derive(Default)]
struct Votes {
    /// Its own decision, which ends it.
    end: Option<(MomentId, Campaign)>,
    /// The voters that have ignored or rejected it, the first one first.
    refusals: Vec<(MomentId, NodeId, Campaign)>,
    /// The leader that it has deposed, or that it has gone back to.
    deposed: Option<(MomentId, Campaign)>,
    outrun: Option<Campaign>,
    /// The candidate's timer has begun another election.
    is_over: bool,
}

impl Situation<'_> {
    /// Returns `None` if it's no longer known, or no longer matters, how that election went.
    pub(super) fn campaign(
        &self,
        act: &Act,
        member: MachineId,
        state: &Headline,
    ) -> Option<Outcome> {
        let Votes { end, refusals, deposed, outrun, is_over } = self.votes(act, member);
        let outcome = |(decided, campaign)| {
            Some(Outcome {
                settled: (campaign != Campaign::Asking).then_some(decided),
                decided,
                ..Outcome::at_once(act.moment, Report::Campaign(member, campaign))
            })
        };
        if let Some(end) = end {
            return outcome(end);
        }
        if matches!(state, Headline::SplitVote(split) if split.candidates().contains(&member)) {
            return outcome((refusals.first().map_or(act.moment, |it| it.0), Campaign::Split));
        }

        let machine = self.world.machine(member)?;
        let role = machine.server.as_ref()?.raft().raft.role;
        // a removed member counts other voters than the cluster does
        if role == Role::Leader
            || is_removed(self.world, member)
            || self.frame.moment - act.moment >= MOMENTS_MAX
        {
            return None;
        }
        let can_win = !is_over
            && role != Role::Follower
            && self.is_majority(|voter, raft| {
                reaches(self.world, machine, voter) && refusals.iter().all(|it| it.1 != raft.id)
            });

        let ignored = refusals.iter().find(|it| matches!(it.2, Campaign::Ignored { .. }));
        outcome(match (deposed, ignored.or(refusals.first())) {
            _ if can_win => (act.moment, Campaign::Asking),
            (Some(deposed), _) => deposed,
            _ if !self.has_support(machine, Term::MAX) => (act.moment, Campaign::Unheard),
            (None, Some(&(moment, _, refusal))) => (moment, refusal),
            // a heartbeat can end it before its requests have arrived anywhere
            (None, None) if self.age(act.moment) < ONE_WAY => (act.moment, Campaign::Asking),
            (None, None) => (act.moment, outrun.unwrap_or(Campaign::Over)),
        })
    }

    fn votes(&self, act: &Act, member: MachineId) -> Votes {
        use raft::trace::Role::{
            BecameCandidate, BecameFollower, BecamePreCandidate, HigherTerm, LowerTerm,
        };
        let moments =
            (act.moment..=self.frame.moment).zip(&self.timeline.moments()[act.moment as usize..]);
        let traces = moments
            .take(MOMENTS_MAX as usize)
            .flat_map(|(id, it)| it.traces.iter().map(move |trace| (id, trace)));
        let id = self.world.member_at(member);

        let mut votes = Votes::default();
        let mut wanted_term = 0;
        for (moment, trace) in traces {
            let Some(decision) = trace.raft() else { continue };
            if trace.member == member {
                if let raft::Trace::Election(Election::ElectionTimeout { .. }) = decision {
                    votes.is_over = true;
                    break;
                }
                if let raft::Trace::Role(BecamePreCandidate { term, .. }) = *decision {
                    wanted_term = term + 1;
                } else if let raft::Trace::Role(BecameCandidate { term, .. }) = *decision {
                    wanted_term = term;
                } else if let raft::Trace::Role(BecameFollower { .. }) = decision {
                    votes.outrun = votes
                        .outrun
                        .or(self.sending_leader(moment).map(|leader| Campaign::Outrun { leader }));
                }
                votes.end = votes.end.or(own_end(decision).map(|end| (moment, end)));
            } else if let raft::Trace::Role(HigherTerm { from, term, .. }) = *decision {
                if from == id && self.was_leading(trace.member, term, moment) {
                    votes.deposed = Some((moment, Campaign::Deposed { leader: trace.member }));
                }
            } else if let raft::Trace::Role(LowerTerm {
                id: voter,
                term,
                kind: MessageType::Vote,
                from,
                ..
            }) = *decision
                && from == id
            {
                let why = Commitment::LaterTerm(term);
                votes.refusals.push((
                    moment,
                    voter,
                    Campaign::Rejected { voter: trace.member, why },
                ));
            } else if let Some((ballot, refusal)) =
                self.refusal(decision, trace.member, wanted_term)
                && ballot.from == id
            {
                votes.refusals.push((moment, ballot.id, refusal));
            }
        }
        votes
    }

    /// Returns the leader whose heartbeat or entries arrive at a moment.
    fn sending_leader(&self, moment: MomentId) -> Option<MachineId> {
        let Event::Deliver { from: Peer::Member(leader), kind: PacketKind::Raft(kind), .. } =
            self.timeline.moment(moment)?.event
        else {
            return None;
        };
        matches!(kind, MessageType::Heartbeat | MessageType::App).then_some(leader)
    }

    /// Returns true if a member had won a term before a moment, and hadn't given it up.
    fn was_leading(&self, member: MachineId, term: Term, moment: MomentId) -> bool {
        let has_won = |step: &Step| {
            step.member == member
                && matches!(step.kind, StepKind::Elected { term: won, .. } if won == term)
        };
        self.steps.iter().any(has_won) && self.has_led(member, moment)
    }

    fn refusal(
        &self,
        decision: &raft::Trace,
        voter: MachineId,
        wanted_term: Term,
    ) -> Option<(Ballot, Campaign)> {
        if let raft::Trace::Election(Election::VoteIgnored { ballot, .. }) = *decision {
            return Some((
                ballot,
                Campaign::Ignored { leader: self.world.machine_of(ballot.lead)? },
            ));
        }
        let raft::Trace::Election(Election::VoteRejected { ballot }) = *decision else {
            return None;
        };
        let is_behind =
            (ballot.theirs.term, ballot.theirs.index) < (ballot.last.term, ballot.last.index);
        if is_behind {
            return Some((ballot, Campaign::LogBehind { voter }));
        }
        let why = Commitment::new(ballot, wanted_term, |id| self.world.name(id));
        Some((ballot, Campaign::Rejected { voter, why }))
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "no other decision of a candidate ends it")]
fn own_end(decision: &raft::Trace) -> Option<Campaign> {
    match decision {
        raft::Trace::Role(raft::trace::Role::BecameLeader { .. }) => Some(Campaign::Won),
        raft::Trace::Election(Election::HupIgnoredByLeader { .. }) => Some(Campaign::AlreadyLeads),
        raft::Trace::Election(Election::Unpromotable { .. }) => Some(Campaign::NotVoter),
        raft::Trace::Election(Election::CampaignHeldByConfChange { .. }) => {
            Some(Campaign::ChangePending)
        }
        _ => None,
    }
}

/// A request for a vote usually arrives within this time.
const ONE_WAY: Time = Time::from_ms(50);
/// Every picture asks, so a round in a busy cluster isn't read to its end.
const MOMENTS_MAX: MomentId = 3000;
