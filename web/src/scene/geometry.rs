//! Rectangles and curves, in CSS pixels from the top left corner of a scene.

/// A rectangle, in pixels.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Rect {
    pub left: i32,
    pub top: i32,
    pub right: i32,
    pub bottom: i32,
}

impl Rect {
    pub fn around(x: i32, y: i32, width: i32, height: i32) -> Rect {
        let (left, top) = (x - width / 2, y - height / 2);
        Rect { left, top, right: left + width, bottom: top + height }
    }

    /// From `left` to `right`, with its middle at `y`.
    pub fn between(left: i32, right: i32, y: i32, height: i32) -> Rect {
        Rect { left, right, ..Rect::around(0, y, 0, height) }
    }

    pub fn x(self) -> i32 {
        (self.left + self.right) / 2
    }

    pub fn y(self) -> i32 {
        (self.top + self.bottom) / 2
    }

    pub fn width(self) -> i32 {
        self.right - self.left
    }

    pub fn height(self) -> i32 {
        self.bottom - self.top
    }

    pub fn grown(self, by: i32) -> Rect {
        Rect {
            left: self.left - by,
            top: self.top - by,
            right: self.right + by,
            bottom: self.bottom + by,
        }
    }

    pub fn join(self, other: Rect) -> Rect {
        Rect {
            left: self.left.min(other.left),
            top: self.top.min(other.top),
            right: self.right.max(other.right),
            bottom: self.bottom.max(other.bottom),
        }
    }

    pub fn meets(self, other: Rect) -> bool {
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

/// The way along which something travels: a cubic Bézier curve.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Route {
    pub from: Point,
    pub controls: [Point; 2],
    pub to: Point,
}

impl Route {
    pub fn straight(from: Point, to: Point) -> Route {
        let third = |n: i32| Point {
            x: from.x + (to.x - from.x) * n / 3,
            y: from.y + (to.y - from.y) * n / 3,
        };
        Route { from, controls: [third(1), third(2)], to }
    }

    pub fn reversed(self) -> Route {
        Route { from: self.to, controls: [self.controls[1], self.controls[0]], to: self.from }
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
