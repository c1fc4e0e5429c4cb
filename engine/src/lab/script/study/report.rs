//! What a study has found, as values and as text.

use super::{Point, Question, Study};
use crate::base::stable_sort::Order;
use crate::{
    base::{Text, Time, ToText},
    lab::{
        insight::difference::is_milestone,
        script::{commands::state_output::table, run::by_member, syntax::print},
    },
    sim::{Trace, timeline::Timeline},
};

/// Two neighbouring points between which the odds change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Jump<'a> {
    pub before: &'a Point,
    pub after: &'a Point,
}

/// What happened in the moment at which the odds jump.
#[derive(Clone, PartialEq, Debug)]
pub enum TurningPoint {
    /// The line of one of your actions.
    Action(String),
    Decision(Trace),
}

/// One bar of a histogram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bar {
    /// How long its runs took: at least the first time, and less than the second. `None` if they never got there.
    pub took: Option<(Time, Time)>,
    pub seeds: Vec<u64>,
}

impl Point {
    /// Returns the seeds in whose runs the clause held, or the others.
    pub fn seeds(&self, held: bool) -> Vec<u64> {
        self.results.iter().filter(|(_, at)| at.is_some() == held).map(|(seed, _)| *seed).collect()
    }

    /// Returns the share of the runs in which the clause held. Only all of them are 100%, and only none are 0%.
    pub fn percent(&self) -> u64 {
        match (self.seeds(true).len() as u64, self.results.len() as u64) {
            (0, _) => 0,
            (held, all) if held == all => 100,
            (held, all) => ((200 * held + all) / (2 * all)).clamp(1, 99),
        }
    }

    /// Returns how long it took until the clause held, the shortest time first.
    pub fn times(&self) -> Vec<Time> {
        let mut times: Vec<Time> =
            self.results.iter().filter_map(|(_, at)| Some(at.as_ref()?.since(self.at))).collect();
        times.order();
        times
    }

    /// Returns the histogram of those times. Its bars have a round width.
    pub fn bars(&self) -> Vec<Bar> {
        let (times, mut bars) = (self.times(), Vec::new());
        if let Some((shortest, longest)) = times.first().zip(times.last()) {
            let mut widths =
                (3..13).flat_map(|power| [1, 2, 5].map(|digit| digit * 10u64.pow(power)));
            let width = widths
                .find(|width| longest.us() / width - shortest.us() / width < BARS_MAX)
                .unwrap_or(u64::MAX);
            for number in shortest.us() / width..=longest.us() / width {
                let within = self.results.iter().filter(|(_, at)| {
                    at.is_some_and(|at| at.since(self.at).us() / width == number)
                });
                let took = Some((Time(number * width), Time((number + 1) * width)));
                bars.push(Bar { took, seeds: within.map(|(seed, _)| *seed).collect() });
            }
        }
        bars.extend(
            Some(Bar { took: None, seeds: self.seeds(false) }).filter(|bar| !bar.seeds.is_empty()),
        );
        bars
    }
}

const BARS_MAX: u64 = 12;

impl Study {
    /// Returns the points whose runs have all finished.
    pub fn finished(&self) -> Vec<&Point> {
        self.points.iter().filter(|point| point.results.len() as u64 == self.seeds()).collect()
    }

    /// Returns the place where the odds change most, if they change at all.
    pub fn jump(&self) -> Option<Jump<'_>> {
        let points = self.finished();
        let height = |jump: &Jump| jump.before.percent().abs_diff(jump.after.percent());
        let jumps = points.windows(2).map(|pair| Jump { before: pair[0], after: pair[1] });
        jumps.filter(|jump| height(jump) > 0).max_by_key(height)
    }

    /// Returns a run that leaves yours before the jump and ends the other way: its point and its seed.
    pub fn contrary(&self) -> Option<(&Point, u64)> {
        let (jump, points) = (self.jump()?, self.finished());
        let rises = jump.after.percent() > jump.before.percent();
        let mut earlier =
            points.into_iter().rev().filter(|point| point.moment <= jump.before.moment);
        earlier.find_map(|point| Some((point, *point.seeds(!rises).first()?)))
    }

    /// Returns what happened at the jump, if the timeline is still on that branch.
    pub fn turning_point(&self, timeline: &Timeline) -> Option<TurningPoint> {
        let id = self.jump()?.after.moment;
        if let Some(act) = self.acts.iter().find(|act| act.moment == id) {
            return Some(TurningPoint::Action(print::readable(&act.action)));
        }
        let traces = &timeline.moment(id).filter(|_| timeline.branch() == self.branch)?.traces;
        let trace = traces.iter().find(|trace| is_milestone(trace)).or(traces.first())?;
        Some(TurningPoint::Decision(trace.clone()))
    }

    /// Returns the answer for the terminal.
    pub fn report(&self, timeline: &Timeline) -> Text {
        match (&self.question, self.points.first()) {
            (Question::Odds { is_until: true, span, .. }, Some(point)) => histogram(point, *span),
            (Question::Odds { span, clause, .. }, Some(point)) => {
                let (held, all) = (point.seeds(true).len(), point.results.len());
                let percent = point.percent();
                text!(
                    "{}% ({} of {} {seed|seeds}) end with {}, after {}",
                    percent,
                    held,
                    all,
                    clause,
                    span
                )
            }
            (Question::Decided { .. }, Some(first)) => self.curve(first, timeline),
            _ => self.failures(),
        }
    }

    fn curve(&self, first: &Point, timeline: &Timeline) -> Text {
        let Some(Jump { before, after }) = self.jump() else {
            return text!("the odds stay at {}% from moment {} on", first.percent(), first.moment);
        };
        let decision = self.turning_point(timeline).map(|it| match it {
            TurningPoint::Action(line) => text!("that's the command {}", line),
            TurningPoint::Decision(trace) => by_member(&trace),
        });
        let summary = text!(
            "decided at moment {} ({}): the odds go from {}% to {}%",
            after.moment,
            after.at,
            before.percent(),
            after.percent()
        );
        let row = |point: &&Point| {
            vec![
                point.moment.to_text(),
                point.at.to_text(),
                format!("{}%", point.percent()).into(),
                bar(point.percent(), 100),
            ]
        };
        let table = table(texts!["moment", "time", "odds"], self.finished().iter().map(row));
        Text::join([summary].into_iter().chain(decision).chain([table]).collect(), "\n")
    }

    fn failures(&self) -> Text {
        let Some(failure) = &self.smallest else {
            return text!("none of {} {run|runs} broke a promise", self.seeds());
        };
        let (members, actions, time) = failure.size();
        let summary = text!(
            "{} of {} {run|runs} broke a promise. The smallest one: members: {}, actions: \
             {}, time: {}",
            self.failed.len(),
            self.seeds(),
            members,
            actions,
            time
        );
        let hint = text!("# to open it, paste these lines into the page");
        Text::join(vec![summary, failure.violation.to_text(), hint, failure.text().into()], "\n")
    }
}

fn histogram(point: &Point, span: Time) -> Text {
    let (times, bars) = (point.times(), point.bars());
    let Some(longest) = times.last() else {
        return text!(
            "it didn't happen within {}, with any of {} {seed|seeds}",
            span,
            point.results.len()
        );
    };
    let most = bars.iter().map(|bar| bar.seeds.len()).max().unwrap_or(1);
    let row = |Bar { took, seeds }: &Bar| {
        let took =
            took.map_or(text!("not within {}", span), |(from, to)| format!("{from}..{to}").into());
        vec![took, seeds.len().to_text(), bar(seeds.len() as u64, most as u64)]
    };
    let summary =
        text!("shortest {}, median {}, longest {}", times[0], times[times.len() / 2], longest);
    summary + "\n" + Text::table(bars.iter().map(row).collect())
}

fn bar(part: u64, whole: u64) -> Text {
    "#".repeat((part * BAR_WIDTH).div_ceil(whole) as usize).into()
}

const BAR_WIDTH: u64 = 16;
