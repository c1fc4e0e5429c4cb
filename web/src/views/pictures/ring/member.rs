//! One member of the picture. The leader is a filled circle with a crown, a follower an outline. The colour and the number
//! on the rim are its term, the dashes around it its election timer, the squares below it the end of its log.

use super::{drawing::Drawing, seating::Detail};
use model::{
    present::cluster::frame::{EntryState, MemberView, Role},
    scene::{
        Anchor, Control, Element, ElementKind, Font, Hue, PointF, Ring, Scene, Shape, Style, Tone,
    },
    state::lab::Selection,
};

impl Drawing<'_> {
    pub(super) fn member(&self, scene: &mut Scene, view: &MemberView, at: PointF) {
        let disc = self.layout.disc;
        let around = at.square(2.0 * disc);
        if self.selection == Selection::Member(view.id) {
            scene.add(
                Element::new(Ring::Halo.of(view.id), around, Shape::Round, Style::Line)
                    .hue(Hue::You),
            );
        }
        if let Some((part, whole @ 1..)) = view.timer {
            let dashes = |id, part, style| {
                Element::new(id, around.expand(-3), Shape::Dashes { part, whole }, style)
            };
            scene.add(
                dashes(Ring::Rim.of(view.id), whole, Style::Thin).hue(Hue::Grey).classes("timer"),
            );
            scene.add(dashes(ElementKind::Timer.of(view.id), part, Style::Heavy));
        } else if view.role == Role::Leader {
            scene.add(
                Element::new(Ring::Rim.of(view.id), around, Shape::Round, Style::Thin)
                    .hue(Hue::Term(view.term)),
            );
        }
        // the leader is larger, up to where the timers of the others are
        let is_larger = view.role == Role::Leader && self.layout.detail != Detail::Least;
        let radius = if is_larger { disc - 5.0 } else { self.layout.radius };
        self.face(scene, view, at, radius);
        if let Some(alarm) = view.alarm {
            let tag = Element::new(
                Ring::Alarm.of(view.id),
                at.offset(0.0, radius + 1.0).rect(72.0, 18.0),
                Shape::Round,
                Style::Solid,
            );
            scene.add(tag.hue(Hue::Alarm).caption(
                0,
                alarm.name(),
                Font::BoldLiteral,
                Tone::Inverse,
            ));
        }
        if view.role != Role::Crashed {
            scene.add(badge(view, at, radius, self.layout.detail));
            self.strip(scene, view, at.offset(0.0, disc + 11.0));
        }
    }

    /// The newest entries. All strips show the same indexes, so a member that lags has a hole.
    fn strip(&self, scene: &mut Scene, view: &MemberView, middle: PointF) {
        let count = view.window_end.min(match self.layout.detail {
            Detail::Full => 8,
            Detail::Short => 6,
            Detail::Least => return,
        });
        let entry = |index: u64| view.log.iter().find(|entry| entry.index == index);
        for (at, index) in (view.window_end + 1 - count..=view.window_end).enumerate() {
            let mut rect =
                middle.offset((at as f64 + 0.5 - count as f64 / 2.0) * PITCH, 0.0).square(12.0);
            rect.right -= 1;
            let Some(held) = entry(index) else {
                let style = if index > view.last { Style::Hollow } else { Style::Folded };
                scene.add(Element::new(Ring::Hole(index).of(view.id), rect, Shape::Box(3), style));
                continue;
            };
            if entry(index - 1).is_some_and(|before| before.term != held.term) {
                rect.left += GAP;
            }
            let is_yours =
                view.held.as_ref().is_some_and(|it| it.newest && it.index == Some(index));
            let id = ElementKind::Entry { index, term: held.term }.of(view.id);
            scene.add(
                Element::new(id, rect, Shape::Box(3), entry_style(held.state)).hue(if is_yours {
                    Hue::You
                } else {
                    Hue::Term(held.term)
                }),
            );
        }
        let lacks = self
            .frame
            .leader_of(view.id)
            .map_or(0, |leader| leader.commit.saturating_sub(view.last));
        if lacks >= LACKS_SHOWN {
            let at = middle.offset(0.0, 18.0).round();
            scene.add(Element::text(
                ElementKind::Missing.of(view.id),
                at,
                Anchor::Middle,
                &self.words.stage.behind(lacks),
                Font::Word,
                Tone::Muted,
            ));
        }
    }
}

/// The term, on the upper right of the rim. During an upgrade it's the release.
fn badge(view: &MemberView, middle: PointF, radius: f64, detail: Detail) -> Element {
    let term = view.release.map_or(view.term.to_string(), String::from);
    let size = if detail == Detail::Least { 9.0 } else { 11.0 };
    // more than two digits need more room
    let half = size + term.len().saturating_sub(2) as f64 * 3.5;
    // a wide badge would cover the name of a small member
    let above = if detail == Detail::Least { radius } else { radius + size / 2.0 };
    let at = if half > size.max(radius / 2.0) {
        middle.offset(0.0, -above)
    } else {
        middle.offset(radius * 0.71, radius * -0.71)
    };
    let badge = |style, tone| {
        Element::new(
            ElementKind::Term.of(view.id),
            at.rect(2.0 * half, 2.0 * size),
            Shape::Round,
            style,
        )
        .hue(Hue::Term(view.term))
        .caption(0, &term, Font::BoldLiteral, tone)
        .control(Control::Pointer)
    };
    if view.role == Role::Leader || view.term <= 1 {
        badge(Style::Bold, Tone::Ink)
    } else {
        badge(Style::Solid, Tone::Inverse)
    }
}

pub(super) fn entry_style(state: EntryState) -> Style {
    match state {
        EntryState::Volatile => Style::Dashed,
        EntryState::Durable => Style::Outlined,
        EntryState::Committed => Style::Solid,
    }
}

/// Fewer missing entries than this aren't worth a word, because a few are always on their way.
const LACKS_SHOWN: u64 = 5;
/// The distance between two entries.
const PITCH: f64 = 13.0;
/// A wider gap where the term changes, because colour alone isn't enough.
const GAP: i32 = 4;
