//! Goes through a run by its steps: ‹ and ›, a lesson's excerpt, and the hold after a cut.

use super::{
    Clock, Excerpt,
    pace::{self, Leg},
};
use crate::state::lab::Lab;
use account::{
    Motion, Part, Playhead,
    steps::{NearbySteps, Rank, Step, StepKind},
    survey::{can_run_twice, reaches_majority},
};
use engine::{
    base::{MachineId, Time},
    sim::{Machine, MomentId},
};

/// How far › looks for a step that it can't foresee.
const SEARCHED_MOMENTS: usize = 5000;
/// An action with more steps has begun something that goes on, such as a load.
const MAX_STEPS_OF_ACTION: usize = 30;
/// The heartbeats of one round end their ways within this time.
const ONE_ROUND: Time = Time::from_ms(12);

impl Lab {
    pub fn nearby_steps(&self) -> NearbySteps<'_> {
        let (zoom, is_streaming) = (self.clock.viewing.zoom, self.is_streaming());
        let (timeline, sums_up_elections) = (&self.timeline, self.clock.sums_up_elections());
        NearbySteps { timeline, steps: &self.steps, zoom, is_streaming, sums_up_elections }
    }

    /// Lends out the clock together with the steps that it goes by.
    pub(super) fn clock_and_steps(&mut self) -> (&mut Clock, NearbySteps<'_>) {
        let (zoom, is_streaming) = (self.clock.viewing.zoom, self.is_streaming());
        let Lab { clock, timeline, steps, .. } = self;
        let sums_up_elections = clock.sums_up_elections();
        (clock, NearbySteps { timeline, steps, zoom, is_streaming, sums_up_elections })
    }

    fn is_streaming(&self) -> bool {
        self.is_live() || self.terminals.pending.has_commands()
    }

    pub fn playhead(&self) -> Playhead<'_> {
        let (told, motion) = (self.clock.told, self.clock.playback.motion());
        Playhead { nearby: self.nearby_steps(), told, motion }
    }

    /// Returns the step that is being told.
    pub fn told_step(&self) -> Option<&Step> {
        self.playhead().told_step()
    }

    /// Returns the last moment that the picture shows whole. It lags behind the playhead while the
    /// clock holds for a moment's turns, and while a restart's steps share one moment.
    pub fn shown_moment(&self) -> MomentId {
        let (nearby, motion) = (self.nearby_steps(), self.clock.playback.motion());
        let current = nearby.current();
        let is_recovering = nearby.later().next().is_some_and(|it| it.moment == current.moment);

        match nearby.turn() {
            Some((step, _)) if motion == Motion::Hold => step.moment.saturating_sub(1),
            _ if is_recovering && motion.is_slow() => current.moment.saturating_sub(1),
            _ => self.timeline.cursor(),
        }
    }

    /// Returns the member that the action at the playhead is about, in a close-up or among the cards.
    pub fn subject_member(&self, part: Option<Part>) -> Option<MachineId> {
        let world = self.timeline.world();
        let has_watcher = |machine: &&Machine| {
            machine
                .server
                .as_ref()
                .is_some_and(|it| it.watches().watchable().watchers().next().is_some())
        };
        let steps = self.nearby_steps().of_action().iter().filter(|it| it.rank != Rank::Joined);
        let mut members = steps.rev().filter_map(|step| world.machine(step.member));
        let machine = match part {
            // only a leader counts leases down and tracks the logs
            Some(Part::Leases | Part::Raft) => return world.leader(),
            Some(Part::Watchers) => {
                members.clone().chain(world.machines()).find(has_watcher).or(members.next())
            }
            Some(Part::Wal | Part::KeyIndex | Part::Database | Part::Txn) | None => members.next(),
        };
        machine.map(|it| it.id)
    }

    /// Lets a span of time pass in a few seconds, unless an action or a loss comes first.
    pub fn hurry(&mut self, span: Time) {
        self.clock.hurry = Some((Leg::hurried(self.timeline.now(), span), self.timeline.cursor()));
        self.play();
    }

    /// Plays from the playhead to the end of an excerpt, and pauses there.
    pub fn play_excerpt(&mut self, excerpt: Excerpt) {
        if !excerpt.is_over(&self.timeline) {
            self.clock.excerpt = Some(excerpt);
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
        let here = self.nearby_steps().current().moment;
        let recorded = self.nearby_steps().later().next().map(|it| (it.moment, it.at));
        if let Some(recorded) = recorded {
            return self.go_to_step(recorded);
        }

        if self.timeline.in_the_past() {
            self.seek(self.timeline.head());
        }
        if self.has_next_step() {
            for _ in 0..SEARCHED_MOMENTS {
                if !self.step_or_stop() || self.nearby_steps().current().moment != here {
                    break;
                }
            }
            self.tell_step();
        }
        self.clock.playback.resumes = true;
    }

    /// Runs at once through the last action's steps, up to a loss or the hold after a cut.
    pub fn run_to_outcome(&mut self) {
        let hold = self.clock.hold.map(|(at, _)| at);
        for _ in 0..MAX_STEPS_OF_ACTION {
            self.steps.renew_forecast(&self.timeline);
            let is_coming =
                |step: &Step| !step.kind.is_loss() && hold.is_none_or(|at| step.at <= at);
            if !self.nearby_steps().next().is_some_and(is_coming) {
                break;
            }
            self.step_forward();
        }
    }

    /// Returns false if › would find nothing to go to.
    pub fn has_next_step(&self) -> bool {
        // where nothing can be foreseen, a step may still come
        let is_blind = self.is_live() || !can_run_twice(self.timeline.world());
        let may_come =
            (is_blind || self.terminals.pending.owes_answer()) && !self.timeline.is_full();
        self.timeline.in_the_past() || may_come || self.nearby_steps().next().is_some()
    }

    /// Goes to the step before the headline's, or else to the beginning of the last one.
    pub fn step_back(&mut self) {
        let is_here = self.told_step().is_some()
            || self.nearby_steps().current().moment == self.timeline.cursor();
        let earlier = self.nearby_steps().earlier().nth(usize::from(is_here));
        self.go_to_step(earlier.map(|it| (it.moment, it.at)).unwrap_or_default());
    }

    /// Goes to a recorded step and pauses. The visitor's next action starts the clock again.
    pub fn go_to_step(&mut self, (moment, at): (MomentId, Time)) {
        // a recovery's steps begin after their moment, and other moments may lie in between
        let time_of = |id| self.timeline.moment(id).map(|it| it.at);
        let is_passed = |id: &MomentId| time_of(moment) < Some(at) && time_of(*id) <= Some(at);
        let last = (moment + 1..=self.timeline.head()).take_while(is_passed).last();
        self.go_to(last.unwrap_or(moment), at);
        self.tell_step();
        self.clock.playback.resumes = true;
    }

    /// Lets the picture point at the subject of the step that the playhead is in.
    pub fn point_at_step(&mut self) {
        self.clock.told = Some(self.nearby_steps().current().moment);
    }

    fn tell_step(&mut self) {
        let step = self.nearby_steps().current().clone();
        self.clock.told = Some(step.moment);
        self.clock.announced = Some(step);
        let (clock, nearby) = self.clock_and_steps();
        clock.note_watched(nearby);

        // at the moment itself, the step's messages would still be hidden in their sender
        if self.nearby_steps().later().next().is_none_or(|it| it.moment > self.timeline.cursor()) {
            self.idle_until(self.timeline.now() + pace::LEAD_IN);
        }
    }

    /// If the last action has cut off the leader, lets time hold once its heartbeats are lost.
    pub fn hold_after_cut(&mut self) {
        let world = self.timeline.world();
        let Some(leader) = world.leader().and_then(|id| world.machine(id)) else { return };
        let lost = self
            .nearby_steps()
            .foreseen()
            .iter()
            .find(|it| it.kind == StepKind::HeartbeatLost && it.member == leader.id);
        if let Some(lost) = lost
            && !reaches_majority(world, leader)
        {
            self.clock.hold = Some((lost.at + ONE_ROUND, leader.id));
        }
    }
}
