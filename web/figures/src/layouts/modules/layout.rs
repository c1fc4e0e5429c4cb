//! The places of the modules, and the courses of the arrows between them.
//!
//! ```text
//! you → API → Server → Raft ←───────┐          API ← you
//!  ┌──────────┘ ↑    ↖  ↓           │          Server → Raft ← Trans-
//!  │  Appliers ←───── Raft node → Transport    Appli- ← node → port
//!  │     ↓              ↓          │ │ │       ers      WAL    │ │ │
//!  └→ Store → Database WAL         Peers       Store → Database Peers
//! ```

use crate::read::modules::{Channel, Module};
use crate::scene::{Em, Point, Rect, TYPE_SIZE, Theme};

/// A module's left and right edge, in thousandths of the width, and its first and last row.
type Cell = ([i32; 2], [i32; 2]);

/// The measures of one of the two arrangements.
struct Grid {
    /// In the order of [`Module`].
    cells: [Cell; 11],
    width: Em,
    row_height: Em,
    row_gap: Em,
    /// The peers are this much further down, so that a message to them has a way to go.
    peers_drop: Em,
}

const WIDE: Grid = Grid {
    cells: [
        ([0, 70], [0, 0]),
        ([120, 250], [0, 0]),
        ([300, 450], [0, 0]),
        ([545, 695], [0, 0]),
        ([545, 695], [1, 1]),
        ([545, 695], [2, 2]),
        ([735, 995], [1, 1]),
        ([735, 995], [2, 2]),
        ([55, 505], [1, 1]),
        ([75, 235], [2, 2]),
        ([300, 450], [2, 2]),
    ],
    width: Em(52.0),
    row_height: Em(4.0),
    row_gap: Em(3.2),
    peers_drop: Em(2.0),
};

const NARROW: Grid = Grid {
    cells: [
        ([390, 520], [0, 0]),
        ([45, 315], [0, 0]),
        ([45, 315], [1, 1]),
        ([380, 645], [1, 1]),
        ([380, 645], [2, 2]),
        ([380, 645], [3, 3]),
        ([710, 990], [1, 2]),
        ([710, 990], [4, 4]),
        ([45, 315], [2, 3]),
        ([45, 315], [4, 4]),
        ([380, 645], [4, 4]),
    ],
    width: Em(34.0),
    row_height: Em(3.6),
    row_gap: Em(2.9),
    peers_drop: Em(0.0),
};

/// Above the first row, for the client's answer and for a tile.
const HEADROOM: Em = Em(2.4);
const MAX_TYPE_SIZE: i32 = 20;
const MAX_FIGURE_TYPE_SIZE: i32 = 15;
/// The side of the request's tile, and of the member's circle.
pub(super) const TILE_SIDE: Em = Em(2.5);
const CIRCLE_SIDE: Em = Em(3.0);

impl Grid {
    fn height(&self, theme: &Theme) -> i32 {
        let gaps = self.cells[Module::Database as usize].1[1];
        let rows = (gaps + 1) * theme.px(self.row_height) + gaps * theme.px(self.row_gap);
        theme.px(HEADROOM) + rows + theme.px(self.peers_drop) + theme.gap
    }
}

pub(super) struct Layout {
    pub theme: Theme,
    pub is_narrow: bool,
    /// All that is drawn.
    pub whole: Rect,
    grid: &'static Grid,
}

impl Layout {
    /// Chooses the largest type that fits a stage. On a stage that's too low, the picture scrolls.
    pub fn new(theme: &Theme, stage: Rect) -> Layout {
        let smallest = theme.with_type_size(TYPE_SIZE);
        let is_narrow = stage.width() < smallest.px(WIDE.width);
        let grid = if is_narrow { &NARROW } else { &WIDE };
        let fits =
            |it: &Theme| it.px(grid.width) <= stage.width() && grid.height(it) <= stage.height();
        let mut themes = (TYPE_SIZE..=MAX_TYPE_SIZE).rev().map(|size| theme.with_type_size(size));
        let theme = themes.find(fits).unwrap_or(smallest);

        let (width, height) = (theme.px(grid.width).min(stage.width()), grid.height(&theme));
        let y = stage.height().max(height) / 2;
        Layout { theme, is_narrow, whole: Rect::around(stage.center_x(), y, width, height), grid }
    }

    /// Returns the height of an article's figure.
    pub fn figure_height(theme: &Theme, width: i32) -> i32 {
        let most = WIDE.height(&theme.with_type_size(MAX_FIGURE_TYPE_SIZE));
        Layout::new(theme, Rect::from_size(width, most)).whole.height()
    }

    pub fn card(&self, module: Module) -> Rect {
        let Layout { theme, whole, grid, .. } = self;
        let ([left, right], [first, last]) = grid.cells[module as usize];
        let x = |thousandths| whole.left + whole.width() * thousandths / 1000;
        let drop = if module == Module::Peers { theme.px(grid.peers_drop) } else { 0 };
        let pitch = theme.px(grid.row_height) + theme.px(grid.row_gap);
        let y = |row| whole.top + theme.px(HEADROOM) + row * pitch + drop;

        let bottom = y(last) + theme.px(grid.row_height);
        let card = Rect { left: x(left), top: y(first), right: x(right), bottom };
        if module == Module::Client {
            Rect::square(card.center(), theme.px(CIRCLE_SIDE))
        } else {
            card
        }
    }

    /// Returns the place of the member's own circle, in the corner that no module has.
    pub fn circle(&self) -> Rect {
        let side = self.theme.px(CIRCLE_SIDE);
        let center = Point { x: self.whole.right - side, y: self.card(Module::Api).center_y() };
        Rect::square(center, side)
    }

    /// Returns where something of this size rests at a module: on its upper right corner, clear of its words.
    pub fn dock(&self, module: Module, (width, height): (i32, i32)) -> Rect {
        let (card, theme) = (self.card(module), &self.theme);
        let (right, bottom) = (card.right + theme.gap, card.top + theme.gap + theme.stroke);
        Rect { left: right - width, top: bottom - height, right, bottom }.clamp_x(self.whole)
    }

    /// Returns the two ends of a channel's wire, the transport's first.
    pub fn wire(&self, channel: Channel) -> [Point; 2] {
        let (transport, peers) = (self.card(Module::Transport), self.card(Module::Peers));
        let x = transport.shrink_x(self.theme.gap).column(channel as usize, 3).center_x();
        [transport.bottom, peers.top].map(|y| Point { x, y })
    }

    /// Returns the corners of the arrow from one module to another.
    pub fn course(&self, link: [Module; 2]) -> Vec<Point> {
        let theme = &self.theme;
        let [from, to] = link.map(|module| self.card(module).expand(theme.stroke));
        let shared = |one: [i32; 2], other: [i32; 2]| {
            let (start, end) = (one[0].max(other[0]), one[1].min(other[1]));
            (start < end).then(|| start.midpoint(end))
        };

        if link == [Module::Server, Module::Store] {
            self.around_appliers(from, to)
        } else if link == [Module::Store, Module::Server] {
            self.around_appliers(to, from).into_iter().rev().collect()
        } else if let Some(y) = shared([from.top, from.bottom], [to.top, to.bottom]) {
            let ends =
                if from.left < to.left { [from.right, to.left] } else { [from.left, to.right] };
            ends.map(|x| Point { x, y }).into()
        } else if let Some(x) = shared([from.left, from.right], [to.left, to.right]) {
            let ends =
                if from.top < to.top { [from.bottom, to.top] } else { [from.top, to.bottom] };
            ends.map(|y| Point { x, y }).into()
        } else if link[0] == Module::Transport {
            vec![
                from.center_top(),
                Point { x: from.center_x(), y: to.center_y() },
                to.right_center(),
            ]
        } else {
            vec![Point { x: from.left, y: from.top }, Point { x: to.right, y: to.bottom }]
        }
    }

    /// A read goes past the appliers, on their left.
    fn around_appliers(&self, server: Rect, store: Rect) -> Vec<Point> {
        let (theme, appliers) = (&self.theme, self.card(Module::Appliers));
        let x = (appliers.left - theme.line_height).max(self.whole.left + theme.stroke);
        let mut corners = if self.is_narrow {
            vec![server.left_center(), Point { x, y: server.center_y() }]
        } else {
            let start = Point { x: server.left + theme.line_height, y: server.bottom };
            let y = server.bottom.midpoint(appliers.top) + theme.gap;
            vec![start, Point { y, ..start }, Point { x, y }]
        };
        corners.extend([Point { x, y: store.center_y() }, store.left_center()]);
        corners
    }
}
