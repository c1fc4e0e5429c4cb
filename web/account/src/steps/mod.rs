//! The steps of a run. A step is a stretch of the recording that one short sentence can tell.
//!
//! ```text
//! moments  ····│········│·································│·····│······│·······
//! steps        crash n1  timers run                        pre-vote vote  n3 leads
//! ```
//!
//! A step begins at the decision that makes its sentence true, and lasts until the next one. The
//! speed of playback, the headline, the timeline's list of steps, the layout, examples and a
//! lesson's questions all go by this one list. Each moment's decisions are read once, and the same
//! event at several members is one step. A member's story has finer steps, which
//! `engine/src/lab/insight/story/` finds on demand.
//!
//! # Where each fact is worked out
//!
//! | fact | where |
//! | --- | --- |
//! | what has happened | `Steps` |
//! | a step's words, which the headline also uses once it's over | `text/en/steps.rs` |
//! | who has voted, why not, and when an election has failed | `RoundLog` in `rounds.rs` |
//! | what became of a write | the engine's `Path::fate`. If that's open, `Path::doubt` says why |
//! | any other past decision | `decisions/` |
//!
//! `xtask/tests/house/imports.rs` lists the few files that may look into a trace.
//!
//! # How steps play
//!
//! - `state/lab/clock/plan.rs` chooses the steps to slow down for, and `state/lab/clock/pace.rs`
//!   sets the clock's speed.
//! - One moment can contain a majority, a commit and a new value. The clock then pauses for each
//!   `Turn`, and `web/figures/src/read/turn.rs` draws what's still to come as it was before the
//!   moment. A restart's steps share one moment in the same way.
//! - Followers that do the same thing share one pause, a `Hold` (`hold.rs`). A message is drawn to
//!   travel before or after it, up to 12 ms off its true time, so that it doesn't stop midway.
//! - In an election, the steps follow one candidate until it wins or loses, or until a rival gets
//!   to the real vote. A rival's steps get no time of their own, so only the picture shows them.
//!   While time runs at Auto speed, all tries that fail are one step (`election.rs`).
//! - A step's sentence waits until the turn that proves it is over (`playhead.rs`).
//! - `web/figures/src/read/outlook.rs` reads all steps of an action, so that its picture is laid
//!   out only once.
//!
//! # The forecast
//!
//! The speed and the layout also depend on steps that haven't happened yet. Those come from a copy
//! of the world that runs ahead until it's at rest, for six seconds at most. The forecast is
//! dropped at each action, and no headline says what it holds. `state/lab/terminal/order.rs` uses such
//! a copy to decide if your last request can finish before the next is sent.

mod consensus;
mod election;
mod hold;
mod kind;
pub mod leases;
mod muted;
mod nearby;
mod reader;
mod request;
pub mod rounds;
mod watch;

pub use election::Election;
pub use hold::{Hold, shown_trip};
pub use kind::{Discard, StepKind, Turn};
pub use muted::Muted;
pub use nearby::NearbySteps;

use crate::{Part, decisions::member::txn_decisions, survey::is_at_rest};
use engine::{
    base::{Index, MachineId, Time},
    sim::{MomentId, World, timeline::Timeline},
};
use reader::StepReader;
use std::{
    cell::{OnceCell, RefCell},
    rc::Rc,
};

/// A forecast outlasts a client's timeout, unless the cluster is busy.
const FORECAST_SPAN: Time = Time::from_ms(6000);
const FORECAST_MOMENTS: MomentId = 1500;
/// It also ends once a cluster at rest has had no step for this long, which is two heartbeats and a batch.
const QUIET_SPAN: Time = Time::from_ms(250);
/// A step this close to its end needs a new forecast, which has the step after it.
const FORECAST_MARGIN: Time = Time::from_ms(150);

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    pub moment: MomentId,
    /// The steps of a recovery share their moment, so each is a microsecond after the one before it.
    pub at: Time,
    /// The member that it's about, or `NOWHERE`.
    pub member: MachineId,
    pub kind: StepKind,
    pub rank: Rank,
    /// Its member needs no other one for a vote or a commit.
    pub is_only_voter: bool,
    /// Its member led until this moment.
    pub was_leader: bool,
    /// Each takes a microsecond from `at` on.
    pub turns: Vec<Turn>,
    /// The end of the newest leader's log and the newest revision, so far.
    pub last_index: Index,
    pub revision: i64,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Rank {
    /// A command has caused it. The steps up to the next such one are its consequences.
    Action,
    Main,
    /// It's only told inside its member.
    Inner,
    /// It belongs to an earlier step, mostly as the same thing at another member.
    Joined,
}

/// How closely the stage looks at the cluster. That decides which steps are told.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Zoom {
    /// etcd is one store, as its clients see it.
    Clients,
    #[default]
    Cluster,
    Member(MachineId),
    Part(MachineId, Part),
}

impl Zoom {
    pub fn part(self) -> Option<Part> {
        if let Zoom::Part(_, part) = self { Some(part) } else { None }
    }
}

impl Step {
    /// Returns true if it gets a sentence and time of its own.
    pub fn is_told(&self, zoom: Zoom) -> bool {
        self.is_told_as(self.rank, zoom)
    }

    fn is_told_as(&self, rank: Rank, zoom: Zoom) -> bool {
        let is_visible = self.kind.is_visible_in(zoom.part())
            && (zoom != Zoom::Clients || !self.kind.is_among_members());
        let is_inside = matches!(zoom, Zoom::Member(it) | Zoom::Part(it, _) if it == self.member);
        match rank {
            Rank::Action => true,
            Rank::Main => is_visible,
            Rank::Inner => is_visible && is_inside,
            Rank::Joined => false,
        }
    }

    /// Returns the member whose try to get elected it's about.
    pub fn contender(&self) -> Option<MachineId> {
        use StepKind::*;
        if let Refused { candidate, .. } = self.kind {
            return Some(candidate);
        }
        let is_own = matches!(self.kind, Supported | Unelected { .. });
        (is_own || self.kind.begins_try()).then_some(self.member)
    }

    /// Returns true if an only voter elects itself, which takes no messages.
    pub fn is_lone_election(&self) -> bool {
        self.is_only_voter && self.kind.is_election()
    }
}

/// The steps of a timeline. Each moment is examined once.
#[derive(Default)]
pub struct Steps {
    recorded: Vec<Step>,
    /// Where in `recorded` each action is, and each election that was won.
    actions: Vec<usize>,
    elections: Vec<usize>,
    /// The same for all steps that may be told. A load can put thousands of joined ones in between.
    heads: Vec<usize>,
    /// The same for each time that you've asked a member.
    asks: Vec<usize>,
    pub muted: Muted,
    pub leases: leases::LeaseLog,
    pub rounds: rounds::RoundLog,
    /// The moments in which a member has decided a transaction.
    pub txn_moments: Vec<MomentId>,
    reader: StepReader,
    forecast: OnceCell<Forecast>,
    /// The world before a moment whose turns are shown. Replaying up to there can take long.
    before: RefCell<Option<(MomentId, Rc<World>)>>,
}

/// What will happen if no one acts. Only the pace and the layout may know that.
struct Forecast {
    steps: Vec<Step>,
    end: Time,
    last_moment: MomentId,
}

impl Steps {
    pub fn new(timeline: &Timeline) -> Steps {
        let mut steps = Steps::default();
        steps.update(timeline);
        steps
    }

    /// Examines the new moments. Another branch needs new `Steps`.
    pub fn update(&mut self, timeline: &Timeline) {
        if self.reader.next_moment > timeline.head() + 1 {
            *self = Steps::default();
        }

        let known = self.recorded.len();
        for moment in &timeline.moments()[self.reader.next_moment as usize..] {
            let (id, earlier) = (self.reader.next_moment, self.recorded.len());
            self.reader.read(timeline, moment, &mut self.rounds, &mut self.recorded);
            self.leases.read(id, moment, &self.recorded[earlier..]);
            if txn_decisions(moment).next().is_some() {
                self.txn_moments.push(id);
            }
        }

        for at in known..self.recorded.len() {
            if self.recorded[at].rank != Rank::Joined {
                self.join_overtaken(timeline, self.recorded[at].at, self.recorded[at].moment);
            }

            let step = &self.recorded[at];
            if step.rank == Rank::Action {
                self.actions.push(at);
            } else if let StepKind::Elected { .. } = step.kind {
                self.elections.push(at);
            } else if step.kind.is_your_ask() {
                self.asks.push(at);
            }
            // an election that is summed up may tell a rival's try
            if step.rank != Rank::Joined || step.contender().is_some() {
                self.heads.push(at);
            }
            let is_beyond =
                |it: &Forecast| step.rank == Rank::Main && step.at + FORECAST_MARGIN > it.end;
            if step.rank == Rank::Action || self.forecast.get().is_some_and(is_beyond) {
                self.forecast.take();
            }
        }
    }

    /// A recovery's steps begin microseconds after their moment. If the step of a later moment comes
    /// first, they're never told, and › mustn't wait for them.
    fn join_overtaken(&mut self, timeline: &Timeline, time: Time, moment: MomentId) {
        let is_overtaken = |step: &Step| {
            let is_delayed = timeline.moment(step.moment).is_some_and(|it| it.at < step.at);
            is_delayed && step.moment < moment && step.at >= time
        };
        for at in self.heads.iter().rev() {
            let step = &mut self.recorded[*at];
            if is_overtaken(step) {
                step.rank = Rank::Joined;
            } else if step.rank != Rank::Joined {
                break;
            }
        }
    }

    /// Returns all steps, including those after the playhead.
    pub fn all(&self) -> &[Step] {
        &self.recorded
    }

    pub fn up_to(&self, moment: MomentId) -> &[Step] {
        &self.recorded[..self.recorded.partition_point(|step| step.moment <= moment)]
    }

    pub fn after(&self, moment: MomentId) -> &[Step] {
        &self.recorded[self.up_to(moment).len()..]
    }

    pub fn at(&self, moment: MomentId) -> &[Step] {
        let steps = self.up_to(moment);
        &steps[steps.partition_point(|step| step.moment < moment)..]
    }

    /// Returns the last action up to a moment, and all its recorded consequences. The cluster's
    /// start counts as an action, so this is never empty.
    pub fn of_action(&self, moment: MomentId) -> &[Step] {
        let next = self.actions.partition_point(|at| self.recorded[*at].moment <= moment);
        let end = self.actions.get(next).copied().unwrap_or(self.recorded.len());
        &self.recorded[self.actions[next - 1]..end]
    }

    /// Returns true if a step gets a sentence and time of its own in this picture.
    pub fn tells(&self, step: &Step, zoom: Zoom) -> bool {
        step.is_told(zoom) && !self.muted.has(step, zoom)
    }

    /// Returns the steps that are told up to a moment, the newest first.
    pub fn told_up_to(&self, moment: MomentId, zoom: Zoom) -> impl Iterator<Item = &Step> {
        self.heads_up_to(moment).filter(move |it| self.tells(it, zoom))
    }

    pub fn told_after(&self, moment: MomentId, zoom: Zoom) -> impl Iterator<Item = &Step> {
        self.heads_after(moment).filter(move |it| self.tells(it, zoom))
    }

    fn heads_up_to(&self, moment: MomentId) -> impl Iterator<Item = &Step> {
        let count = self.heads.partition_point(|at| self.recorded[*at].moment <= moment);
        self.heads[..count].iter().rev().map(|at| &self.recorded[*at])
    }

    fn heads_after(&self, moment: MomentId) -> impl Iterator<Item = &Step> {
        let count = self.heads.partition_point(|at| self.recorded[*at].moment <= moment);
        self.heads[count..].iter().map(|at| &self.recorded[*at])
    }

    /// Returns the members that you've asked before a moment, the last one first.
    pub fn asked(&self, before: MomentId) -> impl Iterator<Item = MachineId> {
        let count = self.asks.partition_point(|at| self.recorded[*at].moment < before);
        self.asks[..count].iter().rev().map(|at| self.recorded[*at].member)
    }

    /// Returns the elections that were won before a moment.
    pub fn elections(&self, before: MomentId) -> impl DoubleEndedIterator<Item = &Step> {
        let count = self.elections.partition_point(|at| self.recorded[*at].moment < before);
        self.elections[..count].iter().map(|at| &self.recorded[*at])
    }

    pub fn world_before(&self, timeline: &Timeline, moment: MomentId) -> Rc<World> {
        let mut known = self.before.borrow_mut();
        known.take_if(|(of, _)| *of != moment);
        known.get_or_insert_with(|| (moment, Rc::new(timeline.world_at(moment - 1)))).1.clone()
    }

    /// Keeps the world at the playhead, for the moment that comes next.
    pub fn keep_world(&self, timeline: &Timeline) {
        let kept = (timeline.cursor() + 1, Rc::new(timeline.world().clone()));
        self.before.replace(Some(kept));
    }

    /// Returns the next few steps after the end of the recording.
    pub fn foreseen(&self, timeline: &Timeline) -> &[Step] {
        let steps = &self.forecast.get_or_init(|| self.look_ahead(timeline)).steps;
        &steps[steps.partition_point(|step| step.moment <= timeline.head())..]
    }

    /// Drops a forecast that the recording has used up. Doing so all the time would run a load twice.
    pub fn renew_forecast(&mut self, timeline: &Timeline) {
        if self.forecast.get().is_some_and(|it| it.last_moment <= timeline.head()) {
            self.forecast.take();
        }
    }

    /// Runs a copy of the world on from the end of the recording.
    fn look_ahead(&self, timeline: &Timeline) -> Forecast {
        let mut world = if timeline.in_the_past() {
            timeline.world_at(timeline.head())
        } else {
            timeline.world().clone()
        };
        let (mut reader, mut rounds) = (self.reader.clone(), self.rounds.tail());
        let mut steps = Vec::new();

        let mut quiet_since = timeline.end();
        for _ in 0..FORECAST_MOMENTS {
            let Some(moment) = world.advance(timeline.end() + FORECAST_SPAN) else { break };

            reader.read(timeline, &moment, &mut rounds, &mut steps);

            quiet_since = steps.last().map_or(quiet_since, |step: &Step| step.at.max(quiet_since));
            if moment.at.since(quiet_since) > QUIET_SPAN {
                if is_at_rest(&world) {
                    break;
                }
                quiet_since = moment.at;
            }
        }
        Forecast { steps, end: world.now(), last_moment: reader.next_moment - 1 }
    }
}
