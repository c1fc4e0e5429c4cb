//! One key's generations on a full card. Only its own changes get a column, each as wide as its value.

use super::{Drawing, card::LABEL_WIDTH};
use crate::views::pictures::parts::{KeyLine, Values};
use model::{
    present::pictures::rows::{
        Row,
        store::{Change, History},
    },
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Exit, Hue, Origin, Rect, Scale, Scene, Shape,
        Style, Text, Tone,
    },
    stable_sort::Order,
};

/// The key's name gets at most this part of the line.
const NAME_SHARE: f32 = 0.38;

impl Drawing<'_> {
    /// Draws the bands into a line, and their revisions into the line below.
    pub(super) fn history(&self, scene: &mut Scene, row: &Row, mut line: Rect, numbers: Rect) {
        let (theme, text) = (&self.theme, &self.painter.words.ring);
        let (Ok(store), Some(history)) = (&row.store, row.first_history()) else {
            let why = row
                .store
                .as_ref()
                .map_or_else(|blank| self.painter.why_blank(*blank), |_| text.no_keys);
            let kind = ElementKind::Blank(Axis::Revision);
            return self.write(
                scene,
                row,
                kind,
                vec![Text::note(why)],
                &mut line.union(numbers),
                Anchor::Start,
            );
        };

        let key = &history.key;
        let name = theme.fit(
            self.painter.key_wordings(key).map(Text::bold),
            (line.width() as f32 * NAME_SHARE) as i32,
        );
        let frame = line
            .take_left((theme.width(&name) + theme.gap).max(theme.px(LABEL_WIDTH)) + theme.stroke);
        scene.add(theme.label(
            ElementKind::Key(key.clone()).of(row.member.id),
            &name,
            frame,
            Anchor::Start,
        ));
        if store.compacted > 0 {
            let id = ElementKind::Compacted.of(row.member.id);
            let hatch =
                Element::new(id, line.take_left(theme.line_height), Shape::Hatch, Style::Faint);
            scene.add(
                hatch
                    .takes(Axis::Revision, 0..=store.compacted, Exit::Compacted)
                    .beat(Beat::Commit),
            );
            line.take_left(theme.stroke);
        }

        // a note says if it's old, and a tag has the lease's time
        let mut history = History { is_old: false, ..history.packed() };
        if let Some(lease) = &mut history.lease {
            lease.left = None;
        }
        let edges = self.change_edges(&history, line);
        let scale = Scale::new(&[], edges.len(), line).with_edges(&edges);
        let bands = KeyLine {
            rows: self.rows,
            row,
            key,
            history: &history,
            values: Values::All,
            scale,
            frame: line,
            present_x: line.right,
        };
        let mut drawn = Scene::default();
        self.painter.generations(&mut drawn, &bands);
        scene.elements.extend(drawn.elements.into_iter().map(quieten));
        if !self.rows.omitted.revisions {
            self.revisions(scene, &bands, numbers);
        }
    }

    /// Returns where each change begins. If room is short, the oldest values go first.
    fn change_edges(&self, history: &History, line: Rect) -> Vec<i32> {
        let theme = &self.theme;
        let mut widths: Vec<i32> = history
            .changes
            .iter()
            .map(|(piece, change)| match change {
                Change::Folded(_) => theme.button_height + theme.gap,
                Change::Put(_) | Change::Tombstone => self.number_width(piece.to),
            })
            .collect();
        let mut spare = line.width() - widths.iter().sum::<i32>();
        if spare < 0 {
            let share = line.width() / widths.len().max(1) as i32;
            widths.fill(share);
        }

        let value_width = |value, is_bold| {
            let text = self.painter.value_wordings(&history.key, value).next().unwrap_or_default();
            theme.width(&if is_bold { text.bold() } else { text })
        };
        let clock = if history.lease.is_some() { theme.chip_height } else { 0 };
        spare -= history
            .value
            .as_ref()
            .map_or(0, |value| value_width(value, true) + clock + theme.padding);

        // a read of the past is about an old value
        let mut earlier = Vec::from_iter(history.changes.iter().rev().skip(1));
        earlier.order_by_key(|(piece, _)| Some(piece.to) != self.rows.focus.revision);
        for (piece, change) in earlier {
            let wanted = match change {
                Change::Put(value) if Some(piece.to) == self.rows.focus.revision => {
                    value_width(value, false) + theme.padding
                }
                Change::Put(value) => value_width(value, false) + theme.stroke,
                Change::Tombstone => theme.stroke,
                Change::Folded(_) => 0,
            };
            if wanted <= spare {
                widths[piece.column] += wanted;
                spare -= wanted;
            }
        }

        Scale::edges(line.left, widths)
    }

    fn number_width(&self, revision: i64) -> i32 {
        let theme = &self.theme;
        (theme.width(&Text::literal(revision).bold()) + theme.gap).max(theme.button_height)
    }

    fn revisions(&self, scene: &mut Scene, bands: &KeyLine, line: Rect) {
        let (theme, row) = (&self.theme, bands.row);
        let title = vec![Text::literal("rev").tone(Tone::Muted)];
        let kind = ElementKind::Title(Axis::Revision);
        self.write(
            scene,
            row,
            kind,
            title,
            &mut Rect { right: bands.scale.left, ..line },
            Anchor::Start,
        );

        for (piece, _) in bands.history.changes.iter().filter(|(piece, _)| !piece.is_folded) {
            let mut column = bands.scale.piece(*piece, line);
            let width = self.number_width(piece.to);
            if width > column.width() {
                continue;
            }

            let number = Text::literal(piece.to);
            let is_followed = self.rows.followed_revision_at(row.member.id) == Some(piece.to);
            let number =
                if is_followed { number.bold().tone(Tone::Hue) } else { number.tone(Tone::Muted) };
            let id = ElementKind::Number(Axis::Revision, piece.to).of(row.member.id);
            let tile = theme.tile(id, &[number], Style::Clear, column.take_left(width));
            scene.add(tile.shape(Shape::Round).hue(Hue::You).beat(Beat::Apply));
        }
    }
}

/// Tones a part of a band down, because on the ring the messages are the subject.
fn quieten(mut element: Element) -> Element {
    // only your own change flies from its entry
    if element.hue != Hue::You {
        element.origin = Origin::InPlace;
    }

    element.style = match (&element.id.kind, element.style) {
        (ElementKind::Version { .. }, _) => Style::Tinted,
        (ElementKind::Change { .. }, Style::Outlined) => Style::Solid,
        (ElementKind::Change { .. }, Style::Inverse) => Style::Line,
        (ElementKind::Generation { .. }, _) => Style::Band,
        (_, style) => style,
    };
    for caption in element.captions.iter_mut().filter(|it| it.tone == Tone::Inverse) {
        caption.tone = Tone::Hue;
        element.hue = Hue::You;
    }
    element
}
