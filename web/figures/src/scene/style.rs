//! How elements and texts look. `static/styles/levels/scene.css` has a rule for each class.

use super::Glyph;
use engine::base::Term;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Style {
    /// A thin grey outline.
    Plain,
    Sheet,
    /// The sheet of members that are too few.
    Stranded,
    /// One side of a cut ring, on which white cards still stand out.
    Network,
    Disk,
    Memory,
    /// An unseen area that can be clicked.
    Clear,
    /// A card, and one that matters less now.
    Card,
    Idle,
    /// A card of the ring, and its shadow. A filter would be painted again for each frame.
    Raised,
    Shadow,
    /// A generation, or a row of the database.
    Band,
    /// The lightest fill.
    Soft,
    /// A fill that lets the ground show through.
    Wash,
    /// The same without an outline.
    Veil,
    Solid,
    /// A light fill: committed, and nothing special.
    Tinted,
    /// An outline in the element's hue.
    Outlined,
    /// A strong outline, and a soft one.
    Bold,
    Glow,

    /// Not safe yet, or not new any more.
    Dashed,
    /// An outline or a line of round dots.
    Dotted,
    /// Several entries or revisions in one.
    Folded,
    /// The outline of something that is gone, or has yet to come.
    Hollow,
    /// The place of an entry that a member lacks.
    Missing,
    /// The page's own ground.
    Paper,
    /// The usual line in the element's hue, and a half transparent one.
    Line,
    Faint,
    /// A line on a solid element.
    Inverse,
    /// A grey hairline, and lines that are thinner than usual, thicker, or dashed.
    Wire,
    Thin,
    Heavy,
    Broken,
    /// A link of the ring.
    Link,
    /// The unseen margin in which a line can be clicked.
    Reach,
}

impl Style {
    pub fn class(self) -> &'static str {
        match self {
            Style::Plain => "is-plain",
            Style::Sheet => "is-sheet",
            Style::Stranded => "is-stranded",
            Style::Network => "is-network",
            Style::Disk => "is-disk",
            Style::Memory => "is-memory",
            Style::Card => "is-card",
            Style::Raised => "is-raised",
            Style::Shadow => "is-shadow",
            Style::Idle => "is-idle",
            Style::Band => "is-band",

            Style::Wash => "is-wash",
            Style::Veil => "is-veil",
            Style::Soft => "is-soft",
            Style::Clear => "is-clear",
            Style::Solid => "is-solid",
            Style::Tinted => "is-tinted",
            Style::Outlined => "is-outlined",
            Style::Dashed => "is-dashed",
            Style::Dotted => "is-dotted",
            Style::Folded => "is-folded",
            Style::Hollow => "is-hollow",
            Style::Missing => "is-missing",
            Style::Paper => "is-paper",
            Style::Line => "is-line",
            Style::Inverse => "is-inverse",
            Style::Faint => "is-faint",
            Style::Glow => "is-glow",
            Style::Bold => "is-bold",
            Style::Wire => "is-wire",
            Style::Thin => "is-thin",
            Style::Heavy => "is-heavy",
            Style::Broken => "is-broken",
            Style::Link => "is-link",

            Style::Reach => "is-reach",
        }
    }
}

/// A colour stands for a term, for you, or for an error.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Hue {
    Ink,
    Grey,
    Term(Term),
    You,
    /// An entry of yours has the colour of its term, and a blue outline.
    Yours(Term),
    Alarm,
}

impl Hue {
    pub fn class(self) -> String {
        match self {
            Hue::Ink => "hue-ink".into(),
            Hue::Grey => "hue-grey".into(),
            Hue::Term(term) => term_class(term).into(),
            Hue::You => "hue-you".into(),
            Hue::Yours(term) => format!("{} yours", term_class(term)),
            Hue::Alarm => "hue-alarm".into(),
        }
    }

    pub fn is_yours(self) -> bool {
        matches!(self, Hue::You | Hue::Yours(_))
    }
}

/// The class that sets the colour of a term. Term 1, before the first election, is grey; the others take turns.
pub fn term_class(term: Term) -> &'static str {
    match term {
        0 | 1 => "t1",
        term => ["t2", "t3", "t4", "t5", "t6", "t7", "t0"][((term - 2) % 7) as usize],
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Font {
    Word,
    BoldWord,
    /// A key, a value, a number or a name.
    Literal,
    BoldLiteral,
    /// In letters of equal width.
    Mono,
    /// A picture in place of the text, and the side of its square in pixels.
    Glyph(Glyph, i32),
}

impl Font {
    pub fn class(self) -> &'static str {
        match self {
            Font::Word | Font::Literal => "",
            Font::BoldWord | Font::BoldLiteral => "bold",
            Font::Mono => "data",
            Font::Glyph(glyph, _) => glyph.class(),
        }
    }

    /// Returns true for texts that are the same in every language.
    pub fn is_verbatim(self) -> bool {
        !matches!(self, Font::Word | Font::BoldWord)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    Ink,
    Muted,
    /// The hue of its element.
    Hue,
    /// For what is lost or stale.
    Alarm,
    /// For a text on a solid element.
    Inverse,
}

impl Tone {
    pub fn class(self) -> &'static str {
        match self {
            Tone::Ink => "",
            Tone::Muted => "in-muted",
            Tone::Alarm => "in-alarm",
            Tone::Hue => "in-hue",

            Tone::Inverse => "in-inverse",
        }
    }
}

/// The point of a text that stays in place if it's narrower than estimated.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

impl Anchor {
    /// Returns where a text of this width begins if it's anchored at `x`.
    pub fn left(self, x: i32, width: i32) -> i32 {
        match self {
            Anchor::Start => x,
            Anchor::Middle => x - width / 2,
            Anchor::End => x - width,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::term_class;

    #[test]
    fn two_terms_in_a_row_differ_in_colour() {
        assert!((1..40).all(|term| term_class(term) != term_class(term + 1)));
        assert!(
            (2..40).all(|term| term_class(term) != "t1"),
            "grey is for the time before a leader"
        );
    }
}
