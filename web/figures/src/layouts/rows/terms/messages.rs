//! What travels between the logs: messages in the gutter, and entries along their columns.

use super::{Drawing, detail};
use crate::{
    layouts::rows::messages::{CUT_AT, HELD_AT, flight},
    read::network::Message,
    scene::{Beat, Control, CubicBezier, ElementKind, Hue, Layer, Rect, Scene, Style, Text},
    widgets::sign::sign,
};
use account::cluster::message::Class;

impl Drawing<'_> {
    pub(super) fn messages(&self, scene: &mut Scene) {
        for message in &self.rows.network.messages {
            let packet = &message.packet;
            let is_heartbeat = matches!(packet.class, Class::Heartbeat | Class::HeartbeatAnswer);
            if packet.held || !is_heartbeat && !self.rows.holds_back(packet.sent) {
                self.message(scene, message);
            }
        }
    }

    fn message(&self, scene: &mut Scene, message: &Message) {
        let (theme, packet, now) = (&self.theme, &message.packet, self.rows.now);
        let Some((from, to)) = self.layout.row(message.from).zip(self.layout.row(message.to))
        else {
            return;
        };
        let [start, end] = [from, to].map(|row| row.circle.expand(theme.gap).right_center());
        let arc = CubicBezier::via_x(start, self.columns.log.left - theme.gap, end);
        let route = if message.is_doomed { arc.until(CUT_AT) } else { arc };

        let rect = Rect::square(route.point(HELD_AT), theme.line_height);
        let hue =
            if packet.refuses { Hue::Alarm } else { packet.term.map_or(Hue::Grey, Hue::Term) };
        let mark = sign(packet.class, packet.refuses)
            .element(ElementKind::Message(packet.id).shared(), rect);
        let mark = mark.hue(hue).control(Control::Pointer).beat(Beat::Send);
        if packet.held {
            return scene.add(mark);
        }
        scene.add(mark.flying(flight(message, route), now));

        // entries would distract from the votes, and from a probe that won't fit
        if self.exchange.round.is_some()
            || message.is_doomed
            || self.exchange.misfits.contains(&packet.id)
        {
            return;
        }
        for entry in &message.entries {
            let Some(start) = self.scale.around(entry.index as i64, from.entries) else { continue };
            let way = CubicBezier::straight(start.center(), to.entries.with_x_of(start).center());
            let id =
                detail(Layer::Badges, &format!("copy in {:?}", packet.id), entry.index as usize)
                    .shared();
            let rect = self.painter.in_column(start).with_height(theme.chip_height);
            let term = theme.fit([Text::literal(entry.term).bold()], rect.width());
            let copy = theme.tile(id, &[term], Style::Solid, rect);
            scene.add(
                copy.hue(Hue::Term(entry.term)).beat(Beat::Send).flying(flight(message, way), now),
            );
        }
    }
}
