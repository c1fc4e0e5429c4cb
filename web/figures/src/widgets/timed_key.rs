//! A key along an axis of time. It's the band that it is in a store, with each value at the time of its put.

use super::{
    Painter, TimeAxis, detail_id,
    key_line::{tombstone, value_mark},
};
use crate::{
    read::{entry::label, store::timed::TimedKey},
    scene::{Anchor, Element, ElementKind, Em, Layer, Rect, Scene, Shape, Style, Text},
};
use engine::base::Time;

const MAX_VALUE_WIDTH: Em = Em(8.0);

pub struct KeyOverTime<'a> {
    pub key: &'a TimedKey,
    pub axis: TimeAxis<'a>,
    pub now: Time,
}

impl KeyOverTime<'_> {
    /// Draws it into a line, which begins with its name. Its marks reach half the line's height beyond the axis.
    pub fn draw(&self, painter: &Painter, scene: &mut Scene, line: Rect) {
        let (theme, TimedKey { key, changes }, half) =
            (&painter.theme, self.key, line.height() / 2);
        // of the changes before the axis, only the value that they have left matters
        let before = changes.partition_point(|it| it.at < self.axis.scale.window.from);
        let changes =
            &changes[before - usize::from(before > 0 && changes[before - 1].value.is_some())..];
        let band = Rect { left: self.axis.left - half, ..line };
        let place = Rect { right: band.left - theme.gap, ..line };
        let name = theme.fit(painter.key_wordings(key).map(Text::bold), place.width());
        scene.add(painter.key_name(None, key, &name, place, Anchor::End));

        // a later change hides an earlier one that is too near
        let mut marks: Vec<(i64, Element)> = Vec::new();
        for change in changes.iter().rev() {
            let id = ElementKind::Change { key: key.clone(), revision: change.revision }.shared();
            let x = self.axis.clamped_x(change.at);
            let column = Rect::around(x, line.center_y(), line.height(), line.height());
            let stretch = column.shrink_x(half - theme.px(MAX_VALUE_WIDTH) / 2);
            let mut mark = match &change.value {
                Some(value) => value_mark(painter, id, (key, value), column, stretch),
                None => tombstone(painter, id, column),
            };
            mark.rect = mark.rect.clamp_x(band);
            if marks.is_empty() {
                mark.classes = format!("{} present", mark.classes).trim().into();
            }
            if marks.last().is_none_or(|(_, later)| mark.rect.right <= later.rect.left) {
                marks.push((change.revision, mark));
            }
        }

        let mut left = band.left;
        for generation in changes.split_inclusive(|change| change.value.is_none()) {
            let (first, last) = (&generation[0], &generation[generation.len() - 1]);
            let is_live = last.value.is_some();
            let is_clipped = !first.is_creation || first.at < self.axis.scale.window.from;
            let start = self.axis.clamped_x(if first.is_creation { first.at } else { Time(0) });
            let end = if is_live {
                self.axis.clamped_x(self.now) + theme.padding
            } else {
                self.axis.clamped_x(last.at)
            };
            let own = marks
                .iter()
                .filter(|(revision, _)| (first.revision..=last.revision).contains(revision));
            let rect = own
                .fold(Rect { left: start - half, right: end + half, ..line }, |all, (_, it)| {
                    all.union(it.rect)
                });
            let rect =
                Rect { left: rect.left.max(left), right: rect.right.min(line.right), ..line };
            if rect.width() >= theme.padding {
                let id = detail_id(
                    Layer::Frames,
                    &format!("band of {}", label::key(key)),
                    first.revision as usize,
                );
                let shape = Shape::Capsule { is_start_open: is_clipped, is_end_open: is_live };
                scene.add(Element::new(id.shared(), rect, shape, Style::Band));
                left = rect.right + theme.stroke;
            }
        }
        scene.elements.extend(marks.into_iter().map(|(_, mark)| mark));
    }
}
