//! A member with cards left out: headings say what memory and disk are, the store stands in for the
//! key index and the batch, and arrows show what a restart has brought back.
//!
//! ```text
//! Memory      [ Store   pet (● cat   ● dog > ]
//! ─────────────────────▲──────────────▲──────────
//! Disk   [ WAL  … cat dog ]   [ Database  cat ]
//! ```

use super::{Drawing, layout::Heights};
use crate::views::pictures::parts::{KeyLine, Values, member::state_word};
use model::{
    present::pictures::{
        parts::staging::{CardId, Link},
        rows::log::Entry,
    },
    scene::{
        Anchor, Beat, CubicBezier, Element, ElementKind, Hue, Inner, Layer, Point, Rect, Scene,
        Shape, Style, Text, Theme, Tone,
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

    /// Returns true if the key index is drawn with its values, because no batch has them.
    pub(super) fn has_store(&self) -> bool {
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

    /// Draws the first key as the rows do.
    pub(super) fn store(&self, scene: &mut Scene, body: Rect) {
        let Some((key, history)) = self.rows.keys.first().zip(self.row.first_history()) else {
            return;
        };
        let scale = self.revision_scale(body);
        let line = KeyLine {
            rows: self.rows,
            row: self.row,
            key,
            history,
            values: Values::All,
            scale,
            frame: body.with_height(self.theme.button_height),
            present_x: scale.right,
        };
        self.painter.key_line(scene, &line, &[Text::default()]);
        self.loss(scene, &line);
    }

    /// Marks the change that a crash has taken from the store. Until it's back, a ring keeps its place.
    fn loss(&self, scene: &mut Scene, line: &KeyLine) {
        let (theme, outlook) = (&self.theme, &self.rows.outlook);
        let mut entries = self.row.log.iter().flat_map(|log| &log.cells).flat_map(|it| &it.entry);
        // only the newest write is sure to have the newest revision
        let newest = entries.rfind(|it| it.label.key.is_some());
        let is_lost = |it: &&Entry| {
            Some(it.index) == outlook.reapplied && it.label.key.as_ref() == Some(line.key)
        };
        let Some(entry) = newest.filter(is_lost) else { return };
        let next = line.scale.column(line.scale.columns.len(), line.frame);
        let mut place = line.scale.around(outlook.revisions.last, line.frame).unwrap_or(next);
        place.right = line.scale.right;

        let text = &self.painter.words.inside;
        let id = |layer, nth| {
            ElementKind::Detail { layer, name: "loss".into(), nth }.of(self.inside.member)
        };
        let is_back = line.history.modified >= outlook.revisions.last;
        let (fate, tone) = if is_back {
            place = place.translate(Point { x: theme.gap, y: -place.height() });
            (text.is_back, Tone::Muted)
        } else {
            let ring = place.take_left(place.height()).expand(-theme.gap);
            let ring = Element::new(id(Layer::Ways, 0), ring, Shape::Round, Style::Dashed);
            scene.add(ring.hue(Hue::Alarm));
            (text.lost_here, Tone::Alarm)
        };
        let name = self.painter.label_word(&entry.label, place.width() / 2).bold();
        let note = theme.fit([(name + Text::words(fate)).tone(tone)], place.width());
        // as a new element, the good news waits for the value
        let note = theme.label(id(Layer::Elements, is_back.into()), &note, place, Anchor::Start);
        scene.add(note.beat(Beat::Store));
    }

    /// Draws where the store has got its keys from, once a restart has.
    pub(super) fn recovery_arrows(&self, scene: &mut Scene) {
        let card = |card_id| self.layout.card(card_id).map(|it| it.whole);
        let (Some(index), Some(store), false) =
            (self.rows.outlook.reapplied, card(CardId::Keys), self.is_gone(CardId::Keys))
        else {
            return;
        };
        let text = &self.painter.words.inside;

        if let Some(database) = card(CardId::Database) {
            let x = database.left.midpoint(store.right.min(database.right));
            let ends = [database.top, store.bottom].map(|y| Point { x, y });
            self.recovery_arrow(scene, Link::Flush, ends, text.loaded_first);
        }

        let mut elements = scene.elements.iter();
        let record = elements.find(|it| matches!(it.id.kind, ElementKind::Inner(Inner::Record { index: own, .. }) if own == index));
        let change =
            scene.elements.iter().rfind(|it| matches!(it.id.kind, ElementKind::Change { .. }));
        if let (Some(record), Some(change), true) =
            (record, change, self.rows.read_back(self.inside.member).is_some())
        {
            let end =
                Point { x: change.rect.center_x(), y: change.rect.bottom + self.theme.margin };
            self.recovery_arrow(
                scene,
                Link::Replay,
                [record.rect.center_top(), end],
                text.read_back,
            );
        }
    }

    /// The arrow from the WAL is the one that the lesson is about.
    fn recovery_arrow(&self, scene: &mut Scene, link: Link, [from, to]: [Point; 2], name: &str) {
        let theme = &self.theme;
        let is_subject = link == Link::Replay;
        let (style, hue) =
            if is_subject { (Style::Line, Hue::You) } else { (Style::Thin, Hue::Grey) };
        let route = Shape::Arrow(CubicBezier::vertical(from, to));
        scene.add(
            Element::new(self.id(Inner::Link(link)), Rect::default(), route, style)
                .hue(hue)
                .beat(Beat::Apply),
        );

        let (memory, y) = (self.layout.memory, self.layout.memory.bottom - theme.chip_height);
        let (name, frame, anchor) = if is_subject {
            let right = from.x.midpoint(to.x) - theme.margin;
            (
                Text::words(name).bold().tone(Tone::Hue),
                Rect::between(memory.left, right, y, theme.line_height),
                Anchor::End,
            )
        } else {
            (
                Text::note(name),
                Rect::between(from.x + theme.padding, memory.right, y, theme.line_height),
                Anchor::Start,
            )
        };
        let name = theme.fit([name], frame.width());
        scene.add(
            theme
                .label(self.id(Inner::LinkName(link)), &name, frame, anchor)
                .hue(hue)
                .beat(Beat::Apply),
        );
    }
}
