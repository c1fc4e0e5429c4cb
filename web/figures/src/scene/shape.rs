//! The outlines of elements, as SVG paths around their middle. In the formulas, `x` and `y` are
//! the lower right corner, which is half the width and half the height.

use super::{CubicBezier, Point, PointF, Polyline};
use std::f64::consts::TAU;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Shape {
    None,
    /// A box, and the radius of its corners.
    Box(i32),
    /// A box whose short sides are half circles.
    Round,
    /// A generation. An open end says that it goes on.
    Capsule {
        is_start_open: bool,
        is_end_open: bool,
    },
    Cross,
    /// A cross in a circle.
    Lost,
    /// A box with a tip that points down, `tip_x` from its middle.
    Callout {
        radius: i32,
        tip_x: i32,
    },
    /// A sheet of paper, and the size of its folded corner.
    File(i32),
    /// Straight lines through at least two points, with a head at the end.
    Connector(Vec<Point>),
    /// A part of a circle, clockwise from the top.
    Arc {
        part: u64,
        whole: u64,
    },
    /// The same part of a disc.
    Wedge {
        part: u64,
        whole: u64,
    },
    Crown,
    /// The sign for a store.
    Drum,
    /// A disc with a figure cut out of it.
    Person,
    /// A round box with a point, which lies this way from its middle.
    Pill {
        heading: Point,
    },
    /// A sheet of paper. Clockwise from the top, each of its edges may be torn.
    Sheet {
        radius: i32,
        is_torn: [bool; 4],
    },
    /// A path of a fixed size.
    Sign(&'static str),
    Path(String),
    Curve(CubicBezier),
    /// A curve with a head at its end.
    Arrow(CubicBezier),
    /// The same in dots. A dashed stroke would break up its head too.
    DottedArrow(CubicBezier),
}

impl Shape {
    /// How far the point of a [`Shape::Pill`] sticks out.
    pub const PILL_ARROW: f64 = 11.0;

    /// Returns the `d` attribute of a pill's point. It's solid, whatever the pill's fill.
    pub fn point(&self, width: f64, height: f64) -> Option<String> {
        let Shape::Pill { heading } = *self else { return None };

        // the outline is everywhere one radius away from the line between its two half circles
        let (radius, origin) = (width.min(height) / 2.0, PointF::default());
        let reach = width / 2.0 - radius;
        let exit = origin.rect(width, height).exit(origin, heading.into());
        let spine = PointF { x: exit.x.clamp(-reach, reach), y: 0.0 };
        let edge = spine.towards(exit, radius);
        let tip = edge.towards(edge.offset(heading.x.into(), heading.y.into()), Shape::PILL_ARROW);
        let corners = [POINT_HALF_WIDTH, -POINT_HALF_WIDTH].map(|it| edge.beside(tip, it));
        Some(Polyline(vec![tip, corners[0], corners[1]]).path() + "Z")
    }

    /// Returns false if its outline is the same in any rectangle.
    pub fn has_size(&self) -> bool {
        use Shape::*;
        !matches!(
            self,
            None | Connector(_) | Sign(_) | Path(_) | Curve(_) | Arrow(_) | DottedArrow(_)
        )
    }

    /// Returns the `d` attribute for this size.
    pub fn outline(&self, width: f64, height: f64) -> String {
        let x = hundredths(width / 2.0);
        let y = hundredths(height / 2.0);
        match *self {
            Shape::None => String::new(),
            Shape::Box(radius) => rounded(x, y, radius.into()),
            Shape::Round | Shape::Pill { .. } => rounded(x, y, f64::MAX),
            Shape::Capsule { is_start_open, is_end_open } => {
                capsule(x, y, is_start_open, is_end_open)
            }
            Shape::Cross => cross(x, y),
            Shape::Lost => {
                rounded(x, y, f64::MAX) + &cross(x * CROSS_IN_CIRCLE, y * CROSS_IN_CIRCLE)
            }
            Shape::Callout { radius, tip_x } => {
                rounded(x, y, radius.into())
                    + &format!("M{tip_x} {y}h{TIP}l-{TIP} {TIP}l-{TIP} -{TIP}Z")
            }
            Shape::File(corner) => {
                let corner = f64::from(corner);
                let points = [
                    (0.0, -y),
                    (x - corner, -y),
                    (x, corner - y),
                    (x, y),
                    (-x, y),
                    (-x, -y),
                    (0.0, -y),
                ];
                Polyline(points.map(|(x, y)| PointF { x, y }).into()).rounded_path(corner / 3.0)
                    + "Z"
            }
            Shape::Connector(ref points) => connector(points),
            Shape::Arc { part, whole } => {
                // an arc that ends where it begins isn't drawn
                let angle = TAU * (part as f64 / whole.max(1) as f64).min(0.999);
                let large = u8::from(angle > TAU / 2.0);
                format!(
                    "M0 -{y}A{x} {y} 0 {large} 1 {:.1} {:.1}",
                    x * angle.sin(),
                    -y * angle.cos()
                )
            }
            Shape::Wedge { part, whole } => {
                Shape::Arc { part, whole }.outline(width, height) + "L0 0Z"
            }
            Shape::Arrow(route) => Shape::Curve(route).outline(width, height) + &arrowhead(route),
            Shape::DottedArrow(route) => dots(route) + &arrowhead(route),
            Shape::Sign(path) => path.into(),
            Shape::Path(ref path) => path.clone(),
            Shape::Crown => crown(x, y),
            Shape::Drum => drum(x, y),
            Shape::Person => person(x),
            Shape::Sheet { radius, is_torn } => sheet(x, y, radius, is_torn),
            Shape::Curve(CubicBezier { from, controls: [one, two], to }) => format!(
                "M{} {}C{} {} {} {} {} {}",
                from.x, from.y, one.x, one.y, two.x, two.y, to.x, to.y
            ),
        }
    }
}

fn hundredths(length: f64) -> f64 {
    (length * 100.0).round() / 100.0
}

fn rounded(x: f64, y: f64, radius: f64) -> String {
    let r = radius.min(x).min(y);
    let inner_x = hundredths(x - r);
    let inner_y = hundredths(y - r);
    let corner = format!("A{r} {r} 0 0 1");
    format!(
        "M-{inner_x} -{y}H{inner_x}{corner} {x} -{inner_y}V{inner_y}{corner} {inner_x} {y}\
         H-{inner_x}{corner} -{x} {inner_y}V-{inner_y}{corner} -{inner_x} -{y}Z"
    )
}

fn capsule(x: f64, y: f64, is_start_open: bool, is_end_open: bool) -> String {
    let r = x.min(y);
    let left = if is_start_open { -x } else { hundredths(r - x) };
    let right = hundredths(x - if is_end_open { (r / 2.0).max(TIP).min(r) } else { r });
    let start = if is_start_open { String::new() } else { format!("A{r} {y} 0 0 1 {left} -{y}") };
    let end = if is_end_open { format!("L{x} 0L") } else { format!("A{r} {y} 0 0 1 ") };
    format!("M{left} -{y}H{right}{end}{right} {y}H{left}{start}Z")
}

fn connector(points: &[Point]) -> String {
    let [.., before, end] = *points else { return String::new() };
    let line = Polyline(points.iter().map(|it| PointF::from(*it)).collect());
    line.rounded_path(CONNECTOR_RADIUS) + &arrowhead(CubicBezier::straight(before, end))
}

fn crown(x: f64, y: f64) -> String {
    let half = [(0.0, -0.85), (0.46, -0.15), (1.0, -0.6), (0.82, 0.65)];
    let mirrored = half.into_iter().skip(1).rev().map(|(across, down)| (-across, down));
    let corners = half.into_iter().chain(mirrored);
    Polyline(corners.map(|(across, down)| PointF { x: across * x, y: down * y }).collect()).path()
        + "Z"
}

/// The body, and then the front edge of the lid.
fn drum(x: f64, y: f64) -> String {
    let lid = hundredths(x * DRUM_LID);
    let (side, arc) = (hundredths(y - lid), format!("A{x} {lid} 0 0"));
    format!(
        "M-{x} -{side}{arc} 1 {x} -{side}V{side}{arc} 1 -{x} {side}Z\
         M{x} -{side}{arc} 1 -{x} -{side}"
    )
}

/// The disc, the head and the shoulders.
fn person(radius: f64) -> String {
    let [head, neck, chest, arm, waist] =
        [0.26, -0.5, 0.02, 0.48, 0.58].map(|part| hundredths(part * radius));
    rounded(radius, radius, f64::MAX)
        + &format!("M0 {neck}a{head} {head} 0 1 0 .01 0Z")
        + &format!("M{arm} {waist}C{arm} {chest} -{arm} {chest} -{arm} {waist}Z")
}

fn sheet(x: f64, y: f64, radius: i32, is_torn: [bool; 4]) -> String {
    let corners = [(-x, -y), (x, -y), (x, y), (-x, y), (-x, -y)].map(|(x, y)| PointF { x, y });
    let mut points = Vec::new();
    for (edge, is_torn) in corners.windows(2).zip(is_torn) {
        let (from, to) = (edge[0], edge[1]);
        points.push(from);
        if !is_torn {
            points.push(from.midpoint(to));
            continue;
        }

        // with an odd count, the teeth of two edges that face each other fit together
        let teeth = (from.distance(to) / TOOTH_LENGTH) as u32 | 1;
        for tooth in 1..teeth {
            let depth = if tooth % 2 == 0 { TOOTH_DEPTH } else { -TOOTH_DEPTH };
            // a point that's there twice stays sharp
            points
                .extend([from.lerp(to, f64::from(tooth) / f64::from(teeth)).beside(to, depth); 2]);
        }
    }

    // the path mustn't begin in a corner, which it couldn't round
    points.rotate_left(1);
    points.push(points[0]);
    Polyline(points).rounded_path(radius.into()) + "Z"
}

fn dots(route: CubicBezier) -> String {
    let count = (route.at(0.0).distance(route.at(1.0)) / DOT_PITCH) as u32;
    let points = (0..count).map(|dot| route.at(f64::from(dot) / f64::from(count)));
    points.map(|it| Polyline::straight(it, it).path()).collect()
}

fn arrowhead(route: CubicBezier) -> String {
    let PointF { x, y } = route.at(1.0);
    let PointF { x: near_x, y: near_y } = route.at(NEAR_END);
    let back = (near_y - y).atan2(near_x - x);
    // lines have no fill, so a smaller triangle within the first makes the head solid
    let triangle = |length: f64| {
        let [left, right] = [back - HEAD_ANGLE, back + HEAD_ANGLE].map(|angle| {
            format!("L{:.1} {:.1}", x + length * angle.cos(), y + length * angle.sin())
        });
        format!("M{x} {y}{left}{right}Z")
    };
    triangle(TIP) + &triangle(INNER_TIP)
}

fn cross(x: f64, y: f64) -> String {
    format!("M-{x} -{y}L{x} {y}M{x} -{y}L-{x} {y}")
}

/// The length of an arrow's head, and of the tip of a callout or a living generation.
const TIP: f64 = 6.0;
/// Half the angle of an arrow's head, in radians.
const HEAD_ANGLE: f64 = 0.45;
/// The length of the triangle that fills an arrow's head.
const INNER_TIP: f64 = 4.5;
/// An arrow's head points away from the place at this progress.
const NEAR_END: f64 = 0.95;
/// The width of a cross, as a part of its circle's.
const CROSS_IN_CIRCLE: f64 = 0.375;
/// With three equal sides, a point would seem to go any of three ways.
const POINT_HALF_WIDTH: f64 = 4.0;
/// Half the height of a drum's lid, as a part of its radius.
const DRUM_LID: f64 = 0.38;
const CONNECTOR_RADIUS: f64 = 8.0;
const DOT_PITCH: f64 = 6.0;
/// The zigzag of a torn edge.
const TOOTH_LENGTH: f64 = 18.0;
const TOOTH_DEPTH: f64 = 4.0;
