//! A lease is a bar that runs down. Only the leader counts its time, so anywhere else it's only its TTL.

use super::Painter;
use crate::{
    read::{entry::label, inside::leases::Lease},
    scene::{
        Anchor, Beat, Element, Em, HandleId, Hue, Id, Inner, Rect, Scene, Shape, StorePart, Style,
        Text, Tone,
    },
};
use engine::base::{Bytes, MachineId};

/// A bar is red once a lease has no more than this part of its TTL left.
const LOW_PERCENT: u64 = 20;
const MAX_BAR_WIDTH: Em = Em(7.0);
const MIN_BAR_WIDTH: Em = Em(1.7);

/// A bar that is filled to `part` of `whole`.
pub struct Bar {
    /// Those of the whole bar and of its filled part.
    pub ids: [Id; 2],
    pub part: u64,
    pub whole: u64,
    pub hue: Hue,
}

impl Bar {
    /// Draws it halfway down a frame.
    pub fn draw(self, painter: &Painter, scene: &mut Scene, frame: Rect) {
        let Bar { ids: [track, filling], part, whole, hue } = self;
        if frame.width() < painter.theme.px(MIN_BAR_WIDTH) {
            return;
        }
        let mut bar = frame.with_height(painter.theme.dot);
        scene.add(Element::new(track, bar, Shape::Round, Style::Band).beat(Beat::Store));
        let filled = f64::from(bar.width()) * part.min(whole) as f64 / whole.max(1) as f64;
        let level = bar.take_left(filled.ceil() as i32);
        scene.add(
            Element::new(filling, level, Shape::Round, Style::Solid).hue(hue).beat(Beat::Store),
        );
    }
}

pub struct LeaseGauge<'a> {
    pub member: MachineId,
    pub lease: &'a Lease,
    /// The key that hangs on it, if it's drawn at one.
    pub key: Option<&'a Bytes>,
    /// The leader whose count it shows, if that's another member.
    pub timekeeper: Option<MachineId>,
}

impl LeaseGauge<'_> {
    /// Returns the wordings of its time, the best first.
    pub fn wordings(&self, painter: &Painter) -> Vec<Text> {
        let (words, ttl) = (painter.words, self.lease.ttl);
        let Some(left) = self.lease.seconds_left() else {
            return vec![Text::words(words.inside.ttl(ttl))];
        };
        let long = match self.timekeeper {
            _ if left == 0 => words.inside.expired.into(),
            Some(leader) => words.store.lease_left(left, leader),
            // a new leader adds an election timeout
            None if left > ttl && self.key.is_none() => words.inside.extended(ttl, left - ttl),
            None if self.key.is_some() => words.store.lease_named(left),
            None => words.store.lease_short(left),
        };
        let tone = if left == 0 { Tone::Alarm } else { Tone::Ink };
        [long, words.store.lease_short(left), words.inside.seconds(left)]
            .map(|it| Text::words(it).tone(tone))
            .into()
    }

    /// Draws the bar from the start of a line, and its time after that.
    pub fn draw(&self, painter: &Painter, scene: &mut Scene, line: Rect) {
        self.draw_up_to(painter, scene, line, painter.theme.px(MAX_BAR_WIDTH));
    }

    /// Draws it with a bar of at most this width.
    pub fn draw_up_to(&self, painter: &Painter, scene: &mut Scene, mut line: Rect, most: i32) {
        let (theme, &LeaseGauge { member, lease, key, .. }) = (&painter.theme, self);
        let id = match key {
            Some(key) => HandleId::Clock(lease.id, key.clone()).of(member),
            None => Inner::Lease(lease.id).of(member),
        };
        let name = [label::lease(lease.id), painter.words.store.lease.into()];
        let Some(left) = lease.left else {
            let text = theme.fit(
                self.wordings(painter).into_iter().chain([Text::literal("TTL")]),
                line.width() - theme.padding,
            );
            let pill = theme.chip(id, text, Style::Band, line, Anchor::Start).shape(Shape::Round);
            return scene.add(Element {
                hint: painter.words.store.lease_untimed.into(),
                ..pill.aliases(name)
            });
        };

        let text =
            theme.fit(self.wordings(painter), line.width() - theme.px(MIN_BAR_WIDTH) - theme.gap);
        let width = (line.width() - theme.width(&text) - theme.gap).min(most);
        let ids = match key {
            Some(key) => [StorePart::Track(key.clone()), StorePart::Level(key.clone())]
                .map(|it| it.of(member)),
            None => [Inner::Track(lease.id), Inner::Level(lease.id)].map(|it| it.of(member)),
        };
        let whole = lease.ttl.unsigned_abs().saturating_mul(1_000_000);
        let hue = if left.us() <= whole / 100 * LOW_PERCENT { Hue::Alarm } else { Hue::Ink };
        Bar { ids, part: left.us(), whole, hue }.draw(painter, scene, line.take_left(width));

        line.take_left(theme.gap);
        let rect =
            line.align(theme.width(&text), line.height().min(theme.button_height), Anchor::Start);
        let time = theme.tile(id, &[text], Style::Clear, rect).aliases(name);
        scene.add(Element { hint: painter.words.handles.lease.into(), ..time });
    }
}
