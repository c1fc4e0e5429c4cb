//! The small pictures that stand in a line of text in place of a word.

use super::Shape;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Glyph {
    /// The pet that its word names.
    Face,
    /// The first entry of a term.
    Crown,
    /// A delete.
    Cross,
    /// A client.
    Person,
}

impl Glyph {
    /// Returns its outline, and how many percent of its square that takes. A face has none.
    pub fn shape(self) -> Option<(Shape, i32)> {
        match self {
            Glyph::Face => None,
            Glyph::Crown => Some((Shape::Crown, 76)),
            Glyph::Cross => Some((Shape::Cross, 50)),
            Glyph::Person => Some((Shape::Person, 100)),
        }
    }

    pub fn class(self) -> &'static str {
        if self == Glyph::Cross { "glyph stroked" } else { "glyph" }
    }
}
