//! The measures of a figure. They only depend on its stage, its number of members and what its
//! lesson leaves out, so the rows hold still while a step plays.

use super::{MAX_COLUMNS, MIN_COLUMNS};
use crate::{
    layouts::{
        FormFactor, LayoutHints,
        rows::{
            layout::{Columns, Layout, RowFrames},
            plan::{Detail, plan},
        },
    },
    omitted::Omitted,
    read::{Capacity, Rows},
    scene::{Em, Point, Rect, Theme},
};

/// On a narrower stage, the clients stand above the members.
pub(super) const BESIDE_WIDTH: Em = Em(46.0);
const MAX_HEIGHT: Em = Em(33.8);
const MAX_PHONE_HEIGHT: Em = Em(32.3);

/// From one row to the next, if there's room.
const PITCH: Em = Em(6.3);
const PHONE_PITCH: Em = Em(5.8);
/// Tiles shrink with the pitch, but below this size the room between them goes first.
const SMALL_TILE: Em = Em(2.2);
/// All tears share this height.
const TEAR_HEIGHT: Em = Em(1.3);
/// The line of the titles, and that of the numbers.
const TITLE_HEIGHT: Em = Em(1.7);
const NUMBER_HEIGHT: Em = Em(1.3);

pub(super) const CLIENTS_WIDTH: Em = Em(11.0);
pub(super) const CLIENTS_HEIGHT: Em = Em(3.8);
/// Messages pass to the left of the circles.
const GUTTER_WIDTH: Em = Em(4.4);
const PHONE_GUTTER_WIDTH: Em = Em(1.3);
/// The store's part of a card, with and without its revisions.
const HISTORY_PERCENT: i32 = 46;
const PRESENT_PERCENT: i32 = 36;
/// Folds take little room. Each axis begins with one, and a log may have more for etcd's own entries.
const LOG_FOLDS: usize = 3;

/// Returns the height of the stage that a figure of so many members asks for.
pub fn figure_height(theme: &Theme, members: usize, omitted: Omitted, width: i32) -> i32 {
    let is_phone = width < theme.px(BESIDE_WIDTH);
    let (pitch, most) =
        if is_phone { (PHONE_PITCH, MAX_PHONE_HEIGHT) } else { (PITCH, MAX_HEIGHT) };
    let rows = theme.px(pitch) * members.max(1) as i32;
    (header_height(theme, omitted, is_phone) + rows + theme.px(TEAR_HEIGHT)).min(theme.px(most))
}

/// Returns the height of all that is above the first row.
fn header_height(theme: &Theme, omitted: Omitted, is_phone: bool) -> i32 {
    let has_numbers = !(omitted.indexes && omitted.revisions);
    let numbers = if has_numbers { theme.px(NUMBER_HEIGHT) } else { 0 };
    // beside the rows, your bubble needs some room above the first one
    let clients =
        if is_phone && omitted.shows_any_client() { theme.px(CLIENTS_HEIGHT) } else { theme.gap };
    clients + theme.px(TITLE_HEIGHT) + numbers
}

#[derive(Clone, Copy)]
pub(super) struct Sizes {
    pub is_phone: bool,
    /// The type of names and values, and that of all other words.
    pub large: Theme,
    pub small: Theme,
    /// The side of a square entry, and the room from there down to the next row's.
    pub tile: i32,
    pub between: i32,
    pub clients: Rect,
    pub log: Rect,
    pub store: Rect,
    pub gutter: Rect,
    circles: Rect,
    titles: Rect,
    axes: Rect,
    tear_height: i32,
}

impl Sizes {
    pub fn new(hints: &LayoutHints, members: usize) -> Sizes {
        let (theme, omitted, members) = (&hints.theme, hints.omitted, members.max(1));
        let is_phone = hints.stage.width() < theme.px(BESIDE_WIDTH);
        let (header, tear_height) =
            (header_height(theme, omitted, is_phone), theme.px(TEAR_HEIGHT));
        let usual = theme.px(if is_phone { PHONE_PITCH } else { PITCH });
        let pitch = usual.min((hints.stage.height() - header - tear_height) / members as i32);
        let tile = (pitch * 4 / 7).max(theme.px(SMALL_TILE).min(pitch - theme.padding));

        // on a higher stage, it stands in the middle
        let mut rest = hints.stage.with_height(header + pitch * members as i32 + tear_height);
        let clients = if !omitted.shows_any_client() {
            rest.take_top(theme.gap);
            rest.take_left(if is_phone { 0 } else { theme.px(GUTTER_WIDTH) })
        } else if is_phone {
            rest.take_top(theme.px(CLIENTS_HEIGHT))
        } else {
            rest.take_top(theme.gap);
            Rect { right: rest.take_left(theme.px(CLIENTS_WIDTH)).right, ..hints.stage }
        };
        let titles = rest.take_top(theme.px(TITLE_HEIGHT));
        let has_numbers = !(omitted.indexes && omitted.revisions);
        let axes = rest.take_top(if has_numbers { theme.px(NUMBER_HEIGHT) } else { 0 });

        let gutter =
            rest.take_left(theme.px(if is_phone { PHONE_GUTTER_WIDTH } else { GUTTER_WIDTH }));
        let circles = rest.take_left(if is_phone { tile } else { tile * 8 / 7 });
        let mut card = rest.shrink_x(if is_phone { theme.gap } else { theme.margin });
        let percent = match omitted {
            Omitted { store: true, .. } => 0,
            Omitted { log: true, .. } => 100,
            Omitted { revisions: true, .. } => PRESENT_PERCENT,
            Omitted { .. } => HISTORY_PERCENT,
        };
        let store = card.take_right(card.width() * percent / 100);
        card.take_right(card.width().min(if is_phone { theme.gap } else { theme.margin }));

        Sizes {
            is_phone,
            large: theme.with_type_size(tile * 3 / 8),
            small: theme.with_type_size(if is_phone { 0 } else { tile / 3 }),
            tile,
            between: pitch - tile,
            clients,
            log: card,
            store,
            gutter,
            circles,
            titles,
            axes,
            tear_height,
        }
    }

    pub fn columns(&self) -> Columns {
        let count = |frame: Rect, width: i32, folds: usize| {
            ((frame.width() / width.max(1)) as usize + folds).clamp(MIN_COLUMNS, MAX_COLUMNS)
        };
        Columns {
            form_factor: FormFactor::Wide,
            capacity: Capacity {
                indexes: count(self.log, self.tile + self.small.gap, LOG_FOLDS),
                revisions: count(self.store, self.tile * 7 / 8, 1),
                fold_step: 1,
                has_one_key: false,
            },
            member: self.circles,
            gutter: self.gutter,
            log: self.log,
            store: self.store,
            present_width: 0,
        }
    }

    pub fn layout(&self, rows: &Rows) -> Layout {
        let (titles, axes) = (self.titles, self.axes);
        let mut layout = Layout { titles, axes, sheets: Vec::new(), rows: Vec::new() };
        let sheets = plan(rows, |_, _| Detail::Compact);
        let tear_height = self.tear_height / (sheets.len() as i32 - 1).max(1);

        let mut rest = axes.below(0);
        for (sheet, members) in sheets.into_iter().enumerate() {
            let top = rest.top;
            for (member, detail) in members {
                let whole = rest.take_top(self.tile + self.between);
                let entries = Rect { top: whole.top + self.inset(), ..whole }.take_top(self.tile);
                let center = Point { x: self.circles.center_x(), y: entries.center_y() };
                layout.rows.push(RowFrames {
                    member,
                    sheet,
                    detail,
                    whole,
                    circle: Rect::square(center, self.circles.width()),
                    requests: None,
                    entries,
                    captions: Some(entries.below(self.between)),
                });
            }
            layout.sheets.push(Rect { top, bottom: rest.top, ..rest });
            rest.take_top(tear_height);
        }
        layout
    }

    pub fn card(&self, row: &RowFrames) -> Rect {
        let right = row.whole.right - self.small.stroke;
        Rect { left: row.circle.center_x(), right, ..row.entries.expand(self.inset()) }
    }

    /// Returns the room between a card's edge and its entries.
    fn inset(&self) -> i32 {
        self.between / 4
    }
}
