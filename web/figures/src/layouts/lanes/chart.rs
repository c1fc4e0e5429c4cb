//! What every diagram of lanes is made of: lines with names, bars on them, and labels that keep out
//! of each other's way.

use crate::{
    read::entry::short_names::ShortNames,
    scene::{Anchor, Element, Em, Hue, Id, Layer, Point, Rect, Scene, Shape, Style, Text, Theme},
    text::Words,
    widgets::{ClientFigure, FreeSpace, Painter, detail_id},
};
use engine::sim::ClientId;

const NAME_WIDTH: Em = Em(3.7);
const NARROW_NAME_WIDTH: Em = Em(2.5);
/// A client's name may take this much of the width.
const MAX_NAME_PERCENT: i32 = 34;
const WIDE_STAGE: Em = Em(46.0);
/// What it costs a label to cross a line, compared with taking the next spot in its list.
pub const STRONG_LINE: usize = 1000;
pub const FAINT_LINE: usize = 60;
/// The same for taking its next shorter wording.
const SHORTER_WORDING: usize = 400;

/// Where a label may stand.
#[derive(Clone, Copy)]
pub struct Spot {
    pub at: Point,
    pub anchor: Anchor,
}

impl Spot {
    pub fn new(x: i32, y: i32, anchor: Anchor) -> Spot {
        Spot { at: Point { x, y }, anchor }
    }
}

pub struct Chart {
    pub theme: Theme,
    pub words: Words,
    pub scene: Scene,
    /// The column of the names, the room of the lanes beside it, and the line below both.
    pub names: Rect,
    pub plot: Rect,
    pub footer: Rect,
    /// What no label may cover.
    pub space: FreeSpace,
    /// What a label would rather not cross, and what that costs.
    lines: Vec<(Point, Point, usize)>,
}

/// Returns the identity of the `nth` element with this name.
pub fn id(layer: Layer, name: &str, nth: usize) -> Id {
    detail_id(layer, name, nth).shared()
}

impl Chart {
    pub fn new(words: Words, theme: Theme, (width, height): (i32, i32)) -> Chart {
        let whole = Rect::from_size(width, height);
        let (name_width, margin) = if width < theme.px(WIDE_STAGE) {
            (NARROW_NAME_WIDTH, theme.gap)
        } else {
            (NAME_WIDTH, theme.line_height)
        };
        let mut plot = whole.shrink_x(margin);
        let footer = plot.take_bottom(theme.button_height + theme.padding);
        let names = plot.take_left(theme.px(name_width));
        plot.take_left(theme.gap);

        let (scene, mut space) =
            (Scene { width, height, elements: Vec::new() }, FreeSpace::new(whole));
        space.reserve(names);
        Chart { theme, words, scene, names, plot, footer, space, lines: Vec::new() }
    }

    /// Only a phone has the smallest type.
    pub fn theme_for(theme: Theme, width: i32) -> Theme {
        if width < theme.px(WIDE_STAGE) { theme } else { theme.heading() }
    }

    pub fn is_narrow(&self) -> bool {
        self.scene.width < self.theme.px(WIDE_STAGE)
    }

    /// Returns the place of a share of the axis.
    pub fn x(&self, share: f64) -> i32 {
        let axis = self.axis();
        axis.left.saturating_add((f64::from(axis.width()) * share).round() as i32)
    }

    /// The lanes are a little longer than the time that they show.
    pub fn axis(&self) -> Rect {
        self.plot.shrink_x(if self.is_narrow() {
            self.theme.padding
        } else {
            self.theme.button_height
        })
    }

    pub fn lane(&mut self, nth: usize, y: i32) {
        let path = format!("M{} {y}H{}", self.plot.left, self.plot.right);
        self.scene
            .add(Element::path(id(Layer::Lines, "lane", nth), path, Style::Link).hue(Hue::Grey));
        self.avoid(Point { x: self.plot.left, y }, Point { x: self.plot.right, y }, STRONG_LINE);
    }

    /// Widens the column of the names. Call it before anything is drawn.
    pub fn make_room_for(&mut self, client: ClientId, names: &ShortNames) {
        let name = ClientFigure { id: client, is_paused: false }
            .name(&self.painter(names), self.scene.width);
        let wanted = self.theme.chip_height + self.theme.width(&name) + self.theme.margin;
        let more =
            (wanted.min(self.scene.width * MAX_NAME_PERCENT / 100) - self.names.width()).max(0);
        self.names.right += more;
        self.plot.left += more;
        self.reserve(self.names);
    }

    /// Draws a client at the start of its lane.
    pub fn client(&mut self, lane: usize, client: ClientId, names: &ShortNames, y: i32) {
        let line = Rect::between(self.names.left, self.names.right, y, self.theme.chip_height);
        let figure = ClientFigure { id: client, is_paused: false }.in_line(
            &self.painter(names),
            Vec::new(),
            line,
        );
        self.scene.add(Element { id: id(Layer::Elements, "client", lane), ..figure });
    }

    pub fn painter<'a>(&self, names: &'a ShortNames) -> Painter<'a> {
        Painter { theme: self.theme, words: self.words, names }
    }

    /// Returns an upright line through all lanes.
    pub fn rule(&self, id: Id, x: i32, style: Style) -> Element {
        Element::path(id, format!("M{x} {}V{}", self.plot.top, self.plot.bottom), style)
    }

    pub fn bar(&self, id: Id, (left, right): (i32, i32), y: i32, style: Style) -> Element {
        let rect =
            Rect::between(left, right.max(left + self.theme.stroke), y, self.theme.button_height);
        Element::new(id, rect, Shape::Box(self.theme.radius), style)
    }

    /// Writes the best wording on a part of a bar that nothing covers. Returns false if none fits.
    pub fn write_on(&self, bar: &mut Element, wordings: &[Text], covers: &[Rect]) -> bool {
        let mut pieces = vec![bar.rect];
        for cover in covers.iter().filter(|it| it.intersects(bar.rect)) {
            let split = |it: Rect| {
                [
                    Rect { right: it.right.min(cover.left), ..it },
                    Rect { left: it.left.max(cover.right), ..it },
                ]
            };
            pieces = pieces.into_iter().flat_map(split).filter(|it| it.width() > 0).collect();
        }

        let mut options = Vec::new();
        for (rank, text) in wordings.iter().enumerate() {
            let width = self.theme.width(text);
            for piece in pieces.iter().filter(|it| width + self.theme.gap <= it.width()) {
                let frame = piece.shrink_x(self.theme.padding.min((piece.width() - width) / 2));
                for anchor in [Anchor::Middle, Anchor::Start, Anchor::End] {
                    let rect = frame.align(width, self.theme.type_size, anchor);
                    options.push((rank * SHORTER_WORDING + self.crossings(rect), text, rect));
                }
            }
        }

        let Some((_, text, rect)) = options.into_iter().min_by_key(|it| it.0) else { return false };
        *bar = self.theme.write(bar.clone(), text, rect, Anchor::Middle);
        true
    }

    /// Adds an element that later labels keep clear of.
    pub fn occupy(&mut self, element: Element) {
        self.reserve(element.rect);
        self.scene.add(element);
    }

    pub fn reserve(&mut self, rect: Rect) {
        self.space.reserve(rect);
    }

    pub fn avoid(&mut self, from: Point, to: Point, cost: usize) {
        self.lines.push((from, to, cost));
    }

    /// Returns the spots above and below a point of a lane.
    pub fn spots_around(&self, Point { x, y }: Point) -> Vec<Spot> {
        let distance = self.theme.button_height;
        let sides = [
            (x, Anchor::Middle),
            (x + self.theme.gap, Anchor::Start),
            (x - self.theme.gap, Anchor::End),
        ];
        [y - distance, y + distance]
            .into_iter()
            .flat_map(|y| sides.map(|(x, anchor)| Spot::new(x, y, anchor)))
            .collect()
    }

    /// Puts the best wording at the best free spot, and returns which spot that is.
    pub fn label(
        &mut self,
        id: Id,
        theme: Theme,
        wordings: &[Text],
        hue: Hue,
        spots: &[Spot],
    ) -> Option<usize> {
        let mut best: Option<(usize, usize, &Text, Rect)> = None;
        for (rank, text) in wordings.iter().enumerate() {
            let width = theme.width(text);
            for (nth, Spot { at, anchor }) in spots.iter().enumerate() {
                let least = rank * SHORTER_WORDING + nth;
                let left = anchor.left(at.x, width);
                let rect = Rect::between(left, left + width, at.y, theme.line_height);
                if best.is_some_and(|it| it.0 <= least)
                    || !self.space.is_free(rect.shrink_x(-theme.gap))
                {
                    continue;
                }
                let cost = least + self.crossings(rect);
                if best.is_none_or(|it| cost < it.0) {
                    best = Some((cost, nth, text, rect));
                }
            }
        }

        let (_, nth, text, rect) = best?;
        self.space.reserve(rect);
        self.scene
            .add(theme.label(id, text, rect, spots[nth].anchor).hue(hue).classes("lane-label"));
        Some(nth)
    }

    fn crossings(&self, rect: Rect) -> usize {
        let crossed = self
            .lines
            .iter()
            .filter(|(from, to, _)| rect.intersects_segment((*from).into(), (*to).into()));
        crossed.map(|(_, _, cost)| cost).sum()
    }
}
