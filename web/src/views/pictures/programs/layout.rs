//! Divides the stage: the cards, the way to etcd, the store, and the chart of beliefs.

use figures::{
    omitted::Omitted,
    scene::{Em, Flex, Font, Rect, TYPE_SIZE, Theme},
    widgets::store::StoreSize,
};
use model::present::pictures::programs::{Capacity, Card, ProgramsView, code};

/// A narrower stage has smaller boxes.
const WIDE_STAGE: Em = Em(43.0);
const MIN_CARD_WIDTH: Em = Em(9.5);
const MIN_NARROW_WIDTH: Em = Em(7.6);
const MAX_CARD_WIDTH: Em = Em(36.0);
/// The longest of a version's few lines fits into this.
const VERSION_WIDTH: Em = Em(27.0);
/// What it does in plain words fits into this, on so many lines.
const PLAIN_VERSION_WIDTH: Em = Em(18.5);
const PLAIN_LINES: usize = 2;
/// In a narrower column, a belief needs two lines, and copies stand above each other.
const BELIEF_WIDTH: Em = Em(13.0);
/// The room of a revision, with its share of the keys' names and notes.
const REVISION_WIDTH: Em = Em(11.0);
const MIN_REVISIONS: i32 = 3;
const STORE_KEYS: usize = 3;
const MIN_WAY: Em = Em(3.4);
const MAX_WAY: Em = Em(7.0);
/// If each card can have this much, the type is larger.
const SPARSE_WIDTH: Em = Em(18.0);
const MAX_TYPE_SIZE: i32 = 15;
const MAX_PLAIN_TYPE_SIZE: i32 = 18;

pub(super) fn is_wide(theme: Theme, stage: Rect) -> bool {
    stage.width() >= theme.px(WIDE_STAGE)
}

pub(super) fn capacity(theme: Theme, stage: Rect, omitted: Omitted) -> Capacity {
    let version = if omitted.details { PLAIN_VERSION_WIDTH } else { VERSION_WIDTH };
    let card = if is_wide(theme, stage) { MIN_CARD_WIDTH } else { MIN_NARROW_WIDTH };
    // the last card needs no gap
    let width = stage.width() + theme.padding;
    Capacity {
        width,
        card_width: theme.px(card) + theme.padding,
        version_width: (theme.px(version) + theme.padding).min(width / 2),
        keys: STORE_KEYS,
        revisions: (stage.width() / theme.px(REVISION_WIDTH)).max(MIN_REVISIONS) as usize,
    }
}

pub(super) struct Layout {
    pub theme: Theme,
    pub is_wide: bool,
    omitted: Omitted,
    /// The themes of a title, and of a belief or a value.
    pub title: Theme,
    pub large: Theme,
    /// From a sheet's edge to its contents, across and down.
    pub inset: i32,
    pub padding: i32,
    pub title_height: i32,
    pub lane_height: i32,
    pub store_size: StoreSize,

    pub cards: Vec<Rect>,
    /// The line above them that counts the programs without a card.
    pub hidden: Rect,
    /// The strip below the cards in which messages rest.
    pub way: Rect,
    pub band: Option<Rect>,
    pub store: Rect,
    pub chart: Option<Rect>,
    pub bottom: i32,
}

#[derive(Clone, Copy, PartialEq)]
enum Part {
    Hidden,
    Cards,
    Way,
    Band,
    Store,
    Chart,
}

impl Layout {
    /// Returns the most generous layout that fits. The chart goes before the cards would scroll.
    pub fn new(theme: Theme, stage: Rect, view: &ProgramsView) -> Layout {
        let is_wide = is_wide(theme, stage);
        let placed = |theme, is_roomy, has_chart| {
            let mut layout = Layout::measures(theme, view.omitted, is_wide, is_roomy);
            layout.place(stage, view, has_chart);
            layout
        };

        let has_room = |larger: &Theme| {
            let version = capacity(*larger, stage, view.omitted).version_width;
            let width = |card: &Card| {
                if card.version.is_some() { version } else { larger.px(SPARSE_WIDTH) }
            };
            is_wide && view.cards.iter().map(width).sum::<i32>() <= stage.width()
        };
        let is_plain = view.omitted.details;
        let largest = if is_plain { MAX_PLAIN_TYPE_SIZE } else { MAX_TYPE_SIZE };
        let sizes = (TYPE_SIZE + 1..=largest).rev();
        let larger = sizes.map(|size| theme.with_type_size(size)).filter(has_room);
        let plans = [(theme, true, true), (theme, false, true), (theme, true, false)];
        let plans = larger.map(|theme| (theme, !is_plain, true)).chain(plans);
        let mut layouts =
            plans.map(|(theme, is_roomy, has_chart)| placed(theme, is_roomy, has_chart));
        layouts.find(|it| it.bottom <= stage.bottom).unwrap_or_else(|| placed(theme, false, false))
    }

    fn measures(theme: Theme, omitted: Omitted, is_wide: bool, is_roomy: bool) -> Layout {
        let is_roomy = is_roomy && is_wide;
        let px = |roomy, tight| theme.px(Em(if is_roomy { roomy } else { tight }));
        Layout {
            theme,
            is_wide,
            omitted,
            title: theme.with_type_size(px(1.2, 1.1)),
            large: theme.with_type_size(px(1.55, 1.3)),
            inset: px(1.2, 0.6),
            padding: px(0.8, 0.4),
            title_height: px(2.0, 1.55),
            lane_height: px(2.3, 1.5),
            store_size: if is_roomy {
                StoreSize::roomy(theme.with_type_size(px(1.15, 1.0)))
            } else {
                StoreSize::tight(theme)
            },
            cards: Vec::new(),
            hidden: Rect::default(),
            way: Rect::default(),
            band: None,
            store: Rect::default(),
            chart: None,
            bottom: 0,
        }
    }

    fn place(&mut self, stage: Rect, view: &ProgramsView, has_chart: bool) {
        let theme = self.theme;
        let columns = self.columns(stage, &view.cards);
        let heights =
            view.cards.iter().zip(&columns).map(|(it, at)| self.card_height(it, at.width()));
        let cards_height = heights.max().unwrap_or(0);
        let chart = view.chart.as_ref().filter(|_| has_chart).map(|chart| {
            let lanes = self.lane_height * chart.lanes.len() as i32;
            self.title_height + lanes + theme.line_height + 2 * self.padding
        });

        let tree = |way: i32| {
            let mut parts = vec![
                Flex::leaf(Part::Hidden).height(if view.hidden.is_empty() {
                    0
                } else {
                    theme.button_height
                }),
                Flex::leaf(Part::Cards).height(cards_height),
                Flex::leaf(Part::Way).height(way),
            ];
            if view.band.is_some() {
                parts.push(Flex::leaf(Part::Band).height(self.title_height + self.padding));
                parts.push(Flex::space().height(way - theme.margin));
            }
            parts.push(Flex::leaf(Part::Store).height(self.store_height(view)));
            if let Some(height) = chart {
                parts.push(Flex::space().height(self.padding));
                parts.push(Flex::leaf(Part::Chart).height(height));
            }
            Flex::column(parts)
        };

        // spare room lengthens the way, so that messages are seen to travel
        let ways = if view.band.is_some() { 2 } else { 1 };
        let spare = (stage.height() - tree(theme.px(MIN_WAY)).min_height()).max(0);
        let longest = theme.px(MAX_WAY) * if chart.is_some() { 1 } else { 2 } / ways;
        let tree = tree((theme.px(MIN_WAY) + spare / ways).min(longest));
        let top = stage.top + (stage.height() - tree.min_height()).max(0) / 3;
        self.bottom = top + tree.min_height();

        let frames = tree.place(Rect { top, bottom: self.bottom, ..stage });
        self.cards = columns.iter().map(|it| frames.of(Part::Cards).with_x_of(*it)).collect();
        self.hidden = frames.of(Part::Hidden);
        (self.way, self.band) = (frames.of(Part::Way), frames.get(Part::Band));
        (self.store, self.chart) = (frames.of(Part::Store), frames.get(Part::Chart));
    }

    fn store_height(&self, view: &ProgramsView) -> i32 {
        if self.omitted.store {
            self.title_height + 2 * self.padding
        } else {
            self.store_size.height(view.etcd.keys.len())
        }
    }

    fn columns(&self, stage: Rect, cards: &[Card]) -> Vec<Rect> {
        let capacity = capacity(self.theme, stage, self.omitted);
        let least = |card| capacity.width_of(card) - self.theme.padding;
        let gaps = (cards.len() as i32 - 1).max(1);
        let spare = stage.width() - cards.iter().map(least).sum::<i32>();
        let gap = (spare / gaps).clamp(0, self.inset + self.theme.gap);

        let leaves =
            cards.iter().enumerate().map(|(at, it)| Flex::leaf(at).width(least(it)).grow(1));
        let width = self.theme.px(MAX_CARD_WIDTH) * cards.len() as i32;
        let frames = Flex::row(leaves.collect()).gap(gap).place(stage.at_most(width, 0));
        (0..cards.len()).map(|at| frames.of(at)).collect()
    }

    fn card_height(&self, card: &Card, width: i32) -> i32 {
        let lines =
            if self.omitted.details { PLAIN_LINES } else { self.code_lines(card, width).len() };
        let code = self.code_height(lines);
        self.title_height + self.beliefs_height(card, width) + code + 2 * self.padding
    }

    /// Returns true if the copies of a version stand above each other.
    pub fn is_stacked(&self, card: &Card, width: i32) -> bool {
        card.programs.len() > 1
            && width < self.theme.px(BELIEF_WIDTH) * card.programs.len() as i32 - width / 4
    }

    pub fn beliefs_height(&self, card: &Card, width: i32) -> i32 {
        let (line, copies) = (self.theme.line_height, card.programs.len() as i32);
        let large = self.large.line_height + self.padding;
        if self.is_stacked(card, width) {
            copies * (2 * line + self.theme.padding)
        } else if copies > 1 && self.omitted.details {
            // in the larger type, a belief may need two lines
            3 * line + self.theme.padding
        } else if copies > 1 {
            line + large + self.theme.gap
        } else if card.version.is_some() && self.is_wide {
            large
        } else {
            large.max(2 * line + self.theme.gap)
        }
    }

    pub fn code_height(&self, lines: usize) -> i32 {
        self.theme.line_height * lines.max(1) as i32 + self.padding + self.theme.stroke
    }

    /// Returns the lines in which a version differs, broken to the card's width.
    pub fn code_lines(&self, card: &Card, width: i32) -> Vec<code::CodeLine> {
        let room = width - 2 * self.inset - self.theme.padding + self.theme.type_size;
        let lines = card.version.into_iter().flat_map(code::deciding);
        let broken = lines.flat_map(|line| {
            let parts = self.theme.wrap_in(Font::Mono, &line.text, room).into_iter();
            let parts = parts.filter(|part| !part.trim().is_empty());
            parts.map(move |text| code::CodeLine { text, differs: line.differs })
        });
        broken.collect()
    }
}
