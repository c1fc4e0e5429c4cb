//! The batch and the database of an opened row. A revision's row waits in the batch, and sinks into the file in its own column.

use super::{Map, hue};
use crate::views::rows::{
    log::{fitted, lines},
    store::origin,
};
use engine::lab::insight::story::Kind;
use model::{
    present::{
        member::{Label, staging::Zone},
        rows::inside::backend::{Backend, Tile},
    },
    scene::{Beat, Font, Gauge, Hue, Inner, Origin, Rect, Scene, Shape, Style, Thing, Tone},
    text::measure::{count, head},
};

impl Map<'_> {
    pub(super) fn backend(&self, scene: &mut Scene) -> Option<()> {
        let backend = self.inside.backend.as_ref().ok()?;
        let ruler = self.all.geometry.store?;
        let parts = [
            (Zone::Batch, &backend.batch, backend.leases_in_batch),
            (Zone::Database, &backend.file, backend.leases_in_file),
        ];
        for (zone, tiles, leases) in parts {
            let Some(room) = self.floor.room(zone) else { continue };
            let height = (room.height() - 4).min(48);
            for tile in tiles {
                scene.add(self.tile(
                    zone,
                    tile,
                    ruler.piece(tile.piece).inset(2).rect(room.y(), height),
                ));
            }
            if leases > 0 {
                scene.add(self.lease_rows(
                    zone,
                    leases,
                    Rect::between(room.left + 2, ruler.span.left, room.y(), height),
                ));
            }
        }
        self.pages(scene, backend, self.floor.room(Zone::Pages)?);
        Some(())
    }

    fn tile(&self, zone: Zone, tile: &Tile, rect: Rect) -> Thing {
        let piece = tile.piece;
        let inner =
            if piece.is_folded { Inner::Rows { from: piece.from } } else { Inner::Row(piece.to) };
        let is_reached = self
            .script
            .is_none_or(|it| it.has_reached(Zone::Batch) || it.has_reached(Zone::Database));
        let is_read_elsewhere = self
            .all
            .rows
            .request
            .as_ref()
            .is_some_and(|it| it.read.is_some() && it.member != self.inside.member);
        let is_followed = !piece.is_folded
            && !is_read_elsewhere
            && is_reached
            && self.all.followed_revision() == Some(piece.to);
        let style = match tile.count {
            Some(0) => Style::Hollow,
            _ if zone == Zone::Batch => Style::Dashed,

            _ if is_followed => Style::Solid,
            _ => Style::Plain,
        };
        let tone = if style == Style::Solid { Tone::Inverse } else { Tone::Ink };
        let thing = self.thing(inner, rect, Shape::Box(3), style).hue(hue(is_followed));
        // a database from the leader comes before the key index that is built from it
        let beat = if self.is_at(Kind::Installed) { Beat::Send } else { Beat::Apply };
        let thing = thing.origin(origin(self.row, piece.to)).beat(beat).changes(Beat::Notify);
        match (&tile.rows[..], tile.count) {
            (_, Some(0)) => fitted(thing, self.words.map.gone, Font::Word),
            ([(_, Label { top, bottom: None, .. })], _) => {
                lines(thing, &Label::new("del", top), tone)
            }
            ([(_, label)], _) => lines(thing, label, tone),
            (rows, Some(count)) if rows.len() == count && 14 * count as i32 <= rect.height() => {
                let first = -7 * (count as i32 - 1);
                rows.iter().zip(0..).fold(thing, |thing, ((sub, label), at)| {
                    thing.caption(
                        first + 14 * at,
                        &head(&format!(".{sub} {}", label.top), rect.width()),
                        Font::Data,
                        tone,
                    )
                })
            }
            (_, rows) => {
                let text = rows.map_or("…".into(), |rows| count(rows as i64));
                let text =
                    if Font::Number.width(&text) <= rect.width() { text.as_str() } else { "" };
                thing.caption(0, text, Font::Number, tone)
            }
        }
    }

    /// Leases have rows too, but no revisions.
    fn lease_rows(&self, zone: Zone, count: usize, rect: Rect) -> Thing {
        let followed = self.all.rows.focus.lease;
        let (style, source) = if zone == Zone::Batch {
            (Style::Dashed, Inner::Lease(followed.unwrap_or_default()))
        } else {
            (Style::Outlined, Inner::LeaseRows(Zone::Batch))
        };
        let rows = self
            .thing(Inner::LeaseRows(zone), rect, Shape::Box(3), style)
            .hue(hue(followed.is_some()));
        let rows = rows.origin(Origin::Copy(source.of(self.inside.member))).beat(Beat::Store);
        lines(rows, &Label::new("lease", format!("×{count}")), Tone::Ink)
    }

    fn pages(&self, scene: &mut Scene, backend: &Backend, room: Rect) {
        let all = backend.used_pages + backend.free_pages;
        let size = (room.height() - 6).min(34);
        let pitch =
            (i64::from(room.width() - 10) / all.max(1) as i64).min(i64::from(size) + 4) as i32;
        if pitch < 10 {
            let bar = Rect::between(room.left + 6, room.right - 6, room.y(), 8);
            return self.gauge(scene, Gauge::Pages, bar, backend.used_pages, all);
        }
        for page in 0..all {
            let left = room.left + 6 + pitch * page as i32;
            let rect = Rect::between(left, left + pitch - 4, room.y(), size);
            let thing = |style| self.thing(Inner::Page(page), rect, Shape::Box(2), style);
            scene.add(if page < backend.used_pages {
                thing(Style::Plain)
            } else {
                let free = if self.is_at(Kind::Pages) {
                    thing(Style::Dashed).hue(Hue::You)
                } else {
                    thing(Style::Hollow)
                };
                fitted(free, self.words.map.free, Font::Word).changes(Beat::Notify)
            });
        }
    }
}
