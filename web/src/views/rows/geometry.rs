//! The measures of the rows. With less room there are fewer columns and captions, but the type never shrinks. Only the window and
//! the faults decide them, so traffic resizes nothing.

use model::{
    present::rows::{Capacity, Piece},
    scene::Rect,
    state::ui::options::Half,
};

/// A stretch from left to right.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Span {
    pub left: i32,
    pub right: i32,
}

impl Span {
    pub fn x(self) -> i32 {
        (self.left + self.right) / 2
    }

    pub fn width(self) -> i32 {
        self.right - self.left
    }

    /// Returns the span with a margin at both sides.
    pub fn inset(self, by: i32) -> Span {
        Span { left: self.left + by, right: self.right - by }
    }

    pub fn rect(self, y: i32, height: i32) -> Rect {
        Rect::between(self.left, self.right, y, height)
    }

    /// Returns the span of this width that comes next.
    fn then(self, width: i32) -> Span {
        Span { left: self.right, right: self.right + width }
    }
}

/// The columns of an axis.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ruler {
    pub span: Span,
    pub columns: i32,
}

impl Ruler {
    pub fn column(self, column: usize) -> Span {
        let pitch = self.span.width() / self.columns;
        let left = self.span.left + pitch * column as i32;
        Span { left, right: left + pitch }
    }

    pub fn piece(self, piece: Piece) -> Span {
        let column = self.column(piece.column);
        let at = |part: usize| column.left + column.width() * part as i32 / piece.parts as i32;
        Span { left: at(piece.part), right: at(piece.part + 1) }
    }
}

/// What an opened row needs its width for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Wish {
    /// The half that is shown if only one fits, and the one that gets more columns if both do.
    pub half: Half,
    pub emphasis: Option<Half>,
    pub has_long_keys: bool,
}

/// What all rows have at the same place, from left to right.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Geometry {
    pub width: i32,
    pub circle: Span,
    /// Messages, requests and tallies.
    pub lane: Span,
    pub log: Option<Ruler>,
    pub keys: Span,
    pub store: Option<Ruler>,
    pub value: Option<Span>,
}

impl Geometry {
    /// Returns the measures for this width. If it's too narrow for log and store, `half` is shown.
    pub fn new(width: i32, half: Half) -> Geometry {
        let circle = match width {
            780.. => Span { left: 20, right: 100 },
            480.. => Span { left: 8, right: 72 },
            _ => Span { left: 0, right: 56 },
        };
        let room = width - circle.right - MARGIN;
        let spare =
            |lane: i32, columns: i32| room - lane - KEYS - VALUE - columns * (ENTRY + REVISION);
        let both = [(LANE, 6), (LANE, 5), (LANE, 4), (NARROW_LANE, 4)];
        let Some((lane, columns)) = both.into_iter().find(|(lane, n)| spare(*lane, *n) >= 0) else {
            return Geometry::of_half(width, circle, half);
        };
        let extra = (spare(lane, columns) / (2 * columns + 1)).min(WIDER);
        let lane = circle.then(lane);
        let log = lane.then(columns * (ENTRY + extra));
        // what is left over goes between the halves
        let value = Span { left: width - MARGIN - VALUE, right: width - MARGIN };
        let store = Span { left: value.left - columns * (REVISION + extra), right: value.left };
        Geometry {
            width,
            circle,
            lane,
            log: Some(Ruler { span: log, columns }),
            keys: Span { left: log.right, right: store.left },
            store: Some(Ruler { span: store, columns }),
            value: Some(value),
        }
    }

    fn of_half(width: i32, circle: Span, half: Half) -> Geometry {
        let is_phone = width < 520;
        let lane = circle.then(if is_phone { NARROW_LANE } else { LANE });
        let end = width - MARGIN;
        let value = Span { left: end - VALUE, right: end };
        let ruler = |left: i32, right: i32, pitch: i32| {
            Some(Ruler {
                span: Span { left, right },
                columns: ((right - left) / pitch).clamp(1, 6),
            })
        };
        let keys = lane.then(if half == Half::Store { KEYS } else { 0 });
        let frame =
            Geometry { width, circle, lane, log: None, keys, store: None, value: Some(value) };
        match half {
            Half::Log if is_phone => {
                Geometry { log: ruler(lane.right, end, ENTRY), value: None, ..frame }
            }
            Half::Log => Geometry { log: ruler(lane.right, value.left - 4, ENTRY), ..frame },
            Half::Store => Geometry { store: ruler(keys.right, value.left, REVISION - 4), ..frame },
        }
    }

    /// Returns the measures while a row is open. A revision then needs as much room as an entry, and the lane gives that up.
    pub fn opened(width: i32, wish: Wish) -> Geometry {
        let circle = Geometry::new(width, wish.half).circle;
        let is_wide = width >= 780;
        let lane = circle.then(if is_wide { NARROW_LANE + 12 } else { NARROW_LANE });
        let names = match width {
            ..600 => KEYS,
            _ if wish.has_long_keys => 2 * KEYS + 12,
            600..780 => KEYS + 8,
            780.. => KEYS + 16,
        };
        let end = width - MARGIN;
        let value = is_wide.then_some(Span { left: end - VALUE, right: end });
        let end = value.map_or(end, |value| value.left);
        let room = end - lane.right - names;
        let columns = (room / ENTRY).min(12);
        let (indexes, revisions) = match (wish.emphasis, wish.half) {
            (_, Half::Log) if columns < 7 => (columns + 1, 0),
            (_, Half::Store) if columns < 7 => (0, room / (ENTRY - 6)),
            (Some(Half::Log), _) => (columns - 3, 3),
            (Some(Half::Store), _) => ((columns - 7).max(3), (columns - 3).min(7)),
            (None, _) => (columns / 2, columns - columns / 2),
        };
        let log = lane.then(if revisions == 0 { room + names } else { room / columns * indexes });
        let keys = log.then(if revisions == 0 { 0 } else { names });
        let ruler = |span, columns| (columns > 0).then_some(Ruler { span, columns });
        let store = ruler(Span { left: keys.right, right: end }, revisions);
        Geometry { width, circle, lane, log: ruler(log, indexes), keys, store, value }
    }

    pub fn has_both_halves(self) -> bool {
        self.log.is_some() && self.store.is_some()
    }

    pub fn capacity(self) -> Capacity {
        let columns = |ruler: Option<Ruler>| ruler.map_or(1, |ruler| ruler.columns as usize);
        Capacity { indexes: columns(self.log), revisions: columns(self.store) }
    }
}

/// The heights of the two lines above the rows.
pub const TITLES: i32 = 11;
pub const NUMBERS: i32 = 35;
const MARGIN: i32 = 6;
/// The lane has room for a request and a tally side by side. A narrow one has them above each other.
pub const LANE: i32 = 168;
const NARROW_LANE: i32 = 92;
/// The least widths of the columns, and how much an entry's or a revision's may grow.
const ENTRY: i32 = 48;
const KEYS: i32 = 46;
const REVISION: i32 = 33;
const VALUE: i32 = 76;
const WIDER: i32 = 22;
