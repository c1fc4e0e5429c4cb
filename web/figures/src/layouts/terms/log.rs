//! One log as a line of terms, and the marks of the leader's probes above it.

use super::{Drawing, RowFrames};
use crate::{
    read::Row,
    scene::{
        Anchor, Beat, CubicBezier, Element, Hue, Layer, Origin, Point, Rect, Scene, Shape, Style,
        Text,
    },
    widgets::{DroppedEntries, Faces, Log, detail_id},
};
use account::steps::rounds::ProbeResult;

const MAX_DROPPED: usize = 3;

impl Drawing<'_> {
    pub(super) fn log(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        // in a repair, the probes matter, and need the room
        let last = self.exchange.compared(frames.member).map(|it| it.index).or(row
            .log
            .as_ref()
            .ok()
            .map(|log| log.last));
        let faces = Faces::Terms { large: last.filter(|_| self.exchange.repairs.is_empty()) };
        Log { rows: self.rows, row, scale: self.scale, faces }.draw(
            &self.painter,
            scene,
            frames.entries,
        );

        let Some(dropped) = &row.dropped else { return };
        let entries = DroppedEntries { member: frames.member, dropped, named: MAX_DROPPED };
        let size = entries.size(&self.painter, self.theme.line_height + self.theme.stroke);
        let below = frames.entries.below(self.theme.stroke).below(size.height());
        let column = self.scale.around(dropped.index as i64, below).unwrap_or(below);
        let rect = column.align(size.width(), size.height(), Anchor::Start).clamp_x(below);
        if frames.whole.contains_rect(rect) && self.columns.answers.is_some() {
            entries.draw(&self.painter, scene, rect);
        }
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
        let id = |layer, name, nth| detail_id(layer, name, nth).of(frames.member);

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
