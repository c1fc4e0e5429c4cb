//! What lies beside a member of the ring, towards the middle if there's room: its tally, the request that waits there, and the
//! read index.

use super::{
    geometry::{Layout, Point},
    ring::Drawing,
    seating::Area,
};
use crate::views::parts::{Painter, TallyBox};
use engine::{base::MachineId, sim::Peer};
use model::{
    present::member::short_names::{Drawn, ShortNames, WrittenAt},
    scene::{Anchor, Control, Element, Em, Origin, Rect, Scene, Theme},
};
use std::f64::consts::PI;

/// The widths and heights that are tried for a card, the largest first.
const CARD_SIZES: [(Em, Em); 3] = [(Em(15.0), Em(4.0)), (Em(12.5), Em(2.8)), (Em(8.0), Em(2.5))];

impl Drawing<'_> {
    pub(super) fn cards(&self, scene: &mut Scene) {
        let mut taken: Vec<Area> = Vec::new();
        let take = |taken: &mut Vec<Area>, member: MachineId, width: i32, height: i32| {
            let half = (f64::from(width) / 2.0 + 2.0, f64::from(height) / 2.0 + 2.0);
            let area = place(self.layout, self.layout.place(Peer::Member(member))?, half, taken)?;
            taken.push(area);
            Some(area.middle.rect(width.into(), height.into()))
        };
        let mut drawn = Drawn::default();
        if let Some(request) = &self.frame.open {
            drawn.add_label(&request.label, WrittenAt::Unknown);
        }
        let theme = Theme::estimated();
        let painter = Painter { theme, words: self.words, names: &ShortNames::new(&drawn) };
        let frames =
            CARD_SIZES.map(|(width, height)| Rect::from_size(theme.px(width), theme.px(height)));

        for tally in &self.frame.tallies {
            let Some(view) = self.frame.member(tally.member) else { continue };
            let boxed = TallyBox::new(tally, view.term);
            let place = frames.into_iter().find_map(|frame| {
                let size = painter.tally(&mut Scene::default(), boxed, frame, Anchor::Start);
                take(&mut taken, tally.member, size.width(), size.height())
            });
            if let Some(place) = place {
                painter.tally(scene, boxed, place, Anchor::Middle);
            }
        }

        let Some(request) = self.frame.open.as_ref().filter(|it| it.is_waiting()) else { return };
        // the crosses say why it waits, so they stay in sight
        let ends = request
            .lost
            .iter()
            .filter_map(|lost| self.dead_end(Peer::Member(lost.from), Peer::Member(lost.to)));
        taken.extend(ends.map(|line| Area { middle: line.to, half: (10.0, 10.0) }));
        if let Some(flag) = request.flag {
            let cloth = painter.flag(flag, frames[0]);
            let rect = take(&mut taken, flag.member, cloth.rect.width(), cloth.rect.height());
            scene.elements.extend(rect.map(|rect| Element { rect, ..cloth }));
        }

        // it grows out of the place at which its message arrived
        let line = self.layout.way(Peer::Client(request.client), Peer::Member(request.member));
        let origin =
            line.map_or(Origin::InPlace, |line| Origin::Within(line.to.square(theme.dot.into())));
        let card = painter.request(request, None, frames[0].with_height(theme.tile_height));
        if let Some(rect) = take(&mut taken, request.member, card.rect.width(), card.rect.height())
        {
            scene.add(Element { rect, origin, control: Control::None, ..card });
        }
    }
}

/// Returns a free place that touches a member.
pub(super) fn place(
    layout: &Layout,
    member: Point,
    half: (f64, f64),
    taken: &[Area],
) -> Option<Area> {
    let inwards = (layout.height / 2.0 - member.y).atan2(layout.width / 2.0 - member.x);
    let turns = (0..TURNS)
        .flat_map(|turn| [turn, -turn])
        .map(|turn| f64::from(turn) * PI / f64::from(TURNS));
    let mut places = turns.filter_map(|turn| {
        let (down, across) = (inwards + turn).sin_cos();
        let outwards = (0..30).map(|step| layout.disc + f64::from(step) * 4.0);
        let areas =
            outwards.map(|far| Point { x: member.x + across * far, y: member.y + down * far });
        areas
            .map(|middle| Area { middle, half })
            .find(|area| area.distance(member) > layout.disc + 4.0)
    });
    places.find(|area| {
        let Area { middle, half } = *area;
        let is_inside = (half.0..layout.width - half.0).contains(&middle.x)
            && (half.1..layout.height - half.1).contains(&middle.y);
        is_inside && layout.is_free(*area) && !taken.iter().any(|other| other.intersects(*area))
    })
}

/// The directions that are tried on each side.
const TURNS: i32 = 12;
