//! One log as a line of terms, and the marks of the leader's probes above it.

use super::{Drawing, RowFrames, detail};
use crate::{
    read::{
        Piece, Row,
        log::{Cell, Safety},
    },
    scene::{
        Anchor, Beat, CubicBezier, Element, Em, Hue, Layer, Origin, Point, Rect, Scene, Shape,
        Style, Text, Tone,
    },
};
use account::steps::rounds::ProbeResult;
use engine::base::Index;

/// The type of the term that a voter compares.
const LAST_TYPE_SIZE: Em = Em(1.6);
/// An entry of this width also says what it is.
const VALUE_WIDTH: Em = Em(3.4);

impl Drawing<'_> {
    pub(super) fn log(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let Ok(log) = &row.log else {
            return self.painter.entries(scene, self.rows, row, self.scale, frames.entries);
        };
        let last = self.exchange.compared(frames.member).map_or(log.last, |it| it.index);

        // these columns are too narrow to split a fold
        for parts in log.cells.chunk_by(|one, next| one.piece.column == next.piece.column) {
            let end = &parts[parts.len() - 1];
            let cell =
                Cell { piece: Piece { from: parts[0].piece.from, ..end.piece }, ..end.clone() };
            let rect = self.painter.in_column(self.scale.column(cell.piece.column, frames.entries));
            scene.add(self.cell(row, &cell, cell.piece.to as Index == last, rect));
        }

        let below = frames.entries.below(self.theme.line_height + self.theme.gap);
        if self.columns.answers.is_some()
            && frames.whole.contains_rect(below)
            && let Some(caption) = self.painter.dropped(row, self.scale, below)
        {
            scene.add(caption);
        }
    }

    /// Returns the same element as in the rows, but with its term for a label.
    fn cell(&self, row: &Row, cell: &Cell, is_last: bool, mut rect: Rect) -> Element {
        let theme = &self.theme;
        let mut element = self.painter.cell(self.rows, row, cell, rect);
        if cell.safety == Safety::Cut {
            return element;
        }
        element.captions.clear();
        let term = Text::literal(cell.term);
        let Some(entry) = &cell.entry else {
            let wordings =
                is_last.then(|| [Text::literal(format!("…{}", cell.term)).bold(), term.bold()]);
            let wordings =
                wordings.into_iter().flatten().chain([Text::literal("…").tone(Tone::Muted)]);
            return theme.write(element, &theme.fit(wordings, rect.width()), rect, Anchor::Middle);
        };

        element.hue = Hue::Term(cell.term);
        element.classes = if row.member.is_down() { "entry down" } else { "entry" }.into();
        if cell.safety == Safety::Committed {
            element.style = Style::Tinted;
        }
        let emphasize = |text: Text| if is_last { text.bold() } else { text };

        if rect.width() >= theme.px(VALUE_WIDTH) && rect.height() >= theme.tile_height {
            let width = rect.width() - theme.gap;
            let wordings =
                [Text::words(self.painter.words.inside.term(cell.term)), term].map(emphasize);
            rect = rect.with_height(2 * theme.line_height);
            element = theme.write(
                element,
                &theme.fit(wordings, width),
                rect.take_top(theme.line_height),
                Anchor::Middle,
            );
            return theme.write(
                element,
                &self.painter.label_word(&entry.label, width),
                rect,
                Anchor::Middle,
            );
        }

        if rect.width() >= theme.px(VALUE_WIDTH) && entry.label.value.is_some() {
            let term = emphasize(term);
            let value = self
                .painter
                .label_word(&entry.label, rect.width() - theme.width(&term) - theme.padding);
            return theme.write(element, &(term + value), rect, Anchor::Middle);
        }

        let large =
            theme.with_type_size(theme.px(LAST_TYPE_SIZE).min(rect.height() - theme.padding));
        let text = theme.fit([emphasize(term.clone()), term], rect.width());
        // in a repair, the probes matter, and need the room
        let is_large = is_last
            && self.exchange.repairs.is_empty()
            && large.width(&text) + theme.gap <= rect.width();
        if is_large { large } else { *theme }.write(element, &text, rect, Anchor::Middle)
    }

    /// Marks each index that the leader has tried, with an arrow from the one before.
    pub(super) fn probes(&self, scene: &mut Scene, frames: &RowFrames) {
        let Some(repair) = self.exchange.repairs.get(&frames.member) else { return };
        let theme = &self.theme;
        let answered = repair.probes.iter().filter_map(|probe| match probe.result {
            ProbeResult::Missing | ProbeResult::Differs => {
                Some((probe.index, "×", Style::Solid, Hue::Alarm))
            }
            ProbeResult::Matches { .. } => Some((probe.index, "✓", Style::Solid, Hue::Ink)),
            ProbeResult::Snapshot => None,
        });
        let coming = repair.coming.map(|index| (index, "?", Style::Outlined, Hue::Ink));
        let id = |layer, name, nth| detail(layer, name, nth).of(frames.member);

        let mut earlier: Option<Element> = None;
        for (nth, (index, sign, style, hue)) in answered.chain(coming).enumerate() {
            let Some(column) = self.scale.around(index as i64, frames.entries) else { continue };
            let center = Point { x: column.center_x(), y: column.top - theme.gap };
            let rect = Rect::square(center, theme.line_height);
            let mut mark =
                theme.tile(id(Layer::Badges, "probe", nth), &[Text::literal(sign)], style, rect);
            mark = mark.shape(Shape::Round).hue(hue).beat(Beat::Send);

            // within one fold, only the newest mark has room
            if let Some(earlier) = earlier.filter(|it| it.rect != rect) {
                let y = center.y - theme.stroke;
                let way = CubicBezier::straight(
                    Point { x: earlier.rect.left, y },
                    Point { x: rect.right + theme.stroke, y },
                );
                scene.add(
                    Element::new(
                        id(Layer::Ways, "back", nth),
                        Rect::default(),
                        Shape::Arrow(way),
                        Style::Thin,
                    )
                    .beat(Beat::Send),
                );
                mark.origin = Origin::Copy(earlier.id.clone());
                scene.add(earlier);
            }
            earlier = Some(mark);
        }
        scene.elements.extend(earlier);
    }
}
