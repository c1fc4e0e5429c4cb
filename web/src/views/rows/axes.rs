//! The two axes above the rows, and the flag at the read index.

use super::{
    Drawing,
    geometry::{NUMBERS, Ruler, TITLES},
};
use crate::views::tally;
use engine::base::Index;
use model::{
    present::member::axis::Column,
    scene::{
        Anchor, Axis, Beat, Control, Exit, Font, Hue, Point, Rect, Scene, Shape, Style, Thing,
        Tone, What,
    },
    text::measure::{span, tail},
};

impl Drawing<'_> {
    pub(super) fn axes(&self, scene: &mut Scene) {
        let text = &self.words.rows;
        let title = |axis, ruler: Ruler, title: &str| {
            let at = Point {
                x: (ruler.span.left + 2).min(self.geometry.width - Font::BoldWord.width(title)),
                y: TITLES,
            };
            Thing::text(
                What::Title(axis).shared(),
                at,
                Anchor::Start,
                title,
                Font::BoldWord,
                Tone::Ink,
            )
        };
        if let Some(ruler) = self.geometry.log {
            let flag = self.flag(scene, ruler);
            let title = title(Axis::Index, ruler, text.log);
            if !flag.is_some_and(|flag| flag.grown(4).meets(title.rect)) {
                scene.add(title);
            }
            self.numbers(scene, Axis::Index, ruler, &self.rows.indexes);
            scene.things.extend(self.conflict(ruler));
        }
        if let Some(ruler) = self.geometry.store {
            let stores = self.rows.rows.iter().flat_map(|row| &row.store);
            let compacted = stores.map(|store| store.compacted).max().filter(|it| *it > 0);
            let long = compacted.map(|revision| text.store_compacted(revision));
            let long =
                long.filter(|it| ruler.span.left + 2 + Font::BoldWord.width(it) <= scene.width);
            scene.add(title(Axis::Revision, ruler, long.as_deref().unwrap_or(text.store)));
            self.numbers(scene, Axis::Revision, ruler, &self.rows.revisions);
        }
        if let hidden @ 1.. = self.rows.rows.len() - self.stack.bands.len() {
            let at = Point { x: 4, y: TITLES };
            let more = Thing::text(
                What::MoreRows.shared(),
                at,
                Anchor::Start,
                &text.more_rows(hidden),
                Font::Word,
                Tone::Ink,
            );
            scene.add(more.control(Control::Pointer));
        }
        if let Some(value) = self.geometry.value {
            let at = Point { x: value.x(), y: NUMBERS };
            let id = What::ValueTitle.shared();
            scene.add(Thing::text(id, at, Anchor::Middle, text.value, Font::Word, Tone::Muted));
        }
    }

    /// Draws the number of each column: square for an index, and round for a revision.
    fn numbers(&self, scene: &mut Scene, axis: Axis, ruler: Ruler, columns: &[Column]) {
        let request = self.rows.request.as_ref();
        let is_index = axis == Axis::Index;
        let followed = match axis {
            Axis::Index => request.and_then(|request| Some(request.index? as i64)),
            Axis::Revision => self.followed_revision(),
        };
        let chosen = self.rows.chosen.first().filter(|_| is_index).map(|it| it.index as i64);
        for (at, column) in columns.iter().enumerate() {
            let room = ruler.column(at).inset(1);
            let text = if column.is_fold() {
                span(column.from, column.to, room.width())
            } else {
                column.to.to_string()
            };
            let text = if Font::Number.width(&text) > room.width() {
                tail(&text, room.width() - 4)
            } else {
                text
            };
            let width = (Font::Number.width(&text) + 10).max(24).min(room.width());
            let rect = Rect::around(room.x(), NUMBERS, width, 24);
            let shape = if is_index { Shape::Box(5) } else { Shape::Round };
            let mut number = if column.is_fold() {
                Thing::new(What::Span(axis, column.from).shared(), rect, shape, Style::Folded)
                    .takes(axis, column.from..=column.to, Exit::Folded)
            } else {
                Thing::new(What::Number(axis, column.to).shared(), rect, shape, Style::Plain)
            };
            let is_marked = column.is(followed) || column.is(chosen);
            if is_marked {
                number.style = Style::Solid;
                number.hue = if column.is(chosen) { Hue::Ink } else { Hue::You };
            }
            if is_index {
                number.control = Control::Button(self.words.pages.entry(column.to as Index));
            }
            scene.add(number.caption(
                0,
                &text,
                Font::Number,
                if is_marked { Tone::Inverse } else { Tone::Ink },
            ));
        }
    }

    /// Returns a frame around the first index at which two logs have different entries.
    fn conflict(&self, ruler: Ruler) -> Option<Thing> {
        let index = self.rows.agreement.conflict().filter(|_| self.floor.is_none())?;
        let column =
            ruler.column(self.rows.indexes.iter().position(|it| it.is(Some(index as i64)))?);
        let rect = Rect {
            left: column.left,
            top: NUMBERS - 14,
            right: column.right,
            bottom: self.stack.sheets.last()?.bottom,
        };
        Some(
            Thing::new(What::Conflict.shared(), rect, Shape::Box(6), Style::Faint)
                .hue(Hue::Alarm)
                .beat(Beat::Replace),
        )
    }

    /// Draws the flag, with its pole down to the member that has the read index. Returns the flag's place.
    fn flag(&self, scene: &mut Scene, ruler: Ruler) -> Option<Rect> {
        let flag = self.rows.request.as_ref()?.flag?;
        let column = self.rows.indexes.iter().position(|it| it.to == flag.index as i64)?;
        let x = ruler.column(column).right;
        let cloth = tally::flag(self.words, flag);
        let rect = Rect::between(x + 1 - cloth.rect.width(), x + 1, TITLES, cloth.rect.height());
        scene.add(Thing { rect, ..cloth }.beat(Beat::Append).changes(Beat::Commit));
        let bottom = self.rail(self.stack.band(flag.member)?);
        let pole = Rect { left: x - 1, top: rect.bottom, right: x + 1, bottom };
        let pole = Thing::new(What::Pole.shared(), pole, Shape::Box(0), Style::Solid);
        scene.add(pole.hue(Hue::You).beat(Beat::Append));
        Some(rect)
    }
}
