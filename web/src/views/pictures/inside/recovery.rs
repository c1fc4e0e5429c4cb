//! What a crash takes and a restart brings back, in a plan without the log and the batch. The newest
//! changes then stand in the place of the key index.

use super::Drawing;
use figures::{
    read::{
        log::Entry,
        staging::{CardId, Link},
    },
    scene::{
        Anchor, Beat, CubicBezier, Element, ElementKind, Hue, Inner, Layer, Rect, Scene, Shape,
        Style, Text, Tone,
    },
};

impl Drawing<'_> {
    /// Returns true if the key index's card has the newest changes instead, because no batch does.
    pub(super) fn has_newest_changes(&self) -> bool {
        self.hints.omitted.card(CardId::Batch)
    }

    /// Draws the changes that wait for the database. Until a restart has brought back one that a
    /// crash has taken, an outline keeps its place.
    pub(super) fn newest_changes(&self, scene: &mut Scene, body: Rect) {
        let Some(entry) = self.lost_entry() else { return self.batch(scene, body) };
        let (theme, text) = (&self.theme, &self.painter.words.inside);
        let id = |layer| {
            ElementKind::Detail { layer, name: "loss".into(), nth: 0 }.of(self.inside.member)
        };

        let line = body.with_height(body.height().min(theme.tile_height));
        let scale = self.row_scale(line);
        let next = scale.column(scale.columns.len(), line);
        let place = scale.around(self.rows.outlook.revisions.last, line).unwrap_or(next);
        let (rect, shape) = (self.painter.in_column(place), Shape::Box(theme.radius));
        scene.add(Element::new(id(Layer::Ways), rect, shape, Style::Dashed).hue(Hue::Alarm));

        let frame =
            Rect { left: self.layout.margin.right, right: place.left - theme.padding, ..line };
        let name = self.painter.label_word(&entry.label, frame.width() / 2).bold();
        let note = (name + Text::words(text.lost_here)).tone(Tone::Alarm);
        let note = theme.fit([note], frame.width());
        scene.add(theme.label(id(Layer::Elements), &note, frame, Anchor::End));
    }

    /// Returns the entry whose change a crash has taken from memory, until a restart applies it.
    fn lost_entry(&self) -> Option<&Entry> {
        let mut entries = self.row.log.iter().flat_map(|log| &log.cells).flat_map(|it| &it.entry);
        // only the newest write is sure to have the newest revision
        let newest = entries.rfind(|it| it.label.key.is_some())?;
        let is_back = self.rows.read_back(self.inside.member).is_some();
        (Some(newest.index) == self.rows.outlook.reapplied && !is_back).then_some(newest)
    }

    /// Draws the way from the WAL into memory, once a restart has applied an entry again.
    pub(super) fn recovery_arrow(&self, scene: &mut Scene) {
        let Some((index, card)) =
            self.rows.read_back(self.inside.member).zip(self.layout.card(CardId::Keys))
        else {
            return;
        };
        let record = scene.elements.iter().find(|it| {
            matches!(it.id.kind, ElementKind::Inner(Inner::Record { index: own, .. }) if own == index)
        });
        let row = self.id(Inner::Row(self.rows.outlook.revisions.last));
        let row = scene.find(&row).filter(|row| card.whole.intersects(row.rect));
        let Some((record, row)) = record.zip(row) else { return };
        let row_rect = row.rect;
        let (from, to) = (record.rect.center_top(), row.rect.center_bottom());

        let route = Shape::Arrow(CubicBezier::vertical(from, to));
        let id = self.id(Inner::Link(Link::Replay));
        let arrow = Element::new(id, Rect::default(), route, Style::Line);
        scene.add(arrow.hue(Hue::You).beat(Beat::Apply));

        let theme = &self.theme;
        let left = self.layout.margin.right;
        let frame = Rect { left, right: row_rect.left - theme.margin, ..row_rect };
        let name = Text::words(self.painter.words.inside.read_back).bold().tone(Tone::Hue);
        let name = theme.fit([name], frame.width());
        let name = theme.label(self.id(Inner::LinkName(Link::Replay)), &name, frame, Anchor::End);
        scene.add(name.hue(Hue::You).beat(Beat::Apply));
    }
}
