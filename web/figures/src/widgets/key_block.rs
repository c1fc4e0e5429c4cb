//! A few keys of one member, one below the other: each with its name and its line.

use super::{KeyLine, Marks, Painter, Wall};
use crate::{
    read::store::{History, Keys},
    scene::{Anchor, Em, Origin, Rect, Scale, Scene, Text},
};
use engine::base::{Bytes, MachineId};

const MAX_BAND_HEIGHT: Em = Em(3.3);

pub struct KeyBlock<'a> {
    pub member: MachineId,
    pub keys: &'a Keys,
    /// Those of `keys` that get a line, from the top.
    pub histories: &'a [&'a History],
    /// The names stand to the left of it.
    pub scale: Scale<'a>,
    pub marks: Marks,
    /// The changes that are blue.
    pub lit: &'a [(Bytes, i64)],
    /// Where a new change comes from.
    pub origin: Origin,
}

impl KeyBlock<'_> {
    /// Returns the room that the names of some keys need, up to a limit.
    pub fn names_width(painter: &Painter, histories: &[&History], most: i32) -> i32 {
        let width = |history: &&History| painter.theme.width(&name(painter, history, most));
        histories.iter().map(width).max().unwrap_or(0) + painter.theme.padding
    }

    /// Returns the band of a line, counted from the top.
    pub fn band(&self, painter: &Painter, position: usize, frame: Rect) -> Rect {
        let line = frame.row(position, self.histories.len());
        let height = (line.height() - painter.theme.gap).min(painter.theme.px(MAX_BAND_HEIGHT));
        line.with_height(height)
    }

    /// Returns where a living generation ends.
    pub fn end_x(&self, painter: &Painter) -> i32 {
        let newest = self.keys.pieces.last().map(|it| self.scale.piece(*it, Rect::default()).right);
        newest.unwrap_or(self.scale.left) + painter.theme.padding
    }

    pub fn draw(&self, painter: &Painter, scene: &mut Scene, frame: Rect) {
        let (theme, &KeyBlock { member, scale, marks, .. }) = (&painter.theme, self);
        // what the key index has kept before the wall is still in use
        let is_shaded = self.marks != Marks::Revisions;
        Wall { member, compacted: self.keys.compacted, scale, is_shaded }
            .draw(painter, scene, frame);
        for (position, history) in self.histories.iter().copied().enumerate() {
            let (key, band) = (&history.key, self.band(painter, position, frame));
            let place = Rect { right: scale.left - theme.gap, ..band };
            let name = name(painter, history, place.width());
            scene.add(painter.key_name(Some(member), key, &name, place, Anchor::End));

            let lit = self.lit.iter().filter(|(lit, _)| lit == key).map(|(_, revision)| *revision);
            let (end_x, origin) = (self.end_x(painter), self.origin.clone());
            KeyLine {
                member,
                history,
                scale,
                marks,
                end_x,
                lit: lit.collect(),
                removed: &[],
                origin,
            }
            .draw(painter, scene, band);
        }
    }
}

fn name(painter: &Painter, history: &History, width: i32) -> Text {
    painter.theme.fit(painter.key_wordings(&history.key).map(Text::bold), width)
}
