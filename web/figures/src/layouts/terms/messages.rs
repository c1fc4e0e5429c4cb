//! What travels between the logs: dots in the gutter, and entries along their columns.

use super::Drawing;
use crate::{
    read::network,
    scene::{Beat, CubicBezier, Polyline, Scene, Text},
    widgets::{
        Message,
        message::{Course, Lane, Route},
    },
};
use account::cluster::message::Class;

/// How far a message gets on a cut link, from 0 to 1.
const CUT_AT: f64 = 0.5;

impl Drawing<'_> {
    pub(super) fn messages(&self, scene: &mut Scene) {
        for message in &self.rows.network.messages {
            let packet = &message.packet;
            let is_heartbeat = matches!(packet.class, Class::Heartbeat | Class::HeartbeatAnswer);
            if !packet.held && (is_heartbeat || self.rows.holds_back(packet.sent)) {
                continue;
            }
            let Some((way, wordings)) =
                self.along_column(message).or_else(|| self.in_gutter(message))
            else {
                continue;
            };
            let route = Route {
                way,
                course: Course::Whole,
                lane: &Lane::default(),
                bounds: self.columns.stage,
                now: Some(self.rows.now),
            };
            let message =
                Message { wordings, ..Message::new(&self.painter, self.rows, packet, None) };
            scene
                .elements
                .extend(message.element(&self.painter, &route).map(|it| it.beat(Beat::Send)));
        }
    }

    fn in_gutter(&self, message: &network::Message) -> Option<(Polyline, Vec<Text>)> {
        let (from, to) = self.layout.row(message.from).zip(self.layout.row(message.to))?;
        let [start, end] = [from, to].map(|row| row.circle.expand(self.theme.gap).right_center());
        let arc = CubicBezier::via_x(start, self.columns.log.left - self.theme.gap, end);
        Some((if message.is_doomed { arc.until(CUT_AT) } else { arc }.flattened(), Vec::new()))
    }

    /// Returns the way of a message's entries, and their terms. They would distract from the votes, and from a probe that won't fit.
    fn along_column(&self, message: &network::Message) -> Option<(Polyline, Vec<Text>)> {
        let packet = &message.packet;
        if packet.held
            || message.is_doomed
            || self.exchange.round.is_some()
            || self.exchange.misfits.contains(&packet.id)
        {
            return None;
        }
        let (from, to) = self.layout.row(message.from).zip(self.layout.row(message.to))?;
        let columns = message
            .entries
            .iter()
            .filter_map(|entry| self.scale.around(entry.index as i64, from.entries));
        let start = columns.reduce(|all, next| all.union(next))?;
        let terms = message
            .entries
            .iter()
            .fold(Text::default(), |all, entry| all + Text::literal(entry.term));
        let way =
            Polyline::straight(start.center().into(), to.entries.with_x_of(start).center().into());
        Some((
            way,
            vec![terms, Text::words(self.painter.words.ring.entries(message.entries.len()))],
        ))
    }
}
