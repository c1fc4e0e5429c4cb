//! Where indexes or revisions are, from left to right. Columns that are still free keep their room,
//! so a new number moves no other.

use super::{Rect, columns::Column};
use crate::read::Piece;

#[derive(Clone, Copy)]
pub struct Scale<'a> {
    pub columns: &'a [Column],
    /// The number of columns that there's room for.
    pub capacity: usize,
    pub left: i32,
    pub right: i32,
    first_width: i32,
    pitch: i32,
    /// That of a run of etcd's own entries.
    internal_width: i32,
    /// If the columns have widths of their own: where each begins, and where the last ends.
    edges: &'a [i32],
}

impl<'a> Scale<'a> {
    /// Returns columns of equal width.
    pub fn new(columns: &'a [Column], capacity: usize, frame: Rect) -> Scale<'a> {
        let pitch = frame.width() / capacity as i32;
        Scale {
            columns,
            capacity,
            left: frame.left,
            right: frame.right,
            first_width: pitch,
            pitch,
            internal_width: pitch,
            edges: &[],
        }
    }

    /// Returns the edges of columns with these widths.
    pub fn edges(left: i32, widths: impl IntoIterator<Item = i32>) -> Vec<i32> {
        let mut edges = vec![left];
        for (position, width) in widths.into_iter().enumerate() {
            edges.push(edges[position] + width);
        }
        edges
    }

    /// Gives each column its own width. There's one more edge than there are columns.
    pub fn with_edges(self, edges: &'a [i32]) -> Scale<'a> {
        Scale { edges, ..self }
    }

    /// Narrows the first column, if it's a fold, and shares out what that saves.
    pub fn with_fold_width(self, width: i32) -> Scale<'a> {
        if width < self.pitch && self.columns.first().is_some_and(Column::is_fold) {
            Scale { first_width: width, pitch: self.pitch_beside(width), ..self }
        } else {
            self
        }
    }

    /// Narrows the runs of etcd's own entries. A run that arrives only widens the others if it `is_shared`.
    pub fn with_internal_width(self, width: i32, is_shared: bool) -> Scale<'a> {
        let width = width.min(self.pitch);
        let is_first = self.columns.first().is_some_and(|it| it.is_internal);
        let first_width = if is_first { width } else { self.first_width };
        let later =
            self.columns.iter().skip(1).filter(|it| it.is_internal && is_shared).count() as i32;
        let rest = self.right - self.left - first_width - later * width;
        let pitch = rest / (self.capacity as i32 - 1 - later).max(1);
        Scale { first_width, pitch, internal_width: width, ..self }
    }

    /// Returns the part of a line that a column has, counted from 0.
    pub fn column(&self, position: usize, line: Rect) -> Rect {
        Rect { left: self.edge(position), right: self.edge(position + 1), ..line }
    }

    pub fn piece(&self, piece: Piece, line: Rect) -> Rect {
        let column = self.column(piece.column, line);
        let edge = |part: usize| column.left + column.width() * part as i32 / piece.parts as i32;
        Rect { left: edge(piece.part), right: edge(piece.part + 1), ..line }
    }

    /// Returns the column or the fold that has a number.
    pub fn around(&self, number: i64, line: Rect) -> Option<Rect> {
        Some(self.column(self.columns.iter().position(|column| column.has(number))?, line))
    }

    /// Returns where a number begins. Within a fold, that's its middle.
    pub fn start_of(&self, number: i64) -> i32 {
        match self.columns.iter().position(|column| number <= column.to) {
            Some(fold) if number > self.columns[fold].from => {
                self.edge(fold).midpoint(self.edge(fold + 1))
            }
            position => self.edge(position.unwrap_or(self.columns.len())),
        }
    }

    /// Returns the part of a line that all columns have.
    pub fn span(&self, line: Rect) -> Rect {
        Rect { left: self.left, right: self.right, ..line }
    }

    fn edge(&self, position: usize) -> i32 {
        if let Some(edge) = self.edges.get(position) {
            *edge
        } else if position == 0 {
            self.left
        } else {
            let earlier = self.columns.iter().take(position).skip(1);
            let saved = earlier.filter(|it| it.is_internal).count() as i32
                * (self.pitch - self.internal_width);
            self.left + self.first_width + self.pitch * (position as i32 - 1) - saved
        }
    }

    /// Returns the width of the other columns if one has this width.
    fn pitch_beside(&self, width: i32) -> i32 {
        (self.right - self.left - width) / (self.capacity as i32 - 1).max(1)
    }
}
