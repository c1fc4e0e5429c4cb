//! Places the steps' remarks in the rows, wherever those have room left.

use super::Drawing;
use crate::{
    options::Half,
    scene::{Anchor, Element, Layer, Rect, Scene},
};
use engine::base::stable_sort::Order;

impl Drawing<'_> {
    pub(super) fn remarks(&self, scene: &mut Scene) {
        // where the rows have only one half, its switch stands in that corner
        if let Some(sign) = self.painter.sign(&self.rows.narration)
            && self.columns.shows(Half::Log)
            && self.columns.shows(Half::Store)
        {
            let corner = Rect {
                right: self.columns.gutter.right,
                ..self.layout.titles.union(self.layout.axes)
            };

            let rect = corner.align(sign.rect.width(), sign.rect.height(), Anchor::Start);
            if corner.contains_rect(rect) {
                scene.add(Element { rect, ..sign });
            }
        }

        for (row, frames) in self.placed_rows() {
            let Some(remark) = row.remark else { continue };
            let chip = self.painter.remark(self.rows, row, remark);
            let above = Rect { bottom: frames.entries.top, ..frames.whole };
            let half = if remark.is_about_store() { self.columns.store } else { self.columns.log };
            let top = frames.requests.map(|line| {
                if remark.is_about_store() {
                    Rect { bottom: line.top + chip.rect.height(), ..line }
                } else {
                    line
                }
            });
            let lines =
                [top.unwrap_or(above), frames.entries].map(|line| Rect { left: half.left, ..line });
            let mut lines =
                lines.into_iter().filter(|line| line.height() >= self.theme.line_height);
            if let Some(rect) = lines.find_map(|line| self.first_gap(scene, line, chip.rect)) {
                scene.add(Element { rect, ..chip });
            }
        }
    }

    /// Returns the leftmost free place of a size in a line.
    pub(super) fn first_gap(&self, scene: &Scene, line: Rect, size: Rect) -> Option<Rect> {
        let line = Rect { right: self.columns.store.right, ..line.with_height(size.height()) };
        let taken = scene.elements.iter().filter(|it| {
            it.id.kind.layer() >= Layer::Frames && it.flight().is_none() && it.rect.intersects(line)
        });
        // scissors only show under the pointer
        let taken = taken.filter(|it| !it.classes.starts_with("scissors"));
        let mut taken = Vec::from_iter(taken.map(|it| it.rect.expand(self.theme.padding)));
        taken.order_by_key(|rect| rect.left);

        let mut place = line.align(size.width(), size.height(), Anchor::Start);
        for rect in taken {
            if rect.intersects(place) {
                place = Rect { left: rect.right, right: rect.right + size.width(), ..place };
            }
        }
        line.contains_rect(place).then_some(place)
    }
}
