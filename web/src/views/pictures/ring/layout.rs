//! The layout of the stage in CSS pixels, without drawing anything.

use super::{
    seating::{Detail, Seating},
    thread,
};
use engine::{
    base::MachineId,
    lab::script::TERMINAL,
    sim::{ClientId, Peer},
};
use model::{
    present::cluster::frame::Seat,
    scene::{PointF, Polyline, Rect},
    state::ui::Room,
};

/// Where members and clients are drawn. It depends on the stage's size and on how many there are.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Layout {
    room: Room,
    pub width: f64,
    pub height: f64,
    seats: Vec<Seat>,
    clients_count: usize,
    /// The radius of a member's circle, and of everything around it.
    pub radius: f64,
    pub disc: f64,
    /// Sorted by ID: clockwise on the ring.
    pub members: Vec<(MachineId, PointF)>,
    /// The middle of each client's card. With a prompt beside the stage, client 1 has no card.
    pub clients: Vec<PointF>,
    /// Half the width and half the height of a client's card.
    pub card: (f64, f64),
    pub detail: Detail,
    /// The way from the prompt to each member.
    pub(super) threads: Vec<Vec<PointF>>,
    /// Where logs and clients' cards are.
    taken: Vec<Rect>,
}

impl Layout {
    pub fn new(room: Room, seats: &[Seat], clients: usize) -> Layout {
        let (width, height) = (f64::from(room.width), f64::from(room.height));
        let cards = clients.saturating_sub(usize::from(room.prompt.is_some()));
        let prompt = prompt(room);
        let Seating { form, members, clients: places } =
            Seating::new((width, height), seats, cards, prompt);
        let middles: Vec<PointF> = members.iter().map(|(_, at)| *at).collect();
        let logs = middles.iter().filter_map(|at| form.log(*at));
        let cards = places.iter().map(|at| form.card_at(*at));
        Layout {
            threads: prompt.map_or(Vec::new(), |at| thread::threads(at, &middles, form.disc())),
            taken: logs.chain(cards).collect(),
            room,
            width,
            height,
            seats: seats.to_vec(),
            clients_count: clients,
            radius: form.radius,
            disc: form.disc(),
            members,
            clients: places,
            card: form.card,
            detail: form.detail,
        }
    }

    /// True if this layout was made for the same stage, members and clients.
    pub fn is_for(&self, room: Room, seats: &[Seat], clients: usize) -> bool {
        self.room == room && self.seats == seats && self.clients_count == clients
    }

    /// The middle of a member or client; for client 1, the edge of the prompt.
    pub fn place(&self, peer: Peer) -> Option<PointF> {
        match (peer, prompt(self.room)) {
            (Peer::Member(id), _) => {
                self.members.iter().find(|(member, _)| *member == id).map(|(_, at)| *at)
            }
            (Peer::Client(TERMINAL), Some(prompt)) => Some(prompt),
            (Peer::Client(id), prompt) => {
                let first = 1 + usize::from(prompt.is_some());
                self.clients.get(usize::try_from(id).ok()?.checked_sub(first)?).copied()
            }
        }
    }

    /// True for the client that the prompt stands for.
    pub fn has_prompt(&self, client: ClientId) -> bool {
        client == TERMINAL && self.room.prompt.is_some()
    }

    /// True for the stage of a phone. Half of a comparison is as narrow, but has the prompt beside it.
    pub fn is_narrow(&self) -> bool {
        self.width < 440.0 && prompt(self.room).is_none_or(thread::is_below)
    }

    /// True if no member, log or card is in this area.
    pub(super) fn is_free(&self, area: Rect) -> bool {
        self.members.iter().all(|(_, at)| area.distance_to(*at) >= self.disc)
            && !self.taken.iter().any(|taken| taken.intersects(area))
    }

    /// The way of a message, from the edge of its sender to the edge of its receiver.
    pub fn way(&self, from: Peer, to: Peer) -> Option<Polyline> {
        let (a, b) = (self.place(from)?, self.place(to)?);
        let is_prompt = |peer| peer == Peer::Client(TERMINAL) && self.room.prompt.is_some();
        if !is_prompt(from) && !is_prompt(to) {
            return Some(match (from, to) {
                (Peer::Client(_), _) => self.wire((from, a), (to, b)),
                (_, Peer::Client(_)) => self.wire((to, b), (from, a)).reversed(),
                _ => Polyline::straight(self.rim(from, a, b), self.rim(to, b, a)),
            });
        }
        let seat = self.members.iter().position(|(id, _)| [from, to].contains(&Peer::Member(*id)));
        let thread = Polyline(self.threads[seat?].clone());
        Some(if is_prompt(to) { thread.reversed() } else { thread })
    }

    /// The line from a client's card to a member. It bends around other members, or it would seem to end at one of them.
    fn wire(&self, (client, card): (Peer, PointF), (member, seat): (Peer, PointF)) -> Polyline {
        let bent = |pixels: f64| {
            let pull = card.midpoint(seat).beside(seat, pixels);
            let from = self.rim(client, card, card.lerp(pull, 2.0));
            let to = self.rim(member, seat, seat.lerp(pull, 2.0));
            let parts = (0..=WIRE_PIECES).map(|piece| f64::from(piece) / f64::from(WIRE_PIECES));
            let points = parts.map(|part| from.lerp(pull, part).lerp(pull.lerp(to, part), part));
            Polyline(points.collect())
        };
        let is_clear = |at: &PointF| {
            let mut others = self.members.iter().filter(|(_, other)| *other != seat);
            (0.0..self.width).contains(&at.x)
                && (0.0..self.height).contains(&at.y)
                && others.all(|(_, other)| at.distance(*other) > self.disc + 2.0 * OFF)
        };
        let straight =
            Polyline::straight(self.rim(client, card, seat), self.rim(member, seat, card));
        if bent(0.0).0.iter().all(is_clear) {
            return straight;
        }
        let bends =
            (1..=12).flat_map(|step| [step, -step]).map(|step| f64::from(step) * self.disc / 2.0);
        bends.map(bent).find(|line| line.0.iter().all(is_clear)).unwrap_or(straight)
    }

    /// The way of a snapshot: beside the other messages, because it has its own connection.
    pub fn way_apart(&self, from: Peer, to: Peer) -> Option<Polyline> {
        let way = self.way(from, to)?;
        let (a, b) = (way.start(), way.end());
        Some(Polyline::straight(a.beside(b, APART), b.beside(a, -APART)))
    }

    /// The point on the outline of `peer` that faces `other`.
    fn rim(&self, peer: Peer, at: PointF, other: PointF) -> PointF {
        let distance = at.distance(other).max(1.0);
        let part = match peer {
            Peer::Member(_) => (self.disc + OFF) / distance,
            Peer::Client(_) => {
                let (dx, dy) = ((other.x - at.x).abs(), (other.y - at.y).abs());
                let across = if dx > 0.0 { self.card.0 / dx } else { f64::MAX };
                let down = if dy > 0.0 { self.card.1 / dy } else { f64::MAX };
                across.min(down)
            }
        };
        at.lerp(other, part.min(0.42))
    }
}

/// The distance between a member's outermost ring and the ends of its messages' ways.
const OFF: f64 = 6.0;
/// The distance between the two connections of a pair of members.
const APART: f64 = 16.0;
/// How many straight pieces a bent wire has.
const WIRE_PIECES: u32 = 24;

fn prompt(room: Room) -> Option<PointF> {
    room.prompt.map(|(x, y)| PointF { x: f64::from(x), y: f64::from(y) })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ring(members: usize) -> Vec<Seat> {
        MachineId::first(members as u64).map(|id| Seat { id, learner: false }).collect()
    }

    #[test]
    fn a_message_travels_from_edge_to_edge() {
        let layout = Layout::new(Room::new(680, 640), &ring(5), 1);
        let way = layout.way(Peer::Member(MachineId(1)), Peer::Member(MachineId(2))).unwrap();
        assert!((way.start().distance(layout.members[0].1) - layout.disc - OFF).abs() < 1e-9);
        assert!((way.end().distance(layout.members[1].1) - layout.disc - OFF).abs() < 1e-9);
        let way = layout.way(Peer::Client(1), Peer::Member(MachineId(1))).unwrap();
        assert!((way.start().x - layout.clients[0].x).abs() <= layout.card.0 + 1e-9);
        assert_eq!(layout.way(Peer::Client(1), Peer::Member(MachineId(99))), None);
    }

    #[test]
    fn a_clients_wire_passes_behind_no_other_member() {
        for (width, height, members) in [(900, 700, 3), (900, 700, 5), (680, 640, 3)] {
            let room = Room { prompt: Some((-16, 300)), ..Room::new(width, height) };
            let layout = Layout::new(room, &ring(members), 4);
            for (client, (id, _)) in
                (2..=4).flat_map(|it| std::iter::repeat(it).zip(&layout.members))
            {
                let way = layout.way(Peer::Client(client), Peer::Member(*id)).unwrap();
                for at in (0..=100).map(|step| way.at(f64::from(step) / 100.0)) {
                    let mut others = layout.members.iter().filter(|it| it.0 != *id);
                    let is_clear = others.all(|it| at.distance(it.1) > layout.disc);
                    assert!(is_clear, "c{client} to {id} of {members}, {width} wide");
                }
            }
        }
    }

    #[test]
    fn your_requests_leave_from_the_prompt() {
        let room = Room { prompt: Some((-16, 300)), ..Room::new(680, 640) };
        let layout = Layout::new(room, &ring(5), 2);
        assert_eq!(layout.clients.len(), 1, "only client 2 has a card");
        let ask = layout.way(Peer::Client(1), Peer::Member(MachineId(3))).unwrap();
        assert_eq!(ask.start(), PointF { x: -16.0, y: 300.0 });
        let answer = layout.way(Peer::Member(MachineId(3)), Peer::Client(1)).unwrap();
        assert_eq!((answer.start(), answer.end()), (ask.end(), ask.start()));
        assert!(ask.at(0.3).distance(answer.at(0.7)) < 1e-9, "both follow the same curve");
        assert_eq!(layout.place(Peer::Client(2)), Some(layout.clients[0]));
    }
}
