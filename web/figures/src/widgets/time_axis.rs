//! The axis of every picture in which time runs to the right: the lanes, a lease's lifetime, and what programs believed.

use super::{FreeSpace, detail_id};
use crate::scene::{Anchor, Em, Layer, Rect, Scene, Text, Theme, TimeScale, Tone};
use engine::base::Time;

const MIN_TICK_DISTANCE: Em = Em(6.0);
const SECOND: Time = Time::from_ms(1000);

#[derive(Clone, Copy)]
pub struct TimeAxis<'a> {
    pub scale: &'a TimeScale,
    /// The time that is called 0.
    pub origin: Time,
    /// The places of the window's start and end.
    pub left: i32,
    pub right: i32,
}

impl TimeAxis<'_> {
    /// Returns the place of a time, which may lie beyond the axis.
    pub fn x(&self, at: Time) -> i32 {
        let offset = f64::from(self.right - self.left) * self.scale.share(at);
        self.left.saturating_add(offset.round() as i32)
    }

    /// Returns the place of a time, or the end of the axis that it lies beyond.
    pub fn clamped_x(&self, at: Time) -> i32 {
        self.x(at).min(self.right).max(self.left)
    }

    /// Writes round times into a line where they have room, and returns their places.
    pub fn draw(
        &self,
        theme: &Theme,
        scene: &mut Scene,
        space: &mut FreeSpace,
        line: Rect,
        now: Time,
    ) -> Vec<i32> {
        let (step, mut places) = (self.step(theme), Vec::new());
        for (nth, since_origin) in self.ticks(step, now).into_iter().enumerate() {
            let us = since_origin.us() as f64;
            let name = if since_origin.max(step) < SECOND {
                format!("{} ms", us / 1e3)
            } else {
                format!("{} s", us / 1e6)
            };
            let x = self.x(self.origin + since_origin);
            let (id, at) = (
                detail_id(Layer::Elements, "time", nth).shared(),
                Rect::around(x, line.center_y(), 0, 0),
            );
            let label = theme.label(id, &Text::literal(name).tone(Tone::Muted), at, Anchor::Middle);
            let rect = label.rect.clamp_x(Rect::from_size(scene.width, scene.height));
            if space.is_free(rect) && !space.is_taken(rect.shrink_x(-theme.margin)) {
                space.place(scene, label, [rect]);
                places.push(x);
            }
        }
        places
    }

    /// Returns the least round time that keeps two ticks apart.
    fn step(&self, theme: &Theme) -> Time {
        let unfolded_us: u64 = self.scale.unfolded().map(|it| it.span().us()).sum();
        let count = ((self.right - self.left) / theme.px(MIN_TICK_DISTANCE)).max(1);
        let least_us = (unfolded_us / count as u64).max(1);
        let magnitude = 10_u64.pow(least_us.ilog10());
        let mut round = [1, 2, 5].into_iter().map(|digit| digit * magnitude);
        Time(round.find(|it| *it >= least_us).unwrap_or(magnitude.saturating_mul(10)))
    }

    /// Returns round times outside the folds. Beyond a fold, they would give away how long it lasts.
    fn ticks(&self, step: Time, now: Time) -> Vec<Time> {
        let (scale, origin, step_us) = (self.scale, self.origin, step.us());
        let mut ticks = Vec::new();
        for stretch in scale.unfolded().filter(|it| it.from <= now && it.to >= origin) {
            let first = stretch.from.since(origin).us().div_ceil(step_us);
            let last = stretch.to.since(origin).us() / step_us;
            // between folds, a row of ticks would run into their lengths
            let only = if first == 0 { 0 } else { (first + last).div_ceil(2) };
            let is_busy = scale.folds.len() > 1;
            ticks.extend(
                (first..=last).filter(|it| !is_busy || *it == only).map(|it| Time(it * step_us)),
            );
        }
        ticks
    }
}
