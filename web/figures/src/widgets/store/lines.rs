//! The line of one key: a band for each generation, each change at its revision, and its lease.

use super::{LEASE_WIDTH, StoreDrawing};
use crate::{
    read::{
        Piece,
        entry::label::{self, Label},
        inside::leases::Lease,
        store::{COUNTED, Change, Generation, History, Keys},
    },
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Exit, HandleId, Hue, Id, Origin, Rect, Scene,
        Shape, StorePart, Style, Text, Tone,
    },
};
use engine::base::Bytes;

impl StoreDrawing<'_> {
    /// Returns the place of a key's line, counted from the top.
    pub(super) fn line(&self, position: usize) -> Rect {
        let top = self.body.top + position as i32 * self.size.line;
        Rect { top, bottom: top + self.size.line, ..self.body }
    }

    pub(super) fn lines(&self, scene: &mut Scene, keys: &Keys) {
        for (position, history) in keys.histories.iter().enumerate() {
            let line = self.line(position);
            self.key_name(scene, position, history, line);

            let band = line.with_height(line.height() - self.theme.gap);
            for generation in &history.generations {
                scene.add(self.band(history, generation, band));
            }
            self.changes(scene, history, band);
            self.removed(scene, history, band);
            self.notes(scene, position, history, Rect { left: self.notes_x, ..line });
        }
        self.name_generation(scene, keys);
    }

    /// Says after the first line what its band is, while the history is short enough to leave room.
    fn name_generation(&self, scene: &mut Scene, keys: &Keys) {
        let Some(history) = keys.histories.first() else { return };
        let is_live = history.generations.last().is_some_and(|it| it.is_live);
        let has_note = history.lease.is_some() || !self.labels.notes.is_empty();
        // the band would grow into it
        let is_growing = self.view.column_count > self.view.columns.len()
            || self.view.columns.last().is_some_and(|it| it.to > keys.revision);
        if !is_live || is_growing || has_note || !self.view.is_alone || self.labels.omits_revisions
        {
            return;
        }
        let caption = Text::note("←") + Text::note(self.painter.words.rows.generation);
        let frame = Rect { left: self.present_x + self.theme.margin, ..self.line(0) };
        self.write(scene, self.id(ElementKind::GenerationCaption), [caption], frame, Anchor::Start);
    }

    pub(super) fn key_name(
        &self,
        scene: &mut Scene,
        position: usize,
        history: &History,
        line: Rect,
    ) {
        let (theme, key) = (&self.theme, &history.key);
        let (frame, anchor) = self.name_frame(line, theme.padding);
        let name = theme.fit(self.painter.store_key(self.labels, position, history), frame.width());
        let name = theme.label(self.id(ElementKind::Key(key.clone())), &name, frame, anchor);
        let name = name.aliases(Label::of_put(key, None).aliases());
        scene.add(Element { hint: label::key(key), ..name });
    }

    pub(super) fn band(&self, history: &History, generation: &Generation, line: Rect) -> Element {
        let Generation { created, start, end, is_clipped, is_live } = *generation;
        let place = |piece| self.scale.piece(piece, line).shrink_x(self.theme.gap);
        // two generations may meet in a fold, which then goes to the later one
        let is_cut_short = end.is_folded && !is_live;
        let right = if is_live {
            self.present_x
        } else if is_cut_short {
            self.scale.piece(end, line).left
        } else {
            place(end).right
        };

        let id = self.id(ElementKind::Generation { key: history.key.clone(), created });
        let shape =
            Shape::Capsule { is_start_open: is_clipped, is_end_open: is_live || is_cut_short };
        let band = Element::new(id, Rect { right, ..place(start) }, shape, Style::Band);
        band.aliases([format!("since {created}")]).beat(Beat::Apply)
    }

    pub(super) fn changes(&self, scene: &mut Scene, history: &History, line: Rect) {
        let key = &history.key;
        for (position, (piece, change)) in history.changes.iter().enumerate() {
            // a long value runs on until the next change
            let column = self.scale.piece(*piece, line);
            let next = history.changes.get(position + 1);
            let right = next.map_or(self.present_x, |(it, _)| self.scale.piece(*it, line).left);
            let stretch = Rect { right, ..column };

            let id = self.id(ElementKind::Change { key: key.clone(), revision: piece.to });
            let element = match (change, &history.value) {
                (Change::Put(value), _) => self.value(id, key, value, column, stretch),
                (Change::Tombstone, _) => self.tombstone(id, column),
                (Change::Folded(_), Some(value)) if next.is_none() => self.value(
                    self.id(ElementKind::Value(key.clone())),
                    key,
                    value,
                    column,
                    stretch,
                ),
                (Change::Folded(count), _) => self.fold(key, *piece, *count, column),
            };
            let mut element = self.emphasized(element, history, *piece).beat(Beat::Store);
            if let Some(source) = &self.labels.source {
                element.origin = Origin::Copy(source.clone());
            }
            let classes =
                format!("{} {}", element.classes, if next.is_none() { "present" } else { "" });
            scene.add(element.classes(classes.trim()));
        }

        let is_removed = |(_, label): &(i64, Label)| label.key.as_ref() == Some(key);
        if history.changes.is_empty() && !self.view.removed.iter().any(is_removed) {
            let frame = Rect { left: self.scale.left, right: self.notes_x, ..line };
            let note = [Text::note(self.painter.words.rows.no_key)];
            let id = self.id(ElementKind::Value(key.clone()));
            self.write(scene, id, note, frame.shrink_x(self.theme.margin), Anchor::Start);
        }
    }

    /// Returns a value in the middle of its column, or from the start of that if it needs its stretch.
    fn value(&self, id: Id, key: &Bytes, value: &Bytes, column: Rect, stretch: Rect) -> Element {
        let theme = &self.theme;
        let side = (column.height() - theme.padding).min(column.width() - theme.gap);
        let wordings = self.painter.value_wordings(key, value);
        let wordings = wordings.map(|it| it.with_glyph_size(side).bold());
        let text = theme.fit(wordings, (stretch.width() - 2 * theme.padding).max(side));

        let width = if text.is_pictorial() && self.size.is_figure {
            side
        } else if text.is_pictorial() {
            column.height()
        } else {
            theme.width(&text) + 2 * theme.margin
        };
        let room = stretch.shrink_x(theme.stroke);
        let rect =
            column.align(width.min(room.width()), column.height(), Anchor::Middle).clamp_x(room);
        let tile = theme.tile(id, &[text], Style::Clear, rect).shape(Shape::Round);
        tile.aliases(Label::of_put(key, Some(value)).aliases())
    }

    fn tombstone(&self, id: Id, column: Rect) -> Element {
        let side = if self.size.is_figure { self.theme.line_height } else { self.theme.type_size };
        let side = side.min(column.width() / 2);
        let cross =
            Element::new(id, Rect::square(column.center(), side), Shape::Cross, Style::Line);
        Element { hint: self.painter.words.inside.deleted.into(), ..cross.classes("tombstone") }
    }

    fn fold(&self, key: &Bytes, piece: Piece, count: usize, column: Rect) -> Element {
        let theme = &self.theme;
        let counted = [
            Text::note(self.painter.words.store.changes(count)),
            Text::literal(format!("+{count}")),
        ];
        // a longer history isn't counted to its end
        let counted = if count < COUNTED { &counted[..] } else { &[] };
        let wordings = counted.iter().cloned().chain([Text::literal("…")]);
        let text = theme.fit(wordings, column.width() - theme.padding).tone(Tone::Muted);
        let id = self.id(ElementKind::Changes { key: key.clone(), from: piece.from });
        let fold = theme.chip(id, text, Style::Clear, column, Anchor::Middle).shape(Shape::Round);
        fold.takes(Axis::Revision, piece.from..=piece.to, Exit::Folded)
    }

    /// Makes a change red if a compaction is about to remove it, and blue if it's lit.
    fn emphasized(&self, element: Element, history: &History, piece: Piece) -> Element {
        let is_lit = |(key, revision): &(Bytes, i64)| *key == history.key && *revision == piece.to;
        let (hue, style) = if history.kept_from.is_some_and(|kept| piece.to < kept) {
            (Hue::Alarm, Style::Tinted)
        } else if !piece.is_folded && !self.size.is_figure && self.view.lit.iter().any(is_lit) {
            (Hue::You, Style::Bold)
        } else {
            return element;
        };
        let style = if element.shape == Shape::Cross { element.style } else { style };
        Element { hue, style, ..element }
    }

    /// Draws a pale ghost of each change that a compaction has removed.
    pub(super) fn removed(&self, scene: &mut Scene, history: &History, line: Rect) {
        let key = &history.key;
        for (revision, label) in
            self.view.removed.iter().filter(|(_, it)| it.key.as_ref() == Some(key))
        {
            let Some(column) = self.scale.around(*revision, line) else { continue };
            let id = self.part(StorePart::Removed(*revision));
            let ghost = match &label.value {
                Some(value) => self.value(id, key, value, column, column),
                None => self.tombstone(id, column),
            };
            let classes = format!("{} removed", ghost.classes);
            scene.add(Element { aliases: Vec::new(), classes, ..ghost });
        }
    }

    /// Writes a picture's note on a key, and its lease below that.
    fn notes(&self, scene: &mut Scene, position: usize, history: &History, mut frame: Rect) {
        let key = &history.key;
        if let Some(note) = self.labels.notes.get(position).filter(|it| !it.is_empty()) {
            let height = frame.height() / if history.lease.is_some() { 2 } else { 1 };
            let id = self.part(StorePart::Note(key.clone()));
            self.write(scene, id, note.iter().cloned(), frame.take_top(height), Anchor::Start);
        }
        if let Some(lease) = &history.lease {
            self.lease(scene, key, lease, frame);
        }
    }

    /// Writes the time that a lease has left, above a bar that runs down.
    pub(super) fn lease(&self, scene: &mut Scene, key: &Bytes, lease: &Lease, frame: Rect) {
        let (theme, text) = (&self.theme, &self.painter.words.store);
        let mut frame =
            frame.align(frame.width().min(theme.px(LEASE_WIDTH)), frame.height(), Anchor::Start);
        let wordings = match lease.seconds_left().zip(self.view.timekeeper) {
            Some((left, leader)) => vec![
                text.lease_left(left, leader),
                text.lease_short(left),
                self.painter.words.inside.seconds(left),
            ],
            None => vec![text.lease_untimed.into(), text.lease.into()],
        };

        let bar_height = theme.gauge_height + theme.stroke;
        if let Some(left) = lease.left
            && frame.height() >= theme.type_size + bar_height
        {
            frame = frame.with_height(frame.height().min(theme.line_height + bar_height));
            let ids = [StorePart::Track(key.clone()), StorePart::Level(key.clone())];
            let whole = lease.ttl.unsigned_abs().saturating_mul(1_000_000);
            let bar = frame.take_bottom(bar_height);
            self.painter.bar(scene, ids.map(|it| self.part(it)), bar, left.us(), whole);
        }

        let words = theme.fit(wordings.into_iter().map(Text::words), frame.width());
        let id = HandleId::Clock(lease.id, key.clone()).of(self.view.member);
        let rect = frame.align(theme.width(&words), frame.height(), Anchor::Start);
        scene.add(theme.tile(id, &[words], Style::Clear, rect).aliases([label::lease(lease.id)]));
    }
}
