//! The measures of the rows. They only depend on the stage, on the number of members and keys, and on what a lesson leaves
//! out, so the rows hold still while a step plays.

use crate::{
    layouts::LayoutHints,
    omitted::Omitted,
    read::{Capacity, Row, Rows},
    scene::{Em, Point, Rect, Theme},
};
use engine::base::{MachineId, stable_sort::Order};

/// What's followed needs a column between two folds.
pub(super) const MIN_COLUMNS: usize = 3;
const MAX_COLUMNS: usize = 12;
/// On a narrower stage, the clients stand above the members.
pub(super) const BESIDE_WIDTH: Em = Em(46.0);
const MAX_HEIGHT: Em = Em(33.8);
const MAX_PHONE_HEIGHT: Em = Em(32.3);
/// From one row to the next: what a figure asks for, and what a higher stage gives it.
const PITCH: Em = Em(6.3);
const PHONE_PITCH: Em = Em(5.8);
const MAX_PITCH: Em = Em(7.3);
/// Each further key adds this much, up to a number of keys.
const KEY_PITCH: Em = Em(2.6);
const MAX_HIGH_KEYS: usize = 3;
/// Tiles shrink with the pitch, but below this size the room between them goes first.
const SMALL_TILE: Em = Em(2.2);
const MAX_TILE: Em = Em(3.7);
/// The most room between two cards.
const MAX_CARD_GAP: Em = Em(1.7);
/// All tears share this height.
const TEAR_HEIGHT: Em = Em(1.3);
/// The line of the titles, and that of the numbers.
const TITLE_HEIGHT: Em = Em(1.7);
const NUMBER_HEIGHT: Em = Em(1.5);
pub(super) const CLIENTS_WIDTH: Em = Em(11.0);
pub(super) const CLIENTS_HEIGHT: Em = Em(3.8);
/// Messages pass to the left of the circles. Beside clients, their words can also use the room between those.
const GUTTER_WIDTH: Em = Em(6.4);
const GUTTER_BESIDE_CLIENTS: Em = Em(4.4);
const PHONE_GUTTER_WIDTH: Em = Em(1.3);
/// A card of this width keeps room for notes after its log.
const NOTED_CARD_WIDTH: Em = Em(55.0);
const NOTES_WIDTH: Em = Em(7.5);
/// The store's part of a card, with and without its revisions.
const HISTORY_PERCENT: i32 = 46;
const PRESENT_PERCENT: i32 = 36;
/// The room that a long value needs, and that the keys' names and the word after a band take.
const LONG_VALUE_WIDTH: Em = Em(6.0);
const STORE_MARGINS: Em = Em(5.0);
/// Without numbers, the folds of etcd's own entries take no room.
const HIDDEN_FOLDS: usize = 3;

/// Returns the height of the stage that a figure of so many members asks for.
pub fn figure_height(theme: &Theme, members: usize, omitted: Omitted, width: i32) -> i32 {
    let is_phone = width < theme.px(BESIDE_WIDTH);
    let (pitch, most) =
        if is_phone { (PHONE_PITCH, MAX_PHONE_HEIGHT) } else { (PITCH, MAX_HEIGHT) };
    let header = header_height(theme, omitted, is_phone && omitted.shows_any_client());
    (header + theme.px(pitch) * members.max(1) as i32 + theme.px(TEAR_HEIGHT)).min(theme.px(most))
}

/// Returns the height of all that is above the first row.
fn header_height(theme: &Theme, omitted: Omitted, has_clients_above: bool) -> i32 {
    // beside the rows, your bubble needs some room above the first one
    let clients = if has_clients_above { theme.px(CLIENTS_HEIGHT) } else { theme.gap };
    clients + theme.px(TITLE_HEIGHT) + numbers_height(theme, omitted)
}

fn numbers_height(theme: &Theme, omitted: Omitted) -> i32 {
    if omitted.indexes && omitted.revisions { 0 } else { theme.px(NUMBER_HEIGHT) }
}

#[derive(Clone, Copy)]
pub(super) struct Sizes {
    pub is_phone: bool,
    /// The type of names and values, and that of all other words.
    pub large: Theme,
    pub small: Theme,
    /// The side of a square entry, the height of its card, and the distance to the next one.
    pub tile: i32,
    pub card_height: i32,
    pub pitch: i32,
    pub clients: Rect,
    pub gutter: Rect,
    pub log: Rect,
    pub store: Rect,
    pub titles: Rect,
    pub axes: Rect,
    circles: Rect,
    tear_height: i32,
}

impl Sizes {
    /// `keys` is the number of keys that a lesson lists. Those that traffic adds mustn't move a row.
    pub fn new(hints: &LayoutHints, members: usize, keys: usize) -> Sizes {
        let (theme, omitted, members) = (&hints.theme, hints.omitted, members.max(1) as i32);
        let is_phone = hints.stage.width() < theme.px(BESIDE_WIDTH);
        let header = header_height(theme, omitted, is_phone && hints.has_clients);
        let tear_height = theme.px(TEAR_HEIGHT);
        let more_keys = if omitted.store { 0 } else { keys.clamp(1, MAX_HIGH_KEYS) as i32 - 1 };
        let most = theme.px(if is_phone { PHONE_PITCH } else { MAX_PITCH })
            + more_keys * theme.px(KEY_PITCH);
        let pitch = most.min((hints.stage.height() - header - tear_height) / members);
        let largest = theme.px(if is_phone { PHONE_PITCH } else { PITCH }) * 4 / 7;
        let largest =
            if is_phone || pitch <= theme.px(PITCH) { largest } else { theme.px(MAX_TILE) };
        let tile =
            (pitch * 4 / 7).min(largest).max(theme.px(SMALL_TILE).min(pitch - theme.padding));

        // on a higher stage, it stands in the middle
        let mut rest = hints.stage.with_height(header + pitch * members + tear_height);
        let (clients, gutter) = match (hints.has_clients, is_phone) {
            (true, true) => (rest.take_top(theme.px(CLIENTS_HEIGHT)), PHONE_GUTTER_WIDTH),
            (true, false) => {
                rest.take_top(theme.gap);
                (
                    Rect { right: rest.take_left(theme.px(CLIENTS_WIDTH)).right, ..hints.stage },
                    GUTTER_BESIDE_CLIENTS,
                )
            }
            (false, _) => (
                rest.take_top(theme.gap).take_left(0),
                if is_phone { PHONE_GUTTER_WIDTH } else { GUTTER_WIDTH },
            ),
        };
        let titles = rest.take_top(theme.px(TITLE_HEIGHT));
        let axes = rest.take_top(numbers_height(theme, omitted));
        let gutter = rest.take_left(theme.px(gutter));
        let circles = rest.take_left(if is_phone { tile } else { tile * 8 / 7 });

        let mut log = rest.shrink_x(if is_phone { theme.gap } else { theme.margin });
        let percent = match omitted {
            Omitted { store: true, .. } => 0,
            Omitted { log: true, .. } => 100,
            Omitted { revisions: true, .. } => PRESENT_PERCENT,
            Omitted { .. } => HISTORY_PERCENT,
        };
        let has_notes = log.width() >= theme.px(NOTED_CARD_WIDTH) && !omitted.details;
        let store = log.take_right(log.width() * percent / 100);
        let gap = if has_notes {
            theme.px(NOTES_WIDTH)
        } else if is_phone {
            theme.gap
        } else {
            theme.margin
        };
        log.take_right(log.width().min(gap));
        Sizes {
            is_phone,
            large: theme.with_type_size(tile * 3 / 8),
            small: theme.with_type_size(if is_phone {
                0
            } else {
                (tile / 3).min(theme.type_size + 2)
            }),
            tile,
            card_height: pitch - ((pitch - tile) / 2).min(theme.px(MAX_CARD_GAP)),
            pitch,
            clients,
            gutter,
            log,
            store,
            titles,
            axes,
            circles,
            tear_height,
        }
    }

    /// Estimates how many columns fit. Each axis begins with a fold.
    pub fn capacity(&self, hints: &LayoutHints) -> Capacity {
        let theme = &hints.theme;
        let long = if hints.has_long_values { theme.px(LONG_VALUE_WIDTH) } else { 0 };
        let count = |room: i32, width: i32, folds: usize| {
            ((room.max(0) / width.max(long).max(1)) as usize + folds)
                .clamp(MIN_COLUMNS, MAX_COLUMNS)
        };
        let (log, folds) = if hints.omitted.indexes || hints.omitted.housekeeping {
            (self.log.width(), HIDDEN_FOLDS)
        } else {
            (self.log.width() - self.tile, 1)
        };
        let indexes = count(log, self.tile + self.small.gap, folds);
        Capacity {
            // there may be a hidden column between any two entries
            indexes: if hints.omitted.housekeeping { 2 * indexes } else { indexes },
            revisions: count(
                self.store.width() - theme.px(STORE_MARGINS) - self.tile / 2,
                self.tile,
                1,
            ),
            fold_step: 1,
            has_one_key: false,
        }
    }
}

/// The frames, from top to bottom.
pub(super) struct Layout {
    /// One for each side of the network, with a tear between them.
    pub sheets: Vec<Rect>,
    pub rows: Vec<RowFrames>,
}

pub(super) struct RowFrames {
    pub member: MachineId,
    /// Counted from the top.
    pub sheet: usize,
    pub whole: Rect,
    pub circle: Rect,
    pub card: Rect,
    pub entries: Rect,
}

impl Layout {
    pub fn new(sizes: &Sizes, rows: &Rows) -> Layout {
        let mut layout = Layout { sheets: Vec::new(), rows: Vec::new() };
        let tear_height = sizes.tear_height / (rows.network.sheets.len() as i32 - 1).max(1);
        let mut rest = sizes.axes.below(0);

        for (sheet, side) in rows.network.sheets.iter().enumerate() {
            let top = rest.top;
            for member in in_order(rows, &side.members) {
                let whole = rest.take_top(sizes.pitch);
                let card = Rect {
                    left: sizes.circles.center_x(),
                    right: whole.right - sizes.small.stroke,
                    top: whole.top,
                    bottom: whole.top + sizes.card_height,
                };
                let center = Point { x: card.left, y: card.center_y() };
                let (circle, entries) =
                    (Rect::square(center, sizes.circles.width()), card.with_height(sizes.tile));
                layout.rows.push(RowFrames { member, sheet, whole, circle, card, entries });
            }
            layout.sheets.push(Rect { top, bottom: rest.top, ..rest });
            rest.take_top(tear_height);
        }
        layout
    }

    pub fn bottom(&self) -> i32 {
        self.rows.last().map_or(0, |row| row.card.bottom)
    }

    pub fn row(&self, member: MachineId) -> Option<&RowFrames> {
        self.rows.iter().find(|row| row.member == member)
    }

    /// Returns the gap between two cards that has the first tear on the way from one row to another.
    pub fn tear_between(&self, from: &RowFrames, to: &RowFrames) -> Option<Rect> {
        if from.sheet == to.sheet {
            return None;
        }
        let above = if from.sheet < to.sheet { from.sheet } else { from.sheet - 1 };
        let last = self.rows.iter().rfind(|row| row.sheet == above)?;
        let next = self.sheets.get(above + 1)?;
        // a note at the edge of the upper card mustn't hide it
        Some(Rect { top: last.whole.bottom, bottom: next.top, ..*next })
    }
}

/// Returns the members of one side from the top down. They keep their places when a cut ends.
fn in_order(rows: &Rows, members: &[MachineId]) -> Vec<MachineId> {
    // a story's follower comes last, so that the leader's voters are next to it
    let is_last = |row: &Row| {
        rows.script.as_ref().is_some_and(|it| it.member == row.member.id && it.is_at_follower())
    };
    let mut side = Vec::from_iter(members.iter().filter_map(|id| rows.row(*id)));
    side.order_by_key(|row| {
        (is_last(row), rows.outlook.order.iter().position(|id| *id == row.member.id))
    });
    side.into_iter().map(|row| row.member.id).collect()
}
