//! One drawing of each thing. A widget takes its data, its own options and a rectangle, and knows nothing of the view around it.
//!
//! | sign | its one meaning |
//! | --- | --- |
//! | green, amber, violet | a term |
//! | blue | yours |
//! | red | lost, stale or refused |
//! | dashed | not decided yet: an entry that isn't committed, or a candidate |
//! | pale | not on the disk yet |
//! | grey | down, or no longer needed |
//! | an empty dotted outline | gone |
//! | a dark line across a row | everything before it is given up, as by a compaction |
//! | a grey line across a log | everything before it is on a disk |
//! | a wedge in a member | how long it still counts on its leader |
//! | a round flag | a watcher. Any other flag is square |
//! | a folded corner | a file |
//! | mint above, sand below | memory and disk |
//!
//! [`FreeSpace`] places every label, [`Message`] routes every message, and `scene/columns.rs` folds every axis.

mod axis;
mod client;
mod disk;
mod entry;
mod flag;
mod floors;
mod free_space;
mod key_block;
mod key_line;
mod lease;
mod log;
pub mod member;
pub mod message;
mod narration;
mod request;
pub mod sample;
pub mod store;
mod tally;
mod time_axis;
mod timed_key;
mod wording;

use crate::{
    read::entry::short_names::ShortNames,
    scene::{
        Element, ElementKind, Hue, Id, Layer, Point, PointF, Polyline, Rect, Shape, Style, Theme,
    },
    text::Words,
};
pub use axis::Numbers;
pub use client::{Bubble, ClientFigure, ClientFrames};
pub use disk::{DatabaseRow, File, FileState};
pub use entry::{DroppedEntries, EntryTile, Face, missing_entry};
pub use flag::{Flag, last_segment};
pub use floors::Floors;
pub use free_space::FreeSpace;
pub use key_block::KeyBlock;
pub use key_line::{KeyLine, Marks, Wall, origin_of_revision, value_or_tombstone};
pub use lease::{Bar, LeaseGauge};
pub use log::{Faces, Log};
pub use member::Member;
pub use message::Message;
pub use tally::TallyBox;
pub use time_axis::TimeAxis;
pub use timed_key::KeyOverTime;
pub use wording::{answer_or_face, whole_or_cut};

/// What every widget needs.
#[derive(Clone, Copy)]
pub struct Painter<'a> {
    pub theme: Theme,
    pub words: Words,
    pub names: &'a ShortNames,
}

impl<'a> Painter<'a> {
    pub fn with_theme(&self, theme: Theme) -> Painter<'a> {
        Painter { theme, ..*self }
    }

    pub fn holds_two_lines(&self, frame: Rect) -> bool {
        frame.height() >= 2 * self.theme.line_height
    }

    /// Returns the frame of a box in a column, which leaves a gap to the next one.
    pub fn in_column(&self, column: Rect) -> Rect {
        column.shrink_x(self.theme.gap / 2)
    }
}

/// Returns the path of the jagged line between two sides of the network.
pub fn tear(theme: &Theme, from: Point, to: Point) -> String {
    let (from, to) = (PointF::from(from), PointF::from(to));
    let teeth = (from.distance(to) as i32 / theme.margin).max(1);
    let corners = (0..teeth).map(|at| {
        let aside = if at % 2 == 0 { theme.gap } else { -theme.gap };
        from.lerp(to, f64::from(at) / f64::from(teeth)).beside(to, aside.into())
    });
    Polyline(corners.chain([to]).collect()).path()
}

/// Returns the kind of an element that only one picture has.
pub fn detail_id(layer: Layer, name: &str, nth: usize) -> ElementKind {
    ElementKind::Detail { layer, name: name.into(), nth }
}

/// Returns an arrow through some corners. One that your request has taken is blue and strong.
pub fn arrow(id: Id, mut corners: Vec<Point>, hue: Hue) -> Element {
    corners.dedup();
    let line = Element::new(id, Rect::default(), Shape::Connector(corners), Style::Line);
    line.hue(hue).classes(if hue == Hue::You { "taken" } else { "" })
}

/// Blue is for what you follow.
pub fn blue_if(is_followed: bool) -> Hue {
    if is_followed { Hue::You } else { Hue::Ink }
}
