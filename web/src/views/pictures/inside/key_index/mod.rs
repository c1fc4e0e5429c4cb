//! The card of the key index: each key's generations, with revisions and without values.

pub(super) mod closeup;
mod table;
mod tree;

use super::{Drawing, layout::Heights};
use engine::base::stable_sort::Order;
use figures::{
    read::{
        Blank,
        entry::label::Label,
        inside::cues::Limit,
        staging::CardId,
        store::{History, KEYS},
    },
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Hue, Inner, Rect, Scale, Scene, Shape, Style,
        Text, Theme, Tone,
    },
    widgets::{KeyLine, Marks, origin_of_revision},
};

/// A higher card has more.
const USUAL_KEY_LINES: i32 = 2;

pub(super) fn heights(theme: &Theme) -> Heights {
    let (axis, line) = (theme.axis_height(), theme.chip_pitch());
    Heights { compact: axis + line, usual: axis + USUAL_KEY_LINES * line + theme.line_height }
}

impl Drawing<'_> {
    pub(super) fn key_facts(&self, scene: &Scene) -> Result<Vec<String>, Blank> {
        let (words, text) = (self.painter.words, &self.painter.words.inside);
        let store = self.row.store.as_ref().map_err(|blank| *blank)?;
        let drawn =
            scene.elements.iter().filter(|it| matches!(it.id.kind, ElementKind::Key(_))).count();
        let folded = match store.count.saturating_sub(drawn) {
            0 => None,
            all if drawn == 0 => Some(words.rows.keys(all as u64)),
            more => Some(text.more_keys(more)),
        };
        let compacted = (store.compacted > 0).then(|| text.compacted_at(store.compacted));
        Ok([folded, compacted, Some(words.stage.revision(store.revision))]
            .into_iter()
            .flatten()
            .collect())
    }

    pub(super) fn key_index(&self, scene: &mut Scene, body: Rect) {
        let (painter, theme, rows) = (&self.painter, &self.theme, self.rows);
        let Ok(store) = &self.row.store else { return };
        let scale = self.revision_scale(body);
        let pitch = theme.chip_height + theme.padding;
        let keys = if self.cues.has_spare_room { KEYS } else { rows.keys.len().max(1) } as i32;
        let axis_height = theme.axis_height();
        let mut block = body.with_height(body.height().min(
            axis_height
                + keys * pitch
                + if self.cues.has_one_subject { 0 } else { theme.line_height },
        ));
        if rows.revisions.is_empty() {
            return self.empty_index(scene, body);
        }

        let above = Rect { top: block.top - theme.line_height, bottom: block.top, ..block };
        let axis = block.take_top(axis_height);
        self.revision_axis(scene, scale, axis);
        self.compacted(scene, scale, block);
        let mut histories =
            Vec::from_iter(store.histories.iter().filter(|it| !it.changes.is_empty()));
        histories.truncate((block.height() / theme.chip_pitch()) as usize);
        histories.order_by_key(|history| &history.key);
        let (pitch, mut lines) =
            ((block.height() / histories.len().max(1) as i32).min(theme.tile_height), block);
        for history in histories {
            self.key_line(
                scene,
                history,
                scale,
                lines.take_top(pitch).with_height(pitch - theme.gap),
            );
        }

        let Some(Limit::Read(limit) | Limit::Compaction(limit)) = self.cues.limit else { return };
        let right = scale.start_of(limit) - theme.stroke;
        let mut rect = Rect { left: right - theme.stroke, right, ..axis.union(block) };
        if matches!(self.cues.limit, Some(Limit::Compaction(_))) && above.top >= body.top {
            rect.top = above.top;
            let frame = Rect { right: rect.left - theme.padding, ..above };
            let name = theme.fit(
                [Text::words(painter.words.inside.no_reads_before(limit)).bold().tone(Tone::Hue)],
                frame.width(),
            );
            scene.add(
                theme
                    .label(self.id(Inner::LimitName), &name, frame, Anchor::End)
                    .hue(Hue::You)
                    .beat(Beat::Apply),
            );
        }
        scene.add(
            Element::new(self.id(Inner::Limit), rect, Shape::Round, Style::Solid)
                .hue(Hue::You)
                .beat(Beat::Apply),
        );
    }

    /// Draws a key's name before a scale, and its generations on it.
    fn key_line(&self, scene: &mut Scene, history: &History, scale: Scale, line: Rect) {
        let (theme, member, key) = (&self.theme, self.inside.member, &history.key);
        let frame = Rect { right: scale.left - theme.padding, ..line };
        let name = theme.fit(self.painter.key_wordings(key), frame.width());
        let name = theme.label(ElementKind::Key(key.clone()).of(member), &name, frame, Anchor::End);
        scene.add(name.aliases(Label::of_put(key, None).aliases()));

        let reads_other_key = self
            .rows
            .request
            .as_ref()
            .is_some_and(|it| it.read.is_some() && it.key.as_ref() != Some(key));
        let lit =
            Vec::from_iter(self.rows.followed_revision_at(member).filter(|_| !reads_other_key));
        let origin = origin_of_revision(self.row, history.modified);
        KeyLine {
            member,
            history,
            scale,
            marks: Marks::Revisions,
            end_x: scale.right,
            lit,
            removed: &[],
            origin,
        }
        .draw(&self.painter, scene, line);
    }

    pub(super) fn revision_axis(&self, scene: &mut Scene, scale: Scale, axis: Rect) {
        let theme = &self.theme;
        self.axis(scene, Axis::Revision, scale, axis);
        let corner = Rect { right: scale.left - theme.padding, ..axis };
        let name = theme.fit([Text::literal("revision").tone(Tone::Muted)], corner.width());
        scene.add(theme.label(
            ElementKind::Title(Axis::Revision).shared(),
            &name,
            corner,
            Anchor::End,
        ));
    }

    pub(super) fn revision_scale(&self, body: Rect) -> Scale<'_> {
        self.revisions_in(self.hints.beside_keys(&self.theme, body))
    }

    pub(super) fn revisions_in(&self, frame: Rect) -> Scale<'_> {
        // synced watchers wait for the revision after the last one
        let next = usize::from(!self.cues.has_spare_room && self.row.watchers.count() > 0);
        let columns = &self.rows.revisions;
        let most = self.layout.capacity.revisions;
        let used = if self.layout.needs.is_bare { most } else { columns.len() + next };
        Scale::new(columns, self.hints.reserved(used.max(columns.len()), most), frame)
    }

    /// Draws the outlines of generations that are still to come.
    fn empty_index(&self, scene: &mut Scene, body: Rect) {
        let pitch = self.theme.chip_pitch();
        let lines = (body.height() / pitch).min(KEYS as i32);
        let mut block = body.with_height(lines * pitch);
        self.purpose(scene, CardId::Keys, block.take_bottom(pitch));

        let scale = self.revision_scale(body);
        for line in 0..(lines as usize).saturating_sub(1) {
            let start =
                scale.column(line, block.take_top(pitch)).with_height(self.theme.chip_height);
            let shape = Shape::Capsule { is_start_open: false, is_end_open: true };
            scene.add(Element::new(
                self.id(Inner::Vacant(CardId::Keys, line)),
                Rect { right: scale.right, ..start },
                shape,
                Style::Hollow,
            ));
        }
    }
}
