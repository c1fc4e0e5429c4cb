//! All members side by side: a row for each, with its log, its generations and its value.
//!
//! [`crate::present::rows`] reads the cluster. A `Drawing` lays that out as a scene, with a file for each part of a row, and
//! `view` puts the scene on the page.

mod axes;
pub mod geometry;
mod lane;
mod log;
mod member;
mod network;
mod store;
mod table;
mod view;

use crate::{
    present::rows::{Rows, log::Agreement},
    scene::{Point, Scene},
    text::Words,
};
use geometry::{Band, Geometry, Stack};
pub use table::tables;
pub use view::{RowsCache, stage};

/// What a scene is laid out from.
struct Drawing<'a> {
    words: Words,
    rows: &'a Rows,
    geometry: Geometry,
    stack: Stack,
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
) -> Scene {
    let stack = Stack::new(&rows.network.sheets, geometry, height);
    let bottom = stack.sheets.last().map_or(0, |sheet| sheet.bottom);
    let mut scene = Scene { width: geometry.width, height: height.max(bottom), things: Vec::new() };
    let drawing = Drawing { words, rows, geometry, stack, prompt };
    drawing.sheets(&mut scene);
    drawing.axes(&mut scene);
    for band in &drawing.stack.bands {
        let Some(row) = rows.row(band.member) else { continue };
        drawing.member(&mut scene, row, *band);
        drawing.lane(&mut scene, row, *band);
        drawing.log(&mut scene, row, *band);
        drawing.store(&mut scene, row, *band);
    }
    drawing.traffic(&mut scene);
    scene
}

impl Drawing<'_> {
    /// Returns true for the rows that say everything. The others would only repeat it.
    fn has_captions(&self, band: Band) -> bool {
        band.is_first || self.rows.request.as_ref().is_some_and(|it| it.member == band.member)
    }
}

/// Returns in one sentence how far the logs agree.
pub fn summary(words: Words, agreement: Agreement) -> String {
    let text = &words.rows;
    match agreement {
        Agreement::Differ(index) => text.logs_differ(index),
        Agreement::Shorter { member, entries } => text.shorter(entries, member),
        Agreement::Uncommitted(entries) => text.uncommitted(entries),
        Agreement::Equal => text.logs_equal.into(),
        Agreement::KnownEqual => text.known_equal.into(),
    }
}
