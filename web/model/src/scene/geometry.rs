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

    pub fn middle(self) -> Point {
        Point { x: self.x(), y: self.y() }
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

    pub fn has(self, point: Point) -> bool {
        (self.left..self.right).contains(&point.x) && (self.top..self.bottom).contains(&point.y)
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

impl Point {
    /// Returns the distance across plus the distance down.
    pub fn steps_to(self, other: Point) -> i32 {
        (self.x - other.x).abs() + (self.y - other.y).abs()
    }
}

/// The way of a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Way {
    Route(Route),
    /// Straight from each of these points to the next. There are at least two.
    Through(Vec<Point>),
}

impl Way {
    /// Returns x and y at a part of the way, from 0 to 1.
    pub fn at(&self, part: f64) -> (f64, f64) {
        match self {
            Way::Route(route) => route.at(part),
            Way::Through(points) => {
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

    /// Returns the way from the edge of one rectangle to the edge of another: straight if one is above the other, and else a bow.
    pub fn joining(from: Rect, to: Rect) -> Route {
        let is_down = from.y() < to.y();
        let left = from.left.max(to.left);
        let right = from.right.min(to.right);
        let end_y = if is_down { to.top } else { to.bottom };
        if left < right {
            let x = (left + right) / 2;
            return Route::straight(
                Point { x, y: if is_down { from.bottom } else { from.top } },
                Point { x, y: end_y },
            );
        }
        // to the left of a thing are its older neighbours, so the way doesn't leave there
        if to.x() < from.x() {
            let start = Point { x: from.x(), y: if is_down { from.bottom } else { from.top } };
            let end = Point { x: to.x(), y: end_y };
            let y = (start.y + end.y) / 2;
            return Route {
                from: start,
                controls: [Point { y, ..start }, Point { y, ..end }],
                to: end,
            };
        }
        let start = Point { x: from.right, y: from.y() };
        if (from.y() - to.y()).abs() > to.height() / 2 + 16 {
            let corner = Point { x: to.x(), y: from.y() };
            return Route { from: start, controls: [corner; 2], to: Point { x: to.x(), y: end_y } };
        }
        // side by side, it passes below whatever stands between them
        let end = Point { x: to.x(), y: to.bottom };
        let y = end.y + 28;
        Route {
            from: start,
            controls: [Point { x: (start.x + end.x) / 2, y }, Point { y, ..end }],
            to: end,
        }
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
