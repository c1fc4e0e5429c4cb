//! The sentence above the picture. It tells the first of these that there is:
//!
//! 1. the step that is being played, or that you've gone to,
//! 2. what became of your last action ([`Outcome`]), until something else happens or it's no longer
//!    news,
//! 3. what has happened by itself since then (`event.rs`),
//! 4. what's unusual about the cluster, or else who leads it (`cluster.rs`).
//!
//! A step's sentence waits until the picture has shown it, and `web/tests/headline/scenes.rs` checks that.
//!
//! Each sentence is a claim about the engine, and `tests/claims` checks it. Where the page can't be
//! sure, it chooses one that says less. The words are in `text/headline`.
//!
//! A sentence reports what has happened, and why. A second fault can make almost any forecast
//! false, so the only ones say what can't happen, and `tests/claims/forecasts.rs` plays those out.
//!
//! # Adding a headline
//!
//! 1. Add a `Report` for the outcome of an action, or else a `Headline`.
//! 2. The compiler asks for its words in `text/headline/`, for what it marks in the picture in
//!    `present/headline/subject.rs`, and for its reason in `present/tools/because.rs`.
//! 3. Add its check to `web/model/tests/claims/oracle/`. A forecast also has to be played out in
//!    `web/model/tests/claims/forecasts.rs`.

pub mod campaign;
pub mod change;
mod cluster;
pub mod effect;
mod event;
pub mod explanation;
pub mod failure;

pub mod offline;
mod outcome;
pub mod queue;
pub mod request;
mod subject;
pub mod watcher;

use crate::state::lab::Lab;
use account::{
    cluster::frame::Frame,
    steps::{Rank, Step, StepKind},
    survey::{quorum_size, recent_acts},
};
use cluster::Situation;
pub use cluster::{CutLink, Loner, SplitVote};
use engine::{
    base::{MachineId, Term, Time},
    etcd::{lease::LeaseId, server::AlarmType},
    sim::{MomentId, check::Property},
};
use event::{Event, Weight};
pub use outcome::{Outcome, Report};
use std::cell::RefCell;
pub use subject::Subject;
use watcher::Watcher;

/// What the page says.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Claim {
    /// If there's a step, its own words replace those of the outcome and the headline.
    pub step: Option<Step>,
    /// What became of your last action. `headline` is then only the background to it.
    pub outcome: Option<Outcome>,
    pub headline: Headline,
    /// The number of voters that the words count with.
    pub voters: usize,
    /// The member that is a majority by itself.
    pub only_voter: Option<MachineId>,
    /// The old and the new voters of a joint configuration. No single number is a majority then.
    pub joint: Option<(Vec<MachineId>, Vec<MachineId>)>,
    /// Members only confirm what's on their disks. That rule can be switched off.
    pub needs_disks: bool,
    /// A lease whose time no member counts.
    pub uncounted_lease: Option<LeaseId>,
}

/// An event, or the state of the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Headline {
    /// The visitor is looking at an earlier moment.
    Past {
        later: u32,
    },
    Violated(Property),
    /// `leader` had a majority, but saw the higher `term` in a message of `by`. No one leads yet.
    Deposed {
        leader: MachineId,
        by: MachineId,
        term: Term,
    },
    Full {
        moments: MomentId,
    },
    /// The running machines are separate clusters. `broken` is a rule that was just broken.
    Clusters {
        clusters: Vec<Vec<MachineId>>,
        broken: Option<Property>,
    },

    // Events.
    Elected {
        leader: MachineId,
        is_first: bool,
    },
    /// `leader` has won the election that `from` told it to start.
    HandedOver {
        from: MachineId,
        leader: MachineId,
    },
    /// A step that is over, and whose sentence is still true.
    Happened(Step),
    /// A member has dropped the entry of your command.
    Dropped {
        member: MachineId,
        command: String,
        /// There's a newer write, such as a retry, that could be taken for yours.
        is_earlier: bool,
    },
    /// A process has ended by itself, with these last words.
    Died {
        member: MachineId,
        error: Option<String>,
        /// It's a learner, and was told to continue alone.
        is_forced_learner: bool,
    },
    /// A removed member has ended its process.
    Left {
        member: MachineId,
    },
    /// A new leader counts the time of this lease and all others from the start, or from their checkpoints.
    LeaseRestarted {
        leader: MachineId,
        lease: LeaseId,
        has_checkpoint: bool,
    },

    // A cluster that can't write.
    /// So few voters are running that no leader can be elected. A paused one isn't running.
    TooFew {
        running: usize,
    },
    /// Enough voters are running, but none of them reaches a majority.
    NoMajority,
    /// This member campaigns, and it reaches a majority.
    AsksForVotes {
        member: MachineId,
    },
    SplitVote(SplitVote),
    /// No member leads.
    NoLeader {
        is_first: bool,
    },
    /// This member thinks that it leads, but it can't commit anything new.
    Stranded {
        leader: MachineId,
        is_paused: bool,
    },
    /// An alarm is raised, so the cluster refuses writes.
    Alarm(AlarmType),

    // Anything else that's unusual.
    /// The configuration is joint, so no single number is a majority.
    Joint,
    /// `leader` has a majority in `term`, and `old` still leads an earlier one.
    TwoLeaders {
        leader: MachineId,
        term: Term,
        old: MachineId,
    },
    /// Nothing passes between `most`, who are a majority, and `rest`, who can't write.
    Split {
        sides: usize,
        most: Vec<MachineId>,
        rest: Vec<MachineId>,
        has_leader: bool,
        loner: Option<Loner>,
    },
    Cut(CutLink),
    Watcher(Watcher),
    /// These voters are down or paused, and a majority is running.
    Down {
        members: Vec<MachineId>,
        are_paused: bool,
        running: usize,
    },
    /// This member was added, but its machine hasn't been started.
    Awaited {
        member: MachineId,
    },

    Leads {
        leader: MachineId,
    },
}

impl Claim {
    /// Returns how many votes or copies make a majority.
    pub fn majority(&self) -> usize {
        quorum_size(self.voters)
    }

    /// Returns true if the visitor should know this even while they look at something else.
    pub fn is_trouble(&self) -> bool {
        match &self.outcome {
            Some(outcome) => outcome.report.is_trouble() || self.headline.is_leaderless(),
            None => !matches!(
                self.headline,
                Headline::Past { .. }
                    | Headline::Joint
                    | Headline::Elected { is_first: true, .. }
                    | Headline::Leads { .. }
            ),
        }
    }

    /// Returns true if there's nothing to tell but who leads.
    pub fn is_calm(&self) -> bool {
        self.step.is_none() && self.outcome.is_none() && !self.is_trouble()
    }
}

impl Headline {
    pub fn watcher(&self) -> Option<Watcher> {
        if let Headline::Watcher(watcher) = self { Some(*watcher) } else { None }
    }

    /// Returns true if no leader has a majority.
    pub fn is_leaderless(&self) -> bool {
        matches!(
            self,
            Headline::TooFew { .. }
                | Headline::NoMajority
                | Headline::AsksForVotes { .. }
                | Headline::SplitVote(_)
                | Headline::NoLeader { .. }
                | Headline::Stranded { .. }
                | Headline::Split { has_leader: false, .. }
        )
    }
}

/// What was looked up in the past of a recording, which is too slow to do for every picture.
#[derive(Default)]
pub struct HeadlineCache {
    /// How the request that began at a moment has ended.
    ending: Memo<Option<request::Ending>>,
    /// Your action, if its entry was among those that were dropped at a moment.
    dropped: Memo<Option<MomentId>>,
}

/// The last few values that were computed, each for its moment.
#[derive(Default)]
struct Memo<T>(RefCell<Vec<(MomentId, T)>>);

impl<T: Clone> Memo<T> {
    /// One claim looks at up to three requests.
    const KEPT: usize = 4;

    fn get(&self, moment: MomentId, compute: impl FnOnce() -> T) -> T {
        let mut known = self.0.borrow_mut();
        if let Some((_, value)) = known.iter().find(|(of, _)| *of == moment) {
            return value.clone();
        }

        let value = compute();
        known.insert(0, (moment, value.clone()));
        known.truncate(Self::KEPT);
        value
    }
}

/// Returns what to say about a lab's frame. A violation up to the moment `excused` isn't reported again.
pub fn claim(lab: &Lab, frame: &Frame, cache: &HeadlineCache, excused: MomentId) -> Claim {
    let steps = lab.steps().up_to(frame.moment);
    let situation = Situation::new(lab, frame, steps, cache);

    let mut uncounted_lease = None;
    let mut step = None;
    let (outcome, headline) = match situation.emergency(excused) {
        Some(headline) => (None, headline),
        None => {
            let state = situation.state();
            // a new leader needs a moment before it counts
            if state.is_leaderless() {
                uncounted_lease = situation.uncounted_lease();
            }
            match lab.told_step().map(|_| lab.playhead().said_step()) {
                Some(told) => situation.in_context(told, &state).unwrap_or_else(|| {
                    step = Some(told.clone());
                    (None, state)
                }),
                None => situation.newest(state),
            }
        }
    };
    Claim {
        step,
        outcome,
        headline,
        voters: situation.voter_count(),
        only_voter: situation.only_voter(),
        joint: situation.joint(),
        needs_disks: frame.rules.persist_before_answer,
        uncounted_lease,
    }
}

impl Situation<'_> {
    /// Returns what no other sentence may hide, because those are about the present of one sound cluster.
    fn emergency(&self, excused: MomentId) -> Option<Headline> {
        let Frame { moment, head, .. } = *self.frame;
        let clusters = self.world.running_clusters();
        let last =
            self.steps.iter().rfind(|step| step.kind.is_landmark()).map_or(0, |step| step.moment);
        let broken = self.lab.steps().at(last).iter().find_map(|step| {
            let StepKind::Violated(rule) = step.kind else { return None };
            (last > excused).then_some((last, rule))
        });

        // what an example plays was recorded beforehand, but the visitor sees it happen
        let is_played = self.lab.told_step().is_some() || self.lab.clock.excerpt_end().is_some();
        if moment < head && !is_played {
            Some(Headline::Past { later: head - moment })
        } else if self.timeline.is_out_of_room() {
            Some(Headline::Full { moments: moment })
        } else if clusters.len() > 1 {
            Some(Headline::Clusters { clusters, broken: broken.map(|(_, rule)| rule) })
        } else if let Some((moment, Property::LeaderDisturbed)) = broken
            && let Some(deposed) = self.deposed(moment)
        {
            Some(deposed)
        } else {
            broken.map(|(_, rule)| Headline::Violated(rule))
        }
    }

    /// Returns a sentence for a step that knows more than the step does: what an action has changed,
    /// what an answer says, or whose entry was dropped.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other step has all its words")]
    fn in_context(&self, step: &Step, state: &Headline) -> Option<(Option<Outcome>, Headline)> {
        let outcome = match step.kind {
            StepKind::Started { .. } => return Some((None, state.clone())),
            _ if step.rank == Rank::Action => {
                match recent_acts(self.timeline).next().and_then(|act| self.outcome_of(act, state))
                {
                    Some(outcome) => outcome,
                    None => return Some((None, state.clone())),
                }
            }
            StepKind::Answered { .. } | StepKind::Failed { .. } => {
                self.answer_at(step.moment, state)?
            }
            StepKind::Elected { .. }
            | StepKind::Crashed
            | StepKind::WatcherCancelled { .. }
            | StepKind::Victim
            | StepKind::LeasesRestarted => {
                return Some((None, self.tell(step, state)?));
            }
            StepKind::Refused { .. } | StepKind::Unelected { .. }
                if matches!(state, Headline::SplitVote(_)) =>
            {
                // the split says more than the fault that has led to it, unless you've caused it
                let (outcome, _) = self.newest(state.clone());
                let campaign = outcome.filter(|it| matches!(it.report, Report::Campaign(..)));
                return Some((campaign, state.clone()));
            }
            StepKind::Dropped { index } => return Some((None, self.dropped(step, index)?)),
            _ => return None,
        };
        Some((Some(outcome), state.clone()))
    }

    /// Chooses between your action's outcome, the last event and the cluster's state.
    fn newest(&self, state: Headline) -> (Option<Outcome>, Headline) {
        let is_calm = matches!(state, Headline::Leads { .. });
        let event = self.event(&state);

        if let Some(outcome) = self.outcome(&state) {
            let is_overtaken = event.as_ref().is_some_and(|event| self.overtakes(event, &outcome));
            let is_news = outcome.settled.is_none_or(|moment| self.is_news(moment));
            if !is_overtaken && (is_news || is_calm) {
                return (Some(outcome), state);
            }
        }

        let event =
            event.filter(|it| self.is_news(it.moment) || is_calm && it.weight != Weight::Election);
        (None, event.map_or(state, |event| event.headline))
    }

    /// Returns true if an event takes the place of an outcome. What's still waiting keeps its place.
    fn overtakes(&self, event: &Event, outcome: &Outcome) -> bool {
        let Some(settled) = outcome.settled else { return false };
        if event.moment > settled {
            let Report::Change(change) = &outcome.report else {
                return self.has_been_read(settled);
            };
            // a snapshot or a dropped entry is what the repair has led to
            let is_result = change.kind.is_repair() && event.weight == Weight::Rare;
            // what a change says about a process ends with that process, or with its leadership
            let is_outdated = !matches!(change.detail, Some(change::Detail::Error(_)))
                && matches!(
                    event.headline,
                    Headline::Died { .. } | Headline::Left { .. } | Headline::HandedOver { .. }
                );
            return is_result || is_outdated || self.has_been_read(settled);
        }

        // it happened on the request's way, so it may be the more interesting result
        let is_result =
            matches!(outcome.report, Report::Answered(_)) && event.weight != Weight::Election;
        is_result && (matches!(event.headline, Headline::Watcher(_)) || self.has_been_read(settled))
    }

    fn age(&self, moment: MomentId) -> Time {
        self.timeline.moment(moment).map_or(Time(0), |it| self.frame.now.since(it.at))
    }

    /// Returns true if a sentence that appeared at a moment has stood long enough.
    fn has_been_read(&self, moment: MomentId) -> bool {
        self.age(moment) >= self.lab.clock.playback.virtual_time(READING_MS)
    }

    fn is_news(&self, moment: MomentId) -> bool {
        self.age(moment) <= NEWS.max(self.lab.clock.playback.virtual_time(2.0 * READING_MS))
    }
}

/// A request across three distant cities takes less than this if all is well.
pub const USUAL: Time = Time::from_ms(400);
/// How long an event or an outcome comes before the cluster's state.
const NEWS: Time = Time::from_ms(5000);
/// How long it takes to read a headline, by the real clock.
const READING_MS: f64 = 5000.0;
