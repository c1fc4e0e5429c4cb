//! A key at one member. Each generation is a band, with a dot for a put and a cross for the delete.
//!
//! ```text
//! pet  (● cat   ● fox   ×)    (● dog >  old
//! ```

use super::Painter;
use crate::{
    read::{
        Piece, Row, Rows,
        entry::label::Label,
        inside::{leases::Lease, watchers::is_watched},
        store::{COUNTED, Change, Generation, History},
    },
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Exit, HandleId, Hue, Id, Origin, Point, Rect,
        Scale, Scene, Shape, Style, Text, Tone,
    },
};
use engine::base::{Bytes, stable_sort::Order};

/// Which values stand in the bands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Values {
    All,
    /// A thin row only has the present one.
    Present,
    /// A key index holds revisions, and no values.
    None,
}

pub struct KeyLine<'a> {
    pub rows: &'a Rows,
    pub row: &'a Row,
    pub key: &'a Bytes,
    pub history: &'a History,
    pub values: Values,
    pub scale: Scale<'a>,
    /// The key's name is to the left of the scale.
    pub frame: Rect,
    /// Where a living generation ends, unless its value needs more room.
    pub present_x: i32,
}

impl KeyLine<'_> {
    pub fn id(&self, kind: ElementKind) -> Id {
        kind.of(self.row.member.id)
    }

    fn place(&self, piece: Piece) -> Rect {
        self.scale.piece(piece, self.frame)
    }

    /// Returns red for a change that a compaction removes, and blue for the followed one.
    pub fn hue(&self, piece: Piece) -> Hue {
        let followed = self.rows.followed_revision_at(self.row.member.id);
        let reads_other_key = self
            .rows
            .request
            .as_ref()
            .is_some_and(|it| it.read.is_some() && it.key.as_ref() != Some(self.key));
        if self.history.kept_from.is_some_and(|kept| piece.to < kept) {
            Hue::Alarm
        } else if !piece.is_folded && followed == Some(piece.to) && !reads_other_key {
            Hue::You
        } else {
            Hue::Ink
        }
    }

    pub fn clock_id(&self, lease: &Lease) -> Id {
        HandleId::Clock(lease.id, self.key.clone()).of(self.row.member.id)
    }

    fn is_stale(&self) -> bool {
        self.history.is_old && self.values != Values::None
    }
}

impl Painter<'_> {
    /// Draws a key's name, followed by one of the `suffixes`, and its generations.
    pub fn key_line(&self, scene: &mut Scene, line: &KeyLine, suffixes: &[Text]) {
        let theme = &self.theme;
        let frame = Rect { right: line.scale.left - theme.padding, ..line.frame };
        let tone = if line.values == Values::Present { Tone::Muted } else { Tone::Ink };
        let names = self.key_wordings(line.key).map(|name| name.tone(tone));
        let names = names.flat_map(|name| suffixes.iter().map(move |it| name.clone() + it.clone()));
        let name = theme.fit(names.chain(suffixes.iter().cloned()), frame.width());
        let name =
            theme.label(line.id(ElementKind::Key(line.key.clone())), &name, frame, Anchor::End);
        scene.add(name.aliases(Label::of_put(line.key, None).aliases()));

        self.generations(scene, line);
    }

    /// Draws a key's bands and changes, and says if it has no value or an old one.
    pub fn generations(&self, scene: &mut Scene, line: &KeyLine) {
        let theme = &self.theme;
        let mut end = line.scale.left;
        for generation in &line.history.generations {
            end = self.generation(scene, line, generation).right + theme.gap;
        }
        for (piece, change) in &line.history.changes {
            let mark = self.change(line, *piece, change);
            end = end.max(mark.rect.right + theme.gap);
            scene.add(mark);
        }

        let rest = Rect { left: end.min(line.scale.right), right: line.scale.right, ..line.frame };
        let tone = if line.is_stale() { Tone::Alarm } else { Tone::Muted };
        let note = |kind, word: &str| {
            let text = theme.fit([Text::words(word).tone(tone)], rest.width());
            theme.label(line.id(kind), &text, rest, Anchor::Start).beat(Beat::Store)
        };
        if line.history.value.is_none() && line.values != Values::None {
            scene.add(note(ElementKind::Value(line.key.clone()), self.words.rows.no_key));
        } else if line.is_stale() {
            scene.add(note(ElementKind::Stale(line.key.clone()), self.words.rows.old));
        }
    }

    /// Draws a band with its values, and returns its place.
    fn generation(&self, scene: &mut Scene, line: &KeyLine, generation: &Generation) -> Rect {
        let Generation { created, start, end, is_clipped, is_live } = *generation;
        let changes = line.history.changes.iter();
        // two generations may meet in a fold, which then goes to the later one
        let is_cut_short = end.is_folded && !is_live;
        let last = if is_cut_short { end.from - 1 } else { end.to };
        let changes: Vec<_> =
            changes.filter(|(piece, _)| (start.from..=last).contains(&piece.to)).collect();

        let right = match changes.last() {
            Some((piece, change)) if is_live => self.present(scene, line, *piece, change),
            _ if is_cut_short => line.place(end).left,
            _ => self.mark_frame(line, end).right,
        };
        let band = Rect { left: line.place(start).left, right, ..line.frame };
        let is_end_open = is_live || is_cut_short;
        let has_watcher =
            line.row.watchers.cursors.iter().any(|it| is_watched(&it.watched, line.key));
        let style = if has_watcher && is_live && line.values == Values::All {
            Style::Watched
        } else {
            Style::Band
        };
        let id = line.id(ElementKind::Generation { key: line.key.clone(), created });
        let shape = Shape::Capsule { is_start_open: is_clipped, is_end_open };
        scene.add(
            Element::new(id, band, shape, style)
                .aliases([format!("since {created}")])
                .beat(Beat::Apply),
        );

        for (position, (piece, change)) in changes.iter().copied().enumerate() {
            let next = changes.get(position + 1).map(|(next, _)| line.place(*next).left);
            let stretch =
                Rect { left: line.place(*piece).left, right: next.unwrap_or(right), ..band };
            let hue = line.hue(*piece);
            if hue != Hue::Ink {
                let id =
                    line.id(ElementKind::Version { key: line.key.clone(), revision: piece.to });
                let shape = Shape::Capsule {
                    is_start_open: false,
                    is_end_open: is_end_open && next.is_none(),
                };
                let style = if hue == Hue::You { Style::Solid } else { Style::Tinted };
                // it runs on below a next stretch of its colour, so that the two look like one
                let next = changes.get(position + 1).filter(|(next, _)| line.hue(*next) == hue);
                let rect =
                    next.map_or(stretch, |(next, _)| stretch.union(self.mark_frame(line, *next)));
                scene.add(Element::new(id, rect, shape, style).hue(hue).beat(Beat::Store));
            }

            let is_present = is_live && next.is_none() && line.values != Values::None;
            if let Change::Put(value) = change
                && !is_present
            {
                let frame = Rect { left: self.mark_frame(line, *piece).right, ..stretch };
                scene.add(self.change_caption(line, *piece, value, created, frame));
            }
        }
        band
    }

    /// Draws the present value and its lease after the last change, and returns where the band ends.
    fn present(&self, scene: &mut Scene, line: &KeyLine, piece: Piece, change: &Change) -> i32 {
        let theme = &self.theme;
        let Some(value) = &line.history.value else { return line.present_x };
        if line.values == Values::None {
            let mut end = Rect {
                left: line.present_x - theme.chip_height - theme.gap,
                right: line.present_x,
                ..line.frame
            };
            if let Some(lease) = &line.history.lease
                && end.left >= self.mark_frame(line, piece).right
                && line.hue(piece) == Hue::Ink
                && line.history.kept_from.is_none()
                && !piece.is_folded
            {
                scene.add(self.lease_clock(line.clock_id(lease), lease, Tone::Ink, &mut end));
            }
            return line.present_x;
        }

        let left =
            self.mark_frame(line, piece).right.max(self.change(line, piece, change).rect.right);
        let mut frame = Rect { left, right: line.scale.right - theme.padding, ..line.frame };
        if line.is_stale() {
            frame.take_right(theme.width(&Text::words(self.words.rows.old)) + theme.gap);
        }

        let tone = tone_on(line.hue(piece));
        let clock_width = if line.history.lease.is_some() { theme.chip_height } else { 0 };
        let text = theme
            .fit(self.value_wordings(line.key, value).map(Text::bold), frame.width() - clock_width);
        let label = theme.label(
            line.id(ElementKind::Value(line.key.clone())),
            &text.tone(tone),
            frame,
            Anchor::Start,
        );
        frame.left = label.rect.right;
        scene.add(label.aliases(Label::of_put(line.key, Some(value)).aliases()).beat(Beat::Store));

        if let Some(lease) = &line.history.lease
            && frame.width() >= clock_width
        {
            scene.add(self.lease_clock(line.clock_id(lease), lease, tone, &mut frame));
        }
        let end = (frame.left + theme.padding).min(line.scale.right);
        if line.is_stale() { end } else { end.max(line.present_x) }
    }

    /// Returns an earlier value. In a key index, it's what a step does to the change.
    fn change_caption(
        &self,
        line: &KeyLine,
        piece: Piece,
        value: &Bytes,
        created: i64,
        frame: Rect,
    ) -> Element {
        let text = &self.words.rows;
        let hue = line.hue(piece);
        let is_written = line.rows.request.as_ref().is_some_and(|it| it.written == Some(created));
        let wordings = match line.values {
            Values::All => self.value_wordings(line.key, value).collect(),
            Values::None if hue == Hue::Alarm => {
                let has_ended = line.history.generations.iter().any(|it| {
                    it.created == created
                        && it.start == piece
                        && !it.is_live
                        && line.hue(it.end) == hue
                });
                has_ended
                    .then_some(text.generation_goes)
                    .into_iter()
                    .chain([text.goes])
                    .map(Text::words)
                    .collect()
            }
            Values::None if line.history.kept_from == Some(piece.to) => {
                vec![Text::words(text.stays_readable), Text::words(text.stays)]
            }
            Values::None if hue == Hue::You && is_written => {
                vec![Text::words(text.generation_begins)]
            }
            Values::None | Values::Present => Vec::new(),
        };
        let text = self.theme.fit(wordings, frame.width() - self.theme.stroke).tone(tone_on(hue));
        let id = line.id(ElementKind::ChangeCaption { key: line.key.clone(), revision: piece.to });
        self.theme.label(id, &text, frame, Anchor::Start).beat(Beat::Store)
    }

    /// Returns a dot, a cross, or the number of changes in a fold.
    fn change(&self, line: &KeyLine, piece: Piece, change: &Change) -> Element {
        let theme = &self.theme;
        let key = line.key.clone();
        let is_quiet = line.values == Values::Present && piece.to != line.history.modified;
        let hue = if is_quiet && line.hue(piece) == Hue::Ink { Hue::Grey } else { line.hue(piece) };
        let (shape, style) = match change {
            Change::Put(_) if hue == Hue::You => (Shape::Round, Style::Outlined),
            Change::Put(_) => (Shape::Round, Style::Solid),
            Change::Tombstone if hue == Hue::You => (Shape::Cross, Style::Inverse),
            Change::Tombstone => (Shape::Cross, Style::Line),
            Change::Folded(changes) => {
                // a longer history isn't counted to its end
                let count = if *changes < COUNTED { format!("+{changes}") } else { "…".into() };
                let frame = line.place(piece).shrink_x(theme.stroke);
                let text = theme.fit([Text::literal(count), Text::literal("…")], frame.width());
                let text = text.tone(if hue == Hue::Alarm { Tone::Alarm } else { Tone::Muted });
                let id = line.id(ElementKind::Changes { key, from: piece.from });
                let fold = theme.chip(id, text, Style::Clear, frame, Anchor::Start);
                return fold.takes(Axis::Revision, piece.from..=piece.to, Exit::Folded);
            }
        };

        let id = line.id(ElementKind::Change { key, revision: piece.to });
        let side = if shape == Shape::Cross { theme.padding } else { theme.dot };
        let rect = Rect::square(self.mark_frame(line, piece).center(), side);
        Element::new(id, rect, shape, style)
            .hue(hue)
            .origin(origin_of_revision(line.row, piece.to))
            .beat(Beat::Apply)
    }

    /// Returns the start of a column, which has its dot or its cross.
    fn mark_frame(&self, line: &KeyLine, piece: Piece) -> Rect {
        let mut column = line.place(piece);
        column.take_left(self.theme.chip_height.min(column.width()))
    }

    /// Hatches the revisions in a frame that can't be read any more.
    pub fn compacted(&self, scene: &mut Scene, row: &Row, scale: Scale, frame: Rect) {
        let Ok(store) = &row.store else { return };
        let Some(last) = store.pieces.iter().rfind(|piece| piece.to < store.compacted) else {
            return;
        };
        let rect = Rect { left: scale.left, ..scale.piece(*last, frame) };
        let hatch =
            Element::new(ElementKind::Compacted.of(row.member.id), rect, Shape::Hatch, Style::Wire);
        scene.add(
            hatch.takes(Axis::Revision, 0..=store.compacted, Exit::Compacted).beat(Beat::Commit),
        );
    }

    /// Draws the first keys below each other, as many as fit, and returns their number. The first
    /// generation that has ended gets a word of explanation.
    pub fn key_lines(&self, scene: &mut Scene, first: &KeyLine, frame: Rect) -> usize {
        let theme = &self.theme;
        let histories = first.row.store.iter().flat_map(|store| &store.histories);
        let is_drawn =
            |history: &History| first.values != Values::None || !history.changes.is_empty();
        let pitch = theme.chip_height + theme.gap;
        let keys = first.rows.keys.iter().zip(histories).filter(|(_, history)| is_drawn(history));
        let mut keys: Vec<_> = keys.take((frame.height() / pitch) as usize).collect();
        keys.order_by_key(|(key, _)| *key);

        let count = keys.len() as i32;
        let caption = Text::note(self.words.rows.generation);
        let ended = |history: &History| history.generations.iter().find(|it| !it.is_live).copied();
        let mut has_caption = count * pitch + theme.line_height <= frame.height()
            && theme.width(&caption) <= first.scale.span(frame).width()
            && first.rows.script.is_none()
            && !first.rows.omitted.revisions
            && first.rows.network.sheets.len() == 1
            && keys.iter().any(|(_, history)| ended(history).is_some())
            && !scene
                .elements
                .iter()
                .any(|element| element.id.kind == ElementKind::GenerationCaption);
        let caption_height = if has_caption { theme.line_height } else { 0 };
        let pitch = ((frame.height() - caption_height) / count.max(1)).min(pitch + theme.gap);

        // in a row the keys stand beside the log, and in a key index right below its axis
        let mut block = if first.values == Values::None {
            frame
        } else {
            let height = count * pitch + caption_height;
            let top = (first.frame.center_y() - count * pitch / 2)
                .clamp(frame.top, frame.bottom - height);
            Rect { top, ..frame }
        };
        for &(key, history) in &keys {
            let frame = block.take_top(pitch).with_height(theme.chip_height);
            self.key_line(scene, &KeyLine { key, history, frame, ..*first }, &[Text::default()]);
            if has_caption && let Some(generation) = ended(history) {
                has_caption = false;
                let below = first.scale.piece(generation.start, block.take_top(caption_height));
                let mut label = theme.label(
                    first.id(ElementKind::GenerationCaption),
                    &caption,
                    below,
                    Anchor::Start,
                );
                label.rect = label.rect.clamp_x(frame).translate(Point { x: 0, y: -theme.stroke });
                scene.add(label.beat(Beat::Store));
            }
        }
        keys.len()
    }
}

/// Returns the tone of a text on a stretch of this hue.
fn tone_on(hue: Hue) -> Tone {
    match hue {
        Hue::You => Tone::Inverse,
        Hue::Alarm => Tone::Alarm,
        Hue::Ink | Hue::Grey | Hue::Term(_) | Hue::Yours(_) => Tone::Ink,
    }
}

/// The newest revision is a copy of the entry that made it.
pub fn origin_of_revision(row: &Row, revision: i64) -> Origin {
    let cells = row.log.iter().flat_map(|log| &log.cells);
    let index =
        row.store.iter().find(|store| store.revision == revision).and_then(|it| it.newest_index);
    let entry = cells.flat_map(|cell| &cell.entry).find(|entry| Some(entry.index) == index);
    let id =
        entry.map(|it| ElementKind::Entry { index: it.index, term: it.term }.of(row.member.id));
    id.map_or(Origin::InPlace, Origin::Copy)
}
