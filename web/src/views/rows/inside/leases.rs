//! The leases of an opened row, each tied to its keys. Only the leader's run down.

use super::{Map, hue};
use model::{
    present::{
        member::{label, staging::Zone},
        rows::inside::leases::Lease,
    },
    scene::{
        Anchor, Beat, Font, Gauge, Hue, Inner, Point, Rect, Route, Scene, Shape, Style, Thing,
        Tone, What,
    },
};

impl Map<'_> {
    pub(super) fn leases(&self, scene: &mut Scene) -> Option<()> {
        let room = self.floor.room(Zone::Leases)?;
        let shown = &self.inside.leases.shown;
        let count = (room.height() / 24).min(shown.len() as i32);
        for (lease, at) in shown.iter().zip(0..count) {
            let pitch = room.height() / count;
            let y = room.top + pitch * at + pitch / 2;
            self.lease(
                scene,
                lease,
                Rect::between(room.left + 5, room.right - 16, y, (pitch - 4).min(36)),
            );
        }
        Some(())
    }

    fn lease(&self, scene: &mut Scene, lease: &Lease, line: Rect) {
        let text = &self.words.map;
        let member = self.inside.member;
        let hue = if lease.left == Some(0) {
            Hue::Alarm
        } else {
            hue(self.all.rows.focus.lease == Some(lease.id))
        };
        let mut plate =
            self.thing(Inner::Lease(lease.id), line, Shape::Round, Style::Outlined).hue(hue);
        plate = plate.caption(0, &label::lease(lease.id), Font::BoldData, Tone::Hue);
        plate.captions[0].x = line.left + 30 - line.x();
        scene.add(plate.beat(Beat::Apply));
        let time = match lease.left {
            Some(0) => text.expired.into(),
            Some(left) if lease.ttl < 1000 => text.left_of((left + 9) / 10, lease.ttl),
            Some(left) => text.seconds((left + 9) / 10),
            None => text.ttl(lease.ttl),
        };
        let at = Point { x: line.right - 10, y: line.y() };
        let time = Thing::text(
            Inner::TimeLeft(lease.id).of(member),
            at,
            Anchor::End,
            &time,
            Font::Word,
            Tone::Hue,
        );
        let bar =
            Rect::between(line.left + 58, time.rect.left.min(line.right - 108) - 2, line.y(), 8);
        scene.add(time.hue(hue).beat(Beat::Store));
        if let Some(tenths) = lease.left.filter(|_| bar.width() >= 24) {
            self.gauge(scene, Gauge::Lease(lease.id), bar, tenths as u64, lease.ttl as u64 * 10);
        }
        for key in &lease.keys {
            let Some(name) = scene.find(&What::Key(key.clone()).of(member)) else { continue };
            let from = Point { x: line.right, y: line.y() };
            let to = Point { x: name.rect.left - 1, y: name.rect.y() };
            let x = line.right + 16;
            let tie = Route { from, controls: [Point { x, ..from }, Point { x, ..to }], to };
            scene.add(
                Thing::curve(Inner::Tie(key.clone()).of(member), tie, Style::Line)
                    .hue(hue)
                    .beat(Beat::Store),
            );
        }
    }
}
