//! etcd refuses to change its members until they've been connected for five seconds, which takes
//! minutes in slow motion. So a click on such a change first lets that time pass.

use crate::state::lab::{
    Lab,
    terminal::order::{ANSWER_MOMENTS, foresee_exit},
};
use account::survey::can_run_twice;
use engine::{
    base::Time,
    etcd::server::{MemberListRequest, Request},
    lab::script::Command,
    sim::Action,
};

/// That's enough for a first election and the five seconds after it.
const SECONDS_MAX: u64 = 8;

impl Lab {
    /// Lets time pass with a `run`, if the cluster only has to get older to accept a command.
    pub(crate) fn age_for(&mut self, command: &Command) {
        let Some(action) = command.actions().pop().filter(changes_members) else { return };
        // a live cluster keeps its own time
        if self.is_live() || !can_run_twice(self.timeline.world()) {
            return;
        }
        let Some(mut seconds @ 1..) = self.seconds_until_accepted(&action) else { return };

        // A `run` would repeat what was undone. Any action begins a branch, and this one changes nothing.
        if self.timeline.acts().last().is_some_and(|act| act.moment > self.timeline.cursor()) {
            self.run(Command::send(Request::MemberList(MemberListRequest { linearizable: true })));
            seconds = self.seconds_until_accepted(&action).unwrap_or(seconds);
        }
        self.run(Command::Run(Time::from_ms(1000 * seconds)));
    }

    /// Tries a request after every second, in a copy of the world.
    fn seconds_until_accepted(&self, action: &Action) -> Option<u64> {
        let (mut world, mut now) = (self.timeline.world().clone(), self.timeline.now());
        for seconds in 0..=SECONDS_MAX {
            let mut trial = world.clone();
            let command = trial.act(now, action.clone()).ok()?.event.request()?;
            if foresee_exit(trial, now, command, ANSWER_MOMENTS) == Some(0) {
                return Some(seconds);
            }

            now = now + Time::from_ms(1000);
            let is_too_busy = (0..ANSWER_MOMENTS).all(|_| world.advance(now).is_some());
            if is_too_busy {
                break;
            }
        }
        None
    }
}

fn changes_members(action: &Action) -> bool {
    matches!(
        action.request(),
        Some(Request::MemberAdd(_) | Request::MemberRemove(_) | Request::MemberPromote(_))
    )
}
