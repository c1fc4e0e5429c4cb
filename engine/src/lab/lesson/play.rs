//! Plays a lesson: builds the cluster as it is at a step, at a side figure or at a knob's position.

pub use super::check::{review, untrue};
use super::{Lesson, SideStart, Step, knob::Position, timed::TimedLine};
use crate::{
    base::Text,
    lab::{
        insight::story::Story,
        script::{self, Command, WhatIf},
    },
    sim::{MomentId, timeline::Timeline},
};

/// The most moments that a lesson may record, in all of its clusters together, so that no loop lasts forever. Other work counts
/// too.
pub const MOMENTS_MAX: MomentId = 200_000;
/// The most moments for one position of a knob. The reader is waiting for it.
pub(super) const POSITION_MAX: MomentId = 20_000;
/// A new cluster counts as this many moments.
pub(super) const CLUSTER: MomentId = 500;
/// Commands and clauses may read everything that's recorded. Reading this many moments counts as much as recording one.
pub(super) const LOOKS: MomentId = 16;

/// Returns the cluster at a step: all steps before it are played, and the step's own commands have run.
pub fn at(lesson: &Lesson, step: usize) -> Timeline {
    scene(lesson, step).0
}

/// Returns the cluster at a step, and the moment at which its scene began. Every step with commands of its own begins one.
pub fn scene(lesson: &Lesson, step: usize) -> (Timeline, MomentId) {
    let step = step.min(lesson.steps.len() - 1);
    scene_after(lesson, SideStart::BeforeStep.earlier_steps(lesson, step), &lesson.steps[step])
}

/// Like [`scene`], for any step that follows the `earlier` ones, such as that of a side figure.
pub fn scene_after(lesson: &Lesson, earlier: &[Step], last: &Step) -> (Timeline, MomentId) {
    let mut timeline = Timeline::new(lesson.cluster.clone()).with_room(MOMENTS_MAX);
    let mut began = 0;
    for (at, step) in earlier.iter().chain([last]).enumerate() {
        if !step.lab.is_empty() {
            began = timeline.cursor();
        }
        let is_last = at == earlier.len();
        if is_last {
            // a figure keeps going back and forth from here
            timeline.keep_frame();
        }

        let line_count = if is_last { step.lab.len() } else { usize::MAX };
        for line in step.whole().take(line_count) {
            run(&mut timeline, line);
            // a line may go back, or start another cluster
            began = began.min(timeline.cursor());
        }
    }
    (timeline, began)
}

/// Returns a copy of a knob's cluster, after the commands of a position.
pub fn position(start: &Timeline, position: &Position) -> Timeline {
    let mut timeline = copy(start, POSITION_MAX);
    for line in &position.lab {
        run(&mut timeline, line);
    }
    timeline
}

/// Returns a copy with room for so many more moments.
pub(super) fn copy(start: &Timeline, room: MomentId) -> Timeline {
    start.clone().with_room(start.head() + room)
}

/// Runs a line to its end. Errors are ignored because the lesson may be about them.
pub fn run(timeline: &mut Timeline, line: &str) {
    let _ = tried(timeline, line);
}

/// Runs a line like `run`, and returns an error of the lab itself, such as `crash n7` in a cluster of three.
pub(super) fn tried(timeline: &mut Timeline, line: &str) -> Option<Text> {
    if let Some(timed) = line.strip_prefix('@') {
        let timed = TimedLine::parse(timed).ok()?;
        // a restart, for example, reads the member's whole WAL
        if timed.has_action() {
            look(timeline);
        }
        return Some(text!("`{}` fails: {}", line, timed.run(timeline)?));
    }

    let Ok(Some(command)) = script::parse_in(timeline.world(), line) else { return None };
    // these change nothing, and they take far more work than a lesson has room for
    if timeline.is_full()
        || matches!(
            command,
            Command::WhatIf(WhatIf::Study(_) | WhatIf::Compare(_) | WhatIf::History(_))
        )
    {
        return None;
    }
    if let Command::Cluster(scenario) = command {
        let left = timeline.room_left().saturating_sub(CLUSTER);
        *timeline = Timeline::new(scenario).with_room(left);
        return None;
    }
    let before = timeline.cursor();
    let output = script::run(timeline, &command);
    // after going back, the same moments may be recorded a second time
    timeline.spend(before.saturating_sub(timeline.cursor()));
    look(timeline);
    let own = output.printed.is_none() && !output.ok && output.violations.is_empty();
    own.then(|| text!("`{}` fails: {}", line, output.text))
}

/// Charges for reading what's recorded.
pub(super) fn look(timeline: &mut Timeline) {
    timeline.spend(1 + timeline.cursor() / LOOKS);
}

impl Step {
    /// Returns all commands of this step, also those that a reader may have left out.
    pub fn whole(&self) -> impl Iterator<Item = &String> {
        let then = self.predict.iter().flat_map(|predict| &predict.then);
        let solution = self.goal.iter().flat_map(|goal| &goal.solution);
        self.lab.iter().chain(then).chain(solution)
    }

    /// Returns the story and its step that the map shows, before the question or after it.
    pub fn story(&self, timeline: &Timeline, is_after: bool) -> Option<(Story, usize)> {
        let name = self.story_steps[usize::from(is_after)].as_ref()?;
        Story::with_step(timeline, name, self.story_member)
    }
}
