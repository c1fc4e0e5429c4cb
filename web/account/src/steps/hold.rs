//! Where the clock holds for a step's turns, and how messages keep clear of that.
//!
//! ```text
//! n2 compacts   ───────────●
//! n3 compacts   ──────────────●
//! n5 compacts   ─────────────────●
//! one hold                 ├─────┼─ mark ─ store ─┤
//! ```
//!
//! Messages that leave together arrive a few milliseconds apart. If the clock held at each arrival,
//! the others would hang on their way, and their receivers would repeat the scene one by one.

use super::{NearbySteps, Rank, Step, StepKind, Turn};
use engine::base::{MachineId, Time};
use std::ops::Range;

/// Messages that leave together arrive within this time, and no answer to them does.
const SPREAD: Time = Time::from_ms(10);
/// A message is drawn to leave this much later at most, or to arrive this much earlier.
const MAX_SHIFT: Time = Time::from_ms(12);
/// Holds further from the playhead than this don't concern a message that's on its way.
const REACH: Time = Time::from_ms(150);

/// The turns of one step, or of the same step at several members.
pub struct Hold<'a> {
    /// The first of those steps.
    pub step: &'a Step,
    /// The one that has a sentence, or else the first.
    pub told: &'a Step,
    pub members: Vec<MachineId>,
    /// The time of the last one. The turns take a microsecond each from there on.
    pub gathered: Time,
}

impl Hold<'_> {
    pub fn span(&self) -> Range<Time> {
        self.step.at..self.gathered + Time(self.step.turns.len() as u64)
    }

    pub fn turn(&self, now: Time) -> Turn {
        self.step.turns[now.since(self.gathered).us() as usize]
    }

    fn takes(&self, step: &Step) -> bool {
        (&step.kind, &step.turns) == (&self.step.kind, &self.step.turns)
            && step.at.since(self.step.at) <= SPREAD
    }
}

impl<'a> NearbySteps<'a> {
    /// Returns the holds around the playhead, in the order of time.
    pub fn holds(self) -> Vec<Hold<'a>> {
        let now = self.timeline.now();
        let steps = self.of_action().iter().chain(self.foreseen());
        let mut holds: Vec<Hold> = Vec::new();
        let (mut is_open, mut taken) = (false, None);
        for step in steps.filter(|it| (now.since(REACH)..now + REACH).contains(&it.at)) {
            let is_told = self.tells(step);
            // a hold can't go on under the headline of something else
            is_open &= !is_told || holds.last().is_some_and(|hold| hold.takes(step));
            if step.turns.is_empty() || !is_told && (!is_repeat(step) || taken == Some(step.moment))
            {
                continue;
            }
            match holds.last_mut() {
                Some(hold) if is_open && hold.takes(step) => {
                    hold.members.push(step.member);
                    hold.gathered = step.at;
                    if is_told {
                        hold.told = step;
                    }
                }
                _ => {
                    let members = vec![step.member];
                    holds.push(Hold { step, told: step, members, gathered: step.at });
                }
            }
            (is_open, taken) = (true, Some(step.moment));
        }
        holds
    }

    /// Returns the hold that the playhead is in.
    pub fn hold(self) -> Option<Hold<'a>> {
        let now = self.timeline.now();
        // most of the time, this saves running ahead
        let mut recent = self.of_action().iter().filter(|it| now.since(it.at) <= REACH);
        if recent.all(|it| it.turns.is_empty()) {
            return None;
        }
        let hold = self.holds().into_iter().rfind(|it| self.has_begun(it.step))?;
        // another step at the very same time cuts it short
        (hold.span().contains(&now) && self.current().moment <= hold.told.moment).then_some(hold)
    }

    /// Returns the step whose turns the playhead is in, and that turn.
    pub fn turn(self) -> Option<(&'a Step, Turn)> {
        self.hold().map(|hold| (hold.step, hold.turn(self.timeline.now())))
    }
}

/// Returns true for a step without a sentence whose turns are still worth seeing.
fn is_repeat(step: &Step) -> bool {
    use StepKind::*;
    step.rank == Rank::Joined
        && matches!(step.kind, Dropped { .. } | CaughtUp { .. } | Compacted { .. })
}

/// Returns when a message is seen to travel. If the clock holds on its way, it has either arrived by
/// then or leaves afterwards, whichever is nearer to the truth. A slow link still looks slow.
pub fn shown_trip(holds: &[Hold], mut trip: Range<Time>) -> Range<Time> {
    for hold in holds.iter().map(Hold::span) {
        if hold.end <= trip.start || trip.end <= hold.start {
            continue;
        }
        let (before, after) = (hold.start.since(trip.start), trip.end.since(hold.end));
        if before > after && trip.end.since(hold.start) <= MAX_SHIFT {
            trip.end = hold.start;
        } else if after > Time(0) && hold.end.since(trip.start) <= MAX_SHIFT {
            trip.start = hold.end;
        }
    }
    trip
}
