//! Where the sheets and the circles are. That depends on the stage and on who can reach whom, so a
//! request only moves a circle if the store below needs another line.
//!
//! ```text
//!     one side              two sides             three sides
//!   n1    n2                 n1  ⦚  n2             n1 n5  ⦚  n3
//!             n3                 ⦚      n3         ~~~~~~~⦚     n4
//!   n5    n4                 n4  ⦚  n5             n2 n7  ⦚  n6
//! ```

use crate::{
    read::Rows,
    scene::{Em, Flex, Point, PointF, Rect, Theme},
};
use engine::base::{MachineId, stable_sort::Order};
use std::{cmp::Reverse, f64::consts::TAU};

/// The gap between two sheets.
pub(super) const TEAR_WIDTH: Em = Em(1.7);

/// Beyond this radius, a ring is at most this much longer one way than the other.
const FREE_RADIUS: Em = Em(20.0);
const MAX_STRETCH: f64 = 1.15;
/// How far from the tear the ends of an arc are, and a pair, as a part of the arc's depth.
const ARC_END: f64 = 0.3;
const MIN_FROM_TEAR: Em = Em(5.6);
const PAIR_DEPTH: f64 = 0.8;
const MAX_ARC_DEPTH: Em = Em(23.0);
/// With less height for each member, a sheet keeps no line free for its verdict.
const PITCH_WITH_VERDICT: Em = Em(3.2);

/// A column of this many members reaches this far up and down the unit circle.
const CROWDED_COLUMN: usize = 4;
const CROWDED_SPAN: f64 = 0.92;
/// A longer column is a parabola, which is this steep.
const POINTED: f64 = 0.92;

/// The direction away from the network.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Outward {
    Left,
    Right,
}

#[derive(Clone, Copy)]
pub(super) struct Seat {
    pub member: MachineId,
    pub center: Point,
    pub outward: Outward,
    /// Its position in the layout's sheets.
    pub sheet: usize,
    /// The height that it may take without touching a neighbour.
    pub pitch: i32,
}

pub(super) struct SheetFrame {
    /// Its position in the network's sheets.
    pub number: usize,
    pub members: Vec<MachineId>,
    pub rect: Rect,
    /// The sheet and the ground around it, up to the tears.
    pub bounds: Rect,
    pub half: Outward,
    /// The member that most messages come from.
    pub hub: Option<MachineId>,
}

/// Divides the stage. The largest side is on the right, and the others share the left half.
pub(super) fn sheets(rows: &Rows, stage: Rect, theme: &Theme) -> Vec<SheetFrame> {
    let has_seat = |id: &MachineId| rows.row(*id).is_some_and(|row| row.member.has_seat());
    let all = rows.network.sheets.iter().enumerate().map(|(number, sheet)| {
        let members = sheet.members.iter().copied().filter(has_seat).collect();
        SheetFrame { number, members, rect: stage, bounds: stage, half: Outward::Right, hub: None }
    });
    let mut sheets: Vec<SheetFrame> = all.filter(|sheet| !sheet.members.is_empty()).collect();
    if sheets.len() < 2 {
        return sheets;
    }

    // with many small sides, the left half would overflow
    sheets.order_by_key(|sheet| Reverse((sheet.members.len(), sheet.number)));
    let total: usize = sheets.iter().map(|sheet| sheet.members.len()).sum();
    let mut on_the_right = 0;
    for sheet in &mut sheets {
        if on_the_right == 0 || on_the_right + sheet.members.len() <= total / 2 {
            on_the_right += sheet.members.len();
        } else {
            sheet.half = Outward::Left;
        }
    }
    sheets.order_by_key(|sheet| sheet.number);

    let across = theme.px(TEAR_WIDTH);
    let down = across.min(stage.height() / total as i32 / 2);
    let halves = [Outward::Left, Outward::Right].map(|half| {
        let own = sheets.iter().filter(|sheet| sheet.half == half);
        let leaves = own.map(|it| {
            Flex::leaf(it.number).height(theme.button_height).grow(it.members.len() as i32)
        });
        Flex::column(leaves.collect()).gap(down).width(theme.tile_height).grow(1)
    });
    let frames = Flex::row(halves.into()).gap(across).place(stage.expand(-theme.stroke));
    for sheet in &mut sheets {
        sheet.rect = frames.of(sheet.number);
        sheet.bounds = sheet.rect.expand(down / 2).with_x_of(sheet.rect.expand(across / 2));
    }
    sheets
}

/// Returns where the tear runs between the two halves.
pub(super) fn tear_x(sheets: &[SheetFrame], theme: &Theme) -> i32 {
    let left = sheets.iter().filter(|it| it.half == Outward::Left).map(|it| it.rect.right);
    left.max().unwrap_or(0) + theme.px(TEAR_WIDTH) / 2
}

/// Seats members clockwise, with a gap on the left for the cable.
/// `reach` is the room that each needs from its middle outwards, and `max_margin` that above and below.
pub(super) fn around(
    members: &[MachineId],
    frame: Rect,
    reach: i32,
    max_margin: i32,
    theme: &Theme,
) -> Vec<Seat> {
    let directions = directions(members.len());
    let on_the_left = directions.iter().filter(|it| outward(**it) == Outward::Left).count();
    let tallest = on_the_left.max(directions.len() - on_the_left) as i32;
    let extent = |of: fn(&PointF) -> f64| directions.iter().map(of).fold(0.0, f64::max);
    let (left, right, down) = (extent(|it| -it.x), extent(|it| it.x), extent(|it| it.y));

    let margin = max_margin.min(frame.height() / tallest / 2);
    let widest = (f64::from(frame.width() - 2 * reach) / (left + right))
        .min(f64::from(frame.width() - reach) / (1.0 + right));
    let highest = (f64::from(frame.height() / 2 - margin) / down)
        .min(f64::from(frame.height() / 2 - theme.padding));
    let limit = |other: f64| (other * MAX_STRETCH).max(theme.px(FREE_RADIUS).into());
    let radius_x = widest.min(limit(highest)).min(f64::from(frame.width() / 2));
    let radius_y = highest.min(if directions.len() > 2 { limit(widest) } else { radius_x });
    let middle = PointF::from(frame.center()).offset(radius_x * (left - right) / 2.0, 0.0);
    let ellipse = middle.rect(2.0 * radius_x, 2.0 * radius_y).clamp(frame);

    let centers = directions
        .iter()
        .map(|it| PointF::from(ellipse.center()).offset(radius_x * it.x, radius_y * it.y).round());
    let mut seats: Vec<Seat> = members
        .iter()
        .zip(centers)
        .zip(&directions)
        .map(|((&member, center), direction)| Seat {
            member,
            center,
            outward: outward(*direction),
            sheet: 0,
            pitch: 0,
        })
        .collect();

    // across the top and the bottom, neighbours stand side by side
    let neighbours = seats
        .iter()
        .zip(seats.iter().cycle().skip(1))
        .filter(|(one, next)| one.member != next.member);
    let distances = neighbours.map(|(one, next)| {
        let down = (one.center.y - next.center.y).abs();
        if one.outward == next.outward {
            down
        } else {
            down.max((one.center.x - next.center.x).abs())
        }
    });
    let pitch = distances.fold(2 * margin, i32::min);
    for seat in &mut seats {
        seat.pitch = pitch;
    }
    seats
}

/// Returns points on the unit circle. On each side they're spaced by height and not by angle,
/// because that's what the cards need.
fn directions(count: usize) -> Vec<PointF> {
    match count {
        1 => return vec![PointF { x: 0.0, y: 0.0 }],
        2 => return [-1.0, 1.0].map(|x| PointF { x, y: 0.0 }).into(),
        _ => {}
    }

    let angles = (0..count).map(|seat| TAU * (seat as f64 + 0.5) / count as f64);
    let mut points: Vec<PointF> =
        angles.map(|angle| PointF { x: -angle.cos(), y: -angle.sin() }).collect();
    for (side, sign) in [(Outward::Left, -1.0), (Outward::Right, 1.0)] {
        let mut column = Vec::from_iter(points.iter_mut().filter(|it| outward(**it) == side));
        column.order_by(|one, other| one.y.total_cmp(&other.y));
        let count = column.len();
        let bottom = (-column[0].y).max(if count >= CROWDED_COLUMN { CROWDED_SPAN } else { 0.0 });
        for (position, point) in column.into_iter().enumerate() {
            point.y = bottom * spread(position, count);
            // on a flat ellipse, a long column would be so straight that its links ran behind its members
            let bulge =
                1.0 - point.y * point.y * if count > CROWDED_COLUMN { POINTED } else { 1.0 };
            point.x = sign * if count > CROWDED_COLUMN { bulge } else { bulge.max(0.0).sqrt() };
        }
    }
    points
}

fn outward(direction: PointF) -> Outward {
    // the cosine of a right angle isn't exactly 0
    if direction.x < -f64::from(f32::EPSILON) { Outward::Left } else { Outward::Right }
}

/// Returns where a member of a column is: -1 for the first, 1 for the last, and 0 for the only one.
fn spread(position: usize, count: usize) -> f64 {
    if count > 1 { 2.0 * position as f64 / (count - 1) as f64 - 1.0 } else { 0.0 }
}

/// Seats one side from the top down, on an arc that opens towards the tear.
pub(super) fn along_arc(
    position: usize,
    sheet: &SheetFrame,
    reach: i32,
    theme: &Theme,
) -> Vec<Seat> {
    let count = sheet.members.len();
    let mut frame = sheet.rect.expand(-theme.gap);
    if frame.height() - theme.button_height >= count as i32 * theme.px(PITCH_WITH_VERDICT) {
        frame.take_top(theme.button_height);
    }
    let pitch = frame.height() / count as i32;
    let depth = f64::from((frame.width() - reach).min(theme.px(MAX_ARC_DEPTH)));

    let seats = sheet.members.iter().enumerate().map(|(at, &member)| {
        let share = if count > 2 {
            (1.0 - (1.0 - ARC_END * ARC_END) * spread(at, count).powi(2)).sqrt()
        } else {
            PAIR_DEPTH
        };
        let from_tear = ((depth * share) as i32)
            .max(theme.px(MIN_FROM_TEAR).min(depth as i32 / 2))
            .max(theme.button_height);
        let x = match sheet.half {
            Outward::Left => frame.right - from_tear,
            Outward::Right => frame.left + from_tear,
        };
        let center = Point { x, y: frame.take_top(pitch).center_y() };
        Seat { member, center, outward: sheet.half, sheet: position, pitch }
    });
    seats.collect()
}
