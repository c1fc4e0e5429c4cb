//! A member without a card or links. Small signs on its circle say what those would show.

use super::{Painter, detail_id};
use crate::{
    read::{Row, Rows},
    scene::{Element, Hue, Id, Layer, Point, Rect, Scene, Shape, Style, TYPE_SIZE, Text, Tone},
    text::Words,
};
use account::cluster::frame::Standing;
use engine::base::MachineId;

/// A sign's path has a fixed size, and so has the disc below it.
pub const MARK_SIZE: i32 = 22;
/// A smaller circle would vanish below a cross.
const MIN_CROSSED_SIZE: i32 = 30;
const SCISSORS: &str = "M-2 -2a2.2 2.2 0 1 0 -.1 .1L6 4M-2 2a2.2 2.2 0 1 1 -.1 -.1L6 -4";
const BARS: &str = "M-2.5 -4v8M2.5 -4v8";
const HOURGLASS: &str = "M-4 -5h8l-8 10h8Z";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mark {
    CutOff,
    SlowDisk,
    Paused,
}

impl Mark {
    pub const ALL: [Mark; 3] = [Mark::CutOff, Mark::SlowDisk, Mark::Paused];

    pub fn of(row: &Row, is_cut_off: bool) -> Vec<Mark> {
        let has = [is_cut_off, row.has_slow_disk, row.member.paused];
        let is_down = row.member.is_down();
        Mark::ALL.into_iter().filter(|mark| has[*mark as usize] && !is_down).collect()
    }

    pub fn name(self, words: Words) -> Text {
        let name = match self {
            Mark::CutOff => words.ring.cut_off,
            Mark::SlowDisk => words.rows.slow_disk,
            Mark::Paused => words.stage.paused,
        };
        Text::words(name).bold().tone(Tone::Alarm)
    }

    /// Draws the sign on a disc, at a member or in a legend.
    pub fn draw(self, scene: &mut Scene, member: Option<MachineId>, center: Point) {
        let path = [SCISSORS, HOURGLASS, BARS][self as usize];
        let parts =
            [("disc", Shape::Round, Style::Tinted), ("mark", Shape::Sign(path), Style::Thin)];
        for (name, shape, style) in parts {
            let kind = detail_id(Layer::Badges, name, self as usize);
            let id = Id { member, kind };
            let rect = Rect::square(center, MARK_SIZE);
            scene.add(Element::new(id, rect, shape, style).hue(Hue::Alarm).classes(name));
        }
    }
}

impl Painter<'_> {
    /// Draws a member's circle in any size, with its marks, and with its crown within `frame`.
    pub fn marked_member(
        &self,
        scene: &mut Scene,
        (rows, row): (&Rows, &Row),
        marks: &[Mark],
        circle: Rect,
        frame: Rect,
    ) {
        let type_size = (circle.width() * 3 / 8).max(TYPE_SIZE);
        scene.add(Element { type_size, ..self.member_button(row, circle) });

        if row.member.standing != Standing::Awaited {
            let mut theme = self.theme.with_type_size(type_size.min(self.theme.type_size + 2));
            theme.tile_height = MIN_CROSSED_SIZE;
            Painter { theme, ..*self }.crown_or_cross(scene, rows, &row.member, circle, frame);
        }

        // on a small circle, they move out to leave its name free
        let Rect { left, top, right, bottom } = circle.expand(MARK_SIZE / 3 - circle.width() / 5);
        let corners = [(left, top), (right, bottom), (left, bottom)];
        for (mark, (x, y)) in marks.iter().zip(corners) {
            let place = Rect::square(Point { x, y }, MARK_SIZE);
            let place = place.clamp(Rect::from_size(scene.width, scene.height));
            mark.draw(scene, Some(row.member.id), place.center());
        }
    }
}
