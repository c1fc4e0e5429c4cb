//! The numbers above the columns: square for an index, and round for a revision.

use super::Painter;
use crate::{
    read::Rows,
    scene::{
        Anchor, Axis, Control, Element, ElementKind, Exit, Hue, Id, Rect, Scale, Scene, Shape,
        Style, Text, Tone,
    },
    text::measure::count,
};
use engine::base::Index;

impl Painter<'_> {
    pub fn axis(&self, scene: &mut Scene, rows: &Rows, axis: Axis, scale: Scale, line: Rect) {
        let is_omitted =
            if axis == Axis::Index { rows.omitted.indexes } else { rows.omitted.revisions };
        if is_omitted {
            return;
        }

        let theme = &self.theme;
        let (followed, chosen, shape, anchor) = match axis {
            Axis::Index => {
                let followed = rows
                    .request
                    .as_ref()
                    .and_then(|it| it.index.or(it.flag.map(|flag| flag.index)));
                let chosen = rows.chosen.first().map(|entry| entry.index as i64);
                (followed.map(|it| it as i64), chosen, Shape::Box(theme.gap), Anchor::Middle)
            }
            // a revision begins at its dot, and its value runs on to the right
            Axis::Revision => (rows.followed_revision(), None, Shape::Round, Anchor::Start),
        };

        for (position, column) in scale.columns.iter().enumerate() {
            let frame = scale.column(position, line);
            let text = self.range(column.from, column.to, frame.width() - theme.gap);
            let width = (theme.width(&text) + theme.padding).max(theme.button_height);
            let rect = frame.align(width.min(frame.width()), theme.button_height, anchor);

            let id = ElementKind::Number(axis, column.to).shared();
            let mut number = if column.is(chosen) {
                theme.tile(id, &[text], Style::Solid, rect)
            } else if column.is(followed) {
                theme.tile(id, &[text], Style::Solid, rect).hue(Hue::You)
            } else if axis == Axis::Index
                && column.is(rows.agreement.conflict().map(|it| it as i64))
            {
                theme.tile(id, &[text], Style::Solid, rect).hue(Hue::Alarm)
            } else {
                theme.tile(id, &[text.tone(Tone::Muted)], Style::Card, rect)
            };
            if column.is_fold() {
                number.id = ElementKind::Span(axis, column.from).shared();
                number = number.takes(axis, column.from..=column.to, Exit::Folded);
            }
            if axis == Axis::Index {
                number.control = Control::Button(self.words.rows.entry_name(column.to as Index));
            }
            scene.add(number.shape(shape.clone()));
        }
    }

    /// Returns the chip of a database's consistent index.
    pub fn saved_index(&self, id: Id, index: Index, frame: Rect, anchor: Anchor) -> Element {
        let (theme, text) = (&self.theme, &self.words.inside);
        let wordings = [
            text.saved_up_to(index),
            text.up_to_index(index),
            text.index_at_most(index),
            format!("≤ {index}"),
        ];
        let width = frame.width() - theme.padding;
        let words = theme.fit(wordings.map(|it| Text::words(it).bold()), width);
        theme.chip(id, words, Style::Solid, frame, anchor).aliases([text.saved_up_to(index)])
    }

    /// Returns the numbers from one to another, or their count if those don't fit.
    pub fn range(&self, from: i64, to: i64, width: i32) -> Text {
        if from == to {
            return self.theme.fit([Text::literal(to)], width);
        }
        let wordings = [format!("{from}–{to}"), count(to - from + 1), "…".into()];
        self.theme.fit(wordings.map(Text::literal), width)
    }
}
