//! Where the ring has its handles, and the answers that stay beside its members.

use super::{cards, geometry::Point, ring::Drawing, seating::Area, thread::is_below};
use crate::views::hands::{Hands, JOIN, Presence, Socket, sign};
use engine::{base::MachineId, lab::script::TERMINAL, sim::Peer};
use model::{
    present::play::reply::{at_member, replies},
    scene::{Grip, Hue, Rect, Scene, Style, Target, Thing, What},
    state::msg::HandMsg,
};

impl Drawing<'_> {
    pub fn handles(&self, scene: &mut Scene, hands: &mut Hands) {
        let layout = self.layout;
        let places: Vec<(MachineId, Rect)> = layout
            .members
            .iter()
            .map(|(id, at)| (*id, at.square(2.0 * layout.disc + 24.0)))
            .collect();
        // on a phone, a finger that moves across a text's picture wants to scroll
        if hands.presence == Presence::Shown || !layout.is_narrow() {
            hands.gestures.sides = Some(self.frame.sides.clone());
            let whole = Rect { left: 0, top: 0, right: scene.width, bottom: scene.height };
            let bin = Rect { left: whole.right - 76, top: whole.bottom - 44, ..whole };
            for view in &self.frame.members {
                hands.movable(view, bin, &places, Target { rect: whole, ..Target::default() });
            }
        }
        if hands.presence == Presence::Unseen {
            return;
        }
        hands.subjects(scene);
        let mut sockets = Vec::new();
        for (&(member, middle), (_, area)) in layout.members.iter().zip(places) {
            let way = layout.way(Peer::Client(TERMINAL), Peer::Member(member));
            let socket = way.map_or(middle.moved(-layout.disc, 0.0), |way| way.to);
            sockets.push(Socket { member, at: socket.pixel(), area });
        }
        let card = layout.place(Peer::Client(TERMINAL)).filter(|at| !is_below(*at));
        hands.plug(scene, sockets, card.map(|at| Point { x: 0.0, ..at }.pixel()));
        self.seams(scene, hands);
        if hands.presence == Presence::Shown {
            self.cord(scene, hands);
            self.replies(scene, hands);
        }
    }

    /// Leads the thread to the plug.
    fn cord(&self, scene: &mut Scene, hands: &Hands) -> Option<()> {
        let way = self.layout.way(Peer::Client(TERMINAL), Peer::Member(hands.endpoint?))?;
        scene.things.retain(|thing| thing.id.what != What::Thread);
        scene.add(Thing::path(What::Thread.shared(), way.path(), Style::Line).hue(Hue::You));
        Some(())
    }

    /// Puts a button into the shortest torn link between each side and the next.
    fn seams(&self, scene: &mut Scene, hands: &mut Hands) {
        let sides = &self.frame.sides;
        let place = |id: &MachineId| self.layout.place(Peer::Member(*id));
        for (at, pair) in sides.groups.windows(2).enumerate() {
            let links = pair[0]
                .iter()
                .flat_map(|a| pair[1].iter().filter_map(move |b| place(a).zip(place(b))));
            let shortest = links.min_by_key(|(a, b)| a.distance(*b) as i32);
            if let Some(((a, b), commands)) = shortest.zip(sides.join(pair[0][0], pair[1][0])) {
                let button = sign(Grip::Seam(at).shared(), a.towards(b, 0.5).pixel(), 32, JOIN)
                    .hue(Hue::Ink);
                hands.button(scene, button, self.words.stage.mend, HandMsg::Run(commands));
            }
        }
    }

    /// Stacks each member's last answers beside it, as many as there's room for.
    fn replies(&self, scene: &mut Scene, hands: &Hands) {
        let mut all = replies(hands.timeline);
        all.retain(|reply| self.frame.open.as_ref().is_none_or(|open| open.began != reply.began));
        let room = if self.layout.is_narrow() { 88 } else { 160 };
        for (member, middle) in
            self.layout.members.iter().filter(|(id, _)| all.iter().any(|it| it.member == *id))
        {
            let chips = |count| {
                at_member(&all, *member, count).into_iter().map(|reply| hands.reply(reply, room))
            };
            let width = chips(STACKED).map(|chip| chip.rect.width()).max().unwrap_or(0);
            let taken: Vec<Area> =
                scene.things.iter().filter(|it| is_obstacle(it)).map(|it| area(it.rect)).collect();
            let stack = (1..=chips(STACKED).len()).rev().find_map(|count| {
                let half = area(Rect::around(0, 0, width + 4, PITCH * count as i32 + 4)).half;
                Some((count, cards::place(self.layout, *middle, half, &taken)?.middle.pixel()))
            });
            let Some((count, at)) = stack else { continue };
            for (chip, line) in chips(count).zip(0..) {
                let y = at.y + PITCH * (2 * line + 1 - count as i32) / 2;
                scene.add(Thing { rect: Rect::around(at.x, y, width, chip.rect.height()), ..chip });
            }
        }
    }
}

/// The layout knows where the members are, and messages pass by.
fn is_obstacle(thing: &Thing) -> bool {
    let has_text =
        !thing.captions.is_empty() && thing.flight().is_none() && thing.id.what != What::Member;
    has_text || matches!(thing.id.what, What::Grip(_) | What::Tally(_))
}

fn area(rect: Rect) -> Area {
    let middle = Point { x: rect.x().into(), y: rect.y().into() };
    Area { middle, half: (f64::from(rect.width()) / 2.0, f64::from(rect.height()) / 2.0) }
}

const PITCH: i32 = 18;
const STACKED: usize = 3;
