//! The sizes of the ring, and where its cards and its large stores are.

use super::{
    cable::CABLE_STRIP,
    log::{LogColumns, entry_sizes},
    seating::{self, Outward, Seat, SheetFrame, TEAR_WIDTH},
    triangle::is_triangle,
};
use crate::{
    layouts::LayoutHints,
    read::{Capacity, Rows, store::view::StoreView},
    scene::{Em, Rect, Theme},
    widgets::{Painter, store::StoreSize},
};
use account::cluster::frame::Frame;
use engine::{
    base::{MachineId, SmallMap},
    lab::script::TERMINAL,
};

/// A narrower stage has its notes in a dock below the ring.
const WIDE_STAGE: Em = Em(41.0);
/// From this width on, the store's type is larger.
const LARGE_STAGE: Em = Em(62.0);
const LARGE_TYPE_SIZE: i32 = 15;
/// From this height on, the dock has two lines, and the circles have their full size.
const AMPLE_HEIGHT: Em = Em(30.0);
const DOCK_HEIGHTS: [Em; 2] = [Em(3.2), Em(2.0)];
/// From the top of the stage to the middle of the first circle, if there's room.
const TOP_MARGIN: Em = Em(5.0);
/// A member may reach this part of the stage's width from the middle of its circle.
const WIDE_REACH_PERCENT: i32 = 27;
const NARROW_REACH_PERCENT: i32 = 33;
const MAX_REACH: Em = Em(23.0);
/// A store gives up a key before a member has less height than this.
const MIN_PITCH: Em = Em(5.2);
/// On a low stage, they move closer before that.
const MIN_LOW_PITCH: Em = Em(4.6);
/// With less, the store goes altogether.
const CROWDED_PITCH: Em = Em(2.1);
const MIN_RING_HEIGHT: Em = Em(9.0);
const MAX_STORE_KEYS: usize = 3;
const WIDE_RADIUS: Em = Em(1.95);
/// Beside this circle, an entry is just high enough to name its key.
const LOW_RADIUS: Em = Em(1.75);
const NARROW_RADIUS: Em = Em(1.4);
const MIN_RADIUS: Em = Em(0.8);
/// How much larger a circle is without its card.
const BARE_SCALE: f32 = 1.5;
/// A circle has a rim for its timer.
const RADIUS_PER_RIM: i32 = 4;
/// The room that a revision needs with a short value and with a long one, and that the keys' names take.
const SHORT_REVISION_WIDTH: Em = Em(4.2);
const LONG_REVISION_WIDTH: Em = Em(8.5);
const STORE_MARGINS: Em = Em(7.0);
const MIN_REVISIONS: i32 = 3;
const MAX_REVISIONS: i32 = 8;
/// The fold of the earlier entries, three more, and a narrow one of etcd's own.
const INDEXES: usize = 5;
/// The gap between two stores takes at most this part of a narrow stage.
const STAGE_PER_GAP: i32 = 40;
/// The strip at the left edge in which your figure stands.
const FIGURE_WIDTH: Em = Em(4.0);
/// On a large stage, your cable is long enough to see what travels on it.
const CABLE_WIDTH: Em = Em(6.0);

/// What follows from the stage and the network, before the members are read.
#[derive(Clone, Copy)]
pub struct Measures {
    pub capacity: Capacity,
    /// How many keys a store has room for. With none, there's no store.
    pub store_keys: usize,
    /// It has up to three members, and no stores.
    pub is_triangle: bool,
    store_size: StoreSize,
    pub(super) is_wide: bool,
    pub(super) is_low: bool,
    dock_height: i32,
    reach: i32,
    radius: i32,
}

impl Measures {
    pub fn new(hints: &LayoutHints, frame: &Frame) -> Measures {
        let (theme, stage) = (&hints.theme, hints.stage);
        let is_wide = stage.width() >= theme.px(WIDE_STAGE);
        let [high, low] = DOCK_HEIGHTS.map(|it| theme.px(it));
        let is_low = stage.height() < theme.px(AMPLE_HEIGHT);
        let dock = if is_low { low } else { high };
        let dock_height = if is_wide { 0 } else { dock };

        let sides = &frame.sides.groups;
        let is_cut = sides.len() > 1;
        let tallest = if is_cut {
            let largest = sides.iter().map(Vec::len).max().unwrap_or(0);
            largest.max(frame.members.len().saturating_sub(largest))
        } else {
            frame.members.len() / 2 + 1
        };
        let height = stage.height() - dock_height;
        let (store_size, store_keys) = store_plan(hints, height, tallest as i32);

        let theme_of_store = store_size.theme;
        let width = stage.width() / if is_cut { 2 } else { 1 } - theme_of_store.px(STORE_MARGINS);
        let is_long = hints.has_long_values || hints.has_long_keys && !is_wide;
        let pitch =
            theme_of_store.px(if is_long { LONG_REVISION_WIDTH } else { SHORT_REVISION_WIDTH });
        let revisions = (width / pitch).clamp(MIN_REVISIONS, MAX_REVISIONS) as usize;
        let reach_percent = if is_wide { WIDE_REACH_PERCENT } else { NARROW_REACH_PERCENT };
        let members = frame.members.iter().filter(|it| it.has_seat()).count();
        let is_triangle = hints.prompt.is_none()
            && is_triangle(hints.omitted, hints.omitted.shown_members(members));
        let radius = match (is_wide, is_low) {
            (true, true) => LOW_RADIUS,
            (true, false) => WIDE_RADIUS,
            (false, _) => NARROW_RADIUS,
        };
        // there may be a hidden column between any two entries
        let indexes = if is_triangle || hints.omitted.housekeeping { 2 * INDEXES } else { INDEXES };
        Measures {
            is_triangle,
            capacity: Capacity { indexes, revisions, fold_step: 1, has_one_key: true },
            store_keys: if hints.omitted.store { 0 } else { store_keys },
            store_size,
            is_wide,
            is_low,
            dock_height,
            reach: (stage.width() * reach_percent / 100).min(theme.px(MAX_REACH)),
            radius: theme.px(radius),
        }
    }

    /// Returns the size of the stores. They only get a line below their keys if the action fills it.
    pub(super) fn store_size(&self, rows: &Rows) -> StoreSize {
        let has_marks = |store: &StoreView| {
            store.watcher_count > 0
                || store.keys.as_ref().is_ok_and(|keys| keys.compacted > 0)
                || rows.outlook.marked.contains(&store.member)
        };
        // in half of a narrow stage, what the corner says moves down there
        let has_footer = rows.stores.iter().any(has_marks)
            || rows.request.as_ref().is_some_and(|it| it.reads_at.is_some())
            || rows.stores.len() > 1 && !self.is_wide;
        let size = self.store_size;
        StoreSize { footer: if has_footer { size.footer } else { size.theme.gap }, ..size }
    }
}

/// Returns the most generous store that leaves a column of members its height, and its number of keys.
fn store_plan(hints: &LayoutHints, height: i32, members: i32) -> (StoreSize, usize) {
    let theme = &hints.theme;
    let (roomy, tight) =
        (StoreSize::roomy(theme.with_type_size(LARGE_TYPE_SIZE)), StoreSize::tight(*theme));
    let leaves = |size: StoreSize, keys| height - size.height(keys) - theme.margin;
    let ring = |pitch| (members * theme.px(pitch)).max(theme.px(MIN_RING_HEIGHT));

    let pitch =
        if hints.stage.height() < theme.px(AMPLE_HEIGHT) { MIN_LOW_PITCH } else { MIN_PITCH };
    let most_keys = |size| (2..=MAX_STORE_KEYS).rfind(|keys| leaves(size, *keys) >= ring(pitch));
    if hints.stage.width() >= theme.px(LARGE_STAGE)
        && let Some(keys) = most_keys(roomy)
    {
        return (roomy, keys);
    }
    let keys = most_keys(tight);
    // smaller circles are better than no store
    (tight, keys.unwrap_or(usize::from(leaves(tight, 1) >= ring(CROWDED_PITCH))))
}

fn with_rim(radius: i32, theme: &Theme) -> i32 {
    radius + (radius / RADIUS_PER_RIM).min(theme.padding)
}

#[derive(Clone, Copy)]
pub(super) struct CardFrame {
    /// Its position in the layout's sheets.
    pub sheet: usize,
    pub rect: Rect,
    /// The part that is clear of the circle.
    pub body: Rect,
    pub log: Rect,
    pub drum: Rect,
}

pub(super) struct Layout {
    pub sheets: Vec<SheetFrame>,
    pub seats: Vec<Seat>,
    pub radius: i32,
    pub outer_radius: i32,
    pub cards: SmallMap<MachineId, CardFrame>,
    pub columns: LogColumns,
    /// One for each of the rows' stores.
    pub stores: Vec<Rect>,
    /// On a narrow stage, the line below the ring that has all notes.
    pub dock: Option<Rect>,
    /// Your figure, if the page has no card for you beside the stage.
    pub you: Option<Rect>,
}

impl Layout {
    pub fn new(
        painter: &Painter,
        rows: &Rows,
        hints: &LayoutHints,
        measures: &Measures,
        has_cards: bool,
    ) -> Layout {
        let theme = &hints.theme;
        let mut stage = hints.stage;
        let shelf = take_shelf(&mut stage, rows, measures, theme);
        let mut dock = (measures.dock_height > 0).then(|| stage.take_bottom(measures.dock_height));
        let has_you = has_cards && hints.omitted.shows_client(TERMINAL);
        let you = (has_you && hints.prompt.is_none()).then(|| match &mut dock {
            Some(dock) => dock.take_left(theme.button_height + theme.gap),
            None => {
                let mut strip = stage.take_left(theme.px(FIGURE_WIDTH));
                strip
                    .take_bottom(theme.request_height + 2 * theme.margin)
                    .with_height(theme.request_height + theme.padding)
            }
        });

        if you.is_some()
            && hints.stage.width() >= theme.px(LARGE_STAGE)
            && rows.network.sheets.len() < 2
        {
            stage.take_left(theme.px(CABLE_WIDTH));
        }

        let mut sheets = seating::sheets(rows, stage, theme);
        for sheet in &mut sheets {
            sheet.hub = last_elected(rows, &sheet.members);
        }
        let seats = seats(&sheets, hints, measures);
        let radius = radius(&seats, measures, has_cards, theme);
        let outer_radius = with_rim(radius, theme);

        let (tile, drum) = entry_sizes(radius, theme);
        let drum = if hints.omitted.store { Rect::default() } else { drum };
        let fixed = outer_radius + drum.width() + 2 * theme.padding;
        let columns = LogColumns::new(painter, rows, tile, measures.reach - fixed, &sheets);
        let stores = store_frames(rows, &sheets, shelf, theme);
        let cards = SmallMap::default();
        let mut layout =
            Layout { sheets, seats, radius, outer_radius, cards, columns, stores, dock, you };
        if has_cards {
            let cards = layout.seats.iter().map(|it| (it.member, layout.card(it, drum, theme)));
            layout.cards = cards.collect();
        }
        layout
    }

    /// Returns a circle with its rim.
    pub fn disc(&self, seat: &Seat) -> Rect {
        Rect::square(seat.center, 2 * self.outer_radius)
    }

    /// Returns a circle together with its card.
    pub fn extent(&self, seat: &Seat) -> Rect {
        self.cards
            .get(&seat.member)
            .map_or(self.disc(seat), |card| card.rect.union(self.disc(seat)))
    }

    /// Returns a card that holds the log beside the circle, and the drum at its outer end.
    fn card(&self, seat: &Seat, drum: Rect, theme: &Theme) -> CardFrame {
        let log_width = self.columns.width(seat.sheet);
        let width = log_width + drum.width() + 2 * theme.padding;
        let tile_height = self.columns.tile.height();
        let disc = self.disc(seat).with_height(
            (tile_height + theme.padding + theme.stroke).min(seat.pitch - 1).max(tile_height),
        );
        let (body, anchor) = match seat.outward {
            Outward::Left => {
                (Rect { left: disc.left - width, right: disc.left, ..disc }, disc.left)
            }
            Outward::Right => {
                (Rect { left: disc.right, right: disc.right + width, ..disc }, disc.right)
            }
        };
        let rect = body.union(Rect {
            left: anchor.min(seat.center.x),
            right: anchor.max(seat.center.x),
            ..disc
        });

        let mut log = body.with_height(tile_height);
        let end = drum.width() + 2 * theme.padding - theme.stroke;
        let end =
            if seat.outward == Outward::Left { log.take_left(end) } else { log.take_right(end) };
        let drum = end.at_most(drum.width(), drum.height());
        CardFrame { sheet: seat.sheet, rect, body, log: log.at_most(log_width, tile_height), drum }
    }
}

/// Cuts the strip for the stores off the bottom of the stage.
fn take_shelf(stage: &mut Rect, rows: &Rows, measures: &Measures, theme: &Theme) -> Rect {
    if rows.stores.is_empty() {
        return stage.below(0);
    }
    stage.take_bottom(theme.stroke);
    let shelf = stage
        .take_bottom(measures.store_size(rows).height(rows.keys.len().min(measures.store_keys)));
    stage.take_bottom(if measures.is_wide { theme.padding } else { theme.stroke });
    shelf.shrink_x(theme.stroke)
}

/// Puts each store below its side.
fn store_frames(rows: &Rows, sheets: &[SheetFrame], shelf: Rect, theme: &Theme) -> Vec<Rect> {
    let [first, _] = &rows.stores[..] else { return vec![shelf; rows.stores.len()] };
    let is_right =
        |it: &SheetFrame| it.half == Outward::Right && it.members.contains(&first.member);
    let tear = seating::tear_x(sheets, theme);
    let clearance = theme.px(TEAR_WIDTH).min(shelf.width() / STAGE_PER_GAP) / 2;
    let (left, right) =
        (Rect { right: tear - clearance, ..shelf }, Rect { left: tear + clearance, ..shelf });
    if sheets.iter().any(is_right) { vec![right, left] } else { vec![left, right] }
}

/// Returns the last leader among some members, as of the action's last step.
pub(super) fn last_elected(rows: &Rows, members: &[MachineId]) -> Option<MachineId> {
    rows.outlook.leaders.iter().copied().find(|leader| members.contains(leader))
}

fn seats(sheets: &[SheetFrame], hints: &LayoutHints, measures: &Measures) -> Vec<Seat> {
    let theme = &hints.theme;
    let reach = measures.reach + theme.padding;
    if let [whole] = sheets {
        let margin = if measures.is_wide { theme.px(TOP_MARGIN) } else { 2 * measures.radius };
        let mut frame = whole.rect;
        if measures.is_wide && hints.prompt.is_some() {
            frame.take_left(theme.px(CABLE_STRIP));
        }
        return seating::around(&whole.members, frame, reach, margin, theme);
    }
    let arcs = sheets.iter().enumerate().map(|(at, it)| seating::along_arc(at, it, reach, theme));
    arcs.flatten().collect()
}

fn radius(seats: &[Seat], measures: &Measures, has_cards: bool, theme: &Theme) -> i32 {
    let scale = if has_cards { 1.0 } else { BARE_SCALE };
    let (least, wanted) = (theme.px(MIN_RADIUS), (measures.radius as f32 * scale) as i32);
    let fits = |radius: &i32| {
        seats.iter().all(|seat| 2 * with_rim(*radius, theme) + theme.stroke <= seat.pitch)
    };
    (least..=wanted).rfind(fits).unwrap_or(least)
}
