//! The size of a figure's picture. It follows from the lesson's file and the window's width, so nothing has to play for it.

use crate::views::pictures::inside::view::{FOOT, HEAD};
use account::Part;
use figures::{
    layouts::{closeup, inside, members, modules, programs, ring, roles, rows, store},
    omitted::{Diagram, Omitted},
    scene::Theme,
};
use model::{
    present::figure::FigurePlan,
    state::{
        stage::Stage,
        ui::{Room, level::Level},
    },
};

/// `static/styles/article.css` has these two as well.
const MAX_WIDTH: i32 = 780;
const MARGIN: i32 = 16;
/// From here down, a figure is laid out for a phone.
const NARROW_WIDTH: i32 = 560;

/// With the header, its caption and its control, such a picture fits into the window of a small laptop, or of a phone.
const MAX_HEIGHT: i32 = 450;
const MAX_NARROW_HEIGHT: i32 = 430;
const MAX_STACKED_HEIGHT: i32 = 380;
/// The ring of a single member, or of up to three.
const LONE_RING_HEIGHT: i32 = 280;
const SMALL_RING_HEIGHT: i32 = 400;
/// The lanes of up to three members leave a laptop room for a question.
const SMALL_LANES_HEIGHT: i32 = 360;
/// The logs alone: their axis, and each member.
const TERMS_AXIS_HEIGHT: i32 = 110;
const TERMS_ROW_HEIGHT: i32 = 60;

/// Returns the width of the figures in a window.
pub fn width(window_width: i32) -> i32 {
    (window_width - 2 * MARGIN).clamp(0, MAX_WIDTH)
}

pub fn is_narrow(width: i32) -> bool {
    width < NARROW_WIDTH
}

/// Returns true if the slider gets a line of its own. Beside a long label, a phone leaves it little room.
pub fn stacks_control(plan: &FigurePlan, width: i32) -> bool {
    is_narrow(width) && plan.has_label && height(plan, None, width) <= MAX_STACKED_HEIGHT
}

/// Returns the height that suits both of a figure's views, and the one that the reader has `chosen`.
pub fn height(plan: &FigurePlan, chosen: Option<Level>, width: i32) -> i32 {
    let most = if is_narrow(width) { MAX_NARROW_HEIGHT } else { MAX_HEIGHT };
    if plan.explains {
        return most;
    }

    let theme = &Theme::estimated();
    let drawn = |omitted: Omitted| omitted.shown_members(plan.members);
    let rows = |omitted| rows::figure_height(theme, drawn(omitted), omitted, width);
    let heading = |omitted: Omitted| if omitted.details { 0 } else { HEAD + FOOT };
    let of_view = |(level, omitted): (Level, Omitted)| match level {
        _ if let Some(diagram) = omitted.diagram => match diagram {
            Diagram::Roles => roles::height(theme, drawn(omitted), omitted, width),
            Diagram::Members => members::height(theme, omitted, width),
            Diagram::Modules => modules::height(theme, width),
        },
        Level::Cluster if let Some(lone) = omitted.lone_store => store::height(theme, lone, width),
        Level::Cluster if ring::is_triangle(omitted, drawn(omitted)) => {
            ring::triangle_height(theme, width)
        }
        Level::Cluster if drawn(omitted) == 1 => LONE_RING_HEIGHT,
        Level::Cluster if drawn(omitted) <= 3 && !is_narrow(width) => SMALL_RING_HEIGHT,
        Level::Rows => rows(omitted),
        Level::Terms => TERMS_AXIS_HEIGHT + TERMS_ROW_HEIGHT * drawn(omitted) as i32,
        Level::Member => inside::height(theme, omitted, drawn(omitted), width),
        Level::Part(Part::Raft) => {
            rows(omitted).max(closeup::height(theme, width)) + heading(omitted)
        }
        Level::Part(_) => closeup::height(theme, width) + heading(omitted),
        Level::Lanes if drawn(omitted) <= 3 && !is_narrow(width) => SMALL_LANES_HEIGHT,
        Level::Programs if !is_narrow(width) => programs::FIGURE_HEIGHT,
        Level::Cluster | Level::Lanes | Level::Programs | Level::Tool(_) => most,
    };
    let chosen = chosen.map(|level| (level, Omitted::default()));
    plan.views.into_iter().chain(chosen).map(of_view).max().unwrap_or(most).min(most)
}

/// Gives a state's stage the size of its figure.
pub fn fit_stage(stage: &mut Stage, plan: &FigurePlan, width: i32) {
    let chosen = stage.ui.is_chosen.then_some(stage.ui.level);
    let room = Room::new(width as u32, height(plan, chosen, width) as u32);
    (stage.ui.stage, stage.ui.room) = (room, room);
}
