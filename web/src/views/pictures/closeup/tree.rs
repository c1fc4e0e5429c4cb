//! Rows of cells, and the levels of a wide tree: one node is open and shows its cells, and its siblings stand closed beside it.

use super::{
    canvas::Mark,
    sheet::{LEFT, Sheet},
};
use engine::base::Bytes;
use model::{
    present::pictures::parts::axis::{Column, columns},
    scene::{Element, Font, Layer, Rect, Shape},
    state::ui::options::Choice,
    text::measure::{count, head, middle},
};

/// A key, a row or a closed node.
pub struct Cell {
    pub text: String,
    /// The key that the text stands for, if it gets a short name.
    pub key: Option<Bytes>,
    pub mark: Mark,
    /// What a click chooses.
    pub to: Option<Choice>,
}

/// Cells in a row. Those around number `at` are drawn, and the others are folded.
pub struct Cells<'a> {
    pub count: usize,
    pub at: usize,
    pub pitch: i32,
    /// A text that is too long loses its end, and not its middle.
    pub keeps_start: bool,
    pub cell: &'a dyn Fn(usize) -> Cell,
}

/// A cell's place in a row, or that of a fold which leads to it.
struct Place {
    at: usize,
    folded: usize,
    width: i32,
}

impl Cells<'_> {
    /// Returns how much of a room the row takes.
    pub fn width(&self, room: i32) -> i32 {
        self.places(room).iter().map(|place| place.width).sum()
    }

    /// Returns the row with as many cells as fit. If not even one does, that gets narrower.
    fn places(&self, room: i32) -> Vec<Place> {
        let width = |places: &[Place]| places.iter().map(|place| place.width).sum::<i32>();
        let most = ((room / self.pitch) as usize).min(self.count);
        let mut forms = (1..=most).rev().map(|shown| self.showing(shown, self.pitch));
        let one = self.count.min(1);
        forms
            .find(|places| width(places) <= room)
            .unwrap_or_else(|| self.showing(one, room - width(&self.showing(one, 0))))
    }

    fn showing(&self, shown: usize, pitch: i32) -> Vec<Place> {
        let first = self.at.saturating_sub(shown / 2).min(self.count - shown);
        let end = first + shown;
        let before = (first > 0).then(|| Place { at: first - 1, folded: first, width: FOLD });
        let after =
            (end < self.count).then(|| Place { at: end, folded: self.count - end, width: FOLD });
        let own = (first..end).map(|at| Place { at, folded: 0, width: pitch });
        before.into_iter().chain(own).chain(after).collect()
    }
}

/// The places on one level of a tree.
pub struct Tier {
    /// The node before all others, if it was asked for.
    pub first: Rect,
    /// The closed siblings, each with its numbers.
    pub closed: Vec<(Column, Rect)>,
    pub open: Rect,
}

impl Sheet {
    /// Draws cells in a line from its left end on. Returns the place of the one that they're around.
    pub fn row(&mut self, line: Rect, cells: &Cells) -> Rect {
        let mut left = line.left;
        let mut found = Rect { right: left, ..line };
        for Place { at, folded, width } in cells.places(line.width()) {
            let rect = Rect { left, right: left + width - 3, ..line };
            self.put(rect, (cells.cell)(at), folded, cells.keeps_start);
            if folded == 0 && at == cells.at {
                found = rect;
            }
            left += width;
        }
        found
    }

    /// Draws a cell, or the fold of several that a click on it leads into.
    pub fn put(&mut self, rect: Rect, cell: Cell, folded: usize, keeps_start: bool) {
        let (id, text, mark) = if folded > 0 {
            (self.id(Layer::Elements, "fold"), count(folded as i64), Mark::FOLD)
        } else {
            let shorten = if keeps_start { head } else { middle };
            (
                self.travelling_id(Layer::Elements, &cell.text),
                shorten(&cell.text, rect.width() - 4),
                cell.mark,
            )
        };
        let element = Element::new(id, rect, Shape::Box(3), mark.style).hue(mark.hue);
        let mut element = element.caption(0, &text, Font::Mono, mark.tone());
        if let Some(key) = &cell.key
            && folded == 0
        {
            self.name_later(&element, key, None);
            element.aliases.push(cell.text);
        }
        self.scene.add(element);
        if let Some(to) = cell.to {
            self.hit(rect, &text, to);
        }
    }

    /// Draws the closed siblings of a level around the middle of the sheet. `width` says how much of a room the open node takes.
    pub fn tier(
        &mut self,
        y: i32,
        siblings: &Cells,
        has_first: bool,
        width: impl Fn(i32) -> i32,
    ) -> Tier {
        let at = siblings.at as i64;
        let most = if self.is_narrow() { 3 } else { 5 };
        let all = columns(0, siblings.count as i64 - 1, &[at, at - 1, at + 1, at - 2], most);
        let whole = self.right() - LEFT;
        let others = all.len() as i32 - 1 + i32::from(has_first);
        let open = width(whole - others * siblings.pitch);
        let gap = ((whole - open - others * siblings.pitch) / (others + 1)).min(48);
        let mut left = LEFT + (whole - open - others * (siblings.pitch + gap)) / 2;
        let mut next = |width: i32, height: i32| {
            left += width + gap;
            Rect::between(left - width - gap + 2, left - gap - 2, y, height)
        };
        let first = if has_first { next(siblings.pitch, 24) } else { Rect::default() };
        let mut tier = Tier { first, closed: Vec::new(), open: Rect::default() };
        for column in all {
            if column.has(at) {
                tier.open = next(open, 28);
                continue;
            }
            let rect = next(siblings.pitch, 24);
            let nearest = at.clamp(column.from, column.to) as usize;
            let folded = if column.is_fold() { (column.to - column.from + 1) as usize } else { 0 };
            self.put(rect, (siblings.cell)(nearest), folded, siblings.keeps_start);
            tier.closed.push((column, rect));
        }
        tier
    }
}

/// The width of a fold in a row.
const FOLD: i32 = 40;
