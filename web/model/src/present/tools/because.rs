//! The answer to the “why?” behind a headline: its rule, the decision that made it true, and what is missing.

use super::why::WhyView;
use crate::{
    explain::rule::Rule,
    present::headline::{
        Claim, Headline, Outcome, Report,
        campaign::Campaign,
        effect::WriteStatus,
        explanation::{self, Freshness},
        failure::Failure,
        request::{Asked, Waiting},
        watcher::{Watcher, WatcherState},
    },
    stable_sort::Order,
};
use account::steps::{Step, StepKind};
use engine::{
    base::NOWHERE,
    lab::insight::{self, Answer, Question},
    sim::{MomentId, check::Property, timeline::Timeline},
};
use std::rc::Rc;

/// The answer to the “why?” behind a headline. It stays as it is while the run goes on.
#[derive(Clone, Debug)]
pub struct Because {
    pub sentence: String,
    /// `None` if the first decision of `event` has the rule.
    pub rule: Option<Principle>,
    /// The moment that made the sentence true.
    pub event: Option<Rc<WhyView>>,
    /// What was missing, if the sentence says that something hasn't happened.
    pub asked: Option<(Question, Answer)>,
}

/// Compares the sentences only, and whether they're about the very same moment.
impl PartialEq for Because {
    fn eq(&self, other: &Because) -> bool {
        let moment = |it: &Because| it.event.as_ref().map(|view| view.moment);
        self.sentence == other.sentence
            && moment(self) == moment(other)
            && self.asked == other.asked
    }
}
impl Eq for Because {}

/// The rules behind headlines.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Principle {
    Majority,
    Clusters,
    Joint,
    Election,
    Write,
    Read,
    Stale,
    Waits,
    Watch,
    Broken(engine::sim::check::Property),
}

impl Because {
    /// Finds the reason for a claim, without moving the playhead.
    pub fn new(timeline: &Timeline, steps: &[Step], sentence: String, claim: &Claim) -> Because {
        let steps = &steps[..steps.partition_point(|step| step.moment <= timeline.cursor())];
        let finder = Finder { timeline, steps };
        let (rule, event, question) = match &claim.outcome {
            _ if let Some(step) = &claim.step => (None, Some(step.moment), None),
            Some(outcome) => finder.of_outcome(outcome, &claim.headline),
            None => finder.of_headline(&claim.headline),
        };

        let event = event.map(|id| {
            let mut view = WhyView::new(timeline, id, NOWHERE);
            // a member that starts also reads its configuration, but that isn't what you asked about
            view.decisions.order_by_key(|it| {
                STARTS.iter().position(|name| it.rule == Rule::Of(name)).unwrap_or(STARTS.len())
            });
            Rc::new(view)
        });
        let answer =
            |question: Question| (question.clone(), insight::answer(timeline.world(), &question));
        Because { sentence, rule, event, asked: question.map(answer) }
    }
}

/// The decisions that say how a member has started, the most specific first.
const STARTS: [&str; 3] = ["ForcedAlone", "Restarted", "Joining"];

/// A headline's rule, the moment that made it true, and the question about what is missing.
type Reason = (Option<Principle>, Option<MomentId>, Option<Question>);

struct Finder<'a> {
    timeline: &'a Timeline,
    steps: &'a [Step],
}

impl Finder<'_> {
    fn last(&self, is_it: impl Fn(&Step) -> bool) -> Option<MomentId> {
        self.steps.iter().rfind(|step| is_it(step)).map(|step| step.moment)
    }

    fn ask(&self, is_it: impl Fn(&Question) -> bool) -> Option<Question> {
        insight::questions(self.timeline.world()).into_iter().rfind(is_it)
    }

    fn no_leader(&self) -> Option<Question> {
        self.ask(|it| matches!(it, Question::Leader | Question::Quorum { .. }))
    }

    fn of_headline(&self, headline: &Headline) -> Reason {
        let event = |is_it: fn(&Step) -> bool| (None, self.last(is_it), None);
        match headline {
            Headline::Past { .. } | Headline::Full { .. } | Headline::Alarm(_) => {
                (None, Some(self.timeline.cursor()), None)
            }
            Headline::Violated(property) => self.of_violation(*property),
            Headline::Deposed { .. } => self.of_violation(Property::LeaderDisturbed),
            Headline::Clusters { .. } => (Some(Principle::Clusters), None, None),
            Headline::Joint => (Some(Principle::Joint), None, None),
            Headline::AsksForVotes { .. } | Headline::NoLeader { .. } | Headline::SplitVote(_) => {
                (Some(Principle::Election), None, self.no_leader())
            }
            Headline::TooFew { .. }
            | Headline::NoMajority
            | Headline::Stranded { .. }
            | Headline::Split { has_leader: false, .. } => {
                (Some(Principle::Majority), None, self.no_leader())
            }
            Headline::Split { .. } | Headline::Cut(_) | Headline::Awaited { .. } => (
                Some(Principle::Majority),
                None,
                self.ask(|it| matches!(it, Question::Follows { .. })),
            ),
            Headline::Down { members, .. } => {
                let crash = self.last(|it| {
                    matches!(it.kind, StepKind::Crashed | StepKind::Stopped)
                        && members.contains(&it.member)
                });
                (Some(Principle::Majority), crash, None)
            }
            Headline::Elected { leader, .. }
            | Headline::HandedOver { leader, .. }
            | Headline::Leads { leader }
            | Headline::TwoLeaders { leader, .. } => {
                let vote = self
                    .last(|it| matches!(it.kind, StepKind::Elected { .. } if it.member == *leader));
                (vote.is_none().then_some(Principle::Election), vote, None)
            }
            Headline::Watcher(watcher) => self.of_watcher(watcher),
            Headline::Happened(step) => (None, Some(step.moment), None),
            Headline::Dropped { .. } => event(|it| matches!(it.kind, StepKind::Dropped { .. })),
            Headline::Died { .. } | Headline::Left { .. } => {
                event(|it| matches!(it.kind, StepKind::Crashed))
            }
            Headline::LeaseRestarted { .. } => {
                event(|it| matches!(it.kind, StepKind::LeasesRestarted))
            }
        }
    }

    fn of_violation(&self, property: Property) -> Reason {
        let broken = self.timeline.violations().iter().rfind(|it| it.property == property);
        (Some(Principle::Broken(property)), broken.map(|it| it.moment), None)
    }

    fn of_watcher(&self, watcher: &Watcher) -> Reason {
        let question = self
            .ask(|it| matches!(it, Question::Watch { client, .. } if *client == watcher.client));
        let event = if let WatcherState::Cancelled { .. } = watcher.state {
            // the step is the moment at which the client heard of it
            let heard = self.last(|it| matches!(it.kind, StepKind::WatcherCancelled { .. }));
            heard.and_then(|id| Some(self.timeline.moment(id)?.cause))
        } else if watcher.state == WatcherState::Victim {
            self.last(|it| matches!(it.kind, StepKind::Victim))
        } else {
            None
        };
        (event.is_none().then_some(Principle::Watch), event, question)
    }

    fn of_outcome(&self, outcome: &Outcome, state: &Headline) -> Reason {
        use explanation::Explanation::{Put, Read, Stale};
        let decided = Some(outcome.decided);
        match &outcome.report {
            Report::Change(change)
                if change.kind.is_fault() && !matches!(state, Headline::Leads { .. }) =>
            {
                self.of_headline(state)
            }
            Report::Campaign(_, Campaign::Asking | Campaign::Split | Campaign::Unheard) => {
                let question = self
                    .no_leader()
                    .or_else(|| self.ask(|it| matches!(it, Question::Follows { .. })));
                (Some(Principle::Election), None, question)
            }
            Report::Waiting(waiting) => self.of_waiting(outcome.action, waiting),
            Report::Answered(Put { on_disk: Some((index, _)), .. }) => {
                let commit = self.last(|it| it.kind == StepKind::Committed { index: *index });
                (Some(Principle::Write), commit, None)
            }
            Report::Answered(
                Stale { .. } | Read { freshness: Freshness::Serializable { .. }, .. },
            ) => (Some(Principle::Stale), None, None),
            Report::Answered(Read {
                freshness: Freshness::Confirmed { .. } | Freshness::CaughtUp { .. },
                ..
            }) => (Some(Principle::Read), decided, None),
            Report::Failed(Failure { write: WriteStatus { effect: Some(effect), .. }, .. }) => {
                (None, Some(effect.moment), None)
            }
            Report::Failed(failure) if failure.has_no_verdict() => {
                (Some(Principle::Waits), decided, self.no_leader())
            }
            Report::Watcher(watcher) => self.of_watcher(watcher),
            Report::Impossible(_)
            | Report::Change(_)
            | Report::Campaign(..)
            | Report::Answered(_)
            | Report::Failed(_)
            | Report::Offline(_)
            | Report::Queued(_)
            | Report::Program(_) => (None, decided, None),
        }
    }

    fn of_waiting(&self, action: MomentId, waiting: &Waiting) -> Reason {
        let rule = match waiting.asked {
            Asked::Write => Principle::Write,
            Asked::Read if waiting.is_confirmed => Principle::Read,
            Asked::Read | Asked::Watch | Asked::Other => Principle::Waits,
        };
        // the engine follows any open request in the way that it follows a read
        let request = self.timeline.moment(action).and_then(|moment| moment.event.request());
        let question = request.and_then(|(client, id)| {
            let open = self.timeline.world().client(client)?.requests.get(&id)?;
            Some(Question::Read { client, id, request: open.request.clone() })
        });
        (Some(rule), None, question)
    }
}
