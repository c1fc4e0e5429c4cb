//! Explains one moment: what happened, which decisions were made, and the chain of causes that
//! leads back to an action or to the start.

use super::because::Because;
use crate::explain::{
    self, Decision,
    compare::{Compared, Operand, Value},
    rule::Rule,
};
use engine::{
    base::{Index, MachineId, NOWHERE, Name, Names, Time},
    etcd::{
        raft::{self, trace::Log},
        server,
    },
    lab::insight::{
        self, Answer, Question,
        causes::Silence,
        dropped::dropped,
        journal::Setting,
        weight::{is_a_story, weightiest},
        why::waiting::{self, Wait},
    },
    lab::script::Clause,
    sim::{Action, Event, Moment, MomentId, Trace, What, timeline::Timeline},
};
use std::rc::Rc;

/// The Why panel.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct WhyView {
    pub moment: MomentId,
    pub at: Time,
    pub happened: Happened,
    pub decisions: Vec<Decision>,
    /// The member whose decisions `before` and `after` lead to; `NOWHERE` for any member's.
    pub member: MachineId,
    /// The names of the members that the decisions mention.
    pub names: Names,
    /// The chain of causes, from the nearest to the first.
    pub causes: Vec<Cause>,
    /// The nearest moments before and after at which that member decided something.
    pub before: Option<MomentId>,
    pub after: Option<MomentId>,
    /// The questions that can be asked, and the chosen one with its answer. Only filled at the playhead.
    pub questions: Vec<Question>,
    pub asked: Option<(Question, Answer)>,
    /// What hasn't happened yet, and why. Only known at the playhead, because there's no state for
    /// other moments.
    pub waiting: Option<Vec<Wait>>,
    /// The answer to the “why?” behind a headline, if the visitor asked that.
    pub because: Option<Rc<Because>>,
}

/// What happened at a moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Happened {
    pub event: Event,
    /// The action, if the event was one.
    pub action: Option<Action>,
    /// The other member, if the event is about two.
    pub peer: Name,
}

/// One link of the chain of causes.
#[derive(Clone, PartialEq, Debug)]
pub struct Cause {
    pub moment: MomentId,
    pub at: Time,
    pub happened: Happened,
    /// The most important decision at that moment.
    pub decided: Option<Rule>,
    /// Set if the cause is that something stopped happening. It is shown instead of `happened`.
    pub silence: Option<Silence>,
    /// How many steps of the chain are left out before this one.
    pub skipped: usize,
    /// True if the chain ends here, with an action or the start.
    pub origin: bool,
}

impl Happened {
    /// Returns what happened at this moment of a timeline.
    pub fn at(timeline: &Timeline, moment: &Moment) -> Happened {
        let mut happened = Happened { event: moment.event, ..Happened::default() };
        if let Event::Act { action, .. } = moment.event {
            happened.action = timeline.acts().get(action as usize).map(|act| act.action.clone());
        }
        if let Event::Unreachable { peer, .. } | Event::SnapshotStatus { peer, .. } = moment.event {
            happened.peer = timeline.world().name(peer);
        }
        happened
    }
}

impl Default for Happened {
    fn default() -> Happened {
        Happened { event: Event::Start, action: None, peer: Name::default() }
    }
}

/// Returns the nearest moments before and after `id` at which `member` decided something. `NOWHERE`
/// stands for any member.
pub fn around(
    timeline: &Timeline,
    id: MomentId,
    member: MachineId,
) -> (Option<MomentId>, Option<MomentId>) {
    let decided = |moment: &Moment| {
        let mut own =
            moment.traces.iter().filter(|trace| member == NOWHERE || trace.member == member);
        own.any(is_a_story)
    };
    let near = timeline.moments();
    let (start, here) = ((id as usize).saturating_sub(SEARCH), id as usize);
    let before = near[start..here].iter().rposition(decided).map(|at| (start + at) as u32);
    let mut later = near[here + 1..].iter().take(SEARCH);
    let after = later.position(decided).map(|at| (here + 1 + at) as u32);
    (before, after)
}

/// Returns the moment to explain. That's the playhead's if it is an action or has a decision worth
/// telling, or else the last event's. Ticks and heartbeats don't answer "why did this happen?".
pub fn explained(timeline: &Timeline, event: Option<MomentId>) -> MomentId {
    let here = timeline.cursor();
    let has_explanation = timeline.moment(here).is_some_and(|moment| {
        matches!(moment.event, Event::Act { .. })
            || weightiest(&moment.traces).is_some_and(is_a_story)
    });
    if has_explanation { here } else { event.unwrap_or(here) }
}

/// Returns every decision of a moment: its rule, and the line that the terminal prints for it.
pub fn decision_lines(moment: &Moment) -> Vec<(Rule, String)> {
    moment.traces.iter().map(|trace| (explain::rule(trace), trace.to_string())).collect()
}

/// Explains the first decision of a moment whose name `is_it` accepts.
pub fn named_decision(
    timeline: &Timeline,
    id: MomentId,
    is_it: impl Fn(&str) -> bool,
) -> Option<Decision> {
    let trace = timeline.moment(id)?.traces.iter().find(|trace| is_it(trace.what.variant()))?;
    Some(explain::explain(&Setting::new(timeline.world()), id, trace))
}

/// Returns the member and the rule of the decision in a moment that a `happened` clause names.
pub fn decision_of_clause(moment: &Moment, clause: &Clause) -> Option<(MachineId, Rule)> {
    let trace = moment.traces.iter().find(|trace| Clause::like(trace) == *clause)?;
    Some((trace.member, explain::rule(trace)))
}

impl WhyView {
    /// Explains a moment. `member` is the selected member, or `NOWHERE` if there is none.
    pub fn new(timeline: &Timeline, id: MomentId, member: MachineId) -> WhyView {
        let Some(moment) = timeline.moment(id) else { return WhyView::default() };
        let (before, after) = around(timeline, id, member);
        WhyView {
            moment: id,
            at: moment.at,
            happened: Happened::at(timeline, moment),
            decisions: decisions(timeline, id, &moment.traces),
            member,
            names: timeline.world().names(),
            causes: causes(timeline, id),
            before,
            after,
            questions: Vec::new(),
            asked: None,
            because: None,
            waiting: (id == timeline.cursor()).then(|| waiting::all(timeline.world())),
        }
    }

    /// Answers a question. If it can't be asked any more, answers the most pressing one instead.
    pub fn ask(&mut self, timeline: &Timeline, question: Option<&Question>) {
        let (world, here) = (timeline.world(), timeline.cursor() as usize);
        self.questions = insight::questions(world);
        let near = &timeline.moments()[here.saturating_sub(SEARCH)..=here];
        self.questions.extend(insight::txn::question(near));
        let asked = question.filter(|question| self.questions.contains(question));
        let asked = asked.or(self.questions.first()).cloned();
        self.asked = asked.map(|question| {
            let answer = insight::answer(world, &question);
            (question, answer)
        });
    }
}

/// Returns the decisions of one moment. If they differ only in the member that they're about (a
/// leader sends to each peer), they're joined into one.
fn decisions(timeline: &Timeline, id: MomentId, traces: &[Trace]) -> Vec<Decision> {
    let setting = Setting::new(timeline.world());
    let mut all: Vec<Decision> = Vec::new();
    // the most important decision comes first
    let first = weightiest(traces);
    let rest = traces.iter().filter(|trace| first.is_none_or(|first| !std::ptr::eq(*trace, first)));
    for trace in first.into_iter().chain(rest) {
        let mut decision = explain::explain(&setting, id, trace);
        if decision.rule == Rule::Of("ElectionTimeout") && id == timeline.cursor() {
            decision.compared.push(others_drew(timeline, trace.member));
        }
        if let What::Server(server::Trace::Raft(raft::Trace::Log(Log::ConflictFound {
            index,
            ..
        }))) = trace.what
        {
            decision.compared.extend(given_up(timeline, id, trace.member, index));
        }
        let alike = all.iter_mut().find(|other| explain::alike::is(other, &decision));
        match alike {
            Some(other) => explain::alike::join(other, decision),
            None => all.push(decision),
        }
    }
    all
}

/// Explains why this member's election timer ran out first: lists the election timeouts of the others.
fn others_drew(timeline: &Timeline, member: MachineId) -> Compared {
    let others = timeline.world().machines().filter(|machine| machine.id != member);
    let drawn = others.filter_map(|machine| {
        let raft = &machine.server.as_ref()?.raft().raft;
        Some((raft.id, raft.randomized_election_timeout.to_string()))
    });
    Compared { name: Operand::OthersDrew, value: Value::Each(drawn.collect()), with: None }
}

/// Lists the entries that a log conflict removes, and what their clients were told.
fn given_up(timeline: &Timeline, id: MomentId, member: MachineId, from: Index) -> Vec<Compared> {
    let alone = |name, value| Compared { name, value, with: None };
    let (shown, all) = dropped(timeline, id, member, from, DROPPED);
    let more = all - shown.len();
    let mut rows = Vec::new();
    for gone in shown {
        rows.push(alone(Operand::DroppedHere, Value::Entry(gone.entry)));
        let outcome = gone.client.map(|client| Value::Outcome(client, gone.told));
        rows.extend(outcome.map(|outcome| alone(Operand::ToldOfIt, outcome)));
    }
    if more > 0 {
        rows.push(alone(Operand::DroppedMore, Value::Plain(more.to_string())));
    }
    rows
}

fn causes(timeline: &Timeline, id: MomentId) -> Vec<Cause> {
    let chain = insight::causes::causes(timeline, id);
    let Some((origin, between)) = chain.split_last() else { return Vec::new() };
    let link = |cause: &insight::causes::Cause, moment: &Moment, skipped, origin| Cause {
        moment: cause.moment,
        at: moment.at,
        happened: Happened::at(timeline, moment),
        // an action explains itself, so it needs no decision
        decided: weightiest(&moment.traces)
            .filter(|_| !matches!(moment.event, Event::Act { .. }))
            .map(explain::rule),
        silence: cause.silence,
        skipped,
        origin,
    };
    let mut links: Vec<Cause> = Vec::new();
    let mut skipped = 0;
    let mut ticking = None;
    for cause in between {
        let Some(moment) = timeline.moment(cause.moment) else { continue };
        // each tick of a clock is caused by the tick before it, so repeated ticks are left out
        let tick = if let Event::Tick { member } = moment.event { Some(member) } else { None };
        let repeated = tick.is_some() && tick == ticking;
        ticking = tick;
        if repeated || links.len() >= CAUSES {
            skipped += 1;
            continue;
        }
        links.push(link(cause, moment, skipped, false));
        skipped = 0;
    }
    let first = timeline.moment(origin.moment).map(|moment| link(origin, moment, skipped, true));
    links.extend(first);
    links
}

/// How many removed entries are listed one by one.
const DROPPED: usize = 3;
/// Links of the chain that are shown, not counting its origin.
const CAUSES: usize = 9;
/// How many moments are searched for a decision in each direction.
const SEARCH: usize = 5000;
