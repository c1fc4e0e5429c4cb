//! A timeline that follows a world which runs somewhere else. It's fed that world's actions, and the world is deterministic, so the
//! same moments happen here. Time can't pass beyond what was fed, because an action may still come there.
//!
//! An action of its own ends that. The timeline is then an ordinary one, with what it has recorded.

use super::{Act, Timeline};
use crate::sim::MomentId;
use std::collections::VecDeque;

/// What has happened in the other world, and isn't recorded here yet.
#[derive(Clone, Default, Debug)]
pub(super) struct Feed {
    pub acts: VecDeque<Act>,
    /// The last moment that is known.
    pub head: MomentId,
}

impl Timeline {
    /// Adds the other world's next actions, which are all of them up to the moment `head`.
    pub fn feed(&mut self, acts: Vec<Act>, head: MomentId) {
        let feed = self.feed.get_or_insert_default();
        feed.acts.extend(acts);
        // an older answer may arrive after a newer one
        feed.head = feed.head.max(head);
    }

    /// Returns how many actions were fed, or `None` if the timeline follows no other world.
    pub fn fed(&self) -> Option<usize> {
        self.feed.as_ref().map(|feed| self.acts.len() + feed.acts.len())
    }

    /// Stops following. What was fed and isn't recorded yet is dropped.
    pub fn end_feed(&mut self) {
        self.feed = None;
    }

    /// The action that was fed for the moment after the cursor.
    pub(super) fn fed_next(&self) -> Option<&Act> {
        self.feed.as_ref()?.acts.front().filter(|act| act.moment == self.cursor() + 1)
    }

    /// Records the next moment if it's an action that was fed. Returns false if there's none.
    pub(super) fn record_fed(&mut self) -> bool {
        let Some(Act { at, action, .. }) = self.fed_next().cloned() else { return false };
        let Some(mut feed) = self.feed.take() else { return false };
        feed.acts.pop_front();
        self.now = self.now.max(at);
        // if the action doesn't fit, the worlds differ, and there's nothing left to follow
        let fits = self.state.world.next_due().is_none_or(|due| due >= at)
            && self.carry_out(action, false).is_ok();
        self.feed = fits.then_some(feed);
        fits
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        base::{MachineId, Time},
        sim::{Action, Scenario},
    };

    /// A run with two actions, and a timeline that knows nothing of it yet.
    fn pair() -> (Timeline, Timeline) {
        let mut other = Timeline::new(Scenario::new(3, 7));
        let member = MachineId(2);
        for (ms, action) in [(2_000, Action::Crash { member }), (3_000, Action::restart(member))] {
            other.advance(Time::from_ms(ms));
            other.act(action).expect("it makes sense");
        }
        other.advance(Time::from_ms(4_000));
        (other, Timeline::new(Scenario::new(3, 7)))
    }

    #[test]
    fn time_passes_as_far_as_the_other_world_is_known() {
        let (other, mut here) = pair();
        let (first, second) = (other.acts()[0].clone(), other.acts()[1].clone());
        here.feed(vec![first], second.moment - 1);
        here.advance(Time::from_ms(9_000));
        assert_eq!((here.head(), here.full()), (second.moment - 1, None));
        assert!(here.obstacle().is_some_and(|why| why.to_string().contains("hasn't reached")));
        here.seek(3);
        here.feed(vec![second], other.head());
        here.feed(Vec::new(), 3);
        assert_eq!(here.fed(), Some(2));
        here.advance(Time::from_ms(9_000));
        assert_eq!((here.moments(), here.digest()), (other.moments(), other.digest()));
    }

    #[test]
    fn an_action_of_its_own_ends_the_feed() {
        let (other, mut here) = pair();
        here.feed(other.acts().to_vec(), other.head());
        here.advance(Time::from_ms(9_000));
        assert!(here.act(Action::restart(MachineId(1))).is_err());
        assert_eq!(here.fed(), Some(2), "a refused action changes nothing");
        here.act(Action::Crash { member: MachineId(1) }).expect("it is up");
        here.advance(Time::from_ms(9_000));
        assert_eq!((here.fed(), here.now()), (None, Time::from_ms(9_000)));
    }

    #[test]
    fn an_action_that_does_not_fit_ends_the_feed() {
        let (other, mut here) = pair();
        here.feed(other.acts()[1..].to_vec(), other.head());
        here.advance(Time::from_ms(9_000));
        assert_eq!((here.fed(), here.acts().len()), (None, 0));
    }
}
