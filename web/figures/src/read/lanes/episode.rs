//! The part of a run that one picture is about: a request up to its answer, or a fault up to the
//! end of its repair. Its axis comes from its steps, including the foreseen ones, so it stands still
//! while the arrows are drawn.

use super::{LanesChoice, Recording, Scope};
use crate::scene::{TimeScale, Window};

use account::steps::{Rank, Step, StepKind, rounds::Reason};
use engine::{
    base::Time,
    etcd::server::{RangeRequest, Request},
    lab::insight::{
        path::begun_at,
        spans::{MemberState, Spans},
    },
    sim::{Action, MomentId, timeline::Act},
};

/// Of more steps, only the last ones are read, and no time is folded.
const MAX_STEPS: usize = 400;
/// More reads wouldn't leave room for their words.
const MAX_COMPARED_READS: usize = 3;
/// These lengths are in hops, which is the longest time that a message between members takes.
const SAMPLE_HOPS: u64 = 6;
const SAMPLE_INTERVAL_HOPS: u64 = 10;
const EVENT_HOPS: u64 = 3;
const MIN_FOLD_HOPS: u64 = 3;
/// A request's waits are what its picture is about, so they keep their length for longer.
const MIN_REQUEST_FOLD_HOPS: u64 = 20;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EpisodeKind {
    Request,
    /// Reads of the same keys, one after the other, that are each served in another way.
    Reads,
    /// It has no steps, so one of its requests after the other stands for it.
    Load,
    /// A fault, any other command, or the start of the cluster.
    Event,
    WholeRun,
}

pub struct Episode<'a> {
    pub kind: EpisodeKind,
    /// It leads to this episode wherever the playhead is.
    pub scope: Scope,
    pub first: &'a Step,
    /// Those that the lanes show.
    pub steps: Vec<&'a Step>,
    pub window: Window,
    pub hop: Time,
    can_fold: bool,
}

impl<'a> Episode<'a> {
    pub fn new(run: Recording<'a>, scope: Scope) -> Episode<'a> {
        let (timeline, all) = (run.timeline, run.steps());
        let moment = match scope {
            Scope::Latest => timeline.cursor(),
            Scope::Action(moment) => moment,
            Scope::WholeRun => 0,
        };
        let action = &all.of_action(moment)[0];
        let (kind, first, last) = if scope == Scope::WholeRun {
            (EpisodeKind::WholeRun, 0, None)
        } else {
            extent(run, action)
        };
        let first = &all.of_action(first)[0];

        let hop = timeline.scenario().timings.latency.1.max(Time::from_ms(1));
        let mut steps = steps_between(run, kind, first.moment, last, hop);
        let is_whole = steps.first() == Some(&first);
        steps.retain(|step| half_hops(step).is_some());
        drop_ignored_campaigns(&mut steps, action.moment);

        let end = steps.iter().filter_map(|step| busy_time(step, hop)).map(|it| it.to).max();
        let mut window = Window { from: first.at, to: end.unwrap_or_default().max(first.at + hop) };
        if kind == EpisodeKind::WholeRun {
            window.to = window.to.max(timeline.end());
        } else if kind == EpisodeKind::Load {
            let from = sample_of_load(run, first, hop).unwrap_or(first.at);
            window = Window { from, to: from + Time(hop.us() * SAMPLE_HOPS) };
        } else if kind != EpisodeKind::Event
            && let Some(answer) =
                steps.last().filter(|it| matches!(it.kind, StepKind::Answered { .. }))
        {
            window.to = answer.at + Time(1);
        }

        let scope = if scope == Scope::Latest { Scope::Action(action.moment) } else { scope };
        Episode {
            kind,
            scope,
            first,
            steps,
            window,
            hop,
            can_fold: is_whole && kind != EpisodeKind::Load,
        }
    }

    pub fn is_about_requests(&self) -> bool {
        matches!(self.kind, EpisodeKind::Request | EpisodeKind::Reads | EpisodeKind::Load)
    }

    pub fn scale(&self, choice: &LanesChoice) -> TimeScale {
        let window = choice.zoom.unwrap_or(self.window);

        // among all messages, no time is quiet
        if choice.shows_others || !self.can_fold {
            return TimeScale { window, folds: Vec::new() };
        }

        let is_calm =
            self.kind == EpisodeKind::Request && !self.steps.iter().any(|it| it.kind.is_unrest());
        let hops = if is_calm { MIN_REQUEST_FOLD_HOPS } else { MIN_FOLD_HOPS };
        // the end of a cut sends no message
        let busy = self
            .steps
            .iter()
            .filter(|it| it.kind != StepKind::Reconnected || self.steps.last() == Some(it))
            .filter_map(|step| busy_time(step, self.hop));
        TimeScale::new(window, busy.collect(), Time(self.hop.us() * hops))
    }
}

/// Returns the recorded steps, and the foreseen ones if the episode hasn't ended.
fn steps_between(
    run: Recording<'_>,
    kind: EpisodeKind,
    first: MomentId,
    last: Option<MomentId>,
    hop: Time,
) -> Vec<&Step> {
    let (all, end) = (run.steps(), last.unwrap_or(run.timeline.head()));
    let recorded = all.up_to(end);
    let start = recorded
        .partition_point(|it| it.moment < first)
        .max(recorded.len().saturating_sub(MAX_STEPS));
    let mut steps = Vec::from_iter(&recorded[start..]);
    if kind == EpisodeKind::Load {
        return steps;
    }

    // a timeout may still be prevented
    let is_to_come = |it: &&Step| !it.kind.is_loss() && it.rank != Rank::Action;
    let mut later =
        all.after(end).iter().chain(run.playhead.nearby.foreseen()).take_while(is_to_come);
    if last.is_none() {
        for step in later.by_ref() {
            steps.push(step);
            if kind != EpisodeKind::Event && matches!(step.kind, StepKind::Answered { .. }) {
                break;
            }
        }
    }

    // a watcher may get its event after the writer has its answer
    let deadline = steps[steps.len() - 1].at + Time(hop.us() * EVENT_HOPS);
    steps.extend(
        later
            .take_while(|it| it.at <= deadline)
            .filter(|it| matches!(it.kind, StepKind::Received { .. })),
    );
    steps
}

/// Returns when the request was sent that stands for a load: the first of its latest interval.
fn sample_of_load(run: Recording, load: &Step, hop: Time) -> Option<Time> {
    let (timeline, all) = (run.timeline, run.spans.requests());
    let sent = all[..all.partition_point(|it| it.moment <= timeline.cursor())].iter().rev();
    let mut own = sent
        .take_while(|it| it.moment > load.moment)
        .filter(|it| timeline.acts()[it.act as usize].moment == load.moment)
        .peekable();
    let interval = |at: Time| at.since(load.at).us() / (hop.us() * SAMPLE_INTERVAL_HOPS);
    let latest = interval(own.peek()?.from);
    Some(own.take_while(|it| interval(it.from) == latest).last()?.from)
}

/// Returns the kind of an action's episode, its first moment, and its last one if that's known.
fn extent(run: Recording, step: &Step) -> (EpisodeKind, MomentId, Option<MomentId>) {
    let acts = run.timeline.acts();
    let before_act_after =
        |at: Time| Some(acts.get(acts.partition_point(|it| it.at <= at))?.moment - 1);
    let so_far = &acts[..acts.partition_point(|it| it.moment <= step.moment)];
    let Some((act, earlier)) = so_far.split_last() else {
        return (EpisodeKind::Event, 0, before_act_after(step.at));
    };

    let requests = run.spans.requests();
    let sent = requests.get(requests.partition_point(|it| it.moment < act.moment));
    let end = sent.and_then(|it| it.end).map(|it| it.moment);
    if let Action::Load { .. } = act.action {
        return (EpisodeKind::Load, act.moment, Some(act.moment));
    }
    if begun_at(run.timeline, act.moment).is_some() {
        return match first_compared_read(so_far) {
            Some(first) => (EpisodeKind::Reads, first, end),
            None => (EpisodeKind::Request, act.moment, end),
        };
    }

    let Some((begin, repaired)) = outage(run.spans, step) else {
        return (EpisodeKind::Event, act.moment, before_act_after(act.at));
    };
    // a repair that only lets a request finish belongs to that request
    let waiting = earlier.last().filter(|it| it.moment > begin && it.action.request().is_some());
    if let Some(waiting) = waiting {
        let request = extent(run, &run.steps().of_action(waiting.moment)[0]);
        let has_election =
            run.steps().elections(act.moment).next_back().is_some_and(|it| it.moment > begin);
        if request.0 == EpisodeKind::Request
            && request.2.is_none_or(|end| end > act.moment)
            && !has_election
        {
            return request;
        }
    }
    (EpisodeKind::Event, begin, repaired.and_then(before_act_after))
}

/// Returns where a row of reads begins that ends with the last action, if no two of them are served alike.
fn first_compared_read(acts: &[Act]) -> Option<MomentId> {
    let (last, earlier) = acts.split_last()?;
    let Request::Range(read) = last.action.request()? else { return None };

    // A serializable read has no mode. Going back, each `reads` leads to another mode.
    let mut mode = 0;
    let mut ways = vec![(!read.serializable).then_some(mode)];
    let mut first = None;
    for act in earlier.iter().rev() {
        if let Action::Reads { .. } = act.action {
            mode += 1;
            continue;
        }
        let Some(Request::Range(other)) = act.action.request() else { break };
        let way = (!other.serializable).then_some(mode);
        let is_same = *read == RangeRequest { serializable: read.serializable, ..other.clone() };
        if !is_same || ways.contains(&way) || ways.len() == MAX_COMPARED_READS {
            break;
        }
        ways.push(way);
        first = Some(act.moment);
    }
    first
}

/// Returns the fault that an action begins or ends: its first moment, and the time of its repair.
fn outage(spans: &Spans, action: &Step) -> Option<(MomentId, Option<Time>)> {
    let faults = spans.faults().found();
    // a cut in both directions is two actions
    let begun = faults
        .iter()
        .find(|it| (it.moment..=it.moment + MomentId::from(it.both)).contains(&action.moment));
    let is_repair = matches!(action.kind, StepKind::Reconnected | StepKind::Command(_));
    if let Some(fault) =
        begun.or_else(|| faults.iter().find(|it| is_repair && it.to == Some(action.at)))
    {
        return Some((fault.moment, fault.to));
    }

    let changes = spans.members().get(&action.member)?;
    let crash = changes
        .iter()
        .rposition(|it| it.moment <= action.moment && it.state == MemberState::Crashed)?;
    matches!(action.kind, StepKind::Crashed | StepKind::Restarted)
        .then(|| (changes[crash].moment, changes.get(crash + 1).map(|it| it.at)))
}

/// Once an election is won, the pre-votes that were neither won nor refused count as quiet time.
/// Those since `action` stay, because the headline tells them.
fn drop_ignored_campaigns(steps: &mut Vec<&Step>, action: MomentId) {
    if !steps.iter().any(|it| matches!(it.kind, StepKind::Elected { .. })) {
        return;
    }

    steps.retain(|it| {
        it.moment >= action
            || !matches!(it.kind, StepKind::Refused { vote, .. } if vote.reason == Reason::VoteLease)
    });
    let candidate = |step: &&Step| {
        if let StepKind::Refused { candidate, .. } = step.kind {
            return Some(candidate);
        }
        matches!(step.kind, StepKind::Candidate { .. }).then_some(step.member)
    };
    let answered = Vec::from_iter(steps.iter().filter_map(candidate));
    steps.retain(|it| {
        it.moment >= action || it.kind != StepKind::PreVote || answered.contains(&it.member)
    });
}

fn busy_time(step: &Step, hop: Time) -> Option<Window> {
    let [before, after] = half_hops(step)?.map(|halves| Time(hop.us() * halves / 2));
    Some(Window { from: step.at.since(before), to: step.at + after })
}

/// Returns how long a step's messages travel before and after it, if the lanes show that step.
#[expect(clippy::wildcard_enum_match_arm, reason = "most steps are the arrival of one message")]
fn half_hops(step: &Step) -> Option<[u64; 2]> {
    use StepKind::*;
    Some(match step.kind {
        HeartbeatLost
        | Silence { .. }
        | Supported
        | Unelected { .. }
        | Flushed { .. }
        | PagesCopied
        | MetaSwitched { .. }
        | SegmentCut
        | Follows { .. } => return None,
        Answered { .. } | Failed { .. } => [2, 0],
        Served { .. }
        | ServedLocally
        | Applied { .. }
        | Committed { .. }
        | Synced { .. }
        | Confirmed { .. }
        | Behind { .. } => [3, 0],
        Appended { .. } | Candidate { .. } => [2, 6],
        PreVote | Confirming { .. } => [1, 4],
        Elected { .. } => [3, 3],
        Dropped { .. } | CaughtUp { .. } => [3, 4],
        SteppedDown => [1, 1],
        Reconnected => [1, 0],
        _ if step.rank == Rank::Action => [1, 1],
        _ => [2, 2],
    })
}
