//! Where the boxes, the arrows and their words are: in a row, or on a phone in a column.

use crate::{
    omitted::Omitted,
    scene::{Anchor, CubicBezier, Em, Point, Rect, Shape, TYPE_SIZE, Theme},
};
use account::cluster::frame::Role;

/// The boxes, from the first to the last.
pub const ROLES: [Role; 4] = [Role::Follower, Role::PreCandidate, Role::Candidate, Role::Leader];

/// The type follows the stage's width, from a phone to a slide.
const ROW_LETTERS: i32 = 52;
const COLUMN_LETTERS: i32 = 27;
const MAX_TYPE_SIZE: i32 = 24;

/// A row of boxes, from the top down.
const ARCS_HEIGHT: Em = Em(4.2);
const CROWN_HEIGHT: Em = Em(1.3);
const SEATS_HEIGHT: Em = Em(3.4);
const NAME_HEIGHT: Em = Em(2.2);
const RETURN_HEIGHT: Em = Em(3.8);
const FOOTER_HEIGHT: Em = Em(2.0);
const SEATS_PER_LINE: usize = 3;
/// The members that are down stand at the right.
const DOWN_WIDTH: Em = Em(3.6);

/// A column of boxes.
const COLUMN_HEIGHT: Em = Em(29.2);
const MAX_COLUMN_WIDTH: Em = Em(34.0);
const STEP_HEIGHT: Em = Em(2.1);
const NAME_WIDTH: Em = Em(8.2);
const RETURN_WIDTH: Em = Em(1.8);
const LEGEND_WIDTH: Em = Em(6.8);

pub struct RoleBox {
    pub rect: Rect,
    pub name: Rect,
    pub seats: Rect,
}

pub struct Arrow {
    pub from: Role,
    pub to: Role,
    pub shape: Shape,
    /// The ways back to the follower share their words, which have the footer.
    pub label: Option<(Rect, Anchor)>,
}

pub struct Layout {
    pub theme: Theme,
    pub is_column: bool,
    pub boxes: Vec<RoleBox>,
    pub arrows: Vec<Arrow>,
    pub footer: Rect,
    pub down: Rect,
    /// The places at which marks are explained.
    pub legend: [Rect; 2],
}

fn is_column(width: i32) -> bool {
    width < ROW_LETTERS * TYPE_SIZE
}

/// Returns the height in this type.
fn height_in(theme: &Theme, members: usize, omitted: Omitted, width: i32) -> i32 {
    if is_column(width) {
        return theme.px(COLUMN_HEIGHT);
    }
    let line = theme.px(SEATS_HEIGHT) + if omitted.terms { 0 } else { theme.line_height };
    let lines = members.div_ceil(SEATS_PER_LINE).clamp(1, 2) as i32;
    let rest = [ARCS_HEIGHT, CROWN_HEIGHT, NAME_HEIGHT, RETURN_HEIGHT, FOOTER_HEIGHT];
    lines * line + rest.into_iter().map(|it| theme.px(it)).sum::<i32>()
}

/// Returns the height of the stage that the figure asks for.
pub fn height(theme: &Theme, members: usize, omitted: Omitted, width: i32) -> i32 {
    height_in(&theme.with_type_size(width / ROW_LETTERS), members, omitted, width)
}

impl Layout {
    /// Takes the largest type that fits. On a stage that is too low even for the smallest, the boxes shrink.
    pub fn new(
        base: &Theme,
        stage: Rect,
        members: usize,
        omitted: Omitted,
        has_down: bool,
    ) -> Layout {
        let width = stage.width();
        let letters = if is_column(width) { COLUMN_LETTERS } else { ROW_LETTERS };
        let sizes = (TYPE_SIZE..=(width / letters).min(MAX_TYPE_SIZE)).rev();
        let fits = |it: &Theme| height_in(it, members, omitted, width) <= stage.height();
        let theme = sizes.map(|size| base.with_type_size(size)).find(fits).unwrap_or(*base);

        let height = height_in(&theme, members, omitted, width);
        if is_column(width) {
            Layout::column(theme, stage.at_most(theme.px(MAX_COLUMN_WIDTH), height), has_down)
        } else {
            Layout::row(theme, stage.at_most(ROW_LETTERS * theme.type_size, height))
        }
    }

    fn row(theme: Theme, whole: Rect) -> Layout {
        let mut rest = whole;
        let footer = rest.take_bottom(theme.px(FOOTER_HEIGHT));
        let mut down = rest.take_right(theme.px(DOWN_WIDTH));
        rest.take_left(theme.px(DOWN_WIDTH));
        let arcs = rest.take_top(theme.px(ARCS_HEIGHT));
        let below = rest.take_bottom(theme.px(RETURN_HEIGHT));
        down.take_top(theme.line_height);

        let rects = [0, 1, 2, 3].map(|at| rest.column(at, 4).shrink_x(theme.radius));
        let boxes = rects.map(|rect| {
            let mut seats = rect;
            seats.take_top(theme.px(CROWN_HEIGHT));
            RoleBox { rect, name: seats.take_bottom(theme.px(NAME_HEIGHT)), seats }
        });

        let arc = |from: usize, to: usize, y: i32, bulge: i32, inset: i32, mut label: Rect| {
            let [start, end] = [from, to].map(|at| rects[at].center_x());
            let inset = inset * (end - start).signum();
            let [from_x, to_x] = [start + inset, end - inset];
            let third = (to_x - from_x) / 3;
            let curve = CubicBezier {
                from: Point { x: from_x, y },
                controls: [from_x + third, to_x - third].map(|x| Point { x, y: y + bulge }),
                to: Point { x: to_x, y },
            };
            (label.left, label.right) = (start.min(end), start.max(end));
            let label = Some((label, Anchor::Middle));
            Arrow { from: ROLES[from], to: ROLES[to], shape: Shape::Arrow(curve), label }
        };
        let (above, under) = (rest.top - theme.radius, rest.bottom + theme.radius);
        let (high, words) = (theme.px(NAME_HEIGHT), arcs.row(0, 2));
        let mut arrows =
            Vec::from_iter((0..3).map(|at| arc(at, at + 1, above, -high, high, words)));
        let words = below.row(1, 2).translate(Point { x: 0, y: -theme.stroke });
        arrows.push(arc(2, 1, under, theme.line_height, theme.px(SEATS_HEIGHT), words));
        arrows.extend((1..4).map(|at| {
            let [start, end] = [rects[at].center_x(), rects[0].center_x()];
            let bottom = below.bottom;
            way_back(at, &[(start, under), (start, bottom), (end, bottom), (end, under)])
        }));

        let corner = Rect { left: whole.left, right: whole.left + theme.px(LEGEND_WIDTH), ..arcs };
        let legend = [0, 1].map(|at| corner.row(at, 2));
        Layout { theme, is_column: false, boxes: boxes.into(), arrows, footer, down, legend }
    }

    fn column(theme: Theme, whole: Rect, has_down: bool) -> Layout {
        let (mut rest, step) = (whole.shrink_x(theme.stroke), theme.px(STEP_HEIGHT));
        rest.take_top(theme.stroke);
        let footer = rest.take_bottom(2 * theme.line_height + theme.gap);
        let down = rest.take_right(if has_down { theme.px(DOWN_WIDTH) } else { 0 });
        let rail = rest.take_left(theme.px(RETURN_WIDTH)).left;
        rest.take_bottom(theme.margin);

        rest.bottom += step;
        let rects = [0, 1, 2, 3].map(|at| {
            let row = rest.row(at, 4);
            Rect { bottom: row.bottom - step, ..row }
        });
        let boxes = rects.map(|rect| {
            let mut seats = rect.shrink_x(theme.gap);
            seats.take_left(theme.gap);
            seats.take_top(theme.gap);
            seats.take_bottom(theme.stroke);
            RoleBox { rect, name: seats.take_left(theme.px(NAME_WIDTH)), seats }
        });

        let straight = |from: usize, to: usize, anchor: Anchor| {
            let gap = rects[from.min(to)].below(step).shrink_x(theme.margin + theme.padding);
            let x = gap.anchor_x(anchor);
            let [top, bottom] =
                [gap.top + theme.gap, gap.bottom - theme.gap].map(|y| Point { x, y });
            let points = if from < to { vec![top, bottom] } else { vec![bottom, top] };
            let label = Some((gap.shrink_x(theme.padding), anchor));
            Arrow { from: ROLES[from], to: ROLES[to], shape: Shape::Connector(points), label }
        };
        let mut arrows = Vec::from_iter((0..3).map(|at| straight(at, at + 1, Anchor::Start)));
        arrows.push(straight(2, 1, Anchor::End));
        let (edge, end) = (rest.left - theme.gap, rects[0].center_y());
        arrows.extend((1..3).map(|at| {
            let y = rects[at].center_y();
            way_back(at, &[(edge, y), (rail, y), (rail, end), (edge, end)])
        }));
        // the leader's way passes the words that all three share
        let (x, top, y) = (rects[3].center_x(), rects[3].bottom + theme.stroke, footer.top);
        arrows.push(way_back(3, &[(x, top), (x, y), (rail, y), (rail, end), (edge, end)]));

        let legend = [0, 2].map(|at| rects[at].below(step).take_right(theme.px(LEGEND_WIDTH)));
        Layout { theme, is_column: true, boxes: boxes.into(), arrows, footer, down, legend }
    }
}

fn way_back(from: usize, corners: &[(i32, i32)]) -> Arrow {
    let shape = Shape::Connector(corners.iter().map(|&(x, y)| Point { x, y }).collect());
    Arrow { from: ROLES[from], to: Role::Follower, shape, label: None }
}
