//! A store on its card: each key's history, or only its present value where a lesson leaves revisions out.

use super::{Drawing, RowFrames, Sizes};
use crate::{
    read::{
        Row, Rows,
        entry::label::{self, Label},
        staging::Facet,
        store::History,
    },
    scene::{Anchor, Axis, Beat, Element, ElementKind, Em, Rect, Scene, Text, Theme, Tone},
    widgets::{KeyLine, LeaseGauge, Marks, Numbers, Painter, Wall, origin_of_revision},
};
use engine::base::stable_sort::Order;

const LEASE_WIDTH: Em = Em(5.6);
const PHONE_LEASE_WIDTH: Em = Em(2.6);

/// The lines that a card has room for.
pub(super) struct KeyLines {
    pub count: usize,
    /// The height of a band, and the distance to the next one.
    pub height: i32,
    pitch: i32,
    theme: Theme,
}

impl KeyLines {
    pub fn new(sizes: &Sizes, rows: &Rows) -> KeyLines {
        let smallest = sizes.small.with_type_size(0);
        let room = (sizes.card_height - smallest.gap).max(sizes.tile);
        let count =
            rows.keys.len().min((room / (smallest.line_height + smallest.gap)).max(1) as usize);
        let pitch = (room / count.max(1) as i32).min(sizes.tile + smallest.gap);
        let theme = match count {
            0 | 1 if rows.omitted.revisions => sizes.large,
            _ if pitch > sizes.small.button_height => sizes.small,
            _ => smallest,
        };
        KeyLines { count, height: (pitch - smallest.stroke).min(sizes.tile), pitch, theme }
    }

    /// Returns a store's keys that have a line, in their order.
    pub fn of<'a>(&self, row: &'a Row) -> Vec<&'a History> {
        let mut histories = Vec::from_iter(
            row.store.iter().flat_map(|store| store.histories.iter().take(self.count)),
        );
        histories.order_by_key(|history| &history.key);
        histories
    }

    /// Returns the band of a line, counted from the top.
    pub fn band(&self, card: Rect, position: usize) -> Rect {
        card.with_height(self.pitch * self.count as i32)
            .row(position, self.count)
            .with_height(self.height)
    }
}

/// Returns false if the only key is named in the heading.
pub(super) fn names_keys(sizes: &Sizes, rows: &Rows) -> bool {
    rows.keys.len() > 1 || !rows.omitted.revisions && !sizes.is_phone
}

/// Returns what the keys' names leave of a store.
pub(super) fn history_frame(painter: &Painter, sizes: &Sizes, rows: &Rows) -> Rect {
    let (KeyLines { count, theme, .. }, mut frame) = (KeyLines::new(sizes, rows), sizes.store);
    if names_keys(sizes, rows) && count > 0 {
        let room = frame.width() / 3;
        let width = |key| theme.width(&theme.fit(painter.key_wordings(key).map(Text::bold), room));
        frame.take_left(rows.keys[..count].iter().map(width).max().unwrap_or(0) + theme.padding);
    }
    frame
}

/// Returns the width of each revision's column, and last that of the room after them.
pub(super) fn widths(painter: &Painter, sizes: &Sizes, rows: &Rows) -> Vec<i32> {
    if rows.omitted.revisions {
        return Vec::new();
    }
    let lines = KeyLines::new(sizes, rows);
    let (theme, least) =
        (&lines.theme, lines.height + if sizes.is_phone { 0 } else { lines.height / 5 });
    let mut widths = Vec::from_iter(rows.revisions.iter().map(|column| match column.is_fold() {
        true if sizes.is_phone => theme.line_height,
        true => Numbers::width(painter, column),
        false => Numbers::width(painter, column).max(least),
    }));
    widths.resize(rows.revision_count.max(widths.len()), least);

    // the word for an old value has its room before it's needed, so that no column moves
    let mut after = if sizes.is_phone { 0 } else { theme.width(&old(painter)) + theme.gap };
    for history in rows.rows.iter().flat_map(|row| lines.of(row)) {
        KeyLine::widen(&painter.with_theme(*theme), history, lines.height, &mut widths);
        if history.lease.is_some() {
            after = after.max(lease_width(theme, sizes));
        }
    }
    widths.push(theme.margin + after);
    widths
}

fn lease_width(theme: &Theme, sizes: &Sizes) -> i32 {
    theme.px(if sizes.is_phone { PHONE_LEASE_WIDTH } else { LEASE_WIDTH })
}

fn old(painter: &Painter) -> Text {
    Text::words(painter.words.rows.old).bold().tone(Tone::Alarm)
}

impl Drawing<'_> {
    /// Counts the keys that have no line at the end of a heading, once for all members. A lesson that lists its keys needs no count.
    pub(super) fn other_keys(&self, heading: Rect) -> Option<Element> {
        let lines = KeyLines::new(&self.sizes, self.rows);
        let count = |row: &Row| {
            let drawn = lines.of(row).iter().filter(|it| it.modified > 0).count();
            Some((row.store.as_ref().ok()?.count.saturating_sub(drawn), row.member.id))
        };
        let (count, member) = self.rows.rows.iter().filter_map(count).max()?;
        let text = self
            .theme
            .fit([Text::note(self.painter.words.rows.other_keys(count))], heading.width());
        let label = self.theme.label(ElementKind::MoreKeys.of(member), &text, heading, Anchor::End);
        (count > 0 && self.source.figure.cast.keys.is_none()).then_some(label)
    }

    pub(super) fn store(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let (rows, member, scale) = (self.rows, frames.member, self.revisions);
        let lines = KeyLines::new(&self.sizes, rows);
        let (painter, theme) = (&self.painter.with_theme(lines.theme), &lines.theme);
        let card = frames.card.with_x_of(self.sizes.store);

        let store = match &row.store {
            Ok(store) => store,
            Err(blank) => {
                let text = self.theme.fit([Text::note(painter.why_blank(*blank))], card.width());
                let id = ElementKind::Blank(Axis::Revision).of(member);
                return scene.add(self.theme.label(id, &text, card, Anchor::Start));
            }
        };
        if rows.reveal.as_ref().is_some_and(|it| it.is_unread(member, Facet::KeyIndex)) {
            return;
        }
        if !rows.omitted.revisions {
            let frame = card.with_height(card.height() - theme.gap);
            Wall { member, compacted: store.compacted, scale, is_shaded: true }
                .draw(painter, scene, frame);
        }

        for (position, history) in lines.of(row).into_iter().enumerate() {
            let (key, band) = (&history.key, lines.band(card, position));
            if names_keys(&self.sizes, rows) {
                let frame = Rect { right: scale.left - theme.padding, ..band };
                let name = theme.fit(painter.key_wordings(key).map(Text::bold), frame.width());
                scene.add(painter.key_name(Some(member), key, &name, frame, Anchor::End));
            }

            let mut rest = scale.span(band);
            if rows.omitted.revisions {
                rest.left = self.present_value(painter, scene, member, history, rest);
            } else {
                let newest =
                    store.pieces.last().map_or(scale.left, |piece| scale.piece(*piece, band).right);
                let end_x = (newest + theme.margin).min(scale.right);
                let origin = origin_of_revision(row, history.modified);
                let lit = Vec::from_iter(rows.lit(member, key));
                KeyLine {
                    member,
                    history,
                    scale,
                    marks: Marks::Values,
                    end_x,
                    lit,
                    removed: &[],
                    origin,
                }
                .draw(painter, scene, band);
                rest.left = end_x;
            }
            self.after_value(scene, row, history, rest);
        }
    }

    /// Writes a key's value at the start of a line, with its word beside its face. Returns where it ends.
    fn present_value(
        &self,
        painter: &Painter,
        scene: &mut Scene,
        member: engine::base::MachineId,
        history: &History,
        line: Rect,
    ) -> i32 {
        let (theme, key) = (&painter.theme, &history.key);
        let id = ElementKind::Value(key.clone()).of(member);
        let Some(value) = &history.value else {
            let tone = if history.is_old { Tone::Alarm } else { Tone::Muted };
            let note = theme.fit([Text::words(painter.words.rows.no_key).tone(tone)], line.width());
            scene.add(theme.label(id, &note, line, Anchor::Start).beat(Beat::Store));
            return line.right;
        };

        let stale = if history.is_old { self.theme.width(&old(painter)) + theme.gap } else { 0 };
        let lease = if history.lease.is_some() { lease_width(&self.theme, &self.sizes) } else { 0 };
        let room =
            (line.width() - stale - lease - theme.padding).max(line.height()).min(line.width());
        let side = (line.height() * 4 / 5).max(theme.line_height).min(room);
        let signs = painter.value_wordings(key, value).map(|it| it.bold().with_glyph_size(side));
        let with_word = painter
            .face(value)
            .map(|face| face.with_glyph_size(side) + Text::literal(label::value(value)).bold());
        let text = theme.fit(with_word.into_iter().chain(signs), room);

        let label = theme.label(id, &text, line, Anchor::Start);
        let right = label.rect.right;
        scene.add(label.aliases(Label::of_put(key, Some(value)).aliases()).beat(Beat::Store));
        right
    }

    /// Says that a value is old, and draws its lease in the room that this leaves.
    fn after_value(&self, scene: &mut Scene, row: &Row, history: &History, mut line: Rect) {
        let (theme, member, key) =
            (self.theme.with_type_size(self.theme.type_size - 1), row.member.id, &history.key);
        line.take_left(theme.gap.min(line.width()));
        if history.is_old && !history.changes.is_empty()
            || history.is_old && history.value.is_some()
        {
            let text = theme.fit([old(&self.painter)], line.width());
            let label =
                theme.label(ElementKind::Stale(key.clone()).of(member), &text, line, Anchor::Start);
            line.left = label.rect.right + theme.gap;
            scene.add(label.beat(Beat::Store));
        }
        if let Some(lease) = history.lease.as_ref().filter(|_| line.width() >= theme.button_height)
        {
            let gauge = LeaseGauge { member, lease, key: Some(key), timekeeper: None };
            gauge.draw(&self.painter.with_theme(theme.with_type_size(0)), scene, line);
        }
    }
}
