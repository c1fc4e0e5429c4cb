//! What became of an election that you started.

use super::{Headline, Outcome, Report, Situation};
use account::{
    steps::{
        StepKind,
        rounds::{Decision, Declined, Origin, Reason, Round, Vote},
    },
    survey::{is_removed, reaches},
};
use engine::{
    base::{MachineId, Term, Time},
    etcd::raft::Role,
    sim::{MomentId, timeline::Act},
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Campaign {
    Asking,
    Won,
    /// The claim's headline has the candidates.
    Split,
    Refused(Vote),
    /// It hasn't won, but its higher term has made this leader step down.
    Deposed {
        leader: MachineId,
    },
    /// The candidate heard from this leader before it had won.
    Outrun {
        leader: MachineId,
    },
    /// It reaches too few voters.
    Unheard,
    Declined(Declined),
    /// It's over, and no decision says why.
    Over,
}

impl Situation<'_> {
    /// Returns `None` if it's no longer known, or no longer matters, how that election went.
    pub(super) fn campaign(
        &self,
        act: &Act,
        member: MachineId,
        state: &Headline,
    ) -> Option<Outcome> {
        let outcome = |(decided, campaign)| {
            Some(Outcome {
                settled: (campaign != Campaign::Asking).then_some(decided),
                decided,
                ..Outcome::at_once(act.moment, Report::Campaign(member, campaign))
            })
        };

        // once its timer begins another election, yours is over
        let log = &self.lab.steps().rounds;
        let since = log.newest(self.frame.moment).take_while(|it| it.moment >= act.moment);
        let mut rounds: Vec<&Round> = since.filter(|it| it.candidate == member).collect();
        rounds.reverse();
        let next = rounds.iter().find(|it| it.origin == Origin::Timer).map(|it| it.moment);
        let until = next.map_or(self.frame.moment, |it| it - 1);
        rounds.retain(|it| it.moment <= until);

        if let Some((moment, why)) = log.declined(member, act.moment..=until) {
            return outcome((moment, Campaign::Declined(why)));
        }
        let mut elections = self.lab.steps().elections(until + 1);
        if let Some(won) = elections.find(|it| it.member == member && it.moment >= act.moment) {
            return outcome((won.moment, Campaign::Won));
        }

        let votes = rounds.iter().flat_map(|it| &it.votes).filter(|it| it.moment <= until);
        let refusals = Vec::from_iter(votes.filter(|it| it.reason.decision() != Decision::Yes));
        if matches!(state, Headline::SplitVote(split) if split.candidates().contains(&member)) {
            return outcome((refusals.first().map_or(act.moment, |it| it.moment), Campaign::Split));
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

        let can_win = next.is_none()
            && role != Role::Follower
            && self.is_majority(|voter, _| {
                reaches(self.world, machine, voter)
                    && refusals.iter().all(|it| it.voter != voter.id)
            });
        let steps = self.lab.steps().after(act.moment).iter().take_while(|it| it.moment <= until);
        let deposed =
            steps.filter(|it| matches!(it.kind, StepKind::Deposed { by, .. } if by == member));
        let ignored = refusals.iter().find(|it| it.reason == Reason::VoteLease);
        let outrun = rounds.iter().find_map(|it| it.outrun).filter(|(moment, _)| *moment <= until);
        outcome(match (deposed.last(), ignored.or(refusals.first()), outrun) {
            _ if can_win => (act.moment, Campaign::Asking),
            (Some(step), ..) => (step.moment, Campaign::Deposed { leader: step.member }),
            _ if !self.has_support(machine, Term::MAX) => (act.moment, Campaign::Unheard),
            (_, Some(vote), _) => (vote.moment, Campaign::Refused(**vote)),
            // a heartbeat can end it before its requests have arrived anywhere
            _ if self.age(act.moment) < ONE_WAY => (act.moment, Campaign::Asking),
            (.., Some((_, leader))) => (act.moment, Campaign::Outrun { leader }),
            _ => (act.moment, Campaign::Over),
        })
    }
}

/// A request for a vote usually arrives within this time.
const ONE_WAY: Time = Time::from_ms(50);
/// After this many moments, an election that wasn't won is no longer news.
const MOMENTS_MAX: MomentId = 3000;
