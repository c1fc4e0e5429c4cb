//! What's on a disk: a file, and a row of the database.

use super::{Painter, entry::outline};
use crate::{
    read::inside::backend::Tile,
    scene::{Axis, Beat, Element, Em, Exit, Hue, Id, Inner, Rect, Shape, Style, Text, Tone},
};
use engine::base::MachineId;

const MAX_FACE: Em = Em(2.5);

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

/// The rows of one revision, or a fold. A row has the colour of the store, and never that of a term.
/// It's pale until it's on the disk.
pub struct DatabaseRow<'a> {
    pub member: MachineId,
    pub tile: &'a Tile,
    pub is_saved: bool,
    pub is_yours: bool,
    /// The picture has several keys.
    pub names_key: bool,
}

impl DatabaseRow<'_> {
    pub fn element(&self, painter: &Painter, frame: Rect) -> Element {
        let (theme, Tile { piece, count, rows, is_doomed }) = (&painter.theme, self.tile);
        let style = match count {
            Some(0) => Style::Hollow,
            _ if piece.is_folded => Style::Clear,
            _ if *is_doomed => Style::Wash,
            _ => Style::Band,
        };
        let id =
            if piece.is_folded { Inner::Rows { from: piece.from } } else { Inner::Row(piece.to) };
        let numbers = rows.iter().map(|(sub, _)| format!("{}.{sub}", piece.to));
        let row = theme
            .tile(id.of(self.member), &self.lines(painter, frame), style, frame)
            .shape(outline(painter, frame))
            .hue(if *is_doomed { Hue::Alarm } else { super::blue_if(self.is_yours) })
            .classes(if self.is_saved { "row" } else { "row unsaved" })
            .aliases(rows.iter().flat_map(|(_, label)| label.aliases()).chain(numbers))
            .beat(Beat::Store)
            .changes(Beat::Notify);
        if piece.is_folded {
            row.takes(Axis::Revision, piece.from..=piece.to, Exit::Folded)
        } else {
            row
        }
    }

    fn lines(&self, painter: &Painter, frame: Rect) -> Vec<Text> {
        let (theme, Tile { piece, count, rows, .. }) = (&painter.theme, self.tile);
        let width = frame.width() - theme.gap;
        match (&rows[..], count) {
            (_, Some(0)) => Vec::new(),
            ([], _) => vec![Text::ellipsis()],
            ([(_, label)], _) => {
                let side = (frame.width().min(frame.height()) * 4 / 5).min(theme.px(MAX_FACE));
                let value = painter.label_word(label, width).with_glyph_size(side);
                let value = theme.fit([value.clone().bold(), value], width);
                let [key, _] = painter.label_lines(label, width);
                let has_key = self.names_key && painter.holds_two_lines(frame);
                has_key.then(|| key.tone(Tone::Muted)).into_iter().chain([value]).collect()
            }
            // the sub revision tells the rows of one revision apart
            (_, Some(2)) if painter.holds_two_lines(frame) => {
                let line = |(sub, label): &(i64, _)| {
                    let number = Text::literal(format!("{}.{sub}", piece.to));
                    let sign = painter.label_word(label, width).with_glyph_size(theme.line_height);
                    theme.fit([number.clone() + sign, number, Text::literal("…")], width)
                };
                rows.iter().map(line).collect()
            }
            (_, count) => {
                let words =
                    count.map(|count| [painter.words.inside.rows(count), format!("×{count}")]);
                let wordings = words.into_iter().flatten().chain(["…".into()]);
                vec![theme.fit(wordings.map(Text::words), width)]
            }
        }
    }
}
