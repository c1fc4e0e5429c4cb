//! The numbers above the columns. They have no boxes, and a fold has its range.

use super::Painter;
use crate::{
    read::Rows,
    scene::{
        Anchor, Axis, Beat, Control, Element, ElementKind, Exit, Hue, Id, Rect, Scale, Scene,
        Shape, Style, Text, Tone, columns::Column,
    },
};
use engine::base::{Index, MachineId};

pub struct Numbers<'a> {
    pub axis: Axis,
    pub scale: Scale<'a>,
    /// The member whose axis it is, unless all share it.
    pub member: Option<MachineId>,
    /// Later numbers aren't written.
    pub last: i64,
    /// These are blue.
    pub yours: Vec<i64>,
    /// The index at which the logs differ.
    pub conflict: Option<i64>,
}

impl<'a> Numbers<'a> {
    /// Returns the axis that all rows share.
    pub fn of_rows(rows: &Rows, axis: Axis, scale: Scale<'a>) -> Numbers<'a> {
        let (yours, conflict) = match axis {
            Axis::Index => {
                let chosen = rows.chosen.first().map(|entry| entry.index);
                (
                    chosen.or(rows.focus.index).map(|it| it as i64),
                    rows.agreement.conflict().map(|it| it as i64),
                )
            }
            Axis::Revision => (rows.followed_revision(), None),
        };
        Numbers {
            axis,
            scale,
            member: None,
            last: i64::MAX,
            yours: Vec::from_iter(yours),
            conflict,
        }
    }

    /// Returns the width that a column needs for its number or its range.
    pub fn width(painter: &Painter, column: &Column) -> i32 {
        let theme = &painter.theme;
        theme.width(&text(column.from, column.to))
            + if column.is_fold() { theme.padding } else { theme.gap }
    }

    pub fn draw(&self, painter: &Painter, scene: &mut Scene, line: Rect) {
        let (theme, &Numbers { axis, scale, member, .. }) = (&painter.theme, self);

        // a jump in the numbers would look like a hole, which a log never has
        let is_hidden = |position: &usize| scale.column(*position, line).width() == 0;
        let first =
            (0..scale.columns.len().saturating_sub(1)).rfind(is_hidden).map_or(0, |at| at + 1);
        let columns = scale.columns.iter().enumerate().skip(first);
        for (position, column) in columns.filter(|(at, it)| it.from <= self.last && !is_hidden(at))
        {
            let (frame, to) = (scale.column(position, line), column.to.min(self.last));
            let tone = if self.yours.iter().any(|number| column.is(Some(*number))) {
                Tone::Hue
            } else if column.is(self.conflict) {
                Tone::Alarm
            } else {
                Tone::Muted
            };
            let dots = column.is_fold().then(|| Text::literal("…"));
            let wordings = [text(column.from, to)].into_iter().chain(dots).map(|it| it.tone(tone));
            let text = theme.fit(wordings, frame.width() - theme.stroke);
            if text.is_empty() {
                continue;
            }
            let width = (theme.width(&text) + theme.padding).max(theme.button_height);
            let rect = frame.at_most(width, theme.button_height);

            let kind = if column.is_fold() {
                ElementKind::Span(axis, column.from)
            } else {
                ElementKind::Number(axis, to)
            };
            let mut number = theme
                .tile(Id { member, kind }, &[text], Style::Clear, rect)
                .shape(Shape::Round)
                .hue(Hue::You);
            if column.is_fold() {
                number = number.takes(axis, column.from..=to, Exit::Folded);
            }
            scene.add(match axis {
                Axis::Index => {
                    number.control(Control::Button(painter.words.rows.entry_name(to as Index)))
                }
                Axis::Revision => number.beat(Beat::Apply),
            });
        }
    }
}

fn text(from: i64, to: i64) -> Text {
    if from == to { Text::literal(to).bold() } else { Text::literal(format!("{from}–{to}")) }
}

impl Painter<'_> {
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
}
