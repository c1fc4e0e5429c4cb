//! One member of the picture. The leader is a filled circle with a crown, a follower an outline. The colour and the number
//! on the rim are its term, the dashes around it its election timer, the squares below it the end of its log.

use super::{geometry::Point, ring::Drawing, seating::Detail};
use model::{
    present::cluster::frame::{EntryState, Held, MemberView, Role, Standing},
    scene::{Anchor, Control, Font, Hue, Rect, Ring, Scene, Shape, Style, Thing, Tone, What},
    state::lab::Selection,
    text::Words,
};

impl Drawing<'_> {
    pub(super) fn member(&self, scene: &mut Scene, view: &MemberView, at: Point) {
        let disc = self.layout.disc;
        let around = at.square(2.0 * disc);
        if self.selection == Selection::Member(view.id) {
            scene.add(
                Thing::new(Ring::Halo.of(view.id), around, Shape::Round, Style::Line).hue(Hue::You),
            );
        }
        if let Some((part, whole @ 1..)) = view.timer {
            let dashes = |id, part, style| {
                Thing::new(id, around.grown(-3), Shape::Dashes { part, whole }, style)
            };
            scene.add(
                dashes(Ring::Rim.of(view.id), whole, Style::Thin).hue(Hue::Grey).keywords("timer"),
            );
            scene.add(dashes(What::Timer.of(view.id), part, Style::Heavy));
        } else if view.role == Role::Leader {
            scene.add(
                Thing::new(Ring::Rim.of(view.id), around, Shape::Round, Style::Thin)
                    .hue(Hue::Term(view.term)),
            );
        }
        // the leader is larger, up to where the timers of the others are
        let is_larger = view.role == Role::Leader && self.layout.detail != Detail::Least;
        let radius = if is_larger { disc - 5.0 } else { self.layout.radius };
        self.face(scene, view, at, radius);
        if let Some(alarm) = view.alarm {
            let tag = Thing::new(
                Ring::Alarm.of(view.id),
                at.moved(0.0, radius + 1.0).rect(72.0, 18.0),
                Shape::Round,
                Style::Solid,
            );
            scene.add(tag.hue(Hue::Alarm).caption(0, alarm.name(), Font::Name, Tone::Inverse));
        }
        if view.role != Role::Crashed {
            scene.add(badge(view, at, radius, self.layout.detail));
            self.strip(scene, view, at.moved(0.0, disc + 11.0));
        }
    }

    /// The newest entries. All strips show the same indexes, so a member that lags has a hole.
    fn strip(&self, scene: &mut Scene, view: &MemberView, middle: Point) {
        let count = view.window_end.min(match self.layout.detail {
            Detail::Full => 8,
            Detail::Short => 6,
            Detail::Least => return,
        });
        let entry = |index: u64| view.log.iter().find(|entry| entry.index == index);
        for (at, index) in (view.window_end + 1 - count..=view.window_end).enumerate() {
            let mut rect =
                middle.moved((at as f64 + 0.5 - count as f64 / 2.0) * PITCH, 0.0).square(12.0);
            rect.right -= 1;
            let Some(held) = entry(index) else {
                let style = if index > view.last { Style::Hollow } else { Style::Folded };
                scene.add(Thing::new(Ring::Hole(index).of(view.id), rect, Shape::Box(3), style));
                continue;
            };
            if entry(index - 1).is_some_and(|before| before.term != held.term) {
                rect.left += GAP;
            }
            let id = What::Entry { index, term: held.term }.of(view.id);
            scene.add(
                Thing::new(id, rect, Shape::Box(3), entry_style(held.state))
                    .hue(Hue::Term(held.term)),
            );
        }
        let lacks = self
            .frame
            .leader_of(view.id)
            .map_or(0, |leader| leader.commit.saturating_sub(view.last));
        if lacks >= LACKS_SHOWN {
            let at = middle.moved(0.0, 18.0).pixel();
            scene.add(Thing::text(
                What::Missing.of(view.id),
                at,
                Anchor::Middle,
                &self.words.stage.behind(lacks),
                Font::Word,
                Tone::Muted,
            ));
        }
    }
}

/// Returns a member's circle, with its name `name_y` pixels below the middle. A learner is square.
pub fn body(view: &MemberView, rect: Rect, name_y: i32) -> Thing {
    let style = match view.role {
        _ if view.standing == Standing::Awaited => Style::Dotted,
        _ if view.paused => Style::Dashed,
        Role::Leader => Style::Solid,
        Role::Follower if rect.width() >= 56 => Style::Bold,
        Role::Follower => Style::Outlined,
        Role::PreCandidate | Role::Candidate => Style::Dotted,
        Role::Crashed => Style::Dashed,
    };
    let shape = if view.learner { Shape::Box((rect.width() / 8).max(6)) } else { Shape::Round };
    let is_out = view.role == Role::Crashed || view.standing == Standing::Removed;
    let tone = if style == Style::Solid { Tone::Inverse } else { Tone::Ink };
    let learner = if view.learner { " learner" } else { "" };
    Thing::new(What::Member.of(view.id), rect, shape, style)
        .hue(if is_out { Hue::Grey } else { Hue::Term(view.term) })
        .caption(name_y, &view.id.to_string(), Font::Name, tone)
        .keywords(&format!("member {}{learner}", keyword(view)))
}

/// The state of a member in a word or two: its standing if that's unusual, else its role.
pub fn state_word(words: Words, view: &MemberView) -> &'static str {
    match (view.standing, view.role) {
        (Standing::Awaited, _) => words.stage.awaited,
        (Standing::Removed, _) => words.stage.removed,
        (Standing::Member, _) if view.paused => words.stage.paused,
        (Standing::Member, Role::Follower) if view.learner => words.stage.learner,
        (Standing::Member, role) => words.stage.role(role),
    }
}

/// The word inside the circle. A plain follower has none: only what differs is labelled.
pub fn label(words: Words, view: &MemberView) -> Option<&'static str> {
    match (view.standing, view.role) {
        (Standing::Awaited, _) => Some(words.stage.awaited_short),
        (Standing::Member, Role::PreCandidate) if !view.paused => {
            Some(words.stage.pre_candidate_short)
        }
        (Standing::Member, Role::Follower) if !view.paused && !view.learner => None,
        _ => Some(state_word(words, view)),
    }
}

/// A member in one sentence, for screen readers.
pub fn spoken(words: Words, view: &MemberView) -> String {
    let state = state_word(words, view);
    if view.role == Role::Crashed {
        return words.stage.member_down(view.id, state);
    }
    let member =
        words.stage.member(view.id, state, view.term, view.commit, view.applied, view.last);
    let member = format!("{member}, {}", stored(words, view));
    match view.alarm {
        Some(alarm) => words.stage.with_alarm(&member, alarm.name()),
        None => member,
    }
}

/// A member's revision and its value of your key, in words.
pub(super) fn stored(words: Words, view: &MemberView) -> String {
    let text = &words.stage;
    let revision = view.revision.map(|revision| text.revision(revision)).unwrap_or_default();
    let Some(Held { key, value, newest }) = &view.held else { return revision };
    let holds = match value {
        Some(value) if !newest => text.holds_older(key, value),
        Some(value) => text.holds(key, value),
        None => text.holds_none(key),
    };
    format!("{revision}, {holds}")
}

fn keyword(view: &MemberView) -> &'static str {
    match view.role {
        _ if view.standing == Standing::Awaited => "awaited",
        Role::Follower => "follower",
        Role::PreCandidate => "pre-candidate",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
        Role::Crashed => "crashed",
    }
}

/// The term, on the upper right of the rim. During an upgrade it's the release.
fn badge(view: &MemberView, middle: Point, radius: f64, detail: Detail) -> Thing {
    let term = view.release.map_or(view.term.to_string(), String::from);
    let size = if detail == Detail::Least { 9.0 } else { 11.0 };
    // more than two digits need more room
    let half = size + term.len().saturating_sub(2) as f64 * 3.5;
    // a wide badge would cover the name of a small member
    let above = if detail == Detail::Least { radius } else { radius + size / 2.0 };
    let at = if half > size.max(radius / 2.0) {
        middle.moved(0.0, -above)
    } else {
        middle.moved(radius * 0.71, radius * -0.71)
    };
    let badge = |style, tone| {
        Thing::new(What::Term.of(view.id), at.rect(2.0 * half, 2.0 * size), Shape::Round, style)
            .hue(Hue::Term(view.term))
            .caption(0, &term, Font::Name, tone)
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
