//! A store on its card: each key's present value, or its values by revision.
//!
//! ```text
//!   2     3    4     5
//! ( cat  dog   × ) ( fox >  old
//! ```

use super::{Figure, layout::Sizes};
use crate::{
    layouts::rows::layout::RowFrames,
    read::{
        Piece, Row, Rows,
        entry::label::Label,
        staging::Facet,
        store::{Change, History},
    },
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Em, Glyph, Hue, Rect, Scene, Shape, Style, Text,
        Theme, Tone,
    },
    widgets::{KeyLine, Painter, Values, origin_of_revision},
};
use engine::base::{Bytes, stable_sort::Order};

const MAX_VALUE_WIDTH: Em = Em(6.0);

/// Returns how many keys get a line, and the type that those have room for.
pub(super) fn key_lines(sizes: &Sizes, rows: &Rows) -> (usize, Theme) {
    let smallest = sizes.small.with_type_size(0);
    let room = ((sizes.tile + sizes.between / 3) / (smallest.line_height + 1)).max(1);
    let count = rows.keys.len().min(room as usize);
    let theme = match count {
        0 | 1 if rows.omitted.revisions => sizes.large,
        0..=2 => sizes.small,
        _ => smallest,
    };
    (count, theme)
}

/// Returns what the keys' names leave of a store. The only key is named in the heading.
pub(super) fn history_frame(painter: &Painter, sizes: &Sizes, rows: &Rows) -> Rect {
    let ((count, theme), mut frame) = (key_lines(sizes, rows), sizes.store);
    if rows.keys.len() > 1 {
        let room = frame.width() * 2 / 5;
        let width = |key| theme.width(&theme.fit(painter.key_wordings(key), room));
        frame.take_left(rows.keys[..count].iter().map(width).max().unwrap_or(0) + theme.padding);
    }
    frame
}

/// Returns the width of each revision's column, and last that of the room after them.
pub(super) fn widths(painter: &Painter, sizes: &Sizes, rows: &Rows) -> Vec<i32> {
    if rows.omitted.revisions {
        return Vec::new();
    }
    let (count, theme) = key_lines(sizes, rows);
    let least = if count > 1 { theme.button_height } else { sizes.tile * 7 / 8 };
    let number = |to: i64| sizes.small.width(&Text::literal(to).bold()) + theme.gap;
    let columns = rows.revisions.iter();
    let mut widths = Vec::from_iter(
        columns.map(|it| if it.is_fold() { theme.padding } else { least.max(number(it.to)) }),
    );
    widths.resize(rows.revision_count.max(widths.len()), least);

    let mut after = theme.gap;
    let stores = rows.rows.iter().flat_map(|row| &row.store);
    for history in stores.flat_map(|store| store.histories.iter().take(count)) {
        for (piece, change) in &history.changes {
            let Change::Put(value) = change else { continue };
            let wordings = painter.value_wordings(&history.key, value).map(Text::bold);
            let width =
                theme.width(&theme.fit(wordings, theme.px(MAX_VALUE_WIDTH))) + theme.padding;
            widths[piece.column] = widths[piece.column].max(width);
        }
        if history.lease.is_some() {
            after = theme.chip_height + theme.gap;
        }
    }
    widths.push(after);
    widths
}

impl Figure<'_> {
    pub(super) fn store(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let (rows, member) = (self.rows, frames.member);
        let (count, theme) = key_lines(&self.sizes, rows);
        let painter = Painter { theme, ..self.painter };
        let mut frame = frames.entries.with_x_of(self.sizes.store);
        let store = match &row.store {
            Ok(store) => store,
            Err(blank) => {
                let text = self.theme.fit([Text::note(painter.why_blank(*blank))], frame.width());
                let id = ElementKind::Blank(Axis::Revision).of(member);
                return scene.add(self.theme.label(id, &text, frame, Anchor::Start));
            }
        };
        if rows.reveal.as_ref().is_some_and(|it| it.is_unread(member, Facet::KeyIndex)) {
            return;
        }

        if count > 1 {
            frame = frame.with_height(self.sizes.tile + self.sizes.between / 3);
        }
        let history_frame = history_frame(&self.painter, &self.sizes, rows);
        let scale = self.revisions;
        if !rows.omitted.revisions {
            let mut scale = scale;
            scale.left = history_frame.left;
            painter.compacted(scene, row, scale, frame);
        }

        let mut keys = Vec::from_iter(rows.keys.iter().zip(&store.histories).take(count));
        keys.order_by_key(|(key, _)| *key);
        for (position, (key, history)) in keys.into_iter().enumerate() {
            let whole = frame.row(position, count);
            let frame = whole.with_height(whole.height() - theme.stroke).with_x_of(history_frame);
            let line = KeyLine {
                rows,
                row,
                key,
                history,
                values: Values::All,
                scale,
                frame,
                present_x: 0,
            };

            let names = Rect { right: frame.left - theme.padding, ..whole };
            if rows.keys.len() > 1 {
                let name = theme.fit(painter.key_wordings(key), names.width()).tone(Tone::Muted);
                let id = ElementKind::Key(key.clone()).of(member);
                let name = theme.label(id, &name, names, Anchor::End);
                scene.add(name.aliases(Label::of_put(key, None).aliases()));
            }
            if rows.omitted.revisions {
                present(&painter, scene, &line, frame, None);
            } else {
                history_line(&painter, scene, &line);
            }
        }
    }
}

/// Draws a key's generations as bands, with each value at its revision.
fn history_line(painter: &Painter, scene: &mut Scene, line: &KeyLine) {
    let (theme, History { changes, generations, value, .. }) = (&painter.theme, line.history);
    let place = |piece: Piece| line.scale.column(piece.column, line.frame);

    let mut rest = line.frame;
    let mut newest = None;
    for (position, (piece, change)) in changes.iter().enumerate() {
        if value.is_some() && position + 1 == changes.len() {
            rest.left = place(*piece).left;
            newest = Some(*piece);
            break;
        }
        rest.left = place(*piece).right + theme.gap;
        let (key, revision, frame) = (line.key.clone(), piece.to, place(*piece));
        let (kind, text) = match change {
            Change::Put(value) => (
                ElementKind::ChangeCaption { key, revision },
                sign(painter, line.key, value, frame),
            ),
            Change::Tombstone => (
                ElementKind::Change { key, revision },
                Text::glyph(Glyph::Cross, theme.glyph, "del"),
            ),
            Change::Folded(_) => continue,
        };
        highlight(painter, scene, line, *piece, frame);
        let label = theme.label(line.id(kind), &text, frame, Anchor::Middle);
        scene.add(
            label.classes(if *change == Change::Tombstone { "" } else { "past" }).beat(Beat::Store),
        );
    }
    let end = present(painter, scene, line, rest, newest);

    for generation in generations {
        let last = place(generation.end).right;
        let right =
            if generation.is_live { end.max(last + theme.gap) } else { last - theme.stroke };
        let band = Rect { left: place(generation.start).left, right, ..line.frame };
        let id = ElementKind::Generation { key: line.key.clone(), created: generation.created };
        let shape = Shape::Capsule {
            is_start_open: generation.is_clipped,
            is_end_open: generation.is_live,
        };
        // one that has ended within a fold would be an empty capsule
        if generation.is_live || !generation.end.is_folded {
            let band = Element::new(line.id(id), band, shape, Style::Band).beat(Beat::Apply);
            scene.add(band.aliases([format!("since {}", generation.created)]));
        }
    }
}

/// Draws the present value at the start of a frame, with its lease, and says if it's old. Returns where its band ends.
fn present(
    painter: &Painter,
    scene: &mut Scene,
    line: &KeyLine,
    mut frame: Rect,
    piece: Option<Piece>,
) -> i32 {
    let (theme, text, history) = (&painter.theme, &painter.words.rows, line.history);
    let id = line.id(ElementKind::Value(line.key.clone()));
    let Some(value) = &history.value else {
        let tone = if history.is_old { Tone::Alarm } else { Tone::Muted };
        let note = theme.fit([Text::words(text.no_key).tone(tone)], frame.width());
        scene.add(theme.label(id, &note, frame, Anchor::Start).beat(Beat::Store));
        return frame.left;
    };

    let small = theme.with_type_size(theme.type_size - theme.stroke);
    let old = Text::words(if history.is_old { text.old } else { "" }).bold().tone(Tone::Alarm);
    let clock = if history.lease.is_some() { theme.chip_height } else { 0 };
    let mut room = Rect { right: frame.right - small.width(&old) - clock - theme.padding, ..frame };
    if history.is_old || clock > 0 {
        room.right = room.right.max(frame.left + frame.height()).min(frame.right);
    }
    let sign = sign(painter, line.key, value, room);
    // beside a face, its word
    let word = Text::literal(String::from_utf8_lossy(value)).bold();
    let has_word = sign.is_pictorial() && piece.is_none();
    let wordings = has_word.then(|| sign.clone() + word).into_iter().chain([sign]);
    let shown = theme.fit(wordings, room.width());

    let own = piece
        .filter(|it| !it.is_folded)
        .map_or(0, |it| line.scale.column(it.column, frame).width());
    let place = frame.take_left((theme.width(&shown) + theme.padding).max(own).min(frame.width()));
    if let Some(piece) = piece {
        highlight(painter, scene, line, piece, place);
    }
    let label = theme.label(id, &shown, place, Anchor::Middle);
    scene.add(label.aliases(Label::of_put(line.key, Some(value)).aliases()).beat(Beat::Store));

    if let Some(lease) = &history.lease
        && frame.width() >= clock
    {
        scene.add(painter.lease_clock(line.clock_id(lease), lease, Tone::Ink, &mut frame));
    }
    let end = frame.take_left(if piece.is_some() { theme.gap.min(frame.width()) } else { 0 }).right;
    let stale = line.id(ElementKind::Stale(line.key.clone()));
    let old = small.fit([old], frame.width());
    scene.add(small.label(stale, &old, frame, Anchor::Start).beat(Beat::Store));
    end
}

/// Returns a value as its face or its text, as large as a frame allows.
fn sign(painter: &Painter, key: &Bytes, value: &Bytes, frame: Rect) -> Text {
    let side = (frame.height() * 4 / 5).max(painter.theme.line_height).min(frame.width());
    let wordings = painter.value_wordings(key, value).map(|it| it.bold().with_glyph_size(side));
    painter.theme.fit(wordings, frame.width())
}

/// Marks a change: blue if it's followed, and red if a compaction removes it. The newest comes from its entry.
fn highlight(painter: &Painter, scene: &mut Scene, line: &KeyLine, piece: Piece, frame: Rect) {
    let hue = line.hue(piece);
    if hue != Hue::Ink {
        let id = line.id(ElementKind::Version { key: line.key.clone(), revision: piece.to });
        let style = if hue == Hue::You { Style::Outlined } else { Style::Tinted };
        let shape = Shape::Box(frame.height() / 4);
        let tint = Element::new(id, frame.expand(-painter.theme.stroke / 2), shape, style);
        scene.add(tint.hue(hue).origin(origin_of_revision(line.row, piece.to)).beat(Beat::Apply));
    }
}
