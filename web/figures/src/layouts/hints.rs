//! What a layout depends on, besides the members and their faults. Traffic changes none of it,
//! except once keys, values or numbers get long.

use crate::{
    omitted::Omitted,
    options::{Half, Options},
    read::Source,
    scene::{Em, Point, Rect, Theme},
};
use account::survey::foremost;
use engine::base::MachineId;

/// A key or a value of more bytes is long.
const SHORT_BYTES: usize = 7;
/// The first keys of a store seldom change, so only this many are looked at.
const SAMPLED_KEYS: usize = 8;
/// The type doesn't grow beyond this width, at which a picture would be laid out for a phone.
const MIN_GROWN_WIDTH: Em = Em(50.0);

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
    pub max_type_size: i32,
    pub has_clients: bool,
    pub omitted: Omitted,
    pub has_long_keys: bool,
    pub has_long_values: bool,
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
            max_type_size: options.max_type_size,
            has_clients: options.has_clients && source.omitted.shows_any_client(),
            omitted: source.omitted,

            has_long_keys: keys.iter().any(|(key, _)| key.len() > SHORT_BYTES),
            has_long_values: oldest_values.any(|row| row.kv.value.len() > SHORT_BYTES),

            digits: server.map_or(0, |it| it.applied()).to_string().len(),
        }
    }

    /// Returns the hints with the largest type in which there's room for a picture of this `height`.
    pub fn grown(&self, height: impl Fn(&Theme) -> i32) -> LayoutHints {
        let sizes = (self.theme.type_size + 1..=self.max_type_size).rev();
        let theme = sizes.map(|size| self.theme.with_type_size(size)).find(|theme| {
            theme.px(MIN_GROWN_WIDTH) <= self.stage.width() && height(theme) <= self.stage.height()
        });
        LayoutHints { theme: theme.unwrap_or(self.theme), ..*self }
    }
}
