//! What the layout of a member's cards depends on.

use account::request::Request;
use engine::lab::script::TERMINAL;
use figures::{
    layouts::{FormFactor, LayoutHints},
    options::Half,
    read::staging::CardId,
    scene::{Em, Point, Rect, TYPE_SIZE, Text, Theme},
};
use model::text::Words;
use std::ops::Deref;

/// Below this width, only the log or the store fits.
const BOTH_HALVES_WIDTH: Em = Em(48.0);
/// The least width of an entry, and the width of a key's name, for short keys and for long ones.
const SHORT_ENTRY_WIDTH: Em = Em(4.9);
const LONG_ENTRY_WIDTH: Em = Em(6.2);
const GROWN_ENTRY_WIDTH: Em = Em(3.9);
const MIN_KEY_BYTES: usize = 3;
const SHORT_KEY_WIDTH: Em = Em(5.8);
const LONG_KEY_WIDTH: Em = Em(10.0);
/// What's followed needs a column between two folds.
const MIN_COLUMNS: i32 = 3;
const MAX_COLUMNS: i32 = 8;
/// A story or a lesson takes the first of these that has room for its columns.
const GUIDED_COLUMN_COUNTS: [usize; 3] = [3, 4, 6];
/// How many columns fold at once while the visitor plays.
const FOLD_STEP: usize = 2;
/// The width of the fold with which a log begins, and that of a run of etcd's own entries.
pub(super) const FOLD_WIDTH: Em = Em(3.7);
pub(super) const INTERNAL_WIDTH: Em = Em(2.2);

/// What a member's inside is drawn with, besides the options of every picture.
#[derive(Clone, Copy)]
pub struct Options {
    pub words: Words,
    /// The cards that a lesson or the composed request is about. A story has its own.
    pub subjects: &'static [CardId],
    /// A text says what to look at, so that card gets the room.
    pub has_subject: bool,
    /// You stand beside the member.
    pub has_client: bool,
    /// A half without cards leaves its room to the other one.
    pub fills_stage: bool,
}

pub struct Hints {
    pub layout: LayoutHints,
    pub options: Options,
}

impl Deref for Hints {
    type Target = LayoutHints;

    fn deref(&self) -> &LayoutHints {
        &self.layout
    }
}

impl Hints {
    /// `usual` is the half that a narrow stage shows until one is chosen.
    pub fn form_factor(&self, usual: Half) -> FormFactor {
        if self.stage.width() >= self.theme.px(BOTH_HALVES_WIDTH) {
            FormFactor::Wide
        } else {
            FormFactor::Narrow(self.half.unwrap_or(usual))
        }
    }

    pub fn entry_width(&self) -> Em {
        if self.has_long_keys || self.has_long_values {
            LONG_ENTRY_WIDTH
        } else if self.has_grown() && self.omitted.revisions {
            GROWN_ENTRY_WIDTH
        } else {
            SHORT_ENTRY_WIDTH
        }
    }

    /// Returns what the keys' names leave of a frame. They get at most a third.
    pub fn beside_keys(&self, theme: &Theme, mut frame: Rect) -> Rect {
        let names = if self.has_grown() && !self.has_long_keys {
            theme.width(&Text::literal("0".repeat(self.key_bytes.max(MIN_KEY_BYTES))))
                + theme.margin
        } else {
            theme.px(if self.has_long_keys { LONG_KEY_WIDTH } else { SHORT_KEY_WIDTH })
        };
        frame.take_left(names.min(frame.width() / 3));
        frame
    }

    /// Returns how many columns a scale has, if one of them has a width of its own, and the
    /// others share `width`.
    pub fn columns(&self, theme: &Theme, width: i32, pitch: Em) -> usize {
        let number = theme.width(&Text::literal("0".repeat(self.digits)).bold()) + theme.padding;
        (1 + width / theme.px(pitch).max(number)).clamp(MIN_COLUMNS, MAX_COLUMNS) as usize
    }

    /// Returns how many columns get room. In a story or a lesson, a few columns are wider.
    pub fn reserved(&self, used: usize, capacity: usize) -> usize {
        let sizes = if self.options.has_subject { &GUIDED_COLUMN_COUNTS[..] } else { &[] };
        sizes
            .iter()
            .copied()
            .find(|size| (used..capacity).contains(size))
            .unwrap_or(capacity.max(used))
    }

    /// Returns where a request comes from: your card, or the edge of the stage at the height `y`.
    pub fn origin_of(&self, request: &Request, y: i32) -> Point {
        match self.prompt {
            Some(prompt) if request.client == TERMINAL => prompt,
            _ => Point { x: 0, y },
        }
    }

    pub fn fold_step(&self) -> usize {
        if self.options.has_subject { 1 } else { FOLD_STEP }
    }

    pub fn has_grown(&self) -> bool {
        self.theme.type_size > TYPE_SIZE
    }
}
