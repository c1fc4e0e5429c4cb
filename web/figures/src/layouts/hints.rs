//! What a layout depends on, besides the members and their faults. Traffic changes none of it,
//! except by adding the first few keys, or once keys, values or numbers get long.

use crate::{
    omitted::Omitted,
    options::{Half, Options},
    read::{
        Rows, Source,
        request::{Progress, Request, Wait},
    },
    scene::{Em, Point, Rect, TYPE_SIZE, Text, Theme},
};
use account::survey::foremost;
use engine::{base::MachineId, lab::script::TERMINAL};

/// Below this width, only the log or the store fits.
const BOTH_HALVES_WIDTH: Em = Em(48.0);
/// The least width of an entry, and the width of a key's name, for short keys and for long ones.
const SHORT_ENTRY_WIDTH: Em = Em(4.9);
const LONG_ENTRY_WIDTH: Em = Em(6.2);
const GROWN_ENTRY_WIDTH: Em = Em(3.9);
const MIN_KEY_BYTES: usize = 3;
const SHORT_KEY_WIDTH: Em = Em(5.8);
const LONG_KEY_WIDTH: Em = Em(10.0);
/// A key or a value of more bytes is long.
const SHORT_BYTES: usize = 7;
/// The first keys of a store seldom change, so only this many are looked at.
const SAMPLED_KEYS: usize = 8;
/// What's followed needs a column between two folds.
const MIN_COLUMNS: i32 = 3;
const MAX_COLUMNS: i32 = 8;
/// A story or a lesson takes the first of these that has room for its columns.
const GUIDED_COLUMN_COUNTS: [usize; 3] = [3, 4, 6];
/// A picture with parts left out grows up to this type size, which is half as large again.
const MAX_TYPE_SIZE: i32 = 19;
/// It keeps this much width, or more if it has numbers above its columns.
const PLAIN_WIDTH: Em = Em(49.0);
const NUMBERED_WIDTH: Em = Em(56.0);
/// On a slide, a figure's type grows up to this size. In less width, it would be laid out for a phone.
const MAX_SLIDE_TYPE_SIZE: i32 = 16;
const MIN_SLIDE_WIDTH: Em = Em(50.0);
/// How many columns fold at once while the visitor plays.
const FOLD_STEP: usize = 2;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FormFactor {
    Wide,
    /// Only this half has room.
    Narrow(Half),
}

#[derive(Clone, Copy)]
pub struct LayoutHints {
    pub theme: Theme,
    pub stage: Rect,
    /// Where your requests come from, if the client's card is beside the stage.
    pub prompt: Option<Point>,
    /// The half that is chosen for a narrow stage.
    pub half: Option<Half>,
    /// The member that has the plug.
    pub endpoint: Option<MachineId>,
    /// A story or a lesson shows one moment at a time.
    pub is_guided: bool,
    /// The stage is a figure in an article, which has no sheet, no card for you, and no tabs.
    pub is_figure: bool,
    /// The stage is seen from the back of a room.
    pub is_slide: bool,
    pub omitted: Omitted,
    pub has_long_keys: bool,
    pub has_long_values: bool,
    /// The bytes of the longest key.
    pub key_bytes: usize,
    /// Counted up to `SAMPLED_KEYS`.
    pub key_count: usize,
    /// The digits of the newest applied index.
    pub digits: usize,
}

impl LayoutHints {
    pub fn new(source: &Source, (width, height): (i32, i32), options: &Options) -> LayoutHints {
        let server = foremost(source.timeline.world());
        let keys = server.iter().flat_map(|it| it.store().key_indices()).take(SAMPLED_KEYS);
        let keys = Vec::from_iter(keys);
        let mut oldest_values = keys.iter().filter_map(|(_, index)| {
            let (revision, _) = index.generations().next()?.versions().next()?;
            server?.store().row(revision)
        });
        LayoutHints {
            theme: options.theme,
            stage: Rect::from_size(width, height),
            prompt: options.prompt,
            half: options.half,
            endpoint: options.endpoint,
            is_guided: options.is_guided,
            is_figure: options.is_figure,
            is_slide: options.is_slide,
            omitted: source.omitted,

            has_long_keys: keys.iter().any(|(key, _)| key.len() > SHORT_BYTES),
            has_long_values: oldest_values.any(|row| row.kv.value.len() > SHORT_BYTES),
            key_bytes: keys.iter().map(|(key, _)| key.len()).max().unwrap_or(0),
            key_count: keys.len(),
            digits: server.map_or(0, |it| it.applied()).to_string().len(),
        }
    }

    /// Returns the hints with the largest type in which a picture with parts left out `fits`.
    pub fn grown(&self, fits: impl Fn(&LayoutHints) -> bool) -> LayoutHints {
        if self.omitted.is_empty() {
            return *self;
        }
        let width = if self.omitted.revisions { PLAIN_WIDTH } else { NUMBERED_WIDTH };
        let sizes = (self.theme.type_size + 1..=MAX_TYPE_SIZE).rev();
        let mut larger =
            sizes.map(|size| LayoutHints { theme: self.theme.with_type_size(size), ..*self });
        larger.find(|it| it.theme.px(width) <= it.stage.width() && fits(it)).unwrap_or(*self)
    }

    /// Returns the hints with the largest type in which a slide has room for a figure of this `height`.
    pub fn filling_slide(&self, height: impl Fn(&Theme) -> i32) -> LayoutHints {
        let grows = self.is_slide && self.is_figure;
        let largest = if grows { MAX_SLIDE_TYPE_SIZE } else { self.theme.type_size };
        let sizes = (self.theme.type_size + 1..=largest).rev();
        let theme = sizes.map(|size| self.theme.with_type_size(size)).find(|theme| {
            theme.px(MIN_SLIDE_WIDTH) <= self.stage.width() && height(theme) <= self.stage.height()
        });
        LayoutHints { theme: theme.unwrap_or(self.theme), ..*self }
    }

    pub fn has_grown(&self) -> bool {
        self.theme.type_size > TYPE_SIZE
    }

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
        let sizes = if self.is_guided { &GUIDED_COLUMN_COUNTS[..] } else { &[] };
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

    /// Returns the member that you talk to. Another client's load would make members grow and shrink in turn.
    pub fn asked(&self, rows: &Rows) -> Option<MachineId> {
        if !self.is_guided {
            return rows.outlook.asked.or(rows.outlook.watched);
        }
        let followed = rows.request.as_ref();
        let arrived = followed.filter(|it| it.has_arrived).map(|it| it.member);
        arrived.or(rows.outlook.endpoint).or(followed.map(|it| it.member))
    }

    /// Returns a request as its card tells it, or `None` if the card would be there before the request is.
    pub fn as_told(&self, rows: &Rows, request: &Request) -> Option<Request> {
        if rows.narration.is_sending()
            && rows.outlook.endpoint.is_some()
            && request.progress == Progress::Waiting(Wait::Connection)
        {
            return None;
        }

        let mut told = request.clone();
        if request.is_doomed && request.is_waiting() && !self.is_guided {
            told.progress = Progress::Waiting(Wait::InVain);
        }
        Some(told)
    }

    pub fn fold_step(&self) -> usize {
        if self.is_guided { 1 } else { FOLD_STEP }
    }
}
