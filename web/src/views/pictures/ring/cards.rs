//! What lies beside a member of the ring, towards the middle if there's room: its tally, the request that waits there, and the
//! read index.

use super::{drawing::Drawing, layout::Layout, packets::FOLLOWED_CROSS};
use crate::views::pictures::parts::{Painter, TallyBox};
use engine::{base::MachineId, sim::Peer};
use model::{
    present::pictures::parts::short_names::{Drawn, ShortNames, WrittenAt},
    scene::{Anchor, Control, Element, Em, Origin, PointF, Rect, Scene, Theme},
};
use std::f64::consts::PI;

/// The widths and heights that are tried for a card, the largest first.
const CARD_SIZES: [(Em, Em); 3] = [(Em(15.0), Em(4.0)), (Em(12.5), Em(2.8)), (Em(8.0), Em(2.5))];

impl Drawing<'_> {
    pub(super) fn cards(&self, scene: &mut Scene) {
        let mut taken: Vec<Rect> = Vec::new();
        let take = |taken: &mut Vec<Rect>, member: MachineId, size: Rect| {
            let rect = place(self.layout, self.layout.place(Peer::Member(member))?, size, taken)?;
            taken.push(rect);
            Some(rect)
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
                take(&mut taken, tally.member, size)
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
        taken.extend(ends.map(|line| line.end().square(FOLLOWED_CROSS)));
        if let Some(flag) = request.flag {
            let cloth = painter.flag(flag, frames[0]);
            let rect = take(&mut taken, flag.member, cloth.rect);
            scene.elements.extend(rect.map(|rect| Element { rect, ..cloth }));
        }

        // it grows out of the place at which its message arrived
        let line = self.layout.way(Peer::Client(request.client), Peer::Member(request.member));
        let origin = line
            .map_or(Origin::InPlace, |line| Origin::Within(line.end().square(theme.dot.into())));
        let card = painter.request(request, None, frames[0].with_height(theme.tile_height));
        if let Some(rect) = take(&mut taken, request.member, card.rect) {
            scene.add(Element { rect, origin, control: Control::None, ..card });
        }
    }
}

/// Returns a free place of this size that touches a member.
pub(super) fn place(layout: &Layout, member: PointF, size: Rect, taken: &[Rect]) -> Option<Rect> {
    let stage = Rect::from_size(layout.width as i32, layout.height as i32);
    let inwards = (layout.height / 2.0 - member.y).atan2(layout.width / 2.0 - member.x);
    let turns = (0..TURNS).flat_map(|turn| [turn, -turn]);
    let mut places = turns.filter_map(|turn| {
        let (down, across) = (inwards + f64::from(turn) * PI / f64::from(TURNS)).sin_cos();
        let distances = (0..MAX_STEPS).map(|steps| layout.disc + f64::from(steps) * STEP);
        distances
            .map(|distance| member.offset(across * distance, down * distance).round())
            .map(|middle| Rect::around(middle.x, middle.y, size.width(), size.height()))
            .find(|rect| rect.expand(MARGIN).distance_to(member) > layout.disc + STEP)
    });

    places.find(|rect| {
        let needed = rect.expand(MARGIN);
        stage.contains_rect(needed)
            && layout.is_free(needed)
            && !taken.iter().any(|other| other.intersects(needed))
    })
}

/// The directions that are tried on each side.
const TURNS: i32 = 12;
/// A card moves outwards by this many pixels at a time, until it's clear of its member.
const STEP: f64 = 4.0;
const MAX_STEPS: i32 = 30;
/// The free pixels around a card.
const MARGIN: i32 = 2;
