//! The cable from your card or your figure to a member. It runs along the edge of the stage, and then straight
//! across where no card or circle is in its way.

use super::{
    Drawing,
    seating::{Outward, Seat},
    space::Room,
};
use crate::{
    read::Row,
    scene::{
        CubicBezier, Element, ElementKind, Em, HandleId, Hue, Point, PointF, Polyline, Rect, Ring,
        Scene, Shape, Style,
    },
    widgets::ClientFigure,
};
use engine::{
    base::{MachineId, stable_sort::Order},
    lab::script::TERMINAL,
    sim::Peer,
};

/// The room in which a cable bends from its lane to its socket.
const BEND_WIDTH: Em = Em(5.0);
/// Between a cable and the card that it passes, so that a message covers no entry.
const MAX_CLEARANCE: Em = Em(2.0);
/// The strip at the left of a whole ring in whose middle the cable runs, so that its messages have room.
pub(super) const CABLE_STRIP: Em = Em(6.0);
/// It bends this far from your figure, so that a message covers neither you nor a card.
const ELBOW: Em = Em(2.5);

impl Drawing<'_> {
    /// Draws the cable to the plug, and one to the member that has your request, if that's another.
    pub(super) fn cables(&self, scene: &mut Scene, space: &mut Room) {
        self.figure(scene);
        if self.origin().is_none() {
            return;
        }
        // a watch has no note, but its messages take the cable too
        let yours = self.requested().or(self.rows.narration.asked());
        let yours = yours.or_else(|| self.addressee()).or_else(|| self.watched());
        let asked = yours.filter(|member| Some(*member) != self.hints.endpoint);

        for (id, member) in
            [(HandleId::Cord.shared(), self.hints.endpoint), (ElementKind::Thread.shared(), asked)]
        {
            let Some(seat) = member.and_then(|member| self.seat(member)) else { continue };
            let cable = self.cable(seat);
            space.avoid(&cable);
            let path = cable.rounded_path(self.theme.tile_height.into());
            scene.add(Element::path(id, path, Style::Faint).hue(Hue::You));
            let end = Rect::square(self.socket(seat), self.theme.dot);
            scene.add(
                Element::new(Ring::CableEnd.of(seat.member), end, Shape::Round, Style::Solid)
                    .hue(Hue::You),
            );
        }
    }

    /// Returns the member to which your watch is on its way, while that's told.
    fn addressee(&self) -> Option<MachineId> {
        let mut yours = self.frame.packets.iter().filter(|it| it.from == Peer::Client(TERMINAL));
        let Peer::Member(member) = yours.find(|it| !it.is_dial)?.to else { return None };
        self.rows.narration.is_slow.then_some(member)
    }

    /// Draws you as a figure, where the page has no card for you beside the stage.
    fn figure(&self, scene: &mut Scene) {
        let Some(mut frame) = self.layout.you else { return };
        let name = self.layout.dock.is_none().then(|| frame.take_bottom(self.theme.line_height));
        let figure = Rect::square(frame.center(), frame.width().min(frame.height()));
        // a phone has no room below the figure, so only a first visit gets its name, beside it
        let beside =
            Rect { left: figure.right, right: figure.right + figure.width() * 3 / 2, ..figure };
        let name = name.or(self.options.section.names_signs.then_some(beside));
        ClientFigure::YOU.draw(&self.painter, scene, figure, name);
    }

    /// Returns where your requests set out.
    fn origin(&self) -> Option<Point> {
        let is_docked = self.layout.dock.is_some();
        let figure =
            self.layout.you.map(|it| if is_docked { it.center_top() } else { it.right_center() });
        self.hints.prompt.or(figure)
    }

    /// Returns where a cable meets a member: at its circle, because a request doesn't go straight into the store.
    /// On a phone, requests come from below.
    pub(super) fn socket(&self, seat: &Seat) -> Point {
        let towards = |x, y| self.rim(seat, PointF::from(seat.center).offset(x, y)).round();
        if self.hints.prompt.is_none() && self.layout.dock.is_some() {
            return towards(-1.0, 2.0);
        }
        match self.bypass(seat) {
            Some(y) => towards(0.0, f64::from(y - seat.center.y)),
            None => Point { x: self.layout.extent(seat).left, y: seat.center.y },
        }
    }

    /// Returns the height at which a cable passes a card that lies before its circle.
    fn bypass(&self, seat: &Seat) -> Option<i32> {
        let card = self.layout.cards.get(&seat.member)?.rect;
        if seat.outward == Outward::Right {
            return None;
        }

        let clearance = ((seat.pitch - card.height()) / 2).min(self.theme.px(MAX_CLEARANCE));
        let top = self.layout.sheets[seat.sheet].rect.top;
        let is_crowned = self.layout.sheets[seat.sheet].hub == Some(seat.member);
        let is_above = !is_crowned && card.top - clearance > top;
        Some(if is_above { card.top - clearance } else { card.bottom + clearance })
    }

    fn requested(&self) -> Option<MachineId> {
        self.rows.requests().find(|it| it.client == TERMINAL).map(|it| it.member)
    }

    fn watched(&self) -> Option<MachineId> {
        let has_yours = |row: &&Row| row.watchers.cursors.iter().any(|it| it.client == TERMINAL);
        self.rows.rows.iter().find(has_yours).map(|row| row.member.id)
    }

    /// Returns true if a line that belongs to a member passes no other one.
    pub(super) fn is_clear(&self, line: &Polyline, own: &Seat) -> bool {
        let mut others = self.layout.seats.iter().filter(|seat| seat.member != own.member);
        others.all(|seat| {
            let obstacle = self.layout.extent(seat).expand(self.theme.margin);
            !line.segments().any(|(from, to)| obstacle.intersects_segment(from, to))
        })
    }

    /// Returns the way of your requests.
    pub(super) fn cable(&self, seat: &Seat) -> Polyline {
        let (theme, socket) = (&self.theme, self.socket(seat));
        let prompt = self.origin().unwrap_or(self.hints.stage.center_bottom());
        if self.hints.prompt.is_none() && self.layout.dock.is_some() {
            // it goes up through the network, where no card is in its way
            let center = self.layout.sheets[seat.sheet].rect.center_x();
            let middle = if self.layout.sheets.len() > 1 { socket.x } else { center };
            let corners = [prompt, Point { x: middle, y: prompt.y - theme.gap }, socket];
            return Polyline(corners.map(PointF::from).into());
        }

        // it stays above the stores, and below the verdicts of a cut
        let is_cut = self.layout.sheets.len() > 1;
        let top = if is_cut { theme.button_height + theme.gap } else { 0 };
        let bottom = self.layout.stores.first().map_or(self.hints.stage.bottom, |it| it.top);
        let elbow_x = if self.layout.you.is_some() && !is_cut {
            prompt.x + theme.px(ELBOW)
        } else if prompt.x >= 0 {
            prompt.x + theme.padding
        } else if is_cut || prompt.y >= bottom || !self.measures.is_wide {
            prompt.x / 2
        } else {
            theme.px(CABLE_STRIP) / 2
        };
        if let Some(y) = self.bypass(seat) {
            let turns = [(elbow_x, prompt.y), (elbow_x, y), (socket.x, y)];
            let corners = [prompt].into_iter().chain(turns.map(|(x, y)| Point { x, y }));
            return Polyline(corners.chain([socket]).map(PointF::from).collect());
        }

        let curve = CubicBezier::via_x(prompt, prompt.x.midpoint(socket.x), socket).flattened();
        if prompt.y < bottom
            && socket.x - prompt.x >= theme.px(BEND_WIDTH)
            && self.is_clear(&curve, seat)
        {
            return curve;
        }

        let bend_x = (socket.x - theme.px(BEND_WIDTH)).max(elbow_x);
        let others = self.layout.seats.iter().filter(|other| other.member != seat.member);
        let obstacles =
            Vec::from_iter(others.map(|other| self.layout.extent(other).expand(theme.margin)));
        let route = |y: i32| {
            let corners = [
                prompt,
                Point { x: elbow_x, ..prompt },
                Point { x: elbow_x, y },
                if y == socket.y { socket } else { Point { x: bend_x, y } },
                socket,
            ];
            let mut corners = Vec::from(corners);
            corners.dedup();
            Polyline(corners.into_iter().map(PointF::from).collect())
        };

        let edges = obstacles.iter().flat_map(|rect| [rect.top - 1, rect.bottom + 1]);
        let mut lanes =
            Vec::from_iter(edges.chain([socket.y]).filter(|y| (top..bottom).contains(y)));
        lanes.order_by_key(|y| y.abs_diff(socket.y));
        // a step of a few pixels would look like a kink
        if (prompt.y - socket.y).abs() < theme.margin {
            lanes.insert(0, prompt.y);
        }
        lanes
            .into_iter()
            .map(route)
            .find(|it| self.is_clear(it, seat))
            .unwrap_or_else(|| route(socket.y))
    }
}
