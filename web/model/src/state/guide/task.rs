//! A lesson's task: how many moves it took, its replay, and how earlier releases had it.

use super::lesson_session::LessonSession;
use crate::state::lab::{Excerpt, Lab, pace::Cue, steps::Rank};
use engine::{
    lab::{
        lesson::{Lesson, Step, play},
        script::syntax::parse::parse_for_any,
    },
    sim::{
        Action,
        timeline::{Act, Timeline},
    },
};

/// A replay with many steps hurries through the usual way of its requests.
const MANY_STEPS: usize = 10;
/// With too many left, it would take minutes, so only the actions get their time.
const TOO_MANY_STEPS: usize = 18;

impl LessonSession {
    /// Returns the step's address, such as `07-taken-back.4`.
    pub fn address(&self) -> String {
        format!("{}.{}", self.lesson.name, self.step + 1)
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

        let steps = lab.steps().told_after(start, lab.viewing.opened);
        let mut steps = Vec::from_iter(steps.take_while(|step| step.moment <= end));
        if steps.len() > MANY_STEPS {
            steps.retain(|step| step.rank == Rank::Action || !step.kind.is_routine());
        }
        if steps.len() > TOO_MANY_STEPS {
            steps.retain(|step| step.rank == Rank::Action);
        }

        let mut cues = Vec::from_iter(steps.into_iter().map(Cue::of));
        cues.dedup_by_key(|cue| cue.at);
        cues.insert(0, Cue::of_wait(lab.timeline().now()));
        lab.play_excerpt(Excerpt { cues, end, end_at: None });
    }

    /// Returns the parts of the goal that have a tick. In a replay, each gets it when it comes true.
    pub fn ticks(&self, lab: &Lab) -> Vec<bool> {
        if self.is_replaying(lab) {
            self.parts_that_hold(lab.timeline())
        } else {
            self.answers.reached.clone()
        }
    }

    pub(super) fn parts_that_hold(&self, timeline: &Timeline) -> Vec<bool> {
        let marks = self.step().goal.iter().flat_map(|goal| &goal.marks);
        marks.map(|(clause, _)| clause.holds(timeline, self.answers.since)).collect()
    }

    pub fn is_replaying(&self, lab: &Lab) -> bool {
        lab.excerpt_end().is_some_and(|end| Some(end) == self.answers.reached_at)
    }

    /// Goes to the end of a replay that's still playing. Returns false if there's none.
    pub fn skip_replay(&self, lab: &mut Lab) -> bool {
        let is_replaying = self.is_replaying(lab);
        if is_replaying && let Some(end) = self.answers.reached_at {
            lab.seek(end);
        }
        is_replaying
    }

    /// Returns the task as it was before its commands changed. Its `lab` is all that led to it.
    pub fn earlier_task(&self) -> Option<&Step> {
        let address = self.address();
        self.earlier_tasks.as_ref()?.steps.iter().find(|step| step.made_of.contains(&address))
    }

    /// Lets the earlier task judge a run that follows its start further than today's.
    pub fn recognize_start(&mut self, run: &Timeline) {
        let Some(earlier) = self.earlier_task() else { return };
        let shared = |lesson: &Lesson, step| {
            let start = play::at(lesson, step);
            let pairs = start.acts().iter().zip(run.acts());
            pairs.take_while(|(ours, theirs)| ours.action == theirs.action).count()
        };

        let with_earlier =
            shared(&Lesson { steps: vec![earlier.clone()], ..(*self.lesson).clone() }, 0);
        self.is_earlier_task = with_earlier > 0 && with_earlier > shared(&self.lesson, self.step);
    }
}
