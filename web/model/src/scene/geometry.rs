//! Rectangles and curves, in CSS pixels from the top left corner of a scene.

use super::Anchor;

/// A rectangle, in pixels.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Rect {
    pub left: i32,
    pub top: i32,
    pub right: i32,
    pub bottom: i32,
}

impl Rect {
    /// Returns a rectangle with its top left corner at the origin.
    pub fn from_size(width: i32, height: i32) -> Rect {
        Rect { left: 0, top: 0, right: width, bottom: height }
    }

    pub fn square(center: Point, side: i32) -> Rect {
        Rect::around(center.x, center.y, side, side)
    }

    pub fn around(x: i32, y: i32, width: i32, height: i32) -> Rect {
        let (left, top) = (x - width / 2, y - height / 2);
        Rect { left, top, right: left + width, bottom: top + height }
    }

    /// From `left` to `right`, with its middle at `y`.
    pub fn between(left: i32, right: i32, y: i32, height: i32) -> Rect {
        Rect { left, right, ..Rect::around(0, y, 0, height) }
    }

    pub fn center_x(self) -> i32 {
        (self.left + self.right) / 2
    }

    pub fn center_y(self) -> i32 {
        (self.top + self.bottom) / 2
    }

    pub fn width(self) -> i32 {
        self.right - self.left
    }

    pub fn height(self) -> i32 {
        self.bottom - self.top
    }

    pub fn center(self) -> Point {
        Point { x: self.center_x(), y: self.center_y() }
    }

    pub fn left_center(self) -> Point {
        Point { x: self.left, y: self.center_y() }
    }

    pub fn right_center(self) -> Point {
        Point { x: self.right, y: self.center_y() }
    }

    pub fn center_top(self) -> Point {
        Point { x: self.center_x(), y: self.top }
    }

    pub fn center_bottom(self) -> Point {
        Point { x: self.center_x(), y: self.bottom }
    }

    pub fn anchor_x(self, anchor: Anchor) -> i32 {
        match anchor {
            Anchor::Start => self.left,
            Anchor::Middle => self.center_x(),
            Anchor::End => self.right,
        }
    }

    /// Returns a rectangle of this size at the start, the middle or the end, and halfway down.
    pub fn align(self, width: i32, height: i32, anchor: Anchor) -> Rect {
        let left = anchor.left(self.anchor_x(anchor), width);
        Rect::between(left, left + width, self.center_y(), height)
    }

    /// Changes the height around the middle.
    pub fn with_height(self, height: i32) -> Rect {
        Rect::between(self.left, self.right, self.center_y(), height)
    }

    /// Takes the left and the right edge from another rectangle.
    pub fn with_x_of(self, other: Rect) -> Rect {
        Rect { left: other.left, right: other.right, ..self }
    }

    /// Moves the left and the right edge inwards.
    pub fn shrink_x(self, by: i32) -> Rect {
        let by = by.min(self.width() / 2);
        Rect { left: self.left + by, right: self.right - by, ..self }
    }

    pub fn translate(self, by: Point) -> Rect {
        Rect {
            left: self.left + by.x,
            top: self.top + by.y,
            right: self.right + by.x,
            bottom: self.bottom + by.y,
        }
    }

    /// Moves it sideways until it's within a frame.
    pub fn clamp_x(self, frame: Rect) -> Rect {
        let left = self.left.min(frame.right - self.width()).max(frame.left);
        Rect { left, right: left + self.width(), ..self }
    }

    /// Cuts a strip off and returns it. So do the next three, at the other sides.
    pub fn take_top(&mut self, height: i32) -> Rect {
        self.top += height;
        Rect { top: self.top - height, bottom: self.top, ..*self }
    }

    pub fn take_bottom(&mut self, height: i32) -> Rect {
        self.bottom -= height;
        Rect { top: self.bottom, bottom: self.bottom + height, ..*self }
    }

    pub fn take_left(&mut self, width: i32) -> Rect {
        self.left += width;
        Rect { left: self.left - width, right: self.left, ..*self }
    }

    pub fn take_right(&mut self, width: i32) -> Rect {
        self.right -= width;
        Rect { left: self.right, right: self.right + width, ..*self }
    }

    pub fn expand(self, by: i32) -> Rect {
        Rect {
            left: self.left - by,
            top: self.top - by,
            right: self.right + by,
            bottom: self.bottom + by,
        }
    }

    pub fn union(self, other: Rect) -> Rect {
        Rect {
            left: self.left.min(other.left),
            top: self.top.min(other.top),
            right: self.right.max(other.right),
            bottom: self.bottom.max(other.bottom),
        }
    }

    pub fn contains(self, point: Point) -> bool {
        (self.left..self.right).contains(&point.x) && (self.top..self.bottom).contains(&point.y)
    }

    pub fn intersects(self, other: Rect) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Point {
    pub x: i32,
    pub y: i32,
}

impl Point {
    /// Returns the distance across plus the distance down.
    pub fn manhattan_distance(self, other: Point) -> i32 {
        (self.x - other.x).abs() + (self.y - other.y).abs()
    }
}

/// The way of a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MotionPath {
    CubicBezier(CubicBezier),
    /// Straight from each of these points to the next. There are at least two.
    Through(Vec<Point>),
}

impl MotionPath {
    /// Returns x and y at a part of the way, from 0 to 1.
    pub fn at(&self, part: f64) -> (f64, f64) {
        match self {
            MotionPath::CubicBezier(route) => route.at(part),
            MotionPath::Through(points) => {
                let along = part * (points.len() - 1) as f64;
                let piece = (along as usize).min(points.len() - 2);
                let mix = |from: i32, to: i32| {
                    f64::from(from) + f64::from(to - from) * (along - piece as f64)
                };
                (
                    mix(points[piece].x, points[piece + 1].x),
                    mix(points[piece].y, points[piece + 1].y),
                )
            }
        }
    }
}

/// The way along which something travels: a cubic Bézier curve.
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

    /// Returns the curve up to a part of its way, by de Casteljau's construction.
    pub fn until(self, part: f64) -> CubicBezier {
        let mix = |from, to| CubicBezier::straight(from, to).point(part);
        let [one, two] = self.controls;
        let first = mix(self.from, one);
        CubicBezier {
            from: self.from,
            controls: [first, mix(first, mix(one, two))],
            to: self.point(part),
        }
    }

    pub fn reversed(self) -> CubicBezier {
        CubicBezier { from: self.to, controls: [self.controls[1], self.controls[0]], to: self.from }
    }

    /// Returns x and y at a part of the way, from 0 to 1.
    pub fn at(self, part: f64) -> (f64, f64) {
        let rest = 1.0 - part;
        let weights =
            [rest.powi(3), 3.0 * rest * rest * part, 3.0 * rest * part * part, part.powi(3)];
        let points = [self.from, self.controls[0], self.controls[1], self.to];
        let sum = |of: fn(&Point) -> i32| {
            points.iter().zip(weights).map(|(point, weight)| f64::from(of(point)) * weight).sum()
        };
        (sum(|point| point.x), sum(|point| point.y))
    }

    /// Returns the pixel at a part of the way.
    pub fn point(self, part: f64) -> Point {
        let (x, y) = self.at(part);
        Point { x: x.round() as i32, y: y.round() as i32 }
    }
}
