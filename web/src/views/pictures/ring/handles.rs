//! Where the ring has its handles, and the answers that stay beside its members.

use super::{cards, drawing::Drawing, thread::is_below};
use crate::views::pictures::handles::{HandleBuilder, JOIN, Socket, Visibility, sign};
use engine::{base::MachineId, lab::script::TERMINAL, sim::Peer};
use model::{
    present::pictures::handles::reply::{at_member, replies},
    scene::{Element, ElementKind, HandleId, Hue, PointF, Rect, Scene, Style, Target},
    state::msg::GestureMsg,
};

impl Drawing<'_> {
    pub fn handles(&self, scene: &mut Scene, handles: &mut HandleBuilder) {
        let layout = self.layout;
        let places: Vec<(MachineId, Rect)> = layout
            .members
            .iter()
            .map(|(id, at)| (*id, at.square(2.0 * layout.disc + 24.0)))
            .collect();
        // on a phone, a finger that moves across a text's picture wants to scroll
        if handles.visibility == Visibility::Shown || !layout.is_narrow() {
            handles.gestures.sides = Some(self.frame.sides.clone());
            let whole = Rect { left: 0, top: 0, right: scene.width, bottom: scene.height };
            let bin = Rect { left: whole.right - 76, top: whole.bottom - 44, ..whole };
            for view in &self.frame.members {
                handles.movable(view, bin, &places, Target { rect: whole, ..Target::default() });
            }
        }
        if handles.visibility == Visibility::Unseen {
            return;
        }
        handles.subjects(scene);
        let mut sockets = Vec::new();
        for (&(member, middle), (_, area)) in layout.members.iter().zip(places) {
            let way = layout.way(Peer::Client(TERMINAL), Peer::Member(member));
            let socket = way.map_or(middle.offset(-layout.disc, 0.0), |way| way.end());
            sockets.push(Socket { member, at: socket.round(), area });
        }
        let card = layout.place(Peer::Client(TERMINAL)).filter(|at| !is_below(*at));
        handles.plug(scene, sockets, card.map(|at| PointF { x: 0.0, ..at }.round()));
        self.seams(scene, handles);
        if handles.visibility == Visibility::Shown {
            self.cord(scene, handles);
            self.replies(scene, handles);
        }
    }

    /// Leads the thread to the plug.
    fn cord(&self, scene: &mut Scene, handles: &HandleBuilder) {
        let Some(member) = handles.endpoint else { return };
        let Some(way) = self.layout.way(Peer::Client(TERMINAL), Peer::Member(member)) else {
            return;
        };
        scene.elements.retain(|element| element.id.kind != ElementKind::Thread);
        scene.add(
            Element::path(ElementKind::Thread.shared(), way.path(), Style::Line).hue(Hue::You),
        );
    }

    /// Puts a button into the shortest torn link between each side and the next.
    fn seams(&self, scene: &mut Scene, handles: &mut HandleBuilder) {
        let sides = &self.frame.sides;
        let place = |id: &MachineId| self.layout.place(Peer::Member(*id));
        for (at, pair) in sides.groups.windows(2).enumerate() {
            let links = pair[0]
                .iter()
                .flat_map(|a| pair[1].iter().filter_map(move |b| place(a).zip(place(b))));
            let shortest = links.min_by_key(|(a, b)| a.distance(*b) as i32);
            if let Some(((a, b), commands)) = shortest.zip(sides.join(pair[0][0], pair[1][0])) {
                let button = sign(HandleId::Seam(at).shared(), a.midpoint(b).round(), 32, JOIN)
                    .hue(Hue::Ink);
                handles.button(scene, button, self.words.stage.mend, GestureMsg::Run(commands));
            }
        }
    }

    /// Stacks each member's last answers beside it, as many as there's room for.
    fn replies(&self, scene: &mut Scene, handles: &HandleBuilder) {
        let mut all = replies(handles.timeline, handles.since);
        all.retain(|reply| self.frame.open.as_ref().is_none_or(|open| open.began != reply.began));
        let room = if self.layout.is_narrow() { 88 } else { 160 };
        for (member, middle) in
            self.layout.members.iter().filter(|(id, _)| all.iter().any(|it| it.member == *id))
        {
            let chips = |count| {
                at_member(&all, *member, count).into_iter().map(|reply| handles.reply(reply, room))
            };
            let width = chips(STACKED).map(|chip| chip.rect.width()).max().unwrap_or(0);
            let taken: Vec<Rect> =
                scene.elements.iter().filter(|it| is_obstacle(it)).map(|it| it.rect).collect();
            let stack = (1..=chips(STACKED).len()).rev().find_map(|count| {
                let size = Rect::from_size(width, PITCH * count as i32);
                Some((count, cards::place(self.layout, *middle, size, &taken)?.center()))
            });
            let Some((count, at)) = stack else { continue };
            for (chip, line) in chips(count).zip(0..) {
                let y = at.y + PITCH * (2 * line + 1 - count as i32) / 2;
                scene.add(Element {
                    rect: Rect::around(at.x, y, width, chip.rect.height()),
                    ..chip
                });
            }
        }
    }
}

/// The layout knows where the members are, and messages pass by.
fn is_obstacle(element: &Element) -> bool {
    let has_text = !element.captions.is_empty()
        && element.flight().is_none()
        && element.id.kind != ElementKind::Member;
    has_text || matches!(element.id.kind, ElementKind::Grip(_) | ElementKind::Tally(_))
}

const PITCH: i32 = 18;
const STACKED: usize = 3;
