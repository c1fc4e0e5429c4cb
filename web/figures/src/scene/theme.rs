//! The measures of the pictures. Each is a multiple of the font size.

use super::Font;

/// The smallest type of any picture, in pixels.
pub const TYPE_SIZE: i32 = 13;
const HEADING_TYPE_SIZE: i32 = 14;
/// The type of a card in focus.
const FOCUS_TYPE_SIZE: i32 = 16;

/// Returns the width of a text at [`TYPE_SIZE`], in pixels.
pub type MeasureText = fn(Font, &str) -> i32;

/// A length in multiples of the type size.
#[derive(Clone, Copy)]
pub struct Em(pub f32);

/// The measures that all parts share, in pixels.
#[derive(Clone, Copy)]
pub struct Theme {
    pub(super) measure: MeasureText,
    pub type_size: i32,
    /// From one line of text to the next.
    pub line_height: i32,
    /// The width of a strong line.
    pub stroke: i32,
    /// Between neighbours of one kind, and between words.
    pub gap: i32,
    /// Between a box and its text.
    pub padding: i32,
    /// Between a card or a sheet and its contents.
    pub margin: i32,
    /// The heights of a box with one line of text, and with two.
    pub chip_height: i32,
    pub tile_height: i32,
    /// The height of a request or a tally with two lines.
    pub request_height: i32,
    /// The smallest height of something to press.
    pub button_height: i32,
    /// The diameter of a put in its generation, and of a voter without a name.
    pub dot: i32,
    /// The side of a face among words.
    pub glyph: i32,
    /// The corners of a box, and those of a card or a sheet.
    pub radius: i32,
    pub card_radius: i32,
}

impl Theme {
    pub fn new(measure: MeasureText) -> Theme {
        Theme::sized(measure, TYPE_SIZE)
    }

    /// Returns the theme for tests and for paper, which takes the widths of letters from a table.
    pub fn estimated() -> Theme {
        Theme::new(Font::width)
    }

    /// Returns the theme of a card in focus.
    pub fn enlarged(&self) -> Theme {
        Theme::sized(self.measure, self.type_size.max(FOCUS_TYPE_SIZE))
    }

    /// Returns the theme of a title.
    pub fn heading(&self) -> Theme {
        Theme::sized(self.measure, self.type_size.max(HEADING_TYPE_SIZE))
    }

    pub fn with_type_size(&self, type_size: i32) -> Theme {
        Theme::sized(self.measure, type_size.max(TYPE_SIZE))
    }

    /// Returns the height of a line of numbers that can be pressed, with the gap below it.
    pub fn axis_height(&self) -> i32 {
        self.button_height + self.gap
    }

    /// Returns the distance from one line of chips to the next.
    pub fn chip_pitch(&self) -> i32 {
        self.chip_height + self.gap
    }

    pub fn px(&self, length: Em) -> i32 {
        pixels(length, self.type_size)
    }

    fn sized(measure: MeasureText, type_size: i32) -> Theme {
        let em = |multiple| pixels(Em(multiple), type_size);
        Theme {
            measure,
            type_size,
            line_height: em(1.25),
            stroke: em(0.15),
            gap: em(0.3),
            padding: em(0.6),
            margin: em(0.9),
            chip_height: em(1.7),
            tile_height: em(3.2),
            request_height: em(4.0),
            button_height: em(1.85),
            dot: em(0.75),
            glyph: em(1.7),
            radius: em(0.45),
            card_radius: em(0.85),
        }
    }
}

fn pixels(Em(multiple): Em, type_size: i32) -> i32 {
    (multiple * type_size as f32).round() as i32
}
