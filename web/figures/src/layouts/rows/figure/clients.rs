//! The clients: each is a figure with a wire to its member, and a bubble with what it asks or has received.

use super::Figure;
use crate::{
    read::{Source, clients::Client, intent as ring, intent::has_load, request::Request},
    scene::{
        Control, Element, ElementKind, Em, Flight, MotionPath, Point, PointF, Polyline, Rect, Ring,
        Scene, Style,
    },
    widgets::{ClientFrames, Painter, Portrait, client_hue},
};
use engine::{base::stable_sort::Order, lab::script::TERMINAL, sim::Peer};

/// The least height of a client with its bubble above and its name below, and that of one with all in a line.
const MIN_TALL_HEIGHT: Em = Em(6.8);
const LINE_HEIGHT: Em = Em(2.6);
const MAX_ON_PHONE: usize = 3;

impl Figure<'_> {
    fn portrait(&self) -> Portrait<'_> {
        Portrait { painter: self.painter, theme: self.theme, rows: self.rows, hints: self.hints }
    }

    pub(super) fn clients(&self, scene: &mut Scene, source: &Source) {
        // your wire lies on top
        for (client, place) in self.places().into_iter().rev() {
            self.portrait().client(scene, client, &place);
            let Some(wire) = self.wire(client, &place) else { continue };
            let path = Polyline(wire.iter().map(|it| PointF::from(*it)).collect());
            let path = path.rounded_path(self.theme.margin.into());
            let kind = if client.id == TERMINAL {
                ElementKind::Thread
            } else {
                ElementKind::Ring(Ring::ClientWire(client.id))
            };
            scene.add(Element::path(kind.shared(), path, Style::Faint).hue(client_hue(client)));
            self.client_messages(scene, source, client, &wire);
        }
    }

    /// Returns where a client's wire ends. Between your requests, yours follows the plug.
    fn socket(&self, client: &Client) -> Option<Point> {
        let is_idle =
            client.id == TERMINAL && client.request.as_ref().is_none_or(Request::has_ended);
        let member = if is_idle { self.hints.endpoint.or(client.member) } else { client.member };
        Some(self.layout.row(member?)?.circle.expand(self.theme.gap).left_center())
    }

    /// Returns the clients that have room. Each stands as near to its member as the others let it.
    fn places(&self) -> Vec<(&Client, ClientFrames)> {
        let (area, base) = (self.sizes.clients, &self.hints.theme);
        let mut clients = Vec::from_iter(&self.rows.clients);
        if self.sizes.is_phone {
            clients.truncate(MAX_ON_PHONE);
            let count = clients.len();
            let placed = clients.into_iter().enumerate().map(|(at, client)| {
                let line = area.column(at, count).with_height(area.height() - base.margin);
                let place = self.in_line(client, line);
                (client, ClientFrames { outlet: place.figure.center_bottom(), ..place })
            });
            return placed.collect();
        }

        let share = area.height() / clients.len().max(1) as i32;
        let is_tall = share >= base.px(MIN_TALL_HEIGHT);
        let height = if is_tall {
            share.min(base.px(ClientFrames::TALL_HEIGHT))
        } else if clients.iter().any(|client| self.has_name(client)) {
            self.stack_height()
        } else {
            base.px(LINE_HEIGHT)
        };
        clients.truncate((area.height() / height) as usize);
        let wanted = |client: &Client| self.socket(client).map_or(area.bottom, |it| it.y);
        clients.order_by_key(|client| wanted(client));

        let (mut top, mut placed) = (area.top, Vec::new());
        for (at, client) in clients.iter().enumerate() {
            let lowest = area.bottom - height * (clients.len() - at) as i32;
            let above = if is_tall {
                ClientFrames::tall(base, Rect::from_size(0, height)).outlet.y
            } else {
                height / 2
            };
            top = (wanted(client) - above).max(top).min(lowest);
            let frame = Rect { top, bottom: top + height, ..area };
            placed.push((
                *client,
                if is_tall { ClientFrames::tall(base, frame) } else { self.in_line(client, frame) },
            ));
            top += height;
        }
        placed
    }

    fn in_line(&self, client: &Client, mut line: Rect) -> ClientFrames {
        let (theme, outlet) = (&self.theme, line.right_center());
        let figure = line.take_left(line.height()).expand(-theme.stroke / 2);
        // beside each other, a long name would leave no room for the bubble
        let name = if self.has_name(client) {
            let middle = line.center_y();
            let top = (middle - self.stack_height() / 2).max(self.sizes.clients.top);
            line = Rect { top, bottom: top + self.stack_height(), ..line };
            line.take_top(theme.line_height).shrink_x(theme.stroke)
        } else {
            let width = theme.width(&self.painter.client_name(client, line.width()));
            line.take_left(width + theme.padding).shrink_x(theme.padding / 2)
        };
        let bubble = line.with_height(theme.chip_height + theme.stroke).shrink_x(theme.stroke);
        ClientFrames { figure, name, bubble, outlet }
    }

    fn has_name(&self, client: &Client) -> bool {
        self.painter.names.client(client.id).is_some()
    }

    /// Returns the height of a name above a bubble.
    fn stack_height(&self) -> i32 {
        self.theme.line_height + self.theme.chip_height + self.theme.stroke
    }

    /// Returns the corners of a client's wire.
    fn wire(&self, client: &Client, place: &ClientFrames) -> Option<Vec<Point>> {
        let (from, to, gutter) = (place.outlet, self.socket(client)?, self.columns.gutter);
        let mut corners = if self.sizes.is_phone {
            let (x, y) = (self.theme.stroke, self.sizes.clients.bottom - self.theme.stroke);
            vec![from, Point { y, ..from }, Point { x, y }, Point { x, ..to }, to]
        } else if (from.y - to.y).abs() <= self.theme.gap {
            // a step of a few pixels would look like a kink
            vec![Point { y: to.y, ..from }, to]
        } else {
            let x = gutter.left + self.theme.gap;
            vec![from, Point { x, ..from }, Point { x, ..to }, to]
        };
        corners.dedup();
        Some(corners)
    }

    /// Draws what travels between a client and its member.
    fn client_messages(&self, scene: &mut Scene, source: &Source, client: &Client, wire: &[Point]) {
        let (world, peer) = (source.timeline.world(), Peer::Client(client.id));
        // a story's clock stands still, and its bubble says what has happened
        if self.rows.script.is_some() || has_load(world) {
            return;
        }
        let own = source.frame.packets.iter().filter(|it| it.from == peer || it.to == peer);
        let own = Vec::from_iter(own.filter(|it| !it.held && !self.rows.holds_back(it.sent)));
        for (id, intent) in ring::intents(world, &own, self.rows) {
            let Some(packet) = source.frame.packet(id) else { continue };
            let painter = Painter { theme: self.hints.theme, ..self.painter };
            let text = painter.theme.fit(
                painter.intent_wordings(&intent),
                self.columns.log.width().max(self.columns.store.width()) / 2,
            );
            let pill = painter.pill(Ring::Packet(id).shared(), text, Style::Solid);

            // it stays clear of the figure and the circle, as far as the stage lets it
            let (half, end) = (pill.rect.width() / 2, wire[wire.len() - 1]);
            let (least, most) = if self.sizes.is_phone {
                (half, i32::MAX)
            } else {
                (wire[0].x + half, end.x - half)
            };
            let way = wire.iter().map(|it| Point { x: it.x.max(least).min(most), ..*it });
            let mut way = Vec::from_iter(way);
            if packet.to == peer {
                way.reverse();
            }
            let flight =
                Flight { way: MotionPath::Polyline(way), sent: packet.sent, due: packet.due };
            scene.add(
                pill.hue(client_hue(client))
                    .control(Control::Pointer)
                    .flying(flight, self.rows.now),
            );
        }
    }
}
