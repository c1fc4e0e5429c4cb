//! A log on its card. Each entry is as wide as its content, and those far from the subject are slivers.

use super::{Figure, layout::Sizes};
use crate::{
    layouts::rows::layout::RowFrames,
    read::{
        Row, Rows,
        entry::label::Purpose,
        log::{Cell, Entry, Log, Safety},
        staging::Facet,
    },
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Em, Hue, Rect, Scale, Scene, Shape, Style, Text,
        columns::Column,
    },
    widgets::Painter,
};

const MAX_ENTRY_WIDTH: Em = Em(6.2);

/// Returns the width of each index's column, also of those that the action will add.
pub(super) fn widths(painter: &Painter, sizes: &Sizes, rows: &Rows) -> Vec<i32> {
    let theme = &painter.theme;
    let square = sizes.tile + theme.gap;
    let setup_end = rows.rows.iter().flat_map(|row| &row.log).map(|log| log.setup_end).max();
    let width = |(position, column): (usize, &Column)| {
        // without numbers, nothing shows that etcd's own entries are missing
        let is_setup = Some(column.to as u64) <= setup_end;
        let is_hidden = is_setup || column.is_internal && rows.omitted.indexes;
        match (column.is_fold(), is_hidden) {
            _ if rows.is_housekeeping(position) => 0,
            (false, _) => square,
            (true, false) => theme.margin,
            (true, true) => 0,
        }
    };
    let mut widths = Vec::from_iter(rows.indexes.iter().enumerate().map(width));
    widths.resize(rows.index_count.max(widths.len()), square);

    for cell in rows.rows.iter().flat_map(|row| &row.log).flat_map(|log| &log.cells) {
        let width = &mut widths[cell.piece.column];
        if rows.is_housekeeping(cell.piece.column) && cell.safety != Safety::Cut {
            continue;
        }
        if let Some(entry) = &cell.entry {
            let lines = lines(painter, sizes, rows, entry, theme.px(MAX_ENTRY_WIDTH));
            let widest = lines.iter().map(|line| theme.width(line)).max().unwrap_or(0);
            *width = (widest + theme.padding + theme.gap).max(*width);
        } else if cell.safety == Safety::Cut && cell.piece.column == 0 && !sizes.is_phone {
            *width = theme.width(&Text::note(painter.words.rows.snapshot)) + theme.margin;
        }
    }
    widths
}

/// Returns what an entry says. It names its key if the figure has several.
fn lines(painter: &Painter, sizes: &Sizes, rows: &Rows, entry: &Entry, width: i32) -> Vec<Text> {
    let label = &entry.label;
    let is_explained = match &label.key {
        Some(key) => rows.keys.iter().any(|other| other != key),
        None if label.changes_members() => true,
        None => label.purpose != Purpose::NewLeader && !rows.omitted.details,
    };
    let is_high = sizes.tile >= 2 * painter.theme.line_height;
    if is_explained && !is_high && !entry.is_refused {
        let theme = &painter.theme;
        return vec![theme.fit(painter.label_wordings(label), width - theme.gap)];
    }
    painter.tile_lines(entry, is_high && (is_explained || entry.changed_nothing), width)
}

impl Figure<'_> {
    pub(super) fn log(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let (painter, theme, member) = (&self.painter, &self.theme, frames.member);
        let Some(scale) = self.indexes else { return };
        let log = match &row.log {
            Ok(log) => log,
            Err(blank) => {
                let frame = scale.span(frames.entries);
                let text = theme.fit([Text::note(painter.why_blank(*blank))], frame.width());
                let id = ElementKind::Blank(Axis::Index).of(member);
                return scene.add(theme.label(id, &text, frame, Anchor::Start));
            }
        };
        let reveal = self.rows.reveal.as_ref().filter(|it| it.is_about(member));
        if reveal.is_some_and(|it| it.is_unread(member, Facet::Log)) {
            return;
        }

        // a fold is too narrow to be divided, so it shows how safe its last entry is
        let columns = log.cells.chunk_by(|one, next| one.piece.column == next.piece.column);
        for cells in columns {
            let (first, last) = (&cells[0], &cells[cells.len() - 1]);
            let rect = painter.in_column(scale.column(last.piece.column, frames.entries));
            if rect.width() <= 0 {
                continue;
            }
            let mut element = self.cell(row, first, last, rect);
            if reveal.and_then(|it| it.struck()).is_some_and(|it| last.piece.from >= it as i64) {
                element.hue = Hue::Alarm;
                scene.add(painter.strike(member, last.piece.from as usize, rect));
            }
            scene.add(element);
        }
        self.hole(scene, row, log, scale, frames.entries);
    }

    fn cell(&self, row: &Row, first: &Cell, cell: &Cell, rect: Rect) -> Element {
        let painter = &self.painter;
        let Some(entry) = &cell.entry else {
            let words = (first.safety == Safety::Cut).then_some(painter.words.rows.snapshot);
            let fold =
                painter.fold_with(row, cell, words.into_iter().map(Text::note).collect(), rect);
            let is_sliver = fold.captions.is_empty() && cell.safety == Safety::Committed;
            return Element { style: if is_sliver { Style::Tinted } else { fold.style }, ..fold };
        };

        let lines = lines(painter, &self.sizes, self.rows, entry, rect.width());
        let mut element = painter.cell_with(self.rows, row, (entry, cell.safety), lines, rect);
        // blue dashes would hide the term
        if element.hue.is_yours() && cell.safety != Safety::Committed {
            element.hue = Hue::Term(entry.term);
        }
        element
    }

    /// Draws the empty place of the committed entries that a member lacks.
    fn hole(&self, scene: &mut Scene, row: &Row, log: &Log, scale: Scale, line: Rect) {
        if log.behind == 0 {
            return;
        }
        let first = log.cells.last().map_or(0, |cell| cell.piece.column + 1);
        let Some(end) = scale.around((log.last + log.behind) as i64, line) else { return };
        let rect = self.painter.in_column(Rect { left: scale.column(first, line).left, ..end });
        if rect.width() >= self.sizes.tile / 2 {
            let mut hole = self.painter.hole(self.rows, row, log, rect);
            // a bare number would be a riddle
            hole.captions
                .retain(|caption| !caption.font.is_verbatim() && !self.rows.omitted.indexes);
            scene.add(hole.shape(Shape::Box(rect.height() / 5)).beat(Beat::Commit));
        }
    }
}
