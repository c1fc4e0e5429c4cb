//! What lies beside a member of the ring, towards the middle if there's room: its tally, the request that waits there, and the
//! read index.

use super::{
    geometry::{Layout, Point},
    ring::Drawing,
    seating::Area,
};
use crate::views::tally;
use engine::{base::MachineId, sim::Peer};
use model::{
    present::rows::request::{Progress, Request},
    scene::{Font, Hue, Origin, Rect, Scene, Shape, Style, Thing, Tone, What},
    text::measure::head,
};
use std::f64::consts::PI;

impl Drawing<'_> {
    pub(super) fn cards(&self, scene: &mut Scene) {
        let mut taken: Vec<Area> = Vec::new();
        let take = |taken: &mut Vec<Area>, member: MachineId, width: i32, height: i32| {
            let half = (f64::from(width) / 2.0 + 2.0, f64::from(height) / 2.0 + 2.0);
            let area = place(self.layout, self.layout.place(Peer::Member(member))?, half, taken)?;
            taken.push(area);
            Some(area.middle.rect(width.into(), height.into()))
        };
        for tally in &self.frame.tallies {
            let rect = [tally::HEIGHT, 32]
                .into_iter()
                .find_map(|height| take(&mut taken, tally.member, tally::WIDTH, height));
            if let Some((view, rect)) = self.frame.member(tally.member).zip(rect) {
                tally::draw(scene, self.words, tally, tally::hue(tally, view.term), rect);
            }
        }
        let is_waiting =
            |it: &&Request| it.has_arrived && matches!(it.progress, Progress::Waiting(_));
        let Some(request) = self.frame.open.as_ref().filter(is_waiting) else { return };
        // the crosses say why it waits, so they stay in sight
        let ends = request
            .lost
            .iter()
            .filter_map(|lost| self.dead_end(Peer::Member(lost.from), Peer::Member(lost.to)));
        taken.extend(ends.map(|line| Area { middle: line.to, half: (10.0, 10.0) }));
        if let Some(flag) = request.flag {
            let cloth = tally::flag(self.words, flag);
            let rect = take(&mut taken, flag.member, cloth.rect.width(), cloth.rect.height());
            scene.things.extend(rect.map(|rect| Thing { rect, ..cloth }));
        }
        let text = head(&request.label.line(), tally::WIDTH);
        let status =
            tally::wait(self.words, request).unwrap_or_else(|| self.words.map.waiting.into());
        let width = Font::Data.width(&text).max(Font::Word.width(&status)) + 10;
        if let Some(rect) = take(&mut taken, request.member, width, 36) {
            let chip = self.waiting(request, rect).caption(-7, &text, Font::Data, Tone::Hue);
            scene.add(chip.caption(8, &status, Font::Word, Tone::Ink));
        }
    }

    /// Returns the chip of a request. It grows out of the place at which its message arrived.
    fn waiting(&self, request: &Request, rect: Rect) -> Thing {
        let line = self.layout.way(Peer::Client(request.client), Peer::Member(request.member));
        let origin = line.map_or(Origin::InPlace, |line| Origin::Within(line.to.square(12.0)));
        Thing::new(What::Request(request.began).shared(), rect, Shape::Box(8), Style::Dashed)
            .hue(Hue::You)
            .origin(origin)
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
        is_inside && layout.is_free(*area) && !taken.iter().any(|other| other.meets(*area))
    })
}

/// The directions that are tried on each side.
const TURNS: i32 = 12;
