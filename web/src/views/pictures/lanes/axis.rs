//! The time scale of the diagram: round times, and lines down from them.

use super::picture::{Geometry, Shape, TOP};
use engine::base::Time;
use model::text::{Exact, span};
use std::fmt::Write;

/// Draws the scale. Labels that would be hidden by the playhead's handle, at `now`, are left out.
pub(super) fn axis(at: &Geometry, now: Time) -> Vec<Shape> {
    let span = at.window.span().us();
    let least = (span as f64 * TICK_APART / at.breadth()) as u64;
    let step = nice(least.max(1));
    let mut d = String::new();
    let mut shapes = Vec::new();
    let mut tick = at.window.from.us().div_ceil(step) * step;
    while tick <= at.window.to.us() {
        let x = at.x(Time(tick));
        let _ = write!(d, "M{x:.1} {:.1}V{:.1}", TOP - 3.0, at.bottom());
        let text = if step < 1000 { Exact(Time(tick)).to_string() } else { span_text(tick, step) };
        let handle = at.x(now) - x;
        let covered = handle > -HANDLE && handle < text.len() as f64 * LETTER + HANDLE;
        if x + 40.0 < at.width && !covered {
            let (class, x, y) = ("time".into(), x + 3.0, TOP - 6.0);
            shapes.push(Shape::Text { class, x, y, text, verbatim: true });
        }
        tick += step;
    }
    shapes.push(Shape::Path { class: "grid".into(), d });
    shapes
}

/// Formats a time. Whole seconds or milliseconds don't need more digits than the step has.
fn span_text(us: u64, step: u64) -> String {
    match (step.is_multiple_of(1_000_000), us < 1_000_000) {
        (true, _) => format!("{} s", us / 1_000_000),
        (false, true) => format!("{} ms", us / 1000),
        (false, false) => span(Time(us)),
    }
}

/// Returns the smallest number that is 1, 2 or 5 times a power of ten and at least `least`.
fn nice(least: u64) -> u64 {
    let mut power = 1;
    loop {
        if let Some(step) = [1, 2, 5].map(|n| n * power).into_iter().find(|step| *step >= least) {
            return step;
        }
        power *= 10;
    }
}

/// The least distance between two labels of the scale, in pixels.
const TICK_APART: f64 = 92.0;
/// Half the width of the playhead's handle, and the width of a letter.
const HANDLE: f64 = 6.0;
const LETTER: f64 = 7.0;
