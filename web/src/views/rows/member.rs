//! A row's circle, with the same marks as on the ring: the term's colour and number, the crown, and the election timer.

use super::{Drawing, stack::Band};
use crate::{
    ui::icon::CROWN,
    views::cluster::member::{body, label, spoken},
};
use model::{
    present::{
        cluster::frame::{MemberView, Role},
        rows::Row,
    },
    scene::{Anchor, Beat, Control, Font, Point, Rect, Scene, Shape, Style, Thing, Tone, What},
};

impl Drawing<'_> {
    pub(super) fn member(&self, scene: &mut Scene, row: &Row, band: Band) {
        let view = &row.member;
        let circle = self.circle(band);
        let radius = circle.width() / 2;
        let mut name = spoken(self.words, view);
        if let Some(tally) = &row.tally {
            let text = &self.words.rows;
            let count = text.count(tally.yes.len(), tally.needed);
            name = text.with_tally(&name, text.topic(tally.topic), &count);
        }
        let name_y = if is_crowned(view, circle) { 7 } else { 0 };
        let body = body(view, circle, name_y).control(Control::Button(name));
        let hue = body.hue;
        scene.add(body.changes(Beat::Win));
        if is_crowned(view, circle) {
            let rect = Rect::around(circle.x(), circle.y() - 9, 18, 12);
            let crown = Thing::new(What::Crown.of(view.id), rect, Shape::Sign(CROWN), Style::Sheet);
            scene.add(crown.beat(Beat::Win));
        }
        if view.role == Role::Leader
            && !view.paused
            && self.floor.is_some()
            && circle.left >= 24
            && radius < 18
        {
            let rect = Rect::around(circle.left - 12, circle.y(), 18, 12);
            scene.add(
                Thing::new(What::Crown.of(view.id), rect, Shape::Sign(CROWN), Style::Solid)
                    .hue(hue)
                    .beat(Beat::Win),
            );
        }
        if let Some((part @ 1.., whole)) = view.timer {
            let arc = Shape::Arc { part, whole };
            scene.add(
                Thing::new(What::Timer.of(view.id), circle.grown(3), arc, Style::Line)
                    .keywords("timer"),
            );
        }
        if view.role != Role::Crashed {
            let term = view.term.to_string();
            let width = (Font::Number.width(&term) + 6).max(16);
            // on a small circle, the term would cover the name
            let left = if radius >= 18 { circle.right - 10 } else { circle.right + 1 };
            let y = if radius >= 18 { circle.top + 4 } else { circle.y() };
            let left = left.min(self.geometry.lane.left - width).max(circle.x() + 9);
            let rect = Rect::between(left, left + width, y, 16);
            let badge = Thing::new(What::Term.of(view.id), rect, Shape::Round, Style::Tinted);
            scene.add(badge.hue(hue).caption(0, &term, Font::Number, Tone::Ink));
        }
        if let Some(word) = self.word_below(view, band) {
            let at = Point { x: circle.x(), y: circle.bottom + 11 };
            let id = What::Role.of(view.id);
            let word = Thing::text(id, at, Anchor::Middle, word, Font::Word, Tone::Muted);
            scene.add(word.beat(Beat::Win));
        }
    }

    pub(super) fn circle(&self, band: Band) -> Rect {
        let band = self.floor_of(band).map_or(band, |floor| floor.head());
        let column = self.geometry.circle;
        let below = if band.height >= WORD_HEIGHT { 12 } else { 0 };
        let size = (band.height - below - 12).clamp(20, (column.width() - 16).min(52)) / 2 * 2;
        // the term needs room beside a small circle
        let x = if size >= 36 { column.x() } else { column.x() - 7 };
        Rect::around(x, band.y() - below / 2, size, size)
    }

    /// Returns the word for an unusual role, if it fits below the circle. Otherwise it's in the lane.
    pub(super) fn word_below(&self, view: &MemberView, band: Band) -> Option<&'static str> {
        let fits = |word: &&str| Font::Word.width(word) <= self.geometry.circle.width();
        label(self.words, view).filter(|_| band.height >= WORD_HEIGHT).filter(fits)
    }
}

fn is_crowned(view: &MemberView, circle: Rect) -> bool {
    view.role == Role::Leader && !view.paused && circle.width() >= 36
}

/// The least height of a row with a word below its circle.
const WORD_HEIGHT: i32 = 62;
