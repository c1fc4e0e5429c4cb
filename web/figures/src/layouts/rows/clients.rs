//! The clients: each is a figure with a wire to its member, and a bubble with what it asks or has received.

use super::Drawing;
use crate::{
    read::clients::Client,
    scene::{Em, Point, PointF, Polyline, Rect, Scene},
    widgets::{Bubble, ClientFigure, ClientFrames},
};
use account::request::Request;
use engine::{
    base::{ClientId, stable_sort::Order},
    lab::script::TERMINAL,
};

/// The least height of a client with its bubble above and its name below, and that of one with all in a line.
const MIN_TALL_HEIGHT: Em = Em(6.8);
const LINE_HEIGHT: Em = Em(2.6);
const MAX_ON_PHONE: usize = 3;

impl Drawing<'_> {
    /// Draws the clients, or only the wire from your card. Returns each one's wire.
    pub(super) fn clients(&self, scene: &mut Scene) -> Vec<(ClientId, Polyline)> {
        let mut wires = Vec::from_iter(self.card_wire().map(|wire| (ClientFigure::YOU, wire)));
        // your wire lies on top
        for (client, place) in self.client_frames().into_iter().rev() {
            place.draw(&self.painter, scene, Bubble { rows: self.rows, client });
            wires.extend(self.wire(client, &place).map(|wire| (ClientFigure::of(client), wire)));
        }

        let draw = |(client, corners): (ClientFigure, Vec<Point>)| {
            let wire = Polyline(corners.into_iter().map(PointF::from).collect());
            scene.add(client.wire(&wire, self.theme.button_height));
            (client.id, wire)
        };
        wires.into_iter().map(draw).collect()
    }

    /// Returns the corners of the wire from your card to the member that has your request, or else the plug.
    fn card_wire(&self) -> Option<Vec<Point>> {
        let from = self.hints.prompt?;
        let yours = self.rows.requests().find(|request| request.client == TERMINAL);
        let open = yours.filter(|request| !request.has_ended()).map(|request| request.member);
        let member = open
            .or(self.hints.endpoint)
            .or(yours.map(|it| it.member))
            .or(self.rows.narration.asked())?;
        let to = self.layout.row(member)?.circle.expand(self.theme.gap).left_center();

        let x = self.sizes.gutter.left + self.theme.margin;
        let mut corners = vec![from, Point { x, ..from }, Point { x, ..to }, to];
        corners.dedup();
        Some(corners)
    }

    /// Returns where a client's wire ends. Between your requests, yours follows the plug.
    fn socket(&self, client: &Client) -> Option<Point> {
        let is_idle =
            client.id == TERMINAL && client.request.as_ref().is_none_or(Request::has_ended);
        let member = if is_idle { self.hints.endpoint.or(client.member) } else { client.member };
        Some(self.layout.row(member?)?.circle.expand(self.theme.gap).left_center())
    }

    /// Returns the clients that have room. Each stands as near to its member as the others let it.
    fn client_frames(&self) -> Vec<(&Client, ClientFrames)> {
        let (area, base) = (self.sizes.clients, &self.hints.theme);
        let mut clients = Vec::from_iter(&self.rows.clients);
        if !self.hints.has_clients {
            return Vec::new();
        }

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
            let width = theme.width(&ClientFigure::of(client).name(&self.painter, line.width()));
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
        let (from, to, gutter) = (place.outlet, self.socket(client)?, self.sizes.gutter);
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
}
