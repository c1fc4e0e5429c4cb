//! The clients of a figure that shows one member. Each has a wire to that member's circle.

use crate::{
    read::{Rows, Source, clients::Client, intent},
    scene::{Em, Point, PointF, Polyline, Rect, Scene, Theme},
    widgets::{
        Bubble, ClientFigure, ClientFrames, Message, Painter,
        message::{Course, Lane, Route},
    },
};
use engine::{
    base::{MachineId, Peer},
    lab::script::TERMINAL,
};

const FIGURE: Em = Em(3.0);
/// From one client to the next one below it.
const PITCH: Em = Em(7.6);
/// On a narrow stage, from the left edge to the member's circle.
const NARROW_WIRE: Em = Em(4.4);
const MAX_CLIENTS: usize = 2;

/// Returns the places of a client and of the member's circle, in a line above a narrow picture.
pub fn frames_above(theme: &Theme, mut line: Rect, has_client: bool) -> (Rect, Rect) {
    let side = theme.button_height + theme.margin;
    line = Rect { top: line.bottom - side - theme.gap, ..line }.take_top(side);
    let client =
        line.take_left(if has_client { theme.px(NARROW_WIRE) } else { theme.margin + theme.gap });
    (client, line.take_left(side))
}

pub struct Clients<'a> {
    pub source: &'a Source<'a>,
    pub rows: &'a Rows,
    pub member: MachineId,
    pub circle: Rect,
    /// A column beside the member, or a place before its circle.
    pub area: Rect,
    /// Without a column, only one client is drawn, and this is the place of its bubble.
    pub bubble: Option<Rect>,
}

impl Clients<'_> {
    pub fn draw(&self, painter: &Painter, scene: &mut Scene) {
        let theme = &painter.theme;
        let is_here =
            |client: &&Client| client.id == TERMINAL || client.member == Some(self.member);
        let mut clients = Vec::from_iter(self.rows.clients.iter().filter(is_here));
        if self.bubble.is_some() {
            // the one that asked last is the subject
            let asker = self.rows.request.as_ref().map_or(TERMINAL, |it| it.client);
            let at = clients.iter().position(|client| client.id == asker).unwrap_or(0);
            clients = clients.into_iter().skip(at).take(1).collect();
        }

        for (position, client) in clients.into_iter().take(MAX_CLIENTS).enumerate() {
            let frames = self.frames(theme, position);
            if frames.name.bottom > scene.height {
                break;
            }
            let bubble = Bubble { rows: self.rows, client };
            frames.draw(painter, scene, bubble);
            // a wire to this member would be untrue while the client talks to another one
            if client.request.as_ref().is_none_or(|request| request.member == self.member) {
                self.wire(painter, scene, client, frames.outlet);
            }
        }
    }

    fn frames(&self, theme: &Theme, position: usize) -> ClientFrames {
        if let Some(bubble) = self.bubble {
            let figure = Rect { right: self.area.left + self.area.height(), ..self.area };
            let name = Rect { top: 0, ..figure.above(0) }.take_bottom(theme.line_height);
            let name =
                Rect { right: self.circle.left, ..name }.clamp(Rect::from_size(i32::MAX, i32::MAX));
            return ClientFrames { figure, name, bubble, outlet: figure.right_center() };
        }
        let side = theme.px(FIGURE);
        let highest = theme.button_height + theme.margin + side / 2;
        let y = self.circle.center_y().max(highest) + position as i32 * theme.px(PITCH);
        let figure = Rect::square(Point { x: self.area.left + side * 3 / 4, y }, side);
        let line = Rect { left: self.area.left, right: self.circle.left + theme.gap, ..figure };
        let bubble =
            line.expand(theme.padding).with_x_of(line).above(theme.button_height + theme.gap);
        ClientFrames {
            figure,
            name: line.below(theme.chip_height),
            bubble,
            outlet: figure.right_center(),
        }
    }

    /// Draws a client's wire, and its requests and answers on it.
    fn wire(&self, painter: &Painter, scene: &mut Scene, client: &Client, from: Point) {
        let (theme, to) = (&painter.theme, self.circle.expand(painter.theme.gap).left_center());
        let corners = if (from.y - to.y).abs() <= theme.margin {
            vec![Point { y: to.y, ..from }, to]
        } else {
            let x = self.circle.left;
            vec![from, Point { x, ..from }, Point { x, y: self.circle.bottom }]
        };
        let wire = Polyline(corners.into_iter().map(PointF::from).collect());
        scene.add(ClientFigure::of(client).wire(&wire, theme.margin));

        let (world, lane) = (self.source.timeline.world(), Lane::default());
        let ends = [Peer::Client(client.id), Peer::Member(self.member)];
        let packets = world.packets().filter(|it| ends.contains(&it.from) && ends.contains(&it.to));
        // a story holds the clock, so its request is in the bubble
        for packet in
            packets.filter(|it| self.rows.script.is_none() && !self.rows.holds_back(it.sent))
        {
            let Some(view) = self.source.frame.packet(packet.id) else { continue };
            let Some(intent) = intent::of_client_packet(self.rows, packet) else { continue };
            let way = if packet.from == ends[0] { wire.clone() } else { wire.clone().reversed() };
            let bounds = Rect::from_size(scene.width, scene.height);
            let route =
                Route { way, course: Course::Whole, lane: &lane, bounds, now: Some(self.rows.now) };
            let message = Message::new(painter, self.rows, view, Some(&intent));
            scene.elements.extend(message.element(painter, &route));
        }
    }
}
