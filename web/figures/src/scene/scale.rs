//! Where indexes or revisions are, from left to right. Columns that are still free keep their room,
//! so a new number moves no other.

use super::{Rect, columns::Column};
use crate::read::Piece;

#[derive(Clone, Copy)]
pub struct Scale<'a> {
    pub columns: &'a [Column],
    pub left: i32,
    pub right: i32,
    pitch: i32,
    /// If the columns have widths of their own: where each begins, and where the last ends.
    edges: &'a [i32],
}

impl<'a> Scale<'a> {
    /// Returns columns of equal width, in a frame that has room for `capacity` of them.
    pub fn new(columns: &'a [Column], capacity: usize, frame: Rect) -> Scale<'a> {
        let pitch = frame.width() / capacity as i32;
        Scale { columns, left: frame.left, right: frame.right, pitch, edges: &[] }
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
        self.edges.get(position).copied().unwrap_or(self.left + self.pitch * position as i32)
    }
}
