//! One element in a transition: how it looks and where it is at any time.

use super::{Beat, CubicBezier, Element, PointF, Rect};
use std::rc::Rc;

#[derive(Clone, Copy, Default, PartialEq, Debug)]
pub struct Clock {
    pub real_ms: f64,
    /// The engine's time, which messages follow. While that stands still, they're where their scene has them.
    pub virtual_us: Option<f64>,
}

/// Where an element is in one frame.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pose {
    /// Its middle.
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
    pub opacity: f64,
    /// In degrees.
    pub tilt: f64,
}

impl Pose {
    pub fn of(rect: Rect) -> Pose {
        Pose {
            x: f64::from(rect.left + rect.right) / 2.0,
            y: f64::from(rect.top + rect.bottom) / 2.0,
            width: rect.width().into(),
            height: rect.height().into(),
            opacity: 1.0,
            tilt: 0.0,
        }
    }

    pub(super) fn at(self, PointF { x, y }: PointF) -> Pose {
        Pose { x, y, ..self }
    }

    pub(super) fn transparent(self) -> Pose {
        Pose { opacity: 0.0, ..self }
    }

    fn lerp(self, to: Pose, progress: f64) -> Pose {
        let mix = |from: f64, to: f64| from + (to - from) * progress;
        Pose {
            x: mix(self.x, to.x),
            y: mix(self.y, to.y),
            width: mix(self.width, to.width),
            height: mix(self.height, to.height),
            opacity: mix(self.opacity, to.opacity),
            tilt: mix(self.tilt, to.tilt),
        }
    }
}

/// An element with its part in a transition.
#[derive(Clone, Debug)]
pub struct Actor {
    pub element: Rc<Element>,
    pub is_leaving: bool,
    /// The look that it keeps until its beat has come.
    pub(super) earlier: Option<(Rc<Element>, Cue)>,
    pub(super) movement: Option<Movement>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Movement {
    pub from: Pose,
    pub to: Pose,
    pub route: Option<CubicBezier>,
    /// It isn't there before its beat.
    pub is_entering: bool,
    pub cue: Cue,
    /// It first follows its row up or down, and only moves along it in its own beat.
    pub lift: Option<Cue>,
    /// How far below its row it ends.
    pub fall: f64,
}

/// A beat, and its time once all beats of the transition are known.
#[derive(Clone, Copy, Debug)]
pub(super) struct Cue {
    pub beat: Beat,
    pub start_ms: f64,
    pub end_ms: f64,
}

impl Cue {
    pub(super) fn unscheduled(beat: Beat) -> Cue {
        Cue { beat, start_ms: f64::INFINITY, end_ms: f64::INFINITY }
    }

    /// Returns how much of the way is done, from 0 to 1.
    fn progress(self, real_ms: f64) -> f64 {
        ease(((real_ms - self.start_ms) / (self.end_ms - self.start_ms)).clamp(0.0, 1.0))
    }

    pub(super) fn is_unscheduled(self) -> bool {
        self.start_ms.is_infinite()
    }
}

impl Movement {
    pub(super) fn new(from: Pose, to: Pose, beat: Beat) -> Movement {
        Movement {
            from,
            to,
            route: None,
            is_entering: false,
            cue: Cue::unscheduled(beat),
            lift: None,
            fall: 0.0,
        }
    }

    pub(super) fn pose(&self, real_ms: f64) -> Pose {
        let Movement { from, to, route, is_entering, cue, lift, fall } = *self;
        if real_ms >= cue.end_ms {
            return to;
        }

        let lifted = Pose { y: to.y - fall, height: to.height, ..from };
        let from = lift.map_or(from, |lift| from.lerp(lifted, lift.progress(real_ms)));
        if real_ms < cue.start_ms {
            return if is_entering { from.transparent() } else { from };
        }

        let progress = cue.progress(real_ms);
        let pose = from.lerp(to, progress);
        route.map_or(pose, |route| pose.at(route.at(progress)))
    }

    pub(super) fn travels(&self) -> bool {
        Pose { opacity: self.to.opacity, ..self.from } != self.to
    }
}

impl Actor {
    pub(super) fn resting(element: Rc<Element>) -> Actor {
        Actor { element, is_leaving: false, earlier: None, movement: None }
    }

    /// Returns the element as it looks at this time.
    pub fn look(&self, clock: Clock) -> &Rc<Element> {
        let earlier = self.earlier.as_ref().filter(|(_, cue)| clock.real_ms < cue.start_ms);
        earlier.map_or(&self.element, |(element, _)| element)
    }

    pub fn pose(&self, clock: Clock) -> Pose {
        match self.movement {
            Some(movement) if self.is_leaving || clock.real_ms < movement.cue.end_ms => {
                movement.pose(clock.real_ms)
            }
            _ => self.rest(clock),
        }
    }

    /// Returns where it is once its movement or its flight is over, if it still looks as it does now.
    pub fn destination(&self, clock: Clock) -> Pose {
        match self.movement {
            Some(movement) if self.is_leaving => movement.to,
            _ => {
                self.rest(Clock { virtual_us: clock.virtual_us.and(Some(f64::INFINITY)), ..clock })
            }
        }
    }

    fn rest(&self, clock: Clock) -> Pose {
        let pose = Pose::of(self.look(clock).rect);
        let flight = self.element.flight().zip(clock.virtual_us);
        flight.map_or(pose, |(flight, now)| pose.at(flight.at(flight.progress(now))))
    }

    /// Returns when it stops changing, by the real clock. A flight doesn't count, because that follows the engine's time.
    pub fn end_ms(&self) -> f64 {
        let moved = self.movement.map_or(0.0, |movement| movement.cue.end_ms);
        moved.max(self.earlier.as_ref().map_or(0.0, |(_, cue)| cue.start_ms))
    }

    pub(super) fn cues(&mut self) -> impl Iterator<Item = &mut Cue> {
        let look = self.earlier.as_mut().map(|(_, cue)| cue);
        let moves = self.movement.iter_mut().flat_map(|it| it.lift.iter_mut().chain([&mut it.cue]));
        look.into_iter().chain(moves)
    }
}

/// Starts and ends softly.
fn ease(progress: f64) -> f64 {
    progress * progress * (3.0 - 2.0 * progress)
}
