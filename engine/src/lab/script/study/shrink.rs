//! Shrinks a run that breaks a promise to the fewest members, actions and milliseconds that still break the same promise.
//!
//! It tries smaller runs until none of them fails, so the result is a local minimum: a quite different run may be smaller.

use super::replay::Replay;
use crate::{
    base::Time,
    lab::script::{
        Clause,
        share::{Shared, from_text, to_text},
    },
    sim::{Scenario, check::Violation, timeline::Act},
};

/// A run that ends with a broken promise.
#[derive(Clone, PartialEq, Debug)]
pub struct Failure {
    pub scenario: Scenario,
    pub acts: Vec<Act>,
    pub violation: Violation,
}

impl Failure {
    /// Returns the members, the actions and the time that it takes.
    pub fn size(&self) -> (u64, usize, Time) {
        (self.scenario.members, self.acts.len(), self.violation.at)
    }

    /// Returns the share text. It opens at the broken promise.
    pub fn text(&self) -> String {
        let (scenario, actions) = (self.scenario.clone(), self.acts.clone());
        let Violation { moment: head, at, .. } = self.violation;
        let times = Some((at, at));
        to_text(&Shared { scenario, actions, cursor: head, head, times, seen: None })
    }

    /// Plays the result of [`Failure::text`] again.
    pub(super) fn read(text: &str) -> Option<Failure> {
        let Shared { scenario, actions, times, .. } = from_text(text).ok()?;
        play(scenario, &actions, times?.1)
    }

    /// Returns the smallest run that can be reached from this one.
    pub(super) fn shrink(mut self) -> Failure {
        loop {
            let before = self.size();
            self.drop_actions();
            self.drop_members();
            self.drop_time();
            if self.size() == before {
                break;
            }
        }
        let usual = Scenario::default();
        let (max_size_per_msg, max_inflight_msgs) =
            (usual.max_size_per_msg, usual.max_inflight_msgs);
        let plain = Scenario { max_size_per_msg, max_inflight_msgs, ..self.scenario.clone() };
        self.replay(plain, &self.acts).unwrap_or(self)
    }

    fn drop_actions(&mut self) {
        let mut chunk = self.acts.len();
        while chunk > 0 {
            for first in (0..self.acts.len()).step_by(chunk).rev() {
                let mut rest = self.acts.clone();
                let Some(from) = rest.get(first).map(|act| act.at) else { continue };
                rest.drain(first..self.acts.len().min(first + chunk));
                let gap = rest.get(first).map_or(Time(0), |next| next.at.since(from));
                // the later actions may need their old times, or their old distance from the earlier ones
                if !self.try_instead(self.scenario.clone(), &rest) && gap > Time(0) {
                    self.try_instead(self.scenario.clone(), &earlier(&rest, first, gap));
                }
            }
            chunk /= 2;
        }
    }

    /// In a smaller cluster other members win the elections, so the actions get a few chances with other seeds.
    fn drop_members(&mut self) {
        for members in 1..self.scenario.members {
            let (scenario, acts) =
                (Scenario { members, ..self.scenario.clone() }, self.acts.clone());
            if (1..=SEEDS)
                .any(|seed| self.try_instead(Scenario { seed, ..scenario.clone() }, &acts))
            {
                return;
            }
        }
    }

    fn drop_time(&mut self) {
        for at in 0..self.acts.len() {
            let gap = |acts: &[Act]| {
                let before = acts.get(..at).and_then(<[_]>::last).map_or(Time(0), |act| act.at);
                acts.get(at).map_or(0, |act| act.at.since(before).us() / 1000)
            };
            let mut ms = gap(&self.acts);
            while ms > 0 {
                let sooner = earlier(&self.acts, at, Time::from_ms(ms));
                self.try_instead(self.scenario.clone(), &sooner);
                ms = (ms / 2).min(gap(&self.acts));
            }
        }
    }

    /// Becomes another run if that's smaller and fails in the same way.
    fn try_instead(&mut self, scenario: Scenario, acts: &[Act]) -> bool {
        let smaller = self.replay(scenario, acts).filter(|other| other.size() < self.size());
        smaller.map(|other| *self = other).is_some()
    }

    fn replay(&self, scenario: Scenario, acts: &[Act]) -> Option<Failure> {
        play(scenario, acts, self.violation.at + LONGER)
            .filter(|other| other.violation.property == self.violation.property)
    }
}

/// Plays actions at their times until a promise breaks. Those that make no sense are left out.
fn play(scenario: Scenario, acts: &[Act], end: Time) -> Option<Failure> {
    let (mut replay, mut done) = (Replay::new(&scenario, Clause::Broken(true), 0), Vec::new());
    for act in acts {
        if replay.advance(act.at, &Replay::holds) {
            done.extend(replay.act(act.at, &act.action));
        }
    }
    replay.advance(end, &Replay::holds);
    Some(Failure { scenario, acts: done, violation: replay.violation? })
}

/// Returns the actions, with those from `first` on moved earlier.
fn earlier(acts: &[Act], first: usize, by: Time) -> Vec<Act> {
    let mut acts = acts.to_vec();
    acts.iter_mut().skip(first).for_each(|act| act.at = act.at.since(by));
    acts
}

const SEEDS: u64 = 8;
/// A run with fewer actions may take this much longer to fail.
const LONGER: Time = Time::from_ms(1_500);
