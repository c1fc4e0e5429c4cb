//! The time axis below the picture that answers a question: what happened when, counted from the
//! question.

use crate::{
    explain::rule::Rule,
    present::tools::why::decision_of_clause,
    state::{lab::Lab, lesson::question::Plan},
};
use account::steps::Step;
use engine::{
    base::{MachineId, Time},
    lab::script::Clause,
    sim::{Event, timeline::Timeline},
};

#[derive(PartialEq, Debug)]
pub struct TimeAxis {
    pub span: Time,
    /// Where the playhead is.
    pub now: Time,
    /// What has happened up to there.
    pub events: Vec<(Time, Milestone)>,
}

#[derive(PartialEq, Debug)]
pub enum Milestone {
    Step(Step),
    /// The decision that the right answer's clause names.
    Decision(MachineId, Rule),
    /// The right answer has come true in another way.
    Proven,
}

impl TimeAxis {
    /// Returns `None` if the recording no longer has the result. The clause is that of the right answer.
    pub fn new(lab: &Lab, plan: Plan, clause: &Clause) -> Option<TimeAxis> {
        let timeline = lab.timeline();
        // the first command may come a little after the last moment before it
        let first =
            timeline.moment(plan.start + 1).filter(|it| matches!(it.event, Event::Act { .. }));
        let began = first.or(timeline.moment(plan.start))?.at;
        let elapsed = |moment| Some(timeline.moment(moment)?.at.since(began));
        let span = elapsed(plan.end)?;

        let shown = plan.start + 1..=plan.end.min(timeline.cursor());
        let steps = lab
            .steps()
            .all()
            .iter()
            .filter(|step| step.kind.is_landmark() && shown.contains(&step.moment))
            .take(EVENTS_MAX);
        let mut events: Vec<_> = steps
            .filter_map(|step| Some((elapsed(step.moment)?, Milestone::Step(step.clone()))))
            .collect();

        let decided = elapsed(plan.decisive)?;
        let is_named =
            events.last().is_some_and(|(at, _)| decided.since(*at).us() * CLOSE <= span.us());
        if shown.contains(&plan.decisive) && !is_named {
            events.truncate(EVENTS_MAX - 1);
            events.push((decided, decision(timeline, plan, clause).unwrap_or(Milestone::Proven)));
        }
        Some(TimeAxis { span, now: timeline.now().since(began).min(span), events })
    }
}

/// Returns the decision of a `happened` clause.
fn decision(timeline: &Timeline, plan: Plan, clause: &Clause) -> Option<Milestone> {
    let mut moments = (plan.start..=plan.decisive).rev().filter_map(|id| timeline.moment(id));
    let (member, rule) = moments.find_map(|moment| decision_of_clause(moment, clause))?;
    Some(Milestone::Decision(member, rule))
}

/// Each has a line of its own.
const EVENTS_MAX: usize = 3;
/// Two events that are less than this part of the axis apart look like one.
const CLOSE: u64 = 20;
