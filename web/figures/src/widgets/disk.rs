//! What's on a disk: a file, and a row of the database.

use super::Painter;
use crate::scene::{Element, Hue, Id, Rect, Shape, Style, Text, Tone};

/// A sheet with a folded corner.
pub struct File {
    pub state: FileState,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum FileState {
    InUse,
    /// It's no longer needed, and waits for the purge.
    Released,
    Deleted,
}

impl File {
    pub fn element(&self, painter: &Painter, id: Id, lines: &[Text], frame: Rect) -> Element {
        let style = match self.state {
            FileState::InUse => Style::Card,
            FileState::Released => Style::Idle,
            FileState::Deleted => Style::Hollow,
        };
        let corner = (frame.height() / 4).clamp(painter.theme.padding, painter.theme.line_height);
        painter.theme.tile(id, lines, style, frame).shape(Shape::File(corner))
    }
}

/// A row has the colour of the store, and never that of a term. It's pale until it's on the disk.
pub struct DatabaseRow {
    pub is_saved: bool,
    /// Blue for yours, and red if a compaction is about to remove it.
    pub hue: Hue,
}

impl DatabaseRow {
    pub fn element(&self, painter: &Painter, id: Id, lines: Vec<Text>, frame: Rect) -> Element {
        let tone = |line: Text| if self.hue == Hue::Alarm { line.tone(Tone::Hue) } else { line };
        let lines = Vec::from_iter(lines.into_iter().map(tone));
        let style = if self.hue == Hue::Alarm { Style::Wash } else { Style::Band };
        let row = painter.theme.tile(id, &lines, style, frame).hue(self.hue);
        row.classes(if self.is_saved { "row" } else { "row unsaved" })
    }
}
