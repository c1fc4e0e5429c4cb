//! A lesson's task: its checkmarks, how many moves it took, its replay, and how earlier releases
//! had it.

use super::session::{LessonSession, Phase};
use crate::state::lab::{Excerpt, Lab, clock::pace::Cue};
use account::steps::Rank;
use engine::{
    base::Time,
    lab::{
        lesson::{Lesson, Step, judge::Judge, play},
        script::{Clause, clause::condition::Condition, syntax::parse::parse_for_any},
    },
    sim::{
        Action, MomentId,
        timeline::{Act, Timeline},
    },
};
use figures::gesture::Verb;
use std::rc::Rc;

/// The most moments that are judged before the browser gets its turn.
const MOMENTS_PER_TURN: MomentId = 10_000;
/// A stricter goal may be reached a little later, such as when an entry is applied and not when
/// it's appended. An answer that was copied in between is still an honest one.
const GRACE: Time = Time::from_ms(2000);

/// A replay with many steps hurries through the usual way of its requests.
const MANY_STEPS: usize = 10;
/// With too many left, it would take minutes, so only the actions get their time.
const TOO_MANY_STEPS: usize = 18;

/// A part of a goal that can't get its tick in this run any more.
#[derive(Clone, PartialEq, Debug)]
pub struct Setback {
    pub part: usize,
    /// The key and the value of a write that had to survive, if that's the cause.
    pub lost_write: Option<(String, String)>,
}

impl LessonSession {
    /// Returns the step's address, such as `07-taken-back.4`.
    pub fn address(&self) -> String {
        format!("{}.{}", self.lesson.name, self.number())
    }

    /// Returns `4` for the fourth step, and `4-2` for its second figure.
    pub fn number(&self) -> String {
        let step = self.step + 1;
        if self.side == 0 { step.to_string() } else { format!("{step}-{}", self.side + 1) }
    }

    /// Returns how many moves the goal took, unless “Show me” has reached it. Letting time pass isn't one.
    pub fn moves(&self, timeline: &Timeline) -> Option<usize> {
        let end = self.answers.reached_at?;
        let acts = timeline.acts();
        let acts = &acts[..acts.partition_point(|act| act.moment <= end)];
        let acts = &acts[acts.partition_point(|act| act.moment <= self.answers.since)..];

        // one gesture changes several links at one instant
        let is_link = |act: &Act| matches!(act.action, Action::Cut { .. } | Action::Mend { .. });
        let moves = acts.chunk_by(|one, next| one.at == next.at && is_link(one) && is_link(next));
        (!self.answers.is_solved).then(|| moves.count())
    }

    /// Returns the moves of our solution, if the task has one.
    pub fn par(&self) -> Option<usize> {
        let solution = &self.step().goal.as_ref()?.solution;
        let commands = solution.iter().filter_map(|line| parse_for_any(line).ok()?);
        Some(commands.filter(|command| command.is_action()).count()).filter(|moves| *moves > 0)
    }

    /// Plays the way to the goal, step by step.
    pub fn replay_task(&self, lab: &mut Lab) {
        let Some(end) = self.answers.reached_at else { return };
        let start = self.answers.since.min(end);
        lab.seek(start);

        let steps = lab.steps().told_after(start, lab.clock.viewing.zoom);
        let mut steps = Vec::from_iter(steps.take_while(|step| step.moment <= end));
        if steps.len() > MANY_STEPS {
            steps.retain(|step| step.rank == Rank::Action || !step.kind.is_routine());
        }
        if steps.len() > TOO_MANY_STEPS {
            steps.retain(|step| step.rank == Rank::Action);
        }

        let mut cues = Vec::from_iter(steps.into_iter().map(Cue::of));
        super::question::keep_in_order(&mut cues);
        cues.insert(0, Cue::of_wait(lab.timeline().now()));
        lab.play_excerpt(Excerpt { cues, end, end_at: None });
    }

    /// Returns the parts of the goal that have a tick. In a replay, each gets it when it comes true.
    pub fn ticks(&self, lab: &Lab) -> Vec<bool> {
        match &self.judge {
            Some(judge) if self.is_replaying(lab) => judge.ticks_at(lab.shown_moment()),
            Some(_) | None => self.answers.reached.clone(),
        }
    }

    /// Returns what has put the goal out of reach, once the picture shows it.
    pub fn setback(&self, lab: &Lab) -> Option<Setback> {
        if self.is_off_task() || self.phase() != Phase::AtTask {
            return None;
        }

        let condition = self.judge.as_ref()?.failure_at(lab.shown_moment())?;
        let lost_write = condition.protected_write().map(|(key, value)| (key.into(), value.into()));
        Some(Setback { part: condition.part(), lost_write })
    }

    /// Returns the kinds of request in the task's solution, the first one first.
    pub fn needed_verbs(&self) -> Vec<Verb> {
        let lines = self.step().goal.iter().flat_map(|goal| &goal.solution);
        let commands = lines.filter_map(|line| parse_for_any(line).ok()?);
        let mut verbs = Vec::new();
        for action in commands.flat_map(|command| command.actions()) {
            let verb = action.request().and_then(Verb::of_request);
            verbs.extend(verb.filter(|verb| !verbs.contains(verb)));
        }
        verbs
    }

    /// Returns the keys and values that the parts without a tick ask for.
    pub fn wanted_writes(&self) -> Vec<(&str, &str)> {
        let Some(goal) = &self.step().goal else { return Vec::new() };
        let mut writes = Vec::new();
        for (part, ((clause, _), has_tick)) in
            goal.marks.iter().zip(&self.answers.reached).enumerate()
        {
            if *has_tick {
                continue;
            }
            if let Clause::Key { key, value: Some(value), .. } = clause {
                writes.push((key.as_str(), value.as_str()));
            }
            let conditions = goal.conditions.iter().filter(|it| it.part() == part);
            writes.extend(conditions.flat_map(Condition::writes));
        }
        writes.dedup();
        writes
    }

    fn new_judge(&self, run: &Timeline) -> Option<Judge> {
        // after a question, the task begins where the question's result ends
        let goal = self.step().goal.as_ref().filter(|_| !self.is_undecided())?;
        Some(Judge::new(goal, run, self.answers.since))
    }

    /// Judges the moments that the picture has shown since the last call.
    pub(super) fn mark_goal(&mut self, lab: &Lab) {
        let (run, shown) = (lab.timeline(), lab.shown_moment());

        // a reached goal stays reached, unless that part of the history was dropped
        self.answers.reached_at.take_if(|at| *at > run.head());
        if self.judge.take_if(|judge| !judge.fits(run, self.answers.since)).is_some() {
            self.answers.reached_at = None;
        }
        if self.answers.reached_at.is_some() {
            return;
        }

        if self.judge.is_none() {
            self.judge = self.new_judge(run).map(Rc::new);
        }
        let Some(judge) = self.judge.as_mut().map(Rc::make_mut) else { return };
        judge.follow(run, shown.min(judge.cursor() + MOMENTS_PER_TURN));

        self.answers.reached_at = judge.reached_at().filter(|at| *at <= run.head());
        self.answers.reached = judge.ticks_at(self.answers.reached_at.unwrap_or(shown));
    }

    /// Returns true while moments that the picture has shown are waiting to be judged.
    pub fn is_judging(&self, lab: &Lab) -> bool {
        let is_behind = |judge: &Rc<Judge>| judge.cursor() < lab.shown_moment();
        !self.is_off_task()
            && self.phase() != Phase::Solved
            && self.judge.as_ref().is_some_and(is_behind)
    }

    /// Lets today's goal judge a win that came with the run. The win keeps its moment, unless the
    /// goal is reached later.
    pub(super) fn review_win(&mut self, run: &Timeline) {
        self.judge = None;
        let Some(claimed) = self.answers.reached_at.take() else { return };
        let Some(mut judge) = self.new_judge(run) else { return };

        // a stranger's link may be very long, and `mark_goal` can judge the rest in turns
        let last = judge.cursor() + play::MOMENTS_MAX;
        judge.follow(run, last);
        if judge.reached_at().is_none() && judge.cursor() < last {
            let mut later = run.clone();
            later.seek(run.head());
            later.advance(run.end() + GRACE);
            judge.follow(&later, last);
        }

        let Some(first) = judge.reached_at() else {
            self.answers.reached.clear();
            return;
        };
        self.answers.reached_at = Some(first.max(claimed).min(run.head()));
        self.answers.reached = judge.ticks_at(first);
        self.judge = Some(Rc::new(judge));
    }

    pub fn is_replaying(&self, lab: &Lab) -> bool {
        lab.clock.excerpt_end().is_some_and(|end| Some(end) == self.answers.reached_at)
    }

    /// Goes to the end of a replay that's still playing. Returns false if there's none.
    pub fn skip_replay(&self, lab: &mut Lab) -> bool {
        let is_replaying = self.is_replaying(lab);
        if is_replaying && let Some(end) = self.answers.reached_at {
            lab.seek(end);
        }
        is_replaying
    }

    /// Returns the task's versions from before its commands changed, with their indexes. The `lab`
    /// of each is all that led to it.
    pub fn earlier_versions(&self) -> impl Iterator<Item = (usize, &Step)> {
        let address = self.address();
        let all = self.earlier_tasks.iter().flat_map(|earlier| &earlier.steps);
        all.enumerate().filter(move |(_, step)| step.made_of.contains(&address))
    }

    /// Takes over a run that was stored or sent with these answers, and judges it again.
    pub fn adopt_run(&mut self, run: &Timeline) {
        self.recognize_start(run);
        if !self.is_off_task() {
            self.review_win(run);
        }
    }

    /// Chooses the version of the task whose start the run follows furthest. Today's wins a tie.
    fn recognize_start(&mut self, run: &Timeline) {
        let shared = |lesson: &Lesson, step| {
            let start = play::at(lesson, step);
            let pairs = start.acts().iter().zip(run.acts());
            pairs.take_while(|(ours, theirs)| ours.action == theirs.action).count()
        };

        let earlier = self.earlier_versions().map(|(at, step)| {
            (shared(&Lesson { steps: vec![step.clone()], ..(*self.lesson).clone() }, 0), at)
        });
        self.earlier_task = match earlier.max() {
            Some((count, at)) if count > 0 && count > shared(&self.lesson, self.step) => Some(at),
            Some(_) | None => None,
        };
    }
}
