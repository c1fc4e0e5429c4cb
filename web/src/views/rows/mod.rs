//! All members side by side: a row for each, with its log, its generations and its value. One row may be open, and
//! then shows all of its member's memory and disk.
//!
//! [`model::present::rows`] reads the cluster. A `Drawing` lays that out as a scene, with a file for each part of a row, and
//! `view` puts the scene on the page.

mod axes;
pub mod geometry;
mod handles;
mod inside;
mod lane;
mod log;
mod member;
mod network;
mod revisions;
mod stack;
mod store;
mod table;
mod view;

use crate::views::hands::Hands;
use geometry::Geometry;
use inside::Floor;
pub use inside::wish;
use model::{
    present::{
        member::staging::Zone,
        rows::{Rows, log::Agreement},
    },
    scene::{Point, Scene},
    text::Words,
};
use stack::{Band, Stack};
pub use table::tables;
pub use view::{Picture, stage};

/// What a scene is laid out from.
struct Drawing<'a> {
    words: Words,
    rows: &'a Rows,
    geometry: Geometry,
    stack: Stack,
    /// The parts of the opened row.
    floor: Option<Floor>,
    /// Where your requests come from, if the prompt is beside the picture.
    prompt: Option<Point>,
}

/// Lays the rows out. If they need more than `height`, the scene is higher.
pub fn scene(
    words: Words,
    rows: &Rows,
    geometry: Geometry,
    height: i32,
    prompt: Option<Point>,
    hands: Option<&mut Hands>,
) -> Scene {
    let stack = Stack::new(rows, geometry.width, height);
    let floor = Floor::new(rows, geometry, &stack);
    let mut scene =
        Scene { width: geometry.width, height: height.max(stack.bottom()), things: Vec::new() };
    let drawing = Drawing { words, rows, geometry, stack, floor, prompt };
    drawing.sheets(&mut scene);
    drawing.axes(&mut scene);
    for band in &drawing.stack.bands {
        let Some(row) = rows.row(band.member) else { continue };
        drawing.member(&mut scene, row, *band);
        drawing.lane(&mut scene, row, *band);
        // a closed row shows its disk instead of an empty memory, but an opened one has both
        let inside = rows.inside.as_ref().filter(|inside| inside.member == band.member);
        if inside.is_none_or(|inside| inside.is_running) {
            drawing.log(&mut scene, row, drawing.part(*band, Zone::Log));
        }
        if inside.is_none_or(|inside| inside.has_key_index) {
            drawing.store(&mut scene, row, drawing.part(*band, Zone::Keys));
        }
    }
    drawing.traffic(&mut scene);
    drawing.inside(&mut scene);
    if let Some(hands) = hands {
        drawing.handles(&mut scene, hands);
    }
    scene
}

impl Drawing<'_> {
    /// Returns true for the rows that say everything. The others would only repeat it.
    fn has_captions(&self, band: Band) -> bool {
        if self.floor.is_some() {
            return self.floor_of(band).is_some();
        }
        band.is_first || self.rows.request.as_ref().is_some_and(|it| it.member == band.member)
    }

    /// Returns the parts of a row, if it's open.
    fn floor_of(&self, band: Band) -> Option<&Floor> {
        self.floor.as_ref().filter(|floor| floor.band.member == band.member)
    }

    /// Returns the heights of one part of an opened row, or the whole of a closed one.
    fn part(&self, band: Band, zone: Zone) -> Band {
        let room = self.floor_of(band).and_then(|floor| floor.room(zone));
        room.map_or(band, |room| Band { top: room.top, height: room.height(), ..band })
    }
}

/// Returns in one sentence how far the logs agree.
pub fn summary(words: Words, agreement: Agreement) -> String {
    let text = &words.rows;
    match agreement {
        Agreement::Separate => text.separate.into(),
        Agreement::Differ(index) => text.logs_differ(index),
        Agreement::Shorter { member, entries } => text.shorter(entries, member),
        Agreement::Uncommitted(entries) => text.uncommitted(entries),
        Agreement::Equal => text.logs_equal.into(),
        Agreement::KnownEqual => text.known_equal.into(),
    }
}
