//! Studies: questions that take many runs to answer, such as `odds`, `decided` and `soak`.
//!
//! A study hands out its work in small batches, as text. A [`Worker`] answers each one with text,
//! in this thread or in another one. The result doesn't depend on which worker answers a batch, or
//! when.
//!
//! Each run is an ordinary one: your actions up to a moment, `reseed`, and then your later actions
//! at their recorded times. So you can open any of them as a branch.
//!
//! # Adding a question about many runs
//!
//! Add the study here, its syntax to `lab/script/syntax/what_if.rs`, and its result to
//! `web/model/src/present/tools/odds.rs`. Then search for `"decided"`, which finds the lists of
//! commands for the help, the completion and the shell.

pub mod soak;
pub(crate) mod twin;

mod hunt;
mod replay;
mod report;
mod shrink;
mod worker;

use super::{
    Clause, Command, member_action,
    share::{Shared, to_text},
};
use crate::{
    base::{Text, Time, ToText, stable_sort::Order},
    etcd::server::Rule,
    sim::{
        Action, MomentId, World,
        timeline::{Act, Timeline},
    },
};
pub use hunt::Plan;
pub use report::{Bar, Jump, TurningPoint};
pub use shrink::Failure;
use std::ops::Range;
pub use worker::Worker;

/// What a study finds out.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Question {
    /// In how many runs from the playhead on does the clause hold after `span`? With `is_until`: how long until it holds?
    Odds { seeds: u64, span: Time, first: Option<Box<Command>>, is_until: bool, clause: Clause },
    /// From which moment on was it clear whether the clause holds, `span` after the playhead?
    Decided { seeds: u64, from: Option<MomentId>, span: Time, clause: Clause },
    /// What's the smallest run that breaks a promise while this rule is off?
    Soak { runs: u64, rule: Option<Rule> },
}

/// The runs that begin at one moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Point {
    pub moment: MomentId,
    pub at: Time,
    /// The seeds of the finished runs, in order, each with the time at which the clause held, if it did.
    pub results: Vec<(u64, Option<Time>)>,
}

/// A piece of work.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Batch {
    /// The moment and the time at which the runs begin. A soak has none, and its runs begin at the start.
    moment: MomentId,
    at: Time,
    seeds: Range<u64>,
    /// The run of this soak is known to fail, and has to be shrunk.
    shrinks: bool,
}

/// A question, and as much of its answer as is known.
#[derive(Clone, Debug)]
pub struct Study {
    pub question: Question,
    /// The runs by the moment at which they begin, in order.
    pub points: Vec<Point>,
    /// The seeds of a soak's runs that broke a promise, in order.
    pub failed: Vec<u64>,
    /// The smallest of them.
    pub smallest: Option<Failure>,
    /// The branch that was asked about, its actions, its share text, the time of each moment, and when the runs end.
    branch: usize,
    acts: Vec<Act>,
    story: String,
    times: Vec<Time>,
    end: Time,
    /// The batches that no worker has yet, the next one last.
    todo: Vec<Batch>,
    /// How many batches have been answered, and how many have been planned.
    answered: u64,
    planned: u64,
}

impl Study {
    /// Plans a study of the run at the playhead.
    ///
    /// # Errors
    /// Why the question can't be asked here.
    pub fn new(timeline: &Timeline, question: Question) -> Result<Study, Text> {
        if timeline.has_files() && !matches!(question, Question::Soak { .. }) {
            return Err(text!("this cluster began with your files, so it can't be started again"));
        }
        let (cursor, now, mut acts) = (timeline.cursor(), timeline.now(), timeline.acts().to_vec());
        if let Question::Odds { first: Some(command), .. } = &question {
            acts = with_first(timeline, command)?;
        }
        let head = acts.last().map_or(0, |act| act.moment).max(cursor);
        let (scenario, actions) = (timeline.scenario().clone(), acts.clone());
        let shared = Shared { scenario, actions, cursor, head, times: None, seen: None };
        let mut study = Study {
            question: question.clone(),
            points: Vec::new(),
            failed: Vec::new(),
            smallest: None,
            branch: timeline.branch(),
            acts,
            story: to_text(&shared),
            times: timeline.moments()[..=cursor as usize].iter().map(|moment| moment.at).collect(),
            end: now,
            todo: Vec::new(),
            answered: 0,
            planned: 0,
        };
        match question {
            Question::Odds { span, .. } => {
                study.end = now + span;
                study.add_point(cursor, now);
            }
            Question::Decided { from, span, .. } => {
                study.end = now + span;
                study.add_first_points(from)?;
            }
            Question::Soak { runs, .. } => study.plan(0, Time(0), runs),
        }
        Ok(study)
    }

    /// Spreads points from just before your first action up to the playhead.
    fn add_first_points(&mut self, from: Option<MomentId>) -> Result<(), Text> {
        let last = self.times.len() as MomentId - 1;
        let first_act = self.acts.first().map(|act| act.moment - 1).filter(|moment| *moment < last);
        let first = from.or(first_act).unwrap_or(0);
        if first >= last {
            return Err(text!("nothing has happened since moment {}; let time pass first", first));
        }
        for step in (0..=FIRST_STEPS).rev() {
            let moment = first + (last - first) * step / FIRST_STEPS;
            self.add_point(moment, self.times[moment as usize]);
        }
        Ok(())
    }

    fn add_point(&mut self, moment: MomentId, at: Time) {
        if let Err(place) = self.points.binary_search_by_key(&moment, |point| point.moment) {
            self.points.insert(place, Point { moment, at, results: Vec::new() });
            self.plan(moment, at, self.seeds());
        }
    }

    fn plan(&mut self, moment: MomentId, at: Time, seeds: u64) {
        for first in (0..seeds.div_ceil(BATCH)).rev().map(|number| 1 + number * BATCH) {
            let seeds = first..(first + BATCH).min(seeds + 1);
            self.push(Batch { moment, at, seeds, shrinks: false });
        }
    }

    fn push(&mut self, batch: Batch) {
        self.todo.push(batch);
        self.planned += 1;
    }

    /// How many runs begin at each moment.
    pub fn seeds(&self) -> u64 {
        let (Question::Odds { seeds, .. }
        | Question::Decided { seeds, .. }
        | Question::Soak { runs: seeds, .. }) = self.question;
        seeds
    }

    /// Returns the next batch and its request for a worker. `None` means that the others have to be answered first.
    pub fn next_batch(&mut self) -> Option<(Batch, String)> {
        let batch = self.todo.pop()?;
        let Batch { moment, at, seeds, shrinks } = &batch;
        let since = self.points.first().map_or(0, |point| point.moment);
        let (shrinks, at, end) = (u8::from(*shrinks), at.us(), self.end.us());
        let numbers =
            format!("{shrinks} {since} {moment} {at} {end} {} {}", seeds.start, seeds.end);
        Some((batch, format!("{numbers}\n{}\n{}", self.question, self.story)))
    }

    /// Takes back a batch whose worker is gone.
    pub fn give_back(&mut self, batch: Batch) {
        self.todo.push(batch);
    }

    /// Takes a worker's answer, and plans more work if the results so far call for it.
    pub fn take(&mut self, batch: Batch, answer: &str) {
        let results = batch.seeds.zip(answer.split(' ').map(|word| word.parse().ok().map(Time)));
        if batch.shrinks {
            let both = self.smallest.take().into_iter().chain(Failure::read(answer));
            self.smallest = both.min_by_key(|failure| (failure.size(), failure.scenario.seed));
        } else if let Some(point) =
            self.points.iter_mut().find(|point| point.moment == batch.moment)
        {
            point.results.extend(results);
            point.results.order_by_key(|(seed, _)| *seed);
        } else {
            self.failed.extend(results.filter(|(_, at)| at.is_some()).map(|(seed, _)| seed));
            self.failed.order();
        }
        self.answered += 1;
        if self.is_done() && !batch.shrinks {
            self.look_closer();
        }
    }

    /// Halves the stretch in which the odds change most, or shrinks a soak's first failures.
    fn look_closer(&mut self) {
        for seed in self.failed.clone().into_iter().take(SHRUNK) {
            self.push(Batch { moment: 0, at: Time(0), seeds: seed..seed + 1, shrinks: true });
        }
        if let Some(Jump { before, after }) = self.jump().filter(|_| self.points.len() < POINTS_MAX)
        {
            let middle = before.moment.midpoint(after.moment);
            self.add_point(middle, self.times[middle as usize]);
        }
    }

    /// Returns true until the first batch is handed out.
    pub fn is_new(&self) -> bool {
        self.todo.len() as u64 == self.planned
    }

    pub fn is_done(&self) -> bool {
        self.answered == self.planned
    }

    /// Returns how much of the work is done, in percent. It's an estimate, because a study may find more work.
    pub fn progress(&self) -> u64 {
        let gap = |Jump { before, after }| after.moment - before.moment;
        let halvings = match self.question {
            Question::Decided { .. } => {
                self.jump().map_or(self.times.len() as MomentId / FIRST_STEPS, gap).max(1).ilog2()
            }
            Question::Odds { .. } | Question::Soak { .. } => 0,
        };
        let expected = self.planned + u64::from(halvings) * self.seeds().div_ceil(BATCH);
        if self.is_done() { 100 } else { self.answered * 100 / expected }
    }

    /// Does all the remaining work in this thread.
    pub fn finish(&mut self) {
        let mut worker = Worker::default();
        while let Some((batch, request)) = self.next_batch() {
            self.take(batch, &worker.answer(&request));
        }
    }

    /// Opens one of the runs as a branch, and plays it until the clause holds or the run ends.
    pub fn open(&self, timeline: &mut Timeline, moment: MomentId, seed: u64) {
        let Some(point) = self.points.iter().find(|point| point.moment == moment) else { return };
        let result = point.results.iter().find(|(it, _)| *it == seed);
        let end = result.and_then(|(_, at)| *at).unwrap_or(self.end);
        timeline.switch(self.branch);
        if timeline.branch_off(moment, point.at, Action::Reseed { seed }).is_ok() {
            later(&self.acts, moment, end).for_each(|act| timeline.redo(act));
            timeline.advance(end);
        }
    }

    /// The branch that the question is about.
    pub fn branch(&self) -> usize {
        self.branch
    }
}

/// Returns the actions that a run repeats after it has left a moment. Another `reseed` would give all runs the same luck.
fn later(acts: &[Act], moment: MomentId, end: Time) -> impl Iterator<Item = &Act> {
    acts.iter().filter(move |act| {
        act.moment > moment && act.at <= end && !matches!(act.action, Action::Reseed { .. })
    })
}

/// Returns what a command does in this world.
fn actions_of(world: &World, command: &Command) -> Result<Vec<Action>, Text> {
    if let Command::Member { action, who } = command {
        return member_action::actions(world, *action, *who);
    }
    Ok(command.actions())
}

/// Returns the timeline's actions, with those of a command put in at the playhead.
fn with_first(timeline: &Timeline, command: &Command) -> Result<Vec<Act>, Text> {
    let (cursor, at, mut world) = (timeline.cursor(), timeline.now(), timeline.world().clone());
    let first = actions_of(&world, command)?;
    for action in &first {
        world.act(at, action.clone()).map_err(|error| error.to_text())?;
    }
    let (before, after) =
        timeline.acts().split_at(timeline.acts().partition_point(|act| act.moment <= cursor));
    let after = after.iter().map(|act| (act.at, act.action.clone()));
    let rest = first.into_iter().map(|action| (at, action)).chain(after).zip(cursor + 1..);
    let rest = rest.map(|((at, action), moment)| Act { moment, at, action });
    Ok(before.iter().cloned().chain(rest).collect())
}

/// The runs in one batch. They take a few milliseconds each.
const BATCH: u64 = 10;
/// `decided` first divides the run into this many stretches.
const FIRST_STEPS: MomentId = 8;
const POINTS_MAX: usize = 40;
/// How many of a soak's failures are shrunk.
const SHRUNK: usize = 4;
