//! A key at one member. Each generation is a band, which is pointed while the key is alive.
//!
//! ```text
//!   2    3    4    5–9    10
//! ( cat  dog  × ) ( … ×)( owl >
//! ```

use super::{Painter, whole_or_cut};
use crate::{
    read::{
        Piece, Row,
        entry::label::{self, Label},
        store::{COUNTED, Change, Fold, Generation, History},
    },
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Em, Exit, Glyph, Hue, Id, Origin, Rect, Scale,
        Scene, Shape, StorePart, Style, Text, Tone, columns::Column,
    },
};
use engine::base::{Bytes, MachineId};

const MAX_FACE: Em = Em(2.75);
const MAX_VALUE_WIDTH: Em = Em(7.0);
/// In a fold with a delete, the generation that has ended gets this part of the column.
const ENDED_PERCENT: i32 = 70;

impl Painter<'_> {
    /// Returns the name in front of a key's line. Its hint is the whole key.
    pub fn key_name(
        &self,
        member: Option<MachineId>,
        key: &Bytes,
        name: &Text,
        frame: Rect,
        anchor: Anchor,
    ) -> Element {
        let id = Id { member, kind: ElementKind::Key(key.clone()) };
        let name = self.theme.label(id, name, frame, anchor);
        Element { hint: label::key(key), ..name.aliases(Label::of_put(key, None).aliases()) }
    }
}

pub struct KeyLine<'a> {
    pub member: MachineId,
    pub history: &'a History,
    pub scale: Scale<'a>,
    pub marks: Marks,
    /// Where a living generation ends.
    pub end_x: i32,
    /// The revisions of the changes that are blue.
    pub lit: Vec<i64>,
    /// The changes that a compaction has removed, of any key.
    pub removed: &'a [(i64, Label)],
    /// Where the key's last change comes from.
    pub origin: Origin,
}

/// What stands for a put.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Marks {
    Values,
    /// A key index holds revisions, and no values.
    Revisions,
}

impl KeyLine<'_> {
    /// Widens the columns to what a key's changes need in a band of this height.
    pub fn widen(painter: &Painter, history: &History, height: i32, widths: &mut [i32]) {
        let theme = &painter.theme;
        for (position, (piece, change)) in history.changes.iter().enumerate() {
            let value = |value| {
                let text = theme.fit(
                    painter.value_wordings(&history.key, value).map(Text::bold),
                    theme.px(MAX_VALUE_WIDTH),
                );
                if text.is_pictorial() { height } else { theme.width(&text) + theme.margin }
            };
            let needed = match (change, &history.value) {
                (Change::Put(put), _) => value(put),
                (Change::Folded(fold), _) if fold.tombstones > 0 => 2 * height * piece.parts as i32,
                (Change::Folded(_), Some(present)) if position + 1 == history.changes.len() => {
                    value(present) * piece.parts as i32
                }
                (Change::Folded(_), _) => theme.button_height * piece.parts as i32,
                (Change::Tombstone, _) => 0,
            };
            widths[piece.column] = widths[piece.column].max(needed);
        }
    }

    pub fn draw(&self, painter: &Painter, scene: &mut Scene, band: Rect) {
        let (theme, History { key, changes, generations, .. }) = (&painter.theme, self.history);
        scene.elements.extend(generations.iter().map(|it| self.band(painter, it, band)));
        for position in 0..changes.len() {
            self.change(painter, scene, position, band);
        }

        let mut removed =
            self.removed.iter().filter(|(_, label)| label.key.as_ref() == Some(key)).peekable();
        if changes.is_empty() && removed.peek().is_none() && self.marks == Marks::Values {
            let frame = self.scale.span(band).shrink_x(theme.gap);
            let tone = if self.history.is_old { Tone::Alarm } else { Tone::Muted };
            let note =
                theme.fit([Text::words(painter.words.rows.no_key).tone(tone)], frame.width());
            let id = self.id(ElementKind::Value(key.clone()));
            scene.add(theme.label(id, &note, frame, Anchor::Start).beat(Beat::Store));
        }
        for (revision, label) in removed {
            let Some(column) = self.scale.around(*revision, band) else { continue };
            let id = self.id(ElementKind::Store(StorePart::Removed(*revision)));
            let ghost = match &label.value {
                Some(value) => value_mark(painter, id, (key, value), column, column),
                None => tombstone(painter, id, column),
            };
            let classes = format!("{} removed", ghost.classes);
            scene.add(Element { aliases: Vec::new(), classes, ..ghost });
        }
    }

    /// Returns a generation.
    pub fn band(&self, painter: &Painter, generation: &Generation, line: Rect) -> Element {
        let Generation { created, start, end, is_clipped, is_live } = *generation;
        let [ended_here, begun_here] = self.halves(start, line);
        let left = if !is_live && start == end { ended_here.left } else { begun_here.left };
        let right = if is_live {
            self.end_x
        } else {
            self.halves(end, line)[0].right - painter.theme.stroke
        };

        let rect = Rect { left: left + painter.theme.stroke, right, ..line };
        let id = self.id(ElementKind::Generation { key: self.history.key.clone(), created });
        let shape = Shape::Capsule { is_start_open: is_clipped, is_end_open: is_live };
        let band = Element::new(id, rect, shape, Style::Band).aliases([format!("since {created}")]);
        Element { hint: painter.words.rows.generation.into(), ..band.beat(Beat::Apply) }
    }

    /// Returns the room of the generation that ends in a piece, and of the one that begins there. They
    /// only differ in a fold with a delete, so that no fold draws two generations as one.
    fn halves(&self, piece: Piece, line: Rect) -> [Rect; 2] {
        let mut column = self.scale.piece(piece, line);
        let has_end = self.history.generations.iter().any(|it| !it.is_live && it.end == piece);
        let has_start = self
            .history
            .generations
            .iter()
            .any(|it| it.start == piece && (it.is_live || it.end != piece));
        if piece.is_folded && has_end && has_start {
            [column.take_left(column.width() * ENDED_PERCENT / 100), column]
        } else {
            [column; 2]
        }
    }

    fn change(&self, painter: &Painter, scene: &mut Scene, position: usize, line: Rect) {
        let History { key, changes, value, kept_from, .. } = self.history;
        let ((piece, change), next) = (&changes[position], changes.get(position + 1));
        let [ended, column] = self.halves(*piece, line);
        // a long value runs on until the next change
        let right = next
            .map_or(self.end_x - painter.theme.gap, |(next, _)| self.scale.piece(*next, line).left);
        let stretch = Rect { right: right.max(column.right), ..column };

        let id = self.id(ElementKind::Change { key: key.clone(), revision: piece.to });
        let present = value.as_ref().filter(|_| next.is_none() && self.marks == Marks::Values);
        let mut element = match (change, present) {
            (Change::Put(_), _) if self.marks == Marks::Revisions => {
                revision(painter, id, piece.to, column)
            }
            (Change::Put(value), _) => value_mark(painter, id, (key, value), column, stretch),
            (Change::Tombstone, _) => tombstone(painter, id, column),
            (Change::Folded(fold), Some(value)) => {
                if fold.tombstones > 0 {
                    scene.add(self.fold(painter, *piece, *fold, ended));
                }
                value_mark(
                    painter,
                    self.id(ElementKind::Value(key.clone())),
                    (key, value),
                    column,
                    stretch,
                )
            }
            (Change::Folded(fold), None) => self.fold(painter, *piece, *fold, ended),
        };

        let is_fold = element.takes.is_some();
        let is_cross = element.shape == Shape::Cross;
        if kept_from.is_some_and(|kept| piece.to < kept) {
            element.hue = Hue::Alarm;
            element.style = if is_cross { element.style } else { Style::Tinted };
        } else if !is_fold
            && self.lit.iter().any(|revision| (piece.from..=piece.to).contains(revision))
        {
            element.hue = Hue::You;
            if !is_cross {
                element.style = Style::Bold;
            }
        }
        if next.is_none() {
            element.origin = self.origin.clone();
            element.classes = format!("{} present", element.classes).trim().into();
        }
        scene.add(element.beat(if self.marks == Marks::Values {
            Beat::Store
        } else {
            Beat::Apply
        }));
    }

    /// Returns "…", with a cross if the fold has deletes, and their number if it has several.
    fn fold(&self, painter: &Painter, piece: Piece, fold: Fold, frame: Rect) -> Element {
        let theme = &painter.theme;
        let dots = Text::ellipsis();
        let side = theme.glyph.min(frame.height()).min(frame.width());
        let cross = Text::glyph(Glyph::Cross, side, "del");
        let wordings = match fold.tombstones {
            0 => vec![dots],
            1 => vec![dots + cross.clone(), cross],
            COUNTED.. => vec![dots + cross.clone() + cross.clone(), cross],
            count => vec![Text::literal(count).tone(Tone::Muted) + cross.clone(), cross],
        };

        let id = self.id(ElementKind::Changes { key: self.history.key.clone(), from: piece.from });
        // a cross is never smaller than a letter
        let lacking =
            if fold.tombstones > 0 { (theme.type_size - frame.width()).max(0) } else { 0 };
        let rect =
            frame.with_height(frame.height().min(theme.tile_height)).shrink_x(-(lacking + 1) / 2);
        let tile = theme
            .tile(id, &[theme.fit(wordings, frame.width())], Style::Clear, rect)
            .shape(Shape::Round);
        // a longer history isn't counted to its end
        let hint = if fold.changes < COUNTED {
            painter.words.store.changes(fold.changes)
        } else {
            String::new()
        };
        Element { hint, ..tile.takes(Axis::Revision, piece.from..=piece.to, Exit::Folded) }
    }

    fn id(&self, kind: ElementKind) -> Id {
        kind.of(self.member)
    }
}

/// Returns a value in the middle of its column, or from the start of that if it needs its stretch.
pub(super) fn value_mark(
    painter: &Painter,
    id: Id,
    (key, value): (&Bytes, &Bytes),
    column: Rect,
    stretch: Rect,
) -> Element {
    let theme = &painter.theme;
    let disc = column.height().min(column.width());
    let side = (disc * 5 / 6).min(theme.px(MAX_FACE));
    let mut wordings = Vec::from_iter(painter.value_wordings(key, value));
    // a copy or an earlier value may be in no store that the picture has
    if wordings.is_empty() {
        let whole = if value.is_empty() { "\"\"".into() } else { label::value(value) };
        wordings.extend(whole_or_cut(&whole));
    }
    let wordings = wordings.into_iter().map(|it| it.with_glyph_size(side).bold());
    let text = theme.fit(wordings, (stretch.width() - theme.padding).max(side));

    let (width, height) = if text.is_pictorial() {
        let disc = disc.min(side * 6 / 5);
        (disc, disc)
    } else {
        (
            (theme.width(&text) + 2 * theme.padding).min(stretch.width()),
            column.height().min(theme.tile_height),
        )
    };
    let rect = column.align(width, height, Anchor::Middle).clamp_x(stretch);
    let tile = theme.tile(id, &[text], Style::Clear, rect).shape(Shape::Round);
    tile.aliases(Label::of_put(key, Some(value)).aliases())
}

pub(super) fn tombstone(painter: &Painter, id: Id, column: Rect) -> Element {
    let side = (column.height().min(column.width()) * 2 / 5).min(painter.theme.line_height);
    let cross = Element::new(id, Rect::square(column.center(), side), Shape::Cross, Style::Line);
    let class = if side >= painter.theme.margin { "tombstone" } else { "" };
    Element { hint: painter.words.inside.deleted.into(), ..cross.classes(class) }
}

fn revision(painter: &Painter, id: Id, revision: i64, column: Rect) -> Element {
    let theme = &painter.theme;
    let height = (column.height() * 2 / 3).max(theme.chip_height).min(column.height());
    let text = theme
        .fit([Text::literal(revision).bold(), Text::literal(revision)], column.width() - theme.gap);
    let rect = column.at_most((theme.width(&text) + theme.padding).max(height), height);
    theme.tile(id, &[text], Style::Sheet, rect).shape(Shape::Round)
}

/// The revisions that can't be read any more: a shade, up to a line.
pub struct Wall<'a> {
    pub member: MachineId,
    pub compacted: i64,
    pub scale: Scale<'a>,
    pub is_shaded: bool,
}

impl Wall<'_> {
    /// Returns the shaded part of a frame, if it has one.
    pub fn draw(&self, painter: &Painter, scene: &mut Scene, frame: Rect) -> Option<Rect> {
        let Wall { member, compacted, scale, is_shaded } = *self;
        if compacted <= 0
            || scale.columns.first().is_none_or(|Column { from, .. }| compacted < *from)
        {
            return None;
        }
        let past = Rect { left: scale.left, right: scale.start_of(compacted), ..frame };
        let style = if is_shaded { Style::Veil } else { Style::Clear };
        let shade = Element::new(ElementKind::Compacted.of(member), past, Shape::Box(0), style);
        scene.add(
            shade
                .hue(Hue::Grey)
                .takes(Axis::Revision, 0..=compacted, Exit::Compacted)
                .beat(Beat::Commit),
        );

        let half = painter.theme.stroke.min(frame.height() / painter.theme.line_height).max(1);
        let line = Rect { left: past.right - half, right: past.right + half, ..past };
        scene.add(
            Element::new(StorePart::Wall.of(member), line, Shape::Round, Style::Solid)
                .beat(Beat::Commit),
        );
        Some(past)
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

/// Returns what stands for a key's value outside its band.
pub fn value_or_tombstone(
    painter: &Painter,
    id: Id,
    key: &Bytes,
    value: Option<&Bytes>,
    frame: Rect,
) -> Element {
    match value {
        Some(value) => value_mark(painter, id, (key, value), frame, frame),
        None => tombstone(painter, id, frame),
    }
}
