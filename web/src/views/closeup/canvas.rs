//! The shapes that a close-up is made of, as plain values with their places. A test can check them without a browser.

use crate::{
    present::member::Label,
    scene::{Anchor, Rect, term_class},
    text::measure::{head, tail, text_width},
};
use engine::base::Term;

/// One box, line or text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Shape {
    /// For a text, this is an estimate that holds for wide typefaces too.
    pub rect: Rect,
    pub form: Form,
    /// Its classes in `static/styles/levels/marks.css`.
    pub class: &'static str,
    /// The class of its term's colour.
    pub term: &'static str,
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

/// Collects shapes. `term` applies to those that are added next.
#[derive(Clone, Default, PartialEq)]
pub struct Canvas {
    pub shapes: Vec<Shape>,
    pub term: &'static str,
}

impl Canvas {
    pub fn of_term(&mut self, term: Term) {
        self.term = term_class(term);
    }

    pub fn add(&mut self, rect: Rect, form: Form, class: &'static str) {
        self.shapes.push(Shape { rect, form, class, term: self.term });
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
}

/// The columns of an axis.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Half {
    pub start: i32,
    pub end: i32,
    pub pitch: i32,
}

impl Half {
    /// The middle of a column.
    pub fn x(self, column: usize) -> i32 {
        self.start + self.pitch * column as i32 + self.pitch / 2
    }

    /// The width of a cell.
    pub fn cell(self) -> i32 {
        self.pitch - 4
    }
}

/// A line with an arrowhead, as its corners.
pub type Line = Vec<(i32, i32)>;
