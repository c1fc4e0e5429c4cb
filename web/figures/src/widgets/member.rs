//! A member: a circle in the colour of its term. The leader's is filled and has a crown, and a candidate's is dashed.

use super::{Painter, detail_id};
use crate::{
    read::{Row, entry::label},
    scene::{
        Beat, Control, Element, ElementKind, Font, Hue, Id, Layer, Point, Rect, Ring, Scene, Shape,
        Style, TYPE_SIZE, Text, Tone,
    },
    text::Words,
};
use account::cluster::frame::{MemberView, Role, Standing};
use engine::base::MachineId;

/// From this diameter on, a follower has a strong outline.
const BOLD_DIAMETER: i32 = 44;
/// A smaller circle would vanish below a badge.
const MIN_BADGED_DIAMETER: i32 = 26;
const OVERDUE_TICKS: u64 = 3;
/// The corners of a learner's square.
const LEARNER_WIDTH_PER_RADIUS: i32 = 8;
const LEARNER_MIN_RADIUS: i32 = 6;
/// A mark's path has a fixed size, and so has the disc below it.
pub const MARK_SIZE: i32 = 20;

#[derive(Clone)]
pub struct Member<'a> {
    pub view: &'a MemberView,
    /// With a name, it's the button that opens its menu.
    pub name: Option<String>,
    /// False for a single machine, which leads no one.
    pub has_crown: bool,
    pub timer: Timer,
    /// What there's no card or link to show.
    pub marks: Vec<Mark>,
}

/// When a member shows what's left of its election timer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Timer {
    Never,
    /// A heartbeat resets it at every tick, so it only shows once a few are missing.
    Overdue,
    Always,
}

impl<'a> Member<'a> {
    pub fn new(view: &'a MemberView) -> Member<'a> {
        Member { view, name: None, has_crown: true, timer: Timer::Overdue, marks: Vec::new() }
    }

    /// Returns a member as the button that opens its menu.
    pub fn button(words: Words, row: &'a Row) -> Member<'a> {
        let mut name = spoken(words, row);
        if let Some(tally) = &row.tally {
            name = words.rows.with_tally(
                &name,
                words.rows.topic(tally.topic),
                &words.rows.outcome(tally),
            );
        }
        Member { name: Some(name), ..Member::new(&row.member) }
    }

    /// Returns a circle with the ground around it, on which its timer runs.
    pub fn rim(circle: Rect) -> Rect {
        circle.expand((circle.width() / 8).min(8))
    }

    /// Returns the place of its crown, if it has one.
    pub fn crown(&self, circle: Rect) -> Option<Rect> {
        let (width, height) = (circle.width() * 21 / 40, circle.width() * 17 / 40);
        let is_crowned = self.has_crown && self.view.role == Role::Leader && !self.view.paused;
        is_crowned
            .then(|| Rect::around(circle.center_x(), circle.top - height * 2 / 5, width, height))
    }

    pub fn draw(&self, painter: &Painter, scene: &mut Scene, circle: Rect) {
        let (view, bounds) = (self.view, Rect::from_size(scene.width, scene.height));
        let mut body = self.body(circle);
        let rim = Member::rim(circle);
        scene.add(
            Element::new(
                Ring::Rim.of(view.id),
                rim.clamp(bounds),
                body.shape.clone(),
                Style::Paper,
            )
            .hue(body.hue),
        );
        if let Some(name) = &self.name {
            let states =
                [state_word(painter.words, view)].into_iter().chain(view.alarm.map(|it| it.name()));
            let revision = view.revision.map(|revision| format!("revision {revision}"));
            body = body
                .aliases(states.map(String::from).chain(revision))
                .control(Control::Button(name.clone()));
        }
        scene.add(body.changes(Beat::Win));

        // a learner never campaigns
        if let Some((elapsed, whole)) = view.timer
            && !view.learner
            && (self.timer == Timer::Always
                || self.timer == Timer::Overdue && elapsed >= OVERDUE_TICKS)
        {
            let left = Shape::Arc { part: whole.saturating_sub(elapsed), whole };
            let style = if circle.width() >= BOLD_DIAMETER { Style::Heavy } else { Style::Line };
            let rect = circle.expand((rim.width() - circle.width()) * 3 / 8);
            let timer =
                Element::new(ElementKind::Timer.of(view.id), rect, left, style).classes("timer");
            scene.add(timer);
        }
        self.vote_lease(painter, scene, circle);
        if let Some(rect) = self.crown(circle) {
            let crown = Element::new(
                ElementKind::Crown.of(view.id),
                rect.clamp(bounds),
                Shape::Crown,
                Style::Solid,
            );
            scene.add(crown.hue(Hue::Term(view.term)).beat(Beat::Win));
        }
        if circle.width() >= MIN_BADGED_DIAMETER {
            self.badges(scene, circle);
        }
    }

    /// Draws how long it still ignores candidates, once heartbeats are overdue.
    fn vote_lease(&self, painter: &Painter, scene: &mut Scene, circle: Rect) {
        let view = self.view;
        let is_overdue = view.timer.is_some_and(|(elapsed, _)| elapsed >= OVERDUE_TICKS);
        if let Some((left, whole)) = view.vote_lease
            && is_overdue
            && !view.learner
            && self.timer != Timer::Never
        {
            let shape = Shape::Wedge { part: left.us(), whole: whole.us() };
            let wedge =
                Element::new(ElementKind::VoteLease.of(view.id), circle, shape, Style::Veil);
            let hint = painter.words.ring.vote_lease.into();
            scene.add(Element { hint, ..wedge.hue(Hue::Term(view.term)).classes("vote-lease") });
        }
    }

    /// Returns its circle with its name, and nothing around that. A learner is square.
    pub fn body(&self, rect: Rect) -> Element {
        let view = self.view;
        let style = match view.role {
            _ if view.standing == Standing::Awaited => Style::Hollow,
            Role::Leader if !view.paused => Style::Solid,
            Role::PreCandidate | Role::Candidate => Style::Dashed,
            Role::Follower | Role::Leader | Role::Crashed if rect.width() >= BOLD_DIAMETER => {
                Style::Bold
            }
            Role::Follower | Role::Leader | Role::Crashed => Style::Outlined,
        };
        let shape = if view.learner {
            Shape::Box((rect.width() / LEARNER_WIDTH_PER_RADIUS).max(LEARNER_MIN_RADIUS))
        } else {
            Shape::Round
        };

        let is_out = view.role == Role::Crashed || view.standing == Standing::Removed;
        let tone = if style == Style::Solid {
            Tone::Inverse
        } else if is_out {
            Tone::Muted
        } else {
            Tone::Ink
        };
        let learner = if view.learner { " learner" } else { "" };
        let body = Element::new(ElementKind::Member.of(view.id), rect, shape, style)
            .hue(if is_out { Hue::Grey } else { Hue::Term(view.term) })
            .caption(0, &view.id.to_string(), Font::BoldLiteral, tone)
            .classes(&format!("member {}{learner}", keyword(view)));
        Element { type_size: (rect.width() * 7 / 20).max(TYPE_SIZE), ..body }
    }

    /// Pins a crash's cross or the bars of a pause to its upper right, and its marks to the other corners.
    fn badges(&self, scene: &mut Scene, circle: Rect) {
        let (view, bounds) = (self.view, Rect::from_size(scene.width, scene.height));
        // on a small circle, they move out to leave its name free
        let Rect { left, top, right, bottom } = circle.expand(MARK_SIZE / 3 - circle.width() / 5);
        let corner = |x, y| Rect::square(Point { x, y }, MARK_SIZE).clamp(bounds);

        if view.is_down() {
            let cross =
                Element::new(Ring::Down.of(view.id), corner(right, top), Shape::Lost, Style::Solid);
            scene.add(cross.hue(Hue::Alarm).classes("badge"));
        } else if view.paused {
            Mark::Paused.draw(scene, Some(view.id), 0, corner(right, top).center());
        }
        for (mark, (x, y)) in self.marks.iter().zip([(left, top), (right, bottom)]) {
            mark.draw(scene, Some(view.id), 0, corner(x, y).center());
        }
    }
}

/// A small sign on a disc.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mark {
    CutOff,
    SlowDisk,
    Paused,
}

impl Mark {
    pub const ALL: [Mark; 3] = [Mark::CutOff, Mark::SlowDisk, Mark::Paused];

    /// Returns the marks of a member that has no card and no links.
    pub fn of(row: &Row, is_cut_off: bool) -> Vec<Mark> {
        let all = [(Mark::CutOff, is_cut_off), (Mark::SlowDisk, row.has_slow_disk)];
        all.into_iter()
            .filter(|(_, has)| *has && !row.member.is_down())
            .map(|(mark, _)| mark)
            .collect()
    }

    pub fn name(self, words: Words) -> Text {
        let name = match self {
            Mark::CutOff => words.ring.cut_off,
            Mark::SlowDisk => words.rows.slow_disk,
            Mark::Paused => words.stage.paused,
        };
        Text::words(name).bold().tone(Tone::Alarm)
    }

    /// Draws it at a member, at the client with this `number`, or in a legend.
    pub fn draw(self, scene: &mut Scene, member: Option<MachineId>, number: usize, center: Point) {
        let (path, disc, line, hue) = match self {
            Mark::CutOff => (
                "M-2 -2a2.2 2.2 0 1 0 -.1 .1L6 4M-2 2a2.2 2.2 0 1 1 -.1 -.1L6 -4",
                Style::Tinted,
                Style::Thin,
                Hue::Alarm,
            ),
            Mark::SlowDisk => ("M-4 -5h8l-8 10h8Z", Style::Tinted, Style::Thin, Hue::Alarm),
            Mark::Paused => ("M-2.5 -4v8M2.5 -4v8", Style::Solid, Style::Inverse, Hue::Ink),
        };
        for (name, shape, style) in
            [("disc", Shape::Round, disc), ("mark", Shape::Sign(path), line)]
        {
            let id = Id {
                member,
                kind: detail_id(Layer::Badges, name, number * Mark::ALL.len() + self as usize),
            };
            scene.add(
                Element::new(id, Rect::square(center, MARK_SIZE), shape, style)
                    .hue(hue)
                    .classes(name),
            );
        }
    }
}

impl Painter<'_> {
    /// Returns the shadow of a member's card, and the card.
    pub fn raised_card(&self, member: MachineId, rect: Rect) -> [Element; 2] {
        let theme = &self.theme;
        let below =
            Rect { top: rect.top + theme.gap, bottom: rect.bottom + theme.stroke / 2, ..rect };
        [(Ring::Shadow, below, Style::Shadow), (Ring::Card, rect, Style::Raised)].map(
            |(kind, place, style)| {
                Element::new(kind.of(member), place, Shape::Box(rect.height() / 4), style)
            },
        )
    }

    /// Returns the same for a row, which lies below all lines. A member that is down only has its disk.
    pub fn row_card(&self, view: &MemberView, rect: Rect) -> [Element; 2] {
        let mut grounds = self.raised_card(view.id, rect);
        for (nth, (ground, when_down)) in
            grounds.iter_mut().zip([Style::Clear, Style::Disk]).enumerate()
        {
            ground.id.kind = detail_id(Layer::Ground, "card", nth);
            ground.shape = Shape::Box((rect.height() / 4).min(self.theme.line_height));
            if view.is_down() {
                ground.style = when_down;
            }
        }
        grounds
    }

    /// Returns the words for an alarm, a slow disk, a wrong clock, and a release that differs.
    pub fn troubles(&self, row: &Row) -> impl Iterator<Item = (Text, Hue)> {
        let (text, view) = (&self.words.rows, &row.member);
        let all = [
            view.alarm.map(|alarm| (Text::literal(alarm.name()).bold(), Hue::Alarm)),
            row.has_slow_disk.then(|| (Text::words(text.slow_disk), Hue::Alarm)),
            row.has_wrong_clock.then(|| (Text::words(text.wrong_clock[0]), Hue::Alarm)),
            view.release.map(|release| (Text::literal(release), Hue::Grey)),
        ];
        all.into_iter().flatten()
    }
}

/// The state of a member in a word or two: its standing if that's unusual, else its role.
pub fn state_word(words: Words, view: &MemberView) -> &'static str {
    match (view.standing, view.role) {
        (Standing::Awaited, _) => words.stage.awaited,
        (Standing::Removed, _) => words.stage.removed,
        (Standing::Member, _) if view.paused => words.stage.paused,
        (Standing::Member, Role::Crashed) if view.crash.is_some() => words.stage.fatal_error,
        (Standing::Member, Role::Follower) if view.learner => words.stage.learner,
        (Standing::Member, role) => words.stage.role(role),
    }
}

/// The short word for a role. A plain follower has none: only what differs is labelled.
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
fn spoken(words: Words, row: &Row) -> String {
    let view = &row.member;
    let state = state_word(words, view);
    if view.role == Role::Crashed {
        return words.stage.member_down(view.id, state);
    }
    let member =
        words.stage.member(view.id, state, view.term, view.commit, view.applied, view.last);
    let member = format!("{member}, {}", stored(words, row));
    match view.alarm {
        Some(alarm) => words.stage.with_alarm(&member, alarm.name()),
        None => member,
    }
}

/// A running member's revision and its value of the first key, in words.
pub fn stored(words: Words, row: &Row) -> String {
    let text = &words.stage;
    let Some(revision) = row.member.revision.map(|it| text.revision(it)) else {
        return String::new();
    };
    let Some(history) = row.first_history() else { return revision };
    let key = label::key(&history.key);
    let holds = match history.value.as_deref().map(label::value) {
        Some(value) if history.is_old => text.holds_older(&key, &value),
        Some(value) => text.holds(&key, &value),
        None => text.holds_none(&key),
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
