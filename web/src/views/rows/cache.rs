//! What the rows keep from one picture to the next, and the ring that they unroll from.

use super::member;
use crate::{
    present::{cluster::frame::Frame, member::Disks},
    scene::{Rect, Scene},
    state::look::Room,
    views::cluster::geometry::Layout,
};
use std::rc::Rc;

#[derive(Default)]
pub struct RowsCache {
    pub(super) disks: Disks,

    /// The ring's circles, if the ring was the last thing on the stage.
    ring: Option<(Rc<Layout>, Rc<Frame>)>,
    /// When the rows took its place, by the real clock.
    opened_ms: Option<f64>,
}

impl RowsCache {
    /// Notes that another level is on the stage. The ring comes with its layout, so that it can unroll.
    pub fn leave(&mut self, ring: Option<(Rc<Layout>, Rc<Frame>)>) {
        self.ring = ring;
        self.opened_ms = None;
    }

    /// Returns the ring's circles, where they were on the screen. Both pictures end at the stage's right edge.
    pub(super) fn opening(&mut self, stage: Room, head: i32, now_ms: f64) -> Option<Rc<Scene>> {
        let is_recent = now_ms - *self.opened_ms.get_or_insert(now_ms) < SETTLING_MS;
        let (layout, frame) = self.ring.as_ref().filter(|_| is_recent)?;
        let left = f64::from(stage.width) - layout.width;
        let size = 2 * layout.radius as i32;
        let circles = layout.members.iter().filter_map(|(id, at)| {
            let rect = Rect::around((left + at.x) as i32, at.y as i32 - head, size, size);
            Some(member::body(frame.member(*id)?, rect))
        });
        Some(Rc::new(Scene { things: circles.collect(), ..Scene::default() }))
    }
}

/// How long it may take until the stage has been measured again.
const SETTLING_MS: f64 = 500.0;
