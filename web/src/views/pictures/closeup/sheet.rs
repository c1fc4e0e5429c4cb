//! A close-up as plain values: its answer, its scene and what can be chosen. It's laid out in bands, from top to bottom, each
//! with its name above it. So the same picture fits a phone and a hall.

use crate::views::pictures::closeup::canvas::{Canvas, Mark, Pen};
use engine::base::Term;
use model::{
    present::pictures::parts::axis::Column,
    scene::{
        Anchor, Control, Element, ElementKind, Font, Hue, Id, Inner, Layer, Rect, Shape, Style,
    },
    state::ui::options::Choice,
    text::{
        Words,
        measure::{span, tail},
    },
};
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

    pub hits: Vec<Hit>,
    /// What the left and the right arrow key choose.
    pub steps: Option<[Choice; 2]>,
    /// Where the disk begins.
    ground: Option<i32>,

    /// Where the next band begins, and the free room that each one gets.
    pub next: i32,
    spare: i32,
}

/// A place that can be clicked or dragged over.
#[derive(Clone, PartialEq, Debug)]
pub struct Hit {
    pub id: Id,
    pub name: String,
    pub to: Choice,
}

/// The columns of an axis.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Grid {
    pub start: i32,
    pub end: i32,
    pub pitch: i32,
}

impl Grid {
    /// The middle of a column.
    pub fn x(self, column: usize) -> i32 {
        self.start + self.pitch * column as i32 + self.pitch / 2
    }

    /// The width of a cell.
    pub fn cell(self) -> i32 {
        self.pitch - 4
    }
}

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

            hits: Vec::new(),
            steps: None,

            ground: None,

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
        self.crossed_band(height, name, note, None)
    }

    /// Begins a band whose title an arrow crosses between two places. The note stands beside the arrow.
    pub fn crossed_band(
        &mut self,
        height: i32,
        name: &str,
        note: &str,
        arrow: Option<[i32; 2]>,
    ) -> i32 {
        let (start, right, is_disk) = (self.next, self.right(), self.ground.is_some());
        let y = start + 14 + (self.spare / 4).min(8);
        self.canvas.band += 1;
        let mut end = right;
        if start == 0 || self.ground == Some(start) {
            let home = if is_disk { self.words.inside.disk } else { self.words.inside.memory };
            end = self.text(right, y, Anchor::End, home, Pen::NOTE).left - 8;
        } else {
            self.rail(LEFT, right, start);
        }
        let name = self.text(LEFT, y, Anchor::Start, name, Pen::BOLD);
        let [before, after] = arrow.map_or([end; 2], |[a, b]| [a.min(b), a.max(b) + NOTE_GAP]);
        let left = name.right + 4;
        if !self.fit(left, y, before.min(end), note, Pen::NOTE) {
            self.fit(left.max(after), y, end, note, Pen::NOTE);
        }
        self.next += TITLE + height + self.spare;
        start + TITLE + self.spare / 2
    }

    /// Writes a text if it ends before `right`. Returns true if it does.
    pub fn fit(&mut self, x: i32, y: i32, right: i32, text: &str, pen: Pen) -> bool {
        let fits = x + pen.font.width(text) <= right;
        if fits {
            self.text(x, y, Anchor::Start, text, pen);
        }
        fits
    }

    /// Writes sentences in as many lines as they need.
    pub fn lines(&mut self, mut y: i32, text: &str) {
        let (room, mut line) = (self.right() - LEFT, String::new());
        // Chinese may break after any character
        for word in text.split_inclusive(|sign: char| sign == ' ' || sign >= '\u{3000}') {
            let is_stop = word.starts_with(['，', '。', '：']);
            if Font::Word.width(&format!("{line}{word}")) > room - 12 && !is_stop {
                self.text(LEFT, y, Anchor::Start, std::mem::take(&mut line).trim_end(), Pen::NOTE);
                y += 17;
            }
            line += word;
        }
        self.text(LEFT, y, Anchor::Start, &line, Pen::NOTE);
    }

    /// There's nothing to draw, and this says why.
    pub fn only(&mut self, text: &str) {
        self.lines(self.height / 2 - 20, text);
    }

    /// Returns the measures of columns at least `pitch` wide from `start` on, and how many fit.
    pub fn columns(&self, start: i32, pitch: i32) -> (Grid, usize) {
        let count = (self.right() - start) / pitch;
        let pitch = (self.right() - start) / count;
        (Grid { start, end: start + pitch * count, pitch }, count as usize)
    }

    /// Draws the number of a column on an axis: round for a revision, square for an index.
    pub fn bead(&mut self, rect: Rect, column: &Column, is_round: bool, mark: Mark) {
        let room = rect.width() - 2;
        let name = match column.is_fold() {
            true => span(column.from, column.to, room),
            false => tail(&column.from.to_string(), room),
        };
        let mark = if mark == Mark::PLAIN && column.is_fold() { Mark::FOLD } else { mark };
        let width = (Font::Word.width(&name) + 14).clamp(26, rect.width());
        let rect = Rect::around(rect.center_x(), rect.center_y(), width, 22);
        self.plate(rect, if is_round { 11 } else { 4 }, mark, &name, Font::Literal);
    }

    /// Explains marks in one line, as far as it reaches.
    pub fn legend(&mut self, y: i32, marks: &[(Mark, &str)]) {
        let (mut x, right) = (LEFT, self.right());
        for (mark, name) in marks {
            if self.fit(x + 15, y, right, name, Pen::NOTE) {
                self.boxed("legend", Rect::around(x + 6, y, 11, 11), 2, *mark);
                x += 15 + Font::Word.width(name) + 4;
            }
        }
    }

    /// Returns the middle of a node of a binary tree. The root is number 1, and the children of `n` are `2n` and `2n + 1`.
    pub fn node(&self, number: usize, top: i32, pitch: i32) -> (i32, i32) {
        let level = number.ilog2();
        let width = (self.right() - LEFT) >> level;
        (LEFT + width * (number as i32 - (1 << level)) + width / 2, top + pitch * level as i32)
    }

    pub fn hit(&mut self, rect: Rect, name: &str, to: Choice) {
        let id = self.id(Layer::Badges, &format!("choose {name}"));
        self.scene.add(
            Element::new(id.clone(), rect, Shape::Box(4), Style::Clear)
                .control(Control::Handle(name.into())),
        );
        self.hits.push(Hit { id, name: name.into(), to });
    }

    /// Adds memory, disk and the member's outline. A member that is down has no term.
    pub(super) fn outline(&mut self, term: Option<Term>) {
        let whole = Rect { left: 1, top: 1, right: self.width - 1, bottom: self.height - 1 };
        let ground = |kind: ElementKind, rect, style| {
            Element::new(kind.shared(), rect, Shape::Box(12), style)
        };
        let scene = &mut self.canvas.scene;
        scene.width = self.width;
        scene.height = self.height;
        let hue = term.map_or(Hue::Grey, Hue::Term);
        scene.add(ground(ElementKind::Inner(Inner::Outline), whole, Style::Memory).hue(hue));
        let mut memory = whole;
        let disk =
            memory.take_bottom(self.ground.map_or(0, |top| whole.bottom - top.max(whole.top)));
        if disk.height() > 0 {
            scene.add(ground(ElementKind::Inner(Inner::Disk), disk, Style::Disk));
        }
        for (number, section) in
            [memory, disk].into_iter().enumerate().filter(|(_, it)| it.height() > 0)
        {
            scene.add(ground(ElementKind::Sheet(number), section.expand(-CARD_MARGIN), Style::Lit));
        }
    }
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
/// The space between an arrow and the note after it.
const NOTE_GAP: i32 = 16;
/// How much of the memory or the disk shows around a card.
const CARD_MARGIN: i32 = 3;
