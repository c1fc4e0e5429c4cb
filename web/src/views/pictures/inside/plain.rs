//! A member with cards left out: headings say what memory and disk are, the newest changes stand
//! in for the key index and the batch, and an arrow shows what a restart has brought back.
//!
//! ```text
//! Memory      [ Newest changes   dog ]
//! ────────────────────────────────▲──────────────
//! Disk   [ WAL  … cat dog ]   [ Database  cat ]
//! ```

use super::{Drawing, layout::Heights};
use crate::views::pictures::parts::member::state_word;
use model::{
    present::pictures::{
        parts::staging::{CardId, Link},
        rows::log::Entry,
    },
    scene::{
        Anchor, Beat, CubicBezier, Element, ElementKind, Hue, Inner, Layer, Rect, Scene, Shape,
        Style, Text, Theme, Tone,
    },
};

pub(super) fn heights(theme: &Theme, card_id: CardId) -> Heights {
    let compact = theme.tile_height + theme.padding;
    // a card on the disk says when it's written
    let usual = if card_id.is_on_disk() { compact + theme.chip_pitch() } else { compact };
    Heights { compact, usual }
}

impl Drawing<'_> {
    pub(super) fn is_plain(&self) -> bool {
        self.hints.omitted.any_card()
    }

    /// Returns true if the key index's card has the newest changes instead, because no batch does.
    pub(super) fn has_newest_changes(&self) -> bool {
        self.hints.omitted.card(CardId::Batch)
    }

    /// Names the memory and the disk, and draws the member in the corner.
    pub(super) fn headings(&self, scene: &mut Scene) {
        let (theme, words, view) = (&self.theme, self.painter.words, &self.row.member);
        let line = |mut section: Rect| section.take_top(theme.tile_height).shrink_x(theme.margin);
        let mut top = line(self.layout.memory);
        let circle = top.take_right(theme.tile_height - theme.padding);
        self.painter.member(scene, self.row, circle.with_height(circle.width()));
        top.take_right(theme.padding);
        if view.is_down() || self.rows.has_roles() {
            let tone = if view.is_down() { Tone::Alarm } else { Tone::Muted };
            let role = Text::words(state_word(words, view)).tone(tone);
            top.right -= theme.width(&role);
            scene.add(theme.label(
                ElementKind::Role.of(view.id),
                &role,
                Rect { left: top.right, ..top },
                Anchor::Start,
            ));
        }

        let text = &words.inside;
        let lines = [
            (Inner::MemoryName, text.memory_title, text.memory_note, top),
            (Inner::DiskName, text.disk_title, text.disk_note, line(self.layout.disk)),
        ];
        for (inner, name, note, line) in lines {
            let name = Text::words(name).bold();
            let heading = theme.fit([name.clone() + Text::note(note), name], line.width());
            scene.add(theme.label(self.id(inner), &heading, line, Anchor::Start));
        }
    }

    /// Says below a card's tiles when it's written.
    pub(super) fn when_written(&self, scene: &mut Scene, card_id: CardId, line: Rect) {
        let text = &self.painter.words.inside;
        let note = if card_id == CardId::Wal { text.wal_written } else { text.database_written };
        let note = self.theme.fit([Text::note(note)], line.width());
        scene.add(self.theme.label(self.id(Inner::Hint(card_id)), &note, line, Anchor::Start));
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
        let scale = self.revision_scale(line);
        let next = scale.column(scale.columns.len(), line);
        let place = scale.around(self.rows.outlook.revisions.last, line).unwrap_or(next);
        let (rect, shape) = (self.painter.in_column(place), Shape::Box(theme.radius));
        scene.add(Element::new(id(Layer::Ways), rect, shape, Style::Dashed).hue(Hue::Alarm));

        let frame = Rect { right: place.left - theme.padding, ..line };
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
        let card_id = if self.has_newest_changes() { CardId::Keys } else { CardId::Batch };
        let Some((index, card)) =
            self.rows.read_back(self.inside.member).zip(self.layout.card(card_id))
        else {
            return;
        };
        let record = scene.elements.iter().find(|it| {
            matches!(it.id.kind, ElementKind::Inner(Inner::Record { index: own, .. }) if own == index)
        });
        let row = self.id(Inner::Row(self.rows.outlook.revisions.last));
        let row = scene.find(&row).filter(|row| card.whole.intersects(row.rect));
        let Some((record, row)) = record.zip(row) else { return };
        let (from, to) = (record.rect.center_top(), row.rect.center_bottom());

        let route = Shape::Arrow(CubicBezier::vertical(from, to));
        let id = self.id(Inner::Link(Link::Replay));
        let arrow = Element::new(id, Rect::default(), route, Style::Line);
        scene.add(arrow.hue(Hue::You).beat(Beat::Apply));

        let (theme, memory) = (&self.theme, self.layout.memory);
        let right = from.x.midpoint(to.x) - theme.margin;
        let top = memory.bottom - theme.chip_height;
        let frame = Rect::between(memory.left, right, top, theme.line_height);
        let name = Text::words(self.painter.words.inside.read_back).bold().tone(Tone::Hue);
        let name = theme.fit([name], frame.width());
        let name = theme.label(self.id(Inner::LinkName(Link::Replay)), &name, frame, Anchor::End);
        scene.add(name.hue(Hue::You).beat(Beat::Apply));
    }
}
