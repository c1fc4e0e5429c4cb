//! The card of the WAL: its records below their entries.

pub(super) mod closeup;
mod fields;
mod segments;
mod table;

use super::{Drawing, layout::Heights};
use engine::base::Index;
use figures::{
    read::{
        Blank,
        inside::wal::Wal,
        log::{Entry, Safety},
        staging::CardId,
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Gauge, Inner, Origin, Rect, Scene, Style, Text, Theme,
        Tone,
    },
    widgets::{Bar, EntryTile, Face},
};

pub(super) fn heights(theme: &Theme, shows_segments: bool) -> Heights {
    let (line, tile) = (theme.chip_pitch(), theme.tile_height);
    if shows_segments {
        let frame = segments::segment_frame_height(theme);
        return Heights { compact: frame + theme.line_height, usual: frame + tile + line };
    }
    Heights { compact: line, usual: line + tile }
}

impl Drawing<'_> {
    pub(super) fn wal_facts(&self) -> Result<Vec<String>, Blank> {
        let (words, text) = (self.painter.words, &self.painter.words.inside);
        let wal = self.inside.wal.as_ref().map_err(|blank| *blank)?;
        let syncing = (wal.written > wal.synced).then(|| text.syncing(wal.written));
        let slow = self.row.has_slow_disk.then(|| words.rows.slow_disk.into());
        let snapshot = self.inside.snapshot.map(|it| text.snapshot_at(it));
        let end = if self.shows_saved_index() {
            text.up_to_index(wal.synced)
        } else {
            text.up_to(wal.synced)
        };
        Ok([syncing, Some(end), slow, snapshot].into_iter().flatten().collect())
    }

    pub(super) fn wal(&self, scene: &mut Scene, body: Rect) {
        let Ok(wal) = &self.inside.wal else { return };
        if self.layout.needs.shows_segments {
            return self.segments(scene, wal, body);
        }

        let (line, footer) = self.tiles_and_footer(body);
        let scale = self.index_scale(body);
        for (piece, entry) in &wal.records {
            let rect = self.painter.in_column(scale.piece(*piece, line));
            scene.add(match entry {
                Some(entry) => self.record(wal, entry, rect),
                None => self.records(wal, piece.from as Index, piece.to as Index, rect),
            });
        }
        let used = wal.records.last().map_or(0, |(piece, _)| piece.column + 1);
        self.vacant_columns(scene, CardId::Wal, scale, used, line);

        let (Some(mut footer), Some(newest)) = (footer, wal.segments.last()) else { return };
        if self.cues.wal.shows_snapshot {
            return self.snapshot(scene, footer);
        }
        let is_subject = self.layout.subjects.contains(&CardId::Wal);
        if self.cues.has_one_subject && !is_subject || self.hints.omitted.any_card() {
            return;
        }
        let text = &self.painter.words.inside;
        let name = Text::note(format!(
            "{} · {}",
            text.segment(newest.seq),
            text.filled(wal.percent_full(newest))
        ));
        let name = self.theme.fit([name], footer.width());
        let label =
            self.theme.label(self.id(Inner::Segment(newest.seq)), &name, footer, Anchor::Start);
        footer.left = label.rect.right + self.theme.padding;
        scene.add(label.aliases([newest.file_name()]));
        Bar::of_gauge(
            self.inside.member,
            Gauge::Segment(newest.seq),
            newest.bytes,
            wal.segment_bytes,
        )
        .draw(&self.painter, scene, footer);
    }

    /// Divides a body into a line of tiles, and a line of text if that fits too.
    pub(super) fn tiles_and_footer(&self, body: Rect) -> (Rect, Option<Rect>) {
        let (tile, footer) = (self.theme.tile_height, self.theme.chip_pitch());
        if body.height() < tile + footer {
            return (body.with_height(body.height().min(tile)), None);
        }
        let mut block = body.with_height(tile + footer);
        (block.take_top(tile), Some(block.take_bottom(self.theme.chip_height)))
    }

    fn record(&self, wal: &Wal, entry: &Entry, rect: Rect) -> Element {
        let Entry { index, term, .. } = *entry;
        // without the log beside it, a record doesn't say how far its entry has come
        let is_committed = self.hints.omitted.card(CardId::Log)
            || self.row.log.as_ref().is_ok_and(|log| index <= log.committed);
        let safety = if index > wal.synced {
            Safety::NotOnDisk
        } else if is_committed {
            Safety::Committed
        } else {
            Safety::Stored
        };
        // a leader sends and writes at once, but a follower has to get the entry first
        let is_leader = self.row.member.lead.machine == Some(self.inside.member);
        let is_followed =
            entry.is_followed || self.rows.read_back(self.inside.member) == Some(index);
        let entry = &Entry { is_followed, ..entry.clone() };
        let names_key = self.painter.holds_two_lines(rect) && self.names_keys();
        let tile =
            EntryTile::new(entry, safety, if names_key { Face::KeyAndValue } else { Face::Value });
        let mut lines = tile.lines(&self.painter, rect);
        if self.shows_saved_index() {
            let (number, width) = (Text::literal(index).bold(), rect.width() - self.theme.gap);
            if lines.len() == 1 && self.painter.holds_two_lines(rect) {
                lines.insert(0, Text::default());
            }
            lines[0] = self.theme.fit([number.clone() + lines[0].clone(), number], width);
        }
        let id = self.id(Inner::Record { index, term });
        let record = tile.with_lines(&self.painter, id, lines, rect);
        record
            .origin(Origin::Copy(ElementKind::Entry { index, term }.of(self.inside.member)))
            .beat(if is_leader { Beat::Send } else { Beat::Replace })
    }

    fn records(&self, wal: &Wal, from: Index, to: Index, rect: Rect) -> Element {
        let (style, classes) = if to > wal.synced {
            (Style::Dashed, "entry unsaved")
        } else {
            (Style::Folded, "entry")
        };
        let text = if self.rows.omitted.indexes || self.rows.is_internal(from) && from == to {
            self.theme.fit([Text::literal("…")], rect.width())
        } else {
            self.painter.range(from as i64, to as i64, rect.width())
        };
        let id = self.id(Inner::Records { from });
        self.theme.tile(id, &[text.tone(Tone::Muted)], style, rect).classes(classes)
    }
}
