//! A bar that fills or runs down.

use super::Painter;
use crate::scene::{Beat, Element, Gauge, Hue, Id, Inner, Rect, Scene, Shape, Style};
use engine::base::MachineId;

impl Painter<'_> {
    /// Draws a bar halfway down a frame, filled to `part` of `whole`.
    pub fn gauge(
        &self,
        scene: &mut Scene,
        member: MachineId,
        gauge: Gauge,
        frame: Rect,
        part: u64,
        whole: u64,
    ) {
        let ids = [Inner::Track(gauge).of(member), Inner::Level(gauge).of(member)];
        self.bar(scene, ids, frame, part, whole);
    }

    /// The same with the identities of the whole bar and of its filled part.
    pub fn bar(
        &self,
        scene: &mut Scene,
        [track, filling]: [Id; 2],
        frame: Rect,
        part: u64,
        whole: u64,
    ) {
        if frame.width() < self.theme.chip_height {
            return;
        }
        let mut bar = frame.with_height(self.theme.gauge_height);
        scene.add(
            Element::new(track, bar, Shape::Round, Style::Tinted).hue(Hue::Grey).beat(Beat::Store),
        );
        let filled = f64::from(bar.width()) * part.min(whole) as f64 / whole.max(1) as f64;
        let level = bar.take_left(filled.ceil() as i32);
        scene.add(
            Element::new(filling, level, Shape::Round, Style::Solid)
                .hue(Hue::Grey)
                .beat(Beat::Store),
        );
    }
}
