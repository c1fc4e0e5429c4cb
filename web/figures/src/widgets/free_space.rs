//! Finds room for a label. A layout offers places, the best first, and the label takes one at which it covers nothing.

use crate::scene::{Anchor, Element, Layer, Rect, Scene};
use engine::base::stable_sort::Order;

#[derive(Clone)]
pub struct FreeSpace {
    bounds: Rect,
    taken: Vec<Rect>,
}

impl FreeSpace {
    pub fn new(bounds: Rect) -> FreeSpace {
        FreeSpace { bounds, taken: Vec::new() }
    }

    /// Returns the room that a scene leaves. Grounds, lines and messages take none.
    pub fn in_scene(scene: &Scene) -> FreeSpace {
        let takes_room = |element: &&Element| {
            // scissors only show under the pointer
            element.id.kind.layer() >= Layer::Frames
                && element.flight().is_none()
                && !element.classes.starts_with("scissors")
        };
        FreeSpace {
            bounds: Rect::from_size(scene.width, scene.height),
            taken: scene.elements.iter().filter(takes_room).map(|element| element.rect).collect(),
        }
    }

    pub fn is_free(&self, rect: Rect) -> bool {
        self.bounds.contains_rect(rect) && !self.is_taken(rect)
    }

    pub fn is_taken(&self, rect: Rect) -> bool {
        self.taken.iter().any(|taken| taken.intersects(rect))
    }

    pub fn reserve(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    /// Returns the free place that costs least. Of equal ones, it's the first.
    pub fn cheapest(
        &self,
        places: impl IntoIterator<Item = Rect>,
        cost: impl Fn(Rect) -> usize,
    ) -> Option<Rect> {
        let mut best: Option<(usize, Rect)> = None;
        for rect in places.into_iter().filter(|rect| self.is_free(*rect)) {
            let cost = cost(rect);
            if cost == 0 {
                return Some(rect);
            }
            if best.is_none_or(|(least, _)| cost < least) {
                best = Some((cost, rect));
            }
        }
        best.map(|(_, rect)| rect)
    }

    /// Takes the first free place.
    pub fn take(&mut self, places: impl IntoIterator<Item = Rect>) -> Option<Rect> {
        let rect = self.cheapest(places, |_| 0)?;
        self.reserve(rect);
        Some(rect)
    }

    /// Moves a label to the first free place, and adds it to a scene. Without one, it's left out.
    pub fn place(
        &mut self,
        scene: &mut Scene,
        label: Element,
        places: impl IntoIterator<Item = Rect>,
    ) -> Option<Rect> {
        if label.captions.is_empty() {
            return None;
        }
        let rect = self.take(places)?;
        scene.add(Element { rect, ..label });
        Some(rect)
    }

    /// Returns the places of a size in a line, from the left: at its start, and `gap` after all that stands in it.
    pub fn along(&self, line: Rect, size: Rect, gap: i32) -> Vec<Rect> {
        let line = line.with_height(size.height());
        let within = self.taken.iter().filter(|taken| taken.intersects(line));
        let mut lefts = Vec::from_iter(within.map(|taken| taken.right + gap).chain([line.left]));
        lefts.order();

        let place = |left| Rect { left, ..line }.align(size.width(), size.height(), Anchor::Start);
        lefts.into_iter().map(place).filter(|rect| rect.right <= line.right).collect()
    }
}
