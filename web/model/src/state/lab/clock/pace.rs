//! Auto speed: turns steps into times. A run plays slowly where something happens, and quickly
//! where only timers run. That decides when the page shows a moment, and never what the engine does.
//!
//! ```text
//! step ─ its turns ─ slow motion ─ wait ─ lead-in ─ arrival ─ next step
//! ```

use account::{
    Motion,
    steps::{Election, Hold, Rank, Step, StepKind, Turn, Zoom},
};
use engine::{base::Time, lab::insight::story};

/// Virtual milliseconds in a real one, while there's no step to show.
pub const USUAL_RATE: f64 = 1.0 / 20.0;
/// In slow motion, a message takes about a second.
const SLOWDOWN: f64 = 55.0;
/// Real times, in milliseconds. A headline can't be read in less than the first one.
const BRIEF_MS: f64 = 1550.0;
const MESSAGE_MS: f64 = 1000.0;
const ROUND_TRIP_MS: f64 = 2300.0;
pub(super) const CLIENT_WAY_MS: f64 = 900.0;
/// A question to all goes this much slower, within these limits, so that it's seen for over a second.
const QUESTION_SLOWDOWN: f64 = 62.0;
const MIN_QUESTION_MS: f64 = 1300.0;
const MAX_QUESTION_MS: f64 = 1800.0;
/// Its answers can be quick, because the clock then holds for the last one.
const ANSWER_MS: f64 = 650.0;
/// Not so the votes, because each one decides who leads.
const VOTE_MS: f64 = 1050.0;
/// A vote is drawn up to a frame after it has left, and is still to be seen for a second.
pub(super) const VOTE_TRIP_MS: f64 = 1130.0;
const LONG_MS: f64 = 4500.0;
/// Of an action's time, the picture gets this much to make room.
const ROOM_MS: f64 = 550.0;
/// Meanwhile, at least this part of the step passes.
const ROOM_PART: u64 = 50;
/// The clock holds for each turn of a step. What the last of several has changed stays, so that's shorter.
const TURN_MS: f64 = 1000.0;
const LAST_TURN_MS: f64 = 550.0;
/// An election has two tallies, and what comes of each says it again.
const VOTE_TALLY_MS: f64 = 700.0;
/// A verdict holds the clock, and then its last messages arrive. That's two seconds together.
const VERDICT_MS: f64 = 1300.0;
const AFTER_VERDICT_MS: f64 = 750.0;
/// In an election that is won, the waits have fixed times: until the first try, and from a verdict
/// to the winning try. The first is shorter if its headline stays during a try that fails.
const TIMERS_MS: f64 = 1400.0;
const TIMERS_BEFORE_FAILURE_MS: f64 = 1200.0;
const RETRY_MS: f64 = 500.0;
const BEFORE_RETRY_MS: f64 = 250.0;
/// The time in which nothing is to be seen passes at once: between the members of one hold, and
/// before the first message to a restarted member.
const BLINK_MS: f64 = 40.0;
/// It also holds just before the message that completes a tally.
const ARRIVAL_MS: f64 = 500.0;
/// Inside a member, what comes from the disk first gets its room, and then travels.
const LOAD_MS: f64 = 1900.0;
/// While the clock holds, only this much time passes.
const INSTANT: Time = Time(1);
/// A wait takes this many times as long as in the cluster, within these limits.
const WAIT_SLOWDOWN: f64 = 1.5;
const MIN_WAIT_MS: f64 = 400.0;
const MAX_WAIT_MS: f64 = 3000.0;
/// Steps that are closer than this have no wait between them.
const NEAR: Time = Time::from_ms(150);
/// An action may only be noticed when the second heartbeat is due.
const NEAR_ACTION: Time = Time::from_ms(260);
/// The way of a message between members, and from a client.
const ONE_WAY: Time = Time::from_ms(20);
const LONGEST_WAY: Time = Time::from_ms(25);
const CLIENT_WAY: Time = Time::from_ms(10);
/// Before a wait, a step's messages get this long to go there and back.
const AFTERMATH: Time = Time::from_ms(45);
/// A wait ends this long before the event begins.
pub const LEAD_IN: Time = Time::from_ms(8);
/// A step of a story rests for this long, and for each of its English words.
const LOOK_MS: f64 = 1000.0;
const WORD_MS: f64 = 180.0;
/// A class reads this many characters of a caption in a second.
const LETTERS_A_SECOND: f64 = 15.0;
const CHINESE_A_SECOND: f64 = 7.0;
const MIN_READING_MS: f64 = 2000.0;

/// A stretch of virtual time that passes at one rate.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Leg {
    /// `None` if it lasts until the next step, whenever that comes.
    pub until: Option<Time>,
    /// Virtual milliseconds in a real one.
    pub rate: f64,
    pub motion: Motion,
}

impl Leg {
    pub const USUAL: Leg = Leg { until: None, rate: USUAL_RATE, motion: Motion::Usual };

    /// Holds the clock for one turn, once all of its members have got there.
    pub(super) fn of_turn(hold: &Hold, zoom: Zoom, now: Time) -> Leg {
        if now < hold.gathered {
            let rate = millis(hold.gathered.since(hold.step.at)) / BLINK_MS;
            return Leg { until: Some(hold.gathered), rate, motion: Motion::Hold };
        }
        let turn = hold.turn(now);
        let is_still = turn == Turn::Load && zoom == Zoom::Cluster;
        Leg::hold(now, if is_still { BRIEF_MS } else { turn_ms(hold.step, turn) })
    }

    /// Slows down so that a span takes at least this long.
    pub(super) fn at_least(self, span: Time, real_ms: f64) -> Leg {
        Leg { rate: self.rate.min(millis(span) / real_ms), ..self }
    }

    /// Holds the clock just before a moment that completes a tally, or else ends this leg there.
    pub(super) fn before_arrival(self, at: Time, now: Time) -> Leg {
        if now + INSTANT == at {
            Leg::hold(now, ARRIVAL_MS)
        } else if now < at {
            Leg { until: self.until.min(Some(at.since(INSTANT))), ..self }
        } else {
            self
        }
    }

    fn hold(now: Time, real_ms: f64) -> Leg {
        Leg { until: Some(now + INSTANT), rate: millis(INSTANT) / real_ms, motion: Motion::Hold }
    }

    pub fn hurried(now: Time, span: Time) -> Leg {
        Leg {
            until: Some(now + span),
            rate: millis(span) / LONG_MS.min(millis(span)),
            motion: Motion::Wait(span),
        }
    }
}

/// When a step begins, and what there is to see in it.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Cue {
    pub at: Time,
    kind: CueKind,
    /// How long the clock holds for its turns.
    hold_ms: f64,
    /// How long the wait after it takes, if that doesn't depend on the cluster's time.
    wait_ms: Option<f64>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum CueKind {
    /// They take between the first and the second number of real milliseconds.
    Messages(f64, f64),
    /// The picture gets so many real milliseconds to change, and then nothing matters until the last
    /// message, which takes so long.
    Change(f64, Time),
    /// A member asks all others, and their answers take this many real milliseconds.
    Question(f64),
    Timers,
}

impl Cue {
    pub fn at(at: Time) -> Cue {
        Cue { at, kind: CueKind::Messages(BRIEF_MS, ROUND_TRIP_MS), hold_ms: 0.0, wait_ms: None }
    }

    /// Leaves time to count the answers one by one.
    pub fn long(at: Time) -> Cue {
        Cue { kind: CueKind::Messages(2.0 * ROUND_TRIP_MS, 2.0 * ROUND_TRIP_MS), ..Cue::at(at) }
    }

    pub fn of_wait(at: Time) -> Cue {
        Cue { kind: CueKind::Timers, ..Cue::at(at) }
    }

    pub fn has_turns(self) -> bool {
        self.hold_ms > 0.0
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the usual time suits any other step")]
    pub fn of(step: &Step) -> Cue {
        use StepKind::*;
        let kind = match step.kind {
            Started { .. } | Silence { .. } | SteppedDown => CueKind::Timers,
            Request(_) => CueKind::Change(ROOM_MS, CLIENT_WAY),
            // their time is in their turn
            Refused { .. } => CueKind::Messages(MIN_WAIT_MS, MIN_WAIT_MS),
            Unelected { .. } => CueKind::Messages(AFTER_VERDICT_MS, AFTER_VERDICT_MS),
            HeartbeatLost
            | Supported
            | Unsynced { .. }
            | Notified { .. }
            | Received { .. }
            | Forwarded
            | AsksReadIndex => CueKind::Messages(BRIEF_MS, BRIEF_MS),
            PreVote | Candidate { .. } => CueKind::Question(VOTE_MS),
            Appended { .. } => CueKind::Question(ANSWER_MS),
            Confirming { .. } => CueKind::Question(MIN_QUESTION_MS),
            Follows { .. } | Mismatch { .. } | Proposed | Defragmenting => {
                CueKind::Messages(2.0 * BRIEF_MS, 2.0 * BRIEF_MS)
            }
            Answered { .. } | Failed { .. } => CueKind::Messages(2.0 * BRIEF_MS, LONG_MS),
            _ if step.rank == Rank::Action => CueKind::Change(ROOM_MS, ONE_WAY),
            _ if step.kind.is_recovery() => CueKind::Change(BLINK_MS, ONE_WAY),
            // its headline has been read during the turns
            _ if step.turns.last().copied() > step.kind.proof() => {
                CueKind::Messages(MESSAGE_MS, ROUND_TRIP_MS)
            }
            _ => CueKind::Messages(BRIEF_MS, ROUND_TRIP_MS),
        };
        let hold_ms = step.turns.iter().map(|turn| turn_ms(step, *turn)).sum();
        Cue { kind, hold_ms, ..Cue::at(step.at) }
    }

    /// Returns the cue of a step in an election that is summed up, so that all of it takes about
    /// twelve seconds.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the usual time suits any other step")]
    pub fn in_election(step: &Step, next: Option<&Step>, election: &Election) -> Cue {
        use StepKind::*;
        let exactly = |real_ms| CueKind::Messages(real_ms, real_ms);
        let (kind, wait_ms) = match step.kind {
            HeartbeatLost | Silence { .. } if next.is_some_and(|it| election.is_failure(it)) => {
                (CueKind::Timers, Some(TIMERS_BEFORE_FAILURE_MS))
            }
            HeartbeatLost | Silence { .. } => (CueKind::Timers, Some(TIMERS_MS)),
            Unelected { .. } => (exactly(BEFORE_RETRY_MS), Some(RETRY_MS)),
            _ if election.is_failure(step) => (exactly(MESSAGE_MS), None),
            PreVote | Candidate { .. } => (exactly(2.0 * MESSAGE_MS), None),
            _ => return Cue::of(step),
        };
        Cue { kind, wait_ms, ..Cue::of(step) }
    }
}

fn turn_ms(step: &Step, turn: Turn) -> f64 {
    let is_last = step.turns.last() == Some(&turn);
    // what a compaction removes shrinks away slowly
    let takes_long = turn == Turn::Compare || matches!(step.kind, StepKind::Compacted { .. });
    if turn == Turn::Load {
        LOAD_MS
    } else if let StepKind::Unelected { .. } = step.kind {
        VERDICT_MS
    } else if turn == Turn::Verdict {
        BRIEF_MS
    } else if turn == Turn::Tally && step.kind.is_election() {
        VOTE_TALLY_MS
    } else if is_last && (step.turns.len() > 1 || step.kind.proof().is_some()) && !takes_long {
        LAST_TURN_MS
    } else {
        TURN_MS
    }
}

/// Returns how time passes `now`, between a step and the next one, if that's known.
pub fn leg(step: Cue, next: Option<Time>, may_hurry: bool, now: Time) -> Leg {
    let stretch = |from: Time, to: Time, real_ms: f64, motion| Leg {
        until: Some(to),
        rate: millis(to.since(from)) / real_ms,
        motion,
    };
    let reach = if matches!(step.kind, CueKind::Change(..)) { NEAR_ACTION } else { NEAR };
    let near = next.filter(|next| next.since(step.at) <= reach);
    let hurries_to = if may_hurry && near.is_none() { next } else { None };
    let is_all_wait = step.kind == CueKind::Timers && hurries_to.is_some();
    let end = if is_all_wait { step.at } else { near.unwrap_or(step.at + AFTERMATH) };

    // other moments may share the next step's time, and come before it
    if now < end || near == Some(now) && now > step.at {
        let span = end.since(step.at);
        let (split, first_ms, second_ms) = match step.kind {
            CueKind::Messages(min, max) => {
                (step.at, 0.0, (millis(span) * SLOWDOWN).clamp(min, max))
            }
            // after an action, the picture first makes room, and only the last message is seen to travel
            CueKind::Change(room_ms, way) if span.us() >= ROOM_PART => (
                end.since(way).max(step.at + Time(span.us() / ROOM_PART)),
                room_ms,
                BRIEF_MS - ROOM_MS,
            ),
            CueKind::Question(answer_ms) if span > LONGEST_WAY => {
                let way = Time(span.us() / 2);
                let way_ms =
                    (millis(way) * QUESTION_SLOWDOWN).clamp(MIN_QUESTION_MS, MAX_QUESTION_MS);
                // answers that lead to nothing only leave the time to read the headline
                let back_ms = if near.is_some() { answer_ms } else { BRIEF_MS - MIN_QUESTION_MS };
                (step.at + way, way_ms, back_ms)
            }
            CueKind::Change(..) | CueKind::Question(_) | CueKind::Timers => {
                (step.at, 0.0, BRIEF_MS)
            }
        };
        return if now < split {
            stretch(step.at, split, first_ms, Motion::Slow)
        } else {
            stretch(split, end, second_ms, Motion::Slow)
        };
    }

    let Some(wait_end) = hurries_to.map(|next| next.since(LEAD_IN)) else { return Leg::USUAL };
    if now >= wait_end {
        return Leg { motion: Motion::LeadIn, ..Leg::USUAL };
    }
    let span = wait_end.since(end);
    let min_ms = if is_all_wait { BRIEF_MS } else { MIN_WAIT_MS };
    let usual_ms = (millis(span) * WAIT_SLOWDOWN).clamp(min_ms, MAX_WAIT_MS);
    stretch(end, wait_end, step.wait_ms.unwrap_or(usual_ms), Motion::Wait(span))
}

/// Returns the real time from the first of these cues to `end`, if every wait hurries.
pub fn duration_ms(cues: &[Cue], end: Time) -> f64 {
    let mut total_ms = 0.0;
    for (at, cue) in cues.iter().enumerate() {
        let next = cues.get(at + 1).map_or(end, |next| next.at);
        total_ms += cue.hold_ms;
        let mut now = cue.at;
        while now < next {
            let Leg { until, rate, .. } = leg(*cue, Some(next), true, now);
            let until = until.unwrap_or(next);
            total_ms += millis(until.since(now)) / rate;
            now = until;
        }
    }
    total_ms
}

/// Returns how long a story that plays by itself rests on a step. Its clock is stopped there, and
/// the longer sentence is shown too.
pub fn story_step_ms(step: &story::Step) -> f64 {
    LOOK_MS + WORD_MS * step.headline.split(' ').chain(step.text.split(' ')).count() as f64
}

/// Returns how long a caption has to stay, counting the time in which its step plays.
pub fn reading_ms(caption: &str) -> f64 {
    let speed = |sign| if sign >= '\u{3000}' { CHINESE_A_SECOND } else { LETTERS_A_SECOND };
    caption.chars().map(|sign| 1000.0 / speed(sign)).sum::<f64>().round().max(MIN_READING_MS)
}

fn millis(span: Time) -> f64 {
    span.us() as f64 / 1000.0
}
