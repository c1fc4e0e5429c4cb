//! An actor's whole way as keyframes, so that the browser can play it by itself.

use super::{Actor, Clock, Flight, Pose, actor::Movement};

/// A curve is played as this many straight pieces.
const CURVE_PIECES: usize = 16;
/// The same for a movement in two beats, which may be seconds apart.
const LIFTED_PIECES: usize = 48;
/// An element that enters is transparent this long before it sets out.
const LEAD_IN_MS: f64 = 1.0;

#[derive(Clone, PartialEq, Debug)]
pub struct Keyframes {
    /// By the real clock. Until then, the first pose holds.
    pub start_ms: f64,
    pub duration_ms: f64,
    /// Each with its part of the duration, from 0 to 1.
    pub poses: Vec<(f64, Pose)>,
    /// The way from each pose to the next starts and ends softly.
    pub is_eased: bool,
}

impl Keyframes {
    /// Lets the last pose stay for a while.
    pub fn held_for(mut self, hold_ms: f64) -> Keyframes {
        let moving = self.duration_ms / (self.duration_ms + hold_ms);
        for (offset, _) in &mut self.poses {
            *offset *= moving;
        }
        self.poses.extend(self.poses.last().map(|(_, last)| (1.0, *last)));
        Keyframes { duration_ms: self.duration_ms + hold_ms, ..self }
    }
}

impl Actor {
    /// `rate` is the virtual milliseconds in a real one. Returns `None` if the actor stands still.
    pub fn keyframes(&self, clock: Clock, rate: f64) -> Option<Keyframes> {
        if let Some(movement) = self.movement.filter(|it| clock.real_ms < it.cue.end_ms) {
            return Some(movement.keyframes());
        }
        if self.is_leaving {
            return None;
        }

        let flight @ Flight { way, sent, due } = self.element.flight()?;
        let real_ms = |virtual_us: f64| virtual_us / 1000.0 / rate;
        let pieces = (way.len() - 1).min(CURVE_PIECES);
        Some(Keyframes {
            start_ms: clock.real_ms - real_ms(clock.virtual_us? - sent.us() as f64),
            duration_ms: real_ms(due.since(*sent).us() as f64),
            poses: sample(pieces, |offset| Pose::of(self.element.rect).at(flight.at(offset))),
            is_eased: false,
        })
    }
}

impl Movement {
    fn keyframes(&self) -> Keyframes {
        let start_ms = self.lift.unwrap_or(self.cue).start_ms;
        let length_ms = self.cue.end_ms - start_ms;
        let pieces = match (self.lift, self.route) {
            (Some(_), _) => LIFTED_PIECES,
            (None, Some(_)) => CURVE_PIECES,
            (None, None) => 1,
        };
        let way = sample(pieces, |offset| self.pose(start_ms + length_ms * offset));

        let duration_ms = LEAD_IN_MS + length_ms;
        let mut poses = vec![(0.0, self.pose(start_ms - LEAD_IN_MS))];
        for (offset, pose) in way {
            poses.push(((LEAD_IN_MS + length_ms * offset) / duration_ms, pose));
        }
        Keyframes { start_ms: start_ms - LEAD_IN_MS, duration_ms, poses, is_eased: pieces == 1 }
    }
}

fn sample(pieces: usize, pose: impl Fn(f64) -> Pose) -> Vec<(f64, Pose)> {
    let offsets = (0..=pieces).map(|piece| piece as f64 / pieces as f64);
    offsets.map(|offset| (offset, pose(offset))).collect()
}
