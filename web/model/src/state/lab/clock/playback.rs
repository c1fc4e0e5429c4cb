//! Maps real time to virtual time: whether virtual time passes, and how fast.

use super::pace::{Leg, USUAL_RATE};
use account::Motion;
use engine::{base::Time, sim::MomentId};
use serde::{Deserialize, Serialize};

/// All speeds. Browsers store the index, so a new one goes to the end.
pub static SPEEDS: [Speed; 11] = [
    Speed::Slower(1000),
    Speed::Slower(200),
    Speed::Slower(100),
    Speed::Slower(20),
    Speed::Slower(5),
    Speed::Times(1),
    Speed::Times(10),
    Speed::Times(100),
    Speed::Max,
    Speed::Auto,
    Speed::EveryStep,
];

/// Those that the menu lists. An earlier release has offered the others, so a browser may have them.
pub const LISTED_SPEEDS: [usize; 5] = [AUTO, EVERY_STEP, 3, REAL_TIME, 8];

/// Indexes into [`SPEEDS`].
pub const AUTO: usize = 9;
pub const EVERY_STEP: usize = 10;
pub const REAL_TIME: usize = 5;

/// Whether and how fast virtual time passes.
#[derive(Clone, Copy, Default, PartialEq, Debug)]
pub struct Playback {
    pub playing: bool,
    /// Index into [`SPEEDS`].
    pub speed: usize,
    pub pause_when: PauseWhen,
    /// How time passes now, if the steps decide that.
    pub leg: Option<Leg>,
    /// The visitor didn't stop the clock themselves, so their next action starts it.
    pub resumes: bool,

    /// Time keeps up with a live cluster, so everything that's known of it is due.
    pub is_live: bool,
    /// The event that paused playback.
    pub paused_by: Option<PauseWhen>,
    /// A point at which both times are known: real milliseconds and virtual time.
    anchor: Option<(f64, Time)>,
}

impl Playback {
    pub fn new(playing: bool) -> Playback {
        Playback { playing, speed: AUTO, ..Playback::default() }
    }

    /// Returns the playback as the buttons show it. A story that plays by itself counts as playing.
    pub fn shown_as(self, playing: bool) -> Playback {
        Playback { playing, ..self }
    }

    /// Returns how many virtual milliseconds pass per real one. Infinite means full speed.
    pub fn rate(&self) -> f64 {
        self.leg.map_or(self.chosen().rate(), |leg| leg.rate)
    }

    pub fn chosen(&self) -> Speed {
        SPEEDS[self.speed]
    }

    pub fn is_auto(&self) -> bool {
        matches!(self.chosen(), Speed::Auto | Speed::EveryStep)
    }

    pub fn motion(&self) -> Motion {
        self.leg.map_or(Motion::Usual, |leg| leg.motion)
    }

    pub(crate) fn set_leg(&mut self, leg: Option<Leg>) {
        let rate = self.rate();
        self.leg = leg;
        if self.rate() != rate {
            self.jump();
        }
    }

    /// Returns the virtual time that passes in so many real milliseconds at the chosen speed. Full speed counts as real time.
    pub fn virtual_time(&self, real_ms: f64) -> Time {
        let rate = self.chosen().rate();
        Time((real_ms * if rate.is_finite() { rate } else { 1.0 } * 1000.0) as u64)
    }

    /// Returns a span of virtual time as text, and the real time that it takes if that differs.
    pub fn countdown(&self, left: Time) -> (String, Option<String>) {
        let text = |seconds: f64| match seconds {
            long if long >= 100.0 => format!("{long:.0} s"),
            short => format!("{short:.1} s"),
        };
        let (left, rate) = (left.us() as f64 / 1e6, self.rate());
        // the rate of a step says nothing about the time after it
        let differs = self.playing
            && self.motion() == Motion::Usual
            && rate.is_finite()
            && (rate - 1.0).abs() > f64::EPSILON;
        (text(left), differs.then(|| text(left / rate)))
    }

    /// Forgets how the two times relate, after virtual time jumped or its speed changed.
    pub fn jump(&mut self) {
        self.anchor = None;
    }

    /// The computer hasn't kept up. Of what it's behind, only `most_ms` real milliseconds are made up for.
    pub fn owe(&mut self, now_ms: f64, now: Time, most_ms: f64) {
        if self.until(now_ms, now) < -most_ms {
            self.anchor = Some((now_ms - most_ms, now));
        }
    }

    /// Returns the virtual time that should be reached by now. After a long gap, such as a tab in the background, time continues
    /// from where it was.
    pub fn target(&mut self, now_ms: f64, now: Time) -> Time {
        let rate = self.rate();
        let (then, from) = *self.anchor.get_or_insert((now_ms, now));
        if rate.is_infinite() || self.is_live {
            return Time(u64::MAX);
        }
        let target = Time(from.us() + ((now_ms - then).max(0.0) * rate * 1000.0) as u64);
        // in the shortest steps, a single microsecond takes longer than the gap
        let behind_ms = target.since(now + Time(1)).us() as f64 / 1000.0 / rate;
        if behind_ms > GAP_MS {
            self.anchor = Some((now_ms, now));
            return now;
        }
        target
    }

    /// Returns the real milliseconds until virtual time reaches `due`.
    pub fn until(&self, now_ms: f64, due: Time) -> f64 {
        let Some((then, from)) = self.anchor else { return 0.0 };
        let rate = self.rate();
        if rate.is_infinite() {
            return 0.0;
        }
        then + due.since(from).us() as f64 / 1000.0 / rate - now_ms
    }
}

/// After a longer gap than this, the page was probably asleep, and virtual time doesn't catch up.
const GAP_MS: f64 = 1500.0;

/// The speed of virtual time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Speed {
    /// This many times slower than real time.
    Slower(u32),
    /// This many times faster; 1 is real time.
    Times(u32),
    /// As fast as the page can compute.
    Max,
    /// Step by step, except for requests that the visitor already knows.
    Auto,
    EveryStep,
}

impl Speed {
    /// Returns the virtual milliseconds in a real one, while no step is played.
    fn rate(self) -> f64 {
        match self {
            Speed::Slower(n) => 1.0 / f64::from(n),
            Speed::Times(n) => f64::from(n),
            Speed::Max => f64::INFINITY,
            Speed::Auto | Speed::EveryStep => USUAL_RATE,
        }
    }
}

/// When playback pauses by itself. A violated invariant always pauses it.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum PauseWhen {
    #[default]
    Never,
    LeaderElected,
    Answered,
    Crashed,
    /// A member drops entries because the leader has others in their place.
    Dropped,
}

/// Where the playhead is and how it moves, so that you can come back to it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Playhead {
    pub moment: MomentId,
    /// Time may have passed since that moment.
    pub time_us: u64,
    pub playing: bool,
    pub speed: usize,
    /// See [`Playback::resumes`].
    #[serde(default)]
    pub resumes: bool,
    /// The microsecond at which time holds for the visitor's choice, and the leader that they've cut off.
    #[serde(default)]
    pub hold: Option<(u64, u64)>,
    #[serde(skip)]
    pub is_live: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn virtual_time_passes_at_the_chosen_speed() {
        let mut playback = Playback::new(true);
        let start = Time::from_ms(1000);
        assert_eq!(playback.target(50.0, start), start);
        assert_eq!(playback.target(250.0, start), start + Time::from_ms(10));
        assert!((playback.until(250.0, start + Time::from_ms(20)) - 200.0).abs() < 1e-6);
    }

    #[test]
    fn a_slow_computer_catches_up_only_a_little() {
        let mut playback = Playback::new(true);
        let start = Time::from_ms(1000);
        playback.target(0.0, start);
        playback.owe(20.0, start, 40.0);
        assert_eq!(playback.target(20.0, start), start + Time::from_ms(1));
        playback.owe(1000.0, start, 40.0);
        assert_eq!(playback.target(1000.0, start), start + Time::from_ms(2));
    }

    #[test]
    fn a_step_of_one_microsecond_ends() {
        let mut playback = Playback::new(true);
        playback.set_leg(Some(Leg {
            until: Some(Time(1)),
            rate: 0.001 / 2000.0,
            motion: Motion::Slow,
        }));
        let targets = [0.0, 1000.0, 2040.0].map(|real_ms| playback.target(real_ms, Time(0)));
        assert_eq!(targets, [Time(0), Time(0), Time(1)]);
    }

    #[test]
    fn time_does_not_catch_up_after_a_long_gap() {
        let mut playback = Playback::new(true);
        let start = Time::from_ms(1000);
        playback.target(0.0, start);
        assert_eq!(playback.target(60_000.0, start), start);
        assert_eq!(playback.target(60_020.0, start), start + Time::from_ms(1));
    }
}
