//! Plays a run by its steps: which ones get their time, which one is being told, and ‹ and ›.

use super::{
    pace::{self, Cue, Leg, Motion},
    playback::Speed,
};
use crate::state::{
    lab::{
        Lab, memory,
        steps::{OpenedMember, Rank, Step, StepKind},
        survey::{reaches_majority, recent_acts},
    },
    ui::level::Part,
};
use engine::{
    base::{MachineId, Time},
    sim::{Action, MomentId, timeline::Timeline},
};

/// What happens later than this isn't taken for the consequence of an action.
const CONSEQUENCES: Time = Time::from_ms(10_000);
/// Of an action with more steps, only those around the playhead matter to a picture.
const NEARBY_STEPS: usize = 100;
/// How far › looks for a step that it can't foresee.
const SEARCHED_MOMENTS: usize = 5000;
/// The heartbeats of one round end their ways within this time.
const ONE_ROUND: Time = Time::from_ms(12);

/// What the pace depends on besides the run.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Viewing {
    /// The member whose finer steps are told.
    pub opened: Option<OpenedMember>,
    pub is_presented: bool,
    pub has_terminal: bool,
    /// The visitor is at a task, in a menu, dragging or typing, so time mustn't hurry.
    pub is_occupied: bool,
}

#[derive(Default)]
pub(crate) struct Stepping {
    /// The moment of the step that the headline tells.
    pub told: Option<MomentId>,
    /// The last action was one of several that were typed or pasted together.
    pub is_batch: bool,
    /// A script or `run` has gone past the steps up to this moment.
    pub skipped: MomentId,
    /// Whether the request at this moment passes at the usual speed.
    quick: Option<(MomentId, bool)>,
    /// The steps that the visitor has watched, each with the command of its request.
    pub watched: Vec<(&'static str, StepKind)>,
    pub excerpt: Option<Excerpt>,
    /// A wait that the visitor has asked for, and the moment at which it began.
    hurry: Option<(Leg, MomentId)>,
    /// When time holds after a leader was cut off by hand, and that leader.
    pub hold: Option<(Time, MachineId)>,
}

impl Stepping {
    /// Forgets everything that names a moment or a time, because another branch has others there.
    pub fn leave_branch(&mut self) {
        *self = Stepping {
            watched: std::mem::take(&mut self.watched),
            is_batch: self.is_batch,
            ..Stepping::default()
        };
    }
}

/// A part of the recording that a lesson plays, whatever the chosen speed is.
pub struct Excerpt {
    /// In the order of time. Whatever happens between them is only a wait.
    pub cues: Vec<Cue>,
    pub end: MomentId,
    /// Time goes on after that moment until then, because a message is on its way.
    pub end_at: Option<Time>,
}

impl Excerpt {
    pub(crate) fn is_over(&self, timeline: &Timeline) -> bool {
        (timeline.cursor(), Some(timeline.now())) >= (self.end, self.end_at)
    }
}

impl Lab {
    /// Returns the step that the headline tells: it's being played, or the visitor has gone to it.
    pub fn told_step(&self) -> Option<&Step> {
        let step = self.current_step();
        (self.stepping.told == Some(step.moment)).then_some(step)
    }

    /// Returns the step that the playhead is in.
    pub fn current_step(&self) -> &Step {
        let mut past = self.steps.told_up_to(self.timeline.cursor(), self.viewing.opened);
        past.next().unwrap_or(&self.steps.all()[0])
    }

    /// Returns the recorded steps of the action at the playhead, or of many, those nearby.
    pub fn action_steps(&self) -> &[Step] {
        let steps = self.steps.of_action(self.timeline.cursor());
        let here = steps.partition_point(|step| step.moment <= self.timeline.cursor());
        &steps[here.saturating_sub(NEARBY_STEPS)..steps.len().min(here + NEARBY_STEPS)]
    }

    /// Returns that action's steps that are still to be recorded, as far as they can be known.
    pub fn foreseen_steps(&self) -> &[Step] {
        let is_last =
            self.timeline.acts().last().is_none_or(|it| it.moment <= self.timeline.cursor());
        if is_last && !self.is_streaming() && memory::can_run_twice(self.timeline.world()) {
            self.steps.foreseen(&self.timeline)
        } else {
            &[]
        }
    }

    /// Returns true if the next action comes by itself, from pasted lines or from a live cluster.
    fn is_streaming(&self) -> bool {
        self.is_live() || self.pending.has_commands()
    }

    fn next_step(&self) -> Option<&Step> {
        let is_told = |step: &&Step| step.is_told(self.viewing.opened);
        let recorded = self.steps.told_after(self.timeline.cursor(), self.viewing.opened).next();
        recorded.or_else(|| self.foreseen_steps().iter().find(is_told))
    }

    /// Decides how time passes from the playhead on, and which step the headline shows.
    pub(crate) fn plan_leg(&mut self) {
        let now = self.timeline.now();
        let leg = if let Some(Excerpt { cues, end, end_at }) = &self.stepping.excerpt {
            let (past, later) = cues.split_at(cues.partition_point(|cue| cue.at <= now));
            let next = later
                .first()
                .map(|cue| cue.at)
                .or(*end_at)
                .or(self.timeline.moment(*end).map(|it| it.at));
            Some(past.last().map_or(Leg::USUAL, |cue| pace::leg(*cue, next, true, now)))
        } else if let Some(leg) = self.hurried_leg() {
            Some(leg)
        } else if self.playback.is_auto() {
            Some(self.auto_leg())
        } else {
            None
        };
        self.playback.set_leg(leg);

        // the outcome of a repair stays
        let step = self.current_step();
        let stays = self.stepping.told == Some(step.moment)
            && now.since(step.at) < CONSEQUENCES
            && (self.timeline.in_the_past()
                || matches!(step.kind, StepKind::CaughtUp { .. } | StepKind::Dropped { .. }));
        let is_played =
            leg.is_some_and(|leg| leg.motion != Motion::Usual) && self.stepping.hurry.is_none();
        self.stepping.told = (is_played || stays).then_some(step.moment);
    }

    /// Lets a span of time pass in a few seconds, unless an action or a loss comes first.
    pub fn hurry(&mut self, span: Time) {
        self.stepping.hurry =
            Some((Leg::hurried(self.timeline.now(), span), self.timeline.cursor()));
        self.play();
    }

    fn hurried_leg(&mut self) -> Option<Leg> {
        let (leg, began) = self.stepping.hurry?;
        let step = self.current_step();
        let is_interrupted =
            step.moment > began && (step.rank == Rank::Action || step.kind.is_loss());
        if is_interrupted
            || self.timeline.cursor() < began
            || leg.until <= Some(self.timeline.now())
        {
            self.stepping.hurry = None;
            return None;
        }
        Some(leg)
    }

    fn auto_leg(&mut self) -> Leg {
        let is_past = self.timeline.in_the_past();
        if !is_past && self.is_streaming() {
            return Leg::USUAL;
        }
        let is_quick = !is_past && self.is_quick();
        let step = self.current_step();
        let next = self.next_step();
        let action = &self.steps.of_action(step.moment)[0];
        let is_consequence =
            |next: &Step| !next.kind.is_loss() && next.at.since(action.at) < CONSEQUENCES;

        // the past can't be lost any more, so it also hurries to its end
        let may_hurry = !self.viewing.is_occupied && (is_past || next.is_some_and(is_consequence));
        let next_at = match next {
            Some(next)
                if next.moment <= self.timeline.head() || !is_past || is_consequence(next) =>
            {
                Some(next.at)
            }
            _ => is_past.then(|| self.timeline.end()),
        };
        let is_counted = matches!(step.kind, StepKind::Appended { .. })
            && self.viewing.opened.is_some_and(|it| it.part == Some(Part::Raft));
        let cue = if is_counted { Cue::long(step.at) } else { Cue::of(step) };
        let leg = pace::leg(cue, next_at, may_hurry, self.timeline.now());

        let leads_to_news = !leg.motion.is_slow() && next.is_some_and(|it| !it.kind.is_routine());
        let is_skipped = step.moment <= self.stepping.skipped && !is_past && leg.motion.is_slow();
        if is_skipped || is_quick && step.kind.is_routine() && !leads_to_news {
            return Leg { until: leg.until, ..Leg::USUAL };
        }
        self.note_watched();
        leg
    }

    /// Returns true if the last action is a request that needs no slow motion. That's decided once,
    /// or its first step would make the others look familiar.
    fn is_quick(&mut self) -> bool {
        let Some(act) = recent_acts(&self.timeline).next() else { return false };
        let is_load = matches!(act.action, Action::Load { .. });
        // a close-up only has the few steps that it was opened for
        if let Some(part) = self.viewing.opened.and_then(|it| it.part)
            && !self.viewing.has_terminal
        {
            // a race is two commands
            let is_many = is_load || self.stepping.is_batch && part != Part::Txn;
            return is_many && self.current_step().kind != StepKind::SegmentCut;
        }
        if self.stepping.is_batch || is_load {
            return true;
        }
        if self.playback.chosen() == Speed::EveryStep || self.viewing.is_presented {
            return false;
        }
        if let Some((moment, is_quick)) = self.stepping.quick
            && moment == act.moment
        {
            return is_quick;
        }

        let is_quick = act.action.request().is_some()
            && (self.viewing.has_terminal || self.is_familiar(&act.action));
        self.stepping.quick = Some((act.moment, is_quick));
        is_quick
    }

    /// Returns true if the visitor has watched everything that happens to the last request.
    fn is_familiar(&self, action: &Action) -> bool {
        let command = action.request().map(|request| request.command());
        let is_watched = |kind: &StepKind| {
            self.stepping.watched.iter().any(|(of, it)| Some(*of) == command && it.is_like(kind))
        };
        // without an endpoint, it's only chance whether a request goes through a follower
        let has_endpoint =
            !matches!(action, Action::Call { call, .. } if call.endpoints.len() != 1);

        for step in self.action_steps().iter().chain(self.foreseen_steps()) {
            let is_relay = matches!(step.kind, StepKind::Forwarded | StepKind::AsksReadIndex);
            let matters = step.is_told(self.viewing.opened)
                && step.kind != StepKind::SegmentCut
                && (has_endpoint || !is_relay);
            if matters && !(step.kind.is_routine() && is_watched(&step.kind)) {
                return false;
            }
            if let StepKind::Answered { .. } = step.kind {
                break;
            }
        }
        true
    }

    /// Notes that the visitor sees the current step, and what else happens at its moment.
    fn note_watched(&mut self) {
        let moment = self.current_step().moment;
        let request = recent_acts(&self.timeline).next().and_then(|act| act.action.request());
        let Some(command) = request.map(|request| request.command()) else { return };
        if moment <= self.stepping.skipped {
            return;
        }
        for step in self.steps.at(moment) {
            let watched = &mut self.stepping.watched;
            if !watched.iter().any(|(of, it)| *of == command && it.is_like(&step.kind)) {
                watched.push((command, step.kind.clone()));
            }
        }
    }

    /// Plays from the playhead to the end of an excerpt, and pauses there.
    pub fn play_excerpt(&mut self, excerpt: Excerpt) {
        if !excerpt.is_over(&self.timeline) {
            self.stepping.excerpt = Some(excerpt);
            self.play();
        }
    }

    /// Goes to the next step and pauses. If none is in sight, it goes to the end of the recording.
    pub fn step_forward(&mut self) {
        self.steps.renew_forecast(&self.timeline);
        if !self.has_next_step() {
            return;
        }

        self.pause();
        let here = self.current_step().moment;
        if let Some(recorded) =
            self.next_step().map(|it| it.moment).filter(|it| *it <= self.timeline.head())
        {
            return self.go_to_step(recorded);
        }

        if self.timeline.in_the_past() {
            self.seek(self.timeline.head());
        }
        if self.has_next_step() {
            for _ in 0..SEARCHED_MOMENTS {
                if !self.step_or_stop() || self.current_step().moment != here {
                    break;
                }
            }
            self.tell_step();
        }
        self.playback.resumes = true;
    }

    /// Returns false if › would find nothing to go to.
    pub fn has_next_step(&self) -> bool {
        // where nothing can be foreseen, a step may still come
        let is_blind = self.is_live() || !memory::can_run_twice(self.timeline.world());
        let may_come = (is_blind || self.pending.owes_answer()) && !self.timeline.is_full();
        self.timeline.in_the_past() || may_come || self.next_step().is_some()
    }

    /// Goes to the step before the headline's, or else to the beginning of the last one.
    pub fn step_back(&mut self) {
        let here = self.told_step().map_or(self.timeline.cursor(), |step| step.moment);
        let earlier = self.steps.told_up_to(here.saturating_sub(1), self.viewing.opened).next();
        self.go_to_step(earlier.map_or(0, |it| it.moment));
    }

    /// Goes to a recorded step and pauses. The visitor's next action starts the clock again.
    pub fn go_to_step(&mut self, moment: MomentId) {
        self.seek(moment);
        self.tell_step();
        self.playback.resumes = true;
    }

    /// Lets the picture point at the subject of the step that the playhead is in.
    pub fn point_at_step(&mut self) {
        self.stepping.told = Some(self.current_step().moment);
    }

    fn tell_step(&mut self) {
        let step = self.current_step().clone();
        self.stepping.told = Some(step.moment);
        self.announced = Some(step);
        self.note_watched();

        // at the moment itself, the step's messages would still be hidden in their sender
        self.idle_until(self.timeline.now() + pace::LEAD_IN);
    }

    /// If the last action has cut off the leader, lets time hold once its heartbeats are lost.
    pub fn hold_after_cut(&mut self) {
        let world = self.timeline.world();
        let Some(leader) = world.leader().and_then(|id| world.machine(id)) else { return };
        let lost = self
            .foreseen_steps()
            .iter()
            .find(|it| it.kind == StepKind::HeartbeatLost && it.member == leader.id);
        if let Some(lost) = lost
            && !reaches_majority(world, leader)
        {
            self.stepping.hold = Some((lost.at + ONE_ROUND, leader.id));
        }
    }

    /// Returns the leader that was cut off, while time holds for the visitor's choice.
    pub fn held_leader(&self) -> Option<MachineId> {
        let (at, leader) = self.stepping.hold?;
        (!self.playback.playing && self.timeline.now() == at).then_some(leader)
    }
}
