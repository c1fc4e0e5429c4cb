//! An election as it plays at Auto speed: all tries that fail are one short step, and the one that
//! wins gets the time.
//!
//! ```text
//! recorded  timers run · n1 asks · n1 fails · n2 asks · n2 fails · n3 asks · vote · n3 leads
//! played    timers run ·          n1 fails                       · n3 asks · vote · n3 leads
//! ```
//!
//! Which try wins may only be foreseen. That decides which sentences are left out, and never what
//! one says. In a pause, ‹ and › still go to every try.

use super::{NearbySteps, Rank, Step, StepKind};

pub struct Election<'a> {
    /// The first try that fails: the step in which it asks, and its verdict.
    failure: Option<[&'a Step; 2]>,
    /// The winner's steps.
    pre_vote: Option<&'a Step>,
    vote: &'a Step,
    /// Heartbeats were lost at a cut, which already says why the timers run.
    is_after_cut: bool,
}

impl<'a> Election<'a> {
    /// Reads the steps since the last action or election, which the step `elected` ends.
    fn new(steps: &[&'a Step], elected: &Step) -> Option<Election<'a>> {
        let last_try = |of: &Step| {
            let mut earlier = steps.iter().copied().filter(|it| it.moment < of.moment);
            earlier.rfind(|it| it.member == of.member && it.kind.begins_try())
        };
        let vote = last_try(elected)?;
        let StepKind::Candidate { has_pre_votes, .. } = vote.kind else { return None };

        // a try that only repeats an earlier one has no step, so the last one may be a failure's
        let verdicts = || steps.iter().filter(|it| matches!(it.kind, StepKind::Unelected { .. }));
        let pre_vote = last_try(vote).filter(|asks| {
            let has_failed = verdicts().any(|it| it.member == asks.member && it.at > asks.at);
            has_pre_votes && asks.kind == StepKind::PreVote && !has_failed
        });

        let verdict = verdicts().find(|it| it.at < pre_vote.unwrap_or(vote).at);
        Some(Election {
            failure: verdict.and_then(|verdict| Some([last_try(verdict)?, verdict])),
            pre_vote,
            vote,
            is_after_cut: steps.iter().any(|it| it.kind == StepKind::HeartbeatLost),
        })
    }

    /// Returns the rank that one of its steps has while it plays.
    pub(super) fn rank(&self, step: &Step) -> Rank {
        if self.is_failure(step) || self.pre_vote == Some(step) || self.vote == step {
            Rank::Main
        } else if step.contender().is_some()
            || self.is_after_cut && matches!(step.kind, StepKind::Silence { .. })
        {
            Rank::Joined
        } else {
            step.rank
        }
    }

    pub fn is_failure(&self, step: &Step) -> bool {
        self.failure.is_some_and(|steps| steps.contains(&step))
    }

    /// Returns true for the question of the try that fails. It's seen, but only its verdict is said.
    pub fn is_vain_question(&self, step: &Step) -> bool {
        self.failure.is_some_and(|[asks, _]| asks == step)
    }
}

impl<'a> NearbySteps<'a> {
    /// Returns the election that a step belongs to, if that's won and summed up.
    pub fn election(self, step: &Step) -> Option<Election<'a>> {
        if !self.sums_up_elections || !step.kind.is_election() || step.is_only_voter {
            return None;
        }
        // you want to know what becomes of a campaign that you've asked for
        let recorded = self.of_action();
        let is_commanded = self.steps.at(recorded[0].moment).iter().any(|it| it.kind.begins_try());
        if step.moment < recorded[0].moment || is_commanded {
            return None;
        }

        let mut steps = Vec::new();
        // the forecast takes time, so it's only asked for if the recording has no winner
        for next in recorded.iter().chain(std::iter::once_with(|| self.foreseen()).flatten()) {
            if !matches!(next.kind, StepKind::Elected { .. }) {
                steps.push(next);
            } else if next.moment < step.moment {
                steps.clear();
            } else {
                return Election::new(&steps, next);
            }
        }
        None
    }
}
