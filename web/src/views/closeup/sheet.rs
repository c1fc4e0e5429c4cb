//! A close-up as plain values: its answer, its shapes and what can be chosen. It's laid out in bands, from top to bottom, each
//! with its name above it. So the same picture fits a phone and a hall.

use crate::{
    present::member::axis::Column,
    scene::{Anchor, Rect},
    state::look::options::Choice,
    text::{
        Words,
        measure::{middle, span, tail, text_width},
    },
    views::closeup::canvas::{Canvas, Form, Half, Line},
};
use engine::base::Term;
use std::ops::{Deref, DerefMut};

/// One close-up at one moment.
#[derive(Clone, PartialEq)]
pub struct Sheet {
    pub words: Words,
    pub canvas: Canvas,
    pub width: i32,
    pub height: i32,
    /// The headline, and what it means.
    pub answer: String,
    pub more: String,
    /// The command that asks what the picture shows.
    pub command: Option<String>,
    /// Numbers for the column: etcd's name, its meaning, and its value.
    pub facts: Vec<(&'static str, &'static str, String)>,
    pub ways: Vec<Line>,
    pub hits: Vec<Hit>,
    /// What the left and the right arrow key choose.
    pub steps: Option<[Choice; 2]>,
    /// The shapes that lie below the ways.
    pub below: usize,
    /// Where the disk begins.
    ground: Option<i32>,
    lit: Vec<Rect>,
    /// Where the next band begins, and the free room that each one gets.
    pub next: i32,
    spare: i32,
}

/// A place that can be clicked or dragged over.
#[derive(Clone, PartialEq, Debug)]
pub struct Hit {
    pub rect: Rect,
    pub name: String,
    pub to: Choice,
}

/// One cell of a [`Sheet::row`]: its text, its class, and what a click chooses.
pub type Cell = (String, &'static str, Option<Choice>);

impl Sheet {
    pub fn new(words: Words, (width, height): (i32, i32)) -> Sheet {
        Sheet {
            words,
            canvas: Canvas::default(),
            width,
            height,
            answer: String::new(),
            more: String::new(),
            command: None,
            facts: Vec::new(),
            ways: Vec::new(),
            hits: Vec::new(),
            steps: None,
            below: 0,
            ground: None,
            lit: Vec::new(),
            next: 0,
            spare: 0,
        }
    }

    pub fn set_answer(&mut self, answer: impl Into<String>, more: impl Into<String>) {
        (self.answer, self.more) = (answer.into(), more.into());
    }

    pub fn right(&self) -> i32 {
        self.width - LEFT
    }

    pub fn is_narrow(&self) -> bool {
        self.width < 560
    }

    /// Shares the free room among bands of these heights.
    pub fn plan(&mut self, heights: &[i32]) {
        let needed: i32 = heights.iter().map(|height| height + TITLE).sum();
        self.spare = (self.height - 8 - needed).max(0) / heights.len() as i32;
    }

    /// The next bands are on the disk.
    pub fn disk(&mut self) {
        self.ground = Some(self.next);
    }

    /// Begins a band, and returns where its contents begin. The note is left out if it doesn't fit.
    pub fn band(&mut self, height: i32, name: &str, note: &str) -> i32 {
        let (start, right, is_disk) = (self.next, self.right(), self.ground.is_some());
        let y = start + 14 + (self.spare / 4).min(8);
        // on the disk, folds and halos take its colour
        self.term = if is_disk { "shaded" } else { "" };
        let mut end = right;
        if start == 0 || self.ground == Some(start) {
            let home = self.words.map.bands[usize::from(is_disk)];
            end = self.text(right, y, Anchor::End, home, "band").left - 8;
        } else {
            self.add(Rect::between(LEFT, right, start, 0), Form::Line, "rail");
        }
        let name = self.text(LEFT, y, Anchor::Start, name, "name halo");
        self.fit(name.right + 4, y, end, note, "note halo");
        self.next += TITLE + height + self.spare;
        start + TITLE + self.spare / 2
    }

    /// Writes a text if it ends before `right`. Returns true if it does.
    pub fn fit(&mut self, x: i32, y: i32, right: i32, text: &str, class: &'static str) -> bool {
        let fits = x + text_width(text, class) <= right;
        if fits {
            self.text(x, y, Anchor::Start, text, class);
        }
        fits
    }

    /// Writes sentences in as many lines as they need.
    pub fn lines(&mut self, mut y: i32, text: &str) {
        let (room, mut line) = (self.right() - LEFT, String::new());
        // Chinese may break after any character
        for word in text.split_inclusive(|sign: char| sign == ' ' || sign >= '\u{3000}') {
            let is_stop = word.starts_with(['，', '。', '：']);
            if text_width(&format!("{line}{word}"), "note") > room - 12 && !is_stop {
                self.text(LEFT, y, Anchor::Start, std::mem::take(&mut line).trim_end(), "note");
                y += 17;
            }
            line += word;
        }
        self.text(LEFT, y, Anchor::Start, &line, "note");
    }

    /// There's nothing to draw, and this says why.
    pub fn only(&mut self, text: &str) {
        self.lines(self.height / 2 - 20, text);
    }

    /// Returns the measures of columns at least `pitch` wide from `start` on, and how many fit.
    pub fn columns(&self, start: i32, pitch: i32) -> (Half, usize) {
        let count = (self.right() - start) / pitch;
        let pitch = (self.right() - start) / count;
        (Half { start, end: start + pitch * count, pitch }, count as usize)
    }

    /// Draws the number of a column on an axis: round for a revision, square for an index.
    pub fn bead(&mut self, rect: Rect, column: &Column, is_round: bool, class: &'static str) {
        let room = rect.width() - 2;
        let name = match column.is_fold() {
            true => span(column.from, column.to, room),
            false => tail(&column.from.to_string(), room),
        };
        let class = if class == "plain" && column.is_fold() { "fold" } else { class };
        let width = (text_width(&name, "") + 14).clamp(26, rect.width());
        let rect = Rect::around(rect.x(), rect.y(), width, 22);
        let ink = if class == "gone opaque" { "number past" } else { number_on(class) };
        self.plate(rect, if is_round { 11 } else { 4 }, class, &name, ink);
    }

    /// Draws the cells around number `at` of `count`, and folds the others. Returns the place of that cell, or of the row's end.
    pub fn row(
        &mut self,
        (left, y, pitch): (i32, i32, i32),
        (at, count): (usize, usize),
        cell: &dyn Fn(usize) -> Cell,
    ) -> Rect {
        let width = self.right() - left;
        let is_whole = count as i32 * pitch <= width;
        let room = if is_whole { count } else { ((width - 2 * FOLD) / pitch).max(1) as usize };
        let first = at.saturating_sub(room / 2).min(count - room);
        let (mut x, mut found) = (left, None);
        let mut put = |sheet: &mut Sheet, n: usize, hidden: usize| {
            let (name, class, to) = cell(n);
            let rect = Rect::between(x, x + if hidden > 0 { FOLD } else { pitch } - 3, y, 24);
            let (name, class) = match hidden {
                0 => (middle(&name, rect.width() - 4), class),
                _ => (crate::text::measure::count(hidden as i64), "fold"),
            };
            sheet.plate(
                rect,
                3,
                class,
                &name,
                if class == "you" { "data bold on" } else { "data" },
            );
            to.into_iter().for_each(|to| sheet.hit(rect, &name, to));
            found = found.or((hidden == 0 && n == at).then_some(rect));
            x = rect.right + 3;
        };
        if first > 0 {
            put(self, first - 1, first);
        }
        (first..first + room).for_each(|n| put(self, n, 0));
        if first + room < count {
            put(self, first + room, count - first - room);
        }
        found.unwrap_or(Rect::between(x, x, y, 24))
    }

    /// Explains marks in one line, as far as it reaches.
    pub fn legend(&mut self, y: i32, marks: &[(&'static str, &str)]) {
        let (mut x, right) = (LEFT, self.right());
        for (class, name) in marks {
            if self.fit(x + 15, y, right, name, "note") {
                self.boxed(Rect::around(x + 6, y, 11, 11), 2, class);
                x += 15 + text_width(name, "note") + 4;
            }
        }
    }

    /// Returns the middle of a node of a binary tree. The root is number 1, and the children of `n` are `2n` and `2n + 1`.
    pub fn node(&self, number: usize, top: i32, pitch: i32) -> (i32, i32) {
        let level = number.ilog2();
        let width = (self.right() - LEFT) >> level;
        (LEFT + width * (number as i32 - (1 << level)) + width / 2, top + pitch * level as i32)
    }

    /// A straight line, which may slant.
    pub fn link(
        &mut self,
        (left, top): (i32, i32),
        (right, bottom): (i32, i32),
        class: &'static str,
    ) {
        self.add(Rect { left, top, right, bottom }, Form::Line, class);
    }

    pub fn light(&mut self, rect: Rect) {
        self.lit.push(rect);
    }

    pub fn hit(&mut self, rect: Rect, name: &str, to: Choice) {
        self.hits.push(Hit { rect, name: name.into(), to });
    }

    /// Puts memory, disk, the member's outline and the lights below everything. A member that is down has no term.
    pub(super) fn outline(&mut self, term: Option<Term>) {
        let drawn = std::mem::take(&mut self.shapes);
        let whole = Rect { left: 1, top: 1, right: self.width - 1, bottom: self.height - 1 };
        let memory = if term.is_some() { "memory" } else { "memory off" };
        self.of_term(term.unwrap_or(0));
        self.canvas.boxed(whole, 16, if self.ground.is_some() { "disk" } else { memory });
        if let Some(ground) = self.ground.filter(|ground| *ground > 0) {
            self.boxed(Rect { bottom: ground, ..whole }, 16, memory);
            self.boxed(Rect { top: ground - 16, bottom: ground, ..whole }, 0, memory);
            self.link((1, ground), (whole.right, ground), "ground");
        }
        self.boxed(whole, 16, if term.is_some() { "outline" } else { "outline off" });
        std::mem::take(&mut self.lit).into_iter().for_each(|rect| self.boxed(rect, 8, "glow"));
        self.below = self.shapes.len();
        self.shapes.extend(drawn);
    }
}

/// The class of a number in a box of this class.
pub fn number_on(class: &str) -> &'static str {
    if matches!(class, "you" | "ink" | "full") { "number on" } else { "number" }
}

impl Deref for Sheet {
    type Target = Canvas;

    fn deref(&self) -> &Canvas {
        &self.canvas
    }
}

impl DerefMut for Sheet {
    fn deref_mut(&mut self) -> &mut Canvas {
        &mut self.canvas
    }
}

/// The margin at both sides.
pub const LEFT: i32 = 14;
/// The least room in which every close-up is whole.
pub const LEAST: (i32, i32) = (344, 336);
/// The height of a band's name.
const TITLE: i32 = 25;
/// The width of a fold in a row.
const FOLD: i32 = 46;
