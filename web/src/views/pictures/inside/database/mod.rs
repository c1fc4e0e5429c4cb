//! The cards of the batch and the database. A revision's row waits in the batch, and sinks into the
//! file in its own column.

pub(super) mod closeup;
mod file;
mod quota;
mod table;

use super::{
    Drawing,
    layout::{Heights, rows_frame},
};
use figures::{
    read::{
        Blank,
        inside::backend::{Backend, Tile},
        staging::CardId,
    },
    scene::{
        Anchor, Beat, Element, Gauge, Hue, Inner, Origin, Rect, Scale, Scene, Style, Text, Theme,
        Tone,
    },
    text::measure::count,
    widgets::{Bar, DatabaseRow, blue_if, origin_of_revision},
};

pub(super) fn batch_heights(theme: &Theme) -> Heights {
    Heights { compact: theme.chip_pitch(), usual: theme.tile_height }
}

pub(super) fn heights(theme: &Theme) -> Heights {
    let compact = theme.tile_height;
    Heights { compact, usual: compact + theme.chip_pitch() }
}

impl Drawing<'_> {
    pub(super) fn batch_facts(&self) -> Result<Vec<String>, Blank> {
        let text = &self.painter.words.inside;
        let backend = self.inside.backend.as_ref().map_err(|blank| *blank)?;
        Ok(match backend.batch.iter().map(|tile| tile.count).sum::<Option<usize>>() {
            Some(0) if backend.leases_in_batch == 0 => vec![text.no_rows.into()],
            Some(rows) => vec![text.rows(rows + backend.leases_in_batch), text.readable.into()],
            None => vec![text.many_rows.into(), text.readable.into()],
        })
    }

    pub(super) fn database_facts(&self) -> Result<Vec<String>, Blank> {
        let backend = self.inside.backend.as_ref().map_err(|blank| *blank)?;
        Ok(vec![self.painter.words.inside.up_to(backend.index)])
    }

    pub(super) fn batch(&self, scene: &mut Scene, body: Rect) {
        let Ok(backend) = &self.inside.backend else { return };
        let line = body.with_height(body.height().min(self.theme.tile_height));
        for tile in &backend.batch {
            scene.add(self.tile(CardId::Batch, tile, line));
        }

        if backend.batch.is_empty() && backend.leases_in_batch > 0 {
            scene.add(self.lease_rows(CardId::Batch, backend.leases_in_batch, line));
        } else if backend.batch.is_empty() {
            self.purpose(scene, CardId::Batch, body);
        }
    }

    pub(super) fn database(&self, scene: &mut Scene, body: Rect) {
        let theme = &self.theme;
        let Ok(backend) = &self.inside.backend else { return };
        let (line, footer) = self.tiles_and_footer(body);
        for tile in &backend.file {
            scene.add(self.tile(CardId::Database, tile, line));
        }
        if self.has_newest_changes() {
            return self.unsaved_rows(scene, backend, line);
        }
        self.line_name(
            scene,
            Inner::RowsName,
            self.painter.words.inside.row_name,
            self.row_scale(body),
            line,
        );
        let used = backend.file.last().map_or(0, |tile| tile.piece.column + 1);
        self.vacant_columns(scene, CardId::Database, self.row_scale(body), used, line);

        let Some(mut footer) = footer else { return };
        if backend.leases_in_file > 0 && self.rows.focus.lease.is_some() {
            let rows = self.lease_rows(CardId::Database, backend.leases_in_file, footer);
            footer.right = rows.rect.left - theme.padding;
            scene.add(rows);
        }
        if backend.file.is_empty() {
            self.purpose(scene, CardId::Database, footer);
        } else if self.cues.database.shows_pages {
            self.pages(scene, backend, footer);
        }
    }

    /// Without the batch, the database keeps a place for the rows that wait there.
    fn unsaved_rows(&self, scene: &mut Scene, backend: &Backend, line: Rect) {
        for tile in &backend.batch {
            let rect = self.painter.in_column(self.row_scale(line).piece(tile.piece, line));
            let mut words = Vec::from_iter(
                self.painter.words.inside.not_saved.iter().map(|it| Text::note(*it)),
            );
            if words.iter().any(|line| self.hints.theme.width(line) > rect.width()) {
                words.clear();
            }
            let id = self.id(Inner::Vacant(CardId::Database, tile.piece.column));
            scene.add(self.hints.theme.tile(id, &words, Style::Hollow, rect));
        }
    }

    pub(super) fn row_scale(&self, body: Rect) -> Scale<'_> {
        self.revisions_in(rows_frame(self.hints, &self.theme, body))
    }

    /// Returns false if a tile only needs its value, so that a face can fill it.
    pub(super) fn names_keys(&self) -> bool {
        !self.layout.needs.is_bare || self.rows.keys.len() > 1
    }

    fn tile(&self, card_id: CardId, tile: &Tile, line: Rect) -> Element {
        let piece = tile.piece;
        let rect = self.painter.in_column(self.row_scale(line).piece(piece, line));

        let is_followed = self.cues.database.lights_your_row
            && !piece.is_folded
            && self.rows.followed_revision_at(self.inside.member) == Some(piece.to);

        let inner =
            if piece.is_folded { Inner::Rows { from: piece.from } } else { Inner::Row(piece.to) };
        let (id, lines) = (self.id(inner), self.tile_lines(tile, rect));
        let hue = if tile.is_doomed { Hue::Alarm } else { blue_if(is_followed) };
        let element = match tile.count {
            Some(0) => self.theme.tile(id, &lines, Style::Hollow, rect),
            _ => DatabaseRow { is_saved: card_id != CardId::Batch, hue }.element(
                &self.painter,
                id,
                lines,
                rect,
            ),
        };
        let element = element.aliases(tile.rows.iter().flat_map(|(_, label)| label.aliases()));
        // a database from the leader comes before the key index that is built from it
        let beat = if self.cues.database.is_from_leader { Beat::Send } else { Beat::Apply };
        element.origin(origin_of_revision(self.row, piece.to)).beat(beat).changes(Beat::Notify)
    }

    /// Returns a row's revision, its key and its value. With less room, the key goes first.
    fn tile_lines(&self, tile: &Tile, rect: Rect) -> Vec<Text> {
        let (painter, theme, text) = (&self.painter, &self.theme, &self.painter.words.inside);
        let width = rect.width() - theme.gap;
        let room = (rect.height() / theme.line_height).max(1) as usize;
        let range = painter.range(tile.piece.from, tile.piece.to, width);
        let revision = theme
            .fit(
                [
                    Text::literal("revision") + range.clone(),
                    Text::literal("rev") + range.clone(),
                    range,
                ],
                width,
            )
            .tone(Tone::Muted);

        let mut lines = match (&tile.rows[..], tile.count) {
            (_, Some(0)) => vec![revision, theme.fit([Text::note(text.gone)], width)],
            ([(_, label)], _) if !self.names_keys() => {
                vec![
                    painter.label_word(label, width).with_glyph_size(rect.height() - theme.padding),
                ]
            }
            ([(_, label)], _) if self.rows.omitted.revisions => {
                painter.label_lines(label, width).into()
            }
            ([(_, label)], _) => {
                let [key, action] = painter.label_lines(label, i32::MAX);
                vec![
                    revision,
                    theme.fit(
                        [
                            key + action,
                            painter.label_word(label, width).bold(),
                            painter.label_word(label, width),
                        ],
                        width,
                    ),
                ]
            }
            // the rows of a transaction differ in their sub revisions
            (rows, Some(count)) if rows.len() == count && count <= room => {
                let lines = rows.iter().map(|(sub, label)| {
                    let number =
                        Text::literal(format!("{}.{sub}", tile.piece.to)).tone(Tone::Muted);
                    let keys = label.key.iter().flat_map(|key| painter.key_wordings(key));
                    theme.fit(keys.map(|key| number.clone() + key).chain([number.clone()]), width)
                });
                lines.collect()
            }
            (_, Some(rows)) => vec![
                revision,
                theme.fit([Text::words(text.rows(rows)), Text::literal(count(rows as i64))], width),
            ],
            (_, None) => {
                vec![revision, theme.fit([Text::words(text.many_rows), Text::literal("…")], width)]
            }
        };
        lines.split_off(lines.len().saturating_sub(room))
    }

    /// Leases have rows too, but no revisions.
    fn lease_rows(&self, card_id: CardId, count: usize, line: Rect) -> Element {
        let followed = self.rows.focus.lease;
        let (style, source) = if card_id == CardId::Batch {
            (Style::Dashed, Inner::Lease(followed.unwrap_or_default()))
        } else {
            (Style::Band, Inner::LeaseRows(CardId::Batch))
        };
        let text = Text::literal(format!("lease ×{count}"));
        let rows =
            self.theme.chip(self.id(Inner::LeaseRows(card_id)), text, style, line, Anchor::End);
        rows.hue(blue_if(followed.is_some()))
            .origin(Origin::Copy(self.id(source)))
            .beat(Beat::Store)
    }

    fn pages(&self, scene: &mut Scene, backend: &Backend, mut line: Rect) {
        let theme = &self.theme;
        let Backend { used_pages, free_pages, .. } = *backend;
        let text = theme.fit(
            [Text::note(self.painter.words.inside.pages_used(used_pages, free_pages))],
            line.width(),
        );
        if text.is_empty() {
            return;
        }
        scene.add(
            theme.label(self.id(Inner::Pages), &text, line, Anchor::Start).changes(Beat::Notify),
        );
        line.take_left(theme.width(&text) + theme.padding);
        Bar::of_gauge(self.inside.member, Gauge::Pages, used_pages, used_pages + free_pages).draw(
            &self.painter,
            scene,
            line,
        );
    }
}
