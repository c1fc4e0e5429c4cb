//! Moves a run's playhead: playing, pausing and going back.

use super::playback::{PauseWhen, Playhead, SPEEDS};
use crate::state::lab::{Lab, terminal::scrollback::LineKind};
use account::{Motion, steps::StepKind};
use engine::{
    base::{MachineId, Time},
    lab::{insight::story::Story, script},
    sim::MomentId,
};

impl Lab {
    /// Runs everything that is due when the real clock says `now_ms`. Returns the number of real milliseconds after which to
    /// call this again, or `None` if it's paused and no line has work left. `busy` returns true when it's time to stop early, and
    /// the number is then 0.
    pub fn wake(&mut self, now_ms: f64, busy: impl Fn() -> bool) -> Option<f64> {
        if self.continue_skip(&busy) {
            return Some(0.0);
        }
        let played = self.play_until(now_ms, &busy);
        let rested = self.rest(now_ms);
        let was_waiting = self.is_computing();
        // a line that has continued may have started a request, which is due before the time that we had
        let worked = self.work(&busy).or(was_waiting.then_some(FRAME_MS));
        played.into_iter().chain(rested).chain(worked).reduce(f64::min)
    }

    /// Returns true if a long command still has work to do.
    pub fn is_computing(&self) -> bool {
        !self.terminals.pending.parked.is_empty() || self.clock.skip.is_some()
    }

    fn plan_leg(&mut self) {
        let (clock, nearby) = self.clock_and_steps();
        clock.plan_leg(nearby);
    }

    fn play_until(&mut self, now_ms: f64, busy: &dyn Fn() -> bool) -> Option<f64> {
        if !self.clock.playback.playing {
            return None;
        }
        let before = self.timeline.cursor();
        self.plan_leg();
        let is_late = self.play_leg(now_ms, busy);
        if self.timeline.is_out_of_room() {
            // this happens before the page runs out of memory
            self.pause();
        }
        // full speed goes from event to event, so it has nowhere to go once every member is down
        if self.clock.playback.rate().is_infinite()
            && self.timeline.next_at().is_none()
            && !self.is_live()
        {
            self.pause();
        }
        self.passed(before);
        // at a live cluster's present, the next part that's fed wakes the page
        if !self.clock.playback.playing || self.timeline.is_full() {
            return None;
        }

        // the picture needs the rate of the leg that begins now
        self.plan_leg();
        self.clock.playback.target(now_ms, self.timeline.now());
        let due = self.timeline.next_at().unwrap_or_default().min(self.clock.leg_end());
        let gap_ms = (SAME_PICTURE_MS / self.clock.playback.rate()).clamp(FRAME_MS, LONGEST_GAP_MS);
        Some(if is_late { 0.0 } else { self.clock.playback.until(now_ms, due).max(gap_ms) })
    }

    /// Plays what's due, but not beyond a change of pace. Returns true if the computer is behind.
    fn play_leg(&mut self, now_ms: f64, busy: &dyn Fn() -> bool) -> bool {
        let mut target =
            self.clock.playback.target(now_ms, self.timeline.now()).min(self.clock.leg_end());
        while self.step_towards(target) {
            let cursor = self.timeline.cursor();
            let pauses = self.should_pause() || self.clock.is_excerpt_over(&self.timeline);
            self.answer_now();
            if pauses {
                self.pause();
                return false;
            }

            // in slow motion, any moment may send a message that needs its time
            if self.clock.playback.motion() == Motion::Slow
                || self.clock.playback.leg.is_some() && !self.steps.at(cursor).is_empty()
            {
                let rate = self.clock.playback.rate();
                self.plan_leg();
                if self.clock.playback.rate() != rate {
                    // the rest belongs to the new leg, except for what happens at this very time
                    target = self.timeline.now();
                }
            }
            if cursor.is_multiple_of(MOMENTS_PER_CHECK) && busy() {
                self.clock.playback.owe(now_ms, self.timeline.now(), OWED_MS);
                return true;
            }
        }

        if self.clock.playback.playing && (self.timeline.now()..Time(u64::MAX)).contains(&target) {
            self.timeline.advance(target);
        }
        if self.clock.hold.is_some_and(|(at, _)| at == self.timeline.now()) {
            self.stop_here();
        } else if self.clock.is_excerpt_over(&self.timeline) {
            self.pause();
        }
        false
    }

    /// Lets the next moment pass if it's due by then. The turns of a step show the world before it.
    fn step_towards(&mut self, target: Time) -> bool {
        let is_due = self.timeline.next_at().is_some_and(|due| due <= target);
        let nearby = self.nearby_steps();
        // a hold of several members needs the world before the first one
        let is_gathering = || nearby.hold().is_some_and(|it| self.timeline.now() < it.gathered);
        if is_due
            && self.clock.playback.motion().is_slow()
            && nearby.is_before_turns()
            && !is_gathering()
        {
            self.steps.keep_world(&self.timeline);
        }
        self.timeline.step_until(target).is_some()
    }

    /// Advances virtual time to now, so that an action applies to what the visitor sees, not to the state when the page last
    /// woke.
    pub fn catch_up(&mut self, now_ms: f64) {
        if self.clock.playback.playing && self.clock.playback.rate().is_finite() {
            let target = self.clock.playback.target(now_ms, self.timeline.now());
            // events that are due are left to `wake`
            self.idle_until(target.min(self.clock.leg_end()));
        }
    }

    pub fn play(&mut self) {
        // what's true at the start doesn't stop time
        self.session.breakpoints.hit(&self.timeline);
        self.clock.stop_beats();
        self.clock.hold.take_if(|(at, _)| *at <= self.timeline.now());
        self.clock.playback.playing = true;
        self.clock.playback.paused_by = None;
        self.clock.playback.resumes = false;
        self.clock.playback.jump();
    }

    pub fn pause(&mut self) {
        self.clock.playback.playing = false;
        self.clock.playback.leg = None;
        self.clock.stop_beats();
        self.clock.skip = None;
        self.steps.renew_forecast(&self.timeline);
        self.clock.excerpt = None;
        self.clock.playback.is_live = false;
        self.clock.playback.jump();
    }

    /// Stops the clock on what there is to see. The visitor's next action starts it.
    pub(crate) fn stop_here(&mut self) {
        self.pause();
        self.clock.playback.resumes = true;
    }

    /// Goes one moment forward.
    pub fn forward(&mut self) {
        self.pause();
        let before = self.timeline.cursor();
        self.timeline.step();
        self.passed(before);
    }

    /// Lets one moment pass. Returns false if there is none, or if time has to stop there.
    pub(crate) fn step_or_stop(&mut self) -> bool {
        let before = self.timeline.cursor();
        let goes_on = self.timeline.step_until(Time(u64::MAX)).is_some() && !self.should_pause();
        self.passed(before);
        goes_on
    }

    /// Returns the story that began at a moment. If it isn't over, time first runs until it is, or for some seconds.
    pub fn run_story(&mut self, began: MomentId) -> Option<Story> {
        let mut story = Story::at(&self.timeline, began)?;
        for span in AHEAD_MS {
            if story.over {
                break;
            }
            self.seek(self.timeline.head());
            let (before, until) =
                (self.timeline.cursor(), self.timeline.now() + Time::from_ms(span));
            while self.timeline.cursor() - before < AHEAD_MOMENTS
                && self.timeline.step_until(until).is_some()
            {
                self.answer_now();
            }
            self.clock.watch = self.timeline.watch();
            self.passed(before);
            story = Story::at(&self.timeline, began)?;
        }
        Some(story)
    }

    /// Goes one moment back.
    pub fn back(&mut self) {
        self.seek(self.timeline.cursor().saturating_sub(1));
    }

    /// Moves the playhead to a moment and pauses.
    pub fn seek(&mut self, moment: MomentId) {
        self.pause();
        self.clock.leave_step();
        self.timeline.seek(moment);
        self.settle(|_, _| true);
    }

    /// Moves the playhead to a time and pauses.
    pub fn seek_time(&mut self, at: Time) {
        self.pause();
        self.clock.leave_step();
        self.timeline.seek_time(at);
        self.settle(|_, _| true);
    }

    /// Moves the playhead to a moment and on to a time before the next one, and pauses.
    pub fn go_to(&mut self, moment: MomentId, at: Time) {
        self.seek(moment);
        self.idle_until(at);
    }

    /// Extends the recording to a time.
    pub(crate) fn record_until(&mut self, time: Time) {
        self.timeline.advance(time);
        self.steps.update(&self.timeline);
    }

    /// Puts the playhead back where it was.
    pub fn return_to(&mut self, playhead: Playhead) {
        if playhead.is_live && self.is_live() {
            return self.go_live();
        }
        self.go_to(playhead.moment, Time(playhead.time_us));
        self.clock.playback.speed = playhead.speed.min(SPEEDS.len() - 1);
        self.clock.playback.resumes = playhead.resumes;
        self.clock.hold = playhead.hold.map(|(at, leader)| (Time(at), MachineId(leader)));
        if playhead.playing {
            self.play();
        }
    }

    /// Lets time pass, but stops short of the next event.
    pub(crate) fn idle_until(&mut self, time: Time) {
        match self.timeline.next_at() {
            Some(due) if due <= self.timeline.now() => {}
            Some(due) => _ = self.timeline.advance(time.min(Time(due.us() - 1))),
            None => _ = self.timeline.advance(time),
        }
    }

    /// Returns true if playback should pause at this moment.
    fn should_pause(&mut self) -> bool {
        self.steps.update(&self.timeline);
        if self.timeline.is_newly_broken_since(&self.clock.watch) {
            self.clock.watch = self.timeline.watch();
            return true;
        }
        if self.hits_breakpoint() {
            return true;
        }
        let when = self.clock.playback.pause_when;
        let pause = self.is_now(when);
        if pause {
            self.clock.playback.paused_by = Some(when);
        }
        pause
    }

    /// Returns true if time has to stop for a breakpoint or for `pause when`. The terminal reports it.
    pub(crate) fn hits_breakpoint(&mut self) -> bool {
        let (session, timeline) = (&mut self.session, &self.timeline);
        let hit =
            session.breakpoints.hit(timeline).map(|clause| script::run::stopped(timeline, &clause));
        let paused = session
            .pause_when
            .hit(timeline)
            .map(|clause| format!("{}: {clause}", timeline.now()).into());
        hit.or(paused)
            .map(|text| {
                self.terminals.scrollback.push(LineKind::Output, text, Some(timeline.cursor()))
            })
            .is_some()
    }

    /// Returns true if the event that the visitor chose to pause at happens at this very moment.
    fn is_now(&self, when: PauseWhen) -> bool {
        match when {
            PauseWhen::Never => false,
            PauseWhen::Answered => {
                let Some(moment) = self.timeline.moment(self.timeline.cursor()) else {
                    return false;
                };
                let waiting =
                    self.terminals.pending.waiting.iter().map(|under_way| &under_way.waiting);
                let mut ended = waiting.filter(|waiting| waiting.ended_in(moment));
                ended.any(|waiting| script::run::is_finished(&self.timeline, waiting))
            }
            PauseWhen::LeaderElected | PauseWhen::Crashed | PauseWhen::Dropped => {
                self.steps.at(self.timeline.cursor()).iter().any(|step| {
                    matches!(
                        (when, &step.kind),
                        (PauseWhen::LeaderElected, StepKind::Elected { .. })
                            | (PauseWhen::Crashed, StepKind::Crashed | StepKind::Stopped)
                            | (PauseWhen::Dropped, StepKind::Dropped { .. })
                    )
                })
            }
        }
    }
}

/// The shortest time between two pictures.
pub const FRAME_MS: f64 = 40.0;
/// Events within this many virtual milliseconds may share a picture, because a message takes
/// several times as long. None waits for more real milliseconds than the gap.
const SAME_PICTURE_MS: f64 = 4.0;
const LONGEST_GAP_MS: f64 = 80.0;
/// After a delay, such as a slow frame, time catches up by at most this many real milliseconds.
const OWED_MS: f64 = 200.0;
/// Asking the real clock takes time, so it's only done after this many moments.
pub(super) const MOMENTS_PER_CHECK: MomentId = 8;
/// Time runs ahead for a story in these stretches of milliseconds, which together outlast a client's timeout.
const AHEAD_MS: [u64; 6] = [150, 150, 200, 500, 2000, 3000];
/// The most moments in one such stretch.
const AHEAD_MOMENTS: MomentId = 10_000;

#[cfg(test)]
mod tests {
    use super::super::{pace::Cue, playback::PauseWhen};
    use crate::state::lab::{Excerpt, Lab};
    use engine::sim::{Action, Scenario};

    #[test]
    fn pausing_on_a_crash_ignores_other_faults() {
        let mut lab = Lab::new(Scenario::new(3, 7));
        let run = "run until leader; latency 5ms 6ms; campaign n2; clock n2 90%; cut n1 n2; pause n1; \
            run 100ms; crash n3; run 100ms";
        assert!(lab.run_to_end(run).ok);
        lab.seek(0);
        lab.clock.playback.pause_when = PauseWhen::Crashed;
        lab.play();
        let paused = (0..5_000).any(|tick| {
            _ = lab.wake(100.0 * f64::from(tick), || false);
            !lab.clock.playback.playing
        });
        let (cursor, acts) = (lab.timeline().cursor(), lab.timeline().acts());
        let here = acts.iter().find(|act| act.moment == cursor).map(|act| &act.action);
        assert!(paused && matches!(here, Some(Action::Crash { .. })), "{here:?}");
    }

    #[test]
    fn an_excerpt_of_no_time_ends() {
        let mut lab = Lab::new(Scenario::new(3, 7));
        let _ = lab.run_to_end("run until leader; cut n1 -> n2; cut n1 -> n3");
        let end = lab.timeline().cursor();
        lab.seek(end - 1);
        lab.play_excerpt(Excerpt { cues: vec![Cue::at(lab.timeline().now())], end, end_at: None });
        (0..50).for_each(|tick| _ = lab.wake(100.0 * f64::from(tick), || false));
        assert_eq!((lab.timeline().cursor(), lab.clock.playback.playing), (end, false));
    }
}
