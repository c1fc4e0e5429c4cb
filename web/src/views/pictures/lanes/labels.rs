//! The words on the diagram: a label for each kind of arrow, and the rule that no word covers another.

use super::picture::{Geometry, Layer, Shape, breadth};
use model::{present::pictures::lanes::LanesView, text::Words};

/// The box of a word: left, right, and its baseline.
type Taken = (f64, f64, f64);

/// Removes each word that would cover an earlier one, or leave the picture. Returns the boxes of the others.
pub(super) fn thin(layers: &mut [Layer], at: &Geometry) -> Vec<Taken> {
    let mut taken = Vec::new();
    for layer in layers {
        layer.shapes.retain(|shape| match shape {
            Shape::Text { x, y, text, .. } => take(&mut taken, at, (*x, x + breadth(text), *y)),
            Shape::Rect { .. } | Shape::Path { .. } => true,
        });
    }
    taken
}

fn take(taken: &mut Vec<Taken>, at: &Geometry, word: Taken) -> bool {
    let (left, right, y) = word;
    let meets = |it: &Taken| left < it.1 + 3.0 && it.0 < right + 3.0 && (y - it.2).abs() < LINE;
    let is_free = left >= 0.0 && right <= at.width && !taken.iter().any(meets);
    taken.extend(is_free.then_some(word));
    is_free
}

/// Labels the arrows of the followed request, or all arrows if there's none. Each kind is labelled once, beside the first of its
/// arrows that has room.
pub(super) fn arrows(
    view: &LanesView,
    at: &Geometry,
    mut taken: Vec<Taken>,
    words: Words,
) -> Vec<Shape> {
    let (mut shapes, mut named) = (Vec::new(), Vec::new());
    let is_followed = !view.followed.is_empty();
    for line in view.lines.iter().filter(|it| !is_followed || view.followed.contains(&it.packet)) {
        let text = super::symbols::word(words, line).filter(|_| !named.contains(&line.kind));
        let Some((text, [a, b])) = text.zip(at.segment(view, line)) else { continue };
        let wide = breadth(text);
        // in two rows between two lanes, on either side of the arrow
        let spots = (0..4 * view.lanes.len()).filter_map(|spot| {
            let y = at.y(spot / 4) + at.lane * [0.34, 0.66][spot / 2 % 2];
            let part = (y - a.1) / (b.1 - a.1);
            let x = a.0 + (b.0 - a.0) * part;
            let x = if spot % 2 == 0 { x + 7.0 } else { x - 7.0 - wide };
            (0.0..=1.0).contains(&part).then_some((x, x + wide, y + 4.0))
        });
        let mut spots = spots.filter(|spot| spot.0 >= at.x(view.window.from));
        if let Some((x, _, y)) = spots.find(|spot| take(&mut taken, at, *spot)) {
            let class = if is_followed { "arrow-name followed" } else { "arrow-name" }.into();
            shapes.push(Shape::Text { class, x, y, text: text.into(), verbatim: false });
            named.push(line.kind);
        }
    }
    shapes
}

/// The least distance between the baselines of two words.
const LINE: f64 = 11.0;
