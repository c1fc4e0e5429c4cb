//! A member's two grounds: its memory above, and its disk below. A crash turns the memory dark.

use super::Painter;
use crate::{
    omitted::Omitted,
    scene::{Anchor, Element, ElementKind, Hue, Inner, Rect, Scene, Shape, Style, Text, Tone},
};

pub struct Floors {
    /// `None` in a picture that is only about the disk.
    pub memory: Option<Rect>,
    pub disk: Rect,
    pub is_running: bool,
    /// The upper corner that has their names.
    pub corner: Anchor,
}

impl Floors {
    /// Draws the ground of a picture that is only about the memory.
    pub fn memory_alone(painter: &Painter, scene: &mut Scene, memory: Rect) {
        let (theme, id) = (&painter.theme, |inner| ElementKind::Inner(inner).shared());
        let ground =
            Element::new(id(Inner::Memory), memory, Shape::Box(theme.margin), Style::Memory);
        scene.add(ground.hue(Hue::Term(Omitted::ANY_TERM)).classes("machine"));
        let line =
            Rect { bottom: memory.top + theme.chip_pitch(), ..memory }.shrink_x(theme.margin);
        scene.add(theme.label(
            id(Inner::MemoryName),
            &Text::note(painter.words.inside.memory),
            line,
            Anchor::Start,
        ));
    }

    pub fn draw(&self, painter: &Painter, scene: &mut Scene) {
        let (theme, text) = (&painter.theme, &painter.words.inside);
        let id = |inner| ElementKind::Inner(inner).shared();
        let ground =
            |inner, rect, style| Element::new(id(inner), rect, Shape::Box(theme.margin), style);
        let name = |inner, text: Text, mut frame: Rect, anchor| {
            let line = frame.take_top(theme.chip_pitch()).shrink_x(theme.margin);
            theme.label(id(inner), &theme.fit([text], line.width()), line, anchor)
        };

        if let Some(memory) = self.memory {
            let whole = memory.union(self.disk);
            if self.is_running {
                let mint = Hue::Term(Omitted::ANY_TERM);
                scene.add(ground(Inner::Memory, whole, Style::Memory).hue(mint).classes("machine"));
                scene.add(name(Inner::MemoryName, Text::note(text.memory), memory, self.corner));
            } else {
                let dark = ground(Inner::Memory, whole, Style::Solid).hue(Hue::Grey);
                let words = Text::words(text.memory_gone).bold().tone(Tone::Inverse);
                let middle = memory.with_height(theme.chip_pitch());
                scene.add(dark.classes("memory machine"));
                scene
                    .add(name(Inner::MemoryName, words, middle, Anchor::Middle).classes("machine"));
            }
            scene.add(name(Inner::DiskName, Text::note(text.disk), self.disk, self.corner));
        }
        scene.add(ground(Inner::Disk, self.disk, Style::Disk).classes("machine"));
    }
}
