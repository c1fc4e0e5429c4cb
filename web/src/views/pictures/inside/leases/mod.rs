//! The card of the leases, each tied to its keys. Only the leader's run down.

pub(super) mod closeup;
mod heap;
mod table;

use super::{Drawing, layout::Heights};
use figures::{
    read::{inside::leases::Lease, staging::CardId},
    scene::{Beat, CubicBezier, Element, ElementKind, Inner, Point, Rect, Scene, Style, Theme},
    widgets::{LeaseGauge, blue_if},
};

pub(super) fn heights(theme: &Theme, is_visited: bool) -> Heights {
    let line = theme.chip_pitch();
    Heights { compact: line, usual: if is_visited { 2 * line } else { line } }
}

impl Drawing<'_> {
    pub(super) fn leases(&self, scene: &mut Scene, body: Rect) {
        let leases = &self.inside.leases.shown;
        if leases.is_empty() {
            return self.purpose(scene, CardId::Leases, body);
        }

        let pitch = self.theme.chip_pitch();
        let count = (body.height() / pitch).min(leases.len() as i32);
        let mut block = body.with_height(count * pitch);
        for lease in &leases[..count as usize] {
            self.lease(scene, lease, block.take_top(pitch).with_height(self.theme.button_height));
        }
    }

    fn lease(&self, scene: &mut Scene, lease: &Lease, rect: Rect) {
        let member = self.inside.member;
        LeaseGauge { member, lease, key: None, timekeeper: None }.draw(&self.painter, scene, rect);
    }

    /// Draws a line from each lease to the living generations of its keys.
    pub(super) fn ties(&self, scene: &mut Scene) {
        for lease in &self.inside.leases.shown {
            let hue = blue_if(self.rows.focus.lease == Some(lease.id));
            let Some(&Element { rect, .. }) = scene.find(&self.id(Inner::Lease(lease.id))) else {
                continue;
            };
            for key in &lease.keys {
                let is_band = |element: &&Element| matches!(&element.id.kind, ElementKind::Generation { key: own, .. } if own == key);
                let Some(band) = scene.elements.iter().rfind(is_band) else { continue };

                let x = band.rect.right - self.theme.line_height;
                let tie =
                    CubicBezier::vertical(rect.center_bottom(), Point { x, y: band.rect.top });
                scene.add(
                    Element::curve(self.id(Inner::Tie(key.clone())), tie, Style::Faint)
                        .hue(hue)
                        .beat(Beat::Store),
                );
            }
        }
    }
}
