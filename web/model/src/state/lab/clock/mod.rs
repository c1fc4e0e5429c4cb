//! The clock of a run: whether time passes, how fast, and which step is being told.
//!
//! It's the page's only clock. Play, examples, stories and figures tell it what to play, and read
//! from it which moment and which beat are shown. `Lab::wake` gives it the real time.

pub mod pace;
mod plan;
mod play;
pub mod playback;
pub mod rest;
mod stepping;
pub mod wait;

use account::steps::{Step, StepKind, Zoom};
use engine::{
    base::{MachineId, Time},
    sim::{
        MomentId,
        timeline::{PromiseWatch, Timeline},
    },
};
use pace::{Cue, Leg};
pub use play::FRAME_MS;
use playback::{Playback, Playhead};
use rest::{Beat, ReadingTime};
use std::collections::VecDeque;
use wait::Skip;

pub struct Clock {
    pub playback: Playback,
    pub viewing: Viewing,
    /// For screen readers: the last landmark, or the step that the visitor has gone to.
    pub announced: Option<Step>,
    /// The last action was one of several that were typed or pasted together.
    pub(super) is_batch: bool,
    /// Detects promises broken since playback last stopped at one, or since the visitor last did something.
    pub(super) watch: PromiseWatch,

    /// The moment of the step that the headline tells.
    told: Option<MomentId>,
    /// A script or `run` has gone past the steps up to this moment.
    pub(super) skipped: MomentId,
    /// Whether the request at this moment passes at the usual speed.
    quick: Option<(MomentId, bool)>,
    /// The steps that the visitor has watched, each with the command of its request.
    watched: Vec<(&'static str, StepKind)>,

    excerpt: Option<Excerpt>,
    /// A wait that the visitor has asked for, and the moment at which it began.
    hurry: Option<(Leg, MomentId)>,
    skip: Option<Skip>,
    /// When time holds after a leader was cut off by hand, and that leader.
    pub(super) hold: Option<(Time, MachineId)>,

    beats: VecDeque<Beat>,
    new_beat: Option<usize>,
    /// By the real clock: when the next beat is due, or else when the caption has been read.
    rest_end_ms: Option<f64>,
    reading_since_ms: Option<f64>,
}

/// What the pace depends on besides the run.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Viewing {
    pub zoom: Zoom,
    pub is_presented: bool,
    pub has_terminal: bool,
    /// The visitor is at a task, in a menu, dragging or typing, so time mustn't hurry.
    pub is_occupied: bool,
    /// Another figure follows this one by itself, once its caption has been read.
    pub reading: Option<ReadingTime>,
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

impl Clock {
    pub(super) fn new(timeline: &Timeline, playing: bool) -> Clock {
        Clock {
            playback: Playback::new(playing),
            viewing: Viewing::default(),
            announced: None,
            is_batch: false,
            watch: timeline.watch(),
            told: None,
            skipped: 0,
            quick: None,
            watched: Vec::new(),
            excerpt: None,
            hurry: None,
            skip: None,
            hold: None,
            beats: VecDeque::new(),
            new_beat: None,
            rest_end_ms: None,
            reading_since_ms: None,
        }
    }

    /// Takes over what the visitor has chosen and watched with another cluster.
    pub(super) fn inherit(&mut self, old: Clock) {
        self.playback.speed = old.playback.speed;
        self.playback.pause_when = old.playback.pause_when;
        self.watched = old.watched;
    }

    /// Forgets everything that names a moment or a time, because another branch has others there.
    pub(super) fn leave_branch(&mut self) {
        self.leave_step();
        self.skipped = 0;
        self.quick = None;
        self.excerpt = None;
        self.hurry = None;
    }

    /// Notes that the playhead has jumped, so no step is told and time doesn't hold.
    pub(super) fn leave_step(&mut self) {
        self.told = None;
        self.hold = None;
    }

    fn is_excerpt_over(&self, timeline: &Timeline) -> bool {
        self.excerpt.as_ref().is_some_and(|it| it.is_over(timeline))
    }

    /// Returns the time at which the pace changes or time holds.
    fn leg_end(&self) -> Time {
        let ends = [
            self.playback.leg.and_then(|leg| leg.until),
            self.hold.map(|(at, _)| at),
            self.excerpt.as_ref().and_then(|it| it.end_at),
        ];
        ends.into_iter().flatten().min().unwrap_or(Time(u64::MAX))
    }

    /// Returns true if the picture moves on by itself.
    pub fn is_running(&self) -> bool {
        self.playback.playing || self.has_beats()
    }

    pub fn set_speed(&mut self, speed: usize) {
        self.playback.speed = speed.min(playback::SPEEDS.len() - 1);
        self.playback.leg = None;
        self.playback.is_live = false;
        self.playback.jump();
    }

    pub fn playhead(&self, timeline: &Timeline) -> Playhead {
        Playhead {
            moment: timeline.cursor(),
            time_us: timeline.now().us(),
            playing: self.playback.playing,
            speed: self.playback.speed,
            resumes: self.playback.resumes,
            hold: self.hold.map(|(at, leader)| (at.us(), leader.0)),
            is_live: self.playback.is_live,
        }
    }

    /// Returns the leader that was cut off, while time holds for the visitor's choice.
    pub fn held_leader(&self, timeline: &Timeline) -> Option<MachineId> {
        let (at, leader) = self.hold?;
        (!self.playback.playing && timeline.now() == at).then_some(leader)
    }

    /// Returns the moment at which the clock will stop, while an excerpt plays.
    pub fn excerpt_end(&self) -> Option<MomentId> {
        self.excerpt.as_ref().map(|excerpt| excerpt.end)
    }
}
