//! Points and rectangles, in pixels from the top left corner of a scene.

use super::Anchor;
use std::ops::Range;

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

    pub fn size(self) -> (i32, i32) {
        (self.width(), self.height())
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

    /// Moves it until it's within a frame.
    pub fn clamp(self, frame: Rect) -> Rect {
        let top = self.top.min(frame.bottom - self.height()).max(frame.top);
        Rect { top, bottom: top + self.height(), ..self.clamp_x(frame) }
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

    /// Returns one of `count` strips of equal width.
    pub fn column(self, at: usize, count: usize) -> Rect {
        let edge = |at: usize| self.left + self.width() * at as i32 / count.max(1) as i32;
        Rect { left: edge(at), right: edge(at + 1), ..self }
    }

    /// Returns one of `count` strips of equal height.
    pub fn row(self, at: usize, count: usize) -> Rect {
        let edge = |at: usize| self.top + self.height() * at as i32 / count.max(1) as i32;
        Rect { top: edge(at), bottom: edge(at + 1), ..self }
    }

    /// Returns the strip that touches its top from outside.
    pub fn above(self, height: i32) -> Rect {
        Rect { top: self.top - height, bottom: self.top, ..self }
    }

    pub fn below(self, height: i32) -> Rect {
        Rect { top: self.bottom, bottom: self.bottom + height, ..self }
    }

    /// Shrinks it around its middle until it's no larger than this.
    pub fn at_most(self, width: i32, height: i32) -> Rect {
        self.align(self.width().min(width), self.height().min(height), Anchor::Middle)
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

    /// Returns where a ray from a point inside leaves it.
    pub fn exit(self, from: PointF, towards: PointF) -> PointF {
        from.lerp(towards, self.clip(from, towards).end)
    }

    pub fn intersects_segment(self, from: PointF, to: PointF) -> bool {
        let inside = self.clip(from, to);
        inside.start.max(0.0) < inside.end.min(1.0)
    }

    /// Returns the part of a straight line that is inside, where `from` is 0 and `to` is 1.
    fn clip(self, from: PointF, to: PointF) -> Range<f64> {
        let slab = |edges: [i32; 2], from: f64, to: f64| {
            let [one, other] = edges.map(|edge| (f64::from(edge) - from) / (to - from));
            one.min(other)..one.max(other)
        };
        let across = slab([self.left, self.right], from.x, to.x);
        let down = slab([self.top, self.bottom], from.y, to.y);
        across.start.max(down.start)..across.end.min(down.end)
    }

    pub fn contains_rect(self, other: Rect) -> bool {
        self.union(other) == self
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

/// A point between pixels, for curves and for movement.
#[derive(Clone, Copy, Default, PartialEq, Debug)]
pub struct PointF {
    pub x: f64,
    pub y: f64,
}

impl From<Point> for PointF {
    fn from(Point { x, y }: Point) -> PointF {
        PointF { x: x.into(), y: y.into() }
    }
}

impl PointF {
    /// Returns `self` for a progress of 0, and `other` for 1.
    pub fn lerp(self, other: PointF, progress: f64) -> PointF {
        self.offset((other.x - self.x) * progress, (other.y - self.y) * progress)
    }

    /// Returns the point that is this far from `self` in the direction of `other`.
    pub fn towards(self, other: PointF, pixels: f64) -> PointF {
        self.lerp(other, pixels / self.distance(other).max(1.0))
    }

    pub fn midpoint(self, other: PointF) -> PointF {
        self.lerp(other, 0.5)
    }

    /// Returns the point that is this far to the right of `self`, if you look at `other`.
    pub fn beside(self, other: PointF, pixels: f64) -> PointF {
        let scale = pixels / self.distance(other).max(1.0);
        self.offset((self.y - other.y) * scale, (other.x - self.x) * scale)
    }

    pub fn offset(self, dx: f64, dy: f64) -> PointF {
        PointF { x: self.x + dx, y: self.y + dy }
    }

    pub fn round(self) -> Point {
        Point { x: self.x.round() as i32, y: self.y.round() as i32 }
    }

    /// Returns the rectangle around it. Its sides are even, so that its middle is a whole pixel.
    pub fn rect(self, width: f64, height: f64) -> Rect {
        let Point { x, y } = self.round();
        Rect::around(x, y, width as i32 / 2 * 2, height as i32 / 2 * 2)
    }

    pub fn square(self, side: f64) -> Rect {
        self.rect(side, side)
    }

    pub fn distance(self, other: PointF) -> f64 {
        // `hypot` is several times slower, and the ring's layout measures a lot
        let (dx, dy) = (self.x - other.x, self.y - other.y);
        (dx * dx + dy * dy).sqrt()
    }
}
