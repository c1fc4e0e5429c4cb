//! The shapes that the map is made of, as plain values with their places. A test can check them without a browser.

use super::geometry::{Area, Geometry, Half, Y};
use crate::{
    present::member::Label,
    scene::{Anchor, Rect, term_class},
    text::measure::{head, tail, text_width},
};
use engine::base::Term;

/// One box, line or text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Shape {
    pub area: Area,
    /// For a text, this is an estimate that holds for wide typefaces too.
    pub rect: Rect,
    pub form: Form,
    /// Its classes in `static/styles/levels/member.css`.
    pub class: &'static str,
    /// The class of its term's colour.
    pub term: &'static str,
    pub tag: Tag,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Form {
    /// A box, and the radius of its corners.
    Box(i32),
    /// From the top left of the rectangle to its bottom right.
    Line,
    Cross,
    Tick,
    Text(String, Anchor),
}

/// What a step can light within an area.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tag {
    /// The area's name, a rail or a limit. It's never lit.
    Name,
    Plain,
    /// What is followed.
    Mine,
    /// What else a step can be about: the leader's row, the newest segment, the followed key, the rows before a compaction.
    Other,
}

/// Collects shapes. `area`, `tag` and `term` apply to those that are added next.
#[derive(Clone, PartialEq)]
pub struct Canvas<G = Geometry> {
    /// The map's measures. A close-up has none.
    pub geometry: G,
    pub shapes: Vec<Shape>,
    pub area: Area,
    pub tag: Tag,
    pub term: &'static str,
}

impl Canvas {
    pub fn y(&self, row: Y) -> i32 {
        self.geometry.y(row)
    }

    /// Begins an area with its name in the gutter, and a second line if that fits. An empty area has only a pale name.
    pub fn begin(
        &mut self,
        area: Area,
        half: Half,
        y: i32,
        (name, more): (&str, &str),
        is_empty: bool,
    ) {
        (self.area, self.tag, self.term) = (area, Tag::Name, "");
        let has_more = !is_empty && !more.is_empty() && text_width(more, "note") <= half.names();
        let class = if is_empty { "name empty" } else { "name" };
        self.text(half.gutter, if has_more { y - 8 } else { y }, Anchor::Start, name, class);
        if has_more {
            self.text(half.gutter, y + 9, Anchor::Start, more, "note");
        }
        self.tag = Tag::Plain;
    }

    /// A hairline under the columns of a half.
    pub fn rail(&mut self, half: Half, y: i32) {
        let tag = std::mem::replace(&mut self.tag, Tag::Name);
        self.add(Rect::between(half.start, half.end, y, 0), Form::Line, "rail");
        self.tag = tag;
    }
}

impl<G> Canvas<G> {
    pub fn new(geometry: G) -> Canvas<G> {
        Canvas { geometry, shapes: Vec::new(), area: Area::Frame, tag: Tag::Name, term: "" }
    }

    /// Tags the next shapes as followed, or as plain.
    pub fn mine(&mut self, is_mine: bool) {
        self.tag = if is_mine { Tag::Mine } else { Tag::Plain };
    }

    pub fn of_term(&mut self, term: Term) {
        self.term = term_class(term);
    }

    pub fn add(&mut self, rect: Rect, form: Form, class: &'static str) {
        self.shapes.push(Shape {
            area: self.area,
            rect,
            form,
            class,
            term: self.term,
            tag: self.tag,
        });
    }

    pub fn boxed(&mut self, rect: Rect, radius: i32, class: &'static str) {
        self.add(rect, Form::Box(radius), class);
    }

    pub fn dot(&mut self, x: i32, y: i32, class: &'static str) {
        self.boxed(Rect::around(x, y, 12, 12), 6, class);
    }

    /// Adds a text with its middle at `y`, and returns its place.
    pub fn text(
        &mut self,
        x: i32,
        y: i32,
        anchor: Anchor,
        text: &str,
        class: &'static str,
    ) -> Rect {
        let width = text_width(text, class);
        let left = match anchor {
            Anchor::Start => x,
            Anchor::Middle => x - width / 2,
            Anchor::End => x - width,
        };
        let rect = Rect::between(left, left + width, y, 12);
        if !text.is_empty() {
            self.add(rect, Form::Text(text.into(), anchor), class);
        }
        rect
    }

    /// A box with one line of text in its middle.
    pub fn plate(
        &mut self,
        rect: Rect,
        radius: i32,
        class: &'static str,
        text: &str,
        ink: &'static str,
    ) {
        self.boxed(rect, radius, class);
        self.text(rect.x(), rect.y(), Anchor::Middle, text, ink);
    }

    /// A bar that is filled to `part` of `whole`.
    pub fn gauge(&mut self, bar: Rect, part: u64, whole: u64) {
        let filled = (bar.width() as u64 * part.min(whole)).div_ceil(whole.max(1)) as i32;
        self.boxed(bar, 2, "plain");
        if filled > 0 {
            self.boxed(Rect { right: bar.left + filled, ..bar }, 2, "ink");
        }
    }

    /// The cell of an entry or a row. On the disk, its number is its first line.
    pub fn cell(
        &mut self,
        rect: Rect,
        class: &'static str,
        number: Option<&str>,
        label: Option<&Label>,
    ) {
        self.boxed(rect, 3, class);
        let is_filled = class.contains("full");
        let (x, room) = (rect.x(), rect.width() - 1);
        let y = if number.is_some() { rect.y() + 8 } else { rect.y() };
        if let Some(number) = number {
            self.text(
                x,
                rect.top + 11,
                Anchor::Middle,
                &tail(number, room),
                if is_filled { "number on" } else { "number note" },
            );
        }
        let Some(Label { top, bottom, .. }) = label else { return };
        let top_y = if bottom.as_deref() == Some("") { y } else { y - 8 };
        self.text(
            x,
            top_y,
            Anchor::Middle,
            &tail(top, room),
            if is_filled { "data on" } else { "data" },
        );
        match bottom {
            Some(bottom) => {
                let class = if is_filled { "data bold on" } else { "data bold" };
                self.text(x, y + 8, Anchor::Middle, &head(bottom, room), class);
            }
            None => self.add(Rect::around(x, y + 8, 9, 9), Form::Cross, "cross"),
        }
    }

    /// Returns the smallest rectangle around the shapes of an area with this tag. `Plain` stands for all its contents.
    pub fn find(&self, area: Area, tag: Tag) -> Option<Rect> {
        let is_it =
            |shape: &&Shape| shape.tag == tag || tag == Tag::Plain && shape.tag != Tag::Name;
        let shapes = self.shapes.iter().filter(|shape| shape.area == area);
        shapes.filter(is_it).map(|shape| shape.rect).reduce(Rect::join)
    }
}
