//! The titles and the axes above the rows, and the flag at the read index.

use super::Drawing;
use crate::{
    options::Half,
    read::request::Flag,
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Hue, Point, Rect, Scale, Scene, Shape, Style,
        Text,
    },
};

impl Drawing<'_> {
    pub(super) fn header(&self, scene: &mut Scene) {
        let text = &self.painter.words.rows;
        if let Some(scale) = self.indexes {
            let note = if self.rows.omitted.indexes { "" } else { text.by_index };
            self.titled_axis(scene, Axis::Index, scale, text.half(Half::Log), note);
            if let Some(flag) = self.rows.request.as_ref().and_then(|request| request.flag) {
                self.flag(scene, flag, scale);
            }
        }

        if self.columns.shows(Half::Store) {
            let stores = self.rows.rows.iter().flat_map(|row| &row.store);
            let mut compacted: Vec<i64> = stores.map(|store| store.compacted).collect();
            compacted.dedup();
            // if the members differ, each row's hatching says it
            let note = match compacted[..] {
                _ if self.rows.omitted.revisions => String::new(),
                [revision] if revision > 0 => self.painter.words.inside.compacted_at(revision),
                _ => text.by_revision.into(),
            };
            self.titled_axis(scene, Axis::Revision, self.revisions, text.half(Half::Store), &note);
        }
    }

    fn titled_axis(&self, scene: &mut Scene, axis: Axis, scale: Scale, name: &str, note: &str) {
        let mut frame = scale.span(self.layout.titles).shrink_x(self.theme.stroke);
        // without numbers to name, it stands above the keys
        if axis == Axis::Revision && self.rows.omitted.revisions {
            frame.left = self.columns.store.left + self.theme.gap;
        }
        let (theme, name) = (self.theme.heading(), Text::words(name).bold());
        let title = theme.fit([name.clone() + Text::note(note), name], frame.width());
        scene.add(theme.label(ElementKind::Title(axis).shared(), &title, frame, Anchor::Start));

        let mut axes = self.layout.axes;
        self.painter.axis(scene, self.rows, axis, scale, axes.take_top(self.theme.button_height));
    }

    /// Draws the flag, with its pole down to the member that has the read index.
    pub(super) fn flag(&self, scene: &mut Scene, flag: Flag, scale: Scale) {
        let Some(column) = scale.around(flag.index as i64, self.layout.titles) else { return };
        let Some(row) = self.layout.row(flag.member) else { return };
        let left = column.right - self.theme.stroke / 2;
        let pole = Rect {
            left,
            top: column.center_y(),
            right: left + self.theme.stroke,
            bottom: row.entries.bottom + self.theme.gap,
        };

        let frame = scale.span(column);
        let mut cloth =
            self.painter.flag(flag, frame.with_height(frame.height() - self.theme.stroke));
        cloth.rect =
            cloth.rect.translate(Point { x: pole.right - frame.right, y: 0 }).clamp_x(frame);
        scene.remove_labels_at(cloth.rect);
        scene.add(cloth);
        scene.add(
            Element::new(ElementKind::Pole.shared(), pole, Shape::Round, Style::Solid)
                .hue(Hue::You)
                .beat(Beat::Append),
        );
    }
}
