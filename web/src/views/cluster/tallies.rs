//! The tallies on the ring. Each lies beside its member, towards the middle if there's room.

use super::{
    geometry::{Layout, Point},
    seating::Area,
};
use crate::{
    present::cluster::frame::Frame,
    scene::{Rect, Scene},
    text::Words,
    views::tally,
};
use engine::sim::Peer;
use std::f64::consts::PI;

pub(super) fn scene(words: Words, frame: &Frame, layout: &Layout) -> Scene {
    let mut scene =
        Scene { width: layout.width as i32, height: layout.height as i32, things: Vec::new() };
    let mut taken: Vec<Area> = Vec::new();
    for tally in &frame.tallies {
        let member = frame.member(tally.member).zip(layout.place(Peer::Member(tally.member)));
        let Some((view, area)) =
            member.and_then(|(view, at)| Some((view, place(layout, at, &taken)?)))
        else {
            continue;
        };
        let Area { middle, half } = area;
        let rect =
            Rect::around(middle.x as i32, middle.y as i32, 2 * half.0 as i32, 2 * half.1 as i32);
        tally::draw(&mut scene, words, tally, tally::hue(tally, view.term), rect);
        taken.push(area);
    }
    scene
}

/// Returns a free place that touches a member, for the largest form of a tally that has one.
fn place(layout: &Layout, member: Point, taken: &[Area]) -> Option<Area> {
    let inwards = (layout.height / 2.0 - member.y).atan2(layout.width / 2.0 - member.x);
    let turns = (0..TURNS)
        .flat_map(|turn| [turn, -turn])
        .map(|turn| f64::from(turn) * PI / f64::from(TURNS));
    let sizes =
        [tally::HEIGHT, 32].map(|height| (f64::from(tally::WIDTH) / 2.0, f64::from(height) / 2.0));
    let mut places = sizes.into_iter().flat_map(|half| {
        turns.clone().filter_map(move |turn| {
            let (down, across) = (inwards + turn).sin_cos();
            let outwards = (0..30).map(|step| layout.disc + f64::from(step) * 4.0);
            let areas =
                outwards.map(|far| Point { x: member.x + across * far, y: member.y + down * far });
            areas
                .map(|middle| Area { middle, half })
                .find(|area| area.distance(member) > layout.disc + 4.0)
        })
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
