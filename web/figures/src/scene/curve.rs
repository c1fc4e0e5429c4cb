//! The lines along which things travel. A progress goes from 0 at the start to 1 at the end.

use super::{Point, PointF};

/// Straight pieces between two or more points.
#[derive(Clone, PartialEq, Debug)]
pub struct Polyline(pub Vec<PointF>);

impl Polyline {
    pub fn straight(from: PointF, to: PointF) -> Polyline {
        Polyline(vec![from, to])
    }

    pub fn start(&self) -> PointF {
        self.0[0]
    }

    pub fn end(&self) -> PointF {
        self.0[self.0.len() - 1]
    }

    pub fn reversed(mut self) -> Polyline {
        self.0.reverse();
        self
    }

    pub fn at(&self, progress: f64) -> PointF {
        along(&self.0, progress)
    }

    pub fn segments(&self) -> impl Iterator<Item = (PointF, PointF)> {
        self.0.windows(2).map(|pair| (pair[0], pair[1]))
    }

    pub fn length(&self) -> f64 {
        self.segments().map(|(from, to)| from.distance(to)).sum()
    }

    /// Returns the point that is this many pixels along the line.
    pub fn after(&self, mut pixels: f64) -> PointF {
        for (from, to) in self.segments() {
            if pixels <= from.distance(to) {
                return from.towards(to, pixels);
            }
            pixels -= from.distance(to);
        }
        self.end()
    }

    /// Returns a path whose corners are as round as their pieces allow.
    pub fn rounded_path(&self, radius: f64) -> String {
        let print = |PointF { x, y }| format!("{x:.1} {y:.1}");
        let mut path = format!("M{}", print(self.start()));
        for &[before, corner, after] in self.0.array_windows() {
            let radius = radius.min(corner.distance(before).min(corner.distance(after)) / 2.0);
            path += &format!("L{}", print(corner.towards(before, radius)));
            if radius > 0.0 {
                path += &format!("Q{} {}", print(corner), print(corner.towards(after, radius)));
            }
        }
        format!("{path}L{}", print(self.end()))
    }

    /// Returns the `d` attribute of an SVG path.
    pub fn path(&self) -> String {
        self.0.iter().fold("M".into(), |path, at| path + &format!("{:.1} {:.1} ", at.x, at.y))
    }
}

/// Each piece takes the same share of the progress, however long it is.
pub(super) fn along(points: &[impl Copy + Into<PointF>], progress: f64) -> PointF {
    let last = points.len() - 1;
    let pieces = progress * last as f64;
    let piece = (pieces as usize).min(last - 1);
    points[piece].into().lerp(points[piece + 1].into(), pieces - piece as f64)
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CubicBezier {
    pub from: Point,
    pub controls: [Point; 2],
    pub to: Point,
}

impl CubicBezier {
    pub fn straight(from: Point, to: Point) -> CubicBezier {
        let third = |n: i32| Point {
            x: from.x + (to.x - from.x) * n / 3,
            y: from.y + (to.y - from.y) * n / 3,
        };
        CubicBezier { from, controls: [third(1), third(2)], to }
    }

    /// Returns a curve that leaves and arrives sideways, and turns at `x`.
    pub fn via_x(from: Point, x: i32, to: Point) -> CubicBezier {
        CubicBezier { from, controls: [Point { x, ..from }, Point { x, ..to }], to }
    }

    /// Returns a curve that leaves and arrives upright.
    pub fn vertical(from: Point, to: Point) -> CubicBezier {
        let y = from.y.midpoint(to.y);
        CubicBezier { from, controls: [Point { y, ..from }, Point { y, ..to }], to }
    }

    /// Returns the curve up to a progress, by de Casteljau's construction.
    pub fn until(self, progress: f64) -> CubicBezier {
        let mix = |from, to| CubicBezier::straight(from, to).point(progress);
        let [one, two] = self.controls;
        let first = mix(self.from, one);
        CubicBezier {
            from: self.from,
            controls: [first, mix(first, mix(one, two))],
            to: self.point(progress),
        }
    }

    pub fn reversed(self) -> CubicBezier {
        CubicBezier { from: self.to, controls: [self.controls[1], self.controls[0]], to: self.from }
    }

    pub fn at(self, progress: f64) -> PointF {
        let [from, one, two, to] =
            [self.from, self.controls[0], self.controls[1], self.to].map(PointF::from);
        let mix = |from: PointF, to| from.lerp(to, progress);
        let middle = mix(one, two);
        mix(mix(mix(from, one), middle), mix(middle, mix(two, to)))
    }

    /// Returns it as straight pieces.
    pub fn flattened(self) -> Polyline {
        const PIECES: u32 = 16;
        Polyline((0..=PIECES).map(|piece| self.at(f64::from(piece) / f64::from(PIECES))).collect())
    }

    /// Returns the nearest pixel.
    pub fn point(self, progress: f64) -> Point {
        self.at(progress).round()
    }
}
