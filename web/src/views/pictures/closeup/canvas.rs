//! The marks that a close-up is made of. Each becomes an element of its scene, and is known by what it says, so a key, a row or a page
//! stays the same element wherever the next picture has it.

use engine::base::Bytes;
use model::{
    present::pictures::parts::{
        Label,
        label::Purpose,
        short_names::{Drawn, ShortNames, WrittenAt},
    },
    scene::{
        Anchor, CubicBezier, Element, ElementKind, Font, Hue, Id, Layer, Point, Rect, Scene, Shape,
        Style, Tone,
    },
    text::measure::{head, tail},
};
use std::collections::BTreeMap;

/// The look of a box. Each means the same in all close-ups.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Mark {
    pub style: Style,
    pub hue: Hue,
}

impl Mark {
    pub const PLAIN: Mark = Mark { style: Style::Plain, hue: Hue::Ink };
    pub const STRONG: Mark = Mark { style: Style::Outlined, hue: Hue::Ink };
    pub const SOLID: Mark = Mark { style: Style::Solid, hue: Hue::Ink };
    /// What the answer is about, and what leads there.
    pub const FOUND: Mark = Mark { style: Style::Solid, hue: Hue::You };
    pub const PASSED: Mark = Mark { style: Style::Outlined, hue: Hue::You };
    /// It isn't safe yet.
    pub const PENDING: Mark = Mark { style: Style::Dashed, hue: Hue::Ink };
    /// It's still there, but no longer needed.
    pub const OLD: Mark = Mark { style: Style::Tinted, hue: Hue::Ink };
    pub const FOLD: Mark = Mark { style: Style::Tinted, hue: Hue::Grey };
    pub const GONE: Mark = Mark { style: Style::Hollow, hue: Hue::Ink };
    pub const DAMAGED: Mark = Mark { style: Style::Outlined, hue: Hue::Alarm };

    pub fn tone(self) -> Tone {
        if self.style == Style::Solid { Tone::Inverse } else { Tone::Ink }
    }
}

/// The look of a text that stands by itself.
#[derive(Clone, Copy)]
pub struct Pen {
    pub font: Font,
    tone: Tone,
}

impl Pen {
    pub const WORD: Pen = Pen { font: Font::Word, tone: Tone::Ink };
    pub const BOLD: Pen = Pen { font: Font::BoldWord, tone: Tone::Ink };
    pub const NOTE: Pen = Pen { font: Font::Word, tone: Tone::Muted };
    pub const NUMBER: Pen = Pen { font: Font::Literal, tone: Tone::Muted };
    pub const NAME: Pen = Pen { font: Font::BoldLiteral, tone: Tone::Ink };
    pub const DATA: Pen = Pen { font: Font::Mono, tone: Tone::Ink };
    pub const VALUE: Pen = Pen { font: Font::BoldMono, tone: Tone::Ink };
}

/// Collects elements.
#[derive(Clone, Default, PartialEq)]
pub struct Canvas {
    pub scene: Scene,
    /// The band that is being drawn, counted from the top.
    pub band: usize,
    /// How many elements have each name.
    names: BTreeMap<String, usize>,
    /// The captions that get short names once all keys and values are known.
    unnamed: Vec<Unnamed>,
}

/// A caption with a key, or with one of its values.
#[derive(Clone, PartialEq)]
struct Unnamed {
    id: Id,
    caption: usize,
    key: Bytes,
    value: Option<Bytes>,
}

impl Canvas {
    /// Returns the identity of the next element with this name in the band.
    pub fn id(&mut self, layer: Layer, name: &str) -> Id {
        self.travelling_id(layer, &format!("{} {name}", self.band))
    }

    /// Returns the identity of an element that may go from one band to another.
    pub fn travelling_id(&mut self, layer: Layer, name: &str) -> Id {
        let nth = self.names.entry(name.into()).or_default();
        *nth += 1;
        ElementKind::Detail { layer, name: name.into(), nth: *nth }.shared()
    }

    /// Returns a box that isn't added yet.
    pub fn element(&mut self, name: &str, rect: Rect, radius: i32, mark: Mark) -> Element {
        Element::new(self.id(Layer::Elements, name), rect, Shape::Box(radius), mark.style)
            .hue(mark.hue)
    }

    /// A box that other elements may lie on.
    pub fn boxed(&mut self, name: &str, rect: Rect, radius: i32, mark: Mark) {
        let id = self.id(Layer::Frames, name);
        self.scene.add(Element::new(id, rect, Shape::Box(radius), mark.style).hue(mark.hue));
    }

    /// Adds a text with its middle at `y`, and returns its place. It stays the same element while only its numbers change.
    pub fn text(&mut self, x: i32, y: i32, anchor: Anchor, text: &str, pen: Pen) -> Rect {
        let id = self.id(Layer::Elements, &text.replace(|sign: char| sign.is_ascii_digit(), ""));
        let element = Element::text(id, Point { x, y }, anchor, text, pen.font, pen.tone);
        let rect = element.rect;
        if !text.is_empty() {
            self.scene.add(element);
        }
        rect
    }

    /// A box with one line of text in its middle.
    pub fn plate(&mut self, rect: Rect, radius: i32, mark: Mark, text: &str, font: Font) {
        let plate = self.element(text, rect, radius, mark);
        self.scene.add(plate.caption(0, text, font, mark.tone()));
    }

    pub fn cross(&mut self, rect: Rect) {
        let id = self.id(Layer::Badges, "cross");
        self.scene.add(Element::new(id, rect, Shape::Cross, Style::Line));
    }

    /// A level hairline.
    pub fn rail(&mut self, left: i32, right: i32, y: i32) {
        let id = self.id(Layer::Lines, "rail");
        self.scene.add(
            Element::new(id, Rect::between(left, right, y, 1), Shape::Box(0), Style::Tinted)
                .hue(Hue::Grey),
        );
    }

    /// An upright line up to which something holds.
    pub fn limit(&mut self, x: i32, top: i32, bottom: i32) {
        self.over("limit", Rect { left: x - 1, top, right: x + 1, bottom }, Style::Solid);
    }

    /// The line from a node of a tree down to its child.
    pub fn edge(&mut self, parent: Rect, child: Rect, hue: Hue) {
        let route = CubicBezier::straight(
            Point { x: parent.center_x(), y: parent.bottom },
            Point { x: child.center_x(), y: child.top },
        );
        let id = self.id(Layer::Lines, "edge");
        self.scene.add(Element::curve(id, route, Style::Line).hue(hue));
    }

    /// An arrow down to the next place of a search.
    pub fn arrow(&mut self, from: Point, to: Point) {
        let route = CubicBezier::vertical(from, to);
        let id = self.id(Layer::Ways, "arrow");
        self.scene
            .add(Element::new(id, Rect::default(), Shape::Arrow(route), Style::Line).hue(Hue::You));
    }

    /// A blue frame around what is chosen.
    pub fn light(&mut self, rect: Rect) {
        let id = self.id(Layer::Ways, "light");
        self.scene.add(Element::new(id, rect, Shape::Box(7), Style::Line).hue(Hue::You));
    }

    /// A bar that is filled to `part` of `whole`.
    pub fn gauge(&mut self, bar: Rect, part: u64, whole: u64) {
        let filled = (bar.width() as u64 * part.min(whole)).div_ceil(whole.max(1)) as i32;
        self.over("track", bar, Style::Plain);
        self.over("level", Rect { right: bar.left + filled, ..bar }, Style::Solid);
    }

    /// A box that lies on other elements.
    fn over(&mut self, name: &str, rect: Rect, style: Style) {
        let id = self.id(Layer::Badges, name);
        self.scene.add(Element::new(id, rect, Shape::Box(2), style));
    }

    /// The cell of a record or a row, with a heading as its first line if it has one.
    pub fn cell(
        &mut self,
        name: &str,
        rect: Rect,
        mark: Mark,
        heading: Option<(&str, Font)>,
        label: &Label,
    ) {
        let mut cell = self.element(name, rect, 3, mark);
        let room = rect.width() - 1;
        let y = if heading.is_some() { 8 } else { 0 };
        if let Some((text, font)) = heading {
            cell = cell.caption(11 - rect.height() / 2, text, font, Tone::Muted);
        }
        let bottom = label.bottom.as_deref().unwrap_or("✕");
        cell = cell.caption(
            if bottom.is_empty() { y } else { y - 8 },
            &tail(&label.top, room),
            Font::Mono,
            Tone::Ink,
        );
        if let Some(key) = &label.key
            && label.purpose == Purpose::Put
        {
            self.name_later(&cell, key, None);
        }

        cell = cell.caption(y + 8, &head(bottom, room), Font::BoldMono, Tone::Ink);
        if let Some(key) = &label.key
            && label.bottom.as_ref().is_some_and(|it| !it.is_empty())
        {
            self.name_later(&cell, key, label.value.as_ref());
        }
        self.scene.add(cell.aliases(label.aliases()));
    }

    /// Notes that the last caption of an element is a key, or a value of that key.
    pub fn name_later(&mut self, element: &Element, key: &Bytes, value: Option<&Bytes>) {
        if let Some(caption) = element.captions.len().checked_sub(1) {
            self.unnamed.push(Unnamed {
                id: element.id.clone(),
                caption,
                key: key.clone(),
                value: value.cloned(),
            });
        }
    }

    /// Gives those captions their short names.
    pub fn shorten_names(&mut self) {
        let mut drawn = Drawn::default();
        for Unnamed { key, value, .. } in &self.unnamed {
            drawn.add(key, value.as_ref(), WrittenAt::Unknown);
        }
        let names = ShortNames::new(&drawn);

        for Unnamed { id, caption, key, value } in self.unnamed.drain(..) {
            let Some(element) = self.scene.elements.iter_mut().find(|element| element.id == id)
            else {
                continue;
            };
            let wordings = value.map_or(names.key(&key), |value| names.value(&key, &value));
            if let Some(name) =
                wordings.iter().find(|it| Font::Mono.width(it) < element.rect.width())
            {
                element
                    .aliases
                    .push(std::mem::replace(&mut element.captions[caption].text, name.clone()));
            }
        }
    }
}
