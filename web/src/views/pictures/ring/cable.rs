//! The cable from your card to a member. It runs along the edge of the stage, and then straight
//! across where no card or circle is in its way.

use super::{
    Drawing,
    seating::{Outward, Seat},
    space::FreeSpace,
};
use engine::{base::MachineId, lab::script::TERMINAL, sim::Peer};
use model::{
    scene::{
        Element, ElementKind, Em, HandleId, Hue, Point, PointF, Polyline, Rect, Ring, Scene, Shape,
        Style,
    },
    stable_sort::Order,
};

/// The room in which a cable bends from its lane to its socket.
const BEND_WIDTH: Em = Em(5.0);

impl Drawing<'_> {
    /// Draws the cable to the plug, and one to the member that has your request, if that's another.
    pub(super) fn cables(&self, scene: &mut Scene, space: &mut FreeSpace) {
        if self.hints.prompt.is_none() {
            return;
        }
        let yours = self.rows.requests().find(|it| it.client == TERMINAL).map(|it| it.member);
        // a watch has no note, but its messages take the cable too
        let yours = yours.or(self.rows.narration.asked()).or_else(|| self.addressee());
        let asked = yours.filter(|member| Some(*member) != self.hints.endpoint);

        for (id, member) in
            [(HandleId::Cord.shared(), self.hints.endpoint), (ElementKind::Thread.shared(), asked)]
        {
            let Some(seat) = member.and_then(|member| self.seat(member)) else { continue };
            let cable = self.cable(seat);
            space.avoid(&cable);
            // across the network, it must not be taken for a message
            let style = if seat.outward == Outward::Right { Style::Link } else { Style::Faint };
            scene.add(
                Element::path(id, cable.rounded_path(self.theme.tile_height.into()), style)
                    .hue(Hue::You),
            );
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

    /// Returns where a cable meets a member: the left edge of its card or of its circle. A phone has no
    /// room there, and its requests come from below.
    pub(super) fn socket(&self, seat: &Seat) -> Point {
        if self.hints.prompt.is_none() && self.layout.dock.is_some() {
            return self.rim(seat, PointF::from(seat.center).offset(-1.0, 1.0)).round();
        }
        Point { x: self.layout.extent(seat).left, y: seat.center.y }
    }

    /// Returns the way of your requests. Without a card beside the stage, they come from below.
    pub(super) fn cable(&self, seat: &Seat) -> Polyline {
        let Some(prompt) = self.hints.prompt else {
            let start = PointF::from(self.hints.stage.center_bottom());
            return Polyline::straight(start, self.rim(seat, start));
        };

        let (theme, socket) = (&self.theme, self.socket(seat));
        let elbow_x = prompt.x / 2;
        let bend_x = (socket.x - theme.px(BEND_WIDTH)).max(elbow_x);
        let others = self.layout.seats.iter().filter(|other| other.member != seat.member);
        let obstacles =
            Vec::from_iter(others.map(|other| self.layout.extent(other).expand(theme.margin)));
        let route = |y: i32| {
            let corners = [
                prompt,
                Point { x: elbow_x, ..prompt },
                Point { x: elbow_x, y },
                Point { x: bend_x, y },
                socket,
            ];
            let mut corners = Vec::from(corners);
            corners.dedup();
            Polyline(corners.into_iter().map(PointF::from).collect())
        };

        let edges = obstacles.iter().flat_map(|rect| [rect.top - 1, rect.bottom + 1]);
        let mut lanes = Vec::from_iter(
            edges.chain([socket.y]).filter(|y| (0..self.hints.stage.bottom).contains(y)),
        );
        lanes.order_by_key(|y| y.abs_diff(socket.y));
        // a step of a few pixels would look like a kink
        if (prompt.y - socket.y).abs() < theme.margin {
            lanes.insert(0, prompt.y);
        }
        let is_clear = |route: &Polyline| {
            let mut across = route.segments().filter(|(_, to)| to.x > f64::from(elbow_x));
            across.all(|(from, to)| !obstacles.iter().any(|it| it.intersects_segment(from, to)))
        };
        lanes.into_iter().map(route).find(is_clear).unwrap_or_else(|| route(socket.y))
    }
}
