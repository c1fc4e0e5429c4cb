//! Lines of text: how wide they are, which wording fits, and how they're put on an element.

use super::{
    Anchor, Caption, Element, Font, Glyph, Id, Rect, Shape, Style, TYPE_SIZE, Theme, Tone,
};
use crate::read::entry::label::pet;
use std::ops::Add;

/// One line of text. `a + b` has a space between the two.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Text(Vec<Span>);

#[derive(Clone, PartialEq, Eq, Debug)]
struct Span {
    text: String,
    font: Font,
    tone: Tone,
}

impl Span {
    fn is_glyph(&self) -> bool {
        matches!(self.font, Font::Glyph(..))
    }
}

impl Text {
    /// Words in the reader's language.
    pub fn words(text: impl Into<String>) -> Text {
        Text::new(text.into(), Font::Word)
    }

    /// Words that stay in the background.
    pub fn note(text: impl Into<String>) -> Text {
        Text::words(text).tone(Tone::Muted)
    }

    /// A key, a value, a number or a name. It's the same in every language.
    pub fn literal(text: impl ToString) -> Text {
        Text::new(text.to_string(), Font::Literal)
    }

    /// The sign for what is left out.
    pub fn ellipsis() -> Text {
        Text::literal("…").tone(Tone::Muted)
    }

    /// Bytes or code, in letters of equal width.
    pub fn mono(text: impl Into<String>) -> Text {
        Text::new(text.into(), Font::Mono)
    }

    /// A picture of this size. Screen readers, lessons and the pointer still get its word.
    pub fn glyph(glyph: Glyph, side: i32, word: impl Into<String>) -> Text {
        Text::new(word.into(), Font::Glyph(glyph, side))
    }

    /// Returns a pet's face, in a size for the smallest type.
    pub fn face(value: &[u8]) -> Option<Text> {
        pet(value).map(|name| Text::glyph(Glyph::Face, Theme::estimated().glyph, name))
    }

    /// Gives its glyphs another size.
    pub fn with_glyph_size(mut self, side: i32) -> Text {
        for span in &mut self.0 {
            if let Font::Glyph(_, own) = &mut span.font {
                *own = side;
            }
        }
        self
    }

    /// Returns true if it has no letters, only glyphs.
    pub fn is_pictorial(&self) -> bool {
        !self.is_empty() && self.0.iter().all(Span::is_glyph)
    }

    fn new(text: String, font: Font) -> Text {
        if text.is_empty() {
            Text::default()
        } else {
            Text(vec![Span { text, font, tone: Tone::Ink }])
        }
    }

    pub fn bold(mut self) -> Text {
        for span in self.0.iter_mut().filter(|it| !it.is_glyph()) {
            span.font = if span.font.is_verbatim() { Font::BoldLiteral } else { Font::BoldWord };
        }
        self
    }

    pub fn tone(mut self, tone: Tone) -> Text {
        for span in &mut self.0 {
            span.tone = tone;
        }
        self
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl Add for Text {
    type Output = Text;

    fn add(mut self, other: Text) -> Text {
        self.0.extend(other.0);
        self
    }
}

impl Theme {
    pub fn width(&self, text: &Text) -> i32 {
        let spaced: i32 = text.0.iter().map(|span| self.span_width(span) + self.gap).sum();
        (spaced - self.gap).max(0)
    }

    /// Returns the height of its largest glyph, or else that of its letters.
    pub fn height(&self, text: &Text) -> i32 {
        let sides = text.0.iter().filter(|it| it.is_glyph()).map(|it| self.span_width(it));
        sides.fold(self.type_size, i32::max)
    }

    /// Returns the first wording that fits, or an empty text.
    pub fn fit(&self, wordings: impl IntoIterator<Item = Text>, width: i32) -> Text {
        wordings.into_iter().find(|text| self.width(text) <= width).unwrap_or_default()
    }

    /// Breaks a sentence into lines. Chinese may break after any character, but not before a stop.
    pub fn wrap(&self, sentence: &str, width: i32) -> Vec<String> {
        self.wrap_in(Font::Word, sentence, width)
    }

    /// The same in any font. A word that is wider than a line may break anywhere.
    pub fn wrap_in(&self, font: Font, sentence: &str, width: i32) -> Vec<String> {
        let width_of = |text: String| self.width(&Text::new(text, font));
        let words = sentence.split_inclusive(|sign: char| sign == ' ' || sign >= '\u{3000}');
        let words = words.flat_map(|word| {
            let is_too_wide = width_of(word.trim_end().into()) > width;
            word.split_inclusive(move |_| is_too_wide)
        });

        let mut lines = Vec::new();
        let mut line = String::new();
        for word in words {
            let is_full = width_of(format!("{line}{word}")) > width - self.type_size;
            if is_full && !word.starts_with(['，', '。', '：']) {
                lines.push(std::mem::take(&mut line).trim_end().into());
            }
            line += word;
        }
        lines.push(line);
        lines
    }

    /// Returns an element that is only a text, halfway down a frame.
    pub fn label(&self, id: Id, text: &Text, frame: Rect, anchor: Anchor) -> Element {
        let text = &self.no_higher(text, frame.height());
        let rect = frame.align(self.width(text), self.height(text), anchor);
        self.write(Element::new(id, rect, Shape::None, Style::Plain), text, rect, anchor)
    }

    /// Returns a box that is as wide as its text needs, halfway down a frame.
    pub fn chip(&self, id: Id, text: Text, style: Style, frame: Rect, anchor: Anchor) -> Element {
        let width = (self.width(&text) + 2 * self.padding).min(frame.width());
        let rect = frame.align(width, self.chip_height.min(frame.height()), anchor);
        self.tile(id, &[text], style, rect)
    }

    /// Returns a box with lines of text in its middle.
    pub fn tile(&self, id: Id, lines: &[Text], style: Style, rect: Rect) -> Element {
        let lines: Vec<&Text> = lines.iter().filter(|line| !line.is_empty()).collect();
        let spare = (rect.height() - self.stroke - self.line_height * lines.len() as i32).max(0);
        let pictures = lines.iter().filter(|line| self.height(line) > self.line_height).count();
        let highest = self.line_height + spare / pictures.max(1) as i32;
        let height = |line: &Text| self.height(line).clamp(self.line_height, highest);

        let mut block = rect.with_height(lines.iter().map(|line| height(line)).sum());
        let mut tile = Element::new(id, rect, Shape::Box(self.radius), style);
        for line in lines {
            tile = self.write(tile, line, block.take_top(height(line)), Anchor::Middle);
        }
        tile
    }

    /// Adds a text to an element, halfway down a frame. On a solid element it's inverse.
    pub fn write(&self, mut element: Element, text: &Text, frame: Rect, anchor: Anchor) -> Element {
        element.type_size = self.type_size;
        let text = &self.no_higher(text, frame.height().min(element.rect.height()));
        let mut line = frame.align(self.width(text), 0, anchor);
        for span in &text.0 {
            let place = line.take_left(self.span_width(span));
            line.take_left(self.gap);
            element.captions.push(Caption {
                text: span.text.clone(),
                x: place.anchor_x(anchor) - element.rect.center_x(),
                y: frame.center_y() - element.rect.center_y(),
                anchor,
                font: span.font,
                tone: if element.style == Style::Solid { Tone::Inverse } else { span.tone },
            });
        }
        element
    }

    /// Shrinks the glyphs that are too high for a line, but not below the size of its letters.
    fn no_higher(&self, text: &Text, height: i32) -> Text {
        text.clone().with_glyph_size(self.height(text).min(height).max(self.type_size))
    }

    fn span_width(&self, span: &Span) -> i32 {
        if let Font::Glyph(_, side) = span.font {
            return side;
        }
        (self.measure)(span.font, &span.text) * self.type_size / TYPE_SIZE
    }
}
