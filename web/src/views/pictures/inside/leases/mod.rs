//! The card of the leases, each tied to its keys. Only the leader's run down.

pub(super) mod closeup;
mod heap;
mod table;

use super::{Drawing, layout::Heights};
use figures::{
    read::{entry::label, inside::leases::Lease, staging::CardId},
    scene::{
        Anchor, Beat, CubicBezier, Element, ElementKind, Gauge, Hue, Inner, Point, Rect, Scene,
        Shape, Style, Theme,
    },
    widgets::blue_if,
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
        let theme = &self.theme;
        let hue = if lease.seconds_left() == Some(0) {
            Hue::Alarm
        } else {
            blue_if(self.rows.focus.lease == Some(lease.id))
        };
        let mut line = rect.shrink_x(theme.padding);
        let time = theme.fit(self.painter.lease_time(lease), line.width());
        let plate = Element::new(self.id(Inner::Lease(lease.id)), rect, Shape::Round, Style::Card);
        let plate = theme.write(
            plate,
            &time,
            line.take_right(theme.width(&time) + theme.padding),
            Anchor::End,
        );
        scene.add(plate.hue(hue).aliases([label::lease(lease.id)]).beat(Beat::Apply));

        if let Some(left) = lease.left {
            self.painter.gauge(
                scene,
                self.inside.member,
                Gauge::Lease(lease.id),
                line,
                left.us(),
                (lease.ttl as u64).saturating_mul(1_000_000),
            );
        }
    }

    /// Draws a line from each lease to the living generations of its keys.
    pub(super) fn ties(&self, scene: &mut Scene) {
        for lease in &self.inside.leases.shown {
            let Some(&Element { rect, hue, .. }) = scene.find(&self.id(Inner::Lease(lease.id)))
            else {
                continue;
            };
            for key in &lease.keys {
                let is_band = |element: &&Element| matches!(&element.id.kind, ElementKind::Generation { key: own, .. } if own == key);
                let Some(band) = scene.elements.iter().rfind(is_band) else { continue };

                // it ends at the key's clock
                let x = band.rect.right - self.theme.line_height;
                let tie = CubicBezier::vertical(
                    Point { x, y: rect.bottom },
                    Point { x, y: band.rect.top },
                );
                scene.add(
                    Element::curve(self.id(Inner::Tie(key.clone())), tie, Style::Faint)
                        .hue(hue)
                        .beat(Beat::Store),
                );
            }
        }
    }
}
