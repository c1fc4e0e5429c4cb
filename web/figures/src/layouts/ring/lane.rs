//! Keeps a message clear of the labels: it only travels the longest part of its way on which it covers none.
//! This has nothing to do with the *Lanes* view.

use crate::scene::{Element, Point, PointF, Polyline, Rect, Scene};

/// A message's path is cut into this many equal pieces, and each is checked for labels.
const PIECES: u32 = 16;

/// The places of a scene's texts.
pub(super) struct Lane(Vec<Rect>);

impl Lane {
    pub fn new(scene: &Scene) -> Lane {
        Lane(scene.elements.iter().flat_map(Element::text_places).collect())
    }

    /// Returns the longest run of waypoints along which a message of this size is clear, if that's enough of them.
    pub fn clear_part(
        &self,
        points: &[Point],
        size: Rect,
        min_percent: usize,
    ) -> Option<Vec<Point>> {
        // a label is covered while the message's middle is this near to it
        let (across, down) = (size.width() / 2 + 3, size.height() / 2 + 3);
        let near = |it: &Rect| it.shrink_x(-across).with_height(it.height() + 2 * down + 1);
        let bounds = points.iter().map(|it| Rect::square(*it, 2)).reduce(Rect::union)?;
        let blocked = Vec::from_iter(self.0.iter().map(near).filter(|it| it.intersects(bounds)));
        let is_clear = |from: &Point, to: &Point| {
            !blocked
                .iter()
                .any(|it| it.contains(*from) || it.intersects_segment((*from).into(), (*to).into()))
        };

        let run = points.chunk_by(is_clear).max_by_key(|run| run.len())?;
        let is_enough = run.len() > 1 && 100 * run.len() >= min_percent * points.len();
        is_enough.then(|| straightened(run))
    }
}

/// Returns only the ends of a straight run, because each point is a keyframe.
fn straightened(run: &[Point]) -> Vec<Point> {
    let (first, last) = (run[0], run[run.len() - 1]);
    let is_on_line = |(at, point): (usize, &Point)| {
        let even = PointF::from(first).lerp(last.into(), at as f64 / (run.len() - 1) as f64);
        even.distance((*point).into()) < 1.5
    };
    if run.iter().enumerate().all(is_on_line) { vec![first, last] } else { run.to_vec() }
}

/// Returns evenly spaced points of a way, without so many pixels at its start and at its end.
pub(super) fn waypoints(way: &Polyline, start: f64, end: f64) -> Vec<Point> {
    let step = (way.length() - start - end) / f64::from(PIECES);
    (0..=PIECES).map(|piece| way.after(start + step * f64::from(piece)).round()).collect()
}
